"""USB disks as shops sell them: one partition with exFAT."""
from __future__ import annotations

import hashlib
import json
import shutil
import subprocess
from pathlib import Path

from lab.commands import run

HERE = Path(__file__).parent
APP, IMAGE = HERE / "notes", "notes:1"


def make_disk(file: Path, label: str, with_app: bool) -> None:
    run("truncate", "-s", "2G", file)
    subprocess.run(["sfdisk", "--quiet", file], input="start=1MiB, type=7", text=True, check=True)
    loop = run("losetup", "--find", "--show", "--offset=1M", file).strip()
    mounted = file.with_suffix(".mounted")
    mounted.mkdir()
    try:
        run("mkfs.exfat", "-L", label, loop)
        run("mount.exfat-fuse", loop, mounted)
        try:
            (mounted / "Warranty.txt").write_text("Two years.\r\n")
            if with_app:
                carry_app(mounted / "cloudy-apps", file.with_suffix(".image"))
        finally:
            run("umount", mounted)
    finally:
        run("losetup", "--detach", loop)


def carry_app(apps: Path, work: Path) -> None:
    """Writes the app as `cloudy app carry` does, because the boxes have no registry."""
    (apps / APP.name).mkdir(parents=True)
    for file in APP.iterdir():
        shutil.copyfile(file, apps / APP.name / file.name)
    run("sh", "-ec", """mkdir -p "$0/root/bin" "$0/root/www/cgi-bin"; cd "$0/root"
        cp /bin/busybox bin; cp "$1" www/cgi-bin/notes; echo Notes >www/index.html
        for name in $(bin/busybox --list | grep -vx busybox); do ln -s busybox "bin/$name"; done
        tar -cf ../layer.tar .""", work, HERE / "notes.cgi")
    layers = {"type": "layers", "diff_ids": [f"sha256:{sha256((work / 'layer.tar').read_bytes())}"]}
    config = {"os": "linux", "architecture": "amd64", "config": {}, "rootfs": layers}
    manifest = [{"Config": "config.json", "RepoTags": [IMAGE], "Layers": ["layer.tar"]}]
    (work / "config.json").write_text(json.dumps(config))
    (work / "manifest.json").write_text(json.dumps(manifest))
    images = apps / f"{APP.name}.amd64"
    images.mkdir()
    run("tar", "-C", work, "-cf", images / f"{sha256(IMAGE.encode())[:16]}.tar",
        "manifest.json", "config.json", "layer.tar")


def sha256(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()
