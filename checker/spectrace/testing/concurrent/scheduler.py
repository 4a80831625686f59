"""Runs real threads one at a time. Each waits at its own gate until another one opens it.

Time is virtual: it passes when no thread can run, or when one is chosen that sleeps or has a
timeout shorter than the patience.
"""

from __future__ import annotations

import _thread
import ctypes
import inspect
import reprlib
import sys
import threading
import time
import traceback
from collections.abc import Callable, Hashable, Iterator
from concurrent.futures import Future
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from spectrace.testing.aio.background import Scope
from spectrace.testing.aio.patches import wrapping
from spectrace.testing.aio.watchdog import POLL_SECONDS, Watchdog
from spectrace.testing.concurrent.events import make_event
from spectrace.testing.concurrent.round_trips import find_round_trips
from spectrace.testing.concurrent.schedules import MAX_POINTS, NO_CALL, Schedule

MAIN = 0  # the thread that calls `drive`; it runs `setup`, `observe` and `teardown`
FIRST_BACKGROUND = 1_000  # the number of the first thread that the code starts
MAX_SLEEPS = 20  # that end whatever their length, until a call begins or ends
MIN_DELAY = 0.001  # so that a loop around `sleep(0)` uses up the patience
STOP_SECONDS = 2.0  # for a thread to unwind

# The originals, since these are patched during a run.
_acquire = _thread.LockType.acquire
_release = _thread.LockType.release
_start = threading.Thread.start
_join = threading.Thread.join
_is_alive = threading.Thread.is_alive
_sleep = time.sleep

Place = tuple[str, int] | None


class Stop(BaseException):
    """Unwinds a thread at the end of a schedule. `switch` and `wait_until` raise it."""


class Stuck(BaseException):
    """The main thread waits for something that no thread will do."""


class _Local(threading.local):
    task: Task | None = None


local = _Local()


@dataclass(eq=False)
class Task:
    """A thread under the control of a scheduler."""

    scheduler: Scheduler
    number: int
    thread: threading.Thread
    gate: _thread.LockType = field(default_factory=_thread.allocate_lock)
    ready: Callable[[], object] | None = None
    """What it waits for."""
    due: float | None = None
    """When its wait times out."""
    is_sleeping: bool = False
    is_impatient: bool = False
    """May its wait time out while other threads can still run?"""
    is_inside: bool = True
    """False for a caller between its calls."""
    is_started: bool = False
    is_stopped: bool = False
    is_done: bool = False
    call: int = NO_CALL
    points: int = 0
    acquired_at: int = -1
    """Its `points` when it last took a lock."""
    cleanups: dict[Hashable, Callable[[], object]] = field(default_factory=dict)

    def switch(self, text: str | None, place: Place = None) -> None:
        scheduler = self.scheduler
        scheduler.moves += 1
        if self.number != MAIN and not self.is_stopped:
            scheduler.hand_over(self)
            if text is not None:
                self.note("step", text, place)

    def switch_around(self, operation: Callable[[], Any], text: str, place: Place = None) -> Any:
        self.switch(text, place)
        return self.switch_after(operation)

    def switch_after(self, operation: Callable[[], Any]) -> Any:
        """An answer or an error may be stale by the time the code uses it, as for a cache."""
        try:
            result = operation()
        except Exception:
            self.switch(None)
            raise
        self.switch(None)
        return result

    def note(self, kind: str, text: str, place: Place = None) -> None:
        if self.number != MAIN and not self.is_stopped:
            self.scheduler.schedule.events.append(make_event(self.number, kind, text, place))

    def wait(self, ready: Callable[[], object], timeout: float | None = None) -> bool:
        """Lets others run, at least if they are chosen. False if the timeout has passed."""
        scheduler = self.scheduler
        if self.is_stopped:
            raise Stop
        self.ready = ready
        self.due = None if timeout is None else scheduler.now + max(timeout, MIN_DELAY)
        is_short = timeout is not None and timeout < scheduler.patience
        self.is_impatient = self.is_sleeping or (is_short and self.number != MAIN)
        try:
            scheduler.hand_over(self)
            local.task = None
            if ready():
                return True
            if self.due is None:
                raise Stuck  # only the main thread is chosen while it cannot go on
            scheduler.now = max(scheduler.now, self.due)
            return False
        finally:
            local.task = self
            self.ready = self.due = None

    def wait_until(
        self, ready: Callable[[], object], text: str, timeout: float | None, place: Place = None
    ) -> bool:
        self.scheduler.moves += 1
        self.note("wait", text, place)
        return self.wait(ready, timeout)

    def sleep(self, seconds: float, place: Place) -> None:
        self.is_sleeping = True
        try:
            self.wait_until(bool, f"sleep({seconds:g})", seconds, place)
        finally:
            self.is_sleeping = False

    def clean_up(self) -> None:
        while self.cleanups:
            with suppress(Exception):  # such as for a connection that is closed already
                self.cleanups.popitem()[1]()

    def format_stack(self) -> traceback.StackSummary:
        frame = sys._current_frames().get(self.thread.ident or 0)
        return traceback.extract_stack(frame) if frame else traceback.StackSummary()


