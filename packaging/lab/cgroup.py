"""A control group in each hierarchy, below which a box's systemd and Docker make theirs."""
from __future__ import annotations

import os
from pathlib import Path

from .commands import within

ROOT = Path("/sys/fs/cgroup")


class ControlGroup:
    def __init__(self, name: str, pid: int) -> None:
        self.folders: list[Path] = []
        for line in Path("/proc/self/cgroup").read_text().splitlines():
            _, controllers, own = line.split(":", 2)
            if controllers:
                parent = ROOT / controllers.removeprefix("name=") / own.lstrip("/")
            else:  # In version 2, a group that has processes cannot pass controllers on.
                parent = ROOT / "unified" if (ROOT / "unified").exists() else ROOT
            if not (parent / "cgroup.procs").exists():
                continue
            folder = parent / name
            folder.mkdir()
            self.folders.append(folder)
            for file in ("cpuset.cpus", "cpuset.mems") if controllers == "cpuset" else ():
                (folder / file).write_text((parent / file).read_text())
            (folder / "cgroup.procs").write_text(str(pid))

    def thaw(self) -> None:
        """In version 1, not even SIGKILL ends a paused container."""
        for folder in self.folders:
            for below, _, files in os.walk(folder):
                if "freezer.state" in files:
                    Path(below, "freezer.state").write_text("THAWED")

    def core_seconds(self) -> float:
        """Includes containers, which wait4 misses."""
        for folder in self.folders:
            if (folder / "cpuacct.usage").exists():
                return int((folder / "cpuacct.usage").read_text()) / 1e9
        return int((self.folders[-1] / "cpu.stat").read_text().split()[1]) / 1e6

    def remove(self) -> None:
        def is_removed() -> bool:
            try:
                for folder in self.folders:
                    for below, _, _ in os.walk(folder, topdown=False):
                        os.rmdir(below)
            except OSError:  # Its last processes are still ending.
                return False
            return True

        within(30, is_removed)
