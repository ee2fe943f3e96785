"""Has every person try every way in from every network, and compares what they see with the table."""
from __future__ import annotations

import html
import re
import time
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import product
from typing import NamedTuple
from urllib.parse import urljoin, urlsplit

from lab import Failure, until
from lab.browser import Browser, Page

from . import ways
from .access_table import ANSWERS, PEOPLE, PUBLIC, SITES, may
from .home import NODE, PASSWORD
from .household import HOME_HOSTS, LAN, LOCAL_NAME, LOGINS, PUBLIC_PAGE, Household, Place

THREADS = 4
PORT, TILE, CONTAINER = "port", "tile", "container"


class Cell(NamedTuple):
    """A person sees an app, from a place and at a host, by a port of the box, a tile or a container."""

    app: str
    person: str
    by: str
    place: str
    host: str


class Matrix(NamedTuple):
    admitted: set[Cell]
    wrongly_admitted: set[Cell]
    wrongly_refused: set[Cell]

    def faults(self) -> str:
        lines: dict[str, set[str]] = defaultdict(set)
        for verb, cells in (("gets", self.wrongly_admitted), ("does not get", self.wrongly_refused)):
            for it in cells:
                lines[f"{it.person} {verb} {it.app} by {it.by}"].add(f"{it.place} at {it.host}")
        return "\n".join(f"{what}, in {len(where)} cells: {', '.join(sorted(where, key=len)[:8])}"
                         for what, where in sorted(lines.items()))


def marker(page: Page) -> str:
    found = re.search(r"marker-of-([a-z-]+)", page.text)
    return found[1] if found else ""


def host_of(url: str) -> str:
    return urlsplit(url).hostname or ""


def family_page(browser: Browser, origin: str) -> Page:
    page = browser.visit(origin + ("/.cloudy/apps" if origin.startswith("https") else "/"))
    if browser.login and (sign_in := re.search(r'href="(/.cloudy/login[^"]*)"', page.text)):
        return browser.visit(urljoin(page.url, html.unescape(sign_in[1])))
    return page


def links(page: Page, path: str) -> dict[str, str]:
    """Returns the links of a family's page that have this path, by app."""
    found = re.findall(f'href="(/.cloudy/{path}[^"]*)"', page.text)
    urls = [urljoin(page.url, html.unescape(it)) for it in found]
    return {app: url for app in SITES for url in urls if re.search(rf"site=[^&]*{app}", url)}


def await_apps(home: Household) -> None:
    def all_open() -> bool:
        for app, site in home.sites().items():
            browser = home.laptop.browsers["owner"]
            for url in (f"https://{app}.{NODE}/", site.get("home") or f"http://{site['at'].split('//')[-1]}"):
                if marker(page := browser.visit(url)) != app:
                    raise Failure(str(page))
        return set(home.sites()) == set(SITES)

    until("the owner opens all apps", all_open, 180)
    until("the public app is listed", lambda: all("notices" in it for it in public_pages(home)), 120)


def public_pages(home: Household) -> list[str]:
    """Returns the public page and the proxy's index."""
    urls = f"http://{LAN}:{PUBLIC_PAGE}/", f"http://{NODE}/"
    return [home.outsider.browsers["stranger"].fetch(url).text for url in urls]


def lock_and_sign_out(home: Household) -> None:
    """Two of the family first get every cookie that they can, and keep those."""
    def enter(place: Place, person: str) -> set[str]:
        browser = place.browsers[person]
        tiles = [it for at in place.origins for it in links(family_page(browser, at), "open").values()]
        pages = [*map(browser.visit, tiles), browser.visit(f"https://files.{NODE}/")]
        return {host_of(it.url) for it in pages if marker(it) == "files"}

    leavers = list(product(home.places, ("locked", "signed-out")))
    entered = [enter(*it) for it in leavers]
    for (place, person), hosts in zip(leavers, entered):
        place.browsers[person].login = ""  # From now on, only the cookies can let them in.
        assert f"files.{NODE}" in hosts and enter(place, person) == hosts, f"{person} is not signed in"
    home.attic.sh(f"cloudy user lock {LOGINS['locked']}")
    for place in home.places:
        leaving = place.browsers["signed-out"]
        form = leaving.fetch(f"https://{NODE}/.cloudy/logout")
        assert "You are signed out" in leaving.submit(form, "/.cloudy/logout").text
    # Typing the password at every way would only show the limit on wrong passwords.
    for origin in home.laptop.origins[:2]:
        page = Browser(home.laptop, LOGINS["locked"], PASSWORD).visit(f"{origin}/.cloudy/login")
        assert page.status == 403 and page.asks_for_login, str(page)


