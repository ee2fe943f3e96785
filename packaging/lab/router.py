"""Home routers. Every home has the same LAN."""
from __future__ import annotations

from .host import Host
from .link import make_switch, plug

GATEWAY = "192.168.1.1"


def make_router(host: Host, switch: Host, address: str, random_ports: bool = True) -> None:
    """As guifi.net configures a home's antenna, without hairpin. Random ports defeat hole punching."""
    make_switch(host, GATEWAY)
    plug(host, switch, address)
    host.sh("echo 1 >/proc/sys/net/ipv4/ip_forward")
    host.sh("iptables -t nat -A POSTROUTING -o eth0 -j MASQUERADE" + (" --random" if random_ports else ""))


def live_behind(host: Host, router: Host, address: str) -> None:
    host.router = router
    plug(host, router, address)
    host.sh(f"ip route add default via {GATEWAY}")


def forward(router: Host, port: str, to: str) -> None:
    """Forwards a port such as 53/udp, or a range such as 8000:8099/tcp."""
    number, protocol = port.split("/")
    router.sh(f"iptables -t nat -A PREROUTING -i eth0 -p {protocol} --dport {number} -j DNAT --to {to}")
