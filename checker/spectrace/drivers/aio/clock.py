"""Makes the clocks of `time` and `datetime` follow the virtual clock of `drive`'s event loop.

If the code leads, all clocks show one time: a start, plus what the behaviour has skipped. The start
is a whole second just ahead of the real time. So a stamp from before the run, or from a clock out
of reach, never lies in the future, and yet a seed repeats the differences between readings. Real
time counts only once it overtakes that time, a thread reads a clock, or the code really waits or
starts a subprocess. A driver that calls `patch_time` gets *fixed* clocks, which always start alike,
and leave threads, SQLite and files alone.

The patch is global, so each call checks whether it comes from the code under test or its threads.
"""

from __future__ import annotations

import math
import os
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, nullcontext
from datetime import UTC, date, datetime
from functools import partial
from multiprocessing.process import BaseProcess
from subprocess import Popen
from threading import Condition, get_ident
from typing import Any, NamedTuple

from spectrace.drivers.aio.background import find_scope, find_starter
from spectrace.drivers.aio.file_patches import patching_files, showing_times
from spectrace.drivers.aio.file_times import FileDates
from spectrace.drivers.aio.loop import VirtualLoop, is_reader
from spectrace.drivers.aio.patches import (
    SharedContext,
    replacing_builtin,
    wrapping,
    wrapping_builtin,
)
from spectrace.drivers.aio.real_clocks import find_clock_use
from spectrace.drivers.aio.references import replace_references
from spectrace.drivers.aio.sqlite_clock import IS_READ, patching_sqlite, set_sqlite_clock

EPOCH = 1_700_000_000  # what a fixed `time.time()` returns when the virtual clock shows 0
HEAD_START = 1  # the real seconds that a behaviour may take before its readings depend on them
REAL = {name: getattr(time, name) for name in ("time", "monotonic", "perf_counter")}
GO_BETWEENS = "spectrace.", "subprocess", "multiprocessing", "genericpath"
FILE_TIME_USERS = "importlib", "_frozen_importlib", "linecache", "shutil", "_pytest"
DATES = datetime.now, datetime.utcnow, datetime.today, date.today


class Clock(NamedTuple):
    """The clocks of one behaviour."""

    loop: VirtualLoop
    is_in_code: Callable[[], bool]
    """Does the thread of the loop run the code under test now?"""
    wait: Callable[[float], None] | None
    """Lets threads run before so many seconds are skipped. None makes the clocks fixed."""
    offsets: dict[str, int]
    """The seconds by which each function of `time` is ahead of `loop.time`."""
    files: FileDates | None


_clocks: dict[int, Clock] = {}  # by the id of the thread of the loop


@contextmanager
def virtual_time(
    loop: VirtualLoop, is_in_code: Callable[[], bool], wait: Callable[[float], None] | None
) -> Iterator[None]:
    """A context in which the code under test gets the time of this loop."""
    loop.origin, offsets = 0, {"time": EPOCH}
    files = None
    if wait:
        real = {name: read() for name, read in REAL.items()}
        loop.origin = math.ceil(real["monotonic"]) + HEAD_START
        offsets |= {name: math.ceil(x - real["monotonic"]) for name, x in real.items()}
        ahead = offsets["time"] + REAL["monotonic"]() - REAL["time"]()
        files = FileDates(partial(_advance, loop, offsets))
        loop.share_time = partial(_share_time, loop, offsets["time"], ahead)
        loop.skipping = partial(_skipping, loop, files)
        IS_READ.value = 0
    _clocks[get_ident()] = Clock(loop, is_in_code, wait, offsets, files)
    try:
        loop.share_time()
        with _PATCHED:
            yield
    finally:
        _clocks.pop(get_ident(), None)
        loop.share_time, loop.skipping = bool, nullcontext
        if wait:
            set_sqlite_clock(0, 0)


def _advance(loop: VirtualLoop, offsets: dict[str, int], seconds: float) -> float:
    """Unlike a reading, this does not show that the code depends on the time."""
    loop.origin += seconds
    return offsets["time"] + loop.peek_clock()


def _share_time(loop: VirtualLoop, offset: int, ahead: float) -> None:
    """ahead: how far the date leads the real one if `time.monotonic` shows the real time."""
    if IMPORTED_CLOCKS.users == 1:
        set_sqlite_clock(offset + loop.origin + loop.now + loop.drift, ahead + loop.lead)
    else:  # drivers in several threads would move each other's
        set_sqlite_clock(0, 0)


@contextmanager
def _skipping(loop: VirtualLoop, files: FileDates) -> Iterator[None]:
    files.prepare_skip()
    yield
    files.end_skip()
    loop.share_time()


def _find_own_clock() -> Clock | None:
    clock = _clocks.get(get_ident())
    return clock if clock and clock.is_in_code() else None


def _find_shared_clock() -> Clock | None:
    """The clock of the code that has started this thread, unless it is fixed."""
    scope = find_scope()
    thread = scope.background.thread.ident if scope else None
    clock = _clocks.get(thread) if thread and thread != get_ident() else None
    return clock if clock and clock.wait else None


