"""Puts `threading` and `queue` under the scheduler of a race test. Other threads get the originals.

The scheduler (scheduler.py) runs one thread at a time. So a thread must never really block on a
lock: its holder could not run to release it. `acquire` therefore becomes

    task.switch(...)                  another thread may run first
    while not acquire(lock, False):
        task.wait_until(is_free)      other threads run, and timeouts pass in virtual time

`task` is the scheduler's record of the current thread (tasks.py). The wrappers also tell the
scheduler who holds each lock (`held`), and who has handed something to whom (`order`). The search
for conflicting accesses in memory/ needs both.

The methods of the lock types themselves are replaced, so it does not matter when a lock was made.
Conditions, events, semaphores, barriers, queues and futures are built on them. `SimpleQueue` is
native and has its own wrappers, as do the start and the end of a thread. `_patch` at the end lists
which function wraps what.

A test is run many times, each with another *schedule* (order of the threads' steps). A *point* is a
place where the scheduler may change threads. The wrappers use these methods:

    task.switch(text, place)   a point, followed by the step `text` of the report unless None
    task.note(text, place)     a step of the report, without a point
    task.switch_around(f, ..)  a point, the call of f, and another point
    task.wait_until(...)       returns False if the timeout has passed first
    scheduler.order(a, b)      what has happened before a also happens before b
    adopt_waiter(task, x, f)   calls f, and takes control of an unknown thread that waits for x

`findings` is what the scheduler has learnt about the code. `local.task` is None in a thread that is
not controlled, and within `uncontrolled()`. A wrapper whose first parameter is `task` is called
only in controlled threads; the others have to test that. Several functions inspect the stack at a
fixed depth, so moving their calls into a helper changes what they see.
"""

from __future__ import annotations

import _thread
import importlib
import logging
import queue
import sys
import threading
import warnings
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from types import FrameType
from typing import Any

from spectrace.drivers.aio.patches import SharedContext, wrapping
from spectrace.races import warnings_lock
from spectrace.races.adoption import adopt_waiter, list_other_threads
from spectrace.races.events import make_place
from spectrace.races.native_writes import run_known
from spectrace.races.patching import (
    WRAPPER_DEPTH,
    require_members,
    wrapping_builtin,
)
from spectrace.races.schedules import Need, Place
from spectrace.races.tasks import Released, Stop, Task, local, uncontrolled
from spectrace.races.tracing import invoke

RLock: Any = type(threading.RLock())
LIBRARY = {"threading", "queue", "concurrent.futures._base", "concurrent.futures.thread"}
# The modules whose frames `find_site` skips on its way out to the code.
INNER = {*LIBRARY, __name__, wrapping.__module__, wrapping_builtin.__module__}
IMPORT_MODULES = ("importlib._bootstrap", "_frozen_importlib")
# The locks of these modules are no points: a switch there shows nothing, or would happen only in
# the first schedule.
QUIET_MODULES = ("logging", "functools", "tempfile", *IMPORT_MODULES)
# These methods of `Condition` use locks only as its own mechanism, so they are no switch.
QUIET_FUNCTIONS = ("wait", "notify", "_is_owned", "_release_save", "_acquire_restore")
BOUND_BY_CONDITION = ("acquire", "release", "locked", "_release_save", "_acquire_restore")
JOB_READERS = ("result", "exception", "_get_snapshot")  # asyncio uses the last from Python 3.15 on

# Their workers belong to a loop or a connection, which may outlive a schedule.
LASTING_WORKERS = ("anyio._backends._asyncio", "aiosqlite.core")

_ORIGINALS = {kind: dict(vars(kind)) for kind in (_thread.LockType, RLock)}
_count_items = queue.SimpleQueue.qsize


def find_site(operation: str) -> tuple[str, Place]:
    """Returns what the code has called and where, such as `Queue.get` for a lock inside a queue.

    `operation` is the name to use if the code has called the wrapped function directly.
    """
    frame: FrameType = sys._getframe(2)
    module = frame.f_globals.get("__name__")
    while module in INNER and (outer := frame.f_back):
        if module in LIBRARY:
            operation = frame.f_code.co_qualname
        module = outer.f_globals.get("__name__")
        if module == f"{__package__}.scheduler":  # a pool's own thread
            break
        frame = outer
    return operation, make_place(frame.f_code.co_filename, frame.f_lineno)


def _may_switch() -> bool:
    """May other threads run at the method of a lock whose wrapper asks this?"""
    frame = sys._getframe(WRAPPER_DEPTH)
    module = frame.f_globals.get("__name__")
    if module in LIBRARY:
        return frame.f_code.co_name not in QUIET_FUNCTIONS
    if local.task and local.task.scheduler.findings.sees_all_accesses:
        return module not in IMPORT_MODULES  # a lock stands for the accesses that it guards
    return module not in QUIET_MODULES


