#!/usr/bin/env python3
"""Runs the tests that are too long or too special for a shard. No release waits for them.

Without a name all run, and on the same commit they resume with those that have not passed.
"""
from __future__ import annotations

import argparse
import os
import shlex
import sys
from pathlib import Path

from resume import clean_commit

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(1, str(ROOT / "packaging"))

from publish.stages import Run, Stage  # noqa: E402

LAB = "pytest-3 -s packaging/scenarios/"
LAST = "last=$(packaging/publish/released)\n"

# Shell commands for a built clone; the longest come first.
TESTS = {
    # About one home each: together they take hours, and only a test that has passed is remembered.
    **{f"all-pairs-{it}": f"{LAB}test_life.py --all-pairs --part={it}/9" for it in range(1, 10)},
    "networks": LAB + "networks/test_matrix.py::test_network --networks flat forwarded closed ipv6 dual",
    "real-apps": "packaging/test-apps",
    "newer-docker": "packaging/test-pool --programs forky --at-once 2 'containers/*IT' 'services/copies/*IT'",
    "debian-13": LAB + "install --suite=trixie -k 'test_package or usb_disk or tutorial or box_care'",
    **{it: f"{LAB}install/test_{it}.py" for it in ("hosting", "rollout", "needs")},
    "failover": LAST + f'packaging/test-app-roots all; {LAB}networks/test_failover.py --older="$last/tree"',
    "half-alive": LAB + "networks/test_half_alive.py",
    "last-release": LAST + LAB + 'networks/test_matrix.py::test_beside_the_last_release --older="$last/tree"',
    "homes": LAST + LAB + 'test_homes.py --older="$last/tree"',
    "access-upgrade": "old=$(packaging/publish/released 298a2d0)\n"
                      + LAB + 'test_access_upgrade.py --released-package="$old/cloudy.deb"',
    **{it: f"{LAB}test_{it}.py" for it in "boot cuts sandbox manual refusals checks".split()},
    "mutation": "packaging/mutation/run",
    "arm64": "packaging/test-arm64",
}


def known(name: str) -> str:
    if name not in TESTS:
        raise argparse.ArgumentTypeError(f"there is no test {name}; choose among {', '.join(TESTS)}")
    return name


def main() -> int:
    parser = argparse.ArgumentParser(prog="./test on-demand", description=__doc__)
    parser.add_argument("names", nargs="*", type=known, metavar="NAME", help=", ".join(TESTS))
    parser.add_argument("--jobs", type=int, choices=range(1, 9), default=2, help="tests at once")
    parser.add_argument("--dry-run", action="store_true", help="only prints their commands")
    options = parser.parse_args()
    chosen = {name: TESTS[name] for name in options.names or TESTS}
    if options.dry_run:
        print(*chosen.values(), sep="\n")
        return 0
    commit = clean_commit(ROOT)
    folder = ROOT / "target/on-demand" / (commit[:9] or "uncommitted")
    folder.mkdir(parents=True, exist_ok=True)
    start = f"cd {shlex.quote(str(ROOT))}; packaging/lab/own-mounts sh -euc"
    resumes = bool(commit) and not options.names
    run = Run([Stage(name, f"{start} {shlex.quote(command)}", is_remembered=resumes)
               for name, command in chosen.items()], folder, dict(os.environ))
    has_passed = run.resume(set(chosen), options.jobs)
    print(f"\n{run.table()}")
    return 0 if has_passed else 1


if __name__ == "__main__":
    sys.exit(main())
