"""One command on a bare Debian, and then each action of the root service."""
from __future__ import annotations

import re
import shutil
from pathlib import Path

from lab.box import PROJECT, Box
from lab.commands import run
from lab.disk import Drive

from ..expect import (fails, has_no_issue, main_pid, never, replaces_agent, says, sees, serves, soon,
                      succeeds, tells)
from ..repository import repacked
from . import fixed_address
from .care import care, is_refused
from .fixed_address import LEASED, WANTED
from .lan import APT, AS_NOBODY, NETWORK, PASSWORD, Lan, add_busybox_image, run_install_script, setup_code
from .shop_disks import ShopDisks
from .usb import identity, new_disk, pull_out

CLIENT = Path(__file__).with_name("box_client.py")
CONSOLE = "script -qc 'agetty --show-issue' /dev/null"
FETCH = "curl -sSk -m 20"
RELEASE_URL = f"http://{NETWORK}.254:8080/"
PAGE = """services:
  page: {image: "busybox:1.36", init: true, command: [httpd, -f, -p, "80"], ports: ["8088:80"]}
"""


def install(lan: Lan, box: Box) -> str:
    """Returns the setup code."""
    lan.switch.sh(f"busybox httpd -p 8080 -h {lan.repository.folder}")
    fails(box, f"sh /srv/release/install {RELEASE_URL}none", "serves no repository")
    never(box, "test -e /etc/apt/sources.list.d/cloudy.list")
    banner = run_install_script(box)
    assert re.findall("Address: *(.*)", banner)[0] == f"http://{box.ip}/"
    soon(says, box, CONSOLE, f"http://{box.ip}/")
    says(box, CONSOLE, f"Setup code: {setup_code(banner)}")
    fails(box, f"{AS_NOBODY} cat /etc/issue.d/cloudy.issue", "Permission denied")
    never(box, "pgrep -x 'caddy|named'")
    return setup_code(banner)


def set_up(lan: Lan, box: Box, code: str) -> None:
    laptop, dashboard = lan.switch, f"https://{box.ip}:7000/"
    says(laptop, f"{FETCH} -L http://{box.ip}:7000", 'name="code"')
    lan.set_up(box, code)
    soon(says, box, CONSOLE, dashboard)
    soon(never, box, f"grep -rF -e {code} /var/lib/cloudy /run/cloudy-console.issue")
    soon(sees, box, "attic")
    says(laptop, f"{FETCH} http://{box.ip}/", f'href="{dashboard}"')
    arrival = "-Lo /dev/null -w '%{http_code} %{url_effective}'"
    says(laptop, f"{FETCH} {arrival} http://{box.ip}:7000", f"^200 {dashboard}")
    for host in (box, laptop):
        shutil.copy(CLIENT, host.path("/root"))
    soon(succeeds, laptop, f"python3 {CLIENT.name} resolve attic {laptop.ip} {box.ip}")
    soon(tells, box, "engine", '"state":"ok"')
    add_busybox_image(box)
    box.sh("cat >compose.yaml; cloudy stack create page -f compose.yaml", PAGE)
    soon(succeeds, laptop, f"{FETCH} http://{box.ip}:8088/")


def refuse_wrong_requests(box: Box, drive: Drive) -> None:
    state = f"""cksum {drive.device} /var/lib/dpkg/status /etc/group /etc/localtime /etc/apt/apt.conf.d/*
        ls /etc/systemd/system; ip -4 -brief address show eth0; systemctl show -P MainPID cloudy docker"""
    erase, confirmed = f"disks/{drive.name}/erase", identity(box, drive)
    before = box.sh(state)
    for wrong in ("callers", "roles", "arguments"):
        box.sh(f"python3 {CLIENT.name} {wrong} {drive.name} {confirmed} {WANTED}")
    is_refused(box, erase, "box-other-disk", identity="00000000")
    mount = f"mount -o ro,noload {drive.device} /mnt"
    in_container = ("systemd-run -q -u holder -p PrivateMounts=yes -p Type=notify -p NotifyAccess=all"
                    f" sh -c '{mount} && systemd-notify --ready && exec sleep infinity'")
    for use, end in ((mount, "umount /mnt"), (in_container, "systemctl stop holder"),
                     ("echo LABEL=holidays /mnt ext4 noauto >/etc/fstab", ": >/etc/fstab")):
        box.sh(use)
        is_refused(box, erase, "box-disk-in-use", identity=confirmed)
        box.sh(end)
    is_refused(box, "address", "box-no-dhcp", address=WANTED)
    is_refused(box, "upgrade", "box-no-repository")
    assert box.sh(state) == before
    says(box, "journalctl -t cloudy-box -o cat -g reboot", "refused .*caller.*reboot")
    tells(box, "audit", "box.erase")


