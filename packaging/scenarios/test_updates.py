"""People write by name and by published port through a good, a failing, a cancelled and a killed update."""
import pytest

from .conftest import Begin
from .plans import APP_FACTORS, Plan


@pytest.mark.parametrize("place", APP_FACTORS["place"])
def test_updates_lose_nothing(begin: Begin, place: str) -> None:
    story = begin(Plan.parse(f"+{place}"))
    story.tell("install", "update", "fail-update", "cancel-update", "kill-update")
    assert not story.faults, "\n".join(story.faults)
    # Only the published port reaches a release that is not yet accepted; by name there is a maintenance page.
    assert not [entry for entry in story.apps[0].set_aside if entry.startswith("name-")]
