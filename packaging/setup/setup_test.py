#!/usr/bin/env python3
"""What ./run, ./test and ./install make of a machine's programs. Their PATH has no apt."""
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TOOLS = ". packaging/setup/build-tools"


class SetupTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.bin = self.folder / "bin"
        self.bin.mkdir()
        for name in ("sed", "sort", "dirname", "readlink"):
            (self.bin / name).symlink_to(shutil.which(name) or name)
        for name in ("mvn", "node", "npm", "python3", "git"):
            self.program(f"bin/{name}")

    def program(self, name: str, text: str = "") -> Path:
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(f"#!/bin/sh\n{text}\n")
        file.chmod(0o755)
        return file

    def jdk(self, version: str) -> Path:
        home = self.folder / f"jdk {version}"
        for name in ("java", "javac", "keytool"):
            self.program(f"{home}/bin/{name}",
                         f"echo '  java.home = {home}\n  java.specification.version = {version}' >&2")
        return home

    def sh(self, script: str) -> tuple[int, str]:
        done = subprocess.run(["/bin/sh", "-euc", script], cwd=ROOT, env={"PATH": str(self.bin)}, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        return done.returncode, done.stdout.strip()

    def test_java_home_is_taken_unless_it_is_too_old(self) -> None:
        (self.bin / "javac").symlink_to(self.jdk("21") / "bin/javac")
        for named, taken in (("25", "25"), ("17", "17"), ("11", "21"), ("1.8", "21")):
            script = f"JAVA_HOME='{self.jdk(named)}'; {TOOLS}; command -v java; echo ${{JAVA_HOME:-}}"
            self.assertEqual(self.sh(script), (0, f"{self.jdk(taken)}/bin/java"))

    def test_only_a_tool_that_the_build_needs_ends_it(self) -> None:
        script = f"JAVA_HOME='{self.jdk('17')}'; {TOOLS}"
        (self.bin / "git").unlink()
        self.assertEqual(self.sh(script)[0], 0)
        (self.bin / "mvn").unlink()
        code, said = self.sh(script)
        self.assertEqual((code, said.rpartition(": ")[2]), (1, "mvn."))

    def test_without_apt_the_missing_programs_are_named(self) -> None:
        self.assertEqual(self.sh("packaging/setup/install-needs maven git libc6-dev"), (0, ""))
        code, said = self.sh("packaging/setup/install-needs maven zbar-tools restic")
        self.assertEqual((code, said.rpartition(": ")[2]), (1, "restic zbarimg"))

    def test_an_unsupported_docker_is_named_in_one_line(self) -> None:
        for name, text, sentence in (("snap", "echo Docker version 28", "Docker from a snap"),
                                     ("podman", "echo docker version 5", "Podman"),
                                     ("wrapper", "echo podman version 5", "Podman")):
            (self.bin / "docker").unlink(missing_ok=True)
            (self.bin / "docker").symlink_to(self.program(name, text))
            for script in ("packaging/setup/check-docker", "./install"):
                code, said = self.sh(script)
                self.assertEqual(code, 1)
                self.assertRegex(said, rf"\A.*{sentence} is not supported.*\Z")

    def test_podman_may_be_installed_beside_docker(self) -> None:
        self.program("bin/podman")
        self.program("bin/docker", "echo Docker version 26")
        self.assertEqual(self.sh("packaging/setup/check-docker"), (0, ""))


if __name__ == "__main__":
    unittest.main()
