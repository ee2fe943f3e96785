"""Reads the reports that JUnit and pytest leave in a task's folder."""
from __future__ import annotations

import xml.etree.ElementTree as ElementTree
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Case:
    """A test; owner is its outermost class, skip and failure are the reasons if it did not pass."""

    owner: str
    name: str
    skip: str | None
    failure: str | None


def parse(case: ElementTree.Element) -> Case:
    skip = case.findtext("skipped")
    has_failed = case.find("failure") is not None or case.find("error") is not None
    return Case(
        case.attrib["classname"].partition("$")[0], case.get("name", ""),
        None if skip is None else (skip or "disabled").strip().partition("\n")[0],
        " ".join(word for part in case for word in part.get("message", "").split()) if has_failed else None,
    )


def cases_in(folder: Path) -> list[Case]:
    files = folder.glob("TEST-*.xml")
    # An interrupted pytest leaves a case without a name.
    named = ".//testcase[@classname]"
    return [parse(case) for file in files for case in ElementTree.parse(file).iterfind(named)]
