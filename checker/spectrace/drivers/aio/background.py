"""Collects the exceptions that the code under test raises outside the calls that `drive` makes.

An exception in a thread, in a job of an executor, in another event loop or in a finalizer has to
fail the test too, and so has a coroutine that is never awaited. Python only prints these, through
hooks that all threads share. `_install_hooks` wraps those, and the functions that start threads and
jobs, while any run is active.

But a test must answer only for its own errors, and name the behaviour that has caused one: a
sequence of steps on fresh objects of the code. So each behaviour has a `Scope`, which a
thread-local variable points to. A thread inherits the scope of the code that has started it, and
everything else belongs to the thread in which it happens. `Background` has the scopes of one run.
A thread that no run has started may still work for the code, so its exception fails every run.

Two situations are less clear:

- The exception of a job stays in its future, where the code may read it in a later step, or the
  behaviour may end first. So it is a failure only if the code never reads one of its kind, which
  is the step that started the job together with the class of the exception.
- The garbage collector runs finalizers in any thread. Their errors are failures only if no foreign
  thread can have made the garbage, and otherwise warnings.

An error is *timely* if the same steps raise it at the same moment. For any other, shrinking has to
wait for the background after each trial.

A job is a function that an executor or a pool runs.
"""

from __future__ import annotations

import _thread
import asyncio
import gc
import sys
import threading
import traceback
import warnings
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, wait
from contextlib import AbstractContextManager, contextmanager, nullcontext
from functools import partial
from inspect import signature, unwrap
from multiprocessing.pool import ApplyResult
from subprocess import Popen
from time import sleep
from typing import Any

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.runtime import perf_counter
from spectrace.drivers.aio.patches import SharedContext, wrapping
from spectrace.drivers.aio.transport import HANG_UPS, MemoryTransport
from spectrace.drivers.errors import DriverError, Malfunction, describe_exception

GRACE_SECONDS = 1.0  # for the threads and jobs that steps have left running
IDLE_SECONDS = 0.1  # for those of `setup`, which mostly wait for work
OLDER_SECONDS = 0.01  # for threads that the run has not started, which may never end
OWN_MARK = "_is_of_driver"  # an attribute of the threads that a run has started
NEVER_AWAITED = "was never awaited"
# The modules whose futures stand for jobs; the second has `run_coroutine_threadsafe`.
EXECUTORS = ("concurrent.futures.", "asyncio.tasks")
# The modules whose exception hooks only report an exception.
PRINTING_HOOKS = ("_thread", "threading", "sys", "_pytest")

Work = Any  # a thread, a future, a subprocess, or the result of a pool of `multiprocessing`
ListErrors = Callable[[], Iterable[type[BaseException]]]


class _Local(threading.local):
    scope: Scope | None = None


_local = _Local()
_runs: set[Background] = set()  # those that are not over
_caller_freezes = threading.Event()  # set once the program is seen to use `gc.freeze` itself


