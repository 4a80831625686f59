"""Makes the clocks in a race test show the real time plus all that the scheduler has skipped.

A thread under the scheduler (one with a `local.task`) that calls `time.sleep(60)` does not really
sleep: the scheduler skips that time. Code that measures it must still see a minute pass, or its
leases would never expire. So the skipped seconds are added to the clocks of `time` and `datetime`,
and to the times of files that are written afterwards. Other threads see the real clocks, and CPU
time is never shifted.

The monotonic clocks keep their lead, since they must not go back. The date normally starts each
schedule without one.
"""

from __future__ import annotations

import os
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from stat import ST_CTIME, ST_MTIME
from typing import Any, cast

from spectrace.drivers.aio.clock import CALENDAR, patching_dates
from spectrace.drivers.aio.patches import SharedContext
from spectrace.drivers.aio.server_time import ServerClock
from spectrace.races.patching import Replacement
from spectrace.races.primitives import find_site
from spectrace.races.tasks import local


class _Skipped:
    """The seconds by which the monotonic clocks and the date are ahead of the real ones."""

    monotonic = 0.0
    wall = 0.0
    """Each schedule starts at the real date, with which fixtures, files and servers agree."""

    def __init__(self) -> None:
        self.server = ServerClock()
        """That of the current test."""
        self.files: dict[object, float] = {}
        """By device and inode: how far the date was ahead when the file was last changed."""

    def set_date(self, ahead: float) -> None:
        self.wall = ahead
        if not ahead:
            self.files.clear()

    def add(self, seconds: float) -> None:
        self.monotonic += seconds
        self.wall += seconds
        self.server.is_date_ahead = self.wall > 0


SKIPPED = _Skipped()


def _sleep(original: Callable[..., Any], seconds: float) -> None:
    if local.task is None or seconds < 0:
        original(seconds)
    else:
        _, place = find_site("sleep")
        local.task.sleep(seconds, place)


def _read_clock(is_wall: bool, original: Callable[..., float], *args: int) -> float:
    now = original(*args)
    if local.task is None:
        return now
    if is_wall:
        SKIPPED.server.note_reading(sys._getframe(1))
    skipped = SKIPPED.wall if is_wall else SKIPPED.monotonic
    return now + (int(skipped * 10**9) if isinstance(now, int) else skipped)


def _read_any_clock(original: Callable[..., float], clock: int) -> float:
    # A negative id is the CPU clock of a particular thread or process.
    if clock < 0 or clock in (time.CLOCK_PROCESS_CPUTIME_ID, time.CLOCK_THREAD_CPUTIME_ID):
        return original(clock)
    return _read_clock(clock == time.CLOCK_REALTIME, original, clock)


def shift_file_times(status: os.stat_result) -> os.stat_result:
    """Returns the status with the virtual time of the last change, or a new file would look old."""
    ahead = SKIPPED.files.get((status.st_dev, status.st_ino))
    if not ahead:
        return status
    _, (fields, named) = cast(Any, status.__reduce__())
    numbers = list(fields)
    for index, name in ((ST_MTIME, "st_mtime"), (ST_CTIME, "st_ctime")):
        named[name] += ahead
        named[f"{name}_ns"] += int(ahead * 10**9)
        numbers[index] = int(named[name])
    return os.stat_result(numbers, named)


def wrap_clocks() -> dict[str, Replacement]:
    """Returns the replacements for the functions of `time`, by name."""
    wrappers = CALENDAR | {"sleep": _sleep}
    wrappers |= dict.fromkeys(
        vars(time).keys() & {"clock_gettime", "clock_gettime_ns"}, _read_any_clock
    )
    for name in ("time", "monotonic", "perf_counter"):
        wrappers |= dict.fromkeys((name, f"{name}_ns"), partial(_read_clock, name == "time"))
    return {
        name: Replacement(time, name, partial(wrapper, getattr(time, name)))
        for name, wrapper in wrappers.items()
    }


def _note_date() -> bool:
    """Notes that `datetime` is asked for the date, and returns whether that is ahead."""
    if local.task:
        SKIPPED.server.note_reading(sys._getframe(2))
    return bool(local.task and SKIPPED.wall)


@contextmanager
def _wrapping_time() -> Iterator[None]:
    wrappers = wrap_clocks()
    originals, patched = [getattr(time, name) for name in wrappers], wrappers.values()
    aliases = {*wrappers, *(f"_{name}" for name in wrappers)}
    try:
        _replace_in_modules(aliases, dict(zip(map(id, originals), patched)))
        with patching_dates(_note_date):
            yield
    finally:
        _replace_in_modules(aliases, dict(zip(map(id, patched), originals)))


def _replace_in_modules(aliases: set[str], new_by_id: dict[int, Any]) -> None:
    """Replaces functions of `time` in all modules, also where `from time import` has put them."""
    for name, module in list(sys.modules.items()):
        if type(module) is type(sys) and not name.startswith("spectrace."):
            members = vars(module)
            for alias in members.keys() & aliases:
                members[alias] = new_by_id.get(id(members[alias]), members[alias])


CLOCKS = SharedContext(_wrapping_time)
