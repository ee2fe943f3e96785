"""Runs the tests of all modules in one pool, when `mvn -Ppool -DskipTests verify` has packed them.

  packaging/test-pool [--change | --quick | --early | --late] [--at-once N] [--restic OPTION]
                      [--compose OPTION] [PATTERN...]

The longest begin first, and as many run at once as keep the cores busy, or N. Each process
has, for root, a network of its own (packaging/test-alone), and with it all ports of loopback. The units of
a module share one; where there are many other classes, some of a module follow each other in one. The
linters and the install test run beside them. Only what packaging/pool/test-retries lists is run again when it
fails. A PATTERN chooses by name, as in 'containers/*' or '*/SyncIT'.
With --change, the tests of every day are run, and all of what differs from when they last passed.
With --quick, the unit tests and `./run --check` are run, which is all that an unchanged clone needs.
With --early, those that need only the first module are run, and with --late all others.
Without --change or --quick, a skipped test fails unless packaging/pool/test-skips lists it.
Output and reports are left in target/pool.
"""
from __future__ import annotations

import argparse
import os
import re
import shutil
import subprocess
import sys
import time
from dataclasses import dataclass, replace
from fnmatch import fnmatch
from pathlib import Path

from batches import CLASS, Task, batched, to_blame
from changes import Changes, tagged
from pacing import Cores, paced
from verdict import CANNOT, Verdict, listed, may_retry

ROOT = Path(__file__).resolve().parents[2]
# Begun first, for they take longest: the head of the table that this prints. Methods of a class that need
# nothing of each other may stand here by themselves; its others stay together.
LONGEST = """
install-test lint lint-java run StandInIT village networks-both networks-others life RealAppsIT HostingIT
RecoveryDrillIT
DashboardIT#everyPageFitsAndIsSafeAndRarerTasksTakeFewPresses
DashboardIT DashboardIT#foldersAndVideoAreSharedWithAnotherNode SwarmIT
agent/units DashboardIT#stacksAndAppsAreMadeUpdatedAndBroughtBack DashboardIT#everydayTasksTakeFewPresses
BitRotIT BitRotIT-other-restic
RollbackIT PinnedImagesIT
RecoveryIT RepositoryIT ComingBackIT PiecesIT RemediesIT NothingLostIT DocumentedContainersIT
PiecesIT-other-restic copies/NeighboursIT MixedCommunityIT
DocumentedModulesIT CommunitySimulation AppUpdateIT AppContractIT PublicCertificateIT
EachNightIT ParcelIT FoundFilesIT TruthIT PeerstreamerIT
SegmentsIT WatchIT BackupsIT CrashIT DocumentedCallsIT WitnessIT TroubleIT TroubleIT-other-restic StacksIT
CopiesIT SyncthingIT graphs/units SegmentsIT#whoeverWatchesHandsOnAndIsReplacedWhenItLeaves
""".split()
# Long enough by themselves to be left over at the end.
ALONE = ("HostingIT", "StandInIT", "SwarmIT")
# What each change must pass: the units, the linters, and a test with the real parts of each room.
EVERY_DAY = """
*/units packaging/pool/lint* packaging/*_test.py packaging/run
*/SmallCommunitySimulation */StockSerfCliIT */DiscoveryIT
*/GroupsIT */StacksIT */ProcessIT */BindIT */SnmpdIT */SegmentsIT#whoever* */SquidIT */SyncthingIT
*/ChronyIT */LoginIT agent/ServicesIT agent/CopiesIT agent/DashboardIT#everydayTasksTakeFewPresses
""".split()
# They can run on the core that the rest of the build leaves idle.
EARLY = ["gossip/serf/*Simulation"]
QUICK = ["*/units", "packaging/*_test.py", "packaging/run"]
# Restic fails, waits and writes otherwise from version to version: what reads that runs with two of them.
WITH_BOTH_RESTICS = ("TroubleIT", "RoomIT", "ResticBackupsIT", "BitRotIT")
# With this Debian's, CopiesIT, the village and the install test tell the same.
WITH_OTHER_RESTIC = ("PiecesIT",)
# Debian 13 has Compose 2, which also starts sooner. What is about Compose itself runs with this Debian's,
# and so do backups, copies and updates in other tests.
WITH_OTHER_COMPOSE = """
*/RepositoryIT */EachNightIT */SavedFilesIT */ResticBackupsIT* */BackupsIT */TrialsIT */GoesOnIT
*/BackupDiskIT */MissingDiskIT */SwarmIT */AppUpdateIT */RemediesIT */StandInIT
*/BitRotIT* */NightsIT */StackNetworksIT containers/RecoveryIT */PlacesIT
*/AppContractIT */HostingIT */RollbackIT */MergeIT */OlderComposeIT */FoundStacksIT
*/ParcelIT */TruthIT */AppLifecycleIT */MovesIT */SizesIT */DocumentedContainersIT */SavedStackIT
*/DamagedStateIT */RecoveryDrillIT */PrivateStackIT */OutagesIT
*/DashboardIT#stacks* */DashboardIT#everyPage* */DashboardIT#folders*
""".split()
LARGE_PAGES = "-XX:+UseTransparentHugePages"
# Agents begin with a large heap, and so collect seldom; its limit stays. Not so in the village and on boxes
# with the package.
HEAP = f"JAVA_OPTS=-Xms48m -XX:NewSize=6m -XX:MinHeapFreeRatio=40 -XX:MaxHeapFreeRatio=100 {LARGE_PAGES}"
# Those that Java tests start have the class archive of a box with an engine.
AGENTS = HEAP
ARCHIVE = ROOT / "agent/target/cloudy/lib/cloudy-more.jsa"
if ARCHIVE.exists() and " " not in str(ARCHIVE):
    AGENTS += f" -XX:SharedArchiveFile={ARCHIVE}"
