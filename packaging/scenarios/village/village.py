"""The village: its boxes, and what people know that they wrote."""
from __future__ import annotations

import json
import random
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from lab import clock
from lab.commands import POST

from .box import Box, Bridge

NETWORK = "10.66.7"
ZONE = "cloudy.internal"
DAY = 86400
# What runs on each box.
SERVICES = {
    "attic": ["copies: {enabled: true}", "web: {enabled: true}"],
    "cellar": ["copies: {enabled: true, offer: {room: 900m}}", "bind: {enabled: true}"],
    "mill": [
        "copies: {enabled: true, offer: {room: 900m}}",
        "bind: {enabled: true}",
        "squid: {enabled: true}",
    ],
}
for friend in ("attic", "cellar"):
    SERVICES[friend].append("syncthing: {enabled: true, local_discovery: false}")
SERVICES["mill"].append(
    f"graphs: {{enabled: true, interval: 10s, credentials: [{{name: masts}}],"
    f" devices: [{{id: mast, address: {NETWORK}.254, credential: masts}}]}}"
)


class Complaint(Exception):
    """Something that people would not take."""


@dataclass(frozen=True)
class Made:
    """Of what boxes are made: the newest Cloudy, those that they may begin with, and their Debians."""

    newest: Path
    older: list[Path]
    debians: list[Path]


@dataclass
class Village:
    """All boxes. What was acknowledged: a note once its app said "ok", a photo once it was synced."""

    folder: Path
    bridge: Bridge
    boxes: dict[str, Box] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    photos: dict[str, str] = field(default_factory=dict)
    day: int = 0
    ahead: int = 0  # Seconds by which right clocks are ahead of the machine's.
    programs: list[subprocess.Popen[bytes]] = field(default_factory=list)

    @staticmethod
    def build(folder: Path, made: Made, chance: random.Random) -> Village:
        """Turns all boxes on; nothing of Cloudy runs there yet."""
        clock.build_library(folder / "clock.so")
        village = Village(folder, Bridge(folder / "network", NETWORK))
        try:
            village.has("python3", str(POST), f"{NETWORK}.254", str(folder / "alerts"))
            village.has_a_mast()
            for number, name in enumerate(SERVICES, 1):
                tree = chance.choice([made.newest, *made.older])
                debian = chance.choice(made.debians)
                print(f"{name} has the Cloudy of {tree} and the Debian of {debian}", flush=True)
                box = Box(village.bridge, folder, name, number, tree, debian, made.newest)
                village.boxes[name] = box
                box.turn_on()
            for name in ("attic", "cellar"):
                village.boxes[name].get_router()
        except BaseException:
            village.close()
            raise
        return village

    def has(self, *command: str) -> None:
        """Runs a program that is on no box."""
        words = self.bridge.switch.in_network(*command)
        with open(self.folder / "village.log", "ab") as log:
            self.programs.append(subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=log, stderr=log))

    def has_a_mast(self) -> None:
        """A radio mast with two ports, one of which carries 100 kB a second and one nothing."""
        data = self.folder / "mast"
        for place in (data, data / "cache"):
            place.mkdir()
            place.chmod(0o777)
        rows = ["1.3.6.1.2.1.1.3.0|67:numeric|rate=100", "1.3.6.1.2.1.1.5.0|4|mast", "1.3.6.1.2.1.2.1.0|2|2"]
        busy = "70:numeric|rate=100000,offset=1099511627776"
        for column, values in {
            "2.2.1.2": ("4|radio", "4|spare"),
            "2.2.1.3": ("2|6", "2|6"),
            "31.1.1.1.1": ("4|radio", "4|spare"),
            "31.1.1.1.6": (busy, "70|0"),
            "31.1.1.1.10": (busy, "70|0"),
            "31.1.1.1.15": ("66|1000", "66|1000"),
        }.items():
            rows += [f"1.3.6.1.2.1.{column}.{port}|{value}" for port, value in enumerate(values, 1)]
        (data / "public.snmprec").write_text("\n".join(rows) + "\n")
        self.has(
            *(
                "setpriv",
                "--reuid",
                "65534",
                "--regid",
                "65534",
                "--clear-groups",
                "--inh-caps",
                "+net_bind_service",
            ),
            *("--ambient-caps", "+net_bind_service", "env", f"HOME={data}", "snmpsimd"),
            f"--agent-udpv4-endpoint={NETWORK}.254:161",
            f"--data-dir={data}",
            f"--cache-dir={data}/cache",
            "--logging-method=null",
            "--variation-modules-dir=/usr/share/snmpsim/variation",
        )

    def runs(self, box: Box, module: str) -> bool:
        return any(line.startswith(module + ":") for line in SERVICES[box.name])

    def sleep(self) -> None:
        """The next morning: clocks are a day further, and what is due at night is."""
        self.day += 1
        self.let_pass(DAY)

    def let_pass(self, seconds: int) -> None:
        self.ahead += seconds
        for box in self.boxes.values():
            box.clock.set(box.clock.offset + seconds)

    def troubled(self) -> dict[str, dict[str, str]]:
        """Returns what each node told of that is not over."""
        told: dict[str, dict[str, str]] = {name: {} for name in self.boxes}
        for alert in self.alerts():
            told[alert["node"]].update(alert["begun"])
            for name in alert["over"]:
                told[alert["node"]].pop(name, None)
        return told

    def has_seen_to(self, box: Box) -> None:
        """Its owner knows that what was told until now is over."""
        over = {"node": box.name, "begun": {}, "over": list(self.troubled()[box.name])}
        with open(self.folder / "alerts", "a") as file:
            file.write(json.dumps(over) + "\n")

    def alerts(self) -> list[dict[str, Any]]:
        """Returns all that their owners were sent, except new addresses, which are no trouble that ends."""
        file = self.folder / "alerts"
        sent = [json.loads(line) for line in file.read_text().splitlines()] if file.exists() else []
        return [alert for alert in sent if "box-address" not in alert["begun"]]

    def close(self) -> None:
        for program in self.programs:
            program.terminate()
            program.wait()
        for box in self.boxes.values():
            box.close()
        self.bridge.lab.close()
