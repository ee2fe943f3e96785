"""Types what docs/tutorial.md says on two boxes, and then makes a tunnel between them."""
from __future__ import annotations

from lab import until
from lab.box import Box

from ..expect import has, main_pid, never, says, sees, soon, succeeds
from .lan import DOCKER, Lan, add_busybox_image
from .reader import Reader, blocks


def tunnel(attic: Box, loft: Box) -> None:
    """Under the unit's sandbox. As behind a router, loft can call but cannot be called."""
    def is_unreachable() -> bool:
        loft.sh("cloudy network check || true")
        return bool(loft.api("/v1/network")["way"] == "unreachable")

    loft.sh("iptables -A INPUT -i eth0 -m conntrack --ctstate NEW -j DROP")
    until("loft finds that it is unreachable", is_unreachable)
    soon(succeeds, loft, "cloudy agreements ask attic tunnel")
    soon(succeeds, attic, "cloudy agreements allow loft")
    soon(has, loft, "network", "way", "tunnel")
    soon(says, attic, "cloudy members", f"loft .*{attic.ip}:7801 .*alive")
    for box, program in ((attic, "sshd"), (loft, "ssh")):
        says(box, f"cat /proc/$(pgrep -o -x -u cloudy {program})/status", r"^Seccomp:\s+2")

    client = loft.sh("pgrep -o -x -u cloudy ssh").strip()
    attic.sh(f"kill -9 {main_pid(attic)}")
    soon(never, loft, f"test -e /proc/{client}")
    soon(has, loft, "network", "way", "tunnel")
    soon(sees, attic, "loft")
    attic.sh("cloudy agreements end loft")
    soon(never, attic, "pgrep -u cloudy sshd")


def test_tutorial_and_tunnel(lan: Lan) -> None:
    attic = lan.debian_box("attic", lan.at(3), "ssh.service", *DOCKER)
    loft = lan.debian_box("loft", lan.at(4), "ssh.service")
    boxes = {"attic": attic, "loft": loft}
    add_busybox_image(attic)
    for box in boxes.values():
        lan.lend_class_archives(box)
        box.sh("echo 'APT::Get::Assume-Yes yes;' >/etc/apt/apt.conf.d/yes; mkdir -p -m 700 .ssh")
    key = loft.sh("""cd .ssh; echo StrictHostKeyChecking accept-new >config
        ssh-keygen -q -t ed25519 -N '' -f id_ed25519; cat id_ed25519.pub""")
    attic.sh("cat >.ssh/authorized_keys", key)

    reader = Reader()
    for file, name, block in blocks("docs/tutorial.md"):
        assert name, f"The tutorial does not say on which box: {block}"
        reader.follow(boxes[name], file, block)
    assert reader.commands >= 20
    tunnel(attic, loft)
