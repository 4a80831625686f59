"""Evidence, kept outside a cluster node's database, of how far that database has got.

A node whose disk was restored from a backup has forgotten votes and promises, yet its database
looks valid. This evidence lets it notice that and stop (recovery.py, status.py).

Each start of a node begins a *life* with a random name, and its database counts the transactions of
every life. A `Position` is a life and its count. A node publishes its position only after the sync,
and before any message that depends on it. So a database that has not reached a published position
has lost data, and no crash can look like that. A single counter would not do: a database that is
set back from 100 to 60 and runs on would pass 100 again, but its old life stays at 60.

NAME.witness holds the latest position of the node and of each of its peers. The file may lag
behind or be lost, which only weakens the evidence.
"""

from __future__ import annotations

import os
from pathlib import Path
from typing import NamedTuple
from zlib import crc32

import msgspec


class Position(NamedTuple):
    origin: int  # 0, or when the node replaced one of the same name
    life: str
    commits: int


class History(NamedTuple):
    """All positions of a database."""

    origin: int
    lives: dict[str, int]

    def has_reached(self, position: Position | None) -> bool:
        """Does the database have all transactions up to a position?

        A node that has replaced a damaged one does not answer for the positions of its predecessor.
        """
        if position is None or position.origin < self.origin:
            return True
        return self.lives.get(position.life, 0) >= position.commits

    def is_foreign(self, position: Position) -> bool:
        """Is a position that of another database, and not a later one of this?

        Lives are named DATABASE/START. A stored name with only one part tells nothing.
        """
        database, _, start = position.life.partition("/")
        own = {life.partition("/")[0] for life in self.lives if "/" in life}
        return bool(start and own) and position.origin == self.origin and database not in own


def read_witness(path: Path) -> dict[str, Position]:
    """The positions in a file, by node; none if it is missing or torn."""
    try:
        checksum, _, text = path.read_bytes().partition(b"\n")[0].partition(b" ")
        if int(checksum) == crc32(text):
            return msgspec.json.decode(text, type=dict[str, Position])
    except OSError, ValueError:
        pass
    return {}


class Witness:
    """The file NAME.witness of one node: a line with a CRC, and the positions as JSON."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.positions = read_witness(path)
        self.changed = False
        self.needs_sync = False
        self.file = -1

    def note(self, node: str, position: Position) -> None:
        before = self.positions.get(node)
        self.positions[node] = position
        self.changed |= position != before
        # after a power cut, the lives must still be known: they expose a disk that was lost
        self.needs_sync |= before is None or before.life != position.life

    def write(self) -> None:
        """Writes the positions if they have changed. Raises OSError."""
        if not self.changed:
            return
        if self.file < 0:
            self.file = os.open(self.path, os.O_WRONLY | os.O_CREAT, 0o666)
        text = msgspec.json.encode(self.positions)
        os.lseek(self.file, 0, os.SEEK_SET)
        os.write(self.file, b"%d %s\n" % (crc32(text), text))
        if self.needs_sync:
            os.fsync(self.file)
        self.changed = self.needs_sync = False

    def close(self) -> None:
        if self.file >= 0:
            os.close(self.file)
        self.file = -1
