"""The parts that are one module each: DNS, the web proxy, graphs, file sync and live video."""
from __future__ import annotations

import json
import os
import pwd
import secrets
import shlex
import shutil
import time
from pathlib import Path

from . import pages
from .directory import MEMBER, member_password
from .node import Node
from .part import Part
from .programs import Daemon, Failed, Unavailable, curl, output, until
from .state import write_private


class Dns(Part):
    name = "BIND"
    needs = {"named": "bind9", "rndc": "bind9-utils", "dig": "bind9-dnsutils"}

    def start(self) -> str:
        # AppArmor confines /usr/sbin/named to Debian's folders, and only the package adds rules for ours.
        programs = self.state.folder / "bind"
        programs.mkdir(exist_ok=True)
        for name in ("named", "rndc"):
            shutil.copy(shutil.which(name) or name, programs)
        port, control, statistics = (self.state.port("127.0.0.1", it) for it in (5300, 5953, 8053))
        self.node1.enable("bind", port=port, control_port=control, statistics_port=statistics,
                          user=pwd.getpwuid(os.geteuid()).pw_name, program=programs / "named")
        self.dig = ["dig", "@127.0.0.1", "-p", str(port), "+short",
                    "website-page-of-node2.node2.cloudy.internal"]
        return shlex.join(self.dig)

    def check(self) -> str:
        until("dig does not find node2's page", lambda: self.node2.address in output(*self.dig).split())
        return f"dig found {self.dig[-1]} at {self.node2.address}"


class Proxy(Part):
    name = "Squid"
    needs = {"squid": "squid", "curl": "curl", "ip": "iproute2"}

    def start(self) -> str:
        address = self.own_address()
        page_port = self.state.port(address, 8088)
        self.page = pages.serve(address, page_port, "A page through the proxy")
        port = self.state.port("0.0.0.0", 3128)  # Squid always takes it on 127.0.0.1 too.
        self.node3.enable("squid", port=port, address=self.node3.address,
                          page_address=address, page_port=page_port)
        self.proxy = f"http://{self.node3.address}:{port}"
        self.login = f"{MEMBER}:{member_password(self.state)}"
        return f"curl --proxy {self.proxy} --proxy-user {self.login} {self.page}"

    @staticmethod
    def own_address() -> str:
        """The proxy fetches from neither loopback nor the networks of containers."""
        for link in json.loads(output("ip", "-4", "-json", "address", "show", "up", "scope", "global")):
            if not link.get("ifname", "br-").startswith(("br-", "docker")):
                for found in (it for it in link["addr_info"] if it):
                    return str(found["local"])
        raise Unavailable("its page needs an address other than loopback, and this machine has none")

    def check(self) -> str:
        by_proxy = ("--noproxy", "", "--proxy", self.proxy, self.page)
        if "through the proxy" not in curl("--proxy-user", self.login, *by_proxy):
            raise Failed("the proxy answers with another page")
        status = curl("--no-fail", "--output", os.devnull, "--write-out", "%{http_code}", *by_proxy)
        if status != "407":
            raise Failed(f"without a login the proxy answers {status}")
        return f"curl fetched a page as {MEMBER}, and was refused without a login"


class Graphs(Part):
    name = "SNMP graphs"
    needs = {"snmpd": "snmpd", "fping": "fping"}
    DEVICE = "this-machine"

    def start(self) -> str:
        folder, community = self.state.folder, self.state.secret("snmp.community")
        snmp_port = self.state.port("127.0.0.1", 1161)
        write_private(folder / "snmpd.conf", f"rocommunity {community.read_text().strip()} 127.0.0.1\n")
        # Without SMUX, which would listen on all addresses.
        snmpd = Daemon(folder / "snmpd.log", "env", f"SNMP_PERSISTENT_DIR={folder}/snmpd", "MIBS=",
                       "snmpd", "-f", "-Lo", "-I", "-smux", "-C", "-c", folder / "snmpd.conf",
                       f"udp:127.0.0.1:{snmp_port}")
        snmpd.await_ready("snmpd", lambda: "NET-SNMP version" in snmpd.log.read_text())
        self.node1.enable("graphs", community_file=community, snmp_port=snmp_port,
                          port=self.state.port(self.node1.address, 8096))
        page = f"{self.node1.url}/#/modules/graphs/{self.DEVICE}?range=3600"
        return f"after a minute, open {page} or run: cloudy graphs links"

    def check(self) -> str:
        series = f"modules/graphs/devices/{self.DEVICE}/series?measure=traffic&from={int(time.time())}"
        self.node1.cloudy("graphs", "test", self.DEVICE)
        rates = until("no new traffic is measured",
                      lambda: [it for it in self.node1.call(series)["series"][0]["values"] if it])
        self.node1.cloudy("graphs", "test", self.DEVICE)
        return f"snmpd answers, and the graph has a new sample of {rates[-1]:.0f} bytes a second"