# The agents of these work for minutes: they compile as soon as Java would, not late to spare memory.
LONG_LIVED = ("DashboardIT", "HostingIT", "StandInIT")
COMPILE_SOON = " -XX:CompileThresholdScaling=1 -XX:ReservedCodeCacheSize=48m"
# The engine starts itself anew for each archive and network, and collects its garbage for half of that time.
GO = {"GOGC": "400", "GOMAXPROCS": "1"}
# Their clocks run fast, so they burn for as long as they last.
FIRST_SERVED = ("agent/StandInIT", "packaging/village", "packaging/networks-both")
LAB = ("packaging/lab",)
RETRIES = listed(ROOT / "packaging/pool/test-retries")
SKIPS = listed(ROOT / "packaging/pool/test-skips")
# Root in a container may not be allowed to make namespaces.
MAY_UNSHARE = subprocess.run(["unshare", "--mount", "--net", "true"], capture_output=True).returncode == 0
ALONE_IN_NETWORK = [str(ROOT / "packaging/test-alone")] if MAY_UNSHARE else []
OWN_MOUNTS = [str(ROOT / "packaging/lab/own-mounts")] if MAY_UNSHARE else []
REAPER = [sys.executable, str(ROOT / "packaging/pool/reaper.py")]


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


def script(name: str, sources: str, *options: str) -> Task:
    # Linters take what the others leave: those poll and burn for as long as they last.
    gently = ["nice"] if name.startswith("pool/lint") else []
    return Task(f"packaging/{name}", ROOT, [*gently, f"packaging/{name}", *options], sources)


def village() -> Task:
    """Some days in it; the same each time, since a change is to be judged by them."""
    command = ["python3", "packaging/village", "--days", "3", "--seed", "1", "--patience", "600"]
    return Task("packaging/village", ROOT, command, "packaging/village", uses=LAB)


def life() -> Task:
    """The fixed home, through the steps that other tests tell least of."""
    files = [f"packaging/scenarios/test_{name}.py" for name in ("plans", "life")]
    command = ["pytest-3", "-q", *files, "--steps", "fail-update", "reboot", "lose-box"]
    return Task("packaging/life", ROOT, command, "packaging/scenarios", uses=LAB)


def example(change: bool) -> Task:
    """`./run --check`; a whole run also starts it a second time, and breaks it."""
    command = ["env", HEAP, *ALONE_IN_NETWORK, "packaging/demo/test", *([] if change else ["--all"])]
    return Task("packaging/run", ROOT, command, "packaging/demo")


def networks() -> list[Task]:
    """Everything on the hardest network, and membership on two others."""
    runs = {"both": ["both"], "others": ["forwarded", "ipv6", "--membership"]}
    command = ["env", HEAP, "packaging/networks/matrix.py", "--networks"]
    return [
        Task(f"packaging/networks-{name}", ROOT, command + options, "packaging/networks", uses=LAB)
        for name, options in runs.items()
    ]


