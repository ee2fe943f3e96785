#!/usr/bin/env python3
"""Runs packaging/scenarios/networks/test_half_alive.py."""
import sys
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[1]))

from scenarios.forward import forward  # noqa: E402

forward("networks/test_half_alive.py::test_half_alive[{}]", parts=("unreachable", "tunnel", "flat"))
