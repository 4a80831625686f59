"""Calls the methods of a driver for `drive`, and runs the async tasks that they start.

A *driver* is the user's class that takes the steps of a spec in real code. Each *behaviour*, one
sequence of steps, gets a new driver and a new event loop with a virtual clock (loop.py). After a
call, the loop is *settled*: it runs until nothing is ready, unless the driver has turned that off.
Then the first error of any task, callback or thread is raised, as if the call had raised it. A
watchdog interrupts calls that hang.

An async step need not finish. While its task is in `asyncio.sleep`, virtual time passes. If it
waits for anything else, such as a lock, the step is over, and the task goes on in later steps.
`setup`, `observe` and `teardown` do have to finish. After `leave_time_to_caller`, a sleep is a wait
like any other.

A *turn* of the loop runs the callbacks that are ready, but not those that they schedule. The loop
is *at rest* if none is ready. The driver's `max_turns` limits how long a call may keep it busy.
A `Mismatch`, such as a `Malfunction`, blames the code under test, and a `DriverError` the driver.

Two questions have no public answer in asyncio, so private attributes are read where they exist.
Without the one that says whether a task's exception was retrieved, it is reported when the task is
freed. Without the one that says what a step awaits, time passes only while the step itself sleeps,
and other calls are reported as unfinished.
"""

from __future__ import annotations

import asyncio
import inspect
import sys
from collections.abc import Callable, Hashable, Iterator
from contextlib import ExitStack, contextmanager, nullcontext
from functools import partial
from types import AsyncGeneratorType, CoroutineType, FrameType, GeneratorType
from typing import Any

from spectrace.drivers.aio.background import Background, Scope, find_loop_error
from spectrace.drivers.aio.clock import FILE_TIMES, IMPORTED_CLOCKS
from spectrace.drivers.aio.controls import AsyncControls, Scheduler
from spectrace.drivers.aio.loop import INCARNATION, Timer, VirtualLoop, without_running_loop
from spectrace.drivers.aio.patches import SharedContext
from spectrace.drivers.aio.real_clocks import PATCHED_CLIENTS, SQLITE, ClockUse
from spectrace.drivers.aio.server_time import ServerClock
from spectrace.drivers.aio.sqlite_clock import IS_READ
from spectrace.drivers.aio.watchdog import Interrupted, Watchdog
from spectrace.drivers.errors import DriverError, Malfunction, Mismatch

CANCEL_ROUNDS = 10  # a task may wait again while it cleans up
CLEANUP_TURNS = 100
UNAWAITED = "no code awaits the task with this error; if that is right, list it in `allowed_errors`"
THREAD_SECONDS = 2.0  # after so long a wait in vain, the code's threads seem never to end
READING_SECONDS = 1e-6  # the least that `datetime` shows


