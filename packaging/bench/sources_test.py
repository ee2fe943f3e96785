#!/usr/bin/env python3
"""The benchmarks' Java, which no build compiles. Needs the build of the test pool."""
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
AGENT = HERE.parents[1] / "agent/target"


class SourcesTest(unittest.TestCase):
    def test_they_compile_against_the_agent(self) -> None:
        classpath = f"{AGENT}/cloudy/lib/*:{(AGENT / 'classpath').read_text()}"
        with tempfile.TemporaryDirectory() as folder:
            javac = ["javac", "-proc:none", "-d", folder, "-cp", classpath, *map(str, HERE.glob("*.java"))]
            done = subprocess.run(javac, capture_output=True, text=True, check=False)

        self.assertEqual(done.returncode, 0, done.stderr)


if __name__ == "__main__":
    unittest.main()
