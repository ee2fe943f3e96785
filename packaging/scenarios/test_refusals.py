"""What the generated homes leave out must be refused, and change nothing."""
import pytest
from lab import Failure

from .app import App
from .conftest import Begin
from .home import SECOND_DISK, finish
from .plans import APP_FACTORS, NOT_OFFERED, Plan, complete


def test_what_is_not_offered_is_refused(begin: Begin) -> None:
    story = begin(Plan.parse("+tenant"))
    story.tell("install")
    attic = story.home.attic
    for number, values in enumerate(NOT_OFFERED, 2):
        app = App(story.home, number, complete(APP_FACTORS, ",".join(values)))
        with pytest.raises(Failure, match=r"(?i)\btenant|: 403 ") as refusal:
            if "second-disk" in values:
                finish(attic, app.call(f"{story.apps[0].stack}/move", {"to": SECOND_DISK}))
            else:
                app.create()
        print(f"{app}: {refusal.value}")
    managed = [it["name"] for it in attic.api("/v1/stacks")["stacks"] if it["managed"]]
    assert managed == [story.apps[0].name]
    story.check()
    assert not story.faults, "\n".join(story.faults)