def _sleep(real: Callable[[float], None], seconds: float) -> None:
    if (clock := _find_own_clock()) and seconds >= 0:
        if clock.wait:
            clock.wait(seconds)
        clock.loop.skip_to(clock.loop.now + seconds)
    else:
        _count_real_time()
        real(seconds)


def _count_real_time() -> None:
    """Lets the clocks run by themselves, since the code may be measuring a real wait."""
    clock = _find_own_clock() or _find_shared_clock()
    if clock and clock.wait:
        clock.loop.read_in_thread()


def _wait(
    original: Callable[..., bool], condition: Condition, timeout: float | None = None
) -> bool:
    if timeout:
        _count_real_time()
    return original(condition, timeout)


def _start_child(original: Callable[..., Any], /, *args: Any, **options: Any) -> Any:
    _count_real_time()
    if (use := find_clock_use()) and not use.child:
        use.child = f"the subprocess of {_find_caller()[1]}"
    if files := _find_files():
        files.prepare_child()
    return original(*args, **options)


def _find_caller() -> tuple[str, str]:
    """The module and the place of the code that has called a wrapper."""
    frame = sys._getframe(1)
    while (name := str(frame.f_globals.get("__name__"))).startswith(GO_BETWEENS) and frame.f_back:
        frame = frame.f_back
    return name, f"{os.path.basename(frame.f_code.co_filename)}:{frame.f_lineno}"


def _note_file_time() -> None:
    if _find_own_clock() and (use := find_clock_use()) and use.is_fixed and not use.file:
        module, place = _find_caller()
        use.file = "" if module.startswith(FILE_TIME_USERS) else f"the time of a file at {place}"


def _poll_child(original: Callable[..., int | None], child: Any) -> int | None:
    """From now on, a skip of time first waits for it."""
    if (scope := find_starter()) and child not in scope.started:
        scope.started.append(child)
    return original(child)


def _find_files() -> FileDates | None:
    clock = _find_own_clock() or _find_shared_clock()
    return clock.files if clock else None


def _read(name: str, unit: str, real: Callable[[], float]) -> float:
    if (files := _find_files()) and is_reader(sys._getframe(1)):
        files.date_changes()  # else a file that has just been written would lie in the future
    if clock := _find_own_clock():
        now = clock.loop.read_clock(sys._getframe(1))
    elif (clock := _find_shared_clock()) and is_reader(sys._getframe(1)):
        clock.loop.is_read_in_thread = True
        now = clock.loop.read_in_thread()
    else:  # a real event loop in a thread waits for real I/O, which no skipped time may cut short
        return real()
    if name == "time" and (use := find_clock_use()):
        use.server.note_reading(sys._getframe(1))
    if clock.loop.uses_real_time:
        return real()
    offset = clock.offsets.get(name, 0)
    return offset * 10**9 + round(now * 1e9) if unit else offset + now


def _read_by_id(unit: str, real: Callable[[int], float], number: int) -> float:
    name = {time.CLOCK_REALTIME: "time", time.CLOCK_MONOTONIC: "monotonic"}.get(number)
    return _read(name, unit, partial(real, number)) if name else real(number)


def _convert(original: Callable[..., Any], seconds: float | None = None) -> Any:
    return original(time.time() if seconds is None else seconds)


def _format(original: Callable[..., str], form: str, *moment: Any) -> str:
    return original(form, *(moment or [time.localtime()]))


# Wrappers that make these functions of `time` ask `time.time`. Each gets the original first.
CALENDAR: dict[str, Any] = dict.fromkeys(("gmtime", "localtime", "ctime"), _convert)
CALENDAR["strftime"] = _format
READINGS = {name + unit: partial(_read, name, unit) for name in REAL for unit in ("", "_ns")}
if hasattr(time, "clock_gettime"):
    READINGS |= {f"clock_gettime{unit}": partial(_read_by_id, unit) for unit in ("", "_ns")}
WRAPPERS = CALENDAR | READINGS | {"sleep": _sleep}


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


def _patch() -> ExitStack:
    stack = ExitStack()
    stack.enter_context(patching_dates(lambda: bool(_find_own_clock() or _find_shared_clock())))
    for name, wrapper in WRAPPERS.items():
        stack.enter_context(wrapping_builtin(time, name, wrapper))
    return stack


@contextmanager
def _patch_imports() -> Iterator[None]:
    with (
        _PATCHED,
        wrapping(Condition, "wait", _wait),
        wrapping(Popen, "__init__", _start_child),
        wrapping(BaseProcess, "start", _start_child),
        wrapping_builtin(os, "system", _start_child),
        wrapping(Popen, "poll", _poll_child),
        patching_files(_find_files),
        FILE_TIMES,
        patching_sqlite(),
    ):
        pairs = [(getattr(time, name).__wrapped__, getattr(time, name)) for name in WRAPPERS]
        pairs += zip(DATES, (datetime.now, datetime.utcnow, datetime.today, date.today))
        replace_references(pairs)
        try:
            yield
        finally:
            replace_references((new, old) for old, new in pairs)


_PATCHED = SharedContext(_patch)
FILE_TIMES = SharedContext(partial(showing_times, _find_files, _note_file_time))
IMPORTED_CLOCKS = SharedContext(_patch_imports)  # it is too slow to enter for each behaviour
