"""Runs commands and waits for conditions."""
from __future__ import annotations

import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

NETWORK = str(Path(__file__).resolve().with_name("network"))
POST = Path(__file__).resolve().with_name("post.py")
OWN_MOUNTS = str(Path(__file__).resolve().with_name("own-mounts"))


class Failure(Exception):
    """A command failed, or something did not happen."""


def run(*command: str | Path) -> str:
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode:
        raise Failure(f"{' '.join(map(str, command))}: {done.stderr.strip() or done.stdout.strip()}")
    return done.stdout


def may_unshare() -> bool:
    """Tells whether this process may make network and mount namespaces."""
    return subprocess.run([NETWORK, "private", "--mount", "true"], capture_output=True).returncode == 0


def restart_in_private_network(*options: str) -> None:
    """Starts this script again by `network private`, and returns there."""
    mark = "CLOUDY_LAB_RESTARTED"
    if not os.environ.pop(mark, ""):  # A child that inherited it would get no network of its own.
        os.environ[mark] = "yes"
        os.execl(NETWORK, NETWORK, "private", *options, sys.executable, *sys.argv)


@contextmanager
def uninterrupted() -> Iterator[None]:
    """Ignores Ctrl-C and its like, which only ever interrupt the main thread."""
    is_main = threading.current_thread() is threading.main_thread()
    endings = [signal.SIGINT, signal.SIGTERM, signal.SIGHUP] if is_main else []
    before = {it: signal.signal(it, signal.SIG_IGN) for it in endings}
    try:
        yield
    finally:
        for number, handler in before.items():
            signal.signal(number, handler)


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
