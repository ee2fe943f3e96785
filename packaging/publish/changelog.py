"""What the changelog must say before a commit is released."""
from __future__ import annotations

import re

UNRELEASED = "not released yet"


def refusal(changelog: str, version: str, released: list[str]) -> str | None:
    """A version is its commit's time, so a new one cannot head its own section yet."""
    title = re.escape(version) if version in released else UNRELEASED
    section = re.search(rf"(?ms)^## Changelog: [^\n]*{title}[^\n]*\n(.*?)(?=^## |\Z)", changelog)
    if not section or not section[1].strip():
        return f'docs/upgrading.md has no section "Changelog: {UNRELEASED}", and none for {version}.'
    if version not in released and not section[1].lstrip().startswith("### Action needed"):
        return 'The changelog\'s first section must begin with "Action needed", even if that says "None".'
    return None
