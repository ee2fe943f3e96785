"""Disks on USB. A box of the lab has no udev, so the unit that its rule asks for is started here."""
from pathlib import Path

from lab.box import Box
from lab.commands import run
from lab.disk import Drive, create


def new_disk(image: Path, size: str, label: str) -> Path:
    run("e2label", create(image, size), label)
    return image


def mount_unit(box: Box, action: str, drive: Drive) -> None:
    """Starts or stops the package's unit, without its tie to a device that only udev would announce."""
    unit = "systemd/system/cloudy-disk@.service"
    box.sh(f"""if [ ! -e /run/{unit} ]; then
          grep -vxE '(BindsTo|After)=dev-%i.device' /usr/lib/{unit} >/run/{unit}; systemctl daemon-reload
        fi
        systemctl {action} cloudy-disk@{drive.name}""")


def plug_in(box: Box, drive: Drive, image: Path) -> None:
    drive.attach(image)
    mount_unit(box, "start", drive)


def pull_out(box: Box, drive: Drive) -> None:
    mount_unit(box, "stop", drive)
    drive.detach()


def identity(box: Box, drive: Drive) -> str:
    return str(next(it["identity"] for it in box.api("/v1/box")["disks"] if it["name"] == drive.name))
