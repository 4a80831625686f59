"""Enforces `--time-limit` and `--max-memory` on any Python code in a `with` block.

    with enforce_limits(perf_counter() + 30, None):
        ...  # TimeLimitExceeded is raised in here after 30 s

So loading and evaluating a spec need not poll the clock. In the main thread an alarm signal raises
`TimeLimitExceeded` or `MemoryLimitExceeded` in the running Python code. Native searches and solvers
have their own timeouts; in other threads only those apply. Blocks can be nested: all limits hold,
with one timer.

An exception at an arbitrary point can do harm, as in the reference counting of Z3, or be swallowed,
as in `__del__`. So the signal handler looks at the stack, and in such *protected* code it *defers*
the exception: the alarm comes again shortly, and the end of the block raises what is still
deferred. `interruptible` defers Ctrl-C in the same way.
"""

from __future__ import annotations

import gc
import sys
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from itertools import islice
from types import FrameType

from spectrace.core.base.exits import Error, Exit, StopCause
from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.system import signals
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.memory import memory_in_use

RETRY_SECONDS = 0.02  # until the next alarm, if the block continues after its limit
DEFER_SECONDS = 0.0005  # until the next alarm, if this one could not raise its exception
MIN_LOADING_SECONDS = 5
MIN_REPLAY_SECONDS = 2
CO_GENERATOR = 0x20  # as in `inspect`, which is slow to import
MEMORY_INTERVAL = 0.05  # seconds between checks of the memory

# Python ignores exceptions in these functions (`cb`: in importlib), or wraps them in another.
# The parser of TLA+ goes on after an exception in its callback.
SWALLOWING = ("__del__", "cb", "__set_name__", "read_for_parser")
# these do reference counting of C objects
REFCOUNTING = ("z3", "llvmlite")
# Never raise inside these packages. Python also ignores exceptions in the callbacks of weak
# references.
# A module whose import has failed may be impossible to import again.
PROTECTED = (
    *REFCOUNTING,
    *("threading", "multiprocessing", "concurrent", "contextlib", "weakref", "_weakrefset"),
    *("importlib", "_frozen_importlib", "_frozen_importlib_external"),
)


class TimeLimitExceeded(Error):
    """A time limit was reached."""

    exit = Exit.UNKNOWN
    kind = StopCause.TIME

    def __init__(self) -> None:
        super().__init__("time limit reached before the search started")

    def __reduce__(self) -> tuple[object, ...]:
        return type(self), ()


class MemoryLimitExceeded(Error):
    """A memory limit was reached."""

    exit = Exit.UNKNOWN
    kind = StopCause.MEMORY

    def __init__(self) -> None:
        super().__init__("memory limit reached before the search started")

    def __reduce__(self) -> tuple[object, ...]:
        return type(self), ()


@dataclass(eq=False)
class BlockLimits:
    """The limits of one block."""

    end: float | None
    """A time of `perf_counter`."""
    memory: int | None
    """Bytes, for the whole process."""
    owner: FrameType | None
    """The frame of the function that has the `with` block. See `_is_protected`."""
    deferred: TimeLimitExceeded | MemoryLimitExceeded | None = None
    """An error that could not be raised yet."""


ACTIVE_LIMITS: list[BlockLimits] = []  # the limits that hold now, the outermost first
DEFERRED_INTERRUPTS: list[KeyboardInterrupt] = []


def seconds_left(end: float | None) -> float:
    """Seconds until `end`. Raises TimeLimitExceeded."""
    if end is None:
        return float("inf")
    remaining = end - perf_counter()
    if remaining <= 0:
        raise TimeLimitExceeded
    return remaining


def cap_timeout(end: float | None, seconds: float | None) -> float | None:
    """Caps a timeout (None: unlimited) at the time left until `end`. Raises TimeLimitExceeded."""
    if end is None:
        return seconds
    remaining = seconds_left(end)
    return remaining if seconds is None else min(remaining, seconds)


