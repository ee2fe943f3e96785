"""Gives one user access to files by POSIX ACLs, so that their owners and groups stay.

Others may rename things meanwhile. All work is therefore by open handles, and no link is followed.
"""
import contextlib
import errno
import os
import re
import stat
import struct
from collections.abc import Callable, Iterator
from pathlib import Path

READ, WRITE, ENTER = 4, 2, 1
# The kernel's format, in linux/posix_acl_xattr.h: a version, then entries in the order of these tags.
ATTRIBUTE, HEAD, ENTRY = "system.posix_acl_access", struct.pack("<I", 2), struct.Struct("<HHI")
NO_ID = 0xffffffff
NAMED_USER, NAMED_GROUP = 2, 8
OWNER, GROUP, MASK, OTHERS = ((tag, NO_ID) for tag in (1, 4, 16, 32))
Acl = dict[tuple[int, int], int]
DEEPEST = 100
PROJECT_FILE = re.compile(r".*\.env|(docker-)?compose.*\.ya?ml")


@contextlib.contextmanager
def handle(name: str, folder: int | None = None) -> Iterator[int]:
    number = os.open(name, os.O_PATH | os.O_NOFOLLOW, dir_fd=folder)
    try:
        yield number
    finally:
        os.close(number)


@contextlib.contextmanager
def handles(path: Path, root: str = "/") -> Iterator[list[int]]:
    """Yields a handle for each part of an absolute path. Raises ELOOP at a link."""
    with contextlib.ExitStack() as stack:
        way = [stack.enter_context(handle(root))]
        for part in path.parts[1:]:
            way.append(stack.enter_context(handle(part, way[-1])))
            if stat.S_ISLNK(os.fstat(way[-1]).st_mode):
                raise OSError(errno.ELOOP, "a link", str(Path(*path.parts[:len(way)])))
        yield way


def _read(file: int) -> Acl:
    try:
        stored = os.getxattr(f"/proc/self/fd/{file}", ATTRIBUTE)
    except OSError as error:
        if error.errno not in (errno.ENODATA, errno.EOPNOTSUPP):
            raise
        mode = os.fstat(file).st_mode
        return {OWNER: mode >> 6 & 7, GROUP: mode >> 3 & 7, OTHERS: mode & 7}
    acl: Acl = {(tag, who): rights for tag, rights, who in ENTRY.iter_unpack(stored[len(HEAD):])}
    # With the mask applied, a wider one later gives nobody else more.
    mask = acl.pop(MASK, 7)
    return {key: rights if key in (OWNER, OTHERS) else rights & mask for key, rights in acl.items()}


def _write(file: int, acl: Acl) -> None:
    for key in [key for key in acl if key[0] in (NAMED_USER, NAMED_GROUP)]:
        acl[MASK] = acl.get(MASK, acl[GROUP]) | acl[key]
    entries = b"".join(ENTRY.pack(tag, rights, who) for (tag, who), rights in sorted(acl.items()))
    try:
        os.setxattr(f"/proc/self/fd/{file}", ATTRIBUTE, HEAD + entries)
    except OSError as error:  # The mount's options decide there, and the caller tries the result.
        if error.errno not in (errno.EOPNOTSUPP, errno.EROFS, errno.EPERM):
            raise


def _lacks(file: int, user: int, rights: int) -> bool:
    acl = _read(file)
    return os.fstat(file).st_uid != user and bool(rights & ~acl.get((NAMED_USER, user), acl[OTHERS]))


def _add(file: int, user: int, rights: int) -> None:
    if _lacks(file, user, rights):
        acl = _read(file)
        _write(file, acl | {(NAMED_USER, user): acl.get((NAMED_USER, user), acl[OTHERS]) | rights})


def _remove(file: int, user: int) -> bool:
    acl = _read(file)
    if acl.pop((NAMED_USER, user), None) is not None:
        _write(file, acl)
    return True


def _walk(folder: int, path: Path, visit: Callable[[int, Path], bool]) -> None:
    """Visits the files and folders of one file system, and enters those for which `visit` is true."""
    about = os.fstat(folder)
    if not stat.S_ISDIR(about.st_mode) or len(path.parts) > DEEPEST:
        return
    for name in os.listdir(f"/proc/self/fd/{folder}"):
        with contextlib.suppress(FileNotFoundError), handle(name, folder) as file:
            its = os.fstat(file)
            is_plain = stat.S_ISDIR(its.st_mode) or stat.S_ISREG(its.st_mode)
            if is_plain and its.st_dev == about.st_dev and visit(file, path / name):
                _walk(file, path / name, visit)


def grant(path: Path, user: int, writes: bool, passage: bool) -> list[Path]:
    """Returns what was left out: another owner's files and private ones, as a database's, whose programs
    refuse wider modes. Files need no right to write, because they are replaced by renaming.

    With `passage`, the user may also pass through the folders above.
    """
    left_out: list[Path] = []

    def rights(about: os.stat_result) -> int:
        return READ | ENTER | (WRITE if writes else 0) if stat.S_ISDIR(about.st_mode) else READ

    def visit(file: int, at: Path) -> bool:
        about = os.fstat(file)
        if not _lacks(file, user, rights(about)):
            return True
        is_private = not about.st_mode & 0o077 and not (at.parent == path and PROJECT_FILE.fullmatch(at.name))
        if is_private or about.st_uid != top.st_uid or has_other_names(about):
            left_out.append(at)
            return False
        _add(file, user, rights(about))
        return True

    with handles(path) as way:
        top = os.fstat(way[-1])
        for above in way[:-1] if passage else []:
            _add(above, user, ENTER)
        if not has_other_names(top):
            _add(way[-1], user, rights(top))
        _walk(way[-1], path, visit)
    return left_out


def has_other_names(about: os.stat_result) -> bool:
    """A hard link may be a file from elsewhere."""
    return stat.S_ISREG(about.st_mode) and about.st_nlink > 1


def withdraw(path: Path, user: int) -> None:
    with handles(path) as way:
        for above in way[:-1]:
            acl = _read(above)
            if acl.get((NAMED_USER, user)) == acl[OTHERS] | ENTER:
                _remove(above, user)
        _remove(way[-1], user)
        _walk(way[-1], path, lambda file, _: _remove(file, user))