class Runtime:
    """Runs behaviours one after another. Every call of the code under test goes through it.

    step_timeout: the real seconds after which a call counts as hanging; None for no limit.
    """

    _driver: AsyncControls
    _scheduler: Scheduler
    _loop: VirtualLoop
    scope: Scope
    """Collects the errors that the behaviour's tasks, callbacks and threads raise."""

    def __init__(self, step_timeout: float | None = 10.0) -> None:
        self.watchdog = Watchdog(step_timeout)
        self.steps_with_values: set[str] = set()
        """The steps whose methods have returned something."""
        self._calls = 0  # numbers the calls; `watchdog.call` is the running one, or else 0
        self.background = Background(self._is_in_code)
        self._patches = ExitStack()
        self._skips_sleeps = True
        self._idled = 0.0  # the seconds that it has waited for threads, since they last ended
        self._clock_use = ClockUse(ServerClock())
        self._watched: set[SharedContext] = set()
        self.clock_doubt = ""
        """The first reason why a behaviour that has passed may fail in real time."""
        self.may_doubt_failure = False
        self.uses_real_time = False
        """Do behaviours really wait, and does their code read the real clocks?"""

    def __enter__(self) -> Runtime:
        self.watchdog.__enter__()
        self.background.__enter__()
        return self

    def __exit__(self, *exception: object) -> None:
        self._patches.close()
        self.background.__exit__()
        self.watchdog.__exit__()

    def _is_in_code(self) -> bool:
        return self.watchdog.call != 0

    def _has_cancelled(self) -> bool:
        return self._dropped_cancelled or any(map(_is_cancelled, self._loop.tasks))

    @contextmanager
    def behaviour(self, driver: AsyncControls) -> Iterator[None]:
        """Gives the driver a new event loop, and cancels what is left on it afterwards."""
        self._driver = driver
        self.scope = self.background.begin(partial(getattr, driver, "allowed_errors"))
        self._loop = VirtualLoop(partial(_add_loop_error, self.scope))
        self.scope.has_cancelled = self._has_cancelled
        self._dropped_cancelled = False  # has a cancelled task been removed from `loop.tasks`?
        self._loop.uses_real_time = self.uses_real_time
        self.scope.clock_use = self._clock_use = use = ClockUse(self._clock_use.server)
        use.server.cause = ""  # a behaviour without that statement still has a verdict
        use.server.begin_run(is_date_ahead=True)
        self.watch_clients()
        self._scheduler = Scheduler(self._loop, self._is_in_code, self._watch_fixed_clocks)
        self.is_stepwise = False  # if so, calls do not settle the loop, whatever the driver says
        driver._scheduler = self._scheduler
        token = INCARNATION.set(None)
        try:
            with self._loop.as_running_loop():
                try:
                    with nullcontext() if driver.event_loop else without_running_loop():
                        yield
                finally:
                    self.scope.is_over = True
                    if self._loop.tasks or self._loop.has_generators:
                        self._clean_up()
        finally:
            INCARNATION.reset(token)
            use.has_skipped = self._loop.now > 0
            self.clock_doubt = self.clock_doubt or use.find_doubt()
            self.may_doubt_failure |= bool(use.server.stamp or use.file or use.child)
            self._scheduler.restore_time()
            self._loop.close()
            # The scope outlives the behaviour, and must not keep the driver alive.
            self.scope.list_allowed = partial(tuple, driver.allowed_errors)
            del self._driver, self._scheduler  # so the code's finalizers run now

    def watch_clients(self) -> bool:
        """Watches the clients of servers that the code has imported. Is one of them new?"""
        imported = (
            x for name, x in PATCHED_CLIENTS.items() if name != SQLITE and name in sys.modules
        )
        return sum(map(self._keep, imported)) > 0

    def _watch_fixed_clocks(self) -> None:
        self._clock_use.is_fixed = True
        self._keep(FILE_TIMES)
        if SQLITE in sys.modules:
            self._keep(PATCHED_CLIENTS[SQLITE])

    def _keep(self, patch: SharedContext) -> bool:
        """Applies a patch until the end of the run, and returns whether that is new."""
        if is_new := patch not in self._watched:
            self._watched.add(patch)
            self._patches.enter_context(patch)
        return is_new

    def leave_time_to_caller(self) -> None:
        """Makes each sleep of this behaviour a mere timer, and lets all clocks follow the loop."""
        if self._skips_sleeps:
            self._skips_sleeps = False
            self._patches.enter_context(IMPORTED_CLOCKS)
        self._scheduler.patch_time(self.let_threads_run)
        self._loop.reading_time = READING_SECONDS

    def let_threads_run(self, seconds: float, least: float = 1e-3) -> None:
        """Really waits for the code's threads, before so many seconds are skipped.

        least: what they still get once they seem never to end.
        """
        seconds = min(seconds, max(least, THREAD_SECONDS - self._idled))
        waited = self.scope.let_run(seconds)
        self._idled = 0 if 0 < waited < seconds else self._idled + waited

    @property
    def _settles(self) -> bool:
        return self._driver.settle and not self.is_stepwise

    @property
    def loop(self) -> VirtualLoop:
        return self._loop

    @property
    def now(self) -> float:
        return self._loop.now

    @property
    def has_read_clock(self) -> bool:
        """Has the code done so in this behaviour, also in a thread or through SQLite?"""
        loop = self._loop
        return bool(loop.drift or loop.is_read_in_thread or (loop.origin and IS_READ.value))

    @property
    def holds_calls(self) -> bool:
        """Does the code wait in a gate, a stand-in for I/O that a step has to release?"""
        return self._scheduler.gates.has_waiting

    @property
    def has_timers(self) -> bool:
        return bool(self._loop.timers) and self._loop.next_timer() is not None

    def list_timers(self) -> list[tuple[Timer, Hashable]]:
        """The pending timers, each with its process or None."""
        owners = [(x, x.context.get(INCARNATION)) for x in self._loop.timers if not x.cancelled()]
        return [(timer, owner and owner.process) for timer, owner in owners]

    def is_being_cancelled(self, task: asyncio.Future[Any]) -> bool:
        """Has a cancellation ended a task, or is one on its way to it?"""
        if task.done():
            return task.cancelled()
        return self._loop.has_ready and _is_cancelled(task)

    @property
    def at_rest(self) -> bool:
        """Is nothing ready to run until a step or a timer wakes it?"""
        return not self._loop.has_ready

    @property
    def idle(self) -> bool:
        """Is the loop at rest and without timers, so that only a step can wake it?"""
        return self.at_rest and not self.has_timers

    def act_as(self, process: Hashable | None) -> None:
        """Makes the tasks that the next calls start belong to a process of the spec, or to none.

        An *incarnation* is the life of a process between two crashes. Tasks inherit it through the
        context variable INCARNATION, so that a crash can kill those of one process.
        """
        incarnation = None if process is None else self._loop.incarnation(process)
        if INCARNATION.get() is not incarnation:  # much faster than setting it
            INCARNATION.set(incarnation)

    def evaluate(self, function: Callable[..., Any], /, *args: Any) -> Any:
        """Calls `setup`, `observe` or `teardown`, waits for it, and returns its result."""
        return self._watch(self._evaluate, function, args)

    def step(self, method: Callable[..., Any], /, *args: Any) -> asyncio.Future[Any] | None:
        """Calls the method of a step. If it is async, returns its task, which may go on waiting.

        Raises what the method, a task or a callback has raised.
        """
        return self._watch(self._step, method, args)

    def settle(self) -> None:
        """Runs the loop until it is at rest."""
        self._watch(self._run_and_check, self._settle)

    def cancel_tasks(self, tasks: list[asyncio.Future[Any]]) -> None:
        """Cancels tasks after the last step. Later errors are no failures, as in `_clean_up`."""
        self._loop.on_error = partial(_warn_of_cleanup, self.scope)
        for task in tasks:
            task.cancel()
        self.settle()

    def turn(self) -> None:
        """Runs one turn of the loop."""
        self._watch(self._run_and_check, self._loop.turn)

    def fire_next_timer(self) -> None:
        """Moves the clock to the next timer, and runs the loop until it is at rest."""
        self._watch(self._run_and_check, self._fire_next_timer)

    def _watch[T](
        self, run: Callable[[Any, Any], T], function: Any, args: tuple[Any, ...] = ()
    ) -> T:
        """Calls `run(function, args)` under the watchdog. A fixed arity makes that faster."""
        watchdog = self.watchdog
        self._calls += 1
        try:
            try:
                watchdog.call = self._calls
                result = run(function, args)
            finally:
                watchdog.call = 0
                if refusal := self._loop.refusal:  # it explains whatever else has happened
                    self._loop.refusal = None
                    raise refusal
        except Interrupted as interruption:
            watchdog.call = 0
            raise self.describe_hang() from interruption
        # The code may have caught the interruption, and returned too late.
        if watchdog.late_call == self._calls:
            raise self.describe_hang()
        return result

    def describe_hang(self) -> Mismatch:
        return Malfunction(
            f"the code hangs: it has not returned within {self.watchdog.seconds:g} s"
            " (the limit is `step_timeout`)"
        )

    def _evaluate(self, function: Callable[..., Any], args: tuple[Any, ...]) -> Any:
        """Calls a function to its end, settles the loop, and raises any error of the background."""
        result = function(*args)
        if type(result) is CoroutineType:
            result = self._await_result(result)
        if result is not None and type(result) is not dict:
            refuse_generator(result)
        loop = self._loop
        if self._settles and loop.has_ready:
            self._settle()
        if loop.tasks or self.scope.errors:
            self._raise_background_error()
        return result

    def _await_result(self, coroutine: CoroutineType[Any, Any, Any]) -> Any:
        """Runs a coroutine to its end, and lets virtual time pass whenever the loop is at rest."""
        task = self._start(coroutine)
        for _ in range(self._driver.max_turns):
            if task.done():
                return _result_of(task)
            if not (self._loop.has_ready or self._loop.deliver()):
                when = self._loop.next_timer()
                if when is None:
                    break
                self._loop.skip_to(when)
            self._loop.turn()
        self._raise_background_error()
        raise DriverError(
            f"`{coroutine.__name__}` waits for something that never happens",
            "start what has to wait with `self.spawn(...)`; the driver does not wait for threads",
        )

    def _step(
        self, method: Callable[..., Any], args: tuple[Any, ...]
    ) -> asyncio.Future[Any] | None:
        """Calls the method of a step, and goes on according to what it has returned.

        - A coroutine or other awaitable is started as a task, which is returned. If the driver
          settles, time passes while it sleeps.
        - A future is returned as the step's task if `_adopt` accepts it.
        - Any other value but None is noted in `steps_with_values`, since nothing compares it here.
        """
        result = method(*args)
        loop = self._loop
        task: asyncio.Future[Any] | None = None
        if result is not None and type(result) is not CoroutineType:
            refuse_generator(result)
            if asyncio.isfuture(result):
                task = self._adopt(result)
            elif inspect.isawaitable(result):
                result = _await(result)
            else:
                self.steps_with_values.add(self.scope.step or "")
        if type(result) is CoroutineType:
            name = self._name_of(result)
            task = self._start(result)
            self._scheduler.name_task(task, name)
            if self._settles:
                self._run_through_sleeps(task)
            # A step that something has cancelled on purpose has no result to look at.
            if task.done() and not task.cancelling():
                refuse_generator(value := _result_of(task))
                if value is not None:
                    self.steps_with_values.add(self.scope.step or "")
        elif self._settles and loop.has_ready:
            self._settle()
        if loop.tasks or self.scope.errors:
            self._raise_background_error()
        return task

    def _adopt(self, future: asyncio.Future[Any]) -> asyncio.Future[Any] | None:
        """Returns a future that a method has returned, if it stands for the method's call.

        One from `spawn`, or of another loop, does not.
        """
        if future.get_loop() is not self._loop or self._scheduler.is_named(future):
            return None
        if future not in self._loop.tasks:
            self._loop.tasks.append(future)
        return future

    def _name_of(self, coroutine: CoroutineType[Any, Any, Any]) -> tuple[Any, ...]:
        """The name of a coroutine that has not started, followed by its arguments."""
        assert coroutine.cr_frame is not None
        names, rest, keywords, values = inspect.getargvalues(coroutine.cr_frame)
        arguments = [values[name] for name in names]
        if rest:
            arguments += values[rest]
        if keywords:
            arguments += values[keywords].values()
        return (coroutine.__name__, *(x for x in arguments if x is not self._driver))

    def _start(self, coroutine: CoroutineType[Any, Any, Any]) -> asyncio.Task[Any]:
        if not self._driver.event_loop:
            coroutine.close()
            raise DriverError(f"`{coroutine.__name__}` is async, but `event_loop` is False")
        return self._loop.start_at_once(coroutine)

    def _run_through_sleeps(self, task: asyncio.Task[Any]) -> None:
        """Lets time pass while the task of the current step is in `asyncio.sleep`."""
        self._settle()
        for _ in range(self._driver.max_turns):
            if not (self._skips_sleeps and _is_sleeping(task) and self.has_timers):
                return
            self._fire_next_timer()
        raise Malfunction(
            "the step never stops sleeping; start an endless coroutine with `self.spawn(...)`"
        )

    def _fire_next_timer(self) -> None:
        self._scheduler.move_clock(None, self._driver.max_turns)
        self._settle()

    def _settle(self) -> None:
        self._scheduler.settle(self._driver.max_turns)

    def _run_and_check(self, function: Callable[..., None], args: tuple[Any, ...]) -> None:
        function(*args)
        self._raise_background_error()

    def _raise_background_error(self) -> None:
        """Raises the first error that the code has not handled."""
        # While callbacks are ready, one of them may be about to take the error of a task.
        if self._loop.tasks and not self._loop.has_ready:
            self._collect_finished()
        if self.scope.errors:
            raise self.scope.errors.pop(0)

    def _collect_finished(self) -> None:
        """Removes the finished tasks from the loop, and reports the errors that nothing has
        taken."""
        loop = self._loop
        finished = [task for task in loop.tasks if task.done()]
        if finished:
            loop.tasks = [task for task in loop.tasks if not task.done()]
        for task in finished:
            self._dropped_cancelled |= task.cancelled()
            # asyncio sets this attribute while nothing has retrieved the task's exception. Without
            # it, a task reports such an error only when it is freed.
            if _peek(task, "_log_traceback"):
                error = task.exception()
                if isinstance(error, OSError) and not self._scheduler.is_named(task):
                    error.add_note(UNAWAITED)
                loop.on_error({"exception": error})

    def _clean_up(self) -> None:
        """Cancels the tasks. The spec has no step for that, so their errors are no failures."""
        loop = self._loop
        if not loop.has_ready:
            self._collect_finished()
        if not loop.tasks and not loop.has_generators:
            return
        # Errors from here on give a warning. After a crash they are ignored (the scope None), since
        # the `finally` blocks of the killed tasks run only here.
        loop.on_error = partial(_warn_of_cleanup, None if loop.has_killed else self.scope)
        try:
            self._watch(lambda cancel, _: cancel(), self._cancel_tasks)
        except (Mismatch, DriverError) as error:
            loop.on_error({"exception": error})

    def _cancel_tasks(self) -> None:
        loop = self._loop
        loop.revive()  # tasks that a crash has killed must run again to be cancelled
        for _ in range(CANCEL_ROUNDS):
            for task in loop.tasks:
                task.cancel()
            if not loop.tasks:
                if not loop.has_generators:
                    return
                loop.close_generators()
            for _ in range(CLEANUP_TURNS):
                if not loop.has_ready:
                    break
                loop.turn()
            self._collect_finished()


