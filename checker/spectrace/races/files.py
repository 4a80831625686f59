"""Lets a race test switch threads at file operations, and at the locks of the operating system.

Two calls that each read a counter file and write it back can lose an update. To find that, the
scheduler (scheduler.py) must be able to run another thread between those steps. So `open`, the
functions of `os` and the methods of files are wrapped, and call `task.switch`. A wrapper gets the
`Task` of the current thread, the original function, and then that function's arguments.

A change to a file is always a switch, and adds its path to `Findings.written`. A read is a switch
only if its path is in there, since no race can involve a file that the code never changes. For
`spectrace.race`, every read is one once a call has changed any file.

A thread must not block while it has the turn, so `flock` and the semaphores of multiprocessing are
tried without blocking, and retried. The wrappers also keep the times of files in step with the
virtual clock (clocks.py), and pass pipes on to children.py.

The functions are patched one by one. An audit hook would see more of them, but it cannot be
removed, and would slow the process down for good.

Only one thread runs at a time, and it *has the turn*. A *switch* is a point at which the scheduler
may give the turn to another. A *call* is one of the operations that the test runs concurrently. The
wrappers use these means (tasks.py):

    task.switch(text)       switches, and notes the next step for the report unless text is None
    task.switch_after(f)    runs f and then switches, as its result may go stale before it is used
    task.switch_around(…)   does both
    task.wait(ready, …)     lets others run until `ready()` is true or a timeout passes
    uncontrolled()          turns all wrappers off in this thread, as a block or a decorator

`Findings` outlives a single schedule, so a write in one schedule makes reads switch in later ones.
A `Patch` is (module or class, names of its functions, wrapper). `FILES` keeps the patches applied
while any test is within it.
"""

from __future__ import annotations

import builtins
import errno
import io
import mmap
import os
import stat
import sys
from collections.abc import Callable, Iterable
from contextlib import ExitStack, suppress
from functools import cache, partial
from importlib import import_module
from itertools import accumulate
from multiprocessing.synchronize import SemLock
from operator import attrgetter
from typing import Any

from spectrace.drivers.aio.patches import SharedContext
from spectrace.races.children import identify, is_pipe, note_reading, switch_at_pipe
from spectrace.races.clocks import SKIPPED, shift_file_times
from spectrace.races.findings import Limit
from spectrace.races.native_writes import as_known
from spectrace.races.patching import Patch, wrapping_all
from spectrace.races.sockets import is_readable, is_unscheduled, wait_for_input
from spectrace.races.tasks import Task, local, uncontrolled

WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT
RENEWING = os.O_TRUNC | os.O_EXCL  # opening with one of these gives the file the current time
PATH_KEYWORDS = ("path", "src", "dst")
MOVING = ("rename", "replace", "symlink", "rmdir")  # they also change all paths below their own
POLL_SECONDS = 0.01  # between attempts at a lock that another program holds
FILE_METHODS = "read readline readinto readall write seek truncate flush close"


def _switch_at_paths(task: Task, verb: str, names: Iterable[Any], changes: object = False) -> bool:
    """Switches before an operation on these paths if it may race, and returns whether it did.

    verb: the operation's name, for the report.

    names: its arguments, of which all that are no paths are ignored. A read is judged by the first
    path.

    changes: any true value if it is a write. Its paths and their folders then count as written, the
    folders because their listings may change.

    There is no switch in a function that the driver declares as one step (`is_in_client`), nor for
    the I/O of logging and of libraries with switches of their own (`is_unscheduled`).
    """
    findings = task.scheduler.findings
    written = findings.written
    if task.is_in_client or not (written or changes):
        return False
    named = (name for name in names if isinstance(name, str | bytes | os.PathLike))
    paths = [os.path.abspath(os.fsdecode(name)) for name in named]
    if not paths or os.devnull in paths:
        return False
    is_changed = changes or paths[0] in written or _has_moved_folder(paths[0], written)
    if not (is_changed or findings.suspects_all_files) or is_unscheduled():
        return False
    if changes:
        # Under `spectrace.race` (`may_suspect_files`), every read is a switch from here on. Paths
        # do not tell which reads matter, as `setup` may choose a new folder for each schedule.
        findings.suspects_all_files |= findings.may_suspect_files and task.is_under_test
        written.update(paths, map(os.path.dirname, paths))
    if verb in MOVING:
        written.update(path + os.sep for path in paths)
    task.switch(" ".join([verb, *map(os.path.basename, paths)]))
    return True


