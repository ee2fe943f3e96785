#!/usr/bin/env python3
"""Tests that the pool counts the CPU time of what a test detaches, and ends a test that hangs."""
from __future__ import annotations

import os
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

REAPER = [sys.executable, str(Path(__file__).with_name("reaper.py"))]
WORK = "import time\nwhile time.process_time() < 0.5: pass"
# The subshell ends at once. A process is gone only when somebody has reaped it.
DETACHED = 'orphan=$("$0" -c "$1" >/dev/null & echo $!); while [ -e "/proc/$orphan" ]; do sleep 0.1; done'
# It detaches a process, which Ctrl-C does not reach, and which takes a moment to clean up.
DAEMON = """setsid -f sh -c 'trap "sleep 0.3; echo clean; exit" TERM; ticks=$(seq 900); echo up
  for tick in $ticks; do sleep 0.1; done'
exec sleep 90"""
HANGS = """class Hangs { public static void main(String[] none) throws Exception {
  System.out.println("up"); Thread.currentThread().join(); } }"""


def started(*command: str) -> subprocess.Popen[str]:
    """Returns the reaper, in a process group of its own, once the command has printed "up"."""
    reaper = subprocess.Popen(["env", "--default-signal", *REAPER, "600", *command], text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True)
    assert reaper.stdout and "up\n" in reaper.stdout
    return reaper


class ReaperTest(unittest.TestCase):
    def test_counts_the_time_of_an_orphan(self) -> None:
        before = os.times()

        subprocess.run([*REAPER, "600", "sh", "-c", DETACHED, sys.executable, WORK], check=True)

        after = os.times()
        used = after.children_user + after.children_system - before.children_user - before.children_system
        self.assertGreater(used, 0.45)

    def test_ends_as_its_command_does(self) -> None:
        for script, code in (("true", 0), ("exit 77", 77), ("kill -9 $$", 137)):
            self.assertEqual(subprocess.run([*REAPER, "600", "sh", "-c", script]).returncode, code)

    def test_the_deadline_ends_detached_processes_and_those_that_ignore_the_request(self) -> None:
        hangs = "trap '' TERM; (setsid sleep 600 &); sleep 600"
        # The output ends only when every process that holds it has ended.
        done = subprocess.run([*REAPER, "1", "sh", "-c", hangs], capture_output=True, text=True, timeout=120)
        self.assertEqual(done.returncode, 124)
        self.assertIn("did not end within 1 seconds", done.stdout)

    def test_ends_and_names_what_a_command_leaves_running(self) -> None:
        leaves = 'sleep 90 & until [ "$(cat /proc/$!/comm)" = sleep ]; do :; done'
        done = subprocess.run([*REAPER, "600", "sh", "-c", leaves], capture_output=True, text=True)
        self.assertEqual((done.returncode, done.stdout), (0, "Ending what was left running: sleep\n"))

    def test_ctrl_c_ends_detached_processes_and_lets_them_clean_up(self) -> None:
        reaper = started("sh", "-c", DAEMON)
        os.killpg(reaper.pid, signal.SIGINT)
        self.assertRegex(reaper.communicate()[0], r"clean\s+Stopped by Ctrl-C.\n$")
        self.assertEqual(reaper.returncode, 130)

    def test_the_deadline_shows_where_java_hangs(self) -> None:
        source = Path(self.enterContext(tempfile.TemporaryDirectory()), "Hangs.java")
        source.write_text(HANGS)
        reaper = started("java", "-XX:TieredStopAtLevel=1", str(source))
        reaper.send_signal(signal.SIGALRM)
        self.assertIn("at Hangs.main(", reaper.communicate()[0])


if __name__ == "__main__":
    unittest.main()
