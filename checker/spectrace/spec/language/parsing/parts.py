"""Incremental parsing for editors: only the declarations that changed are parsed again."""

from __future__ import annotations

from dataclasses import fields
from functools import lru_cache
from typing import Any

from lark.exceptions import UnexpectedInput

from spectrace.base.errors import Diagnostic
from spectrace.base.source import Source, Span
from spectrace.spec.language import syntax as s
from spectrace.spec.language.parsing.lalr import run
from spectrace.spec.language.parsing.layout import BadIndent
from spectrace.spec.language.parsing.parse import Parsed, parse_all
from spectrace.spec.language.parsing.pasted import normalize, without_tabs
from spectrace.spec.language.parsing.recover import Chunk, chunks

CACHE_SIZE = 4096  # in declarations
MAX_BROKEN = 5  # with this many broken declarations, parse the text as a whole


def parse_parts(source: Source) -> Parsed:
    """Like `parse_all`, but with a cache of declarations."""
    cleaned, tab_errors = without_tabs(normalize(source))
    decls = list[s.Decl]()
    notes = list[Diagnostic]()
    problems = list[Diagnostic]()
    unparsed_names = set[str]()
    broken = 0
    for start, lines in chunks(cleaned.text):
        part = _part(start, "\n".join(lines))
        if part:
            decls += part[0]
            notes += [
                Diagnostic("W606", text, at, cleaned, None, hint) for text, at, hint in part[1]
            ]
            continue
        broken += 1
        if broken >= MAX_BROKEN:
            return parse_all(source)
        chunk = Chunk(cleaned, start, lines)
        decls += chunk.read()
        problems += chunk.diagnostics
        unparsed_names |= chunk.unparsed_names
    return Parsed(
        s.File(s.NOWHERE, decls),
        tab_errors + problems,
        frozenset(unparsed_names),
        cleaned,
        () if broken else tuple(notes),
    )


Part = tuple[list[s.Decl], list[tuple[str, Span, str]]]  # declarations and their warnings


@lru_cache(maxsize=CACHE_SIZE)
def _part(start: int, text: str) -> Part | None:
    """Parses a chunk that begins at line `start`; None if it has an error."""
    first = _first_parse(text, start)
    return first[1] if first[0] == start else _shift_lines(first[1], start - first[0])


# by text: the line at which it was first parsed, and the result
FIRST_PARSES: dict[str, tuple[int, Part | None]] = {}


def _first_parse(text: str, start: int) -> tuple[int, Part | None]:
    parsed = FIRST_PARSES.get(text)
    if parsed is None:
        if len(FIRST_PARSES) >= CACHE_SIZE:
            FIRST_PARSES.clear()
        parsed = FIRST_PARSES[text] = start, _read(start, text)
    return parsed


def _read(start: int, text: str) -> Part | None:
    try:
        tree, builder = run("\n" * (start - 1) + text + "\n")
    except (UnexpectedInput, BadIndent):
        return None
    assert isinstance(tree, s.File)
    return None if builder.problems else (tree.decls, builder.notes)


def _shift_lines(x: Any, down: int) -> Any:
    """A copy of a tree with its spans shifted by `down` lines."""
    kind = type(x)
    if kind is Span:
        return (
            x if x is s.NOWHERE else Span(x.line + down, x.column, x.end_line + down, x.end_column)
        )
    if kind is list or kind is tuple:
        return kind([_shift_lines(part, down) for part in x])
    if kind is s.Listed:
        return s.Listed(_shift_lines(x.span, down), [_shift_lines(part, down) for part in x])
    if not isinstance(x, s.Node):
        return x
    copy = object.__new__(kind)
    for name in FIELD_NAMES.get(kind) or _field_names(kind):
        setattr(copy, name, _shift_lines(getattr(x, name), down))
    return copy


FIELD_NAMES: dict[type, tuple[str, ...]] = {}  # the field names of each node class


def _field_names(kind: type[s.Node]) -> tuple[str, ...]:
    FIELD_NAMES[kind] = tuple(f.name for f in fields(kind))
    return FIELD_NAMES[kind]


__all__ = ["parse_parts"]
