"""Two homes behind routers, and a phone in the first that knows only its router."""
from __future__ import annotations

import base64
import hmac
import html
import json
import re
import shlex
import time
from typing import Any
from urllib.parse import urlencode, urljoin

from lab import Failure, Host, Lab, until
from lab.engine import Registry
from lab.router import live_behind

from .street import Street, agree

APPS = "/v1/modules/standin/apps"
PASSWORD = "maria-of-the-attic"
NAMESAKES = "maria-of-the-cellar"


def found(pattern: str, text: str) -> str:
    if match := re.search(pattern, text):
        return match[match.re.groups]
    raise Failure(f"no {pattern} in: {text[-1500:]}")


def url(app: str) -> str:
    return f"https://{app}.attic.cloudy.internal"


def standing(box: Host, app: str) -> dict[str, Any]:
    return next((it for it in box.api(APPS)["apps"] if it["app"] == app), {})


def becomes(box: Host, app: str, state: str, cause: str = "") -> None:
    pattern = f'"state": "(?:{state})".*{cause}'
    until(f"{app} is {state} {cause}", lambda: found(pattern, json.dumps(standing(box, app))), 1200)


class Phone:
    """A browser with cookies, and an app for one-time codes."""

    def __init__(self, host: Host) -> None:
        self.host, self.key = host, ""
        self.steps: dict[str, int] = {}

    def get(self, address: str, *options: str) -> str:
        """Returns the page, and on a last line its status and address."""
        curl = "curl -sSL -m 120 --cacert root.pem -b jar -c jar -H 'Accept: text/html,*/*'"
        words = shlex.join(["-w", "\n%{http_code} %{url_effective}", *options, address])
        return self.host.sh(f"{curl} {words}")

    def post(self, address: str, fields: dict[str, str], *options: str) -> str:
        return self.get(address, *options, "-d", urlencode(fields))

    def submit(self, page: str, **typed: str) -> str:
        """Fills in the form that has these fields."""
        form = found(f'(?s)<form(?:(?!</form>).)*name="{next(iter(typed))}".*?</form>', page)
        hidden = re.findall('type="hidden" name="(.*?)" value="(.*?)"', form)
        here = page.split()[-1]
        action = urljoin(here, html.unescape(found('action="(.*?)"', form)))
        return self.post(action, {name: html.unescape(value) for name, value in hidden} | typed, "-e", here)

    def code(self, login: str) -> str:
        """RFC 6238. A login takes no code twice, and the next one early."""
        step = self.steps[login] = max(int(time.time() / 30), self.steps.get(login, 0) + 1)
        until("the next code is due", lambda: time.time() / 30 >= step - 1)
        mac = hmac.digest(base64.b32decode(self.key), step.to_bytes(8, "big"), "sha1")
        return f"{(int.from_bytes(mac[mac[-1] & 15 :][:4], 'big') & 0x7FFFFFFF) % 10**6:06}"

    def open(self, address: str) -> str:
        """Opens it as maria, past the notice of a replica and the node's login."""
        page = self.get(address, "-H", "Sec-Fetch-Dest: document")
        if 'name="seen"' in page:
            page = self.submit(page, seen="yes")
        if 'action="/.cloudy/login"' in page:
            page = self.submit(page, login="maria", password=PASSWORD)
            page = self.submit(page, otp=self.code(found(r"//([^./]+)\S*$", page)))
        return page

    def forget(self) -> None:
        self.host.sh("rm -f jar")


class Household(Street):
    """Only attic serves names, until cellar becomes its backup neighbour."""

    def __init__(self, lab: Lab) -> None:
        super().__init__(lab, "forwarded", True, None)
        self.phone = Phone(lab.host("phone"))
        self.router = self.attic.router or self.visitor
        self.passwords: dict[str, str] = {}

    def services(self, box: Host) -> dict[str, dict[str, Any]]:
        return {"web": {}, "bind": {"recursion": False, "enabled": box is self.attic}} if box.router else {}

    def move_in(self) -> None:
        attic, cellar = self.homes
        Registry(self.visitor)
        live_behind(self.phone.host, self.router, "192.168.1.60")
        self.phone.host.sh("echo nameserver 192.168.1.1 >/etc/resolv.conf")
        # In this order: the neighbour knows only the router's outer address, and it has no hairpin NAT.
        servers = " ".join(f"--server=/cloudy.internal/{it}" for it in (attic.ip, f"{self.prefix}12"))
        self.router.start("dns", f"dnsmasq -k -C /dev/null --no-resolv --strict-order {servers}")
        self.phone.host.sh("cat >root.pem", self.sign_homes())
        for box, password in ((attic, PASSWORD), (cellar, NAMESAKES)):
            box.sh("cat >password; cloudy user add maria --password-file password", password)
        self.add_second_factor()
        agree(attic, cellar, "backup", "--room 2g")
        until("that yes turns failover on", lambda: attic.api(APPS)["neighbours"] == ["cellar"])

    def add_second_factor(self) -> None:
        def call(path: str, *options: str) -> Any:
            curl = f"curl -sSk --fail-with-body -b jar -c jar {shlex.join(options)}"
            return json.loads(self.attic.sh(f"{curl} http://127.0.0.1:7000/v1/{path}"))

        csrf = call("login", "--json", json.dumps({"login": "maria", "password": PASSWORD}))["csrf"]
        key = self.phone.key = call("factor-offer")["key"]
        factor = {"name": "app", "password": PASSWORD, "key": key, "code": self.phone.code("attic")}
        call("factors", "-H", f"X-Cloudy-Csrf: {csrf}", "--json", json.dumps(factor))

    def protect(self, app: str, options: str = "") -> None:
        """One request by the owner, and one yes by the neighbour."""
        asked = self.attic.sh(f"cloudy standin ask {app} cellar --silence 5m {options}")
        self.passwords[app] = found(r"you: (\S+)", asked)
        until("cellar agrees", lambda: self.cellar.api(f"{APPS}/attic/{app}/allow", {}))

    def take_over(self, app: str) -> None:
        form = self.phone.get(standing(self.cellar, app)["link"])
        begun = time.monotonic()
        self.phone.submit(form, password=self.passwords[app])

        def answers() -> bool:
            is_open = "is open for writing" in self.phone.get(url(app) + "/.cloudy/copy")
            return is_open and "\n200 " in self.phone.get(url(app))

        until(f"{app} takes changes", answers)
        print(f"{time.monotonic() - begun:5.0f} s  from the take-over to the first page of {app}", flush=True)
