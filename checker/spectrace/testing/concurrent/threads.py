"""Plays a schedule whose callers are real threads."""

from __future__ import annotations

import gc
import inspect
import itertools
import threading
import traceback
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from typing import Any, NoReturn, cast

from spectrace.testing.aio.runtime import refuse_generator
from spectrace.testing.aio.watchdog import Interrupted
from spectrace.testing.concurrent.judge import Stall
from spectrace.testing.concurrent.lines import LineTracer
from spectrace.testing.concurrent.playing import Run
from spectrace.testing.concurrent.scenarios import Scenario
from spectrace.testing.concurrent.scheduler import Scheduler, Stop, Stuck, Task, local
from spectrace.testing.concurrent.schedules import MAX_POINTS, Schedule
from spectrace.testing.errors import DriverError, Malfunction
from spectrace.testing.player import Player
from spectrace.testing.result import OWN_FOLDER

_calls = itertools.count(1, 10**9)  # the watchdog must never see a number twice
SHOWN_FRAMES = 8


class _NoEventLoop:
    def __getattr__(self, name: str) -> NoReturn:
        raise DriverError(
            "with `threads`, only a driver with async actions has an event loop",
            "remove `self.advance`, `self.spawn`, `self.patch_time` and the like",
        )


class ThreadRun(Run):
    """`setup`, `observe` and `teardown` run in the thread that plays."""

    def __init__(
        self,
        player: Player,
        scenario: Scenario,
        schedule: Schedule,
        tracer: LineTracer | None,
        grace: float,
    ) -> None:
        super().__init__(player, scenario, schedule)
        self._watchdog = player.runtime.watchdog
        patience = player.graph.methods.driver.patience
        scope = player.runtime.background.begin(_list_allowed)
        self._scheduler = Scheduler(schedule, self._watchdog, scope, patience, grace)
        self._scheduler.tracer = tracer
        self._callers: list[Task] = []

    def _play(self) -> None:
        scheduler = self._scheduler
        self.driver._scheduler = cast(Any, _NoEventLoop())
        scheduler.allowed_errors = tuple(self.driver.allowed_errors)
        collects = gc.isenabled()
        gc.disable()  # a finalizer would add switches at random
        try:
            try:
                with self._catching_failure():
                    self._set_up()
                    self._make_calls()
            finally:
                scheduler.stop(self._callers)
                self._tear_down()
        finally:
            left = scheduler.close()
            scheduler.main.clean_up()
            if collects:
                gc.enable()
        self.was_helped = scheduler.was_helped
        self.is_hanging |= bool(left)
        for task in left:
            self.warnings.append(f"the thread {task.thread.name} blocks, and cannot be stopped")
        error = self.error
        while error is not None and error.__traceback__:  # its frames may hold cursors and locks
            traceback.clear_frames(error.__traceback__)
            error = error.__cause__ if error.__cause__ is not self.error else None

    def _control(self, function: Callable[[], Any]) -> Any:
        scheduler = self._scheduler
        try:
            try:
                self._watchdog.call = next(_calls)
                local.task = scheduler.main
                return function()
            finally:
                local.task = None
                self._watchdog.call = 0
        except Interrupted as interruption:
            self.is_hanging = True
            text = self.player.runtime.describe_hang().text
            if scheduler.running is scheduler.main:
                raise Malfunction(text) from interruption
            stack = _format_stack(scheduler.running)
            raise Malfunction(f"{text}; it is outside the scheduler, at\n{stack}") from None

    def _evaluate(self, function: Callable[[], Any]) -> Any:
        try:
            return _refuse_awaitable(self._control(function))
        except Stuck as stuck:
            self._raise_errors()
            name = getattr(function, "func", function).__name__
            raise Stall(f"`{name}` waits for something that no thread will do") from stuck

    def _raise_errors(self) -> None:
        if self._scheduler.errors:
            raise self._scheduler.errors[0]

    def _raise_unread(self) -> None:
        for job in () if self.waiting else self._scheduler.jobs:  # a call that waits may read it
            error = job._exception  # its methods take a lock, which a thread may hold
            if error is not None and not isinstance(error, self._scheduler.allowed_errors):
                raise error

    def _make_calls(self) -> None:
        scheduler = self._scheduler
        for number, positions in sorted(self._list_positions().items()):
            thread = threading.Thread(name=f"caller {number}")
            vars(thread)["run"] = partial(self._call_in_turn, positions)  # one frame fewer to show
            task = scheduler.start(thread, number)
            task.ready = partial(self._may_begin, positions[0])
            self._callers.append(task)
        self._control(scheduler.settle)
        self._raise_errors()
        observation: Mapping[str, Any] = {}
        try:
            observation = self._observe()
        except Stall:
            if not self.waiting:  # else one of them may rightly hold a lock
                raise
        self._raise_errors()
        self._raise_unread()
        try:
            self._judge(observation)
        except Stall as stall:
            raise Stall(stall.text + self._describe_waits()) from None

    def _describe_waits(self) -> str:
        text = ""
        if self._scheduler.is_spinning:
            text += f"\nthe threads still run after {MAX_POINTS:,} points at which they can switch"
        for call in self.waiting:
            task = self._scheduler.tasks[call.thread]
            limit = "" if task.due is None else ", with a timeout beyond the driver's `patience`,"
            text += f"\nthread {call.thread} waits{limit} at\n{_format_stack(task)}"
        return text

    def _call_in_turn(self, positions: list[int]) -> None:
        task = local.task
        assert task
        task.ready = None
        for position, following in itertools.zip_longest(positions, positions[1:]):
            task.call, task.points, task.is_inside = position, 0, True
            self._call(task, position)
            task.is_inside = False
            try:
                # It lives on after its last call, since its connections and locks do.
                task.wait(bool if following is None else partial(self._may_begin, following))
            except Stop:
                return

    def _call(self, task: Task, position: int) -> None:
        scheduler = self._scheduler
        step = self._begin(position)
        scheduler.has_calls = True
        scheduler.note_progress()
        result = error = None
        try:
            result = _refuse_awaitable(self.driver.perform(step))
        except BaseException as raised:
            error = raised
        if task.is_stopped:
            raise Stop
        local.task = None
        if not self._end(position, result, error) and error is not None:
            raise error
        if error is not None:
            traceback.clear_frames(error.__traceback__)
        local.task = task
        scheduler.has_calls = len(self.calls) > self._ended
        scheduler.note_progress()

    def _tear_down(self) -> None:
        # A call that was stopped may have left the code in any state.
        with self._catching_failure(), suppress(*[Exception] * bool(self.waiting)):
            self._evaluate(self.driver.teardown)
            self._raise_errors()
            self._raise_unread()


def _list_allowed() -> tuple[type[BaseException], ...]:
    """Once its threads are stopped, the code may be in any state."""
    task = local.task
    return task.scheduler.allowed_errors if task and not task.is_stopped else (BaseException,)


def _refuse_awaitable(result: Any) -> Any:
    if result is None:
        return None
    refuse_generator(result)
    if inspect.iscoroutine(result):
        result.close()
        text = f"with `threads`, `{result.__name__}` can be async only if an action is"
        raise DriverError(text, "write the methods of the actions with `async def`")
    return result


def _format_stack(task: Task) -> str:
    frames = [frame for frame in task.format_stack() if not frame.filename.startswith(OWN_FOLDER)]
    own = itertools.dropwhile(lambda frame: frame.filename == threading.__file__, frames)
    return "".join(traceback.format_list(list(own)[-SHOWN_FRAMES:])).rstrip()
