"""A box: a clean Debian on its own disk, with the package under real systemd."""
from __future__ import annotations

import fcntl
import hashlib
import os
import shutil
import tempfile
from collections.abc import Callable
from contextlib import closing
from functools import cache
from pathlib import Path

from . import disk
from .cgroup import ControlGroup
from .commands import run, until
from .host import Host, Lab
from .link import make_switch, plug

HERE = Path(__file__).resolve().parent
PROJECT = HERE.parents[1]
KEPT_IMAGES = 8
MIRROR = "/media/debian"
NEED_HARDWARE = """getty.target systemd-udevd.service systemd-logind.service systemd-binfmt.service
e2scrub_reap.service""".split()
# What install-root has installed for other purposes.
SERVERS = ["serf.service", "named.service", "ssh.service"]
# Each clone becomes a node of its own at its first start.
FORGET_IDENTITY = """
systemctl stop cloudy; find /var/lib/cloudy -mindepth 1 -delete
rm -rf /var/log/journal/* /etc/docker/key.json; : >/etc/machine-id
"""


class Box(Host):
    def __init__(self, name: str, folder: Path, system: Path, connect: Callable[[Box], None]) -> None:
        """Its disk is a clone of `system`. `connect` gives it its network at each boot, before systemd."""
        super().__init__(name, folder)
        self.image, self.connect = self.folder / "system.img", connect
        disk.clone(system, self.image)
        self.mounts: dict[str, Path] = {}  # More disk images, and folders of this machine, by mount point.
        self.mirror: Path | None = None  # A folder of Debian's packages: apt's only source at each boot.
        self.masked = SERVERS
        self.group: ControlGroup | None = None
        self.core_seconds = 0.0

    def disks(self) -> dict[str, Path]:
        return {"/": self.image} | {place: it for place, it in self.mounts.items() if it.is_file()}

    def power_on(self) -> None:
        mounts = self.mounts | ({MIRROR: self.mirror} if self.mirror else {})
        self.unshare(HERE / "boot", self.folder, *(f"{it}:{place}" for place, it in mounts.items()))
        self.group = ControlGroup(f"cloudy-lab-{self.pid}", self.pid)
        self.sh(f"""echo {self.name} >/etc/hostname; echo 127.0.0.1 localhost {self.name} >/etc/hosts
            echo nameserver 127.0.0.1 >/etc/resolv.conf
            cd /etc/systemd/system
            for unit in {' '.join(NEED_HARDWARE + self.masked)}; do ln -sf /dev/null $unit; done""")
        if self.mirror:
            self.sh(f"echo 'deb [trusted=yes] file:{MIRROR} ./' >/etc/apt/sources.list")
        self.connect(self)
        self.sh("echo >/run/go")
        has_booted = "systemctl is-system-running --wait | grep -E 'running|degraded'"
        until(f"{self.name} has booted", lambda: self.sh(has_booted))

    def shut_down(self) -> None:
        self.sh("kill -s RTMIN+4 1")  # As `systemctl poweroff`, which may be killed before it exits.
        self.await_power_off()

    def await_power_off(self) -> None:
        until(f"{self.name} is off", lambda: not self.is_on)
        self.cut_power()

    def cut_power(self) -> None:
        """Ends all at once. What was written and not synced is gone."""
        if self.group is None:  # Off, or it did not get as far as its own root.
            if self.first:
                self.first.kill()
                self.first.wait()
            return
        if self.is_on:
            for place in self.disks():
                disk.lose_unsynced(self.path(place))
            self.group.thaw()
        super().cut_power()
        self.core_seconds += self.group.core_seconds()
        self.group.remove()
        self.group = None
        for image in self.disks().values():
            disk.await_release(image)

    def see_only(self, *drives: disk.Drive) -> None:
        """Until the next boot, the box can open no other disk, and so cannot erase one of another box."""
        self.sh("rm -f /dev/loop[0-9]*")
        for drive in drives:
            self.sh(f"mknod {drive.device} b {disk.LOOP} {drive.number}")

    def install(self, package: Path) -> None:
        """Installs or upgrades, by the script that owners run."""
        self.sh("rm -rf release; mkdir release")
        shutil.copy(package, self.path("/root/release/cloudy_lab_all.deb"))
        shutil.copy(PROJECT / "install", self.path("/root/release"))
        self.sh("sh release/install; rm -r release")

    def log(self, name: str) -> str:
        return self.sh(f"journalctl --no-pager -u {name}") if self.is_on else ""


@cache
def debian_mirror(suite: str = "bookworm", *more: str) -> Path:
    """Returns an apt repository with what a complete box needs, and those packages."""
    bare = run(PROJECT / "packaging/lab/install-bare", suite, *more).strip()
    return Path(bare, f"mirror-{more[0]}" if more else "mirror")


@cache
def debian(suite: str, is_bare: bool = False) -> Path:
    """Returns the disk of a box without Cloudy, to be cloned. A bare one has no Java, Python or Docker."""
    bare = debian_mirror(suite).with_name("root")
    root = bare if is_bare else Path(run(HERE / "install-root", suite).strip())
    return _kept((root / "var/lib/dpkg/status").read_bytes(), lambda it: disk.create(it / "new", "5g", root))


@cache
def installed(package: Path, suite: str = "bookworm") -> Path:
    """Returns the disk of a box with that package, to be cloned."""
    system = debian(suite)
    inputs = system.name.encode() + package.read_bytes() + (PROJECT / "install").read_bytes()
    return _kept(inputs, lambda folder: _install(package, system, debian_mirror(suite), folder))


def _kept(inputs: bytes, make: Callable[[Path], Path]) -> Path:
    """Has an image made in a folder, once for these inputs. The last few are kept in target/lab."""
    key = hashlib.sha256(inputs + Path(__file__).read_bytes()).hexdigest()[:16]
    image = PROJECT / f"target/lab/{key}.img"
    image.parent.mkdir(parents=True, exist_ok=True)
    with open(image.with_name("lock"), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not image.exists():
            with tempfile.TemporaryDirectory(dir=image.parent) as folder:
                make(Path(folder)).rename(image)
        image.touch()
        for old in sorted(image.parent.glob("*.img"), key=os.path.getmtime)[:-KEPT_IMAGES]:
            old.unlink()
    return image


def _install(package: Path, system: Path, mirror: Path, folder: Path) -> Path:
    with closing(Lab(folder)) as lab:
        switch = lab.host("switch")
        make_switch(switch, "10.138.0.254")
        box = lab.add(Box("debian", lab.folder, system, lambda it: plug(it, switch, "10.138.0.1")))
        box.mirror = mirror
        box.power_on()
        box.sh("echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/lab")
        box.install(package)
        box.sh(FORGET_IDENTITY + ": >/etc/apt/sources.list; apt-get clean; sync -f /; fstrim / || true")
        box.shut_down()
    return box.image
