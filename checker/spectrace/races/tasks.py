"""A thread under the scheduler of a race test, and the functions with which patched code uses it.

scheduler.py runs threads one at a time, so that a *schedule*, one series of choices, decides how
they interleave. Locks, sleeps, sockets and the like are patched. A patched operation finds its
`Task` in `local.task`, which is None in threads that are not scheduled. It then has two means:

- `switch` is a *point*. The thread could go on, but the scheduler may choose another first.
- `wait_until` replaces blocking. The thread leaves a condition, and goes on once that is true or
  its timeout has passed in virtual time.

To take a lock, for example, is to switch, and then to wait until the lock is free. So a thread
never blocks on it while it has the turn. Both means set fields of the task and then call
`scheduler.hand_over`, which reads them, runs other threads, and returns when this one is chosen.
Either may end in `Stop`, which unwinds the thread when the schedule is over.

Terms (__init__.py has more):

    call       one use of the code under test, such as `shop.buy()` or a web request. The context
               variable `CALL` is set in all threads that are known to work for it
    caller     a thread that makes the test's calls. Threads that the code starts are *helpers*
    client     a library through which the code reaches a server, such as that of a database
    gate       a closed lock at which a thread waits for its turn
    settling   the phase in which the calls run, as opposed to `setup`, `observe` and `teardown`
    place      the file and line at which a lock or the like is used
    statement  an operation without a place: a query, or any other I/O
    site       an instruction that may touch shared memory, and can be a point
    relay      a lock or queue with which a framework only passes a call to another thread
    patience   the virtual seconds after which a wait counts as lasting for good
    lasting    said of a thread that outlives the schedule, such as a pool's worker

`scheduler.moves` is increased whenever a thread may have done something that another waits for.
`scheduler.findings` has what the test has learnt in all schedules so far.
"""

from __future__ import annotations

import _thread
import sys
import threading
from collections.abc import Callable, Hashable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import wraps
from time import sleep
from types import CodeType
from typing import Any

from spectrace.drivers.aio.watchdog import Stack, read_stack
from spectrace.races import warnings_lock
from spectrace.races.events import CALL, Timeout, find_package, identify_timeout, make_event
from spectrace.races.schedules import NO_CALL, TIMES_OUT, Kind, Need, Place, name_visit

Scheduler = Any  # its module imports this one

