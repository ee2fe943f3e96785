"""Every box is behind a router without hairpin NAT, and every home uses 192.168.1.0/24."""
from __future__ import annotations

import json
import re
import time
from pathlib import Path

import pytest
from lab import Host, Lab, until
from lab.engine import Registry, start_docker
from lab.link import add_address, make_switch
from lab.router import GATEWAY, forward, live_behind, make_router

from .home import confirm_root
from .networks.features import COMPOSE, PUSH
from .networks.street import CHAINS, MINIUPNPD, agree, agreed, reached

MESH = "44.128.0."  # Debian 12's miniupnpd refuses a private outer address.


class Homes:
    """`first` has the forwarded ports of its home."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.mesh = lab.host("mesh")
        make_switch(self.mesh, f"{MESH}254")
        self.here, self.there = self.router(21), self.router(22)
        self.first = self.box("first", self.here, 50)
        self.forward("7945:7947/tcp", "7946/udp")

    def router(self, number: int) -> Host:
        router = self.lab.host(f"router{number}")
        make_router(router, self.mesh, f"{MESH}{number}")
        return router

    def box(self, name: str, router: Host, number: int, tree: Path | None = None) -> Host:
        box = self.lab.host(name, tree)
        live_behind(box, router, f"192.168.1.{number}")
        box.sh(f"echo {self.mesh.ip} registry.test >>/etc/hosts")
        return box

    def forward(self, *ports: str) -> None:
        for port in ports:
            forward(self.here, port, self.first.ip)


@pytest.fixture
def homes(tree_lab: Lab) -> Homes:
    return Homes(tree_lab)


def invitation(box: Host) -> str:
    return str(re.findall("--invitation .*", box.sh("cloudy invite"))[0])


def start(box: Host, how: str = "--community street", apps: bool = False, pace: int = 1) -> None:
    config: dict[str, object] = {"node": {"networks": [f"{MESH}0/24"]}}
    if box.name == "first":
        config["gossip"] = {"advertise": f"{MESH}21:7946"}
    if apps:
        start_docker(box)
        how += " --engine /var/run/docker.sock"
        on = {"enabled": True}
        config["services"] = {"web": on, "standin": on, "bind": {**on, "recursion": False}}
    box.sh(f"cloudy setup --yes --no-mdns {how}")
    box.sh("cat >/etc/cloudy/conf.d/00.yaml", json.dumps(config))
    box.start_agent(pace)


def network(box: Host) -> str:
    return json.dumps(box.api("/v1/network"))


def announced(box: Host) -> str:
    return str(box.api("/v1/network")["announced"])


def ports(box: Host) -> dict[str, str]:
    box.sh("cloudy network check")
    return {it["port"]: it["state"] for it in box.api("/v1/network")["ports"]}


def stay_alive(*boxes: Host) -> None:
    def all_alive() -> bool:
        now = {(announced(box), "alive") for box in boxes}
        views = [box.api("/v1/members")["members"] for box in boxes]
        return all({(it["address"], it["status"]) for it in view} == now for view in views)

    until("all see each other alive", all_alive)
    for _ in range(20):
        time.sleep(2)  # That nothing happens cannot be waited for.
        assert all_alive()


def back_up(box: Host, to: Host) -> None:
    agree(box, to, "backup", "--room 1g")
    until(f"{to.name} grants space", lambda: agreed(box, to, "copies", "granted"))
    until(f"{to.name} has {box.name}'s backup", lambda: "has copies of all" in box.sh("cloudy copies now"))


def fail_over(homes: Homes, box: Host, standby: Host) -> None:
    Registry(homes.mesh)
    until("the registry has an image", lambda: box.sh(PUSH))
    box.sh("mkdir app; cat >app/compose.yaml; cloudy stack create garden -f app/compose.yaml", COMPOSE)
    box.sh("echo tomatoes >$(ls /var/lib/docker/volumes/*/_data/index.html)")
    box.sh("echo bread and honey >words")
    confirm_root(standby, box.sh("cloudy web root create root.p12 --password-file words"))
    sign = f"cloudy web sign {box.name} {standby.name} --root root.p12 --password-file words"
    until("both get certificates", lambda: box.sh(sign))
    standby.sh("cat >root.pem", box.sh("openssl pkcs12 -in root.p12 -passin file:words -nokeys"))
    until("the standby has HTTPS", lambda: f"https://{standby.name}" in str(standby.api("/v1/modules/web")))
    until("it is asked", lambda: box.sh(f"cloudy standin ask garden {standby.name} --silence=5m"))
    until("it agrees", lambda: standby.sh(f"cloudy agreements allow {box.name} standin"))
    until("it is ready", lambda: standby.api("/v1/modules/standin/apps")["apps"][0]["state"] == "ready")
    box.cut_power()
    app = f"garden.{box.name}.cloudy.internal"
    curl = f"curl -fsS -m 10 --cacert root.pem --resolve {app}:443:{standby.ip} https://{app}/"
    until("it serves the app", lambda: "tomatoes" in standby.sh(curl))


def test_all_invite_back_up_and_fail_over(homes: Homes) -> None:
    first, twin, second = homes.first, homes.box("twin", homes.here, 51), homes.box("second", homes.there, 50)
    start(first, apps=True, pace=10)
    start(twin, invitation(first))
    stay_alive(first, twin)
    assert not ports(first), "a housemate does not judge the outer address"

    start(second, invitation(first), apps=True)
    until("first asks for a backup", lambda: first.sh("cloudy agreements ask second backup --room 1g"))
    until("and is told that nothing arrives", lambda: "agreement-undelivered" in network(first))
    homes.forward("7800:7863/tcp")
    agree(second, first, "tunnel")
    reached(second, "tunnel")
    until("first is told what is missing", lambda: ports(first).get("7800-7807/udp") == "closed")
    assert ports(first)["7800-7807/tcp"] == "open"
    assert ports(second)["7946/udp"] == "closed"
    homes.forward("7800:7863/udp")
    until("UDP arrives", lambda: ports(second)["7946/udp"] == "tunnel")
    until("twin learns whose the ports are", lambda: ports(twin) and "ports-shared" in network(twin))
    agree(twin, first, "tunnel")
    reached(twin, "tunnel")
    stay_alive(first, twin, second)
    for box in (first, twin):
        box.stop("agent")
    twin.start_agent()
    first.start_agent(10)
    for box in (twin, second):
        reached(box, "tunnel")
    stay_alive(first, twin, second)

    for number, (inviter, router) in enumerate([(twin, homes.there), (second, homes.here)], 60):
        homes.box(f"new{number}", router, number).sh(f"cloudy setup --yes {invitation(inviter)}")
    for box, to in ((first, second), (second, twin), (twin, first)):
        back_up(box, to)
    assert "agreement-undelivered" not in network(first)
    fail_over(homes, second, first)


def test_a_second_box_announces_the_ports_that_the_router_grants(homes: Homes) -> None:
    attic, shed = homes.box("attic", homes.there, 50), homes.box("shed", homes.there, 51)
    homes.there.sh(CHAINS + "cat >upnp.conf", MINIUPNPD.format(natpmp="yes", upnp="no"))
    homes.there.sh("miniupnpd -f /root/upnp.conf")
    start(homes.first)
    for box in (attic, shed):
        start(box, invitation(homes.first))
        reached(box, "unreachable")
        assert set(ports(box).values()) == {"closed"}
        assert ("ports-shared" in network(box)) == (box is shed)
        box.sh("cloudy network map")
        reached(box, "forwarded")
    stay_alive(homes.first, attic, shed)
    homes.box("new", homes.here, 60).sh(f"cloudy setup --yes {invitation(shed)}")
    back_up(homes.first, shed)
    back_up(shed, attic)
    shed.sh("cloudy copies sheet >sheet")
    shed.cut_power()
    spare = homes.box("spare", homes.there, 52)  # Here only attic's home address answers.
    spare.sh("cat >sheet", (shed.folder / "home/sheet").read_text())
    spare.sh("cloudy restore --from attic --sheet sheet --yes")


@pytest.mark.parametrize("protocol", ["natpmp", "upnp"])
def test_two_boxes_swap_their_leases(homes: Homes, protocol: str) -> None:
    boxes = attic, shed = homes.box("attic", homes.there, 50), homes.box("shed", homes.there, 51)
    switches = {it: "yes" if it == protocol else "no" for it in ("natpmp", "upnp")}
    homes.there.sh(CHAINS + "cat >upnp.conf", MINIUPNPD.format(**switches))
    homes.there.sh("miniupnpd -f /root/upnp.conf")
    start(homes.first)
    for box in boxes:
        start(box, invitation(homes.first))
        reached(box, "unreachable")
        assert f"through the router at {MESH}22:" in box.sh("cloudy network map")

    homes.here.sh("iptables -I FORWARD -j REJECT")  # So that no check corrects them.
    for box, address in ((attic, shed.ip), (shed, attic.ip)):
        box.sh("ip -4 address flush dev eth0")
        add_address(box, address, "eth0")
        box.sh(f"ip route add default via {GATEWAY}")
    homes.there.sh("ip neigh flush all")
    for box in boxes:
        until(f"{box.name} gives up its outer port", lambda: announced(box).startswith(box.ip))
    homes.here.sh("iptables -D FORWARD -j REJECT")
    for box in boxes:
        reached(box, "forwarded")
    stay_alive(homes.first, *boxes)


def test_a_forwarded_port_leads_to_the_other_box(homes: Homes) -> None:
    homes.forward("7800:7863/tcp", "7800:7863/udp")
    attic, shed = homes.box("attic", homes.there, 50), homes.box("shed", homes.there, 51)

    def forward_to(box: Host) -> None:
        homes.there.sh("iptables -t nat -F PREROUTING")
        for port in ("7945:7946/tcp", "7946/udp"):
            forward(homes.there, port, box.ip)
        until(f"{box.name} has the ports", lambda: "through the router" in box.sh("cloudy network check"))

    start(homes.first)
    for box in (attic, shed):
        start(box, invitation(homes.first))
    forward_to(attic)
    assert "7947/tcp" not in ports(attic)
    invitation(attic)
    until("it says that no invited box gets in", lambda: "cannot reach 7947/tcp" in network(attic))
    forward(homes.there, "7947/tcp", attic.ip)
    assert ports(attic)["7947/tcp"] == "open"

    forward_to(shed)
    until("attic says whose they are", lambda: "ports-shared" in network(attic))
    until("and no longer announces them", lambda: announced(attic) == f"{attic.ip}:7946")


def test_an_outsider_checks_the_tunnel_that_a_housemate_lends(homes: Homes) -> None:
    homes.forward("7800:7863/tcp", "7800:7863/udp")
    attic, shed = homes.box("attic", homes.there, 50), homes.box("shed", homes.there, 51)
    for port in ("7945:7947/tcp", "7946/udp"):
        forward(homes.there, port, attic.ip)
    start(homes.first)
    for box in (attic, shed):
        start(box, invitation(homes.first))
    reached(attic, "forwarded")
    agree(shed, attic, "tunnel")
    until("shed says what to forward", lambda: f"7800-7807 to {attic.ip}" in network(shed))
    assert shed.api("/v1/network")["way"] == "unreachable"
    forward(homes.there, "7800:7807/tcp", attic.ip)
    until("TCP arrives", lambda: ports(shed)["7946/tcp"] == "tunnel")
    assert ports(shed)["7946/udp"] == "closed"
    forward(homes.there, "7800:7807/udp", attic.ip)
    until("UDP arrives", lambda: ports(shed)["7946/udp"] == "tunnel")

    agree(shed, homes.first, "tunnel")
    homes.there.sh("iptables -I FORWARD -i eth0 -p tcp --syn --dport 7800:7807 -j REJECT")
    until("shed changes to its second tunnel", lambda: "tunnel to first" in shed.sh("cloudy network check"))
    stay_alive(homes.first, attic, shed)


def test_a_housemate_is_no_proof_of_a_way_in(homes: Homes) -> None:
    homes.forward("7800:7863/tcp", "7800:7863/udp")
    attic, shed = homes.box("attic", homes.there, 50), homes.box("shed", homes.there, 51)
    for protocol in ("tcp", "udp"):  # Also for calls from within the home.
        match = f"-d {MESH}22 -p {protocol} --dport 7800:7947"
        homes.there.sh(f"iptables -t nat -A PREROUTING {match} -j DNAT --to {attic.ip}")
    start(homes.first)
    for box in (attic, shed):
        start(box, invitation(homes.first))
    reached(attic, "forwarded")
    agree(shed, attic, "tunnel")
    agree(attic, homes.first, "tunnel")
    reached(shed, "tunnel")

    homes.here.sh("iptables -I FORWARD -j REJECT")
    shed.sh("cloudy network check")
    assert shed.api("/v1/network")["way"] == "tunnel"
    homes.here.sh("iptables -D FORWARD -j REJECT")

    homes.there.sh("iptables -t nat -F PREROUTING")
    until("attic takes its tunnel", lambda: "through a tunnel" in attic.sh("cloudy network check"))
    until("shed says that its own is of no use", lambda: "itself reached only" in network(shed))
    until("attic names its closed ports", lambda: "7800-7807/tcp, 7800-7807/udp through" in network(attic))
    agree(shed, homes.first, "tunnel")
    until("shed changes to its second tunnel", lambda: shed.api("/v1/network").get("through") == "first")


def test_a_box_with_an_isp_names_its_mesh_cable(homes: Homes) -> None:
    attic = homes.box("attic", homes.there, 50)
    attic.sh("""ip link add isp up type veth peer name modem; ip link set modem up
        ip address add 192.168.0.20/24 dev isp""")
    start(homes.first)
    start(attic, invitation(homes.first))
    reached(attic, "unreachable")
    homes.there.sh("ip link set attic down")
    until("it names the cable", lambda: "eth0 has no connection" in str(attic.api("/v1/issues")))


@pytest.mark.skipif("not config.option.older", reason="needs --older")
def test_a_host_reaches_a_guest_of_the_last_release(homes: Homes, older: Path) -> None:
    first, guest = homes.first, homes.box("older", homes.there, 50, older)
    homes.forward("7800:7863/tcp", "7800:7863/udp")
    start(first)
    start(guest, invitation(first))
    agree(guest, first, "tunnel")
    reached(guest, "tunnel")
    stay_alive(first, guest)
    back_up(first, guest)
    back_up(guest, first)
