"""HTTP on Unix sockets: polling with the `cloudy` command would start a JVM each time."""
from __future__ import annotations

import http.client
import json
import socket
from contextlib import closing
from pathlib import Path

from .commands import Failure


class Refusal(Failure):
    """The server understood the request and said no; a server that is down or broken is a plain Failure."""


class Unix(http.client.HTTPConnection):
    def __init__(self, server: str | Path, timeout: float | None) -> None:
        super().__init__("localhost", timeout=timeout)
        self.server = str(server)

    def connect(self) -> None:
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.settimeout(self.timeout)
        self.sock.connect(self.server)


def checked(what: str, status: int, content: bytes) -> bytes:
    if status >= 300:
        kind = Refusal if 400 <= status < 500 else Failure
        raise kind(f"{what}: {status} {content.decode(errors='replace')[:1500]}")
    return content


def request(server: Path, path: str, body: object = None, method: str = "", seconds: float = 90) -> bytes:
    """Sends the body as JSON; the default method is POST with one, and GET without."""
    method = method or ("GET" if body is None else "POST")
    headers = {} if body is None else {"Content-Type": "application/json"}
    try:
        with closing(Unix(server, seconds)) as connection:
            connection.request(method, path, None if body is None else json.dumps(body), headers)
            answer = connection.getresponse()
            return checked(f"{method} {path}", answer.status, answer.read())
    except (OSError, http.client.HTTPException) as error:
        raise Failure(f"{method} {path}: {error!r}") from error
