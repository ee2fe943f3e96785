"""Remembers which tasks have passed on a commit, so that an interrupted or failed run can go on."""
from __future__ import annotations

from pathlib import Path

from changes import git


def clean_commit(root: Path) -> str:
    """Returns HEAD, or nothing if a file differs from it."""
    return "" if git(root, "status", "--porcelain") else git(root, "rev-parse", "HEAD").strip()


class Progress:
    """Uncommitted changes are not told apart, so with them nothing is remembered or left out."""

    def __init__(self, root: Path, file: Path) -> None:
        self.file = file
        self.commit = clean_commit(root)

    def has_passed(self, task: str) -> bool:
        return self.file.exists() and f"{self.commit} {task}" in self.file.read_text().splitlines()

    def add(self, task: str) -> None:
        if self.commit:
            with open(self.file, "a") as lines:
                lines.write(f"{self.commit} {task}\n")

    def clear(self) -> None:
        self.file.unlink(missing_ok=True)
