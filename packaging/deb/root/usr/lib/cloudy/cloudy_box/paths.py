"""Which paths root may open for the agent, and the drop-in of cloudy.service that opens them."""
import errno
import os
import re
from pathlib import Path

from . import acl
from .system import Refused

# Each open path with "read" or "write".
Opened = dict[str, str]
CAMERA = re.compile(r"/dev/(video[0-9]+|v4l/by-(id|path)/[\w.:+-]+)")
HOMES = ("/home", "/root")
SYSTEM = """/bin /boot /dev /etc /lib /lib32 /lib64 /libx32 /proc /run /sbin /sys /tmp /usr /var/cache
/var/lock /var/log /var/mail /var/run /var/spool /var/tmp /var/lib/apt /var/lib/cloudy /var/lib/cloudy-box
/var/lib/containerd /var/lib/docker /var/lib/dpkg /var/lib/private /var/lib/systemd""".split()
# Nothing can be mounted below what ProtectHome=yes hides, and in systemd 252 everybody may write to what
# ProtectHome=tmpfs mounts.
EMPTY_HOMES = ["ProtectHome=no", "TemporaryFileSystem=/home:ro /root:ro", "InaccessiblePaths=-/run/user"]
HEAD = """# Written by `cloudy box open` and `cloudy box close`. Put your own settings into another file.
[Unit]
Wants=cloudy-paths.service cloudy-paths-watch.service
After=cloudy-paths.service

[Service]
"""


def is_camera(path: Path | str) -> bool:
    return bool(CAMERA.fullmatch(str(path)))


def is_in_home(path: Path) -> bool:
    return any(path.is_relative_to(os.path.realpath(home)) for home in HOMES)


def check(path: Path, writes: bool) -> None:
    """Refuses by the name alone."""
    text = str(path)
    if not text.isprintable() or re.search(r'["\\]', text):
        raise Refused(f"{text!r} has a quote, a backslash or an unprintable character. Rename it.")
    if path.root != "/" or ".." in path.parts:
        raise Refused(f"{path} must begin with / and have no '..'.")
    if is_camera(path) or Path("/run/media") in path.parents:
        return
    if path.is_relative_to("/dev"):
        raise Refused(f"{path} is no camera, such as /dev/video0. A stack's devices need no opening.")
    is_system = any(path.is_relative_to(it) or Path(it).is_relative_to(path) for it in SYSTEM)
    if is_system or text in (*HOMES, "/var/backups"):
        raise Refused(f"{path} belongs to the system. Use a folder of its own, as in /srv or /mnt.")
    if writes and path.parent == Path("/home").resolve():  # sshd refuses keys in a home that others write.
        raise Refused(f"{path} is a whole home folder. Open a folder in it, or add --read-only.")


def resolved(path: Path) -> Path:
    """Follows the links that only root can have made, and refuses others."""
    for _ in range(40):
        try:
            with acl.handles(path):
                return path
        except OSError as error:
            if error.errno != errno.ELOOP:
                return path
            link = Path(error.filename)
        if link.lstat().st_uid or any(it.stat().st_uid or it.stat().st_mode & 0o022 for it in link.parents):
            raise Refused(f"{link} is a link that others than root can change. "
                          "Open and configure the real folder instead.")
        path = Path(os.path.normpath(link.parent / link.readlink())) / path.relative_to(link)
    raise Refused(f"{path} has too many links.")


def has_link(path: Path) -> bool:
    return not is_camera(path) and os.path.realpath(path) != str(path)


def needing_mounts(opened: Opened) -> Opened:
    """Leaves out a path within another open one: there the agent could put a link in its place."""
    def is_covered(path: str) -> bool:
        return any(opened.get(str(above)) in ("write", opened[path]) for above in Path(path).parents)

    return {path: access for path, access in sorted(opened.items()) if not is_covered(path)}


def drop_in(opened: Opened, hides_homes: bool = True) -> str:
    """systemd follows links in these settings, so a path that has got one stays closed.

    Without `hides_homes`, the owner's own ProtectHome holds for all else in the homes.
    """
    lines = []
    for name, access in needing_mounts(opened).items():
        path = Path(name)
        optional = '"-' + name.replace("%", "%%") + '"'  # With "-", the agent also starts without it.
        if has_link(path):
            continue
        if is_camera(path):
            lines += [f"BindPaths={optional}", f"DeviceAllow={name} rw", "SupplementaryGroups=video"]
        elif is_in_home(path):
            lines += EMPTY_HOMES if hides_homes else []
            lines.append(f"Bind{'' if access == 'write' else 'ReadOnly'}Paths={optional}")
        elif access == "write":
            lines.append(f"ReadWritePaths={optional}")
    return HEAD + "".join(f"{line}\n" for line in dict.fromkeys(lines))
