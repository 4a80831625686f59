"""Switches around child processes, and notices the work that calls send to them.

The scheduler controls only the threads of this process. Suppose that two calls each run
`subprocess.run(["./increment"])`. The two programs could lose an update, but here each runs in real
time and as one step, so the test would pass. To keep that pass from misleading anyone:

- Whenever a child works for a call, the result lists that as not checked.
- If two calls could have had children at work at once, the verdict is inconclusive. To find out, a
  thread pauses just before it starts a child. If a second thread gets that far meanwhile, no lock
  keeps the two apart.

A child that is older than the call, such as the worker of a pool, gets its work through a pipe,
whatever library manages it. So the same rules apply to a write to a pipe that no thread here reads.

`_patch` at the end lists which function wraps what. A wrapper gets the `Task` of the current
thread, the original function, and then that function's arguments.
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
from spectrace.races.tasks import MIN_DELAY, PROGRAM_WAITS, Task, uncontrolled

CHILD_SECONDS = 1.0  # the real time that a child gets at each poll
CALL_DIRECTLY = f"call their code directly; {AS_ONE_STEP}"
REMEDY = f"races between child processes stay hidden: {CALL_DIRECTLY}"


class Children:
    """The child processes and pipes that the code uses in one schedule.

    A pipe is known by its device and inode, which both ends share.
    """

    def __init__(self) -> None:
        self.starting: set[Task] = set()
        """The threads that are paused just before they start a child."""
        self.started: list[tuple[object, subprocess.Popen[Any]]] = []
        """Pairs of a call and a child that it has started."""
        self.sending: set[Task] = set()
        """The threads that are paused just before they write to a pipe."""
        self.written: dict[object, bool] = {}
        """For each pipe, whether another thread was about to write to one at the same time."""
        self.read: set[object] = set()
        """The pipes from which a thread has read. These stay within the process."""

    def judge_pipes(self, findings: Findings) -> None:
        """Reports the pipes that have taken work out of this process. The calls have ended."""
        outer = [is_raced for pipe, is_raced in self.written.items() if pipe not in self.read]
        if outer and _has_children():
            _note_child(findings, "pipes")
            if any(outer):
                findings.add_limit("sends work to child processes, which are not scheduled", REMEDY)


def _has_children() -> bool:
    """Does this process have a child? It neither waits for one, nor reaps one."""
    try:
        os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOHANG | os.WNOWAIT)
    except ChildProcessError:
        return False
    except AttributeError:  # this system cannot tell
        pass
    return True


def _note_child(findings: Findings, name: str) -> None:
    """Lists a child process as not checked."""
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
    """Is the descriptor a pipe? multiprocessing uses a socket for one in both directions."""
    with uncontrolled(), suppress(OSError):
        mode = os.fstat(descriptor).st_mode
        return stat.S_ISFIFO(mode) or (or_socket and stat.S_ISSOCK(mode))
    return False


def switch_at_pipe(task: Task, descriptor: int, text: str) -> None:
    """Lets other threads run before a write to a pipe, and notes if one is about to write, too."""
    children, pipe = task.scheduler.children, identify(descriptor)
    if task.is_in_client or not task.scheduler.has_calls:  # declared as one step, or in `setup`
        return
    if pipe in (identify(1), identify(2)) or is_unscheduled():  # printing and logging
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
    """Notes that a pipe is read here. A socket does not count, as its ends have two inodes."""
    if is_pipe(descriptor, or_socket=False):
        task.scheduler.children.read.add(identify(descriptor))


def _find_peer(descriptor: int) -> str:
    """The address to which a socket is connected. It is empty for a pipe or a pair of sockets."""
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
    """Switches before `put`. The queue itself writes under a lock, so its writes never overlap."""
    if not queue._writer.closed:
        switch_at_pipe(task, queue._writer.fileno(), "put (multiprocessing)")
    return original(queue, *args, **kwargs)


def _receive(task: Task, original: Any, pipe: Any, /, *args: Any, **kwargs: Any) -> Any:
    """Lets other threads run until a connection of multiprocessing has a message."""
    receive = partial(original, pipe, *args, **kwargs)
    note_reading(task, pipe.fileno())
    if not CALL.get(None) or task.is_in_client:
        return receive()
    if not is_readable(pipe, ANSWER_SECONDS):
        wait_for_input(task, [pipe.fileno()], partial(is_readable, pipe), None)
    return task.switch_after(receive)


# processes


def _switch_at_child(task: Task, command: object) -> None:
    """Lets other threads run before a child gets work, and notes if another call has one, too."""
    children, findings, call = task.scheduler.children, task.scheduler.findings, CALL.get(None)
    if task.is_in_client:
        return
    if isinstance(command, list | tuple):
        words = command
    else:
        words = [getattr(command, "__name__", command)]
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
    """Starts a process, or runs a job of a `ProcessPoolExecutor` to its end."""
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


@PROGRAM_WAITS.include
def _await_child(task: Task, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    """Waits for a child in real time. No other thread runs meanwhile, so the schedule repeats."""
    return task.switch_after(partial(uncontrolled()(original), *args, **kwargs))


def _poll_child(task: Task, original: Callable[..., Any], child: Any) -> Any:
    """Gives a polled child some real time, since the sleeps between two polls are skipped."""
    with uncontrolled():
        with suppress(subprocess.TimeoutExpired):
            # While the virtual time is 0, no sleep has been skipped that would need making up for.
            child.wait(CHILD_SECONDS if task.scheduler.now else 0)
        return original(child)


def _manage_pool(task: Task, original: Any, pool: Any, /, *args: Any, **kwargs: Any) -> Any:
    """Creates or ends a pool of processes, whose helper threads stay outside the scheduler."""
    if isinstance(pool, ThreadPool):
        return original(pool, *args, **kwargs)
    return _await_child(task, original, pool, *args, **kwargs)


@PROGRAM_WAITS.include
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
    # The code may have bound the public `send` and `recv` before the run.
    require_members(Connection, "_send_bytes", "_recv_bytes")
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
