"""The first process of a box: mounts its disk and its Debian, then looks after orphans.

init.py IMAGE FOLDER NAME DEBIAN LENT...: what is written goes to the disk in IMAGE, on top of DEBIAN, a root;
the folders LENT are this machine's.
"""
from __future__ import annotations

import os
import signal
import subprocess
import sys
from pathlib import Path


def mount(*words: str) -> None:
    subprocess.run(["mount", *words], check=True)


def main() -> None:
    image, folder, name, debian, *lent = sys.argv[1:]
    disk, root = f"{folder}/disk", f"{folder}/root"
    for place in (disk, root):
        os.makedirs(place, exist_ok=True)
    mount("--make-rprivate", "/")
    subprocess.run(["e2fsck", "-p", image], check=False)
    mount("-o", "loop,errors=remount-ro", image, disk)
    for place in (f"{disk}/own", f"{disk}/work"):
        os.makedirs(place, exist_ok=True)
    layers = f"lowerdir={debian},upperdir={disk}/own,workdir={disk}/work"
    mount("-t", "overlay", "overlay", "-o", layers, root)
    mount("--bind", disk, f"{root}/mnt")
    for place in ("/dev", "/sys"):
        mount("--rbind", place, root + place)
    mount("-t", "proc", "proc", f"{root}/proc")
    for place in ("/run", "/dev/shm"):
        mount("-t", "tmpfs", "tmpfs", root + place)
    for place in [str(Path(folder).parent), *lent]:
        os.makedirs(root + place, exist_ok=True)
        mount("--bind", place, root + place)
    os.makedirs(f"{root}/run/lock")
    os.makedirs(f"{root}/run/machine")
    subprocess.run(["pivot_root", root, f"{root}/run/machine"], check=True)
    os.chdir("/")
    subprocess.run(["umount", "-l", "/run/machine"], check=True)
    # All programs of the box go by its clock.
    os.symlink(f"{folder}/clock", "/run/clock")
    Path("/etc/ld.so.preload").write_text(f"{Path(folder).parent}/clock.so\n")
    Path("/etc/resolv.conf").unlink(missing_ok=True)
    Path("/etc/resolv.conf").write_text("nameserver 127.0.0.1\n")
    subprocess.run(["hostname", name], check=True)
    # Debian's kernel writes what is older than half a minute; this machine's may wait for longer.
    subprocess.Popen(["sh", "-c", "while sleep 30; do sync -f /mnt; done"])
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    Path(folder, "up").touch()
    while True:
        try:
            os.wait()
        except ChildProcessError:
            signal.sigtimedwait([signal.SIGCHLD], 1)


main()
