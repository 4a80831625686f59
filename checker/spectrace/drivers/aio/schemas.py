"""Looks up what a statement runs without saying so: defaults, triggers, views and routines.

They may use a server's clock, and are mostly older than the test.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterable
from contextlib import closing, suppress
from typing import Any

from spectrace.drivers.aio.catalogues import ASK_CATALOGUE, Catalogue

UNKNOWN = "default now()"  # stands for definitions that cannot be looked up
CHANGES_SCHEMA = re.compile(r"(^|;)\s*(create|alter)\s", re.I)
NAMES_TABLE = re.compile(r"\b(from|into|update|table|view|trigger)\b", re.I)
ASK_SQLITE = """SELECT tbl_name, 0, sql || ';', CASE type WHEN 'view' THEN '' ELSE '.' END
    FROM (SELECT * FROM sqlite_master UNION SELECT * FROM sqlite_temp_master) WHERE sql NOTNULL"""
# It is far quicker than a catalogue. As bytes, it avoids the code's `text_factory`.
ASK_SQLITE_TEXT = "SELECT CAST(group_concat(sql) AS BLOB) FROM sqlite_master"


class Schemas:
    """The definitions behind the statements of one test.

    They are remembered, since reading a schema is slow and can begin a snapshot. A definition that
    the test writes counts as a statement anyway, but one that it copies does not: see `note_copy`.
    """

    def __init__(self) -> None:
        self._catalogues: dict[str, Catalogue | None] = {}  # by database
        self._found: dict[str, dict[str, str]] = {}  # by database and statement
        self._texts: dict[str, object] = {}  # the schemas in memory, as they were last read
        self._in_doubt: set[str] = set()  # the databases that a copy may have replaced
        self._changes: set[str] = set()

    def look_up(self, library: str, connection: Any, text: str) -> str:
        """Call it right after the statement, since SQLite then has the locks that it needs."""
        if library == "redis" or (library == "sqlite3" and not NAMES_TABLE.search(text)):
            return ""
        name = _name_database(library, connection)
        found = self._found.setdefault(name, {})
        if name in self._in_doubt:
            self._in_doubt.remove(name)
            if _read_text(connection) != self._texts[name]:
                found.clear()
        if text not in found:
            if name == str(id(connection)):  # it is in memory
                self._texts[name] = _read_text(connection)
            if library == "sqlite3" or name not in self._catalogues:
                self._catalogues[name] = _read_catalogue(library, connection)
            catalogue = self._catalogues[name]
            found[text] = catalogue.find_effects(text).definitions if catalogue else UNKNOWN
        # A change that each `setup` repeats costs only one new catalogue.
        if CHANGES_SCHEMA.search(text) and text not in self._changes:
            self._changes.add(text)
            self._catalogues, self._found = {}, {}
        return found[text]

    def note_copy(self) -> None:
        """SQLite's `backup` or `deserialize` puts the schema of each database in memory in doubt.

        Any of them may share the target's memory. To compare a file could begin a snapshot.
        """
        self._in_doubt = set(self._texts)


def is_asking() -> bool:
    """Was the function that calls this one called from here, and not by the code under test?"""
    return sys._getframe(2).f_globals is globals()


def _name_database(library: str, connection: Any) -> str:
    if library == "sqlite3":
        with suppress(Exception):  # then its catalogue cannot be read either
            cursor = sys.modules[library].Cursor(connection)
            [(*_, file), *_] = cursor.execute("PRAGMA database_list")
            # One in memory has no file, or `x` after `deserialize` in older versions.
            return str(file if len(file) > 1 else id(connection))
    return str(getattr(getattr(connection, "info", None), "dbname", library))


def _read_text(connection: Any) -> object:
    try:
        return sys.modules["sqlite3"].Cursor(connection).execute(ASK_SQLITE_TEXT).fetchall()
    except Exception:
        return object()  # it equals no other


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
