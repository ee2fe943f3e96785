"""Installs declared packages and updates. Package names come only from files that root owns."""
import os
import platform
import re
import shutil
from dataclasses import dataclass
from fnmatch import fnmatch
from pathlib import Path
from urllib.parse import urlsplit

from .system import STATE, Deferred, Json, Refused, load, read, run, save, unit_property, write

DECLARED = Path("/usr/share/cloudy/packages")
SOURCE = Path("/etc/apt/sources.list.d/cloudy.list")
PERIODIC = Path("/etc/apt/apt.conf.d/21cloudy-updates")
DPKG_LOCK = Path("/var/lib/dpkg/lock-frontend")
DPKG_JOURNAL = Path("/var/lib/dpkg/updates")
# Has the id of a daemon that runs from replaced files.
OUTDATED_DOCKER = Path("/run/cloudy-docker-outdated")
# An NTP server replaces it. Nothing else is ever removed to make way.
REPLACEABLE = {"systemd-timesyncd"}
# The short keys in the patterns of unattended-upgrades.
ORIGIN_KEYS = {"o": "origin", "l": "label", "a": "suite", "archive": "suite", "c": "component",
               "n": "codename"}


@dataclass(frozen=True)
class Package:
    name: str
    files: list[str]
    units: list[str]

    def is_present(self) -> bool:
        return any(os.path.exists(file) for file in self.files)


def declared(module: str) -> list[Package]:
    if module not in os.listdir(DECLARED):
        raise Refused("undeclared", module)
    rows = [line.split() for line in read(DECLARED / module).splitlines() if not line.startswith("#")]
    return [Package(row[0], row[1].split(","), row[2:]) for row in rows if row]


def apt(*arguments: str) -> str:
    # No time limit: killing dpkg is worse than a slow link, and apt gives up on a dead one.
    return run("apt-get", "-qy", "--no-install-recommends", "-o", "DPkg::Lock::Timeout=600",
               "-o", "Dpkg::Options::=--force-confdef", "-o", "Dpkg::Options::=--force-confold",
               *arguments, seconds=None)


def half_installed() -> list[str]:
    """Returns the packages whose unpacking was cut short; none while dpkg is at work."""
    states = run("dpkg-query", "--show", "--showformat=${db:Status-Abbrev} ${binary:Package}\n")
    with DPKG_LOCK.open("a") as lock:
        try:
            os.lockf(lock.fileno(), os.F_TEST, 0)
        except OSError:
            return []
    return re.findall(r"^i.R (\S+)", states, re.M)


def finish_interrupted() -> None:
    """After a power cut apt refuses to work until this is done, and the owner has no terminal."""
    run("dpkg", "--force-confdef", "--force-confold", "--configure", "--pending", check=False, seconds=None)
    if names := half_installed():
        run("apt-get", "update", check=False, seconds=None)
        apt("--no-remove", "--fix-broken", "--reinstall", "install", *names)
        if names := half_installed():  # Apt may succeed without a package that it cannot download.
            raise Refused("interrupted", ", ".join(names))
    if is_reported_interrupted():
        save("failure", {})


def is_reported_interrupted() -> bool:
    return load("failure").get("error") == "interrupted"


def check_interrupted() -> None:
    """dpkg's journal has entries only after an interruption, or while dpkg runs and holds its lock."""
    try:
        if any(DPKG_JOURNAL.glob("[0-9]*")) or half_installed() or is_reported_interrupted():
            finish_interrupted()
    except Refused as refusal:  # The agent makes an issue of this: no update can be installed.
        save("failure", {"error": "interrupted", "detail": refusal.detail})


def refuse_unsupported_docker() -> None:
    """Debian's Docker would want the same socket. The install script has the same rule."""
    if docker := shutil.which("docker", path=os.environ["PATH"] + ":/snap/bin"):
        program = Path(docker).resolve().name
        if program == "snap":
            raise Refused("snap")
        if program == "podman" or run(docker, "--version", check=False).startswith("podman"):
            raise Refused("podman")


def install(*modules: str) -> None:
    if "docker" in modules:
        refuse_unsupported_docker()
    wanted = [package for module in modules for package in declared(module)]
    finish_interrupted()
    missing = [package for package in wanted if not package.is_present()]
    if not missing:
        return
    names = [package.name for package in missing]
    run("apt-get", "update", check=False, seconds=None)  # One broken source must not stop the others.
    removed = set(re.findall(r"^Remv (\S+)", apt("--simulate", "install", *names), re.M)) - REPLACEABLE
    if removed:
        raise Refused("would-remove", ", ".join(sorted(removed)))
    apt("--download-only", "install", *names)
    for unit in (unit for package in missing for unit in package.units):
        # A unit that exists is the owner's. A mask also holds when its package is upgraded.
        if unit_property(unit, "LoadState") == "not-found":
            run("systemctl", "mask", unit)
    apt("install", *names)


