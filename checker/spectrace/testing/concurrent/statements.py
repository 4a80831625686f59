"""The text with which an SQL statement is shown."""

from __future__ import annotations

import reprlib
from collections.abc import Iterable, Iterator

from spectrace.testing.concurrent.scheduler import is_controlled, switch, uncontrolled

PATCHED = ("psycopg", "psycopg2", "sqlite3")


@uncontrolled()
def describe(statement: object, values: object = None, connection: object = None) -> str:
    if isinstance(statement, bytes):
        statement = statement.decode(errors="replace")
    elif hasattr(statement, "as_string"):  # composed with `psycopg.sql`
        statement = statement.as_string(connection)
    text = " ".join(str(statement).split())
    return f"{text}  {reprlib.repr(values)}" if values else text


def switch_at_rows(
    statement: object, rows: Iterable[object], connection: object = None
) -> Iterator[object]:
    for row in rows:
        switch(describe(statement, row, connection))
        yield row


def switch_unless_patched(library: str, statement: object, values: object = None) -> None:
    """For an ORM above a library that does not switch by itself, such as pg8000."""
    if is_controlled() and library.partition(".")[0] not in PATCHED:
        switch(describe(statement, values))
