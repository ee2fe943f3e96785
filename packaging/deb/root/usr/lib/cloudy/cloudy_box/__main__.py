"""The commands that systemd and root run. The agent reaches only `serve` and `firewall-serve`."""
import json
import socket
import sys
from collections.abc import Callable
from pathlib import Path

from . import address, disks, docker_daemon, packages, private_firewall, sandbox, service
from .system import Refused, load, run

CONSOLE = Path("/etc/issue.d/cloudy.issue")
FIRST_DAY = ("base", "disks", "updates", "docker", "web", "bind", "copies", "watch")


def enable() -> None:
    CONSOLE.parent.mkdir(exist_ok=True)
    CONSOLE.unlink(missing_ok=True)
    CONSOLE.symlink_to("/run/cloudy-console.issue")
    run("systemctl", "enable", "--now", "cloudy-box.socket")


def disable() -> None:
    revert()
    run("systemctl", "disable", "--now", "cloudy-box.socket")
    CONSOLE.unlink(missing_ok=True)


def complete() -> None:
    with service.locked():
        owner_chose_updates = all(package.is_present() for package in packages.declared("updates"))
        packages.install(*(name for name in FIRST_DAY if (packages.DECLARED / name).exists()))
        packages.grant_docker()
        if not owner_chose_updates:
            packages.automatic_updates(True)
    enable()


def check() -> None:
    packages.check_interrupted()
    packages.check_docker()
    disks.check_health(asked=False)
    if docker_daemon.needs_repair():
        with service.locked():
            docker_daemon.restart()
            service.audit("done", action="repair-docker")


def revert() -> None:
    trial = load("address")
    if trial.get("mode") == "trial":
        with service.locked():
            if load("address") == trial:
                address.undo()
                service.audit("reverted", address=trial["address"])


COMMANDS: dict[str, Callable[[], object]] = {
    "enable": enable, "disable": disable, "complete": complete, "revert": revert,
    "check": check, "firewall": private_firewall.restore,
    "serve": lambda: service.serve(socket.socket(fileno=0)),
    "firewall-serve": lambda: service.serve(socket.socket(fileno=0), only="private-networks"),
    "paths": sandbox.listing, "paths-apply": sandbox.apply, "paths-watch": sandbox.watch,
    "paths-suspend": sandbox.suspend, "paths-resume": sandbox.resume}
WITH_PATH: dict[str, Callable[[str], object]] = {
    "paths-write": lambda path: sandbox.open_path(path, "write"),
    "paths-read": lambda path: sandbox.open_path(path, "read"), "paths-close": sandbox.close_path}

try:
    if len(sys.argv) == 2 and sys.argv[1] in COMMANDS:
        result = COMMANDS[sys.argv[1]]()
    elif len(sys.argv) == 3 and sys.argv[1] in WITH_PATH:
        result = WITH_PATH[sys.argv[1]](sys.argv[2])
    else:
        sys.exit("Say one of: " + ", ".join([*COMMANDS, *(f"{name} PATH" for name in WITH_PATH)]))
except (Refused, OSError) as refusal:
    sys.exit(f"cloudy: {refusal}")
if result is not None:
    print(json.dumps(result))
