"""Box care starts a Docker that a power cut has left unable to, and its networks and apps are all there."""
from lab import until

from .conftest import Begin
from .plans import Plan

# Docker removes the firewall rules after it has stored the network without its addresses.
HANGING_IPTABLES = """#!/bin/sh
[ -e /run/armed ] || exec /usr/sbin/iptables "$@"
touch /run/hanging; exec sleep infinity
"""
NETWORKS = "docker network ls --filter type=custom"


def test_power_cut_while_a_network_is_removed(begin: Begin) -> None:
    story = begin(Plan.parse("+owner"))
    attic = story.home.attic
    attic.sh("install /dev/stdin /usr/local/sbin/iptables; systemctl restart docker", HANGING_IPTABLES)
    story.tell("install")
    attic.sh("docker network create --subnet 172.28.1.0/24 kept")
    before = attic.sh(NETWORKS)
    attic.sh("docker network create --subnet 172.28.2.0/24 removed; sync -f /; touch /run/armed")
    attic.start("removal", "docker network rm removed")
    until("the removal is under way", attic.path("/run/hanging").exists)

    attic.cut_power()
    attic.power_on()

    until("Docker has panicked", lambda: "reservePools" in attic.log("docker"))
    until("Docker has the other networks", lambda: attic.sh(NETWORKS) == before)
    story.check()
    assert not story.faults, "\n".join(story.faults)
    assert "172.28.1.0/24" in attic.sh("docker network inspect kept")
