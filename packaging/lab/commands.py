"""Runs commands and waits for conditions."""
from __future__ import annotations

import subprocess
import time
from collections.abc import Callable
from pathlib import Path


class Failure(Exception):
    """A command failed, or something did not happen."""


def run(*command: str | Path) -> str:
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode:
        raise Failure(f"{' '.join(map(str, command))}: {done.stderr.strip() or done.stdout.strip()}")
    return done.stdout


def within(seconds: float, is_so: Callable[[], object]) -> bool:
    """Waits for a true value, and tells whether it came."""
    end, pause = time.monotonic() + seconds, 0.2
    while not is_so():
        if time.monotonic() > end:
            return False
        time.sleep(pause)
        pause = min(3.0, pause * 1.3)  # Polling takes from the cores that the hosts need.
    return True


def until(what: str, is_so: Callable[[], object], seconds: float = 360) -> None:
    """Waits for a true value, or fails. A Failure meanwhile counts as false."""
    begun, last = time.monotonic(), ""

    def attempt() -> object:
        nonlocal last
        try:
            return is_so()
        except Failure as failure:
            last = str(failure)
            return False

    if not within(seconds, attempt):
        raise Failure(f"not in {seconds:.0f} s: {what}. {last}")
    print(f"{time.monotonic() - begun:5.0f} s  {what}", flush=True)
