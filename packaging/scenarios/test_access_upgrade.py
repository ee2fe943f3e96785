"""The access matrix finds the faults of 2027.01.02.1057, and an upgrade from it changes nobody's access."""
from __future__ import annotations

import json

from lab import Lab, until

from .access_matrix import CONTAINER, PORT, Cell, Matrix, await_apps, lock_and_sign_out, observe
from .home import Software
from .household import LAN, LAN6, LOCAL_NAME, SECOND_PORT, VPN, Household
from .repository import version_of


def who_opens_what(matrix: Matrix) -> set[tuple[str, str]]:
    return {(it.person, it.app) for it in matrix.admitted if it.by == PORT and it.host != "127.0.0.1"}


def issue(home: Household, code: str) -> str:
    return "".join(it for it in map(json.dumps, home.attic.api("/v1/issues")["issues"]) if code in it)


def test_the_release_fails_and_its_upgrade_says_what_is_open(lab: Lab, software: Software) -> None:
    assert version_of(software.released) == "2027.01.02.1057", "name its package with --released-package"
    home = Household(lab, software, runs_release=True)
    await_apps(home)
    lock_and_sign_out(home)
    before = observe(home)
    print(before.faults())
    assert Cell("files", "friend", PORT, "laptop", LAN) in before.wrongly_admitted
    assert ("diary", "stranger", CONTAINER, "laptop") in {it[:4] for it in before.wrongly_admitted}
    assert Cell("albums-second", "stranger", PORT, "laptop", LAN) in before.wrongly_admitted
    assert Cell("files", "signed-out", PORT, "laptop", LAN) in before.wrongly_admitted
    for place, host in (("phone", VPN), ("laptop", LAN6), ("laptop", LOCAL_NAME)):
        assert Cell("files", "family", PORT, place, host) in before.wrongly_refused

    home.attic.install(software.package)
    home.runs_release = False
    until("an issue names the guests", lambda: "quim" in issue(home, "family-unconfirmed"), 120)
    until("an issue names the open port", lambda: str(SECOND_PORT) in issue(home, "private-port-open"), 120)
    after = observe(home)
    assert who_opens_what(after) == who_opens_what(before)
    assert not [it for it in after.wrongly_admitted if it.by == CONTAINER], after.faults()

    # The owner does what the issues say.
    home.attic.sh("cloudy user family joan pere laia; cloudy user friend quim")
    home.attic.sh("cloudy stack ports albums --close all")
    home.make_exceptions()
    home.attic.api("/v1/sessions/laia", method="DELETE")  # What that release's sign-out has left.
    home.configure()
    assert not (faults := observe(home).faults()), faults
    assert not issue(home, "family-unconfirmed") + issue(home, "private-port-open")
