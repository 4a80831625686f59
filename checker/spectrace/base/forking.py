"""Runs Python code on several cores, in forked copies of this process."""

from __future__ import annotations

import os
import signal
import threading
import time
import warnings
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from multiprocessing.connection import Connection, Pipe
from typing import TypeVar

from spectrace.base.deadline import memory_in_use, memory_limit

POLL_SECONDS = 0.1
GRACE_SECONDS = 1.0  # for a child to answer after the time limit

T = TypeVar("T")


def can_fork() -> bool:
    """Not while another thread works: the child could inherit a lock that is never released."""
    others = set(threading.enumerate()) - {threading.current_thread()}
    return hasattr(os, "fork") and all(thread.daemon for thread in others)


def run_forked(tasks: Sequence[Callable[[], T]], processes: int, end: float | None) -> list[T]:
    """The results of the tasks, which this process shares with `processes - 1` children.

    The tasks of a child that cannot start, raises, dies or outlasts `end` run again here.
    """
    results: dict[int, T] = {}
    own, *shares = (range(i, len(tasks), processes) for i in range(min(processes, len(tasks))))
    with ExitStack() as children:
        pipes = []
        with suppress(OSError):
            for share in shares:
                pipes.append(children.enter_context(_start_child(tasks, share)))
        results.update({i: tasks[i]() for i in own})
        for pipe in pipes:
            with suppress(EOFError, OSError):
                if _wait_for_answer(pipe, end):
                    results.update(pipe.recv())
    return [results[i] if i in results else task() for i, task in enumerate(tasks)]


def _wait_for_answer(pipe: Connection, end: float | None) -> bool:
    while not pipe.poll(POLL_SECONDS):
        if end is not None and time.perf_counter() > end + GRACE_SECONDS:
            return False
    return True


@contextmanager
def _start_child(tasks: Sequence[Callable[[], T]], share: range) -> Iterator[Connection]:
    parent = os.getpid()
    ours, theirs = Pipe(duplex=False)
    child = 0
    try:
        # Python warns of any other thread, also of one that sleeps.
        with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
            child = os.fork()
        if child:
            theirs.close()
            yield ours
        else:
            exit_with_parent(parent)
            theirs.send({i: tasks[i]() for i in share})
    finally:
        if os.getpid() != parent:
            os._exit(0)
        ours.close()
        if child:
            with suppress(OSError):  # the program may collect its children itself
                os.kill(child, signal.SIGKILL)
                os.waitpid(child, 0)


def exit_with_parent(parent: int, memory: int | None = None) -> None:
    """Makes this process exit when its parent does, or when it has grown by `memory` bytes.

    A parent that is killed cannot stop its children.
    """
    limit = memory_limit(memory)

    def watch() -> None:
        while os.getppid() == parent and (limit is None or memory_in_use() <= limit):
            time.sleep(POLL_SECONDS)
        os._exit(1)

    threading.Thread(target=watch, daemon=True).start()
