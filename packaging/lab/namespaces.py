"""Named networks for programs that, unlike a host's, share this machine's files and process ids."""
from __future__ import annotations

from .commands import NETWORK, run


class Namespaces:
    """Those of one run. Put the process id in their names."""

    def __init__(self) -> None:
        self.names: list[str] = []

    def add(self, name: str) -> str:
        run(NETWORK, "add", name)
        self.names.append(name)
        return name

    def add_switch(self, name: str) -> str:
        run(*f"ip -n {self.add(name)} link add br0 up type bridge".split())
        return name

    def plug(self, name: str, address: str, switch: str) -> str:
        """Adds one whose eth0 is plugged into the switch, and returns its port there."""
        port = f"p{len(self.names)}"
        _wire(self.add(name), switch, port)
        _configure(name, address)
        run(*f"ip -n {switch} link set {port} master br0 up".split())
        return port

    def add_pair(self, addresses: dict[str, str]) -> None:
        """Adds two, given by name, whose eth0 are joined directly."""
        one, other = map(self.add, addresses)
        _wire(one, other, "eth0")
        for name, address in addresses.items():
            _configure(name, address)

    def close(self) -> None:
        while self.names:
            run("ip", "netns", "del", self.names.pop())


def _wire(name: str, other: str, port: str) -> None:
    run(*f"ip link add eth0 netns {name} type veth peer name {port} netns {other}".split())


def _configure(name: str, address: str) -> None:
    run(*f"ip -n {name} address add {address}/24 dev eth0".split())
    run(*f"ip -n {name} link set eth0 up".split())
