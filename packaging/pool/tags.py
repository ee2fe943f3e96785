"""Reads from a test's source what its JUnit tags ask of the pool. A tag without a hyphen names a module."""
from __future__ import annotations

import re
from enum import Enum

TAG = re.compile(r'@Tag\("([a-z0-9]+-[a-z0-9-]+)"\)')
# The formatter indents a method's annotations, and not those of its class.
OF_CLASS = re.compile(r"^@Tag.*", re.M)
METHOD = re.compile(r"((?:^  @.*\n)+)  void (\w+)\(\)", re.M)


class Tag(Enum):
    # Each change must pass it: one test with the real parts of each area.
    EVERY_DAY = "every-day"
    # A method that needs nothing of the others in its class, and runs beside them.
    OWN_JVM = "own-jvm"
    # Its agents work for minutes: they compile as soon as Java would, not late to spare memory.
    LONG_LIVED = "long-lived"
    # A change of the dashboard selects it, and not one of its module's Java.
    OF_DASHBOARD = "of-dashboard"
    # It needs what packaging/test-app-roots builds.
    APP_ROOTS = "app-roots"
    # packaging/test-apps runs it with more apps.
    REAL_APPS = "real-apps"


def modules_of(source: str) -> tuple[str, ...]:
    """Returns the modules that a whole-agent test names."""
    return tuple(re.findall(r'@Tag\("([a-z]+)"\)', source))


def among(text: str) -> frozenset[Tag]:
    return frozenset(map(Tag, TAG.findall(text)))


def of_class(source: str) -> frozenset[Tag]:
    return among("".join(OF_CLASS.findall(source)))


def of_separate_methods(source: str) -> dict[str, frozenset[Tag]]:
    """As in JUnit, a method also has the tags of its class."""
    own = {name: among(annotations) for annotations, name in METHOD.findall(source)}
    return {name: tags | of_class(source) for name, tags in own.items() if Tag.OWN_JVM in tags}
