"""A box of the village: a host of the lab with a disk and a clock.

It runs a built tree without systemd, so that each box can have any release, and boots in a moment.
"""
from __future__ import annotations

import json
import shutil
import subprocess
from pathlib import Path
from typing import Any

from lab import Failure, Host, Lab, disk, link, rest, router
from lab.clock import Clock
from lab.commands import run, within
from lab.engine import DAEMON

HERE = Path(__file__).resolve().parent
SIZE, BEHIND_ROUTER = "4g", "192.168.1.50"


class Bridge:
    """What the boxes' links are plugged into, with a place from which people look."""

    def __init__(self, folder: Path, network: str) -> None:
        folder.mkdir()
        self.lab, self.network = Lab(folder), network
        self.switch = self.lab.host("switch")
        link.make_switch(self.switch, f"{network}.254")

    def ask(self, *command: str, seconds: float = 20) -> subprocess.CompletedProcess[str]:
        """Runs a command where people are: on the community's network, on no box."""
        words = self.switch.in_network("timeout", str(seconds), *command)
        return subprocess.run(words, capture_output=True, text=True, errors="replace")


class Box:
    """One of them."""

    def __init__(
        self, bridge: Bridge, folder: Path, name: str, number: int, tree: Path, debian: Path, newest: Path
    ) -> None:
        """A box has a Debian and a Cloudy, and may get the newest one later."""
        self.bridge, self.folder, self.name, self.number = bridge, folder / name, name, number
        self.tree, self.debian, self.newest = tree, debian, newest
        self.ip = f"{bridge.network}.{number}"
        self.network = bridge.lab.host(name)  # It outlasts power cuts, and so do the faults of its link.
        self.edge = self.network  # What is plugged into the village: the box, or its router.
        self.host = bridge.lab.add(Host(name, folder))
        self.programs: dict[str, list[str]] = {}
        self.disks: dict[str, Path] = {}  # Those beside its own, by where they are mounted.
        self.image = disk.create(folder / f"{name}.img", SIZE)
        self.clock = Clock(self.folder / "clock")
        link.plug(self.network, bridge.switch, self.ip)
        self.network.sh("ip route add default dev eth0")

    @property
    def is_on(self) -> bool:
        return self.host.is_on

    @property
    def disk(self) -> Path:
        """Where this machine sees the disk of a box that is on."""
        return self.path("/mnt")

    def path(self, place: str) -> Path:
        assert self.is_on
        return self.host.path(place)

    def mount(self, place: str) -> None:
        run(*self.inside("mount", "--mkdir", "-o", "loop", str(self.disks[place]), place))

    # Power.

    def turn_on(self) -> None:
        """Boots: with the disk as it is, and the programs that are meant to run."""
        self.host.unshare("python3", HERE / "init.py", self.image, self.folder, self.name, self.debian,
                          *{self.tree, self.newest}, network=self.network)
        for place in self.disks:
            self.mount(place)
        for name in self.programs:
            self.start(name)

    def cut_power(self) -> None:
        """Ends all at once. What was written and not synced is gone."""
        for mounted in (self.disk, *map(self.path, self.disks)):
            disk.lose_unsynced(mounted)
        self.host.cut_power()

    def turn_off(self) -> None:
        """Shuts down in order."""
        for name in reversed(list(self.programs)):
            self.stop(name)
        run("sync", "-f", str(self.disk))
        self.host.cut_power()

    # Programs.

    def inside(self, *command: str) -> list[str]:
        environment = [
            f"PATH={self.tree}/bin:/usr/sbin:/usr/bin:/sbin:/bin",
            "HOME=/root",
            "CLOUDY_API=unix:/run/cloudy.sock",
            "DOCKER_HOST=unix:///run/docker.sock",
        ]
        return self.host.in_network("-m", "-u", "-p", "env", *environment, *command)

    def ask(self, *command: str, seconds: float = 120) -> subprocess.CompletedProcess[str]:
        """Runs a command on the box, as its owner would."""
        words = ["timeout", "-k", "5", str(seconds), *self.inside(*command)]
        return subprocess.run(
            words, capture_output=True, text=True, errors="replace", stdin=subprocess.DEVNULL
        )

    def cloudy(self, *words: str, seconds: float = 120) -> subprocess.CompletedProcess[str]:
        return self.ask("cloudy", *words, seconds=seconds)

    def told(self, *words: str, seconds: float = 120) -> str:
        """Returns what a command answers that must work."""
        done = self.cloudy(*words, seconds=seconds)
        if done.returncode:
            raise Failure(f"{self.name}: cloudy {' '.join(words)}: {(done.stderr or done.stdout).strip()}")
        return done.stdout

    def api(self, path: str) -> Any:
        """Returns what the agent answers; nothing if it does not."""
        try:
            return json.loads(rest.request(self.host.path("/run/cloudy.sock"), path, seconds=60))
        except Failure:
            return {}

    def run(self, name: str, *command: str) -> None:
        """Has a program run now and after each boot."""
        self.programs[name] = list(command)
        self.start(name)

    def run_docker(self) -> None:
        script = shutil.copy(DAEMON, self.folder)  # The box does not see the sources.
        self.run("engine", script, "run", "/run/docker.sock", "/mnt/engine", "moby")
        if self.ask(script, "wait", "/run/docker.sock", seconds=600).returncode:
            raise Failure(f"the engine of {self.name} does not start: {self.log('engine')[-500:]}")

    def start(self, name: str) -> None:
        log = open(self.folder / f"{name}.log", "ab")
        inside = self.inside("sh", "-c", f'echo $$ >/run/{name}.pid; exec "$@"', "sh", *self.programs[name])
        subprocess.Popen(["setsid", *inside], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        log.close()

    def process(self, name: str) -> str:
        """Returns the number that a program has on the box; none if it does not run."""
        number = self.ask("cat", f"/run/{name}.pid").stdout.strip()
        return number if number and self.ask("kill", "-0", number).returncode == 0 else ""

    def stop(self, name: str, how: str = "TERM") -> None:
        number = self.process(name)
        if number:
            self.ask("kill", f"-{how}", number)
            if not within(90, lambda: not self.process(name)):
                raise Failure(f"{name} of {self.name} does not end")

    def log(self, name: str) -> str:
        return (self.folder / f"{name}.log").read_text(errors="replace")

    # Link.

    def get_router(self) -> None:
        """Moves behind a home router that has its address, forwards all ports and has no hairpin."""
        self.network.sh("ip link del eth0")
        self.edge = self.bridge.lab.host(f"{self.name}-router")
        router.make_router(self.edge, self.bridge.switch, self.ip, random_ports=False)
        router.live_behind(self.network, self.edge, BEHIND_ROUTER)
        self.edge.sh(f"iptables -t nat -A PREROUTING -i eth0 -j DNAT --to {BEHIND_ROUTER}")
        # Otherwise its old address goes on working for those who have it in their ARP cache.
        self.edge.sh("iptables -t mangle -A PREROUTING -i eth0 -m addrtype --dst-type UNICAST -j DROP")

    def move(self, ip: str) -> None:
        """Gets another address, as by a router that was changed."""
        self.edge.sh(f"ip address del {self.ip}/24 dev eth0")
        self.ip = ip
        link.add_address(self.edge, ip, "eth0")
        self.edge.sh("ip route replace default dev eth0")

    def plug(self, is_in: bool) -> None:
        self.bridge.switch.sh(f"ip link set dev {self.edge.name} {'up' if is_in else 'down'}")

    def close(self) -> None:
        self.host.cut_power()
        self.image.unlink(missing_ok=True)
