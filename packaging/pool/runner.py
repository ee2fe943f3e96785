"""Runs the tests of all modules in one pool, when `mvn -Ppool -DskipTests verify` has packed them.

  packaging/test-pool [--change | --quick | --tier TIER] [--at-once N] [--restic OPTION]
                      [--compose OPTION] [PATTERN...]

The longest begin first, and as many run at once as keep the cores busy, or N. Each process
has, for root, a network of its own (packaging/test-alone), and with it all ports of loopback. The units of
a module share one; where there are many other classes, some of a module follow each other in one. The
linters and the install test run beside them.
A PATTERN chooses by name, as in 'containers/*' or '*/SyncIT'.
With --change, all tests of what differs from when they last passed are run; also those of every day, unless
only the Java of service modules differs.
With --quick, the unit tests and `./run --check` are run, which is all that an unchanged clone needs.
With --tier, those that packaging/pool/tiers.tsv puts into the gate, or into that shard, are run.
Without --change or --quick, a skipped test fails unless packaging/pool/test-skips lists it.
Output and reports are left in target/pool. Its times.tsv, after a whole run, can replace that in
packaging/pool.
"""
from __future__ import annotations

import argparse
import os
import shlex
import shutil
import subprocess
import sys
import time
from dataclasses import dataclass, replace
from fnmatch import fnmatch
from pathlib import Path

import tiers
import times
from batches import Task, batched, halves, to_blame
from changes import CORE, Changes
from pacing import Cores, paced
from tags import Tag
from tasks import MAY_UNSHARE, ROOT, tasks
from verdict import CANNOT, Verdict, listed

QUICK = ["*/units", "packaging/*_test.py", "packaging/run"]
EVERY_DAY = [*QUICK, "packaging/pool/lint*"]
# They read every module.
ALWAYS = ["agent/units", "packaging/deb/units", "packaging/pool/lint-java"]
# The engine starts itself anew for each archive and network, and collects its garbage for half of that time.
GO = {"GOGC": "400", "GOMAXPROCS": "1"}
SKIPS = listed(ROOT / "packaging/pool/test-skips")
OWN_MOUNTS = [str(ROOT / "packaging/lab/own-mounts")] if MAY_UNSHARE else []
DEADLINE_SECONDS = 1800
REAPER = [sys.executable, str(ROOT / "packaging/pool/reaper.py"), str(DEADLINE_SECONDS)]


@dataclass(frozen=True)
class Run:
    """What came of a task; memory is that of its largest process, in MB."""

    task: Task
    exit: int
    seconds: float
    processor: float
    memory: int
    folder: Path

    @property
    def failed(self) -> bool:
        return self.exit not in (0, CANNOT)


