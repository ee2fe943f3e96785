"""A second disk of a box, which people pull out without asking."""
from __future__ import annotations

from pathlib import Path

from box import Box, Trouble, lose_unsynced, run, until

NAME, PLACE = "usb", "/media/usb"


def image(box: Box) -> Path:
    return box.folder / "usb.img"


def buy(box: Box) -> None:
    run("truncate", "-s", "2g", str(image(box)))
    run("mkfs.ext4", "-q", str(image(box)))
    plug_in(box)


def plug_in(box: Box) -> None:
    # Else the kernel would mount the one that it has given up.
    if not until(120, lambda: not run("losetup", "--associated", str(image(box)))):
        raise Trouble(f"a program of {box.name} holds on to the disk that was pulled out")
    box.disks[PLACE] = image(box)
    box.mount(PLACE)


def pull_out(box: Box) -> None:
    """What was not synced is lost, and an empty folder is in its place."""
    lose_unsynced(box.path(PLACE))
    run(*box.inside("umount", "--lazy", PLACE))
    del box.disks[PLACE]
