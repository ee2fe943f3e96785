#!/usr/bin/env python3
"""Runs packaging/scenarios/networks/test_failover.py."""
import sys
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[1]))

from scenarios.forward import forward, is_given  # noqa: E402

parts = ("upgrade",) if is_given("--older") else ("apps", "readiness")
forward("networks/test_failover.py::test_{}", parts=parts)
