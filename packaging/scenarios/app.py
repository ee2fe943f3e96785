"""One ledger in a home: how it is installed and updated, and what its users count on."""
from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path
from typing import Any

from lab import Failure, until
from lab.engine import docker

from .home import NODE, REGISTRY, SECOND_DISK, TENANTS_REGISTRY, Home, Json, await_job, finish
from .ledger import Listing, Release, Writer
from .plans import Values

PLAIN_FILES = "mkdir files; cd files; head -c 200k /dev/urandom >photo.jpg; echo figs >'any nou.txt'"
ODD_FILES = """
ln -s /run/ledger/gone.sock outside; ln -s photo.jpg relative; ln photo.jpg hard
echo private >unknown-owner; chown 4321:4321 unknown-owner; chmod 600 unknown-owner
python3 -c 'import socket; socket.socket(socket.AF_UNIX).bind("socket")'
"""
# A socket means nothing without its program, so no backup needs to bring it back.
LIST_FILES = r"""
find files ! -type s -printf '%p %y %U:%G %m %l\n'; find files -type f -exec cksum {} +
"""


class App:
    def __init__(self, home: Home, number: int, values: Values) -> None:
        self.home, self.values, self.port = home, values, 8000 + number
        self.name = ("maria-" if "tenant" in values else "") + f"ledger{number}"
        self.url = f"https://{self.name}.{NODE}/"
        self.stack = f"/v1/stacks/{self.name}"
        self.has_port = "public" in values and "owner" in values
        self.serials = count(1)
        self.digests: dict[Release, str] = {}
        self.release = self.publish(1)  # The one that must be running.
        self.writers: list[Writer] = []
        self.files: set[str] = set()
        self.answers: list[Json] = []  # What the node answered to its owner.
        self.named_backups: set[str] = set()
        # Its entries as of the last check: those that it had, those only in a named backup, and those
        # whose loss has been reported.
        self.present: frozenset[str] = frozenset()
        self.set_aside: set[str] = set()
        self.lost: set[str] = set()

    def __str__(self) -> str:
        return f"{self.name} ({','.join(self.values)})"

    def call(self, path: str, body: object = None, method: str = "") -> Any:
        """Calls the API as the person whose app it is."""
        if "tenant" in self.values:
            return self.home.people["maria"].api(f"https://{NODE}", path, body, method)
        return self.home.attic.api(path, body, method)

    def tag(self, release: Release) -> str:
        return "latest" if "moving-tag" in self.values else release.name

    def publish(self, schema: int, is_broken: bool = False, health_seconds: int = 240) -> Release:
        release = Release(f"{self.name}.{next(self.serials)}", schema, is_broken, health_seconds)
        layer, tag = self.home.software.ledger, self.tag(release)
        self.digests[release] = self.home.registry.publish(self.name, tag, layer, release.config())
        return release

    def accept(self, release: Release) -> None:
        """That release runs from now on, and its makers go on without it."""
        self.release = release
        if "withdrawn-tag" in self.values:
            self.home.registry.withdraw(self.name, self.digests[release])
        if "moving-tag" in self.values:
            self.publish(release.schema + 2)

    def compose(self, release: Release) -> dict[str, str]:
        registry = TENANTS_REGISTRY if "tenant" in self.values else REGISTRY
        labels = {"type": "website", "name": self.name, "path": "/"}
        if "sso" in self.values:
            labels["headers"] = "X-Ledger-User: @login"
        service = {
            "image": f"{registry}/{self.name}:{self.tag(release)}",
            "restart": "unless-stopped",
            "mem_limit": "256m",
            "ports": [f"{'' if 'public' in self.values else '127.0.0.1:'}{self.port}:80"],
            "labels": {f"cloudy.service.{key}": value for key, value in labels.items()},
        }
        folders = {"stack-folder": "./data", "host-folder": f"/srv/{self.name}"}
        source = next((folders[it] for it in self.values if it in folders), "data")
        mount = {"volumes": [f"{source}:/data"]}
        volumes: Json = {"volumes": {"data": {}}} if source == "data" else {}
        if "host-folder" in self.values:  # Such apps usually have a volume too; a rollback needs both.
            mount["volumes"].append("settings:/settings")
            volumes = {"volumes": {"settings": {}}}
        files: Json = {"compose.yaml": {"services": {"web": service | mount}, **volumes}}
        if "adopted" in self.values:
            files = {"compose.yaml": {"services": {"web": service}},
                     "compose.override.yaml": {"services": {"web": mount}, **volumes}}
        return {name: json.dumps(content, indent=2) for name, content in files.items()}

    def edit_by_hand(self, folder: str, release: Release) -> None:
        for name, text in self.compose(release).items():
            self.home.attic.sh(f"cat >{folder}/{name}", text)

    def create(self) -> None:
        attic = self.home.attic
        if "adopted" in self.values:
            folder = f"/srv/{self.name}"
            attic.sh(f"install -d -o cloudy {folder}")
            self.edit_by_hand(folder, self.release)
            attic.sh(f"cd {folder}; docker-compose up -d")
            until(f"{self.name} is listed", lambda: attic.api(self.stack))
            self.call(f"{self.stack}/adopt", method="POST")
            finish(attic, self.call(f"{self.stack}/apply", {}))
            return
        request: Json = {"name": self.name, "files": self.compose(self.release)}
        if "host-folder" in self.values:
            attic.sh(f"mkdir /srv/{self.name}")
            request["allow"] = [f"bind:/srv/{self.name}"]
        finish(attic, self.call("/v1/stacks", request))
        if "second-disk" in self.values:
            finish(attic, self.call(f"{self.stack}/move", {"to": SECOND_DISK}))

    def install(self) -> None:
        self.create()
        self.accept(self.release)
        if "public" not in self.values:
            allow = f"cloudy web allow {self.name} {'joan' if 'private' in self.values else '--people'}"
            until(f"{self.name} has its rule", lambda: self.home.attic.sh(allow))
        until(f"{self.name} opens", self.read)
        self.add_files(PLAIN_FILES + (ODD_FILES if "odd-files" in self.values else ""))
        self.writers.append(Writer("name", self.home.people["joan"], lambda: self.url))
        if self.has_port:
            self.writers.append(Writer("port", self.home.people[""], self.port_url))

    def begin_update(self, release: Release) -> Json:
        """Returns the job."""
        if "moving-tag" in self.values:
            attic = self.home.attic
            finish(attic, attic.api(f"{self.stack}/pull", method="POST"))  # A tenant must ask the host.
            return dict(self.call(f"{self.stack}/up", method="POST"))
        if "adopted" in self.values:
            self.edit_by_hand(self.call(self.stack)["folder"], release)
            return dict(self.call(f"{self.stack}/apply", {}))
        return dict(self.call(self.stack, {"files": self.compose(release)}, "PUT"))

    def await_answer(self, job: Json) -> Json:
        self.answers.append(await_job(self.home.attic, job))
        return self.answers[-1]

    def allowed(self) -> set[str]:
        """Returns the logins that may open it; a stranger's is empty."""
        if "public" in self.values:
            return set(self.home.people)
        if "private" in self.values:
            return {"joan"}
        return {"joan", "pere"} | ({"maria"} if "tenant" in self.values else set())

    def port_url(self) -> str:
        return f"http://{self.home.address(self.home.attic)}:{self.port}/"

    def read(self) -> Listing:
        return Listing.of(self.home.people["joan"].visit(self.url))

    def acknowledged(self) -> dict[str, float]:
        return {entry: at for writer in self.writers for entry, at in writer.acknowledged.copy().items()}

    @contextmanager
    def busy(self) -> Iterator[None]:
        for writer in self.writers:
            writer.hurries = True
        try:
            yield
        finally:
            for writer in self.writers:
                writer.hurries = False

    def container(self, release: Release) -> str:
        """Returns the path in Docker's API of the one that runs it on attic."""
        wanted = {"ledger.release": release.name, "com.docker.compose.project": self.name}
        for container in json.loads(docker(self.home.attic, "/containers/json")):
            if wanted.items() <= container["Labels"].items():
                return f"/containers/{container['Id']}"
        raise Failure(f"no container runs {release.name}")

    def data(self) -> str:
        """Returns where attic sees the data as the running program does."""
        state = json.loads(docker(self.home.attic, f"{self.container(self.release)}/json"))["State"]
        return f"/proc/{state['Pid']}/root/data"

    def data_path(self) -> Path:
        return self.home.attic.path(self.data())

    def add_files(self, script: str) -> None:
        self.home.attic.sh(f"cd {self.data()}; {script}\nsync -f .")
        self.files = self.list_files()

    def list_files(self) -> set[str]:
        return set(self.home.attic.sh(f"cd {self.data()}; {LIST_FILES}").splitlines())

    def close(self) -> None:
        for writer in self.writers:
            writer.close()
