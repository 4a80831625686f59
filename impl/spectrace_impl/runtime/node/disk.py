"""The SQLite database from which a node of a real cluster restarts after a crash.

A batch of steps is one transaction; it is synced when `commit` returns. The tables (tables.py) are:

    vars            the durable variables of the spec
    items, pairs    the parts of sequences and maps, so that a step writes only what has changed
    inbox, outbox   in a reliable network, the messages that are not yet handled or acknowledged
    recorded        the latest lines of the node's record (its log of steps), so that it can
                    complete that file after a crash (../records/journal.py)
    counters        named numbers, as follows

    boots                 the starts of the node
    started               1 once the step of its first start is committed
    to NODE, from NODE    the number of the last message to and from a peer, in a reliable network
    origin                0, or the time at which this database replaced a damaged one
    life DATABASE/START   the transactions of one start, a *life*; both names are random

The counters of lives are compared with evidence outside the database, to notice when it has lost
data (witness.py).
"""

from __future__ import annotations

import contextlib
import os
import sqlite3
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

import msgspec

from spectrace.core.interface.spec import Map, Sparse, Value, common_prefix_length, types
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.node.tables import Tables
from spectrace_impl.runtime.node.witness import History, Position, Witness
from spectrace_impl.runtime.records.journal import NO_LINES, JournalChunk
from spectrace_impl.runtime.wire import DECODER, ENCODER, describe_shape, pack, unpack

MAX_WAL_BYTES = 16 << 20  # the write-ahead log shrinks to this after a large transaction
MAX_READ = 1000  # messages read from the outbox at a time
LIFE = "life "  # begins the name of the counter of a life (witness.py)
DISK_ERRORS = {
    sqlite3.SQLITE_BUSY,
    sqlite3.SQLITE_FULL,
    sqlite3.SQLITE_IOERR,
    sqlite3.SQLITE_READONLY,
    sqlite3.SQLITE_CANTOPEN,
}


class DiskError(Exception):
    """The file cannot be used.

    `alone`: the cause is in this node, such as a full disk, so the other nodes can continue.
    """

    def __init__(self, text: str, alone: bool = False) -> None:
        super().__init__(text)
        self.alone = alone


