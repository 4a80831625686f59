"""Plays one schedule (one interleaving) of a race test whose calls are made by real threads.

The *driver* is the user's class that maps the spec's actions to the code, and a *caller* is a
thread that makes some of the calls. scheduler.py decides which thread runs when.

The *main* thread is the one that runs the test. It takes these steps, in `_play`:

1. It runs the driver's `setup`.
2. It starts a thread for each caller, and lets the threads *settle*: the scheduler runs one at a
   time, until all have ended or wait.
3. It runs `observe`, and has the calls judged. A call may still wait, as `get` on an empty queue
   does. If the spec forbids that, sleeps and servers get more time, and it is judged once more.
4. It stops the callers by raising `Stop` in them, runs `teardown`, and stops the code's threads.

Step 4 happens whatever has gone wrong, so that the next schedule finds no lock held. It spares the
*lasting* threads, such as the workers of a global pool, which only drop what they did for a call.

The rest of the file explains failures. A call may hang through no fault of its own, for example if
it waits in native code for a thread that we have paused. Such a failure gets a `Limit`, which makes
the verdict inconclusive instead of a rejection.

Terms (scheduler.py has more):

    task       the scheduler's record of a thread, or of an event such as a timer (tasks.py)
    point      a moment at which the running thread lets the scheduler choose another
    prefix     the scenario's first calls, which run one after another; the rest may overlap
    patience   the seconds of virtual time after which a wait counts as lasting for good
    due        the virtual time at which a wait times out
    relaying   said of a thread that waits where a framework passes calls on, as an idle worker
    watchdog   a thread that raises `Interrupted` in the main one after `step_timeout` real
               seconds without a point

The base class `Run` (playing.py) records and judges the calls. It keeps the first failure in
`error`, the calls that have begun in `calls`, and those that have not ended in `waiting`. A failure
is a `Mismatch` with the spec, such as a `Stall` (a wait that should have ended), or an exception
of the code. A `DriverError` is a mistake in the test itself.
"""

from __future__ import annotations

import gc
import inspect
import itertools
import re
import sys
import threading
import time
import traceback
from collections.abc import Callable, Mapping
from contextlib import nullcontext, suppress
from functools import partial
from typing import Any, NoReturn

from spectrace.core.interface.reports import Unchecked
from spectrace.drivers.aio.background import OWN_MARK
from spectrace.drivers.aio.runtime import refuse_generator
from spectrace.drivers.aio.watchdog import Interrupted, Stack, summarise_stack
from spectrace.drivers.driver import Input
from spectrace.drivers.errors import DriverError, Malfunction, Mismatch
from spectrace.drivers.player import Player
from spectrace.drivers.result import OWN_FOLDERS, shorten_path
from spectrace.races.events import classify_file, is_standard
from spectrace.races.findings import Findings, Limit
from spectrace.races.judge import Stall
from spectrace.races.logs import take_back_logs
from spectrace.races.loops import list_awaits
from spectrace.races.native_code import stop_profiling
from spectrace.races.native_writes import counting_writes
from spectrace.races.playing import Run
from spectrace.races.result import name_lane
from spectrace.races.scenarios import Scenario
from spectrace.races.scheduler import Scheduler
from spectrace.races.schedules import MAX_POINTS, Event, Kind, Schedule
from spectrace.races.tasks import (
    DATABASE_WAITS,
    FIRST_BACKGROUND,
    MAX_STOPS,
    PROGRAM_WAITS,
    Stop,
    Stuck,
    Task,
    local,
    run_cleanups,
    uncontrolled,
)
from spectrace.races.tracing import Tracer

