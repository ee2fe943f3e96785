"""The server that a node's alerts go to."""
from __future__ import annotations

from pathlib import Path

from .commands import POST
from .host import Host


def receive_alerts(host: Host, file: str | Path = "alerts.log") -> None:
    """Listens on the host's port 8025, and appends each alert to the file."""
    host.sh("cat >post.py", POST.read_text())
    host.start("post", f"python3 post.py {host.ip} {file}")