def _has_moved_folder(path: str, written: set[object]) -> bool:
    """Is the path below a folder that was moved? `written` has those with a trailing separator."""
    folders = accumulate(name + os.sep for name in path.split(os.sep))
    return not written.isdisjoint(folders)


def _note_change(file: Any) -> None:
    """Notes how far the virtual date is ahead, so that `stat` can shift the file's time by that.

    A test skips its sleeps, so its date is `SKIPPED.wall` seconds ahead of the real one, with which
    the system stamps files. Without the shift, a new file would look old. `identify` returns a
    file's device and inode.
    """
    if SKIPPED.wall:
        SKIPPED.files[identify(file)] = SKIPPED.wall


# paths


def _list_paths(args: tuple[Any, ...], kwargs: dict[str, Any]) -> list[Any]:
    """Returns the arguments that may be paths. Without any, as in `os.listdir()`, it is "."."""
    return [*args, *map(kwargs.get, PATH_KEYWORDS)] if args or kwargs else [os.curdir]


def _change_path(task: Task, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    _switch_at_paths(task, original.__name__, _list_paths(args, kwargs), changes=True)
    return original(*args, **kwargs)


def _read_path(task: Task, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    operation = partial(original, *args, **kwargs)
    if _switch_at_paths(task, original.__name__, _list_paths(args, kwargs)):
        return task.switch_after(operation)
    return operation()


def _stat(task: Task, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    return shift_file_times(_read_path(task, original, *args, **kwargs))


def _stat_descriptor(task: Task, original: Callable[..., Any], fd: int) -> Any:
    if _switch_at_paths(task, "fstat", [_name_descriptor(task, fd)]):
        return shift_file_times(task.switch_after(partial(original, fd)))
    return shift_file_times(original(fd))


def _set_times(task: Task, original: Any, path: Any, times: Any = None, **kwargs: Any) -> None:
    _change_path(task, original, path, times, **kwargs)
    with uncontrolled(), suppress(OSError):
        status = os.stat(path, dir_fd=kwargs.get("dir_fd"))
        # Times that the code passes need no shift. Without any, the system uses the real date.
        is_given = times or "ns" in kwargs
        SKIPPED.files[status.st_dev, status.st_ino] = 0.0 if is_given else SKIPPED.wall


def _open_file(
    task: Task, original: Callable[..., Any], file: Any, mode: str = "r", *args: Any, **kwargs: Any
) -> Any:
    _switch_at_paths(task, "open", [file], set(mode) & set("wxa+"))
    opened = original(file, mode, *args, **kwargs)
    if set(mode) & set("wx"):
        _note_change(opened)
    return opened


def _open_descriptor(
    task: Task, original: Callable[..., int], path: Any, flags: int, *args: Any, **kwargs: Any
) -> int:
    _switch_at_paths(task, "open", [path], flags & WRITING)
    fd = original(path, flags, *args, **kwargs)
    task.scheduler.findings.descriptors[identify(fd)] = path
    if flags & RENEWING:
        _note_change(fd)
    return fd


# open files


def _use_file(
    task: Task, original: Callable[..., Any], file: Any, /, *args: Any, **kwargs: Any
) -> Any:
    """Wraps a method of a file object.

    A file's `name` is a path, or a descriptor if it was opened from one. A pipe is passed on to
    children.py, and any other descriptor is looked up to get a path.

    Where this wrapper switches, the method itself runs `uncontrolled`. The layers below it (text,
    buffer, raw file) are patched too, but must not switch, since a buffer holds a native lock
    meanwhile.
    """
    operation = partial(original, file, *args, **kwargs)
    name, verb = None, original.__name__
    with suppress(AttributeError, ValueError):  # it is no file, or detached
        name = file.name
    if isinstance(name, int) and is_pipe(name, or_socket=False):  # sockets switch in sockets.py
        if verb == "write":
            switch_at_pipe(task, name, "write to a pipe")
        elif verb.startswith("read"):
            note_reading(task, name)
        return uncontrolled()(operation)()
    if isinstance(name, int):
        name = _name_descriptor(task, name)
    changes = verb in ("write", "truncate") and not str(name).startswith("<")  # as in <stdout>
    if name and _switch_at_paths(task, verb, [name], changes):
        if changes:
            _note_change(file)
        return task.switch_after(uncontrolled()(operation))
    return operation()


@uncontrolled()
def _name_descriptor(task: Task, fd: int) -> Any:
    """Returns the name under which accesses to a descriptor are compared.

    That is the path that was given to `os.open`. All other regular files share the name "a file".
    It is None for what is no regular file, and for one that captures stdout or stderr.
    """
    key = identify(fd)
    is_file = key and stat.S_ISREG(os.fstat(fd).st_mode) and key not in map(identify, (1, 2))
    return task.scheduler.findings.descriptors.get(key, "a file") if is_file else None


def _read_descriptor(task: Task, original: Callable[..., Any], fd: int, /, *args: Any) -> Any:
    """Wraps `os.read` and the like. For a pipe that would block, others run until it has data."""
    if _switch_at_paths(task, original.__name__, [_name_descriptor(task, fd)]):
        return task.switch_after(partial(original, fd, *args))
    if is_pipe(fd):
        note_reading(task, fd)
        if os.get_blocking(fd):
            wait_for_input(task, [fd], partial(is_readable, fd), None)
    return original(fd, *args)


def _write_descriptor(task: Task, original: Any, /, *args: Any, **kwargs: Any) -> Any:
    operation = partial(original, *args, **kwargs)
    # The target is the first argument, except in `copy_file_range(src, dst, …)`.
    for fd in args[1:2] if original.__name__ == "copy_file_range" else args[:1]:
        if is_pipe(fd):
            switch_at_pipe(task, fd, "write to a pipe")
        elif _switch_at_paths(task, original.__name__, [_name_descriptor(task, fd)], changes=True):
            _note_change(fd)
            return task.switch_after(operation)
    return operation()


def _use_memory(task: Task, original: Any, memory: mmap.mmap, /, *args: Any) -> Any:
    """Notes a writable `mmap`, whose accesses are no switch, when it is closed.

    The profiler of native_code.py misses a map that is closed in the function that makes it.
    """
    if not memory.closed and not memoryview(memory).readonly:
        task.scheduler.findings.note_shared_memory()
    return original(memory, *args)


# locks


def _retry(task: Task, key: object, attempt: Callable[[], object], text: str, timeout: Any) -> bool:
    """Takes a lock of the operating system, with a new attempt whenever another thread has moved.

    `attempt` tries once without blocking, and `key` identifies the lock. `timeout` is in virtual
    seconds: None waits for ever, and 0 tries once. Returns False if it passes first.

    `scheduler.moves` grows whenever a thread may have done something that another waits for, such
    as releasing this lock.
    """
    scheduler = task.scheduler
    deadline = None if timeout is None else scheduler.now + timeout
    task.switch(text)
    moves = None
    while not attempt():
        if deadline is not None and scheduler.now >= deadline:
            task.switch(None)
            return False
        if moves is None:  # the report shows only the first wait
            task.note(text, is_wait=True)
        moves = scheduler.moves
        left = None if deadline is None else deadline - scheduler.now
        # If no thread here has taken the lock, another program holds it, and needs real time.
        is_foreign = key not in scheduler.system_locks
        outside = f"another program ({text})" if is_foreign else None
        task.wait(partial(task.has_moved, moves), POLL_SECONDS if is_foreign else left, outside)
    scheduler.system_locks.add(key)
    task.switch(None)
    return True


def _lock_file(task: Task, original: Callable[..., Any], file: Any, mode: int, *args: Any) -> Any:
    fcntl, name = sys.modules["fcntl"], original.__name__
    if mode & fcntl.LOCK_UN:
        return task.switch_around(partial(original, file, mode, *args), f"{name} (unlock)")
    if name == "lockf":  # it never excludes a thread of the same process
        # An excuse says why a failure of this schedule would prove nothing.
        task.scheduler.excuse = Limit(
            "uses `lockf`, which excludes only other processes", "use `flock`"
        )

    def attempt() -> bool:
        with suppress(BlockingIOError):
            original(file, mode | fcntl.LOCK_NB, *args)
            return True
        return False

    if not _retry(task, identify(file), attempt, name, 0 if mode & fcntl.LOCK_NB else None):
        raise BlockingIOError(errno.EAGAIN, os.strerror(errno.EAGAIN))
    return None


def _acquire_semaphore(
    acquire: Any, task: Task, _: object, lock: Any, block: bool = True, timeout: Any = None
) -> bool:
    """Wraps `acquire` and `__enter__` of a semaphore of multiprocessing.

    `__enter__` cannot be tried without blocking. So `_patch` binds the original `acquire` as the
    first argument, and the function that was patched (`_`) is ignored.
    """
    attempt = partial(acquire, lock, False)
    return _retry(task, lock.handle, attempt, "acquire (multiprocessing)", timeout if block else 0)


def _release_semaphore(task: Task, original: Callable[..., Any], *args: Any) -> None:
    task.switch_after(partial(original, *args))


def _keep_method(name: str, lock: Any, method: object) -> None:
    vars(lock)[name] = method


def list_functions() -> list[Patch]:
    """Returns the patches for functions of modules, which aliases.py applies as well.

    `as_known` keeps a wrapper's writes out of the count by which native_writes.py notices the
    writes that no wrapper has seen.
    """
    # `object` stands in for the module where it is missing, as absent names are not patched.
    locks = import_module("fcntl") if os.name == "posix" else object
    changes = "remove unlink mkdir rmdir truncate chmod rename replace link symlink"
    writes = "write pwrite writev pwritev ftruncate sendfile copy_file_range"
    return [
        (builtins, "open", _open_file),
        (os, "open", _open_descriptor),
        (os, changes, _change_path),
        (os, "listdir scandir access readlink", _read_path),
        (os, "stat lstat", _stat),
        (os, "fstat", _stat_descriptor),
        (os, "utime", _set_times),
        (os, "read pread readv preadv", _read_descriptor),
        (os, writes, as_known(_write_descriptor)),
        (locks, "flock lockf", _lock_file),
    ]


@cache
def _leave_forks_alone() -> None:
    """Takes the child of a fork out of the scheduler.

    Python cannot remove this hook, but it costs nothing except at a fork.
    """
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(after_in_child=partial(setattr, local, "task", None))


def _patch() -> ExitStack:
    _leave_forks_alone()
    files = (io.TextIOWrapper, io.BufferedReader, io.BufferedWriter, io.BufferedRandom, io.FileIO)
    semaphore = import_module("_multiprocessing").SemLock
    wrappers: list[Patch] = [
        *list_functions(),
        (io, "open", _open_file),
        (os.DirEntry, "stat", _stat),
        *((kind, FILE_METHODS, as_known(_use_file)) for kind in files),
        (mmap.mmap, "close __exit__", _use_memory),
        (semaphore, "acquire __enter__", partial(_acquire_semaphore, semaphore.acquire)),
        (semaphore, "release __exit__", _release_semaphore),
    ]
    stack = wrapping_all(wrappers)
    # A lock of multiprocessing stores the bound methods of its `_semlock` in its own attributes,
    # which would bypass the patches. A property on the class takes precedence, and looks them up
    # anew each time. Its setter still stores them, for the time after the test.
    for name in ("acquire", "release"):
        method = property(attrgetter(f"_semlock.{name}"), partial(_keep_method, name))
        setattr(SemLock, name, method)
        stack.callback(delattr, SemLock, name)
    return stack


FILES = SharedContext(_patch)
