"""Two nodes of the last release are each other's standby, and are upgraded one at a time."""
from __future__ import annotations

from pathlib import Path
from typing import Any

from lab import Host, Lab, until
from lab.engine import Registry

from .features import COMPOSE, PUSH
from .household import becomes, found, standing
from .street import Street

APP_OF = {"attic": "garden", "cellar": "orchard"}


class Pair(Street):
    def __init__(self, lab: Lab, older: Path) -> None:
        super().__init__(lab, "flat", True, older)
        self.passwords: dict[str, str] = {}

    def tree(self, name: str) -> Path | None:
        return self.older if name in APP_OF else None

    def services(self, box: Host) -> dict[str, dict[str, Any]]:
        return {"bind": {"recursion": False}} if box in self.hubs else {"web": {}, "standin": {}}

    def agree(self) -> None:
        attic, cellar = self.homes
        Registry(self.visitor)
        until("the registry has an image", lambda: attic.sh(PUSH))
        self.visitor.sh("cat >root.pem", self.sign_homes())
        self.visitor.sh(f"echo nameserver {self.hubs[0].ip} >/etc/resolv.conf")
        for home, standby in ((attic, cellar), (cellar, attic)):
            app = APP_OF[home.name]
            create = f"mkdir app; cat >app/compose.yaml; cloudy stack create {app} -f app/compose.yaml"
            home.sh(create, COMPOSE.replace("Garden", app))
            self.reads(home, "seeds")
            asked = home.sh(f"cloudy standin ask {app} {standby.name} --silence 5m")
            self.passwords[app] = found(r"you: (\S+)", asked)
            until(f"{standby.name} agrees", lambda: standby.sh(f"cloudy standin allow {home.name}/{app}"))
        self.both_ready()

    def reads(self, home: Host, word: str) -> None:
        curl = f"curl -fsS -m 10 --cacert root.pem https://{APP_OF[home.name]}.{home.name}.cloudy.internal/"
        until(f"{home.name}'s app says {word}", lambda: found(word, self.visitor.sh(curl)))

    def both_ready(self) -> None:
        for box in self.homes:
            for app in APP_OF.values():
                becomes(box, app, "ready")

    def fail_over_and_back(self, home: Host, standby: Host, word: str, upgrade: bool = False) -> None:
        """With an upgrade, the home node comes back with today's build."""
        app = APP_OF[home.name]
        home.go_silent()
        take_over = f"cat >password; cloudy standin open {home.name}/{app} --password-file password"
        standby.sh(take_over, self.passwords[app])
        stack, number = (standing(standby, app)[key] for key in ("stack", "number"))
        standby.sh(f"echo {word} >>/var/lib/docker/volumes/{stack}_data/_data/index.html")
        self.reads(home, word)
        if upgrade:
            home.tree = self.hubs[0].tree
        self.power_on(home)
        until(f"{app} is home again", lambda: standing(home, app)["number"] > number)
        self.both_ready()
        self.reads(home, word)


def run(lab: Lab, older: Path) -> None:
    pair = Pair(lab, older)
    pair.set_up()
    pair.agree()
    attic, cellar = pair.homes
    pair.fail_over_and_back(attic, cellar, "old-home-old-standby", upgrade=True)
    pair.fail_over_and_back(attic, cellar, "new-home-old-standby")
    pair.fail_over_and_back(cellar, attic, "old-home-new-standby")
    pair.fail_over_and_back(cellar, attic, "upgraded-while-away", upgrade=True)
