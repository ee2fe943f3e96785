"""Private means private, by every way into a box. The expected answers are in access_table.py."""
from __future__ import annotations

import html
import re
import shlex
from collections.abc import Iterator

import pytest

from .access_matrix import await_apps, family_page, links, lock_and_sign_out, observe
from .conftest import logged_lab
from .home import NODE, Software
from .household import LAN, VPN, Household, Place


@pytest.fixture(scope="module")
def home(software: Software, request: pytest.FixtureRequest) -> Iterator[Household]:
    for lab in logged_lab(request.node.name):
        home = Household(lab, software)
        await_apps(home)
        lock_and_sign_out(home)
        yield home


def require_the_table(home: Household) -> None:
    if faults := observe(home).faults():
        pytest.fail(faults, pytrace=False)


def test_exactly_the_allowed_get_in(home: Household) -> None:
    require_the_table(home)


def shown_for_a_phone(place: Place, person: str, origin: str, app: str) -> dict[str, str]:
    """Presses "Phone or TV" under a tile, names a device, and returns what the page says to type."""
    browser = place.browsers[person]
    form = browser.visit(links(family_page(browser, origin), "connect")[app])
    page = browser.submit(form, "/.cloudy/connect", name=f"{app} {place.name}")
    values = re.findall(r"([^<>]+)<code[^>]*>(.*?)</code>", page.text)
    assert values, str(page)
    return {label: shlex.quote(html.unescape(value)) for label, value in reversed(values)}


@pytest.fixture(params=["laptop", "phone", "outsider"])
def device(home: Household, request: pytest.FixtureRequest) -> tuple[Place, str]:
    """Returns one with the origin at which it opens the family's page."""
    if request.param == "outsider":  # As for its browser, it has the community's DNS and root certificate.
        root = home.attic.sh("openssl pkcs12 -in root.p12 -passin file:password -nokeys")
        home.outsider.host.sh(f"""echo {LAN} files.{NODE} albums.{NODE} >>/etc/hosts
            cat >>/etc/ssl/certs/ca-certificates.crt""", root)
        return home.outsider, f"https://{NODE}"
    return (home.laptop, f"http://{LAN}") if request.param == "laptop" else (home.phone, f"http://{VPN}")


def test_rclone_needs_only_what_the_tile_shows(device: tuple[Place, str]) -> None:
    place, origin = device
    shown = shown_for_a_phone(place, "family", origin, "files")
    place.host.sh(f"""rclone config create files webdav \\
        url={shown['Server address']} user={shown['Username']} pass={shown['Password']} --obscure""")
    assert "marker-of-files" in place.host.sh("rclone lsf files:")
    place.host.sh(f"echo figs >{place.name}.txt; rclone copy {place.name}.txt files:")
    assert place.host.sh(f"rclone cat files:{place.name}.txt") == "figs\n"


def test_git_needs_only_what_the_tile_shows(device: tuple[Place, str]) -> None:
    place, origin = device
    shown = shown_for_a_phone(place, "friend", origin, "albums")
    answers = f"case $1 in Username*) echo {shown['Username']} ;; *) echo {shown['Password']} ;; esac"
    place.host.sh("install /dev/stdin answers", f"#!/bin/sh\n{answers}\n")
    place.host.sh(f"GIT_ASKPASS=/root/answers git clone -q {shown['Server address']}cgi-bin/git/code")
    assert place.host.sh("cat code/index.html") == "marker-of-albums\n"


def test_it_holds_after_a_restart_of_docker(home: Household) -> None:
    home.attic.sh("systemctl restart docker")
    require_the_table(home)


def test_it_holds_after_a_reboot(home: Household) -> None:
    home.attic.shut_down()
    home.attic.power_on()
    require_the_table(home)
