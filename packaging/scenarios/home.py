"""A home: the box attic with names, HTTPS and accounts, its neighbour cellar, and visitors outside."""
from __future__ import annotations

import json
import re
from dataclasses import dataclass
from functools import cached_property
from itertools import count
from pathlib import Path
from typing import Any

from lab import Failure, Host, Lab, disk, link, until
from lab.box import Box, debian_mirror, installed
from lab.browser import Browser, Device
from lab.engine import Layer, Registry
from lab.router import forward, live_behind, make_router

from .plans import Plan
from .repository import last_release

NETWORK, BEHIND_ROUTER = "10.138.0", "192.168.1.50"
NODE = "attic.cloudy.internal"
SECOND_DISK, BACKUP_DISK = "/mnt/second", "/media/cloudy/backups"
PASSWORD = "olives in the cellar"
ROLES = {"joan": "guest", "pere": "guest", "maria": "tenant"}
# Tenants may pull only from well-known registries. Both names are the lab's own, by /etc/hosts.
REGISTRY, TENANTS_REGISTRY = "registry.test", "quay.io"
FORWARDED = "53/udp 53/tcp 80/tcp 443/tcp 7945/tcp 7946/tcp 7946/udp 8000:8099/tcp".split()
Json = dict[str, Any]


@dataclass(frozen=True)
class Software:
    package: Path
    chosen_release: Path | None
    ledger: Layer

    @cached_property
    def released(self) -> Path:
        """The package that upgrades begin with."""
        return self.chosen_release or last_release()


def has_ended(job: Json) -> bool:
    return job["state"] not in ("waiting", "running")


def await_job(box: Host, job: Json) -> Json:
    path = f"/v1/jobs/{job['id']}"
    latest: Json = {}

    def is_over() -> bool:
        nonlocal latest
        latest = box.api(path)
        return has_ended(latest)

    until(f"{job['action']} {job['object']} ends", is_over, 900)
    return latest


def finish(box: Host, job: Json) -> Json:
    """Awaits a job that must succeed."""
    job = await_job(box, job)
    if job["state"] != "done":
        raise Failure(f"{job['action']} {job['object']}: {job.get('problem', job).get('detail', job)}")
    return job


def confirm_root(box: Host, shown: str) -> None:
    """Does what the owner does with the fingerprint that the root's keeper tells them."""
    box.sh(f"cloudy module config web root={re.findall('[0-9A-F:]{95}', shown)[0]}")


