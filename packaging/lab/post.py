"""Takes alerts as a webhook, a line of JSON each: post.py ADDRESS FILE"""
from __future__ import annotations

import http.server
import socket
import sys


class Post(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        content = self.rfile.read(int(self.headers["Content-Length"]))
        with open(sys.argv[2], "ab") as file:
            file.write(content.replace(b"\n", b" ") + b"\n")
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass


if ":" in sys.argv[1]:
    http.server.ThreadingHTTPServer.address_family = socket.AF_INET6
http.server.ThreadingHTTPServer((sys.argv[1], 8025), Post).serve_forever()
