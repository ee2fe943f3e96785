"""A community on one kind of network: two homes, one or two reachable hubs, and a visitor."""
from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

from lab import Failure, Host, Lab, until
from lab.engine import REGISTRY, start_docker
from lab.link import make_switch, plug
from lab.router import forward, live_behind, make_router
from lab.webhook import receive_alerts

from ..home import confirm_root

# The homes that are behind a router, by network.
NETWORKS: dict[str, list[str]] = {
    "flat": [],
    "forwarded": ["attic", "cellar"],
    "closed": ["attic"],
    "both": ["attic", "cellar"],
    "ipv6": [],
    "dual": [],
}
OPTIONAL_PORTS = "5481,6180,7047"
MINIUPNPD = """
ext_ifname=eth0
listening_ip=br0
ipv6_disable=yes
enable_natpmp={natpmp}
enable_upnp={upnp}
secure_mode=yes
uuid=00000000-0000-0000-0000-000000000001
allow 1024-65535 192.168.1.0/24 1024-65535
deny 0-65535 0.0.0.0/0 0-65535
"""
CHAINS = """
iptables-legacy -t nat -N MINIUPNPD; iptables-legacy -t nat -A PREROUTING -i eth0 -j MINIUPNPD
iptables-legacy -t nat -N MINIUPNPD-POSTROUTING; iptables-legacy -N MINIUPNPD
"""


def agreed(box: Host, other: Host, kind: str, state: str) -> bool:
    wanted = (other.name, kind, state)
    found = box.api("/v1/agreements")["agreements"]
    return any((it["node"], it["kind"], it["state"]) == wanted for it in found)


def agree(box: Host, other: Host, kind: str, options: str = "") -> None:
    """One request and one yes."""
    ask = f"cloudy agreements ask {other.name} {kind} {options}"
    until(f"{box.name} asks {other.name} for {kind}", lambda: box.sh(ask))
    until(f"{other.name} hears of it", lambda: agreed(other, box, kind, "asked"))
    other.sh(f"cloudy agreements allow {box.name}")


def reached(box: Host, way: str) -> None:
    until(f"the way to {box.name} is {way}", lambda: box.api("/v1/network")["way"] == way)


