"""What must work on every network. Each check builds on those before it."""
from __future__ import annotations

import json
import re
import time

from lab import Failure, Host, until
from lab.engine import REGISTRY, Registry
from lab.link import limit
from lab.router import live_behind

from .street import Street, agree, agreed, reached

APP = "garden.attic.cloudy.internal"
IMAGE = f"{REGISTRY}/street/app:1"
PHOTOS = "/var/lib/cloudy/services/syncthing/data/photos"
COMPOSE = f"""
services:
  web:
    image: {IMAGE}
    init: true
    restart: always
    ports: ["8080:80"]
    volumes: [data:/www]
    labels: {{cloudy.service.type: website, cloudy.service.name: Garden, cloudy.service.path: /}}
volumes: {{data: {{}}}}
"""
PUSH = f"""
mkdir -p image/bin image/www; cp /bin/busybox image/bin; echo seeds >image/www/index.html
tar -C image -c . | docker import -c 'CMD ["/bin/busybox","httpd","-f","-h","/www"]' - {IMAGE}
docker push {IMAGE}; docker rmi {IMAGE}
"""


def endpoint(host: Host, port: int) -> str:
    return f"[{host.ip}]:{port}" if ":" in host.ip else f"{host.ip}:{port}"


def all_alive(street: Street) -> None:
    boxes = (*street.hubs, *street.homes)

    def is_so() -> bool:
        views = [box.api("/v1/members")["members"] for box in boxes]
        views.append(json.loads(street.visitor.sh("serf members -format json"))["members"])
        wanted = {"visitor", *(box.name for box in boxes)}
        return all({it["name"] for it in view if it["status"] == "alive"} == wanted for view in views)

    until("all see each other alive, and so does stock Serf", is_so)


def membership(street: Street) -> None:
    visitor, hub = street.visitor, street.hubs[0]
    visitor.sh("cat >serf.json", json.dumps({"encrypt_key": hub.sh("cat /etc/cloudy/gossip.key").strip()}))
    where = f"-bind '{endpoint(visitor, 7946)}' -retry-join '{endpoint(hub, 7946)}'"
    visitor.start("serf", f"serf agent -config-file serf.json {where}")
    all_alive(street)
    acks = [f"Ack from '{box.name}'" for box in street.homes]
    for ack in acks:
        until(f"a query by UDP gets {ack}", lambda: ack in visitor.sh("serf query -timeout 3s hello"))


def steady(street: Street, seconds: float) -> None:
    visitor = street.visitor
    before = len(visitor.log("serf"))
    time.sleep(seconds)  # That nothing happens cannot be waited for.
    if flaps := re.findall("EventMember(?:Failed|Leave|Join).*", visitor.log("serf")[before:]):
        raise Failure(f"stock Serf saw {flaps}")
    all_alive(street)  # A Serf that has died logs nothing either.


def images(street: Street) -> None:
    Registry(street.visitor)
    until("the registry has an image", lambda: street.attic.sh(PUSH))
    street.cellar.sh("cloudy module stop images")
    street.attic.sh(f"cloudy pull {IMAGE}")
    street.cellar.sh("cloudy module start images")
    street.visitor.stop("registry")
    until("cellar gets it from attic", lambda: street.cellar.sh(f"cloudy pull {IMAGE}"))


def browse(client: Host, dns: Host) -> str:
    client.sh(f"echo nameserver {dns.ip} >/etc/resolv.conf")
    return client.sh(f"curl -fsS -m 10 --cacert root.pem -w 'from %{{remote_ip}}' https://{APP}/")


def opens(street: Street, what: str, words: str = "tomatoes") -> None:
    until(what, lambda: words in browse(street.visitor, street.hubs[0]))


def apps(street: Street) -> None:
    attic = street.attic
    attic.sh("mkdir app; cat >app/compose.yaml; cloudy stack create garden -f app/compose.yaml", COMPOSE)
    attic.sh("echo tomatoes >$(ls /var/lib/docker/volumes/*/_data/index.html)")
    root = street.sign_homes()
    street.visitor.sh("cat >root.pem", root)
    opens(street, "the app opens by name")
    if attic.router:
        laptop = street.lab.host("laptop")
        live_behind(laptop, attic.router, "192.168.1.60")
        laptop.sh("cat >root.pem", root)
        until("the household finds other nodes", lambda: laptop.sh(f"host hub.cloudy.internal {attic.ip}"))
        attic.router.sh("iptables -A FORWARD -o eth0 -j DROP")
        until("it opens the app with the mesh down", lambda: f"from {attic.ip}" in browse(laptop, attic))
        attic.router.sh("iptables -F FORWARD")
    if street.has_tunnels:
        closed_to_outsiders(street)