def _tries(place: Place, person: str, urls: dict[str, ways.Way]) -> Iterator[tuple[Cell, bool]]:
    """Yields what one browser sees, and whether it may."""
    browser = place.browsers[person]

    def visit(url: str, by: str) -> Iterator[tuple[Cell, bool]]:
        try:
            page = browser.visit(url)
        except Failure as failure:
            if "SSLError" in str(failure) or "ConnectionRefused" in str(failure):
                return
            raise  # No answer in time is no refusal.
        if app := marker(page):
            # A way that leads to another host counts for that one, so the visitor's own stays missing.
            host = host_of(page.url)
            is_encrypted = page.url.startswith("https:")
            cell = Cell(app, person, by, place.name, host_of(url))
            is_allowed = may(person, app, place.is_home, is_encrypted, by == CONTAINER)
            keeps_host = host in (cell.host, f"{app}.{cell.host}")
            yield cell if keeps_host else cell._replace(host=f"{cell.host} and then {host}"), is_allowed

    for origin in place.origins:
        for app, url in links(family_page(browser, origin), "open").items():
            if ANSWERS[app][person] == "no":
                yield Cell(app, person, TILE, place.name, host_of(origin)), False
            yield from visit(url, TILE)
    for url, way in urls.items():
        yield from visit(url, PORT if way.owner == ways.BOX else CONTAINER)


def _required(place: Place, person: str, found: list[ways.Way]) -> Iterator[Cell]:
    hosts = HOME_HOSTS if place.is_home else []
    for app in SITES:
        answer = ANSWERS[app][person]
        if answer != "no":
            yield from (Cell(app, person, PORT, place.name, host) for host in hosts)
        if answer == "yes":
            yield Cell(app, person, PORT, place.name, f"{app}.{NODE}")
            # Over HTTPS, the family's page needs an account.
            origins = place.origins if place.browsers[person].login else place.origins[1:]
            yield from (Cell(app, person, TILE, place.name, host_of(it)) for it in origins)
    yield Cell("albums-third", person, PORT, place.name, LAN)
    # Without these, wrong routes in the lab would pass for a firewall.
    for way in (it for it in found if it.owner.startswith("notices")):
        yield Cell("notices", person, CONTAINER, place.name, way.host)


def observe(home: Household) -> Matrix:
    await_apps(home)
    begun = time.monotonic()
    sites = home.sites().values()
    found = ways.find(home.attic, [LOCAL_NAME, NODE, *(host_of(it["url"]) for it in sites)])
    # A site's other names, as people type them.
    found += [ways.Way(ways.BOX, f"{name}.{NODE}", 443) for it in sites for name in it["names"][1:]]
    with ThreadPoolExecutor(THREADS) as pool:
        urls = dict(zip(home.places, pool.map(lambda it: ways.open_urls(it, found), home.places)))

        def everywhere(person: str) -> set[tuple[Cell, bool]]:
            return {it for place in home.places for it in _tries(place, person, urls[place])}

        seen = {it for each in pool.map(everywhere, PEOPLE) for it in each}
    visitors = list(product(home.places, PEOPLE))
    admitted = {cell for cell, _ in seen}
    required = {cell for visitor in visitors for cell in _required(*visitor, found)}
    listed = {Cell(app, "stranger", "public page", "outsider", LAN) for page in public_pages(home)
              for app in SITES if app not in PUBLIC and re.search(rf"\b{app}\.attic|>{app}<", page)}
    print(f"{time.monotonic() - begun:5.0f} s  {len(found)} ways, tried by {len(visitors)} browsers:"
          f" {sum(map(len, urls.values())) * len(PEOPLE)} visits to web servers,"
          f" {len(admitted)} cells admit, of which {len(required)} must")
    forbidden = {cell for cell, is_allowed in seen if not is_allowed}
    return Matrix(admitted, forbidden | listed, required - admitted)
