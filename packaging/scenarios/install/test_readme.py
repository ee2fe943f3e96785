"""Types the README's configuration and docs/rollout.md on two bare boxes, and then makes mistakes there."""
from __future__ import annotations

import shutil

from lab.box import Box

from ..expect import fails, has_no_issue, lacks, main_pid, says, sees, soon, succeeds
from .lan import AS_NOBODY, PACKAGE, PASSWORD, Lan, add_busybox_image
from .reader import Reader, blocks

MORE = "/etc/cloudy/conf.d/90.yaml"
JOURNAL = "journalctl -u cloudy -o cat"
RESTART = "systemctl restart cloudy"


def new_box(lan: Lan, name: str, number: int, suite: str) -> Box:
    box = lan.bare_box(name, lan.at(number), suite, "jq", "syncthing")
    shutil.copy(lan.package, box.path(f"/root/{PACKAGE}"))
    box.sh("echo debian >/etc/hostname; echo 'APT::Get::Assume-Yes yes;' >/etc/apt/apt.conf.d/yes")
    return box


def follow_the_pages(attic: Box, loft: Box) -> None:
    reader, boxes = Reader(), {"attic": attic, "loft": loft}
    for file, name, block in blocks("README.md"):
        if name:
            reader.follow(boxes[name], file, block)
    soon(says, attic, "cloudy doctor | awk '$2 == \"failing\" { print $1 }' | xargs", "^gossip$")
    # What the page says in prose.
    loft.sh("install -Dm 600 /dev/stdin /etc/credstore/gossip.key", attic.sh("cat /etc/cloudy/gossip.key"))
    loft.sh("install -Dm 600 /dev/stdin /etc/cloudy/admin.password", PASSWORD)
    shutil.copy("/bin/busybox", loft.path("/root"))
    loft.sh("echo wiki >/srv/index.html; systemd-run /root/busybox httpd -f -p 8080 -h /srv")
    for file, name, block in blocks("docs/rollout.md"):
        assert name, f"The page does not say on which box: {block}"
        if "busybox" in block:
            add_busybox_image(attic)
        if name in boxes:
            reader.follow(boxes[name], file, block)
    assert reader.commands >= 16


def check_as_the_service(loft: Box) -> None:
    for place in ("/etc/cloudy/roots.key", "/home/hidden.key"):
        loft.sh(f"install -m {644 if 'home' in place else 600} /etc/credstore/gossip.key {place}")
        loft.sh("cat >draft.yaml", f"gossip: {{encrypt_key_file: {place}}}")
        fails(loft, "cloudy config check --config draft.yaml", f"^draft.yaml:1:.*{place}")
    loft.sh("mv /etc/credstore/gossip.key .")
    fails(loft, "cloudy config check", "LoadCredential")
    loft.sh("mv gossip.key /etc/credstore")


def take_rights_away(loft: Box) -> None:
    agent, role = main_pid(loft), f"cd /; {AS_NOBODY} --regid cloudy cloudy whoami"
    loft.sh(f"cat >{MORE}; systemctl reload cloudy", "api: {operators: [nobody]}")
    says(loft, role, "operator")
    loft.sh(f"cat >{MORE}; systemctl reload cloudy", "gossip: {tags: {floor: top}}")
    says(loft, role, "viewer")
    says(loft, "cloudy doctor", "wait for a restart: gossip.tags")

    metrics = "curl -fsS -o /dev/null http://127.0.0.1:7000/metrics"
    loft.sh(f"{metrics}; cat >{MORE}; systemctl reload cloudy", "api: {metrics_from: []}")
    fails(loft, metrics, "401")
    has_no_issue(loft, "config-restart-needed")
    assert main_pid(loft) == agent


def start_without_an_address(attic: Box, loft: Box) -> None:
    loft.sh(f"cat >{MORE}", "gossip: {rpc: 10.1.2.44}")
    loft.sh(f"kill -9 {main_pid(loft)}")
    soon(says, loft, "systemctl show -P StatusText cloudy", "Waiting: .*90.yaml:1:.*10.1.2.44")
    soon(says, attic, JOURNAL, "Member failed node=loft")
    loft.sh("ip address add 10.1.2.44/32 dev lo")
    soon(sees, loft, "attic")

    loft.sh("ip address del 10.1.2.44/32 dev lo")
    fails(loft, RESTART, "Job for cloudy.service failed")
    says(loft, "systemctl show -P SubState cloudy", "^failed")
    fails(loft, "cloudy doctor", "90.yaml:1:")


def test_readme_and_rollout_page(lan: Lan) -> None:
    attic, loft = new_box(lan, "attic", 3, lan.suite), new_box(lan, "loft", 4, "trixie")
    follow_the_pages(attic, loft)
    for box in (attic, loft):
        soon(succeeds, box, "cloudy doctor")
        agent = main_pid(box)
        box.sh(f"cloudy config check; cloudy setup --yes --name {box.name}")
        if box is attic:
            box.sh("cloudy setup --engine /var/run/docker.sock")
        assert main_pid(box) == agent
        for port in (80, 7000):
            fails(lan.switch, f"curl -sS http://{box.ip}:{port}/", "Failed to connect")
    lacks(loft, JOURNAL, "Set this node up|password:")
    loft.sh("cloudy --api http://127.0.0.1:7000 login admin --password-file -", PASSWORD)
    check_as_the_service(loft)
    take_rights_away(loft)
    start_without_an_address(attic, loft)
