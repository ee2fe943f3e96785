"""Which tests every CI run has (the gate), and which belong to one of the shards that take turns."""
from __future__ import annotations

import re
from fnmatch import fnmatch
from pathlib import Path

GATE = "gate"
SHARDS = ("1", "2", "3", "4")
ROWS = [line.split() for line in Path(__file__).with_name("tiers.tsv").read_text().splitlines()]


def of(task: str) -> str:
    """A method that runs by itself, or a run with another restic, has the tier of its class."""
    found = [tier for pattern, tier in ROWS if fnmatch(re.sub("#.*|-other-restic", "", task), pattern)]
    if len(found) != 1 or found[0] not in (GATE, *SHARDS):
        raise SystemExit(f"{task} needs one line in packaging/pool/tiers.tsv: gate, or a shard from 1 to 4.")
    return found[0]
