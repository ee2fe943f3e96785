"""Restarts Docker, and repairs what keeps version 20.10 from starting after a power cut.

If the cut comes while it removes a network that has a subnet but no gateway, it panics at every start
(moby/moby#45057). The usual remedy, deleting its database of networks, would lose all of them.
"""
import json
import os
import re
from pathlib import Path

from .system import read, run, unit_property

UNITS = ("docker.service", "docker.socket")
# A record is JSON with sorted keys, and "name" comes after both.
HALF_REMOVED = re.compile(rb'"inDelete":true,(?:(?!"name":|"inDelete":)[^\0])*')
SUBNETS = re.compile(rb'(?<=,")ipamV[46]Config":')


def needs_repair() -> bool:
    """A Docker that the owner has stopped is "inactive"."""
    return (unit_property(UNITS[0], "ActiveState") in ("failed", "activating")
            and ".reservePools(" in run("journalctl", "--boot", "--unit", UNITS[0], "--lines=100",
                                        "--output=cat", check=False))


def hide_removed_subnets(database: Path) -> None:
    """Renames their keys, so that Docker ignores them and finishes the removal.

    Each is one byte, in place: the database's pages have no checksum, and another cut does no harm.
    """
    with database.open("r+b") as file:
        content = file.read()
        for record in HALF_REMOVED.finditer(content):
            for key in SUBNETS.finditer(content, *record.span()):
                os.pwrite(file.fileno(), b"_", key.start())
        os.fsync(file.fileno())


def restart() -> None:
    if needs_repair():
        settings = json.loads(read(Path("/etc/docker/daemon.json")).strip() or "{}")
        run("systemctl", "stop", *UNITS)
        hide_removed_subnets(Path(settings.get("data-root", "/var/lib/docker"), "network/files/local-kv.db"))
    run("systemctl", "reset-failed", *UNITS, check=False)
    run("systemctl", "restart", UNITS[0], seconds=600)
