"""Logs that are not NDJSON: a JSON array of objects, a table (CSV) with a header line, or a table in JSON as pandas writes it.

None of them is streamed.  In a table, numbers, booleans and lists may be in JSON or Python syntax, and an empty cell is a missing
field.
"""

from __future__ import annotations

import ast
import csv
import re
from collections.abc import Iterator
from typing import Any

import msgspec

from spectrace.checker.settings import Mistake

Row = tuple[int, Any]  # line number and content
NAME = re.compile(r"""\s*(?:"[^",;\t]+"|[A-Za-z_][\w .-]*)\s*""")
NUMBER = re.compile(r"-?(?:0|[1-9]\d{0,300})(\.\d+)?(?:[eE][+-]?\d{1,3})?", re.ASCII)
WORDS = {"true": True, "false": False, "null": None, "True": True, "False": False, "None": None}
MAX_LITERAL = 10_000  # longest Python literal in a cell, in characters
FRAME = re.compile(rb'\s*\{\s*"(?:(?:columns|index)"\s*:\s*\[|schema"\s*:\s*\{\s*"fields"|[^"]*"\s*:\s*\{\s*"0"\s*:)')


def separator(first: str) -> str | None:
    """The separator of a table with this first line; None if it does not name fields."""
    line = first.rstrip("\r\n")
    for mark in ",;\t":
        names = line.split(mark)
        named = names[1:] if not names[0] else names  # a column of row numbers has no name
        if len(names) > 1 and all(map(NAME.fullmatch, named)) and len({*names}) == len(names):
            return mark
    return None


def table(text: str, mark: str, name: str) -> Iterator[Row]:
    """The rows of a table.  Raises Mistake."""
    rows = csv.reader(text.splitlines(True), delimiter=mark)
    fields, line = [x.strip() for x in next(rows)], 2
    try:
        for cells in rows:
            if len(cells) > len(fields):
                raise Mistake(f"{name}:{line}: {len(cells)} cells, but the first line names {len(fields)} fields")
            if cells:
                yield line, {f: _cell(x) for f, x in zip(fields, cells, strict=False) if x != "" and f}
            line = rows.line_num + 1
    except csv.Error as why:
        raise Mistake(f"{name}:{line}: no table: {why}") from None


def _cell(x: str) -> Any:
    if found := NUMBER.fullmatch(x.strip()):
        return float(x) if found[1] or "e" in x.lower() else int(x)
    if x[:1] in ("[", "{", "("):
        try:
            return msgspec.json.decode(x)
        except (msgspec.DecodeError, RecursionError):
            return literal(x)
    return WORDS.get(x, x)


def literal(x: str) -> Any:
    """Parses a Python list, tuple or dict literal; returns the text unchanged if it is not one."""
    try:
        return msgspec.json.decode(msgspec.json.encode(ast.literal_eval(x))) if len(x) <= MAX_LITERAL else x
    except (ValueError, SyntaxError, TypeError, MemoryError, RecursionError):
        return x


def frame(data: bytes) -> Iterator[Row] | None:
    """The rows of a table that pandas wrote as one JSON object, whatever its `orient`; None if it is not one."""
    try:
        whole = msgspec.json.decode(data)
    except (msgspec.DecodeError, RecursionError):
        return None
    names, rows = whole.get("columns"), whole.get("data")
    if isinstance(names, list) and isinstance(rows, list) and all(isinstance(r, list) and len(r) == len(names) for r in rows):
        return enumerate((dict(zip(map(str, names), r, strict=True)) for r in rows), 1)
    if isinstance(rows, list) and isinstance(whole.get("schema"), dict):
        return enumerate(rows, 1)
    names, columns = list(whole), list(whole.values())
    if not all(isinstance(c, dict) and c.keys() == columns[0].keys() for c in columns):
        return None
    return enumerate((dict(zip(names, r, strict=True)) for r in zip(*(c.values() for c in columns), strict=True)), 1)


def array(data: bytes) -> Iterator[Row]:
    """The items of a JSON array.  Raises DecodeError."""
    at, line = 0, 1
    for raw in msgspec.json.decode(data, type=list[msgspec.Raw]):
        item = bytes(raw)
        start = data.index(item, at)
        line += data.count(b"\n", at, start)
        at = start
        yield line, msgspec.json.decode(item)
        line += data.count(b"\n", at, start + len(item))
        at = start + len(item)
