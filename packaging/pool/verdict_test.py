#!/usr/bin/env python3
"""What turns a run of the tests red."""
from __future__ import annotations

import tempfile
import unittest
from pathlib import Path

from verdict import CANNOT, Verdict, listed


class VerdictTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.verdict = Verdict()

    def report(self, **classes: str) -> Path:
        case = '<testcase classname="a.{}" name="works()">{}</testcase>'
        cases = "".join(case.format(*each) for each in classes.items())
        (self.folder / "TEST-all.xml").write_text(f"<testsuite>{cases}</testsuite>")
        return self.folder

    def test_a_missing_program_fails_even_a_test_that_may_skip_for_another_reason(self) -> None:
        old, missing = "<skipped>old engine</skipped>", "<skipped>needs restic</skipped>"
        self.verdict.add("batch", 0, self.report(A=old, B=missing, C=missing, D=""))
        self.verdict.forbid_skips({"A#works": "old engine", "B#works": "old engine"}, "installed")
        self.assertEqual([it.split()[0] for it in self.verdict.failures], ["B#works", "C#works"])
        self.assertEqual(str(self.verdict), "1 passed, 2 failed, 1 skipped")

    def test_a_script_that_cannot_run_is_a_skip(self) -> None:
        self.verdict.add("packaging/pool/lint", CANNOT, self.folder)
        self.assertEqual(str(self.verdict), "0 passed, 0 failed, 1 skipped")

    def test_an_interrupted_pytest_has_passed_nothing(self) -> None:
        (self.folder / "TEST-pytest.xml").write_text('<testsuites><testcase time="0.0"/></testsuites>')
        self.verdict.add("packaging/life", 2, self.folder)
        self.assertEqual(str(self.verdict), "0 passed, 1 failed, 0 skipped")

    def test_a_crash_fails_though_all_reported_tests_passed(self) -> None:
        self.verdict.add("batch", 137, self.report(A=""))
        self.assertEqual(str(self.verdict), "1 passed, 1 failed, 0 skipped")

    def test_each_failure_is_named_with_its_reason(self) -> None:
        (self.folder / "output").write_text("booted\nno answer\n")
        self.verdict.add("script", 1, self.folder)
        self.verdict.add("batch", 1, self.report(A='<failure message="too&#10;  few"/>', B=""))
        self.assertEqual(self.verdict.failures, ["script: no answer", "A#works(): too few"])

    def test_a_list_needs_reasons(self) -> None:
        (self.folder / "list").write_text("# A comment\nagent/SyncIT\n")
        with self.assertRaisesRegex(SystemExit, "no reason for agent/SyncIT"):
            listed(self.folder / "list")

    def test_a_skip_that_is_listed_for_some_programs_fails_with_others(self) -> None:
        for programs, failures in (("forky", 0), ("installed", 1)):
            verdict = Verdict(skipped=[("A#works", "needs Docker 20")])
            verdict.forbid_skips({"A#works@forky": "needs Docker 20"}, programs)
            self.assertEqual(len(verdict.failures), failures)


if __name__ == "__main__":
    unittest.main()
