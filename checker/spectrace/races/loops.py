"""Puts asyncio's own event loops under the scheduler of a race test, so that async code repeats.

The scheduler (scheduler.py) runs one thread at a time, in virtual time. To it, a loop is a thread
that waits in its selector, and `Loops.select` replaces that wait. Callbacks keep their order. The
schedule decides only what varies in reality: when another thread posts a callback, when an answer
arrives, and when time passes. For that, the loop's next timer and each expected answer become
*events*, which the scheduler chooses like threads. A loop's clock stands still in between, so that
no timer depends on the speed of the machine.

Terms:

    task       a `Task` is the scheduler's record of a thread. asyncio's tasks are among `futures`
    driver     the user's class whose actions call the code. Async ones run on the `MAIN` thread
    settling   the phase in which the calls run, as opposed to `setup`, `observe` and `teardown`
    channel    a socket to a program outside the scheduler. It `is_asking` from a request until
               the schedule delivers the *answer*, which is hidden from the loop until then
    blocking   said of a statement, such as one of SQL, that a callback makes without `await`
    call       one use of the code under test. `CALL` is in the context of whatever it has started
    patience   the virtual seconds after which a wait counts as lasting for good
    delay      a timer after which work goes on, as that of `asyncio.sleep`
    timeout    a timer that gives up a wait. To fire a long one would hide a lost wake-up
    adapter    a module in clients/. It runs a library's round trips in an `Aside` of the loop

This relies on private members of asyncio, which `_patch` checks. A loop has `_ready`, the queue of
callbacks to run; `_scheduled`, the heap of timers; and `_ssock`, the socket through which other
threads wake it (`_write_to_self` does, and `_read_from_self` empties it). A callback or timer has
the context variables of its creator in `_context`.

The wrappers at the end get the current `Task`, the original function, and then its arguments.
"""

from __future__ import annotations

import asyncio
import inspect
import os
import re
import selectors
import stat
import threading
from collections import deque
from collections.abc import Callable, Hashable, Iterator
from concurrent.futures import Future
from contextlib import ExitStack, closing, contextmanager, suppress
from contextvars import ContextVar
from functools import partial
from time import monotonic
from types import FrameType, SimpleNamespace
from typing import Any, NamedTuple

from spectrace.core.interface.reports import Unchecked
from spectrace.core.interface.runtime import perf_counter
from spectrace.drivers.aio.loop import INCARNATION, without_running_loop
from spectrace.drivers.aio.patches import SharedContext
from spectrace.drivers.aio.watchdog import Stack
from spectrace.races.adoption import adopt
from spectrace.races.cancellation import Cancellable
from spectrace.races.clocks import SKIPPED
from spectrace.races.events import (
    CALL,
    OWN_PACKAGE,
    Timeout,
    classify_file,
    find_package,
    identify_timeout,
)
from spectrace.races.patching import Patch, require_members, wrapping_all
from spectrace.races.schedules import TIMES_OUT, Event, Frame, Kind, Place
from spectrace.races.sockets import await_answer, is_readable
from spectrace.races.tasks import (
    FIRST_BACKGROUND,
    MAIN,
    MAX_STOPS,
    PROGRAM_WAITS,
    Scheduler,
    Stuck,
    Task,
    uncontrolled,
)

TICK = 1e-7  # between two timers, so that equal delays end in the order in which they began
BUSY_TURNS = 50  # a loop that never rests looks for answers once in so many turns
SLEEP_CALLBACK = "_set_result_unless_cancelled"
TIMEOUT_CALLBACK = re.compile(r"(?i)timed?_?out|cancel|exception|_release_waiter")
# SQLite begins a transaction by itself, so its end belongs to the statement before.
IMPLIED_ENDS = ("commit", "rollback")
ONE_WORKER = (
    "blocking statements cannot overlap on the event loop that the calls share, so races between "
    "workers were not tested"
)
OWN_LOOPS = "give each call its own loop, as a `TestClient` without `with` does"

