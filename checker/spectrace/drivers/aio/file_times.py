"""Shows the code the times of its files on the virtual clock.

Otherwise, after the test has skipped an hour, each new file would look an hour old.

A file's real time is too coarse to tell on which side of a skip it was changed. So the calls that
change files are wrapped, and these files are *watched* while they are open. Before each skip, their
changes get their dates. After `log.write(...)` and `sleep(60)`, the log is thus a minute old.

A change of any other file, as by a library in C, is placed among the dated ones by its real time.
If none of those is later, it counts as made after the last skip, which can be too recent.
"""

from __future__ import annotations

import builtins
import io
import math
import os
from bisect import bisect
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from time import time_ns
from typing import Any, NamedTuple

from spectrace.core.interface.runtime import wait_for_file_clock
from spectrace.drivers.aio.patches import replacing_builtin, wrapping_builtin

REAL = {kind: vars(os.stat_result)[f"st_{kind}_ns"].__get__ for kind in ("mtime", "ctime", "atime")}
LAG = 20_000_000  # the nanoseconds by which the real time of a file may lag
STEP = 2e-6  # seconds between two dates, which are shown in whole microseconds
INSTANT = 1e-3  # seconds

FindDates = Callable[[], "FileDates | None"]


class Version(NamedTuple):
    """One state of a file, as far as its status tells them apart."""

    real_time: int
    file: tuple[int, int]  # device and inode
    size: int


def _identify(status: os.stat_result, kind: str = "mtime") -> Version:
    return Version(REAL[kind](status), (status.st_dev, status.st_ino), status.st_size)


class FileDates:
    """The dates of the changes that one behaviour makes to files.

    advance: moves the clock by so many seconds, and returns its date.
    """

    def __init__(self, advance: Callable[[float], float]) -> None:
        self._advance = advance
        self._began = time_ns() - LAG
        self._earliest = 0.0  # for a change from now on
        self._watched: dict[str, Version | None] = {}  # by path; None if it is known to be changed
        self._descriptors: dict[str, int] = {}
        self._dates: dict[Version, float | None] = {}  # None where the code has set the time
        self._latest: dict[tuple[int, int], tuple[int, float]] = {}  # real time and date, by file
        self._marks: list[tuple[int, float]] = []  # real times with their dates, in order
        self._skipped_at = 0  # the real time of the last mark before the last skip
        self._has_child = False  # has a subprocess been started since the last skip?

    def watch(self, path: str, descriptor: int | None = None, has_changed: bool = True) -> None:
        self._earliest = self._advance(0)
        self._watched[path] = None if has_changed else _identify(os.stat(path))
        if descriptor is not None:
            self._descriptors[path] = descriptor

    def keep_times(self, status: os.stat_result) -> None:
        self._dates[_identify(status)] = self._dates[_identify(status, "atime")] = None

    def date_changes(self) -> None:
        """Looks at the watched files, and stops watching those that are closed."""
        changes = []
        for path, former in list(self._watched.items()):
            is_open = _is_open(path, self._descriptors.get(path))
            with suppress(OSError):  # it is gone
                self._watched[path] = version = _identify(os.stat(path))
                if version != former and self._dates.get(version, 0) is not None:
                    changes.append(version)
            if not is_open:
                self._watched.pop(path, None)
        for version in sorted(changes):
            self._date_recent(version)

    def prepare_child(self) -> None:
        self.date_changes()
        self._has_child = True
        wait_for_file_clock(self._skipped_at)  # else its changes could seem to be before the skip

    def prepare_skip(self) -> None:
        self.date_changes()
        if self._has_child:  # what it has written lies before this mark
            self._has_child = False
            self._marks.append((time_ns(), self._advance(2 * STEP)))
        self._skipped_at = self._last_mark

    def end_skip(self) -> None:
        self._earliest = self._advance(0)

    def find_date(self, version: Version) -> float | None:
        """None if the real time is to be shown."""
        self.date_changes()
        if version not in self._dates and self._began <= version.real_time <= time_ns() + LAG:
            if version.real_time < self._last_mark:
                self._date_earlier(version)
            else:
                self._date_recent(version)
        return self._dates.get(version)

    def _date_recent(self, version: Version) -> None:
        age = (time_ns() - version.real_time) / 1e9
        now = self._advance(2 * STEP)
        date = min(now, max(self._earliest + 2 * STEP, now - age))
        real_time, latest = self._latest.get(version.file, (0, 0))
        if real_time == version.real_time and date - latest < INSTANT:
            date = latest  # code that relies on the time has to miss this change, as it really does
        self._latest[version.file] = version.real_time, date
        self._earliest = max(self._earliest, date)
        self._dates[version] = date
        if version.real_time <= time_ns() + LAG:  # it may lag behind the mark of a subprocess
            self._marks.append((max(version.real_time, self._last_mark), date))

    def _date_earlier(self, version: Version) -> None:
        later = bisect(self._marks, (version.real_time, math.inf))
        real_time, latest = self._marks[later]
        earliest = self._marks[later - 1][1] + STEP if later else 0
        distance = (real_time - version.real_time) / 1e9
        self._dates[version] = date = min(latest, max(earliest, latest - distance))
        self._marks.insert(later, (version.real_time, date))

    @property
    def _last_mark(self) -> int:
        return self._marks[-1][0] if self._marks else 0