def _add_loop_error(scope: Scope, context: dict[str, Any]) -> None:
    """Records the error that asyncio's exception handler has got in `context`.

    An error is *timely* if the same steps raise it at the same time. That of a future is not, since
    asyncio reports it only when the future is freed.
    """
    if (error := find_loop_error(scope, context)) is not None:
        scope.add(error, is_timely="future" not in context)


def _warn_of_cleanup(scope: Scope | None, context: dict[str, Any]) -> None:
    if scope and (error := find_loop_error(scope, context)) is not None:
        scope.warn("a task fails when it is cancelled at the end of a behaviour", error)


def _is_cancelled(task: asyncio.Future[Any]) -> bool:
    return task.cancelled() or (isinstance(task, asyncio.Task) and task.cancelling() > 0)


def _peek(owner: object, name: str) -> Any:
    """A private attribute of asyncio's objects; None if this version of Python lacks it."""
    return getattr(owner, name, None)


async def _await(awaitable: Any) -> Any:
    return await awaitable


def refuse_generator(result: Any) -> None:
    """Raises DriverError if a method has returned a generator, whose body would never run."""
    # What a `@contextmanager` function returns has its generator in `gen`.
    is_context = type(result).__module__ == "contextlib"
    generator = getattr(result, "gen", None) if is_context else result
    is_new = type(generator) is GeneratorType and not generator.gi_suspended and generator.gi_frame
    if is_new or type(generator) is AsyncGeneratorType:
        name = getattr(generator, "__qualname__", "")
        raise DriverError(f"a method returns the generator `{name}`, whose body would never run")