ACTION: ContextVar[str] = ContextVar("action")
"""The name of the action for which the driver's loop works."""


class Timing(NamedTuple):
    due: float
    """In virtual time."""
    delay: float
    """The seconds for which the timer was set, whether it is a delay or a timeout."""
    owner: Any = None
    """The asyncio task that has set the timer."""
    timeout: Timeout | None = None
    """None for a sleep, and for a timer that is set while no call is involved."""


class Loops:
    """What the loops do in one schedule."""

    def __init__(self) -> None:
        self.epoch = monotonic() + SKIPPED.monotonic
        """What `loop.time()` shows at virtual time 0. Each timer moves it by a `TICK`.

        `SKIPPED.monotonic` is how far the virtual clock is already ahead of the real one.
        """
        self.futures: dict[Any, bool] = {}
        """asyncio's tasks and the jobs of executors, and whether a call has started them."""
        self.callers: list[Any] = []
        """The asyncio tasks that make the calls."""
        self.cancellable: dict[int, Cancellable] = {}
        """The calls that the schedule may cancel, by the numbers of their callers."""
        self.has_arrival = False
        """Has a call or an answer joined the end of the main loop's queue since its last turn?"""
        self.has_rung = False
        """Has the schedule chosen the main loop's timer for the turn that comes next?"""
        self.timers: dict[int, Timing] = {}
        """When each timer is due, by the id of its handle."""
        self.asides: dict[Any, Aside] = {}
        """For each loop, the `Aside` in which its adapters run."""
        self.cleanups: dict[Hashable, Callable[[], object]] = {}
        """What is run at the end of the calls, before `teardown`."""
        self.shared: set[Any] = set()
        """The loops of the driver and test clients. Production has one, so they may share locks."""
        self.has_parallel_jobs = False
        """Has an executor with several threads got a job while another was unfinished?"""
        self.blocking_steps: dict[Task, int] = {}
        """For each thread that runs a loop, the blocking statements of its current callback."""
        self.blocking: set[str] = set()
        """The actions that make several of them in one callback (see async_calls.py)."""

    def has_delayed_work(self, patience: float) -> bool:
        """Is a timer of a call left, or one of `setup` that is too long to fire?

        `observe` misses the work of such a timer, so the report lists it as not checked.
        """
        return any(CALL in x._context or self._is_late(x, patience) for x in self._list_timers())

    def _is_housekeeping(self, timer: Any) -> bool:
        """Is it a long timer that a client has by default, as for the expiry of its caches?"""
        timeout = self.timers.get(id(timer), Timing(0, 0)).timeout
        return bool(timeout and timeout.is_default and timeout.is_long)

    def list_dues(self) -> list[float]:
        """Returns the virtual times at which the delays end that calls have begun."""
        timers = (x for x in self._list_timers() if CALL in x._context and _is_delay(x))
        return [self.timers[id(timer)].due for timer in timers if id(timer) in self.timers]

    def _list_timers(self) -> list[Any]:
        loops = {future.get_loop() for future in self.futures}
        timers = (timer for loop in loops for timer in loop._scheduled)
        return [x for x in timers if not (x.cancelled() or self._is_housekeeping(x))]

    def _is_late(self, timer: Any, patience: float) -> bool:
        """Does a timer stand for work that is due only after the patience?

        A timeout counts only in the user's project, where it may be the period of a worker.
        """
        _, delay, owner, _ = self.timers.get(id(timer), Timing(0, 0))
        if _is_delay(timer):
            return delay > patience
        place = owner and find_await(owner)
        return bool(delay >= patience and place and classify_file(place.file) == "project")

    def note_blocking_step(self, task: Task, statement: str) -> None:
        """Counts a blocking statement, as no call can get between two of one callback.

        On the driver's loop, the action is noted, so that async_calls.py also tries it in threads.
        On a loop that is older than the calls, the gap is listed as not checked.
        """
        if task not in self.blocking_steps or statement in IMPLIED_ENDS:
            return
        self.blocking_steps[task] += 1
        if self.blocking_steps[task] == 1 or not CALL.get(None):
            return
        if task.number == MAIN:
            self.blocking.add(ACTION.get(""))
        elif not task.is_of_call:
            task.scheduler.findings.omit(Unchecked.SWITCH, "workers", ONE_WORKER, OWN_LOOPS)

    def select(self, task: Task, loop: Any, poll: Callable[..., Any], timeout: float | None) -> Any:
        """Replaces a loop's `select`: lets other threads run until the loop has something to do.

        That is a posted callback, a ready descriptor, or its first timer. The timer and the
        expected answers become events, and the thread waits. The result is that of the real
        `select`, which is `poll`: a list of (selector key, mask).

        timeout: only whether it is 0 matters, since the timer's event replaces any other.
        """
        scheduler = task.scheduler
        # At the end of a schedule, a thread is unwound by the exception `Stop`, which each wait
        # raises again; after `MAX_STOPS` it is left asleep. Up to half of these are spent on turns
        # of its loop instead, so that it can cancel its tasks.
        if task.is_stopped and timeout == 0 and task.stops < MAX_STOPS // 2:
            task.stops += 1
            return []
        if "-portal-" in task.thread.name:  # anyio's thread for the loop of a test client
            self.shared.add(loop)
        outside = None  # what may wake the loop in real time; virtual time is not skipped past it
        if timeout != 0 or task.points % BUSY_TURNS == 0:
            outside = _expect_answers(task, loop)
        # A timeout of 0 means that callbacks are ready. The selector always has one descriptor,
        # through which other threads wake the loop.
        is_due, has_sockets = timeout == 0, len(loop._selector.get_map()) > 1

        def ring() -> None:
            nonlocal is_due
            is_due = True
            self.has_rung = task.number == MAIN
            # Make sure that the loop's own clock is past the timer.
            self.epoch = max(self.epoch, timer.when() - scheduler.now + TICK)

        def is_ready() -> object:
            if is_due or (loop._ready and loop in task.scheduler.loops.shared):
                return True
            events = _list_events(task.scheduler, loop, poll) if loop._ready or has_sockets else []
            # Whether an old wake-up is still in `_ssock` depends on timing. So that socket counts
            # only if a callback is waiting, or if a signal may have written to it.
            is_woken = loop._ready or getattr(loop, "_signal_handlers", None)
            return any(is_woken or key.fd != loop._ssock.fileno() for key, _ in events)

        timer: Any = loop._scheduled[0] if loop._scheduled else None
        alarm = timer and self._add_alarm(task, loop, timer, ring)
        self._note_timeouts(scheduler, loop)
        self.has_arrival &= task.number != MAIN
        try:
            # There is no timeout. If another thread hands work to a *relaying* one, going on with
            # that one does not count as a switch.
            task.wait(is_ready, None, outside, is_relaying=True)
        finally:
            if task.number == MAIN:
                self.has_arrival = self.has_rung = False
            if alarm:
                scheduler.remove_event(alarm)
        # The main thread also gets the turn when nothing can run. Its loop would then wait for
        # good.
        if task.number == MAIN and scheduler.is_at_rest:
            raise Stuck
        with uncontrolled():
            return _list_events(task.scheduler, loop, poll)

    def _note_timeouts(self, scheduler: Scheduler, loop: Any) -> None:
        """Notes the timeouts that are set between two turns. No others could fire."""
        for timer in loop._scheduled:
            timing = self.timers.get(id(timer))
            if timing and timing.timeout and not (timer.cancelled() or scheduler.is_ending):
                scheduler.findings.timeouts.setdefault(timing.timeout, False)

    def _add_alarm(self, task: Task, loop: Any, timer: Any, ring: Callable[[], None]) -> Any:
        """Adds an event that calls `ring` when the loop's first timer is due, and returns it.

        Its flags tell the scheduler when it may skip time for this timer:

            is_deadline     it is a call's long timeout, which must not hide a lost wake-up
            is_sleeping     the loop has a delay, perhaps behind this timer, that has to end
            is_call_asleep  it ends a sleep of a call itself, which may then be of any length
            is_impatient    it may fire although other threads can still run
            serves_call     a call has begun one of the loop's delays
        """
        scheduler = task.scheduler
        # A timer that `_call_at` has not seen being set counts as long.
        unknown = Timing(timer.when() - self.epoch, scheduler.patience)
        due, delay, *_ = self.timers.get(id(timer), unknown)
        sleeps = [each for each in loop._scheduled if _is_delay(each)]
        # A short timeout may fire in reality, so it competes with other threads as a delay does.
        is_short = delay < scheduler.patience and task.can_switch()
        serves_call = any(CALL in each._context for each in sleeps)
        # Outside `setup` and the like, a delay counts as a sleep only if a call may be waiting for
        # it, or if the work that calls leave behind has to run.
        is_awaited = scheduler.has_calls or (serves_call and scheduler.findings.awaits_delayed_work)
        # To fire early matters only if a call is running, or one is yet to arrive.
        meets_call = scheduler.has_calls or (scheduler.expects_calls and task.can_switch())
        return scheduler.add_event(
            task,
            ring,
            ready=bool,  # never true, so only its time can make it happen
            due=due,
            is_deadline=CALL in timer._context and not (is_short or timer in sleeps),
            is_sleeping=bool(sleeps) and (is_awaited or not scheduler.is_settling),
            is_call_asleep=self._wakes_caller(timer),
            is_impatient=(is_short or timer in sleeps) and meets_call,
            serves_call=serves_call,
        )

    def _wakes_caller(self, timer: Any) -> bool:
        """Does this timer end an `asyncio.sleep` of a call itself, rather than of a helper?"""
        if getattr(timer._callback, "__qualname__", None) != SLEEP_CALLBACK:
            return False
        return any(caller._fut_waiter is timer._args[0] for caller in self.callers)


