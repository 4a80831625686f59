"""The disk of a node (SQLite).

It holds the durable variables and, in a reliable network, unhandled and undelivered messages.

A batch of steps is one transaction; it is synced when `commit` returns. The transaction also holds
the latest lines of the node's record, so that a node that crashed can complete its file
(records/journal.py).
"""

from __future__ import annotations

import sqlite3
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

import msgspec

from spectrace.core.interface.spec import Map, Sparse, Value, common_prefix_length, types
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.records.journal import NO_LINES, JournalChunk
from spectrace_impl.runtime.wire import DECODER, ENCODER, describe_shape, pack, unpack

TABLES = """
create table if not exists about (types text);
create table if not exists vars (name text primary key, value blob) without rowid;
create table if not exists items
    (name text, number integer, value blob, primary key (name, number)) without rowid;
create table if not exists pairs
    (name text, key blob, value blob, primary key (name, key)) without rowid;
create table if not exists counters (name text primary key, value integer) without rowid;
create table if not exists inbox
    (source text, number integer, body blob, primary key (source, number)) without rowid;
create table if not exists recorded
    (one integer primary key, piece integer, place integer, lines blob);
create table if not exists outbox
    (target text, number integer, body blob, primary key (target, number)) without rowid;
"""

DISK_ERRORS = {
    sqlite3.SQLITE_FULL,
    sqlite3.SQLITE_IOERR,
    sqlite3.SQLITE_READONLY,
    sqlite3.SQLITE_CANTOPEN,
}


class DiskError(Exception):
    """The file cannot be read or belongs to another node.

    `disk`: the disk is full or broken, the file may be fine.
    """

    def __init__(self, text: str, disk: bool = False) -> None:
        super().__init__(text)
        self.disk = disk


@dataclass
class WriteBatch:
    """One transaction, for several steps."""

    # Changed durable variables.
    persist: dict[str, Value] = field(default_factory=dict)
    # Messages that arrived and are not handled yet, by sender and number.
    inbox: dict[tuple[str, int], bytes] = field(default_factory=dict)
    # Messages of earlier transactions that are handled now.
    handled: list[tuple[str, int]] = field(default_factory=list)
    # Messages to other nodes: target, number and body.
    outbox: list[tuple[str, int, bytes]] = field(default_factory=list)
    # For each target, the highest number that it has on disk.
    acknowledged: dict[str, int] = field(default_factory=dict)
    # Steps to record, and their lines.
    steps: list[Ready] = field(default_factory=list)
    lines: JournalChunk | None = None
    # Functions to call after the sync.
    then: list[Callable[[], None]] = field(default_factory=list)

    def handle(self, source: str, number: int) -> None:
        """Marks a message as handled. One that arrived in this batch is not written at all."""
        if self.inbox.pop((source, number), None) is None:
            self.handled.append((source, number))


