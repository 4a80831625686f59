"""Switches at files that the code changes, at their locks, and around child processes.

A child process runs in real time and as one step. So the run is inconclusive if two calls could
have had one at once.
"""

from __future__ import annotations

import errno
import io
import mmap
import os
import stat
import subprocess
import sys
import textwrap
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor, wait
from contextlib import ExitStack, suppress
from functools import cache, partial
from importlib import import_module
from multiprocessing.connection import Connection
from multiprocessing.process import BaseProcess
from multiprocessing.synchronize import SemLock
from operator import attrgetter
from typing import Any

from spectrace.drivers.aio.patches import SharedContext
from spectrace.races.events import CALL
from spectrace.races.findings import AS_ONE_STEP, Limit
from spectrace.races.patching import wrapping_all
from spectrace.races.sockets import (
    ANSWER_SECONDS,
    is_readable,
    is_unscheduled,
    wait_for_input,
)
from spectrace.races.tasks import Task, local, uncontrolled

# For each audit event that changes files, how many of its arguments are paths.
CHANGES = {"os.remove": 1, "os.mkdir": 1, "os.rmdir": 1, "os.truncate": 1, "os.utime": 1}
CHANGES |= {"os.rename": 2, "os.link": 2, "os.symlink": 2}
CHILDREN = {"os.system", "os.fork", "os.posix_spawn", "os.spawn"}
AUDITED = {"open", "os.listdir", "os.scandir", "mmap.__new__", *CHANGES, *CHILDREN}
WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT
POLL_SECONDS = 0.01
CHILD_SECONDS = 1.0
FILE_METHODS = "read readline readinto write seek truncate flush close"


def _audit(event: str, args: tuple[Any, ...]) -> None:
    if not (AUDITED and local):  # Python has cleared this module, and is about to exit
        return
    if event not in AUDITED or (task := local.task) is None:
        return
    if event in CHILDREN:
        _switch_at_child(task, event)
        return
    if event == "mmap.__new__":
        if args[0] >= 0 and args[2] in (mmap.ACCESS_DEFAULT, mmap.ACCESS_WRITE):
            task.scheduler.findings.note_shared_memory()
        return
    changes = event in CHANGES or (event == "open" and args[2] & WRITING)
    _switch_at_paths(task, event.removeprefix("os."), args[: CHANGES.get(event, 1)], changes)


def _switch_at_paths(task: Task, verb: str, names: Any, changes: object = False) -> bool:
    written = task.scheduler.findings.written
    if task.is_in_client or not (written or changes):
        return False
    named = (name for name in names if isinstance(name, str | bytes | os.PathLike))
    paths = [os.path.abspath(os.fsdecode(name)) for name in named]
    if not (paths and (changes or paths[0] in written)) or os.devnull in paths or is_unscheduled():
        return False
    if changes:
        written.update(paths, map(os.path.dirname, paths))
    task.switch(" ".join([verb, *map(os.path.basename, paths)]))
    return True


def _use_file(
    task: Task, original: Callable[..., Any], file: Any, /, *args: Any, **kwargs: Any
) -> Any:
    """The layers below must not switch, since a buffer holds a native lock meanwhile."""
    operation = partial(original, file, *args, **kwargs)
    name, verb = None, original.__name__
    with suppress(AttributeError, ValueError):  # it is no file, or detached
        name = file.name
    if isinstance(name, int):
        name = _name_descriptor(task, name)
    changes = verb in ("write", "truncate") and not str(name).startswith("<")  # as in <stdout>
    if name and _switch_at_paths(task, verb, [name], changes):
        return task.switch_after(uncontrolled()(operation))
    return operation()


def _identify(file: Any) -> object:
    with suppress(OSError):
        status = os.fstat(file if isinstance(file, int) else file.fileno())
        return status.st_dev, status.st_ino
    return None