# The watchdog reports a hang if its counter stands still, so it must never see a number twice. The
# scheduler adds 1 at each point, hence the wide steps.
_calls = itertools.count(1, 10**9)
SHOWN_FRAMES = 8
FEWER_FRAMES = 4  # of each thread, if several are shown
MIN_BUSY_SHARE = 0.05  # of `step_timeout`; a thread that has used less CPU time is blocked
OTHER_LOOP = re.compile("attached to a different loop|Event loop is closed")
WAIT_REMEDY = (
    "if it is only slow, raise `step_timeout`; if it waits for another call, let a function in "
    "`clients` replace the wait by `wait_until`, or name the module that polls in `switch_in`"
)


class _NoEventLoop:
    """Stands for `self.advance`, `self.spawn` and the like, in a driver that is not async."""

    def __getattr__(self, name: str) -> NoReturn:
        raise DriverError(
            "with `threads`, only a driver with async actions has an event loop",
            "remove `self.advance`, `self.spawn`, `self.patch_time` and the like",
        )


class ThreadRun(Run):
    """One schedule with threads. `AsyncRun` adds an event loop, which the main thread runs.

    tracer: makes threads also switch in plain Python code, if there is one.
    findings: what the test has learnt in all its schedules so far.
    grace: the real seconds that threads outside the scheduler get to end a wait.
    counts_writes: whether to look for I/O that no patch sees, which is slow.
    """

    def __init__(
        self,
        player: Player,
        scenario: Scenario,
        schedule: Schedule,
        tracer: Tracer | None,
        findings: Findings,
        grace: float,
        counts_writes: bool,
    ) -> None:
        super().__init__(player, scenario, schedule)
        self._watchdog = player.runtime.watchdog
        patience = player.graph.methods.driver.patience
        # The scope collects the exceptions of threads, callbacks and finalizers.
        scope = player.runtime.background.begin(_list_allowed)
        self._scheduler = Scheduler(schedule, self._watchdog, scope, findings, patience, grace)
        self._scheduler.tracer = tracer
        self._scheduler.recording = self.recording = tracer.recording if tracer else None
        self._callers: list[Task] = []
        # Only `AsyncRun` sets `_awaiting`, `_run_loop` and `_has_lost_call`.
        self._awaiting: dict[int, Any] = {}  # for each caller, the asyncio task of its call
        self._run_loop: Callable[[], object] | None = None  # runs the event loop while settling
        self._stacks = ""  # the printed stacks of the threads that wait or hang in the failure
        self._has_lost_call = False  # a call has blocked the event loop, and was ended by force
        self._is_judged = False
        # The latest due time of the timers beyond the patience that ended calls have left behind.
        self._latest_due = 0.0
        # The set {0, ..., n} after n calls have ended, so `k in _stages` means that at least k
        # have. It is emptied after the judgement, so that no further call begins.
        self._stages = {0}
        self._counts_writes = counts_writes
        # `futures` maps each asyncio task and executor job to whether a call has started it. If one
        # was cancelled, a coroutine that is never awaited is a warning and not a failure.
        futures = self._scheduler.loops.futures
        scope.has_cancelled = partial(_has_cancelled, futures)

    def _make_controls(self) -> Any:
        """Returns the object behind the driver's `self.advance`, `self.spawn` and the like."""
        return _NoEventLoop()

    def _play(self) -> None:
        scheduler = self._scheduler
        self.driver._scheduler = self._make_controls()
        scheduler.allowed_errors = tuple(self.driver.allowed_errors)
        collects = gc.isenabled()
        gc.disable()  # a finalizer would add switches at random
        try:
            try:
                with self._catching_failure():
                    self._set_up()
                    self._make_calls()
            finally:
                self._end_calls()
                self._tear_down()
        finally:
            # `close` stops all threads but the lasting ones, and returns those that do not end.
            others = [x for x in scheduler.list_threads() if x not in self._callers]
            self.stopped += [x.thread.name for x in others if not x.is_lasting]
            left = scheduler.close()
            scheduler.main.clean_up()
            take_back_logs(scheduler.log_starts)
            if collects:
                gc.enable()
        self.was_helped = scheduler.was_helped
        self.has_parallel_jobs = scheduler.loops.has_parallel_jobs
        self._abandon_threads(left)
        # The schedule has used an event loop.
        if scheduler.loops.futures:
            self.schedule.switches = _count_switches(self.schedule.events)
            _list_unread(scheduler)  # or asyncio would log them
        if self.error is not None:
            self.limit = self._find_limit()
        error = self.error
        while error is not None and error.__traceback__:  # its frames may hold cursors and locks
            traceback.clear_frames(error.__traceback__)
            error = error.__cause__ if error.__cause__ is not self.error else None

    def _abandon_threads(self, left: list[Task]) -> None:
        """Warns of the threads that `Stop` has not ended, and keeps them out of later runs."""
        for task in left:
            setattr(task.thread, OWN_MARK, True)
            self._scheduler.release_locks(task)  # or later tests would be blamed
            if task.stops > MAX_STOPS:
                self.warnings.append(
                    "a thread catches `BaseException` in a loop, so it is left asleep; "
                    "end it in `teardown`"
                )
            else:
                self.is_hanging = True
                self.warnings.append(f"the thread {task.thread.name} blocks, and cannot be stopped")

    def _find_limit(self) -> Limit | None:
        """Returns why the failure may be due to the scheduler or the test, or None.

        `unanswered` names something outside the scheduler that has not ended a wait in time. A
        limit's third argument, `is_final`, says that further schedules would be slow or useless.
        """
        scheduler = self._scheduler
        if scheduler.unanswered and isinstance(self.error, Mismatch):
            reason = f"waits for {scheduler.unanswered}, which is not scheduled"
            remedy = f"{WAIT_REMEDY}\n{self._stacks}".strip()
            return Limit(f"{reason}, in {self.describe_waiting()}", remedy, True)
        if scheduler.loops.shared and OTHER_LOOP.search(str(self.error)):
            return Limit(
                "uses a connection or a future on another event loop than its own",
                "a test client has a loop for each request, unless it is entered once, as in "
                "`with TestClient(app) as client`; with async actions, connect in `setup` or "
                "later, or create the engine with `poolclass=NullPool`",
                True,  # the connection is broken now
            )
        return scheduler.excuse

    def _control(self, function: Callable[[], Any]) -> Any:
        """Calls a function in the main thread, with the patches and the watchdog switched on.

        The patched locks, sleeps and sockets use the scheduler only while `local.task` is set. The
        watchdog is on while its counter `call` is not 0, and copies that to `late_call` when it
        finds a hang. So a changed `late_call` reveals a hang even if the code has caught
        `Interrupted`. A hang is raised as a `Malfunction`.
        """
        scheduler = self._scheduler
        tracer, began = sys.gettrace(), time.thread_time()
        try:
            try:
                scheduler.late_call = self._watchdog.late_call
                self._watchdog.call = next(_calls)
                if self._run_loop:
                    scheduler.enter(scheduler.main)
                local.task = scheduler.main
                return function()
            finally:
                local.task = None
                self._watchdog.call = 0
                stop_profiling()
                if sys.gettrace() is not tracer:
                    sys.settrace(tracer)
                if scheduler.late_call != self._watchdog.late_call:
                    raise Interrupted  # replaces the function's result or exception
        except Interrupted:
            raise self._describe_hang(time.thread_time() - began) from None

    def _describe_hang(self, cpu_seconds: float) -> Malfunction:
        """Returns the failure for a thread that has not reached a point within `step_timeout`.

        It also notes for `_find_limit` what may excuse that: native code, another program, or a
        paused thread. `cpu_seconds` is what the main thread has used in `_control`.
        """
        scheduler = self._scheduler
        self.is_hanging = True
        frames = scheduler.running.read_stack()
        if scheduler.running is scheduler.main:
            frames = self._watchdog.late_frames
            if cpu_seconds < MIN_BUSY_SHARE * (self._watchdog.seconds or 0):
                scheduler.unanswered = scheduler.unanswered or "native code"
        if any(code in PROGRAM_WAITS for code, _ in frames):
            scheduler.unanswered = "another program"
        others = [task for task in scheduler.list_threads() if task is not scheduler.running]
        # A thread that is not between two calls, and has no wait or one with a timeout, could have
        # gone on. So the running one may only be polling for what that thread would do.
        if any(task.is_inside and (task.ready is None or task.due) for task in others):
            scheduler.excuse = Limit(
                f"spins in `{frames[-1][0].co_name}` while a thread is paused",
                WAIT_REMEDY,
            )
        text = self.player.runtime.describe_hang().text
        self._stacks = _format_stack(frames)
        return Malfunction(f"{text}; it is outside the scheduler, at\n{self._stacks}")

    def _complete(self, function: Callable[[], Any]) -> Any:
        return _refuse_awaitable(function())

    def _perform(self, step: Input) -> Any:
        return _refuse_awaitable(self.driver.perform(step))

    def _settle(self) -> None:
        self._control(partial(self._scheduler.settle, self._run_loop))

    def _evaluate(self, function: Callable[[], Any]) -> Any:
        """Calls the driver's `__init__`, `setup`, `observe` or `teardown` in the main thread.

        Raises Stall if it waits for good, unless an exception of a thread or a lock in a database
        explains that better.
        """
        try:
            return self._control(partial(self._complete, function))
        except Stuck as stuck:
            self._raise_errors()
            name = getattr(function, "func", function).__name__
            if function != self.driver.observe and self.error is None:
                _refuse_locked_table(name, stuck)
            raise Stall(f"`{name}` waits for something that no thread will do") from stuck

    def _raise_errors(self) -> None:
        """Raises the first exception that has escaped from a thread, a callback or a finalizer."""
        if self._scheduler.errors:
            raise self._scheduler.errors[0]

    def _raise_unread(self) -> None:
        """Raises the exception of a future whose result the code has never asked for."""
        if self.waiting:  # a call may yet read them
            return
        for error in _list_unread(self._scheduler):
            if error is not None and not isinstance(error, self._scheduler.allowed_errors):
                raise error

    def _make_calls(self) -> None:
        """Starts the callers, lets them settle, and has the calls judged, if need be twice."""
        scheduler = self._scheduler
        for number, positions in sorted(self._list_positions().items()):
            thread = threading.Thread(name=f"caller {number}")
            vars(thread)["run"] = partial(self._call_in_turn, positions)  # one frame fewer to show
            task = scheduler.start(thread, number)
            task.ready = self._make_condition(positions[0])
            self._callers.append(task)
        scheduler.main.points = 0
        try:
            self._settle_and_judge()
        except Mismatch:
            is_final = self.is_hanging or self._has_lost_call or scheduler.is_spinning
            if is_final or scheduler.errors or not self.waiting:
                raise
            # A call still waits, perhaps only because its wait was cut short. Give it more time.
            scheduler.is_persistent = True
            self._settle_and_judge()

    def _settle_and_judge(self) -> None:
        """Runs the threads until all have ended or wait, and compares the outcome with the spec.

        An exception that has escaped from the code is raised in preference to a mismatch.
        """
        with counting_writes(self._scheduler) if self._counts_writes else nullcontext():
            self._settle()
        self._counts_writes = False  # a call may wait in the middle of known writes now
        # `children` are the processes that the code has started.
        self._scheduler.children.judge_pipes(self._scheduler.findings)
        if not self.has_threads:
            tasks = self._scheduler.tasks.values()
            # Has the code started a thread? A task with `deliver` is only an event.
            self.has_threads = any(x.number >= FIRST_BACKGROUND and not x.deliver for x in tasks)
        self._raise_errors()
        if self._scheduler.findings.awaits_delayed_work and not self.waiting:
            self._note_delayed_work()
        if self.recording:
            self.recording.release_all()
        observation: Mapping[str, Any] = {}
        try:
            observation = self._observe()
        except Stall:
            # A waiting call may rightly hold a lock that `observe` needs. The calls are then
            # judged without an observation.
            if not self.waiting:
                raise
        self._raise_errors()
        self._raise_unread()
        try:
            self._judge(observation)
        except Stall as stall:
            waits = self._describe_waits()
            self._stacks = waits.lstrip()
            raise Stall(stall.text + waits) from None
        except Mismatch:
            if observation and not self.waiting and self._passes_with_fresh_objects():
                raise DriverError(
                    f"{type(self.driver).__name__}: `observe` gets stale objects, which its "
                    "`Session` of SQLAlchemy has loaded before the calls",
                    "begin `observe` with `session.expire_all()`, or open a new session there",
                ) from None
            raise

    def _note_delayed_work(self) -> None:
        """Reports as not checked that timers or sleepers are left, whose work `observe` misses."""
        scheduler = self._scheduler
        in_threads = any(map(_has_delayed_work, scheduler.list_threads()))
        is_cancelled = scheduler.now < self._latest_due
        if in_threads or is_cancelled or scheduler.loops.has_delayed_work(scheduler.patience):
            reason = "a timer, thread or task was stopped before it was due"
            remedy = f"raise `patience` above its delay; it is {scheduler.patience:g} s"
            scheduler.findings.omit(Unchecked.ORDER, "delayed_work", reason, remedy)

    def _passes_with_fresh_objects(self) -> bool:
        """Does the mismatch vanish if `observe` cannot use the objects that an ORM has cached?"""
        with self.transactions.hiding_loaded_objects() as has_objects, suppress(Exception):
            if has_objects:
                self._judge(self._observe())
                return True
        return False

    def _describe_waits(self) -> str:
        """Returns the lines, each after a line break, that say where calls and helpers wait."""
        text = ""
        if self._scheduler.is_spinning:
            text += f"\nthe threads still run after {MAX_POINTS:,} points at which they can switch"
        tasks = [self._scheduler.tasks[call.thread] for call in self.waiting]
        tasks += filter(_is_waiting_helper, self._scheduler.list_threads())
        for task in tasks:
            is_late = task.due is not None and not task.is_impatient
            limit = ", with a timeout beyond the driver's `patience`," if is_late else ""
            awaits = task.number in self._awaiting and list_awaits(self._awaiting[task.number])
            most = FEWER_FRAMES if len(tasks) > 1 else SHOWN_FRAMES
            if stack := _format_stack(awaits or task.read_stack(), most):
                text += f"\n{name_lane(task.number)} waits{limit} at\n{stack}"
        return text

    def _call_in_turn(self, positions: list[int]) -> None:
        """The body of a caller's thread. It makes the calls at these positions of the scenario."""
        task = local.task
        assert task
        task.ready = None
        for position, following in itertools.zip_longest(positions, positions[1:]):
            task.call, task.points, task.is_inside = position, 0, True
            task.visits, task.has_stepped = {}, False
            self._call(task, position)
            task.is_inside = False
            try:
                # The thread lives on after its last call, since its connections and locks do. It
                # then waits for `bool()`, which is never true, until it is stopped.
                task.wait(bool if following is None else self._make_condition(following))
            except Stop:
                return

    def _make_condition(self, position: int) -> Callable[[], bool]:
        """Returns a test for whether the call at a position of the scenario may begin.

        A call of the prefix waits for all earlier calls, and any other for the whole prefix. With a
        prefix of 2, the calls 0, 1, 2 and 3 need 0, 1, 2 and 2 ended calls. The scheduler asks at
        each choice, so the test is a set lookup that runs no Python code.
        """
        return partial(self._stages.__contains__, min(position, self.scenario.prefix))

    @uncontrolled()
    def _begin(self, position: int) -> Input:
        scheduler = self._scheduler
        # `has_calls` says that a call is running, and `expects_calls` that timers may fire between
        # calls because another is yet to come. This call may cancel a long timer that an earlier
        # one has left, whose work is then never seen. Remember its time for `_note_delayed_work`.
        if scheduler.expects_calls and not scheduler.has_calls:
            threads = (x for x in scheduler.list_threads() if x.is_of_call and not x.is_relaying)
            dues = [x.due for x in threads if x.due] + scheduler.loops.list_dues()
            late = (due for due in dues if due > scheduler.now + scheduler.patience)
            self._latest_due = max([self._latest_due, *late])
        scheduler.has_calls = True
        scheduler.expects_calls &= len(self.calls) + 1 < len(self.scenario.calls)
        scheduler.note_progress()
        return super()._begin(position)

    def _call(self, task: Task, position: int) -> None:
        """Makes one call in its caller's thread. Raises Stop if the schedule is over meanwhile."""
        step = self._begin(position)
        self.has_threads = True
        scheduler = self._scheduler
        # The other callers wait for a call of the prefix to end, and the main thread for them. So
        # without further tasks, parked lasting threads or an event loop, this caller is `alone`:
        # its points are only counted, which is faster than choosing.
        if position < self.scenario.prefix and len(scheduler.tasks) == 1 + len(self._callers):
            scheduler.alone = None if scheduler.findings.parked or self._run_loop else task
        result = error = None
        try:
            result = self._perform(step)
        except BaseException as raised:
            error = raised
        if self.recording:
            self.recording.release_garbage()
        if task.is_stopped or self._is_judged:
            raise Stop
        self._finish(position, result, error)

    @uncontrolled()
    def _finish(self, position: int, result: Any, error: BaseException | None) -> None:
        """Records how a call has ended, and lets the calls begin that have waited for it."""
        scheduler = self._scheduler
        # A call has ended rightly if it has returned, or raised one of the driver's `aborts`.
        is_right = self._end(position, result, error)
        self._stages.add(self._ended)
        if error is not None and is_right:
            traceback.clear_frames(error.__traceback__)
        elif error is not None:
            scheduler.errors.append(error)
        scheduler.has_calls = len(self.calls) > self._ended
        scheduler.note_progress()

    def _list_lasting(self) -> list[Task]:
        return [task for task in self._scheduler.list_threads() if task.is_lasting]

    def _end_calls(self) -> None:
        """Stops the callers, and readies the loops and lasting threads for the next schedule.

        A lasting thread cannot be unwound. It is given an `errand` instead, a function that it runs
        in the middle of its wait, and `_drain` gives it the turn for that.
        """
        scheduler = self._scheduler
        loops = scheduler.loops
        self._is_judged = True
        self._stages.clear()
        scheduler.is_persistent = scheduler.expects_calls = False
        scheduler.schedule = Schedule()  # what follows is neither shown nor repeated
        try:
            # Calls were left unfinished. Cancel their asyncio tasks, and have each worker raise
            # `Stop` in its wait (as its `errand`), so that it drops the call's job.
            if (self.waiting or scheduler.errors) and (loops.futures or self._list_lasting()):
                self._drain()
                for future, is_of_call in loops.futures.items():
                    if is_of_call and not (future.done() or future.get_loop().is_closed()):
                        future.get_loop().call_soon_threadsafe(future.cancel)
                for task in scheduler.list_threads():
                    if task.serves_call and not task.is_relaying:
                        task.errand = task.raise_stop
                self._drain()
            if untidy := [task for task in self._list_lasting() if task.cleanups]:
                for task in untidy:
                    task.errand = task.clean_up
                self._drain()
        finally:
            scheduler.has_calls = False
            scheduler.stop(self._callers)
            run_cleanups(loops.cleanups)

    def _drain(self) -> None:
        """Lets the threads come to rest. The spec has no step for that, so errors do not count."""
        scheduler = self._scheduler
        if scheduler.running is scheduler.main and not self.is_hanging:
            count, scheduler.is_ending = len(scheduler.errors), True
            with suppress(Exception):
                self._settle()
            scheduler.is_ending = False
            del scheduler.errors[count:]

    def _tear_down(self) -> None:
        # A call that was stopped may have left the code in any state.
        ignoring = suppress(Exception) if self.waiting else nullcontext()
        with self._catching_failure(), ignoring:
            self._evaluate(self.driver.teardown)
            self._raise_errors()
            self._raise_unread()


