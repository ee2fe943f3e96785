#!/usr/bin/env python3
"""Runs packaging/scenarios/networks/test_matrix.py."""
import sys
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[1]))

from scenarios.forward import forward, is_given  # noqa: E402

forward("networks/test_matrix.py::" + ("test_beside_releases" if is_given("--releases") else "test_network"))
