"""Sets the time zone as timedatectl does, which needs a D-Bus that a small box may lack."""
from pathlib import Path

from .system import Refused, write

ZONES = Path("/usr/share/zoneinfo")
ETC = Path("/etc")


def set_zone(name: str) -> None:
    zone = ZONES / name
    if not zone.is_file() or not zone.read_bytes().startswith(b"TZif"):
        raise Refused("no-zone", name)
    new = ETC / ".localtime.new"
    new.unlink(missing_ok=True)
    new.symlink_to(zone)
    new.replace(ETC / "localtime")
    # Java prefers this file, which Debian 13 no longer has.
    if (ETC / "timezone").exists():
        write(ETC / "timezone", f"{name}\n")
