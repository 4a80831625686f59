"""Draws small changes of a log: a field with another value, a missing line, a line that occurs
twice, two neighbours swapped.

The new value of a field is plausible: a value of the same field on another line, a number changed
by one, the negated bool, or a list without one item. The sample is drawn with a seed: first a
line, then a field, then a place in it and a value, so that long lists do not dominate.
"""

from __future__ import annotations

import random
from collections.abc import Callable, Iterator
from typing import Any

from spectrace.base.fast_dataclass import dataclass
from spectrace.conformance.logs.lines import LogLine

KINDS = ("field", "drop", "duplicate", "swap")
MAX_VALUES = 64  # values remembered for each field
DRAWS_PER_MUTANT = 20

Path = tuple[str | int, ...]


@dataclass(frozen=True)
class Mutant:
    """One change.

    `file`, `at`: the file and the index of the line; for a field also its path and both values.
    """

    kind: str
    file: int
    at: int
    path: Path = ()
    old: Any = None
    new: Any = None

    @property
    def field(self) -> str:
        return format_path(self.path)

    @property
    def span(self) -> int:
        """The number of lines that it replaces."""
        return 2 if self.kind == "swap" else 1

    def applied(self, lines: list[LogLine]) -> list[LogLine]:
        """The lines that replace the `span` lines from `at` on."""
        one = lines[self.at]
        match self.kind:
            case "drop":
                return []
            case "duplicate":
                return [one, one]
            case "swap":
                return [lines[self.at + 1], one]
        return [replace_value(one, self.path, self.new)]


def replace_value(line: LogLine, path: Path, value: Any) -> LogLine:
    """The line with another value at a path."""
    return LogLine(line.file, line.number, _put(line.data, path, value))


def _put(data: Any, path: Path, value: Any) -> Any:
    if not path:
        return value
    copy = data.copy()
    copy[path[0]] = _put(data[path[0]], path[1:], value)
    return copy


def format_path(path: Path) -> str:
    """A path as text.

    The items of a list share one name, but those of a nested list (a row) have a name each.
    """
    text = ""
    for before, key in zip((None, *path), path, strict=False):
        if isinstance(key, int):
            text += f"[{key}]" if isinstance(before, int) else "[]"
        else:
            text += f".{key}" if text else key
    return text


def mutable_fields(value: Any, path: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Everything in a line that can be changed, with its path and value."""
    if isinstance(value, dict):
        for k, v in value.items():
            yield from mutable_fields(v, (*path, k))
        return
    if isinstance(value, list):
        for i, v in enumerate(value):
            yield from mutable_fields(v, (*path, i))
    yield path, value


class Sampler:
    """Draws mutants of the lines in some files.

    `skip(line)`: lines that say nothing about the behaviour.
    """

    def __init__(
        self, files: list[list[LogLine]], seed: int, skip: Callable[[LogLine], bool]
    ) -> None:
        self.files = files
        self.random = random.Random(seed)
        self.skip = skip
        self.lines = [
            (f, i)
            for f, lines in enumerate(files)
            for i, line in enumerate(lines)
            if not skip(line)
        ]
        self._seen: dict[str, dict[str, Any]] = {}
        self._lengths: dict[str, set[int]] = {}  # lengths of lists

    def draw(self, kind: str, limit: int) -> list[Mutant]:
        """At most `limit` different mutants, in the order of the lines."""
        if kind == "field":
            mutants = self._fields(limit)
        else:
            able = [x for x in self.lines if kind != "swap" or self._has_next(*x)]
            mutants = [
                Mutant(kind, f, i) for f, i in self.random.sample(able, min(limit, len(able)))
            ]
        return sorted(mutants, key=lambda m: (m.file, m.at))

    def _has_next(self, f: int, i: int) -> bool:
        return i + 1 < len(self.files[f]) and not self.skip(self.files[f][i + 1])

    def _fields(self, limit: int) -> list[Mutant]:
        for f, i in self.lines:
            for path, v in mutable_fields(self.files[f][i].data):
                name = format_path(path)
                seen = self._seen.setdefault(name, {})
                if isinstance(v, list):
                    self._lengths.setdefault(name, set()).add(len(v))
                elif len(seen) < MAX_VALUES:
                    seen.setdefault(repr(v), v)
        if (every := self._all_fields(limit)) is not None:
            return every
        out: dict[str, Mutant] = {}
        for _ in range(DRAWS_PER_MUTANT * limit if self.lines else 0):
            m = self._field(*self.random.choice(self.lines))
            if m:
                out.setdefault(repr(m), m)
            if len(out) == limit:
                break
        return list(out.values())

    def _all_fields(self, limit: int) -> list[Mutant] | None:
        """All changes of fields; None if there are more than `limit`."""
        mutants: dict[str, Mutant] = {}
        for f, i in self.lines:
            for path, old in mutable_fields(self.files[f][i].data):
                indices = range(len(old)) if isinstance(old, list) else [0]
                for new in (
                    v for at in indices for v in self._alternatives(format_path(path), old, at)
                ):
                    mutant = Mutant("field", f, i, path, old, new)
                    mutants[repr(mutant)] = mutant
                    if len(mutants) > limit:
                        return None
        return list(mutants.values())

    def _field(self, f: int, i: int) -> Mutant | None:
        by_name: dict[str, list[tuple[Path, Any]]] = {}
        for path, v in mutable_fields(self.files[f][i].data):
            by_name.setdefault(format_path(path), []).append((path, v))
        if not by_name:
            return None
        path, old = self.random.choice(by_name[self.random.choice(list(by_name))])
        at = self.random.randrange(len(old)) if isinstance(old, list) and old else 0
        values = self._alternatives(format_path(path), old, at)
        return Mutant("field", f, i, path, old, self.random.choice(values)) if values else None

    def _alternatives(self, field: str, old: Any, i: int) -> list[Any]:
        """Other values for a field.  i: the item that a list loses."""
        if old == []:
            return []
        if isinstance(old, list):
            # A list that has the same length on every line stands for a tuple, so no item is
            # removed
            return [old[:i] + old[i + 1 :]] if len(self._lengths[field]) > 1 else []
        if isinstance(old, bool):
            return [not old]
        seen = [v for v in self._seen[field].values() if v != old]
        if isinstance(old, int):
            return [*seen, old + 1, *([old - 1] if old > 0 else [])]
        if isinstance(old, str) and not seen:
            return [old + "_"]
        return seen


__all__ = ["KINDS", "Mutant", "Sampler", "format_path", "mutable_fields", "replace_value"]
