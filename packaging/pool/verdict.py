"""Decides whether a run of the tests is green: what may be skipped, and the totals."""
from __future__ import annotations

from dataclasses import dataclass, field
from pathlib import Path

from reports import cases_in

CANNOT = 77  # The exit code of a script that says why it cannot run here.
MOST_SAID = 500


def listed(file: Path) -> dict[str, str]:
    """Reads lines of a name and a reason."""
    lines = [line for line in file.read_text().splitlines() if line.strip() and not line.startswith("#")]
    pairs = {name: reason.strip() for name, _, reason in (line.partition(" ") for line in lines)}
    if unexplained := [name for name, reason in pairs.items() if not reason]:
        raise SystemExit(f"{file} gives no reason for {', '.join(unexplained)}.")
    return pairs


def last_line(file: Path) -> str:
    return file.read_text(errors="replace").strip().rpartition("\n")[2] if file.exists() else ""


@dataclass
class Verdict:
    """Counts tests. A script, or a process that fails without a failed test, counts as one."""

    passed: int = 0
    skipped: list[tuple[str, str]] = field(default_factory=list)
    failures: list[str] = field(default_factory=list)

    def add(self, task: str, code: int, reports: Path) -> None:
        cases, before = cases_in(reports), len(self.failures)
        for case in cases:
            owner = case.owner.rpartition(".")[2]
            if case.skip is not None:
                self.skipped.append((f"{owner}#{case.name.partition('(')[0]}", case.skip))
            elif case.failure is None:
                self.passed += 1
            else:
                self.failures.append(f"{owner}#{case.name}: {case.failure[:MOST_SAID]}")
        if code == CANNOT:
            self.skipped.append((task, last_line(reports / "output") or "it cannot run here"))
        elif code != 0 and len(self.failures) == before:
            self.failures.append(f"{task}: {last_line(reports / 'output')[:MOST_SAID]}")
        elif code == 0 and not cases:
            self.passed += 1

    def forbid_skips(self, allowed: dict[str, str], programs: str) -> None:
        """Counts as failed the skips that are not listed with their very reason."""
        allowed = {name.removesuffix(f"@{programs}"): why for name, why in allowed.items()}
        kept = [(name, why) for name, why in self.skipped if name in allowed and allowed[name] in why]
        forbidden = [each for each in self.skipped if each not in kept]
        self.failures += [f"{name} was skipped, and is not in packaging/pool/test-skips: {why}"
                          for name, why in forbidden]
        self.skipped = kept

    def __str__(self) -> str:
        return f"{self.passed} passed, {len(self.failures)} failed, {len(self.skipped)} skipped"
