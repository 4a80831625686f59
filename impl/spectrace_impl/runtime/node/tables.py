"""The tables of a real cluster node's database, with a checksum over all rows, as SQLite has none.

A node must not continue from a file that was silently corrupted. So disk.py, which describes the
tables, makes all its changes through this module.

The checksum is the sum of those of the rows, so a transaction updates it from the rows that it
changes. It is stored in the same transaction, and compared with every row when the file is opened.
"""

from __future__ import annotations

import sqlite3
from collections.abc import Iterable
from typing import Any
from zlib import crc32

from spectrace_impl.runtime.wire import ENCODER

SCHEMA = """
create table if not exists about (types text);
create table if not exists vars (name text primary key, value blob);
create table if not exists items
    (name text, number integer, value blob, primary key (name, number));
create table if not exists pairs (name text, key blob, value blob, primary key (name, key));
create table if not exists counters (name text primary key, value integer) without rowid;
create table if not exists inbox
    (source text, number integer, body blob, primary key (source, number));
create table if not exists recorded
    (one integer primary key, piece integer, place integer, lines blob);
create table if not exists outbox
    (target text, number integer, body blob, primary key (target, number));
"""
# table → the columns of its key, which come first
KEYS = {
    "about": (),
    "vars": ("name",),
    "items": ("name", "number"),
    "pairs": ("name", "key"),
    "counters": ("name",),
    "inbox": ("source", "number"),
    "recorded": ("one",),
    "outbox": ("target", "number"),
}
VARIABLES = ("vars", "items", "pairs")  # the tables that count for the size
MIN_ROW_BYTES = 500  # a row counts at least this much, as many small ones slow a node down too
CHECKSUM = "checksum"  # its name among the counters; a file that lacks it gets one
Row = tuple[Any, ...]


class Tables:
    """Changes rows, and keeps the checksum. `size`: bytes of the variables."""

    def __init__(self, db: sqlite3.Connection) -> None:
        self.db = db
        # table → key → checksum and size of the row
        self.rows: dict[str, dict[Row, tuple[int, int]]] = {table: {} for table in KEYS}
        self.checksum = 0
        self.size = 0

    def open(self) -> None:
        """Reads every row. Raises sqlite3.DatabaseError if any has changed."""
        (report,) = self.db.execute("pragma integrity_check(1)").fetchone()
        if report != "ok":
            raise sqlite3.DatabaseError(report.splitlines()[-1])
        self.db.executescript(SCHEMA)
        for row in self.db.execute("select name, sql from sqlite_master"):
            self.checksum += crc32(ENCODER.encode(row))
        stored = None
        for table in KEYS:
            for row in self.db.execute(f"select * from {table}"):
                if table == "counters" and row[0] == CHECKSUM:
                    stored = row[1]
                else:
                    self._add(table, row)
        # This flag tells a file that has lost its checksum from an old one that never had any.
        (has_checksum,) = self.db.execute("pragma user_version").fetchone()
        if (has_checksum or stored is not None) and stored != self.checksum:
            raise sqlite3.DatabaseError("its content does not match its checksum")
        if stored is None:
            self.db.execute("begin immediate")
            self.db.execute("pragma user_version = 1")
            self.commit()

    def put(self, table: str, rows: list[Row]) -> None:
        """Inserts or replaces rows."""
        if rows:
            marks = ", ".join("?" * len(rows[0]))
            self.db.executemany(f"insert or replace into {table} values ({marks})", rows)
        for row in rows:
            self._add(table, row)

    def delete(self, table: str, keys: Iterable[Row]) -> None:
        if keys := list(keys):
            condition = " and ".join(f"{column} = ?" for column in KEYS[table])
            self.db.executemany(f"delete from {table} where {condition}", keys)
        for key in keys:
            self._remove(table, key)

    def commit(self) -> None:
        """Ends the transaction."""
        self.db.execute("insert or replace into counters values (?, ?)", (CHECKSUM, self.checksum))
        self.db.execute("commit")

    def is_unchanged(self, table: str, row: Row) -> bool:
        """Is a row that was just read the one that was written?"""
        checksum, _ = self.rows[table].get(row[: len(KEYS[table])], (None, 0))
        return checksum == crc32(ENCODER.encode(row))

    def _add(self, table: str, row: Row) -> None:
        key = row[: len(KEYS[table])]
        self._remove(table, key)
        data = ENCODER.encode(row)
        checksum = crc32(data)
        size = max(len(data), MIN_ROW_BYTES) if table in VARIABLES else 0
        self.rows[table][key] = checksum, size
        self.checksum += checksum
        self.size += size

    def _remove(self, table: str, key: Row) -> None:
        checksum, size = self.rows[table].pop(key, (0, 0))
        self.checksum -= checksum
        self.size -= size