class Disk:
    """The file of one node. Raises DiskError."""

    def __init__(self, path: Path, variables: dict[str, types.Type]) -> None:
        self.path = path
        self.types = variables
        try:
            self.db = sqlite3.connect(path, isolation_level=None)
            self.db.execute("pragma journal_mode = wal")
            self.db.execute("pragma synchronous = full")
            self.db.execute("pragma fullfsync = on")  # macOS: else only the disk's cache is written
            self.db.execute("pragma checkpoint_fullfsync = on")
            self.db.executescript(TABLES)
            self._check_types("; ".join(f"{n}: {describe_shape(t)}" for n, t in variables.items()))
        except sqlite3.Error as why:
            full = getattr(why, "sqlite_errorcode", 0) & 0xFF in DISK_ERRORS
            raise DiskError(f"{path} cannot be used: {why}", full) from None
        self.counters: dict[str, int] = dict(self.db.execute("select name, value from counters"))
        self.changed_counters: set[str] = set()  # counters to write with the next batch
        self.sequences: dict[str, tuple[Value, ...]] = {}  # sequences as they are on disk
        self.maps: dict[str, Map] = {}  # maps as they are on disk

    def _check_types(self, shapes: str) -> None:
        """Refuses a file that was written for other variables."""
        before = self.db.execute("select types from about").fetchone()
        if before is None:
            self.db.execute("insert into about values (?)", (shapes,))
        elif before != (shapes,):
            raise DiskError(f"{self.path} was written for a spec with different variables")

    def close(self) -> None:
        self.db.close()

    # reading

    def boot(self, lines: JournalChunk = NO_LINES) -> int:
        """Increments and returns the number of starts.

        It is synced at once, because message ids contain it. `lines`: the position in the record.
        """
        n = self.count("boots")
        self.commit(WriteBatch(lines=lines))
        return n

    def last_lines(self) -> JournalChunk | None:
        """The latest lines of the record; None if there is no record yet."""
        row = self.db.execute("select piece, place, lines from recorded").fetchone()
        return JournalChunk(*row) if row and row != NO_LINES else None

    def count(self, name: str, value: int | None = None) -> int:
        """Increments a counter, or sets it. The next batch writes it."""
        new = self.counters.get(name, 0) + 1 if value is None else value
        if new != self.counters.get(name):
            self.counters[name] = new
            self.changed_counters.add(name)
        return new

    def counter(self, name: str) -> int:
        return self.counters.get(name, 0)

    def state(self) -> dict[str, Value] | None:
        """The variables; volatile ones are None.

        None if the first start of the node was never committed. Raises DiskError.
        """
        if not self.counter("started"):
            return None
        try:
            stored = {
                n: self._read(n, b)
                for n, b in self.db.execute("select * from vars")
                if n in self.types
            }
        except (sqlite3.Error, msgspec.DecodeError, TypeError, ValueError) as why:
            raise DiskError(f"{self.path} cannot be read: {why}") from None
        return {**dict.fromkeys(self.types), **stored}

    def _read(self, name: str, data: bytes) -> Value:
        """Reads a variable.

        Items of a sequence and pairs of a map have their own tables; `data` then holds only the
        length, or the default value of a sparse map.
        """
        t = self.types[name]
        # older files have the whole map here
        if isinstance(t, types.MapOf) and isinstance(header := DECODER.decode(data), int | dict):
            rows = self.db.execute(
                "select key, value from pairs where name = ? order by key", (name,)
            )
            pairs = [
                (unpack(DECODER.decode(k), t.key), unpack(DECODER.decode(x), t.val))
                for k, x in rows
            ]
            if isinstance(header, dict):
                self.maps[name] = Sparse(unpack(header["rest"], t.val), pairs)
            else:
                self.maps[name] = Map(pairs)
            return self.maps[name]
        if not isinstance(t, types.Seq):
            return unpack(DECODER.decode(data), t)
        query = "select value from items where name = ? and number < ? order by number"
        rows = self.db.execute(query, (name, DECODER.decode(data)))
        self.sequences[name] = tuple(unpack(DECODER.decode(x), t.elem) for (x,) in rows)
        return self.sequences[name]

    def inbox(self) -> list[tuple[str, int, bytes]]:
        return self.db.execute("select * from inbox order by source, number").fetchall()

    def outbox(self, target: str, after: int = 0) -> list[tuple[int, bytes]]:
        query = "select number, body from outbox where target = ? and number > ? order by number"
        return self.db.execute(query, (target, after)).fetchall()

    # writing

    def mark_started(self) -> None:
        """Marks the next batch as containing the node's first start."""
        self.count("started", 1)

    def commit(self, batch: WriteBatch) -> None:
        """Writes a batch in one transaction, which is synced when this returns."""
        self.db.execute("begin immediate")
        rows = [(n, self._write(n, v)) for n, v in batch.persist.items()]
        self.db.executemany("insert or replace into vars values (?, ?)", rows)
        self.db.executemany(
            "insert into inbox values (?, ?, ?)", [(*k, body) for k, body in batch.inbox.items()]
        )
        self.db.executemany("delete from inbox where source = ? and number = ?", batch.handled)
        self.db.executemany("insert into outbox values (?, ?, ?)", batch.outbox)
        self.db.executemany(
            "delete from outbox where target = ? and number <= ?", list(batch.acknowledged.items())
        )
        if batch.lines:
            self.db.execute("insert or replace into recorded values (1, ?, ?, ?)", batch.lines)
        self.db.executemany(
            "insert or replace into counters values (?, ?)",
            [(n, self.counters[n]) for n in self.changed_counters],
        )
        self.changed_counters.clear()
        self.db.execute("commit")

    def _write(self, name: str, v: Value) -> bytes:
        """Writes the new items of a sequence or the changed pairs of a map.

        Returns the value for the table `vars`.
        """
        t = self.types[name]
        if isinstance(t, types.MapOf) and isinstance(v, Map):
            old = self.maps.get(name)
            if isinstance(v, Sparse) and isinstance(old, Sparse) and v.rest != old.rest:
                self.db.execute("delete from pairs where name = ?", (name,))
                old = None
            new = v.items() if old is None else v.new(old)
            pairs = [
                (name, ENCODER.encode(pack(k, t.key)), ENCODER.encode(pack(x, t.val)))
                for k, x in new
            ]
            self.db.executemany("insert or replace into pairs values (?, ?, ?)", pairs)
            self.maps[name] = v
            return ENCODER.encode(
                {"rest": pack(v.rest, t.val)} if isinstance(v, Sparse) else len(v)
            )
        if not isinstance(t, types.Seq):
            return ENCODER.encode(pack(v, t))
        at = common_prefix_length(self.sequences.get(name, ()), v)
        items = [(name, i, ENCODER.encode(pack(x, t.elem))) for i, x in enumerate(v[at:], at)]
        self.db.executemany("insert or replace into items values (?, ?, ?)", items)
        self.sequences[name] = v
        return ENCODER.encode(len(v))
