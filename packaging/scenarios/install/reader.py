"""Types a page of the manual on hosts.

A block after "<!-- on BOX -->" is typed there, line by line. What is shown below a line must come, with any
numbers. A block after "<!-- FILE on BOX -->" is that file.
"""
from __future__ import annotations

import re
import shlex

from lab import Failure, Host, until
from lab.box import PROJECT

BLOCK = re.compile(r"(?:^<!-- (?:(\S+) )?on (\w+) -->\n)?^```\w*\n(.*?)^```$", re.M | re.S)
INVITATION = re.compile("--invitation .*")


def blocks(page: str) -> list[tuple[str, str, str]]:
    """Returns the file, the host and the text of each."""
    return BLOCK.findall((PROJECT / page).read_text())


def pattern_of(line: str) -> str:
    columns = re.split("  +", INVITATION.sub("--invitation ", line))
    return ".*".join(re.sub(r"\d+", "[0-9]+", re.escape(it)) for it in columns)


class Reader:
    def __init__(self) -> None:
        self.invitation, self.commands = "", 0

    def enter(self, box: Host, command: str, shown: list[str]) -> bool:
        command = INVITATION.sub(self.invitation, command)
        # Through a file, because "ssh -f" keeps its output open.
        said = box.sh(f"""trap 'cat /tmp/said' EXIT
            DEBIAN_FRONTEND=noninteractive bash -c {shlex.quote(command)} >/tmp/said 2>&1""")
        self.invitation = next(iter(INVITATION.findall(said)), self.invitation)
        if missing := [it for it in shown if not re.search(pattern_of(it), said)]:
            raise Failure(f"{command} shows no line like {missing}: {said}")
        return True

    def follow(self, box: Host, file: str, block: str) -> None:
        if file:
            box.sh(f"mkdir -p $(dirname {file}); cat >{file}", block)
        for part in re.split(r"^\$ ", block, flags=re.M)[1:]:
            command, *shown = part.splitlines()
            self.commands += 1
            until(f"{box.name}: {command}", lambda: self.enter(box, command, shown), 180 if shown else 0)