def _is_used_directly() -> bool:
    """Has the code called the method whose wrapper asks this, and not a queue or the like?"""
    return sys._getframe(WRAPPER_DEPTH).f_globals.get("__name__") not in LIBRARY


# locks


def _is_free(lock: Any) -> bool:
    return not _ORIGINALS[RLock if isinstance(lock, RLock) else type(lock)]["locked"](lock)


def _acquire(task: Task, _: object, lock: Any, blocking: bool = True, timeout: float = -1) -> bool:
    """Replaces `acquire`, as shown above. A failed attempt is followed by a switch, too."""
    acquire = _ORIGINALS[RLock if isinstance(lock, RLock) else type(lock)]["acquire"]
    if timeout != -1 and (timeout < 0 or not blocking):
        return bool(acquire(lock, blocking, timeout))  # raises ValueError
    if (timeout >= 0 or not blocking) and _is_used_directly():
        task.scheduler.findings.tries_locks = True
    if _may_switch():
        task.switch(*find_site("acquire"))
    while not acquire(lock, False):
        limit = None if timeout < 0 else timeout
        if blocking and timeout != 0:
            text, place = find_site("acquire")
            if task.wait_until(partial(_is_free, lock), text, limit, place):
                continue
        if _may_switch():  # the holder may be gone by the time the code relies on it
            _, place = find_site("acquire")
            task.switch(None, place)
        return False
    task.scheduler.held[lock] = task
    task.scheduler.order(lock, task)
    task.acquired_at = task.points
    return True


def _release(task: Task, original: Callable[..., Any], lock: Any, *exception: object) -> None:
    """Releases a lock, with a switch after that, and one before if others could not see it held.

    `exception` has the arguments of `__exit__`. `place` is None where no switch is allowed. Code
    *tries* a lock if it asks whether it is held or may give up waiting for it. A point with
    `IF_LOCKS_ARE_TRIED` can give an outcome of its own only for such code.
    """
    text, place = find_site("release") if _may_switch() else ("", None)
    is_holder = task.scheduler.held.get(lock) is task
    try:
        # Code that only tries a lock must get a chance to find it held. So add a point if there was
        # none since it was taken. The lock inside a queue or the like is never tried.
        is_unseen = task.acquired_at == task.points or task.scheduler.findings.sees_all_accesses
        if place and is_unseen and _is_used_directly():
            task.switch(None, place, need=Need.IF_LOCKS_ARE_TRIED)
    finally:
        task.scheduler.order(task, lock)
        adopt_waiter(task, lock, partial(original, lock, *exception))
        if not (isinstance(lock, RLock) and lock._is_owned()):
            task.scheduler.held.pop(lock, None)
    if place:
        task.note(text, place)
        # To release another thread's lock is a signal, and always a step of its own. To release
        # one's own is a step only if the code tries locks.
        task.switch(None, place, need=Need.IF_LOCKS_ARE_TRIED if is_holder else Need.ALWAYS)


def _acquire_restore(task: Task, original: Callable[..., Any], lock: Any, state: object) -> None:
    """Takes an `RLock` back at the end of `Condition.wait`."""
    if not _is_free(lock):
        text, place = find_site("acquire")
        task.wait_until(partial(_is_free, lock), text, None, place)
    original(lock, state)
    task.scheduler.held[lock] = task
    task.scheduler.order(lock, task)


class _LockMethod:
    """A descriptor that makes a condition look up a method of its lock at each use.

    A condition keeps bound methods of its lock, which would bypass the patches.
    """

    def __init__(self, name: str) -> None:
        self._name = name
        self._default = vars(threading.Condition).get(name)

    def __get__(self, condition: Any, kind: type) -> Any:
        if condition is None:
            return self._default
        return getattr(condition._lock, self._name, None) or self._default.__get__(condition)  # type: ignore[union-attr]

    def __set__(self, condition: Any, method: Any) -> None:
        original = _ORIGINALS.get(type(condition._lock), {}).get(self._name)
        vars(condition)[self._name] = original.__get__(condition._lock) if original else method


@contextmanager
def _rebinding_conditions() -> Iterator[None]:
    before = dict(vars(threading.Condition))
    try:
        for name in BOUND_BY_CONDITION:
            setattr(threading.Condition, name, _LockMethod(name))
        yield
    finally:
        for name in BOUND_BY_CONDITION:
            if name in before:
                setattr(threading.Condition, name, before[name])
            else:
                delattr(threading.Condition, name)


# `queue.SimpleQueue`, and questions that take no lock


