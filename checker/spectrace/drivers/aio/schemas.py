"""Looks up what a statement runs without saying so: defaults, triggers, views and routines.

They may use a server's clock, and are mostly older than the test.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Hashable, Iterable
from contextlib import closing
from typing import Any

from spectrace.drivers.aio.catalogues import ASK_CATALOGUE, Catalogue

UNKNOWN = "default now()"  # stands for definitions that cannot be looked up
CHANGES_SCHEMA = re.compile(r"(^|;)\s*(create|alter)\s", re.I)
NAMES_TABLE = re.compile(r"\b(from|into|update|table|view|trigger)\b", re.I)
ASK_SQLITE = """SELECT tbl_name, 0, sql || ';', CASE type WHEN 'view' THEN '' ELSE '.' END
    FROM (SELECT * FROM sqlite_master UNION SELECT * FROM sqlite_temp_master) WHERE sql NOTNULL"""
# All that its catalogue depends on, and far quicker to read.
ASK_SQLITE_VERSION = """SELECT (SELECT max(seq) FROM pragma_database_list),
    (SELECT group_concat(sql) FROM sqlite_master),
    (SELECT group_concat(sql) FROM sqlite_temp_master)"""


class Schemas:
    """The definitions behind the statements of one test."""

    def __init__(self) -> None:
        self._catalogues: dict[Hashable, Catalogue | None] = {}  # by the version of a schema
        self._found: dict[tuple[Hashable, str], str] = {}
        self._changes: tuple[str, ...] = ()  # each once, the latest last

    def look_up(self, library: str, connection: Any, text: str) -> str:
        """Call it right after the statement, since SQLite then has the locks that it needs."""
        if library == "redis" or (library == "sqlite3" and not NAMES_TABLE.search(text)):
            return ""
        try:
            version = self._read_version(library, connection)
        except Exception:
            return UNKNOWN
        if version not in self._catalogues:
            self._catalogues[version] = _read_catalogue(library, connection)
        if (version, text) not in self._found:
            catalogue = self._catalogues[version]
            found = catalogue.find_effects(text).definitions if catalogue else UNKNOWN
            self._found[version, text] = found
        if CHANGES_SCHEMA.search(text):
            self._changes = (*(x for x in self._changes if x != text), text)
        return self._found[version, text]

    def _read_version(self, library: str, connection: Any) -> Hashable:
        if library == "sqlite3":
            return tuple(sys.modules[library].Cursor(connection).execute(ASK_SQLITE_VERSION))
        # Asking a server is slow. The changes that each `setup` repeats give the same versions.
        return getattr(getattr(connection, "info", None), "dbname", library), self._changes


def is_asking() -> bool:
    """Was the function that calls this one called from here, and not by the code under test?"""
    return sys._getframe(2).f_globals is globals()


def _read_catalogue(library: str, connection: Any) -> Catalogue | None:
    try:
        return Catalogue(ASK[library](sys.modules[library], connection))
    except Exception:
        return None


def _ask_sqlite(module: Any, connection: Any) -> Iterable[Any]:
    cursor = module.Cursor(connection)  # it has no `row_factory`
    # To read the schema of an attached database would lock it.
    if max(row[0] for row in cursor.execute("PRAGMA database_list")) > 1:
        raise LookupError
    rows = cursor.execute(ASK_SQLITE).fetchall()
    return [[x.encode() if isinstance(x, str) else x for x in row] for row in rows]


# PostgreSQL is asked through a further connection, which disturbs no transaction of the code.
def _ask_psycopg(module: Any, connection: Any) -> Iterable[Any]:
    """Uses libpq alone, since psycopg's own waits would count as readings of the clock."""
    address = module.conninfo.make_conninfo(connection.info.dsn, password=connection.info.password)
    own = module.pq.PGconn.connect(address.encode())
    try:
        answer = own.exec_params(ASK_CATALOGUE.encode(), [], result_format=1)
    finally:
        own.finish()
    if answer.status != module.pq.ExecStatus.TUPLES_OK:
        raise LookupError
    rows = ([answer.get_value(row, n) for n in range(4)] for row in range(answer.ntuples))
    return [(name, is_volatile == b"\1", *rest) for name, is_volatile, *rest in rows]


def _ask_psycopg2(module: Any, connection: Any) -> Iterable[Any]:
    with closing(module.connect(connection.dsn, password=connection.info.password)) as own:
        cursor = own.cursor()
        cursor.execute(ASK_CATALOGUE)
        return list(cursor)


ASK = {"sqlite3": _ask_sqlite, "psycopg": _ask_psycopg, "psycopg2": _ask_psycopg2}
