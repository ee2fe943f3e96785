"""Disks: ext4 in sparse files."""
from __future__ import annotations

import fcntl
import os
import shutil
import struct
from contextlib import suppress
from itertools import count
from pathlib import Path

from .commands import Failure, run, within

# What ext4 has for tests of exactly this: nothing more reaches the disk, not even its journal.
SHUTDOWN, AND_LOSE_ALL = 0x8004587D, 2
LOOP, LOOP_ADD, LOOP_REMOVE = 7, 0x4C80, 0x4C81


def create(image: Path, size: str, content: Path | None = None) -> Path:
    image.unlink(missing_ok=True)
    run("truncate", "-s", size, image)
    run("mkfs.ext4", "-q", "-m", "1", *(["-d", str(content)] if content else []), image)
    return image


def clone(image: Path, to: Path) -> None:
    run("cp", "--reflink=auto", image, to)


def extract(image: Path, folder: str, to: Path) -> None:
    """Copies a folder out of an image that is not mounted."""
    run("debugfs", "-R", f'rdump "{folder}" "{to}"', image)


def grow(image: Path, size: str) -> None:
    run("resize2fs", "-f", image, size)


def lose_unsynced(mounted: Path) -> None:
    """Lets nothing more reach a disk."""
    descriptor = os.open(mounted, os.O_RDONLY)
    try:
        if os.major(os.fstat(descriptor).st_dev) != LOOP:  # It would be the machine's own disk.
            raise Failure(f"{mounted} is not on a disk image")
        fcntl.ioctl(descriptor, SHUTDOWN, struct.pack("I", AND_LOSE_ALL))
    finally:
        os.close(descriptor)


def await_release(image: Path) -> None:
    """Before this, mounting it would give the file system that the kernel has shut down."""
    if not within(120, lambda: not run("losetup", "--associated", image)):
        raise Failure(f"a program still uses {image}")


def bytes_until(mounted: Path, share: float) -> int:
    """Returns how much more makes a disk that full."""
    usage = shutil.disk_usage(mounted)
    return max(0, int(usage.total * share) - usage.used)


def _control_loop(request: int, number: int) -> bool:
    with open("/dev/loop-control") as control, suppress(FileExistsError):
        fcntl.ioctl(control, request, number)
        return True
    return False


class Drive:
    """A device that disk images are plugged into, as into a USB port."""

    def __init__(self) -> None:
        # The kernel hands out the lowest free device that exists, which must not be this one.
        for number in range(64):
            _control_loop(LOOP_ADD, number)
        self.number = next(it for it in count(1000) if _control_loop(LOOP_ADD, it))
        self.name = f"loop{self.number}"
        self.device = f"/dev/{self.name}"

    def is_empty(self) -> bool:
        return not Path("/sys/block", self.name, "loop").exists()

    def attach(self, image: Path) -> None:
        within(120, self.is_empty)
        run("losetup", self.device, image)

    def detach(self) -> None:
        """The kernel does it when the disk is no longer in use."""
        run("losetup", "--detach", self.device)

    def remove(self) -> None:
        with suppress(Failure):  # It may be empty.
            self.detach()
        within(120, self.is_empty)
        with suppress(OSError):  # Somebody has it open. An empty device does no harm.
            _control_loop(LOOP_REMOVE, self.number)
