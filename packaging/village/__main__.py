#!/usr/bin/env python3
"""Runs packaging/scenarios/village, with a new seed unless one is given."""
import sys
import time
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[1]))

from scenarios.forward import forward  # noqa: E402

forward("village", f"--seed={int(time.time())}")
