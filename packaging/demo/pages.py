"""Web pages of one line, for discovery to announce and for the proxy to fetch."""
from __future__ import annotations

import threading
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer


def serve(address: str, port: int, heading: str) -> str:
    """Serves a page to this machine alone until ./run ends, and returns its URL."""
    page = f"<!doctype html><title>{heading}</title><h1>{heading}</h1>\n".encode()

    class Page(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200)
            self.send_header("Content-Type", "text/html")
            self.send_header("Content-Length", str(len(page)))
            self.end_headers()
            self.wfile.write(page)

        def log_message(self, *_: object) -> None:
            pass

    # Not HTTPServer, which asks DNS for the name of its address.
    class Server(ThreadingTCPServer):
        allow_reuse_address = daemon_threads = True

        def verify_request(self, _: object, client: tuple[str, int] | str) -> bool:
            return client[0] == address or client[0].startswith("127.")

        def handle_error(self, *_: object) -> None:
            pass

    threading.Thread(target=Server((address, port), Page).serve_forever, daemon=True).start()
    return f"http://{address}:{port}/"
