"""The command-line options of all scenarios."""
from __future__ import annotations

from argparse import ArgumentTypeError
from pathlib import Path

import pytest
from lab.box import PROJECT

from .networks.street import NETWORKS
from .plans import NOT_OFFERED, Plan, pairs
from .story import STEPS
from .village.troubles import TROUBLES

# By fixture, test or file.
USED_BY = {
    "package": "--package",
    "street": "--suite",
    "tree": "--tree",
    "older": "--older",
    "repository": "--repository --released-package",
    "lan": "--suite",
    "test_package.py": "--cuts --released-package",
    "test_access_upgrade.py": "--released-package",
    "test_life": "--home --all-pairs --part --steps --released-package",
    "test_network": "--networks --minutes --membership --megabytes --mbit",
    "test_village": "--seed --days --patience --older --debian --troubles --failover",
}


def existing(text: str) -> Path:
    if not Path(text).exists():
        raise ArgumentTypeError(f"{text} does not exist")
    return Path(text).resolve()


def home(text: str) -> Plan:
    try:
        plan = Plan.parse(text)
    except ValueError as wrong:
        raise ArgumentTypeError(wrong) from wrong
    if refused := pairs(plan.home, plan.apps).intersection(NOT_OFFERED):
        raise ArgumentTypeError(f"Cloudy does not offer {' with '.join(min(refused))}")
    return plan


def positive(text: str) -> int:
    if int(text) < 1:
        raise ArgumentTypeError("must be at least 1")
    return int(text)


def part(text: str) -> slice:
    number, count = map(positive, text.split("/"))
    if number > count:
        raise ArgumentTypeError(f"there is no part {number} of {count}")
    return slice(number - 1, None, count)


def minutes(text: str) -> float:
    if float(text) < 0.5:
        raise ArgumentTypeError("must be at least 0.5: stock Serf needs time to declare a node failed")
    return float(text)


def add_options(parser: pytest.Parser) -> None:
    add = parser.getgroup("lab").addoption
    add("--package", type=existing, help="the .deb to test (default: that in packaging/deb/target)")
    add("--released-package", type=existing, help="the .deb with which upgraded homes begin")
    add("--repository", type=existing, help="a release's folder, from which test_upgrade upgrades")
    add("--suite", choices=["bookworm", "trixie"], default="bookworm",
        help="for install, test_sandbox and test_manual")
    add("--cuts", type=positive, default=3, help="how many power cuts install/test_package has")
    add("--home", type=home, action="append", help="a home for test_life, as in nat+tenant+host-folder")
    add("--all-pairs", action="store_true", help="runs test_life in homes that hold all pairs of values")
    add("--part", type=part, default=slice(None), help="only that share of the homes, as in 2/9")
    add("--seed", type=int, default=1, help="chooses those homes, and the village's troubles")
    add("--steps", nargs="+", choices=list(STEPS)[1:], help="only these steps of test_life, after installing")
    add("--tree", type=Path, default=PROJECT / "agent/target/cloudy", help="for networks and the village")
    add("--older", type=existing, help="the last release's tree, for some of their boxes")

    add = parser.getgroup("networks").addoption
    add("--networks", nargs="+", choices=list(NETWORKS), default=list(NETWORKS))
    add("--minutes", type=minutes, default=0.5, help="how long stock Serf must see no change")
    add("--membership", action="store_true", help="checks only that, without modules")
    add("--megabytes", type=int, help="only times an off-site backup of this size")
    add("--mbit", type=int, default=100, help="the rate of the links for that")

    add = parser.getgroup("village").addoption
    add("--days", type=positive, default=7)
    add("--patience", type=float, default=300, help="seconds in which all must be well again")
    add("--debian", type=existing, nargs="*", default=[], help="roots from the script village/debian")
    add("--troubles", nargs="*", choices=sorted({it.__name__ for it in TROUBLES}), default=[])
    add("--failover", action="store_true", help="at the end, kills a box that has a standby")


def refuse_unused(config: pytest.Config, items: list[pytest.Function]) -> None:
    """A run that ignores --package or --suite would pass for something that it has not tested."""
    given = {word.partition("=")[0] for word in config.invocation_params.args}
    chosen = {name for it in items for name in (it.originalname, it.path.name, *it.fixturenames)}
    known = {option for options in USED_BY.values() for option in options.split()}
    used = {option for name in chosen for option in USED_BY.get(name, "").split()}
    used |= {"--seed"} if config.option.all_pairs else set()
    if items and (unused := (given & known) - used):
        raise pytest.UsageError(f"No chosen scenario uses {', '.join(sorted(unused))}.")