def run(task: Task) -> Run:
    folder = ROOT / "target/pool" / task.name.replace("/", ".")
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    command = task.command + ([f"--reports-dir={folder}"] if "execute" in task.command else [])
    if Tag.FAST_CLOCK in task.tags and os.geteuid() == 0:
        command = ["nice", "-n", "-10", *command]
    report = {"PYTEST_ADDOPTS": shlex.quote(f"--junitxml={folder}/TEST-pytest.xml")}
    begun = time.monotonic()
    with open(folder / "output", "wb") as output:
        process = subprocess.Popen(
            REAPER + OWN_MOUNTS + command, cwd=task.folder, env={**os.environ, **GO, **report},
            stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT,
        )
        _, status, used = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    seconds, processor = time.monotonic() - begun, used.ru_utime + used.ru_stime
    done = Run(task, process.returncode, seconds, processor, used.ru_maxrss // 1024, folder)
    word = {0: "ok", CANNOT: "not run"}.get(done.exit, "FAILED")
    others = "".join(f" {each.name.rpartition('/')[2]}" for each in task.members[1:])
    # A run that is cut off never prints its summary.
    verdict = Verdict()
    verdict.add(task.name, done.exit, folder)
    reasons = "".join(f"\n{'':8}{failure}" for failure in verdict.failures)
    print(f"{word:8}{task.name} ({seconds:.0f} s, {processor:.0f} of a core){others}{reasons}", flush=True)
    return done


def judge(runs: list[Run], strict: bool) -> Verdict:
    """Counts the tests, and prints why some were skipped or failed."""
    verdict = Verdict()
    for each in runs:
        verdict.add(each.task.name, each.exit, each.folder)
    for name, reason in verdict.forbid_skips(SKIPS) if strict else []:
        print(f"FAILED, skipped and not in packaging/pool/test-skips: {name}: {reason}")
    for name, reason in verdict.skipped:
        print(f"Skipped: {name}: {reason}")
    # Last, because a log that is cut keeps its end.
    for failure in verdict.failures:
        print(f"FAILED {failure}")
    return verdict


def table(runs: list[Run]) -> None:
    print("The longest, with seconds, seconds of a core, and MB of the largest process:")
    for each in sorted(runs, key=lambda run: -run.seconds)[:30]:
        print(f"{each.seconds:6.0f} {each.processor:6.0f} {each.memory:6}  {each.task.name}")
    print(f"All together {sum(each.processor for each in runs):.0f} seconds of a core")


def tail(title: str, runs: list[Run]) -> None:
    for each in runs:
        print(f"\n{title}: {each.task.name}, see {each.folder}/output")
        print("\n".join((each.folder / "output").read_text(errors="replace").splitlines()[-60:]))


def matches(task: Task, patterns: list[str]) -> bool:
    return any(fnmatch(task.name, each) for each in patterns)


def with_core(task: Task) -> Task:
    """Has a change of the core select the task, if that is one of every day."""
    is_every_day = Tag.EVERY_DAY in task.tags or matches(task, EVERY_DAY)
    return replace(task, uses=(*task.uses, CORE)) if is_every_day else task


def note_passed(changes: Changes, all_tasks: list[Task], passed: set[str], hashes: dict[str, str]) -> None:
    """Notes the folders of which all tests were run and passed."""
    left = {folder for task in all_tasks if task.name not in passed for folder in task.tested}
    changes.keep({folder: known for folder, known in hashes.items() if folder not in left})


def main() -> int:
    usage, _, words = (__doc__ or "").partition("\n\n")
    parser = argparse.ArgumentParser(
        prog="packaging/test-pool", description=usage, epilog=words,
        formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--at-once", type=int, metavar="N")
    parser.add_argument("--restic", default="", help="runs the tests of copies with this restic, too: what"
                        " `test-engines restic` prints")
    parser.add_argument("--compose", default="", help="runs some tests with this Compose: what"
                        " `test-engines compose` prints")
    parser.add_argument("--change", action="store_true", help="runs what a change needs")
    parser.add_argument("--quick", action="store_true", help="runs what an unchanged clone needs")
    parser.add_argument("--tier", choices=(tiers.GATE, *tiers.SHARDS), help="runs the gate, or one shard")
    parser.add_argument("patterns", nargs="*", default=["*"], metavar="PATTERN")
    chosen = parser.parse_args()
    recorded = times.read()
    found = tasks(chosen.restic, chosen.compose, chosen.change or chosen.quick)
    all_tasks = times.longest_first([with_core(it) for it in found], recorded)
    (ROOT / "target/pool").mkdir(parents=True, exist_ok=True)
    changes = Changes(ROOT, ROOT / "target/pool/passed.json")
    hashes = {folder: changes.hash(folder) for folder in {it for task in all_tasks for it in task.tested}}
    wanted = [task for task in all_tasks if matches(task, QUICK if chosen.quick else chosen.patterns)]
    if chosen.quick:
        # These two would be left over at the end, with a core idle.
        first = ("agent/units", "packaging/run")
        wanted = [it if it.name in first else replace(it, command=["nice", *it.command]) for it in wanted]
    if chosen.change:
        changed = {folder for folder in hashes if changes.differs(folder)}
        print(f"Changed: {', '.join(sorted(changed)) or 'nothing'}", flush=True)
        wanted = [task for task in wanted if task.tested & changed or matches(task, ALWAYS)]
    if chosen.tier:
        wanted = [task for task in wanted if tiers.of(task.name) == chosen.tier]
    covered = {task.name for task in wanted}
    if not wanted:
        print("There are no such tests, or none is packed: mvn -Ppool -DskipTests verify.", file=sys.stderr)
        return 2
    if not MAY_UNSHARE:
        print("Namespaces are not permitted here: tests share this machine's network, and some are skipped.")
    cores = os.cpu_count() or 1
    least, most = chosen.at_once or 2 * cores, chosen.at_once or 4 * cores
    # Five batches or more for each that runs, so that they end at about the same time.
    batches = batched(wanted, max(1, len(wanted) // (5 * least)))
    if chosen.change:  # After a small change, the agent's units take longer than all the rest.
        batches = [part for it in batches for part in (halves(it) if it.name == "agent/units" else [it])]
    runs = paced(run, times.longest_first(batches, recorded), least, most, Cores().idle)
    measured = (times.measured(first.task, first.seconds, first.folder) for first in runs)
    times.write({name: it for each in measured for name, it in each.items()}, ROOT / "target/pool/times.tsv")
    failed = [each for each in runs if each.failed]
    blamed = {task.name for each in failed for task in to_blame(each.task, each.folder)}
    note_passed(changes, all_tasks, covered - blamed, hashes)
    table(runs)
    tail("Not run", [each for each in runs if each.exit == CANNOT])
    tail("Failed", failed)
    verdict = judge(runs, strict=not (chosen.change or chosen.quick))
    print(verdict)
    return 1 if verdict.failed else 0


if __name__ == "__main__":
    sys.exit(main())
