"""Logs in JSON that are not NDJSON: an array of objects, or a table as pandas writes it.

lines.py reads such a file whole, and presents it as a sequence of lines, each one object. This
module also parses printed Python values, such as `{'a': 1}`, which some logs have in place of JSON.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from typing import Any

import msgspec

from spectrace.logs.numbers import JSON_DECODER, parse_float

Row = tuple[int, Any]  # line number and content
MAX_LITERAL = 10_000  # longest Python literal in a cell, in characters
# Strings are matched too, so that the numbers in them are skipped.
TEXT_OR_DECIMAL = re.compile(
    r"""'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|(-?\b\d+\.\d+(?:[eE][+-]?\d+)?)"""
)
# the beginning of a data frame that pandas wrote as one JSON object
FRAME = re.compile(
    rb'\s*\{\s*"(?:(?:columns|index)"\s*:\s*\[|schema"\s*:\s*\{\s*"fields"|[^"]*"\s*:\s*\{\s*"0"\s*:)'
)


def parse_literal(x: str) -> Any:
    """Parses a Python list, tuple or dict literal; returns the text unchanged if it is not one."""
    if len(x) > MAX_LITERAL:
        return x
    try:
        value = ast.literal_eval(TEXT_OR_DECIMAL.sub(_quote_long_decimal, x))
        return msgspec.json.decode(msgspec.json.encode(value))
    except ValueError, SyntaxError, TypeError, MemoryError, RecursionError:
        return x


def _quote_long_decimal(token: re.Match[str]) -> str:
    """Puts a number in quotes if a float would lose some of its digits."""
    is_long = token[1] and parse_float(token[1]) != float(token[1])
    return repr(token[1]) if is_long else token[0]


def pandas_rows(data: bytes) -> Iterator[Row] | None:
    """Returns the rows of a table that pandas wrote as one JSON object, or else None.

    The three layouts are those of `orient` "split", "table" and "columns", in this order.
    """
    try:
        whole = JSON_DECODER.decode(data)
    except msgspec.DecodeError, RecursionError:
        return None
    names = whole.get("columns")
    rows = whole.get("data")
    if (
        isinstance(names, list)
        and isinstance(rows, list)
        and all(isinstance(r, list) and len(r) == len(names) for r in rows)
    ):
        return enumerate((dict(zip(map(str, names), r, strict=True)) for r in rows), 1)
    if isinstance(rows, list) and isinstance(whole.get("schema"), dict):
        return enumerate(rows, 1)
    columns = list(whole.values())
    if not all(isinstance(c, dict) and c.keys() == columns[0].keys() for c in columns):
        return None
    records = ([column[index] for column in columns] for index in next(iter(columns), ()))
    return enumerate((dict(zip(whole, record, strict=True)) for record in records), 1)


def array_items(data: bytes) -> Iterator[Row]:
    """The items of a JSON array. Raises DecodeError."""
    at = 0
    line = 1
    for raw in msgspec.json.decode(data, type=list[msgspec.Raw]):
        item = bytes(raw)
        start = data.index(item, at)
        line += data.count(b"\n", at, start)
        at = start
        yield line, JSON_DECODER.decode(item)
        line += data.count(b"\n", at, start + len(item))
        at = start + len(item)
