"""Finds the tests of a built tree, and the command that runs each."""
from __future__ import annotations

import platform
import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from batches import CLASS, Task
from tags import Tag, modules_of, of_class, of_separate_methods

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(1, str(ROOT / "packaging"))

from lab.commands import may_unshare  # noqa: E402

LARGE_PAGES = "-XX:+UseTransparentHugePages"
# Agents begin with a large heap, and so collect seldom; its limit stays. Not so in the village and on boxes
# with the package.
HEAP = f"JAVA_OPTS=-Xms48m -XX:NewSize=6m -XX:MinHeapFreeRatio=40 -XX:MaxHeapFreeRatio=100 {LARGE_PAGES}"
# Those that Java tests start have the class archive of a box with an engine.
AGENTS = HEAP
ARCHIVE = ROOT / "agent/target/cloudy/lib/cloudy-more.jsa"
if ARCHIVE.exists() and " " not in str(ARCHIVE):
    AGENTS += f" -XX:SharedArchiveFile={ARCHIVE}"
COMPILE_SOON = " -XX:CompileThresholdScaling=1 -XX:ReservedCodeCacheSize=48m"
LAB = ("packaging/lab",)
# What scenarios share, but not each other's tests.
SCENARIO = (*LAB, *(str(it.relative_to(ROOT)) for it in ROOT.glob("packaging/scenarios/*.py")
                    if not it.name.startswith("test_")))
BROWSER = tuple(f"agent/dashboard/e2e/{it}.mjs" for it in ("browser", "community", "words"))
INSTALL = (*SCENARIO, "install", "packaging/scenarios/install", "packaging/publish/apt-index",
           "packaging/publish/apt-repository")
# The parts of the install test, and what else each reads.
INSTALL_PARTS = {
    "first-day": (*BROWSER, "agent/dashboard/e2e/first-day.mjs", "packaging/scenarios/networks/real_apps.py"),
    "package": (),
    "box-care": (*BROWSER, "agent/dashboard/e2e/box.mjs"),
    "tutorial": ("docs/tutorial.md",),
    "readme": ("README.md", "docs/rollout.md"),
    "usb-disk": (),
}
# Root in a container may not be allowed to make namespaces.
MAY_UNSHARE = may_unshare()
# The programs of a newer Debian bring their C library, which also serves older ones; not so the reverse.
HAS_NEWER_DEBIAN = MAY_UNSHARE and platform.freedesktop_os_release().get("VERSION_CODENAME") == "bookworm"
ALONE_IN_NETWORK = [str(ROOT / "packaging/test-alone")] if MAY_UNSHARE else []


@cache
def newer_java_options() -> list[str]:
    """Tests block in supplyAsync. On two cores Java 17 gives each a thread, and Java 25 one to all."""
    is_17 = re.match(r"\S+ 17\b", subprocess.check_output(["java", "--version"], text=True))
    return [] if is_17 else ["-Djava.util.concurrent.ForkJoinPool.common.parallelism=64"]


def script(name: str, sources: str, *options: str) -> Task:
    return Task(f"packaging/{name}", ROOT, [f"packaging/{name}", *options], sources)


def village() -> Task:
    """Some days in it; the same each time, since a change is to be judged by them."""
    command = ["pytest-3", "-sv", "packaging/scenarios/village/test_village.py",
               "--days=3", "--seed=1", "--patience=600"]
    return Task("packaging/village", ROOT, command, "packaging/scenarios/village", uses=SCENARIO)


def install(name: str) -> Task:
    command = ["pytest-3", "-q", f"packaging/scenarios/install/test_{name.replace('-', '_')}.py"]
    uses = (*INSTALL, *INSTALL_PARTS[name])
    return Task(f"packaging/install-{name}", ROOT, command, "packaging/deb", uses=uses)


def life() -> Task:
    """The fixed home, through the steps that other tests tell least of."""
    files = [f"packaging/scenarios/test_{name}.py" for name in ("plans", "options", "life")]
    command = ["pytest-3", "-q", *files, "--steps", "upgrade", "fail-update", "reboot", "lose-box"]
    return Task("packaging/life", ROOT, command, "packaging/scenarios", uses=LAB)


def scenario(name: str, stem: str, keywords: str = "") -> Task:
    file = f"packaging/scenarios/test_{stem}.py"
    return Task(f"packaging/{name}", ROOT, ["pytest-3", "-q", file, "-k", keywords], file, uses=SCENARIO)


def collection() -> Task:
    """Imports every scenario, so that those that run only on demand do not break unnoticed."""
    command = ["pytest-3", "-q", "--collect-only", "packaging/scenarios"]
    return Task("packaging/collect", ROOT, command, "packaging/scenarios", uses=LAB)


