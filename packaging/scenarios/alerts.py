"""The alerts that attic sends after a boot."""
from __future__ import annotations

import json

from lab import until
from lab.webhook import receive_alerts

from .home import Home

WEBHOOK, FAULT = "/etc/cloudy/conf.d/zz-alerts.yaml", "/etc/cloudy/conf.d/zz-fault.yaml"
DELIBERATE = "module relay"


def subscribe(home: Home) -> set[str]:
    """Takes effect at the next boot. Returns the subjects about which an alert would be true."""
    home.street.sh(": >alerts.log")
    receive_alerts(home.street)
    failing = {it["name"] for it in home.attic.api("/v1/issues")["issues"] if it["state"] == "failing"}
    print(f"         failing before the reboot: {sorted(failing)}", flush=True)
    home.attic.sh(f"cat >{WEBHOOK}", json.dumps({"alerts": {"to": [f"http://{home.street.ip}:8025/attic"]}}))
    return failing | {DELIBERATE} | ({"box-address"} if "new-address" in home.plan.home else set())


def collect(home: Home) -> dict[str, str]:
    """Breaks a module and returns all alerts up to that one, which none with an earlier cause can follow."""
    def received() -> dict[str, str]:
        lines = home.street.log("alerts").split("\n")[:-1]
        return {subject: text for line in lines for subject, text in json.loads(line)["begun"].items()}

    broken = {"services": {"relay": {"enabled": True, "program": "/bin/false"}}}
    home.attic.sh(f"cat >{FAULT}; systemctl reload cloudy", json.dumps(broken))
    until("a deliberate alert arrives", lambda: DELIBERATE in received(), 420)
    home.attic.sh(f"rm {WEBHOOK} {FAULT}; systemctl reload cloudy")
    home.street.stop("post")
    print(f"         alerts: {received()}", flush=True)
    return received()
