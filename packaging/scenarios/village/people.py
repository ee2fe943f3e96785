"""What people do in the village each day, and what they would ask."""
from __future__ import annotations

import hashlib
import json
import random
import re
import shutil
import subprocess
from collections.abc import Callable, Iterator
from datetime import datetime
from typing import Any

from . import usb
from .box import Box
from .first_day import PASSWORD, PHOTOS, compose
from .village import ZONE, Village

NOTES, DIARY, DOOR = f"notes.attic.{ZONE}", f"diary.attic.{ZONE}", f"attic.{ZONE}"
HOUR = 3600
MOST_MEMORY = 220 << 20
MOST_LOG = 4 << 20
MOST_DISK = 600 << 20


def find(village: Village, name: str) -> tuple[Box | None, str]:
    """Looks a name up as a phone does: the first DNS server that answers is believed."""
    for box in village.boxes.values():
        if box.is_on and village.runs(box, "bind"):
            asked = village.bridge.ask("dig", "+short", "+time=2", "+tries=1", f"@{box.ip}", name, "A")
            if asked.returncode == 0:
                return box, asked.stdout.strip()
    return None, ""


def browse(village: Village, url: str, *words: str) -> subprocess.CompletedProcess[str]:
    """Opens a page of attic by its name and padlock."""
    _, address = find(village, NOTES)
    names = [
        word for name in (NOTES, DIARY, DOOR) for word in ("--resolve", f"{name}:443:{address or '0.0.0.0'}")
    ]
    trust = ["--cacert", f"{village.folder}/root.pem"]
    return village.bridge.ask("curl", "-sS", "-m", "15", *trust, *names, *words, f"https://{url}")


def notes_page(village: Village, *words: str) -> subprocess.CompletedProcess[str]:
    return browse(village, f"{NOTES}/cgi-bin/notes", *words)


# Deeds.


def write_note(village: Village, chance: random.Random) -> str:
    note = f"{len(village.notes)} {chance.getrandbits(64):x}"
    if notes_page(village, "--data-binary", note + "\n").stdout == "ok\n":
        village.notes.append(note)
        return "wrote a note"
    return "could not write a note"


def take_photo(village: Village, chance: random.Random) -> str:
    box = village.boxes[chance.choice(["attic", "cellar"])]
    folder = box.disk / PHOTOS if box.is_on else None
    if folder is None or not folder.is_dir():
        return "could not save a photo"
    name, content = f"{len(village.photos)}.jpg", chance.randbytes(chance.randrange(1000, 300_000))
    try:
        with open(folder / name, "wb") as file:
            file.write(content)
        subprocess.run(["sync", str(folder / name), str(folder)], check=True, capture_output=True)
    except (OSError, subprocess.CalledProcessError):
        (folder / name).unlink(missing_ok=True)
        return "could not save a photo"
    village.photos[name] = hashlib.sha256(content).hexdigest()
    return f"saved a photo on {box.name}"


def update_app(village: Village, chance: random.Random) -> str:
    attic = village.boxes["attic"]
    if not attic.is_on:
        return "attic is off"
    try:
        (attic.disk / "notes.yaml").write_text(compose("notes") + f"# {chance.getrandbits(32)}\n")
    except OSError as e:
        return f"could not write the new file: {e}"
    done = attic.cloudy("stack", "update", "notes", "-f", "/mnt/notes.yaml", seconds=300)
    return (
        "updated the app"
        if done.returncode == 0
        else f"could not update the app: {done.stderr[-200:].strip()}"
    )


def save_app(village: Village, _: random.Random) -> str:
    attic = village.boxes["attic"]
    done = attic.cloudy("backup", "create", "notes", seconds=300) if attic.is_on else None
    return "saved the app" if done and done.returncode == 0 else "could not save the app"


def restore_app(village: Village, _: random.Random) -> str:
    """Brings back the backup of just now: no note may be missing then."""
    attic = village.boxes["attic"]
    saved = re.search(r"notes_\w+Z", attic.cloudy("backup", "create", "notes", seconds=300).stdout)
    done = saved and attic.cloudy("backup", "restore", saved[0], "--replace", seconds=300)
    return "restored the app" if done and done.returncode == 0 else "could not restore the app"


def copy_now(village: Village, _: random.Random) -> str:
    return village.boxes["attic"].cloudy("copies", "now", seconds=300).stdout


