"""A box boots before its network is there. In whatever order that comes, its apps open."""
from __future__ import annotations

import json
from itertools import permutations

from lab import Failure, Lab, link, until
from lab.box import Box
from lab.engine import docker
from lab.webhook import receive_alerts

from .app import App
from .home import Home, Software
from .ledger import Listing, Release
from .plans import Plan

SIX, BRIDGE = "fd00:77:0:0:0:0:0:20", "172.31.255.193"
SUPPLIED = "URLS TRUSTED_PROXIES DNS HOSTS_APP HOSTS_NODE".split()


class LateHome(Home):
    """After its first boot, the box's card has no address."""

    def connect(self, box: Box) -> None:
        has_run = bool(box.ip)
        super().connect(box)
        if has_run:
            box.sh("ip -4 address flush dev eth0")

    def announced(self) -> str:
        members = self.attic.api("/v1/members")["members"]
        return str(next(it["address"] for it in members if it["name"] == "attic"))

    def ipv6(self) -> None:
        self.attic.sh(f"ip address add {SIX}/64 nodad dev eth0")
        until("it has an address", lambda: not self.announced().startswith("127."))

    def bridge(self) -> None:
        self.attic.sh(f"""ip link add clt-63 up type bridge; ip address add {BRIDGE}/26 dev clt-63
            ip link add veth63 master clt-63 up type veth peer name veth64; ip link set veth64 up""")

    def lease(self) -> None:
        link.add_address(self.attic, next(self.addresses), "eth0")
        self.attic.sh(f"ip route add default via {self.street.ip}")
        until("it announces its lease", lambda: self.announced() == f"{self.attic.ip}:7946")


class SuppliedApp(App):
    """Uses the values that hold the node's address."""

    def compose(self, release: Release) -> dict[str, str]:
        file = json.loads(super().compose(release)["compose.yaml"])
        values = {f"NODE_{name}": f"${{CLOUDY_{name}}}" for name in SUPPLIED}
        # A mention of loopback must not keep its port there.
        file["services"]["web"]["environment"] = values | {"DATABASE_HOST": "127.0.0.1"}
        return {"compose.yaml": json.dumps(file, indent=2)}

    def has_current_values(self, former: str) -> bool:
        attic = self.home.attic
        values = str(json.loads(docker(attic, f"{self.container(self.release)}/json"))["Config"]["Env"])
        if any(it in values for it in (former, "127.255.", "fd00:77")):
            raise Failure(values)
        return attic.ip in values


def test_every_order_ends_with_the_apps_open(lab: Lab, software: Software) -> None:
    home = LateHome(lab, software, Plan.parse("+owner+tenant"))
    attic, street = home.attic, home.street
    receive_alerts(street)
    config = {"alerts": {"to": [f"http://{street.ip}:8025/attic"]},
              "api": {"listen": "0.0.0.0:7000", "insecure": True}}
    attic.sh("cat >/etc/cloudy/conf.d/zz.yaml; systemctl restart cloudy", json.dumps(config))
    until("it knows its first address", lambda: attic.sh(f"grep {attic.ip} /var/lib/cloudy/alerts.json"))
    apps = [SuppliedApp(home, number, values) for number, values in enumerate(home.plan.apps, 1)]
    for app in apps:
        app.create()
        until(f"{app.name} opens", app.read)
    for order in permutations((home.bridge, home.ipv6, home.lease)):
        print("# no address,", ", ".join(event.__name__ for event in order), flush=True)
        former = attic.ip
        attic.shut_down()
        attic.power_on()
        until("it says that it has no network", lambda: "network-down" in str(attic.api("/v1/issues")))
        for event in order:
            if event == order[-1] == home.lease:
                until("an app starts before the lease", lambda: apps[0].container(apps[0].release))
            event()
        for app in apps:
            until(f"{app.name} has the new address", lambda: app.has_current_values(former))
            until("and opens by name", app.read)
        until("its port is open", lambda: Listing.of(home.people[""].visit(apps[0].port_url())))
        assert home.announced() == f"{attic.ip}:7946"
    until("the owner has the new link", lambda: f"//{attic.ip}:7000/" in street.log("alerts"))
    assert not [it for it in (SIX, BRIDGE, "127.255.") if it in street.log("alerts")]