class Sync(Part):
    name = "Syncthing"
    needs = {"syncthing": "syncthing"}
    FOLDER = "shared"

    def path(self, node: Node) -> Path:
        return node.data / "services/syncthing/data" / self.FOLDER

    def start(self) -> str:
        for node in (self.node1, self.node2):
            node.enable("syncthing", port=self.state.port(node.address, 22000),
                        gui_port=self.state.port("127.0.0.1", 8384))
        if not self.node2.call("modules/syncthing/folders")["folders"]:
            until("node2 is not found", lambda: self.node1.cloudy("sync", "with", "node2", self.FOLDER))
            self.accept("devices", "node1")
            self.accept("folders", "--folder", self.FOLDER)
        first, second = (shlex.quote(str(self.path(node))) for node in (self.node1, self.node2))
        return f"put a file into {first}; it arrives in {second}"

    def accept(self, kind: str, *which: str) -> None:
        until("node2 is not asked", lambda: bool(self.node2.call("modules/syncthing/pending")[kind]))
        self.node2.cloudy("sync", "accept", *which)

    def check(self) -> str:
        text = secrets.token_hex(8)
        (self.path(self.node1) / "check.txt").write_text(text)
        arrived = self.path(self.node2) / "check.txt"
        until("a file does not arrive at node2", lambda: arrived.exists() and arrived.read_text() == text)
        return "a file from node1 arrived at node2"


class Video(Part):
    name = "PeerStreamer"
    needs = {"ffmpeg": "ffmpeg"}
    CHANNEL = "test-picture"

    def start(self) -> str:
        film = self.state.folder / "films/test-picture.mp4"
        # An earlier version left a silent one.
        if not film.exists() or "=audio" not in output("ffprobe", "-v", "error", "-show_streams", film):
            film.parent.mkdir(exist_ok=True)
            output("ffmpeg", "-y", "-v", "error", "-f", "lavfi", "-i", "testsrc=s=480x270:r=10:d=20",
                   "-f", "lavfi", "-i", "sine=220:beep_factor=2:d=20",
                   "-pix_fmt", "yuv420p", "-preset", "ultrafast", "-g", "10",
                   "-f", "mp4", film.with_suffix(".new"))
            film.with_suffix(".new").rename(film)
        for node in (self.node2, self.node1):
            node.configure("peerstreamer", port=self.state.port("0.0.0.0", 6180), films=film.parent)
        if not self.channel_state(self.node2):
            self.node2.cloudy("video", "publish", self.CHANNEL, film, "--title", "Test picture")
        if not self.channel_state(self.node1):
            until("node1 does not find the channel",
                  lambda: self.node1.cloudy("video", "join", "node2", self.CHANNEL))
        until("no video arrives at node1", lambda: self.channel_state(self.node1) == "flowing")
        page = f"{self.node1.url}/#/modules/peerstreamer?channel={self.CHANNEL}"
        return f"node2 sends a test picture with sound; watch it at {page}"

    def channel_state(self, node: Node) -> str:
        channels = node.call("modules/peerstreamer/channels")["channels"]
        return next((it["state"] for it in channels if it["channel"] == self.CHANNEL), "")

    def check(self) -> str:
        name = f"check-{secrets.token_hex(4)}"
        token = self.node1.cloudy("token", "create", name, "--role", "viewer", "--days", "1").strip()
        try:
            playlist = f"{self.node1.url}/v1/modules/peerstreamer/channels/{self.CHANNEL}/hls/index.m3u8"
            # From the newest segment on, so that a stream that has stopped does not pass.
            frames = output("ffmpeg", "-v", "error", "-http_proxy", "", "-live_start_index", "-1",
                            "-headers", f"Authorization: Bearer {token}\r\n", "-i", playlist,
                            "-frames:v", "30", "-f", "framemd5", "-")
        finally:
            self.node1.cloudy("token", "revoke", name)
        pictures = {line.split()[-1] for line in frames.splitlines() if line.startswith("0,")}
        if len(pictures) < 30:
            raise Failed(f"only {len(pictures)} different pictures play at node1")
        if "\n1," not in frames:
            raise Failed("no sound plays at node1")
        return f"ffmpeg played {len(pictures)} pictures and the sound of node2's channel at node1"
