"""The generator of homes. These need no lab."""
from itertools import combinations, product

import pytest

from .plans import APP_FACTORS, HOME_FACTORS, NOT_OFFERED, Plan, all_pairs


@pytest.mark.parametrize("seed", [1, 2])
def test_homes_hold_exactly_the_offered_pairs(seed: int) -> None:
    apps = [{*plan.home, *app} for plan in all_pairs(seed) for app in plan.apps]
    for first, second in combinations((HOME_FACTORS | APP_FACTORS).values(), 2):
        for pair in product(first, second):
            assert any(app.issuperset(pair) for app in apps) != (pair in NOT_OFFERED), pair


def test_a_printed_home_replays() -> None:
    assert [Plan.parse(str(plan)) for plan in all_pairs(3)] == all_pairs(3)


@pytest.mark.parametrize("text", ["flat+volum", "flat+volume,adopted", "volume"])
def test_a_wrong_value_is_refused(text: str) -> None:
    with pytest.raises(ValueError):
        Plan.parse(text)
