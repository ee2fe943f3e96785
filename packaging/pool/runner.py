"""Runs the tests of all modules in one pool, when `mvn -Ppool -DskipTests verify` has packed them.

packaging/pool/tiers.tsv gives their order, and says which classes share a JVM. For root, each process has a
network of its own (packaging/test-alone). Without --change or --quick, a skipped test fails unless
packaging/pool/test-skips lists it. Output and reports are left in target/pool.
"""
from __future__ import annotations

import argparse
import os
import shlex
import shutil
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from difflib import get_close_matches
from fnmatch import fnmatch
from pathlib import Path

import tiers
from batches import Task, batched, to_blame
from changes import CORE, Changes
from reaper import INTERRUPTED
from resume import Progress
from tags import Tag
from tasks import HAS_NEWER_DEBIAN, MAY_UNSHARE, ROOT, tasks
from verdict import CANNOT, Verdict, listed

QUICK = ["*/units", "packaging/*_test.py", "packaging/run"]
EVERY_DAY = [*QUICK, "packaging/pool/lint*"]
# They read every module.
ALWAYS = ["agent/units", "packaging/deb/units", "packaging/pool/lint-java"]
# The engine starts itself anew for each archive and network, and collects its garbage for half of that time.
GO = {"GOGC": "400", "GOMAXPROCS": "1"}
SKIPS = listed(ROOT / "packaging/pool/test-skips")
OWN_MOUNTS = [str(ROOT / "packaging/lab/own-mounts")] if MAY_UNSHARE else []
# Without the roots the test is skipped, and says so.
APP_ROOTS = ["sh", "-c", '"$0"; exec "$@"', str(ROOT / "packaging/test-app-roots")]
# The longest task takes 16 minutes, and on a new machine first waits for its boxes' Debian.
DEADLINE_SECONDS = 2400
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
    verdict: Verdict


def command_of(task: Task, reports: Path) -> list[str]:
    command = task.command + ([f"--reports-dir={reports}"] if "execute" in task.command else [])
    if task.programs != tiers.INSTALLED:
        command = [str(ROOT / "packaging/test-programs"), task.programs, *command]
    needs_roots = any(Tag.APP_ROOTS in it.tags for it in task.members or [task])
    return (APP_ROOTS if needs_roots else []) + REAPER + OWN_MOUNTS + command


