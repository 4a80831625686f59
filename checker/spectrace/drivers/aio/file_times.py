"""Gives the changes of files their dates on the virtual clock.

Otherwise, after the test has skipped an hour, each new file would look an hour old.

A file's real time is too coarse to tell on which side of a skip it was changed. So the files that
the code opens for writing are *watched* until they are closed (file_patches.py). Before each skip,
their changes get their dates. After `log.write(...)` and `sleep(60)`, the log is thus a minute old.

A change of any other file, as by a library in C, is placed by its real time between two *marks*.
These are the dated changes, the start of each subprocess, and both ends of each skip. If it has the
same real time as a skip, it counts as made afterwards, which can be too late. After the last mark,
it keeps its real age, as far as that mark allows.
"""

from __future__ import annotations

import math
from bisect import bisect
from collections import defaultdict
from collections.abc import Callable
from contextlib import suppress
from itertools import islice
from os import getpid, stat_result
from threading import RLock
from typing import Any, NamedTuple

from spectrace.drivers.aio.file_clock import (
    LAG,
    REAL,
    fstat,
    read_file_clock,
    stat,
    time_ns,
    utime,
    wait_for_file_clock,
)

STEP = 2e-5  # seconds between two dates, which leaves room for others
INSTANT = 1e-3  # seconds
RECENT = 8  # of many watched files, so many are looked at between two skips


class Version(NamedTuple):
    """One state of a file, as far as its status tells them apart."""

    real_time: int
    file: tuple[int, int]  # device and inode
    size: int


def identify(status: stat_result, kind: str = "mtime") -> Version:
    return Version(REAL[kind](status), (status.st_dev, status.st_ino), status.st_size)


class Watched(NamedTuple):
    version: Version
    descriptor: int | None
    has_changed: bool  # even if its version has not


