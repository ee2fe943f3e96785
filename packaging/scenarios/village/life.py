"""The days of a village: what people do, what goes wrong, and each night's checks."""
from __future__ import annotations

import random
import time
from collections.abc import Iterator

from lab.commands import within

from . import people
from .troubles import TROUBLES
from .village import Village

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

    def restart_if_told(self) -> None:
        """An agent may not restart the engine: its owner does, who has read that in an alert."""
        for name, told in self.village.troubled().items():
            box = self.village.boxes[name]
            if "systemctl restart docker" in str(told) and box.is_on:
                self.village.has_seen_to(box)
                box.stop("engine")
                box.start("engine")
                self.say(f"the engine of {name} is started anew, as its alert says")

    def well(self) -> list[str]:
        """Waits until nobody has anything to complain of."""
        told: set[str] = set()

        def is_well() -> bool:
            first = next(people.complaints(self.village), "")
            if first and first not in told and time.monotonic() - begun > SOON:
                self.say("not yet: " + first)
                told.add(first)
            self.restart_if_told()
            return not first

        begun = time.monotonic()
        if within(self.patience, is_well):
            self.say(f"all is well, after {time.monotonic() - begun:.0f} s")
            return []
        return list(people.complaints(self.village)) or [f"it took {time.monotonic() - begun:.0f} s"]