def try_app(village: Village, _: random.Random) -> str:
    """Somebody installs an app, or has seen enough of it."""
    attic = village.boxes["attic"]
    if not attic.is_on:
        return "attic is off"
    if attic.cloudy("stack", "show", "guest").returncode == 0:
        done = attic.cloudy("stack", "rm", "guest", "--data", seconds=300)
        return "removed an app" if done.returncode == 0 else f"could not remove an app: {done.stderr[-200:]}"
    try:
        (attic.disk / "guest.yaml").write_text(compose("guest"))
    except OSError as e:
        return f"could not write a file: {e}"
    done = attic.cloudy("stack", "create", "guest", "-f", "/mnt/guest.yaml", seconds=300)
    return "installed an app" if done.returncode == 0 else f"could not install an app: {done.stderr[-200:]}"


def read_diary(village: Village) -> str:
    """Maria opens her diary on a new phone; returns what is in her way, if anything."""
    jar = village.folder / "cookies"
    jar.unlink(missing_ok=True)
    page = ("-L", "--max-redirs", "8", "-b", str(jar), "-c", str(jar), "-H", "Accept: text/html")
    form = browse(village, f"{DIARY}/cgi-bin/notes", *page)
    hidden = dict(re.findall('name="(to|form)" value="([^"]*)"', form.stdout))
    if "form" not in hidden:
        return f"it does not ask who she is: {form.stderr.strip() or form.stdout[-200:]}"
    filled = {
        "to": hidden["to"].replace("&amp;", "&"),
        "form": hidden["form"],
        "login": "maria",
        "password": PASSWORD,
    }
    fields = [word for name, value in filled.items() for word in ("--data-urlencode", f"{name}={value}")]
    opened = browse(village, f"{DOOR}/.cloudy/login", *page, "-w", "%{http_code} %{url_effective}", *fields)
    wanted = f"200 https://{DIARY}/cgi-bin/notes"
    return "" if opened.stdout.endswith(wanted) else f"after the login: {opened.stderr}{opened.stdout[-200:]}"


DEEDS: list[Callable[[Village, random.Random], str]] = (
    [write_note] * 4 + [take_photo] * 3 + [update_app, save_app, try_app]
)


# Questions. Each yields what is not as people want it.


def names(village: Village) -> Iterator[str]:
    for box in village.boxes.values():
        if box.is_on and village.runs(box, "bind"):
            for name, wanted in [(NOTES, village.boxes["attic"])] + [
                (f"{it.name}.{ZONE}", it) for it in village.boxes.values()
            ]:
                if wanted.is_on:
                    asked = village.bridge.ask(
                        "dig", "+short", "+time=2", "+tries=1", f"@{box.ip}", name, "A"
                    )
                    if asked.stdout.strip() != wanted.ip:
                        yield f"{box.name} says that {name} is {asked.stdout.strip() or 'unknown'}"


def notes(village: Village) -> Iterator[str]:
    if village.boxes["attic"].is_on:
        page = notes_page(village)
        lost = [note for note in village.notes if note not in page.stdout.splitlines()]
        if page.returncode or lost:
            said = page.stderr.strip() or page.stdout[:100]
            yield f"{len(lost)} of {len(village.notes)} notes are missing; their page says: {said}"


def logins(village: Village) -> Iterator[str]:
    if village.boxes["attic"].is_on:
        trouble = read_diary(village)
        if trouble:
            yield f"maria cannot open her diary: {trouble}"


def graphs(village: Village) -> Iterator[str]:
    """The mast has one port that is used and one that is not, and no trouble."""
    mill = village.boxes["mill"]
    if mill.is_on:
        links = mill.api("/v1/modules/graphs/links").get("links", [])
        known = [link for link in links if link["device"] == "mast"]
        if len(known) != 2 or any(link["troubles"] for link in links):
            yield f"the graphs of mill say of a mast that is well: {json.dumps(links)[:400]}"


def photos(village: Village) -> Iterator[str]:
    boxes = [village.boxes[name] for name in ("attic", "cellar")]
    if all(box.is_on for box in boxes):
        for box in boxes:
            lost = [name for name, digest in village.photos.items() if hashed(box, name) != digest]
            if lost:
                yield f"{box.name} lacks {len(lost)} of {len(village.photos)} photos: {lost[:5]}"


def hashed(box: Box, name: str) -> str:
    try:
        return hashlib.sha256((box.disk / PHOTOS / name).read_bytes()).hexdigest()
    except OSError:
        return ""


