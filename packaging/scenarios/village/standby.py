"""Mill becomes the standby node for the notes, and attic dies."""
from __future__ import annotations

import random
import re
from collections.abc import Callable, Iterator

from lab.commands import within

from . import people
from .box import Box
from .first_day import must, upgrade
from .village import Complaint, Village


def expect(what: str, is_so: Callable[[], bool]) -> str:
    if not within(600, is_so):
        raise Complaint(f"it never happened: {what}")
    return what


def is_ready(box: Box) -> bool:
    return [it["state"] for it in box.api("/v1/modules/standin/apps").get("apps", [])] == ["ready"]


def agree(attic: Box, mill: Box) -> str:
    """Returns the password for the take-over."""
    mill.run_docker()
    upgrade(mill)
    for box, module in ((mill, "web"), (mill, "standin"), (attic, "standin")):
        must(box, "module", "enable", module)
    shown = attic.told("web", "root", "show", "/mnt/root.p12", "--password-file", "/mnt/password")
    must(mill, "module", "config", "web", f"root={re.findall('[0-9A-F:]{95}', shown)[0]}")
    must(attic, "web", "sign", "mill", "--root", "/mnt/root.p12", "--password-file", "/mnt/password")
    asked = attic.told("standin", "ask", "notes", "mill", "--silence", "5m")
    must(mill, "standin", "allow", "attic/notes")
    return str(re.findall(r"you: (\S+)", asked)[0])


def fail_over(village: Village, chance: random.Random) -> Iterator[str]:
    attic, mill = village.boxes["attic"], village.boxes["mill"]

    def write() -> bool:
        before = len(village.notes)
        people.write_note(village, chance)
        return len(village.notes) > before

    def has_all() -> bool:
        return set(village.notes) <= set(people.notes_page(village).stdout.splitlines())

    expect("attic takes a note", write)
    password = agree(attic, mill)
    yield expect("mill is ready to stand in", lambda: is_ready(attic))
    attic.cut_power()
    yield expect("the power of attic is cut, and mill shows all notes", has_all)
    if write():
        raise Complaint("a read-only replica acknowledged a note")
    people.browse(village, f"{people.NOTES}/.cloudy/copy", "-d", f"password={password}")
    yield expect("mill takes a note after the take-over", write)
    attic.turn_on()
    yield expect("the notes are home again, without a question", lambda: is_ready(attic) and has_all())
