"""asyncpg and psycopg's `AsyncConnection`: switches around each statement, and waits for locks."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from functools import partial
from typing import Any
from weakref import WeakKeyDictionary

from spectrace.testing.aio.patches import wrapping
from spectrace.testing.concurrent.clients.postgresql import (
    DEADLOCK_TEXT,
    IN_ERROR,
    IN_TRANSACTION,
    Server,
)
from spectrace.testing.concurrent.clients.psycopg3_library import Psycopg, describe_steps
from spectrace.testing.concurrent.round_trips import (
    CANCEL_SECONDS,
    POLL_SECONDS,
    Job,
    RoundTrips,
    find_round_trips,
    run_at_once,
)
from spectrace.testing.concurrent.statements import describe
from spectrace.testing.errors import DriverError

# The methods of asyncpg's protocol. What its caches may save is no switch, for the sake of replays.
STATEMENTS = ("query", "bind_execute", "bind_execute_many", "execute", "copy_in", "copy_out")
SILENT = ("prepare", "bind", "close_portal", "close_statement")


@dataclass
class _Backend:
    """A connection, in terms that do not depend on its library."""

    address: object
    pid: int
    open_monitor: Callable[[ExitStack], Callable[[str], Any]]
    """Returns a function from a query to its rows."""
    roll_back: Callable[[], object]
    make_deadlock: Callable[[], Exception]
    timeout: float | None = None
    """The virtual seconds for which its statement may wait."""


class _AsyncServer(Server):
    """What is pending are jobs of the real loop."""

    def __init__(self, trips: RoundTrips, model: _Backend) -> None:
        super().__init__()
        self._trips = trips
        self._model = model
        self._backends: set[int] = set()

    def _open_monitor(self, opened: ExitStack) -> Callable[[str], Any]:
        return self._model.open_monitor(opened)

    def _list_backends(self) -> set[int]:
        return self._backends

    def _has_answer(self, pending: Iterable[Any], milliseconds: int = 0) -> bool:
        return self._trips.poll(list(pending), milliseconds / 1000)

    async def run(
        self, backend: _Backend, text: str | None, statement: Callable[[], Awaitable[Any]]
    ) -> Any:
        request = partial(self._send, backend, statement)
        return await (self._trips.exchange(request, text) if text else request())

    async def _send(self, backend: _Backend, statement: Callable[[], Awaitable[Any]]) -> Any:
        trips = self._trips
        self._model = backend
        self._backends.add(backend.pid)
        trips.cleanups[self, backend.pid] = backend.roll_back
        job = trips.start(statement())
        if not trips.poll([job], POLL_SECONDS):
            async with asyncio.timeout(backend.timeout):
                await self._wait(backend, job)
        return job.result()

    async def _wait(self, backend: _Backend, job: Job) -> None:
        pid = backend.pid
        self.pending[pid] = job
        self._trips.cleanups[job] = partial(self._abort, pid, job)  # `finally` may be interrupted
        try:
            while True:
                await self._trips.wait_until(partial(self.can_go_on, pid), "a lock in PostgreSQL")
                if job.done():
                    return
                await self._trips.switch("deadlock")  # another caller may be the victim
                if self.is_deadlocked(pid):
                    raise backend.make_deadlock()
        finally:
            del self.pending[pid]
            self._abort(pid, job)

    def _abort(self, pid: int, job: Job) -> None:
        if not job.done():  # it is the victim, or its caller is cancelled
            self.query(f"SELECT pg_cancel_backend({pid})")
            self._trips.poll([job], CANCEL_SECONDS)
        self._trips.cancel(job)


class _Client:
    def __init__(self, module: Any) -> None:
        self._module = module
        self._servers: dict[object, _AsyncServer] = {}

    def _find_server(self, trips: RoundTrips, backend: _Backend) -> _AsyncServer:
        key = (trips, backend.address)
        if key not in self._servers:
            self._servers[key] = trips.opened.enter_context(closing(_AsyncServer(trips, backend)))
        return self._servers[key]


class _AsyncPsycopg(_Client):
    async def wait(
        self, original: Callable[..., Any], connection: Any, steps: Any, *args: Any, **kwargs: Any
    ) -> Any:
        statement = partial(original, connection, steps, *args, **kwargs)
        if (trips := find_round_trips()) is None or connection.closed:
            return await statement()
        library, info = Psycopg(self._module), connection.info

        def roll_back() -> None:
            if info.transaction_status in (IN_TRANSACTION, IN_ERROR):
                library.roll_back(connection)

        monitor = partial(library.open_monitor, connection)
        address = (info.host, info.port)
        backend = _Backend(address, info.backend_pid, monitor, roll_back, library.make_deadlock)
        text = describe_steps(connection, steps)
        return await self._find_server(trips, backend).run(backend, text, statement)


class _Asyncpg(_Client):
    def __init__(self, module: Any) -> None:
        super().__init__(module)
        self._origins: WeakKeyDictionary[Any, partial[Any]] = WeakKeyDictionary()

    async def connect(self, original: Callable[..., Any], **options: Any) -> Any:
        if (trips := find_round_trips()) is None:
            return await original(**options)
        connect = partial(original, **options | {"loop": trips.loop})
        connection = trips.finish(connect())
        self._origins[connection._protocol] = connect
        return connection

    async def call(
        self, name: str, original: Callable[..., Any], protocol: Any, /, *args: Any, **kwargs: Any
    ) -> Any:
        statement = partial(original, protocol, *args, **kwargs)
        if (trips := find_round_trips()) is None:
            return await statement()
        if (connect := self._origins.get(protocol)) is None:
            raise DriverError("a connection of asyncpg is older than the run", "open it in `setup`")

        def open_monitor(opened: ExitStack) -> Callable[[str], Any]:
            monitor = trips.finish(connect())
            opened.callback(monitor.terminate)
            return lambda query: trips.finish(monitor.fetch(query))

        def roll_back() -> None:
            if protocol.is_in_transaction() and not protocol.is_closed():
                trips.finish(protocol.query("ROLLBACK", None))

        deadlock = partial(self._module.DeadlockDetectedError, DEADLOCK_TEXT)
        address, pid = connect.keywords["addr"], protocol.get_server_pid()
        given = kwargs["timeout"] if "timeout" in kwargs else args[-1]
        timeout = (
            None if given is self._module.protocol.NO_TIMEOUT else protocol._get_timeout(given)
        )
        backend = _Backend(address, pid, open_monitor, roll_back, deadlock, timeout)
        text = None
        if name in STATEMENTS:
            query, values, *_ = *args, *kwargs.values()
            text = describe(getattr(query, "query", query), "bind" in name and values)
        return await self._find_server(trips, backend).run(backend, text, statement)


@contextmanager
def patch(module: Any) -> Iterator[None]:
    wrappers: list[tuple[object, str, Callable[..., Any]]]
    if module.__name__ == "asyncpg":
        client, protocol = _Asyncpg(module), module.protocol.Protocol
        wrappers = [(protocol, name, partial(client.call, name)) for name in STATEMENTS + SILENT]
        wrappers.append((protocol, "close", run_at_once))
        wrappers.append((module.connect_utils, "_connect_addr", client.connect))
    else:
        wrappers = [(module.AsyncConnection, "wait", _AsyncPsycopg(module).wait)]
        wrappers.append((module.AsyncConnection, "connect", run_at_once))
    with ExitStack() as stack:
        for wrapper in wrappers:
            stack.enter_context(wrapping(*wrapper))
        yield
