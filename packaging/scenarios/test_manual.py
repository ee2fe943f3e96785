"""The examples of each module's page, typed as root on boxes with the packaged unit."""
from __future__ import annotations

import json
from collections.abc import Callable, Iterator

import pytest
from lab import until
from lab.box import PROJECT, Box

from .home import PASSWORD, confirm_root
from .page import Page
from .street import IMAGE, Street, issues

# A node keeps its first root certificate, so the page that makes one comes first.
MODULES = sorted((it.parent.name for it in PROJECT.glob("services/*/README.md")),
                 key=lambda name: (name != "web", name))
# What the pages fetch from the Internet, the street serves.
SITES = "example.org guifi.net lists.example"
SERVED = {"index.html": "hello", "hosts": "0.0.0.0 ads.example",
          "guifi/export/1234/federation": "7-inout\n8-private\n9-out\n"}


@pytest.fixture(scope="module", autouse=True)
def neighbours(street: Street) -> None:
    for name, text in SERVED.items():
        street.switch.sh(f"mkdir -p $(dirname www/{name}); cat >www/{name}", text)
    street.switch.start("www", "python3 -m http.server -d www 80")
    for box in (street.attic, street.cellar):
        box.sh(f"""echo {street.switch.ip} {SITES} >>/etc/hosts; echo {PASSWORD} >password
            cloudy user add maria --role viewer --password-file password""")


@pytest.fixture
def page(street: Street, request: pytest.FixtureRequest) -> Iterator[Page]:
    page = Page(request.param)
    yield page
    for box in (street.attic, street.cellar):
        box.sh(f"rm -f /etc/cloudy/conf.d/*-{page.module}.yaml; cloudy reload")


@pytest.mark.parametrize("page", MODULES, indirect=True)
def test_page(page: Page, street: Street) -> None:
    EXAMPLES[page.module](page, street.attic, street.cellar)
    assert not page.unused, "Type these in this test, or say why not"
    for box in (street.attic, street.cellar):
        assert "cannot be used" not in issues(box)


def says(box: Box, command: str, words: str) -> None:
    def check() -> bool:
        return bool(box.sh(f"{command} >said 2>&1 || true; grep -F -- \"$(cat)\" said || ! cat said", words))

    until(f"{box.name}: {command} says {words}", check, 90)


def secret(box: Box, name: str, text: str) -> None:
    box.sh(f"cat >/etc/cloudy/{name}", text)


def create_app(box: Box, name: str) -> None:
    labels = {"cloudy.service.type": "website", "cloudy.service.name": name, "cloudy.service.path": "/"}
    service = {"image": IMAGE, "ports": ["127.0.0.1:8080:80"], "volumes": ["data:/data"], "labels": labels}
    box.sh(f"cat >app.yaml; cloudy stack create {name} -f app.yaml",
           json.dumps({"services": {"web": service}, "volumes": {"data": {}}}))


def bind(page: Page, attic: Box, cellar: Box) -> None:
    page.type(attic, "apt install")
    page.configure(attic, "enabled: true")
    page.await_health(attic)
    zones = page.block("garden.example:")
    page.configure(attic, "garden.example:")
    assert "www.garden.example" in page.type(attic, "cloudy dns")
    views = zones.replace("    reverse:", page.block("view: internal") + "    reverse:")
    attic.sh("cat >/etc/cloudy/conf.d/10-bind.yaml; cloudy reload", views)
    says(attic, "cloudy dns lookup shop.garden.example A", "10.1.2.5")
    attic.sh("""cd /etc/bind; touch named.conf.options.private named.conf.ext.private
        echo 'zone "old.example" { type master; file "/etc/bind/old.zone"; };' >named.conf.int.private
        cat >old.zone""", "$TTL 60\n@ SOA ns a 1 60 60 60 60\n@ NS ns\nns A 10.9.9.9\n")
    page.configure(attic, "include:")
    says(attic, "cloudy dns lookup ns.old.example A", "10.9.9.9")
    attic.sh("tsig-keygen transfer >/etc/cloudy/transfer.key")
    for having in ("follow:", "guifi:"):  # Their servers are away, which must not stop it.
        page.configure(attic, having)
        says(attic, "cloudy module show bind", "running")


