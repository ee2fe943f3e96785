"""Reads tiers.tsv: when each test runs, with which Debian's programs, and beside which others in its JVM."""
from __future__ import annotations

from dataclasses import dataclass
from fnmatch import fnmatch
from pathlib import Path

GATE = "gate"
TIERS = (GATE, "1", "2", "3", "4")
INSTALLED = "installed"
PROGRAMS = {"12": (INSTALLED,), "13": ("trixie",), "both": (INSTALLED, "trixie")}


@dataclass(frozen=True)
class Row:
    number: int
    tier: str
    programs: tuple[str, ...]
    patterns: tuple[str, ...]

    def is_covered_by(self, programs: str) -> bool:
        """Tells whether a run with this value of --programs, or with none, does all that the row asks."""
        return not programs or self.programs == (programs,)


def parse(table: str) -> list[Row]:
    rows = []
    for number, line in enumerate(table.splitlines(), 1):
        if not (words := line.split()) or line.startswith("#"):
            continue
        if len(words) < 4 or words[0] not in TIERS or words[1] not in PROGRAMS:
            raise SystemExit(f"packaging/pool/tiers.tsv:{number} needs a tier ({', '.join(TIERS)}),"
                             f" programs ({', '.join(PROGRAMS)}), a folder and tests.")
        tier, programs, folder, *tests = words
        rows.append(Row(number, tier, PROGRAMS[programs], tuple(f"{folder}/{it}" for it in tests)))
    return rows


ROWS = parse(Path(__file__).with_name("tiers.tsv").read_text())


def row_of(test: str, rows: list[Row] = ROWS) -> Row:
    found = [row for row in rows for pattern in row.patterns if fnmatch(test, pattern)]
    if len(found) != 1:
        raise SystemExit(f"{test} must be in one row of packaging/pool/tiers.tsv, and is in {len(found)}.")
    return found[0]
