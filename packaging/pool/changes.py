"""What differs from when all its tests last passed; where they never did, from the commit that `base` finds.

A folder differs by its own files, and by those classes of other modules that its Java names.
"""
from __future__ import annotations

import hashlib
import json
import os
import re
import subprocess
import sys
from pathlib import Path

CLASS = re.compile(rb"community\.cloudy(?:\.[a-z0-9]+)+\.[A-Z]\w*")
# Stands for a folder with every file but the Java of service modules, which the rest does not depend on.
CORE = "the core"
SERVICE_JAVA = re.compile(r"services/(?!spi/)[^/]+/src/.*\.java")


def is_in(name: str, folder: str) -> bool:
    """A single file may stand for a folder."""
    return not SERVICE_JAVA.fullmatch(name) if folder == CORE else f"{name}/".startswith(f"{folder}/")


def git(root: Path, *arguments: str) -> str:
    """Returns nothing if it fails, or for sources that only lie inside another project's checkout."""
    if not (root / ".git").exists():
        return ""
    done = subprocess.run(["git", *arguments], cwd=root, capture_output=True, text=True, check=False)
    return done.stdout if done.returncode == 0 else ""


def base(root: Path) -> str:
    """Returns where HEAD left $CLOUDY_TEST_SINCE, or else origin's main branch; without either, HEAD."""
    named = os.environ.get("CLOUDY_TEST_SINCE")
    others = [named] if named else ["origin/HEAD", "origin/main", "HEAD"]
    return next(filter(None, (git(root, "merge-base", "HEAD", it).strip() for it in others)), "")


class Changes:
    """Remembers in a file which folders passed, by a hash of what is in them."""

    def __init__(self, root: Path, notes: Path) -> None:
        self.root, self.notes = root, notes
        self.passed: dict[str, str] = json.loads(notes.read_text()) if notes.exists() else {}
        self.base = base(root)
        changed = git(root, "diff", "-z", "--name-only", "--no-renames", self.base) if self.base else ""
        changed += git(root, "ls-files", "-z", "--others", "--exclude-standard")
        self.changed = changed.split("\0")[:-1]
        listed = git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
        self.files = {name for name in listed if (root / name).is_file()}
        self.classes = {
            name.partition("/java/")[2].removesuffix(".java").replace("/", ".").encode(): name
            for name in self.files
            if name.endswith(".java")
        }

    def needs(self, folder: str) -> set[str]:
        """Returns the files that make a folder what it is."""
        own = {name for name in self.files if is_in(name, folder)}
        sources = ((self.root / name).read_bytes() for name in own if name.endswith(".java"))
        named = {name for source in sources for name in CLASS.findall(source)}
        return own | {self.classes[name] for name in named if name in self.classes}

    def differs(self, folder: str) -> bool:
        if folder in self.passed:
            return self.passed[folder] != self.hash(folder)
        needed = self.needs(folder)
        return not self.base or any(is_in(name, folder) or name in needed for name in self.changed)

    def hash(self, folder: str) -> str:
        found = hashlib.sha256()
        for name in sorted(self.needs(folder)):
            found.update(name.encode() + b"\0" + hashlib.sha256((self.root / name).read_bytes()).digest())
        return found.hexdigest()

    def keep(self, hashes: dict[str, str]) -> None:
        self.passed.update(hashes)
        self.notes.write_text(json.dumps(self.passed, indent=1, sort_keys=True))


if __name__ == "__main__":
    project, since = Path(__file__).resolve().parents[2], os.environ.get("CLOUDY_TEST_SINCE")
    if not (commit := base(project)):
        sys.exit(f"There is no commit {since or 'HEAD'} in the history of this checkout.")
    print(f"Testing what differs from {commit[:9]}, or from when its tests last passed here.")
    if not since and commit == git(project, "rev-parse", "HEAD").strip():
        print("That is HEAD. To include commits, name an earlier one, as in: ./test changed HEAD~3")