def java(module: Path, name: str, chosen: list[str]) -> Task:
    """Runs the chosen tests of a module as Maven would."""
    target = module / "target"
    command = ["env", AGENTS + (COMPILE_SOON if name.startswith(LONG_LIVED) else ""), *ALONE_IN_NETWORK]
    command += ["java", "-ea", "-XX:+UseSerialGC", LARGE_PAGES]
    # All but a thousand simulated nodes are over before much is worth compiling well.
    command += [] if name.endswith("Simulation") else ["-XX:TieredStopAtLevel=1"]
    command += [] if "IT" in name else ["-Xmx4g"]
    # Each agent in the test's process would trim the whole heap after its start.
    command += ["-XX:+DisableExplicitGC"] if module.name == "agent" and "IT" in name else []
    command += ["-cp", f"{target}/test-classes:{target}/classes:{(target / 'classpath').read_text()}"]
    command += ["org.junit.platform.console.ConsoleLauncher", "execute", "--disable-banner", "--details=none"]
    room = str(module.relative_to(ROOT))
    sources = "agent/dashboard" if name.startswith("DashboardIT") else f"{room}/src"
    source = chosen[0].partition("=")[2].partition("#")[0].replace(".", "/")
    modules = tagged(module / f"src/test/java/{source}.java") if "IT" in name else ()
    alone = name in ALONE or not chosen[-1].startswith(CLASS)
    return Task(f"{room}/{name}", module, command + chosen, sources, alone, modules=modules)


def tasks(restic: str, change: bool) -> list[Task]:
    found = [script("install-test", "packaging/deb"), script("pool/lint", "packaging"), village(), *networks()]
    for file in sorted(ROOT.glob("packaging/*/*_test.py")):
        found.append(script(f"{file.parent.name}/{file.name}", "packaging"))
    found.append(script("pool/lint-java", "packaging", *(["--change"] if change else [])))
    found += [script("pool/lint-api", "packaging"), example(change), life()]
    for listing in sorted([*ROOT.glob("*/target/classpath"), *ROOT.glob("*/*/target/classpath")]):
        module = listing.parent.parent
        classes = module / "target/test-classes"
        files = sorted(file.relative_to(classes).with_suffix("") for file in classes.rglob("*.class"))
        for file in files:
            if file.name.endswith(("IT", "Simulation")):
                name = ".".join(file.parts)
                alone = [each for each in LONGEST if each.startswith(file.name + "#")]
                rest = [f"--exclude-methodname=.*{each[len(file.name):]}" for each in alone]
                if not restic or file.name not in WITH_OTHER_RESTIC:
                    found.append(java(module, file.name, [CLASS + name, *rest]))
                if restic and file.name in WITH_BOTH_RESTICS + WITH_OTHER_RESTIC:
                    again = java(module, file.name, [CLASS + name])
                    again.command.insert(again.command.index("-ea"), restic)
                    found.append(replace(again, name=f"{again.name}-other-restic"))
                for each in alone:
                    found.append(java(module, each, [f"--select-method={name}{each[len(file.name):]}"]))
        if any(file.name.endswith("Test") for file in files):
            units = [f"--scan-classpath={classes}", "--include-classname=.*Test"]
            found.append(java(module, "units", units))
    return sorted(found, key=place)


def with_compose(task: Task, option: str) -> Task:
    """Gives a test, and the agents that it starts, the home that has another Compose."""
    home = "-Duser.home=" + option.partition("=")[2]
    command = [f"{each} {home}" if each.startswith(AGENTS) else each for each in task.command]
    at = command.index("-ea")
    return replace(task, command=[*command[:at], option, home, *command[at:]])


def place(task: Task) -> int:
    places = (at for at, name in enumerate(LONGEST) if f"/{task.name}".endswith(f"/{name}"))
    # Units never wait, so they fill the cores while the last of the others end.
    return next(places, len(LONGEST) + task.name.endswith("/units"))


