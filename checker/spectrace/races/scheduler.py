"""Runs real threads one at a time, so that a seed decides how they interleave.

Each thread has a gate, which is a closed lock. Whatever can block, or be seen by another thread,
is patched to call `hand_over` first. That chooses a thread, opens its gate, and waits at its own.
A thread that would block leaves a condition, `Task.ready`, and is not chosen until that is true.

The invariant: one thread runs, and at each choice, the set of threads that can go on depends only
on the earlier choices. So a thread keeps its turn until a server has answered it or is known to
make it wait, and time is virtual. It passes when no thread can run, or when one is chosen that
sleeps or has a timeout shorter than the patience.

This is the core of the race tests, `drive --threads` and `spectrace.race`. It finds out which tasks
can go on, and `Schedule.choose` (schedules.py) picks one. There is no scheduler thread: the thread
that has the turn runs this code, in `hand_over` and `_pick`.

An event loop is a thread that waits in its selector. This is a request to FastAPI's test client:

    caller 1   posts the request to a loop, and waits for a future     ready: the future is done
    loop       puts the endpoint into a queue, and calls `select`      ready: a socket is readable
    worker     runs the endpoint, and switches before its UPDATE       ready: always
    caller 2   is chosen, so its request reads the row first

Terms (__init__.py has more):

    schedule   one interleaving of the test, from `setup` to `teardown`
    task       what can be chosen: a thread or an event. `Task` (tasks.py) explains its flags
    call       one use of the code under test, such as `shop.buy()` or a web request
    caller     a thread that makes the test's calls. Threads that the code starts are *helpers*
    progress   the beginning or end of a call. Limits on points and time count from the last one
    point      a moment at which the running thread lets the scheduler choose
    settle     to let the threads run until all have ended or wait. `setup`, `observe` and
               `teardown` run on the main thread outside of this phase
    patience   the virtual seconds after which a wait counts as lasting for good
    main       the thread that calls `drive`. It gets the turn when nothing else can or may run
    event      a task without a thread, such as a timer. To choose it is to make it happen
    due        the virtual time at which a wait times out. A task that has one is *timed*
    impatient  said of a wait that may time out while other threads can still run
    outside    what may end a wait in real time, such as a server. Time is not skipped past it
    relaying   said of a thread that waits where a framework passes calls on, as the idle worker
    lasting    said of a thread that outlives the schedule. It is *parked* until it has work again
    errand     what a lasting thread must do in the middle of its wait
    persistent said of the second settling, if a call has stayed waiting against the spec. Sleeps
               and servers get more time then, before that counts as a failure
"""

from __future__ import annotations

import _thread
import ctypes
import threading
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress
from functools import partial
from itertools import count
from time import sleep
from typing import Any

from spectrace.core.interface.runtime import perf_counter
from spectrace.drivers.aio.background import Scope
from spectrace.drivers.aio.watchdog import POLL_SECONDS, Interrupted, Watchdog
from spectrace.races import warnings_lock
from spectrace.races.adoption import list_other_threads
from spectrace.races.affinity import pin_thread, unpin_thread
from spectrace.races.children import Children
from spectrace.races.clocks import SKIPPED
from spectrace.races.findings import Findings, Limit
from spectrace.races.loops import Loops
from spectrace.races.native_code import start_profiling, stop_profiling
from spectrace.races.native_writes import begin_counting, end_counting
from spectrace.races.schedules import MAX_POINTS, NO_CALL, Need, Schedule
from spectrace.races.sockets import Sockets
from spectrace.races.tasks import (
    FIRST_BACKGROUND,
    MAIN,
    MAX_STOPS,
    MIN_DELAY,
    Stop,
    Stuck,
    Task,
    acquire,
    local,
    release,
    uncontrolled,
)

FIRST_EVENT = 1_000_000  # the number of the first event for a loop
# How often time is skipped to end the sleeps of one thread, between two moments of progress. The
# second limit applies where cutting a wait short would be a failure.
MAX_SLEEPS = 20
MAX_PERSISTENT_SLEEPS = 500
SPIN_POINTS = 1_000  # after which a sleep ends although other threads can still run
OUTSIDE_SECONDS = 0.2  # for a server to end a wait, before the spec is asked whether it has to
DEFAULT_TIMEOUT = 10.0  # seconds for a server that has to end a wait, without a `step_timeout`
STOP_SECONDS = 2.0  # for a thread to unwind