class Background:
    """What the code does outside its calls, in all behaviours of a run.

    is_in_code: does the thread of the run execute the code under test now, and not the spec?
    """

    def __init__(self, is_in_code: Callable[[], bool]) -> None:
        self.is_in_code = is_in_code
        self.thread = threading.current_thread()
        self.is_over = False
        self.latest: Scope | None = None
        self.follows_threads = True
        """False if a scheduler runs the threads and jobs, and sees their exceptions."""
        self.failed: list[Scope] = []
        """The behaviours with an error. It may come long after their end."""
        self.warnings: dict[str, str] = {}
        """The text of the first warning for each circumstance."""
        self.running: dict[Work, str | None] = {}
        """Threads and jobs, each with the step that has started it; None before the first step."""
        self.finished: set[str | None] = set()
        """The steps of which a thread or a job has ended."""
        self.failed_jobs: dict[tuple[str | None, type], _Job] = {}
        """The first job of each kind that has failed."""
        self.read_kinds: set[tuple[str | None, type]] = set()
        """The kinds of failed jobs of which the code has read an exception."""

    def __enter__(self) -> None:
        self._outer = _local.scope
        _HOOKS.__enter__()
        _runs.add(self)

    def __exit__(self, *exception: object) -> None:
        _local.scope = self._outer
        self.is_over = True
        _runs.discard(self)
        _HOOKS.__exit__()

    def begin(self, list_allowed: ListErrors) -> Scope:
        """Makes this thread belong to a new behaviour."""
        if self.running:
            self._forget_finished()
        scope = self.latest = _local.scope = Scope(self, list_allowed)
        return scope

    def wait(self, only: Scope | None = None) -> None:
        """Gives threads, jobs and finalizers a last chance to fail, and fails for unread jobs.

        A behaviour may end before the step that would read the exception of a job. So only after
        the search is it known which ones the code never reads. The errors are added to their
        scopes, and not raised.

        only: the behaviour whose threads and jobs count; None for all.
        """
        began = perf_counter()
        waited = set()
        # A thread or job may start others, so the list is taken again. All time limits count from
        # `began`.
        while left := [w for w in list(only.started if only else self.running) if w not in waited]:
            waited.update(left)
            for work in left:
                seconds = IDLE_SECONDS if self.running.get(work) is None else GRACE_SECONDS
                _wait_for(work, max(0, began + seconds - perf_counter()))
            if perf_counter() > began + GRACE_SECONDS:
                break
        if only is None and not self.is_alone():
            sleep(OLDER_SECONDS)
        self._forget_finished()
        gc.collect()
        for job in list(only.failed_jobs if only else self.failed_jobs.values()):
            if job.kind not in self.read_kinds:
                job.scope.add(job.error)

    def _forget_finished(self) -> None:
        for work in list(self.running):
            if _has_ended(work):
                self.finished.add(self.running.pop(work))

    def warn(self, circumstance: str, error: BaseException) -> None:
        self.warnings.setdefault(circumstance, f"{circumstance}: {describe_exception(error)}")

    def list_doubts(self) -> list[NotChecked]:
        """The exceptions that were seen, and that may not be the fault of the code."""
        remedy = "handle the exception, or list its class in `allowed_errors`"
        texts = self.warnings.values()
        return [
            NotChecked(
                Unchecked.RESULT,
                "exception",
                x,
                remedy,
                Weight.REMARK,
                Cause.NOT_COMPARED,
                warning=x,
            )
            for x in texts
        ]

    def list_endless(self) -> list[str]:
        """The steps whose threads and jobs have never ended."""
        steps = dict.fromkeys(list(self.running.values()))
        return [step for step in steps if step is not None and step not in self.finished]

    def is_alone(self) -> bool:
        """Can no other thread have made the garbage that is collected now?"""
        others = set(threading.enumerate()) - {self.thread}
        return len(_runs) == 1 and all(hasattr(thread, OWN_MARK) for thread in others)


class Scope:
    """The errors, threads and jobs of one behaviour.

    list_allowed: returns the driver's `allowed_errors`, the exceptions that are no failures.
    """

    behaviour: Any = None
    clock_use: Any = None
    step: str | None = None
    """The name of the latest step."""
    is_over = False
    was_in_background = False
    """Did an error come at a time that the steps do not determine?"""

    def __init__(self, background: Background, list_allowed: ListErrors) -> None:
        self.background = background
        self.list_allowed = list_allowed
        self.errors: list[BaseException] = []
        self.has_cancelled: Callable[[], bool] = bool  # gives False, until the owner replaces it
        """Was a task cancelled? Then a coroutine may be dropped through no fault of the code."""
        self.failed_jobs: list[_Job] = []
        self.started: list[Work] = []

    def enter_thread(self) -> None:
        _local.scope = self

    def allows(self, error: BaseException) -> bool:
        return isinstance(error, tuple(self.list_allowed()))

    def add(self, error: BaseException, is_timely: bool = False) -> bool:
        """Records an error of the code, and returns whether it is a failure.

        The scope is then listed in `Background.failed`. An allowed error is not recorded, nor is
        one that comes after the end of the run.

        is_timely: the same steps raise it at the same time.
        """
        if self.allows(error):
            return False
        if self.background.is_over:  # if it has failed, this is most likely the same error again
            return bool(self.background.failed)
        self.was_in_background |= self.is_over or not is_timely
        self.errors.append(error)
        self.background.failed.append(self)
        return True

    def warn(self, circumstance: str, error: BaseException) -> None:
        if not self.allows(error):
            self.background.warn(circumstance, error)

    def track(self, work: Work) -> None:
        """Notes a thread or a job, so that `Background.wait` waits for it."""
        self.started.append(work)
        self.background.running[work] = self.step

    def let_run(self, seconds: float) -> float:
        """Waits at most so long for its threads and jobs to end, and returns how long it has."""
        if not (running := [work for work in self.started if not _has_ended(work)]):
            return 0
        began = perf_counter()
        for work in running:
            _wait_for(work, max(0, began + seconds - perf_counter()))
        return perf_counter() - began


