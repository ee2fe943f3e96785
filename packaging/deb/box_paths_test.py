#!/usr/bin/env python3
"""What root may open for the agent, and what that changes. scenarios/test_sandbox.py has systemd's part."""
import importlib
import os
import sys
import tempfile
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parent / "root/usr/lib/cloudy"))
acl, paths, service = (importlib.import_module(f"cloudy_box.{name}") for name in ("acl", "paths", "service"))
AGENT, OTHER = 54321, 54322


def rights(path: Path, user: int = AGENT) -> int | None:
    with acl.handle(str(path)) as file:
        found: int | None = acl._read(file).get((acl.NAMED_USER, user))
        return found


class PathsTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name).resolve()

    def make(self, name: str, mode: int) -> Path:
        path = self.folder / name
        path.mkdir() if name.endswith("/") else path.touch()
        path.chmod(mode)
        return path

    def test_no_request_of_the_agent_opens_a_path(self) -> None:
        self.assertEqual([it for it, _ in service.ACTIONS.values() if it.__module__.endswith("sandbox")], [])

    def test_the_system_and_what_no_unit_file_can_hold_are_refused(self) -> None:
        for name in ("/", "/etc", "/etc/cron.d", "/usr/local", "/var", "/var/lib", "/var/lib/cloudy-box",
                     "/home", "/home/ana", "/root", "/run/user/0", "/dev/sda", "/dev/mem", "/dev", "//etc",
                     "srv", "/srv/../etc", "/srv/a\nExecStartPre=+/x", '/srv/a" "/etc', "/srv/a\\",
                     "/srv/\udcff", "/dev/video0 rw"):
            self.assertRaises(service.Refused, paths.check, Path(name), True)
        for name in ("/srv", "/mnt/disk/backups", "/home/ana/blog", "/var/www", "/run/media/ana/x",
                     "/dev/video0", "/dev/v4l/by-id/usb-cam-video-index0", "/srv/l'àvia 100%"):
            paths.check(Path(name), True)
        paths.check(Path("/home/ana"), False)

    def test_the_drop_in_has_exactly_the_paths(self) -> None:
        opened = {"/srv/a 100%h": "write", "/srv/a 100%h/in": "write", "/srv/seen": "read",
                  "/home/t/blog": "write", "/home/t": "read", "/home/t/films": "read", "/dev/video7": "write"}
        self.assertEqual(paths.drop_in(opened).removeprefix(paths.HEAD).splitlines(), [
            'BindPaths="-/dev/video7"', "DeviceAllow=/dev/video7 rw", "SupplementaryGroups=video",
            *paths.EMPTY_HOMES, 'BindReadOnlyPaths="-/home/t"', 'BindPaths="-/home/t/blog"',
            'ReadWritePaths="-/srv/a 100%%h"'])

    def test_the_owners_own_setting_for_homes_stays(self) -> None:
        self.assertEqual(paths.drop_in({"/home/t/blog": "write"}, hides_homes=False),
                         paths.HEAD + 'BindPaths="-/home/t/blog"\n')

    def test_a_link_that_others_could_plant_opens_nothing(self) -> None:
        link = self.make("shared/", 0o777) / "backups"
        link.symlink_to(self.make("secret/", 0o700))
        for path in (link, link / "below"):
            self.assertRaises(service.Refused, paths.resolved, path)
            self.assertRaises(OSError, acl.grant, path, AGENT, True, False)
            self.assertEqual(paths.drop_in({str(path): "write"}), paths.HEAD)

    def test_access_is_given_without_touching_private_data_and_taken_back(self) -> None:
        modes = {"blog/": 0o750, "blog/compose.yaml": 0o644, "blog/.env": 0o600, "blog/acme.json": 0o600,
                 "blog/db/": 0o700, "blog/db/rows": 0o640, "blog/conf/": 0o755, "blog/conf/a": 0o640,
                 "outside": 0o640}
        made = {name: self.make(name, mode) for name, mode in modes.items()}
        blog = made["blog/"]
        (blog / "link").symlink_to(made["outside"])
        os.link(made["outside"], blog / "hard")

        left_out = acl.grant(blog, AGENT, True, False)
        if rights(blog) is None:
            self.skipTest("the temporary folder has no ACLs")

        self.assertEqual({name: rights(path) for name, path in made.items() if rights(path)},
                         {"blog/": 7, "blog/.env": 4, "blog/conf/": 7, "blog/conf/a": 4})
        self.assertEqual(sorted(it.name for it in left_out), ["acme.json", "db", "hard"])
        acl.withdraw(blog, AGENT)
        self.assertEqual({name: path.stat().st_mode & 0o777 for name, path in made.items()}, modes)
        self.assertEqual([it for it in made.values() if acl.ATTRIBUTE in os.listxattr(it)], [])

    def test_nobody_else_gains_or_loses(self) -> None:
        shared = self.make("shared/", 0o750)
        acl.grant(shared, OTHER, True, False)
        if rights(shared, OTHER) is None:
            self.skipTest("the temporary folder has no ACLs")
        shared.chmod(0o750)  # Sets the mask, so the other user may only read.
        acl.grant(shared, AGENT, True, False)
        self.assertEqual((rights(shared), rights(shared, OTHER)), (7, 5))
        acl.withdraw(shared, AGENT)
        self.assertEqual((rights(shared), rights(shared, OTHER)), (None, 5))


if __name__ == "__main__":
    unittest.main()
