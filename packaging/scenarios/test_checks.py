"""The general checks fail when what they watch is broken."""
import pytest
from lab import Failure, until

from . import checks
from .app import App
from .conftest import Begin
from .plans import Plan


def sql(app: App, statement: str) -> None:
    container = app.container(app.release).rpartition("/")[2]
    app.home.attic.sh(f"docker exec -i {container} psql -h /tmp -U ledger postgres", statement)


def delete(app: App, entry: str) -> None:
    sql(app, f"delete from entries where entry = '{entry}'")


def test_each_check_can_fail(begin: Begin, monkeypatch: pytest.MonkeyPatch) -> None:
    story = begin(Plan.parse("+private"))
    story.tell("install", "back-up")
    assert not story.faults
    attic, app = story.home.attic, story.apps[0]
    monkeypatch.setattr(checks, "PATIENCE", 10)

    app.answers.append(attic.api("/v1/backups"))  # Being told of a backup that lacks them is not enough.
    until("it has a newer entry", lambda: set(app.acknowledged()) - app.present)
    delete(app, min(set(app.acknowledged()) - app.present))
    with pytest.raises(Failure, match=f"acknowledged entries are gone.*{app.name}_"):
        checks.no_write_is_missing(app)

    sql(app, "alter table entries add check (false) not valid")
    attic.sh(f"chown 1 {app.data()}/files/photo.jpg; cloudy web allow {app.name} joan pere")
    with pytest.raises(Failure, match="photo.jpg"):
        checks.files_are_unchanged(app)
    until("pere gets in", lambda: checks.visit(app, "pere"))
    with pytest.raises(Failure, match="pere.* get in"):
        checks.only_the_allowed_get_in(app)
    with pytest.raises(Failure, match="takes no writes"):
        checks.takes_writes(app)

    attic.sh(f"cloudy stack down {app.name}")
    with pytest.raises(Failure, match="opens"):
        checks.opens(app)
    with pytest.raises(Failure, match="state is down"):
        checks.status_is_ok(app)


def test_a_named_backup_excuses_only_what_was_rolled_back_and_only_while_it_lasts(
    begin: Begin, monkeypatch: pytest.MonkeyPatch
) -> None:
    story = begin(Plan.parse("+public"))
    story.tell("install")
    attic, app = story.home.attic, story.apps[0]
    older = min(app.present & set(app.acknowledged()))
    story.tell("fail-update")
    assert not story.faults
    monkeypatch.setattr(checks, "PATIENCE", 10)
    (backup,), returned = checks.named_backups(app), min(app.set_aside)

    sql(app, f"insert into entries (entry) values ('{returned}')")
    for entry in (older, returned):
        checks.no_write_is_missing(app)
        delete(app, entry)
        with pytest.raises(Failure, match=f"had before this step are gone, such as {entry}"):
            checks.no_write_is_missing(app)

    attic.sh(f"cloudy backup rm {backup}")
    with pytest.raises(Failure, match="acknowledged entries are gone"):
        checks.no_write_is_missing(app)
