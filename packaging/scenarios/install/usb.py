"""Disks on USB. A box of the lab has no udev, so what its rule would start is run by hand."""
from pathlib import Path

from lab.box import Box
from lab.commands import run
from lab.disk import Drive, create


def new_disk(image: Path, size: str, label: str) -> Path:
    run("e2label", create(image, size), label)
    return image


def notify(box: Box, event: str, drive: Drive) -> None:
    box.sh(f"sh /usr/lib/cloudy/disk {event} {drive.name}")


def plug_in(box: Box, drive: Drive, image: Path) -> None:
    drive.attach(image)
    notify(box, "plugged-in", drive)


def pull_out(box: Box, drive: Drive) -> None:
    notify(box, "unplugged", drive)
    drive.detach()


def identity(box: Box, drive: Drive) -> str:
    return str(next(it["identity"] for it in box.api("/v1/box")["disks"] if it["name"] == drive.name))
