"""LDAP: a member signs in through UnboundID's in-memory directory server."""
from __future__ import annotations

import json
import socket
from pathlib import Path
from string import Template

from .part import Part
from .programs import Daemon, Failed, curl, output
from .state import HERE, TREE, State, write_private

MEMBER = "maria"


def member_password(state: State) -> str:
    return state.secret(f"{MEMBER}.password").read_text().strip()


class Directory(Part):
    name = "LDAP"
    needs = {"curl": "curl"}

    def prepare(self) -> None:
        """Starts the server, and tells the nodes of it before they start."""
        folder = self.state.folder
        keys, certificate, entries = folder / "ldap.p12", folder / "ldap.pem", folder / "ldap.ldif"
        if not certificate.exists():
            self.make_certificate(keys, certificate)
        node_password = self.state.secret("ldap.password")
        self.password = member_password(self.state)
        write_private(entries, Template((HERE / "directory.ldif").read_text()).substitute(
            node_password=node_password.read_text().strip(), member_password=self.password))
        self.port = self.state.port("127.0.0.1", 1636)
        self.server = Daemon(
            folder / "ldap.log", "java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx64m",
            "-cp", next(TREE.glob("lib/unboundid-*.jar")), HERE / "Directory.java",
            entries, keys, str(self.port),
        )
        for node in self.nodes:
            node.write("conf.d/10-ldap.yaml", "ldap", port=self.port, ca_file=certificate,
                       password_file=node_password)

    @staticmethod
    def make_certificate(keys: Path, certificate: Path) -> None:
        keys.unlink(missing_ok=True)
        store = ("-keystore", keys, "-storepass", "example")
        output("keytool", "-genkeypair", *store, "-keyalg", "EC", "-dname", "CN=Example directory",
               "-ext", "SAN=IP:127.0.0.1", "-startdate", "-1d", "-validity", "3650")
        keys.chmod(0o600)
        certificate.write_text(output("keytool", "-exportcert", *store, "-rfc"))

    def is_listening(self) -> bool:
        with socket.socket() as client:
            return client.connect_ex(("127.0.0.1", self.port)) == 0

    def start(self) -> str:
        self.server.await_ready("the directory", self.is_listening)
        for node in self.nodes:  # Until somebody has signed in, a node does not know that it works.
            self.sign_in(node.url)
        return f"sign in at {self.node2.url}/ as {MEMBER}, with the password {self.password}"

    def sign_in(self, url: str) -> None:
        login = json.dumps({"login": MEMBER, "password": self.password})
        means = json.loads(curl("--json", login, f"{url}/v1/login"))["means"]
        if means != "ldap":
            raise Failed(f"the directory does not answer; {MEMBER} got in by {means}")

    def check(self) -> str:
        self.sign_in(self.node2.url)
        return f"{MEMBER} signed in at node2 through the directory"