def _is_delay(timer: Any) -> bool:
    """Is a timer a delay rather than a timeout? Only the name of its callback can tell."""
    name = getattr(timer._callback, "__qualname__", type(timer._callback).__name__)
    return name == SLEEP_CALLBACK or not (timer.cancelled() or TIMEOUT_CALLBACK.search(name))


def _expect_answers(task: Task, loop: Any) -> str | None:
    """Adds an event for the arrival of each answer that the loop's channels wait for.

    Returns a description of what may wake the loop in real time, or None if nothing may.
    """
    scheduler, keys = task.scheduler, loop._selector.get_map()
    if len(keys) == 1:  # the socket through which other threads wake it
        return None
    outside = None
    for channel in scheduler.sockets.list_channels(keys):
        outside = f"an answer from {channel.peer}"
        if channel.is_asking and not channel.event:
            # `ready` is None if the answer is there, so that the event can be chosen at once.
            # Otherwise it is the condition that the answer has come.
            ready = await_answer(task, channel, partial(is_readable, channel.socket))
            arrive = partial(scheduler.sockets.note_answer, channel)
            channel.event = scheduler.add_event(task, arrive, ready=ready, is_relaying=not ready)
    for key in keys.values():
        with suppress(OSError):
            if key.events & selectors.EVENT_WRITE or not stat.S_ISSOCK(os.fstat(key.fd).st_mode):
                return "a pipe, a child process or a connection"
    return outside


