#!/usr/bin/env python3
"""Which tests share a Java, and which of them are run again."""
from __future__ import annotations

import re
import tempfile
import unittest
from pathlib import Path

from batches import CLASS, Task, batch, batched, halves, to_blame


def task(name: str, option: str = "-ea", alone: bool = False) -> Task:
    return Task(name, Path(), ["java", option, CLASS + name], "src", alone)


class BatchesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.reports = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def blamed(self, cases: str | None) -> str:
        if cases is not None:
            (self.reports / "TEST-junit.xml").write_text(f"<testsuite>{cases}</testsuite>")
        return "".join(each.name for each in to_blame(batch([*map(task, "ABC")]), self.reports))

    def test_each_class_is_in_one_half_and_a_failed_half_fails_the_whole(self) -> None:
        units = task("units")
        left_out = [it.command[-1].removeprefix("--exclude-classname=") for it in halves(units)]
        for name in ("a.ATest", "z.ITest$Zoo", "a.b.JTest", "a.ZTest$Ant"):
            self.assertEqual(sum(not re.fullmatch(it, name) for it in left_out), 1, name)
        self.assertEqual([to_blame(it, self.reports) for it in halves(units)], [[units], [units]])

    def test_each_class_is_run_once_and_the_longest_apart(self) -> None:
        commands = [" ".join(each.command) for each in batched([*map(task, "ABCDE")], 3)]
        self.assertEqual([each.replace(CLASS, "") for each in commands], ["java -ea A C E", "java -ea B D"])

    def test_other_options_and_what_is_to_be_alone_stay_apart_and_in_order(self) -> None:
        tasks = [task("A", alone=True), task("B"), task("C", "-Drestic"), task("D"), task("E", alone=True)]
        self.assertEqual([each.name for each in batched(tasks, 9)], ["A", "B+1", "C", "E"])

    def test_only_what_failed_is_run_again(self) -> None:
        cases = """<testcase classname="A"><failure/></testcase><testcase classname="B"><skipped/></testcase>
            <testcase classname="C$Inner"><error/></testcase>"""
        self.assertEqual(self.blamed(cases), "AC")

    def test_all_are_run_again_where_no_member_is_named(self) -> None:
        self.assertEqual(self.blamed(None), "ABC")
        self.assertEqual(self.blamed('<testcase classname="A"/>'), "ABC")
        cases = '<testcase classname="A"><error/></testcase><testcase classname="Engine"><error/></testcase>'
        self.assertEqual(self.blamed(cases), "ABC")

    def test_what_is_no_batch_is_run_again_itself(self) -> None:
        self.assertEqual(to_blame(task("A"), self.reports), [task("A")])


if __name__ == "__main__":
    unittest.main()
