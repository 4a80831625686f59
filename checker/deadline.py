"""Limits on time and memory, for any code in a block.

In the main thread an alarm signal raises `Late` or `Full` in the running Python code.  Native searches and solvers have their own
time-outs; in other threads only those apply.  Blocks can be nested: all limits hold, with one timer.
"""

from __future__ import annotations

import gc
import os
import signal
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from types import FrameType

from spectrace.checker.exits import Error, Exit

RETRY_SECONDS = 0.02  # until the next alarm, if this one could not raise its exception
MEMORY_INTERVAL = 0.05  # seconds between checks of the memory

SWALLOWING = ("__del__", "cb")  # Python prints and ignores exceptions in these functions (`cb`: in importlib)
REFCOUNTING = ("z3", "llvmlite", "spectrace.checker.engines.smt.direct")  # these do reference counting of C objects
# Never raise inside these packages.  Python also ignores exceptions in the callbacks of weak references.
PROTECTED = (*REFCOUNTING, "threading", "multiprocessing", "concurrent", "contextlib", "weakref", "_weakrefset")


class Late(Error):
    """A time limit was reached."""

    exit, kind = Exit.UNKNOWN, "time"

    def __init__(self) -> None:
        super().__init__("the time limit came before there was anything to look at")

    def __reduce__(self) -> tuple[object, ...]:
        return type(self), ()


class Full(Error):
    """A memory limit was reached."""

    exit, kind = Exit.UNKNOWN, "memory"

    def __init__(self) -> None:
        super().__init__("the limit on memory came before there was anything to look at")

    def __reduce__(self) -> tuple[object, ...]:
        return type(self), ()


@dataclass(eq=False)
class BlockLimits:
    """The limits of one block: a time (of `time.perf_counter`), and a number of bytes."""

    end: float | None
    memory: int | None


ACTIVE_LIMITS: list[BlockLimits] = []  # the limits that hold now, the outermost first
# Frame → exception to raise there once its call into a protected package returns
DEFERRED: dict[FrameType, type[BaseException]] = {}


def left(end: float | None) -> float:
    """Seconds until `end`.  Raises Late."""
    if end is None:
        return float("inf")
    found = end - time.perf_counter()
    if found <= 0:
        raise Late
    return found


def within(end: float | None, seconds: float | None) -> float | None:
    """`seconds` (None: unlimited), capped at the time left until `end`.  Raises Late."""
    rest = left(end)
    return seconds if end is None else rest if seconds is None else min(rest, seconds)


def until(end: float | None) -> AbstractContextManager[None]:
    """Raises Late in the block at the time `end` (of `time.perf_counter`)."""
    return limited(end, None)


@contextmanager
def limited(end: float | None, memory: int | None) -> Iterator[None]:
    """Raises Late in the block at the time `end`, and Full when the process uses more than `memory` bytes."""
    left(end)
    if (end is None and memory is None) or not _can_set_alarms():
        yield
        return
    watch, started = BlockLimits(end, memory), time.perf_counter()
    foreign = (0.0, 0.0) if ACTIVE_LIMITS else signal.getitimer(signal.ITIMER_REAL)  # a timer of the calling program
    before = signal.signal(signal.SIGALRM, _on_alarm)
    ACTIVE_LIMITS.append(watch)
    try:
        _set_timer()
        yield
    finally:  # An alarm may come between any two lines.  It raises nothing here, because contextlib is protected.
        ACTIVE_LIMITS.remove(watch)
        _set_timer()  # first cancel the timer if no limit is left: the previous handler might kill the process
        signal.signal(signal.SIGALRM, before)
        _cancel_deferred()
        if foreign[0]:
            signal.setitimer(signal.ITIMER_REAL, max(foreign[0] - (time.perf_counter() - started), 0.001), foreign[1])


@contextmanager
def paused() -> Iterator[None]:
    """Suspends all limits, for a block that starts processes or threads and has its own timeouts."""
    if not _can_set_alarms():
        yield
        return
    suspended, ACTIVE_LIMITS[:] = ACTIVE_LIMITS[:], []
    _set_timer()
    try:
        yield
    finally:
        ACTIVE_LIMITS[:] = suspended
        _set_timer()


