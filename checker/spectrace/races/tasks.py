"""A thread under the scheduler, and the functions with which patched code switches and waits."""

from __future__ import annotations

import _thread
import sys
import threading
import traceback
from collections.abc import Callable, Hashable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import wraps
from time import sleep
from typing import Any, ParamSpec, TypeVar

from spectrace.races.events import CALL, find_package, make_event
from spectrace.races.schedules import NO_CALL, Kind, Place

Scheduler = Any  # its module imports this one
P = ParamSpec("P")
T = TypeVar("T")

MAIN = 0  # the thread that calls `drive`; it runs `setup`, `observe`, `teardown` and async actions
FIRST_BACKGROUND = 1_000  # the number of the first thread that the code starts
MIN_DELAY = 0.001  # so that a loop around `sleep(0)` uses up the patience
MAX_STOPS = 100  # that a thread may swallow before it is left asleep

# The originals, since these are patched during a run.
acquire = _thread.LockType.acquire
release = _thread.LockType.release


class Stop(BaseException):
    """Unwinds a thread at the end of a schedule. `switch` and `wait_until` raise it."""


class Stuck(BaseException):
    """The main thread waits for something that no thread will do."""


class Released(BaseException):
    """The run is over, but the thread lives on. It has to repeat its wait without the scheduler."""


class _Local(threading.local):
    task: Task | None = None


local = _Local()


def _make_gate() -> _thread.LockType:
    gate = _thread.allocate_lock()
    acquire(gate)
    return gate


