"""With every module on and no setting changed, each person gets what the table says, and nothing else."""
from __future__ import annotations

import base64
import re
import socket
from collections.abc import Callable, Iterator
from contextlib import suppress

import pytest
from lab import Failure, until
from lab.browser import Browser, Device
from lab.commands import within

from . import ways
from .access_table import DEFAULTS, OPEN_TCP, OPEN_UDP
from .conftest import logged_lab
from .defaults import BASE, CHOIR, INTERNET, MESH, NODE, OPS, ROUTER, ROUTER6, Defaults, Visitor
from .home import PASSWORD, Software

API, PROXY = "http://127.0.0.1:7000", 3128
APPS = ("photos", "scores", "albums")
LOGINS = {"family": "joan", "friend": "quim", "singer": "singer", "member": "member", "former": "former",
          "stranger": ""}
# What a stranger would ask each web server for.
PATHS = ("", "snpservices/graphs/cnml2mrtgcsv.php",
         "snpservices/index.php?call=liveping&count=1&ip=192.168.1.60")
# The recheck runs twice a minute, and connections are looked at every ten seconds.
TAKES_EFFECT = 120
FIRST_CLIENT_PORT = 32768
PING = b"\x00\x82\xa5SeqNo\x01\xa4Node\xa6cellar"


def basic(login: str, password: str) -> str:
    return "Basic " + base64.b64encode(f"{login}:{password}".encode()).decode()


def markers(text: str) -> set[str]:
    return set(re.findall(r"marker-of-(\w+)", text))


def has_ended(connection: socket.socket) -> bool:
    connection.settimeout(0.2)
    try:
        while connection.recv(1000):
            pass
    except TimeoutError:
        return False
    except OSError:
        pass
    return True


class Person:
    """Gets every credential that the box gives them, and keeps it."""

    def __init__(self, home: Defaults, login: str) -> None:
        self.device, self.login = Visitor(home.mesh), login
        self.browsers = {"session": Browser(self.device), "remembered browser": Browser(self.device)}
        # The API listens on loopback, where people get by an SSH tunnel.
        self.dashboard = Browser(Device(home.box, list), login, PASSWORD)
        self.program = Browser(Device(home.box, list))
        self.token = self.device_password = ""
        if not login:
            return
        for kind, browser in self.browsers.items():
            form = browser.fetch(f"https://{NODE}/.cloudy/login")
            remember = {} if kind == "session" else {"remember": "on"}
            browser.submit(form, "/.cloudy/login", login=login, password=PASSWORD, **remember)
        with suppress(Failure):
            self.device_password = self.dashboard.api(API, "/v1/devices", {"name": "phone"})["password"]
            self.token = self.dashboard.api(API, "/v1/tokens", {"name": "script"})["token"]
        self.dashboard.login = ""

    def through_proxy(self, request: str) -> socket.socket:
        connection = self.device.connect(MESH, PROXY)
        credentials = f"Proxy-Authorization: {basic(self.login, PASSWORD)}\r\n" if self.login else ""
        connection.sendall(f"{request} HTTP/1.0\r\n{credentials}\r\n".encode())
        return connection

    def tunnel(self) -> socket.socket:
        connection = self.through_proxy(f"CONNECT {INTERNET}:443")
        assert b" 200 " in connection.recv(1000)
        return connection

    def events(self, app: str) -> socket.socket:
        host = f"{app}.{NODE}"
        connection = self.device.tls.wrap_socket(self.device.connect(host, 443), server_hostname=host)
        connection.sendall(f"GET /cgi-bin/events HTTP/1.1\r\nHost: {host}\r\nAccept: text/event-stream\r\n"
                           f"X-Cloudy-Device: {self.device_password}\r\n\r\n".encode())
        assert b" 200 " in connection.recv(1000)
        return connection

    def sees(self) -> set[tuple[str, str]]:
        """Returns what opens, and by which credential."""
        return self.sees_without_password() | self.sees_through_proxy()

    def sees_without_password(self) -> set[tuple[str, str]]:
        seen: set[tuple[str, str]] = set()
        for url in (f"https://{app}.{NODE}/" for app in APPS):
            pages = {kind: browser.visit(url) for kind, browser in self.browsers.items()}
            pages["device password"] = Browser(self.device).fetch(url, X_Cloudy_Device=self.device_password)
            seen |= {(app, kind) for kind, page in pages.items() for app in markers(page.text)}
        members = f"{API}/v1/members"
        for kind, page in (("session", self.dashboard.fetch(members)),
                           ("token", self.program.fetch(members, Authorization=f"Bearer {self.token}"))):
            seen |= {("api", kind)} if page.status == 200 else set()
        return seen

    def sees_through_proxy(self) -> set[tuple[str, str]]:
        seen: set[tuple[str, str]] = set()
        for host in (f"{INTERNET}:443", ROUTER, f"[{ROUTER6}]"):
            with self.through_proxy(f"GET http://{host}/") as connection, connection.makefile("rb") as answer:
                seen |= {(it, "web proxy") for it in markers(answer.read().decode(errors="replace"))}
        return seen


