#!/usr/bin/env python3
"""What `./test changed` takes for changed, in a clone of a small repository."""
from __future__ import annotations

import os
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest.mock import patch

from changes import CORE, Changes
from resume import clean_commit
from tags import modules_of
from tasks import ROOT, tasks

WELL = "base/src/main/java/community/cloudy/base/Well.java"
PUMP = "base/src/main/java/community/cloudy/base/Pump.java"
GARDEN = "garden/src/main/java/community/cloudy/garden/Garden.java"
FOLDERS = ("base/src", "garden/src", "shed/src")


class ChangesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.enterContext(patch.dict(os.environ, CLOUDY_TEST_SINCE=""))
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root = self.folder / "origin"
        self.write(WELL, "class Well {}")
        self.write(PUMP, "class Pump {}")
        self.write(GARDEN, "import static community.cloudy.base.Well.draw;")
        self.write("shed/src/notes.txt", "community.cloudy.base.Well")
        self.write(".gitignore", "*.class")
        self.git("init")
        self.commit()
        self.git("clone", ".", "../clone")
        self.root = self.folder / "clone"

    def git(self, *arguments: str) -> None:
        who = ["-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
        subprocess.run(["git", *who, *arguments], cwd=self.root, check=True, capture_output=True)

    def commit(self) -> None:
        self.git("add", "--all")
        self.git("commit", "--message=All")

    def write(self, name: str, text: str) -> None:
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def changes(self) -> Changes:
        return Changes(self.root, self.folder / "passed.json")

    def differing(self) -> list[str]:
        return list(filter(self.changes().differs, FOLDERS))

    def all_pass(self) -> None:
        changes = self.changes()
        changes.keep({folder: changes.hash(folder) for folder in FOLDERS})

    def test_nothing_differs_in_a_clone_that_was_built(self) -> None:
        self.write("base/src/Well.class", "built")
        self.assertEqual(self.differing(), [])

    def test_a_class_brings_those_that_name_it(self) -> None:
        self.write(PUMP, "final class Pump {}")
        self.assertEqual(self.differing(), ["base/src"])
        self.write(WELL, "final class Well {}")
        self.assertEqual(self.differing(), ["base/src", "garden/src"])

    def test_what_is_new_or_committed_differs_from_origin(self) -> None:
        self.write("shed/src/more.txt", "")
        self.assertEqual(self.differing(), ["shed/src"])
        self.commit()
        self.assertEqual(self.differing(), ["shed/src"])

    def test_a_single_file_differs_by_itself_alone(self) -> None:
        notes = "shed/src/notes.txt"
        self.write(f"{notes}.old", "")
        self.assertFalse(self.changes().differs(notes))
        self.write(notes, "other")
        self.assertTrue(self.changes().differs(notes))

    def test_all_that_tests_are_said_to_use_exists(self) -> None:
        used = {it for task in tasks(True) for it in task.uses}
        self.assertIn("packaging/scenarios/home.py", used)
        self.assertEqual([it for it in used if not (ROOT / it).exists()], [])

    def test_a_file_that_moves_changes_both_folders(self) -> None:
        self.git("mv", "shed/src/notes.txt", "garden/src")
        self.assertEqual(self.differing(), ["garden/src", "shed/src"])

    def test_a_name_with_an_accent_counts(self) -> None:
        self.write("shed/src/plaça.txt", "")
        self.assertEqual(self.differing(), ["shed/src"])

    def test_what_has_passed_differs_only_when_it_changes_again(self) -> None:
        self.write(WELL, "final class Well {}")
        self.all_pass()
        self.assertEqual(self.differing(), [])
        self.git("restore", WELL)
        self.assertEqual(self.differing(), ["base/src", "garden/src"])

    def test_the_core_differs_by_any_file_but_the_java_of_a_service(self) -> None:
        self.write("services/squid/src/main/java/Rules.java", "")
        self.assertFalse(self.changes().differs(CORE))
        for name in ("services/spi/src/main/java/A.java", "services/squid/pom.xml", "services/squid/src/run"):
            self.write(name, "")
            self.assertTrue(self.changes().differs(CORE), name)
            self.changes().keep({CORE: self.changes().hash(CORE)})
        self.write("services/squid/src/main/java/Rules.java", "class Rules {}")
        self.assertFalse(self.changes().differs(CORE))

    def test_tags_name_this_projects_modules_and_leave_none_out(self) -> None:
        project = Path(__file__).resolve().parents[2]
        tags = {tag for test in project.glob("agent/src/test/**/*IT.java")
                for tag in modules_of(test.read_text())}
        self.assertEqual(tags, {pom.parent.name for pom in project.glob("services/*/pom.xml")} - {"spi"})

    def test_without_a_remote_only_the_edits_differ(self) -> None:
        self.git("remote", "remove", "origin")
        self.assertEqual(self.differing(), [])
        self.write("shed/src/more.txt", "")
        self.assertEqual(self.differing(), ["shed/src"])

    def test_pushed_commits_differ_from_the_main_branch(self) -> None:
        self.git("update-ref", "refs/remotes/origin/main", "HEAD")
        self.git("remote", "set-head", "origin", "--delete")
        self.write("shed/src/more.txt", "")
        self.commit()
        self.git("push", "--set-upstream", "origin", "HEAD:refs/heads/work")
        self.assertEqual(self.differing(), ["shed/src"])

    def test_sources_inside_another_checkout_have_no_commit(self) -> None:
        self.assertTrue(clean_commit(self.root))
        self.assertEqual(clean_commit(self.root / "shed"), "")

    def test_what_was_committed_since_a_named_commit_differs(self) -> None:
        self.git("remote", "remove", "origin")
        self.write("shed/src/more.txt", "")
        self.commit()
        os.environ["CLOUDY_TEST_SINCE"] = "HEAD~"
        self.assertEqual(self.differing(), ["shed/src"])


if __name__ == "__main__":
    unittest.main()
