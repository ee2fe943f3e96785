"""The first day: what owners configure, install and agree on."""
from __future__ import annotations

import shutil
import subprocess

from lab.commands import Failure, run, within

from . import usb
from .box import Box
from .village import NETWORK, SERVICES, Village

IMAGE = "village/app:1"
# What the agents do by themselves every minute, they do every four seconds: a day is over sooner.
PACE = 15
# An app of the village: notes that are on the disk before whoever writes them hears "ok".
COMPOSE = """services:
  {name}:
    image: {image}
    init: true
    volumes: ["notes:/notes"]
    ports: ["{port}:8080"]
{health}    labels:
      cloudy.service.type: website
      cloudy.service.name: {name}
      cloudy.service.path: /cgi-bin/notes
volumes: {{notes: {{}}}}
"""
HEALTH = "    healthcheck: {test: [CMD, test, -d, /notes], interval: 5s, retries: 30}\n"
PORTS = {"notes": 8080, "diary": 8081, "guest": 8082}
NOTE = """#!/bin/sh
printf 'Content-Type: text/plain\\r\\n\\r\\n'
case $REQUEST_METHOD in
  POST)
    IFS= read -r line
    echo "$line" | dd of=/notes/all oflag=append conv=notrunc,fsync 2>/dev/null && echo ok
    ;;
  *) cat /notes/all 2>/dev/null ;;
esac
"""
OFFERS = "/v1/modules/syncthing/pending"
PHOTOS = "cloudy/services/syncthing/data/photos"
PASSWORD = "only for the village"


def compose(name: str) -> str:
    # The engine pays for each check with a process or two: one app that has any will do.
    return COMPOSE.format(name=name, image=IMAGE, port=PORTS[name], health=HEALTH if name == "notes" else "")


def configure(box: Box) -> None:
    """Writes what a node's owner does."""
    etc = box.disk / "etc"
    etc.mkdir(exist_ok=True)
    joined = ", ".join(f"{NETWORK}.{number}:7946" for number in range(1, len(SERVICES) + 1))
    lines = [
        f"node: {{name: {box.name}, data: /mnt/cloudy, community: village}}",
        f'gossip: {{bind: "0.0.0.0:7946", join: [{joined}]}}',
        "discovery: {mdns: false}",
        f"""containers: {{engine: "{'unix:///run/docker.sock' if 'engine' in box.programs else ''}"}}""",
        'api: {listen: "127.0.0.1:7000", socket: /run/cloudy.sock}',
        "services:",
        *("  " + line for line in SERVICES[box.name]),
        f'alerts: {{to: ["http://{NETWORK}.254:8025/{box.name}"]}}',
    ]
    (etc / "cloudy.yaml").write_text("\n".join(lines) + "\n")


def load_image(box: Box) -> None:
    """Makes the image of the village's apps of Debian's busybox: nothing is fetched from elsewhere."""
    image = box.folder / "image"
    (image / "bin").mkdir(parents=True)
    (image / "www/cgi-bin").mkdir(parents=True)
    shutil.copy("/bin/busybox", image / "bin/busybox")
    for program in run("busybox", "--list").split():
        if program != "busybox":
            (image / "bin" / program).symlink_to("busybox")
    script = image / "www/cgi-bin/notes"
    script.write_text(NOTE)
    script.chmod(0o755)
    change = ["--change", "ENV PATH=/bin", "--change", 'CMD ["httpd","-f","-p","8080","-h","/www"]']
    packed = subprocess.Popen(["tar", "-C", str(image), "-c", "."], stdout=subprocess.PIPE)
    subprocess.run(
        box.inside("docker", "import", *change, "-", IMAGE),
        stdin=packed.stdout,
        stdout=subprocess.DEVNULL,
        check=True,
    )
    packed.wait()
    shutil.rmtree(image)


def must(box: Box, *words: str) -> None:
    """Has a command succeed within some minutes: neighbours have to be found first."""
    if not within(120, lambda: box.cloudy(*words).returncode == 0):
        raise Failure(f"{box.name}: cloudy {' '.join(words)}: {box.cloudy(*words).stderr}")


def start_agents(village: Village) -> None:
    for box in village.boxes.values():
        configure(box)
        words = f"env JAVA_OPTS=-Dcloudy.pace={PACE} cloudy agent --config /mnt/etc/cloudy.yaml"
        box.run("agent", *words.split())
    for box in village.boxes.values():
        must(box, "members")


def upgrade(box: Box) -> None:
    """Gives a box the newest Cloudy, as its package does."""
    box.stop("agent")
    box.tree = box.newest
    configure(box)
    box.start("agent")


def settle(village: Village) -> None:
    """What its people do on the first day."""
    attic, cellar, mill = village.boxes.values()
    attic.run_docker()
    load_image(attic)
    start_agents(village)
    (attic.disk / "password").write_text(PASSWORD + "\n")
    for name in ("notes", "diary"):
        (attic.disk / f"{name}.yaml").write_text(compose(name))
        attic.told("stack", "create", name, "-f", f"/mnt/{name}.yaml")
        attic.told("backup", "schedule", name, "--at", "03:30")
        attic.told("backup", "create", name)
    attic.told("user", "add", "maria", "--password-file", "/mnt/password")
    share(attic, cellar)
    for friend in (cellar, mill):
        must(attic, "copies", "ask", friend.name, "600m")
        friend.told("copies", "allow", "attic", "600m")
    have_a_padlock(village, attic)
    must(attic, "web", "allow", "diary", "maria")
    usb.buy(attic)
    must(attic, "copies", "add", usb.NAME, usb.PLACE)


def have_a_padlock(village: Village, attic: Box) -> None:
    root = ("--password-file", "/mnt/password")
    attic.told("web", "root", "create", "/mnt/root.p12", *root)
    must(attic, "web", "sign", "attic", "--root", "/mnt/root.p12", *root)
    authority = ["openssl", "pkcs12", "-in", f"{attic.disk}/root.p12", "-nokeys", "-passin"]
    (village.folder / "root.pem").write_text(run(*authority, f"file:{attic.disk}/password"))


def share(one: Box, other: Box) -> None:
    """Two boxes have a folder of photos in common."""
    must(one, "sync", "with", other.name, "photos")
    must(other, "sync", "accept", one.name)
    if not within(120, lambda: bool(other.api(OFFERS).get("folders"))):
        raise Failure(f"{other.name} is offered no folder")
    offered = other.api(OFFERS)["folders"][0]["folder"]
    must(other, "sync", "accept", "--folder", offered, "--path", f"/mnt/{PHOTOS}")
