"""What must be true of every app after every step, whatever the step was. Each check raises Failure."""
from __future__ import annotations

import json
import re
from collections.abc import Callable
from datetime import datetime
from typing import TypeVar

from lab import Failure, rest, until
from lab.commands import within
from lab.host import AGENT_SOCKET

from .app import App
from .ledger import Listing, entries_in_archive

PATIENCE = 180
Value = TypeVar("Value")


def eventually(ask: Callable[[], Value]) -> Value:
    """Returns the first answer. Links lose packets, and the node may be backing the app up by itself."""
    answers: list[Value] = []

    def is_answered() -> bool:
        try:
            answers.append(ask())
        except Failure:
            pass
        return bool(answers)

    return answers[0] if within(PATIENCE, is_answered) else ask()


def opens(app: App) -> None:
    """The right release answers by name, and nobody had to use a terminal."""
    def is_back() -> bool:
        if (release := app.read().release) != app.release.name:
            raise Failure(f"{release} answers")
        return True

    until(f"{app.release.name} opens", is_back, PATIENCE)


def takes_writes(app: App, ways: tuple[str, ...] = ("name", "port")) -> None:
    """Without this, an app that acknowledges nothing would never lose anything."""
    with app.busy():
        for writer in (it for it in app.writers if it.way in ways):
            before = len(writer.acknowledged)
            if not within(PATIENCE, lambda: len(writer.acknowledged) > before):
                raise Failure(f"it takes no writes by {writer.way}")


def named_backups(app: App) -> set[str]:
    """Returns those that the owner was ever told of, and that are still there."""
    told = json.dumps([app.answers, app.home.attic.api("/v1/issues")])
    kept = {it["id"] for it in app.home.attic.api("/v1/backups")["backups"] if it["stack"] == app.name}
    app.named_backups |= {backup for backup in kept if re.search(rf"{backup}\b", told)}
    return app.named_backups & kept


def entries_in_backup(app: App, backup: str) -> set[str]:
    """Downloads only the database, as on the dashboard: a whole export needs free space."""
    attic, path = app.home.attic, f"/v1/backups/{backup}"
    entries: set[str] = set()
    for file in attic.api(f"{path}/files?name=postgresql.conf")["files"]:
        folder = f"{path}/folder?path={file['path'].rpartition('/')[0]}"
        entries |= entries_in_archive(app.home.street, rest.request(attic.path(AGENT_SOCKET), folder))
    return entries


def missing_entries(app: App) -> set[str]:
    expected = set(app.acknowledged())  # Before the listing, because the writers go on.
    return expected - eventually(app.read).entries


def data_are_as_of(app: App, as_of: str) -> None:
    """For a replica or a restore: it has all that was acknowledged until the time that its status gave."""
    missing, times = missing_entries(app) - app.set_aside - app.lost, app.acknowledged()
    limit = datetime.fromisoformat(as_of).timestamp()
    if ages := [limit - times[it] for it in missing if times[it] < limit]:
        raise Failure(f"data as of {as_of} lack {len(ages)} entries of up to {max(ages):.0f} s before that")


def no_write_is_missing(app: App) -> None:
    """An entry may be missing only since the step that wrote it, and while a named backup has it."""
    expected, before = set(app.acknowledged()), app.present
    app.present = eventually(app.read).entries
    app.lost -= app.present
    app.set_aside = expected - app.present - app.lost
    print(f"         {app.name}: {len(expected)} acknowledged, {len(app.set_aside)} missing")
    # A rollback's backup has the older entries too, but its owner is only told of the newer ones.
    if older := app.set_aside & before:
        app.lost |= older
        raise Failure(f"{len(older)} entries that it had before this step are gone, such as {min(older)}")
    are_in_named_backups(app, set(app.set_aside))


def are_in_named_backups(app: App, missing: set[str]) -> None:
    searched: set[str] = set()

    def all_are_found() -> bool:
        for backup in sorted(named_backups(app) - searched, reverse=True):
            found = missing & entries_in_backup(app, backup)
            print(f"         {len(found)} of them are in {backup}, which the owner was told of")
            searched.add(backup)
            missing.difference_update(found)
            if not missing:
                break
        return not missing

    if missing and not within(PATIENCE / 2, all_are_found):  # Issues may be a minute old.
        app.lost |= missing
        raise Failure(f"{len(missing)} of {len(app.acknowledged())} acknowledged entries are gone, such as"
                      f" {min(missing)}. Backups that the owner was told of: {sorted(searched)}")


def files_are_unchanged(app: App) -> None:
    before, app.files = app.files, eventually(app.list_files)
    if before != app.files:
        raise Failure(f"its files were {sorted(before - app.files)}, and are {sorted(app.files - before)}")


def visit(app: App, login: str) -> Listing | None:
    """Returns nothing if the person is refused. An error of the server is no refusal."""
    page = app.home.people[login].visit(app.url)
    return None if page.status in (401, 403) or page.asks_for_login else Listing.of(page)


def only_the_allowed_get_in(app: App) -> None:
    seen = {login: eventually(lambda: visit(app, login)) for login in app.home.people}
    users = {login: listing.user for login, listing in seen.items() if listing}
    if set(users) != app.allowed():
        raise Failure(f"{sorted(users)} get in, and {sorted(app.allowed())} may")
    if "sso" in app.values and any(login != user for login, user in users.items()):
        raise Failure(f"the app takes its visitors for others: {users}")
    if not app.has_port:
        try:
            page = app.home.people[""].fetch(app.port_url())
        except Failure:
            return
        raise Failure(f"its port is open to strangers: {page}")


def status_is_ok(app: App) -> None:
    """Visitors get the app, so its status must say so."""
    def is_ok() -> None:
        if (stack := app.call(app.stack))["state"] != "ok":
            raise Failure(f"it serves, but its state is {stack['state']}: {stack.get('problem')}")

    eventually(is_ok)


OF_AN_OPEN_APP: list[Callable[[App], None]] = [
    status_is_ok, takes_writes, no_write_is_missing, files_are_unchanged, only_the_allowed_get_in
]