class DamageError(DiskError):
    """The file has lost data, or is changed."""

    def __init__(self, path: Path, what: str) -> None:
        super().__init__(
            f"{path} {what}. To recover, put back the latest files of {path.stem}, or run again "
            f"with --replace {path.stem}; `spectrace docs recover` says when that is safe",
            alone=True,
        )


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
    # The steps to record, and their lines with the position of these in the record. `Disk.commit`
    # stores only the lines, and leaves `steps` and `then` to its caller.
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
        opened = contextlib.ExitStack()
        try:
            self.db = sqlite3.connect(path, isolation_level=None)
            opened.callback(self.db.close)
            self.db.execute("pragma journal_mode = wal")
            self.db.execute(f"pragma journal_size_limit = {MAX_WAL_BYTES}")
            self.db.execute("pragma synchronous = full")
            self.db.execute("pragma fullfsync = on")  # macOS: else only the disk's cache is written
            self.db.execute("pragma checkpoint_fullfsync = on")
            self.tables = Tables(self.db)
            self.tables.open()
            self._check_types("; ".join(f"{n}: {describe_shape(t)}" for n, t in variables.items()))
            opened.pop_all()
        except (sqlite3.Error, UnicodeDecodeError) as why:
            # The low byte of an extended error code is the primary one. These codes blame the disk
            # or a lock, and any other error counts as damage to the file.
            if getattr(why, "sqlite_errorcode", 0) & 0xFF in DISK_ERRORS:
                raise DiskError(f"{path} cannot be used: {why}", alone=True) from None
            raise DamageError(path, f"is damaged: {why}") from None
        finally:
            opened.close()
        self.counters: dict[str, int] = dict(self.db.execute("select name, value from counters"))
        self.changed_counters: set[str] = set()  # counters to write with the next batch
        self.sequences: dict[str, tuple[Value, ...]] = {}  # sequences as they are on disk
        self.maps: dict[str, Map] = {}  # maps as they are on disk
        lives = {name: n for name, n in self.counters.items() if name.startswith(LIFE)}
        # The history says how many transactions of each life the database has. Evidence from
        # outside, such as the file of the `witness`, must not be ahead of it.
        self.history = History(self.counter("origin"), lives)
        # All lives of a database share the first part of their name.
        database = min(lives, default=LIFE + os.urandom(6).hex()).partition("/")[0]
        self.life = f"{database}/{os.urandom(6).hex()}"
        self.position: Position | None = None  # after the last sync of this life
        self.witness = Witness(path.with_suffix(".witness"))

    def _check_types(self, shapes: str) -> None:
        """Raises DiskError if the file has other variables. A new file gets these noted."""
        before = self.db.execute("select types from about").fetchone()
        if before is None:
            self.db.execute("begin immediate")
            self.tables.put("about", [(shapes,)])
            self.tables.commit()
        elif before != (shapes,):
            raise DiskError(f"{self.path} was written for a spec with different variables")

    def close(self) -> None:
        self.db.close()
        self.witness.close()

    @property
    def size(self) -> int:
        """Bytes of the durable variables."""
        return self.tables.size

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
            raise DamageError(self.path, f"cannot be read: {why}") from None
        return {**dict.fromkeys(self.types), **stored}

    def _read(self, name: str, data: bytes) -> Value:
        """Reads a variable, given its entry `data` in the table `vars`.

        Items of a sequence and pairs of a map have their own tables; `data` then holds only the
        length, or the default value of a sparse map. Such a value is also kept in `sequences` or
        `maps`, with which `_write` compares the next one.
        """
        t = self.types[name]
        # The header of a map is its length, or {"rest": default} if it is sparse. Older files have
        # the whole map here, which is a list.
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
        """Returns the messages that are not handled yet, as (sender, number, body)."""
        return self.db.execute("select * from inbox order by source, number").fetchall()

    def outbox(self, target: str, after: int = 0) -> list[tuple[int, bytes]]:
        """Returns up to MAX_READ messages for a node with numbers above `after`, as (number, body).

        Raises sqlite3.Error.
        """
        query = "select * from outbox where target = ? and number > ? order by number limit ?"
        rows = self.db.execute(query, (target, after, MAX_READ)).fetchall()
        if not all(self.tables.is_unchanged("outbox", row) for row in rows):
            raise sqlite3.DatabaseError("a stored message has changed")
        return [row[1:] for row in rows]

    # writing

    def mark_started(self) -> None:
        """Marks the next batch as containing the node's first start."""
        self.count("started", 1)

    def commit(self, batch: WriteBatch) -> None:
        """Writes a batch in one transaction, which is synced when this returns."""
        self.db.execute("begin immediate")
        tables = self.tables
        tables.put("vars", [(n, self._write(n, v)) for n, v in batch.persist.items()])
        tables.put("inbox", [(*k, body) for k, body in batch.inbox.items()])
        tables.delete("inbox", batch.handled)
        tables.put("outbox", batch.outbox)
        delivered = "select target, number from outbox where target = ? and number <= ?"
        for acknowledged in batch.acknowledged.items():
            tables.delete("outbox", self.db.execute(delivered, acknowledged))
        if batch.lines:
            tables.put("recorded", [(1, *batch.lines)])  # the fixed key replaces the only row
        commits = self.count(self.life)
        tables.put("counters", [(n, self.counters[n]) for n in self.changed_counters])
        self.changed_counters.clear()
        tables.commit()
        self.history.lives[self.life] = commits
        self.position = Position(self.history.origin, self.life, commits)

    def _write(self, name: str, v: Value) -> bytes:
        """Writes the new items of a sequence or the changed pairs of a map.

        Returns the value for the table `vars`.
        """
        t = self.types[name]
        if isinstance(t, types.MapOf) and isinstance(v, Map):
            old = self.maps.get(name)
            # A sparse map stores the pairs that differ from its default, `rest`. With another
            # default, all are written anew.
            if isinstance(v, Sparse) and isinstance(old, Sparse) and v.rest != old.rest:
                self.tables.delete("pairs", [k for k in self.tables.rows["pairs"] if k[0] == name])
                old = None
            new = v.items() if old is None else v.new(old)  # the pairs that have changed
            pairs = [
                (name, ENCODER.encode(pack(k, t.key)), ENCODER.encode(pack(x, t.val)))
                for k, x in new
            ]
            self.tables.put("pairs", pairs)
            self.maps[name] = v
            return ENCODER.encode(
                {"rest": pack(v.rest, t.val)} if isinstance(v, Sparse) else len(v)
            )
        if not isinstance(t, types.Seq):
            return ENCODER.encode(pack(v, t))
        before = self.sequences.get(name, ())
        at = common_prefix_length(before, v)
        items = [(name, i, ENCODER.encode(pack(x, t.elem))) for i, x in enumerate(v[at:], at)]
        self.tables.put("items", items)
        self.tables.delete("items", [(name, i) for i in range(len(v), len(before))])
        self.sequences[name] = v
        return ENCODER.encode(len(v))
