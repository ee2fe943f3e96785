"""Runs scenarios for the commands packaging/install-test, networks/* and village."""
from __future__ import annotations

import argparse
import os
import sys
from pathlib import Path
from typing import NoReturn

HERE = Path(__file__).resolve().parent


def is_given(option: str) -> bool:
    return any(word.partition("=")[0] == option for word in sys.argv)


def forward(test: str, *defaults: str, parts: tuple[str, ...] = ()) -> NoReturn:
    """Becomes pytest. With `parts`, the test's name has {} for each that --parts chooses."""
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument("--parts", nargs="+", choices=parts, default=parts or [""])
    chosen, options = parser.parse_known_args()
    become_pytest([test.format(part) for part in chosen.parts], [*defaults, *options])


def become_pytest(tests: list[str], options: list[str]) -> NoReturn:
    paths = [f"{HERE}/{test}" for test in tests]
    os.execvp("pytest-3", ["pytest-3", "-sv", "-c", str(HERE / "pytest.ini"), *paths, *options])