MAIN = 0  # the thread that calls `drive`; it runs `setup`, `observe`, `teardown` and async actions
FIRST_BACKGROUND = 1_000  # the number of the first thread that the code starts
FIRST_LATE_ANSWER = 3_000_000  # plus a thread's number, it names the choice in `is_answer_late`
MIN_DELAY = 0.001  # so that a loop around `sleep(0)` uses up the patience
MAX_STOPS = 100  # how often a thread may swallow `Stop` before it is left asleep
DENSE_VISITS = 1_000  # so many visits of one call to one site are each a point
SPARSE_VISITS = 200  # after those, one in so many is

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
    """The condition that it waits for; None if it can run. `bool` means "never": it gives False."""
    due: float | None = None
    """The virtual time at which its wait times out; None without a timeout."""
    outside: str | None = None
    """What may end its wait in real time, such as a server."""
    is_sleeping: bool = False
    is_call_asleep: bool = False
    """Is it the sleep of a call itself? That of a helper may be a timeout, or outlast the call."""
    is_deadline: bool = False
    """Is `due` a call's timeout beyond the patience? To let it pass would hide a lost wake-up."""
    is_impatient: bool = False
    """May its wait time out while other threads can still run?"""
    is_relaying: bool = False
    """Does it wait at a relay, as an idle worker does?"""
    successor: int | None = None
    """The number of the last relaying thread that it has woken, which carries on its work."""
    serves_call: bool = False
    """Was its latest wait on behalf of a call?"""
    is_inside: bool = True
    """False for a caller between its calls."""
    is_in_client: bool = False
    """Is it in a function that the driver has declared as one step?"""
    is_of_call: bool = False
    """Is it a caller, or started during a call?"""
    is_lasting: bool = False
    """Does it outlive the schedule?"""
    errand: Callable[[], object] | None = None
    """What a lasting thread has to run in the middle of its wait: `clean_up` or `raise_stop`."""
    cpus: set[int] | None = None
    """The CPUs that it may use, if the thread that has started it was pinned."""
    is_started: bool = True
    """False for a caller that has not been chosen yet. Its thread is started only then."""
    is_stopped: bool = False
    """Is it being unwound with `Stop`?"""
    is_released: bool = False
    """Is the test over, so that it goes on without the scheduler?"""
    is_done: bool = False
    call: int = NO_CALL
    """For a caller, the position of its current call among all calls of the schedule."""
    points: int = 0
    """How many points it has passed in this call."""
    visits: dict[int, int] = field(default_factory=dict)
    """How often it has come to each site in this call. These do not count as `points`."""
    visit: int = 0
    """The name (`name_visit`) of the point that it has just reached at a site; otherwise 0."""
    need: Need = Need.ALWAYS
    """Whether the systematic search has to try a switch at the point that it has just reached."""
    has_stepped: bool = False
    """Has it passed a point in this call?"""
    is_spinning: bool = False
    """Is it in a loop that only another thread can end?"""
    is_changing_filters: bool = False
    """Is it changing the filters of `warnings`? Their lock makes that one step."""
    sleeps: int = 0
    """How often time was skipped for it since a call has last begun or ended."""
    stops: int = 0
    """How often it was told to stop again, up to `MAX_STOPS`."""
    acquired_at: int = -1
    """Its `points` when it last took a lock. While the two are equal, no point has followed."""
    writes: int | None = None
    """How many system calls of its thread are known to have written, while that is counted."""
    cleanups: dict[Hashable, Callable[[], object]] = field(default_factory=dict)
    """The functions that `on_exit` has registered, by their keys."""

    @property
    def is_under_test(self) -> bool:
        """Does it run code of the calls?

        A plain helper does not inherit `CALL`, so any thread but the main one counts while calls
        run.
        """
        if self.is_in_client:
            return False
        return CALL.get(None) is not None or (self.number != MAIN and self.scheduler.is_settling)

    def can_switch(self, place: Place | None = None) -> bool:
        """May another thread be chosen here?

        None may at a relay, in `setup`, `observe` or `teardown` of the main thread, or once this
        thread is stopped or released.
        """
        if self.is_stopped or self.is_released:
            return False
        if place and find_package(place.file) and self.scheduler.findings.is_relay(place):
            return False
        return self.number != MAIN or self.scheduler.is_settling

    def switch(
        self,
        text: str | None,
        place: Place | None = None,
        kind: Kind = Kind.LOCK,
        need: Need = Need.ALWAYS,
    ) -> None:
        """Lets others run, and then records the operation that follows for the report.

        text: describes that operation. None makes a bare point, such as the one after an operation.
        place, kind: where and what the operation is. Without a place, it is a statement.
        need: whether the systematic search has to try a switch here.
        """
        scheduler = self.scheduler
        scheduler.moves += 1
        # The recording of memory accesses keeps objects alive. Free those that nothing else uses.
        if scheduler.recording:
            scheduler.recording.release_garbage()
        # If no other task can run (`alone`), the point is only counted, which is faster.
        if self.can_switch(place) and not (scheduler.alone is self and scheduler.pass_point(self)):
            if place is None:
                self.hold_back_late_work()
            self._offer_turn(need, precedes_step=text is not None and place is not None)
        self.has_stepped = True
        if text is not None:
            self.note(text, place, kind)

    def switch_at_site(self, site: int, text: str, place: Place) -> None:
        """Lets others run before an instruction that may touch what they use.

        After DENSE_VISITS, most visits are no points, and the schedule is marked as partial. A
        spinning thread keeps all its points, since only another thread can end its loop.
        """
        if not self.can_switch():
            return
        visit = self.visits[site] = self.visits.get(site, 0) + 1
        is_late = visit > DENSE_VISITS
        if is_late and visit % SPARSE_VISITS and not self.is_spinning:
            self.scheduler.schedule.is_partial = True
            return
        self.scheduler.moves += 1
        # The scheduler takes too many points (MAX_POINTS) for an endless loop. A long computation
        # has many at sites, so the dense ones are not counted.
        if not (is_late or self.is_spinning):
            self.scheduler.refund_point()
        self.visit = name_visit(site, visit)
        self._offer_turn(Need.ALWAYS, precedes_step=True)
        if self.scheduler.is_settling:
            self.record(Kind.LINE, text, place, False)  # it is no wait

    def _offer_turn(self, need: Need, precedes_step: bool) -> None:
        """Lets the scheduler choose at a point.

        `need` counts only if all accesses to shared memory are traced. No switch is then needed
        before the first step of a call, as the call might as well not have begun.

        precedes_step: is an access or a lock next? It is False before I/O, where a pause is tried
        even at the start of a call, since it may reveal something that cannot be scheduled.
        """
        if self.is_changing_filters:
            return
        scheduler = self.scheduler
        if scheduler.findings.sees_all_accesses:
            is_first = precedes_step and self.call != NO_CALL and not self.has_stepped
            self.need = Need.NEVER if is_first else need
        self.is_spinning = bool(scheduler.tracer and scheduler.tracer.is_spinning(self))
        scheduler.hand_over(self)

    def hold_back_late_work(self) -> None:
        """Lets the schedule pause this thread at the first statement after a web response.

        `call.is_late` says that such work is expected now (responses.py). The pause is offered
        once.
        """
        if (call := CALL.get(None)) and call.is_late:
            call.is_late = False
            self.scheduler.schedule.hold_back(self.number)

    def switch_around(
        self, operation: Callable[[], Any], text: str, place: Place | None = None
    ) -> Any:
        """Runs an operation with a point before it and one after it, and returns its result."""
        self.switch(text, place)
        return self.switch_after(operation, place)

    def switch_after(self, operation: Callable[[], Any], place: Place | None = None) -> Any:
        """Runs an operation and then switches, as its answer or error may go stale before use."""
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
        """Records an operation for the report, if threads can switch at it.

        Without a place, it is a statement, whatever `kind` says. The findings then note whether its
        text uses a server's clock or timeout, and `loops` counts it if it blocks an event loop.
        """
        scheduler = self.scheduler
        if place is None:
            kind = Kind.STATEMENT
            scheduler.findings.note_statement(text)
        if scheduler.is_settling and self.can_switch(place):
            if place is None and not self.is_in_client:
                scheduler.loops.note_blocking_step(self, text)
            self.record(kind, text, place, is_wait)

    def record(self, kind: Kind, text: str, place: Place | None, is_wait: bool) -> None:
        # The main thread (number 0) has no column in the report, and is recorded as a helper.
        event = make_event(self.number or FIRST_BACKGROUND, kind, text, place, is_wait)
        self.scheduler.schedule.events.append(event)
        if self.scheduler.recording and kind is Kind.STATEMENT and not is_wait:
            self.scheduler.recording.add_statement(event, len(self.scheduler.schedule.options))

    def wait(
        self,
        ready: Callable[[], object],
        timeout: float | None = None,
        outside: str | None = None,
        is_relaying: bool = False,
    ) -> bool:
        """Lets others run until `ready()` is true. Returns False if the timeout has passed first.

        Others may be chosen even if it is true already. `outside` and `is_relaying` set those
        fields. When the thread has the turn again, the first of these cases applies:

        1. The schedule or the whole test is over: Stop or Released is raised.
        2. `ready()` is true: the result is True.
        3. It is the main thread, and was chosen because nothing can go on: Stuck is raised.
        4. It has no timeout, so the condition was true but is no longer: the result is True.
        5. It was chosen so that it times out: virtual time advances, and the result is False.
        """
        if self.is_stopped:
            self.raise_stop()
        self.ready, self.outside, self.is_relaying = ready, outside, is_relaying
        self.is_spinning = False
        self.serves_call = CALL.get(None) is not None
        self.due = None if timeout is None else self.scheduler.now + max(timeout, MIN_DELAY)
        is_short = timeout is not None and timeout < self.scheduler.patience
        self.is_deadline = self.serves_call and not (self.is_sleeping or is_short)
        is_timer = isinstance(self.thread, threading.Timer)
        self.is_impatient = self.is_sleeping or ((is_short or is_timer) and self.can_switch())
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
                return True  # something outside has been faster, so the patch tries again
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
        """Like `wait`, but records the wait for the report, with `text` as its description."""
        self.scheduler.moves += 1
        self.note(text, place, Kind.SLEEP if self.is_sleeping else Kind.LOCK, is_wait=True)
        is_relaying = self.scheduler.findings.is_relay(place)
        if self.is_sleeping or is_relaying:
            return self.wait(ready, timeout, is_relaying=is_relaying)
        return self.wait_at_most(ready, timeout, place)

    def wait_at_most(
        self,
        ready: Callable[[], object],
        timeout: float | None,
        place: Place | None = None,
        outside: str | None = None,
    ) -> bool:
        """Like `wait`, for a timeout of the code. The findings learn whether it has fired."""
        known = self._note_timeout(timeout)
        is_ready = self.wait(ready, timeout, outside)
        if known and not (is_ready or self.scheduler.is_ending):
            self._note_firing(known, place)
        return is_ready

    def is_answer_late(self, timeout: float | None) -> bool:
        """Lets the schedule decide that a server's answer, which is there, misses a short timeout.

        The request has then had its effect, which is the case that retries get wrong.
        """
        known = self._note_timeout(timeout)
        if not (timeout and known) or known.is_long:
            return False
        point = (FIRST_LATE_ANSWER + self.number, self.call, self.points)
        if is_late := self.scheduler.schedule.toss(point, is_preemption=True):
            self._note_firing(known, None)
            with uncontrolled():
                self.scheduler.advance(self.scheduler.now + timeout)
            self.switch(None)
        return bool(is_late)

    def _note_timeout(self, seconds: float | None) -> Timeout | None:
        """Tells the findings of a timeout under which a call waits. None if it is no such."""
        scheduler = self.scheduler
        is_for_call = self.is_of_call or scheduler.has_calls
        if seconds is None or not (is_for_call and scheduler.is_settling) or scheduler.is_ending:
            return None
        with uncontrolled():
            known = identify_timeout(seconds, scheduler.patience)
        scheduler.findings.timeouts.setdefault(known, False)
        return known

    def _note_firing(self, timeout: Timeout, place: Place | None) -> None:
        self.scheduler.findings.timeouts[timeout] = True
        self.record(Kind.INTERRUPTION, TIMES_OUT, place, False)

    def has_moved(self, moves: int) -> bool:
        """May a thread have done something since `scheduler.moves` had this value?

        It is the condition of a wait for something that cannot be watched, such as a lock of
        SQLite.
        """
        return bool(self.scheduler.moves != moves)

    def sleep(self, seconds: float, place: Place) -> None:
        self.is_sleeping, self.is_call_asleep = True, self.call != NO_CALL
        try:
            with suppress(Released):
                self.wait_until(bool, f"sleep({seconds:g})", seconds, place)
        finally:
            self.is_sleeping = self.is_call_asleep = False

    def raise_stop(self) -> None:
        """Raises Stop, or blocks for good if the thread has swallowed that more than MAX_STOPS
        times."""
        self.stops += self.is_stopped
        if self.stops > MAX_STOPS:  # it has a bare `except` in a loop
            sys.setprofile(None)
            with warnings_lock.released():
                acquire(_make_gate())  # blocks for good
        raise Stop

    def clean_up(self) -> None:
        run_cleanups(self.cleanups)

    def read_stack(self) -> Stack:
        return read_stack(self.thread.ident or 0)


class Functions(set[CodeType]):
    """Functions of spectrace whose presence on a stack explains why a thread does not go on."""

    def include[**P, T](self, function: Callable[P, T]) -> Callable[P, T]:
        self.add(function.__code__)
        return function


PROGRAM_WAITS = Functions()  # they wait for a server or a child process, in real time
DATABASE_WAITS = Functions()  # they wait for a lock in a database


def run_cleanups(cleanups: dict[Hashable, Callable[[], object]]) -> None:
    while cleanups:
        with suppress(Exception):  # such as for a connection that is closed already
            cleanups.popitem()[1]()


# The interface for adapters of clients, which make queries into points and waits.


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

    def __call__[**P, T](self, function: Callable[P, T]) -> Callable[P, T]:
        @wraps(function)
        def call(*args: P.args, **kwargs: P.kwargs) -> T:
            task, local.task = local.task, None
            try:
                return function(*args, **kwargs)
            finally:
                local.task = task

        return call
