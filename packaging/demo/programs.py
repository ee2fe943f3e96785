"""Runs programs, waits for conditions, and ends what the example has started."""
from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import threading
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import TypeVar

T = TypeVar("T")
PATIENCE = int(os.environ.get("CLOUDY_RUN_PATIENCE", "120"))
STOPPING = threading.Event()


class Failed(Exception):
    """Something does not work, with the reason in one line."""


class Unavailable(Failed):
    """A part cannot run on this machine."""


def last_line(text: str) -> str:
    return (text.strip().splitlines() or ["no output"])[-1].strip()


def output(*command: str | Path, typed: bytes = b"") -> str:
    """Returns what a command prints, or fails with the last line of its complaint."""
    if STOPPING.is_set():
        raise Failed("stopped")
    try:
        done = subprocess.run(command, input=typed, capture_output=True, timeout=PATIENCE, check=False)
    except (OSError, subprocess.TimeoutExpired) as error:
        cause = getattr(error, "strerror", f"no answer within {PATIENCE} s")
        raise Failed(f"{Path(command[0]).name}: {cause}") from error
    if done.returncode != 0:
        raise Failed(last_line((done.stderr or done.stdout).decode(errors="replace")))
    return done.stdout.decode(errors="replace")


def curl(*arguments: str | Path) -> str:
    """The user's own proxy and .curlrc must not take a request off this machine."""
    return output("curl", "--disable", "--silent", "--show-error", "--fail", "--noproxy", "*", *arguments)


def until(what: str, condition: Callable[[], T | None]) -> T:
    """Tries until the result is true; `what` says what is wrong if it never is."""
    deadline = time.monotonic() + PATIENCE
    while True:
        cause = ""
        try:
            if result := condition():
                return result
        except Failed as error:
            cause = f": {error}"
        if time.monotonic() > deadline or STOPPING.wait(0.3):
            raise Failed(what + cause)


def identity(pid: int) -> str:
    """Tells a process from a later one with its number, as the agent's *.run.boot files do."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return ""
    boot = Path("/proc/sys/kernel/random/boot_id").read_text()
    return "" if fields[0] == "Z" else f"{pid} {fields[19]} {boot}"


class Daemon:
    """A program in a session of its own, so that Ctrl-C reaches only ./run, which stops it in order."""

    def __init__(self, log: Path, *command: str | Path) -> None:
        self.log = log
        with log.open("wb") as file:
            self.process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=file, stderr=file, start_new_session=True
            )
        log.with_suffix(".run.boot").write_text(identity(self.process.pid))

    def await_ready(self, name: str, is_ready: Callable[[], object]) -> None:
        until(f"{name} does not answer", lambda: self.process.poll() is not None or is_ready())
        if self.process.poll() is not None:
            raise Failed(f"{name} ended: {last_line(self.log.read_text(errors='replace'))}")


def end(records: Iterable[Path]) -> None:
    """Ends the process groups that those *.run.boot files name: in order, or else at once."""
    running = {int(it.split()[0]): it for it in (record.read_text() for record in records) if it}
    for how in (signal.SIGTERM, signal.SIGKILL):
        deadline = time.monotonic() + 20
        for pid, known in running.items():
            with contextlib.suppress(ProcessLookupError):
                if identity(pid) == known:
                    os.killpg(pid, how)
        while any(identity(pid) == known for pid, known in running.items()) and time.monotonic() < deadline:
            time.sleep(0.1)
