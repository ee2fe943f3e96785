"""Switches, and the links that hosts are plugged into them with."""
from __future__ import annotations

from .commands import run
from .host import Host


def make_switch(host: Host, address: str) -> None:
    # A bridge would take the lowest address of its ports, and so change it when hosts come and go.
    host.sh("ip link add br0 address 02:00:00:00:00:01 type bridge mcast_snooping 0; ip link set br0 up")
    add_address(host, address, "br0")


def add_address(host: Host, address: str, interface: str) -> None:
    host.ip = address
    host.sh(f"ip address add {address}{'/64 nodad' if ':' in address else '/24'} dev {interface}")


def plug(host: Host, switch: Host, address: str) -> None:
    # The kernel takes its time to remove the link that the host had before a power cut.
    switch.sh(f"ip link del dev {host.name} || true")
    run(*f"ip link add eth0 netns {host.pid} type veth peer name {host.name} netns {switch.pid}".split())
    switch.sh(f"ip link set dev {host.name} master br0 up")
    add_address(host, address, "eth0")
    host.sh("echo 1 >/proc/sys/net/ipv4/conf/eth0/arp_notify; ip link set eth0 up")


def limit(host: Host, switch: Host, mbit: int) -> None:
    """Limits the rate in both directions."""
    shape = f"root tbf rate {mbit}mbit burst 256kb latency 50ms"
    host.sh(f"tc qdisc add dev eth0 {shape}")
    switch.sh(f"tc qdisc add dev {host.name} {shape}")


def lose_packets(host: Host, share: float) -> None:
    """Drops that share of what arrives. Not every kernel has netem."""
    match = f"-m statistic --mode random --probability {share}"
    host.sh(f"iptables -t mangle -A PREROUTING -i eth0 {match} -j DROP")