def _result_of(task: asyncio.Task[Any]) -> Any:
    try:
        return task.result()
    except asyncio.CancelledError as error:
        raise Malfunction("the code raises CancelledError, but nothing has cancelled it") from error


def _is_sleeping(future: Any, waiters: tuple[Any, ...] = ()) -> bool:
    """Does a task wait in `asyncio.sleep`, or only for other tasks that do?

    It follows `gather`, `wait_for`, task groups and a plain `await` of a task. waiters: the tasks
    through which it has come here.
    """
    if future in waiters:  # a deadlock
        return False
    parts = [part for part in _peek(future, "_children") or () if not part.done()]  # of `gather`
    if isinstance(future, asyncio.Task):
        frame = _find_innermost_frame(future)
        if frame is None:
            return False
        if frame.f_code is asyncio.sleep.__code__:
            return True
        if frame.f_code is asyncio.wait_for.__code__:
            parts = [frame.f_locals.get("fut")]
        elif isinstance(group := frame.f_locals.get("self"), asyncio.TaskGroup):
            parts = list(_peek(group, "_tasks") or ())
        else:
            parts = [_peek(future, "_fut_waiter")]
    return bool(parts) and all(_is_sleeping(part, (*waiters, future)) for part in parts)


def _find_innermost_frame(task: asyncio.Task[Any]) -> FrameType | None:
    """Returns the frame in which a task waits, at the end of its chain of awaited coroutines."""
    frame = None
    awaited: Any = task.get_coro()
    while type(awaited) is CoroutineType:
        frame = awaited.cr_frame
        awaited = awaited.cr_await
    return frame
