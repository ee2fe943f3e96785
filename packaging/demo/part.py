"""What every part of the example does."""
from __future__ import annotations

import shutil
from abc import ABC, abstractmethod

from .node import Node
from .programs import Unavailable
from .state import State


class Part(ABC):
    name: str
    #: The programs that it runs, each with its Debian package.
    needs: dict[str, str] = {}

    def __init__(self, state: State, nodes: list[Node]) -> None:
        self.state = state
        self.nodes = nodes
        self.node1, self.node2, self.node3 = nodes

    def missing(self) -> dict[str, str]:
        return {program: package for program, package in self.needs.items() if not shutil.which(program)}

    def require_programs(self) -> None:
        if missing := self.missing():
            raise Unavailable(f"it needs {', '.join(missing)} (in Debian: {', '.join(missing.values())})")

    @abstractmethod
    def start(self) -> str:
        """Sets it up, or continues from the last run. Returns one line that says how to try it."""

    @abstractmethod
    def check(self) -> str:
        """Tries it now with its ordinary client. Returns what was seen, or raises Failed."""
