"""The fixture of the install scenarios."""
from collections.abc import Iterator
from pathlib import Path

import pytest

from ..conftest import logged_lab
from .lan import Lan


@pytest.fixture
def lan(package: Path, request: pytest.FixtureRequest) -> Iterator[Lan]:
    print(f"Testing {package} on {request.config.option.suite}.")
    for lab in logged_lab(request.node.name):
        yield Lan(lab, package, request.config.option.suite)
