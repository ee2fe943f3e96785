"""Keeps benchmarks' results in docs/performance.json, and writes them as tables into docs/performance.md."""
from __future__ import annotations

import json
import os
import re
from pathlib import Path
from typing import Any

DOCS = Path(__file__).resolve().parents[2] / "docs"
DATA, PAGE = DOCS / "performance.json", DOCS / "performance.md"
MARKED = re.compile(r"(?s)(<!-- figures: ([a-z-]+) -->\n).*?(<!-- end -->)")


def table(rows: list[list[str]]) -> str:
    lines = [f"| {' | '.join(row)} |\n" for row in rows]
    return lines[0] + "|---" * len(rows[0]) + "|\n" + "".join(lines[1:])


def machine() -> str:
    model = re.findall(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text()) or [os.uname().machine]
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / (1 << 30)
    return f"{os.cpu_count()} cores of {model[0]}, {memory:.0f} GiB"


def page(text: str, results: dict[str, Any]) -> str:
    """Returns the page with each marked table as the results have it."""
    def filled(mark: re.Match[str]) -> str:
        it = results[mark[2]]
        commands = "".join(f"{command}\n" for command in it["commands"])
        return f"{mark[1]}\n```\n{commands}```\n\n{table(it['rows'])}\nVersion {it['version']}.\n\n{mark[3]}"

    return MARKED.sub(filled, text)


def rows_in(output: str) -> list[list[str]]:
    """Takes a benchmark's Markdown tables as one, or else its lines of the form `what: figures`."""
    lines = output.splitlines()
    rows = [[cell.strip() for cell in line.strip()[1:-1].split("|")] for line in lines
            if line.startswith("| ")]
    if rows:
        return [rows[0], *(row for row in rows if row != rows[0])]
    return [["what", "measured"], *(line.split(": ", 1) for line in lines if ": " in line)]


def save(results: dict[str, Any]) -> None:
    DATA.write_text(json.dumps(results, indent=1, sort_keys=True, ensure_ascii=False) + "\n")
    PAGE.write_text(page(PAGE.read_text(), results))
