#!/usr/bin/env python3
"""What tags and recorded times make of tests."""
import tempfile
import unittest
from pathlib import Path

import tags
import times
from batches import CLASS, Task, batch
from tags import Tag

SOURCE = """@Tag("web")
@Tag("long-lived")
final class Pages {
  @Test
  void first() {}

  @Tag("every-day")
  @Test
  @Tag("own-jvm")
  void second() {}
}
"""


def task(name: str) -> Task:
    return Task(name, Path(), ["java", CLASS + name], "src")


class SelectionTest(unittest.TestCase):
    def test_a_method_has_the_tags_of_its_class_and_not_the_reverse(self) -> None:
        self.assertEqual(tags.of_class(SOURCE), {Tag.LONG_LIVED})
        self.assertEqual(tags.of_separate_methods(SOURCE),
                         {"second": {Tag.LONG_LIVED, Tag.EVERY_DAY, Tag.OWN_JVM}})

    def test_a_misspelt_tag_is_refused(self) -> None:
        self.assertRaisesRegex(ValueError, "every-days", tags.of_class, '@Tag("every-days")')

    def test_a_batch_counts_as_its_members_and_short_units_come_last(self) -> None:
        tasks = [task("a/units"), task("New"), task("A"), batch([task("B"), task("C")])]
        ordered = times.longest_first(tasks, {"A": 100, "B": 70, "C": 70, "Removed": 900})
        self.assertEqual([it.name for it in ordered], ["B+1", "A", "New", "a/units"])

    def test_the_long_members_of_a_batch_are_recorded_with_their_share_of_the_set_up(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "TEST-junit.xml").write_text("""<testsuite><testcase classname="A" time="50.5"/>
            <testcase classname="A$Inner" time="1,019.5"/><testcase classname="B" time="10"/></testsuite>""")
        times.write(times.measured(batch([task("A"), task("B")]), 1100, folder), folder / "times")
        self.assertEqual(times.read(folder / "times"), {"A": 1080})
        self.assertEqual(times.measured(task("script"), 7, folder), {"script": 7})


if __name__ == "__main__":
    unittest.main()