def closed_to_outsiders(street: Street) -> None:
    visitor, hub = street.visitor, street.hubs[0]
    visitor.sh("ip address add 203.0.113.9/32 dev br0")
    hub.sh(f"ip route add 203.0.113.9 via {visitor.ip}")
    curl = f"curl -s -m 10 --cacert root.pem --resolve {APP}:443:{hub.ip} https://{APP}/"
    until("the relay serves the community", lambda: "tomatoes" in visitor.sh(curl))
    # 35: the connection was made, and the handshake failed.
    until("and no public address", lambda: visitor.sh(f"{curl} --interface 203.0.113.9 || echo $?") == "35\n")


def become_backup_neighbour(street: Street) -> None:
    attic, cellar = street.homes
    agree(attic, cellar, "backup", "--room 2g")
    for kind in ("copies", "watch"):
        until(f"that yes grants {kind}", lambda: agreed(cellar, attic, kind, "granted"))


def copies(street: Street) -> None:
    attic, cellar = street.homes
    become_backup_neighbour(street)
    until("cellar serves attic's names", lambda: cellar.sh(f"host {APP} 127.0.0.1"))
    attic.sh("cloudy module config copies own.trials=false; cloudy backup create garden")
    until("cellar has the backups", lambda: "has copies of all" in attic.sh("cloudy copies now"))
    street.visitor.sh("cat >sheet", attic.sh("cloudy copies sheet"))
    # The sheet's addresses must work from outside, on each kind of network.
    # It fetches the node's state, and then waits for an agent that nobody starts.
    street.visitor.start("restore", "cloudy restore --from cellar --sheet sheet --yes")
    identity = "grep attic /var/lib/cloudy/identity/node.name || { cat restore.log; false; }"
    until("a new box restores attic by the sheet", lambda: street.visitor.sh(identity))


def sync(street: Street) -> None:
    attic, cellar = street.homes
    until("attic shares a folder", lambda: attic.sh("cloudy sync with cellar photos"))
    attic.sh(f"echo roof >{PHOTOS}/roof.txt")
    for what, words in (("devices", "attic"), ("folders", "--folder photos")):
        until(f"cellar is offered {what}", lambda: cellar.api("/v1/modules/syncthing/pending")[what])
        cellar.sh(f"cloudy sync accept {words}")
    until("the file arrives", lambda: cellar.sh(f"cat {PHOTOS}/roof.txt"))


def second_neighbour(street: Street) -> None:
    attic = street.attic
    # Only now: a node stays with the second tunnel if the first drops once, and earlier checks name the hub.
    for box in (it for it in street.homes if it.router):
        agree(box, street.hubs[1], "tunnel")
        until(f"{box.name} has two tunnels", lambda: box.sh("pgrep -cf '^/usr/bin/ssh .*:7946 '") == "2\n")
    reached(attic, "tunnel")
    first = next(it for it in street.hubs if it.name == attic.api("/v1/network").get("through"))
    first.cut_power()
    street.hubs.remove(first)
    second = street.hubs[0]
    until("the second tunnel takes over", lambda: attic.api("/v1/network").get("through") == second.name)
    all_alive(street)
    if street.modules:
        opens(street, "the app opens through it", f"from {second.ip}")


def failover(street: Street) -> None:
    attic, cellar = street.homes
    until("cellar has HTTPS", lambda: "https://cellar" in str(cellar.api("/v1/modules/web")))
    until("attic asks for a standby", lambda: attic.sh("cloudy standin ask garden cellar --silence=5m"))
    until("cellar agrees", lambda: cellar.sh("cloudy agreements allow attic standin"))
    apps = "/v1/modules/standin/apps"
    until("it is ready", lambda: [app["state"] for app in cellar.api(apps)["apps"]] == ["ready"])
    attic.cut_power()
    opens(street, "the app opens while attic is off")


def watch(street: Street) -> None:
    until("attic's owner is told", lambda: "attic is silent" in street.visitor.log("alerts"))


def end_tunnel(street: Street) -> None:
    box, hub = street.cellar, street.hubs[0]
    hub.sh(f"cloudy agreements end {box.name}")
    reached(box, "unreachable")


def throughput(street: Street, megabytes: int, mbit: int) -> str:
    """Times an off-site backup of random data, with every link limited in both directions."""
    attic, cellar = street.homes
    become_backup_neighbour(street)
    until("the first backup is made", lambda: "has copies of all" in attic.sh("cloudy copies now"))
    for host in (*street.hubs, *(box.router or box for box in street.homes)):
        limit(host, street.visitor, mbit)
    attic.sh(f"head -c {megabytes}MB /dev/urandom >/etc/cloudy/photos")
    begun = time.monotonic()
    attic.sh("cloudy copies now")
    seconds = time.monotonic() - begun
    if cellar.api("/v1/modules/copies/guests")["guests"][0]["used"] < megabytes * 1e6:
        raise Failure("the backup is not there")
    return f"{megabytes} MB in {seconds:.1f} s: {8 * megabytes / seconds:.1f} Mbit/s"
