"""The package alone, without box care: rights, upgrades, crashes, restore and removal."""
from __future__ import annotations

import re
import shutil
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from itertools import count

import pytest
from lab import link, until
from lab.box import Box

from ..expect import fails, lacks, main_pid, never, replaces_agent, says, sees, serves, soon, succeeds
from ..repository import repacked
from ..story import NODE_KEYS
from .lan import APT, AS_AGENT, AS_NOBODY, DOCKER, ENGINE, NETWORK, PACKAGE, Lan, add_busybox_image

PAGE = """services:
  page:
    image: busybox:1.36
    command: [httpd, -f, -p, "8080", -h, /www]
    volumes: ["www:/www"]
    ports: ["8088:8080"]
    labels: {cloudy.service.type: website, cloudy.service.path: /}
volumes: {www: {}}
"""
VOLATILE = """/run /tmp /root /var/backups /var/log /var/cache /var/lib/containerd /var/lib/docker
/var/lib/dpkg /var/lib/apt""".split()
APPARMOR = "/etc/apparmor.d/local/usr.sbin.named"
ADDITIONS = f"grep -c /usr/share/cloudy/apparmor/ {APPARMOR}"
NEW_ARCHIVES = "find /var/cache/cloudy -name '*.jsa' -newer before"
OTHER_JAVA = "dpkg-trigger --no-await --by-package=default-jre-headless /usr/lib/jvm; dpkg --configure -a"
LOGIN = "cloudy --api http://127.0.0.1:7000 login admin --password-file - <password"
CONFIG = "/etc/cloudy/conf.d"


def files_of(box: Box) -> set[str]:
    pruned = "".join(f" -path {it} -prune -o" for it in VOLATILE)
    return set(box.sh(f"find / -xdev {pruned} -print").splitlines())


def visit(box: Box) -> str:
    return f"curl -sS -o /dev/null -m 2 http://{box.ip}:8088/"


def finds_page(cellar: Box, attic: Box) -> None:
    soon(succeeds, cellar, visit(attic))
    soon(says, cellar, "cloudy services --type website --health ok", f"http://{attic.ip}:8088/")


def is_installed(attic: Box) -> None:
    says(attic, "systemctl is-enabled cloudy", "^enabled")
    soon(says, attic, "systemctl is-active cloudy; cloudy members", "attic .*alive")
    attic.sh("""curl -fsS -o /dev/null http://127.0.0.1:7000/; test -e /usr/share/man/man1/cloudy-setup.1.gz
        cd /var/cache/cloudy; test -s cloudy.jsa; test -s cloudy-more.jsa""")
    says(attic, ADDITIONS, "^1$")


def has_few_rights(attic: Box) -> None:
    uid, pid = attic.sh("id -u cloudy").strip(), main_pid(attic)
    for line in (rf"^Uid:\s+{uid}\s+{uid}\s", r"^CapEff:\s+0000000000000400", r"^NoNewPrivs:\s+1"):
        says(attic, f"cat /proc/{pid}/status", line)
    inside = f"nsenter -t {pid} -m {AS_AGENT} --no-new-privs --bounding-set -all --inh-caps -all"
    for folder in ("/var/lib/cloudy", CONFIG):
        attic.sh(f"{inside} touch {folder}/.written; rm {folder}/.written")
    fails(attic, f"{inside} touch /etc/cloudy/cloudy.yaml", "Read-only|Permission denied")
    for folder in ("/usr/bin", "/etc", "/boot", "/var", "/srv"):
        fails(attic, f"{inside} touch {folder}/x", "Read-only")
    # The lab itself leaves only these of the kernel's settings writable.
    says(attic, f"{inside} findmnt -no OPTIONS --target /proc/sys/net | tail -n 1", "^ro,")
    fails(attic, f"{inside} cat /etc/shadow", "Permission denied")
    attic.sh("touch /home/letter /dev/sdz")
    for hidden in ("/home/letter", "/dev/sdz", "/proc/1/cmdline"):
        never(attic, f"{inside} test -e {hidden}")
    attic.sh(f"rm /home/letter /dev/sdz; {inside} ping -c 1 127.0.0.1")

    fails(attic, f"cd /; {AS_NOBODY} cloudy members", "Permission denied")
    fails(attic, f"{AS_NOBODY} ls /var/lib/cloudy", "Permission denied")
    attic.sh(f"cd /; {AS_NOBODY} --regid cloudy cloudy members")
    fails(attic, f"cd /; {AS_NOBODY} --regid cloudy cloudy leave", "needs the role")


