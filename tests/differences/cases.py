"""Reads the command lines of the corpus, and makes some for a folder of other people's models."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CORPUS = ROOT / "tests" / "corpus"
INDEX = "commands.txt"
MODEL_LIMITS = "--threads 1 --max-states 200000"
# Braces within quotes stay as they are, as in a shell.
QUOTES_OR_BRACES = re.compile(r"""'[^']*'|"[^"]*"|(?<!\$)\{([^{} ]*[,*][^{} ]*)\}""")


@dataclass(frozen=True)
class Case:
    """A line for the shell, which runs in a copy of its folder."""

    folder: Path
    line: str

    def __str__(self) -> str:
        is_own = self.folder.is_relative_to(CORPUS)
        return f"{self.folder.relative_to(CORPUS) if is_own else self.folder}: {self.line}"

    def list_inputs(self) -> list[Path]:
        """The files of its folder, and those beside each file of the checkout that it names."""
        named = [(ROOT / path).parent for path in re.findall(r"\$ROOT/([^\s:]+)", self.line)]
        files = {file for folder in [self.folder, *named] for file in folder.rglob("*")}
        return sorted(
            file
            for file in files
            if file.is_file() and file.name != INDEX and "__pycache__" not in file.parts
        )

    def hash_inputs(self) -> str:
        digest = hashlib.sha256(self.line.encode())
        for file in self.list_inputs():
            digest.update(file.name.encode() + file.read_bytes())
        return digest.hexdigest()

    def needs(self, variable: str) -> bool:
        """Does one of its programs read this variable of the environment?"""
        programs = (file for file in self.list_inputs() if file.suffix == ".py")
        return any(variable.encode() in file.read_bytes() for file in programs)


def list_parts() -> list[str]:
    return sorted({index.relative_to(CORPUS).parts[0] for index in CORPUS.rglob(INDEX)})


def find_cases(part: str) -> list[Case]:
    """The cases of a part of the corpus, of a subject such as `logs/shipped`, or of any folder."""
    folder = CORPUS / part if (CORPUS / part).is_dir() else Path(part).resolve()
    indexes = sorted(folder.rglob(INDEX))
    if not indexes:
        return list(_list_models(folder))
    return [case for index in indexes for case in _read_index(index)]


def _read_index(index: Path) -> Iterator[Case]:
    text = index.read_text(encoding="utf-8").replace("\\\n", "")
    for line in map(str.strip, text.splitlines()):
        if line and not line.startswith("#"):
            yield from (Case(index.parent, x) for x in expand_braces(line, index.parent))


def expand_braces(line: str, folder: Path) -> list[str]:
    """A line for each word of `{a,b}`, and for each file of `{*.spec}`."""
    braces = next((match for match in QUOTES_OR_BRACES.finditer(line) if match[1]), None)
    if braces is None:
        return [line]
    words = [word for item in braces[1].split(",") for word in _expand_stars(item, folder)]
    lines = (line[: braces.start()] + word + line[braces.end() :] for word in words)
    return [expanded for x in lines for expanded in expand_braces(x, folder)]


def _expand_stars(pattern: str, folder: Path) -> list[str]:
    if "*" not in pattern:
        return [pattern]
    prefix = "$ROOT/" if pattern.startswith("$ROOT/") else ""
    base = ROOT if prefix else folder
    files = sorted(base.glob(pattern.removeprefix(prefix)))
    if not files:
        raise FileNotFoundError(f"{folder / INDEX}: no file matches {pattern}")
    return [prefix + file.relative_to(base).as_posix() for file in files]


def _list_models(folder: Path) -> Iterator[Case]:
    for config in sorted(folder.rglob("*.cfg")):
        if config.with_suffix(".tla").exists():
            yield Case(config.parent, f"spectrace check '{config.stem}.tla' {MODEL_LIMITS}")
    for spec in sorted(folder.rglob("*.spec")):
        names = re.findall(r"^instance (\w+)", spec.read_text(errors="replace"), flags=re.M)
        for choice in [f" -i {name}" for name in names] or [""]:
            yield Case(spec.parent, f"spectrace check '{spec.name}'{choice} {MODEL_LIMITS}")
