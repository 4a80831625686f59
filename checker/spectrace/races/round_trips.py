"""Makes the round trip of an async client one step of a race test, however fast its answer comes.

A schedule must repeat, but the number of turns that an event loop needs for `await conn.fetch(…)`
depends on timing, and other callbacks would run in each. So the loop's callbacks and timers are set
aside (`Aside` in loops.py), and the round trip runs alone as a *job*, to its end or until the
server says that it waits. The schedule decides when the request leaves, and when the answer reaches
the code: at both moments the coroutine awaits a future that the scheduler resolves.

The async adapters in clients/ are built on `RoundTrips`. `switch_at` lets users do the same for
their own client library, whether it is async or not.
"""

from __future__ import annotations

import asyncio
import inspect
import reprlib
from collections.abc import Awaitable, Callable, Collection, Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from typing import Any

from spectrace.drivers.aio.patches import wrapping
from spectrace.races.loops import Aside
from spectrace.races.native_writes import run_known
from spectrace.races.schedules import Kind
from spectrace.races.tasks import MAIN, local, uncontrolled

POLL_SECONDS = 0.001  # how often a server is asked; no result depends on it
CANCEL_SECONDS = 2.0

Job = asyncio.Future[Any]


class RoundTrips(Aside):
    """The round trips of one loop. Any thread may run them, since the loop's own is paused then."""

    def start(self, operation: Awaitable[Any]) -> Job:
        with self.running():
            job = asyncio.ensure_future(operation, loop=self.loop)
        self.jobs = [*(other for other in self.jobs if not other.done()), job]
        return job

    def poll(self, jobs: Collection[Job], seconds: float | None) -> bool:
        """Runs until one of the jobs is done. False if the time has passed first."""
        return self.run_until(lambda: any(job.done() for job in jobs), seconds)

    def finish(self, operation: Awaitable[Any]) -> Any:
        """Runs an operation to its end and returns its result. No other call runs meanwhile."""
        job = self.start(operation)
        self.poll([job], None)
        return job.result()

    def cancel(self, job: Job) -> None:
        with self.running():
            job.cancel()
        if self.poll([job], CANCEL_SECONDS) and not job.cancelled():
            job.exception()  # or asyncio would log it

    async def switch(self, text: str | None = None) -> None:
        """Lets other calls run, and then notes the step that follows, if it has a text."""
        if local.task and local.task.can_switch():
            await self._pause(None)
        if text:
            note_step(text)

    async def exchange(self, request: Callable[[], Awaitable[Any]], text: str) -> Any:
        """Switches before the request arrives, and before its answer does."""
        try:
            await self.switch(text)
        except asyncio.CancelledError:  # in reality it is sent by now, as libraries assume
            note_step(text)
            with suppress(Exception):
                async with asyncio.timeout(0):
                    await request()
            raise
        try:
            result = await request()
        except Exception:
            await self.switch()
            raise
        await self.switch()
        return result

    async def switch_around(self, operation: Callable[[], Awaitable[Any]], text: str) -> Any:
        return await self.exchange(partial(run_at_once, operation), text)

    async def wait_until(self, ready: Callable[[], object], text: str) -> None:
        if not ready():
            note_step(text, is_wait=True)
            await self._pause(ready)

    async def _pause(self, ready: Callable[[], object] | None) -> None:
        """Suspends this coroutine until `ready()` is true and the scheduler chooses it."""
        task = local.task
        if task is None or task.is_stopped:
            raise asyncio.CancelledError
        scheduler, future = task.scheduler, self.loop.create_future()

        def end() -> None:
            scheduler.loops.has_arrival |= task.number == MAIN
            self.loop.call_soon_threadsafe(_resolve, future)

        event = scheduler.add_event(task, end, ready=ready, is_relaying=ready is None)
        event.hold_back_late_work()
        try:
            await future
        finally:
            scheduler.remove_event(event)


def _resolve(future: Job) -> None:
    if not future.done():
        future.set_result(None)


def note_step(text: str, is_wait: bool = False) -> None:
    if task := local.task:
        task.scheduler.findings.note_statement(text)
        if task.can_switch() and task.scheduler.is_settling:
            task.record(Kind.STATEMENT, text, None, is_wait)


def find_round_trips() -> RoundTrips | None:
    """Returns the running loop's `RoundTrips`; None if it is unscheduled or in a round trip."""
    loop = asyncio._get_running_loop()
    if local.task is None or not isinstance(loop, asyncio.BaseEventLoop):
        return None
    scheduler = local.task.scheduler
    trips = scheduler.loops.asides.get(loop)
    if not isinstance(trips, RoundTrips):
        trips = scheduler.loops.asides[loop] = RoundTrips(loop, scheduler)
    return trips


async def run_at_once(original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    """Runs I/O without a switch. It wraps what takes no time, or is a part of a larger step."""
    operation = original(*args, **kwargs)
    trips = find_round_trips()
    return trips.finish(operation) if trips else await operation


async def switch_and_connect(original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    """Wraps connecting. Other calls may run first, or this one may be cancelled.

    That stands for any moment of the handshake, since a library drops a connection that is half
    open, and nothing else has it yet.
    """
    if trips := find_round_trips():
        await trips.switch("connect")
    return await run_at_once(original, *args, **kwargs)


async def close_and_switch(closing: Awaitable[Any]) -> None:
    """Closes a connection. A library marks it as closed before it waits, so the switch is last."""
    await run_at_once(lambda: closing)
    if trips := find_round_trips():
        note_step("close")
        await trips.switch()


def run_as_client(function: Callable[[], Any]) -> Any:
    """Runs a function of a client with no switch at its files or sockets."""
    if (task := local.task) is None or task.is_in_client:
        return function()
    task.is_in_client = True
    try:
        return run_known(task, function)
    finally:
        task.is_in_client = False


@contextmanager
def switch_at(owner: object, *names: str) -> Iterator[None]:
    """Lets other threads run before and after each call of these functions of a class or module.

    Each call counts as one step, whatever it does with sockets, files or child processes.
    """

    def call(name: str, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
        is_async = inspect.iscoroutinefunction(original)
        if (switcher := find_round_trips() if is_async else local.task) is None:
            return original(*args, **kwargs)
        is_method = isinstance(owner, type) and not isinstance(members[name], staticmethod)
        with uncontrolled():
            text = f"{name}({', '.join(map(reprlib.repr, args[is_method:]))})"
        operation = partial(run_as_client, partial(original, *args, **kwargs))
        return switcher.switch_around(operation, text)

    members = {name: inspect.getattr_static(owner, name, None) for name in names}
    with ExitStack() as stack:
        for name in names:
            stack.enter_context(wrapping(owner, name, partial(call, name)))
        yield
