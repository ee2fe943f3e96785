"""Runs as many tasks at once as keep the cores busy, and no more: what waits polls while it does."""
from __future__ import annotations

from collections.abc import Callable, Iterable
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from pathlib import Path
from typing import TypeVar

T = TypeVar("T")
R = TypeVar("R")
# A task that has just begun must show in what is seen, and a short lull must not.
WATCH = 4.0
IDLE = 0.15


class Cores:
    """Tells how idle the machine was since it was last asked."""

    def __init__(self, stat: Path = Path("/proc/stat")) -> None:
        self.stat = stat
        self.before = self.ticks()

    def ticks(self) -> tuple[int, int]:
        ticks = [int(each) for each in self.stat.read_text().split()[1:9]]
        return ticks[3] + ticks[4], sum(ticks)

    def idle(self) -> float:
        idle_before, all_before = self.before
        idle_now, all_now = self.before = self.ticks()
        return (idle_now - idle_before) / max(1, all_now - all_before)


def paced(
    run: Callable[[T], R], tasks: Iterable[T], least: int, most: int, idle: Callable[[], float],
    watch: float = WATCH,
) -> list[R]:
    """Runs the tasks in their order: `least` at once, and up to `most` while the machine has time."""
    begun: list[Future[R]] = []
    with ThreadPoolExecutor(most) as pool:
        for task in tasks:
            while len(running := [each for each in begun if not each.done()]) >= least:
                idle()  # What was before this wait does not count.
                ended, _ = wait(running, watch, FIRST_COMPLETED)
                if not ended and len(running) < most and idle() > IDLE:
                    break
            begun.append(pool.submit(run, task))
    return [each.result() for each in begun]
