"""One box with an app for each audience, and each kind of person on three networks."""
from __future__ import annotations

import json
import re
import secrets
import ssl
import threading
from concurrent.futures import ThreadPoolExecutor
from functools import cached_property
from pathlib import Path

from lab import Failure, Host, Lab, link, until
from lab.box import Box
from lab.browser import Browser, Device, Page
from lab.commands import run
from lab.engine import Layer, docker

from .access_table import SITES
from .home import NETWORK, NODE, PASSWORD, TENANTS_REGISTRY, Home, Json, Software, finish
from .plans import Plan
from .ways import in_url

LAN, LAN6, VPN, VPN6 = f"{NETWORK}.1", "fd00:1::1", "100.64.0.1", "fd00:2::1"
VPN_NETWORKS = ["100.64.0.0/24", "fd00:2::/64"]
LOCAL_NAME = "attic.local"
HOME_HOSTS = [LAN, LAN6, VPN, VPN6, LOCAL_NAME]
PUBLIC_PAGE, SECOND_PORT, THIRD_PORT = 8080, 8343, 8344
LOGINS = {"owner": "admin", "family": "joan", "friend": "quim", "tenant": "maria", "locked": "pere",
          "signed-out": "laia", "stranger": ""}
IMAGE = f"{TENANTS_REGISTRY}/marker:1"
# Every app shows its marker at /. One is a WebDAV server, and the others also serve a Git repository.
SERVE = """#!/bin/sh -e
rm -rf /tmp/*; cd /tmp; mkdir -p 80/cgi-bin 443 444
if [ "$APP" = files ]; then
  touch 80/marker-of-files
  exec rclone serve webdav --addr :80 80
fi
echo "marker-of-$APP" >80/index.html
git init -q code; cp 80/index.html code; git -C code add .
git -C code -c user.name=lab -c user.email=lab@attic.test commit -qm Begin
printf '#!/bin/sh\\nGIT_PROJECT_ROOT=/tmp GIT_HTTP_EXPORT_ALL=1 exec git http-backend' >80/cgi-bin/git
chmod +x 80/cgi-bin/git
if [ "$APP" = albums ]; then
  echo marker-of-albums-second >443/index.html; httpd -p 443 -h 443
  echo marker-of-albums-third >444/index.html; httpd -p 444 -h 444
fi
exec httpd -f -p 80 -h 80
"""


def build_layer(folder: Path) -> Layer:
    root = folder / "marker"
    (root / "tmp").mkdir(parents=True)
    (root / "tmp").chmod(0o1777)
    programs = ["/usr/bin/rclone", "/usr/bin/git", "/usr/lib/git-core/git-http-backend"]
    libraries = set(re.findall(r"(/\S+) \(0x", run("ldd", *programs)))
    run("cp", "-L", "--parents", "/bin/busybox", *programs, *libraries, root)
    run("chroot", root, "/bin/busybox", "--install", "-s", "/bin")
    (root / "serve").write_text(SERVE)
    (root / "serve").chmod(0o755)
    run("tar", "-C", root, "-cf", folder / "marker.tar", ".")
    return Layer(folder / "marker.tar")


class PatientBrowser(Browser):
    """The node checks only a few passwords at once, and a refusal for that would pass for a rule."""

    turn = threading.Lock()

    def submit(self, page: Page, action: str, **typed: str) -> Page:
        with self.turn:
            return super().submit(page, action, **typed)


class Place(Device):
    """A device with a browser for each person. All names lead to one address of the box."""

    def __init__(self, host: Host, box_address: str, *home_hosts: str) -> None:
        super().__init__(host, list)
        self.name, self.box_address, self.is_home = host.name, box_address, bool(home_hosts)
        # Where its people sign in. All devices together stay below the node's ten sessions for a person.
        self.origins = [f"https://{NODE}", *(f"http://{in_url(it)}" for it in home_hosts)]
        self.tls.check_hostname, self.tls.verify_mode = False, ssl.CERT_NONE  # A warning stops nobody.
        self.browsers = {person: PatientBrowser(self, login, PASSWORD) for person, login in LOGINS.items()}
        for browser in self.browsers.values():
            browser.opener.addheaders.append(("User-Agent", f"Mozilla/5.0 ({self.name})"))

    def resolve(self, name: str) -> str:
        return self.box_address