class FileDates:
    """The dates of the changes that one behaviour makes to files.

    advance: moves the clock by so many seconds, and returns its date.
    """

    def __init__(self, advance: Callable[[float], float]) -> None:
        self._advance = advance
        self._began = time_ns() - LAG
        self._earliest = 0.0  # for a change from now on
        self._watched: dict[str, Watched] = {}  # by path, the newest last
        self._dates: dict[Version, float | None] = {}  # None where the code has set the time
        self._marks = [(self._began, advance(0) - INSTANT)]  # real times and dates, in order
        self._skip = self._marks[0]  # the mark at the end of the last skip
        self._copies: dict[tuple[int, int], float] = {}  # the date for a real time and a size
        self.given_times: dict[tuple[str, Version], int] = {}  # by "atime" or "mtime"
        self._has_had_child = False
        self._has_child = False  # has a subprocess been started since the last skip?
        self._locks = defaultdict[int, RLock](RLock)  # by process, as a fork may find one taken

    def watch(self, path: str, descriptor: int | None = None, has_changed: bool = True) -> None:
        with self._locks[getpid()], suppress(OSError):  # it is no real file
            self._earliest = self._advance(0)
            version = identify(stat(path))
            if (former := self._watched.pop(path, None)) and descriptor is None:
                descriptor = former.descriptor
            self._watched[path] = Watched(version, descriptor, has_changed)

    def keep_times(self, file: str | int, follow_symlinks: bool) -> None:
        """The code goes on seeing the times that it has set, but the disk gets real ones."""
        options: dict[str, Any] = {} if follow_symlinks else {"follow_symlinks": False}
        with self._locks[getpid()], suppress(OSError):
            status = stat(file, **options)
            given = {kind: REAL[kind](status) for kind in ("atime", "mtime")}
            accessed, modified = map(self._find_real_time, given.values())
            utime(file, ns=(accessed, modified), **options)
            status = stat(file, **options)
            for kind, nanoseconds in given.items():
                self._dates[identify(status, kind)] = None
                self.given_times[kind, identify(status, kind)] = nanoseconds

    def _find_real_time(self, nanoseconds: int) -> int:
        """When a date was, or will be. Those before the behaviour's start are real already."""
        if nanoseconds <= self._began:
            return nanoseconds
        now, lead = time_ns(), nanoseconds - round(self._advance(0) * 1e9)
        if lead > 0:
            return now + lead
        later = (real for real, date in self._marks if date * 1e9 >= nanoseconds)
        return min(nanoseconds, now, next(later, now))

    def date_changes(self, most: int | None = RECENT) -> None:
        """Looks at the newest watched files, and stops watching those that are closed."""
        if not self._watched:
            return
        with self._locks[getpid()]:
            changes: list[Version] = []
            others: list[Version] = []
            for path, former in islice(reversed(self._watched.copy().items()), most):
                if status := self._look_again(path, former):
                    version = identify(status)
                    has_returned = version != former.version and self._is_before_skip(version)
                    (changes if former.has_changed or has_returned else others).append(version)
                    others.append(identify(status, "ctime"))  # a new name changes only that
            for version in sorted(changes):
                if self._dates.get(version, 0) is not None:
                    self._date_recent(version)
            for version in sorted(others):
                self._date_if_new(version)

    def _is_before_skip(self, version: Version) -> bool:
        """Within one tick, a file that is written again can return to such a version."""
        return (self._dates.get(version) or math.inf) < self._skip[1]

    def _look_again(self, path: str, former: Watched) -> stat_result | None:
        with suppress(OSError):  # it is closed
            if former.descriptor is not None:
                version = identify(status := fstat(former.descriptor))
                if version.file == former.version.file:
                    self._watched[path] = Watched(version, former.descriptor, has_changed=False)
                    return status
        self._watched.pop(path, None)
        with suppress(OSError):  # it is gone
            return stat(path)
        return None

    def prepare_child(self) -> None:
        self.date_changes()
        self._has_child = self._has_had_child = True
        wait_for_file_clock(self._skip[0])  # else its changes could seem to be before the skip
        self._mark_present()

    def prepare_skip(self) -> None:
        with self._locks[getpid()]:
            self.date_changes(most=None)
            if self._has_child:  # what it has written lies before the mark
                self._has_child = False
                wait_for_file_clock(read_file_clock())
            self._mark_present()

    def _mark_present(self) -> None:
        with self._locks[getpid()]:
            date = self._advance(0 if self._marks[-1] is self._skip else STEP)
            self._marks.append((max(self._marks[-1][0], read_file_clock()), date))

    def end_skip(self) -> None:
        """Its mark lags a little, since the code may read no clock until the next one."""
        with self._locks[getpid()]:
            real_time, began = self._marks[-1]
            self._skip = real_time, max(began, self._advance(0) - INSTANT)
            self._marks.append(self._skip)

    def find_date(self, version: Version) -> float | None:
        """None if the real time is to be shown."""
        with self._locks[getpid()]:
            self.date_changes()
            copied = self._copies.get((version.real_time, version.size))
            if self._is_new(version) and copied and version.size and self._has_had_child:
                self.date_changes(most=None)  # a watched file is no copy
                self._dates.setdefault(version, copied)  # as by `cp -p`
            self._date_if_new(version)
            return self._dates.get(version)

    def _is_new(self, version: Version) -> bool:
        return version not in self._dates and self._began <= version.real_time <= time_ns() + LAG

    def _date_if_new(self, version: Version) -> None:
        if not self._is_new(version):
            return
        if version.real_time < self._marks[-1][0]:
            self._date_earlier(version)
        else:
            self._date_recent(version)

    def _date_recent(self, version: Version) -> None:
        now = self._advance(2 * STEP)  # so the next change can come before the next reading
        age = (time_ns() - version.real_time) / 1e9
        real_time, latest = self._marks[-1]
        date = min(now, max(max(self._earliest, latest) + STEP, now - age))
        if real_time == version.real_time and date - latest < INSTANT:
            date = latest  # code that relies on their order has to fail, as it really does
        self._dates[version] = self._copies[version.real_time, version.size] = date
        if version.real_time <= time_ns() + LAG:  # another file system may be coarser
            self._marks.append((max(version.real_time, real_time), date))

    def _date_earlier(self, version: Version) -> None:
        later = bisect(self._marks, (version.real_time, math.inf))
        (before, earliest), (after, latest) = self._marks[later - 1 : later + 1]
        share = (version.real_time - before) / (after - before)
        margin = min(STEP, latest - earliest) / 10 if share else 0  # or rounding could make a tie
        self._dates[version] = earliest + margin + share * (latest - earliest - 2 * margin)
