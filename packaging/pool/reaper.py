"""Runs a command with a deadline, and reaps its orphans: reaper.py SECONDS COMMAND...

Docker's shims detach from the engine. Otherwise init would reap them, and the CPU time of all containers
would not count as the command's.
"""
from __future__ import annotations

import ctypes
import os
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

PR_SET_CHILD_SUBREAPER = 36
TIMED_OUT = 124  # As timeout(1) has it.
INTERRUPTED = 130
CLEAN_UP_SECONDS = 60
LEFTOVER_SECONDS = 5


def descendants() -> set[int]:
    parents = {}
    for name in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError):
            parents[int(name)] = int(Path("/proc", name, "stat").read_bytes().rpartition(b")")[2].split()[1])
    found = {os.getpid()}
    while more := {pid for pid, parent in parents.items() if parent in found} - found:
        found |= more
    return found - {os.getpid()}


def name_of(pid: int) -> str:
    """Is empty for a process that is gone."""
    try:
        return Path(f"/proc/{pid}/comm").read_text(errors="replace").strip()
    except OSError:
        return ""


def signal_all(number: int) -> None:
    for pid in descendants():
        with suppress(ProcessLookupError):
            os.kill(pid, number)


def dump_java_threads() -> None:
    """Java prints them to its own output, before it handles the next signal."""
    for pid in descendants():
        with suppress(OSError):
            if name_of(pid) == "java":
                os.kill(pid, signal.SIGQUIT)


def expire(*_: object) -> None:
    raise TimeoutError


def wait_for(pid: int, seconds: int) -> int:
    signal.alarm(seconds)
    while (ended := os.wait())[0] != pid:
        pass
    signal.alarm(0)
    code = os.waitstatus_to_exitcode(ended[1])
    return code if code >= 0 else 128 - code


def end_all(seconds: int) -> None:
    """Asks all descendants to end, and kills those that are left after that time."""
    with suppress(TimeoutError, KeyboardInterrupt, ChildProcessError):
        signal.alarm(seconds)
        signal_all(signal.SIGTERM)
        while True:
            os.wait()
    signal.alarm(0)
    signal_all(signal.SIGKILL)


def end_leftovers() -> None:
    """A module's program outlives an agent that a test has killed, and would slow down later tests."""
    if names := sorted(filter(None, map(name_of, descendants()))):
        print("Ending what was left running:", *names)
        end_all(LEFTOVER_SECONDS)


def main(seconds: int, command: list[str]) -> int:
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    signal.signal(signal.SIGALRM, expire)
    patience = min(seconds, CLEAN_UP_SECONDS)
    child = None
    try:
        child = subprocess.Popen(command)
        code = wait_for(child.pid, seconds)
        end_leftovers()
        return code
    except TimeoutError:
        code, reason = TIMED_OUT, f"Stopped, because it did not end within {seconds} seconds."
        dump_java_threads()
    except KeyboardInterrupt:
        code, reason = INTERRUPTED, "Stopped by Ctrl-C."
        # The command has got it too, and another signal would interrupt its cleaning up.
        with suppress(TimeoutError, KeyboardInterrupt):
            if child and child.poll() is None:
                wait_for(child.pid, patience)
    end_all(patience)
    print(f"\n{reason}")
    return code


if __name__ == "__main__":
    sys.exit(main(int(sys.argv[1]), sys.argv[2:]))
