"""What happens to the village. Each trouble begins, is there for a while, and ends."""
from __future__ import annotations

import os
import random
import subprocess
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import contextmanager

from lab.commands import run, within

from . import people, usb
from .box import Box
from .first_day import upgrade
from .losses import bit_rot, dead_disk, wiped_volume
from .village import DAY, ZONE, Complaint, Village

PROGRAMS = {
    "attic": ["cloudy.agent", "caddy", "syncthing", "dockerd"],
    "cellar": ["cloudy.agent", "named", "syncthing"],
    "mill": ["cloudy.agent", "named", "squid"],
}
# What these programs write without a sync, and so may find half written or empty.
UNSYNCED = [
    "services/bind/**/*.jnl",
    "services/bind/**/*.pid",
    "services/squid/**/*.pid",
    "services/squid/**/swap.state",
    "services/web/work/**/*.json",
]


def any_box(village: Village, chance: random.Random) -> Box:
    return chance.choice([box for box in village.boxes.values() if box.is_on])


def power_cut(village: Village, chance: random.Random) -> Iterator[str]:
    box = any_box(village, chance)
    box.cut_power()
    yield f"the power of {box.name} is cut"
    box.turn_on()
    yield f"{box.name} is on again"


@contextmanager
def amid(work: Callable[[], object], seconds: float) -> Iterator[None]:
    """Has something happen so long after a work began, or at its end."""
    with ThreadPoolExecutor(1) as beside:
        wait([beside.submit(work)], seconds)
        yield


def cut_at_work(village: Village, chance: random.Random) -> Iterator[str]:
    """The power fails at any moment of a backup, an update, or of copies at either end."""
    deed = chance.choice([people.save_app, people.update_app, people.copy_now])
    box = any_box(village, chance) if deed is people.copy_now else village.boxes["attic"]
    seconds, own = chance.uniform(1, 12), random.Random(chance.random())
    with amid(lambda: deed(village, own), seconds):
        box.cut_power()
        box.turn_on()
    yield f"the power of {box.name} was cut {seconds:.1f} s into {deed.__name__}"


def cut_at_restore(village: Village, chance: random.Random) -> Iterator[str]:
    """The power fails during a restore, or just when it was said to be done."""
    attic, seconds = village.boxes["attic"], chance.choice([chance.uniform(5, 30), 600])
    with amid(lambda: people.restore_app(village, chance), seconds):
        attic.cut_power()
        attic.turn_on()
    yield f"the power of attic was cut at the end of a restore, or {seconds:.0f} s into it"


def pulled_disk(village: Village, chance: random.Random) -> Iterator[str]:
    attic, seconds = village.boxes["attic"], chance.uniform(1, 6)
    with amid(lambda: people.copy_now(village, chance), seconds):
        usb.pull_out(attic)
    yield f"the disk for copies is pulled out {seconds:.1f} s into copy_now"
    if any(attic.path(usb.PLACE).iterdir()):
        raise Complaint("attic wrote into the empty folder of the disk that is gone")
    usb.plug_in(attic)
    yield "the disk for copies is plugged in"


def half_written(village: Village, chance: random.Random) -> Iterator[str]:
    box = any_box(village, chance)
    files = sorted(it for pattern in UNSYNCED for it in (box.disk / "cloudy").glob(pattern) if it.is_file())
    spoilt = [str(it.relative_to(box.disk)) for it in files if chance.random() < 0.5]
    box.cut_power()
    yield f"the power of {box.name} is cut, with {len(spoilt)} files half written"
    programs, box.programs = box.programs, {}
    box.turn_on()
    for name in spoilt:
        if (box.disk / name).exists():
            size = (box.disk / name).stat().st_size
            with open(box.disk / name, "r+b") as file:
                file.truncate(chance.randrange(size + 1))
                file.seek(0)
                file.write(bytes(min(size, chance.choice([0, 0, 16]))))
    box.programs = programs
    for name in programs:
        box.start(name)
    yield f"{box.name} is on again; it found half written: {' '.join(spoilt) or 'nothing'}"


def killed(village: Village, chance: random.Random) -> Iterator[str]:
    box = any_box(village, chance)
    program = chance.choice(PROGRAMS[box.name])
    box.ask("pkill", "-KILL", "-f", program)
    yield f"{program} of {box.name} is killed"
    for name in box.programs:
        if not box.process(name):
            box.start(name)  # As systemd does.


def cut_link(village: Village, chance: random.Random) -> Iterator[str]:
    box = any_box(village, chance)
    box.plug(False)
    yield f"the link of {box.name} is down"
    box.plug(True)
    yield f"the link of {box.name} is up"


