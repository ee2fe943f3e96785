#!/usr/bin/env python3
"""Runs a community on several kinds of network, and prints what works on each. Needs root.

  flat       one subnet
  forwarded  both homes behind NAT; one router speaks NAT-PMP, the other UPnP
  closed     one home behind NAT, with nothing forwarded
  both       both homes behind NAT with the same 192.168.1.0/24, and nothing forwarded
  ipv6       one subnet without IPv4, outside the private ranges
  dual       one subnet with IPv4 and IPv6

Every box drops connections to the five ports that the peer port replaces.
"""
from __future__ import annotations

import argparse
import os
import sys
import tempfile
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[1]))  # For the lab.

import addresses
import features
import releases
from lab import Failure, Lab
from street import NETWORKS, Street

TREE = Path(__file__).resolve().parents[2] / "agent/target/cloudy"
CANNOT = 77


def run(lab: Lab, network: str, options: argparse.Namespace, passed: list[str]) -> None:
    if options.releases:
        releases.run(lab, options.releases, passed)
        return
    street = Street(lab, network, not (options.membership or options.megabytes), options.older)
    street.set_up()
    if options.megabytes:
        passed.append(features.throughput(street, options.megabytes, options.mbit))
        return
    features.membership(street)
    features.steady(street, 60 * options.minutes)
    passed.append("membership")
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
        check(street)
        passed.append(check.__name__)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--networks", nargs="+", choices=list(NETWORKS), default=list(NETWORKS))
    parser.add_argument("--minutes", type=float, default=0.5, help="how long stock Serf must see no change")
    parser.add_argument("--membership", action="store_true", help="checks only that, without modules")
    parser.add_argument("--megabytes", type=int, help="only times an off-site backup of this size")
    parser.add_argument("--mbit", type=int, default=100, help="the rate of the links for that")
    parser.add_argument("--older", type=Path, help="a released build for one home; opens the old ports")
    parser.add_argument("--releases", type=Path, nargs="+", help="only runs beside these released builds")
    parser.add_argument("--tree", type=Path, default=TREE, help="another build")
    options = parser.parse_args()
    if options.minutes < 0.5:
        parser.error("--minutes must be at least 0.5: stock Serf needs time to declare a node failed")
    if os.geteuid():
        print("Network namespaces need root.", file=sys.stderr)
        return CANNOT
    networks = ["flat"] if options.releases else options.networks
    results: dict[str, list[str]] = {network: [] for network in networks}
    for network, passed in results.items():
        with tempfile.TemporaryDirectory(prefix="networks") as folder:
            lab = Lab(Path(folder), options.tree)
            try:
                run(lab, network, options, passed)
            except Failure as failure:
                for host in lab.hosts:
                    print(host.name, *host.log("agent").splitlines()[-12:], sep="\n  ")
                passed.append(" ".join(f"FAILED: {failure}".split()))
            finally:
                lab.close()
    for network, passed in results.items():
        print(f"{network:10} {', '.join(passed)}")
    return int(any(passed[-1].startswith("FAILED") for passed in results.values()))


if __name__ == "__main__":
    sys.exit(main())
