"""Today's build in one community with a live node of the last release."""

from __future__ import annotations

from pathlib import Path

from lab import Host, Lab, until
from lab.link import make_switch, plug

from .street import agreed


def join(lab: Lab, switch: Host, older: Path) -> list[Host]:
    make_switch(switch, "10.138.0.254")
    boxes = [lab.host("today"), lab.host("release", older)]
    for number, box in enumerate(boxes):
        plug(box, switch, f"10.138.0.{number + 1}")
        if number:
            key = boxes[0].sh("cat /etc/cloudy/gossip.key")
            box.sh("install -m 600 -o cloudy /dev/stdin /etc/cloudy/gossip.key", key)
        box.sh(f"cloudy setup --yes --community street {f'--join {boxes[0].ip}' if number else ''}")
        box.sh("cat >/etc/cloudy/conf.d/00.yaml", f"alerts: {{to: ['http://{switch.ip}:8025/']}}")
        box.start_agent()
        box.sh(f"cloudy announce --type website --name page-of-{box.name} --port 8080")
        box.sh("cloudy module enable copies; cloudy module config copies offer.room=4g own.trials=false")
        box.sh("cloudy module enable watch")
    return boxes


def discovery(box: Host, other: Host) -> None:
    until(f"{box.name} finds {other.name}", lambda: f"page-of-{other.name}" in str(box.api("/v1/services")))


def copies(box: Host, other: Host) -> None:
    until(f"{box.name} asks {other.name} for room", lambda: box.sh(f"cloudy copies ask {other.name}"))
    other.sh(f"cloudy copies allow {box.name} 1g")

    def is_stored() -> bool:
        box.sh("cloudy copies now")
        return bool(other.sh(f"find /var/lib/cloudy -type f -path '*/{box.name}-*/snapshots/*'"))

    until("and stores a backup there", is_stored)


def watch(box: Host, other: Host) -> None:
    box.sh(f"cloudy module config watch watchers={other.name}")
    until(f"{other.name} watches {box.name}", lambda: other.sh(f"cloudy watch allow {box.name}"))


def upgrade(old: Host, today: Host, switch: Host) -> None:
    """The agreements outlast the upgrade of the other node, and an ending then reaches it."""
    old.cut_power()
    old.tree = today.tree
    old.power_on()
    plug(old, switch, old.ip)
    old.start_agent()
    for box, other in ((old, today), (today, old)):
        stored = f"{other.name}: has copies of all"
        until(f"{box.name} still stores its backups", lambda: stored in box.sh("cloudy copies now || true"))

    def states() -> list[str]:
        return [it["state"] for it in old.api("/v1/agreements")["agreements"]]

    until("copies and watch are still granted both ways", lambda: states() == ["granted"] * 4)
    today.sh(f"cloudy agreements end {old.name}")
    until("and end at both nodes", lambda: states() == ["ended"] * 4)


def run(lab: Lab, older: Path) -> None:
    """Checks both directions, with the modules' own commands."""
    switch = lab.host("switch")
    today, old = join(lab, switch, older)
    for check in (discovery, copies, watch):
        check(today, old)
        check(old, today)
    for kind in ("copies", "watch"):
        until(f"{kind} is among the agreements", lambda: agreed(today, old, kind, "granted"))
    upgrade(old, today, switch)
