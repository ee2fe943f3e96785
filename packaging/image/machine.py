"""A PC in QEMU with the image on its disk, which is used as its owner can: by screen and network."""
from __future__ import annotations

import json
import re
import shutil
import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from lab.commands import Failure, run

FIRMWARE = Path("/usr/share/OVMF")
DISK_BYTES = 8 << 30
EMULATED = ["-accel", "tcg,tb-size=512", "-cpu", "Westmere"]
PATIENCE = 3600


def has_kvm() -> bool:
    return Path("/dev/kvm").exists() and bool(re.search(r"\b(vmx|svm)\b", Path("/proc/cpuinfo").read_text()))


def usb_drive(name: str) -> str:
    return f"if=none,id={name},format=raw,file={name}"


def usb_device(name: str) -> str:
    return f"usb-storage,drive={name},serial={name}"


class Machine:
    def __init__(self, folder: Path, image: Path, host: int, uefi: bool) -> None:
        self.folder, self.uefi = folder, uefi
        self.address, self.mac = f"192.168.77.{host}", f"52:54:00:00:00:{host}"
        self.disk = folder / "disk"
        self.qemu: subprocess.Popen[bytes] | None = None
        self.csrf = ""
        self.usb_disks: list[str] = []
        folder.mkdir()
        run("cp", "--sparse=always", image, self.disk)
        run("truncate", "-s", str(DISK_BYTES), self.disk)
        shutil.copy(FIRMWARE / "OVMF_VARS_4M.ms.fd", folder / "variables")

    def power_on(self) -> None:
        tap = f"tap{self.mac[-2:]}"
        if not Path("/sys/class/net", tap).exists():
            run("sh", "-ec", 'ip tuntap add "$0" mode tap; ip link set "$0" master lan up', tap)
        command = ["qemu-system-x86_64", "-machine", "q35", "-m", "2048", "-nodefaults", "-vga", "std"]
        # The guest's clock counts instructions, so that no time limit depends on the host's load. The UEFI
        # firmware waits in loops, which a slower processor gets through sooner.
        emulated = [*EMULATED, "-icount", f"shift={2 if self.uefi else 0}"]
        command += ["-accel", "kvm", "-cpu", "host"] if has_kvm() else emulated
        command += ["-display", "none", "-serial", "file:serial", "-monitor", "unix:monitor,server,nowait"]
        command += ["-netdev", f"tap,id=lan,ifname={tap},script=no,downscript=no"]
        card = "virtio-net-pci" if self.uefi else "e1000"
        command += ["-device", f"{card},netdev=lan,mac={self.mac},romfile=", "-device", "virtio-rng-pci"]
        command += ["-drive", "file=disk,format=raw,if=virtio", "-device", "qemu-xhci"]
        for name in self.usb_disks:
            command += ["-drive", usb_drive(name), "-device", usb_device(name)]
        if self.uefi:
            # With Secure Boot and Microsoft's keys, as PCs are sold.
            command += ["-machine", "smm=on", "-global", "driver=cfi.pflash01,property=secure,value=on"]
            command += ["-drive", f"if=pflash,format=raw,readonly=on,file={FIRMWARE}/OVMF_CODE_4M.ms.fd"]
            command += ["-drive", "if=pflash,format=raw,file=variables"]
        (self.folder / "serial").unlink(missing_ok=True)
        self.qemu = subprocess.Popen(command, cwd=self.folder, stdin=subprocess.DEVNULL)

    def is_on(self) -> bool:
        return self.qemu is not None and self.qemu.poll() is None

    def cut_power(self) -> None:
        if self.qemu:
            self.qemu.kill()
            self.qemu.wait()

    def says(self, text: str) -> bool:
        """Tells whether its serial console has shown that since it was turned on."""
        serial = self.folder / "serial"
        return serial.exists() and text in serial.read_text(errors="replace")

    def tell(self, command: str) -> None:
        """Has QEMU's monitor do something."""
        with socket.socket(socket.AF_UNIX) as monitor:
            if monitor.connect_ex(str(self.folder / "monitor")):
                raise Failure("it is off")
            monitor.sendall(f"{command}\n".encode())
            said = b""
            while said.count(b"(qemu)") < 2 and (more := monitor.recv(4096)):
                said += more

    def plug_in(self, name: str) -> None:
        """Takes a file in its folder as a USB disk, which stays plugged in."""
        self.usb_disks.append(name)
        self.tell(f"drive_add 0 {usb_drive(name)}")
        self.tell(f"device_add {usb_device(name)}")

    def has_booted(self) -> bool:
        """Presses Enter meanwhile, because GRUB's one second takes minutes under emulation."""
        self.tell("sendkey ret")
        return self.says("login:")

    def scan(self) -> str:
        """Returns the text of the QR code on its screen."""
        self.tell("screendump screen.ppm")
        return run("zbarimg", "--quiet", "--raw", "--nodbus", self.folder / "screen.ppm").strip()

    def fetch(self, path: str, *options: str) -> str:
        jar = str(self.folder / "cookies")
        return run("curl", "--silent", "--show-error", "--fail-with-body", "--insecure", "--noproxy", "*",
                   "--max-time", "600", "--cookie", jar, "--cookie-jar", jar, *options,
                   f"https://{self.address}:7000{path}")

    def api(self, path: str, body: object = None) -> Any:
        sent = [] if body is None else ["--json", json.dumps(body), "--header", f"X-Cloudy-Csrf: {self.csrf}"]
        return json.loads(self.fetch(f"/v1/{path}", *sent) or "{}")

    def log_in(self, password: str) -> bool:
        (self.folder / "cookies").unlink(missing_ok=True)
        self.csrf = self.api("login", {"login": "admin", "password": password})["csrf"]
        return True

    def partition(self, number: int) -> tuple[int, int]:
        """Returns its offset and its size in bytes."""
        found = json.loads(run("sfdisk", "--json", self.disk))["partitiontable"]["partitions"][number - 1]
        return found["start"] * 512, found["size"] * 512

    @contextmanager
    def files(self) -> Iterator[Path]:
        """Mounts its system while it is off."""
        if self.is_on():
            raise Failure("its disk is in use")
        root = self.folder / "root"
        root.mkdir(exist_ok=True)
        run("mount", "-o", f"ro,loop,offset={self.partition(4)[0]}", self.disk, root)
        try:
            yield root
        finally:
            run("umount", root)


def journal(root: Path, pattern: str) -> list[str]:
    lines = run("journalctl", "--quiet", "--output=cat", f"--directory={root}/var/log/journal").splitlines()
    if not lines:
        raise Failure("the journal is empty")
    return [line for line in lines if re.search(pattern, line)]
