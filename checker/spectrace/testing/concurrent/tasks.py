"""Plays a schedule whose callers are asyncio tasks, on the driver's virtual event loop.

The callbacks of one caller keep their order. Those of different callers may overtake each other, as
they do when each `await` takes some time.
"""

from __future__ import annotations

import asyncio
import inspect
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from contextvars import ContextVar, copy_context
from typing import Any

from spectrace.testing.aio.patches import wrapping
from spectrace.testing.aio.runtime import CLEANUP_TURNS, refuse_generator
from spectrace.testing.concurrent.events import make_event
from spectrace.testing.concurrent.playing import Run
from spectrace.testing.concurrent.round_trips import get_round_trips
from spectrace.testing.concurrent.scheduler import FIRST_BACKGROUND, MAX_SLEEPS
from spectrace.testing.concurrent.schedules import MAX_POINTS, NO_CALL, Event
from spectrace.testing.driver import Input
from spectrace.testing.errors import Malfunction
from spectrace.testing.result import ASYNCIO_FOLDER, OWN_FOLDER

CALLER: ContextVar[int] = ContextVar("caller")
CLOCK = 0  # stands for letting time pass, where a caller would be chosen


class TaskRun(Run):
    def _play(self) -> None:
        runtime = self.player.runtime
        self._is_over = self._is_calling = False
        self._jobs: list[asyncio.Future[Any]] = []
        self._callers: list[asyncio.Future[Any]] = []
        self._trips = get_round_trips()
        self._trips.note = self._note
        with runtime.behaviour(self.driver):
            runtime.scope.behaviour = self
            try:
                with self._catching_failure():
                    self._set_up()
                    self._trips.cleanups.clear()  # the transactions of `setup` are its own
                    self.driver.settle = False  # calls that spin would keep the loop busy
                    with wrapping(self.driver._scheduler.loop, "run_in_executor", self._submit):
                        self._watch_calls()
                    self._is_calling = False
                    self._judge(self._observe())
            finally:
                self._is_over, self._is_calling = True, False
                for end in (self._stop_callers, self.driver.teardown):
                    with self._catching_failure(), suppress(*[Exception] * bool(self.waiting)):
                        self._evaluate(end)

    def _watch_calls(self) -> None:
        runtime = self.player.runtime
        late_call = runtime.watchdog.late_call
        try:
            runtime.step(self._make_calls)
        except Exception as error:
            self.is_hanging = runtime.watchdog.late_call != late_call
            if self.is_hanging and not isinstance(error, Malfunction):  # a library's reaction
                raise runtime.describe_hang() from error
            raise

    def _stop_callers(self) -> None:
        """`teardown` may need the connections and locks that they hold."""
        for task in self._callers:
            task.cancel()
        for _ in range(CLEANUP_TURNS):
            if all(task.done() for task in self._callers):
                break
            self.driver._scheduler.loop.turn()
        self._trips.clean_up()

    def _note(self, kind: str, text: str) -> None:
        if self._is_calling:
            self.schedule.events.append(make_event(CALLER.get(FIRST_BACKGROUND), kind, text))

    def _evaluate(self, function: Callable[[], Any]) -> Any:
        return self.player.runtime.evaluate(function)

    def _submit(self, original: Callable[..., Any], executor: Any, func: Any, *args: Any) -> Any:
        """The loop runs each job in one piece, which is faithful only if no other one is due."""
        future = original(executor, func, *args)
        if getattr(executor, "_max_workers", None) != 1:
            self._jobs = [*(other for other in self._jobs if not other.done()), future]
            self.has_parallel_jobs |= len(self._jobs) > 1
        return future

    def _make_calls(self) -> None:
        loop = self.driver._scheduler.loop
        errors = self.player.runtime.scope.errors
        remaining = self._list_positions()
        positions: dict[int, int] = {}
        points: Counter[int] = Counter()
        current = CLOCK
        clock = -1
        self._is_calling = True
        while not errors:
            if clock != self._clock:  # a call has begun or ended
                clock, limit = self._clock, loop.now + self.driver.patience
                steps = sleeps = 0
            steps += 1
            if steps > MAX_POINTS:
                return
            self._trips.wake()
            handles: dict[int, Any] = {}
            for handle in loop.list_ready():
                handles.setdefault(handle.context.get(CALLER, FIRST_BACKGROUND), handle)
            busy = {call.thread for call in self.waiting}
            idle = [n for n, todo in remaining.items() if todo and self._may_begin(todo[0])]
            ready = sorted({*handles, *(number for number in idle if number not in busy)})
            timer = min((timer for timer in loop.timers if not timer.cancelled()), default=None)
            is_soon = bool(timer and busy and timer.when() <= limit)
            is_sleep = bool(timer and timer.context.get(CALLER) in busy and _is_sleep(timer))
            points[current] += 1
            if ready:
                point = (current, positions.get(current, NO_CALL), points[current])
                is_short = timer and timer.when() < timer.created + self.driver.patience
                early = [CLOCK] if is_soon and (is_sleep or is_short) else []
                current = self.schedule.choose(point, ready, early, current in busy)
            elif is_soon or (is_sleep and sleeps < MAX_SLEEPS):
                current = CLOCK
                sleeps += 1
            else:
                return
            if current in handles:
                self._note_resumption(current, handles[current])
                loop.run_early(handles[current])
            elif current != CLOCK:
                positions[current] = remaining[current].pop(0)
                points[current] = 0
                copy_context().run(self._start_call, current, positions[current])
            elif timer:
                loop.now = max(loop.now, timer.when())

    def _note_resumption(self, caller: int, handle: Any) -> None:
        task = getattr(handle.function, "__self__", None)
        awaited: Any = task.get_coro() if isinstance(task, asyncio.Task) else None
        place = None
        while inspect.iscoroutine(awaited) and (frame := awaited.cr_frame):
            if not frame.f_code.co_filename.startswith((ASYNCIO_FOLDER, OWN_FOLDER)):
                place = (frame.f_code.co_filename, frame.f_lineno)
            elif frame.f_globals["__name__"] == get_round_trips.__module__:
                return  # its statement says more than a line of the library
            awaited = awaited.cr_await
        if place:
            self.schedule.events.append(Event(caller, "step", "after", place))

    def _start_call(self, caller: int, position: int) -> None:
        CALLER.set(caller)
        step = self._begin(position)
        scheduler = self.driver._scheduler
        task = scheduler.loop.start_at_once(self._call(position, step))
        self._callers.append(task)
        actor = [step.actor] * bool(step.process)
        scheduler.name_task(task, (step.action, *actor, *step.arguments.values()))

    async def _call(self, position: int, step: Input) -> None:
        try:
            result = self.driver.perform(step)
            if inspect.isawaitable(result):
                result = await result
            refuse_generator(result)
        except BaseException as error:
            if self._is_over or isinstance(error, KeyboardInterrupt | GeneratorExit):
                raise
            if not self._end(position, error=error):
                self.player.runtime.scope.errors.append(error)
        else:
            if not self._is_over:
                self._end(position, result)


def _is_sleep(timer: Any) -> bool:
    """Does `asyncio.sleep` wait for it, rather than a timeout?"""
    return getattr(timer.function, "__name__", "") == "_set_result_unless_cancelled"
