"""Lets tenants' bridges reach the Internet and the box's name servers, and nothing else.

The rules are in the table mangle: it comes before filter, where Docker puts its own rules first.
"""
import ipaddress
import json
import re
from pathlib import Path

from .system import read, run

BRIDGES = "clt-+"
CHAINS = {"INPUT": "CLOUDY-TENANT-IN", "FORWARD": "CLOUDY-TENANT-FWD"}
NOT_PUBLIC = ("0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12",
              "192.0.0.0/24", "192.168.0.0/16", "198.18.0.0/15", "224.0.0.0/3")
REPLY = "-m conntrack --ctstate ESTABLISHED,RELATED --ctdir REPLY -j RETURN"


def own_networks() -> set[str]:
    """A home LAN may have public addresses."""
    return {str(ipaddress.ip_interface(f"{at['local']}/{at['prefixlen']}").network)
            for link in json.loads(run("ip", "-4", "-json", "address")) for at in link.get("addr_info", [])}


def lookups() -> list[str]:
    """Docker asks the box's name servers from the container's own network."""
    text = read(Path("/etc/resolv.conf")) + "\n" + read(Path("/run/systemd/resolve/resolv.conf"))
    servers = re.findall(r"(?m)^nameserver\s+((?!127\.)\d+(?:\.\d+){3})\b", text)
    return [f"-i {BRIDGES} -d {server} -p {protocol} --dport 53 -j RETURN"
            for server in servers for protocol in ("udp", "tcp")]


def install(program: str, rules: dict[str, list[str]], chains: dict[str, str] = CHAINS) -> None:
    """One transaction, so that there is no moment without rules."""
    lines = ["*mangle", *(f":{chain} - [0:0]" for chain in chains.values())]
    present = run(program, "--wait", "-t", "mangle", "-S").splitlines()
    for hook, chain in chains.items():
        lines += [f"-A {chain} {rule}" for rule in rules[hook]]
        if f"-A {hook} -j {chain}" in present:
            lines.append(f"-D {hook} -j {chain}")
        lines.append(f"-I {hook} 1 -j {chain}")
    run(f"{program}-restore", "--wait", "--noflush", typed="\n".join([*lines, "COMMIT", ""]))


def apply() -> None:
    leaving, entering, dns = f"-i {BRIDGES}", f"-o {BRIDGES}", lookups()
    install("iptables", {
        "INPUT": [REPLY, *dns, f"{leaving} -j DROP"],
        "FORWARD": [
            f"! {leaving} ! {entering} -j RETURN",
            "-m physdev --physdev-is-bridged -j RETURN",
            REPLY,
            f"{entering} -j DROP",
            *dns,
            # Spam would get the owner's address blocked.
            "-p tcp --dport 25 -j DROP",
            *(f"-d {network} -j DROP" for network in sorted({*NOT_PUBLIC, *own_networks()}))]})
    if Path("/proc/net/if_inet6").exists():
        install("ip6tables", {"INPUT": [f"{leaving} -j DROP"],
                              "FORWARD": [f"{leaving} -j DROP", f"{entering} -j DROP"]})
