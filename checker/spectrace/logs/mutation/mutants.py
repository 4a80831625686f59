"""Draws small changes of a log: a changed field, or a dropped, duplicated or swapped line.

The new value of a field is plausible: a value of the same field on another line, a number changed
by one, the negated bool, or a list without one item. The sample is drawn with a seed: first a
line, then a field, then a place in it and a value, so that long lists do not dominate.

These *mutants* are for `spectrace mutate`, which counts how many of them validation rejects.
"""

from __future__ import annotations

import random
from collections.abc import Callable, Collection, Iterator, Sequence
from typing import Any

from spectrace.core.interface.runtime import dataclass
from spectrace.logs.files.lines import LogLine

KINDS = ("field", "drop", "duplicate", "swap")
MAX_VALUES = 64  # values remembered for each field
# attempts for each wanted mutant, since a draw may repeat one or find nothing to change
DRAWS_PER_MUTANT = 20

Path = tuple[str | int, ...]


@dataclass(frozen=True)
class Mutant:
    """One change of a log."""

    kind: str  # one of KINDS
    file: int  # the index of the file
    at: int  # the index of the line in it
    path: Path = ()  # of the changed field
    old: Any = None  # its value in the log
    new: Any = None  # its value in the mutant

    @property
    def field(self) -> str:
        return format_path(self.path)

    @property
    def span(self) -> int:
        """The number of lines that it replaces."""
        return 2 if self.kind == "swap" else 1

    def new_lines(self, lines: list[LogLine]) -> list[LogLine]:
        """The lines that replace the `span` lines from `at` on."""
        line = lines[self.at]
        match self.kind:
            case "drop":
                return []
            case "duplicate":
                return [line, line]
            case "swap":
                return [lines[self.at + 1], line]
        return [replace_value(line, self.path, self.new)]

    def apply_to_files(self, files: list[list[LogLine]]) -> list[list[LogLine]]:
        """The lines of all files after the change."""
        lines = files[self.file]
        changed = [*lines[: self.at], *self.new_lines(lines), *lines[self.at + self.span :]]
        return [*files[: self.file], changed, *files[self.file + 1 :]]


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
    """Returns the name of the field at a path, by which mutants are grouped.

    The items of a list share one name: `("log", 3, "term")` is `log[].term`. A nested list is taken
    for a tuple, whose items have a name each: `("log", 3, 1)` is `log[][1]`.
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

    Lines for which `skip` is true are never changed, nor are the `added` fields of each file.
    """

    def __init__(
        self,
        files: list[list[LogLine]],
        seed: int,
        skip: Callable[[LogLine], bool],
        added: Sequence[Collection[str]] = (),
    ) -> None:
        self.files = files
        self.random = random.Random(seed)
        self.skip = skip
        self._added = added or [()] * len(files)
        self.lines = [
            (file, i)
            for file, lines in enumerate(files)
            for i, line in enumerate(lines)
            if not skip(line)
        ]
        self._seen: dict[str, dict[str, Any]] = {}  # field → its values, by their repr
        self._lengths: dict[str, set[int]] = {}  # field → the lengths of its lists

    def draw(self, kind: str, limit: int) -> list[Mutant]:
        """At most `limit` different mutants, in the order of the lines."""
        if kind == "field":
            mutants = self._draw_field_mutants(limit)
        else:
            candidates = [x for x in self.lines if kind != "swap" or self._has_next(*x)]
            sample = self.random.sample(candidates, min(limit, len(candidates)))
            mutants = [Mutant(kind, file, index) for file, index in sample]
        return sorted(mutants, key=lambda mutant: (mutant.file, mutant.at))

    def _list_fields(self, file: int, i: int) -> Iterator[tuple[Path, Any]]:
        data = self.files[file][i].data
        return mutable_fields({x: data[x] for x in data if x not in self._added[file]})

    def _has_next(self, file: int, i: int) -> bool:
        return i + 1 < len(self.files[file]) and not self.skip(self.files[file][i + 1])

    def _draw_field_mutants(self, limit: int) -> list[Mutant]:
        for file, i in self.lines:
            for path, value in self._list_fields(file, i):
                name = format_path(path)
                seen = self._seen.setdefault(name, {})
                if isinstance(value, list):
                    self._lengths.setdefault(name, set()).add(len(value))
                elif len(seen) < MAX_VALUES:
                    seen.setdefault(repr(value), value)
        if (all_mutants := self._list_field_mutants(limit)) is not None:
            return all_mutants
        drawn: dict[str, Mutant] = {}
        for _ in range(DRAWS_PER_MUTANT * limit if self.lines else 0):
            mutant = self._draw_field_mutant(*self.random.choice(self.lines))
            if mutant:
                drawn.setdefault(repr(mutant), mutant)
            if len(drawn) == limit:
                break
        return list(drawn.values())

    def _list_field_mutants(self, limit: int) -> list[Mutant] | None:
        """All changes of fields; None if there are more than `limit`."""
        mutants: dict[str, Mutant] = {}
        for file, i in self.lines:
            for path, old in self._list_fields(file, i):
                indices = range(len(old)) if isinstance(old, list) else [0]
                for index in indices:
                    for new in self._alternatives(format_path(path), old, index):
                        mutant = Mutant("field", file, i, path, old, new)
                        mutants[repr(mutant)] = mutant
                        if len(mutants) > limit:
                            return None
        return list(mutants.values())

    def _draw_field_mutant(self, file: int, i: int) -> Mutant | None:
        by_name: dict[str, list[tuple[Path, Any]]] = {}
        for path, value in self._list_fields(file, i):
            by_name.setdefault(format_path(path), []).append((path, value))
        if not by_name:
            return None
        path, old = self.random.choice(by_name[self.random.choice(list(by_name))])
        at = self.random.randrange(len(old)) if isinstance(old, list) and old else 0
        values = self._alternatives(format_path(path), old, at)
        return Mutant("field", file, i, path, old, self.random.choice(values)) if values else None

    def _alternatives(self, field: str, old: Any, i: int) -> list[Any]:
        """Other values for a field. A list loses its item at index `i`."""
        if old == []:
            return []
        if isinstance(old, list):
            # A list with the same length on every line is a tuple, so it keeps its items.
            return [old[:i] + old[i + 1 :]] if len(self._lengths[field]) > 1 else []
        if isinstance(old, bool):
            return [not old]
        seen = [value for value in self._seen[field].values() if value != old]
        if isinstance(old, int):
            neighbours = [old + 1, old - 1] if old > 0 else [old + 1]
            return seen + neighbours
        if isinstance(old, str) and not seen:
            return [old + "_"]
        return seen
