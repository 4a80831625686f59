"""Sockets in memory, with which an unchanged client library runs while the code leads.

The driver or the code listens on a host and port. From then on, the loop's `create_connection`
opens a connection of the simulated network (connections.py), and each *segment* is a step:

    client                        server
    a request to connect    ─▶    the driver's coroutine starts
    `connect` returns       ◀─    an acceptance
    write(b"PING")          ─▶    bytes
    close()                 ─▶    the end of the stream

A stream has no messages. So a step delivers one write, or a *portion*: any start of all the bytes
on their way, at times with the end behind them. An end learns of a break by a reset, by the end of
the stream, as when a proxy closes, or by a timeout. A break before the request to connect has
arrived is a refusal, or an error of routing. After a crash, any request may be refused until one
is accepted.
"""

from __future__ import annotations

import asyncio
import errno
import inspect
import ipaddress
import random
import socket
from collections.abc import Callable
from contextlib import ExitStack, closing, suppress
from functools import partial
from itertools import takewhile
from typing import Any, NamedTuple

from spectrace.drivers.aio.patches import SharedContext, wrapping
from spectrace.drivers.aio.server import MemoryServer
from spectrace.drivers.aio.transport import (
    ERRORS,
    HANG_UPS,
    Address,
    MemoryTransport,
    Segment,
    make_error,
)
from spectrace.drivers.errors import DriverError
from spectrace.drivers.leading.connections import TcpNetwork
from spectrace.drivers.leading.events import Connection, End, Envelope, Process

CLIENT = Process(None, "the client")  # it stands for code that belongs to no process
FIRST_PORT = 40_000  # of the clients
FIRST_FREE_PORT = 30_000  # for servers that ask for any
ANY_HOST = (None, "", "0.0.0.0", "::")
REPLACED = ("create_connection", "getaddrinfo", "sock_connect", "start_tls")  # of the loop

_active: list[SocketNetwork] = []  # those that listen, in any thread


class Listener(NamedTuple):
    name: str
    process: Process
    serve: Callable[..., Any] | MemoryServer | None

    @property
    def is_bound(self) -> bool:
        return bool(self.serve.sockets if isinstance(self.serve, MemoryServer) else self.serve)