def _name_descriptor(task: Task, fd: int) -> Any:
    """None for a pipe, and for output that pytest captures."""
    key = _identify(fd)
    is_file = key and stat.S_ISREG(os.fstat(fd).st_mode) and key not in map(_identify, (1, 2))
    return task.scheduler.findings.descriptors.get(key, "a file") if is_file else None


def _stat(task: Task, original: Callable[..., Any], path: Any, **kwargs: Any) -> Any:
    operation = partial(original, path, **kwargs)
    return task.switch_after(operation) if _switch_at_paths(task, "stat", [path]) else operation()


def _open(task: Task, original: Callable[..., int], path: Any, *args: Any, **kwargs: Any) -> int:
    fd = original(path, *args, **kwargs)
    task.scheduler.findings.descriptors[_identify(fd)] = path
    return fd


def _use_descriptor(task: Task, original: Callable[..., Any], fd: int, /, *args: Any) -> Any:
    verb = original.__name__
    if _switch_at_paths(task, verb, [_name_descriptor(task, fd)], "write" in verb):
        return task.switch_after(partial(original, fd, *args))
    if verb == "read" and stat.S_ISFIFO(os.fstat(fd).st_mode) and os.get_blocking(fd):
        wait_for_input(task, [fd], partial(is_readable, fd), None)
    return original(fd, *args)


