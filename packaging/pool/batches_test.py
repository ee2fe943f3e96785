#!/usr/bin/env python3
"""Which tests share a Java, and which of them failed in it."""
from __future__ import annotations

import tempfile
import unittest
from pathlib import Path

import tiers
from batches import CLASS, Task, batch, batched, to_blame


def task(name: str, option: str = "-ea", alone: bool = False) -> Task:
    return Task(name, Path(), ["java", option, CLASS + name], "src", alone)


class BatchesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.reports = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def blamed(self, cases: str | None) -> str:
        if cases is not None:
            (self.reports / "TEST-junit.xml").write_text(f"<testsuite>{cases}</testsuite>")
        return "".join(each.name for each in to_blame(batch([*map(task, "ABC")]), self.reports))

    def test_a_new_class_changes_only_the_batch_of_its_row(self) -> None:
        rows = tiers.parse("1 12 m D B\n1 12 m A C New")
        before = batched([task(f"m/{it}") for it in "ABCD"], rows=rows)
        after = batched([task(f"m/{it}") for it in ("New", *"ABCD")], rows=rows)
        commands = [" ".join(each.command).replace(f"{CLASS}m/", "") for each in after]
        self.assertEqual(commands, ["java -ea B D", "java -ea New A C"])
        self.assertEqual(before[0], after[0])

    def test_other_options_and_what_is_to_be_alone_stay_apart(self) -> None:
        tasks = [task("m/A", alone=True), task("m/B"), task("m/C", "-Xmx4g"), task("m/D")]
        batches = batched(tasks, rows=tiers.parse("1 12 m *"))
        self.assertEqual([each.name for each in batches], ["m/A", "m/B+1", "m/C"])

    def test_a_row_runs_with_each_of_its_programs_unless_others_are_chosen(self) -> None:
        tasks, rows = [task("m/A"), task("m/B")], tiers.parse("1 both m A\n1 13 m B")
        self.assertEqual([it.title for it in batched(tasks, "", rows)], ["m/A", "m/A@trixie", "m/B@trixie"])
        self.assertEqual([it.title for it in batched(tasks, "forky", rows)], ["m/A@forky", "m/B@forky"])

    def test_only_what_failed_is_blamed(self) -> None:
        cases = """<testcase classname="A"><failure/></testcase><testcase classname="B"><skipped/></testcase>
            <testcase classname="C$Inner"><error/></testcase>"""
        self.assertEqual(self.blamed(cases), "AC")

    def test_all_are_blamed_where_no_member_is_named(self) -> None:
        self.assertEqual(self.blamed(None), "ABC")
        self.assertEqual(self.blamed('<testcase classname="A"/>'), "ABC")
        cases = '<testcase classname="A"><error/></testcase><testcase classname="Engine"><error/></testcase>'
        self.assertEqual(self.blamed(cases), "ABC")

    def test_what_is_no_batch_is_blamed_itself(self) -> None:
        self.assertEqual(to_blame(task("A"), self.reports), [task("A")])


if __name__ == "__main__":
    unittest.main()