def held() -> int:
    """The memory that the process uses, in bytes; on systems without /proc, the most that it ever used."""
    with suppress(OSError, ValueError, IndexError):
        return int(Path("/proc/self/statm").read_text(encoding="ascii").split()[1]) * os.sysconf("SC_PAGE_SIZE")
    import resource

    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * (1 if sys.platform == "darwin" else 1024)


def memory_limit(memory: int | None) -> int | None:
    """The limit for the process if it may use `memory` bytes more than now."""
    return None if memory is None else memory + held()


def _can_set_alarms() -> bool:
    """Is this the main thread of a system with timers?"""
    return threading.current_thread() is threading.main_thread() and hasattr(signal, "setitimer")


def _set_timer() -> None:
    """Sets the alarm for the earliest limit, or cancels it if there is none."""
    waits = [w.end - time.perf_counter() for w in ACTIVE_LIMITS if w.end is not None]
    waits = [max(x, 0.0001) if x > 0 else RETRY_SECONDS for x in waits]
    waits += [MEMORY_INTERVAL for w in ACTIVE_LIMITS if w.memory is not None]
    signal.setitimer(signal.ITIMER_REAL, min(waits, default=0), RETRY_SECONDS)


@contextmanager
def interruptible() -> Iterator[None]:
    """Ctrl-C ends the block even while Python runs a function that would swallow the KeyboardInterrupt."""
    main = threading.current_thread() is threading.main_thread()
    if not main or signal.getsignal(signal.SIGINT) is not signal.default_int_handler:
        yield
        return
    signal.signal(signal.SIGINT, _interrupt)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, signal.default_int_handler)


def _on_alarm(_: int, frame: FrameType | None) -> None:
    _set_timer()
    if any(w.end is not None and w.end <= time.perf_counter() for w in ACTIVE_LIMITS):
        _throw(frame, Late, PROTECTED)
    elif (sizes := [w.memory for w in ACTIVE_LIMITS if w.memory is not None]) and held() > min(sizes):
        _throw(frame, Full, PROTECTED)


def _interrupt(_: int, frame: FrameType | None) -> None:
    _throw(frame, KeyboardInterrupt, REFCOUNTING)


def _throw(frame: FrameType | None, what: type[BaseException], protected: tuple[str, ...]) -> None:
    """Raises an exception in the running code.

    Inside a protected package it could leave broken data, and in some functions it would be swallowed.  So there it is raised in
    the caller, after the call has returned."""
    caller: FrameType | None = None
    inside = False
    while frame is not None:
        module = str(frame.f_globals.get("__name__"))
        if module in protected or module.partition(".")[0] in protected or _swallows(frame):
            caller, inside = frame.f_back, True
        frame = frame.f_back
    if not inside:
        raise what
    if caller is not None and sys.gettrace() in (None, _trace_nothing):
        what = KeyboardInterrupt if DEFERRED.get(caller) is KeyboardInterrupt else what
        DEFERRED[caller] = what
        caller.f_trace, caller.f_trace_opcodes = _thrower(what), True
        sys.settrace(_trace_nothing)


def _swallows(frame: FrameType) -> bool:
    """Would Python print and ignore an exception of this function?  It also does so for callbacks of the garbage collector."""
    code = frame.f_code
    return code.co_name in SWALLOWING or any(getattr(callback, "__code__", None) is code for callback in gc.callbacks)


def _cancel_deferred() -> None:
    """Cancels deferred Late and Full exceptions when a limit's block ends.  A deferred Ctrl-C is still raised."""
    for frame, what in list(DEFERRED.items()):
        if what is not KeyboardInterrupt:
            del DEFERRED[frame]
            frame.f_trace = None
    if not DEFERRED and sys.gettrace() is _trace_nothing:
        sys.settrace(None)


def _trace_nothing(*_: object) -> None:
    """A trace function that ignores all frames.  Python needs one to call the trace function of a single frame."""


def _thrower(what: type[BaseException]) -> Callable[[FrameType, str, object], None]:
    def throw(frame: FrameType, _: str, __: object) -> None:
        DEFERRED.pop(frame, None)
        frame.f_trace = None
        if not DEFERRED:
            sys.settrace(None)
        raise what

    return throw
