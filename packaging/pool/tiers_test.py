#!/usr/bin/env python3
"""No test is left without a command that runs it."""
import re
import unittest
from fnmatch import filter as matching

import tiers
from changes import git
from on_demand import TESTS
from tasks import ROOT, tasks

TASKS = tasks(False)


class TiersTest(unittest.TestCase):
    def test_every_test_has_one_tier_and_no_tier_is_empty(self) -> None:
        self.assertEqual({tiers.row_of(it.name).tier for it in TASKS}, set(tiers.TIERS))

    def test_the_table_names_only_tests_that_exist(self) -> None:
        names = [it.name for it in TASKS]
        self.assertEqual([it for row in tiers.ROWS for it in row.patterns if not matching(names, it)], [])

    def test_every_scenario_is_in_a_tier_or_the_release_or_on_demand(self) -> None:
        release = (ROOT / "packaging/release").read_text()
        commands = " ".join([release, *TESTS.values(), *(word for it in TASKS for word in it.command)])
        files = [str(it.relative_to(ROOT)) for it in ROOT.glob("packaging/scenarios/**/test_*.py")]
        self.assertEqual([it for it in files if it not in commands], [],
                         "Add each to packaging/pool/tasks.py and tiers.tsv,"
                         " or to packaging/pool/on_demand.py.")

    def test_every_java_test_has_a_name_by_which_it_is_found(self) -> None:
        files = git(ROOT, "grep", "-lE", "--untracked", "^ *@(Parameterized)?Test", "--", "*.java").split()
        others = [it for it in files if not re.search(r"(Test|IT|Simulation|Benchmark)\.java", it)]
        # packaging/test-apps finds its tests by that tag.
        inherited_or_tagged = re.compile(r'^(public )?abstract class|^@Tag\("released-apps"\)', re.M)
        self.assertEqual([it for it in others if not inherited_or_tagged.search((ROOT / it).read_text())], [])

    def test_a_class_in_no_row_or_in_two_is_named(self) -> None:
        rows = tiers.parse("1 12 agent OldIT\n2 13 agent OldIT")
        self.assertRaisesRegex(SystemExit, "agent/NewIT .* in 0", tiers.row_of, "agent/NewIT", rows)
        self.assertRaisesRegex(SystemExit, "agent/OldIT .* in 2", tiers.row_of, "agent/OldIT", rows)

    def test_a_fifth_shard_is_refused_with_its_line(self) -> None:
        self.assertRaisesRegex(SystemExit, "tiers.tsv:2 needs", tiers.parse, "# A comment\n5 12 agent NewIT")

    def test_other_programs_do_not_stand_for_those_of_a_row(self) -> None:
        rows = tiers.parse("1 12 agent OldIT\n1 13 agent NewIT\n1 both agent BothIT")
        for programs, numbers in (("", [1, 2, 3]), ("installed", [1]), ("trixie", [2]), ("forky", [])):
            self.assertEqual([it.number for it in rows if it.is_covered_by(programs)], numbers)


if __name__ == "__main__":
    unittest.main()
