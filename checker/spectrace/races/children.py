"""Switches around child processes, and notices the work that calls send to them.

A child process runs in real time and as one step. So the run is inconclusive if two calls could
have had one at work at once. A child that is older than the call gets its work through a pipe,
whatever library manages it: it is a pipe to which the code writes, and from which it does not read.
"""

from __future__ import annotations

import os
import socket
import stat
import subprocess
import textwrap
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor, wait
from contextlib import ExitStack, suppress
from functools import partial
from multiprocessing.connection import Connection
from multiprocessing.pool import Pool, ThreadPool
from multiprocessing.process import BaseProcess
from multiprocessing.queues import Queue, SimpleQueue
from time import sleep
from typing import Any

from spectrace.core.interface.reports import Unchecked
from spectrace.drivers.aio.patches import SharedContext
from spectrace.races.events import CALL
from spectrace.races.findings import AS_ONE_STEP, Findings
from spectrace.races.native_writes import as_known, run_known
from spectrace.races.patching import Patch, require_members, wrapping_all
from spectrace.races.sockets import (
    ANSWER_SECONDS,
    is_readable,
    is_unscheduled,
    note_server,
    wait_for_input,
)
from spectrace.races.tasks import MIN_DELAY, Task, uncontrolled

CHILD_SECONDS = 1.0
CALL_DIRECTLY = f"call their code directly; {AS_ONE_STEP}"
REMEDY = f"races between child processes stay hidden: {CALL_DIRECTLY}"


class Children:
    """Those of one schedule. A pipe is known by its device and inode, which both ends share."""

    def __init__(self) -> None:
        self.starting: set[Task] = set()
        """The threads that are paused just before they start a child."""
        self.started: list[tuple[object, subprocess.Popen[Any]]] = []
        """Each with its call."""
        self.sending: set[Task] = set()
        """The threads that are paused just before they write to a pipe."""
        self.written: dict[object, bool] = {}
        """For each pipe, whether another thread was about to write to one at the same time."""
        self.read: set[object] = set()

    def judge_pipes(self, findings: Findings) -> None:
        outer = [is_raced for pipe, is_raced in self.written.items() if pipe not in self.read]
        if outer and _has_children():
            _note_child(findings, "pipes")
            if any(outer):
                findings.add_limit("sends work to child processes, which are not scheduled", REMEDY)


def _has_children() -> bool:
    try:
        os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOHANG | os.WNOWAIT)
    except ChildProcessError:
        return False
    except AttributeError:  # this system cannot tell
        pass
    return True


def _note_child(findings: Findings, name: str) -> None:
    reason = "no thread switches between the steps of child processes"
    findings.omit(Unchecked.IO, f"process:{name}", reason, CALL_DIRECTLY)


# pipes


def identify(file: Any) -> object:
    """The device and inode of a file or descriptor; None if it has none."""
    with uncontrolled(), suppress(OSError, ValueError):
        status = os.fstat(file if isinstance(file, int) else file.fileno())
        return status.st_dev, status.st_ino
    return None


def is_pipe(descriptor: int, or_socket: bool = True) -> bool:
    """multiprocessing uses a socket for a pipe in both directions."""
    with suppress(OSError):
        mode = os.fstat(descriptor).st_mode
        return stat.S_ISFIFO(mode) or (or_socket and stat.S_ISSOCK(mode))
    return False


def switch_at_pipe(task: Task, descriptor: int, text: str) -> None:
    """The thread is about to write to it."""
    children, pipe = task.scheduler.children, identify(descriptor)
    if task.is_in_client or not task.scheduler.has_calls or pipe in (identify(1), identify(2)):
        return
    if is_unscheduled():
        return
    if peer := _find_peer(descriptor):  # such as a manager of multiprocessing
        note_server(task, peer)
    else:
        children.written[pipe] = bool(children.written.get(pipe) or children.sending)
        if _has_children():
            task.scheduler.schedule.hold_back(task.number)
    children.sending.add(task)
    try:
        task.switch(text)
    finally:
        children.sending.remove(task)


def note_reading(task: Task, descriptor: int) -> None:
    """The two ends of a socket differ, so reading one says nothing about the other."""
    if is_pipe(descriptor, or_socket=False):
        task.scheduler.children.read.add(identify(descriptor))


def _find_peer(descriptor: int) -> str:
    if is_pipe(descriptor, or_socket=False):
        return ""
    with socket.socket(fileno=os.dup(descriptor)) as copy, suppress(OSError):
        return str(copy.getpeername())
    return ""


def _send(task: Task, original: Callable[..., Any], pipe: Any, /, *args: Any, **kwargs: Any) -> Any:
    switch_at_pipe(task, pipe.fileno(), "send (multiprocessing)")
    with uncontrolled():
        return run_known(task, original, pipe, *args, **kwargs)