def set_up(attic: Box) -> None:
    attic.sh("cloudy setup --yes --name attic --community village --no-mdns --key new"
             " --engine /var/run/docker.sock")
    fails(attic, "cloudy setup --yes --community town", "with --force")
    soon(says, attic, "cloudy doctor", "permissions +ok")
    attic.sh("journalctl -u cloudy -o cat | sed -n 's/^ *password: *//p' | head -n 1 >password")
    attic.sh(LOGIN)
    assert "admin" in attic.sh("cloudy --api http://127.0.0.1:7000 whoami")


def join(lan: Lan, attic: Box) -> Box:
    """A second node, which is returned, and stock Serf."""
    key, cellar = attic.sh("cat /etc/cloudy/gossip.key"), lan.debian_box("cellar", lan.at(4))
    lan.lend_class_archives(cellar)
    cellar.sh(f"{APT} {PACKAGE}")
    cellar.sh("install -m 600 -o cloudy -g cloudy /dev/stdin /etc/cloudy/gossip.key", key)
    cellar.sh(f"cloudy setup --yes --name loft --community village --no-mdns --join {attic.ip}")
    soon(sees, attic, "loft")
    soon(sees, cellar, "attic")
    fails(cellar, "cloudy setup --yes --force --name other", "known as loft to others")
    stock = lan.switch
    stock.start("serf", f"serf agent -node=stock -bind={stock.ip} -encrypt={key.strip()} -join={attic.ip}")
    soon(sees, cellar, "stock")
    soon(says, stock, "serf members", "loft")
    cellar.sh("cloudy announce --type website --name page --port 8080")
    soon(says, attic, "cloudy services", "page .*website .*loft")
    return cellar


def serve_a_page_and_move(lan: Lan, attic: Box, cellar: Box) -> None:
    attic.sh("cat >compose.yaml; cloudy stack create page -f compose.yaml", PAGE)
    finds_page(cellar, attic)
    attic.sh("cat >bad.yaml", "services:\n  bad:\n    privileged: true\n    image: busybox:1.36\n")
    fails(attic, "cloudy stack create bad -f bad.yaml", "compose.yaml line 3")

    attic.sh("ip address flush dev eth0")
    link.add_address(attic, f"{NETWORK}.200", "eth0")
    attic.sh(f"ip route add default via {lan.switch.ip}")
    soon(says, cellar, "cloudy members", f"attic .*{attic.ip}.*alive")
    finds_page(cellar, attic)
    soon(says, attic, "cloudy doctor", attic.ip)


def enable_modules(attic: Box) -> None:
    attic.sh("cloudy module enable syncthing")
    soon(serves, attic, "syncthing")
    soon(says, attic, "cloudy module", "syncthing +running +ok")
    attic.sh(f"cat >{CONFIG}/81.yaml; systemctl reload cloudy", "services: {bind: {enabled: true, port: 53}}")
    soon(serves, attic, "bind")
    says(attic, "ps -o user=,args= -C named", "^cloudy .*named")
    attic.sh(f"rm {CONFIG}/81.yaml; systemctl reload cloudy")


@contextmanager
def same_syncthing(attic: Box) -> Iterator[None]:
    process = "pgrep -o -u cloudy syncthing"
    before = attic.sh(process)
    yield
    soon(serves, attic, "syncthing")
    assert attic.sh(process) == before


def reload(attic: Box) -> None:
    attic.sh(f"cat >{CONFIG}/90.yaml; systemctl reload cloudy", "log: {level: debug}")
    attic.sh(f"cat >{CONFIG}/90.yaml", "log: {level: loud}")
    fails(attic, "systemctl reload cloudy", "Job for cloudy.service failed")
    attic.sh(f"rm {CONFIG}/90.yaml")


