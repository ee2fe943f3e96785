"""Opens paths in the agent's sandbox, and closes them. Only root's commands lead here, and no request."""
import contextlib
import os
import pwd
import re
import stat
import time
from collections.abc import Iterator
from pathlib import Path

from . import acl, paths, service
from .paths import Opened
from .system import Json, Refused, load, read, run, save, unit_property, write

UNIT = "cloudy.service"
# First by name, so that the owner's own drop-ins override it.
DROP_IN = Path("/etc/systemd/system/cloudy.service.d/00-paths.conf")
WATCH_SECONDS, END_SECONDS, MOST_NAMED = 5, 40, 10


def agent_user() -> pwd.struct_passwd:
    return pwd.getpwnam("cloudy")


def note(text: str) -> None:
    run("systemd-cat", "--identifier=cloudy-box", typed=text, check=False)


def other_drop_ins(setting: str) -> list[str]:
    files = run("systemctl", "show", "--value", "--property=DropInPaths", UNIT, check=False).split()
    return [file for file in files
            if file != str(DROP_IN) and re.search(rf"(?m)^\s*({setting})\s*=", read(Path(file)))]


def listing() -> Json:
    others = other_drop_ins(r"\w+Paths|ProtectHome|ProtectSystem|PrivateDevices|DeviceAllow")
    return {"paths": [{"path": path, "writable": access == "write",
                       "present": view(Path(path), "/", False) is not None}
                      for path, access in sorted(load("paths").items())],
            "other_drop_ins": others, "left_out": []}


def open_path(name: str, access: str) -> Json:
    path = Path(name)
    if paths.is_camera(path):
        access = "write"
    paths.check(path, access == "write")
    if not paths.is_camera(path):
        path = paths.resolved(path)
        paths.check(path, access == "write")
    with service.locked("paths.lock"):
        require_configuration()
        require_present(path, create=access == "write")
        before = load("paths")
        if before.get(str(path)) == "write":  # Only `close` takes away.
            access = "write"
        try:
            left_out = change(before | {str(path): access}, str(path))
            require_usable(path, access)
        except (Refused, OSError):
            change(before)
            raise
    note(f"opened {path} to {access}")
    return listing() | {"left_out": [str(it) for it in left_out if it.is_relative_to(path)][:MOST_NAMED]}


def close_path(name: str) -> Json:
    with service.locked("paths.lock"):
        opened = load("paths")
        path = name if name in opened else os.path.realpath(name)
        if opened.pop(path, None) is None:
            raise Refused(f"{name} is not in the list. See: cloudy box paths")
        require_configuration()
        change(opened)
    note(f"closed {path}")
    return listing()


def require_configuration() -> None:
    """A mistake that was saved long ago must not take the node down."""
    if unit_property(UNIT, "ActiveState") == "active":
        try:
            run("cloudy", "config", "check", "--for-restart")
        except Refused as error:
            raise Refused("The agent would not start again. First see: cloudy config check") from error


def require_present(path: Path, create: bool) -> None:
    if paths.is_camera(path):
        if not path.is_char_device():
            raise Refused(f"There is no camera at {path}. Connect it first.")
        return
    for line in run("findmnt", "--fstab", "--noheadings", "--list", "-o", "TARGET", check=False).splitlines():
        if path.is_relative_to(line) and not os.path.ismount(line):
            raise Refused(f"The disk at {line} is not mounted. Mount it first.")
    if create and path.parent.is_dir() and not os.path.lexists(path):
        with acl.handles(path.parent) as way:
            os.mkdir(path.name, 0o750, dir_fd=way[-1])
            with acl.handle(path.name, way[-1]) as made:
                if stat.S_ISDIR(os.fstat(made).st_mode) and not os.listdir(f"/proc/self/fd/{made}"):
                    os.chown(f"/proc/self/fd/{made}", agent_user().pw_uid, agent_user().pw_gid)
    if not path.is_dir() and not path.is_file():
        raise Refused(f"There is no folder {path}. Mount its disk, or create it.")


def require_usable(path: Path, access: str) -> None:
    """Asks the kernel, as the running agent's user and in its mount namespace."""
    pid = unit_property(UNIT, "MainPID")
    if pid == "0":
        return
    writes = access == "write" and not path.is_file()
    groups = ",".join(re.findall(r"(?m)^Groups:(.*)", read(Path("/proc", pid, "status")))[0].split())
    try:
        run("nsenter", "--target", pid, "--mount", "setpriv", "--reuid=cloudy", "--regid=cloudy",
            f"--groups={groups}" if groups else "--clear-groups", "test", "-w" if writes else "-r", str(path))
    except Refused as error:
        if writes and os.statvfs(path).f_flag & os.ST_RDONLY:
            cause = "its disk is mounted read-only"
        elif is_stale(path, access, pid):
            cause = "another drop-in closes it; see: systemctl cat cloudy"
        elif paths.is_camera(path):
            cause = "the group video may not use it"
        else:
            cause = "its modes forbid it, and no ACL helps there; give it to the user cloudy"
        raise Refused(f"The agent cannot use {path}, so it stays as it was: {cause}") from error