def _put(task: Task, original: Callable[..., Any], queue: Any, /, *args: Any, **kwargs: Any) -> Any:
    """The queue writes under a lock or in one thread, so its writes alone never look raced."""
    if not queue._writer.closed:
        switch_at_pipe(task, queue._writer.fileno(), "put (multiprocessing)")
    return original(queue, *args, **kwargs)


def _receive(task: Task, original: Any, pipe: Any, /, *args: Any, **kwargs: Any) -> Any:
    receive = partial(original, pipe, *args, **kwargs)
    note_reading(task, pipe.fileno())
    if not CALL.get(None) or task.is_in_client:
        return receive()
    if not is_readable(pipe, ANSWER_SECONDS):
        wait_for_input(task, [pipe.fileno()], partial(is_readable, pipe), None)
    return task.switch_after(receive)


# processes


def _switch_at_child(task: Task, command: object) -> None:
    children, findings, call = task.scheduler.children, task.scheduler.findings, CALL.get(None)
    if task.is_in_client:
        return
    words = (
        command if isinstance(command, list | tuple) else [getattr(command, "__name__", command)]
    )
    text = textwrap.shorten(" ".join(map(str, words)), 80)
    if task.scheduler.has_calls:
        _note_child(findings, os.path.basename(text.partition(" ")[0]))
    is_running = any(x is not call and child.returncode is None for x, child in children.started)
    if children.starting or is_running:
        findings.add_limit(f"runs `{text}` in a child process, which is not scheduled", REMEDY)
    children.starting.add(task)
    task.scheduler.schedule.hold_back(task.number)
    try:
        task.switch(f"run {text}")
    finally:
        children.starting.remove(task)


def _call_system(task: Task, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    _switch_at_child(task, f"os.{original.__name__}")
    return original(*args, **kwargs)


def _start_child(task: Task, original: Any, owner: Any, /, *args: Any, **kwargs: Any) -> Any:
    _switch_at_child(task, next(iter(args), kwargs.get("args", type(owner))))
    with uncontrolled():
        result = original(owner, *args, **kwargs)
        if isinstance(owner, ProcessPoolExecutor):
            wait([result])
            task.scheduler.jobs[result] = None
    if isinstance(owner, subprocess.Popen) and CALL.get(None) is not None and not task.is_in_client:
        task.scheduler.children.started.append((CALL.get(), owner))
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


def _manage_pool(task: Task, original: Any, pool: Any, /, *args: Any, **kwargs: Any) -> Any:
    """The threads of a pool of processes are never scheduled."""
    if isinstance(pool, ThreadPool):
        return original(pool, *args, **kwargs)
    return _await_child(task, original, pool, *args, **kwargs)


def _submit_to_pool(task: Task, original: Any, pool: Any, /, *args: Any, **kwargs: Any) -> Any:
    """Returns when the job is done, so that no scheduled thread waits for those of the pool."""
    if isinstance(pool, ThreadPool):
        return original(pool, *args, **kwargs)
    _switch_at_child(task, next(iter(args), Pool))
    with uncontrolled():
        earlier = set(pool._cache.copy())
        result = original(pool, *args, **kwargs)
        while pool._cache.copy().keys() - earlier:
            sleep(MIN_DELAY)
        pool.apply(int)  # one thread delivers all results, so it has finished with that job then
    task.switch(None)
    return result


SYSTEM_FUNCTIONS: list[Patch] = [(os, "system fork forkpty posix_spawn posix_spawnp", _call_system)]


def _patch() -> ExitStack:
    require_members(Pool, "_map_async")
    require_members(
        Connection, "_send_bytes", "_recv_bytes"
    )  # the public ones may be bound already
    wrappers: list[Patch] = [
        (subprocess.Popen, "__init__", _start_child),
        (subprocess.Popen, "wait communicate", _await_child),
        (subprocess.Popen, "poll", _poll_child),
        (ProcessPoolExecutor, "submit", _start_child),
        (ProcessPoolExecutor, "shutdown", _await_child),
        (BaseProcess, "start", _start_child),
        (BaseProcess, "join", _await_child),
        (Pool, "__init__ close terminate join", _manage_pool),
        (Pool, "apply_async _map_async imap imap_unordered", _submit_to_pool),
    ]
    return wrapping_all(
        [
            *((owner, names, as_known(wrapper)) for owner, names, wrapper in wrappers),
            (Connection, "_send_bytes", _send),
            (Connection, "_recv_bytes", _receive),
            (Queue, "put", _put),
            (SimpleQueue, "put", _put),
            *SYSTEM_FUNCTIONS,
        ]
    )


CHILDREN = SharedContext(_patch)