def _has_ended(work: Work) -> bool:
    if isinstance(work, threading.Thread):
        return not work.is_alive()
    if isinstance(work, Popen):
        return work.poll() is not None
    return work.done() if isinstance(work, Future) else bool(work.ready())


def _wait_for(work: Work, seconds: float) -> None:
    if isinstance(work, threading.Thread):
        work.join(seconds)
    elif isinstance(work, Popen):  # its `wait` would call the patched `time.sleep`
        end = perf_counter() + seconds
        while work.poll() is None and perf_counter() < end:
            sleep(0.001)
    elif not isinstance(work, Future):
        work.wait(seconds)
    elif not work.done():  # `wait` does not take a cancelled job for done
        wait([work], seconds)


def find_scope() -> Scope | None:
    """The behaviour for which this thread runs code."""
    scope = _local.scope
    return None if scope is None or scope.background.is_over else scope


def find_starter() -> Scope | None:
    """Returns the behaviour that is to own a thread or job which is started now, if any.

    There is none while the spec runs, whose compiler has threads, too.
    """
    scope = find_scope()
    if scope is None or not scope.background.follows_threads:
        return None
    if threading.current_thread() is scope.background.thread:
        return scope if scope.background.is_in_code() else None
    return scope


def _is_called_by_executor() -> bool:
    """Was the wrapped function called from a module in EXECUTORS? Call it directly in a wrapper."""
    caller = sys._getframe(3)  # above this function, the wrapper and `wrapping`
    return str(caller.f_globals.get("__name__")).startswith(EXECUTORS)


def _only_prints(hook: Any) -> bool:
    """Is a hook that of Python or pytest, which only prints the exception?

    Such a hook is skipped for a recorded error, as it would repeat the report for each try at
    shrinking.
    """
    hook = unwrap(hook)
    module = getattr(getattr(hook, "func", hook), "__module__", None)
    return str(module).partition(".")[0] in PRINTING_HOOKS


# threads


def _run_in_scope(scope: Scope, run: Callable[[], object], get_hook: Callable[[], object]) -> None:
    """The body of a thread. get_hook: returns the function that Python passes its exception to."""
    scope.enter_thread()
    try:
        run()
    except SystemExit as error:
        if error.code not in (None, 0):
            scope.add(error)
        raise
    except BaseException as error:
        if scope.is_over and error.args == ("Event loop is closed",):
            return  # it has answered a behaviour that has ended
        # Raising passes the error on to the hook. That is left out only if it is recorded as a
        # failure, and the hook would just print it.
        if not (scope.add(error) and _only_prints(get_hook())):
            raise


def _handle_thread_error(hook: Callable[[Any], object], report: Any) -> None:
    """Wraps `threading.excepthook`, for the threads that belong to no run."""
    error = report.exc_value
    is_clean_exit = isinstance(error, SystemExit) and error.code in (None, 0)
    if not is_clean_exit and find_scope() is None:
        for scope in filter(None, [run.latest for run in list(_runs)]):
            scope.add(error)
    hook(report)


def _start_raw_thread(start: Callable[..., int], function: Any, args: Any, *kwargs: Any) -> int:
    """Wraps `_thread.start_new_thread`. Its threads cannot be joined, so a future marks the end."""
    scope = find_starter()
    if scope is None:
        return start(function, args, *kwargs)
    ended: Future[None] = Future()

    def run_in_scope(*given: Any, **named: Any) -> None:
        try:
            _run_in_scope(scope, lambda: function(*given, **named), lambda: sys.unraisablehook)
        finally:
            ended.set_result(None)

    identifier = start(run_in_scope, args, *kwargs)
    scope.track(ended)
    return identifier


def _start_thread(start: Callable[[threading.Thread], None], thread: threading.Thread) -> None:
    """Wraps `Thread.start`, so that the thread runs in the scope of the code that starts it."""
    scope = find_starter()
    if scope is None or thread.ident is not None:
        start(thread)
        return
    run = thread.run

    def run_in_scope() -> None:
        try:
            _run_in_scope(scope, run, lambda: threading.excepthook)
        finally:
            vars(thread).pop("run", None)

    vars(thread).update({"run": run_in_scope, OWN_MARK: True})
    start(thread)
    if not _is_called_by_executor():  # its workers outlive their jobs
        scope.track(thread)


