"""Disks: ext4 in sparse files."""
from __future__ import annotations

import fcntl
import os
import shutil
import struct
from pathlib import Path

from .commands import Failure, run, within

# What ext4 has for tests of exactly this: nothing more reaches the disk, not even its journal.
SHUTDOWN, AND_LOSE_ALL = 0x8004587D, 2
LOOP = 7


def create(image: Path, size: str, content: Path | None = None) -> Path:
    image.unlink(missing_ok=True)
    run("truncate", "-s", size, image)
    run("mkfs.ext4", "-q", "-m", "1", *(["-d", str(content)] if content else []), image)
    return image


def clone(image: Path, to: Path) -> None:
    run("cp", "--reflink=auto", image, to)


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
