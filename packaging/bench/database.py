"""A stack with this machine's PostgreSQL that is written to all the time, for the bench of backups."""
from __future__ import annotations

import glob
import os
import re
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

IMAGE = "bench/postgres:1"
MEGABYTES_A_SCALE = 16
# It is called as the stack of photos, so that the bench finds it.
STACK = f"""version: '2.4'
services:
  app:
    image: {IMAGE}
    user: '999'
    stop_signal: SIGINT
    stop_grace_period: 5m
    entrypoint: [/bin/busybox, sh, -c, 'test -e /data/PG_VERSION || initdb /data; exec postgres -D /data']
    volumes: ['data:/data']
volumes: {{data: {{}}}}
"""
# The image lacks the library with which PostgreSQL would compile a query of that size.
SUMS = """set jit = off; select (select sum(abalance) from pgbench_accounts) = sum(delta)
  and (select sum(bbalance) from pgbench_branches) = sum(delta), count(*) from pgbench_history"""


def make_image(engine: Any, folder: str) -> None:
    found = sorted(glob.glob("/usr/lib/postgresql/*/bin/initdb"))
    if not found:
        sys.exit("There is no PostgreSQL. Install it: apt-get install postgresql")
    programs = os.path.dirname(found[-1])
    home = os.path.dirname(programs)
    needed = [f"{programs}/{name}" for name in ("postgres", "initdb", "psql", "pgbench")]
    linked = subprocess.run(["ldd", *needed], capture_output=True, text=True, check=True).stdout
    needed += [*re.findall(r"(/\S+) \(0x", linked), f"{home}/lib", "/usr/share/zoneinfo", "/bin/busybox"]
    needed += [home.replace("/lib/", "/share/")]
    root = f"{folder}/postgres"
    for name in ("data", "tmp", "etc", "var/run/postgresql"):
        os.makedirs(f"{root}/{name}", mode=0o700 if name == "data" else 0o755)
        os.chown(f"{root}/{name}", 999, 999)
    subprocess.run(["cp", "-rL", "--parents", *sorted(set(needed)), root], check=True)
    os.symlink("busybox", f"{root}/bin/sh")
    with open(f"{root}/etc/passwd", "w", encoding="ascii") as users:
        users.write("postgres:x:999:999::/tmp:/bin/sh\n")
    subprocess.run(["tar", "-C", root, "-cf", f"{root}.tar", "."], check=True)
    engine.docker("import", "--change", f"ENV PATH={programs}:/bin", f"{root}.tar", IMAGE)


def run(engine: Any, stack: str, *words: str) -> str:
    container = engine.docker("ps", "-q", "--filter", f"label=com.docker.compose.project={stack}").strip()
    return str(engine.docker("exec", container or "none", *words))


@contextmanager
def written(engine: Any) -> Iterator[None]:
    """Has somebody book fifty sums a second meanwhile, and try again while the stack stands still."""
    over = threading.Event()

    def write() -> None:
        while not over.is_set():
            try:
                run(engine, "photos", "pgbench", "--no-vacuum", "--rate=50", "--time=10")
            except subprocess.CalledProcessError:
                over.wait(0.5)

    writer = threading.Thread(target=write)
    writer.start()
    try:
        yield
    finally:
        over.set()
        writer.join()


def sums(engine: Any, stack: str) -> str:
    try:
        right, count = run(engine, stack, "psql", "-qAtc", SUMS).strip().split("|")
    except subprocess.CalledProcessError as failed:
        sys.exit(f"Could not ask the restored database: {failed.stderr}")
    return f"the sums of {count} bookings are {'right' if right == 't' else 'WRONG'}"