def publish_security_update(box: Box, suite: str, version: int, script: str = "") -> None:
    """As Debian's security team would."""
    box.sh("install -D /dev/stdin patch/DEBIAN/postinst", f"#!/bin/sh\n{script}\n")
    box.sh("cat >patch/DEBIAN/control", f"Package: patched\nVersion: {version}\nArchitecture: all\n"
           "Maintainer: a <a@cloudy.test>\nDescription: test\n")
    box.sh("mkdir -p /srv/security; dpkg-deb --build patch /srv/security/patched.deb")
    box.sh("sh -s /srv/security", (PROJECT / "packaging/publish/apt-index").read_text())
    box.sh(f"""cd /srv/security
        printf '%s\\n' 'Origin: Debian' 'Label: Debian-Security' 'Codename: {suite}-security' >Release
        printf '%s\\n' "Date: $(date -Ru)" SHA256: >>Release
        echo " $(sha256sum <Packages | cut -d ' ' -f 1) $(wc -c <Packages) Packages" >>Release""")


def update(box: Box, suite: str) -> None:
    publish_security_update(box, suite, 1)
    box.sh(f"{APT} /srv/security/patched.deb")
    as_kernel = "DPKG_MAINTSCRIPT_PACKAGE=linux-image-test /etc/kernel/postinst.d/unattended-upgrades"
    publish_security_update(box, suite, 2, as_kernel)
    box.sh("echo 'deb [trusted=yes] file:/srv/security ./' >>/etc/apt/sources.list")
    says(box, "cloudy box", "updates: daily")
    care(box, "updates/automatic", enabled=False)
    tells(box, "box", '"automatic_updates":false')
    soon(has_no_issue, box, "box-")
    box.sh("cloudy box update")
    says(box, "dpkg-query -W patched", r"patched\s2")
    tells(box, "issues", "box-reboot-needed")


def check_disks(box: Box) -> None:
    care(box, "disks/check")
    tells(box, "box", '"health":"unknown"')
    # No loop device fails on demand.
    box.sh("install /dev/stdin /usr/local/sbin/smartctl; systemctl restart cloudy-box-check",
           """#!/bin/sh\necho '{"smart_status": {"passed": false}}'; exit 8\n""")
    tells(box, "issues", "box-disk-failing")


def set_time_zone(box: Box) -> None:
    agent = main_pid(box)
    says(box, "cloudy box time-zone Asia/Tokyo; date +%Z", "^JST")
    tells(box, "box", '"time_zone":"Asia/Tokyo"')
    assert main_pid(box) == agent


def switch_off(box: Box) -> None:
    """Another boot would take long, so systemctl is replaced. The reboot is real."""
    box.sh("install /dev/stdin /usr/local/sbin/systemctl",
           '#!/bin/sh\n[ "$*" = poweroff ] || exec /bin/systemctl "$@"\ntouch /run/switched-off\n')
    fails(box, "echo no | cloudy box poweroff", "stays on")
    care(box, "poweroff")
    soon(succeeds, box, "rm /run/switched-off")
    box.sh("rm /usr/local/sbin/systemctl")


def use_a_phone(lan: Lan, box: Box, drive: Drive) -> None:
    """It installs a module's package, erases the disk, and gets the box's old address back."""
    soon(says, box, CONSOLE, f"https://{LEASED}:7000/")
    box.sh("systemd-run -q -u haproxy sleep infinity")  # The owner's own server, under the name of Debian's.
    script = PROJECT / "agent/dashboard/e2e/box.mjs"
    run(*lan.switch.in_network("node"), script, LEASED, box.ip, PASSWORD, drive.name)
    box.sh("systemctl is-active haproxy; test ! -L /etc/systemd/system/haproxy.service")
    tells(box, "disks", "/media/cloudy/cloudy-")
    pull_out(box, drive)