def age(box: Box, made: str) -> float:
    """Returns how many hours ago something was, by the clock of a box."""
    return (box.clock.now() - datetime.fromisoformat(made[:19] + "+00:00").timestamp()) / HOUR


def backups(village: Village) -> Iterator[str]:
    attic = village.boxes["attic"]
    if attic.is_on:
        for stack in ("notes", "diary"):
            saved = [it for it in attic.api("/v1/backups").get("backups", []) if it["stack"] == stack]
            if not saved or min(abs(age(attic, it["made"])) for it in saved) > 25:
                yield f"the newest backup of {stack} is of {saved[0]['made'] if saved else 'never'}"


def places(village: Village) -> list[dict[str, Any]]:
    """Returns what attic knows of those places of its copies that can be reached."""
    attic = village.boxes["attic"]
    known = attic.api("/v1/modules/copies/copies").get("neighbours", []) if attic.is_on else []
    return [it for it in known if it["node"] == usb.NAME or village.boxes[it["node"]].is_on]


def copies(village: Village) -> Iterator[str]:
    """Neighbours that can be reached have a backup of the last day."""
    attic = village.boxes["attic"]
    for friend in places(village):
        made = {it["name"]: it["made"] for it in friend["copies"]}
        for what in ("notes", "diary", "the node itself"):
            if what not in made or abs(age(attic, made[what])) > 25:
                problem = friend["problem"] or "no problem"
                yield f"{friend['node']} has {what} of {made.get(what, 'never')}: {problem}"


def proofs(village: Village) -> Iterator[str]:
    """What is said to be there is read whole, and started: too much work for each night."""
    attic = village.boxes["attic"]
    saved = [it["id"] for it in attic.api("/v1/backups")["backups"] if it["stack"] == "notes"]
    commands = [("backup", "check", saved[0]), ("backup", "check", saved[-1])]
    commands += [("copies", "check", friend["node"]) for friend in places(village)]
    for words in [*commands, ("copies", "trial", "notes")]:
        done = attic.cloudy(*words, seconds=300)
        if done.returncode:
            yield f"cloudy {' '.join(words)}: {done.stderr[-400:].strip()}"


def of_absent(village: Village, trouble: str) -> bool:
    """Tells whether somebody rightly complains of a box that is off."""
    return any(box.name in trouble for box in village.boxes.values() if not box.is_on)


def states(village: Village) -> Iterator[str]:
    for box in village.boxes.values():
        if box.is_on:
            modules = box.api("/v1/modules").get("modules", [])
            if not modules:
                yield f"the agent of {box.name} does not answer"
            for it in modules:
                # Its other issues are judged as alerts.
                well = it["phase"] == "running" and it["serving"]
                if it["enabled"] and not well and not of_absent(village, it["evidence"]):
                    yield f"{it['id']} of {box.name} is {it['phase']}, {it['health']}: {it['evidence']}"
    if village.boxes["attic"].is_on:
        for stack in village.boxes["attic"].api("/v1/stacks").get("stacks", []):
            if stack["state"] != "ok":
                yield f"the stack {stack['name']} is {stack['state']}"


def alerts(village: Village) -> Iterator[str]:
    """What was told is over, once it is."""
    for node, told in village.troubled().items():
        if village.boxes[node].is_on and told and not of_absent(village, json.dumps(told)):
            yield f"{node} still alerts of {json.dumps(told)}"


def bounds(village: Village) -> Iterator[str]:
    for box in village.boxes.values():
        if box.is_on and box.process("agent"):
            memory = box.ask("sh", "-c", "awk '/VmRSS/{print $2}' /proc/$(cat /run/agent.pid)/status").stdout
            if int(memory or 0) << 10 > MOST_MEMORY:
                yield f"the agent of {box.name} takes {int(memory) >> 10} MiB"
            if len(box.log("agent")) > MOST_LOG:
                yield f"the agent of {box.name} logged {len(box.log('agent')) >> 20} MiB"
            if shutil.disk_usage(box.disk).used > MOST_DISK:
                yield f"{box.name} has filled {shutil.disk_usage(box.disk).used >> 20} MiB of its disk"


QUESTIONS: list[Callable[[Village], Iterator[str]]] = [
    backups,
    copies,
    states,
    alerts,
    graphs,
    photos,
    names,
    notes,
    logins,
    bounds,
]


def complaints(village: Village) -> Iterator[str]:
    """Yields all that is not as people want it. What is asked last is the most work."""
    for question in QUESTIONS:
        yield from question(village)
