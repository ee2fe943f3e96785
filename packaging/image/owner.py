"""What an owner and a tenant do with a box that is set up, from their own computers."""
from __future__ import annotations

import re
import ssl
from pathlib import Path
from typing import Any

from lab.commands import Failure, run, until
from machine import PATIENCE, Machine
from shop_disks import APP, make_disk

TENANTS_APP = "maria-notes"


def require(what: str, is_so: object, seen: object = "") -> None:
    if not is_so:
        raise Failure(f"not so: {what}. {seen}")
    print(f"{'':9}{what}", flush=True)


class Owner:
    def __init__(self, box: Machine, name: str, password: str, program: Path) -> None:
        self.box, self.name, self.program = box, name, program
        self.secret, self.certificate = box.folder / "password", box.folder / "node.pem"
        self.secret.write_text(password)
        self.certificate.write_text(ssl.get_server_certificate((box.address, 7000)))
        self.notes: dict[str, list[str]] = {APP.name: [], TENANTS_APP: []}
        self.cloudy("login", "admin", "--password-file", self.secret)

    def cloudy(self, *words: str | Path, who: str = "admin") -> str:
        return run("env", f"HOME={self.box.folder / who}", self.program, *words,
                   "--api", f"https://{self.box.address}:7000", "--ca", self.certificate)

    def job(self, *words: str, who: str = "admin") -> None:
        """Runs a command to the end of its job: under emulation a step outlasts the command's patience."""
        before = {it["id"] for it in self.jobs()}
        try:
            self.cloudy(*words, who=who)
        except Failure as failure:
            if "Could not reach the agent" not in str(failure):
                raise
            until(f"the job of '{' '.join(words)}' ends", lambda: all("ended" in it for it in self.jobs()),
                  PATIENCE)
            begun = [it for it in self.jobs() if it["id"] not in before and it["by"] == who]
            require("it has succeeded", begun and all(it["state"] == "done" for it in begun), begun)

    def module(self, *words: str) -> None:
        """Repeats the command, which is safe: under emulation a module's start can outlast its timeout."""
        until(f"'module {' '.join(words)}' succeeds", lambda: self.cloudy("module", *words), PATIENCE)

    def jobs(self) -> Any:
        return self.box.api("jobs")["jobs"]

    def visit(self, app: str, query: str = "") -> str:
        return run("curl", "--silent", "--show-error", "--fail", "--insecure", "--noproxy", "*",
                   "--max-time", "600", "--resolve", f"*:443:{self.box.address}",
                   f"https://{app}.{self.name}.cloudy.internal/cgi-bin/notes?{query}")

    def write(self, app: str, note: str) -> None:
        until(f"{app} opens by its name, with its notes", lambda: self.has_notes(app), PATIENCE)
        require(f"it saves '{note}'", "saved" in self.visit(app, f"add={note}"))
        self.notes[app].append(note)

    def has_notes(self, app: str) -> bool:
        return self.visit(app).split() == self.notes[app]

    def disk(self, label: str) -> Any:
        disks = [it for it in self.box.api("box")["disks"] if label in it["contents"] and it["files"]]
        return disks[0] if disks else None

    def plug_in(self, label: str, with_app: bool) -> None:
        make_disk(self.box.folder / f"{label}.usb", label, with_app)
        self.box.plug_in(f"{label}.usb")
        until(f"the exFAT disk {label} is mounted", lambda: self.disk(label), PATIENCE)

    def turn_on_https(self) -> None:
        root = ["--password-file", str(self.secret)]
        self.module("enable", "bind")
        self.module("enable", "web")
        self.module("config", "web", "trusted=true")
        self.cloudy("web", "root", "create", self.box.folder / "root.p12", *root)
        sign = ["web", "sign", self.name, "--root", str(self.box.folder / "root.p12"), *root]
        until("the box is signed", lambda: self.cloudy(*sign), PATIENCE)

    def install(self, stack: str, who: str) -> None:
        self.job("app", "install", APP.name, "--catalogue", "usb", "--for", "everybody", who=who)
        self.job("app", "open", stack, who=who)

    def install_app(self) -> None:
        self.plug_in("Backups", with_app=True)
        self.install(APP.name, "admin")
        self.write(APP.name, "tomatoes")
        limits = self.visit(APP.name, f"limits={self.box.address}")
        require("the owner's app reaches the node", "reaches" in limits and "No space" not in limits, limits)

    def move_app_to_new_disk(self) -> None:
        self.plug_in("Elements", with_app=False)
        disk = self.disk("Elements")
        require("its contents are shown before it is erased", "Warranty.txt" in disk["files"], disk)
        self.job("box", "erase", disk["name"], disk["identity"])
        until("it is prepared for apps", self.data_disk, PATIENCE)
        self.job("stack", "move", APP.name, "--to", self.data_disk())
        self.write(APP.name, "onions")

    def data_disk(self) -> str:
        disks = self.box.api("space")["disks"]
        return next((it["folder"] for it in disks[1:] if it["for_apps"]), "")

    def host_tenant(self) -> None:
        offer = "--memory 64m --cpus 1 --disk 256m --total-memory 256m --total-cpus 1 --total-disk 1g"

        def is_offered() -> bool:
            """Under emulation the offer outlasts the command's patience, and is made all the same."""
            if self.name not in self.cloudy("hosting", "hosts"):
                self.cloudy("hosting", "offer", *offer.split())
            return self.name in self.cloudy("hosting", "hosts")

        until("the owner offers hosting", is_offered, PATIENCE)
        self.cloudy("user", "add", "maria", "--role", "tenant", "--password-file", self.secret)
        self.cloudy("login", "maria", "--password-file", self.secret, who="maria")
        self.install(TENANTS_APP, "maria")
        self.write(TENANTS_APP, "basil")
        self.check_confined()

    def check_confined(self) -> None:
        limits = self.visit(TENANTS_APP, f"limits={self.box.address}")
        require("the tenant's app is under AppArmor, has its memory and disk, and cannot reach the node",
                re.match(rf"docker-default \(enforce\)\n{32 << 20}\n.*No space", limits)
                and "reaches" not in limits, limits)

    def back_up(self) -> None:
        self.module("enable", "copies")
        self.job("backup", "create", APP.name)
        self.cloudy("copies", "add", "usb", "/media/cloudy/Backups")
        self.job("copies", "now")

    def check_apps(self) -> None:
        for app in self.notes:
            self.write(app, "garlic")
        self.check_confined()

    def backups(self) -> list[Any]:
        return [it for it in self.box.api("backups")["backups"] if it["stack"] == APP.name]

    def restore(self) -> None:
        """Loses the local backups, and gets the app's first two notes back from the USB disk."""
        for backup in self.backups():
            self.cloudy("backup", "rm", backup["id"])
        self.job("copies", "fetch", "usb", APP.name)
        self.job("backup", "restore", self.backups()[0]["id"], "--replace")
        self.notes[APP.name] = self.notes[APP.name][:2]
        self.write(APP.name, "leeks")
        self.job("box", "eject", self.disk("Backups")["name"])
        require("the exFAT disk is ejected", not self.disk("Backups"))
