"""What differs from when all its tests last passed; where they never did, from the branch it came from.

A folder differs by its own files, and by those classes of other modules that its Java names.
"""
from __future__ import annotations

import hashlib
import json
import re
import subprocess
from pathlib import Path

CLASS = re.compile(rb"community\.cloudy(?:\.[a-z0-9]+)+\.[A-Z]\w*")
# Stands for a folder with every file but the Java of service modules, which the rest does not depend on.
CORE = "the core"
SERVICE_JAVA = re.compile(r"services/(?!spi/)[^/]+/src/.*\.java")


def is_in(name: str, folder: str) -> bool:
    """A single file may stand for a folder."""
    return not SERVICE_JAVA.fullmatch(name) if folder == CORE else f"{name}/".startswith(f"{folder}/")


def git(root: Path, *arguments: str) -> str:
    done = subprocess.run(["git", *arguments], cwd=root, capture_output=True, text=True, check=False)
    return done.stdout if done.returncode == 0 else ""


class Changes:
    """Remembers in a file which folders passed, by a hash of what is in them."""

    def __init__(self, root: Path, notes: Path) -> None:
        self.root, self.notes = root, notes
        self.passed: dict[str, str] = json.loads(notes.read_text()) if notes.exists() else {}
        self.base = git(root, "merge-base", "HEAD", "origin/HEAD").strip()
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
