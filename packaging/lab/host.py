"""Hosts that run this machine's programs, each with its own network, processes and state."""
from __future__ import annotations

import ctypes
import json
import os
import shlex
import shutil
import signal
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, NamedTuple, TypeVar

from . import rest
from .commands import NETWORK, Failure, uninterrupted, until, within
from .disk import Drive

AGENT_SOCKET = "/run/cloudy/cloudy.sock"
PATH = "/run/cloudy-tree/bin:/usr/sbin:/usr/bin:/sbin:/bin"
# Each host has its own /etc, state and processes, which all end with its first one.
BOOT = """
hostname "$1"; cd "$2"; mkdir -p etc work lib home
[ -z "$3" ] || mount --bind "$3" /mnt
mount -t overlay overlay -o lowerdir=/etc,upperdir=etc,workdir=work /etc
mount --bind lib /var/lib; mount --bind home /root; mount -t tmpfs -o mode=755 tmpfs /run
[ -e booted ] || rm -rf /etc/resolv.conf /etc/hosts /etc/cloudy
echo 'nameserver 127.0.0.1' >/etc/resolv.conf
echo "127.0.0.1 localhost $1" >/etc/hosts; echo "$1" >/etc/hostname
id cloudy >/dev/null 2>&1 || useradd -r -l -U -G docker -s /usr/sbin/nologin -d /var/lib/cloudy cloudy
install -d -m 2750 -g cloudy /etc/cloudy
install -d -m 750 -o cloudy -g cloudy /etc/cloudy/conf.d /var/lib/cloudy /run/cloudy
if [ -n "$3" ]; then
  # A class archive fits only where it was made, so the tree is there too, for every user.
  above=$(dirname "$4")
  while [ "$above" != / ]; do
    closed=$(find "$above" -maxdepth 0 ! -perm -o=x 2>/dev/null || true)
    [ -z "$closed" ] || mount -t tmpfs -o mode=755 tmpfs "$above"
    above=$(dirname "$above")
  done
  mkdir -p "$4"; mount --bind /mnt "$4"; ln -s "$4" /run/cloudy-tree
fi
touch booted up
while :; do sleep 3600 & wait; done
"""
AS_CLOUDY = (
    "env HOME=/var/lib/cloudy setpriv --reuid cloudy --regid cloudy --init-groups --no-new-privs"
    " --inh-caps=-all,+net_bind_service --ambient-caps=-all,+net_bind_service"
)


def enter(namespace: int) -> None:
    if ctypes.CDLL(None, use_errno=True).setns(namespace, 0):
        raise OSError(ctypes.get_errno(), "setns")


class Tree(NamedTuple):
    """A build of Cloudy, for hosts that run it without the package. A new build leaves the copy alone."""

    copy: Path
    origin: Path


