"""People write by name and by published port through a good, a failing, a cancelled and a killed update."""
import pytest
from lab import until

from .conftest import Begin
from .plans import APP_FACTORS, Plan
from .story import begin_broken_update


@pytest.mark.parametrize("place", APP_FACTORS["place"])
def test_updates_lose_nothing(begin: Begin, place: str) -> None:
    story = begin(Plan.parse(f"+{place}"))
    story.tell("install", "update", "fail-update", "cancel-update", "kill-update")
    assert not story.faults, "\n".join(story.faults)
    # Only the published port reaches a release that is not yet accepted; by name there is a maintenance page.
    assert not [entry for entry in story.apps[0].set_aside if entry.startswith("name-")]


def test_a_rollback_that_waits_for_disk_space_says_so_after_a_reboot(begin: Begin) -> None:
    story = begin(Plan.parse("+public"))
    story.tell("install", "fail-update")
    attic, app = story.home.attic, story.apps[0]
    earlier = attic.api(app.stack)["problem"]
    with app.busy():
        begin_broken_update(app, 240)
    attic.sh("fallocate -l 6G full || cat /dev/zero >>full || true")
    story.reboot()

    def names_the_disk() -> bool:
        problem = attic.api(app.stack).get("problem", "")
        assert problem != earlier
        return "MiB free" in problem

    until("it says why", names_the_disk, 600)  # The update goes on first, until its time is up.
    assert "\ufffd" not in str(attic.api("/v1/issues"))
    attic.sh("rm full")
    story.check()
    assert not story.faults, "\n".join(story.faults)
