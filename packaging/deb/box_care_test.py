#!/usr/bin/env python3
"""The root service's decisions. Nothing here runs an action: the install test does, in its own boxes."""
import errno
import hashlib
import importlib
import json
import shutil
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any
from unittest import mock

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parent / "root/usr/lib/cloudy"))
service, disks, address, managers = (importlib.import_module(f"cloudy_box.{name}")
                                     for name in ("service", "disks", "address", "network_managers"))
GOOD = {"tenant": "1", "mebibytes": "64", "container": "a" * 64, "networks": "0123456789ab,ba9876543210",
        "module": "web", "enabled": True, "disk": "sdx", "identity": "0123abcd", "address": "192.0.2.7",
        "neighbour": "cellar", "at": "192.0.2.8:7047", "key": "abcde-" * 6, "zone": "Europe/Madrid"}
WRONG: list[object] = [None, 1, "", [], {}, "-y", "web bind", "web\n", "/dev/sdx", "../web", "wéb", "a" * 99,
                       "rclone:22", "/mnt:22", "Europe/../../../../etc/shadow"]


class BoxCareTest(unittest.TestCase):
    def test_a_driver_gets_time_to_write_out_an_unmounted_disk(self) -> None:
        busy_for_ten_seconds = [OSError(errno.EBUSY, "busy")] * 50
        with (mock.patch.object(disks, "mounts") as mounts, mock.patch.object(disks, "time"),
              mock.patch.object(disks, "os") as system):
            mounts.is_mounted_elsewhere.return_value = False
            system.open.side_effect = [*busy_for_ten_seconds, 3]
            disks.release({"name": "sdx", "path": "/dev/sdx"}, "disk-busy")
            mounts.mount.assert_not_called()

            system.open.side_effect = busy_for_ten_seconds[0]
            self.assertRaises(service.Refused, disks.release, {"name": "sdx", "path": "/dev/sdx"}, "busy")
            mounts.mount.assert_called_once_with("sdx")

    def test_every_argument_of_every_action_is_typed(self) -> None:
        for action, (_, types) in service.ACTIONS.items():
            good = {"action": action, **{name: GOOD[name] for name in types}}
            self.assertEqual(service.parse(json.dumps(good)), (action, [GOOD[name] for name in types]))
            for name in (*good, "package"):
                for wrong in WRONG:
                    with self.assertRaises(service.Refused, msg=(action, name, wrong)):
                        service.parse(json.dumps({**good, name: wrong}))

    def test_only_a_box_without_configuration_is_restored(self) -> None:
        restore = service.restore
        with tempfile.TemporaryDirectory() as folder, mock.patch.object(restore, "CONFIG", Path(folder)):
            Path(folder, "cloudy.yaml").write_text("# node:\n\n")
            self.assertTrue(callable(restore.from_neighbour("cellar", "192.0.2.8:7047", "key")))
            Path(folder, "conf.d").mkdir()
            Path(folder, "conf.d/00-setup.yaml").write_text("node: {name: attic}")
            self.assertRaises(service.Refused, restore.from_neighbour, "cellar", "192.0.2.8:7047", "key")

    def test_only_a_half_removed_network_loses_its_subnets(self) -> None:
        def record(is_removed: bool, *keys: str) -> bytes:
            fields = {"inDelete": is_removed, **dict.fromkeys(keys, '[{"Gateway":""}]'), "name": "xarxa"}
            return json.dumps(fields, separators=(",", ":")).encode()

        # The first is what a reused page has left of a record.
        others = b'"inDelete":true,"ing' + record(False, "ipamV4Config")
        others += record(True) + record(False, "ipamV4Config", "ipamV4Info")
        with tempfile.TemporaryDirectory() as folder:
            database = Path(folder, "local-kv.db")
            database.write_bytes(others + record(True, "ipamV4Config", "ipamV6Config") + others)
            service.docker_daemon.hide_removed_subnets(database)
            self.assertEqual(database.read_bytes(),
                             others + record(True, "_pamV4Config", "_pamV6Config") + others)

    def test_an_upgrade_names_an_untrusted_key(self) -> None:
        for said, code in (("not available: NO_PUBKEY 70DBC9F41041107F", "repository-key"),
                           ("error message is: Missing key 67D0ED83, which is needed", "repository-key"),
                           ("were invalid: EXPKEYSIG 7F0011E51D7A6095", "repository-key"), ("404", "failed")):
            apt = mock.Mock(side_effect=service.Refused("failed", said))
            with mock.patch.multiple(service.packages, apt=apt, SOURCE=Path(__file__)):
                self.assertRaisesRegex(service.Refused, f"^{code}", service.packages.upgrade_cloudy)

    def test_nothing_is_installed_beside_an_unsupported_docker(self) -> None:
        packages, forbidden = service.packages, mock.Mock(side_effect=AssertionError("it goes on"))
        for program, says, code in (("snap", "Docker", "snap"), ("wrapper", "podman", "podman")):
            folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
            (folder / program).write_text(f"#!/bin/sh\necho {says} version 5\n")
            (folder / program).chmod(0o755)
            (folder / "docker").symlink_to(program)
            with (mock.patch.dict("os.environ", PATH=str(folder)),
                  mock.patch.multiple(packages, declared=forbidden)):
                self.assertRaisesRegex(service.Refused, f"^{code}$", packages.install, "base", "docker")

    @unittest.skipUnless(shutil.which("apt-get"), "needs apt")
    def test_repositories_that_get_no_updates_are_named(self) -> None:
        packages, run = service.packages, service.packages.run
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        sources, config = root / "etc/apt/sources.list.d", root / "apt.conf"
        sources.mkdir(parents=True)
        (root / "var/lib/apt/lists/partial").mkdir(parents=True)
        (root / "var/cache/apt").mkdir(parents=True)
        index = b"Package: example\nVersion: 1\nArchitecture: all\n"
        for origin in ("Debian", "Docker", "Raspberry Pi", "Syncthing", "Cloudy"):
            folder = root / origin.split()[0]
            folder.mkdir()
            (folder / "Packages").write_bytes(index)
            (folder / "Release").write_text(f"Origin: {origin}\nSuite: stable\nCodename: trixie\nSHA256:\n"
                                            f" {hashlib.sha256(index).hexdigest()} {len(index)} Packages\n")
            (sources / f"{folder.name}.list").write_text(f"deb [trusted=yes] file:{folder} ./\n")
        config.write_text(f'Dir "{root}"; Dir::State::status "/dev/null";' + """
            Unattended-Upgrade::Origins-Pattern { "o=${distro_id},n=${distro_codename}"; "o=Docker,a=edge"; };
            Unattended-Upgrade::Allowed-Origins { "Sync*:stable"; };""")
        system = mock.Mock(freedesktop_os_release=lambda: {"ID": "debian", "VERSION_CODENAME": "trixie"})
        with mock.patch.multiple(packages, SOURCE=sources / "Cloudy.list", platform=system,
                                 run=lambda *argv, **_: run("env", f"APT_CONFIG={config}", *argv)):
            packages.run("apt-get", "update")
            self.assertEqual(packages.not_updated(), ["Docker", "Raspberry Pi"])
            # Without a Release file: the installer's disc, and a server with a login.
            (sources / "more.list").write_text("deb [trusted=yes] cdrom:[Disc]/ ./\n"
                                               "deb [trusted=yes] http://ana:secret@apt.example:81/ ./\n")
            for name in ("Disc", "apt.example:81"):
                (root / f"var/lib/apt/lists/{name}_._Packages").write_bytes(index)
            self.assertEqual(packages.not_updated(), ["Docker", "Raspberry Pi", "apt.example"])

    def test_the_box_is_switched_off_after_the_answer(self) -> None:
        calls = mock.Mock()
        with mock.patch.multiple(service, run=calls.run, answer=calls.answer, time=mock.Mock(),
                                 load=lambda _: {}):
            service.perform(None, "poweroff", [])
        self.assertEqual(calls.mock_calls,
                         [mock.call.answer(None, {}), mock.call.run("systemctl", "poweroff")])

    def test_only_a_zone_that_the_box_has_becomes_its_own(self) -> None:
        clock = service.clock
        with tempfile.TemporaryDirectory() as folder:
            etc, zones = Path(folder), Path(folder, "zones")
            (zones / "Europe").mkdir(parents=True)
            (zones / "Europe/Madrid").write_bytes(b"TZif2")
            (zones / "SECURITY").write_text("no zone")
            (etc / "localtime").write_bytes(b"TZif of UTC")
            with mock.patch.multiple(clock, ETC=etc, ZONES=zones):
                for wrong in ("Europe", "Europe/Atlantis", "SECURITY"):
                    self.assertRaisesRegex(service.Refused, "no-zone", clock.set_zone, wrong)
                self.assertEqual((etc / "localtime").read_bytes(), b"TZif of UTC")
                clock.set_zone("Europe/Madrid")
                self.assertEqual((etc / "localtime").readlink(), zones / "Europe/Madrid")
                self.assertFalse((etc / "timezone").exists())
                (etc / "timezone").write_text("Etc/UTC\n")
                clock.set_zone("Europe/Madrid")
                self.assertEqual((etc / "timezone").read_text(), "Europe/Madrid\n")

    def test_a_box_that_cannot_enforce_a_limit_hosts_nobody(self) -> None:
        tenants = service.tenants
        limits = ("MemoryLimit", "CpuCfsQuota", "PidsLimit", "SwapLimit")
        able: dict[str, Any] = {"Driver": "overlay2", **dict.fromkeys(limits, True)}
        faults: dict[str, dict[str, Any]] = {
            "^image-store$": {"Driver": "overlayfs"}, "storage-driver btrfs": {"Driver": "btrfs"},
            "userns": {"SecurityOptions": ["name=userns"]},
            **{name: {name: False} for name in limits}}
        for cause, fault in faults.items():
            with mock.patch.multiple(tenants, docker=lambda _: able | fault, read=lambda _: "head\n/swap\n",
                                     tenant_firewall=mock.Mock()):
                self.assertRaisesRegex(service.Refused, cause, tenants.check)

    def test_what_is_no_request_is_refused(self) -> None:
        for line in (b"", b"\xff", b"[]", b"7", b"[" * 1024, b'{"action": "erase"}'):
            self.assertRaises(service.Refused, service.parse, line)

    def test_the_agent_is_the_process_that_both_root_and_systemd_name(self) -> None:
        for noted, main, expected in (("7\n", "7", True), ("5\n", "7", False), ("7\n", "0", False)):
            with mock.patch.multiple(service, read=lambda _: noted, unit_property=lambda *_: main):
                self.assertEqual(service.is_agent(7), expected)

    def test_an_agent_that_asks_while_it_starts_is_judged_once_root_has_noted_it(self) -> None:
        answers = ["7", "activating", "activating", "active"]
        with mock.patch.multiple(service, time=mock.Mock(), unit_property=lambda *_: answers.pop(0),
                                 read=lambda _: "5" if answers else "7"):
            self.assertTrue(service.is_agent(7))

    def test_a_disk_is_in_use_by_any_of_its_partitions(self) -> None:
        part: dict[str, Any] = {"name": "sdx1", "path": "/dev/sdx1", "type": "part", "fstype": "ext4",
                                "mountpoint": None}
        disk: dict[str, Any] = {**part, "path": "/dev/sdx", "type": "disk", "fstype": None}
        self.assertEqual(disks.used_by({**disk, "children": [part]}, set()), "")
        self.assertEqual(disks.used_by({**disk, "children": [part]}, {"/dev/sdx1"}), "/etc/fstab")
        for key, use in (("mountpoint", "[SWAP]"), ("fstype", "linux_raid_member"), ("fstype", "zfs_member"),
                         ("fstype", "crypto_LUKS"), ("type", "lvm")):
            self.assertEqual(disks.used_by({**disk, "children": [part, {**part, key: use}]}, set()), use)

    def test_an_address_must_be_a_host_of_the_same_network(self) -> None:
        now = {"address": "192.0.2.7", "prefix": 25}
        address.check_in_network("192.0.2.126", now)
        for wrong in ("192.0.2.0", "192.0.2.127", "192.0.2.200", "192.0.2.010", "192.0.2", "127.0.0.1"):
            self.assertRaises(service.Refused, address.check_in_network, wrong, now)

    def test_ifupdown_keeps_other_stanzas_options_and_later_edits(self) -> None:
        before = "iface wlan01 inet dhcp\n iface\twlan0 inet dhcp \n  wpa-ssid Cal Joan\n"
        plan = {"link": "wlan0", "address": "192.0.2.7", "prefix": 24, "gateway": "192.0.2.1", "dns": []}
        fixed = managers.Ifupdown.fixed(before, plan)
        self.assertRegex(fixed, r"(?s)^iface wlan01 inet dhcp\n.*\niface wlan0 inet static\n.*\n  wpa-ssid")
        self.assertEqual(managers.Ifupdown.restored(fixed + "auto eth1\n"), before + "auto eth1\n")


if __name__ == "__main__":
    unittest.main()
