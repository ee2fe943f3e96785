"""A second disk of a box, which people pull out without asking."""
from __future__ import annotations

from pathlib import Path

from lab import disk
from lab.commands import run

from .box import Box

NAME, PLACE = "usb", "/media/usb"


def image(box: Box) -> Path:
    return box.folder / "usb.img"


def buy(box: Box) -> None:
    disk.create(image(box), "2g")
    plug_in(box)


def plug_in(box: Box) -> None:
    disk.await_release(image(box))
    box.disks[PLACE] = image(box)
    box.mount(PLACE)


def pull_out(box: Box) -> None:
    """What was not synced is lost, and an empty folder is in its place."""
    disk.lose_unsynced(box.path(PLACE))
    run(*box.inside("umount", "--lazy", PLACE))
    del box.disks[PLACE]