def reboot_without_docker(lan: Lan, box: Box) -> None:
    box.sh("""gpasswd -d cloudy docker; cd /etc/cloudy/conf.d; rm -f *relay*
        sed -i 's/^  engine:.*/  engine:/' 00-setup.yaml
        echo 'services: {web: {enabled: true}, bind: {enabled: true}}' >81-names.yaml""")
    care(box, "reboot")
    box.await_power_off()
    box.power_on()
    soon(serves, box, "web")
    soon(serves, box, "bind")
    by_name = f"{FETCH} -H 'Host: attic.local' http://{box.ip}/"
    soon(says, lan.switch, by_name, 'href="https://attic.local:7000/"')
    soon(tells, box, "box", '"time_zone":"Asia/Tokyo"')
    soon(has_no_issue, box, "box-reboot-needed")
    tells(box, "box", '"docker_granted":false')


def grant_and_restart_docker(box: Box) -> None:
    care(box, "docker")
    soon(tells, box, "engine", '"state":"ok"')
    soon(succeeds, box, "systemctl is-active cloudy")
    daemon = main_pid(box, "docker")
    box.sh("cd /usr/sbin; cp -p dockerd new; mv new dockerd; systemctl restart cloudy-box-check")
    soon(tells, box, "issues", "box-docker-outdated")
    care(box, "docker/restart")
    assert main_pid(box, "docker") != daemon
    soon(has_no_issue, box, "box-docker-outdated")


def install_again(box: Box) -> None:
    """That leaves the owner's own Caddy on, and their choice of updates."""
    box.sh("cat >/etc/caddy/Caddyfile", "{\n admin off\n}\n:8099\n")
    box.sh("systemctl unmask caddy; systemctl enable --now caddy")
    run_install_script(box, RELEASE_URL)
    box.sh("systemctl is-active caddy; systemctl is-enabled caddy")
    tells(box, "box", '"automatic_updates":false')


def upgrade(lan: Lan, box: Box) -> None:
    is_refused(box, "upgrade", "box-newest")
    newer = repacked(lan.package, "9999", lan.lab.folder)
    lan.repository.publish(newer, "stranger@cloudy.test")
    is_refused(box, "upgrade", "box-repository-key")
    published = lan.repository.publish(newer)
    with open(published, "r+b") as file:
        file.seek(1 << 20)
        file.write(b"changed")
    is_refused(box, "upgrade", "box-failed")
    shutil.copy(newer, published)
    agent = main_pid(box)
    box.sh("cloudy box upgrade")
    soon(says, box, "dpkg -l cloudy", "ii +cloudy +9999")
    soon(replaces_agent, box, agent)


def purge(box: Box) -> None:
    box.sh("cloudy box disable")
    fails(box, "cloudy box reboot", "Box care is off")
    box.sh("cloudy box enable; apt-get purge -y -qq cloudy; rm -rf /var/lib/cloudy.purged-*")
    assert not box.sh("""find /etc /usr/lib -name '*cloudy*'
        find /var/lib /run -maxdepth 1 -path '/var/lib/cloudy*' -o -name '*cloudy*.sock'""")


def test_box_care(lan: Lan) -> None:
    holidays, one, other = (lan.lab.drive() for _ in range(3))

    def connect(box: Box) -> None:
        lan.at(3)(box)
        box.see_only(holidays, one, other)

    box = lan.bare_box("home", connect)
    set_up(lan, box, install(lan, box))
    holidays.attach(new_disk(box.folder / "holidays", "64M", "holidays"))
    refuse_wrong_requests(box, holidays)
    update(box, lan.suite)
    check_disks(box)
    ShopDisks(box, one, other).try_all(holidays)
    set_time_zone(box)
    switch_off(box)
    fixed_address.lease_by_ifupdown(lan, box)
    use_a_phone(lan, box, holidays)
    fixed_address.stays_until_it_is_released(lan, box)
    fixed_address.try_other_managers(box)
    reboot_without_docker(lan, box)
    grant_and_restart_docker(box)
    install_again(box)
    upgrade(lan, box)
    purge(box)