def copies(page: Page, attic: Box, cellar: Box) -> None:
    page.leave(r"cloudy_\*|docker\.io|cloudy restore", "test_life restores a new box")
    page.configure(attic, "{enabled: true}")
    page.configure(cellar, "offer:")
    page.await_health(cellar)
    offer = {"enabled": True, "offer": {"room": "40g", "folder": "/srv/guests"}}
    cellar.sh("cat >/etc/cloudy/conf.d/10-copies.yaml; cloudy reload || true",
              json.dumps({"services": {"copies": offer}}))
    assert "cloudy box open /srv/guests" in issues(cellar)
    # The box's own disk cannot hold the manual's quota.
    cellar.sh("mkdir -p /srv/guests; mount -t tmpfs -o size=40g big /srv/guests; cloudy box open /srv/guests")
    create_app(attic, "nextcloud")
    attic.sh("cloudy backup create nextcloud")
    page.type(attic, "cloudy (services|offsite ask)")
    page.type(cellar, "cloudy offsite (requests|allow)")
    says(attic, "cloudy offsite now", "cellar: has copies")
    page.type(attic, "cloudy offsite( now| ls .*)?$")
    page.leave("--as-of", "no backup is that old")
    attic.sh("cloudy offsite fetch cellar nextcloud")
    page.type(cellar, "cloudy offsite bring-back")
    page.leave("add usb$", "the install test plugs a disk in")
    attic.sh("truncate -s 1500M usb.img; mkfs.ext4 -q usb.img; mount --mkdir -o loop usb.img /srv/disk")
    says(attic, "cloudy offsite add usb /srv/disk", "cloudy box open /srv/disk")
    attic.sh("cloudy box open /srv/disk")
    until("the disk is added", lambda: attic.sh("cloudy offsite add usb /srv/disk"), 60)
    says(attic, "cloudy offsite now", "usb: has copies")
    attic.sh("cloudy stack rm nextcloud --no-backup")


def graphs(page: Page, attic: Box, cellar: Box) -> None:
    attic.sh("""for last in 3 4 5; do ip address replace 10.1.2.$last dev lo; done
        systemctl mask snmpd; apt-get install snmpd; cat >snmpd.conf
        snmpd -C -c snmpd.conf -p /run/snmpd.pid""",
             f'rocommunity public\ncreateUser cloudy SHA-256 "{PASSWORD}" AES "{PASSWORD}"\nrouser cloudy\n')
    page.type(attic, "apt install|cloudy module enable|cloudy graphs (add|neighbours)")
    says(attic, "cloudy graphs test mast", "It calls itself attic")
    attic.sh("cloudy graphs unwatch roof-radio; rm /etc/cloudy/conf.d/*-graphs.yaml")
    for name, text in {"community": "public", "auth": PASSWORD, "priv": PASSWORD}.items():
        secret(attic, f"snmp-{name}", text)
    here = "      - {id: here, address: 10.1.2.5, credential: radios, ports: [lo]}\n    interval: 10s\n"
    page.configure(attic, "community_file", here)
    says(attic, "cloudy graphs test switch", "It calls itself attic")
    page.type(attic, "cloudy graphs test")
    files = "/var/lib/cloudy/services/graphs/rrdb"
    old = "/var/lib/snpservices/rrdb"
    until("there are measurements", lambda: attic.sh(f"""mkdir -p {old}
        install -m 644 {files}/here_ping.rrd {old}/roof-radio_ping.rrd
        install -v -m 644 {files}/here-0_traf.rrd {old}/switch-3_traf.rrd"""))
    page.type(attic, "cloudy graphs (users|outages|import|export|files)")
    for having in ("cnml:", "behind:"):
        page.configure(attic, having, "    enabled: true\n")
        says(attic, "cloudy module show graphs", "running")
    attic.sh("kill $(cat /run/snmpd.pid)")


