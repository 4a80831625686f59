"""Accepts the incoming TCP connections of a real cluster node.

A peer first proves that it is another node or a client of this cluster (../handshake.py). The
frames that it then sends are passed to the node as messages or requests. Any other connection is
closed, and reported to the user.
"""

from __future__ import annotations

import asyncio
import errno
import os
import time
from collections.abc import Callable, Mapping
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace_impl.runtime.handshake import admit
from spectrace_impl.runtime.membership import Credentials, Endpoint
from spectrace_impl.runtime.node.connections import ConnectionLink
from spectrace_impl.runtime.node.links import PeerLink
from spectrace_impl.runtime.store.kv import Command
from spectrace_impl.runtime.wire import CLIENT, MAX_SHORT_FRAME, BadFrame, read_frame, read_message

LISTEN_TIMEOUT = 3.0  # seconds to wait for a port in use, by a node that is still stopping
INTRODUCTION_TIMEOUT = 10.0  # seconds
REPORT_INTERVAL = 10.0  # seconds between two reports of invalid connections


class NodeError(UsageError):
    """A node cannot run; the message is for the user."""


class NodeServer:
    """The listening socket of one node.

    `nodes`: the links to the other nodes, by name.
    `receive`: called with the sender, the connection, and number and body of a message; raises
    BadFrame.
    `request`: called with the command of a client and the connection.
    `tell`: called with reports for the user.
    `abort`: called with an unexpected exception.
    """

    def __init__(
        self,
        name: str,
        endpoint: Endpoint,
        nodes: Mapping[str, PeerLink],
        receive: Callable[[str, asyncio.StreamWriter, int, bytes], None],
        request: Callable[[Command, asyncio.StreamWriter], None],
        tell: Callable[[dict[str, Any]], None],
        credentials: Credentials,
        abort: Callable[[BaseException], None],
    ) -> None:
        self.abort = abort
        self.credentials = credentials
        self.name = name
        self.endpoint = endpoint
        self.nodes = nodes
        self.receive = receive
        self.request = request
        self.tell = tell
        self.listener: asyncio.Server | None = None
        self.connections: set[asyncio.Task[None]] = set()
        self.invalid = 0  # invalid connections since the last report
        self.next_report = 0.0

    async def start(self) -> None:
        """Listens at the endpoint. Raises NodeError."""
        host, port = self.endpoint
        end = time.monotonic() + LISTEN_TIMEOUT
        tls = self.credentials.accepting
        # asyncio does the handshake of TLS before `_serve`, whose time limit does not cover it
        limit = INTRODUCTION_TIMEOUT if tls else None
        while self.listener is None:
            try:
                self.listener = await asyncio.start_server(
                    self._accept, host, port, ssl=tls, ssl_handshake_timeout=limit
                )
            except OSError as why:
                if why.errno != errno.EADDRINUSE or time.monotonic() > end:
                    text = os.strerror(why.errno) if why.errno and why.errno > 0 else str(why)
                    raise NodeError(f"{self.name} cannot listen at {host}:{port}: {text}") from None
                await asyncio.sleep(0.1)

    async def close(self) -> None:
        if self.listener:
            self.listener.close()
        for task in self.connections:
            task.cancel()
        await asyncio.gather(*self.connections, return_exceptions=True)

    def _accept(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Makes the task itself: asyncio prints a traceback if its own is cancelled unstarted."""
        if self.listener and not self.listener.is_serving():
            writer.close()  # accepted just before `close`; its peer must find the node's successor
            return
        task = asyncio.create_task(self._serve(reader, writer))
        self.connections.add(task)
        task.add_done_callback(self.connections.discard)
        task.add_done_callback(lambda _: writer.close())  # the peer must not wait for an answer

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        peer = None
        try:
            async with asyncio.timeout(INTRODUCTION_TIMEOUT):
                peer = await admit(self.credentials, self.name, reader, writer)
            if peer == CLIENT:
                await self._serve_client(reader, writer)  # ends only by an exception
            if peer not in self.nodes:
                raise BadFrame("it is neither a client nor another node")
            if isinstance(link := self.nodes[peer], ConnectionLink):
                await link.accept(reader, writer)
                return
            link.target_is_up.set()
            while True:
                self.receive(peer, writer, *await read_message(reader))
        except (BadFrame, RecursionError) as why:
            self._report(writer, str(why))
        except asyncio.IncompleteReadError as why:
            if peer is None and why.partial:
                self._report(writer, "it ends in the middle of a frame")
        except TimeoutError:
            self._report(writer, "it did not identify itself")
        except OSError, asyncio.CancelledError:
            pass
        except Exception as why:
            self.abort(why)

    async def _serve_client(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        while True:
            match await read_frame(reader, MAX_SHORT_FRAME):
                case [str() as session, number, str() as op, *args] if type(number) is int:
                    self.request(Command(session, number, op, tuple(args)), writer)
                case other:
                    raise BadFrame(f"{str(other)[:60]} is not a request")

    def _report(self, writer: asyncio.StreamWriter, why: str) -> None:
        """Reports an invalid connection, at most once in an interval."""
        self.invalid += 1
        if time.monotonic() >= self.next_report:
            who = ":".join(map(str, (writer.get_extra_info("peername") or ("somebody",))[:2]))
            more = f" ({self.invalid - 1:,} more since the last report)" if self.invalid > 1 else ""
            self.tell({"odd": f"closed a connection from {who}: {why}{more}"})
            self.invalid = 0
            self.next_report = time.monotonic() + REPORT_INTERVAL
