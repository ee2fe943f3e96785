#!/usr/bin/env python3
"""Lives in a village of Cloudy's nodes, with real programs, people who use them, and troubles.

  python3 packaging/village --days 30 --seed 7

Three boxes, each with a network, a disk and a clock of its own, keep notes, photos, backups and copies for
each other. A seed decides who does what and what goes wrong. Each night, once the trouble is over, all must
be well again by itself within some minutes. The first "no" ends it, and says where the logs are.
Needs root, a C compiler, docker.io, docker-compose, busybox-static, restic, syncthing, caddy, bind9, squid,
dnsutils, curl, iptables and the built tree.
"""
from __future__ import annotations

import argparse
import random
import shutil
import signal
import sys
import tempfile
import time
from collections.abc import Iterator
from itertools import chain
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[1]))  # For the lab.

import people
from first_day import settle, upgrade
from lab.commands import within
from standby import fail_over
from troubles import TROUBLES
from village import Complaint, Made, Village

ROOT = Path(__file__).resolve().parents[2]
SOON = 30
PROOF_DAYS = 10


class Life:
    """What happens, day by day."""

    def __init__(self, village: Village, chance: random.Random, patience: float, troubles: list[str]) -> None:
        self.village, self.chance, self.patience = village, chance, patience
        self.troubles = [it for it in TROUBLES if not troubles or it.__name__ in troubles]
        self.trouble: Iterator[str] | None = None
        self.begun = time.monotonic()

    def say(self, what: str) -> None:
        if what:
            print(f"{time.monotonic() - self.begun:6.0f} s  day {self.village.day:3}  {what}", flush=True)

    def deeds(self) -> None:
        for _ in range(self.chance.randrange(1, 5)):
            self.say(self.chance.choice(people.DEEDS)(self.village, self.chance))

    def live(self, days: int) -> list[str]:
        """Returns what is not well, and did not become so; nothing if all was."""
        wrong = self.well()
        while not wrong and self.village.day < days:
            told = len(self.village.alerts())
            self.deeds()
            calm = self.trouble is None
            if self.trouble is None and self.chance.random() < 0.8:
                calm = False
                self.trouble = self.chance.choice(self.troubles)(self.village, self.chance)
            while self.trouble is not None:
                said = next(self.trouble, None)
                if said is None:
                    self.trouble = None
                    break
                self.say(said)
                self.deeds()
                if said == "":
                    break  # It lasts until tomorrow.
            self.village.sleep()
            wrong = self.well()
            if calm:
                wrong += [
                    f"{alert['node']} alerted of {alert['begun']}, and nothing had happened"
                    for alert in self.village.alerts()[told:]
                    if alert["begun"]
                ]
            if not wrong and (self.village.day % PROOF_DAYS == 0 or self.village.day == days):
                wrong = list(people.proofs(self.village))
        return wrong

    def upgrade_if_failing(self, complaint: str) -> None:
        """Nobody can mend a release any more: its owner upgrades, and that must help."""
        for box in self.village.boxes.values():
            # A release may say "ok" of a name server that knows no name.
            faults = (f" of {box.name} is running, failing", f"{box.name} says that ")
            if box.tree != box.newest and any(fault in complaint for fault in faults):
                upgrade(box)
                self.say(f"{box.name} gets the newest Cloudy for that")

    def restart_if_told(self) -> None:
        """An agent may not restart the engine: its owner does, who has read that in an alert."""
        for name, told in self.village.troubled().items():
            box = self.village.boxes[name]
            if "systemctl restart docker" in str(told) and box.is_on:
                self.village.has_seen_to(box)
                box.stop("dockerd")
                box.start("dockerd")
                self.say(f"the engine of {name} is started anew, as its alert says")

    def well(self) -> list[str]:
        """Waits until nobody has anything to complain of."""
        told: set[str] = set()

        def is_well() -> bool:
            first = next(people.complaints(self.village), "")
            if first and first not in told and time.monotonic() - begun > SOON:
                self.say("not yet: " + first)
                told.add(first)
                self.upgrade_if_failing(first)
            self.restart_if_told()
            return not first

        begun = time.monotonic()
        if within(self.patience, is_well):
            self.say(f"all is well, after {time.monotonic() - begun:.0f} s")
            return []
        return list(people.complaints(self.village)) or [f"it took {time.monotonic() - begun:.0f} s"]


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--days", type=int, default=7)
    parser.add_argument("--seed", type=int, default=int(time.time()))
    parser.add_argument("--patience", type=float, default=300, help="seconds in which all must be well again")
    parser.add_argument("--tree", type=Path, default=ROOT / "agent/target/cloudy", help="the newest Cloudy")
    parser.add_argument(
        "--older", type=Path, nargs="*", default=[], help="released ones, with which some boxes begin"
    )
    parser.add_argument(
        "--debian",
        type=Path,
        nargs="*",
        default=[],
        help="roots of other Debians, for some boxes: see debian",
    )
    parser.add_argument("--troubles", nargs="*", default=[], help="only these, by their names in troubles.py")
    parser.add_argument("--failover", action="store_true", help="at the end, kills a box that has a standby")
    chosen = parser.parse_args()
    folder = Path(tempfile.mkdtemp(prefix="village-", dir="/var/tmp"))
    folder.chmod(0o755)  # Some programs of the boxes have users of their own.
    print(f"seed {chosen.seed}, logs in {folder}", flush=True)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    made = Made(
        chosen.tree.resolve(),
        [tree.resolve() for tree in chosen.older],
        [Path("/"), *(root.resolve() for root in chosen.debian)],
    )
    chance = random.Random(chosen.seed)
    village = Village.build(folder, made, chance)
    try:
        settle(village)
        life = Life(village, chance, chosen.patience, chosen.troubles)
        wrong = life.live(chosen.days)
        if chosen.failover and not wrong:
            for said in chain(life.trouble or (), fail_over(village, chance)):
                life.say(said)
            wrong = life.well()
    except Complaint as e:
        wrong = [str(e)]
    finally:
        village.close()
    if wrong:
        print(f"Again: python3 packaging/village --days {chosen.days} --seed {chosen.seed}. Logs: {folder}")
        print("NO: " + "; ".join(wrong))  # The pool reports a script's last line.
        return 1
    shutil.rmtree(folder)
    print(f"{chosen.days} days, and all is well.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
