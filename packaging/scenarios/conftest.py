"""The options and fixtures of all scenarios."""
from __future__ import annotations

import re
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
from .plans import Plan
from .story import STEPS, Story
from .street import Street

CANNOT = 77  # As the pool reads it.
Begin = Callable[[Plan], Story]


def pytest_addoption(parser: pytest.Parser) -> None:
    add = parser.getgroup("lab").addoption
    add("--package", type=Path, help="the .deb to test (default: that in packaging/deb/target)")
    add("--released-package", type=Path, help="the .deb with which upgraded homes begin")
    add("--repository", type=Path, help="a release's folder, from which test_upgrade upgrades")
    add("--suite", default="bookworm", help="the Debian of test_sandbox and test_manual, such as trixie")
    add("--home", type=Plan.parse, action="append", help="a home for test_life, as in nat+tenant+host-folder")
    add("--all-pairs", action="store_true", help="runs test_life in homes that hold all pairs of values")
    add("--seed", type=int, default=1, help="chooses those homes")
    add("--steps", nargs="+", choices=list(STEPS)[1:], help="only these steps of test_life, after installing")


@pytest.fixture(scope="session")
def software(pytestconfig: pytest.Config) -> Software:
    built = next((PROJECT / "packaging/deb/target").glob("cloudy_*_all.deb"), None)
    package = pytestconfig.getoption("package") or built
    if not may_unshare() or not Path("/dev/loop-control").exists():
        pytest.exit("The lab needs root, namespaces and loop devices.", CANNOT)
    if not package:
        pytest.exit("There is no package. Build it: mvn -DskipTests package", CANNOT)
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


def logged_lab(name: str) -> Iterator[Lab]:
    logs = PROJECT / "target/lab/logs" / re.sub(r"\W+", "-", name)[:200].strip("-")
    logs.mkdir(parents=True, exist_ok=True)
    # Disks are too large for a /tmp that is in memory.
    with tempfile.TemporaryDirectory(prefix="lab", dir="/var/tmp") as folder:
        with closing(Lab(Path(folder))) as lab:
            yield lab
            boxes = [host for host in lab.hosts if isinstance(host, Box)]
            for box in boxes:
                (logs / f"{box.name}.log").write_text(box.log("cloudy"))
    print(f"\nThe boxes took {sum(box.core_seconds for box in boxes):.0f} s of a core. Their logs: {logs}")


@pytest.fixture
def begin(lab: Lab, software: Software) -> Iterator[Begin]:
    """Sets a home up, without its apps."""
    def story(plan: Plan) -> Story:
        if "upgraded" in plan.home and not software.released:
            pytest.fail("An upgraded home needs --released-package.", pytrace=False)
        return stories.enter_context(closing(Story(Home(lab, software, plan))))

    with ExitStack() as stories:
        yield story
