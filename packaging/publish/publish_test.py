#!/usr/bin/env python3
"""A release's stages, its changelog check and its advisory scan."""
import contextlib
import io
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from zipfile import ZipFile

sys.dont_write_bytecode = True
PACKAGING = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(PACKAGING))

from publish import changelog  # noqa: E402
from publish.stages import Run, Stage  # noqa: E402

ADVISORIES = PACKAGING / "publish/advisories"
HAS_SCANNER = not subprocess.check_output([ADVISORIES])


class InFolder(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))


class StagesTest(InFolder):
    def resume(self, *names: str) -> tuple[bool, list[str]]:
        """Returns whether they have passed, and which stages have run."""
        self.stages = Run([
            Stage("build", "echo build >>ran"),
            Stage("scan", "echo scan >>ran", ("build",), is_remembered=False),
            Stage("flaky", "echo flaky >>ran; test -e fixed; true", ("build",)),
            Stage("other", "echo other >>ran", ("build",)),
            Stage("publish", "echo publish >>ran", ("scan", "flaky", "other")),
        ], self.folder, dict(os.environ))
        (self.folder / "ran").write_text("")
        return self.stages.resume(set(names), 1), (self.folder / "ran").read_text().split()

    def test_a_failure_stops_only_what_needs_it(self) -> None:
        self.assertEqual((False, ["build", "scan", "flaky", "other"]), self.resume("publish"))
        self.assertRegex(self.stages.table(), r"flaky +FAILED\nother +\d+ s\npublish +not run")

    def test_the_next_run_repeats_only_what_failed_or_can_change(self) -> None:
        self.resume("publish")
        (self.folder / "fixed").touch()
        self.assertEqual((True, ["scan", "flaky", "publish"]), self.resume("publish"))

    def test_one_stage_runs_with_what_it_needs(self) -> None:
        self.assertEqual((True, ["build", "other"]), self.resume("other"))

    def test_two_stages_run_at_once(self) -> None:
        os.mkfifo(self.folder / "pipe")
        both = [Stage("read", "timeout 60 cat pipe"), Stage("write", "timeout 60 tee pipe")]
        self.assertTrue(Run(both, self.folder, dict(os.environ)).resume({"read", "write"}, 2))


class ChangelogTest(unittest.TestCase):
    OLD = "## Changelog: 1.0\n\n- A change.\n"

    def test_todays_changelog_allows_a_release(self) -> None:
        text = (PACKAGING.parent / "docs/upgrading.md").read_text()
        self.assertIsNone(changelog.refusal(text, "9999.01.01.0000", []))

    def test_a_new_version_needs_a_section_that_begins_with_the_actions(self) -> None:
        for section in ("", "## Changelog: not released yet\n\n", "## Changelog: not released yet\n- One.\n"):
            self.assertIsNotNone(changelog.refusal(section + self.OLD, "2.0", ["1.0"]))

    def test_a_listed_version_needs_its_own_section(self) -> None:
        self.assertIsNone(changelog.refusal(self.OLD, "1.0", ["1.0"]))
        self.assertIsNotNone(changelog.refusal(self.OLD, "0.9", ["0.9", "1.0"]))


@unittest.skipUnless(HAS_SCANNER, "osv-scanner is not installed")
class AdvisoriesTest(InFolder):
    def add_database(self, ecosystem: str, name: str, fixed: str) -> None:
        versions = {"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": fixed}]}
        affected = {"package": {"ecosystem": ecosystem, "name": name}, "ranges": [versions]}
        (self.folder / "osv-scanner" / ecosystem).mkdir(parents=True)
        with ZipFile(self.folder / "osv-scanner" / ecosystem / "all.zip", "w") as database:
            advisory = {"id": "TEST-1", "modified": "2026-01-01T00:00:00Z", "affected": [affected]}
            database.writestr("TEST-1.json", json.dumps(advisory))

    def scan(self, *purls: str) -> tuple[int, str]:
        parts = [{"type": "library", "name": it, "purl": it} for it in purls]
        bill = self.folder / "cloudy.cdx.json"
        bill.write_text(json.dumps({"bomFormat": "CycloneDX", "specVersion": "1.5", "components": parts}))
        offline = os.environ | {"OSV_SCANNER_LOCAL_DB_CACHE_DIRECTORY": str(self.folder)}
        done = subprocess.run([ADVISORIES, bill], env=offline, capture_output=True, text=True)
        return done.returncode, done.stdout + done.stderr

    def assert_scan(self, code: int, said: str) -> None:
        result = self.scan("pkg:maven/org.example/parser@1.2", "pkg:npm/chart@1.0.0")
        self.assertEqual(code, result[0], result[1])
        self.assertIn(said, result[1])

    def test_an_affected_library_fails(self) -> None:
        self.add_database("Maven", "org.example:parser", "1.3")
        self.assert_scan(1, "org.example:parser 1.2 has TEST-1")

    def test_fixed_libraries_pass(self) -> None:
        self.add_database("Maven", "org.example:parser", "1.2")
        self.add_database("npm", "chart", "1.0.0")
        self.assert_scan(0, "Advisories: none")

    def test_without_a_database_or_a_part_of_it_nothing_is_claimed(self) -> None:
        self.assert_scan(0, "not checked")
        self.add_database("Maven", "org.example:parser", "1.2")
        self.assert_scan(0, "not checked")

    def test_an_empty_bill_fails(self) -> None:
        self.assertEqual(1, self.scan()[0])


if __name__ == "__main__":
    unittest.main()