def example(change: bool) -> Task:
    """`./run --check`; a whole run also starts it a second time, and breaks it."""
    command = ["env", HEAP, *ALONE_IN_NETWORK, "packaging/demo/test", *([] if change else ["--all"])]
    return Task("packaging/run", ROOT, command, "packaging/demo", uses=LAB)


def networks() -> list[Task]:
    """Everything on the hardest network, and membership on two others."""
    runs = {"both": ["both"], "others": ["forwarded", "ipv6", "--membership"]}
    test = "packaging/scenarios/networks/test_matrix.py::test_network"
    command = ["env", HEAP, "pytest-3", "-sv", test, "--networks"]
    return [
        Task(f"packaging/networks-{name}", ROOT, command + options, "packaging/scenarios/networks",
             uses=SCENARIO)
        for name, options in runs.items()
    ]


@dataclass(frozen=True)
class Module:
    """A Maven module."""

    folder: Path

    def tasks(self) -> Iterator[Task]:
        classes = self.folder / "target/test-classes"
        files = sorted(file.relative_to(classes).with_suffix("") for file in classes.rglob("*.class"))
        for file in files:
            if file.name.endswith(("IT", "Simulation")):
                yield from self.tasks_of(file)
        if any(file.name.endswith("Test") for file in files):
            yield self.task("units", [f"--scan-classpath={classes}", "--include-classname=.*Test"])

    def tasks_of(self, file: Path) -> Iterator[Task]:
        source = self.folder / f"src/test/java/{file}.java"
        text, name = source.read_text() if source.exists() else "", ".".join(file.parts)
        tags, methods, modules = of_class(text), of_separate_methods(text), modules_of(text)
        others = [f"--exclude-methodname=.*#{method}" for method in methods]
        yield self.task(file.name, [CLASS + name, *others], tags, modules)
        for method, own in methods.items():
            yield self.task(f"{file.name}#{method}", [f"--select-method={name}#{method}"], own, modules)

    def task(self, name: str, chosen: list[str], tags: frozenset[Tag] = frozenset(),
             modules: tuple[str, ...] = ()) -> Task:
        place = self.folder.relative_to(ROOT)
        sources = "agent/dashboard" if Tag.OF_DASHBOARD in tags else f"{place}/src"
        alone = not chosen[-1].startswith(CLASS)
        command = self.java(name, tags) + chosen
        return Task(f"{place}/{name}", self.folder, command, sources, alone, modules=modules, tags=tags)

    def java(self, name: str, tags: frozenset[Tag]) -> list[str]:
        """Starts JUnit as Maven would."""
        target = self.folder / "target"
        agents = AGENTS + (COMPILE_SOON if Tag.LONG_LIVED in tags else "")
        # Java would wake twenty times a second to update counters that nobody reads.
        options = ["-ea", "-XX:+UseSerialGC", LARGE_PAGES, "-XX:-UsePerfData", *newer_java_options()]
        # All but a thousand simulated nodes are over before much is worth compiling well.
        options += [] if name.endswith("Simulation") else ["-XX:TieredStopAtLevel=1"]
        options += [] if "IT" in name else ["-Xmx4g"]
        # Each agent in the test's process would trim the whole heap after its start.
        options += ["-XX:+DisableExplicitGC"] if self.folder.name == "agent" and "IT" in name else []
        options += ["-cp", f"{target}/test-classes:{target}/classes:{(target / 'classpath').read_text()}"]
        return ["env", agents, *ALONE_IN_NETWORK, "java", *options,
                "org.junit.platform.console.ConsoleLauncher", "execute", "--disable-banner", "--details=none"]


def tasks(change: bool) -> list[Task]:
    found = [install(it) for it in INSTALL_PARTS]
    found += [village(), *networks(), example(change), life(), collection()]
    found += [scenario(f"updates-{it}", "updates", it) for it in ("first", "second")]
    found += [scenario("updates-others", "updates", "not first and not second"), scenario("purge", "purge")]
    found += [scenario("access", "access"), scenario("access-defaults", "access_defaults")]
    found += [script("pool/check_programs.py", "packaging")]
    found.append(script("pool/lint", "packaging"))
    found.append(script("pool/lint-java", "packaging", *(["--change"] if change else [])))
    for file in sorted(ROOT.glob("packaging/*/*_test.py")):
        found.append(script(f"{file.parent.name}/{file.name}", "packaging"))
    for listing in sorted([*ROOT.glob("*/target/classpath"), *ROOT.glob("*/*/target/classpath")]):
        found += Module(listing.parents[1]).tasks()
    return found
