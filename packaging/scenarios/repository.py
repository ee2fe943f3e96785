"""A release's folder, and packages for it."""
from __future__ import annotations

import shutil
import tempfile
from pathlib import Path

from lab.box import PROJECT
from lab.commands import run


def last_release() -> Path:
    """Returns its package, which is built the first time."""
    return Path(run(PROJECT / "packaging/publish/released").strip(), "cloudy.deb")


def version_of(package: Path) -> str:
    return run("dpkg-deb", "--field", package, "Version").strip()


def repacked(package: Path, version: str, folder: Path, has_other_jars: bool = False) -> Path:
    """Returns the same program as another version. Java tells jars apart by their times."""
    with tempfile.TemporaryDirectory(dir=folder) as work:
        tree = Path(work, "tree")
        run("dpkg-deb", "--raw-extract", package, tree)
        run("sed", "-i", f"s/^Version: .*/Version: {version}/", tree / "DEBIAN/control")
        if has_other_jars:
            run("touch", "-d", "2020-01-01", *tree.rglob("*.jar"))
        run("dpkg-deb", "--root-owner-group", "-Znone", "--build", tree, folder)
    return folder / f"cloudy_{version}_all.deb"


class Repository:
    """A signed apt repository with the install script."""

    def __init__(self, work: Path, package: Path) -> None:
        self.folder, self.keys = work / "release", work / "gnupg"
        self.folder.mkdir()
        self.keys.mkdir(0o700)
        self.publish(package)

    def publish(self, package: Path, signer: str = "release@cloudy.test") -> Path:
        """Replaces the package, and returns its file."""
        for old in self.folder.iterdir():
            old.unlink()
        file = self.folder / f"cloudy_{version_of(package)}_all.deb"
        shutil.copy(package, file)
        home = ("env", f"GNUPGHOME={self.keys}")
        try:
            if signer not in run(*home, "gpg", "--list-keys"):
                run(*home, "gpg", "-q", "--batch", "--passphrase", "", "--quick-gen-key", signer, "ed25519")
            run(*home, PROJECT / "packaging/publish/apt-repository", self.folder, signer)
        finally:
            run(*home, "gpgconf", "--kill", "all")
        return file