def _send_message(task: Task, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    if CALL.get(None) and not task.is_in_client:
        task.switch("send (multiprocessing)")
    return original(*args, **kwargs)


def _receive_message(task: Task, original: Any, pipe: Any, /, *args: Any, **kwargs: Any) -> Any:
    receive = partial(original, pipe, *args, **kwargs)
    if not CALL.get(None) or task.is_in_client:
        return receive()
    if not is_readable(pipe, ANSWER_SECONDS):
        wait_for_input(task, [pipe.fileno()], partial(is_readable, pipe), None)
    return task.switch_after(receive)


# locks


def _retry(task: Task, key: object, attempt: Callable[[], object], text: str, timeout: Any) -> bool:
    """Tries a lock of the operating system again whenever another thread has moved."""
    scheduler = task.scheduler
    deadline = None if timeout is None else scheduler.now + timeout
    task.switch(text)
    moves = None
    while not attempt():
        if deadline is not None and scheduler.now >= deadline:
            task.switch(None)
            return False
        if moves is None:
            task.note(text, is_wait=True)
        moves = scheduler.moves
        left = None if deadline is None else deadline - scheduler.now
        is_foreign = key not in scheduler.system_locks  # then it is polled in real time
        outside = f"another program ({text})" if is_foreign else None
        task.wait(partial(task.has_moved, moves), POLL_SECONDS if is_foreign else left, outside)
    scheduler.system_locks.add(key)
    task.switch(None)
    return True


def lock_file(task: Task, original: Callable[..., Any], file: Any, mode: int, *args: Any) -> Any:
    fcntl, name = sys.modules["fcntl"], original.__name__
    if mode & fcntl.LOCK_UN:
        return task.switch_around(partial(original, file, mode, *args), f"{name} (unlock)")
    if name == "lockf":  # it never excludes a thread of the same process
        task.scheduler.excuse = Limit(
            "uses `lockf`, which excludes only other processes", "use `flock`"
        )

    def attempt() -> bool:
        with suppress(BlockingIOError):
            original(file, mode | fcntl.LOCK_NB, *args)
            return True
        return False

    if not _retry(task, _identify(file), attempt, name, 0 if mode & fcntl.LOCK_NB else None):
        raise BlockingIOError(errno.EAGAIN, os.strerror(errno.EAGAIN))
    return None


def _acquire_semaphore(
    acquire: Any, task: Task, _: object, lock: Any, block: bool = True, timeout: Any = None
) -> bool:
    attempt = partial(acquire, lock, False)
    return _retry(task, lock.handle, attempt, "acquire (multiprocessing)", timeout if block else 0)


def _release_semaphore(task: Task, original: Callable[..., Any], *args: Any) -> None:
    task.switch_after(partial(original, *args))


def _keep_method(name: str, lock: Any, method: object) -> None:
    vars(lock)[name] = method


# child processes


def _switch_at_child(task: Task, command: str) -> None:
    scheduler = task.scheduler
    if task.is_in_client:
        return
    callers = scheduler.starting_children
    if callers or any(
        call is not CALL.get(None) and x.returncode is None for call, x in scheduler.children
    ):
        scheduler.findings.add_limit(
            f"runs `{command}` in a child process, which is not scheduled",
            f"races between child processes stay hidden: call their code directly; {AS_ONE_STEP}",
        )
    callers.add(task)
    try:
        task.switch(f"run {command}")
    finally:
        callers.remove(task)


def _start_child(task: Task, original: Any, owner: Any, /, *args: Any, **kwargs: Any) -> Any:
    command = next(iter(args), kwargs.get("args", type(owner)))
    words = (
        command if isinstance(command, list | tuple) else [getattr(command, "__name__", command)]
    )
    _switch_at_child(task, textwrap.shorten(" ".join(map(str, words)), 80))
    with uncontrolled():
        result = original(owner, *args, **kwargs)
        if isinstance(owner, ProcessPoolExecutor):
            wait([result])
            task.scheduler.jobs[result] = None
    if isinstance(owner, subprocess.Popen) and CALL.get(None) is not None and not task.is_in_client:
        task.scheduler.children.append((CALL.get(), owner))
    else:
        task.switch(None)
    return result


def _await_child(task: Task, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    return task.switch_after(partial(uncontrolled()(original), *args, **kwargs))


def _poll_child(task: Task, original: Callable[..., Any], child: Any) -> Any:
    """The sleeps between two polls are skipped, so the child gets its real time here."""
    with uncontrolled():
        with suppress(subprocess.TimeoutExpired):
            child.wait(CHILD_SECONDS if task.scheduler.now else 0)
        return original(child)


@cache
def _install_hooks() -> None:
    """Python cannot remove them. They do nothing outside scheduled threads."""
    sys.addaudithook(_audit)
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(after_in_child=partial(setattr, local, "task", None))


def _patch() -> ExitStack:
    _install_hooks()
    locks = import_module("fcntl") if os.name == "posix" else object
    files = (io.TextIOWrapper, io.BufferedReader, io.BufferedWriter, io.BufferedRandom, io.FileIO)
    semaphore = import_module("_multiprocessing").SemLock
    wrappers: list[tuple[Any, str, Callable[..., Any]]] = [
        *((kind, FILE_METHODS, _use_file) for kind in files),
        (os, "open", _open),
        (os, "stat", _stat),
        (Connection.__base__, "send send_bytes", _send_message),
        (Connection.__base__, "recv recv_bytes", _receive_message),
        (os, "read pread write pwrite", _use_descriptor),
        (locks, "flock lockf", lock_file),
        (semaphore, "acquire __enter__", partial(_acquire_semaphore, semaphore.acquire)),
        (semaphore, "release __exit__", _release_semaphore),
        (subprocess.Popen, "__init__", _start_child),
        (subprocess.Popen, "wait communicate", _await_child),
        (subprocess.Popen, "poll", _poll_child),
        (ProcessPoolExecutor, "submit", _start_child),
        (ProcessPoolExecutor, "shutdown", _await_child),
        (BaseProcess, "start", _start_child),
        (BaseProcess, "join", _await_child),
    ]
    stack = wrapping_all(wrappers)
    for name in ("acquire", "release"):  # a lock keeps them bound, which bypasses the patches
        method = property(attrgetter(f"_semlock.{name}"), partial(_keep_method, name))
        setattr(SemLock, name, method)
        stack.callback(delattr, SemLock, name)
    return stack


FILES = SharedContext(_patch)
