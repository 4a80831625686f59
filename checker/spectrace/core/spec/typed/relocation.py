"""Pickles what was built from a spec, so that it also serves a text with other comments.

Editing a comment should not invalidate the cached model or program. So cache keys use the text
without comments and blank lines. But cached objects contain line numbers, for error messages.
Unpickling therefore moves every location to the line on which its code now stands: the n-th line
with code in the old text is the n-th in the new one.

Line numbers occur in spans, and in the names of capacities, the sizes that the spec leaves out,
such as "raft.spec:12:10". The objects are not traversed to find them. They are pickled as calls of
their constructors, which the unpickler replaces by functions that translate the line.
"""

from __future__ import annotations

import io
import pickle
import re
from collections.abc import Callable, Mapping
from functools import lru_cache, partial
from typing import Any

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import LINES_PER_MODULE, Source, Span, find_unusual_break
from spectrace.core.spec.typed.capacities import LOWER_PREFIX, UPPER_PREFIX, Capacity, OpenSize
from spectrace.core.spec.typed.depth import READ_DEPTH, limit_call_depth
from spectrace.core.spec.typed.model import Model
from spectrace.core.spec.typed.operators.table import advance_name_counter

CODE = re.compile(r'(?:[^"#]+|"[^"]*"?)*')  # a line up to its comment
CAPACITY_NAME = re.compile(r"(.*):(-?\d{1,18}):(\d+)", re.DOTALL)
# A line number or a quotation in the text of a message, such as a warning, cannot be updated. These
# two patterns find messages that name a line, or quote one to its end.
NAMED_LINE = re.compile(rb"line \d")
QUOTED_LINE = " …".encode()


@lru_cache(maxsize=8)
def find_code(text: str) -> dict[int, str]:
    """The lines of a normalized text that have code, by number and without comments."""
    lines = dict(enumerate(text.split("\n"), 1))
    matches = ((number, CODE.match(line)) for number, line in lines.items())
    code = {n: kept for n, match in matches if match and (kept := match[0].rstrip(" "))}
    # In two cases comments and blank lines decide whether a text is valid, so all lines count. A
    # tab or an unusual line end is an error even in a comment. Indented code at the start is an
    # error unless it is in the very first line.
    is_refused = "\t" in text or find_unusual_break(text) is not None
    return lines if is_refused or next(iter(code.values()), "").startswith(" ") else code


def move_capacities(
    capacities: Mapping[str, int], file: str, lines: Mapping[int, int]
) -> dict[str, int]:
    """The capacities with other lines in their names, which are locations in a file."""
    return {_move_name(name, file, lines): size for name, size in capacities.items()}


def _move_name(name: str, file: str, lines: Mapping[int, int]) -> str:
    match = CAPACITY_NAME.fullmatch(name)
    if not match or match[1] not in (file, LOWER_PREFIX + file, UPPER_PREFIX + file):
        return name
    head, line, column = match.groups()
    return f"{head}:{lines.get(int(line), line)}:{column}"


def pickle_movable(value: object, model: Model) -> bytes:
    """Pickles something that was built from a model. Raises RecursionError."""

    def reduce_source(source: Source) -> tuple[Any, ...]:
        # The spec's own text is left out, as the unpickler puts in the new one.
        text = None if source == model.source else source.text
        return Source, (source.name, text, source.imported)

    stream = io.BytesIO()
    pickler = pickle.Pickler(stream, pickle.HIGHEST_PROTOCOL)
    pickler.dispatch_table = {  # calls of constructors, which `_Unpickler` replaces
        Source: reduce_source,
        Capacity: lambda size: (Capacity, (int(size), size.name)),
        OpenSize: lambda size: (OpenSize, (size.type, size.name), {"span": size.span}),
        Model: lambda x: (Model, tuple(getattr(x, name) for name in x.__dataclass_fields__)),
    }
    with limit_call_depth(2 * READ_DEPTH):
        # Abstract specs come first: their locations are in other files, and must not move.
        abstract = [refinement.spec for refinement in model.refinements]
        pickler.dump((abstract, _StartMoving(), value))
    return pickle.dumps((model.source.text, advance_name_counter(), stream.getvalue()))


def unpickle_moved(data: bytes, source: Source) -> Any:
    """Returns the pickled value as if it were built from this text; None if it must be built again.

    The text must have the same code as the old one, which the cache key ensures.
    """
    text, name_count, pickled = pickle.loads(data)
    old = Source(source.name, text)
    lines = dict(zip(find_code(text), find_code(source.text), strict=True))
    if any(a != b for a, b in lines.items()) and NAMED_LINE.search(pickled):
        return None
    if any(old.line(a) != source.line(b) for a, b in lines.items()) and QUOTED_LINE in pickled:
        return None
    advance_name_counter(at_least=name_count)  # new names must differ from those in the value
    try:
        return _Unpickler(pickled, old, source, lines).load()[-1]
    except KeyError:  # a location outside the code
        return None


class _StartMoving:
    """A mark in a pickle: the locations after it belong to the spec itself."""

    def __reduce__(self) -> tuple[Any, ...]:
        return _StartMoving, ()


class _Unpickler(pickle.Unpickler):
    """Loads a pickle with its locations moved. `lines` maps old line numbers to new ones."""

    def __init__(self, data: bytes, old: Source, new: Source, lines: dict[int, int]) -> None:
        super().__init__(io.BytesIO(data))
        self._old = old
        self._new = new
        self._lines = lines
        self._is_moving = False

    def find_class(self, module: str, name: str) -> Any:
        constructors: dict[type, Callable[..., object]] = {Source: self._make_source}
        if self._old != self._new:
            constructors |= {
                _StartMoving: self._start_moving,
                Span: self._make_span,
                Capacity: partial(self._make_size, Capacity),
                OpenSize: partial(self._make_size, OpenSize),
                Model: self._make_model,
            }
        found = super().find_class(module, name)
        return constructors.get(found, found)

    def _start_moving(self) -> None:
        self._is_moving = True

    def _make_source(self, name: str, text: str | None, imported: tuple[Source, ...]) -> Source:
        own = self._new if self._is_moving else self._old
        is_stored = text is None and self._new.is_stored
        return Source(name, own.text if text is None else text, imported, is_stored)

    def _make_span(self, line: int, column: int, end_line: int, end_column: int) -> Span:
        # Two kinds of span stay: NOWHERE, which stands for no place, and those in imported modules,
        # whose lines are numbered from LINES_PER_MODULE on.
        is_nowhere = end_line == end_column == 1
        if self._is_moving and line < LINES_PER_MODULE and not is_nowhere:
            return Span(self._lines[line], column, self._lines[end_line], end_column)
        return Span(line, column, end_line, end_column)

    def _make_size(self, cls: type, first: object, name: str) -> object:
        return cls(first, _move_name(name, self._new.name, self._lines))

    def _make_model(self, *fields: Any) -> Model:
        model = Model(*fields)
        capacities = move_capacities(model.capacities, self._new.name, self._lines)
        return replace(model, capacities=capacities)
