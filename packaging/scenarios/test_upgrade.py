"""What a release's users do first: upgrade from the last one, or install the package alone."""
from __future__ import annotations

import shutil
from contextlib import closing
from pathlib import Path

import pytest
from lab import Lab, until
from lab.box import Box

from .home import Home, Json, Software
from .plans import Plan
from .repository import Repository, version_of
from .story import NODE_KEYS, Story
from .street import Street

PORT = 8080


class ReleasedHome(Home):
    """The neighbour too begins with the release. Only the box that replaces a lost one is new."""

    def new_box(self, name: str, package: Path | None = None) -> Box:
        return super().new_box(name, package if name == "spare" else self.software.released)


@pytest.fixture
def repository(lab: Lab, software: Software, pytestconfig: pytest.Config) -> Path:
    """The release's folder, or else one with today's package and a new key."""
    given: Path | None = pytestconfig.option.repository
    return given or Repository(lab.folder, software.package).folder


def serve(home: Home, repository: Path) -> str:
    served = home.street.path("/root/release")
    shutil.copytree(repository, served, ignore=shutil.ignore_patterns("*.img*"))
    home.street.start("repository", f"python3 -m http.server --directory release {PORT}")
    return f"http://{home.street.ip}:{PORT}/"


def upgrade(box: Box, url: str, version: str) -> None:
    until("the repository answers", lambda: box.sh(f"curl -fsS {url}install | tee install"))
    box.sh(f"sh install {url}")
    assert box.sh("dpkg-query -Wf '${Version}' cloudy") == version
    assert box.sh("cloudy version").split() == ["cloudy", version]


def belongings(box: Box) -> Json:
    def listed(kind: str, *keys: str) -> list[list[str]]:
        return sorted([str(it[key]) for key in keys] for it in box.api(f"/v1/{kind}")[kind])

    return {"keys": box.sh(NODE_KEYS), "backups": listed("backups", "id"), "stacks": listed("stacks", "name"),
            "agreements": listed("agreements", "node", "kind", "direction", "state")}


def test_the_last_release_upgrades_from_the_repository_and_keeps_everything(
    lab: Lab, software: Software, repository: Path
) -> None:
    version = version_of(software.package)
    home = ReleasedHome(lab, software, Plan.parse("flat+private+tenant,sso"))
    with closing(Story(home)) as story:
        story.tell("install")
        story.secure_off_site()
        url = serve(home, repository)
        for box in (home.attic, home.cellar):
            before = belongings(box)
            upgrade(box, url, version)
            story.step = f"upgrade of {box.name}"
            story.check()
            assert belongings(box) == before
            until("the copies go on", lambda: "has copies of all" in home.attic.sh("cloudy copies now"))
        story.tell("lose-box")
        assert not story.faults


def test_two_boxes_with_the_package_alone_find_each_others_service(street: Street) -> None:
    boxes = (street.attic, street.cellar)
    for box in boxes:
        box.sh(f"cloudy announce --type website --name page-of-{box.name} --port 8080")
    for box, other in (boxes, boxes[::-1]):
        name = f"page-of-{other.name}"
        until(f"{box.name} finds {name}", lambda: name in box.sh("cloudy services"))


def test_an_agent_that_an_upgrade_leaves_running_says_so(street: Street) -> None:
    box = street.attic
    shutil.copy(street.software.package, box.path("/root/cloudy.deb"))
    box.sh("""echo 'gosip: {}' >/etc/cloudy/conf.d/typo.yaml; dpkg --install cloudy.deb
        rm /etc/cloudy/conf.d/typo.yaml""")
    assert "box-agent-outdated" in str(box.api("/v1/issues"))
    box.sh("systemctl restart cloudy")
    assert "box-agent-outdated" not in str(box.api("/v1/issues"))


def test_an_upgrade_is_finished_after_a_power_cut(street: Street) -> None:
    box = street.attic
    shutil.copy(street.software.package, box.path("/root/cloudy.deb"))
    # The first command of the package's script hangs, once.
    hang = '#!/bin/sh\nrm "$0"; sync -f /; touch /run/hangs; exec sleep infinity\n'
    box.sh("install /dev/stdin /usr/local/sbin/systemd-sysusers", hang)
    box.sh("systemd-run dpkg --install /root/cloudy.deb")
    status = "dpkg-query -Wf '${db:Status-Status}' cloudy"
    until("the upgrade hangs", lambda: box.sh(f"test -e /run/hangs; {status}") == "half-configured")
    box.cut_power()
    box.power_on()
    until("it is finished", lambda: box.sh(status) == "installed")
    until("the agent answers", lambda: box.api("/v1/members"))
