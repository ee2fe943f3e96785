#!/usr/bin/env python3
"""What `lint-java` reads after a change, in a small repository that javac compiles."""
from __future__ import annotations

import subprocess
import tempfile
import unittest
from pathlib import Path

from affected import affected

CLASSES = {
    "Well": "class Well { void draw() {} }",
    "DeepWell": "class DeepWell extends Well {}",
    "Garden": "class Garden { class Bed { void water(DeepWell well) { well.draw(); } } }",
    "Street": "class Street { Garden garden; }",
    "Shed": "class Shed {}",
}


class AffectedTest(unittest.TestCase):
    root: Path

    @classmethod
    def setUpClass(cls) -> None:
        cls.root = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.source("Well").parent.mkdir(parents=True)
        for name, text in CLASSES.items():
            cls.source(name).write_text(f"package community.cloudy; {text}\n")
        (cls.root / ".gitignore").write_text("target\n")
        cls.run_there("javac", "-d", "base/target/classes", *map(cls.source, CLASSES))
        cls.run_there("git", "init")
        cls.run_there("git", "add", "--all")
        who = ["-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
        cls.run_there("git", *who, "commit", "--message=All")

    def tearDown(self) -> None:
        self.run_there("git", "reset", "--hard")
        self.run_there("git", "clean", "--force")

    @classmethod
    def source(cls, name: str) -> Path:
        return cls.root / f"base/src/main/java/community/cloudy/{name}.java"

    @classmethod
    def run_there(cls, *command: str | Path) -> None:
        subprocess.run(command, cwd=cls.root, check=True, capture_output=True)

    def read(self, commit: str = "HEAD") -> set[str]:
        return {it.stem for it in affected(self.root, commit, set(self.root.rglob("*.java")))}

    def test_nothing_is_read_again_without_a_change(self) -> None:
        self.assertEqual(self.read(), set())

    def test_a_class_brings_its_users(self) -> None:
        self.source("Garden").write_text("changed")
        self.assertEqual(self.read(), {"Garden", "Street"})

    def test_a_class_brings_those_who_use_it_through_a_subclass(self) -> None:
        self.source("Well").write_text("changed")
        self.assertEqual(self.read(), {"Well", "DeepWell", "Garden"})

    def test_a_new_source_is_read_before_it_is_added_or_compiled(self) -> None:
        self.source("Pump").write_text("new")
        self.assertEqual(self.read(), {"Pump"})

    def test_all_are_read_when_a_library_may_differ(self) -> None:
        (self.root / "base/pom.xml").write_text("changed")
        self.assertEqual(self.read(), set(CLASSES))

    def test_the_pom_of_another_module_counts_only_if_that_is_used(self) -> None:
        (self.root / "other/src").mkdir(parents=True, exist_ok=True)
        (self.root / "other/pom.xml").write_text("changed")
        classpath = self.root / "base/target/classpath"
        self.addCleanup(classpath.unlink)
        classpath.write_text("")
        self.assertEqual(self.read(), set())
        classpath.write_text(f"{self.root}/other/target/other.jar")
        self.assertEqual(self.read(), set(CLASSES))

    def test_all_are_read_when_the_history_lacks_the_commit(self) -> None:
        self.assertEqual(self.read("1" * 40), set(CLASSES))


if __name__ == "__main__":
    unittest.main()