class Scheduler:
    """The threads of one schedule.

    patience: the virtual seconds after which a call that waits counts as staying so.
    grace: the real seconds that threads outside the scheduler get to end a wait.
    """

    def __init__(
        self,
        schedule: Schedule,
        watchdog: Watchdog,
        scope: Scope,
        patience: float,
        grace: float = 0.0,
    ) -> None:
        self.schedule = schedule
        self.main = self.running = Task(self, MAIN, threading.current_thread(), is_inside=False)
        self.main.is_started = True
        _acquire(self.main.gate)
        self.tasks = {MAIN: self.main}
        self.now = 0.0
        self.moves = 0
        """Grows whenever a thread may have done something that another one waits for."""
        self.scope = scope
        self.errors = scope.errors
        """The exceptions of threads, callbacks and finalizers."""
        self.allowed_errors: tuple[type[BaseException], ...] = ()
        self.jobs: dict[Future[Any], None] = {}
        """Those of executors whose outcome nobody has read."""
        self.held: dict[Any, Task] = {}
        """The locks that were taken, with their holders."""
        self.tracer: Any = None
        """The `LineTracer`, if the driver names modules."""
        self.has_calls = False
        """Is there a call that has not ended?"""
        self.is_spinning = False
        self.was_helped = False
        """Has a thread outside the scheduler ended a wait?"""
        self._watchdog = watchdog
        self.patience = patience
        self._grace = grace
        self._is_settling = False
        self._is_over = False
        self._started = 0
        self.note_progress()

    def note_progress(self) -> None:
        """A call begins or ends."""
        self.moves += 1
        self._progress_at = self.now
        self._points = self._sleeps = 0
        self._has_grace = self._grace > 0

    def start(self, thread: threading.Thread, number: int | None = None) -> Task:
        """Starts a thread, which waits until it is chosen. A caller really starts only then."""
        if number is None:
            number = FIRST_BACKGROUND + self._started
            self._started += 1
        task = Task(self, number, thread, is_stopped=self._is_over)
        _acquire(task.gate)
        vars(thread).update(run=partial(self._run, task, thread.run), _daemonic=True)
        self.tasks[number] = task
        if number < FIRST_BACKGROUND:
            vars(thread)["_started"].wait = bool  # waiting for it would cost two more switches
            return task
        task.is_started = True
        try:
            with uncontrolled():
                _start(thread)
        except RuntimeError:  # no further thread can be started
            del self.tasks[number]
            raise
        return task

    def _run(self, task: Task, body: Callable[[], object]) -> None:
        _acquire(task.gate)
        try:
            try:
                local.task = task
                self.scope.enter_thread()
                if self.tracer:
                    self.tracer.enter_thread()
                if not task.is_stopped:
                    body()
            finally:
                local.task = None
                sys.settrace(None)
        except BaseException as error:
            is_clean_exit = isinstance(error, SystemExit) and not error.code
            if not (task.is_stopped or is_clean_exit or isinstance(error, self.allowed_errors)):
                self.errors.append(error)
            if task.is_stopped:
                self._release_locks(task)
        vars(task.thread).pop("run", None)
        task.clean_up()
        task.is_done, task.is_inside = True, False
        self.moves += 1
        if not task.is_stopped:
            self._resume(self._pick_or_fail(task))

    def _resume(self, task: Task) -> None:
        self.running = task
        _release(task.gate)
        if not task.is_started:
            task.is_started = True
            try:
                _start(task.thread)
            except RuntimeError as error:  # no further thread can be started
                self.errors.append(error)
                self._resume(self.main)

    def _release_locks(self, task: Task) -> None:
        """A lock may outlive the schedule, and the code had no chance to release it."""
        for lock in [lock for lock, holder in self.held.items() if holder is task]:
            with suppress(RuntimeError):
                if type(lock) is _thread.LockType:
                    lock.release()
                elif lock._is_owned():
                    lock._release_save()

    def hand_over(self, task: Task) -> None:
        """Returns when `task` is chosen."""
        local.task = None  # conditions and finalizers may use locks
        try:
            chosen = self._pick_or_fail(task)
            if chosen is not task and not task.is_stopped:
                self._resume(chosen)
                # With a timeout, the watchdog can interrupt any thread that calls `drive`.
                while not _acquire(task.gate, True, POLL_SECONDS if task is self.main else -1):
                    pass
        finally:
            local.task = task
        if task.is_stopped:
            raise Stop

    def _pick_or_fail(self, last: Task) -> Task:
        try:
            return self._pick(last)
        except Exception as error:  # in the condition of a client
            self.errors.append(error)
            return self.main

    def _pick(self, last: Task) -> Task:
        self._watchdog.call += 1
        self._points += 1
        last.points += 1
        if self._points > MAX_POINTS:
            self.is_spinning = True
            return self.main
        if self.errors and self._is_settling:
            return self.main
        ready = self._list_ready()
        timed = [task for task in self.tasks.values() if task.due is not None]
        if not ready and self._has_grace and (self.has_calls or not self._is_settling):
            ready = self._wait_for_other_threads()
        if not ready:
            return self._pass_time(timed)
        sleeping = []
        if timed:
            first = min(timed, key=_get_due)
            is_soon = _get_due(first) <= self._progress_at + self.patience
            if first.is_impatient and is_soon and first.number not in ready:
                sleeping.append(first.number)
        point = (last.number, last.call, last.points)
        return self.tasks[self.schedule.choose(point, ready, sleeping, last.is_inside)]

    def _list_ready(self) -> list[int]:
        now = self.now
        return [
            number
            for number, task in self.tasks.items()
            if not (task.is_done or task.is_stopped)
            and (task.ready is None or task.ready() or (task.due is not None and task.due <= now))
        ]

    def _wait_for_other_threads(self) -> list[int]:
        for _ in range(round(self._grace / MIN_DELAY)):
            _sleep(MIN_DELAY)
            self._watchdog.call += 1
            if ready := self._list_ready():
                self.was_helped = True
                return ready
        self._has_grace = False
        return []

    def _pass_time(self, timed: list[Task]) -> Task:
        """The first thread whose wait ends by itself, or else the main one."""
        is_awaited = self.has_calls or not self._is_settling
        may_sleep = self._sleeps < MAX_SLEEPS
        limit = self._progress_at + self.patience
        for task in timed:
            is_soon = _get_due(task) <= limit
            wakes = task.is_sleeping and may_sleep and (is_soon or task.call != NO_CALL)
            if wakes or (is_soon and is_awaited) or task is self.main:
                self._sleeps += 1
                return min(timed, key=_get_due)
        return self.main

    def settle(self) -> None:
        """Lets the other threads run until all have ended or wait, or one has failed."""
        self._is_settling = True
        try:
            with suppress(Stuck):
                self.main.wait(bool)
        finally:
            self._is_settling = False
            self.note_progress()

    def stop(self, tasks: list[Task]) -> None:
        """Unwinds threads, one at a time."""
        tasks = [task for task in tasks if task is not self.main]
        if self.running is not self.main:  # it was interrupted, so no thread can be scheduled
            tasks = [task for task in self.tasks.values() if task is not self.main]
        fresh = [task for task in tasks if not task.is_stopped]
        for task in fresh:
            task.is_stopped = True
        with uncontrolled():
            for task in sorted(fresh, key=lambda task: task is not self.running):
                self._unwind(task)
            self.running = self.main
            _acquire(self.main.gate, False)

    def _unwind(self, task: Task) -> None:
        with suppress(RuntimeError):  # it is open already
            _release(task.gate)
        if not _is_alive(task.thread):
            return
        _join(task.thread, POLL_SECONDS if task is self.running else STOP_SECONDS)
        if _is_alive(task.thread):
            if not task.is_done:
                ident = ctypes.c_ulong(task.thread.ident or 0)
                ctypes.pythonapi.PyThreadState_SetAsyncExc(ident, ctypes.py_object(Stop))
            _join(task.thread, STOP_SECONDS)

    def close(self) -> list[Task]:
        """Stops all threads, also those that they start meanwhile. Returns those that block."""
        self._is_over = True
        count = len(self.tasks)
        self.stop(list(self.tasks.values()))
        for task in list(self.tasks.values())[count:]:
            self._unwind(task)
        others = list(self.tasks.values())[1:]
        return [task for task in others if not task.is_done and _is_alive(task.thread)]