class Street:
    """Sets its boxes up with `cloudy setup`, and runs their agents without root."""

    def __init__(self, lab: Lab, network: str, modules: bool, older: Path | None) -> None:
        self.lab, self.network, self.modules, self.older = lab, network, modules, older
        # Debian 12's miniupnpd refuses a private outer address; amateur radio meshes use these.
        self.prefix = {"ipv6": "200:42::", "forwarded": "44.128.0."}.get(network, "10.138.0.")
        self.visitor = lab.host("visitor")
        make_switch(self.visitor, f"{self.prefix}254")
        if network == "dual":
            self.visitor.sh("ip address add fd42::254/64 nodad dev br0")
        self.has_tunnels = network in ("closed", "both")
        self.hubs = [self.box("hub", 1), *([self.box("mill", 2)] if self.has_tunnels else [])]
        self.attic, self.cellar = self.homes = self.box("attic", 11), self.box("cellar", 12)

    def tree(self, name: str) -> Path | None:
        return self.older if name == "cellar" else None

    def box(self, name: str, number: int) -> Host:
        box = self.lab.host(name, self.tree(name))
        if name in NETWORKS[self.network]:
            box.router = self.lab.host(f"{name}-router")
            make_router(box.router, self.visitor, f"{self.prefix}{number}")
        self.connect(box, "192.168.1.50" if box.router else f"{self.prefix}{number}")
        if self.network == "dual":
            box.sh(f"ip address add fd42::{number}/64 nodad dev eth0")
        for program in ("iptables", "ip6tables"):
            box.sh(f"{program} -A INPUT -i eth0 -p tcp -m multiport --dports {OPTIONAL_PORTS} -j DROP")
        return box

    def connect(self, box: Host, address: str) -> None:
        if box.router:
            live_behind(box, box.router, address)
        else:
            plug(box, self.visitor, address)
        box.sh(f"echo {self.visitor.ip} registry.test alerts.test >>/etc/hosts")

    def power_on(self, box: Host) -> None:
        """Brings a home back after a power cut."""
        box.power_on()
        self.connect(box, box.ip)
        start_docker(box)
        box.start_agent()

    def services(self, box: Host) -> dict[str, dict[str, Any]]:
        bind = {"recursion": False}
        if not self.modules:
            return {}
        if box in self.hubs and self.has_tunnels:
            return {"bind": bind, "relay": {}, "web": {"enabled": box.name == "hub"}}
        if box in self.hubs and self.network in ("ipv6", "dual"):
            clock = {"internet": False, "battery": True}
            return {"bind": bind, "time": clock, "squid": {"who": {"login": "none"}}}
        if box in self.hubs:
            return {"bind": bind}
        return {
            "web": {},
            "standin": {},
            "images": {"registries": [f"http://{REGISTRY}"]},
            "syncthing": {"local_discovery": False},
            "bind": {**bind, "enabled": box is self.attic},
        }

    def set_networks(self, box: Host) -> None:
        network = self.prefix + ("/64" if ":" in self.prefix else "0/24")
        box.sh("cat >/etc/cloudy/conf.d/01.yaml", json.dumps({"node": {"networks": [network]}}))

    def set_up(self) -> None:
        hub = self.hubs[0]
        receive_alerts(self.visitor)
        for box in (*self.hubs, *self.homes):
            how = "--community street"
            if box is not hub:
                how = re.findall("--invitation .*", hub.sh("cloudy invite"))[0]
            if self.modules and box in self.homes:
                start_docker(box)
                how += " --engine /var/run/docker.sock"
            box.sh(f"cloudy setup --yes {how}")
            services = {name: {"enabled": True, **keys} for name, keys in self.services(box).items()}
            alerts = {"to": [f"http://alerts.test:8025/{box.name}"]}
            if self.network == "forwarded" or (self.network == "ipv6" and box is not hub):
                self.set_networks(box)
            box.sh("cat >/etc/cloudy/conf.d/00.yaml", json.dumps({"services": services, "alerts": alerts}))
            # The standby node counts minutes of silence.
            box.start_agent(10 if box is self.cellar else 1)
        for box in self.homes:
            if box.router:
                self.open_way(box, box.router)
            else:
                reached(box, "direct")

    def sign_homes(self) -> str:
        """Gives their reverse proxies HTTPS, and returns the root certificate."""
        self.attic.sh("echo bread and honey >words")
        shown = self.attic.sh("cloudy web root create root.p12 --password-file words")
        for box in (self.cellar, self.hubs[0]) if self.has_tunnels else (self.cellar,):
            confirm_root(box, shown)
        nodes = "attic cellar hub" if self.has_tunnels else "attic cellar"
        sign = f"cloudy web sign {nodes} --root root.p12 --password-file words"
        until(f"attic signs {nodes}", lambda: self.attic.sh(sign))
        return self.attic.sh("openssl pkcs12 -in root.p12 -passin file:words -nokeys")

    def open_way(self, box: Host, router: Host) -> None:
        """Does what the doctor advises."""
        reached(box, "unreachable")
        advice = "forward 7946/tcp, 7946/udp, 7945/tcp[^\"]* to 192.168.1.50"
        until("its doctor says what to forward", lambda: re.search(advice, json.dumps(box.api("/v1/doctor"))))
        if self.has_tunnels:
            agree(box, self.hubs[0], "tunnel")
            reached(box, "tunnel")
            return
        natpmp, upnp = ("yes", "no") if box is self.attic else ("no", "yes")
        router.sh(CHAINS + "cat >upnp.conf", MINIUPNPD.format(natpmp=natpmp, upnp=upnp))
        router.sh("miniupnpd -f /root/upnp.conf")
        for command, is_open in (("check", False), ("map", True), ("unmap", False), ("map", True)):
            box.sh(f"cloudy network {command}")
            reached(box, "forwarded" if is_open else "unreachable")
        for port in box.api("/v1/network")["ports"]:
            if (port["state"] == "closed") != (int(port["port"].split("/")[0]) < 1024):
                raise Failure(f"the router refuses exactly the ports below 1024, but {box.name} has {port}")

        status = box.sh("cloudy network")
        if "closed" in status and "The router does not forward" not in status:
            raise Failure(f"{box.name} does not say why: {status}")

        def is_doubted() -> bool:
            services = self.hubs[0].api("/v1/services")["services"]
            return any(it["node"] == box.name and "cannot reach this port" in str(it) for it in services)

        if self.modules and box is self.attic:
            until("others are not told that its closed services are ok", is_doubted)
        for port in ("53/tcp", "53/udp", "80/tcp", "443/tcp"):
            forward(router, port, box.ip)
        until("no port is closed", lambda: "closed" not in box.sh("cloudy network check"))
        until("and others hear so", lambda: not is_doubted())
