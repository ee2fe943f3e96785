"""Tries failover as a family would, with two homes behind routers and a phone.

  apps       WordPress, DokuWiki, Gitea and Synapse outlive their box; needs packaging/test-app-roots all
  readiness  a small app is broken in several ways, and its box loses Docker
"""
from __future__ import annotations

import html
from collections.abc import Iterator
from pathlib import Path

import pytest
from lab import Failure, Lab, until
from lab.engine import start_docker

from . import failover_upgrade, real_apps
from .features import COMPOSE, IMAGE, PUSH
from .household import NAMESAKES, PASSWORD, Household, becomes, found, standing, url


@pytest.fixture(autouse=True)
def docker_ends_in_order(tree_lab: Lab) -> Iterator[None]:
    yield
    for host in tree_lab.hosts:
        if host.is_on and host.path("/run/docker.pid").exists():
            host.go_silent()


@pytest.fixture
def home(tree_lab: Lab) -> Household:
    household = Household(tree_lab)
    household.set_up()
    household.move_in()
    return household


def prepare(home: Household, app: str) -> None:
    real_apps.open_first(home, app)
    real_apps.log_in(home.phone, app)
    before = real_apps.digest(home.attic, app)
    found("20.", real_apps.write(home.phone, app, "firstword"))
    if before and before == real_apps.digest(home.attic, app):
        raise Failure(f"a write to {app} would be dropped at failback: its digest is the same")
    home.protect(app)


def pull_the_plug(home: Household) -> None:
    for app in real_apps.ALL:
        becomes(home.attic, app, "ready")
    home.phone.open(url("dokuwiki") + "/doku.php?id=wiki:syntax")
    for app in ("matrix", "wordpress"):
        real_apps.read(home.phone, app, "firstword")
    home.attic.sh("cloudy stack down wordpress")
    home.attic.go_silent()
    home.phone.forget()
    link = standing(home.cellar, "dokuwiki")["link"]
    until("the watch's message has the link", lambda: link in home.visitor.log("alerts"))
    until("attic's page leads on", lambda: url("dokuwiki") in home.phone.get("http://attic.cloudy.internal"))


def read_the_replica(home: Household, app: str) -> None:
    phone = home.phone
    becomes(home.cellar, app, "shown")
    until(f"{app} answers", lambda: found("\n200 ", phone.get(url(app))))
    form = phone.get(standing(home.cellar, app)["link"] + ".cloudy/login?again=yes")
    found("\n403 ", phone.submit(form, login="maria", password=NAMESAKES))
    real_apps.read(phone, app, "firstword")
    found("503", real_apps.write(phone, app, "refusedword"))
    if app == "wordpress":
        trash = found('href="([^"]*action=trash[^"]*)', phone.get(url(app) + "/wp-admin/edit.php"))
        found("not saved", phone.get(html.unescape(trash)))


def write_on_the_standby(home: Household, app: str) -> None:
    home.take_over(app)
    found("20.", real_apps.write(home.phone, app, "secondword"))


def come_home(home: Household, app: str) -> bool:
    """Tells whether the owner was asked to choose."""
    until("attic hears of the take-over", lambda: standing(home.attic, app).get("number"))
    becomes(home.attic, app, "ready|preparing|torn")
    asked: bool = standing(home.attic, app)["state"] == "torn"
    if asked:
        print(home.attic.sh(f"cloudy standin choose {app} cellar"))
    becomes(home.attic, app, "ready")
    until(f"{app} has everything", lambda: real_apps.read(home.phone, app, "firstword", "secondword"))
    return asked


def test_apps(home: Household) -> None:
    real_apps.publish(home.attic, real_apps.ALL)
    for app in real_apps.ALL:
        real_apps.install(home, app)
        prepare(home, app)
    pull_the_plug(home)
    for step in (read_the_replica, write_on_the_standby):
        for app in real_apps.ALL:
            step(home, app)
    form = home.phone.get("https://cellar.cloudy.internal/.cloudy/login")
    found("\n403 ", home.phone.submit(form, login="maria", password=PASSWORD))
    home.power_on(home.attic)
    if asked := [app for app in real_apps.ALL if come_home(home, app)]:
        raise Failure(f"nobody wrote at home, but the owner had to choose for: {', '.join(asked)}")


def plant(home: Household) -> None:
    home.attic.sh(PUSH)
    home.attic.sh("mkdir app; cat >app/compose.yaml; cloudy stack create garden -f app/compose.yaml", COMPOSE)
    until("garden is maria's", lambda: home.attic.sh("cloudy web allow garden maria"))
    home.protect("garden", "--writable")
    becomes(home.attic, "garden", "ready")


def break_readiness(home: Household) -> None:
    attic, cellar = home.homes
    update = "cat >app/compose.yaml; cloudy stack update garden -f app/compose.yaml"

    def fails_until(cause: str, fix: str) -> None:
        becomes(attic, "garden", "not-ready", cause)
        cellar.sh(f"{fix}; cloudy standin allow attic/garden")
        becomes(attic, "garden", "ready")

    cellar.sh("cloudy module stop bind")
    fails_until("no DNS server", "cloudy module start bind")
    cellar.sh("cloudy module config standin max_size=1k")
    attic.sh(update, COMPOSE + "# another version")
    fails_until("max_size", "cloudy module config standin max_size=10g")
    stacks = "/var/lib/cloudy/stacks"
    cellar.sh(f"mount --bind -o ro {stacks} {stacks}")
    fails_until("disk", f"umount -l {stacks}")
    cellar.sh("iptables -A OUTPUT -p tcp --dport 5000 -j REJECT")
    attic.sh(PUSH.replace(IMAGE, IMAGE + "b"))
    attic.sh(update, COMPOSE.replace(IMAGE, IMAGE + "b"))
    fails_until("street/app", "iptables -F OUTPUT")
    with_device = COMPOSE.replace("init:", "devices: [/dev/zero]\n    init:")
    found("standby node cannot run", attic.sh(update + " --allow device:/dev/zero 2>&1", with_device))
    becomes(attic, "garden", "not-ready", "/dev/zero")


def lose_docker(home: Household) -> None:
    home.attic.stop("docker")
    until("a visit starts the last proven replica", lambda: found("seeds", home.phone.open(url("garden"))))
    becomes(home.cellar, "garden", "carried")
    home.attic.sh("cloudy user lock maria")
    until("a lock ends her session there", lambda: 'name="password"' in home.phone.get(url("garden")))
    home.attic.sh("cloudy user unlock maria")
    start_docker(home.attic)
    becomes(home.attic, "garden", "torn")
    home.attic.sh("cloudy standin choose garden cellar")
    becomes(home.attic, "garden", "ready")
    home.attic.sh("cloudy stack rm garden --data --no-backup")
    until("removing it ends its failover", lambda: not standing(home.cellar, "garden"))


def test_readiness(home: Household) -> None:
    plant(home)
    break_readiness(home)
    lose_docker(home)


@pytest.mark.skipif("not config.option.older", reason="needs --older")
def test_upgrade(tree_lab: Lab, older: Path) -> None:
    failover_upgrade.run(tree_lab, older)
