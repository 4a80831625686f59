"""One end of a TCP connection in memory, which behaves like asyncio's transport of a socket.

What it sends goes to a function, and whoever simulates the network calls `receive` on the other
end. Like a kernel, that only stores the input. The protocol gets it in the next turn of the loop,
or once reading is resumed.

An end learns no more than a real one would. After the end of the stream it no longer reads, so a
reset shows only when it writes. And an end that closes with unread input sends a reset.
"""

from __future__ import annotations

import asyncio
import errno
import os
import socket
import struct
from collections.abc import Callable
from enum import StrEnum
from typing import Any

from spectrace.drivers.aio.loop import VirtualLoop

KERNEL_BYTES = 64 * 1024  # may be on their way before the transport has to buffer any
HIGH_WATER = 64 * 1024  # asyncio's default

HANG_UPS = ConnectionError, asyncio.IncompleteReadError  # they may end a server's handler
ABRUPT_LINGER = struct.pack("ii", 1, 0)  # with this option, closing sends a reset

Address = tuple[str, int]


class Segment(StrEnum):
    """What one end sends to the other, as a report names it."""

    DIAL = "a request to connect"
    ACCEPTANCE = "an acceptance"
    REFUSAL = "a refusal"
    BYTES = "bytes"
    END = "the end of the stream"
    RESET = "a reset"
    TIMEOUT = "a timeout of the system"
    UNREACHABLE = "an error of routing"


ERRORS = {
    Segment.REFUSAL: errno.ECONNREFUSED,
    Segment.RESET: errno.ECONNRESET,
    Segment.TIMEOUT: errno.ETIMEDOUT,
    Segment.UNREACHABLE: errno.EHOSTUNREACH,
}


class MemoryTransport(asyncio.Transport):
    """send: passes a segment, with its bytes, to the network. on_close: the socket is gone."""

    peer: MemoryTransport

    def __init__(
        self,
        loop: VirtualLoop,
        own: Address,
        other: Address,
        send: Callable[[Segment, bytes], object],
        on_close: Callable[[], object],
    ) -> None:
        self._socket = MemorySocket(own, self)
        super().__init__({"sockname": own, "peername": other, "socket": self._socket})
        self._loop = loop
        self._send = send
        self._on_close = on_close
        self._protocol: Any = None
        self._inbox = bytearray()
        self._unread = 0  # of the bytes that it has written
        self._limits = HIGH_WATER // 4, HIGH_WATER
        self._is_closing = self._is_lost = self._has_sent_end = False
        self._has_end = self._has_read_end = False
        self.on_lost: Callable[[], object] = bool  # tells its server
        self._error = 0  # why the connection has failed
        self._has_begun = self._pauses_reading = self._pauses_writing = False

    def __hash__(self) -> int:
        """A server closes its clients in the order of a set, which a replay has to repeat."""
        return int(self.get_extra_info("peername")[1])

    def start(self, protocol: asyncio.BaseProtocol) -> None:
        """As in asyncio, the protocol is told in the next turn, and gets input after that."""
        self._protocol = protocol
        self._loop.call_soon(protocol.connection_made, self)
        self._loop.call_soon(self._begin_reading)

    def _begin_reading(self) -> None:
        self._has_begun = True
        self._loop.call_when_polled(self._read)

    def abandon(self) -> None:
        """Makes it silent, as the crash of its process or the end of the test does."""
        self._is_closing = self._is_lost = True
        self._protocol = None
        self._socket.close()

    def get_protocol(self) -> Any:
        return self._protocol

    def set_protocol(self, protocol: asyncio.BaseProtocol) -> None:
        self._protocol = protocol

    # reading

    def receive(self, segment: Segment, data: bytes) -> None:
        self._inbox += data
        self._has_end |= segment is Segment.END
        self._error = self._error or ERRORS.get(segment, 0)
        self._loop.call_when_polled(self._read)

    @property
    def has_input(self) -> bool:
        return bool(self._inbox or self._has_end or self._error)

    def _read(self) -> None:
        try:
            self._pass_input()
        except Exception as error:  # of the protocol. asyncio logs any but an OSError
            self._lose(error)
            if not isinstance(error, OSError):
                raise

    def _pass_input(self) -> None:
        if self._error and self.get_write_buffer_size():  # it is trying to write
            self._lose(make_error(self._error))
        if not self._has_begun or self._has_read_end or not self.is_reading():
            return
        if self._inbox:
            self._pass_bytes()
            if self.has_input:  # so an end comes a turn after the bytes
                self._loop.call_when_polled(self._read)
        elif self._has_end:
            self._has_read_end = True
            if not self._protocol.eof_received():
                self.close()
        elif self._error:
            self._lose(make_error(self._error))

    def _pass_bytes(self) -> None:
        is_buffered = isinstance(self._protocol, asyncio.BufferedProtocol)
        buffer = memoryview(self._protocol.get_buffer(-1)).cast("B") if is_buffered else None
        data = bytes(self._inbox[: None if buffer is None else len(buffer)])
        del self._inbox[: len(data)]
        self.peer._unread -= len(data)
        if self.peer._unread + len(data) > KERNEL_BYTES:
            self._loop.call_when_polled(self.peer._follow_buffer)
        if buffer is None:
            self._protocol.data_received(data)
            return
        with buffer:
            buffer[: len(data)] = data
        self._protocol.buffer_updated(len(data))

    def is_reading(self) -> bool:
        return not (self._pauses_reading or self._is_closing)

    def pause_reading(self) -> None:
        self._pauses_reading = True

    def resume_reading(self) -> None:
        self._pauses_reading = False
        self._loop.call_when_polled(self._read)

    # writing

    def write(self, data: Any) -> None:
        data = bytes(memoryview(data))
        if self._has_sent_end:
            raise RuntimeError("Cannot call write() after write_eof()")
        if self._is_closing or not data:
            return
        if self._error:
            self._lose(make_error(errno.EPIPE if self._has_end else self._error))
            return
        self._unread += len(data)
        self._send(Segment.BYTES, data)
        self._follow_buffer()

    def can_write_eof(self) -> bool:
        return True

    def write_eof(self) -> None:
        if not (self._has_sent_end or self._is_closing):
            self._has_sent_end = True
            self._send(Segment.END, b"")

    def get_write_buffer_size(self) -> int:
        return 0 if self._is_lost else max(0, self._unread - KERNEL_BYTES)

    def get_write_buffer_limits(self) -> tuple[int, int]:
        return self._limits

    def set_write_buffer_limits(self, high: int | None = None, low: int | None = None) -> None:
        if high is None:
            high = HIGH_WATER if low is None else 4 * low
        self._limits = high // 4 if low is None else low, high
        self._follow_buffer()

    def _follow_buffer(self) -> None:
        """Pauses or resumes the protocol's writing, and ends a close that has waited for room."""
        size, (low, high) = self.get_write_buffer_size(), self._limits
        must_pause = size > (low if self._pauses_writing else high)
        if must_pause != self._pauses_writing and not self._is_lost:
            self._pauses_writing = must_pause
            (self._protocol.pause_writing if must_pause else self._protocol.resume_writing)()
        if self._is_closing and not size:
            self._lose(None)

    # closing

    def is_closing(self) -> bool:
        return self._is_closing

    def close(self) -> None:
        self._is_closing = True
        if not self.get_write_buffer_size():
            self._lose(None)

    def abort(self) -> None:
        self._lose(None)

    def _lose(self, error: Exception | None) -> None:
        if self._is_lost:
            return
        linger = self._socket.getsockopt(socket.SOL_SOCKET, socket.SO_LINGER)
        is_abrupt = self._inbox or self.get_write_buffer_size() or linger == ABRUPT_LINGER
        if is_abrupt and not self._error:
            self._send(Segment.RESET, b"")
        elif not (self._error or self._has_sent_end):
            self._send(Segment.END, b"")
        self._is_closing = self._is_lost = True
        self._on_close()
        if self._protocol is not None:
            self._loop.call_soon(self._protocol.connection_lost, error)
        self._loop.call_soon(self._socket.close)
        self._loop.call_soon(self.on_lost)