class Household(Home):
    """The street is the home's LAN and its router. `runs_release` sets it up as 2027.01.02.1057 would be."""

    def __init__(self, lab: Lab, software: Software, runs_release: bool = False) -> None:
        super().__init__(lab, software, Plan.parse("upgraded" if runs_release else "new"))
        self.places = self.laptop, self.phone, self.outsider = self.connect_devices()
        self.attic.sh("""cloudy user passwd admin --password-file password
            cloudy user add laia --role guest --password-file password""")
        self.configure()
        config = {"Cmd": ["/serve"], "Env": ["PATH=/bin:/usr/bin"], "StopSignal": "SIGKILL"}
        self.registry.publish("marker", "1", build_layer(lab.folder), config)
        self.offer_hosting()
        with ThreadPoolExecutor(3) as pool:
            list(pool.map(self.install, SITES))
        until("all apps have sites", lambda: set(self.sites()) == set(SITES))
        self.allow("diary", "admin")
        for app in ("files", "films", "maria-blog"):
            self.allow(app)
        self.invite_friend("albums")
        if not runs_release:
            until("only the public app has an open port", lambda: self.open_ports() == {"notices"}, 120)
            self.make_exceptions()

    @cached_property
    def vpn(self) -> Host:
        switch = self.lab.host("vpn")
        link.make_switch(switch, "100.64.0.254")
        return switch

    def connect(self, box: Box) -> None:
        super().connect(box)
        self.vpn.sh("ip link del attic || true")
        run(*f"ip link add vpn0 netns {box.pid} type veth peer name attic netns {self.vpn.pid}".split())
        self.vpn.sh("ip link set attic master br0 up")
        box.sh(f"""ip address add {LAN6}/64 dev eth0 nodad; ip route add default via fd00:1::fe
            ip address add {VPN}/24 dev vpn0; ip address add {VPN6}/64 dev vpn0 nodad; ip link set vpn0 up""")
        for host in self.lab.hosts:  # After a reboot, the box's cards have other hardware addresses.
            host.sh("ip neighbour flush all")

    def connect_devices(self) -> tuple[Place, Place, Place]:
        """Each sends all that it can through the box, as somebody who has added routes."""
        laptop, phone, outsider = map(self.lab.host, ("laptop", "phone", "outsider"))
        for host, switch, box, box6 in ((laptop, self.street, LAN, LAN6), (phone, self.vpn, VPN, VPN6)):
            link.plug(host, switch, box + "00")
            host.sh(f"""ip address add {box6}00/64 dev eth0 nodad
                ip route add default via {box}; ip route add default via {box6}
                ip -4 address flush dev lo; echo 1 >/proc/sys/net/ipv4/conf/eth0/route_localnet""")
        run(*f"ip link add eth0 netns {outsider.pid} type veth peer name wan netns {self.street.pid}".split())
        self.street.sh(f"""ip address add fd00:1::fe/64 dev br0 nodad; ip link set wan up
            ip address add 10.139.0.1/24 dev wan; ip address add fd00:3::1/64 dev wan nodad
            echo 1 >/proc/sys/net/ipv4/ip_forward; echo 1 >/proc/sys/net/ipv6/conf/all/forwarding
            ip route add default via {LAN}; ip route add default via {LAN6}""")
        outsider.sh("""ip address add 10.139.0.2/24 dev eth0; ip address add fd00:3::2/64 dev eth0 nodad
            ip link set eth0 up; ip route add default via 10.139.0.1; ip route add default via fd00:3::1""")
        return (Place(laptop, LAN, LAN, LAN6, LOCAL_NAME), Place(phone, VPN, VPN, VPN6, LOCAL_NAME),
                Place(outsider, LAN))

    def configure(self) -> None:
        both: Json = {"networks": [f"{NETWORK}.0/24", *VPN_NETWORKS]}
        home: Json = {"enabled": True, **(both if self.runs_release else {"extra_networks": VPN_NETWORKS})}
        settings = {"services": {"web": {"home": home}}, "public_page": {"listen": f"0.0.0.0:{PUBLIC_PAGE}"}}
        self.attic.sh("cat >/etc/cloudy/conf.d/10.yaml; systemctl restart cloudy", json.dumps(settings))
        until("Docker answers the agent", lambda: self.attic.api("/v1/containers"))

    def install(self, app: str) -> None:
        number = SITES.index(app)
        # That release's dashboard closed the site's port, and no other.
        bind = "127.0.0.1:" if self.runs_release and app != "notices" else ""
        ports = [f"{bind}{8300 + number}:80"]
        ports += [f"{SECOND_PORT}:443", f"{THIRD_PORT}:444"] if app == "albums" else []
        labels = {"type": "website", "name": app, "port": "80", "path": "/"}
        service = {"image": IMAGE, "restart": "unless-stopped", "mem_limit": "256m", "ports": ports,
                   "environment": {"APP": app},
                   "labels": {f"cloudy.service.{key}": value for key, value in labels.items()}}
        compose: Json = {"services": {"web": service}}
        request: Json = {"name": app}
        if app in ("albums", "notices"):
            subnet = f"fd00:c{number}::/64"
            compose["networks"] = {"default": {"enable_ipv6": True, "ipam": {"config": [{"subnet": subnet}]}}}
            request["allow"] = [f"subnet:{subnet}"]
        request["files"] = {"compose.yaml": json.dumps({"version": "2.4", **compose})}
        if app == "maria-blog":
            finish(self.attic, self.people["maria"].api(f"https://{NODE}", "/v1/stacks", request))
        else:
            finish(self.attic, self.attic.api("/v1/stacks", request))

    def sites(self) -> dict[str, Json]:
        return {it["stack"]: it for it in self.attic.api("/v1/modules/web/sites")["sites"] if it.get("stack")}

    def allow(self, app: str, *logins: str) -> None:
        """Without logins, it is for the family."""
        rule = {"everybody": False, "logins": logins, "groups": []}
        self.attic.api(f"/v1/modules/web/sites/{self.sites()[app]['id']}/access", rule, "PUT")

    def invite_friend(self, app: str) -> None:
        """Makes the calls of "Invite to this app", and accepts its link."""
        login = LOGINS["friend"]
        self.allow(app, "admin")
        if self.runs_release:
            self.attic.api("/v1/users", {"name": login, "role": "guest", "password": secrets.token_hex()})
            self.attic.api(f"/v1/users/{login}/friend", {"friend": True}, "PUT")
            code = self.attic.api("/v1/user-invitations", {"login": login})["code"]
            self.allow(app, "admin", login)
        else:
            site = self.sites()[app]["id"]
            code = self.attic.api(f"/v1/modules/web/sites/{site}/friends", {"name": login})["code"]
        browser = self.laptop.browsers["friend"]
        form = browser.fetch(f"http://{LAN}/.cloudy/welcome?code={code}&login={login}")
        page = browser.submit(form, "/.cloudy/welcome", code=code, login=login, password=PASSWORD)
        if page.status != 200:
            raise Failure(f"the friend's invitation fails: {page}")

    def open_ports(self) -> set[str]:
        """Returns the stacks that publish a port beyond loopback, once all run."""
        containers = json.loads(docker(self.attic, "/containers/json"))
        ports = {it["Labels"].get("com.docker.compose.project"): it["Ports"] for it in containers}
        if missing := set(SITES) - set(ports):
            raise Failure(f"{missing} do not run")
        return {app for app in SITES if any(it.get("IP", "127.0.0.1") != "127.0.0.1" for it in ports[app])}

    def make_exceptions(self) -> None:
        self.attic.sh("cloudy web own-login films")
        self.attic.sh(f"cloudy stack ports albums --open {THIRD_PORT}")
