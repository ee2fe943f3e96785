"""The general checks fail when what they watch is broken."""
import pytest
from lab import Failure, until

from . import checks
from .conftest import Begin
from .plans import Plan


def test_each_check_can_fail(begin: Begin, monkeypatch: pytest.MonkeyPatch) -> None:
    story = begin(Plan.parse("+private"))
    story.tell("install", "back-up")
    assert not story.faults
    attic, app = story.home.attic, story.apps[0]
    monkeypatch.setattr(checks, "PATIENCE", 10)

    def sql(statement: str) -> None:
        container = app.container(app.release).rpartition("/")[2]
        attic.sh(f"docker exec -i {container} psql -h /tmp -U ledger postgres", statement)

    app.answers.append(attic.api("/v1/backups"))  # Being told of a backup that lacks them is not enough.
    sql("delete from entries")
    with pytest.raises(Failure, match=f"acknowledged entries are gone.*{app.name}_"):
        checks.no_write_is_missing(app)

    sql("alter table entries add check (false) not valid")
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
