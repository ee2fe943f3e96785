"""The factors in which homes differ, and few homes that hold every pair of their values."""
from __future__ import annotations

import random
from collections.abc import Iterable
from dataclasses import dataclass
from itertools import combinations, product

# The first value of each is the plain one. No value may occur twice.
HOME_FACTORS = {
    "network": ("flat", "nat", "lossy", "new-address"),
    "disk": ("empty", "70-full"),
    "history": ("new", "upgraded"),
}
APP_FACTORS = {
    "whose": ("owner", "tenant"),
    "access": ("public", "private", "sso"),
    "place": ("volume", "stack-folder", "host-folder", "second-disk", "adopted"),
    "content": ("plain-files", "odd-files"),
    "image": ("fixed-tag", "moving-tag", "withdrawn-tag"),
}
# No home has these; test_refusals.py sees that the product refuses each.
NOT_OFFERED = [("tenant", place) for place in APP_FACTORS["place"][1:]]
APPS_IN_A_HOME = 3

Values = tuple[str, ...]


def complete(factors: dict[str, Values], text: str) -> Values:
    """Returns a value for each factor: the one in the text, or the plain one."""
    named = set(text.split(",")) - {""}
    values = tuple(next((it for it in each if it in named), each[0]) for each in factors.values())
    if wrong := named - set(values):
        raise ValueError(f"{', '.join(sorted(wrong))}: choose at most one value of each of {factors}")
    return values


@dataclass(frozen=True)
class Plan:
    """Written as the home's values and then each app's: nat,70-full+tenant,private+host-folder."""

    home: Values
    apps: tuple[Values, ...]

    @staticmethod
    def parse(text: str) -> Plan:
        home, *apps = text.split("+")
        return Plan(complete(HOME_FACTORS, home), tuple(complete(APP_FACTORS, it) for it in apps or [""]))

    def __str__(self) -> str:
        return "+".join(",".join(values) for values in (self.home, *self.apps))


def pairs(home: Values, apps: Iterable[Values]) -> set[tuple[str, str]]:
    return {pair for app in apps for pair in combinations(home + app, 2)}


def all_pairs(seed: int) -> list[Plan]:
    """The cheapest of some tries: a home's boxes take about as long as one more app."""
    chance = random.Random(seed)
    return min((greedy(chance) for _ in range(20)), key=lambda plans: sum(1 + len(it.apps) for it in plans))


def greedy(chance: random.Random) -> list[Plan]:
    """Each next home is the one that holds most of the pairs that are left."""
    homes = list(product(*HOME_FACTORS.values()))
    apps = [app for app in product(*APP_FACTORS.values()) if pairs((), [app]).isdisjoint(NOT_OFFERED)]
    left = {pair for home in homes for pair in pairs(home, apps)}

    def furnish(home: Values) -> Plan:
        chosen: list[Values] = []
        while len(chosen) < APPS_IN_A_HOME:
            wanted = left - pairs(home, chosen)
            best = max(apps, key=lambda app: len(wanted.intersection(combinations(home + app, 2))))
            if wanted.isdisjoint(pairs(home, [best])):
                break
            chosen.append(best)
        return Plan(home, tuple(chosen))

    plans: list[Plan] = []
    while left:
        chance.shuffle(homes)
        chance.shuffle(apps)
        plans.append(max(map(furnish, homes), key=lambda plan: len(left & pairs(plan.home, plan.apps))))
        left -= pairs(plans[-1].home, plans[-1].apps)
    return plans