def run(task: Task, attempt: int = 1) -> Run:
    folder = ROOT / "target/pool" / f"{task.name.replace('/', '.')}.{attempt}"
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    command = task.command + ([f"--reports-dir={folder}"] if "execute" in task.command else [])
    if task.name in FIRST_SERVED and os.geteuid() == 0:
        command = ["nice", "-n", "-10", *command]
    begun = time.monotonic()
    with open(folder / "output", "wb") as output:
        process = subprocess.Popen(
            REAPER + OWN_MOUNTS + command, cwd=task.folder, env={**os.environ, **GO},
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


def with_retries(task: Task) -> list[Run]:
    """Returns the first run, and a second of each class that failed in it, if all of those may have one."""
    first = run(task)
    blamed = to_blame(task, first.folder) if first.failed else []
    again = blamed if all(may_retry(each.name, RETRIES) for each in blamed) else []
    return [first, *(run(each, 2) for each in again)]


def judge(runs: list[list[Run]], strict: bool) -> Verdict:
    """Counts the tests, and prints why some were skipped or failed."""
    verdict = Verdict()
    for first, *agains in runs:
        retried = tuple(re.split("[#-]", each.task.name.rpartition("/")[2])[0] for each in agains)
        verdict.add(first.task.name, first.exit, first.folder, retried)
        for each in agains:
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


def note_passed(changes: Changes, all_tasks: list[Task], passed: set[str], hashes: dict[str, str]) -> None:
    """Notes the folders of which all tests were run and passed."""
    left = {folder for task in all_tasks if task.name not in passed for folder in task.tested}
    changes.keep({folder: known for folder, known in hashes.items() if folder not in left})


def main() -> int:
    usage, _, words = (__doc__ or "").partition("\n\n")
    parser = argparse.ArgumentParser(
        description=usage, epilog=words, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--at-once", type=int, metavar="N")
    parser.add_argument("--restic", default="", help="runs the tests of copies with this restic, too: what"
                        " `test-engines restic` prints")
    parser.add_argument("--compose", default="", help="runs some tests with this Compose: what"
                        " `test-engines compose` prints")
    parser.add_argument("--change", action="store_true", help="runs what a change needs")
    parser.add_argument("--quick", action="store_true", help="runs what an unchanged clone needs")
    parser.add_argument("--early", action="store_true", help="runs what can run during the build")
    parser.add_argument("--late", action="store_true", help="runs the rest, when those have passed")
    parser.add_argument("patterns", nargs="*", default=["*"], metavar="PATTERN")
    chosen = parser.parse_args()
    all_tasks = [
        with_compose(task, chosen.compose) if chosen.compose and matches(task, WITH_OTHER_COMPOSE) else task
        for task in tasks(chosen.restic, chosen.change or chosen.quick)
    ]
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
        print("Every day's tests" + "".join(f", all of {folder}" for folder in sorted(changed)), flush=True)
        wanted = [task for task in wanted if task.tested & changed or matches(task, EVERY_DAY)]
    early = [task for task in wanted if matches(task, EARLY)]
    covered = {task.name for task in (early if chosen.early else wanted)}
    if chosen.early or chosen.late:
        wanted = [task for task in wanted if (task in early) == chosen.early]
    if not wanted:
        print("There are no such tests, or none is packed: mvn -Ppool -DskipTests verify.", file=sys.stderr)
        return 2
    if not MAY_UNSHARE:
        print("Namespaces are not permitted here: tests share this machine's network, and some are skipped.")
    cores = os.cpu_count() or 1
    least, most = chosen.at_once or 2 * cores, chosen.at_once or 4 * cores
    # Five batches or more for each that runs, so that they end at about the same time.
    batches = batched(wanted, len(wanted) if chosen.early else max(1, len(wanted) // (5 * least)))
    runs = paced(with_retries, batches, least, most, Cores().idle)
    failed = [last for first, *agains in runs for last in agains or [first] if last.failed]
    blamed = {task.name for each in failed for task in to_blame(each.task, each.folder)}
    note_passed(changes, all_tasks, covered - blamed, hashes)
    unsteady = [first for first, *agains in runs if any(again.exit == 0 for again in agains)]
    table([run for each in runs for run in each])
    tail("Not run", [run for each in runs for run in each if run.exit == CANNOT])
    tail("Failed once, passed the second time", unsteady)
    tail("Failed", failed)
    verdict = judge(runs, strict=not (chosen.change or chosen.quick))
    print(verdict)
    return 1 if verdict.failed else 0


if __name__ == "__main__":
    sys.exit(main())
