"""The access matrix finds the faults of 2027.01.02.1057."""
from __future__ import annotations

from lab import Lab

from .access_matrix import CONTAINER, PORT, Cell, await_apps, lock_and_sign_out, observe
from .home import Software
from .household import LAN, LAN6, LOCAL_NAME, VPN, Household
from .repository import version_of


def test_the_release_fails(lab: Lab, software: Software) -> None:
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