def _list_events(scheduler: Scheduler, loop: Any, poll: Callable[..., Any]) -> list[Any]:
    """Returns the selector's events, less the answers that the schedule has yet to deliver."""
    events: list[Any] = sorted(poll(0), key=lambda event: event[0].fd)
    if not events:
        return events
    sockets, aside = scheduler.sockets, scheduler.loops.asides.get(loop)
    # The answers for an adapter's pending round trip are read in its `Aside`, and not here.
    if aside and not all(job.done() for job in aside.jobs):
        own = _list_scheduled(scheduler, loop)
        events = [event for event in events if event[0].fd in own]
    held = {x.socket.fileno() for x in sockets.channels.values() if x.is_asking}
    return [x for x in events if x[0].fd not in held or x[1] & selectors.EVENT_WRITE]


def _list_scheduled(scheduler: Scheduler, loop: Any) -> set[int]:
    """Returns the descriptors that belong to no adapter, so that an `Aside` must ignore them.

    These are the loop's `_ssock`, the sockets between scheduled threads (`inner`), and the
    channels.
    """
    sockets = [
        *scheduler.sockets.inner.values(),
        *(x.socket for x in scheduler.sockets.channels.values()),
    ]
    return {socket.fileno() for socket in (loop._ssock, *sockets)}