@contextmanager
def unnoticed(attic: Box, cellar: Box) -> Iterator[None]:
    """Meanwhile somebody reads the page, and the other node sends events."""
    ended = threading.Event()

    def keep_visiting() -> None:
        for visits in count():
            cellar.sh(visit(attic))
            if visits % 8 == 0:
                cellar.api("/v1/events", {"name": "upgrade"})
            if ended.wait(0.5):
                return

    with ThreadPoolExecutor(1) as thread:
        visitor = thread.submit(keep_visiting)
        try:
            yield
        finally:
            ended.set()
        visitor.result()


def upgrade(attic: Box) -> None:
    agent = main_pid(attic)
    attic.sh(f"touch before; {APT} {PACKAGE}")
    soon(replaces_agent, attic, agent)
    fails(attic, "cloudy box reboot", "Box care is off")
    assert attic.sh(NEW_ARCHIVES)
    attic.sh("grep village /etc/cloudy/cloudy.yaml")
    soon(says, attic, "cloudy stack ls", "^page (?!.*down)")
    fails(attic, f"{APT} --allow-downgrades ./old.deb", "Could not go back")


def change_bind_and_java(attic: Box) -> None:
    agent = main_pid(attic)
    attic.sh(f"rm {APPARMOR}; dpkg-trigger --no-await --by-package=bind9 /usr/sbin/named")
    attic.sh("dpkg --configure -a")
    says(attic, ADDITIONS, "^1$")
    assert main_pid(attic) == agent
    attic.sh(f"touch before; {OTHER_JAVA}")
    assert not attic.sh(NEW_ARCHIVES)
    soon(replaces_agent, attic, agent)


def save_a_mistake(attic: Box) -> None:
    agent = main_pid(attic)
    attic.sh(f"cat >{CONFIG}/90.yaml", "log:\n  level:info\n")
    says(attic, f"dpkg --install {PACKAGE}", "a space is missing after the colon")
    attic.sh(OTHER_JAVA)
    assert main_pid(attic) == agent
    attic.sh(f"rm {CONFIG}/90.yaml; sync {CONFIG}")


def crash(attic: Box) -> None:
    """The next agent has a short watchdog, until the box boots."""
    agent = main_pid(attic)
    attic.sh(f"""install -Dm 644 /dev/stdin /run/systemd/system/cloudy.service.d/test.conf
        systemctl daemon-reload; kill -9 {agent}""", "[Service]\nWatchdogSec=6\n")
    soon(replaces_agent, attic, agent)


def hang(attic: Box) -> None:
    def last_fed() -> float:
        return int(attic.sh("systemctl show -P WatchdogTimestampMonotonic cloudy")) / 1e6

    agent, since = main_pid(attic), last_fed()
    until("the watchdog has been fed for two of its periods", lambda: last_fed() > since + 12)
    assert main_pid(attic) == agent
    attic.sh(f"kill -STOP {agent}")
    soon(replaces_agent, attic, agent)
    soon(says, attic, "journalctl -u cloudy -o cat", "Watchdog timeout")


def is_back(attic: Box, cellar: Box, keys: str) -> None:
    assert attic.sh(NODE_KEYS) == keys
    soon(serves, attic, "syncthing")
    soon(sees, cellar, "attic")
    finds_page(cellar, attic)


def back_up_and_purge(attic: Box) -> None:
    attic.sh("cloudy backup node /var/backups/attic.tar.gz")
    fails(attic, f"{AS_NOBODY} cat /var/backups/attic.tar.gz", "Permission denied")
    fails(attic, "cloudy restore /var/backups/attic.tar.gz", "agent.* run")
    attic.sh("""install -D /etc/hostname /var/lib/cloudy/stacks/page/data/photo
        mkdir mine; touch mine/file; mount --mkdir --bind mine /var/lib/cloudy/mine""")
    fails(attic, "dpkg --purge cloudy", "unmount that first")
    attic.sh("umount /var/lib/cloudy/mine; test -e mine/file")
    says(attic, "apt-get purge -y -qq cloudy", "now in /var/lib/cloudy.purged-")
    attic.sh("""cd /var/lib/cloudy.purged-*
        cmp /etc/hostname stacks/page/data/photo; test ! -e identity/node.key""")


