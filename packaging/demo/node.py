"""One agent of the example, with its configuration files, its API and its command."""
from __future__ import annotations

import contextlib
import http.client
import json
import os
import re
import shlex
import shutil
import socket
from pathlib import Path
from string import Template
from typing import Any

from .programs import PATIENCE, Daemon, Failed, Unavailable, output, until
from .state import HERE, TREE, State

LONGEST_SOCKET_FOLDER = 60


def is_plain_and_open(path: Path) -> bool:
    """Tells whether Squid can use it: root's Squid runs as another user, and takes no odd characters."""
    is_open = os.geteuid() != 0 or all(each.stat().st_mode & 0o001 for each in (path, *path.parents))
    return is_open and bool(re.fullmatch(r"[\w./-]{1,%d}" % LONGEST_SOCKET_FOLDER, str(path), re.ASCII))


class Node:
    def __init__(self, state: State, number: int) -> None:
        self.state = state
        self.name, self.address = f"node{number}", f"127.0.0.{number}"
        self.folder = state.folder / self.name
        self.data, self.tree = self.folder / "data", TREE
        is_short = len(bytes(self.folder)) <= LONGEST_SOCKET_FOLDER
        self.socket = self.folder / "cloudy.sock" if is_short else state.temporary / f"{self.name}.sock"
        self.gossip_port = state.port(self.address, 7946)
        self.api_port = state.port(self.address, 7000)
        self.url = f"http://{self.address}:{self.api_port}"
        (self.folder / "conf.d").mkdir(parents=True, exist_ok=True)
        for stale in self.folder.glob("conf.d/10-*.yaml"):
            stale.unlink()

    def open_to_other_users(self) -> None:
        """A clone in /root is closed to the user that Squid runs as, and so is the state in it."""
        if not is_plain_and_open(self.folder):
            self.data = self.state.move_out(self.data)
        if not is_plain_and_open(TREE):
            self.tree = self.state.temporary / "cloudy"
            shutil.copytree(TREE, self.tree, ignore=shutil.ignore_patterns("*.jsa"))
            output("chmod", "-R", "a+rX", self.tree)

    def write(self, file: str, template: str, **values: object) -> None:
        quoted = {key: json.dumps(str(it)) if isinstance(it, Path) else it for key, it in values.items()}
        text = Template((HERE / "config" / f"{template}.yaml").read_text()).substitute(quoted)
        (self.folder / file).write_text(text)

    def start(self, seeds: list[Node], key_file: Path, engine: Path | None) -> None:
        self.write(
            "cloudy.yaml", "cloudy", name=self.name, address=self.address, data=self.data, socket=self.socket,
            gossip_port=self.gossip_port, api_port=self.api_port,
            rpc_port=self.state.port(self.address, 7373),
            seeds=", ".join(f'"{it.address}:{it.gossip_port}"' for it in seeds), key_file=key_file,
            engine=json.dumps(f"unix://{engine}" if engine else ""),
        )
        command = ("sh", self.tree / "bin/cloudy", "agent", "--config", self.folder / "cloudy.yaml")
        self.agent = Daemon(self.folder / "log", *command)

    def configure(self, module: str, template: str = "", **values: object) -> None:
        """Writes the module's settings as an operator would, and has the node read them."""
        self.write(f"conf.d/10-{module}.yaml", template or module, **values)
        if not self.call(f"modules/{module}/reload", "POST", {})["enabled"]:
            command = shlex.join(["cloudy", "module", "enable", module, "--api", f"unix:{self.socket}"])
            raise Unavailable(f"its module was turned off; turn it on with: {command}")

    def enable(self, module: str, template: str = "", **values: object) -> None:
        """Also waits until its service answers; its issues are the doctor's to report."""
        self.configure(module, template, **values)

        def is_serving() -> bool:
            found = self.call(f"modules/{module}")
            if not found["serving"]:
                raise Failed(found["evidence"])
            return True

        until(f"the module {module} of {self.name} does not work", is_serving)

    def cloudy(self, *arguments: str | Path) -> str:
        return output(TREE / "bin/cloudy", *arguments, "--api", f"unix:{self.socket}")

    def call(self, path: str, method: str = "GET", body: object = None) -> Any:
        """Asks the API; polling with the command would start Java each time."""
        with contextlib.closing(http.client.HTTPConnection("cloudy")) as connection:
            connection.sock = socket.socket(socket.AF_UNIX)
            try:
                connection.sock.settimeout(PATIENCE)
                connection.sock.connect(str(self.socket))
                sent = None if body is None else json.dumps(body)
                connection.request(method, f"/v1/{path}", sent, {"Content-Type": "application/json"})
                response = connection.getresponse()
                answer = json.load(response)
            except (OSError, http.client.HTTPException) as error:
                raise Failed(f"{self.name} does not answer ({error})") from error
        if response.status >= 400:
            raise Failed(answer["detail"])
        return answer
