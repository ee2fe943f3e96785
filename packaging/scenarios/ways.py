"""Finds the ways into a box: all its addresses, names and listening ports, and those of its containers."""
from __future__ import annotations

import json
import socket
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import NamedTuple

from lab import Host
from lab.browser import Device
from lab.engine import docker

BOX = "box"
THREADS = 48
TLS_ALERT = b"\x15\x03"


class Way(NamedTuple):
    owner: str  # BOX, or a container's name.
    host: str
    port: int

    def url(self, scheme: str) -> str:
        return f"{scheme}://{in_url(self.host)}:{self.port}/"


def in_url(host: str) -> str:
    return f"[{host}]" if ":" in host else host


def _listening(box: Host, pid: int) -> tuple[list[str], set[int]]:
    """Returns the addresses and TCP ports in the network of one of the box's processes."""
    links = json.loads(box.sh(f"nsenter -t {pid} -n ip -json address"))
    sockets = box.sh(f"nsenter -t {pid} -n ss -Hltn").splitlines()
    addresses = [it["local"] for link in links for it in link["addr_info"] if it["scope"] == "global"]
    return addresses, {int(line.split()[3].rpartition(":")[2]) for line in sockets}


def find(box: Host, names: list[str]) -> list[Way]:
    addresses, ports = _listening(box, 1)
    ways = []
    for container in json.loads(docker(box, "/containers/json")):
        # Docker may publish a port by a firewall rule alone.
        ports |= {it["PublicPort"] for it in container["Ports"] if "PublicPort" in it}
        pid = json.loads(docker(box, f"/containers/{container['Id']}/json"))["State"]["Pid"]
        own, own_ports = _listening(box, pid)
        ways += [Way(container["Names"][0].strip("/"), host, port) for host in own for port in own_ports]
    # Docker's rules for a port on loopback also apply to packets from the LAN.
    return ways + [Way(BOX, host, port) for host in [*addresses, "127.0.0.1", *names] for port in ports]


def _scheme(device: Device, way: Way) -> str:
    """Is empty if the port is closed or does not speak HTTP, as those of DNS and gossip."""
    try:
        tcp = device.connect(way.host, way.port, 2)  # The kernel accepts, however busy the program is.
    except OSError:
        return ""
    with tcp, suppress(ConnectionError):
        tcp.sendall(b"GET / HTTP/1.1\r\n\r\n")
        with suppress(OSError):  # It may have hung up already.
            tcp.shutdown(socket.SHUT_WR)  # So that no program waits for more.
        answer = tcp.recv(1000)
        if answer.startswith(TLS_ALERT) or b"to an HTTPS server" in answer:
            return "https"
        return "http" if answer.startswith(b"HTTP/") else ""
    return ""


def open_urls(device: Device, ways: list[Way]) -> dict[str, Way]:
    """Returns those at which a web server answers this device."""
    with ThreadPoolExecutor(THREADS) as pool:
        schemes = pool.map(lambda it: _scheme(device, it), ways)
        return {way.url(scheme): way for way, scheme in zip(ways, schemes) if scheme}
