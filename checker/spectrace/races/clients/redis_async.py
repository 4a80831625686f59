"""Adapts `redis.asyncio` to race tests, as redis_server.py does for the blocking client.

Other calls may run before each command or pipeline is sent, and before its reply reaches the code.
The I/O itself runs apart from the loop's other callbacks (`RoundTrips` in ../round_trips.py), so
that its speed does not change the schedule.

A command such as BLPOP may block until another call pushes. A second connection, the *monitor*,
then asks the server whether it does, and only the calling coroutine waits. Its timeout passes in
virtual time, after which `CLIENT UNBLOCK` ends the wait as the server would.
"""

from __future__ import annotations

import asyncio
import copy
import re
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any
from weakref import WeakKeyDictionary

from spectrace.drivers.aio.patches import wrapping
from spectrace.races.clients.redis_server import (
    describe_commands,
    find_timeout,
    unpack,
)
from spectrace.races.patching import require_members
from spectrace.races.round_trips import (
    POLL_SECONDS,
    Job,
    RoundTrips,
    find_round_trips,
    run_at_once,
)

# The methods whose I/O other clients cannot notice, and which run without a switch.
SILENT = ("connect", "connect_check_health", "disconnect", "can_read", "can_read_destructive")


@contextmanager
def patch(module: Any) -> Iterator[None]:
    owner = getattr(module, "AbstractConnection", module.Connection)
    require_members(module.Connection(), "_reader", "_writer", "_parser")
    client = _Client()
    with ExitStack() as stack:
        stack.enter_context(wrapping(owner, "send_packed_command", client.send))
        stack.enter_context(wrapping(owner, "read_response", client.read))
        for name in vars(owner).keys() & SILENT:
            stack.enter_context(wrapping(owner, name, run_at_once))
        yield


class _Client:
    def __init__(self) -> None:
        # For each connection with a command under way: its id and timeout, if it can block.
        self._sent: WeakKeyDictionary[Any, tuple[int, float] | None] = WeakKeyDictionary()

    async def send(
        self, original: Callable[..., Any], connection: Any, packed: Any, *args: Any, **kwargs: Any
    ) -> Any:
        if (trips := find_round_trips()) and (text := describe_commands(unpack(packed))):
            await trips.switch(text)
            self._sent[connection] = None
            if (timeout := find_timeout(unpack(packed))) is not None:
                self._sent[connection] = (_ask(trips, connection, "CLIENT ID"), timeout)
        return await run_at_once(original, connection, packed, *args, **kwargs)

    async def read(
        self, original: Callable[..., Any], connection: Any, *args: Any, **kwargs: Any
    ) -> Any:
        if (trips := find_round_trips()) is None or connection not in self._sent:
            return await run_at_once(original, connection, *args, **kwargs)
        job = trips.start(original(connection, *args, **kwargs))
        if (blocking := self._sent.pop(connection)) and not trips.poll([job], POLL_SECONDS):
            await _wait(trips, connection, job, *blocking)
        try:
            answer = trips.finish(job)
        except Exception:  # an error reply can be stale, too
            await _switch_after_reply(trips, connection)
            raise
        await _switch_after_reply(trips, connection)
        return answer


async def _switch_after_reply(trips: RoundTrips, connection: Any) -> None:
    try:
        await trips.switch()
    except asyncio.CancelledError:  # as redis-py does, since further answers may be unread
        await connection.disconnect()
        raise


async def _wait(trips: RoundTrips, connection: Any, job: Job, client: int, timeout: float) -> None:
    """Lets other calls run while the server blocks a command. client: its connection's id."""
    monitor = copy.copy(connection)  # with its address and credentials, but not its socket
    monitor._reader = monitor._writer = None
    monitor.set_parser(type(connection._parser))

    def has_answer() -> bool:
        while not job.done():
            if re.search(r" flags=\w*b", str(_ask(trips, monitor, f"CLIENT LIST ID {client}"))):
                return False
            trips.poll([job], POLL_SECONDS)
        return True

    try:
        async with asyncio.timeout(timeout or None):
            await trips.wait_until(has_answer, "data in Redis")
    except TimeoutError:
        _ask(trips, monitor, f"CLIENT UNBLOCK {client} TIMEOUT")
    except BaseException:  # else the command would take data of the next schedule
        _ask(trips, monitor, f"CLIENT UNBLOCK {client} TIMEOUT")
        trips.cancel(job)
        raise
    finally:
        trips.finish(monitor.disconnect())


def _ask(trips: RoundTrips, connection: Any, command: str) -> Any:
    trips.finish(connection.send_command(*command.split()))
    return trips.finish(connection.read_response())
