"""A host's own time of day, by `clock.c`. Programs written in Go do not see it, and use the machine's."""
from __future__ import annotations

import time
from pathlib import Path

from .commands import run


def build_library(file: Path) -> None:
    """A host names this file in /etc/ld.so.preload, and links /run/clock to the file of its Clock."""
    run("cc", "-O2", "-shared", "-fPIC", "-o", file, Path(__file__).with_suffix(".c"))


class Clock:
    def __init__(self, file: Path) -> None:
        self.file = file
        self.set(0)

    def set(self, seconds: float) -> None:
        """Sets it so far from the machine's; running programs see that within a second."""
        self.offset = int(seconds)
        beside = self.file.with_suffix(".new")
        beside.write_text(f"{self.offset}")
        beside.rename(self.file)

    def now(self) -> float:
        return time.time() + self.offset