class Aside:
    """A second set of callbacks and timers for a loop, which runs in real time and unscheduled.

    round_trips.py uses it to finish a client's request while the code's own callbacks stand still.
    """

    def __init__(self, loop: Any, scheduler: Scheduler) -> None:
        self.loop = loop
        self.scheduler = scheduler
        self.jobs: list[asyncio.Future[Any]] = []
        # This set's values for the loop's attributes of these names, kept between two runs.
        self._members = {"_ready": deque(), "_scheduled": [], "_timer_cancelled_count": 0}

    @contextmanager
    def running(self) -> Iterator[deque[Any]]:
        """Swaps this set into the loop for the block, and yields the loop's usual queue."""
        loop, members = self.loop, vars(self.loop)
        # These attributes let the current thread run the loop. They are set anew for each block.
        own = {
            "_thread_id": threading.get_ident(),
            "_stopping": False,
            "_default_executor": _INLINE,
        }
        usual = {name: members[name] for name in (*self._members, *own)}
        with uncontrolled(), without_running_loop():  # pragma: no cover (needs a server)
            asyncio._set_running_loop(loop)
            members.update(self._members | own)
            try:
                yield usual["_ready"]
            finally:
                self._members = {name: members[name] for name in self._members}
                members.update(usual)

    @PROGRAM_WAITS.include
    def run_until(self, is_done: Callable[[], bool], seconds: float | None) -> bool:
        """Runs this set until `is_done()`, for at most `seconds`. Returns whether it is done."""
        loop = self.loop
        if is_done() or loop.is_closed():
            return is_done()
        selector, hidden = loop._selector, _list_scheduled(self.scheduler, loop)
        end = perf_counter() + (60 * 60 if seconds is None else seconds)

        def select(timeout: float | None) -> list[Any]:
            left = max(0, end - perf_counter())
            events = type(selector).select(
                selector, left if timeout is None else min(timeout, left)
            )
            return [event for event in events if event[0].fd not in hidden]

        with self.running() as usual:
            selector.select = select
            loop._read_from_self()  # or `select` would never wait
            try:
                while True:
                    loop._run_once()
                    for handle in [
                        x for x in loop._ready if _get_owner(x) in self.scheduler.loops.futures
                    ]:
                        loop._ready.remove(handle)  # a notification has woken a task of the code
                        usual.append(handle)
                    if not loop._ready and (is_done() or perf_counter() >= end):
                        return is_done()
            finally:
                del selector.select
                if usual:
                    loop._write_to_self()


def _run_inline(function: Callable[..., Any], *args: Any) -> Future[Any]:
    job: Future[Any] = Future()
    try:
        job.set_result(function(*args))
    except Exception as error:
        job.set_exception(error)
    return job


_INLINE = SimpleNamespace(submit=_run_inline)  # an executor, mostly for `getaddrinfo`


def _get_owner(handle: Any) -> Any:
    """Returns the asyncio task that a callback resumes, or None."""
    owner = getattr(handle._callback, "__self__", None)
    return owner if isinstance(owner, asyncio.Task) else None


