"""Wraps the calls that change files, and shows the code the dates of file_times.py.

Each wrapper first gets `find`, which returns the dates of the calling thread's behaviour, or None
if that thread is to see real times.
"""

from __future__ import annotations

import builtins
import io
import os
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from os import access
from os.path import abspath, dirname
from stat import ST_ATIME, ST_CTIME, ST_MTIME
from typing import Any

from spectrace.drivers.aio.file_clock import LAG, REAL, opening_file_clock, time_ns
from spectrace.drivers.aio.file_times import FileDates, identify
from spectrace.drivers.aio.patches import replacing_builtin, wrapping, wrapping_builtin

Find = Callable[[], FileDates | None]
POSITIONS = {ST_ATIME: "st_atime", ST_MTIME: "st_mtime", ST_CTIME: "st_ctime"}


def _find_path(argument: Any, options: dict[str, Any]) -> str | None:
    """None for a descriptor, and for a path that something else than the system interprets."""
    bases = (x for name, x in options.items() if name.endswith(("dir_fd", "opener")))
    if all(x is None for x in bases):
        with suppress(TypeError, OSError):
            return abspath(os.fsdecode(argument))
    return None


def _open_for_writing(
    dates: FileDates | None, path: str | None, truncates: bool, call: Callable[[], Any]
) -> Any:
    if not (dates and path):
        return call()
    dates.date_changes()
    is_new = not access(path, os.F_OK)
    file = call()
    if is_new:
        dates.watch(dirname(path))
    with suppress(AttributeError, OSError):  # it is the code's own stand-in for a file
        dates.watch(path, file if type(file) is int else file.fileno(), is_new or truncates)
    return file


def _open(
    find: Find, original: Any, /, file: Any, mode: str = "r", *args: Any, **options: Any
) -> Any:
    call = partial(original, file, mode, *args, **options)
    if not set("wax+") & set(str(mode)):
        return call()
    return _open_for_writing(find(), _find_path(file, options), "w" in str(mode), call)


def _open_descriptor(
    find: Find, original: Any, /, path: Any, flags: int, *args: Any, **options: Any
) -> Any:
    call = partial(original, path, flags, *args, **options)
    if not flags & (os.O_WRONLY | os.O_RDWR | os.O_CREAT):
        return call()
    return _open_for_writing(find(), _find_path(path, options), bool(flags & os.O_TRUNC), call)


def _touch(find: Find, original: Any, /, path: Any, *args: Any, **options: Any) -> Any:
    if not (dates := find()):
        return original(path, *args, **options)
    dates.date_changes()
    result = original(path, *args, **options)
    found = _find_path(path, options)
    is_set = any(args) or bool(options.get("times")) or "ns" in options
    if is_set and (found or type(path) is int):
        dates.keep_times(found or path, options.get("follow_symlinks", True))
    if found:
        dates.watch(found, has_changed=not is_set)
    return result


def _change_folder(name: str, find: Find, original: Any, /, *args: Any, **options: Any) -> Any:
    """Wraps a function that adds or removes the entries at its paths."""
    if not (dates := find()):
        return original(*args, **options)
    dates.date_changes()
    paths = [path for argument in args if (path := _find_path(argument, options))]
    result = original(*args, **options)
    for path in paths:
        dates.watch(dirname(path))
        dates.watch(path, has_changed=name == "mkdir")
    return result


def _show_time(find: Find, note: Any, kind: str, member: Any, status: os.stat_result) -> Any:
    real = member.__get__(status)
    dates = find() if REAL[kind](status) is not None else None  # the code may have made the status
    if not dates:
        note(REAL[kind](status))
        return real
    version = identify(status, kind)
    if (given := dates.given_times.get((kind, version))) is not None:
        return given if type(real) is int else given // 10**9 + given % 10**9 * 1e-9
    if (date := dates.find_date(version)) is None:
        return real
    microseconds = round(date * 1e6)
    return microseconds * 1000 if type(real) is int else microseconds / 1e6


def _show_item(original: Any, status: os.stat_result, position: Any) -> Any:
    """`logging` reads `os.stat(path)[ST_MTIME]`."""
    if type(position) is int and position in POSITIONS:
        return int(getattr(status, POSITIONS[position]))
    return original(status, position)


OS_WRAPPERS: dict[str, Callable[..., Any]] = {"open": _open_descriptor, "utime": _touch}
OS_WRAPPERS |= {
    name: partial(_change_folder, name)
    for name in ("mkdir", "rmdir", "remove", "unlink", "rename", "replace")
}


@contextmanager
def patching_files(find: Find) -> Iterator[None]:
    with ExitStack() as stack:
        stack.enter_context(opening_file_clock())
        for module in builtins, io:
            stack.enter_context(wrapping_builtin(module, "open", partial(_open, find)))
        for name, wrapper in OS_WRAPPERS.items():
            original = getattr(os, name)
            stack.enter_context(wrapping_builtin(os, name, partial(wrapper, find)))
            for functions in os.supports_fd, os.supports_dir_fd, os.supports_follow_symlinks:
                if original in functions:  # `shutil` asks before it copies the times of a link
                    functions.add(getattr(os, name))
                    stack.callback(functions.discard, getattr(os, name))
        yield


@contextmanager
def showing_times(find: Find, note_real: Callable[[], None]) -> Iterator[None]:
    """note_real: is called if the code gets the real time of a file that has changed since now."""
    began = time_ns() - LAG

    def note(nanoseconds: int | None) -> None:
        if nanoseconds is not None and nanoseconds >= began:
            note_real()

    with ExitStack() as stack:
        for kind in REAL:
            for name in f"st_{kind}", f"st_{kind}_ns":
                shown = property(partial(_show_time, find, note, kind, vars(os.stat_result)[name]))
                stack.enter_context(replacing_builtin(os.stat_result, name, shown))
        stack.enter_context(wrapping(os.stat_result, "__getitem__", _show_item))
        yield