# The originals, since these are patched during a run.
_start = threading.Thread.start
_join = threading.Thread.join
_is_alive = threading.Thread.is_alive


class Scheduler:
    """The threads of one schedule.

    findings: what the test has learnt in all schedules so far. It also has the parked threads.
    patience: the virtual seconds after which a call that waits counts as staying so.
    grace: the real seconds that threads outside the scheduler get to end a wait.

    Many attributes are only kept here, for the patches and for threads.py, which makes the calls
    and sets the flags of the phases, such as `has_calls`, `is_persistent` and `is_ending`.
    """

    def __init__(
        self,
        schedule: Schedule,
        watchdog: Watchdog,
        scope: Scope,
        findings: Findings,
        patience: float,
        grace: float = 0.0,
    ) -> None:
        self.schedule = schedule
        self.findings = findings
        self.main = self.running = Task(self, MAIN, threading.current_thread(), is_inside=False)
        # The tasks by number: MAIN, then the callers, helpers from FIRST_BACKGROUND on, and events
        # from FIRST_EVENT on. The main thread is always the first entry.
        self.tasks = {MAIN: self.main}
        self.loops = Loops()
        self.sockets = Sockets()
        self.other_threads = list_other_threads(findings.parked)
        self.now = 0.0  # the virtual time, in seconds
        self.moves = 0
        """Grows whenever a thread may have done something that another one waits for."""
        self.scope = scope
        self.errors = scope.errors
        """The exceptions of threads, callbacks and finalizers."""
        self.allowed_errors: tuple[type[BaseException], ...] = ()
        self.jobs: dict[Future[Any], None] = {}
        """The jobs of executors whose outcome nobody has read."""
        self.held: dict[Any, Task] = {}
        """The locks that were taken, with their holders."""
        self.system_locks: set[object] = set()
        """The locks of the operating system that were taken."""
        self.database_waits: dict[Any, dict[int, set[int]]] = {}
        """For each client of PostgreSQL, what its backends were last seen to wait for."""
        self.children = Children()
        self.log_starts: dict[Any, int] = {}  # where its lines begin in pytest's streams (logs.py)
        self.counts_writes = False  # to find I/O that no patch sees (native_writes.py)
        self.excuse: Limit | None = None
        """Why a failure of this schedule would prove nothing."""
        self.tracer: Any = None
        """The `Tracer`, if threads also switch in plain Python code."""
        self.recording: Any = None
        """The `Recording` of this schedule's accesses, if it has one."""
        self.has_calls = False
        """Is there a call that has not ended?"""
        self.expects_calls = findings.awaits_delayed_work
        """May timers fire although no call runs, because a call of `race` has yet to arrive?"""
        self.alone: Task | None = None
        """A caller beside which no task can go on until its call ends, or a task is added."""
        self.is_spinning = False
        """Have the threads passed `MAX_POINTS` points without a call beginning or ending?"""
        self.is_settling = False
        self.is_at_rest = False
        """Does the main thread run because nothing else can or may?"""
        self.is_idle = False
        """Does the scheduler wait in real time, since no thread can run?"""
        self.is_persistent = False
        """Would a call that stays waiting be a failure? Then sleeps and servers get more time."""
        self.is_ending = False
        """Is the schedule judged, so that errors no longer count?"""
        self.unanswered: str | None = None
        """What outside the scheduler has not ended a wait in time."""
        self.was_helped = False
        """Has a thread outside the scheduler ended a wait?"""
        # It interrupts the main thread if its counter `call` stands still for `step_timeout`.
        self._watchdog = watchdog
        self.late_call = watchdog.late_call
        """A copy of the watchdog's. If they differ, it has interrupted a hang meanwhile."""
        self.patience = patience
        self._grace = grace
        self._is_over = False
        self._numbers = count(FIRST_BACKGROUND)
        self._ready: list[int] = []  # the tasks that could go on at the previous choice
        for task in findings.parked:
            task.scheduler = self
        self.note_progress()

    def note_progress(self) -> None:
        """Notes that a call begins or ends, which restarts the limits on points and time."""
        self.moves += 1
        self.alone = None
        self._progress_at = self.now
        self._points = 0
        self._has_grace = self._grace > 0
        for task in self.tasks.values():
            task.sleeps = 0

    def note_work(self) -> None:
        """Tells the watchdog that the running thread does not hang, but is slowed by tracing."""
        self._watchdog.call += 1

    def refund_point(self) -> None:
        """Keeps the next point from counting towards `MAX_POINTS`."""
        self._points -= 1

    def order(self, source: object, target: object) -> None:
        """Tells the recording of accesses that all that `source` has seen precedes what `target`
        does next. Each is a task, a lock or a queue."""
        if self.recording:
            with uncontrolled():  # or its use of `Counter` would be traced
                self.recording.order(source, target)

    # threads and events

    def add(self, task: Task) -> Task:
        """Numbers a thread of the code when it first has work, whether it is new or reused."""
        self.alone = None
        task.number, task.points, task.successor = next(self._numbers), 0, None
        task.visits.clear()
        self.tasks[task.number] = task
        return task

    def add_event(self, owner: Task, happen: Callable[[], object], **state: Any) -> Task:
        """Adds an event for the loop that `owner` runs, so that the schedule decides when it
        happens.

        When it is chosen, it is removed, time advances to its `due` if it has one, and `happen` is
        called.

        state: the fields of the event's `Task` that say when it can be chosen.
        """

        def deliver() -> Task:
            self.remove_event(event)
            self.moves += 1
            if event.due is not None:
                self.advance(event.due)
                owner.sleeps = event.sleeps
            happen()
            return owner

        number = next(number for number in count(FIRST_EVENT) if number not in self.tasks)
        event = Task(self, number, owner.thread, deliver=deliver, sleeps=owner.sleeps, **state)
        self.tasks[number] = event
        self.alone = None
        return event

    def remove_event(self, event: Task) -> None:
        if self.tasks.get(event.number) is event:
            del self.tasks[event.number]
            self._ready = [number for number in self._ready if number != event.number]

    def start(self, thread: threading.Thread, number: int | None = None) -> Task:
        """Starts a thread, which waits until it is chosen. A caller really starts only then.

        number: that of a caller; None for a thread of the code.
        """
        # For a thread of the code, MAIN is only a placeholder until `add` gives it a number.
        task = Task(self, number or MAIN, thread, is_stopped=self._is_over, is_started=not number)
        task.is_of_call = bool(number) or self.has_calls
        vars(thread).update(run=partial(_run, task, thread.run), _daemonic=True)
        if number:
            self.tasks[number] = task
            # `Thread.start` waits until the thread runs, which would cost two more switches.
            # `bool` stands for a function that returns at once.
            vars(thread)["_started"].wait = bool
            return task
        with uncontrolled():
            _start(thread)
        return self.add(task)

    def enter(self, task: Task) -> None:
        """Puts the current thread under this scheduler, when it is first chosen."""
        local.task = task
        self.scope.enter_thread()
        begin_counting(task)
        start_profiling(self.findings)
        if self.tracer:
            self.tracer.enter_thread()

    def leave(self, task: Task) -> None:
        """Takes the current thread out of the scheduler when it ends, and passes the turn on."""
        local.task = None
        stop_profiling()
        end_counting(task)
        task.clean_up()
        task.is_done, task.is_inside = True, False
        self.moves += 1
        if not (task.is_stopped or task.is_released):
            self._resume(self._pick_or_fail(task))

    def _resume(self, task: Task, cpus: set[int] | None = None) -> None:
        """Gives the turn to a task.

        cpus: what this thread could use before it was pinned, which a new one inherits.
        """
        self.running = task
        release(task.gate)
        if not task.is_started:  # a caller that is never chosen needs no thread
            task.is_started, task.cpus = True, cpus
            try:
                _start(task.thread)
            except RuntimeError as error:  # no further thread can be started
                self.errors.append(error)
                self._resume(self.main)

    def release_locks(self, task: Task) -> None:
        """Releases the locks of a stopped thread, since they may outlive the schedule."""
        for lock in [lock for lock, holder in self.held.items() if holder is task]:
            with suppress(RuntimeError):
                if type(lock) is _thread.LockType:
                    lock.release()
                elif lock._is_owned():
                    lock._release_save()

    # choosing

    def pass_point(self, task: Task) -> bool:
        """Counts a point of the task that is `alone`. False if it still has to `hand_over`."""
        if self._points >= MAX_POINTS or self.errors or task.is_stopped:
            return False
        self._watchdog.call += 1
        self._points += 1
        task.points += 1
        return True

    def hand_over(self, task: Task) -> None:
        """Lets the schedule choose who runs, and returns when it is the turn of `task` again.

        A lasting thread may get that turn in a later schedule, so `task.scheduler` can change
        meanwhile. If it was woken only for an errand, it does that and hands over again. A
        *released* task, whose test is over, returns without a choice.

        Raises Stop to unwind a stopped thread. In the main thread, it raises Stuck after
        `MAX_POINTS` points without progress, and Interrupted if the watchdog has found a hang.
        """
        if task is self.main and self.late_call != self._watchdog.late_call:
            raise Interrupted  # an event loop has swallowed the first one
        # Conditions and finalizers may use locks. Without a `local.task`, these are no points.
        local.task = None
        try:
            while not task.is_released:
                scheduler = task.scheduler
                chosen = scheduler._pick_or_fail(task)
                if chosen is not task and not task.is_stopped:
                    scheduler._await_turn(task, chosen)
                errand, task.errand = task.errand, None
                if errand is None:
                    break
                errand()
        finally:
            local.task = None if task.is_released else task
        if task.scheduler is not self and not task.is_released:
            task.scheduler.enter(task)
        if task.is_stopped:
            raise Stop
        if task is self.main and self._points > MAX_POINTS:
            raise Stuck

    def _await_turn(self, task: Task, chosen: Task) -> None:
        cpus = pin_thread()
        try:
            with warnings_lock.released():
                self._resume(chosen, cpus)
                # With a timeout, the watchdog can interrupt any thread that calls `drive`.
                while not acquire(task.gate, True, POLL_SECONDS if task is self.main else -1):
                    pass
        finally:
            unpin_thread(cpus)

    def _pick_or_fail(self, last: Task) -> Task:
        """Returns the thread that gets the turn, after making any chosen events happen.

        That is the main thread if `_pick` finds none, or raises an exception, which goes to
        `errors`. `is_at_rest` is then set.
        """
        try:
            while (chosen := self._pick(last)) and chosen.deliver:
                last = chosen.deliver()
        except Exception as error:  # in the condition of a client
            self.errors.append(error)
            chosen = None
        self.is_at_rest = chosen is None
        return chosen or self.main

    def _pick(self, last: Task) -> Task | None:
        """Returns the task that goes on after a point of `last`, or None to give the main thread
        the turn because nothing else can or may run.

        The cases, in order:

        1. There were too many points, or settling is over or has met an error: None.
        2. Only `last` can go on, and nothing is timed, or its loop's timer has just rung: `last`.
        3. No task can go on: `_wait_for_any` lets time pass.
        4. The schedule chooses among those that can, and perhaps the one whose wait times out
           first.

        A timed task may be returned before it is due. It then moves the time itself, by `advance`.
        """
        self._watchdog.call += 1
        self._points += 1
        # `last` has left two facts about this point, which are used up here. `visit` is its name if
        # it is at a traced instruction, and else 0. `need` says whether a switch here can matter.
        visit, need = last.visit, last.need
        last.visit, last.need, last.has_stepped = 0, Need.ALWAYS, True
        last.points += not visit  # other points are named by their number within the call
        if self._points > MAX_POINTS:
            self.is_spinning = True
            return None
        if self.is_settling and (self.is_at_rest or (self.errors and not self.is_ending)):
            return None
        ready, timed = self._list_ready()
        # A loop runs its timers after all else that has arrived for the turn. So a call or an
        # answer that came after the timer would repeat the schedule in which it comes just before.
        is_turn_due = self.loops.has_rung and not (self._has_workers() or self.findings.blocking)
        if is_turn_due or (not timed and ready == [last.number]):  # nothing for `choose` to count
            self._ready = ready
            return last
        first = min(timed, key=_get_due) if timed else None
        if not ready:
            return self._wait_for_any(first, timed)
        # Time may pass while threads can run, but only up to the earliest timeout, and never while
        # something outside is awaited, whose answer could have come first.
        sleeping = []
        if first and first.is_impatient and first.number not in ready and not self._find_outside():
            # The running threads may be polling for the sleeper, so its sleep has to end sometime.
            if first.is_sleeping and self._points and self._points % SPIN_POINTS == 0:
                return first
            # However long a call sleeps, another one may arrive just as it wakes.
            is_call = first.is_call_asleep and self.findings.awaits_delayed_work
            horizon = max(self.patience, self.findings.longest_wait)
            if is_call or _get_due(first) <= self._progress_at + horizon:
                sleeping.append(first.number)
        # A framework that passes a call to another thread has not ended its work. So a relaying
        # thread that `last` has just woken becomes its `successor`. Once `last` waits in a relay
        # itself, the successor counts as the current thread, and choosing it is no switch.
        for number in ready:
            if number not in self._ready and self.tasks[number].is_relaying:
                last.successor = last.successor if number == last.number else number
        self._ready = ready
        current, is_inside = last.number, last.is_inside
        if last.is_relaying and current not in ready and last.successor in ready:
            current, is_inside, last.successor = last.successor, True, None
        point = (last.number, last.call, visit or last.points)
        if sleeping:  # to let time pass here is not the same as at a neighbouring point
            need = Need.ALWAYS
        is_handover = current not in ready and self._is_handing_over(last, ready)
        chosen = self.schedule.choose(
            point, current, ready, sleeping, is_inside, need, last.is_spinning, is_handover
        )
        # A latecomer is a caller that should begin only after all timers and answers
        # (specless/orders.py). If it begins while some are left, the schedule is marked.
        if chosen in self.schedule.latecomers and self.tasks[chosen].call == NO_CALL:
            self.schedule.is_pause_cut |= bool(timed or self._find_outside())
        return self.tasks[chosen]

    def _is_handing_over(self, last: Task, ready: list[int]) -> bool:
        """Is a call on its way between an event loop and a worker, as with `to_thread`?"""
        has_relay = last.is_relaying or any(self.tasks[number].is_relaying for number in ready)
        return self.has_calls and has_relay and self._has_workers()

    def _has_workers(self) -> bool:
        return any(FIRST_BACKGROUND <= number < FIRST_EVENT for number in self.tasks)

    def _list_ready(self) -> tuple[list[int], list[Task]]:
        """Returns the numbers of the tasks that can go on, and the tasks with a timeout.

        First, it adds the parked threads that have work or a timer to this schedule.
        """
        parked = self.findings.parked
        for task in parked[:]:
            if task.is_done or task.is_stopped:
                continue
            # The idle workers of a framework have a timeout, but are numbered only when they get
            # work. Otherwise the numbers would depend on which of them a pool has used last.
            has_timer = task.due is not None and (task.due <= self.now or not task.is_relaying)
            if has_timer or task.errand or task.ready is None or task.ready():
                parked.remove(task)
                self.add(task)
        ready, timed = [], []
        for number, task in self.tasks.items():
            is_due = False
            if task.due is not None:
                timed.append(task)
                is_due = task.due <= self.now
            if task.is_done or task.is_stopped:
                continue
            if task.ready is None or task.ready() or is_due or task.errand:
                ready.append(number)
        return ready, timed

    # time

    def _find_outside(self) -> str | None:
        """Returns a description of something outside that a task waits for, or None."""
        for channel in self.sockets.readers.values():
            if channel and channel.is_asking:  # a call may wait for the thread that reads
                return f"an answer from {channel.peer}"
        return next((task.outside for task in self.tasks.values() if task.outside), None)

    def _must_persist(self) -> bool:
        """Must a wait get its full time, because cutting it short would be a failure?

        The main thread cannot resume a wait in `setup`, or in a callback of its loop.
        """
        is_in_callback = self.main.is_inside and not self.main.is_relaying
        return self.is_persistent or is_in_callback or not self.is_settling

    def _wait_for_any(self, first: Task | None, timed: list[Task]) -> Task | None:
        """Returns the task that wakes first when none can run, or None if all stay waiting.

        first: the task in `timed` that is due first, if there is one.

        Time is skipped, unless something outside may end a wait first. In that case this waits in
        real time, and sets `unanswered` if an answer that was needed has not come.
        """
        self._ready = []
        # Ask all conditions once more with `is_idle` set. Some give a remembered answer otherwise
        # (clients/postgresql.py).
        if self.loops.futures and (woken := self._poll(0)):
            return woken
        # With no call to be judged, nothing outside is worth real time.
        if self.is_ending or (self.is_settling and not self.has_calls):
            return self._pass_time(timed, is_awaited=self.is_ending and self.has_calls)
        seconds = self._watchdog.seconds or DEFAULT_TIMEOUT
        # Wait for what is outside in real time, but only until the first timeout.
        if outside := self._find_outside():
            is_needed = self._must_persist()
            end = self._progress_at + (seconds if is_needed else OUTSIDE_SECONDS)
            first = first if first and _get_due(first) <= end else None
            end = _get_due(first) if first else end
            if woken := self._poll(end - self.now):
                return woken
            self.now = max(self.now, end)
            self.unanswered = outside if is_needed and not first else None
            return first
        # Threads outside the scheduler get their grace, until it has once passed in vain.
        if self._has_grace and (woken := self._poll(self._grace)):
            self.was_helped = True
            return woken
        self._has_grace = False
        woken = self._pass_time(timed, is_awaited=True)
        # If a call has waited beyond the patience for a helper's sleep, `note_wait` may raise the
        # horizon of `_pick`, so that such a sleep can also end while others run.
        waited = _get_due(woken) - self._progress_at if woken and not woken.is_call_asleep else 0
        if self.has_calls and waited > self.patience:
            self.findings.note_wait(waited)
        # Before a wait counts as a failure, a server's own timeout may still end it, and so may
        # input for a background thread.
        if not woken and self._must_persist() and self.findings.clock.has_timeout:
            return self._poll(seconds)
        if not woken and self._must_persist() and self.sockets.readers:
            return self._poll(OUTSIDE_SECONDS)
        return woken

    def _poll(self, seconds: float) -> Task | None:
        """Waits in real time until a task can go on, and returns it; None after `seconds`."""
        end = perf_counter() + seconds
        self.is_idle = True
        try:
            while not (ready := self._list_ready()[0]) and perf_counter() < end:
                sleep(MIN_DELAY)
                self._watchdog.call += 1
        finally:
            self.is_idle = False
        return self.tasks[ready[0]] if ready else None

    def _pass_time(self, timed: list[Task], is_awaited: bool) -> Task | None:
        """Returns the task whose timeout is next; None if none is worth skipping time for.

        is_awaited: may a call, or the main thread, be waiting for it?
        """
        is_persistent = is_awaited and self._must_persist()
        most = MAX_PERSISTENT_SLEEPS if is_persistent else MAX_SLEEPS
        # A wait that is cut short counts as lasting for good. That is safe, since a call that stays
        # waiting against the spec gets a second, persistent try before it is a failure.
        #
        # The loop looks for a task that justifies skipping time: a sleeper that has not slept too
        # often, an awaited timeout within the patience, or any wait of `setup` and the like. Time
        # then passes to the earliest timeout, which may be another task's.
        for task in timed:
            is_soon = _get_due(task) <= self._progress_at + self.patience
            matters = is_soon or is_persistent or (task.serves_call and is_awaited)
            is_delay = task.is_sleeping or isinstance(task.thread, threading.Timer)
            wakes = is_delay and task.sleeps < most and matters
            is_in_setup = task.thread is self.main.thread and not self.is_settling
            if wakes or (is_soon and is_awaited) or is_in_setup:
                # A thread that polls through a very long sleep of another one is passed over after
                # SPIN_POINTS sleeps, so that time can jump past its short ones.
                rested = (each for each in timed if each.sleeps < SPIN_POINTS or each is task)
                first = min(rested, key=_get_due)
                # A helper's sleep, such as a heartbeat, must not carry the time past a call's long
                # timeout, since that would hide a lost wake-up.
                expires = any(x.is_deadline and _get_due(x) <= _get_due(first) for x in timed)
                if expires and not (is_soon or task.serves_call or is_in_setup):
                    continue
                first.sleeps += 1
                return first
        return None

    def advance(self, due: float) -> None:
        """Moves virtual time to `due`. Clocks skip ahead, unless real time has to be spent."""
        seconds = due - self.now
        if seconds <= 0:
            return
        self.now = due
        if self.has_calls and self.findings.spend_real_time(seconds):
            end = perf_counter() + seconds
            while (left := end - perf_counter()) > 0:
                sleep(min(left, POLL_SECONDS))
                self._watchdog.call += 1
        else:
            SKIPPED.add(seconds)

    # ending

    def settle(self, run_loop: Callable[[], object] | None = None) -> None:
        """Lets the threads run until all have ended or wait, or one has failed.

        The main thread calls this. It waits for a condition that is never true, or in `run_loop` if
        it has an event loop to run. Stuck ends that wait when nothing else can run.
        """
        self.is_settling = True
        self.is_at_rest = False
        self.main.is_inside = run_loop is not None
        try:
            with suppress(Stuck):
                (run_loop or partial(self.main.wait, bool))()  # `bool()` is never true
        finally:
            self.is_settling = self.is_at_rest = self.main.is_inside = False
            self.note_progress()

    def list_threads(self) -> list[Task]:
        """Returns the threads that have not ended, except for the main one."""
        tasks = list(self.tasks.values())[1:]
        return [task for task in tasks if not (task.deliver or task.is_done or task.is_released)]

    def stop(self, tasks: list[Task]) -> None:
        """Unwinds threads by raising Stop in them, one at a time. The main thread calls this.

        If it does not have the turn, the watchdog has interrupted it. Then `tasks` is ignored, and
        the running thread is stopped first, followed by all that are not lasting.
        """
        if self.running is not self.main:  # it was interrupted, so no thread can be scheduled
            tasks = [x for x in self.list_threads() if x is self.running or not x.is_lasting]
        fresh = [task for task in tasks if not task.is_stopped]
        for task in fresh:
            task.is_stopped = True
        with uncontrolled():
            cpus = pin_thread() if fresh else None
            try:
                for task in sorted(fresh, key=lambda task: task is not self.running):
                    self._unwind(task)
            finally:
                unpin_thread(cpus)
            self.running = self.main
            acquire(self.main.gate, False)  # closes the gate, in case a thread has opened it

    def _unwind(self, task: Task) -> None:
        """Wakes a stopped thread, so that it raises `Stop`. If it does not end, injects that."""
        with suppress(RuntimeError):  # it is open already
            release(task.gate)
        if not _await_end(task, POLL_SECONDS if task is self.running else STOP_SECONDS):
            if not task.is_done:
                ident = ctypes.c_ulong(task.thread.ident or 0)
                ctypes.pythonapi.PyThreadState_SetAsyncExc(ident, ctypes.py_object(Stop))
            if not _await_end(task, STOP_SECONDS):
                self.unanswered = "native code"

    def close(self) -> list[Task]:
        """Parks the lasting threads, and stops all others. Returns those that do not end."""
        self._is_over = True
        known = list(self.tasks.values())
        self.stop([x for x in known[1:] if not x.deliver and (x.is_done or not x.is_lasting)])
        for task in self.list_threads():
            if task not in known:  # a thread has started it while it was unwound
                self._unwind(task)
            elif not task.is_stopped:
                task.due = task.due and task.due - self.now  # the next schedule begins at time 0
                self.findings.parked.append(task)
        return [task for task in self.list_threads() if task.is_stopped and _is_alive(task.thread)]


