#!/usr/bin/env python3
"""How many tasks run at once."""
from __future__ import annotations

import tempfile
import threading
import unittest
from pathlib import Path

from pacing import Cores, paced


def most_at_once(idle: float) -> int:
    """Runs six tasks, two to four at once, which end when the machine has been looked at often enough."""
    enough, lock = threading.Event(), threading.Lock()
    looks, counts = [idle] * 200, [0]

    def look() -> float:
        if not looks:
            enough.set()
        return looks.pop() if looks else 0

    def run(_: int) -> None:
        with lock:
            counts.append(counts[-1] + 1)
        enough.wait(60)
        with lock:
            counts.append(counts[-1] - 1)

    paced(run, range(6), 2, 4, look, watch=0.005)
    return max(counts)


class PacingTest(unittest.TestCase):
    def test_a_busy_machine_gets_no_more_than_the_least(self) -> None:
        self.assertEqual(most_at_once(idle=0.05), 2)

    def test_an_idle_machine_gets_the_most(self) -> None:
        self.assertEqual(most_at_once(idle=0.9), 4)

    def test_results_come_in_the_order_of_the_tasks(self) -> None:
        self.assertEqual(paced(str, range(5), 1, 3, lambda: 1), ["0", "1", "2", "3", "4"])

    def test_waiting_for_the_disk_is_idle_and_what_was_before_does_not_count(self) -> None:
        stat = Path(self.enterContext(tempfile.TemporaryDirectory()), "stat")
        stat.write_text("cpu  10 0 10 9000 0 0 0 0 0 0\ncpu0 1 1 1 1 1 1 1 1 0 0\n")
        cores = Cores(stat)
        stat.write_text("cpu  50 20 20 9020 5 0 0 5 0 0\ncpu0 1 1 1 1 1 1 1 1 0 0\n")
        self.assertEqual(cores.idle(), 0.25)


if __name__ == "__main__":
    unittest.main()
