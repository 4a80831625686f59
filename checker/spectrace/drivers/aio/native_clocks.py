"""Moves the two clocks outside Python that `drive` can reach: SQLite's, and the times of files.

Otherwise, after the test has skipped an hour, each new row or file would look an hour old.

A file's real time is too coarse to tell in which step it was written. So a file that the code
creates, truncates or touches gets the date of that call. Any other change during the behaviour, as
to an open log or by a subprocess, gets the date at which the code first sees it, but
stays before the calls that have really come after it.

That is a guess, and threads that share a connection can deadlock in SQLite's callback. So these
patches are kept only for code that fails without them, and those of files are otherwise used in
every other walk (leading/runner.py).
"""

from __future__ import annotations

import builtins
import ctypes
import io
import math
import os
from bisect import bisect
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from functools import partial
from importlib import import_module
from time import time
from typing import Any

from spectrace.drivers.aio.patches import replacing_builtin, wrapping_builtin

JULIAN_EPOCH = 210_866_760_000_000  # 1970 in the milliseconds of SQLite
REAL_MTIME = vars(os.stat_result)["st_mtime_ns"].__get__
SqliteClock = ctypes.CFUNCTYPE(ctypes.c_int, ctypes.c_void_p, ctypes.POINTER(ctypes.c_int64))

TICK = 0.02  # the seconds by which the real time of a file may lag
JUST_BEFORE = 2e-6  # seconds; dates are shown in whole microseconds


@dataclass
class FileDates:
    """What one behaviour shows of its files, by device and inode."""

    began: float = field(default_factory=lambda: time() - TICK)
    unseen: dict[tuple[int, int], float] = field(default_factory=dict)
    """The date of the last call that has changed it, until the code looks."""
    seen: dict[tuple[tuple[int, int], int, int], float] = field(default_factory=dict)
    """The date for each real time and size that it has had."""
    calls: list[tuple[int, float]] = field(default_factory=list)
    """The real time and the date of each call that has changed a file, in order."""

    def guess_date(self, real_time: int, now: float) -> float:
        """The latest date that a change at this real time can have had."""
        later = bisect(self.calls, (real_time, math.inf))
        if later == len(self.calls):
            return now
        earliest = self.calls[later - 1][1] if later else 0
        return max(earliest, self.calls[later][1] - JUST_BEFORE)


class _Vfs(ctypes.Structure):
    """SQLite's public `sqlite3_vfs`, up to its member `xCurrentTimeInt64`."""

    _fields_ = ("sizes", ctypes.c_int * 3), ("_", ctypes.c_void_p * 15), ("clock", ctypes.c_void_p)


def find_sqlite() -> _Vfs | None:
    """None if this Python lacks SQLite, or hides its symbols."""
    try:
        find = ctypes.CDLL(import_module("_sqlite3").__file__).sqlite3_vfs_find  # noqa: TID251
    except (ImportError, OSError, AttributeError):
        return None
    find.restype = ctypes.POINTER(_Vfs)
    vfs: _Vfs = find(None).contents
    return vfs


class NativeClocks:
    """Make only one: a thread may still be in its callback after a patch has ended.

    find_date: the date of the calling thread with the files of its behaviour, or None.
    """

    def __init__(self, find_date: Callable[[], tuple[float, FileDates] | None]) -> None:
        self._find_date = find_date
        self.readings = 0
        self.guesses = 0
        self._sqlite_clock = SqliteClock(self._tell_sqlite)

    @contextmanager
    def patching_sqlite(self) -> Iterator[None]:
        vfs = find_sqlite() or _Vfs()
        original, vfs.clock = vfs.clock, ctypes.cast(self._sqlite_clock, ctypes.c_void_p).value
        try:
            yield
        finally:
            vfs.clock = original

    @contextmanager
    def patching_files(self) -> Iterator[None]:
        with ExitStack() as stack:
            stack.enter_context(wrapping_builtin(builtins, "open", self._open))
            stack.enter_context(wrapping_builtin(io, "open", self._open))
            stack.enter_context(wrapping_builtin(os, "open", self._open_descriptor))
            stack.enter_context(wrapping_builtin(os, "utime", self._touch))
            for name in "st_mtime", "st_mtime_ns", "st_ctime", "st_ctime_ns":
                shown = property(partial(self._show_time, vars(os.stat_result)[name]))
                stack.enter_context(replacing_builtin(os.stat_result, name, shown))
            yield

    def _tell_sqlite(self, vfs: int, result: Any) -> int:
        found = self._find_date()
        self.readings += 1
        result[0] = JULIAN_EPOCH + int((found[0] if found else time()) * 1000)
        return 0

    def _open(self, original: Any, *args: Any, **options: Any) -> Any:
        file = original(*args, **options)
        if isinstance(file, io.IOBase) and {"w", "x"} & set(str(getattr(file, "mode", ""))):
            self._note_change(file)
        return file

    def _open_descriptor(
        self, original: Any, path: Any, flags: int, *args: Any, **more: Any
    ) -> Any:
        may_create = flags & (os.O_CREAT | os.O_APPEND) == os.O_CREAT  # as `Path.touch` does
        is_new = may_create and not more and not os.path.exists(path)
        file = original(path, flags, *args, **more)
        if is_new or flags & (os.O_EXCL | os.O_TRUNC):
            self._note_change(file)
        return file

    def _touch(self, original: Any, path: Any, times: Any = None, **options: Any) -> None:
        original(path, times, **options)
        if not (times or "ns" in options):
            self._note_change(path)

    def _note_change(self, file: Any) -> None:
        if found := self._find_date():
            date, files = found
            with suppress(OSError):  # it is no real file
                status = os.stat(file.fileno() if isinstance(file, io.IOBase) else file)
                files.unseen[status.st_dev, status.st_ino] = date
                files.calls.append((REAL_MTIME(status), date))

    def _show_time(self, member: Any, status: os.stat_result) -> Any:
        real = member.__get__(status)
        found = self._find_date()
        if not (found and found[1].began <= REAL_MTIME(status) / 1e9 <= time() + TICK):
            return real
        self.readings += 1
        now, files = found
        file = status.st_dev, status.st_ino
        version = file, REAL_MTIME(status), status.st_size
        if file in files.unseen:
            files.seen[version] = files.unseen.pop(file)
        elif version not in files.seen:
            self.guesses += 1
            files.seen[version] = files.guess_date(REAL_MTIME(status), now)
        date = files.seen[version]
        return int(date * 1e6) * 1000 if type(real) is int else date