def _is_waiting_helper(task: Task) -> bool:
    """Is it a thread of the code that waits in the middle of a job, unlike an idle worker?"""
    if task.number < FIRST_BACKGROUND or task.ready is None or task.is_relaying:
        return False
    files = (code.co_filename for code, _ in task.read_stack())
    return not all(is_standard(file) or file.startswith(OWN_FOLDERS) for file in files)


def _has_delayed_work(task: Task) -> bool:
    """Does a thread wait for a timeout after which it may do work that `observe` would miss?

    Any timed wait counts in a thread that a call has started. A periodic worker of `setup` always
    has one, so it counts only if its wait is too long to end. A thread from before the schedule
    counts only if, besides, it has taken work and then slept.
    """
    if task.due is None or task.is_relaying:
        return False
    # An impatient wait is one that may time out while other threads can still run.
    is_late = task.due > task.scheduler.now + task.scheduler.patience or not task.is_impatient
    has_work = not task.is_lasting or (task.is_sleeping and task.points > 1)
    return task.is_of_call or (is_late and has_work)


def _refuse_locked_table(method: str, stuck: Stuck) -> None:
    """Raises DriverError if `setup` or `teardown` is stuck at a lock of a database.

    No call runs during those, so the lock is the driver's or a fixture's.
    """
    if any(frame.f_code in DATABASE_WAITS for frame, _ in traceback.walk_tb(stuck.__traceback__)):
        frames = traceback.extract_tb(stuck.__traceback__)
        own = (frame for frame in frames if classify_file(frame.filename) == "project")
        place = next((f" at {shorten_path(x.filename)}:{x.lineno}" for x in own), "")
        raise DriverError(
            f"`{method}` waits{place} for a lock of a transaction that was left open",
            "even a SELECT blocks TRUNCATE and DROP, so end the transactions of `observe` and of "
            "fixtures, for example with `session.rollback()`",
        ) from None


