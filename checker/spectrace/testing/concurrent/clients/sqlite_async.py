"""aiosqlite: switches around each job of a connection's thread, and waits as in `sqlite`."""

from __future__ import annotations

import asyncio
import sqlite3
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any

from spectrace.testing.aio.patches import wrapping
from spectrace.testing.concurrent.round_trips import find_round_trips, get_round_trips, run_at_once
from spectrace.testing.concurrent.sqlite import (
    abandon_transaction,
    find_implicit_level,
    is_legacy,
    read_timeout,
    run_without_waiting,
    split_script,
    would_wait,
)
from spectrace.testing.concurrent.statements import describe


@contextmanager
def patch(aiosqlite: Any) -> Iterator[None]:
    client = _Client()
    with (
        wrapping(aiosqlite.Connection, "_connect", run_at_once),
        wrapping(aiosqlite.Connection, "_execute", client.execute),
        wrapping(aiosqlite.Connection, "close", client.close),
    ):
        yield


class _Client:
    def __init__(self) -> None:
        self._moves = 0  # the jobs that may have released a lock
        self._users: dict[Any, object] = {}  # the task whose job a connection has begun

    async def _run_alone(self, connection: Any, job: Callable[[], Awaitable[Any]]) -> Any:
        """The thread of a connection ends one job before it begins the next."""
        task = asyncio.current_task()
        if self._users.get(connection) is task:
            return await job()
        while connection in self._users:
            await get_round_trips().wait_until(
                lambda: connection not in self._users, "its connection"
            )
        self._users[connection] = task
        try:
            return await job()
        finally:
            del self._users[connection]

    def _has_moved(self, moves: int) -> bool:
        return self._moves != moves

    async def close(self, original: Callable[..., Any], connection: Any) -> None:
        close = partial(run_at_once, original, connection)
        trips = find_round_trips()
        await (self._run_alone(connection, close) if trips else close())
        self._moves += 1
        if trips:
            await trips.switch()

    async def _run_script(
        self, original: Callable[..., Any], connection: Any, job: Any, script: str
    ) -> Any:
        """Runs the statements one by one, so that others can come between, and none is repeated."""
        database = connection._conn
        at_once = partial(run_at_once, original, connection)
        if await at_once(is_legacy, database) and database.in_transaction:
            await connection.commit()
        level = await at_once(find_implicit_level, database)
        cursor = await at_once(job, "")
        if level is not None:  # a script begins no transaction
            await at_once(setattr, database, "isolation_level", None)
        try:
            for sql in split_script(script):
                await connection.execute_fetchall(sql)
        finally:
            if level is not None:
                await at_once(setattr, database, "isolation_level", level)
        return cursor

    async def execute(
        self, original: Callable[..., Any], connection: Any, job: Any, /, *args: Any, **kwargs: Any
    ) -> Any:
        if (trips := find_round_trips()) is None:
            return await original(connection, job, *args, **kwargs)
        name = getattr(job, "__name__", "")
        if name == "executescript":
            script = partial(self._run_script, original, connection, job, *args)
            # It goes on if its caller is cancelled.
            return await asyncio.shield(self._run_alone(connection, script))
        if name == "executemany":  # an iterator cannot be tried again
            args = (args[0], list(args[1]))
        text = describe(*args[:2]) if "execute" in name else name
        database, statement = connection._conn, partial(job, *args, **kwargs)

        def run(*call: Any) -> Any:
            return trips.finish(original(connection, *call))

        async def retry() -> Any:
            if text.lower().startswith("pragma busy_timeout"):
                return run(statement)
            milliseconds = run(read_timeout, database)
            attempt = partial(run, run_without_waiting, database, statement, milliseconds)
            with suppress(TimeoutError):
                async with asyncio.timeout(milliseconds / 1000):
                    while milliseconds:
                        try:
                            return attempt()
                        except sqlite3.OperationalError as error:
                            if not run(would_wait, database, text, error):
                                raise
                        has_moved = partial(self._has_moved, self._moves)
                        await trips.wait_until(has_moved, "the database is locked")
            return attempt()

        async def move() -> Any:
            trips.cleanups[connection] = partial(run, abandon_transaction, database)
            try:
                return await retry()
            finally:
                self._moves += 1

        return await trips.exchange(partial(self._run_alone, connection, move), text)
