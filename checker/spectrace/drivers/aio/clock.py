"""Makes the clocks of `time` and `datetime` follow the virtual clock of `drive`'s event loop.

If the code leads, each clock shows the real time plus a *lead*: the time that the test has skipped.
So a stamp from before the run, or from a clock out of reach, never lies in the future. The date
starts each behaviour without a lead, as fixtures and servers have none. The monotonic clocks keep
theirs. A driver that calls `patch_time` gets *fixed* clocks, which show only the virtual time.

The patch is global, so each call checks whether it comes from the code under test or its threads.
"""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from datetime import UTC, date, datetime
from functools import partial, update_wrapper
from threading import get_ident
from types import MethodType
from typing import Any, NamedTuple

from spectrace.drivers.aio.background import find_scope
from spectrace.drivers.aio.loop import VirtualLoop
from spectrace.drivers.aio.patches import SharedContext, replacing_builtin
from spectrace.drivers.aio.references import replace_references

EPOCH = 1_700_000_000  # what a fixed `time.time()` returns when the virtual clock shows 0
MAX_LEAD = 2**29  # beyond these 17 years, a float would blur the microseconds of timers
READINGS = [name + unit for name in ("time", "monotonic", "perf_counter") for unit in ("", "_ns")]
DATES = datetime.now, datetime.utcnow, datetime.today, date.today
_monotonic = time.monotonic


class Clock(NamedTuple):
    """The clocks of one behaviour."""

    loop: VirtualLoop
    is_in_code: Callable[[], bool]
    """Does the thread of the loop run the code under test now?"""
    wait: Callable[[float], float] | None
    """Lets threads run for at most some seconds, and returns how many. None makes it fixed."""


_clocks: dict[int, Clock] = {}  # by the id of the thread of the loop
_earlier: dict[int, float] = {}  # likewise, the lead from earlier behaviours


@contextmanager
def virtual_time(clock: Clock) -> Iterator[None]:
    """A context in which the code under test gets the time of this clock."""
    thread = get_ident()
    _clocks[thread] = clock
    clock.loop.origin = _monotonic() + _earlier.get(thread, 0) if clock.wait else 0
    try:
        with _PATCHED:
            yield
    finally:
        _clocks.pop(thread, None)
        _earlier[thread] = (_earlier.get(thread, 0) + _get_lead(clock)) % MAX_LEAD


def _find_own_clock() -> Clock | None:
    clock = _clocks.get(get_ident())
    return clock if clock and clock.is_in_code() else None


def _find_starter() -> int:
    """The thread of the loop, if the code under test has started this one. Otherwise 0."""
    scope = find_scope()
    thread = scope.background.thread.ident if scope else None
    return thread if thread and thread != get_ident() else 0


def _get_lead(clock: Clock | None) -> float:
    return clock.loop.now + clock.loop.drift if clock and clock.wait else 0


def _sleep(real: Callable[[float], None], seconds: float) -> None:
    if (clock := _find_own_clock()) and seconds >= 0:
        waited = clock.wait(seconds) if clock.wait else 0
        clock.loop.now += max(0, seconds - waited)
    else:
        real(seconds)


def _read(name: str, real: Callable[[], float]) -> float:
    is_date = name.startswith("time")
    if clock := _find_own_clock():
        thread, lead = get_ident(), clock.loop.read_clock(sys._getframe(1))
    else:
        lead = _get_lead(_clocks.get(thread := _find_starter()))
    unit = 10**9 if name.endswith("_ns") else 1
    if clock and not clock.wait:
        start: float = EPOCH * unit if is_date else 0
    else:
        start = real()
        lead += 0 if is_date else _earlier.get(thread, 0)
    return start + (lead if unit == 1 else round(lead * unit))


def _convert(original: Callable[..., Any], seconds: float | None = None) -> Any:
    return original(time.time() if seconds is None else seconds)


def _format(original: Callable[..., str], form: str, *moment: Any) -> str:
    return original(form, *(moment or [time.localtime()]))


# Wrappers that make these functions of `time` ask `time.time`. Each gets the original first.
CALENDAR: dict[str, Any] = dict.fromkeys(("gmtime", "localtime", "ctime"), _convert)
CALENDAR["strftime"] = _format
WRAPPERS = CALENDAR | {"sleep": _sleep} | {name: partial(_read, name) for name in READINGS}


@contextmanager
def patching_dates(is_virtual: Callable[[], bool]) -> Iterator[None]:
    """Makes `datetime.now`, `utcnow` and `date.today` ask `time.time` whenever `is_virtual()`."""

    def read(name: str, original: Any, kind: Any, *args: Any, **kwargs: Any) -> Any:
        real = original.__get__(None, kind)(*args, **kwargs)
        if not is_virtual():
            return real
        if name == "utcnow":
            return kind.fromtimestamp(time.time(), UTC).replace(tzinfo=None)
        return kind.fromtimestamp(time.time(), *args, **kwargs)

    with ExitStack() as stack:
        for kind, name in ((datetime, "now"), (datetime, "utcnow"), (date, "today")):
            method: Any = classmethod(partial(read, name, vars(kind)[name]))
            stack.enter_context(replacing_builtin(kind, name, method))
        yield


@contextmanager
def _wrapping_time(name: str, wrapper: Callable[..., Any]) -> Iterator[None]:
    """Like `wrapping`. But as with the original, a class that stores the result gets no method."""
    original = getattr(time, name)
    setattr(time, name, patched := MethodType(update_wrapper(wrapper, original), original))
    try:
        yield
    finally:
        if getattr(time, name) is patched:  # else the code under test has put its own there
            setattr(time, name, original)


def _patch() -> ExitStack:
    stack = ExitStack()
    stack.enter_context(patching_dates(lambda: bool(_find_own_clock() or _find_starter())))
    for name, wrapper in WRAPPERS.items():
        stack.enter_context(_wrapping_time(name, partial(wrapper)))
    return stack


@contextmanager
def _patch_imports() -> Iterator[None]:
    with _PATCHED:
        pairs = [(getattr(time, name).__wrapped__, getattr(time, name)) for name in WRAPPERS]
        pairs += zip(DATES, (datetime.now, datetime.utcnow, datetime.today, date.today))
        replace_references(pairs)
        try:
            yield
        finally:
            replace_references((new, old) for old, new in pairs)


_PATCHED = SharedContext(_patch)
IMPORTED_CLOCKS = SharedContext(_patch_imports)  # it is too slow to enter for each behaviour