def _run(task: Task, body: Callable[[], object]) -> None:
    """The body of a scheduled thread: awaits its turn, runs `body`, and reports its error."""
    acquire(task.gate)
    unpin_thread(task.cpus)
    is_relaying, task.is_relaying = task.is_relaying, False
    try:
        try:
            if not task.is_released:
                task.scheduler.enter(task)
            if not task.is_stopped:
                body()
        finally:
            local.task = None
    except BaseException as error:
        scheduler = task.scheduler
        is_clean_exit = isinstance(error, SystemExit) and not error.code
        if task.is_stopped or isinstance(error, Stop):
            scheduler.release_locks(task)
        elif not (is_clean_exit or isinstance(error, scheduler.allowed_errors)):
            scheduler.errors.append(error)
    try:
        vars(task.thread).pop("run", None)
        task.is_relaying = is_relaying
        task.scheduler.leave(task)
    except Stop:  # the one that `_unwind` sends can arrive after the body has ended
        task.scheduler.leave(task)


def _await_end(task: Task, seconds: float) -> bool:
    """Waits for a thread to end, and returns False at the timeout.

    It also returns True for a thread that never started, or that has swallowed Stop more than
    MAX_STOPS times, and so blocks for good.
    """
    end = perf_counter() + seconds
    while task.is_started and task.stops <= MAX_STOPS:
        _join(task.thread, POLL_SECONDS)
        if not _is_alive(task.thread):
            break
        if perf_counter() > end:
            return False
    return True


def _get_due(task: Task) -> float:
    return task.due or 0.0
