"""Two boxes as the install script and the setup leave them, with Debian's packages for all modules."""
from __future__ import annotations

import json
import re
from functools import cached_property

from lab import Lab, link, until
from lab.box import Box, debian_mirror, installed
from lab.engine import REGISTRY, Registry

from .home import NETWORK, Json, Software

PACKAGES = "acl apt-cacher-ng chrony ffmpeg fping fonts-dejavu-core lego snmpd squid syncthing".split()
IMAGE = f"{REGISTRY}/site:1"


class Street:
    def __init__(self, lab: Lab, software: Software, suite: str) -> None:
        self.lab, self.software, self.suite = lab, software, suite
        self.switch = lab.host("street")
        link.make_switch(self.switch, f"{NETWORK}.254")
        serve = "mkdir -p /www; echo ${WORD:-hello} >/www/index.html; exec httpd -f -h /www"
        config = {"Cmd": ["/bin/sh", "-c", serve], "StopSignal": "SIGKILL"}
        Registry(self.switch).publish("site", "1", software.ledger, config)
        self.attic = self.new_box("attic", 1, "--community street")

    @cached_property
    def cellar(self) -> Box:
        return self.new_box("cellar", 2, re.findall("--invitation .*", self.attic.sh("cloudy invite"))[0])

    def new_box(self, name: str, number: int, community: str) -> Box:
        def connect(box: Box) -> None:
            link.plug(box, self.switch, f"{NETWORK}.{number}")
            box.sh(f"""ip route add default via {self.switch.ip}
                echo {self.switch.ip} {REGISTRY.split(":")[0]} >>/etc/hosts
                mkdir -p /etc/docker; cat >/etc/docker/daemon.json""",
                   json.dumps({"insecure-registries": [REGISTRY]}))

        box = self.lab.add(Box(name, self.lab.folder, installed(self.software.package, self.suite), connect))
        box.mirror = debian_mirror(self.suite, *PACKAGES)
        box.power_on()
        box.sh(f"""apt-get update -qq
            echo 'APT::Get::Assume-Yes true; APT::Install-Recommends false;' >/etc/apt/apt.conf.d/lab
            cloudy setup --yes --name {name} {community}""")
        return box


def configure(box: Box, name: str, settings: Json | str) -> None:
    """Writes a file of the configuration as root does."""
    text = settings if isinstance(settings, str) else json.dumps(settings)
    box.sh(f"cat >/etc/cloudy/conf.d/90-{name}.yaml; cloudy reload", text)


def restart(box: Box) -> None:
    box.sh("systemctl reset-failed cloudy; systemctl restart cloudy")
    until("Docker answers the agent", lambda: box.sh("cloudy ps"))


def issues(box: Box) -> str:
    return box.sh("cloudy doctor || true")
