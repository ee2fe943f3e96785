"""Gives each tenant a file system of a fixed size, and puts all that their containers write onto it."""
import contextlib
import http.client
import json
import os
import shutil
import socket
import time
from pathlib import Path

from . import tenant_firewall
from .system import Json, Refused, read, run

HOME = Path("/var/lib/cloudy-tenants")
DOCKER = Path("/var/run/docker.sock")
KEEP_FREE = 1 << 30
RELEASE_SECONDS = 10
# Docker mounts these into every container, writable, from its own disk.
NETWORK_FILES = ("hosts", "hostname", "resolv.conf")


def docker(path: str) -> Json:
    with contextlib.closing(http.client.HTTPConnection("docker")) as connection:
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.settimeout(60)
        connection.sock.connect(str(DOCKER))
        connection.request("GET", path)
        answer = connection.getresponse()
        if answer.status != 200:
            raise Refused("failed", f"Docker answered {path} with {answer.status}")
        return dict(json.load(answer))


def check() -> None:
    """Refuses a box that cannot enforce every limit, and renews the firewall."""
    info = docker("/info")
    needed = ["MemoryLimit", "CpuCfsQuota", "PidsLimit"]
    if len(read(Path("/proc/swaps")).splitlines()) > 1:
        needed.append("SwapLimit")
    if missing := [name for name in needed if not info.get(name)]:
        raise Refused("no-limits", ", ".join(missing))
    remapped = [it for it in info.get("SecurityOptions") or [] if it in ("name=userns", "name=rootless")]
    if info["Driver"] == "overlayfs" and not remapped:  # The default of a new Docker 29.
        raise Refused("image-store")
    if info["Driver"] != "overlay2" or remapped:
        raise Refused("storage-driver", ", ".join([info["Driver"], *remapped]))
    tenant_firewall.apply()


def allocate(image: Path, size: int) -> None:
    image.touch(mode=0o600)
    if shutil.disk_usage(HOME).free - (size - image.stat().st_size) < KEEP_FREE:
        raise Refused("no-space", str(HOME))
    run("fallocate", "--length", str(size), str(image))


def unmount(tenant: str) -> None:
    for layer in (HOME / tenant).glob("layers/*"):
        for name in NETWORK_FILES:
            if os.path.ismount(layer / "container" / name):
                run("umount", str(layer / "container" / name))
    if (HOME / tenant).is_mount():
        run("umount", str(HOME / tenant))


def is_released(image: Path) -> bool:
    """The kernel detaches a loop device only when its last user, such as udev, has closed it."""
    deadline = time.monotonic() + RELEASE_SECONDS
    while run("losetup", "--associated", str(image)):
        if time.monotonic() > deadline:
            return False
        time.sleep(0.2)
    return True


def grow(tenant: str, mebibytes: str) -> None:
    """The tenant's containers must be stopped. Repeating it finishes one that was cut short."""
    image = HOME / f"{tenant}.img"
    was_mounted = (HOME / tenant).is_mount()
    unmount(tenant)
    try:
        if not is_released(image):
            raise Refused("tenant-disk-in-use", str(image))
        allocate(image, int(mebibytes) << 20)
    except Refused:
        # A suspended tenant must still be able to download their data.
        if was_mounted:
            mount(tenant, mebibytes)
        raise
    run("e2fsck", "-fp", str(image), check=False, seconds=None)
    run("resize2fs", str(image), seconds=None)
    mount(tenant, mebibytes)


def mount(tenant: str, mebibytes: str) -> None:
    """Creates the disk if it is new, and frees what removed containers have left on it."""
    disk, image = HOME / tenant, HOME / f"{tenant}.img"
    HOME.mkdir(mode=0o750, parents=True, exist_ok=True)
    with contextlib.suppress(LookupError):
        shutil.chown(HOME, group="cloudy")
    if not image.exists():
        new = image.with_suffix(".new")
        new.unlink(missing_ok=True)
        allocate(new, int(mebibytes) << 20)
        run("mkfs.ext4", "-qF", "-m0", "-b4096", "-i8192", "-Enodiscard", str(new), seconds=None)
        run("sync", str(new))
        new.rename(image)
    if not disk.is_mount():
        # Containers can start as soon as their layers are there.
        check()
        disk.mkdir(exist_ok=True)
        run("mount", "-o", "loop,nodev,nosuid,noinit_itable,X-fstrim.notrim", str(image), str(disk))
    for layer in disk.glob("layers/*"):
        if (layer / "container").exists():
            bind_network_files(layer)
        elif (layer / "container").resolve().parent.exists():
            run("rm", "--recursive", "--force", "--one-file-system", str(layer), seconds=None)


def bind_network_files(layer: Path) -> None:
    for name in NETWORK_FILES:
        target = layer / "container" / name
        (layer / name).touch()
        target.touch()
        if not target.samefile(layer / name):
            run("mount", "--bind", str(layer / name), str(target))


def confine(tenant: str, container: str) -> None:
    """Moves a container's writable layer to the disk: Docker can limit it only on XFS.

    It is linked and not mounted, so that after a reboot Docker cannot start the container before
    the disk and the firewall are there.
    """
    found = docker(f"/containers/{container}/json")
    layer = HOME / tenant / "layers" / container
    if not (HOME / tenant).is_mount() or found["Driver"] != "overlay2":
        raise Refused("failed", f"{HOME / tenant} is not ready")
    layer.parent.mkdir(mode=0o700, exist_ok=True)
    layer.mkdir(exist_ok=True)
    if not (layer / "container").is_symlink():
        (layer / "container").symlink_to(Path(docker("/info")["DockerRootDir"]) / "containers" / container)
    bind_network_files(layer)
    for key in ("UpperDir", "WorkDir"):
        folder = Path(found["GraphDriver"]["Data"][key])
        if not folder.is_symlink():
            if found["State"]["Running"]:
                raise Refused("failed", f"{found['Name']} was started without its disk limit")
            if folder.exists():
                run("cp", "--archive", str(folder), str(layer))
                run("sync", "--file-system", str(layer))
                shutil.rmtree(folder)
            folder.symlink_to(layer / folder.name)


def remove(tenant: str) -> None:
    unmount(tenant)
    (HOME / f"{tenant}.img").unlink(missing_ok=True)
    with contextlib.suppress(FileNotFoundError):
        (HOME / tenant).rmdir()