def expected(person: str) -> set[tuple[str, str]]:
    by = {"api": ("session", "token"), "internet": ("web proxy",)}
    return {(what, kind) for what, answers in DEFAULTS.items() if answers[person] == "yes"
            for kind in by.get(what, ("session", "remembered browser", "device password"))}


@pytest.fixture(scope="module")
def home(software: Software, request: pytest.FixtureRequest) -> Iterator[Defaults]:
    for lab in logged_lab(request.node.name):
        home = Defaults(lab, software)
        family = Person(home, LOGINS["family"])
        until("the family is served", lambda: family.sees() >= expected("family"), 180)
        home.box.sh("cloudy device rm joan phone; cloudy token revoke script --owner joan")
        yield home


def settled(look: Callable[[], object], wanted: object) -> object:
    """Returns what is seen once it is as wanted, or when the time is over."""
    def is_wanted() -> bool:
        with suppress(Failure, OSError):  # A proxy restarts.
            return look() == wanted
        return False

    return wanted if within(TAKES_EFFECT, is_wanted) else look()


@pytest.mark.parametrize("person", [it for it in LOGINS if it != "former"])
def test_each_gets_what_the_table_says(home: Defaults, person: str) -> None:
    assert Person(home, LOGINS[person]).sees() == expected(person)


def test_a_former_member_loses_every_credential_and_connection(home: Defaults) -> None:
    former = Person(home, "former")
    assert former.sees() >= expected("family") | expected("singer") | {("api", "session"), ("api", "token")}
    with former.events("scores") as events:
        assert not has_ended(events)
        for group in (OPS, CHOIR):
            home.change(group, f"delete: member\nmember: uid=former,{BASE}")
        # A login, as at the web proxy, would show the node the change before its recheck does.
        assert settled(former.sees_without_password, set()) == set()
        assert within(TAKES_EFFECT, lambda: has_ended(events))
    assert settled(former.sees, expected("former")) == expected("former")


def test_an_expired_member_loses_the_web_proxy_and_their_tunnel(home: Defaults) -> None:
    member = Person(home, "member")
    until("the proxy admits them", lambda: ("internet", "web proxy") in member.sees())
    with member.tunnel() as tunnel:
        assert not has_ended(tunnel)
        home.change(f"uid=member,{BASE}", "add: shadowExpire\nshadowExpire: 1")
        assert within(TAKES_EFFECT, lambda: has_ended(tunnel))
    assert "close the connections of login=member" in home.box.log("cloudy")
    assert settled(member.sees, set()) == set()


def test_no_port_and_no_container_shows_a_stranger_anything_private(home: Defaults) -> None:
    device = Visitor(home.mesh)
    seen = set()
    for url, way in ways.open_urls(device, ways.find(home.box, [NODE])).items():
        for path in PATHS:
            with suppress(Failure):
                text = Browser(device).fetch(url + path).text
                seen |= {(it, way.owner) for it in markers(text)}
                seen |= {("ping", url)} if "PING" in text else set()
    assert not seen


def test_only_the_documented_ports_listen(home: Defaults) -> None:
    def listening(protocol: str) -> set[int]:
        lines = home.box.sh(f"ss -Hln --{protocol}").splitlines()
        places = (line.split()[3].rpartition(":") for line in lines)
        ports = {int(port) for host, _, port in places if host in ("*", "0.0.0.0", "[::]") or MESH in host}
        return {it for it in ports if protocol == "tcp" or it < FIRST_CLIENT_PORT}

    assert (listening("tcp"), listening("udp")) == (OPEN_TCP, OPEN_UDP)


def test_udp_takes_nothing_from_a_stranger(home: Defaults) -> None:
    for source in ("udp://0.0.0.0:5004", "srt://0.0.0.0:9000"):
        with pytest.raises(Failure, match="Publish it"):
            home.box.sh(f"cloudy video publish garden {source}")

    def rejected() -> str:
        return "".join(re.findall(r"(?m)^cloudy_serf_rejected.*", home.box.sh(f"curl -s {API}/metrics")))

    before = rejected()
    with home.mesh.network_entered(), socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
        udp.sendto(PING, (MESH, 7946))
    until("gossip without the key is rejected", lambda: rejected() != before)
