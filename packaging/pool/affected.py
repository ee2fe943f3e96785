"""The Java sources in which a linter may find something new since a commit; the tree must be compiled."""
from __future__ import annotations

import re
from pathlib import Path

from changes import git

CLASS = re.compile(rb"community/cloudy/[\w/]+")
SUPERTYPES = re.compile(r"\b(?:extends|implements)\b[^{;]*")


def class_name(source: Path) -> str:
    return source.with_suffix("").as_posix().rpartition("/java/")[2]


def used_by(source: Path) -> set[str] | None:
    """Returns the project's classes that the compiled source names; nothing if it was not compiled."""
    compiled = str(source).replace("/src/main/java/", "/target/classes/")
    outer = Path(compiled.replace("/src/test/java/", "/target/test-classes/")).with_suffix(".class")
    if not outer.exists():
        return None
    files = [outer, *outer.parent.glob(f"{outer.stem}$*.class")]
    return {name.decode() for file in files for name in CLASS.findall(file.read_bytes())}


def inherits(source: Path, names: set[str]) -> bool:
    words = re.findall(r"\w+", " ".join(SUPERTYPES.findall(source.read_text())))
    return any(name.rpartition("/")[2] in words for name in names)


def built_by(pom: Path, source: Path) -> bool:
    """Tells whether a POM may decide a source's libraries: its own, a parent's, or a used module's."""
    module = Path(str(source).rpartition("/src/")[0])
    classpath = module / "target/classpath"
    if module == pom.parent or not (pom.parent / "src").exists() or not classpath.exists():
        return True
    return f"{pom.parent}/" in classpath.read_text()


def affected(root: Path, commit: str, sources: set[Path]) -> set[Path]:
    """Returns those that differ, or use a class or POM that does; all if the commit is unknown."""
    listed = git(root, "diff", "-z", "--name-only", "--no-renames", commit)
    listed += git(root, "ls-files", "-z", "--others", "--exclude-standard")
    changed = {root / name for name in listed.split("\0") if name}
    if not git(root, "cat-file", "-t", commit):
        return sources
    poms = [file for file in changed if file.name == "pom.xml"]
    rebuilt = {source for source in sources if any(built_by(pom, source) for pom in poms)}
    uses = {source: used_by(source) for source in sources}
    names = {class_name(file) for file in changed if file.suffix == ".java"}
    # Who calls an inherited method names only the subclass.
    while heirs := {class_name(it) for it in sources if inherits(it, names & (uses[it] or set()))} - names:
        names |= heirs
    return rebuilt | {source for source, used in uses.items() if used is None or used & names}
