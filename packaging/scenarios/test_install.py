"""The parts of packaging/install-test, which are shell scripts in install/."""
import os
import subprocess
from pathlib import Path

import pytest
from lab.box import PROJECT

from .conftest import CANNOT

PARTS = ["steps", "disk", "tutorial tunnel", "box", "first-day", "hosting", "needs"]


@pytest.mark.parametrize("parts", PARTS)
def test_install(package: Path, parts: str, pytestconfig: pytest.Config) -> None:
    command = [PROJECT / "packaging/install-test", pytestconfig.option.suite, package]
    with subprocess.Popen(command, env=os.environ | {"PARTS": parts}) as script:
        try:
            script.wait()
        finally:
            script.terminate()  # Not killed, so that it removes its boxes.
            script.wait()
    if script.returncode == CANNOT:
        pytest.exit("The install test cannot run here; -s shows why.", CANNOT)
    assert script.returncode == 0
