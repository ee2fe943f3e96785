"""The examples on a module's page of the manual."""
from __future__ import annotations

import re
import shlex
from functools import partial

from lab import until
from lab.box import PROJECT, Box

BLOCK = re.compile(r"(?ms)^```(\w*)\n(.*?)^```")


class Page:
    """Its commands and its blocks of YAML. Blocks marked `text` are no examples to type."""

    def __init__(self, module: str) -> None:
        self.module = module
        blocks = BLOCK.findall((PROJECT / f"services/{module}/README.md").read_text())
        self.yaml = [text for language, text in blocks if language == "yaml"]
        self.commands = [re.sub(r"\s+#.*", "", line).removeprefix("$ ")
                         for language, text in blocks if not language for line in text.splitlines()
                         if line.startswith("$ ") or not text.startswith("$ ")]
        self.unused = {*self.yaml, *self.commands}

    def type(self, box: Box, beginning: str, text: str = "") -> str:
        """Types each command that begins with this pattern, as soon as it succeeds. Returns all output."""
        commands = [it for it in dict.fromkeys(self.commands) if re.match(beginning, it)]
        assert commands, f"{self.module} has no command {beginning}"
        said: list[str] = []
        for command in commands:
            until(f"{box.name}: {command}", partial(self._type, box, command, text, said), 60)
        self.unused -= set(commands)
        return "".join(said)

    @staticmethod
    def _type(box: Box, command: str, text: str, said: list[str]) -> bool:
        asks = text and "--password-file" not in command  # Passwords are asked for only in a terminal.
        said.append(box.sh(f"script -qec {shlex.quote(command)} /dev/null" if asks else command, text))
        return True

    def block(self, having: str) -> str:
        text = str(next(it for it in self.yaml if having in it))
        self.unused.discard(text)
        return text

    def configure(self, box: Box, having: str, more: str = "") -> None:
        """Makes the first block with these words the module's settings. It may be a part of them."""
        text = self.block(having)
        if text.startswith(" "):
            text = f"services:\n  {self.module}:\n    enabled: true\n{text}"
        box.sh(f"cat >/etc/cloudy/conf.d/10-{self.module}.yaml; cloudy reload", text + more)

    def leave(self, pattern: str, why: str) -> None:
        left = {it for it in self.unused if re.search(pattern, it)}
        assert left, f"{self.module} has no example with {pattern}"
        print(f"not run, because {why}: {sorted(left)}")
        self.unused -= left

    def await_health(self, box: Box) -> None:
        until(f"{self.module} is healthy on {box.name}",
              lambda: box.api(f"/v1/modules/{self.module}")["health"] == "ok", 60)