def images(page: Page, attic: Box, cellar: Box) -> None:
    page.leave("packaging/bench", "it needs the sources")
    page.configure(attic, "{enabled: true}")
    page.type(attic, "cloudy")
    page.configure(attic, "room:")
    page.await_health(attic)
    page.type(attic, "apt install")
    says(attic, "cloudy services", "3142")


def peerstreamer(page: Page, attic: Box, cellar: Box) -> None:
    page.leave("engine: peerstreamer|run: external", "Debian has no PeerStreamer")
    for box in (attic, cellar):
        page.type(box, "apt install")
        box.sh("""mknod -m 660 /dev/video0 c 81 0; chgrp video /dev/video0; mkdir /srv/video
            ffmpeg -v error -f lavfi -i testsrc=size=160x120 -t 4 -c:v mpeg2video /srv/video/garden.ts""")
        page.configure(box, "devices:", "    user: nobody\n")  # Earlier releases' example had this line.
        page.type(box, "cloudy box open")
    attic.sh("echo rtsp://maria:word@127.0.0.1:1/live >camera.url")
    page.type(attic, "cloudy video( publish .*)?$")
    says(attic, "cloudy video show garden", "flowing")
    assert "its programs run as cloudy" in issues(attic)
    page.type(cellar, "cloudy video join")
    says(cellar, "cloudy video show garden", "flowing")
    attic.sh("cloudy video record garden")
    until("it is recorded", lambda: attic.sh("find /var/lib/cloudy/services/*/recordings -size +99 -type f"))
    attic.sh("cloudy video record garden --end")
    says(attic, "cloudy video films", ".mp4")
    page.type(attic, "cloudy announce")


def relay(page: Page, attic: Box, cellar: Box) -> None:
    cellar.sh("systemctl mask haproxy")
    page.type(cellar, "apt install|cloudy module")
    says(cellar, "cloudy module show relay", "running")
    attic.sh("cloudy module enable web")
    create_app(attic, "photos")
    publish = "cloudy reverse-proxy outside photos photos.example.org --by cellar"
    until("attic asks", lambda: attic.sh(publish), 150)
    says(cellar, "cloudy relay", "photos.example.org")
    page.type(cellar, "cloudy relay( allow .*)?$")
    page.await_health(cellar)
    page.type(cellar, "cloudy relay refuse")
    attic.sh("cloudy reverse-proxy outside photos --off")
    attic.sh("cloudy stack rm photos --no-backup; cloudy module disable web")


def squid(page: Page, attic: Box, cellar: Box) -> None:
    attic.sh("systemctl mask squid")
    page.type(attic, "apt install")
    page.configure(attic, "port: 3128")
    page.type(attic, "cloudy module|cloudy proxy (status|stats)|curl")
    secret(attic, "blocked.txt", "bad.example\n")
    for having in ("pac:", "who:", "connect_ports", "blocklists:", "refuse:", "disk_mb"):
        page.configure(attic, having)
        page.await_health(attic)
    page.type(attic, "cloudy proxy test", PASSWORD)


def standin(page: Page, attic: Box, cellar: Box) -> None:
    page.leave("failover (open|choose|keep)", "test_life cuts the power")
    for box in (attic, cellar):
        box.sh("cloudy module config bind recursion=false; cloudy module enable bind")
        box.sh("cloudy module enable web")
        page.type(box, "cloudy module enable")
    # The page of web, if it ran, has made the root and signed attic.
    is_new = attic.sh("test -e cloudy-root.p12 || cloudy reverse-proxy root create --password-file password")
    confirm_root(cellar, attic.sh("cloudy reverse-proxy root show --password-file password"))
    for name in ("attic", "cellar") if is_new else ("cellar",):
        sign = f"cloudy reverse-proxy sign {name} --password-file password"
        until(f"{name} is signed", lambda: attic.sh(sign), 150)
    create_app(attic, "pad")
    page.type(attic, "cloudy failover ask")
    page.type(cellar, "cloudy failover( allow .*)?$")
    says(attic, "cloudy failover", " ready")
    page.type(attic, "cloudy failover end")
    attic.sh("cloudy stack move pad --to cellar || true")
    page.type(cellar, "cloudy failover allow")
    page.type(attic, "cloudy stack move pad ")
    says(cellar, "cloudy stack ls | grep '^pad '", "stacks/pad")
    page.leave("move pad-attic", "it is the same command in the other direction")
    attic.sh("cloudy stack rm pad --no-backup")


