"""The fixtures of all scenarios."""
from __future__ import annotations

import re
import signal
import tempfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
from lab import Lab
from lab.box import PROJECT, Box
from lab.commands import may_unshare

from .home import Home, Software
from .ledger import build_layer
from .options import add_options, refuse_unused
from .plans import Plan
from .story import Story
from .street import Street

CANNOT = 77  # As the pool reads it.
Begin = Callable[[Plan], Story]


def pytest_addoption(parser: pytest.Parser) -> None:
    add_options(parser)


def pytest_configure() -> None:
    for number in (signal.SIGTERM, signal.SIGHUP):  # So that fixtures still clean up.
        if signal.getsignal(number) == signal.SIG_DFL:  # Not under nohup.
            signal.signal(number, signal.default_int_handler)


def pytest_collection_finish(session: pytest.Session) -> None:
    refuse_unused(session.config, [it for it in session.items if isinstance(it, pytest.Function)])


def pytest_sessionfinish(session: pytest.Session) -> None:
    outcomes = session.config.pluginmanager.getplugin("terminalreporter").stats
    if session.exitstatus == pytest.ExitCode.OK and "skipped" in outcomes and "passed" not in outcomes:
        session.exitstatus = CANNOT


@pytest.fixture(scope="session")
def tree(pytestconfig: pytest.Config) -> Path:
    built: Path = pytestconfig.option.tree.resolve()
    if not may_unshare():
        pytest.exit("The lab needs root and namespaces.", CANNOT)
    if not (built / "bin/cloudy").exists():
        pytest.exit(f"There is no build in {built}. Make one: mvn -DskipTests package", CANNOT)
    return built


@pytest.fixture(scope="session")
def older(pytestconfig: pytest.Config) -> Path | None:
    given: Path | None = pytestconfig.option.older
    return given


@pytest.fixture
def tree_lab(tree: Path, request: pytest.FixtureRequest) -> Iterator[Lab]:
    """A lab whose hosts have the built tree."""
    failed_before = request.session.testsfailed
    for lab in logged_lab(request.node.name, tree):
        yield lab
        for host in lab.hosts if request.session.testsfailed > failed_before else []:
            print(host.name, *host.log("agent").splitlines()[-12:], sep="\n  ")


@pytest.fixture(scope="session")
def package(pytestconfig: pytest.Config) -> Path:
    built = next((PROJECT / "packaging/deb/target").glob("cloudy_*_all.deb"), None)
    chosen: Path | None = pytestconfig.getoption("package") or built
    if not may_unshare() or not Path("/dev/loop-control").exists():
        pytest.exit("The lab needs root, namespaces and loop devices.", CANNOT)
    if not chosen:
        pytest.exit("There is no package. Build it: mvn -DskipTests package", CANNOT)
    return chosen


@pytest.fixture(scope="session")
def software(package: Path, pytestconfig: pytest.Config) -> Software:
    with tempfile.TemporaryDirectory() as folder:
        return Software(package, pytestconfig.getoption("released_package"), build_layer(Path(folder)))


@pytest.fixture
def lab(software: Software, request: pytest.FixtureRequest) -> Iterator[Lab]:
    yield from logged_lab(request.node.name)


@pytest.fixture(scope="module")
def street(software: Software, request: pytest.FixtureRequest) -> Iterator[Street]:
    """Boxes that the tests of a file share."""
    for lab in logged_lab(request.node.name):
        yield Street(lab, software, request.config.getoption("suite"))


def logged_lab(name: str, tree: Path | None = None) -> Iterator[Lab]:
    logs = PROJECT / "target/lab/logs" / re.sub(r"\W+", "-", name)[:200].strip("-")
    logs.mkdir(parents=True, exist_ok=True)
    # Disks are too large for a /tmp that is in memory.
    with tempfile.TemporaryDirectory(prefix="lab", dir="/var/tmp") as folder:
        with closing(Lab(Path(folder), tree)) as lab:
            yield lab
            for host in lab.hosts:
                log = host.log("cloudy" if isinstance(host, Box) else "agent")
                (logs / f"{host.name}.log").write_text(log)
                if isinstance(host, Box) and host.is_on:
                    (logs / f"{host.name}-root.log").write_text(host.sh("journalctl -t cloudy-box"))
    print(f"\nThe agents' logs: {logs}")
    if boxes := [host for host in lab.hosts if isinstance(host, Box)]:
        print(f"The boxes took {sum(box.core_seconds for box in boxes):.0f} s of a core.")


@pytest.fixture
def begin(lab: Lab, software: Software) -> Iterator[Begin]:
    """Sets a home up, without its apps."""
    def story(plan: Plan) -> Story:
        return stories.enter_context(closing(Story(Home(lab, software, plan))))

    with ExitStack() as stories:
        yield story