def enforce_deadline(end: float | None) -> AbstractContextManager[None]:
    """Raises TimeLimitExceeded in the block at the time `end` (of `perf_counter`)."""
    return enforce_limits(end, None)


def limit_loading(seconds: float | None) -> AbstractContextManager[None]:
    """Like `enforce_deadline`, for reading a spec before work that observes a time limit itself.

    A very short limit is left to that work, which can return a result."""
    end = None if seconds is None else perf_counter() + max(seconds, MIN_LOADING_SECONDS)
    return enforce_deadline(end)


def limit_replay(end: float | None) -> AbstractContextManager[None]:
    """Like `enforce_deadline`, but a failure that was found just in time can still be confirmed."""
    return enforce_deadline(None if end is None else max(end, perf_counter() + MIN_REPLAY_SECONDS))


@contextmanager
def enforce_limits(end: float | None, memory: int | None) -> Iterator[None]:
    """Interrupts the block at the time `end`, or when the process uses more than `memory` bytes.

    Raises TimeLimitExceeded, MemoryLimitExceeded.
    """
    seconds_left(end)  # raises if the time is already up
    if (end is None and memory is None) or not signals.is_main_thread():
        yield
        return
    limits = BlockLimits(end, memory, _owner_of_block())
    with _handling_alarms():
        ACTIVE_LIMITS.append(limits)
        try:
            _set_timer()
            yield
        finally:
            # An alarm may come between any two lines. It raises nothing here, because contextlib
            # is protected.
            ACTIVE_LIMITS.remove(limits)
            _raise_deferred_interrupt()
    if limits.deferred:
        raise limits.deferred


def _owner_of_block() -> FrameType | None:
    """Returns the frame of the function that has the `with` statement being entered.

    The frames of context managers are skipped: they are not on the stack while the block runs.
    """
    for frame in islice(_callers(sys._getframe()), 1, None):
        is_generator = frame.f_code.co_flags & CO_GENERATOR
        if not is_generator and frame.f_globals.get("__name__") != "contextlib":
            return frame
    return None


@contextmanager
def _handling_alarms() -> Iterator[None]:
    with signals.borrowing_alarm(_on_alarm):
        try:
            yield
        finally:
            # first cancel the timer if no limit is left: the old handler might kill the process
            _set_timer()


@contextmanager
def suspend_limits() -> Iterator[None]:
    """Suspends all limits, for a block that starts processes or threads."""
    if not signals.is_main_thread():
        yield
        return
    suspended = ACTIVE_LIMITS[:]
    ACTIVE_LIMITS[:] = []
    _set_timer()
    try:
        yield
    finally:
        ACTIVE_LIMITS[:] = suspended
        _set_timer()


def memory_limit(memory: int | None) -> int | None:
    """Returns the limit for the whole process that lets it grow by `memory` bytes from now."""
    return None if memory is None else memory + memory_in_use()


def _set_timer() -> None:
    """Sets the alarm for the earliest limit, or cancels it if there is none."""
    waits = []
    for limits in ACTIVE_LIMITS:
        if limits.end is not None:
            remaining = limits.end - perf_counter()
            # A delay of 0 would cancel the timer, so a tiny one must not be rounded to that.
            waits.append(max(remaining, 0.0001) if remaining > 0 else RETRY_SECONDS)
        if limits.memory is not None:
            waits.append(MEMORY_INTERVAL)
    if DEFERRED_INTERRUPTS or any(limits.deferred for limits in ACTIVE_LIMITS):
        waits.append(DEFER_SECONDS)
    signals.set_timer(signals.ALARM, min(waits, default=0), RETRY_SECONDS)


