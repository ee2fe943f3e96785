"""Troubles that destroy data, which backups must bring back."""
from __future__ import annotations

import random
import re
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from lab import disk
from lab.commands import within

from . import people, usb
from .box import SIZE
from .village import DAY, Complaint, Village


def bit_rot(village: Village, chance: random.Random) -> Iterator[str]:
    attic = village.boxes["attic"]
    kind = chance.choice(["data", "data", "index", "snapshots", "keys"])
    own = random.Random(chance.random())  # How many files there are differs from run to run.
    folder = attic.disk / "cloudy/backups/repository/restic" / kind
    file = own.choice(sorted(it for it in folder.rglob("*") if len(it.name) == 64))
    content = bytearray(file.read_bytes())
    content[own.randrange(len(content))] ^= 1 << own.randrange(8)
    file.write_bytes(content)
    attic.told("backup", "create", "notes", seconds=300)
    if "damaged files were found" not in attic.cloudy("doctor").stdout:
        raise Complaint(f"attic does not tell of a flipped bit in {kind}")
    yield f"a bit flipped among the backups, in {kind}"
    people.copy_now(village, chance)
    # Backups that no copy has may stay incomplete; their owner deletes them, as the doctor says.
    for lost in re.findall(r"[a-z]+_\d{8}T\d{6}Z", attic.cloudy("backup", "check", seconds=300).stderr):
        attic.told("backup", "rm", lost)
    if people.restore_app(village, chance) != "restored the app":
        raise Complaint("the backup after a flipped bit does not restore")
    yield "the next backup was restored"


def wiped_volume(village: Village, chance: random.Random) -> Iterator[str]:
    attic = village.boxes["attic"]
    volume = attic.disk / "engine/volumes/diary_notes/_data"
    pages = {volume / f"page{number}": chance.randbytes(2000) for number in range(20)}
    for page, content in pages.items():
        page.write_bytes(content)
    attic.told("backup", "create", "diary", seconds=300)
    for page in pages:
        page.unlink()
    village.let_pass(DAY)
    if not within(300, lambda: "vanished or changed" in village.troubled()["attic"].get("backup diary", "")):
        raise Complaint("attic did not alert of a volume that was wiped")
    yield "the diary's volume was wiped a night ago"
    pinned = re.findall(r"diary_\w+Z", village.troubled()["attic"]["backup diary"])[0]
    attic.told("backup", "restore", pinned, "--replace", seconds=300)
    if any(not page.exists() or page.read_bytes() != content for page, content in pages.items()):
        raise Complaint(f"{pinned}, which the alert names, lacks pages of the diary")
    yield "the diary is back from the backup that the alert names"


def dead_disk(village: Village, chance: random.Random) -> Iterator[str]:
    """The system disk dies just after the copies were made: nothing may be missing on the new one."""
    attic, sheet = village.boxes["attic"], village.folder / "sheet"
    for stack in attic.api("/v1/stacks")["stacks"]:
        attic.told("backup", "create", stack["name"], seconds=300)
    attic.told("copies", "now", seconds=600)
    sheet.write_text(attic.told("backup", "sheet"))
    # Unlike in other restores, the synced photos must come back too, after whatever troubles came before.
    within(300, lambda: not any(people.photos(village)))
    attic.cut_power()
    disk.create(attic.image, SIZE)
    agent = attic.programs.pop("agent")
    attic.turn_on()
    place, log = chance.choice(["cellar", "mill", usb.NAME]), attic.disk / "restore.log"
    log.touch()
    command = (
        f"cloudy restore --from {place} --sheet {sheet} --yes"
        " --config /mnt/etc/cloudy.yaml --data /mnt/cloudy >/mnt/restore.log 2>&1"
    )
    with ThreadPoolExecutor(1) as beside:
        restore = beside.submit(attic.ask, "sh", "-c", command, seconds=900)
        within(900, lambda: restore.done() or "Start the agent now" in log.read_text())
        attic.run("agent", *agent)
        if restore.result().returncode:
            raise Complaint(f"attic did not come back from {place}: {log.read_text()[-800:]}")
    yield f"the system disk of attic died, and all came back from {place}"