def _is_open(path: str, descriptor: int | None) -> bool:
    try:
        return descriptor is not None and os.path.samestat(os.fstat(descriptor), os.stat(path))
    except OSError:
        return False


def _find_path(argument: Any, options: dict[str, Any]) -> str | None:
    """None for a descriptor, or a path that is relative to one."""
    is_relative = any(x is not None for name, x in options.items() if name.endswith("dir_fd"))
    if is_relative or not isinstance(argument, str | bytes | os.PathLike):
        return None
    return os.path.abspath(os.fsdecode(argument))


def _open_for_writing(
    dates: FileDates | None, path: str | None, truncates: bool, call: Callable[[], Any]
) -> Any:
    if not (dates and path):
        return call()
    dates.date_changes()
    is_new = not os.path.exists(path)
    file = call()
    if is_new:
        dates.watch(os.path.dirname(path))
    with suppress(AttributeError, OSError):  # it is the code's own stand-in for a file
        dates.watch(path, file if type(file) is int else file.fileno(), is_new or truncates)
    return file


def _open(
    find: FindDates, original: Any, /, file: Any, mode: str = "r", *args: Any, **options: Any
) -> Any:
    if not set("wax+") & set(str(mode)):
        return original(file, mode, *args, **options)
    call = partial(original, file, mode, *args, **options)
    return _open_for_writing(find(), _find_path(file, options), "w" in str(mode), call)


def _open_descriptor(
    find: FindDates, original: Any, /, path: Any, flags: int, *args: Any, **options: Any
) -> Any:
    call = partial(original, path, flags, *args, **options)
    if not flags & (os.O_WRONLY | os.O_RDWR | os.O_CREAT):
        return call()
    return _open_for_writing(find(), _find_path(path, options), bool(flags & os.O_TRUNC), call)


def _touch(find: FindDates, original: Any, /, path: Any, times: Any = None, **options: Any) -> None:
    if not ((dates := find()) and (found := _find_path(path, options))):
        original(path, times, **options)
        return
    dates.date_changes()
    original(path, times, **options)
    if times or "ns" in options:
        dates.keep_times(os.stat(found, follow_symlinks=options.get("follow_symlinks", True)))
    else:
        dates.watch(found)


def _change_folder(find: FindDates, original: Any, /, *args: Any, **options: Any) -> None:
    """Wraps a function that adds or removes the entries at its paths."""
    if dates := find():
        dates.date_changes()
    original(*args, **options)
    for argument in args:
        if dates and (path := _find_path(argument, options)):
            dates.watch(os.path.dirname(path))
            if original.__name__ == "mkdir":
                dates.watch(path)


def _show_time(find: FindDates, kind: str, member: Any, status: os.stat_result) -> Any:
    real = member.__get__(status)
    dates = find() if REAL[kind](status) is not None else None  # the code may have made the status
    date = dates.find_date(_identify(status, kind)) if dates else None
    if date is None:
        return real
    microseconds = round(date * 1e6)
    return microseconds * 1000 if type(real) is int else microseconds / 1e6


OS_WRAPPERS: dict[str, Callable[..., Any]] = {"open": _open_descriptor, "utime": _touch}
OS_WRAPPERS |= dict.fromkeys(
    ("mkdir", "rmdir", "remove", "unlink", "rename", "replace"), _change_folder
)


@contextmanager
def patching_files(find: FindDates) -> Iterator[None]:
    """find: the dates of the calling thread's behaviour, if it is to see them."""
    with ExitStack() as stack:
        for module in builtins, io:
            stack.enter_context(wrapping_builtin(module, "open", partial(_open, find)))
        for name, wrapper in OS_WRAPPERS.items():
            original = getattr(os, name)
            stack.enter_context(wrapping_builtin(os, name, partial(wrapper, find)))
            for functions in os.supports_fd, os.supports_dir_fd, os.supports_follow_symlinks:
                if original in functions:  # `shutil` asks before it copies the times of a link
                    functions.add(getattr(os, name))
                    stack.callback(functions.discard, getattr(os, name))
        for kind in REAL:
            for name in f"st_{kind}", f"st_{kind}_ns":
                shown = property(partial(_show_time, find, kind, vars(os.stat_result)[name]))
                stack.enter_context(replacing_builtin(os.stat_result, name, shown))
        yield