def _list_unread(scheduler: Scheduler) -> list[BaseException | None]:
    """The exceptions of the jobs and asyncio tasks whose outcome nobody has read."""
    # The methods of a job take a lock, which may be held. asyncio keeps `_log_traceback` set until
    # the exception of a future has been read.
    jobs = [job._exception for job in scheduler.jobs]
    return [*jobs, *(each.exception() for each in scheduler.loops.futures if each._log_traceback)]


def _has_cancelled(futures: Mapping[Any, bool]) -> bool:
    """Is any future cancelled, or being cancelled? Without `cancelling`, `int()` gives 0."""
    return any(each.cancelled() or getattr(each, "cancelling", int)() for each in futures)


def _count_switches(events: list[Event]) -> int:
    """Counts the switches between calls. With event loops, those between threads say nothing."""
    pairs = itertools.pairwise(event for event in events if 0 < event.thread < FIRST_BACKGROUND)
    return sum(one.thread != other.thread and one.kind is not Kind.END for one, other in pairs)


def _list_allowed() -> tuple[type[BaseException], ...]:
    """The exceptions that are no failure in this thread. Once it is being stopped, none is."""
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


def _format_stack(stack: Stack, most: int = SHOWN_FRAMES) -> str:
    """The innermost frames of a thread, without those of spectrace and of `threading`."""
    # The scheduler's own query to a database would displace the line that waits.
    outer = summarise_stack([*itertools.takewhile(lambda x: x[0] not in PROGRAM_WAITS, stack)])
    frames = [frame for frame in outer if not frame.filename.startswith(OWN_FOLDERS)]
    own = [frame for frame in frames if frame.filename != threading.__file__]
    return "".join(traceback.format_list(own[-most:])).rstrip()
