"""Gossip and discovery: each node announces a page, and the others find it."""
from __future__ import annotations

import json
from typing import Any

from . import pages
from .part import Part
from .programs import Failed, curl, until


class Discovery(Part):
    name = "discovery"
    needs = {"curl": "curl"}

    def start(self) -> str:
        for node in self.nodes:
            port = self.state.port(node.address, 8080)
            pages.serve(node.address, port, f"A page on {node.name}")
            node.cloudy(
                "announce", "--type", "website", "--name", f"Page of {node.name}", "--scheme", "http",
                "--port", str(port), "--path", "/", "--description", "A sample", "--check-interval", "2s",
            )
        until("node3 does not find all pages", lambda: len(page_urls(self.node3.call("services"))) == 3)
        return "cloudy members; cloudy services; cloudy why node2/website-page-of-node2"

    def check(self) -> str:
        urls = page_urls(json.loads(self.node3.cloudy("services", "-o", "json")))
        for node in self.nodes:
            if node.name not in urls or f"A page on {node.name}" not in curl(urls[node.name]):
                raise Failed(f"node3 does not find the page of {node.name}")
        if "3/3" not in self.node1.cloudy("keys", "list"):
            raise Failed("not all three nodes have the gossip key")
        return "three nodes have one gossip key, and node3 finds the page of each"


def page_urls(answer: Any) -> dict[str, str]:
    """Returns the healthy pages in a list of services, by node."""
    return {it["node"]: it["endpoints"][0]["url"] for it in answer["services"]
            if it["name"].startswith("Page of") and it["health"]["state"] == "ok"}
