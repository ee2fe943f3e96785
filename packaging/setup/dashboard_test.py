#!/usr/bin/env python3
"""Which libraries the dashboard's build packs. It needs a built checkout."""
import json
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DASHBOARD = Path("agent/dashboard")


class DashboardTest(unittest.TestCase):
    def test_libraries_in_a_folder_above_the_checkout_change_nothing(self) -> None:
        home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        checkout, libraries = home / "cloudy", ROOT / DASHBOARD / "node_modules"
        for folder in (ROOT / DASHBOARD, ROOT / "docs", *ROOT.glob("services/*/dashboard")):
            shutil.copytree(folder, checkout / folder.relative_to(ROOT),
                            ignore=shutil.ignore_patterns("node_modules", "target"))
        (checkout / DASHBOARD / "node_modules").symlink_to(libraries)

        def assets() -> set[str]:
            subprocess.run(["node", checkout / DASHBOARD / "build.mjs", home / "built"], check=True)
            return {it.name for it in (home / "built/assets").iterdir()}

        alone = assets()
        for name in json.loads((ROOT / DASHBOARD / "package.json").read_text())["dependencies"]:
            shutil.copytree(libraries / name, home / "node_modules" / name)
        # A file's name has the hash of its content.
        self.assertEqual(assets(), alone)


if __name__ == "__main__":
    unittest.main()
