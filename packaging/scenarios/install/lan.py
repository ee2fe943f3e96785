"""Boxes of the lab on one switch, and the ways in which they get the package."""
from __future__ import annotations

import re
import shutil
from collections.abc import Callable
from functools import cached_property
from pathlib import Path

from lab import Lab, disk, link
from lab.box import PROJECT, SERVERS, Box, debian, debian_mirror, installed
from lab.commands import run

from ..networks.real_apps import ROOTS
from ..repository import Repository

NETWORK = "10.1.2"  # As in the tutorial.
APT = "DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends"
AS_AGENT = "setpriv --reuid cloudy --regid cloudy --clear-groups"
AS_NOBODY = "setpriv --reuid nobody --clear-groups"
# Debian 13's docker.io comes without the command.
ENGINE = "curl -fsS --unix-socket /run/docker.sock"
DOCKER = ["docker.service", "docker.socket", "containerd.service"]
PACKAGE = "./cloudy_0.1.0_all.deb"
PASSWORD = "a-long-password"
Connect = Callable[[Box], None]


class Lan:
    def __init__(self, lab: Lab, package: Path, suite: str) -> None:
        self.lab, self.package, self.suite = lab, package, suite
        self.switch = lab.host("switch")
        link.make_switch(self.switch, f"{NETWORK}.254")

    @cached_property
    def repository(self) -> Repository:
        return Repository(self.lab.folder, self.package)

    def at(self, number: int) -> Connect:
        def connect(box: Box) -> None:
            link.plug(box, self.switch, f"{NETWORK}.{number}")
            box.sh(f"ip route add default via {self.switch.ip}")

        return connect

    def debian_box(self, name: str, connect: Connect, *units: str, mirror: Path | None = None) -> Box:
        """Has Java and the modules' programs, and the file PACKAGE. Of its servers, only those units run."""
        box = self.lab.add(Box(name, self.lab.folder, debian(self.suite), connect))
        box.masked = [it for it in SERVERS + DOCKER if it not in units]
        box.mirror = mirror
        box.power_on()
        shutil.copy(self.package, box.path(f"/root/{PACKAGE}"))
        return box

    def bare_box(self, name: str, connect: Connect, suite: str = "", *more: str) -> Box:
        """Has no Java, Python or Docker. Its mirror also has `more`, and the release is in /srv/release."""
        suite = suite or self.suite
        box = self.lab.add(Box(name, self.lab.folder, debian(suite, is_bare=True), connect))
        box.masked, box.mirror = [], debian_mirror(suite, *more)
        box.mounts["/srv/release"] = self.repository.folder
        box.power_on()
        box.sh("echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/lab; apt-get update -qq")
        if suite == self.suite:
            self.lend_class_archives(box)
        return box

    def complete_box(self, name: str, connect: Connect) -> Box:
        """Is as the install script leaves it."""
        box = self.lab.add(Box(name, self.lab.folder, installed(self.package, self.suite), connect))
        box.power_on()
        return box

    def lend_class_archives(self, box: Box) -> None:
        """Spares the next installation of the package from making them."""
        disk.extract(installed(self.package, self.suite), "/var/cache/cloudy", box.path("/var/cache"))

    def set_up(self, box: Box, code: str) -> None:
        """Makes it the node attic, by the form of its first start."""
        form = f"code={code}&password={PASSWORD}&name=attic&how=new&community=village"
        self.switch.sh(f"curl -fsSk -o /dev/null https://{box.ip}:7000/ -d '{form}'")


def run_install_script(box: Box, url: str = "") -> str:
    return box.sh(f"sh /srv/release/install {url}")


def setup_code(banner: str) -> str:
    return str(re.findall(r"Setup code: *(\S+)", banner)[0])


def add_busybox_image(box: Box) -> None:
    box.sh("mkdir -p image/bin image/tmp")
    shutil.copy("/bin/busybox", box.path("/root/image/bin"))
    url = "http://localhost/images/create?fromSrc=-&repo=busybox&tag=1.36"
    box.sh(f"""chroot image /bin/busybox --install -s /bin
        tar -C image -c . | {ENGINE} -X POST -T - '{url}'; rm -r image""")


def add_httpd_image(box: Box) -> None:
    """The static site's image, made of Debian's Apache."""
    run(PROJECT / "packaging/test-app-roots", "apache")
    shutil.copy(ROOTS / "apache.tar", box.path("/root"))
    shutil.copytree(PROJECT / "agent/src/test/resources/real-apps", box.path("/root/build"))
    template = next((PROJECT / "containers/src/main/resources").rglob("static-site/compose.yaml"))
    image = re.findall("image: (.*)", template.read_text())[0]
    # Half of it, which each backup, copy and restore would carry.
    unused = "'./usr/lib/*/perl' ./usr/share/perl '*/libperl*' '*/libicu*' '*/gconv' ./usr/share/man"
    box.sh(f"""tar --delete --wildcards {unused} <apache.tar | docker import - apache
        docker build -q --network=none -t {image} --build-arg=ROOT=apache '--build-arg=IMAGE=httpd 2.4' build
        rm -r apache.tar build""")
