"""Keeps benchmarks' results in docs/performance.json, and writes them as tables into docs/performance.md."""
from __future__ import annotations

import datetime
import json
import os
import re
import subprocess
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
        source = f"Measured with {it['version']} on {it['machine']}, at a load average of {it['load']}."
        return f"{mark[1]}\n{table(it['rows'])}\n{source}\n\n{mark[3]}"

    return MARKED.sub(filled, text)


def report(name: str, rows: list[list[str]], tree: Path, record: bool) -> None:
    """Prints a table, whose first row has the titles; with `record` it also goes into the manual."""
    print(table(rows), flush=True)
    if record:
        version = subprocess.check_output([tree / "bin/cloudy", "--version"], text=True)
        results = json.loads(DATA.read_text())
        results[name] = {"version": version.split()[-1], "date": datetime.date.today().isoformat(),
                         "machine": machine(), "load": round(os.getloadavg()[1], 1), "rows": rows}
        DATA.write_text(json.dumps(results, indent=1, sort_keys=True) + "\n")
        PAGE.write_text(page(PAGE.read_text(), results))