def change(wanted: Opened, named: str = "") -> list[Path]:
    """Returns the files that `acl.grant` left out."""
    before, pid = load("paths"), unit_property(UNIT, "MainPID")
    restarts = paths.drop_in(wanted) != paths.drop_in(before) or is_any_stale(wanted, pid)
    with stopped() if restarts else contextlib.nullcontext():
        closed = {path: access for path, access in before.items() if wanted.get(path) != access}
        withdraw_files(closed)
        save("paths", wanted)
        apply()
        # Others may share the files and the folders above with a closed one.
        left_out = grant_files(wanted if closed else {it: wanted[it] for it in wanted if it == named})
    run("systemctl", "start" if wanted else "stop", "cloudy-paths-watch.service")
    return left_out


@contextlib.contextmanager
def stopped() -> Iterator[None]:
    """Also ends what modules run: it outlives the agent, in the mounts of the former sandbox."""
    is_wanted = unit_property(UNIT, "ActiveState") != "inactive"
    group = unit_property(UNIT, "ControlGroup")
    run("systemctl", "stop", UNIT)
    try:
        run("systemctl", "kill", UNIT, check=False)
        end = time.monotonic() + END_SECONDS
        while group and has_processes(group) and time.monotonic() < end:
            time.sleep(0.2)
        run("systemctl", "kill", "--signal=KILL", UNIT, check=False)
        yield
    finally:
        if is_wanted:
            run("systemctl", "reset-failed", UNIT, check=False)  # Or many changes reach the limit of starts.
            run("systemctl", "start", UNIT, seconds=None)


def has_processes(group: str) -> bool:
    return any(read(Path(f"/sys/fs/cgroup{tree}{group}/cgroup.procs")) for tree in ("", "/systemd"))


def grant_files(opened: Opened) -> list[Path]:
    left_out = []
    # There the folders above an open one are systemd's own, which everybody may pass.
    hides_homes = not other_drop_ins("ProtectHome")
    for path in present_files(opened):
        passage = not (hides_homes and paths.is_in_home(path))
        left_out += acl.grant(path, agent_user().pw_uid, opened[str(path)] == "write", passage)
    return left_out


def withdraw_files(opened: Opened) -> None:
    for path in present_files(opened):
        acl.withdraw(path, agent_user().pw_uid)


def present_files(opened: Opened) -> list[Path]:
    return [path for path in map(Path, opened) if not paths.is_camera(path) and view(path, "/", False)]


def apply() -> None:
    """Writes the drop-in. systemd runs this before each start of the agent."""
    opened = load("paths")
    text = paths.drop_in(opened, not other_drop_ins("ProtectHome")) if opened else ""
    if text != read(DROP_IN):
        if text:
            write(DROP_IN, text)
        else:
            DROP_IN.unlink()
        run("systemctl", "daemon-reload", check=Path("/run/systemd/system").exists())


def view(path: Path, root: str, writes: bool) -> tuple[int, ...] | None:
    """Identifies what a process with that root finds at a path."""
    try:
        if paths.is_camera(path):
            return (os.stat(f"{root}{path}").st_rdev,)
        with acl.handles(path, root) as way:
            about = os.fstat(way[-1])
            return about.st_dev, about.st_ino, writes and os.fstatvfs(way[-1]).f_flag & os.ST_RDONLY
    except OSError:
        return None


def is_stale(path: Path, access: str, pid: str) -> bool:
    """Mounts are made at the agent's start. A disk, a camera or a folder may have come or gone since."""
    here, there = (view(path, root, access == "write") for root in ("/", f"/proc/{pid}/root/"))
    return here != there and not (here is None and paths.is_camera(path))


def is_any_stale(opened: Opened, pid: str) -> bool:
    return any(is_stale(Path(path), access, pid) for path, access in paths.needing_mounts(opened).items())


def watch() -> None:
    """Restarts an agent whose mounts are stale: it would miss a disk, or keep an unmounted one busy."""
    tried = None
    while opened := load("paths"):
        now = {path: view(Path(path), "/", True) for path in opened}
        pid = read(service.AGENT_PID).strip()
        if not pid or not Path("/proc", pid).exists() or not is_any_stale(opened, pid):
            tried = None
        elif now != tried:  # Once for each state, in case a restart does not help.
            with service.locked("paths.lock"):
                if unit_property(UNIT, "MainPID") == pid and is_any_stale(load("paths"), pid):
                    tried = now
                    restart()
        time.sleep(WATCH_SECONDS)


def restart() -> None:
    try:
        require_configuration()
        with stopped():
            service.audit("restart", reason="an open path has changed")
    except Refused as refusal:
        service.audit("failed", reason=str(refusal))


def suspend() -> None:
    """At the package's removal. An older agent would take hidden homes for empty, and a purge frees the
    user's number for somebody else. The list stays for the next installation."""
    DROP_IN.unlink(missing_ok=True)
    withdraw_files(load("paths"))


def resume() -> None:
    if not DROP_IN.exists():
        apply()
        grant_files(load("paths"))