class Host:
    """A box, a router, a switch or a laptop."""

    def __init__(self, name: str, folder: Path, tree: Tree | None = None) -> None:
        self.name, self.folder, self.ip = name, folder / name, ""
        self.router: Host | None = None
        self.tree = tree
        self.first: subprocess.Popen[bytes] | None = None
        self.folder.mkdir()

    @property
    def is_on(self) -> bool:
        return self.first is not None and self.first.poll() is None

    def power_on(self) -> None:
        """Starts it with the files that it had, and without a network."""
        self.unshare("bash", "-ec", BOOT, "boot", self.name, self.folder, *(self.tree or ()))

    def unshare(self, *init: str | Path, network: Host | None = None) -> None:
        """Starts the first process, and waits for its file "up". It ends with the calling thread."""
        (self.folder / "up").unlink(missing_ok=True)
        spaces = "--mount --uts --ipc --pid --fork --mount-proc --kill-child".split()
        unshare = network.in_network("unshare") if network else [NETWORK, "private"]
        command = [*"setpriv --pdeathsig KILL".split(), *unshare, *spaces, *map(str, init)]
        with open(self.folder / "boot.log", "w") as log:
            self.first = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        if not within(120, lambda: (self.folder / "up").exists() or not self.is_on) or not self.is_on:
            raise Failure(f"{self.name} does not boot: {(self.folder / 'boot.log').read_text()}")
        self.pid = int(Path(f"/proc/{self.first.pid}/task/{self.first.pid}/children").read_text())

    def path(self, place: str) -> Path:
        """Where this machine sees a file of a host that is on."""
        return Path(f"/proc/{self.pid}/root{place}")

    def in_network(self, *command: str) -> list[str]:
        """Returns a command that has this host's network, and this machine's files."""
        return ["nsenter", "-t", str(self.pid), "-n", *command]

    @contextmanager
    def network_entered(self) -> Iterator[None]:
        """Sockets that this thread makes meanwhile belong to the host."""
        with open("/proc/thread-self/ns/net") as own, open(f"/proc/{self.pid}/ns/net") as other:
            enter(other.fileno())
            try:
                yield
            finally:
                enter(own.fileno())

    def sh(self, script: str, text: str = "") -> str:
        if not self.is_on:  # Its process id may be another's by now.
            raise Failure(f"{self.name} is off")
        inside = f"nsenter -t {self.pid} -m -n -u -i -p env -i PATH={PATH} HOME=/root timeout 600".split()
        done = subprocess.run(
            [*inside, "sh", "-ec", f"cd; {script}"], input=text, capture_output=True, text=True
        )
        if done.returncode:
            raise Failure(f"{self.name}: {script}: {(done.stdout + done.stderr).strip()[-800:]}")
        return done.stdout

    def start(self, name: str, command: str) -> None:
        self.sh(f"setsid {command} </dev/null >>{name}.log 2>&1 & echo $! >{name}.pid")

    def stop(self, name: str, how: str = "TERM") -> None:
        self.sh(f"kill -{how} $(cat {name}.pid); tail --pid=$(cat {name}.pid) -f /dev/null")

    def log(self, name: str) -> str:
        file = self.folder / f"home/{name}.log"
        return file.read_text(errors="replace") if file.exists() else ""

    def start_agent(self, pace: int = 1) -> None:
        options = shlex.quote(f"{os.environ.get('JAVA_OPTS', '')} -Dcloudy.pace={pace}")
        self.start("agent", f"env -C / JAVA_OPTS={options} {AS_CLOUDY} cloudy agent")
        until(f"the agent of {self.name} answers", lambda: self.api("/v1/members"))

    def api(self, path: str, body: object = None, method: str = "") -> Any:
        return json.loads(rest.request(self.path(AGENT_SOCKET), path, body, method) or "{}")

    def go_silent(self) -> None:
        """Looks like a power cut to other hosts, but no container dies with the PID namespace."""
        self.sh("ip link set eth0 down")
        for name in ("agent", "docker"):
            with suppress(Failure):  # It does not run.
                self.stop(name)
        self.cut_power()

    def cut_power(self) -> None:
        if self.first and self.is_on:
            with suppress(ProcessLookupError):  # Ctrl-C has reached it too.
                os.kill(self.pid, signal.SIGKILL)
            self.first.wait()


AnyHost = TypeVar("AnyHost", bound=Host)


class Lab:
    """All hosts of one run."""

    def __init__(self, folder: Path, tree: Path | None = None) -> None:
        self.folder = folder.resolve()  # A box would follow an absolute link inside its own root.
        self.tree = tree
        self.copies: dict[Path, Tree] = {}
        self.hosts: list[Host] = []
        self.drives: list[Drive] = []

    def host(self, name: str, tree: Path | None = None) -> Host:
        built = tree or self.tree
        if built and built not in self.copies:
            self.copies[built] = Tree(self.folder / f"tree-{len(self.copies)}", built.resolve())
            shutil.copytree(built, self.copies[built].copy)
        host = self.add(Host(name, self.folder, self.copies[built] if built else None))
        host.power_on()
        return host

    def add(self, host: AnyHost) -> AnyHost:
        self.hosts.append(host)
        return host

    def drive(self) -> Drive:
        self.drives.append(Drive())
        return self.drives[-1]

    @uninterrupted()
    def close(self) -> None:
        for host in self.hosts:
            host.cut_power()
        while self.drives:
            self.drives.pop().remove()
