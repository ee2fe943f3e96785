"""Installs bundled apps on the programs of packaging/test-app-roots, and uses them from the phone."""
from __future__ import annotations

import json
import os
import re
import shutil
from pathlib import Path

from lab import Host, until
from lab.engine import REGISTRY

from .household import Household, Phone, found, url

SOURCE = Path(__file__).resolve().parents[3]
SHIPPED = SOURCE / "containers/src/main/resources/community/cloudy/containers/apps/shipped"
ROOTS = Path(os.environ.get("CLOUDY_ROOTS", "/var/tmp/cloudy-roots"), "apps")
ALL = ["dokuwiki", "forgejo", "matrix", "wordpress"]
SECRET = "first-secret"
DOCKER = "application/vnd.docker"


def upload(box: Host, root: str) -> None:
    """Puts a root into the registry as it is, because a push would compress it for half a minute."""
    api = f"http://{REGISTRY}/v2/{root}"

    def blob(file: str, kind: str) -> dict[str, object]:
        digest = "sha256:" + box.sh(f"openssl sha256 -r {file}")[:64]
        place = found(r"Location: (\S+)", box.sh(f"curl -fsSi -XPOST {api}/blobs/uploads/"))
        box.sh(f"curl -fsS -T {file} '{place}&digest={digest}'")
        return {"mediaType": f"{DOCKER}.{kind}", "size": int(box.sh(f"stat -c %s {file}")), "digest": digest}

    layer = blob(f"{ROOTS}/{root}.tar", "image.rootfs.diff.tar.gzip")
    machine = {"architecture": box.sh("dpkg --print-architecture").strip(), "os": "linux", "config": {}}
    layers = {"type": "layers", "diff_ids": [layer["digest"]]}
    box.sh("cat >config.json", json.dumps({**machine, "rootfs": layers}))
    kind, config = f"{DOCKER}.distribution.manifest.v2+json", blob("config.json", "container.image.v1+json")
    manifest = {"schemaVersion": 2, "mediaType": kind, "config": config, "layers": [layer]}
    box.sh(f"curl -fsS -XPUT -H 'Content-Type: {kind}' -d @- {api}/manifests/latest", json.dumps(manifest))


def publish(box: Host, apps: list[str]) -> None:
    """Makes a catalogue of the bundled templates, in which only the images differ."""

    def build(image: re.Match[str]) -> str:
        kind, version = image.groups()
        root, account = ("gitea", "git") if kind == "forgejo" else (kind, "root")
        upload(box, root)
        name = f"{REGISTRY}/{kind}:{version}"
        values = (f"ROOT={REGISTRY}/{root}", f"IMAGE={kind} {version}", f"ACCOUNT={account}")
        options = " ".join(f"--build-arg '{it}'" for it in values)
        box.sh(f"docker build -q --network=none -t {name} {options} recipe; docker push -q {name}")
        return f"image: {name}"

    shutil.copytree(SOURCE / "agent/src/test/resources/real-apps", box.folder / "home/recipe")
    for app in apps:
        compose = Path(shutil.copytree(SHIPPED / app, box.folder / "lib/catalogue" / app), "compose.yaml")
        compose.write_text(re.sub(r"image: (?:\S+/)?([\w-]+):v?([\w.-]+)", build, compose.read_text()))
    add_catalogue(box)


def add_catalogue(box: Host) -> None:
    trust = {"catalogues": {"trusted_keys": [box.sh("cloudy catalogue key signer.pem").strip()]}}
    box.sh("cat >/etc/cloudy/conf.d/02.yaml", json.dumps({"containers": trust}))
    box.stop("agent")
    box.start_agent()
    box.sh("cloudy catalogue sign /var/lib/catalogue --key signer.pem --name street --version 1")
    box.sh("cloudy catalogue add /var/lib/catalogue")


def install(home: Household, app: str) -> None:
    more = "--set SERVER_NAME=chat.test" if app == "matrix" else ""
    more += " --for everybody"
    home.attic.sh(f"cloudy app install {app} --catalogue street --set ADMIN_PASSWORD={SECRET} {more}")


def open_first(home: Household, app: str) -> None:
    if app in ("dokuwiki", "wordpress"):
        home.attic.sh(f"cloudy web allow {app} maria")
    until(f"{app} opens", lambda: found(f"\n200 {url(app)}", home.phone.open(url(app))))


def digest(box: Host, app: str) -> str:
    """Runs the command by which failback compares the app's database; empty if it has none."""
    template = (SHIPPED / app / "app.yaml").read_text()
    hook = re.search(r"(?s)  database:.*service: (\w+)\s+command: \[(.*?)]", template)
    if not hook:
        return ""
    return box.sh(f"docker exec $(docker ps -qf name={app}.{hook[1]}) {hook[2].replace(',', '')}")


def log_in(phone: Phone, app: str) -> list[str]:
    """Gitea and Synapse ask the node who it is. Returns the options for further requests."""
    base = url(app)
    if app == "dokuwiki":
        page = phone.open(base + "/doku.php?id=start&do=login")
        found("do=logout", phone.submit(page, u="admin", p=SECRET) if "dw__login" in page else page)
    elif app == "wordpress":
        phone.submit(phone.open(base + "/wp-login.php"), log="admin", pwd=SECRET)
        nonce = found(r"^\w{10}", phone.get(base + "/wp-admin/admin-ajax.php?action=rest-nonce"))
        return ["-H", f"X-WP-Nonce: {nonce}"]
    elif app == "forgejo":
        phone.open(base + "/user/oauth2/cloudy")
        found("maria@attic.cloudy.internal", phone.get(base + "/user/settings"))
    else:
        login = base + "/_matrix/client/v3/login"
        token = found(r"loginToken=(\w+)", phone.open(f"{login}/sso/redirect?redirectUrl={base}/client"))
        answer = phone.get(login, "--json", json.dumps({"type": "m.login.token", "token": token}))
        found("@maria:chat.test", answer)
        return ["-H", "Authorization: Bearer " + found(r'access_token":\s*"(\w+)', answer)]
    return []


def write(phone: Phone, app: str, word: str) -> str:
    """Returns the status."""
    base, options = url(app), log_in(phone, app)
    if app == "dokuwiki":
        token = found(r"sectok=(\w+)", phone.get(base + "/doku.php"))
        page = phone.post(base + "/doku.php", {"id": word, "do[save]": "1", "wikitext": "a", "sectok": token})
    elif app == "wordpress":
        page = phone.post(base + "/?rest_route=/wp/v2/posts", {"status": "publish", "title": word}, *options)
    elif app == "forgejo":
        body = json.dumps({"name": word, "auto_init": True})
        page = phone.get(base + "/api/v1/user/repos", "-u", f"forgeadmin:{SECRET}", "--json", body)
    else:
        page = phone.get(base + "/_matrix/client/v3/createRoom", *options, "--json", f'{{"name": "{word}"}}')
    return page.split()[-2]


def read(phone: Phone, app: str, *words: str) -> bool:
    lists = {
        "dokuwiki": "/doku.php?do=index",
        "wordpress": "/wp-admin/edit.php",
        "forgejo": "/explore/repos",
        "matrix": "/_matrix/client/v3/sync",
    }
    page = phone.get(url(app) + lists[app], *log_in(phone, app))
    for word in words:
        found(word, page)
        if app == "forgejo":
            clone = f"GIT_SSL_CAINFO=$PWD/root.pem git clone -q {url(app)}/forgeadmin/{word}.git clone"
            phone.host.sh(f"rm -rf clone; {clone}; ls clone/README.md")
    return True