def _walk_awaits(owner: Any) -> Iterator[FrameType]:
    """Yields the frames of a waiting asyncio task that are outside asyncio, the outermost first."""
    awaited = owner.get_coro()
    while inspect.iscoroutine(awaited) and awaited.cr_suspended and (frame := awaited.cr_frame):
        if find_package(frame.f_code.co_filename) not in ("asyncio", "anyio", "contextlib"):
            yield frame
        awaited = awaited.cr_await


def list_awaits(owner: Any) -> Stack:
    """Returns the stack of a waiting asyncio task, without spectrace's frames."""
    stack = [(frame.f_code, frame.f_lineno) for frame in _walk_awaits(owner)]
    return [(code, line) for code, line in stack if not code.co_filename.startswith(OWN_PACKAGE)]


def find_await(owner: Any) -> Place | None:
    """Returns the innermost line outside asyncio at which an asyncio task waits."""
    place = None
    for frame in _walk_awaits(owner):
        file = frame.f_code.co_filename
        # In an adapter, a statement says more than a line of its library.
        place = None if file.startswith(OWN_PACKAGE) else Place(file, frame.f_lineno)
    return place


def _run_callback(task: Task, original: Callable[..., Any], handle: Any) -> None:
    """Runs a callback of a loop, and notes for the report at which `await` its task goes on.

    The callbacks of a process that the driver has crashed with `self.kill` are skipped. A
    callback's `INCARNATION` is the life of its process between two crashes.
    """
    task.scheduler.loops.blocking_steps[task] = 0
    # For the detection of conflicts: what preceded a `_post` to this loop precedes this callback.
    task.scheduler.order(id(handle._loop), task)
    if (incarnation := handle._context.get(INCARNATION)) and incarnation.killed:
        return
    if (owner := _get_owner(handle)) and (place := find_await(owner)):
        is_cancelled = owner._must_cancel or (owner._fut_waiter and owner._fut_waiter.cancelled())
        text = "gets CancelledError" if is_cancelled else "after"
        handle._context.run(task.note, text, place, Kind.AWAIT)
    elif isinstance(handle, asyncio.TimerHandle) and not task.scheduler.is_ending:
        _note_firing(task.scheduler, handle)
    original(handle)
    if task.scheduler.loops.cancellable:
        _offer_cancellations(task.scheduler, handle)


@uncontrolled()
def _note_firing(scheduler: Scheduler, timer: Any) -> None:
    *_, owner, timeout = scheduler.loops.timers.get(id(timer), Timing(0, 0))
    if timeout:
        scheduler.findings.timeouts[timeout] = True
    if timeout and scheduler.is_settling and not _is_delay(timer):
        call = timer._context.get(CALL)
        _note_interruption(scheduler, call.thread if call else FIRST_BACKGROUND, TIMES_OUT, owner)


def _note_interruption(scheduler: Scheduler, lane: int, text: str, owner: Any) -> None:
    """Records an event at the `await` of an asyncio task, with the awaits that have led there."""
    stack = list_awaits(owner) if owner else []
    origin = tuple(Frame(code.co_filename, line, code.co_name) for code, line in stack)
    place = Place(*origin[-1][:2]) if origin else None
    scheduler.schedule.events.append(Event(lane, Kind.INTERRUPTION, text, place, origin[:-1]))


@uncontrolled()
def _offer_cancellations(scheduler: Scheduler, handle: Any) -> None:
    """Lets the schedule cancel calls after this callback."""
    loop, schedule = handle._loop, scheduler.schedule
    if handle._callback == loop._read_from_self:  # how often that runs depends on timing
        return
    for caller, call in scheduler.loops.cancellable.items():
        if call.task.get_loop() is loop and call.offer(schedule, _get_owner(handle) is call.task):
            _note_interruption(scheduler, caller, "is cancelled", call.task)


def _read_time(task: Task, original: Callable[..., Any], loop: Any) -> float:
    return float(task.scheduler.loops.epoch + task.scheduler.now)


