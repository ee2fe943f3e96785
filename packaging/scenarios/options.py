"""The command-line options of all scenarios."""
from __future__ import annotations

from argparse import ArgumentTypeError
from pathlib import Path

import pytest
from lab.box import PROJECT

from .networks.street import NETWORKS
from .plans import Plan
from .story import STEPS
from .village.troubles import TROUBLES


def minutes(text: str) -> float:
    if float(text) < 0.5:
        raise ArgumentTypeError("must be at least 0.5: stock Serf needs time to declare a node failed")
    return float(text)


def add_options(parser: pytest.Parser) -> None:
    add = parser.getgroup("lab").addoption
    add("--package", type=Path, help="the .deb to test (default: that in packaging/deb/target)")
    add("--released-package", type=Path, help="the .deb with which upgraded homes begin")
    add("--repository", type=Path, help="a release's folder, from which test_upgrade upgrades")
    add("--suite", default="bookworm", help="or trixie, for test_install, test_sandbox and test_manual")
    add("--home", type=Plan.parse, action="append", help="a home for test_life, as in nat+tenant+host-folder")
    add("--all-pairs", action="store_true", help="runs test_life in homes that hold all pairs of values")
    add("--seed", type=int, default=1, help="chooses those homes, and the village's troubles")
    add("--steps", nargs="+", choices=list(STEPS)[1:], help="only these steps of test_life, after installing")
    add("--tree", type=Path, default=PROJECT / "agent/target/cloudy", help="for networks and the village")
    add("--older", type=Path, nargs="*", default=[], help="released trees, with which some boxes begin")

    add = parser.getgroup("networks").addoption
    add("--networks", nargs="+", choices=list(NETWORKS), default=list(NETWORKS))
    add("--minutes", type=minutes, default=0.5, help="how long stock Serf must see no change")
    add("--membership", action="store_true", help="checks only that, without modules")
    add("--megabytes", type=int, help="only times an off-site backup of this size")
    add("--mbit", type=int, default=100, help="the rate of the links for that")
    add("--releases", type=Path, nargs="+", help="released trees for test_beside_releases")

    add = parser.getgroup("village").addoption
    add("--days", type=int, default=7)
    add("--patience", type=float, default=300, help="seconds in which all must be well again")
    add("--debian", type=Path, nargs="*", default=[], help="roots from packaging/village/debian")
    add("--troubles", nargs="*", choices=[it.__name__ for it in TROUBLES], default=[], help="only these")
    add("--failover", action="store_true", help="at the end, kills a box that has a standby")
