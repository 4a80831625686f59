"""The text with which the report of a race test shows an SQL statement, and switches before one.

Values are put in for their placeholders, so that a reader sees which row a thread has touched:
`UPDATE seats SET sold = %s` with `(3,)` is shown as `UPDATE seats SET sold = 3`. The database
adapters (sqlite.py, clients/) pass this text to `switch`, at which another thread may run.
"""

from __future__ import annotations

import re
import reprlib
from collections.abc import Iterable, Iterator
from datetime import date
from numbers import Number
from typing import Any
from uuid import UUID

from spectrace.drivers.aio import real_clocks
from spectrace.races.tasks import is_controlled, switch, uncontrolled

# The libraries that have an adapter, and so switch by themselves.
PATCHED = ("psycopg", "psycopg2", "sqlite3")
EMPTY = "an empty statement"  # a pool sends it as a health check, and it is a round trip too
# A quoted string, which stays as it is, or a placeholder with the cast that may follow it.
PLACEHOLDER = re.compile(
    r"(?P<quoted>'[^']*')|(%s|\?(?!\d)|%\((?P<name>\w+)\)s|\$(?P<number>\d+))"
    r"(::(INTEGER|VARCHAR|BOOLEAN|UUID|DATE|TIMESTAMP WITH(OUT)? TIME ZONE)\b)?"
)


def describe(statement: object, values: object = None, connection: object = None) -> str:
    if type(statement) is str and not values:  # no code of a library runs, so nothing can switch
        return " ".join(statement.split()) or EMPTY
    with uncontrolled():
        return _describe(statement, values, connection) or EMPTY


def spell_out(statement: object, connection: object) -> str:
    with uncontrolled():
        return real_clocks.spell_out(statement, connection)


def _describe(statement: object, values: object, connection: object) -> str:
    text = " ".join(spell_out(statement, connection).split())
    if not values:
        return text
    try:
        return _insert_values(text, values)
    except LookupError, TypeError:  # several rows, or placeholders of another style
        return f"{text}  {reprlib.repr(values)}"


def _insert_values(text: str, values: Any) -> str:
    used: list[object] = []

    def show(match: re.Match[str]) -> str:
        if match["quoted"]:
            return match[0]
        used.append(match["name"] or (int(match["number"]) - 1 if match["number"] else len(used)))
        value = values[used[-1]]
        return str(value) if isinstance(value, Number | date | UUID) else reprlib.repr(value)

    text = PLACEHOLDER.sub(show, text)
    # Some values have no placeholder, or they are the rows of an `executemany`.
    if len(set(used)) != len(values) or any(isinstance(x, tuple | dict) for x in values):
        raise LookupError
    return text


def switch_at_rows(
    statement: object, rows: Iterable[object], connection: object = None
) -> Iterator[object]:
    """Yields the rows of an `executemany`, with a switch before each."""
    for row in rows:
        switch(describe(statement, row, connection))
        yield row


def switch_unless_patched(library: str, statement: object, values: object = None) -> None:
    """Switches before an ORM's statement if its library, such as pg8000, has no adapter."""
    if is_controlled() and library.partition(".")[0] not in PATCHED:
        switch(describe(statement, values))