@contextmanager
def interruptible() -> Iterator[None]:
    """Lets Ctrl-C end the block even inside functions that swallow exceptions."""
    if not signals.raises_at_interrupt():
        yield
        return

    def interrupt(_: int, frame: FrameType | None) -> None:
        if not _is_protected(frame, REFCOUNTING):
            raise KeyboardInterrupt
        # An alarm will raise the interrupt later, so its handler is needed even without a limit.
        if signals.getsignal(signals.ALARM) is not _on_alarm:
            alarms.enter_context(_handling_alarms())
        DEFERRED_INTERRUPTS.append(KeyboardInterrupt())
        _set_timer()

    with ExitStack() as alarms:
        try:
            with signals.handle_signal(signals.SIGINT, interrupt):
                yield
        finally:
            _raise_deferred_interrupt()


def is_stop_deferred() -> bool:
    """Has a limit or Ctrl-C come for this thread, whose exception could not be raised yet?"""
    is_deferred = DEFERRED_INTERRUPTS or any(limits.deferred for limits in ACTIVE_LIMITS)
    return bool(is_deferred) and signals.is_main_thread()


def raise_deferred_stop() -> None:
    """Raises the exception of a Ctrl-C or a limit that was deferred, if there is one."""
    if is_stop_deferred():
        _raise_deferred_interrupt()
        for limits in ACTIVE_LIMITS:
            if error := limits.deferred:
                limits.deferred = None
                raise error


def _raise_deferred_interrupt() -> None:
    if DEFERRED_INTERRUPTS:
        DEFERRED_INTERRUPTS.clear()
        raise KeyboardInterrupt


def _on_alarm(_: int, frame: FrameType | None) -> None:
    """Handles the alarm: raises the exception that is due, or defers it in protected code."""
    if frame is not None and _is_in_handler(frame):
        return
    try:
        if DEFERRED_INTERRUPTS and not _is_protected(frame, REFCOUNTING):
            _raise_deferred_interrupt()
        for limits in ACTIVE_LIMITS:
            error = limits.deferred or _limit_error(limits)
            limits.deferred = None
            if error and not _is_protected(frame, PROTECTED, limits.owner):
                raise error
            limits.deferred = error
    finally:
        _set_timer()


def _limit_error(limits: BlockLimits) -> TimeLimitExceeded | MemoryLimitExceeded | None:
    if limits.end is not None and limits.end <= perf_counter():
        return TimeLimitExceeded()
    if limits.memory is not None and memory_in_use() > limits.memory:
        return MemoryLimitExceeded()
    return None


def _is_in_handler(frame: FrameType) -> bool:
    """Has this alarm interrupted the handler of the one before?"""
    return any(caller.f_code is _on_alarm.__code__ for caller in _callers(frame))


def _is_protected(
    frame: FrameType | None, packages: tuple[str, ...], owner: FrameType | None = None
) -> bool:
    """Could an exception here leave broken data in one of these packages, or be swallowed?

    It looks at the stack from `frame` up to `owner`, the function with the `with` block. The frames
    above do not count: a program may call spectrace while it is being imported, and then
    `importlib` would protect the whole block.
    """
    for caller in _callers(frame):
        if caller is owner:
            break
        module = str(caller.f_globals.get("__name__"))
        if module in packages or module.partition(".")[0] in packages or _swallows(caller):
            return True
    return False


def _callers(frame: FrameType | None) -> Iterator[FrameType]:
    """A frame and all frames that called it."""
    while frame is not None:
        yield frame
        frame = frame.f_back


def _swallows(frame: FrameType) -> bool:
    """Would Python print and ignore an exception of this function?"""
    code = frame.f_code
    return code.co_name in SWALLOWING or any(
        getattr(callback, "__code__", None) is code for callback in gc.callbacks
    )


def raise_if_stopped(stopped_by: str | None) -> None:
    """Raises the exception for a search that Ctrl-C, the time limit or the memory limit ended."""
    if stopped_by == StopCause.INTERRUPT:
        raise KeyboardInterrupt
    if stopped_by == StopCause.TIME:
        raise TimeLimitExceeded
    if stopped_by == StopCause.MEMORY:
        raise MemoryLimitExceeded