class _Job(Future[Any]):
    """The future of an executor. It notes whether the code reads its exception."""

    scope: Scope
    step: str | None
    error: BaseException

    @property
    def kind(self) -> tuple[str | None, type]:
        return self.step, type(self.error)

    def set_exception(self, exception: BaseException | None) -> None:
        if exception is not None and not self.scope.allows(exception):
            self.error = exception
            self.scope.failed_jobs.append(self)
            self.scope.background.failed_jobs.setdefault(self.kind, self)
        super().set_exception(exception)

    def result(self, timeout: float | None = None) -> Any:
        return self.read(super().result, timeout)

    def exception(self, timeout: float | None = None) -> Any:
        return self.read(super().exception, timeout)

    def _get_snapshot(self) -> Any:
        """How asyncio reads it from Python 3.15 on."""
        return self.read(super()._get_snapshot)  # type: ignore[misc]

    def read(self, method: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
        """Calls a method through which the code learns of the exception."""
        try:
            return method(*args, **kwargs)
        finally:
            if hasattr(self, "error"):
                self.scope.background.read_kinds.add(self.kind)

    def add_done_callback(self, fn: Callable[[Future[Any]], object]) -> None:
        def call(future: Future[Any]) -> None:
            try:
                fn(future)
            except Exception as error:
                if not self.scope.add(error):
                    raise

        super().add_done_callback(call)


def _create_future(initialize: Callable[..., None], future: Any, *args: Any, **kwargs: Any) -> None:
    """Wraps `Future.__init__`, and turns the future of an executor into a `_Job`."""
    initialize(future, *args, **kwargs)
    scope = find_starter()
    if scope and type(future) is Future and _is_called_by_executor():
        future.__class__ = _Job
        vars(future).update(scope=scope, step=scope.step)
        scope.track(future)


def _create_pool_result(
    initialize: Callable[..., None], result: Any, pool: Any, callback: Any, error_callback: Any
) -> None:
    """Wraps the creation of a result in a pool of `multiprocessing`.

    A `_Job` stands in for its exception, to note whether the code reads that.
    """
    scope = find_starter()
    if scope is None or error_callback is not None:
        initialize(result, pool, callback, error_callback)
        return
    job = _Job()
    vars(job).update(scope=scope, step=scope.step)
    initialize(result, pool, callback, job.set_exception)
    result.get = partial(job.read, result.get)
    result.successful = partial(job.read, result.successful)
    scope.track(result)


# event loops and finalizers


def find_loop_error(scope: Scope, context: dict[str, Any]) -> BaseException | None:
    """Returns the error that asyncio would log for this context, if it is a failure.

    The error of a plain future is no failure, unlike that of a task or a `gather`: code often
    leaves one there for waiters that may not exist.
    """
    error: BaseException | None = context.get("exception")
    if error is None or isinstance(error, asyncio.CancelledError):
        return None
    if isinstance(context.get("transport"), MemoryTransport) and isinstance(error, HANG_UPS):
        return None  # it has ended a handler of `start_server`
    if type(context.get("future")) is not asyncio.Future or isinstance(error, AssertionError):
        return error
    if error.__traceback__:  # it was raised, perhaps behind a `shield`
        scope.warn("nothing retrieves the exception of a future", error)
    return None


def _handle_loop_error(
    handle: Callable[..., None], loop: asyncio.AbstractEventLoop, context: dict[str, Any]
) -> None:
    """Wraps `call_exception_handler` of the event loops that the code runs itself."""
    scope = find_scope()
    is_taken = False
    if scope and (error := find_loop_error(scope, context)) is not None:
        is_taken = _add_unless_foreign(scope, error)
    if not is_taken or loop.get_exception_handler():
        handle(loop, context)


def _log_shielded(log: Callable[[Any], None], future: Any) -> None:
    if find_scope() is None:
        log(future)


def _leave_shielded_errors() -> AbstractContextManager[object]:
    """A context in which asyncio does not log the exception behind a cancelled `shield`.

    Python 3.14 does that even if another waiter gets the exception. Without it, that is a failure
    only if nothing retrieves it, as in Python 3.15.
    """
    if hasattr(asyncio.tasks, "_log_on_exception"):
        return wrapping(asyncio.tasks, "_log_on_exception", _log_shielded)
    return nullcontext()


def _handle_unraisable(hook: Callable[[Any], object], unraisable: Any) -> None:
    """Wraps `sys.unraisablehook`, which gets the errors of finalizers and missing `await`s."""
    scope = find_scope()
    error = unraisable.exc_value
    is_taken = False
    if scope and isinstance(error, RuntimeWarning) and str(error).endswith(NEVER_AWAITED):
        is_taken = _add_never_awaited(scope, error)
    elif scope and not _is_of_coroutine(unraisable):
        is_taken = error is not None and _add_unless_foreign(scope, error)
    if not (is_taken and _only_prints(hook)):
        hook(unraisable)


def _is_of_coroutine(unraisable: Any) -> bool:
    """Does an unraisable error come from finalizing a coroutine?

    A coroutine is finalized while it waits only if its task has outlived the loop.
    """
    return "<coroutine object" in str(unraisable.err_msg)


def _add_never_awaited(scope: Scope, warning: RuntimeWarning) -> bool:
    """Records a coroutine that was never awaited, and returns whether that is dealt with.

    It is ignored if the driver allows it, and left to Python's hook (False) if it may be another
    thread's garbage. It is a warning if the code might still have awaited it, and otherwise a
    failure.
    """
    if scope.allows(warning):
        return True
    if _is_collecting() and not scope.background.is_alone():
        return False
    if scope.is_over or scope.has_cancelled() or _is_collecting():
        # A later step might have awaited it, or the task that was cancelled.
        scope.warn("an `await` may be missing", warning)
        return True
    place = traceback.extract_stack(limit=4)[0]  # above this function, the wrapper and `wrapping`
    text = f"an `await` is missing: {warning} ({place.filename}:{place.lineno})"
    return scope.add(Malfunction(text), is_timely=True)


def _add_unless_foreign(scope: Scope, error: BaseException) -> bool:
    """Records an error, unless it may come from another thread's garbage; then it warns.

    Returns whether the error was taken as a failure.
    """
    if not _is_collecting():
        return scope.add(error, is_timely=True)
    if scope.background.is_alone():
        return scope.add(error)
    for run in [] if scope.allows(error) else list(_runs):
        run.warn("a finalizer of the code, or of another thread, raises an exception", error)
    return False


def _is_collecting() -> bool:
    """Is the garbage collector running? Then it ignores a request to start."""
    before = gc.get_stats()[0]["collections"]
    gc.collect(0)
    return bool(gc.get_stats()[0]["collections"] == before)


class _InScope(type):
    """A metaclass whose classes match a RuntimeWarning only in a thread that has a scope.

    Filters for warnings are global, but they test the category with `issubclass`.
    """

    def __subclasscheck__(cls, category: type) -> bool:
        return category is RuntimeWarning and find_scope() is not None


class _DriverWarning(RuntimeWarning, metaclass=_InScope):
    """The category of a filter that acts only in the threads of drivers."""


@contextmanager
def _raising_never_awaited() -> Iterator[None]:
    """A block in which the warning about a coroutine that is never awaited is an error.

    As an error, the warning reaches `sys.unraisablehook`.
    """
    warnings.filterwarnings("error", f".*{NEVER_AWAITED}", _DriverWarning)
    filters: Any = warnings.filters
    try:
        yield
    finally:
        filters[:] = [entry for entry in filters if entry[2] is not _DriverWarning]


@contextmanager
def _without_older_garbage() -> Iterator[None]:
    """Keeps the finalizers of earlier tests out of the run, which `gc.freeze` does at no cost."""
    # Counting visits every frozen object, so a caller that has frozen some is not asked again.
    if _caller_freezes.is_set() or gc.get_freeze_count():  # its objects have to stay frozen
        _caller_freezes.set()
        gc.collect()
        yield
        return
    gc.freeze()
    try:
        yield
    finally:
        gc.unfreeze()


@contextmanager
def _install_hooks() -> Iterator[None]:
    if list(signature(ApplyResult).parameters) != ["pool", "callback", "error_callback"]:
        raise DriverError(
            f"drivers do not know the pools of Python {sys.version.split()[0]}", "upgrade spectrace"
        )
    with (
        _without_older_garbage(),
        _raising_never_awaited(),
        _leave_shielded_errors(),
        wrapping(threading.Thread, "start", _start_thread),
        wrapping(threading, "excepthook", _handle_thread_error),
        wrapping(_thread, "start_new_thread", _start_raw_thread),
        wrapping(ApplyResult, "__init__", _create_pool_result),
        wrapping(Future, "__init__", _create_future),
        wrapping(asyncio.BaseEventLoop, "call_exception_handler", _handle_loop_error),
        wrapping(sys, "unraisablehook", _handle_unraisable),
    ):
        yield


_HOOKS = SharedContext(_install_hooks)