def replace_damaged_archives(attic: Box) -> None:
    """That must leave an agent's containers alone. A running agent could take this one for its leftover."""
    attic.sh("""systemctl stop cloudy; adduser --quiet cloudy docker
        echo other | dd of=/var/cache/cloudy/cloudy.jsa bs=1M seek=8 conv=notrunc; touch before""")
    attic.sh(f"{ENGINE} --json @- 'http://localhost/containers/create?name=carrier'",
             '{"Image": "busybox:1.36", "Cmd": ["true"], "Labels": {"cloudy.carrier": "of a backup"}}')
    attic.sh(OTHER_JAVA)
    assert attic.sh(NEW_ARCHIVES)
    attic.sh(f"{ENGINE} -X DELETE http://localhost/containers/carrier")


def restore(lan: Lan, attic: Box, keys: str) -> None:
    lan.lend_class_archives(attic)
    attic.sh(f"{APT} {PACKAGE}")
    assert attic.sh(NODE_KEYS) != keys
    replace_damaged_archives(attic)
    attic.sh("""cloudy restore /var/backups/attic.tar.gz; systemctl start cloudy
        rm -rf /etc/cloudy.before-restore /var/lib/cloudy.before-restore""")
    soon(succeeds, attic, LOGIN)


def remove(lan: Lan, attic: Box, keys: str) -> None:
    soon(serves, attic, "syncthing")
    attic.sh("pkill -STOP -u cloudy syncthing")  # A module's process that does not end when it is asked to.
    attic.sh("cloudy stack rm page --data; apt-get remove -y -qq cloudy; test -s /etc/cloudy/cloudy.yaml")
    says(attic, ADDITIONS, "^0$")
    never(attic, "pgrep -u cloudy")
    lan.lend_class_archives(attic)
    attic.sh(f"{APT} {PACKAGE}")
    assert attic.sh(NODE_KEYS) == keys
    attic.sh("apt-get purge -y -qq cloudy; rm -r /var/lib/cloudy.purged-*")
    lacks(attic, "getent passwd", "^cloudy:")


def test_package(lan: Lan, pytestconfig: pytest.Config) -> None:
    """It begins with today's program as an older version; test_life upgrades from the last release."""
    attic, released = lan.debian_box("attic", lan.at(3), *DOCKER), pytestconfig.option.released_package
    old = released or repacked(lan.package, "0.0.1", lan.lab.folder, has_other_jars=True)
    shutil.copy(old, attic.path("/root/old.deb"))
    add_busybox_image(attic)
    before = files_of(attic)
    banner = attic.sh(f"{APT} ./old.deb")
    assert released or re.search(rf"http://{attic.ip}/\s+Setup code: \S{{20}}", banner)
    is_installed(attic)
    has_few_rights(attic)
    set_up(attic)
    keys, cellar = attic.sh(NODE_KEYS), join(lan, attic)
    serve_a_page_and_move(lan, attic, cellar)
    enable_modules(attic)
    with unnoticed(attic, cellar), same_syncthing(attic):
        upgrade(attic)
        soon(sees, cellar, "attic")
    is_installed(attic)
    has_few_rights(attic)
    for step in (reload, change_bind_and_java, save_a_mistake, crash):
        with same_syncthing(attic):
            step(attic)
    hang(attic)
    for _ in range(pytestconfig.option.cuts):
        attic.cut_power()
        attic.power_on()
        soon(sees, attic, "attic")
    is_back(attic, cellar, keys)
    back_up_and_purge(attic)
    restore(lan, attic, keys)
    is_back(attic, cellar, keys)
    cellar.cut_power()
    remove(lan, attic, keys)
    assert not files_of(attic) - before
