"""Real agents on loopback, for benchmarks of what people lose while those change."""
from __future__ import annotations

import http.client
import http.server
import json
import os
import socket
import subprocess
import threading
import time
from collections.abc import Callable
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

from lab_parts import NETWORK, Unix

TREE = Path(__file__).resolve().parents[2] / "agent/target/cloudy"
PORTS = iter(range(18000, 19000))
SETTINGS: dict[str, dict[str, object]] = {
    "bind": {"user": "root"}, "copies": {"offer": {"room": "1g"}}, "graphs": {}, "images": {},
    "peerstreamer": {}, "relay": {"port": 8443, "address": "203.0.113.5"},
    "squid": {"who": {"login": "none"}}, "standin": {}, "syncthing": {}, "tally": {},
    "time": {"internet": False, "battery": True}, "watch": {"everybody": True}, "web": {}}
MODULES = {module: settings | {"enabled": True} for module, settings in SETTINGS.items()}
# Everything in it ends with its first process. Without that capability the time module cannot set the clock.
ALONE = [NETWORK, "private", "--mount", "--pid", "--fork", "--mount-proc", "--kill-child",
         "setpriv", "--bounding-set=-sys_time"]


def free_port() -> int:
    """Returns one below those that connections are given."""
    for port in PORTS:
        with socket.socket() as one, suppress(OSError):
            one.bind(("127.0.0.1", port))
            return port
    raise SystemExit("No port is free")


def until(what: str, holds: Callable[[], bool]) -> None:
    end = time.monotonic() + 180
    while not holds():
        if time.monotonic() > end:
            raise SystemExit(f"Not in time: {what}")
        time.sleep(0.2)


class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200)
        self.send_header("Content-Length", "5")
        self.end_headers()
        self.wfile.write(b"bread")

    def log_message(self, *_: object) -> None:
        pass


def serve() -> int:
    """Returns the port of a page that says "bread"."""
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Page)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_port


class Agent:
    def __init__(self, folder: Path, gossip: int, join: int, services: object, profile: str) -> None:
        self.folder = folder
        self.process: subprocess.Popen[bytes] | None = None
        folder.mkdir()
        (folder / "cloudy.yaml").write_text(json.dumps({
            "node": {"name": folder.name, "data": f"{folder}/state"},
            "gossip": {"bind": f"127.0.0.1:{gossip}", "join": [f"127.0.0.1:{join}"], "profile": profile},
            "discovery": {"mdns": False}, "containers": {"engine": ""}, "services": services,
            "api": {"listen": f"127.0.0.1:{free_port()}", "socket": f"{folder}/sock"}}))

    def start(self, tree: Path) -> None:
        with open(self.folder / "log", "a") as log:
            command = [f"{tree}/bin/cloudy", "agent", "--config", f"{self.folder}/cloudy.yaml"]
            self.process = subprocess.Popen(command, stdout=log, stderr=log)
        until("the agent answers", lambda: bool(self.call("/v1/members")))

    def stop(self, kill: bool = False) -> None:
        if self.process:
            (self.process.kill if kill else self.process.terminate)()
            self.process.wait()

    def proc(self, file: str) -> str:
        assert self.process
        return Path(f"/proc/{self.process.pid}/{file}").read_text()

    def cpu(self) -> float:
        """Returns its seconds, with those of the short programs that it has run."""
        return sum(map(int, self.proc("stat").rsplit(")", 1)[1].split()[11:15])) / os.sysconf("SC_CLK_TCK")

    def rss(self, field: str = "VmRSS") -> float:
        return int(self.proc("status").split(field + ":")[1].split()[0]) / 1024

    def does(self, *words: str) -> bool:
        command = [f"{TREE}/bin/cloudy", *words, f"--api=unix:{self.folder}/sock"]
        return subprocess.run(command, capture_output=True).returncode == 0

    def call(self, path: str, body: object = None) -> Any:
        """Returns what its API answers; nothing if it refuses, or is not there."""
        with closing(Unix(self.folder / "sock", timeout=None)) as api:
            try:
                text = None if body is None else json.dumps(body)
                api.request("POST" if text else "GET", path, text, {"Content-Type": "application/json"})
                answer = api.getresponse()
                return json.load(answer) if answer.status < 300 else None
            except (OSError, http.client.HTTPException):
                return None

    def announce(self, name: str, port: int) -> None:
        body = {"type": "website", "name": name, "endpoints": [{"scheme": "http", "port": port, "path": "/"}]}
        if not self.call("/v1/announcements", body):
            raise SystemExit(f"{name} was refused")
