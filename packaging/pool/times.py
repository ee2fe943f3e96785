"""The seconds that long tests took in a whole run. They begin first, so that none is left over at the end."""
from __future__ import annotations

from collections import defaultdict
from pathlib import Path

from batches import CLASS, Task
from reports import cases_in

FILE = Path(__file__).with_name("times.tsv")
LONG = 60


def read(file: Path = FILE) -> dict[str, float]:
    return {name: float(seconds) for name, seconds in map(str.split, file.read_text().splitlines())}


def write(times: dict[str, float], file: Path = FILE) -> None:
    file.write_text("".join(f"{name}\t{it:.0f}\n" for name, it in sorted(times.items()) if it >= LONG))


def longest_first(tasks: list[Task], times: dict[str, float]) -> list[Task]:
    """A batch takes as long as its members. Units never wait, so short ones fill the cores at the end."""
    def seconds(task: Task) -> float:
        unlisted = 0 if task.name.endswith("/units") else LONG / 4
        return sum(map(seconds, task.members)) or times.get(task.name, unlisted)

    return sorted(tasks, key=seconds, reverse=True)


def measured(task: Task, seconds: float, reports: Path) -> dict[str, float]:
    """Shares a batch's time out by its report, which leaves out the set-up of classes."""
    of_class: dict[str, float] = defaultdict(float)
    for case in cases_in(reports):
        of_class[CLASS + case.owner] += case.seconds
    own = {it.name: of_class[it.command[-1]] for it in task.members or [task]}
    set_up = (seconds - sum(own.values())) / len(own)
    return {name: it + set_up for name, it in own.items()}
