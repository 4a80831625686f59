"""The connections of `network tcp` in a real cluster: one socket for each, in both directions.

A client dials its server, and of two peers the one with the smaller name does. Each end has a
`number`, that of the connection that works as far as it knows. It grows when a socket ends. A new
socket begins by agreeing on the larger one. The end that was behind runs `on disconnect` for those
in between, and what it has queued for them is lost. Nothing is ever sent twice.

In the spec, a connection can break only once an end has moved to it. So no socket counts before:

    dialler → other    its number, and the connection that it uses
    other → dialler    the larger number, and whether one of them uses that; if not, both hang up
    dialler → other    that number again, once it is stored

The disk has the highest number that has had a socket or a notice, and a restart takes the next.
So a crash spares a connection that has had neither, and what the peer has queued for it arrives.

A `close` is a last frame, after which the other end hangs up. Closing the socket at once could
reset it, and lose messages. A crash does not spare a closed connection, so a node adds the seconds
since its restart to its first frame, and the other drops the messages that it had closed by then.
A client's failed dial counts only if a message waits for it.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from contextlib import suppress
from errno import ECONNREFUSED
from math import inf
from time import monotonic
from typing import Any, NamedTuple

import msgspec

from spectrace_impl.runtime.membership import Credentials, Endpoint
from spectrace_impl.runtime.node.commits import GroupCommit
from spectrace_impl.runtime.node.disk import Disk
from spectrace_impl.runtime.node.links import CONNECT_TIMEOUT, MAX_UNSENT, NUMBER, PeerLink
from spectrace_impl.runtime.node.messages import Codec
from spectrace_impl.runtime.plan import Envelope
from spectrace_impl.runtime.wire import (
    MAX_SHORT_FRAME,
    BadFrame,
    encode_frame,
    encode_message,
    read_frame,
    read_message,
)

NOTICE_DELAY = 0.05  # seconds; so the nodes of a cluster that stops do not see each other go
GOODBYE = -5  # in place of a message's sequence number


class Offer(NamedTuple):
    number: int
    used: int
    uptime: float = inf


class Answer(NamedTuple):
    number: int
    is_used: bool
    uptime: float = inf


OFFER = msgspec.msgpack.Decoder(Offer)
ANSWER = msgspec.msgpack.Decoder(Answer)


def find_next_number(disk: Disk, peer: str) -> int:
    return disk.counter(f"connection {peer}") + 1


def store_number(disk: Disk, peer: str, number: int) -> None:
    name = f"connection {peer}"
    disk.count(name, max(disk.counter(name), number))


class ConnectionLink(PeerLink):
    """receive: gets the peer's frames. deliver: gets the notices of breaks."""

    def __init__(
        self,
        target: str,
        endpoint: Endpoint,
        commits: GroupCommit,
        codec: Codec,
        receive: Callable[[str, asyncio.StreamWriter, int, bytes], None],
        deliver: Callable[[Envelope], None],
    ) -> None:
        super().__init__(commits.status, target, endpoint)
        self.commits = commits
        self.codec = codec
        self.receive = receive
        self.deliver = deliver
        self.number = 0
        self.waiting: list[Envelope] = []  # for that connection, or after a `close` for later ones
        self.is_client = codec.plan.dials(self.me, target)
        self.is_server = codec.plan.dials(target, self.me)
        self._closing: dict[int, float] = {}  # connections to end after their messages; since when
        self._restarted_at: float | None = None
        self._is_refused = False  # until the node has handled that
        self._one_socket = asyncio.Lock()

    def restart_on(self, number: int) -> None:
        self.number = number
        self._restarted_at = monotonic()

    # messages

    def queue(self, e: Envelope) -> None:
        if e.connection >= self.number and e.connection not in self._closing:
            self.waiting.append(e)
        if self.is_client and not self.writer:
            self.target_is_up.set()  # dial now
        if len(self.waiting) > MAX_UNSENT:  # as in TCP, a peer that takes nothing is given up
            if self.writer:
                self.writer.transport.abort()
            else:
                self._break_until(self.number + 1)

    def due(self) -> list[bytes]:
        own = (e for e in self.waiting if e.connection == self.number)
        frames = [encode_message(0, self.codec.encode(e)) for e in own]
        self.waiting = [e for e in self.waiting if e.connection > self.number]
        return frames + [encode_message(GOODBYE, b"")] * (self.number in self._closing)

    def hang_up(self, number: int) -> None:
        """Closes a connection after the messages that are queued for it."""
        if number >= self.number:
            self._closing.setdefault(number, monotonic())
            self.changed.set()
        if self._is_refused:
            self._break_until(number + 1)

    def forget_refused(self) -> None:
        self._is_refused = False
        self.waiting.clear()

    async def _listen(self, reader: asyncio.StreamReader) -> None:
        writer = self.writer
        assert writer
        while (frame := await read_message(reader))[0] != GOODBYE:
            self.receive(self.target, writer, *frame)

    # sockets

    async def run(self, credentials: Credentials, tell: Callable[[dict[str, Any]], None]) -> None:
        if self.is_client or (self.me < self.target and not self.is_server):
            await super().run(credentials, tell)

    def on_failure(self, why: Exception) -> None:
        """Tells a client that its dial has failed. Connection 0 waits for the server's start."""
        is_wanted = self.number in self._closing or any(
            e.connection == self.number for e in self.waiting
        )
        if not (self.is_client and is_wanted and self.number) or self._is_refused:
            return
        # For a host with several addresses, asyncio joins the texts of their errors.
        is_refusal = isinstance(why, ConnectionRefusedError) or f"Errno {ECONNREFUSED}]" in str(why)
        if is_refusal and self.number not in self._closing:
            self._is_refused = True
            self._announce(self.codec.plan.make_refusal(self.me, self.target, self.number))
        else:
            self._break_until(self.number + 1)
            if self.waiting or self._closing:
                self.target_is_up.set()  # the next connection has a dial of its own

    async def _send(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Uses a socket that this node has dialled, until it ends."""
        try:
            if self._is_refused:
                return
            self._commit()  # a crash must not undo the move that it tells of
            writer.write(encode_frame([self.number, self._used, *self._list_uptime()]))
            async with asyncio.timeout(CONNECT_TIMEOUT):
                number, is_used, uptime = await read_frame(reader, MAX_SHORT_FRAME, ANSWER)
            self._drop_closed_before(monotonic() - uptime)
            if number < self.number:
                raise BadFrame(f"connection {number} is broken")
            self._break_until(number)
            if is_used:
                self._open()
                writer.write(encode_frame(number))
                await self._exchange(reader, writer)
        finally:
            writer.close()

    async def accept(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Uses a socket that the peer has dialled, until it ends."""
        offer, used, uptime = await read_frame(reader, MAX_SHORT_FRAME, OFFER)
        self._drop_closed_before(monotonic() - uptime)
        if self.writer:  # only the peer has seen that the last one is broken
            self.writer.transport.abort()
        async with self._one_socket:
            self._catch_up(offer)
            if is_used := self.number <= max(used, self._used):
                self._open()
            writer.write(encode_frame([self.number, is_used, *self._list_uptime()]))
            async with asyncio.timeout(CONNECT_TIMEOUT):
                if not is_used or await read_frame(reader, MAX_SHORT_FRAME, NUMBER) != self.number:
                    return
            await self._exchange(reader, writer)

    def _list_uptime(self) -> list[float]:
        """Only a spec with `close` needs it."""
        if self._restarted_at is None or not self.codec.plan.nodes.instance.model.closing:
            return []
        return [monotonic() - self._restarted_at]

    def _drop_closed_before(self, restart: float) -> None:
        self.waiting = [e for e in self.waiting if self._closing.get(e.connection, inf) > restart]

    def _catch_up(self, offer: int) -> None:
        """A server gets no notice of a connection that it has never seen, except the first."""
        if self.is_server:
            self._break_until(min(offer, 1))
            finished = self.commits.recording.core.finished
            for unseen in range(self.number, offer):
                finished[self.target] = finished[self.target].add(unseen)
            self.number = max(self.number, offer)
        self._break_until(offer)

    @property
    def _used(self) -> int:
        return self.commits.recording.core.used[self.target]

    def _open(self) -> None:
        """Stores the number before any message has it, so that no restart uses it again."""
        store_number(self.commits.disk, self.target, self.number)
        self._commit()

    def _commit(self) -> None:
        self.commits.flush()
        if self.commits.failure:
            raise OSError(self.commits.failure)

    async def _exchange(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        number = self.number
        try:
            with suppress(OSError, asyncio.IncompleteReadError):  # it is no failure of the next
                await super()._send(reader, writer)
        finally:
            self._break_until(number + 1)

    def close(self, writer: asyncio.StreamWriter) -> None:
        writer.transport.abort()  # closing would first wait for a peer that may not read

    def _break_until(self, number: int) -> None:
        for broken in range(self.number, number):
            self._announce(self.codec.plan.make_notice(self.me, self.target, broken))
            self._closing.pop(broken, None)
            self._is_refused = False
        self.waiting = [e for e in self.waiting if e.connection >= number]
        self.number = max(self.number, number)

    def _announce(self, notice: Envelope) -> None:
        asyncio.get_running_loop().call_later(NOTICE_DELAY, self.deliver, notice)