def _get(
    task: Task,
    original: Callable[..., Any],
    items: Any,
    block: bool = True,
    timeout: float | None = None,
) -> Any:
    if timeout is not None and timeout < 0:
        return original(items, block, timeout)  # raises ValueError
    text, place = find_site("SimpleQueue.get")
    task.switch(text, place)
    while block and timeout != 0 and not _count_items(items):
        if not task.wait_until(partial(_count_items, items), text, timeout, place):
            break
    task.scheduler.order(items, task)
    return task.switch_after(partial(original, items, False), place)


def _put(task: Task, original: Callable[..., Any], items: Any, *args: Any, **kwargs: Any) -> None:
    put = partial(adopt_waiter, task, items, partial(original, items, *args, **kwargs))
    task.scheduler.order(task, items)
    task.switch_around(put, *find_site(original.__qualname__))


def _use(task: Task, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    text, place = find_site(original.__qualname__)
    return task.switch_around(partial(original, *args, **kwargs), text, place)


def _ask_lock(task: Task, original: Callable[..., Any], lock: Any) -> Any:
    task.scheduler.findings.tries_locks = True
    return _use(task, original, lock)


def _is_set(original: Callable[..., Any], event: threading.Event) -> Any:
    # `threading` itself asks the event `_started` of its threads, which is no step of the code.
    if local.task is None or sys._getframe(2).f_globals is vars(threading):
        return original(event)
    return _use(local.task, original, event)


# threads


def _start(original: Callable[..., Any], thread: threading.Thread) -> None:
    task = local.task
    if task is None or thread.ident is not None or _find_task(thread):
        original(thread)
        return
    text, place = find_site("Thread.start")
    started = task.scheduler.start(thread)
    task.scheduler.order(task, started)
    # A relaying thread belongs to a framework that passes work between threads. A lasting one
    # outlives the schedule.
    started.is_relaying = task.scheduler.findings.is_relay(place)
    starter = sys._getframe(2).f_globals.get("__name__")
    started.is_lasting = starter in LASTING_WORKERS
    task.note(text, place)
    task.switch(None, place)


def start_raw_thread(task: Task, original: Any, target: Any, args: Any, kwargs: Any = None) -> Any:
    thread = threading.Thread(target=target, args=args, kwargs=kwargs)
    thread.start()
    return thread.ident


def _find_task(thread: threading.Thread) -> Task | None:
    tasks = local.task.scheduler.tasks.values() if local.task else ()
    # A task with `deliver` is an event for the thread's loop, and not the thread itself.
    return next((task for task in tasks if task.thread is thread and not task.deliver), None)


def _join(original: Callable[..., Any], thread: Any, timeout: float | None = None) -> None:
    task, other = local.task, _find_task(thread)
    if task is None or other is task or thread.ident is None:
        original(thread, timeout)
        return

    def has_ended() -> bool:
        return other.is_done if other else not thread.is_alive()

    text, place = find_site("Thread.join")
    with uncontrolled():
        is_over = has_ended()
    # `Released` means that the test is over but this thread lives on, so it joins for real.
    with suppress(Released):
        if not (is_over or task.wait_until(has_ended, text, timeout, place)):
            return
    task.scheduler.order(other, task)
    with uncontrolled():
        original(thread)


def _is_alive(original: Callable[..., Any], thread: threading.Thread) -> bool:
    if local.task and (other := _find_task(thread)):
        text, place = find_site("Thread.is_alive")
        return not local.task.switch_around(lambda: other.is_done, text, place)
    with uncontrolled():
        return bool(original(thread))


def _submit(original: Callable[..., Any], pool: Any, /, *args: Any, **kwargs: Any) -> Any:
    """Submits a job to a pool, and notes it in `jobs` as one whose outcome nobody has read."""
    if (task := local.task) is None:
        return original(pool, *args, **kwargs)
    task.scheduler.main.cleanups[pool] = partial(_forget_workers, pool)
    job = original(pool, *args, **kwargs)
    task.scheduler.jobs[job] = None
    return job


def _read_job(original: Callable[..., Any], job: Any, /, *args: Any, **kwargs: Any) -> Any:
    """Notes that the code has seen the exception of a job. One that nobody reads is a failure."""
    try:
        return original(job, *args, **kwargs)
    finally:
        if local.task and job._exception is not None:  # after a timeout, it may yet fail
            local.task.scheduler.jobs.pop(job, None)


def _add_callback(original: Callable[..., Any], job: Any, fn: Callable[[Any], object]) -> None:
    """Makes the exception of a future's callback a failure. The future would only log it."""
    task = local.task

    def call(job: Any) -> None:
        try:
            invoke(fn, job)
        except Exception as error:
            if not (task and task.scheduler.scope.add(error)):
                raise

    original(job, call if task else fn)


def _forget_workers(pool: Any) -> None:
    """Makes a pool that outlives the schedule forget its stopped threads and start new ones."""
    pool._threads = {thread for thread in pool._threads if thread.is_alive()}
    if not pool._threads:
        pool._idle_semaphore = threading.Semaphore(0)
        pool._work_queue = queue.SimpleQueue()
    else:  # those from before the run
        pool._idle_semaphore = threading.Semaphore(len(pool._threads))


def _import(original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    """Imports a module outside the scheduler.

    An import happens in one schedule only, and the threads that it starts have to outlive that.
    """
    if (task := local.task) is None:
        return original(*args, **kwargs)
    with uncontrolled():
        module = run_known(task, original, *args, **kwargs)
        known = [*task.scheduler.tasks.values(), *task.scheduler.findings.parked]
        task.scheduler.other_threads = list_other_threads(known)
    return module


def _lock_warnings(original: Callable[..., Any], lock: object) -> Any:
    """Switches before a change of the filters, since no thread can during it."""
    if task := local.task:
        task.switch(*find_site("acquire"))
        task.is_changing_filters = True
    return original(lock)


def _unlock_warnings(original: Callable[..., Any], lock: object, *error: object) -> None:
    original(lock, *error)
    if task := local.task:
        task.is_changing_filters = False


def _show_warning(showing: RLock, original: Callable[..., Any], message: object) -> Any:
    """Shows a warning under a lock that the scheduler knows, in place of the native one."""
    if local.task is None:
        return original(message)
    with warnings_lock.released(), showing:
        return invoke(original, message)  # else the library's accesses count as the scheduler's


def _is_worth_logging(record: logging.LogRecord) -> bool:
    """Filters out a pool's log of `Stop`, which unwinds threads at the end of a schedule."""
    return not (record.exc_info and record.exc_info[0] is Stop)


def _patch() -> ExitStack:
    require_members(threading.RLock(), "_is_owned", "_release_save", "_acquire_restore")
    require_members(threading.Condition(), "_lock")
    require_members(threading.current_thread(), "_started", "_daemonic", "_delete")
    require_members(ThreadPoolExecutor(), "_threads", "_idle_semaphore", "_work_queue")
    require_members(Future(), "_exception")
    require_members(vars(importlib)["_bootstrap"], "_find_and_load")
    builtins: list[tuple[Any, tuple[str, ...], Callable[..., Any]]] = [
        (_thread.LockType, ("acquire", "acquire_lock", "__enter__"), _acquire),
        (_thread.LockType, ("release", "release_lock", "__exit__"), _release),
        (RLock, ("acquire", "__enter__"), _acquire),
        (RLock, ("release", "__exit__"), _release),
        (RLock, ("_acquire_restore",), _acquire_restore),
        (queue.SimpleQueue, ("get",), _get),
        (queue.SimpleQueue, ("put", "put_nowait"), _put),
        (queue.SimpleQueue, ("get_nowait", "empty", "qsize"), _use),
        (_thread.LockType, ("locked", "locked_lock"), _ask_lock),
        (RLock, ("locked",), _ask_lock),
        (_thread, ("start_new_thread",), start_raw_thread),
        (threading, ("enumerate",), _use),
    ]
    functions: list[tuple[object, str, Callable[..., Any]]] = [
        (threading.Event, "is_set", _is_set),
        (threading.Thread, "start", _start),
        (threading.Thread, "join", _join),
        (threading.Thread, "is_alive", _is_alive),
        (ThreadPoolExecutor, "submit", _submit),
        *((Future, name, _read_job) for name in JOB_READERS if hasattr(Future, name)),
        (Future, "add_done_callback", _add_callback),
        (vars(warnings)["_Lock"], "__enter__", _lock_warnings),
        (vars(warnings)["_Lock"], "__exit__", _unlock_warnings),
        (warnings, "_showwarnmsg", partial(_show_warning, threading.RLock())),
        (vars(importlib)["_bootstrap"], "_find_and_load", _import),
    ]
    with ExitStack() as stack:
        for kind, names, wrapper in builtins:
            for name in vars(kind).keys() & names:  # a version of Python may lack an alias
                stack.enter_context(wrapping_builtin(kind, name, wrapper))
        for owner, name, wrapper in functions:
            stack.enter_context(wrapping(owner, name, wrapper))
        stack.enter_context(_rebinding_conditions())
        logger = logging.getLogger("concurrent.futures")
        logger.addFilter(_is_worth_logging)
        stack.callback(logger.removeFilter, _is_worth_logging)
        return stack.pop_all()


PRIMITIVES = SharedContext(_patch)