def make_error(number: int) -> OSError:
    return OSError(number, os.strerror(number))


class MemorySocket:
    """What libraries use of the socket of a transport, or without one, of a server."""

    family, type, proto = socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP

    def __init__(self, address: Address, transport: MemoryTransport | None = None) -> None:
        self._address = address
        self._transport = transport
        self._options: dict[tuple[int, int], Any] = {}
        self._pair: tuple[socket.socket, ...] | None = None  # empty once it is closed

    def getsockname(self) -> Address:
        return self._address

    def getpeername(self) -> Any:
        return self._require_transport().get_extra_info("peername")

    def setsockopt(self, level: int, option: int, value: Any) -> None:
        self._options[level, option] = value

    def getsockopt(self, level: int, option: int, size: int = 0) -> Any:
        return self._options.get((level, option), bytes(size) or 0)

    def gettimeout(self) -> float:
        return 0

    def settimeout(self, seconds: float | None) -> None:
        if seconds != 0:
            raise ValueError("the socket of a transport cannot block")

    setblocking = settimeout

    def shutdown(self, how: int) -> None:
        if how != socket.SHUT_RD:
            self._require_transport().write_eof()
        if how != socket.SHUT_WR:
            self._require_transport().receive(Segment.END, b"")

    def fileno(self) -> int:
        """A real descriptor that is readable if this socket now is. Pools poll idle connections."""
        if self._pair is None:
            self._pair = socket.socketpair()
        if not self._pair:
            return -1
        own, other = self._pair
        other.send(b"!")
        own.recv(KERNEL_BYTES)  # also what an earlier call has left
        if self._transport and self._transport.has_input:
            other.send(b"!")
        return own.fileno()

    def close(self) -> None:
        for end in self._pair or ():
            end.close()
        self._pair = ()

    def _require_transport(self) -> MemoryTransport:
        if self._transport is None:
            raise make_error(errno.ENOTCONN)
        return self._transport
