"""Lists disks, notes their health, and ejects or formats one that nothing uses."""
import contextlib
import errno
import hashlib
import json
import os
import secrets
import time
from collections.abc import Iterator
from pathlib import Path

from . import mounts, packages, smart
from .system import Json, Refused, load, read, run, save

# A FUSE driver still writes its cache out after the unmount has returned.
RELEASE_SECONDS = 30


def devices() -> list[Json]:
    columns = "NAME,PATH,TYPE,SIZE,RO,MODEL,SERIAL,FSTYPE,LABEL,UUID,PTUUID,MOUNTPOINT"
    listed = json.loads(run("lsblk", "--json", "--bytes", "--output", columns) or "{}")
    return [disk for disk in listed.get("blockdevices", [])
            if disk["type"] in ("disk", "loop") and disk["size"] and not disk["ro"]
            and not disk["name"].startswith(("zram", "mtd")) and Path(disk["path"]).is_block_device()]


def parts(device: Json) -> Iterator[Json]:
    """Yields the device's partitions and volumes, and then the device."""
    for child in device.get("children", []):
        yield from parts(child)
    yield device


def probed() -> list[Json]:
    """Also reads what looks blank, because lsblk knows only what udev has told it. Wakes those disks."""
    listed = devices()
    for part in (part for disk in listed for part in parts(disk)):
        if not part["fstype"] and "children" not in part:
            for key, tag in (("fstype", "TYPE"), ("label", "LABEL"), ("uuid", "UUID")):
                part[key] = run("blkid", "-p", "-o", "value", "-s", tag, part["path"], check=False).strip()
    return listed


def identity(disk: Json) -> str:
    """Differs if another disk gets the same name, or if this one is formatted meanwhile."""
    facts = [read(Path("/sys/block", disk["name"], "diskseq")),
             [[part[key] for key in ("name", "size", "serial", "uuid", "ptuuid")] for part in parts(disk)]]
    return hashlib.sha256(json.dumps(facts).encode()).hexdigest()[:8]


def in_fstab() -> set[str]:
    sources = run("findmnt", "--fstab", "--evaluate", "--noheadings", "--output", "SOURCE", check=False)
    return {os.path.realpath(source) for source in sources.split()}


def used_by(disk: Json, fstab: set[str]) -> str:
    for part in parts(disk):
        kind = part["fstype"] or ""
        own = mounts.place(part)
        if part["mountpoint"] and (not own or mounts.has_own_data(own)):
            return str(part["mountpoint"])
        if part["path"] in fstab:
            return "/etc/fstab"
        # An array or an encrypted volume counts also while it is stopped.
        if kind.endswith("_member") or kind in ("crypto_LUKS", "bcache", "ceph_bluestore"):
            return kind
        if part["type"] not in ("disk", "loop", "part"):
            return str(part["type"])
    return ""


def title(disk: Json) -> str:
    model = (disk["model"] or "").strip()
    return f"{model} ({disk['name']})" if model else str(disk["name"])


def health_key(disk: Json) -> str:
    return f"{disk['serial'] or disk['name']} {disk['size']}"


def check_health(asked: bool) -> None:
    """Only a check that the owner `asked` for wakes disks, and forgets bad ones that are gone."""
    before = load("health")
    now: Json = {key: {**disk, "gone": True} for key, disk in before.items()
                 if disk["health"] in smart.BAD and not asked}
    for disk in devices():
        earlier = before.get(health_key(disk), {})
        try:
            found = smart.noted(smart.report(disk["path"], wake=asked), earlier)
        except (ValueError, TypeError, KeyError, AttributeError):  # The other disks must still be checked.
            found = smart.noted({}, earlier)
        now[health_key(disk)] = {"name": disk["name"], "title": title(disk), **found}
    if now != before:
        save("health", now)


def check_now() -> None:
    packages.install("disks")
    check_health(asked=True)


def confirmed(name: str, expected: str) -> Json:
    disk = next((disk for disk in probed() if disk["name"] == name), None)
    if disk is None or identity(disk) != expected:
        raise Refused("other-disk", name)
    return disk


def own_mounts(disk: Json) -> dict[str, Path]:
    return {part["name"]: place for part in parts(disk) if (place := mounts.place(part))}


def is_held(disk: Json, seconds: int) -> bool:
    """The kernel also knows of mounts in other namespaces."""
    for _ in range(seconds * 5):
        try:
            os.close(os.open(disk["path"], os.O_RDONLY | os.O_EXCL))
            return False
        except OSError as error:
            if error.errno != errno.EBUSY:
                raise
        time.sleep(0.2)
    return True


def release(disk: Json, refusal: str) -> None:
    """Unmounts what Cloudy has mounted of it. If anything else holds the disk, all stays as it was."""
    own, unmounted = own_mounts(disk), []
    # NTFS could not be mounted again while its first driver serves an app.
    if any(map(mounts.is_mounted_elsewhere, own.values())):
        raise Refused(refusal, disk["name"])
    with contextlib.suppress(Refused):
        for name, place in own.items():
            mounts.unmount(name, place)
            unmounted.append(name)
    if len(unmounted) < len(own) or is_held(disk, RELEASE_SECONDS if unmounted else 2):
        for name in unmounted:
            mounts.mount(name)
        raise Refused(refusal, disk["name"])


def eject(name: str, expected: str) -> None:
    release(confirmed(name, expected), "disk-busy")


def unused(name: str, expected: str) -> Json:
    disk = confirmed(name, expected)
    if used_by(disk, in_fstab()):
        raise Refused("disk-in-use", name)
    return disk


def erase(name: str, expected: str) -> None:
    unused(name, expected)
    packages.install("disks")
    disk = unused(name, expected)  # Again: installing can take minutes.
    release(disk, "disk-in-use")
    for part in parts(disk):
        run("wipefs", "--all", part["path"])
    # The udev rule mounts disks with such a label at each boot, also those that are not on USB.
    run("mkfs.ext4", "-q", "-m", "0", "-L", "cloudy-" + secrets.token_hex(2), disk["path"], seconds=3600)
    if Path("/run/udev/control").exists():
        run("udevadm", "trigger", "--settle", disk["path"])
    mounts.mount(name)


def status() -> list[Json]:
    health, fstab = load("health"), in_fstab()
    return [{"name": disk["name"], "title": title(disk), "size": disk["size"], "identity": identity(disk),
             "contents": [part["label"] or part["fstype"] for part in parts(disk) if part["fstype"]],
             "used_by": used_by(disk, fstab), "ejectable": bool(own_mounts(disk)),
             "places": [place for part in parts(disk) for place in mounts.kept_places(part)],
             **mounts.contents(list(own_mounts(disk).values())),
             "health": health.get(health_key(disk), {}).get("health", "unknown")} for disk in probed()]
