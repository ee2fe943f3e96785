"""Has classes of tests share a Java: loading and compiling the same code takes each of them seconds."""
from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, replace
from pathlib import Path

from reports import cases_in
from tags import Tag
from tiers import INSTALLED, ROWS, Row, row_of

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
    programs: str = INSTALLED

    @property
    def title(self) -> str:
        return self.name if self.programs == INSTALLED else f"{self.name}@{self.programs}"

    @property
    def tested(self) -> set[str]:
        """The folders whose change selects it: its own, those that it uses, and those of its modules."""
        return {self.sources, *self.uses, *(f"services/{each}/src" for each in self.modules)}


def batched(tasks: list[Task], programs: str = "", rows: list[Row] = ROWS) -> list[Task]:
    """Joins the classes of a row that have the same options, once for each of its programs or for those.

    The result is in the order of the table.
    """
    alike: dict[tuple[object, ...], list[Task]] = defaultdict(list)
    for row, task in sorted(((row_of(it.name, rows), it) for it in tasks), key=lambda it: it[0].number):
        for each in [programs] if programs else row.programs:
            options = [task.name] if task.alone else task.command[:-1]
            alike[(row, each, *options)].append(replace(task, programs=each))
    return [batch(members) for members in alike.values()]


def batch(members: list[Task]) -> Task:
    first, *others = members
    if not others:
        return first
    command = first.command + [each.command[-1] for each in others]
    return replace(first, name=f"{first.name}+{len(others)}", command=command, members=tuple(members))


def to_blame(failed: Task, reports: Path) -> list[Task]:
    """Returns the members of a batch that failed in it: all, if its reports do not say which."""
    classes = {case.owner for case in cases_in(reports) if case.failure is not None}
    named = [each for each in failed.members if each.command[-1].removeprefix(CLASS) in classes]
    return named if 0 < len(classes) == len(named) else list(failed.members) or [failed]