def _call_at(task: Task, original: Any, loop: Any, when: float, *args: Any, **kwargs: Any) -> Any:
    timer = original(loop, when, *args, **kwargs)
    loops, delay = task.scheduler.loops, round(when - loop.time(), 5)
    # Any callback may give up a wait, whatever its name suggests to `_is_delay`.
    is_sleep = getattr(timer._callback, "__qualname__", None) == SLEEP_CALLBACK
    is_noted = (CALL in timer._context or task.scheduler.has_calls) and not is_sleep
    with uncontrolled():
        timeout = identify_timeout(delay, task.scheduler.patience) if is_noted else None
    owner = asyncio.current_task(loop)
    loops.timers[id(timer)] = Timing(task.scheduler.now + delay, delay, owner, timeout)
    loops.epoch += TICK
    return timer


def _post(task: Task, original: Any, loop: Any, /, *args: Any, **kwargs: Any) -> Any:
    """Wraps `call_soon_threadsafe`. A loop that is older than the test joins the scheduler here."""
    if loop._thread_id in task.scheduler.other_threads:
        adopt(task, [loop._thread_id], loop._write_to_self)
        task.scheduler.findings.loops.add(loop)
        shift_timers(loop, SKIPPED.monotonic)
    task.scheduler.order(task, id(loop))
    return original(loop, *args, **kwargs)


def shift_timers(loop: Any, seconds: float) -> None:
    """Moves the timers of a loop that changes between the real clock and the virtual one."""
    for timer in loop._scheduled:
        timer._when += seconds


def _create_task(task: Task, original: Any, /, *args: Any, **kwargs: Any) -> Any:
    future = original(*args, **kwargs)
    task.scheduler.loops.futures[future] = CALL.get(None) is not None
    return future


def _run_in_executor(
    task: Task, original: Any, loop: Any, executor: Any, func: Any, *args: Any
) -> Any:
    loops = task.scheduler.loops
    # The jobs of executors are the plain Futures among `futures`; the rest are asyncio tasks.
    if getattr(executor, "_max_workers", None) != 1:
        loops.has_parallel_jobs |= any(
            type(x) is asyncio.Future and not x.done() for x in loops.futures
        )
    return _create_task(task, original, loop, executor, func, *args)


def _bind_to_loop(task: Task, original: Any, primitive: Any) -> Any:
    """Lets an asyncio lock or queue be used on any of the `shared` loops.

    asyncio binds it to its first loop, but a global one meets the loops of many tests and requests.
    """
    if asyncio.get_running_loop() in task.scheduler.loops.shared:
        return asyncio.get_running_loop()
    return original(primitive)


def _patch() -> ExitStack:
    require_members(asyncio.mixins, "_LoopBoundMixin")
    require_members(asyncio.Lock, "_get_loop")
    require_members(asyncio.futures, SLEEP_CALLBACK)
    require_members(asyncio.TimerHandle, "_run", "_callback", "_args", "_context", "_when")
    require_members(asyncio.Future, "_log_traceback")
    require_members(asyncio.Task, "_fut_waiter", "_must_cancel")
    with closing(asyncio.SelectorEventLoop()) as loop:
        require_members(loop, "_ready", "_scheduled", "_timer_cancelled_count", "_stopping")
        require_members(loop, "_selector", "_ssock", "_read_from_self", "_write_to_self")
        require_members(loop, "_run_once", "_thread_id", "_default_executor")
    base = asyncio.BaseEventLoop
    wrappers: list[Patch] = [
        (base, "time", _read_time),
        (base, "call_at", _call_at),
        (base, "call_soon_threadsafe", _post),
        (base, "create_task", _create_task),
        (base, "run_in_executor", _run_in_executor),
        (asyncio.Handle, "_run", _run_callback),
        (asyncio.mixins._LoopBoundMixin, "_get_loop", _bind_to_loop),
    ]
    return wrapping_all(wrappers)


LOOPS = SharedContext(_patch)
