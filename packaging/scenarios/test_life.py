"""One life story, in a fixed home or in generated ones."""
import json
import shlex

import pytest
from lab import Failure

from .conftest import Begin
from .plans import Plan, all_pairs
from .story import STEPS

FIXED_HOME = "new-address,upgraded+host-folder,odd-files,moving-tag"


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    options = metafunc.config.option
    plans = all_pairs(options.seed) if options.all_pairs else options.home or [Plan.parse(FIXED_HOME)]
    if options.all_pairs and options.home:
        pytest.fail("Choose either --home or --all-pairs.", pytrace=False)
    upgrades = "upgrade" in (options.steps or []) or options.released_package
    if upgrades and not any("upgraded" in it.home for it in plans):
        pytest.fail("The step upgrade, like --released-package, needs an upgraded home.", pytrace=False)
    metafunc.parametrize("plan", plans[options.part], ids=str)


def replay_command(config: pytest.Config, plan: Plan) -> str:
    words = ["pytest-3", __file__, "-s", f"--home={plan}"]
    for option in ["--package", "--released-package"] if "upgraded" in plan.home else ["--package"]:
        words += [f"{option}={config.getoption(option)}"] if config.getoption(option) else []
    steps = [it for it in config.option.steps or [] if it != "upgrade" or "upgraded" in plan.home]
    return shlex.join(words + (["--steps", *steps] if steps else []))


def test_life(begin: Begin, plan: Plan, pytestconfig: pytest.Config) -> None:
    faults: list[str] = []
    try:
        story = begin(plan)
        faults = story.faults
        steps = pytestconfig.option.steps or list(STEPS)[1:]
        if story.home.runs_release and "upgrade" not in steps:  # Nothing is checked before it.
            steps = ["upgrade", *steps]
        story.tell("install", *steps)
        # A node backup has undeclared files too, so the restored box also shows those of the lost one.
        found = json.loads(story.home.attic.sh("cloudy state check -o json 2>/dev/null | grep ."))
        for how in ("undeclared", "damaged"):
            faults += [f"The state file {name} is {how}" for name in found[how]]
    except Failure as failure:
        faults.append(f"The story could not go on: {failure}")
    if faults:
        pytest.fail("\n".join([*faults, f"Replay: {replay_command(pytestconfig, plan)}"]), pytrace=False)
