"""A run that would not check what its command says is refused. These start no lab."""
import os
import subprocess
from pathlib import Path

import pytest


def run(arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["pytest-3", *arguments.split()], cwd=Path(__file__).parent, text=True,
                          env=os.environ | {"PYTEST_ADDOPTS": ""}, capture_output=True)


@pytest.mark.parametrize("arguments, reason", [
    ("networks --package=pytest.ini", "No chosen scenario uses --package"),
    ("test_life.py --suite=trixie", "No chosen scenario uses --suite"),
    ("test_life.py --home=nat --all-pairs", "either --home or --all-pairs"),
    ("test_life.py --all-pairs --part=4/3", "no part 4 of 3"),
    ("test_life.py --home=flat+tenant,adopted", "does not offer tenant with adopted"),
    ("test_life.py --home=flat+privat", "'private'"),
    ("test_life.py --home=new --steps upgrade", "needs an upgraded home"),
    ("test_life.py --home=new --released-package=pytest.ini", "needs an upgraded home"),
    ("test_life.py --seed=5", "No chosen scenario uses --seed"),
    ("test_homes.py --package=pytest.ini", "No chosen scenario uses --package"),
    ("village --days=0", "at least 1"),
    ("village --older missing", "missing does not exist"),
])
def test_is_refused(arguments: str, reason: str) -> None:
    done = run(f"--collect-only {arguments}")
    assert done.returncode != 0 and reason in done.stdout + done.stderr


def test_the_parts_have_every_home_once() -> None:
    def homes(option: str) -> list[str]:
        listed = run(f"--collect-only -q test_life.py --all-pairs {option}").stdout
        return [it for it in listed.splitlines() if "::test_life[" in it]

    first, second = homes("--part=1/2"), homes("--part=2/2")
    assert first and second and sorted(first + second) == sorted(homes(""))


def test_a_run_of_skips_alone_fails_and_says_why() -> None:
    done = run("networks -k beside_the_last_release")
    assert done.returncode != 0 and "needs --older" in done.stdout
