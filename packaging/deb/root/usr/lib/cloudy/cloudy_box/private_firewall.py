"""Keeps other machines from the containers of private stacks, except through their open ports.

Docker forwards to a container's own address also if its port is published only on loopback.
Each rule names one bridge that Docker made, because the box may be a router too.
"""
from pathlib import Path

from .system import load, save
from .tenant_firewall import install

CHAINS = {"FORWARD": "CLOUDY-PRIVATE"}


def apply(networks: list[str]) -> None:
    bridges = [it if it == "docker0" else f"br-{it}" for it in networks]
    entering = [f"-o {bridge} ! -i {bridge} -m conntrack" for bridge in bridges]
    direct = [f"{it} ! --ctstate DNAT,ESTABLISHED,RELATED -j DROP" for it in entering]
    # Docker also translates what a neighbour addresses to the box's loopback.
    loopback = [f"{it} --ctorigdst 127.0.0.0/8 -j DROP" for it in entering]
    install("iptables", {"FORWARD": direct + loopback}, CHAINS)
    if Path("/proc/net/if_inet6").exists():
        install("ip6tables", {"FORWARD": direct}, CHAINS)


def protect(networks: str) -> None:
    """Takes the short ids of all such networks, or docker0, with commas between them; or "none"."""
    wanted = {"networks": [] if networks == "none" else networks.split(",")}
    apply(wanted["networks"])
    if load("private-networks") != wanted:
        save("private-networks", wanted)


def restore() -> None:
    """At boot, Docker starts containers long before the agent asks."""
    apply(load("private-networks").get("networks", []))