@dataclass(eq=False, slots=True)
class Task:
    """What the scheduler can choose: a thread, or an event for the loop of a thread."""

    scheduler: Scheduler
    number: int
    thread: threading.Thread
    gate: _thread.LockType = field(default_factory=_make_gate)
    deliver: Callable[[], Task] | None = None
    """For an event, such as a timer: makes it happen, and returns the thread of its loop."""
    ready: Callable[[], object] | None = None
    """What it waits for."""
    due: float | None = None
    """When its wait times out."""
    outside: str | None = None
    """What may end its wait in real time, such as a server."""
    is_sleeping: bool = False
    is_deadline: bool = False
    """Is `due` a call's timeout beyond the patience? To let it pass would hide a lost wake-up."""
    is_impatient: bool = False
    """May its wait time out while other threads can still run?"""
    is_relaying: bool = False
    """Does it wait where a framework passes work from one thread to another?"""
    successor: int | None = None
    """The last such thread that it has woken."""
    serves_call: bool = False
    is_inside: bool = True
    """False for a caller between its calls."""
    is_in_client: bool = False
    """Is it in a function that the driver has declared as one step?"""
    is_of_call: bool = False
    """Is it a caller, or started during a call?"""
    is_lasting: bool = False
    """Does it outlive the schedule?"""
    errand: Callable[[], object] | None = None
    """What a lasting thread has to do in the middle of its wait."""
    cpus: set[int] | None = None
    """Those that it may use, if the thread that has started it was pinned."""
    is_started: bool = True
    is_stopped: bool = False
    is_released: bool = False
    is_done: bool = False
    call: int = NO_CALL
    points: int = 0
    sleeps: int = 0
    stops: int = 0
    acquired_at: int = -1
    """Its `points` when it last took a lock."""
    writes: int | None = None
    """How many system calls of its thread are known to have written, while that is counted."""
    cleanups: dict[Hashable, Callable[[], object]] = field(default_factory=dict)

    @property
    def is_under_test(self) -> bool:
        """Does it run code of the calls? A plain thread does not know which call it serves."""
        if self.is_in_client:
            return False
        return CALL.get(None) is not None or (self.number != MAIN and self.scheduler.is_settling)

    def can_switch(self, place: Place | None = None) -> bool:
        if self.is_stopped or self.is_released:
            return False
        if place and find_package(place.file) and self.scheduler.findings.is_relay(place):
            return False
        return self.number != MAIN or self.scheduler.is_settling

    def switch(self, text: str | None, place: Place | None = None, kind: Kind = Kind.LOCK) -> None:
        """Lets others run, and then notes the step that follows, if it has a text."""
        scheduler = self.scheduler
        scheduler.moves += 1
        if self.can_switch(place) and not (scheduler.alone is self and scheduler.pass_point(self)):
            if place is None:
                self.hold_back_late_work()
            scheduler.hand_over(self)
        if text is not None:
            self.note(text, place, kind)

    def hold_back_late_work(self) -> None:
        if (call := CALL.get(None)) and call.is_late:
            call.is_late = False
            self.scheduler.schedule.hold_back(self.number)

    def switch_around(
        self, operation: Callable[[], Any], text: str, place: Place | None = None
    ) -> Any:
        self.switch(text, place)
        return self.switch_after(operation, place)

    def switch_after(self, operation: Callable[[], Any], place: Place | None = None) -> Any:
        """An answer or an error may be stale by the time the code uses it, as for a cache."""
        try:
            result = operation()
        except Exception:
            self.switch(None, place)
            raise
        self.switch(None, place)
        return result

    def note(
        self, text: str, place: Place | None = None, kind: Kind = Kind.LOCK, is_wait: bool = False
    ) -> None:
        """kind: what is at `place`. An event without a place is a statement."""
        scheduler = self.scheduler
        if place is None:
            kind = Kind.STATEMENT
            scheduler.findings.note_statement(text)
        if scheduler.is_settling and self.can_switch(place):
            if place is None and not self.is_in_client:
                scheduler.loops.note_blocking_step(self, text)
            self.record(kind, text, place, is_wait)

    def record(self, kind: Kind, text: str, place: Place | None, is_wait: bool) -> None:
        event = make_event(self.number or FIRST_BACKGROUND, kind, text, place, is_wait)
        self.scheduler.schedule.events.append(event)

    def wait(
        self,
        ready: Callable[[], object],
        timeout: float | None = None,
        outside: str | None = None,
        is_relaying: bool = False,
    ) -> bool:
        """Lets others run, at least if they are chosen. False if the timeout has passed."""
        if self.is_stopped:
            self.raise_stop()
        self.ready, self.outside, self.is_relaying = ready, outside, is_relaying
        self.serves_call = CALL.get(None) is not None
        self.due = None if timeout is None else self.scheduler.now + max(timeout, MIN_DELAY)
        is_short = timeout is not None and timeout < self.scheduler.patience
        self.is_deadline = self.serves_call and not (self.is_sleeping or is_short)
        self.is_impatient = self.is_sleeping or (is_short and self.can_switch())
        try:
            self.scheduler.hand_over(self)
            if self.is_released:
                raise Released
            if ready is not bool:  # which stands for "never"
                with uncontrolled():
                    if ready():
                        return True
            if self.due is None or self.scheduler.is_at_rest:
                # Only the main thread is chosen while it cannot go on.
                if self.number == MAIN and (self.scheduler.is_at_rest or self.scheduler.errors):
                    raise Stuck
                return True  # something outside has been faster, so the caller tries again
            self.scheduler.advance(self.due)
            return False
        finally:
            self.ready = self.due = self.outside = None
            self.is_relaying = False

    def wait_until(
        self,
        ready: Callable[[], object],
        text: str,
        timeout: float | None,
        place: Place | None = None,
    ) -> bool:
        self.scheduler.moves += 1
        self.note(text, place, Kind.SLEEP if self.is_sleeping else Kind.LOCK, is_wait=True)
        return self.wait(ready, timeout, is_relaying=self.scheduler.findings.is_relay(place))

    def has_moved(self, moves: int) -> bool:
        return bool(self.scheduler.moves != moves)

    def sleep(self, seconds: float, place: Place) -> None:
        self.is_sleeping = True
        try:
            with suppress(Released):
                self.wait_until(bool, f"sleep({seconds:g})", seconds, place)
        finally:
            self.is_sleeping = False

    def raise_stop(self) -> None:
        self.stops += self.is_stopped
        if self.stops > MAX_STOPS:  # it has a bare `except` in a loop
            sys.setprofile(None)
            acquire(_make_gate())
        raise Stop

    def clean_up(self) -> None:
        run_cleanups(self.cleanups)

    def format_stack(self) -> traceback.StackSummary:
        frame = sys._current_frames().get(self.thread.ident or 0)
        return traceback.extract_stack(frame) if frame else traceback.StackSummary()


def run_cleanups(cleanups: dict[Hashable, Callable[[], object]]) -> None:
    while cleanups:
        with suppress(Exception):  # such as for a connection that is closed already
            cleanups.popitem()[1]()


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
    with suppress(Released):
        return task.wait_until(ready, description, timeout)
    while not ready():
        sleep(MIN_DELAY)
    return True


def on_exit(key: Hashable, cleanup: Callable[[], object]) -> None:
    """Calls `cleanup` in this thread when it ends, once for each key. Its errors are ignored.

    Callers end after `observe` and before `teardown`; the main thread counts as ending after that.
    """
    if task := local.task:
        task.cleanups[key] = cleanup


class uncontrolled:
    """No switch happens in this block, and its locks, clocks and new threads are the real ones.

    It is also a decorator. As a generator, it would cost a tenth of a short schedule.
    """

    def __enter__(self) -> None:
        self._task, local.task = local.task, None

    def __exit__(self, *exception: object) -> None:
        local.task = self._task

    def __call__(self, function: Callable[P, T]) -> Callable[P, T]:
        @wraps(function)
        def call(*args: P.args, **kwargs: P.kwargs) -> T:
            task, local.task = local.task, None
            try:
                return function(*args, **kwargs)
            finally:
                local.task = task

        return call
