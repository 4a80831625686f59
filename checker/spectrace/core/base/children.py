"""Starts child processes that do a part of this process's work: forks and new interpreters.

A child ends with its parent, even if that is killed. It counts as lost if it is suspended, or if
its pickled answer is incomplete, and the caller then does the work. Its exit code proves nothing:
it is always 0 if the program ignores SIGCHLD.

workers.py builds on this module, which is much quicker to import.
"""

from __future__ import annotations

import math
import os
import pickle
import subprocess
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from typing import Any

from spectrace.core.base.deadline import memory_limit
from spectrace.core.base.python_process import python_command
from spectrace.core.base.threads import OwnThread, start_thread
from spectrace.core.system import IS_MACOS, IS_WINDOWS
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.files import wait_for_pipes
from spectrace.core.system.forks import kill_fork, start_fork
from spectrace.core.system.memory import memory_in_use
from spectrace.core.system.processes import ProcessTree, is_suspended
from spectrace.core.system.signals import holding_termination, leave_parent_signals

POLL_SECONDS = 0.1
GRACE_SECONDS = 1.0  # for a child to answer after the time limit
PATIENCE = 10  # the fork of `map_halves` may take this many times as long as its parent


def can_fork() -> bool:
    """Is it safe to fork this process?

    Beside the program's threads it is not: the child could inherit a lock that is never released.
    Nor is it on macOS, whose system libraries have threads of their own.
    """
    others = set(threading.enumerate()) - {threading.current_thread()}
    return not (IS_WINDOWS or IS_MACOS) and all(
        isinstance(thread, OwnThread) and thread.daemon for thread in others
    )


def fork_helper(run: Callable[[], object], memory: int | None = None) -> int:
    """Calls a function in a fork, and returns its process id. Raises OSError.

    memory: the bytes by which the fork may grow.
    """
    if not can_fork():
        raise OSError("the program has other threads")
    parent = os.getpid()

    def begin() -> None:
        leave_parent_signals()
        release()
        end_with_parent(parent, memory)
        run()

    with holding_termination() as release:
        return start_fork(begin)


def end_with_parent(parent: int, memory: int | None = None) -> None:
    """Ends this process once its parent is gone, or once it has grown by `memory` bytes."""
    limit = memory_limit(memory)

    def watch() -> None:
        try:
            while os.getppid() == parent and (limit is None or memory_in_use() <= limit):
                time.sleep(POLL_SECONDS)
        finally:
            os._exit(1)

    start_thread(watch, is_joined=False)


@contextmanager
def start_side_task[R](task: Callable[[], R]) -> Iterator[Callable[[float | None], R | None]]:
    """Yields a function that waits for the result. The fork is killed at the end of the block.

    That function takes the time limit, by `perf_counter`. It returns None if the task has raised,
    if no fork could run it, or if the fork is lost or late.
    """

    def answer() -> None:
        reader.close()
        with writer:
            pickle.dump(task(), writer)

    def wait(end: float | None) -> R | None:
        end = math.inf if end is None else end + GRACE_SECONDS
        data = bytearray()
        while pid:
            if wait_for_pipes([reader.fileno()], POLL_SECONDS):
                if not (piece := reader.read(1 << 16)):
                    break
                data += piece
            elif perf_counter() > end or is_suspended(pid):
                break
        result: R | None = _read_answer(data)
        return result

    ends, pid = os.pipe(), 0
    with open(ends[0], "rb", buffering=0) as reader, ExitStack() as cleanup:
        with open(ends[1], "wb") as writer, suppress(OSError):
            cleanup.callback(kill_fork, pid := fork_helper(answer))
        yield wait


def map_halves[T, R](work: Callable[[Sequence[T]], R], items: Sequence[T]) -> tuple[R, R]:
    """Applies `work` to every other item here, and meanwhile to the rest in a fork, if it can.

    `work` must not return None, which stands for a fork that has failed.
    """
    with start_side_task(lambda: work(items[1::2])) as wait:
        started = perf_counter()
        own = work(items[::2])
        other = wait(started + PATIENCE * (perf_counter() - started))
    return own, work(items[1::2]) if other is None else other


class PythonTask:
    """Runs a program in a new interpreter, while this process does other work. Raises OSError.

    The program reads `data` from stdin, and pickles its answer to stdout. Both are nameless files,
    since a pipe would block until somebody empties it. `close` must be called.
    """

    def __init__(self, program: str, data: bytes, *arguments: str) -> None:
        from tempfile import TemporaryFile  # slow to import, and forks do not need it

        with ExitStack() as cleanup, TemporaryFile() as source:
            self._output = cleanup.enter_context(TemporaryFile())
            source.write(data)
            source.seek(0)
            self._process = ProcessTree(
                python_command(program, *arguments),
                is_guarded=True,
                stdin=source,
                stdout=self._output,
                stderr=subprocess.DEVNULL,
            )
            cleanup.pop_all()

    @property
    def has_ended(self) -> bool:
        return self._process.poll() is not None or is_suspended(self._process.pid)

    def wait(self, seconds: float) -> None:
        """Returns when the process ends, or after this time."""
        with suppress(subprocess.TimeoutExpired):
            self._process.wait(max(seconds, 0.0))

    def close(self) -> Any:
        """Ends the process. Returns its answer, or None if it has failed or was not finished."""
        with self._output:
            self._process.stop()
            self._output.seek(0)
            return _read_answer(self._output.read())


def _read_answer(data: bytes | bytearray) -> Any:
    with suppress(Exception):  # a damaged pickle can raise anything
        return pickle.loads(data)
    return None
