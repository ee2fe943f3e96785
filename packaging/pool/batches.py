"""Has classes of tests share a Java: loading and compiling the same code takes each of them seconds."""
from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, replace
from math import ceil
from pathlib import Path

from reports import cases_in
from tags import Tag

CLASS = "--select-class="


@dataclass(frozen=True)
class Task:
    """A class of tests, the units of a module, a script, or a batch; sources is the folder that it tests."""

    name: str
    folder: Path
    command: list[str]
    sources: str
    alone: bool = True
    members: tuple[Task, ...] = ()
    modules: tuple[str, ...] = ()
    uses: tuple[str, ...] = ()
    tags: frozenset[Tag] = frozenset()

    @property
    def tested(self) -> set[str]:
        """The folders whose change selects it: its own, those that it uses, and those of its modules."""
        return {self.sources, *self.uses, *(f"services/{each}/src" for each in self.modules)}


def batched(tasks: list[Task], most: int) -> list[Task]:
    """Joins those that differ in their class alone, at most so many in one.

    They are dealt out in turn, so that the longest, which come first, are in different batches.
    """
    alike: dict[tuple[str, ...], list[Task]] = defaultdict(list)
    for task in tasks:
        alike[(task.name,) if task.alone else tuple(task.command[:-1])].append(task)
    hands = []
    for kind in alike.values():
        count = ceil(len(kind) / most)
        hands += [kind[at::count] for at in range(count)]
    return [batch(hand) for hand in sorted(hands, key=lambda hand: tasks.index(hand[0]))]


def batch(members: list[Task]) -> Task:
    first, *others = members
    if not others:
        return first
    command = first.command + [each.command[-1] for each in others]
    return replace(first, name=f"{first.name}+{len(others)}", command=command, members=tuple(members))


def halves(units: Task) -> list[Task]:
    """Splits the units of a module by the first letter of their classes, for two cores."""
    others = {"A-I": "[^A-I.]", "J-Z": "[A-I]"}
    return [
        replace(units, name=f"{units.name}-{name}", members=(units,),
                command=[*units.command, rf"--exclude-classname=.*\.{letter}[^.]*"])
        for name, letter in others.items()
    ]


def to_blame(failed: Task, reports: Path) -> list[Task]:
    """Returns the members of a batch that failed in it: all, if its reports do not say which."""
    classes = {case.owner for case in cases_in(reports) if case.failure is not None}
    named = [each for each in failed.members if each.command[-1].removeprefix(CLASS) in classes]
    return named if 0 < len(classes) == len(named) else list(failed.members) or [failed]