@dataclass(frozen=True)
class Pool:
    """If it is strict, a skip that is not listed fails."""

    folder: Path
    at_once: int
    is_strict: bool
    progress: Progress | None

    def run(self, task: Task) -> Run:
        folder = self.folder / task.title.replace("/", ".")
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        report = {"PYTEST_ADDOPTS": shlex.quote(f"--junitxml={folder}/TEST-pytest.xml")}
        begun = time.monotonic()
        with open(folder / "output", "wb") as output:
            process = subprocess.Popen(
                command_of(task, folder), cwd=task.folder, env={**os.environ, **GO, **report},
                stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT,
            )
            _, status, used = os.wait4(process.pid, 0)
        code = process.returncode = os.waitstatus_to_exitcode(status)
        seconds, processor = time.monotonic() - begun, used.ru_utime + used.ru_stime
        verdict = Verdict()
        verdict.add(task.title, code, folder)
        if self.is_strict:
            verdict.forbid_skips(SKIPS, task.programs)
        if self.progress and not verdict.failures:
            self.progress.add(task.title)
        word = "FAILED" if verdict.failures else "not run" if code == CANNOT else "ok"
        word = "stopped" if code == INTERRUPTED else word
        others = "".join(f" {each.name.rpartition('/')[2]}" for each in task.members[1:])
        # A run that is cut off never prints its summary.
        reasons = "".join(f"\n{'':8}{failure}" for failure in verdict.failures)
        print(f"{word:8}{task.title} ({seconds:.0f} s, {processor:.0f} of a core){others}{reasons}",
              flush=True)
        return Run(task, code, seconds, processor, used.ru_maxrss // 1024, folder, verdict)

    def run_all(self, batches: list[Task]) -> list[Run]:
        left = [it for it in batches if not (self.progress and self.progress.has_passed(it.title))]
        if len(left) < len(batches):
            print(f"{len(batches) - len(left)} of {len(batches)} tasks have already passed on this commit.")
        with ThreadPoolExecutor(self.at_once) as threads:
            try:
                return list(threads.map(self.run, left))
            except KeyboardInterrupt:
                print("\nWaiting for the running tests to clean up.", flush=True)
                if self.progress and self.progress.commit:
                    print("The same command goes on with what has not passed.", flush=True)
                raise

    def run_tiers(self, batches: dict[str, list[Task]]) -> list[Run]:
        runs: list[Run] = []
        for tier, of_tier in batches.items():
            name, begun = "The gate" if tier == tiers.GATE else f"Shard {tier}", time.monotonic()
            print(f"{name} begins. Repeat it alone with: packaging/test-pool --tier {tier}", flush=True)
            runs += (done := self.run_all(of_tier))
            result = "failed" if failed(done) else "passed"
            print(f"{name} {result} in {time.monotonic() - begun:.0f} s.", flush=True)
            if tier == tiers.GATE and failed(done):
                print("No shard runs after a failed gate.")
                break
        if self.progress and not failed(runs):
            self.progress.clear()
        return runs


def failed(runs: list[Run]) -> list[Run]:
    return [each for each in runs if each.verdict.failures]


def table(runs: list[Run]) -> None:
    print("The longest, with seconds, seconds of a core, and MB of the largest process:")
    for each in sorted(runs, key=lambda run: -run.seconds)[:30]:
        print(f"{each.seconds:6.0f} {each.processor:6.0f} {each.memory:6}  {each.task.title}")
    print(f"All together {sum(each.processor for each in runs):.0f} seconds of a core")


def tail(title: str, runs: list[Run]) -> None:
    for each in runs:
        print(f"\n{title}: {each.task.title}, see {each.folder}/output")
        print("\n".join((each.folder / "output").read_text(errors="replace").splitlines()[-60:]))


def summarise(runs: list[Run]) -> None:
    table(runs)
    tail("Not run", [each for each in runs if each.exit == CANNOT])
    tail("Failed", failed(runs))
    skipped = [it for each in runs for it in each.verdict.skipped]
    for name, reason in skipped:
        print(f"Skipped: {name}: {reason}")
    failures = [f"{it} (in {each.task.title})" for each in runs for it in each.verdict.failures]
    # Last, because a log that is cut keeps its end.
    for failure in failures:
        print(f"FAILED {failure}")
    print(Verdict(sum(each.verdict.passed for each in runs), skipped, failures))


def matches(task: Task, patterns: list[str]) -> bool:
    return any(fnmatch(task.name, each) for each in patterns)


def unmatched(patterns: list[str], names: list[str]) -> list[str]:
    """Returns a message for each pattern that matches none of the names."""
    def advice(pattern: str) -> str:
        if (last := pattern.rpartition("/")[2]).endswith("Test"):
            return f"Unit tests run by module, as in agent/units, or alone with: mvn verify -Dtest={last}"
        near = [it for it in names if it.endswith(f"/{last}")] or get_close_matches(pattern, names, 1)
        return f"Did you mean {' or '.join(near)}?" if near else "packaging/pool/tiers.tsv has the names."

    return [f"No packed test matches {it}. {advice(it)}"
            for it in patterns if not any(fnmatch(name, it) for name in names)]


def refuse(*lines: str) -> int:
    print(*lines, sep="\n", file=sys.stderr)
    return 2


def with_core(task: Task) -> Task:
    """Has a change of the core select the task, if that is one of every day."""
    is_every_day = Tag.EVERY_DAY in task.tags or matches(task, EVERY_DAY)
    return replace(task, uses=(*task.uses, CORE)) if is_every_day else task


def note_passed(changes: Changes, all_tasks: list[Task], passed: set[str], hashes: dict[str, str]) -> None:
    """Notes the folders of which all tests were run and passed."""
    left = {folder for task in all_tasks if task.name not in passed for folder in task.tested}
    changes.keep({folder: known for folder, known in hashes.items() if folder not in left})


def options() -> argparse.Namespace:
    usage, _, words = (__doc__ or "").partition("\n\n")
    parser = argparse.ArgumentParser(
        prog="packaging/test-pool", description=usage, epilog=words,
        formatter_class=argparse.RawDescriptionHelpFormatter
    )
    add, one_of = parser.add_argument, parser.add_mutually_exclusive_group().add_argument
    one_of("--change", action="store_true", help="runs the tests of what has changed since they last passed")
    one_of("--quick", action="store_true", help="runs the unit tests and ./run --check")
    one_of("--tier", action="append", choices=tiers.TIERS, help="runs the gate or a shard; may be repeated")
    one_of("--all", action="store_true", help="runs the gate and every shard, and resumes on the same commit")
    add("--programs", choices=(tiers.INSTALLED, "trixie", "forky"),
        default="" if HAS_NEWER_DEBIAN else tiers.INSTALLED, help="instead of those that tiers.tsv names")
    add("--at-once", type=int, metavar="N", default=2 * len(os.sched_getaffinity(0)),
        help="how many processes run at once (default: two for each core)")
    add("patterns", nargs="*", default=["*"], metavar="PATTERN", help="as in 'containers/*' or '*/SyncIT'")
    chosen = parser.parse_args()
    if chosen.all and chosen.patterns != ["*"]:
        parser.error("--all takes no pattern")
    if chosen.at_once < 1:
        parser.error("--at-once must be at least 1")
    return chosen


def main() -> int:
    chosen, folder = options(), ROOT / "target/pool"
    is_strict = not (chosen.change or chosen.quick)
    all_tasks = [with_core(it) for it in tasks(not is_strict)]
    if not (ROOT / "agent/target/classpath").exists():
        return refuse("Nothing is packed yet: mvn -Ppool -DskipTests verify.")
    if wrong := unmatched(chosen.patterns, [it.name for it in all_tasks]):
        return refuse(*wrong)
    folder.mkdir(parents=True, exist_ok=True)
    changes = Changes(ROOT, folder / "passed.json")
    hashes = {each: changes.hash(each) for each in {it for task in all_tasks for it in task.tested}}
    wanted = [task for task in all_tasks if matches(task, QUICK if chosen.quick else chosen.patterns)]
    if chosen.change:
        changed = {each for each in hashes if changes.differs(each)}
        print(f"Changed: {', '.join(sorted(changed)) or 'nothing'}", flush=True)
        wanted = [task for task in wanted if task.tested & changed or matches(task, ALWAYS)]
    by_tier: dict[str, list[Task]] = {tier: [] for tier in chosen.tier or tiers.TIERS}
    for task in wanted:
        if (tier := tiers.row_of(task.name).tier) in by_tier:
            by_tier[tier].append(task)
    if not any(by_tier.values()):
        return refuse("--tier or --change leaves none of these tests.")
    if not MAY_UNSHARE:
        print("Namespaces are not permitted here: tests share this machine's network, and some are skipped.")
    progress = Progress(ROOT, folder / "progress") if chosen.all else None
    pool = Pool(folder, chosen.at_once, is_strict, progress)
    if chosen.tier or chosen.all:
        runs = pool.run_tiers({tier: batched(it, chosen.programs) for tier, it in by_tier.items()})
    else:
        runs = pool.run_all(batched(wanted, chosen.programs))
    ran = {task.name for each in runs for task in each.task.members or [each.task]}
    if HAS_NEWER_DEBIAN or chosen.programs != tiers.INSTALLED:  # Elsewhere the installed ones stand for all.
        ran = {it for it in ran if tiers.row_of(it).is_covered_by(chosen.programs)}
    blamed = {task.name for each in failed(runs) for task in to_blame(each.task, each.folder)}
    note_passed(changes, all_tasks, ran - blamed, hashes)
    summarise(runs)
    return 1 if blamed else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(INTERRUPTED)
