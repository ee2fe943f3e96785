"""Asks a test box for each root action in the wrong ways. Run by test_box_care; fails if one is let in."""
import json
import os
import pwd
import socket
import struct
import subprocess
import sys

LOCAL = ["--unix-socket", "/run/cloudy/cloudy.sock"]
Fields = dict[str, object]
RESTORE: Fields = {"action": "restore", "neighbour": "cellar", "at": "127.0.0.1:7047", "key": "abcde-" * 6}


def actions(disk: str, identity: str, address: str) -> list[tuple[str, str, Fields]]:
    """Each action, with its path in the API and good arguments."""
    return [("install", "packages/relay", {"module": "relay"}), ("grant-docker", "docker", {}),
            ("restart-docker", "docker/restart", {}), ("update", "updates", {}), ("upgrade", "upgrade", {}),
            ("auto-update", "updates/automatic", {"enabled": False}), ("reboot", "reboot", {}),
            ("poweroff", "poweroff", {}), ("time-zone", "time-zone", {"zone": "Asia/Tokyo"}),
            ("eject", f"disks/{disk}/eject", {"disk": disk, "identity": identity}),
            ("erase", f"disks/{disk}/erase", {"disk": disk, "identity": identity}),
            ("check-disks", "disks/check", {}), ("fix-address", "address", {"address": address}),
            ("confirm-address", "address/confirm", {}), ("auto-address", "address/automatic", {})]


def expect(error: str, request: Fields, user: str = "root") -> None:
    os.setegid(pwd.getpwnam(user).pw_gid)
    os.seteuid(pwd.getpwnam(user).pw_uid)
    try:
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect("/run/cloudy-box.sock")
            connection.sendall(json.dumps(request).encode() + b"\n")
            got = json.loads(connection.recv(4096)).get("error")
    except PermissionError:
        got = "closed"
    os.seteuid(0)
    assert got == error, (user, request, got)


def callers(*given: str) -> None:
    expect("caller", RESTORE, "cloudy")
    for action, _, good in actions(*given):
        expect("caller", {"action": action, **good}, "cloudy")
        expect("closed", {"action": action, **good}, "nobody")


def arguments(*given: str) -> None:
    for action, _, good in actions(*given):
        expect("bad-request", {"action": action, **good, "command": "true"})
        for name in good:
            expect("bad-request", {"action": action, **good, name: "../packages/relay"})
    expect("set-up", RESTORE)
    expect("no-zone", {"action": "time-zone", "zone": "Europe/Atlantis"})
    expect("bad-request", {**RESTORE, "at": "/mnt"})
    expect("undeclared", {"action": "install", "module": "haproxy"})
    expect("bad-request", {"action": "complete"})


def post(url: str, body: Fields, options: list[str], user: str = "root") -> Fields:
    command = ["curl", "-sk", "--json", json.dumps(body), *options, url]
    return dict(json.loads(subprocess.check_output(command, user=user)))


def roles(*given: str) -> None:
    tokens = [post("http://localhost/v1/tokens", {"name": role, "role": role}, LOCAL)["token"]
              for role in ("operator", "viewer")]
    for _, path, good in actions(*given):
        body = {name: value for name, value in good.items() if name not in ("module", "disk")}
        url = f"https://localhost:7000/v1/box/{path}"
        answers = [post(f"http://localhost/v1/box/{path}", body, LOCAL, "cloudy"), post(url, body, []),
                   *(post(url, body, ["--oauth2-bearer", str(token)]) for token in tokens)]
        assert [answer.get("status") for answer in answers] == [403, 401, 403, 403], (path, answers)


def resolve(name: str, own: str, expected: str) -> None:
    wire = bytes([len(name)]) + name.encode() + b"\5local\0\0\1\0\1"
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as link:
        link.settimeout(2)
        link.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, socket.inet_aton(own))
        link.sendto(struct.pack(">6H", 7, 0, 1, 0, 0, 0) + wire, ("224.0.0.251", 5353))
        while wire + struct.pack(">IH", 10, 4) + socket.inet_aton(expected) not in link.recv(2000):
            pass


if __name__ == "__main__":
    globals()[sys.argv[1]](*sys.argv[2:])
