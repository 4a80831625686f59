"""Collects all errors in the TOML file of `spectrace sweep`, each with its line and key.

plan.py validates the parsed data, and notes each problem under the path of its value, such as
`("run", 1, "sizes", "RM")`. The user gets all of them at once, as in `FILE:12: run 2, sizes.RM: …`.

Parsed TOML has no positions. So the text is scanned again with regular expressions for table
headers and keys. That is approximate, and only serves to find line numbers.
"""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import dataclass, field

from spectrace.core.interface.errors import UsageError

# Locates a value: its keys, and the index within an array of tables.
KeyPath = tuple[str | int, ...]

PART = r"""(?:[\w-]+|"[^"]*"|'[^']*')"""
KEY = re.compile(rf"\s*({PART}(?:\s*\.\s*{PART})*)\s*=")
TABLE = re.compile(rf"\s*(\[\[?)\s*({PART}(?:\s*\.\s*{PART})*)\s*\]\]?\s*(?:#.*)?$")
MAX_SHOWN = 20


@dataclass
class ErrorCollector:
    """Collects errors. file: "" for a sweep given as a dict."""

    file: str
    text: str
    errors: list[tuple[int, str, str | None]] = field(default_factory=list)  # line, text, hint

    def __post_init__(self) -> None:
        self.lines = {(): 0} | _index_lines(self.text)

    def note(self, path: KeyPath, text: str, hint: str | None = None) -> None:
        """Notes an error in the value at a path."""
        line = self._find_line(path)
        where = ""
        if line:
            where = f"{self.file}:{line}: "
        elif self.file:
            where = f"{self.file}: "
        error = line, f"{where}{_format_path(path)}{text}", hint
        if error not in self.errors:
            self.errors.append(error)

    def check(self) -> None:
        """Raises UsageError if any error was noted."""
        if not self.errors:
            return
        errors = sorted(self.errors, key=lambda error: error[0])
        if len(errors) == 1:
            _, text, hint = errors[0]
            raise UsageError(text, hint)
        lines = [text + (f" ({hint})" if hint else "") for _, text, hint in errors]
        more = [f"and {len(lines) - MAX_SHOWN} more"] if len(lines) > MAX_SHOWN else []
        raise UsageError("\n  ".join([f"{len(lines)} errors", *lines[:MAX_SHOWN], *more]))

    def _find_line(self, path: KeyPath) -> int:
        """The line of a value, or of the nearest enclosing table whose line is known.

        0 if unknown.
        """
        prefix = next(path[:n] for n in range(len(path), -1, -1) if path[:n] in self.lines)
        line = self.lines[prefix]
        rest = path[len(prefix) :]
        if not line or not rest or not isinstance(rest[0], str):
            return line
        inside = rf"(?<![\w-]){re.escape(rest[0])}(?![\w-])"  # a key of an inline table
        following = enumerate(self.text.split("\n")[line - 1 :], line)
        return next((n for n, text in following if re.search(inside, text)), line)


def _index_lines(text: str) -> dict[KeyPath, int]:
    """The line number of each table and key, by its path."""
    line_numbers: dict[KeyPath, int] = {}
    table: KeyPath = ()
    seen: Counter[str] = Counter()  # how many `[[name]]` headers each name has had
    for number, line in enumerate(text.split("\n"), 1):
        if head := TABLE.match(line):
            first, *rest = _split_key(head[2])
            if head[1] == "[[" and not rest:
                seen[first] += 1
            table = (first, seen[first] - 1, *rest) if seen[first] else (first, *rest)
            line_numbers.setdefault(table, number)
        elif key := KEY.match(line):
            parts = _split_key(key[1])
            for n in range(1, len(parts) + 1):
                line_numbers.setdefault((*table, *parts[:n]), number)
    return line_numbers


def _split_key(dotted: str) -> list[str]:
    return [part.strip("\"'") for part in re.findall(PART, dotted)]


def _format_path(path: KeyPath) -> str:
    """A path as the prefix of a message, such as `run 2, sizes.RM: `."""
    words = [str(p) for p in path if isinstance(p, str)]
    number = next((p for p in path if isinstance(p, int)), None)
    if number is not None:
        words = [f"{words[0]} {number + 1}", ".".join(words[1:])]
        return ", ".join(filter(None, words)) + ": "
    return ".".join(words) + ": " if words else ""
