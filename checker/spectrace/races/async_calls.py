"""Plays one schedule of a race test whose driver (the user's test class) has async actions.

A race test makes concurrent *calls* of the driver's actions, and has the spec judge their results.
A *scenario* is the list of these calls, and a *schedule* is one interleaving of them, which the
scheduler enforces by running one thread at a time.

threads.py gives each *caller* a thread that makes its calls. Here that thread only posts each call
as an asyncio task to one event loop, and waits for it. So the calls interleave at their `await`s,
as in an async server. loops.py puts the loop under the scheduler. Note that `Task` is the
scheduler's record of a thread, unlike `asyncio.Task`; `local.task` is that of the current thread,
or None outside the scheduler.

The loop runs in the *main* thread, that of the driver's `setup`. It lasts as long as that thread,
since the pools and locks of a module belong to the loop that has first used them.

Blocking statements, such as two queries without an `await` between them, cannot interleave on one
loop, but they do between the threads and workers of a server. So an action that makes several in a
row is noted in `Findings.blocking`, which lasts from one schedule to the next. In half of the
scenarios, it then runs in the thread of its caller. Thus a call takes one of two ways:

    on the loop    `_call` posts `_await_call`
    in a thread    `_call` leaves it to `ThreadRun._call`, which uses `_perform`
"""

from __future__ import annotations

import asyncio
import inspect
import os
import sqlite3
import sys
import threading
from collections.abc import Callable, Hashable
from contextlib import suppress
from contextvars import copy_context
from typing import Any, cast

from spectrace.drivers.aio import controls
from spectrace.drivers.aio.loop import Incarnation, without_running_loop
from spectrace.drivers.aio.runtime import CANCEL_ROUNDS, CLEANUP_TURNS, refuse_generator
from spectrace.drivers.aio.watchdog import Interrupted
from spectrace.drivers.driver import Input
from spectrace.races.findings import Limit
from spectrace.races.loops import ACTION
from spectrace.races.tasks import Stuck, Task, local
from spectrace.races.threads import ThreadRun

DJANGO_GUARD = "DJANGO_ALLOW_ASYNC_UNSAFE"
# The bits of a scenario's seed decide what a schedule does not record.
IN_THREADS = 0b01  # actions with blocking statements run in their callers' threads
GOES_FIRST = 0b10  # the task of the first call precedes the ready ones; higher bits for later calls
ORDERED_CALLS = 16  # how many calls have such a bit of their own


class _DriverLoop(asyncio.SelectorEventLoop):
    """The loop of the calls, with what a driver's `self.now`, `self.tick` and `self.kill` need.

    drivers/aio/controls.py implements those for a `VirtualLoop`, whose members this class imitates.
    Its time is the scheduler's virtual time.
    """

    # These are asyncio's own queue of runnable callbacks, and its heap of timers.
    _ready: Any
    _scheduled: Any
    is_in_turn = property(asyncio.SelectorEventLoop.is_running)

    def reset(self) -> None:
        """Drops the callbacks, timers and settings that the previous schedule has left."""
        self._ready.clear()
        self._scheduled.clear()
        self._incarnations: dict[Hashable, Incarnation] = {}
        self._default_executor = None
        self.set_debug(False)
        self.set_task_factory(None)
        self.set_exception_handler(None)

    @property
    def now(self) -> float:
        return local.task.scheduler.now if local.task else 0.0

    def skip_to(self, due: float) -> None:
        if local.task:
            local.task.scheduler.advance(due)

    @property
    def has_ready(self) -> bool:
        due = self.next_timer()
        return bool(self._ready) or (due is not None and due <= self.now)

    def next_timer(self) -> float | None:
        """Returns when the first timer is due, on the clock of `now`, or None without timers."""
        delays = (timer.when() - self.time() for timer in self._scheduled if not timer.cancelled())
        return min((self.now + delay for delay in delays), default=None)

    def turn(self) -> None:
        """Runs one iteration of the loop."""
        with without_running_loop():
            self.stop()  # if it comes first, `run_forever` returns after one iteration
            self.run_forever()

    def incarnation(self, process: Hashable) -> Incarnation:
        """Returns the current life of a process of the spec, which lasts until its next crash.

        The asyncio tasks of the process inherit it through their context.
        """
        return self._incarnations.setdefault(process, Incarnation(process))

    def kill(self, process: Hashable) -> None:
        """Crashes a process: loops.py skips all further callbacks of its current incarnation."""
        self.incarnation(process).killed = True
        del self._incarnations[process]

    def add_signal_handler(self, *args: Any) -> None:  # type: ignore[override]
        """Does nothing: no signal reaches the code under test."""

    def __del__(self) -> None:
        with suppress(Exception):  # at exit, its sockets may be closed first
            self.close()


