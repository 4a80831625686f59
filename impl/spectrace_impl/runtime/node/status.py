"""What a node of a real cluster tells all others about itself, beside the messages of the spec.

This status serves three purposes:

- Noticing lost data. A *position* says how many transactions a node's database has synced, and a
  node *witnesses* the positions that its peers publish, by noting them in a file (witness.py). If a
  database is behind one of these, it has lost data, and the node stops rather than break a promise
  that it has made. A higher `origin` in a position means that the user has replaced the node.
- Avoiding needless elections. A node is *busy* while it moves much data at once, which can take
  seconds. Meanwhile no node tries to replace the leader, as that would only make the same work
  begin again.
- Limiting growth. Requests are refused when the data of any node reaches `--max-data`.

A connection begins with a greeting, in which the two nodes compare their databases with what the
other has witnessed. After that, a status goes ahead of the messages, and is repeated every second.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable
from typing import NamedTuple

import msgspec

from spectrace_impl.runtime.node.disk import DamageError, Disk
from spectrace_impl.runtime.node.witness import History, Position
from spectrace_impl.runtime.wire import ENCODER, BadFrame, encode_message

# These take the place of a message's sequence number on the wire.
GREETING = -3
STATUS = -4
INTERVAL = 1.0  # seconds
BUSY_INTERVALS = 2  # a node stays busy until this many intervals have ended
MAX_BUSY = 120.0  # seconds for which the others wait for a busy node that is silent
READ_ALLOWANCE = 1.25  # reads are served up to this multiple of the limit
PATIENCE_BYTES = 16 << 20  # for each such amount of data, failure detectors wait one more period
BUSY_BYTES = 4 << 20  # moving less takes no time worth announcing


class Status(NamedTuple):
    position: Position
    size: int  # bytes of its durable variables
    busy: bool


GREETING_BODY = msgspec.msgpack.Decoder(tuple[History, Position | None])
STATUS_BODY = msgspec.msgpack.Decoder(Status)


class StatusExchange:
    """The status of the node `me`, and those of its peers.

    `on_replacement` is called when a peer turns out to have been replaced by a new node.
    """

    def __init__(self, me: str, disk: Disk, on_replacement: Callable[[str], None]) -> None:
        self.me = me
        self.disk = disk
        self.on_replacement = on_replacement
        self.senders: list[Callable[[bytes], None]] = []  # each link adds its own
        # node → its status, when it arrived, and on which connection
        self.received: dict[str, tuple[Status, float, asyncio.StreamWriter]] = {}
        self.busy = 0  # intervals left
        self.frame = b""  # the latest status
        self.timer: asyncio.TimerHandle | None = None

    def greet(self, peer: str) -> bytes:
        body = ENCODER.encode([self.disk.history, self.disk.witness.positions.get(peer)])
        return encode_message(GREETING, body)

    def publish(self) -> None:
        """Makes the position after the last sync known. Raises OSError."""
        if position := self.disk.position:
            self.disk.witness.note(self.me, position)
            self.disk.witness.write()
            status = Status(position, self.disk.size, self.busy > 0)
            self.frame = encode_message(STATUS, ENCODER.encode(status))

    def repeat(self, guard: Callable[..., None]) -> None:
        """Sends the status now, and then in each interval."""
        self.timer = asyncio.get_running_loop().call_later(INTERVAL, guard, self.repeat, guard)
        self.busy = max(0, self.busy - 1)
        self._send()

    def stop(self) -> None:
        if self.timer:
            self.timer.cancel()

    def announce_work(self, size: int) -> None:
        """Tells the peers at once if the node is about to move many bytes."""
        if size > BUSY_BYTES:
            self.busy = BUSY_INTERVALS
            self._send()

    def _send(self) -> None:
        self.publish()
        for send in self.senders:
            send(self.frame)

    def is_anyone_busy(self) -> bool:
        now = time.monotonic()
        return self.busy > 0 or any(
            status.busy and now - at < MAX_BUSY and not connection.is_closing()
            for status, at, connection in self.received.values()
        )

    def find_largest_size(self) -> int:
        return max([self.disk.size, *(status.size for status, *_ in self.received.values())])

    def compute_patience(self) -> int:
        """The factor by which failure detectors wait longer, as an election may move all data."""
        return 1 + self.find_largest_size() // PATIENCE_BYTES

    def explain_fullness(self, limit: int, reads: bool) -> str | None:
        """Why a request is refused, if any node has too much data. Reads add to a log too."""
        size = self.find_largest_size()
        if size < limit * (READ_ALLOWANCE if reads else 1):
            return None
        return f"a node has {size:,} bytes of data, and the limit is {limit:,}; see --max-data"

    def receive(
        self, source: str, connection: asyncio.StreamWriter, number: int, body: bytes
    ) -> None:
        """Handles a greeting or a status. Raises BadFrame, or DamageError about this node."""
        try:
            if number == GREETING:
                self._compare(source, *GREETING_BODY.decode(body))
            else:
                status = STATUS_BODY.decode(body)
                self._note(source, status.position)
                self.received[source] = status, time.monotonic(), connection
        except (msgspec.DecodeError, UnicodeDecodeError) as why:
            raise BadFrame(str(why)) from None

    def _compare(self, source: str, history: History, witnessed: Position | None) -> None:
        """Checks both databases against a peer's greeting.

        history: the positions that the peer's database has reached.
        witnessed: the last position that the peer has seen of this node.
        """
        witness = self.disk.witness
        if witnessed and not self.disk.history.has_reached(witnessed):
            # so that the node also refuses to start while `source` is down
            witness.note(self.me, witnessed)
            witness.write()
            raise DamageError(self.disk.path, f"lacks data that {source} knows it had")
        if not history.has_reached(witness.positions.get(source)):
            raise BadFrame(f"{source} has lost data")

    def _note(self, source: str, position: Position) -> None:
        """Witnesses a peer's position, and notices if the peer has been replaced."""
        before = self.disk.witness.positions.get(source)
        origin = before.origin if before else 0
        if position.origin < origin:
            raise BadFrame(f"{source} has been replaced")
        self.disk.witness.note(source, position)
        if position.origin > origin:
            self.on_replacement(source)