def syncthing(page: Page, attic: Box, cellar: Box) -> None:
    for box in (cellar, attic):
        page.type(box, "apt install")
        page.configure(box, "{enabled: true}")
    page.type(attic, "cloudy (module reload|services|sync with)")
    page.type(cellar, "cloudy sync (pending|accept)")
    photo = "/var/lib/cloudy/services/syncthing/data/photos/sea"
    attic.sh(f"echo sea >{photo}")
    until("the file arrives", lambda: cellar.sh(f"cat {photo}"))
    page.configure(attic, "max_send_kbit")
    page.await_health(attic)
    secret(attic, "syncthing.password", PASSWORD)
    page.type(attic, "cloudy module config")
    attic.sh("""rm /etc/cloudy/conf.d/*-syncthing.yaml; cloudy reload; useradd -m sync-user
        systemd-run -u own-syncthing --uid sync-user syncthing serve --no-browser --gui-apikey=own-key""")
    secret(attic, "syncthing.key", "own-key")
    until("that instance runs", lambda: attic.sh("curl -fsS http://127.0.0.1:8384/"))
    page.configure(attic, "run: external")
    page.await_health(attic)
    attic.sh("systemctl stop own-syncthing")


def tally(page: Page, attic: Box, cellar: Box) -> None:
    for box in (attic, cellar):
        page.type(box, "cloudy module enable")
    until("a minute of uptime is counted", lambda: attic.sh("cloudy tally cellar"))
    page.type(attic, "cloudy tally")


def time(page: Page, attic: Box, cellar: Box) -> None:
    attic.sh("systemctl mask chrony; cloudy module config time battery=true internet=false")
    page.type(attic, "apt install|cloudy")
    says(attic, "cloudy time", "The time source is attic")


def watch(page: Page, attic: Box, cellar: Box) -> None:
    page.type(cellar, "cloudy module enable")
    page.type(attic, "cloudy (module|watch$)")
    says(cellar, "cloudy watch", "attic")
    page.type(cellar, "cloudy watch allow")
    says(attic, "cloudy watch", "cellar")


def web(page: Page, attic: Box, cellar: Box) -> None:
    page.leave("HTTP_PORT|X-WEBAUTH", "they are parts of Compose files")
    page.leave("run: container", "the lab has no image of Caddy")
    page.configure(attic, "home:")
    page.await_health(attic)
    attic.sh("rm /etc/cloudy/conf.d/10-web.yaml; cloudy reload")
    page.type(attic, "cloudy module|cloudy reverse-proxy sites")
    page.type(attic, "cloudy reverse-proxy (root|requests|sign|request|accept)", f"{PASSWORD}\n{PASSWORD}\n")
    visit = "curl -ksS --resolve {0}:443:127.0.0.1 -o /dev/null -w '%{{http_code}}' https://{0}/"
    attic.sh("cloudy module config web trusted=true")  # Otherwise the name leads to the list of sites.
    says(attic, visit.format("attic.cloudy.internal"), "200")
    attic.sh("""mkdir /etc/cloudy/tls; cd /etc/cloudy/tls
        openssl req -x509 -newkey rsa:2048 -nodes -keyout cloud.key -out cloud.crt -subj /CN=cloud -days 90 \
          -addext 'subjectAltName=DNS:cloud.example.org,DNS:*.cloud.example.org'; chmod 640 cloud.key""")
    page.configure(attic, "certificates:")
    says(attic, visit.format("cloud.example.org"), "200")


EXAMPLES: dict[str, Callable[[Page, Box, Box], None]] = {
    it.__name__: it for it in (bind, copies, graphs, images, peerstreamer, relay, squid, standin, syncthing,
                               tally, time, watch, web)}
