"""What ./run and ./test install is neither started nor enabled, and the box can still be completed."""
import shutil

from lab.box import PROJECT

from ..expect import lacks, never, says, soon, succeeds
from .lan import APT, Lan, run_install_script

SERVERS = "bind9 caddy docker.io"
UNITS = """find /etc/systemd /etc/rc?.d -type l ! -name 'K*' | sort
    systemctl -q list-units --state running --plain -t service"""


def test_needs(lan: Lan) -> None:
    desk = lan.bare_box("desk", lan.at(3))
    shutil.copytree(PROJECT / "packaging/setup", desk.path("/root/setup"), symlinks=True)
    units = desk.sh(UNITS)

    desk.start("needs", f"env --default-signal timeout -s INT 600 setup/install-needs {SERVERS}")
    soon(succeeds, desk, "grep ' install caddy:' /var/log/dpkg.log")
    desk.stop("needs", "INT")
    says(desk, "cat needs.log", "Waiting for dpkg")
    lacks(desk, f"dpkg -s {SERVERS} >/dev/null; dpkg --audit", ".")
    assert desk.sh(UNITS) == units
    desk.sh(f"{APT} --reinstall {SERVERS}")
    assert desk.sh(UNITS) == units

    run_install_script(desk)
    desk.sh("systemctl is-enabled docker.service")
    soon(succeeds, desk, "docker info")
    never(desk, "pgrep -x 'caddy|named'")