def _get_due(task: Task) -> float:
    return task.due or 0.0


# what clients use


def is_controlled() -> bool:
    """Does the scheduler run this thread? That includes `setup`, `observe` and `teardown`."""
    return local.task is not None


def switch(description: str) -> None:
    """Lets other threads run before the operation that is described, such as an SQL statement.

    It does nothing outside a schedule, and in `setup`, `observe` and `teardown`.
    """
    if task := local.task:
        task.switch(description)


def wait_until(ready: Callable[[], object], description: str, timeout: float | None = None) -> bool:
    """Lets other threads run until `ready()` is true. False if `timeout` has passed first.

    Any thread may call `ready`, before each choice, and nothing else runs meanwhile. Only a
    controlled thread may wait. If the schedule ends first, this raises `Stop`.
    """
    task = local.task
    if task is None:
        raise RuntimeError("`wait_until` needs a controlled thread: ask `is_controlled()` first")
    with uncontrolled():
        if ready():
            return True
    return task.wait_until(ready, description, timeout)


def on_exit(key: Hashable, cleanup: Callable[[], object]) -> None:
    """Calls `cleanup` in this thread when it ends, once for each key. Its errors are ignored.

    Callers end after `observe` and before `teardown`; the main thread counts as ending after that.
    """
    if task := local.task:
        task.cleanups[key] = cleanup


@contextmanager
def uncontrolled() -> Iterator[None]:
    """No switch happens in this block, and its locks, clocks and new threads are the real ones."""
    task, local.task = local.task, None
    try:
        yield
    finally:
        local.task = task


@contextmanager
def switch_at(owner: object, *names: str) -> Iterator[None]:
    """Lets other threads run before and after each call of these functions of a class or module.

    Async functions run in one piece on a real event loop, so they may use sockets.
    """

    def call(name: str, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
        is_async = inspect.iscoroutinefunction(original)
        if (switcher := find_round_trips() if is_async else local.task) is None:
            return original(*args, **kwargs)
        is_method = isinstance(owner, type) and not isinstance(members[name], staticmethod)
        with uncontrolled():
            text = f"{name}({', '.join(map(reprlib.repr, args[is_method:]))})"
        return switcher.switch_around(partial(original, *args, **kwargs), text)

    members = {name: inspect.getattr_static(owner, name, None) for name in names}
    with ExitStack() as stack:
        for name in names:
            stack.enter_context(wrapping(owner, name, partial(call, name)))
        yield