class Home:
    def __init__(self, lab: Lab, software: Software, plan: Plan) -> None:
        self.lab, self.software, self.plan = lab, software, plan
        self.street = lab.host("street")
        link.make_switch(self.street, f"{NETWORK}.254")
        self.registry = Registry(self.street, 80)
        self.addresses = (f"{NETWORK}.{number}" for number in count(1))
        self.members: list[Box] = []
        self.device = Device(self.street, lambda: [self.address(it) for it in self.members if it.is_on])
        self.people = {login: Browser(self.device, login, PASSWORD) for login in ("", *ROLES)}
        if "nat" in plan.home:  # A node learns its router's address from one that it can reach.
            self.join(self.new_box("hub"))
        self.runs_release = "upgraded" in plan.home
        self.attic = self.new_box("attic", software.released if self.runs_release else None)
        self.join(self.attic)
        self.attic.sh(f"echo {PASSWORD} >password; cloudy web root create root.p12 --password-file password")
        self.sign(self.attic)
        root = self.attic.sh("openssl pkcs12 -in root.p12 -passin file:password -nokeys")
        self.device.tls.load_verify_locations(cadata=root)
        for login, role in ROLES.items():
            self.attic.sh(f"cloudy user add {login} --role {role} --password-file password")
        if self.has_app("tenant"):
            self.offer_hosting()

    def offer_hosting(self) -> None:
        offer = "cloudy hosting offer --compose --memory 1g --cpus 2 --disk 768m"
        total = "--total-memory 1g --total-cpus 2 --total-disk 768m"
        until("attic offers hosting", lambda: self.attic.sh(f"{offer} {total}"))
        until("the tenant logs in", lambda: self.people["maria"].api(f"https://{NODE}", "/v1/stacks"))

    def has_app(self, value: str) -> bool:
        return any(value in app for app in self.plan.apps)

    @staticmethod
    def address(box: Box) -> str:
        return (box.router or box).ip

    def new_box(self, name: str, package: Path | None = None) -> Box:
        """Returns a box that is on, as the install script leaves it."""
        system = installed(package or self.software.package)
        box = self.lab.add(Box(name, self.lab.folder, system, self.connect))
        if name in ("cellar", "spare") and "70-full" in self.plan.home:  # For the data of two full disks.
            disk.grow(box.image, "10G")
        if self.has_app("second-disk") and name in ("attic", "spare"):
            box.mounts[SECOND_DISK] = disk.create(box.folder / "second.img", "2g")
        # Otherwise the folder fits in no backup, and updates are refused.
        if self.has_app("host-folder") and "70-full" in self.plan.home and name in ("attic", "spare"):
            box.mounts[BACKUP_DISK] = disk.create(box.folder / "backups.img", "8g")
        if "nat" in self.plan.home and name != "hub":
            box.router = self.lab.host(f"{name}-router")
            make_router(box.router, self.street, next(self.addresses))
            for port in FORWARDED:
                forward(box.router, port, BEHIND_ROUTER)
        if package:  # Its upgrade may need more of Debian's packages.
            box.mirror = debian_mirror()
        box.power_on()
        if BACKUP_DISK in box.mounts:
            box.sh(f"chown cloudy: {BACKUP_DISK}; cat >/etc/cloudy/conf.d/01.yaml",
                   json.dumps({"containers": {"backups": {"folder": f"{BACKUP_DISK}/cloudy"}}}))
        return box

    def connect(self, box: Box) -> None:
        if box.router:
            live_behind(box, box.router, BEHIND_ROUTER)
        else:
            keeps_address = box.ip and "new-address" not in self.plan.home
            link.plug(box, self.street, box.ip if keeps_address else next(self.addresses))
            box.sh(f"ip route add default via {self.street.ip}")
        if "lossy" in self.plan.home:
            link.limit(box, self.street, 20)
            link.lose_packets(box, 0.02)
        box.sh(f"echo {self.street.ip} {REGISTRY} {TENANTS_REGISTRY} >>/etc/hosts")
        docker = {"insecure-registries": [REGISTRY, TENANTS_REGISTRY]}
        box.sh("mkdir -p /etc/docker; cat >/etc/docker/daemon.json", json.dumps(docker))

    def join(self, box: Box) -> None:
        how = "--community street"
        if self.members:
            how = re.findall("--invitation .*", self.members[0].sh("cloudy invite"))[0]
        services = {"web": {"enabled": True, "trusted": True}, "bind": {"enabled": True, "recursion": False}}
        setup = f"cloudy setup --yes --name {box.name} {how}"
        if box.router:
            # Setup ends with the doctor, which may fail until the node has learnt its router's address.
            box.sh(f"{setup} | grep ^Dashboard:")
            until(f"{box.name} is reachable", lambda: box.api("/v1/network")["way"] == "forwarded")
        else:
            box.sh(setup)
        box.sh("cat >/etc/cloudy/conf.d/00.yaml; systemctl reload cloudy", json.dumps({"services": services}))
        self.members.append(box)

    def sign(self, box: Box) -> None:
        command = f"cloudy web sign {box.name} --root root.p12 --password-file password"
        if box is not self.attic:
            confirm_root(box, self.attic.sh("cloudy web root show root.p12 --password-file password"))
        until(f"{box.name} is signed", lambda: self.attic.sh(command))

    @cached_property
    def cellar(self) -> Box:
        """The neighbour who keeps attic's backups. It is set up when it is first needed."""
        cellar = self.new_box("cellar")
        self.join(cellar)
        self.sign(cellar)
        until("attic asks for space", lambda: self.attic.sh("cloudy agreements ask cellar backup --room 2g"))
        until("cellar agrees", lambda: cellar.sh("cloudy agreements allow attic"))
        return cellar