def grant_docker() -> None:
    install("docker")
    install("docker-cli")
    run("systemctl", "enable", "--now", "docker.service")
    run("usermod", "--append", "--groups", "docker", "cloudy")
    write(STATE / "docker-granted", "")


def check_docker() -> None:
    """Debian does not restart Docker after an update, because that stops every container."""
    pid = read(Path("/run/docker.pid")).strip()
    if re.search(r"^\S+ ..x. .* /usr/.* \(deleted\)$", read(Path("/proc", pid, "maps")), re.M):
        write(OUTDATED_DOCKER, pid)


def updates_are_automatic() -> bool:
    setting = run("apt-config", "shell", "DAYS", "APT::Periodic::Unattended-Upgrade").strip()
    return (setting not in ("", "DAYS='0'") and all(package.is_present() for package in declared("updates"))
            and unit_property("apt-daily-upgrade.timer", "ActiveState") == "active")


def automatic_updates(enabled: bool) -> None:
    if enabled:
        install("updates")
        run("systemctl", "enable", "--now", "apt-daily.timer", "apt-daily-upgrade.timer")
    write(PERIODIC, "// Written by: cloudy box auto-update\n" + "".join(
        f'APT::Periodic::{key} "{int(enabled)}";\n'
        for key in ("Update-Package-Lists", "Unattended-Upgrade")))


def update_patterns() -> list[dict[str, str]]:
    """Returns the repositories that unattended-upgrades takes, as patterns for the fields of an index."""
    system = platform.freedesktop_os_release()
    settings = (run("apt-config", "dump", "Unattended-Upgrade", check=False)
                .replace("${distro_id}", system["ID"].capitalize())
                .replace("${distro_codename}", system.get("VERSION_CODENAME", "")))
    patterns = re.findall(r'Origins-Pattern:: "(.+=.*)"', settings)
    older = re.findall(r'Allowed-Origins:: "(.+)[: ](.*)"', settings)
    return [{ORIGIN_KEYS.get(key) or key: value.strip() for key, value in re.findall(r"(\w+) *=([^,]*)", it)}
            for it in patterns] + [{"origin": origin, "suite": suite} for origin, suite in older]


def not_updated() -> list[str]:
    """Returns the origins of which no update is installed. Cloudy's own has its own action."""
    patterns = update_patterns()
    covered: dict[str, bool] = {}
    for record in run("apt-get", "indextargets", "Created-By: Packages", check=False).split("\n\n"):
        index = {key.lower(): value for key, value in re.findall(r"^(\S+): (.*)", record, re.M)}
        if not patterns or not index or index.get("sourcesentry", "").startswith(f"{SOURCE}:"):
            continue
        if index["site"].startswith("cdrom:"):  # It has no updates, and its name is no URL.
            continue
        address = urlsplit(index["site"])
        index["site"] = address.hostname or ""
        name = index.get("origin") or address.hostname or address.path
        covered[name] = covered.get(name) or any(
            all(fnmatch(index.get(key, ""), value) for key, value in it.items()) for it in patterns)
    return sorted(name for name in covered if not covered[name])


def security_updates() -> None:
    if not all(package.is_present() for package in declared("updates")):
        automatic_updates(False)  # Installing the package would turn them on unasked.
    install("updates")
    try:
        apt("update", "--error-on=any")
    finally:  # Install what can be had, but do not report success on stale lists.
        run("unattended-upgrade", seconds=None)
        check_docker()


def newer_cloudy() -> str:
    """Returns the newer version that apt knows of, if any."""
    versions = dict(re.findall(r"(Installed|Candidate): (\S+)", run("apt-cache", "policy", "cloudy")))
    return "" if versions.get("Candidate") == versions.get("Installed") else str(versions["Candidate"])


def upgrade_cloudy() -> Deferred:
    if not SOURCE.exists():
        raise Refused("no-repository")
    try:
        apt("update", "--error-on=any", "--no-list-cleanup", "-o", f"Dir::Etc::SourceList={SOURCE}",
            "-o", "Dir::Etc::SourceParts=-")
    except Refused as refusal:
        if re.search("NO_PUBKEY|EXPKEYSIG|Missing key ", refusal.detail):
            raise Refused("repository-key") from refusal
        raise
    finish_interrupted()
    if not newer_cloudy():
        raise Refused("newest")
    apt("--download-only", "--no-remove", "install", "cloudy")
    return lambda: apt("--no-remove", "install", "cloudy")


def status() -> Json:
    source = re.search(r"\] (\S+)", read(SOURCE))
    return {"automatic": updates_are_automatic(), "not_updated": not_updated(),
            "repository": re.sub(r"//[^/]*@", "//", source[1]) if source else "",
            "newer": newer_cloudy() if source else ""}
