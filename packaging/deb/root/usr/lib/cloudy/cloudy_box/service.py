"""Answers one request: a line of JSON in, a line of JSON out. systemd starts a process per connection."""
import contextlib
import fcntl
import json
import re
import socket
import struct
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from . import address, clock, disks, docker_daemon, packages, private_firewall, restore, tenants
from .system import STATE, Deferred, Json, Refused, load, read, run, save, unit_property

AGENT_PID = Path("/run/cloudy-agent.pid")
START_SECONDS = 60
MAX_REQUEST = 8192
NAME = r"[a-z][a-z0-9-]{0,31}"
NUMBER = r"[0-9]{1,8}"
BRIDGE = r"([0-9a-f]{12}|docker0)"
ZONE = r"[A-Z][A-Za-z0-9_+-]{0,31}(/[A-Za-z0-9_+-]{1,32}){0,2}"
# `cloudy restore` would also take a folder or an rclone remote.
HOST_AND_PORT = r"(?!rclone:)([A-Za-z0-9.-]{1,253}|\[[0-9a-fA-F:]{2,45}\]):[0-9]{1,5}"

# An argument is a text that matches its pattern, or a bool.
Actions = dict[str, tuple[Callable[..., Deferred | None], dict[str, str | type[bool]]]]
# These have a lock of their own: an app's start must not wait for an installation.
APP_ACTIONS: Actions = {
    "private-networks": (private_firewall.protect, {"networks": f"none|{BRIDGE}(,{BRIDGE})*"}),
    "tenant-check": (tenants.check, {}),
    "tenant-mount": (tenants.mount, {"tenant": NUMBER, "mebibytes": NUMBER}),
    "tenant-grow": (tenants.grow, {"tenant": NUMBER, "mebibytes": NUMBER}),
    "tenant-confine": (tenants.confine, {"tenant": NUMBER, "container": r"[0-9a-f]{64}"}),
    "tenant-remove": (tenants.remove, {"tenant": NUMBER}),
}
# All that root does on request.
ACTIONS: Actions = {
    "install": (packages.install, {"module": NAME}),
    "grant-docker": (packages.grant_docker, {}),
    "restart-docker": (docker_daemon.restart, {}),
    "update": (packages.security_updates, {}),
    "auto-update": (packages.automatic_updates, {"enabled": bool}),
    "upgrade": (packages.upgrade_cloudy, {}),
    "reboot": (lambda: lambda: run("systemctl", "reboot"), {}),
    "poweroff": (lambda: lambda: run("systemctl", "poweroff"), {}),
    "time-zone": (clock.set_zone, {"zone": ZONE}),
    "check-disks": (disks.check_now, {}),
    "eject": (disks.eject, {"disk": NAME, "identity": r"[0-9a-f]{8}"}),
    "erase": (disks.erase, {"disk": NAME, "identity": r"[0-9a-f]{8}"}),
    "fix-address": (address.fix, {"address": r"[0-9.]{7,15}"}),
    "confirm-address": (address.confirm, {}),
    "auto-address": (address.automatic, {}),
    "restore": (restore.from_neighbour, {"neighbour": r"[A-Za-z0-9][A-Za-z0-9_.-]{0,62}",
                                         "at": HOST_AND_PORT,
                                         "key": r"[A-Za-z0-9 -]{24,80}"}),
    **APP_ACTIONS,
}
# The agent repeats these, so only their failures go to the journal.
ROUTINE = ("private-networks", "tenant-check", "tenant-mount")


def audit(outcome: str, **facts: object) -> None:
    """Writes to the journal, which the agent's user cannot change."""
    print(outcome, json.dumps(facts), file=sys.stderr, flush=True)


def is_agent(pid: int) -> bool:
    """Modules' programs have the agent's user and control group, so only the process tells them apart.

    They could tell systemd that they are the main process. Root noted the real one at its start.
    """
    if pid <= 0 or str(pid) != unit_property("cloudy.service", "MainPID"):
        return False
    # The note is made once the agent is ready, and its first requests come sooner.
    for _ in range(START_SECONDS):
        if unit_property("cloudy.service", "ActiveState") != "activating":
            break
        time.sleep(1)
    return str(pid) == read(AGENT_PID).strip()


def parse(line: bytes) -> tuple[str, list[object]]:
    """Returns the action and its arguments. `by` names the admin, for the journal."""
    try:
        request = json.loads(line)
    except (ValueError, RecursionError) as error:
        raise Refused("bad-request", "JSON") from error
    if request == {"action": "status"}:
        return "status", []
    if not isinstance(request, dict) or str(request.get("action")) not in ACTIONS:
        raise Refused("bad-request", "action")
    types = ACTIONS[request["action"]][1]
    for name in sorted({*request, *types} - {"action", "by"}):
        value, kind = request.get(name), types.get(name)
        is_text = isinstance(kind, str) and isinstance(value, str) and re.fullmatch(kind, value)
        if not is_text and type(value) is not kind:
            raise Refused("bad-request", name)
    return request["action"], [request[name] for name in types]


@contextlib.contextmanager
def locked(name: str = "lock") -> Iterator[None]:
    """One action at a time: a reboot waits for an installation."""
    STATE.mkdir(exist_ok=True)
    (STATE / name).touch(mode=0o600)
    with (STATE / name).open() as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def answer(connection: socket.socket, value: Json) -> None:
    with contextlib.suppress(OSError):  # An action is finished also if its caller has left.
        connection.sendall(json.dumps(value).encode() + b"\n")
        connection.shutdown(socket.SHUT_WR)


def perform(connection: socket.socket, action: str, arguments: list[object]) -> None:
    deferred = ACTIONS[action][0](*arguments)
    if load("failure") and not packages.is_reported_interrupted():
        save("failure", {})
    answer(connection, {})
    if deferred:
        time.sleep(3)  # For the answer to reach the browser.
        try:
            deferred()
        except (Refused, OSError) as error:  # Nobody listens any more: the agent makes an issue of this.
            save("failure", {"detail": getattr(error, "detail", str(error))})
            raise


def serve(connection: socket.socket, only: str = "") -> None:
    """`only` is the one action of a socket that is open without box care."""
    pid, uid, _ = struct.unpack("iII", connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))
    facts: Json = {"pid": pid, "uid": uid}
    try:
        connection.settimeout(10)
        with connection.makefile("rb") as reader:
            line = reader.readline(MAX_REQUEST)
        facts["request"] = re.sub(r'("key"\s*:\s*")[^"]*', r"\1…", line.decode(errors="replace").strip())
        if uid != 0 and not is_agent(pid):
            raise Refused("caller")
        action, arguments = parse(line)
        if only and action != only:
            raise Refused("bad-request", "action")
        if action == "status":
            answer(connection, {"updates": packages.status(), "disks": disks.status(),
                                "network": address.status()})
            return
        if action not in ROUTINE:
            audit("asked", **facts)
        if action in APP_ACTIONS:
            with locked("tenants.lock"):
                ACTIONS[action][0](*arguments)
            answer(connection, {})
        else:
            with locked():
                perform(connection, action, arguments)
        if action not in ROUTINE:
            audit("done", **facts)
    except (Refused, OSError, ValueError) as error:
        refusal = error if isinstance(error, Refused) else Refused("failed", str(error))
        audit("failed" if refusal.code == "failed" else "refused", reason=str(refusal), **facts)
        answer(connection, {"error": refusal.code, "detail": refusal.detail})
