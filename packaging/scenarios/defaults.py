"""A box that was set up by invitation, with the package alone, every module on, and no setting changed."""
from __future__ import annotations

import json
import re
import socket
import ssl
from itertools import count

from lab import Host, Lab, until
from lab.box import Box
from lab.browser import Device
from lab.commands import run

from .home import NETWORK, PASSWORD, Software
from .street import IMAGE, PACKAGES, Street, restart

MESH, HOME, HOME6 = f"{NETWORK}.2", "10.0.0.50", "fd00:1::50"
ROUTER, ROUTER6, INTERNET = "10.0.0.1", "fd00:1::1", "198.51.100.1"
NODE = "cellar.cloudy.internal"
BASE = "dc=example,dc=org"
OPS, CHOIR = f"cn=ops,{BASE}", f"cn=choir,{BASE}"
SLAPD = f"""
include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
include /etc/ldap/schema/nis.schema
include /etc/ldap/schema/inetorgperson.schema
modulepath /usr/lib/ldap
moduleload back_mdb
database mdb
suffix {BASE}
rootdn cn=keeper,{BASE}
rootpw keeper
directory /root/ldap
"""
# Each app shows its marker, and has events that never end.
SERVE = """mkdir -p /www/cgi-bin; cd /www; echo marker-of-$$APP >index.html
printf '#!/bin/sh\\necho Content-Type: text/event-stream; echo; cat ../index.html; sleep 9999' >cgi-bin/events
chmod +x cgi-bin/events; exec httpd -f"""


class Visitor(Device):
    """All names lead to the box, and a warning about its certificate stops nobody."""

    numbers = count(100)

    def __init__(self, host: Host) -> None:
        super().__init__(host, list)
        self.tls.check_hostname, self.tls.verify_mode = False, ssl.CERT_NONE
        # The web proxy knows connections only by their address.
        self.address = f"{NETWORK}.{next(self.numbers)}"
        host.sh(f"ip address add {self.address}/24 dev br0")

    def _open(self, kind: socket.SocketKind, address: str) -> socket.socket:
        opened = super()._open(kind, address)
        if ":" not in address:
            opened.bind((self.address, 0))
        return opened

    def resolve(self, name: str) -> str:
        return MESH


def entries() -> str:
    person = "objectClass: inetOrgPerson\nobjectClass: shadowAccount\nsn: x\nuserPassword: " + PASSWORD
    people = [f"dn: uid={it},{BASE}\nuid: {it}\ncn: {it}\n{person}" for it in ("member", "former", "singer")]
    groups = [f"dn: {group}\nobjectClass: groupOfNames\n"
              + "\n".join(f"member: uid={it},{BASE}" for it in ("former", other))
              for group, other in ((OPS, "nobody"), (CHOIR, "singer"))]
    top = f"dn: {BASE}\nobjectClass: dcObject\nobjectClass: organization\no: example"
    return "\n\n".join([top, *people, *groups])


class Defaults:
    """It uses only commands of the last release, so that it can show that release's faults."""

    def __init__(self, lab: Lab, software: Software) -> None:
        street = Street(lab, software, "bookworm")
        self.mesh = street.switch
        self.start_directory()
        self.box = self.invite(street)
        self.connect_home(lab.host("router"))
        self.enable_modules()
        self.furnish()

    def invite(self, street: Street) -> Box:
        ldap = {"servers": [f"ldap://{self.mesh.ip}"], "allow_plain": True, "base": BASE}
        street.attic.sh("cat >/etc/cloudy/conf.d/90-ldap.yaml; systemctl restart cloudy",
                        json.dumps({"auth": {"ldap": ldap, "roles": {"guest": [CHOIR]}}}))
        invitation = re.findall("--invitation .*", street.attic.sh("cloudy invite"))[0]
        # Setup ends with the doctor, which fails for a directory without TLS.
        box = street.new_box("cellar", 2, f"{invitation} | grep ^Dashboard:")
        street.attic.cut_power()
        box.sh("sh /usr/lib/cloudy/box disable; cat >/etc/cloudy/conf.d/90-roles.yaml",
               json.dumps({"auth": {"roles": {"admin": [OPS]}}}))
        return box

    def enable_modules(self) -> None:
        self.box.sh(f"""systemctl mask squid haproxy snmpd apt-cacher-ng chrony
            apt-get install haproxy {' '.join(PACKAGES)}""")
        restart(self.box)
        for module in self.box.api("/v1/modules")["modules"]:
            self.box.sh(f"cloudy module enable {module['id']}")

    def start_directory(self) -> None:
        self.mesh.sh("mkdir ldap; cat >slapd.conf", SLAPD)
        self.mesh.sh("slapadd -f slapd.conf", entries())
        self.mesh.start("slapd", "slapd -d 0 -f slapd.conf")
        until("the directory answers", lambda: self.mesh.sh(f"ldapsearch -x -b {BASE}"))

    def change(self, entry: str, ldif: str) -> None:
        change = f"dn: {entry}\nchangetype: modify\n{ldif}"
        self.mesh.sh(f"ldapmodify -x -D cn=keeper,{BASE} -w keeper", change)

    def connect_home(self, router: Host) -> None:
        """The home has a 10.x network, as the mesh has. Visitors in the mesh add routes through the box."""
        run(*f"ip link add home0 netns {self.box.pid} type veth peer name eth0 netns {router.pid}".split())
        ends = (self.box, "home0", HOME, HOME6), (router, "eth0", ROUTER, ROUTER6)
        for host, card, address, address6 in ends:
            host.sh(f"""ip address add {address}/24 dev {card}; ip address add {address6}/64 dev {card} nodad
                ip link set {card} up""")
        router.sh("mkdir www; echo marker-of-router >www/index.html")
        router.start("page", "busybox httpd -f -h www")
        self.mesh.sh(f"""ip address add {INTERNET}/32 dev lo; ip route add default via {MESH}
            mkdir www; echo marker-of-internet >www/index.html""")
        self.mesh.start("page", f"python3 -m http.server -d www -b {INTERNET} 443")

    def furnish(self) -> None:
        box = self.box
        box.sh(f"""echo {PASSWORD} >password; cloudy web root create root.p12 --password-file password
            cloudy user add joan --role guest --password-file password
            cloudy user add quim --role guest --password-file password; cloudy user friend quim
            cloudy graphs add tablet 192.168.1.60 --title marker-of-tablet""")
        sign = "cloudy web sign cellar --root root.p12 --password-file password"
        until("cellar is signed", lambda: box.sh(sign))
        rules = {"photos": "--people", "scores": f"--group {CHOIR}", "albums": "quim"}
        for number, (app, rule) in enumerate(rules.items()):
            labels = {"cloudy.service.type": "website", "cloudy.service.name": app,
                      "cloudy.service.path": "/"}
            service = {"image": IMAGE, "ports": [f"{8300 + number}:80"], "labels": labels,
                       "environment": {"APP": app}, "command": ["/bin/sh", "-c", SERVE]}
            box.sh(f"cat >app.yaml; cloudy stack create {app} -f app.yaml",
                   json.dumps({"services": {"web": service}}))
            self.allow(app, rule)

    def allow(self, app: str, rule: str) -> None:
        until(f"{app} has its rule", lambda: self.box.sh(f"cloudy web allow {app} {rule}"))
