"""The ledger: a web app on this machine's PostgreSQL, and a client that notes what it acknowledges."""
from __future__ import annotations

import io
import re
import shutil
import threading
import time
import zipfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from lab import Failure, Host
from lab.browser import Browser, Page
from lab.commands import run
from lab.engine import Layer

SOURCES = Path(__file__).with_name("ledger-image")
SECOND = 10**9


def postgres() -> Path:
    found = sorted(Path("/usr/lib/postgresql").glob("*/bin/postgres"))
    if not found:
        raise Failure("there is no PostgreSQL: packaging/setup/install-needs postgresql")
    return found[-1].parents[1]


def build_layer(folder: Path) -> Layer:
    root, home = folder / "root", postgres()
    for place in ("bin", "etc", "tmp", "www/cgi-bin"):
        (root / place).mkdir(parents=True)
    (root / "tmp").chmod(0o1777)
    programs = [home / "bin" / it for it in ("postgres", "initdb", "psql")]
    programs += [home / "lib" / it for it in ("plpgsql.so", "dict_snowball.so")]
    libraries = set(re.findall(r"(/\S+) \(0x", run("ldd", *programs)))
    shared = [f"/usr/share/postgresql/{home.name}", "/usr/share/zoneinfo/UTC"]
    run("cp", "-rL", "--parents", "/bin/busybox", *programs, *libraries, *shared, root)
    shutil.rmtree(root / f"usr/share/postgresql/{home.name}/man", ignore_errors=True)
    run("chroot", root, "/bin/busybox", "--install", "-s", "/bin")
    (root / "etc/passwd").write_text("root:x:0:0::/:/bin/sh\nledger:x:70:70::/:/bin/sh\n")
    shutil.copy(SOURCES / "start", root)
    shutil.copy(SOURCES / "index.cgi", root / "www/cgi-bin")
    run("tar", "-C", root, "-cf", folder / "layer.tar", ".")
    return Layer(folder / "layer.tar")


@dataclass(frozen=True)
class Release:
    """One that is broken serves and migrates like any other, but its health check never passes."""

    name: str
    schema: int
    is_broken: bool = False
    health_seconds: int = 240

    def config(self) -> dict[str, Any]:
        test = "false" if self.is_broken else "grep -q ^ready /data/db/postmaster.pid"
        return {
            "Cmd": ["/start"],
            "Env": [f"PATH=/bin:{postgres()}/bin", f"RELEASE={self.name}", f"SCHEMA={self.schema}", "TZ=UTC"],
            "Labels": {"ledger.release": self.name},
            "StopSignal": "SIGINT",
            "Healthcheck": {
                "Test": ["CMD-SHELL", test], "Interval": 5 * SECOND, "Retries": self.health_seconds // 5
            },
        }


@dataclass(frozen=True)
class Listing:
    release: str
    user: str
    entries: frozenset[str]

    @staticmethod
    def of(page: Page) -> Listing:
        head = re.match(r"ledger release=(\S+) user=(\S*)\n", page.text)
        if page.status != 200 or not head:
            raise Failure(f"not the ledger: {page}")
        return Listing(head[1], head[2], frozenset(page.text[head.end():].split()))


class Writer:
    """Commits entries until it is closed: four a second while it hurries, else one in four seconds."""

    def __init__(self, way: str, browser: Browser, url: Callable[[], str]) -> None:
        self.way, self.browser, self.url = way, browser, url
        self.acknowledged: dict[str, float] = {}  # With the time of the answer.
        self.attempts, self.hurries = 0, False
        self.closed = threading.Event()
        self.thread = threading.Thread(target=self._run, daemon=True)
        self.thread.start()

    def _run(self) -> None:
        ticks = 0
        while not self.closed.wait(0.25):
            ticks += 1
            if self.hurries or ticks % 16 == 0:
                self._write(f"{self.way}-{self.attempts}")
                self.attempts += 1

    def _write(self, entry: str) -> None:
        try:
            if self.browser.fetch(self.url(), entry).text == f"committed {entry}\n":
                self.acknowledged[entry] = time.time()
        except Failure:
            pass  # Not acknowledged, so nobody counts on it.

    def close(self) -> None:
        self.closed.set()
        self.thread.join()


def entries_in_archive(host: Host, archive: bytes) -> set[str]:
    """Reads a ZIP of the database's folder without Cloudy: unpacks it on a host, and starts PostgreSQL."""
    host.sh("rm -rf /var/lib/part")
    with zipfile.ZipFile(io.BytesIO(archive)) as folder:
        folder.extractall(host.path("/var/lib/part"))
    printed = host.sh(f"""
        cd "$(find /var/lib/part -name postgresql.conf -printf %h)"
        rm -f postmaster.pid; chown -R nobody .; chmod 700 .
        echo 'table entries' | setpriv --reuid nobody {postgres()}/bin/postgres --single -F -D . postgres""")
    return set(re.findall(r'entry = "(.*?)"', printed))
