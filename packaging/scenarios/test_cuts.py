"""Box care repairs what a power cut leaves of Docker's and dpkg's work, or says that it cannot."""
import shutil

from lab import until
from lab.box import PROJECT
from lab.commands import run

from .conftest import Begin
from .plans import Plan

# Docker removes the firewall rules after it has stored the network without its addresses.
HANGING_IPTABLES = """#!/bin/sh
[ -e /run/armed ] || exec /usr/sbin/iptables "$@"
touch /run/hanging; exec sleep infinity
"""
HANGING_SCRIPT = "2i [ ! -e /run/armed ] || { sync -f /; touch /run/hanging; sleep infinity; }"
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


def test_power_cut_while_the_package_is_unpacked(begin: Begin) -> None:
    home = begin(Plan.parse("+owner")).home
    attic = home.attic
    attic.sh(f"mkdir /srv/debs; sed -i '{HANGING_SCRIPT}' /var/lib/dpkg/info/cloudy.postrm; touch /run/armed")
    shutil.copy(home.software.package, attic.path("/srv/debs"))
    run(PROJECT / "packaging/publish/apt-index", attic.path("/srv/debs"))
    attic.start("upgrade", "dpkg --install /srv/debs/*.deb")
    until("the package is half installed", attic.path("/run/hanging").exists)
    attic.sh("systemctl start cloudy-box-check; test ! -e /var/lib/cloudy-box/failure.json")

    attic.cut_power()
    attic.power_on()

    until("without a repository, it is an issue", lambda: "box-interrupted" in str(attic.api("/v1/issues")))
    attic.sh("""echo 'deb [trusted=yes] file:/srv/debs ./' >/etc/apt/sources.list.d/cloudy.list
        systemctl restart cloudy-box-check""")
    assert attic.sh("dpkg --audit") == ""
    until("the issue is over", lambda: "box-interrupted" not in str(attic.api("/v1/issues")))
