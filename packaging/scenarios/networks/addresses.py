"""Checks of shared, further and changing addresses."""

from __future__ import annotations

import json

from lab import Failure, until
from lab.link import add_address, plug

from .features import APP, all_alive, browse, opens
from .street import Street

CALLER = "#!/bin/sh\necho Content-Type: text/plain; echo; echo $HTTP_X_FORWARDED_FOR\n"
NTP = """
import socket, sys
ntp = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
ntp.settimeout(2)
ntp.sendto(b"#" + bytes(47), (sys.argv[1], 123))
print(len(ntp.recv(99)))
"""


def shared_port(street: Street) -> None:
    """The neighbour serves a site of its own at the port where it relays its guests."""
    visitor, hub = street.visitor, street.hubs[0]
    hub.sh("mkdir -p www/cgi-bin; cat >www/cgi-bin/index.cgi; chmod +x www/cgi-bin/*", CALLER)
    hub.start("page", "busybox httpd -f -p 8080 -h www")
    hub.sh("cloudy announce --type website --name page --port 8080")
    site = "page.hub.cloudy.internal"
    curl = f"curl -fsS -m 10 --cacert root.pem --resolve {site}:443:{hub.ip} https://{site}/"
    until("the neighbour's own site opens, not as from loopback", lambda: visitor.sh(curl).strip() == hub.ip)
    opens(street, "and the guest's at the same port", f"from {hub.ip}")
    hub.sh("cloudy module stop relay")
    until("its own does not need the relay", lambda: visitor.sh(curl).strip() == visitor.ip)
    for link, address in (("docker0", "172.17.0.1"), ("br-0123456789ab", "172.30.0.1")):
        hub.sh(f"ip link add {link} up type bridge; ip address add {address}/24 dev {link}")
    hub.sh("cloudy module start relay; cat >root.pem", visitor.sh("cat root.pem"))
    opens(street, "the relay starts beside the reverse proxy", f"from {hub.ip}")
    until("a container still counts as one", lambda: "172.17.0.1" in hub.sh(f"{curl} --interface 172.30.0.1"))


def client_networks(street: Street) -> None:
    """DNS, the web proxy and the time server answer IPv6 clients."""
    visitor, hub = street.visitor, street.hubs[0]
    six = "fd42::1" if street.network == "dual" else hub.ip
    visitor.sh("mkdir www; echo news >www/index.html")
    visitor.start("news", "busybox httpd -f -h www")
    proxy = f"curl -sS -m 10 -o /dev/null -w '%{{http_code}}' -x '[{six}]:3128' http://alerts.test/"

    def is_warned() -> bool:
        return "node.networks" in json.dumps(hub.api("/v1/doctor"))

    if street.network == "ipv6":
        until("a public range is refused by default", lambda: visitor.sh(proxy) == "403")
        until("and the doctor names the setting", is_warned)
        street.set_networks(hub)
        hub.stop("agent")
        hub.start_agent()
    until("the web proxy serves it", lambda: visitor.sh(proxy) == "200")
    until("so does DNS", lambda: visitor.sh(f"host attic.cloudy.internal {six}"))
    until("and the time server", lambda: visitor.sh(f"python3 - {six}", NTP))
    until("without a warning", lambda: not is_warned())


def both_families(street: Street) -> None:
    curl = f"curl -fsS -m 10 --cacert root.pem --resolve '{APP}:443:[fd42::11]' https://{APP}/"
    until("the app opens by IPv6 too", lambda: "tomatoes" in street.visitor.sh(curl))
    until("and gossip answers there", lambda: street.visitor.sh("serf join '[fd42::11]:7946'"))


def second_lan(street: Street) -> None:
    """A home network on another interface, with no route to the community."""
    attic, laptop = street.attic, street.lab.host("laptop")
    attic.sh("ip link add br0 up type bridge; ip address add 192.168.7.1/24 dev br0")
    plug(laptop, attic, "192.168.7.60")
    laptop.sh("echo nameserver 192.168.7.1 >/etc/resolv.conf")
    laptop.sh("cat >root.pem", street.visitor.sh("cat root.pem"))
    curl = "curl -fsS -m 10 --cacert root.pem"
    for url in (f"https://{APP}/", f"http://{APP}:8080/"):
        until(f"the household opens {url}", lambda: "tomatoes" in laptop.sh(f"{curl} {url}"))
    if f"from {attic.ip}" not in browse(street.visitor, attic):
        raise Failure("the community is given the home address")


def router_moves(street: Street) -> None:
    attic, router = street.attic, street.attic.router
    assert router
    # Neighbours with a fresh ARP entry would still reach its forwarding rules by the old address.
    router.sh(f"iptables -t mangle -A PREROUTING -d {router.ip} -j DROP; ip -4 address flush dev eth0")
    moved = f"{street.prefix}111"
    add_address(router, moved, "eth0")
    if not street.has_tunnels:
        until("stock Serf has the new address", lambda: moved in street.visitor.sh("serf members"))
    query = "serf query -timeout 3s hello"
    until("attic answers behind it", lambda: f"Ack from '{attic.name}'" in street.visitor.sh(query))
    all_alive(street)
    if street.modules:
        opens(street, "and its app opens by name")
