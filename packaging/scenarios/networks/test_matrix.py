"""Membership and the modules, on each kind of network.

  flat       one subnet
  forwarded  both homes behind NAT; one router speaks NAT-PMP, the other UPnP
  closed     one home behind NAT, with nothing forwarded
  both       both homes behind NAT with the same 192.168.1.0/24, and nothing forwarded
  ipv6       one subnet without IPv4, outside the private ranges
  dual       one subnet with IPv4 and IPv6

Every box drops connections to the ports that are optional beside the peer port.
"""
from __future__ import annotations

from pathlib import Path

import pytest
from lab import Lab

from . import addresses, features, last_release
from .street import Street


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    if "network" in metafunc.fixturenames:
        metafunc.parametrize("network", metafunc.config.option.networks)


def test_network(tree_lab: Lab, network: str, older: Path | None, pytestconfig: pytest.Config) -> None:
    options = pytestconfig.option
    has_modules = not (options.membership or options.megabytes)
    street = Street(tree_lab, network, has_modules, older)
    street.set_up()
    if options.megabytes:
        print(features.throughput(street, options.megabytes, options.mbit))
        return
    features.membership(street)
    features.steady(street, 60 * options.minutes)
    checks = []
    if street.modules:
        checks += [addresses.client_networks] if network in ("ipv6", "dual") else []
        checks += [features.images, features.apps, features.copies, features.sync]
        checks += [addresses.shared_port] if street.has_tunnels else []
        checks += [addresses.both_families] if network == "dual" else []
        checks += [addresses.second_lan] if network in ("flat", "dual") else []
    checks += [addresses.router_moves] if network in ("forwarded", "closed") else []
    checks += [features.second_neighbour] if street.has_tunnels else []
    checks += [features.failover, features.watch] if street.modules else []
    checks += [features.end_tunnel] if network == "both" else []
    for check in checks:
        print(f"# {check.__name__}", flush=True)
        check(street)


@pytest.mark.skipif("not config.option.older", reason="needs --older")
def test_beside_the_last_release(tree_lab: Lab, older: Path) -> None:
    last_release.run(tree_lab, older)