def bad_link(village: Village, chance: random.Random) -> Iterator[str]:
    """Loses packets, or only the large ones, or crawls."""
    box = any_box(village, chance)
    rule, what = chance.choice(
        [
            (("-m", "statistic", "--mode", "random", "--probability", "0.2"), "loses a fifth of all packets"),
            (("-m", "length", "--length", "1201:65535"), "loses large packets"),
        ]
    )
    for change in ("-A", "-D"):
        box.ask("iptables", change, "INPUT", "-i", "eth0", *rule, "-j", "DROP")
        yield f"the link of {box.name} {what}" if change == "-A" else f"the link of {box.name} is good again"


def slow_link(village: Village, chance: random.Random) -> Iterator[str]:
    box = any_box(village, chance)
    shape = ("root", "tbf", "rate", "256kbit", "burst", "16kb", "latency", "800ms")
    box.ask("tc", "qdisc", "add", "dev", "eth0", *shape)
    yield f"the link of {box.name} crawls"
    box.ask("tc", "qdisc", "del", "dev", "eth0", "root")
    yield f"the link of {box.name} is fast again"


def away(village: Village, chance: random.Random) -> Iterator[str]:
    box = village.boxes[chance.choice(["cellar", "mill"])]
    if not all(it.is_on for it in village.boxes.values()):
        return
    box.turn_off()
    weeks = chance.choice([0, 3])
    village.let_pass(weeks * 7 * DAY)
    yield f"{box.name} is off for some {'weeks' if weeks else 'days'}"
    for _ in range(chance.randrange(1, 4)):
        yield ""
    box.turn_on()
    yield f"{box.name} is back"


def full_disk(village: Village, chance: random.Random) -> Iterator[str]:
    box = any_box(village, chance)
    disk = os.statvfs(box.disk)
    most = max(1, (disk.f_bavail * disk.f_frsize >> 10) - 200)
    subprocess.run(["fallocate", "-l", f"{most}K", f"{box.disk}/filler"], check=False)
    yield f"the disk of {box.name} is full"
    if not within(180, lambda: "disk" in str(village.troubled()[box.name])):
        raise Complaint(f"{box.name} did not alert of its full disk")
    if box.is_on:
        (box.disk / "filler").unlink(missing_ok=True)
    yield f"the disk of {box.name} has room again"


def wrong_clock(village: Village, chance: random.Random) -> Iterator[str]:
    """A box without a battery begins in 1970; another was set wrong by hand."""
    box, right = any_box(village, chance), village.ahead
    ahead = chance.choice([True, False])
    box.turn_off()
    box.clock.set(right + 45 * DAY if ahead else right - box.clock.now() + 60)
    box.turn_on()
    yield f"{box.name} starts with a clock {'45 days ahead' if ahead else 'of 1970'}"
    box.clock.set(village.ahead)
    yield f"the clock of {box.name} is put right"


def restart(village: Village, chance: random.Random) -> Iterator[str]:
    box = any_box(village, chance)
    box.stop("agent")
    # The others keep the name for three minutes, which take twelve seconds here.
    if within(5, lambda: not people.find(village, f"{box.name}.{ZONE}")[1]):
        raise Complaint(f"{box.name} has no name while its agent starts anew")
    yield f"the agent of {box.name} is stopped"
    box.start("agent")
    yield f"the agent of {box.name} is started"


def moved(village: Village, chance: random.Random) -> Iterator[str]:
    """A router gives a box another address."""
    box = any_box(village, chance)
    box.move(f"{village.bridge.network}.{box.number + 10 * chance.randrange(1, 20)}")
    yield f"{box.name} has another address: {box.ip}"


def read_only(village: Village, chance: random.Random) -> Iterator[str]:
    """The kernel found a fault of the disk, and lets nobody write any more until the next start."""
    box = any_box(village, chance)
    device = run("findmnt", "-no", "SOURCE", "-N", str(box.host.pid), "/mnt").strip().rpartition("/")[2]
    box.ask("sh", "-c", f"echo 1 >/sys/fs/ext4/{device}/trigger_fs_error")
    yield f"the disk of {box.name} takes no more changes"
    # Released ones believe the kernel, and newer kernels say that all is well.
    if not within(90, lambda: bool(village.troubled()[box.name])):
        raise Complaint(f"{box.name} did not alert of a disk that takes no more changes")
    box.cut_power()
    box.turn_on()
    village.has_seen_to(box)  # The node could not write down that it had told of it.
    yield f"{box.name} was started anew"


def newer(village: Village, chance: random.Random) -> Iterator[str]:
    """Somebody upgrades a box that began with an older Cloudy."""
    older = [box for box in village.boxes.values() if box.is_on and box.tree != box.newest]
    if older:
        box = chance.choice(older)
        upgrade(box)
        yield f"{box.name} has the newest Cloudy"


TROUBLES = [
    power_cut,
    power_cut,
    cut_at_work,
    cut_at_work,
    cut_at_restore,
    pulled_disk,
    half_written,
    killed,
    killed,
    cut_link,
    bad_link,
    slow_link,
    away,
    full_disk,
    wrong_clock,
    restart,
    moved,
    read_only,
    newer,
    newer,
    bit_rot,
    wiped_volume,
    dead_disk,
]
