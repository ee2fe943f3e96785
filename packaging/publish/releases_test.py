#!/usr/bin/env python3
"""The list of releases agrees with the recordings, the history and the changelog."""
import csv
import re
import subprocess
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
LIST = ROOT / "packaging/publish/releases.tsv"
RELEASES = list(csv.DictReader(LIST.read_text().splitlines(), delimiter="\t"))


class ReleasesTest(unittest.TestCase):
    def test_each_release_is_recorded_and_nothing_else_is(self) -> None:
        recorded = [it.name for it in (ROOT / "agent/src/test/resources/released").iterdir()]
        self.assertCountEqual([it["commit"] for it in RELEASES], recorded)

    def test_versions_are_their_commits_times_and_this_build_sorts_after_them(self) -> None:
        for it in RELEASES:
            seconds = subprocess.run(["git", "-C", str(ROOT), "log", "-1", "--format=%ct", it["commit"]],
                                     capture_output=True, text=True).stdout
            if seconds:  # A shallow clone lacks it.
                self.assertEqual(time.strftime("%Y.%m.%d.%H%M", time.gmtime(int(seconds))), it["version"])
        versions = [it["version"] for it in RELEASES]
        versions.append(subprocess.check_output([ROOT / "packaging/publish/version"], text=True).strip())
        self.assertEqual(versions, sorted(versions))

    def test_the_changelog_has_a_section_for_each_upgrade_the_newest_first(self) -> None:
        sections = re.findall(r"(?m)^## Changelog: (.*)", (ROOT / "docs/upgrading.md").read_text())
        self.assertEqual(re.findall(r"\d{4}[.\d]+", " ".join(sections)),
                         [it["version"] for it in reversed(RELEASES[1:])])


if __name__ == "__main__":
    unittest.main()
