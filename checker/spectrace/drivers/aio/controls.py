"""The methods with which a driver controls async code.

A *driver* is the user's class through which `drive` takes the steps of a spec in real code. It
inherits `AsyncControls`, so its steps can start and cancel tasks, crash processes and move time.
For each *behaviour*, one sequence of steps, it gets a new `Scheduler`. That has an event loop with
a virtual clock, which runs one *turn* at a time: the callbacks that are ready. A *gate* is a
stand-in for I/O: a coroutine that waits until a step releases it.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine, Hashable, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any

from spectrace.drivers.aio.clock import virtual_time
from spectrace.drivers.aio.gates import Gates, HeldCall
from spectrace.drivers.aio.loop import INCARNATION, VirtualLoop
from spectrace.drivers.errors import DriverError, Malfunction, NothingWaits


class Scheduler:
    """The event loop of one behaviour, with its gates and named tasks."""

    def __init__(
        self,
        loop: VirtualLoop,
        is_in_code: Callable[[], bool],
        on_fixed_clocks: Callable[[], object] = bool,
    ) -> None:
        self._on_fixed_clocks = on_fixed_clocks
        self.loop = loop
        self.gates = Gates()
        self._is_in_code = is_in_code
        self._names: dict[asyncio.Task[Any], tuple[Any, ...]] = {}
        self._patched_time = ExitStack()

    def name_task(self, task: asyncio.Task[Any], name: tuple[Any, ...]) -> None:
        if not task.done():
            self._names[task] = name

    def is_named(self, task: asyncio.Future[Any]) -> bool:
        return task in self._names

    def find_tasks(self, prefix: tuple[Any, ...]) -> list[asyncio.Task[Any]]:
        """The unfinished tasks whose names begin like this, except the one that asks."""
        self._names = {task: name for task, name in self._names.items() if not task.done()}
        current = asyncio.current_task(self.loop)
        return [
            task
            for task, name in self._names.items()
            if name[: len(prefix)] == prefix and task is not current
        ]

    def settle(self, max_turns: int) -> None:
        """Runs the loop until nothing is ready. Raises Malfunction after `max_turns` turns."""
        for _ in range(max_turns):
            if not self.loop.has_ready:
                return
            self.loop.turn()
        raise Malfunction(
            f"the event loop is still busy after {max_turns:,} turns (the limit is `max_turns`)"
        )

    def move_clock(self, seconds: float | None, max_turns: int) -> None:
        """Moves the clock by some seconds, or to the next timer if that is None.

        It runs the timers before the new time, but not yet those that are due then.
        """
        loop = self.loop
        self.settle(max_turns)
        end = loop.next_timer() if seconds is None else loop.now + seconds
        if end is None:
            raise NothingWaits("time passes until the next timer, but the code has set none")
        while (when := loop.next_timer()) is not None and when < end:
            loop.skip_to(max(loop.now, when))
            self.settle(max_turns)
        loop.skip_to(max(loop.now, end))

    def patch_time(self, wait: Callable[[float], None] | None = None) -> None:
        """wait: as in `Clock`."""
        if not self.loop.drift:  # else the code has read a clock, which must not go back
            self.restore_time()
            if wait is None:
                self._on_fixed_clocks()
            self._patched_time.enter_context(virtual_time(self.loop, self._is_in_code, wait))

    def restore_time(self) -> None:
        self._patched_time.close()


class AsyncControls:
    """The part of `Driver` that is about tasks and time."""

    # Run the event loop after each step until nothing is ready. If False, single turns of the loop
    # are interleaved with the steps.
    settle: bool = True
    # If False, no event loop is running in the driver's methods, so that they can start their own.
    event_loop: bool = True
    # A loop that is busy for more turns than this in one step is a failure.
    max_turns: int = 10_000
    # Exceptions that may end a background task, thread or finalizer without being a failure.
    allowed_errors: tuple[type[BaseException], ...] = ()

    _scheduler: Scheduler

    def gated(self, *names: str, wraps: object = None) -> Any:
        """Returns an object with these coroutines. A call of one waits until it is released.

        wraps: an object whose method of that name runs after the release. Its other attributes are
            passed through.
        """
        return self._scheduler.gates.create(names, wraps)

    def release(
        self,
        name: str,
        /,
        *args: Any,
        result: object = None,
        error: BaseException | type[BaseException] | None = None,
    ) -> HeldCall:
        """Lets the oldest call of a gated coroutine whose arguments begin with `args` go on.

        The call returns `result` or raises `error`. It is a failure if the code waits in no such
        call. A call without arguments counts as having the process that made it as its argument.
        Returns the call, which has `args` and `kwargs`.
        """
        call = self._scheduler.gates.oldest(name, args)
        call.release(result, error)
        return call

    def held(self, name: str, /, *args: Any) -> list[HeldCall]:
        """The waiting calls of a gated coroutine whose arguments begin with `args`."""
        return self._scheduler.gates.held(name, args)

    def spawn[T](self, coroutine: Coroutine[Any, Any, T], /, *name: Any) -> asyncio.Task[T]:
        """Starts a background task. `name` is any values, by which `cancel` finds it."""
        task = self._scheduler.loop.create_task(coroutine)
        self._scheduler.name_task(task, name)
        return task

    def cancel(self, *name: Any) -> None:
        """Cancels the tasks whose names begin like this. It is a failure if there is none.

        The task of an async step is named by its method and arguments: `cancel("Acquire", t)`.
        """
        tasks = self._scheduler.find_tasks(name)
        if not tasks:
            raise NothingWaits(f"there is no task ({', '.join(map(repr, name))}) to cancel")
        for task in tasks:
            task.cancel()

    @contextmanager
    def running_as(self, process: Hashable) -> Iterator[None]:
        """Tasks and timers that are started in this block belong to the process.

        Those that are started by a step of a process belong to it without this.
        """
        token = INCARNATION.set(self._scheduler.loop.incarnation(process))
        try:
            yield
        finally:
            INCARNATION.reset(token)

    def kill(self, process: Hashable) -> None:
        """Stops the tasks and timers of a process as a crash does: no `finally` block runs."""
        loop = self._scheduler.loop
        is_own_step = INCARNATION.get() is loop.incarnation(process)
        loop.kill(process)
        # What the rest of this step starts, as in `restart`, belongs to the new incarnation.
        if is_own_step:
            INCARNATION.set(loop.incarnation(process))

    def now(self) -> float:
        """The virtual time in seconds. It is 0 when a behaviour starts."""
        return self._scheduler.loop.now

    def advance(self, seconds: float | None = None) -> None:
        """Moves the virtual clock, by default to the next timer, and runs what is due on the way.

        In an `async def` method, use `await asyncio.sleep(seconds)` instead.
        """
        self._outside_loop("advance", "await asyncio.sleep(seconds)")
        if seconds is not None and not 0 <= seconds < float("inf"):
            raise DriverError(f"`self.advance` cannot move the clock by {seconds} seconds")
        self._scheduler.move_clock(seconds, self.max_turns)
        if self.settle:
            self._scheduler.settle(self.max_turns)

    def tick(self, turns: int = 1) -> None:
        """Runs single turns of the event loop. A turn runs the callbacks that are ready."""
        loop = self._outside_loop("tick", "await asyncio.sleep(0)")
        for _ in range(turns):
            loop.turn()

    def patch_time(self) -> None:
        """Makes `time.time`, `time.monotonic`, `time.sleep` and `datetime` use the virtual clock.

        Call it first in `setup`. They then show the same times in each run, with a date in 2023.
        Unless the code leads, it misses names imported with `from time`.
        """
        self._scheduler.patch_time()

    def _outside_loop(self, method: str, instead: str) -> VirtualLoop:
        loop = self._scheduler.loop
        if loop.is_in_turn or asyncio.current_task(loop) is not None:
            raise DriverError(
                f"`self.{method}` runs the event loop, so async code cannot call it",
                f"make the method a plain `def`, or use `{instead}`",
            )
        return loop
