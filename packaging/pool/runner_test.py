#!/usr/bin/env python3
"""What a run does after a failure, with real processes in a repository of its own."""
import io
import subprocess
import tempfile
import unittest
from contextlib import redirect_stdout
from pathlib import Path

from batches import Task
from resume import Progress
from runner import Pool, unmatched


class RunnerTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.clone = self.folder / "clone"
        self.said = self.enterContext(redirect_stdout(io.StringIO()))
        subprocess.run(["git", "init", "-q", self.clone], check=True)
        self.commit()

    def commit(self) -> None:
        author = ["-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
        subprocess.run(["git", *author, "commit", "-qm.", "--allow-empty"], cwd=self.clone, check=True)

    def ran(self, **codes: int) -> str:
        """Runs a gate of a and b, and the shards c and d, with these exit codes; returns which started."""
        def task(name: str) -> Task:
            script = f"printf {name} >>ran; exit {codes.get(name, 0)}"
            return Task(name, self.folder, ["sh", "-c", script], "")

        (self.folder / "ran").write_text("")
        pool = Pool(self.folder, 1, True, Progress(self.clone, self.folder / "progress"))
        pool.run_tiers({"gate": [task("a"), task("b")], "1": [task("c")], "2": [task("d")]})
        return (self.folder / "ran").read_text()

    def test_a_red_gate_ends_the_run(self) -> None:
        self.assertEqual(self.ran(a=1), "ab")
        self.assertIn("No shard runs after a failed gate.", self.said.getvalue())

    def test_a_run_goes_on_with_what_failed_or_was_skipped_and_begins_anew_once_all_passed(self) -> None:
        self.assertEqual([self.ran(c=1, d=77), self.ran(d=1), self.ran(), self.ran()],
                         ["abcd", "cd", "d", "abcd"])

    def test_another_commit_begins_anew(self) -> None:
        self.ran(d=1)
        self.commit()
        self.assertEqual(self.ran(), "abcd")

    def test_nothing_is_left_out_with_uncommitted_changes(self) -> None:
        self.ran(d=1)
        (self.clone / "new").touch()
        self.assertEqual([self.ran(d=1), self.ran()], ["abcd", "abcd"])

    def test_each_pattern_that_names_no_test_is_answered_with_the_nearest(self) -> None:
        names = ["agent/SyncIT", "agent/units"]
        self.assertEqual(unmatched(["*", "*/SyncIT"], names), [])
        for wrong in ("agent/SnycIT", "SyncIT", "agent/SyncIT+6@trixie"):
            self.assertEqual(unmatched(["*/units", wrong], names),
                             [f"No packed test matches {wrong}. Did you mean agent/SyncIT?"])
        self.assertIn("-Dtest=DocumentsTest", unmatched(["agent/DocumentsTest"], names)[0])


if __name__ == "__main__":
    unittest.main()
