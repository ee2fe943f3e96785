"""Docker on a host, and a registry for it."""
from __future__ import annotations

import gzip
import hashlib
import json
import shutil
import threading
from pathlib import Path
from typing import Any

from . import rest
from .commands import run, until
from .host import Host

DAEMON = str(Path(__file__).resolve().with_name("docker-daemon"))
REGISTRY = "registry.test:5000"
MEDIA = "application/vnd.docker."
MANIFEST = MEDIA + "distribution.manifest.v2+json"


def start_docker(host: Host) -> None:
    """For a host without systemd."""
    shutil.copy(DAEMON, host.path("/root"))  # The host's mounts may hide the sources.
    options = f"/run/docker.sock /var/lib/docker {host.name} --insecure-registry {REGISTRY}"
    host.start("docker", f"./docker-daemon run {options}")
    host.sh("./docker-daemon wait /run/docker.sock")


def docker(host: Host, path: str) -> bytes:
    return rest.request(host.path("/run/docker.sock"), path)


def digest(content: bytes) -> str:
    return "sha256:" + hashlib.sha256(content).hexdigest()


class Layer:
    """The files of an image."""

    def __init__(self, tar: Path) -> None:
        content = tar.read_bytes()
        self.id, self.packed = digest(content), gzip.compress(content, 1, mtime=0)


class Registry:
    """Debian's registry. Images are published without Docker, so no box has one before it pulls."""

    def __init__(self, host: Host, port: int = 5000) -> None:
        self.host, self.url = host, f"http://localhost:{port}/v2"
        self.blobs: dict[tuple[str, bytes], str] = {}
        storage = {"filesystem": {"rootdirectory": "/root/registry"}, "delete": {"enabled": True}}
        config = {"version": "0.1", "storage": storage, "http": {"addr": f":{port}"}}
        host.sh("cat >registry.yml", json.dumps(config))
        host.start("registry", "docker-registry serve registry.yml")
        until("the registry answers", lambda: host.sh(f"curl -fsS {self.url}/"))

    def publish(self, name: str, tag: str, layer: Layer, config: dict[str, Any]) -> str:
        """Returns the image's digest."""
        image = {"os": "linux", "architecture": run("dpkg", "--print-architecture").strip(),
                 "config": config, "rootfs": {"type": "layers", "diff_ids": [layer.id]}}
        manifest = json.dumps({
            "schemaVersion": 2,
            "mediaType": MANIFEST,
            "config": self._upload(name, "container.image.v1+json", json.dumps(image).encode()),
            "layers": [self._upload(name, "image.rootfs.diff.tar.gzip", layer.packed)],
        })
        self.host.sh(f"curl -fsS -T - -H Content-Type:{MANIFEST} {self.url}/{name}/manifests/{tag}", manifest)
        return digest(manifest.encode())

    def withdraw(self, name: str, image_digest: str) -> None:
        """Deletes an image with its tags."""
        self.host.sh(f"curl -fsS -X DELETE {self.url}/{name}/manifests/{image_digest}")

    def _upload(self, name: str, kind: str, content: bytes) -> dict[str, object]:
        key = name, content
        if key not in self.blobs:
            self.blobs[key] = digest(content)
            file = f"/root/blob-{threading.get_ident()}"
            self.host.path(file).write_bytes(content)
            to = self.host.sh(f"curl -fsS -X POST -w '%header{{location}}' {self.url}/{name}/blobs/uploads/")
            self.host.sh(f"curl -fsS -T {file} '{to}&digest={self.blobs[key]}'")
        return {"mediaType": MEDIA + kind, "size": len(content), "digest": self.blobs[key]}
