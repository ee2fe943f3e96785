"""What docs/first-day.md says, with a phone. Two homes have a NAT router each; the neighbour has Debian 13.

The browser's steps are in agent/dashboard/e2e/first-day.mjs.
"""
from __future__ import annotations

import re
from pathlib import Path

from lab import Host
from lab.box import PROJECT, Box
from lab.commands import OWN_MOUNTS, run
from lab.router import GATEWAY, forward, live_behind, make_router
from lab.webhook import receive_alerts

from ..expect import has, lacks, says, soon, succeeds
from ..home import BEHIND_ROUTER
from .lan import NETWORK, Lan, add_httpd_image, run_install_script, setup_code


class Household:
    """A router that runs dnsmasq, and its owner's phone. All browsers keep their files in `files`."""

    def __init__(self, lan: Lan, files: Path, number: int) -> None:
        self.lab, self.files, self.number = lan.lab, files, number
        self.router = self.lab.host(f"router{number}")
        make_router(self.router, lan.switch, f"{NETWORK}.{number}", random_ports=False)
        self.start_dns()
        self.phone = self.device(f"phone{number}", 20)

    def start_dns(self, options: str = "") -> None:
        """With OpenWrt's rebind protection."""
        self.router.sh(f"dnsmasq -C /dev/null -x /root/dns.pid --no-resolv --stop-dns-rebind {options}")

    def device(self, name: str, number: int) -> Host:
        device = self.lab.host(name)
        live_behind(device, self.router, f"192.168.1.{number}")
        return device

    def connect(self, box: Box) -> None:
        live_behind(box, self.router, BEHIND_ROUTER)
        box.sh(f"echo nameserver {GATEWAY} >/etc/resolv.conf")

    def forward(self, *ports: str) -> None:
        for port in ports:
            forward(self.router, port, BEHIND_ROUTER)

    def trust(self, name: str, file: Path, flags: str) -> None:
        run("certutil", "-d", f"sql:{self.files}/.pki/nssdb", "-A", "-t", flags, "-n", name, "-i", file)

    def scan_code(self, box: Box, banner: str) -> None:
        """And goes on at the browser's one warning."""
        (self.files / f"code{self.number}").write_text(setup_code(banner))
        self.trust(box.name, box.path("/var/lib/cloudy/tls/node.pem"), "P,,")

    def does(self, *steps: str, on: Host | None = None) -> None:
        """In a browser that has only the router's DNS."""
        script = 'mount --bind "$0/resolv.conf" /etc/resolv.conf; HOME=$0 exec node "$@"'
        command = (on or self.phone).in_network(OWN_MOUNTS, "sh", "-ec", script)
        for step in steps:
            print(f"# {step}", flush=True)
            run(*command, self.files, PROJECT / "agent/dashboard/e2e/first-day.mjs", str(self.number), step)

    def read(self, name: str) -> str:
        return (self.files / name).read_text()

    def presses(self) -> int:
        """On all devices, since the last call."""
        count = len(self.read("presses").splitlines())
        (self.files / "presses").unlink()
        print(f"{count} presses")
        return count


def browser_files(lan: Lan) -> Path:
    """Also starts the webhook that alerts go to."""
    files = lan.lab.folder / "phone"
    (files / ".pki/nssdb").mkdir(parents=True)
    run("certutil", "-d", f"sql:{files}/.pki/nssdb", "-N", "--empty-password")
    (files / "resolv.conf").write_text(f"nameserver {GATEWAY}\n")
    receive_alerts(lan.switch, files / "alerts")
    return files


def new_box(lan: Lan, home: Household, name: str) -> Box:
    box, banner = lan.complete_box(name, home.connect), "sh /usr/lib/cloudy/banner"
    soon(says, box, banner, f"(?s){BEHIND_ROUTER}.*Setup code")
    home.scan_code(box, box.sh(banner))
    return box


def open_an_app_with_the_family(home: Household, relative: Host) -> None:
    home.does("begin", "app")
    assert home.presses() <= 10
    home.does("inviteRelative")
    home.presses()
    home.does("relative", on=relative)
    assert home.presses() <= 4
    home.does("family")
    home.does("sharedTablet", on=relative)


def keep_others_out(home: Household, box: Box) -> None:
    stranger = home.device("stranger", 22)
    home.does("stranger", on=stranger)
    home.does("outsider", on=home.router)
    for is_enabled, state in (("false", "failing"), ("true", "ok")):
        box.sh(f"cloudy module config web home.enabled={is_enabled}")
        soon(has, box, "stacks/static-site", "state", state)

    box.sh("mkdir /srv/phone; cat >recorder.py", Path(__file__).with_name("recorder.py").read_text())
    for name in ("by-proxy", "by-port", "posted"):
        (home.files / name).symlink_to(box.path(f"/srv/phone/{name}"))
    box.start("recorder", "python3 recorder.py")
    box.sh("cloudy announce --type web --name Recorder --port 8099 --scheme http --id recorder")
    soon(succeeds, box, "cloudy web allow recorder --people")
    home.does("recorder")
    home.does("replay", on=stranger)


def set_up_https(home: Household) -> None:
    home.does("https")
    home.router.stop("dns")
    home.start_dns(f"--server={home.read('forward')} --rebind-domain-ok={home.read('rebind')}")
    home.does("certificate")
    home.trust("root", home.files / "root.crt", "C,,")
    home.does("byName")


def back_up_to_a_neighbour(lan: Lan, home: Household, relative: Host) -> None:
    neighbour = Household(lan, home.files, 2)
    maria = lan.bare_box("maria", neighbour.connect, "trixie")
    neighbour.scan_code(maria, run_install_script(maria))
    neighbour.does("beginCommunity", "invite")
    neighbour.forward("7945:7947/tcp", "7946/udp")
    home.does("join")
    home.forward("7945:7946/tcp", "7946/udp")
    home.does("relativeAgain", on=relative)
    home.does("ask")
    neighbour.does("agree")
    home.does("finish")


def restore(lan: Lan, home: Household, relative: Host) -> None:
    """Only this restore goes through the setup page and box care, and must keep the phones' trust."""
    spare = new_box(lan, home, "spare")
    home.does("restore")
    home.does("relativeAgain", on=relative)
    spare.sh("cloudy module config web home.enabled=false")
    home.does("cannotLockOut", "exceptions")
    lacks(spare, "journalctl -t cloudy-box", re.findall("^Key: *(.+)", home.read("sheet"), re.M)[0])


def test_first_day(lan: Lan) -> None:
    home = Household(lan, browser_files(lan), 1)
    relative = home.device("relative", 21)
    joan = new_box(lan, home, "joan")
    add_httpd_image(joan)
    open_an_app_with_the_family(home, relative)
    keep_others_out(home, joan)
    set_up_https(home)
    home.does("alerts")
    back_up_to_a_neighbour(lan, home, relative)
    assert home.presses() <= 35
    joan.cut_power()
    restore(lan, home, relative)
