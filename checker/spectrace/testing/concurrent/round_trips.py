"""Lets async callers use real sockets, through the client libraries that are patched.

The virtual event loop has no I/O. Each round trip runs on a real loop beside it, to its end or
until the server says that it waits, so no schedule depends on how fast an answer comes.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Collection, Hashable
from contextlib import ExitStack, suppress
from contextvars import ContextVar
from functools import partial
from typing import Any

from spectrace.testing.aio.loop import VirtualLoop, without_running_loop

POLL_SECONDS = 0.001  # how often a server is asked; no result depends on it
CANCEL_SECONDS = 2.0

Job = asyncio.Future[Any]


class _RealLoop(asyncio.SelectorEventLoop):
    time = staticmethod(time.monotonic)  # a driver may patch the module


class RoundTrips:
    """Serves all schedules of a run, since connections may outlive one."""

    def __init__(self) -> None:
        self.loop = _RealLoop()
        self.note: Callable[[str, str], None] = lambda kind, text: None
        """Adds a line to the lane of the running caller."""
        self.cleanups: dict[Hashable, Callable[[], object]] = {}
        """For the end of the schedule, before `teardown`."""
        self.opened = ExitStack()
        """What is closed at the end of the run."""
        self._waits: dict[Job, Callable[[], object]] = {}

    def __enter__(self) -> None:
        self._token = _current.set(self)

    def __exit__(self, *exception: object) -> None:
        _current.reset(self._token)
        self.opened.close()
        for job in asyncio.all_tasks(self.loop):
            self.cancel(job)
        self.finish(self.loop.shutdown_default_executor())
        self.loop.close()

    def start(self, operation: Awaitable[Any]) -> Job:
        return asyncio.ensure_future(operation, loop=self.loop)

    def poll(self, jobs: Collection[Job], seconds: float | None) -> bool:
        """Runs the real loop until one of the jobs is done. False if the time has passed first."""
        if jobs and not any(job.done() for job in jobs):
            with without_running_loop():
                first = asyncio.wait(jobs, timeout=seconds, return_when=asyncio.FIRST_COMPLETED)
                self.loop.run_until_complete(first)
        return any(job.done() for job in jobs)

    def finish(self, operation: Awaitable[Any]) -> Any:
        """Its result. No caller runs meanwhile."""
        with without_running_loop():
            return self.loop.run_until_complete(operation)

    def cancel(self, job: Job) -> None:
        job.cancel()
        if self.poll([job], CANCEL_SECONDS) and not job.cancelled():
            job.exception()  # or asyncio would log it

    async def switch(self, text: str | None = None) -> None:
        await asyncio.sleep(0)
        if text:
            self.note("step", text)

    async def exchange(self, request: Callable[[], Awaitable[Any]], text: str) -> Any:
        """Switches before the request arrives, and before its answer does."""
        try:
            await self.switch(text)
        except asyncio.CancelledError:  # in reality it is sent by now, as libraries assume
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
            self.note("wait", text)
            future = asyncio.get_running_loop().create_future()
            self._waits[future] = ready
            try:
                await future
            finally:
                del self._waits[future]

    def wake(self) -> None:
        """Ends the waits that are over. It is called before each choice."""
        for future, ready in self._waits.items():
            if not future.done() and ready():
                future.set_result(None)

    def clean_up(self) -> None:
        while self.cleanups:
            with suppress(Exception):  # such as for a connection that is closed already
                self.cleanups.popitem()[1]()


_current: ContextVar[RoundTrips] = ContextVar("round_trips")


def get_round_trips() -> RoundTrips:
    return _current.get()


def find_round_trips() -> RoundTrips | None:
    """None outside a run with async callers, and inside a round trip."""
    return _current.get(None) if isinstance(asyncio._get_running_loop(), VirtualLoop) else None


async def run_at_once(original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    """A wrapper for I/O that other callers cannot notice, such as connecting."""
    operation = original(*args, **kwargs)
    trips = find_round_trips()
    return trips.finish(operation) if trips else await operation