class SocketNetwork(TcpNetwork):
    """A tcp network that also has the sockets of one behaviour."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.listeners: dict[Address, Listener] = {}
        self.reached: set[str] = set()
        """The names of the listeners to which the code has tried to connect."""
        self.has_lost_process = False
        """Has a crash or stop hit a process with a listener or a socket?"""
        self._silent: set[Process] = set()  # the servers that may not listen again yet
        self._hosts = {"localhost": "127.0.0.1"}
        self._on_any_host: set[Address] = set()  # these are reached as localhost, too
        self._dialling: dict[End, asyncio.Future[None]] = {}
        self._connected: dict[socket.socket, MemoryTransport] = {}  # by `sock_connect`
        self._opened = ExitStack()

    def attach(self) -> None:
        """Lets the code listen on the event loop of the behaviour."""
        self._loop = self._runtime.loop
        self._replace("create_server")

    def listen(self, host: str, port: int, serve: Any) -> None:
        if not (isinstance(host, str) and type(port) is int and (serve is None or callable(serve))):
            hint = 'write `self.network.listen("Server", 6379, self.serve)`'
            self._loop.refuse("`listen` needs a host, a port and an async function", hint)
        self._add_listener(host, port, serve)

    def _add_host(self, host: str) -> str:
        """Returns its IP address."""
        try:
            self._hosts[host.lower()] = str(ipaddress.ip_address(host))
        except ValueError:
            self._hosts.setdefault(host.lower(), f"127.0.1.{len(self._hosts)}")
        return self._hosts[host.lower()]

    def _add_listener(self, host: str, port: int, serve: Any) -> None:
        if not self.listeners:
            self._take_over_loop()
        named = self.find_process(host)
        assert named
        process = named if named.kind else self.find_sender() or named
        self.listeners[self._add_host(host), port] = Listener(f"{host}:{port}", process, serve)

    def _replace(self, name: str) -> None:
        setattr(self._loop, name, getattr(self, name))
        self._opened.callback(delattr, self._loop, name)

    def _take_over_loop(self) -> None:
        for name in REPLACED:
            self._replace(name)
        self._opened.enter_context(_PATCHED)
        _active.append(self)
        self._opened.callback(_active.remove, self)

    def close(self) -> None:
        super().close()
        self._opened.close()
        for connection in self.connections:
            for end in connection.ends:
                if end.socket:
                    end.socket.abandon()  # or its finalizer would warn

    def crash(self, process: Process, is_for_good: bool, spares: bool) -> None:
        owners = {end.process for x in self.connections for end in x.ends if end.socket}
        owners |= {listener.process for listener in self.listeners.values()}
        self.has_lost_process |= process in owners
        self._silent.add(process)
        for address, listener in self.listeners.items():
            if listener.process == process and isinstance(listener.serve, MemoryServer):
                self.listeners[address] = listener._replace(serve=None)
        super().crash(process, is_for_good, spares)

    def find_address(self, host: Any, port: Any) -> Address | None:
        name = host.decode() if isinstance(host, bytes) else str(host)
        ip = self._hosts.get(name.lower(), name)
        found = [x for x in self.listeners if str(x[1]) == str(port)]
        reached = [x for x in found if x[0] == ip]
        if not reached and ip in ("127.0.0.1", "::1"):
            reached = [x for x in found if x in self._on_any_host]
        return next(iter(reached), None)

    def _require_address(self, host: Any, port: Any) -> Address:
        names = " and ".join(listener.name for listener in self.listeners.values())
        return self.find_address(host, port) or self._loop.refuse(
            f"the code connects to {host}:{port}, but the driver listens only on {names}",
            "call `self.network.listen` for it; with `serve=None`, it refuses connections",
        )

    # ── in place of the methods of the loop ──

    async def getaddrinfo(self, host: Any, port: Any, **options: Any) -> list[Any]:
        return _describe_address(self._require_address(host, port))

    async def sock_connect(self, sock: socket.socket, address: Any) -> None:
        self._connected[sock] = await self._dial(self._require_address(*address[:2]))

    async def create_connection(
        self, protocol_factory: Any, host: Any = None, port: Any = None, **options: Any
    ) -> tuple[MemoryTransport, Any]:
        if options.get("ssl"):
            await self.start_tls()
        if (sock := options.get("sock")) is None:
            transport = await self._dial(self._require_address(host, port))
        else:
            sock.close()
            if sock not in self._connected:
                self.refuse_raw_socket()
            transport = self._connected.pop(sock)
        transport.start(protocol := protocol_factory())
        try:
            await asyncio.sleep(0)  # for `connection_made`
            await asyncio.sleep(0)  # for what that has scheduled
        except BaseException:
            transport.close()
            raise
        return transport, protocol

    async def create_server(
        self, protocol_factory: Any, host: Any = None, port: Any = None, **options: Any
    ) -> MemoryServer:
        if options.get("ssl"):
            await self.start_tls()
        if sock := options.get("sock"):
            host, port, *_ = self._opened.enter_context(sock).getsockname()
        hosts = [host] if host is None or isinstance(host, str) else list(host)
        port = int(port or 0) or FIRST_FREE_PORT + len(self.listeners)
        # Each process is a machine of its own, so several can have one port.
        own = str(sender.identity) if (sender := self.find_sender()) else "localhost"
        names = [own if x in ANY_HOST else x for x in hosts]
        addresses = [(self._add_host(name), port) for name in names]
        if any(x in self.listeners and self.listeners[x].is_bound for x in addresses):
            raise make_error(errno.EADDRINUSE)
        self._on_any_host.update(x for x, given in zip(addresses, hosts) if given in ANY_HOST)
        server = MemoryServer(self._loop, addresses[0], protocol_factory)
        self._opened.callback(server.socket.close)
        for name in names:
            self._add_listener(name, port, server)
        if options.get("start_serving", True):
            await server.start_serving()
        return server

    async def start_tls(self, *args: Any, **options: Any) -> None:
        self._loop.refuse("sockets in memory have no TLS", "let the client connect without it")

    def refuse_raw_socket(self) -> None:
        self._loop.refuse(
            "the code connects a socket outside asyncio, which sockets in memory cannot serve",
            "use a client that calls `asyncio.open_connection` or `loop.create_connection`",
        )

    async def _dial(self, address: Address) -> MemoryTransport:
        listener = self.listeners[address]
        self.reached.add(listener.name)
        number = sum(bool(x.ends[0].socket) for x in self.connections)
        connection = self.open(self.find_sender() or CLIENT, listener.process, number, None)
        client, server = connection.ends
        server.is_open = True  # a stopped one still has to refuse
        own = "127.0.0.1", FIRST_PORT + number
        transport = client.socket = self._make_transport(client, own, address)
        server.socket = transport.peer = self._make_transport(server, address, own)
        transport.peer.peer = transport
        connection.key = self._send(client, Segment.DIAL).key
        connection.is_accepted = False
        if server.process in self._silent:  # whichever arrives first decides
            self.transmit(client, Segment.REFUSAL, b"")
        self._dialling[client] = self._loop.create_future()
        try:
            await self._dialling[client]
        except BaseException:
            transport.abort()
            raise
        return transport

    def _make_transport(self, end: End, own: Address, other: Address) -> MemoryTransport:
        send, on_close = partial(self._send, end), partial(self._close, end)
        return MemoryTransport(self._loop, own, other, send, on_close)

    # ── the network ──

    def _send(self, end: End, segment: Segment, data: bytes = b"") -> Envelope:
        connection = end.connection
        is_ordered = segment not in (Segment.RESET, Segment.REFUSAL)
        envelope = self.transmit(end.other, segment, data, *[end.other] * is_ordered)
        self.note_sent(envelope)
        if connection.is_broken:
            self.pending.pop(envelope.key, None)
        elif data and not end.other.is_open:
            self._reset(end)
        connection.is_broken |= not is_ordered
        return envelope

    def _close(self, end: End) -> None:
        """Bytes that come to a closed socket are answered with a reset."""
        has_bytes = any(x.end is end and x.content for x in self.pending.values())
        self.shut(end)
        if has_bytes and not end.connection.is_broken:
            self._reset(end.other)

    def _reset(self, end: End) -> None:
        end.connection.is_broken = True
        self.transmit(end, Segment.RESET, b"")

    def sever(self, connection: Connection) -> None:
        client, server = connection.ends
        if not client.socket:
            super().sever(connection)
            return
        connection.is_broken = True
        if not connection.is_accepted:
            self.shut(server)
            self.transmit(client, Segment.UNREACHABLE, b"")
            self.transmit(client, Segment.REFUSAL, b"")
            return
        self.transmit(client, Segment.TIMEOUT, b"")
        for end in connection.ends:
            self.transmit(end, Segment.RESET, b"")
            self.transmit(end, Segment.END, b"")

    def deliver(self, envelope: Envelope, seed: int | None = None) -> bytes:
        """Returns the bytes that arrive. seed: decides the size of a portion."""
        end, segment = envelope.end, Segment(envelope.name)
        assert end and end.socket
        if segment is Segment.BYTES:
            data = self._take_bytes(envelope, seed)
            end.socket.receive(segment, data)
            behind = next((x for x in self.pending.values() if x.end is end), None)
            if behind and not behind.content and seed is not None and seed % 2:
                self.deliver(behind)  # as when a server answers and closes
            return data
        del self.pending[envelope.key]
        if not envelope.lanes:  # a notice. After the end of the stream, a write may yet fail
            self.shut(end, lambda x: x.name is Segment.RESET)
        if not end.connection.is_accepted and segment is not Segment.DIAL:
            self.shut(end.other)
        if segment is Segment.DIAL:
            self._accept(end, end.socket)
        elif (dial := self._dialling.pop(end, None)) is None:
            end.socket.receive(segment, b"")
        elif segment is Segment.ACCEPTANCE and not dial.done():
            dial.set_result(None)
        elif not dial.done():
            dial.set_exception(make_error(ERRORS.get(segment, errno.ECONNRESET)))
        return b""

    def _take_bytes(self, first: Envelope, seed: int | None) -> bytes:
        pending = self.pending
        lane = [x for x in pending.values() if x.lanes == first.lanes]
        writes = list(takewhile(lambda x: x.name is Segment.BYTES, lane))
        size = len(first.content) - first.taken
        if seed is not None:
            total = sum(len(x.content) - x.taken for x in writes)
            rng = random.Random(f"{seed} {total}")
            size = rng.choice([total, rng.randint(1, total)])
        data = b""
        for write in writes:
            part = write.content[write.taken :][: size - len(data)]
            data += part
            write.taken += len(part)
            if write.taken == len(write.content):
                del pending[write.key]
        return data

    def deliver_next(self) -> bool:
        """Delivers the oldest segment, as `setup` and `teardown` need. False if there is none."""
        for envelope in self.find_deliveries().values():
            if envelope.end and envelope.end.socket:
                self._runtime.act_as(envelope.receiver.identity)
                self.deliver(envelope)
                self._runtime.act_as(None)
                return True
        return False

    def _accept(self, end: End, transport: MemoryTransport) -> None:
        serve = self.listeners[transport.get_extra_info("sockname")].serve
        is_serving = serve.is_serving() if isinstance(serve, MemoryServer) else serve is not None
        if not is_serving or end.process in self.stopped:
            self._send(end, Segment.REFUSAL)
            self.shut(end)
            return
        if end.process in self._silent:
            self._silent.remove(end.process)
            for other in (x for x in self.connections if x.ends[1].process == end.process):
                if not other.is_broken:
                    self.shut(other.ends[0], lambda x: x.name is not Segment.REFUSAL)
        end.connection.is_accepted = True
        self._send(end, Segment.ACCEPTANCE)
        if isinstance(serve, MemoryServer):
            serve.accept(transport)
        elif serve:
            self._loop.create_task(_serve(serve, transport))


async def _serve(serve: Callable[..., Any], transport: MemoryTransport) -> None:
    reader = asyncio.StreamReader()
    transport.start(protocol := asyncio.StreamReaderProtocol(reader))
    await asyncio.sleep(0)  # for `connection_made`
    writer = asyncio.StreamWriter(transport, protocol, reader, asyncio.get_running_loop())
    with closing(writer), suppress(*HANG_UPS):
        if not inspect.isawaitable(serving := serve(reader, writer)):
            raise DriverError("the function that `listen` gets must be async")
        await serving


def _describe_address(address: Address) -> list[Any]:
    return [(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", address)]


def _resolve(original: Any, host: Any, port: Any, *args: Any, **options: Any) -> Any:
    found = next(filter(None, (x.find_address(host, port) for x in _active)), None)
    return _describe_address(found) if found else original(host, port, *args, **options)


def _connect(original: Any, sock: socket.socket, address: Any) -> Any:
    for network in _active if isinstance(address, tuple) else ():
        if network.find_address(*address[:2]):
            network.refuse_raw_socket()
    return original(sock, address)


def _patch() -> ExitStack:
    """Keeps a blocking client from reaching a real server at an address of the driver."""
    stack = ExitStack()
    stack.enter_context(wrapping(socket, "getaddrinfo", _resolve))
    for name in ("connect", "connect_ex"):
        stack.enter_context(wrapping(socket.socket, name, _connect))
    return stack


_PATCHED = SharedContext(_patch)