class _Controls(controls.Scheduler):
    """The driver's controls of time and tasks. Despite its base, it schedules no threads."""

    def patch_time(self, wait: object = None) -> None:
        """Does nothing, since the clocks follow the scheduler already."""


_loops = threading.local()  # `loop` is the `_DriverLoop` of the current thread


class AsyncRun(ThreadRun):
    """A `ThreadRun` whose calls are asyncio tasks on a loop that the main thread runs.

    The base class calls `_make_controls`, then `_complete` for `setup`, `_call` for each call,
    `_complete` for `observe`, and `_tear_down`. It sets `_is_judged` once the calls are over; one
    that starts or ends later must record nothing. `_begin` and `_finish` record the start and the
    outcome of a call, which is known by its `position` in the scenario.
    """

    def _make_controls(self) -> Any:
        """Prepares the loop for this schedule, and returns what becomes `driver._scheduler`."""
        if not hasattr(_loops, "loop") or _loops.loop.is_closed():
            _loops.loop = _DriverLoop()
        self._loop: _DriverLoop = _loops.loop
        self._loop.reset()
        # The main thread runs this while it waits for the callers.
        self._run_loop = self._loop.run_forever
        # An asyncio lock or queue may be used on any of the `shared` loops, not only its first.
        self._scheduler.loops.shared.add(self._loop)
        self._context = copy_context()
        # `bool()` is false. It stands for `is_in_code`, which only the unused `patch_time` needs.
        return _Controls(cast(Any, self._loop), bool)

    def _play(self) -> None:
        with without_running_loop():  # such as that of an async test
            super()._play()
        self._scheduler.findings.blocking |= self._scheduler.loops.blocking

    def _complete(self, function: Callable[[], Any]) -> Any:
        """Runs `setup`, `observe` or `teardown` to its end, whether it is async or not.

        A plain method may start tasks, so the loop is marked as running. Django's ORM refuses to
        work then, unless `DJANGO_GUARD` is set.
        """
        asyncio._set_running_loop(self._loop)
        lifts_guard = "django.db" in sys.modules and DJANGO_GUARD not in os.environ
        try:
            if lifts_guard:
                os.environ[DJANGO_GUARD] = "1"
            result = function()
        finally:
            asyncio._set_running_loop(None)
            if lifts_guard:
                del os.environ[DJANGO_GUARD]
        # The calls inherit the context variables that a plain method has set.
        self._context = copy_context()
        if inspect.iscoroutine(result):
            result = self._loop.run_until_complete(result)
        # Unless the driver has switched `settle` off, run the callbacks that the method has left.
        for _ in range(CLEANUP_TURNS if self.driver.settle else 0):
            if not self._loop._ready:
                break
            self._loop.turn()
        refuse_generator(result)
        return result

    def _call(self, task: Task, position: int) -> None:
        """Posts a call to the loop and awaits its end, or makes it in the caller's thread."""
        scheduler, loop = self._scheduler, self._loop
        name = self.scenario.calls[position][1].name  # of the pair (caller, call)
        if name in scheduler.findings.blocking and self.scenario.seed & IN_THREADS:
            super()._call(task, position)
            return
        call = asyncio.Task(
            self._await_call(position, name), loop=loop, context=self._context.copy()
        )
        # True marks the asyncio task as part of a call, so it is cancelled if it is left waiting.
        scheduler.loops.futures[call] = True
        scheduler.loops.callers.append(call)
        self._awaiting[task.number] = call
        # If other callbacks are ready, the new task may in reality come before or after them. It is
        # last in the queue, and `rotate` moves it to the front. The seed gives the default. `toss`
        # records a choice under the given key, and is true if this schedule tries the opposite.
        # Once something has arrived at the back, it goes there too: the other order of these two
        # arrivals gives the same queue as the front would.
        goes_first = bool(self.scenario.seed & (GOES_FIRST << position % ORDERED_CALLS))
        has_choice = len(loop._ready) > 1 and not scheduler.loops.has_arrival
        if has_choice and goes_first != self.schedule.toss((task.number, position, 0)):
            loop._ready.rotate()
        else:
            scheduler.loops.has_arrival = True
        # To wake a caller that has no further call would only add choices without an effect. After
        # a call that was cut short, it makes no more either, and waits until it is stopped.
        has_more = any(caller == task.number for caller, _ in self.scenario.calls[position + 1 :])
        task.wait(lambda: has_more and call.done() and not call.cancelled() and call.result())

    async def _await_call(self, position: int, name: str) -> bool:
        """Makes a call on the loop and records its outcome. Returns False if it was cut short."""
        if self._is_judged:
            return False
        ACTION.set(name)
        step = self._begin(position)
        actor = [step.actor] * bool(step.process)  # empty if no process takes the step
        own: Any = asyncio.current_task()
        self.driver._scheduler.name_task(own, (step.action, *actor, *step.arguments.values()))
        result = error = None
        try:
            result = self.driver.perform(step)
            if inspect.isawaitable(result):
                result = await result
            refuse_generator(result)
        except KeyboardInterrupt, GeneratorExit:
            raise
        except BaseException as raised:
            error = raised
        # The call has blocked the loop, and was ended by force: by the scheduler, since no thread
        # would end its wait (Stuck), or by the watchdog for hangs (Interrupted).
        if isinstance(error, Stuck | Interrupted):
            self._has_lost_call = True
        if self._is_judged or isinstance(error, Stuck | Interrupted):
            return False
        self._finish(position, result, error)
        return True

    def _perform(self, step: Input) -> Any:
        """Makes a call in the caller's thread, outside the driver's loop.

        A failure here need not be a bug on a single loop. So `scheduler.excuse` is set if the
        action is async, or raises an error that the change of thread may cause. If the schedule
        then fails, the verdict is inconclusive, with the reason and the remedy of that `Limit`.
        """
        excuse = Limit(
            f"fails if the blocking statements of `{step.action}` overlap, as with several workers",
            "on one event loop they cannot overlap. To test several workers, make all actions "
            "plain methods that call `asyncio.run`; for a single one, put the statements into a "
            "function and name it in `clients`, with `switch_at`",
        )
        try:
            result = self.driver.perform(step)
        except RuntimeError, sqlite3.ProgrammingError:  # it needs the loop or its thread
            self._scheduler.excuse = excuse
            raise
        if not inspect.iscoroutine(result):
            return result
        self._scheduler.excuse = excuse
        with asyncio.Runner(loop_factory=asyncio.SelectorEventLoop) as runner:
            self._scheduler.loops.shared.add(runner.get_loop())
            return runner.run(result)

    def _tear_down(self) -> None:
        """Runs `teardown`, and then cancels the tasks that are left on the loop."""
        super()._tear_down()
        # A cancelled task may wait again while it cleans up, hence the rounds. `_drain` runs the
        # loop and the threads until they rest, including the *lasting* ones, such as the workers of
        # a global pool, which outlive the schedule. `stopped` names what had to be ended.
        for _ in range(CANCEL_ROUNDS):
            futures = self._scheduler.loops.futures
            left = [x for x in futures if x.get_loop() is self._loop and x.cancel()]
            self.stopped += [x.get_name() for x in left if isinstance(x, asyncio.Task)]
            if not (left or self._loop._ready or self._list_lasting()):
                return
            self._drain()
            if not left:
                return
