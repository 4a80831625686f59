"""The outgoing TCP connections of a real cluster node. Each is opened again whenever it breaks.

A node has one link to each other node. It sends the spec's messages over it, preceded by the node's
status (status.py) whenever that has changed, and reads only acknowledgements. The peer's messages
arrive over the peer's own link (server.py).

In a reliable network (a spec with `network bag` or `fifo`, or `set` with `Protocol.reliable`) a
message stays in the outbox on disk until the receiver has it on its own disk. Otherwise it is sent
once and may be lost. connections.py has the link of a tcp network, which serves both directions.
"""

from __future__ import annotations

import asyncio
import contextlib
import random
import sqlite3
from collections import deque
from collections.abc import Callable
from typing import Any

import msgspec

from spectrace_impl.runtime.handshake import StrangerError, open_connection
from spectrace_impl.runtime.membership import Credentials, Endpoint
from spectrace_impl.runtime.node.commits import GroupCommit
from spectrace_impl.runtime.node.disk import MAX_READ
from spectrace_impl.runtime.node.messages import Codec
from spectrace_impl.runtime.node.status import StatusExchange
from spectrace_impl.runtime.plan import Envelope
from spectrace_impl.runtime.wire import (
    MAX_SHORT_FRAME,
    BadFrame,
    encode_message,
    read_frame,
)

MAX_WAITING = 1000  # messages kept while a lossy link is down
MAX_UNSENT = 1 << 20  # messages kept while it is up: one step may send many
# seconds between two attempts to connect; the pause doubles
MIN_PAUSE = 0.05
MAX_PAUSE = 1.0
CONNECT_TIMEOUT = 5.0  # seconds, with the handshake
NUMBER = msgspec.msgpack.Decoder(int)


class PeerLink:
    """The connection from this node to `target`."""

    def __init__(self, status: StatusExchange, target: str, endpoint: Endpoint) -> None:
        self.me = status.me
        self.status = status
        status.senders.append(self.send_now)
        self.target = target
        self.endpoint = endpoint
        self.changed = asyncio.Event()  # there is something to send, or the connection is broken
        self.writer: asyncio.StreamWriter | None = None  # None while the link is down
        self.target_is_up = asyncio.Event()  # it has connected to this node, which ends a pause

    async def run(self, credentials: Credentials, tell: Callable[[dict[str, Any]], None]) -> None:
        """Keeps the connection open. Ends when it is cancelled.

        `tell`: called with reports for the user.
        """
        pause = MIN_PAUSE
        refusal = None  # the last one that was reported
        while True:
            try:
                async with asyncio.timeout(CONNECT_TIMEOUT):
                    reader, writer = await open_connection(
                        credentials, self.target, self.endpoint, self.me
                    )
                refusal = None
                pause = MIN_PAUSE
                await self._send(reader, writer)
            except (OSError, asyncio.IncompleteReadError, BadFrame) as why:
                if isinstance(why, StrangerError) and str(why) != refusal:
                    refusal = str(why)
                    host, port = self.endpoint
                    tell({"odd": f"sends nothing to {self.target} at {host}:{port}: {why}"})
                pause = min(2 * pause, MAX_PAUSE)
                self.on_failure(why)
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(pause * random.uniform(0.5, 1.0)):
                    await self.target_is_up.wait()
            self.target_is_up.clear()

    async def _send(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Sends what is due until the connection breaks."""
        self.on_open()
        self.writer = writer
        listener = asyncio.create_task(self._listen(reader))
        listener.add_done_callback(lambda _: self.changed.set())
        told = b""  # the last status that this loop has sent
        try:
            writer.write(self.status.greet(self.target))
            while not listener.done() and not writer.is_closing():
                self.changed.clear()
                frames = self.due()
                if told != self.status.frame:
                    frames.insert(0, told := self.status.frame)
                if frames:
                    # one write: asyncio logs a warning for repeated writes to a broken connection
                    writer.write(b"".join(frames))
                await writer.drain()
                await self.changed.wait()
            if listener.done():
                listener.result()  # raises what has ended it
        finally:
            self.writer = None
            listener.cancel()
            self.close(writer)
            await asyncio.gather(listener, return_exceptions=True)

    async def _listen(self, reader: asyncio.StreamReader) -> None:
        while True:
            self.on_acknowledgement(await read_frame(reader, MAX_SHORT_FRAME, NUMBER))

    def send_now(self, data: bytes) -> None:
        """Sends a frame if the link is up."""
        if self.writer and not self.writer.is_closing():
            self.writer.write(data)

    def close(self, writer: asyncio.StreamWriter) -> None:
        writer.close()

    def on_open(self) -> None:
        """Called when a new connection has been opened."""

    def on_failure(self, why: Exception) -> None:
        """Called when a connection could not be opened, or has broken."""

    def due(self) -> list[bytes]:
        """The frames to send now."""
        raise NotImplementedError

    def on_acknowledgement(self, number: int) -> None:
        """Called when the receiver reports that it has all messages up to this number on disk."""


class LossyLink(PeerLink):
    """A link of a network that may lose messages."""

    def __init__(
        self, status: StatusExchange, target: str, endpoint: Endpoint, codec: Codec
    ) -> None:
        super().__init__(status, target, endpoint)
        self.codec = codec
        self.waiting: deque[Envelope] = deque()

    def queue(self, e: Envelope) -> None:
        """Queues a message. The oldest one is lost if there are too many."""
        # The settings can declare that a kind of message makes its predecessor needless.
        is_cumulative = e.message in self.codec.plan.protocol.cumulative
        if is_cumulative and self.waiting and self.waiting[-1].message == e.message:
            self.waiting.pop()
        self.waiting.append(e)
        if len(self.waiting) > (MAX_UNSENT if self.writer else MAX_WAITING):
            self.waiting.popleft()

    def due(self) -> list[bytes]:
        frames = [encode_message(0, self.codec.encode(e)) for e in self.waiting]
        self.waiting.clear()
        return frames


class ReliableLink(PeerLink):
    """A link of a reliable network.

    It sends the outbox, again from the start after a reconnect.
    """

    def __init__(self, target: str, endpoint: Endpoint, commits: GroupCommit) -> None:
        super().__init__(commits.status, target, endpoint)
        self.commits = commits
        self.sent = 0  # the last number sent over this connection

    def on_open(self) -> None:
        self.sent = 0

    def due(self) -> list[bytes]:
        try:
            rows = self.commits.disk.outbox(self.target, self.sent)
        except sqlite3.Error as why:
            self.commits.fail(why)
            return []
        if rows:
            self.sent = rows[-1][0]
        if len(rows) == MAX_READ:
            self.changed.set()
        return [encode_message(n, body) for n, body in rows]

    def on_acknowledgement(self, number: int) -> None:
        self.commits.batch.acknowledged[self.target] = number
