#!/usr/bin/env python3
"""Tests that run with Debian 13's programs do not get an installed program by mistake."""
import subprocess
import unittest

from tasks import HAS_NEWER_DEBIAN, ROOT


@unittest.skipUnless(HAS_NEWER_DEBIAN, "needs root on Debian 12")
class ProgramsTest(unittest.TestCase):
    def test_the_engine_and_the_program_of_each_module_are_replaced(self) -> None:
        lists = ROOT.glob("services/*/src/main/resources/META-INF/cloudy/*.packages")
        lines = [line.split() for it in lists for line in it.read_text().splitlines() if line[:1].islower()]
        programs = {words[1].split(",")[0] for words in lines if "bin/" in words[1]}
        # Not checksums, because both releases have the same fping.
        change_times = ["stat", "-Lc", "%n %z", "/usr/sbin/dockerd", *programs]
        installed = subprocess.run(change_times, capture_output=True, check=False).stdout
        newer = subprocess.check_output([str(ROOT / "packaging/test-programs"), "trixie", *change_times])
        self.assertIn("/usr/sbin/squid", programs)
        self.assertEqual(set(installed.splitlines()) & set(newer.splitlines()), set())


if __name__ == "__main__":
    unittest.main()
