"""Computes one result in a fork, while this process does other work.

Unlike workers.py, it is quick to import, so it pays for a task of a tenth of a second.
"""

from __future__ import annotations

import os
import pickle
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress

from spectrace.core.base.threads import WAKE_SECONDS, OwnThread, start_thread
from spectrace.core.system import IS_MACOS, IS_WINDOWS
from spectrace.core.system.forks import kill_fork, start_fork


def can_fork() -> bool:
    """Is it safe to fork this process?

    Beside the program's threads it is not: the child could inherit a lock that is never released.
    Nor is it on macOS, whose system libraries have threads of their own.
    """
    others = set(threading.enumerate()) - {threading.current_thread()}
    return not (IS_WINDOWS or IS_MACOS) and all(
        isinstance(thread, OwnThread) and thread.daemon for thread in others
    )


@contextmanager
def start_side_task[R](task: Callable[[], R]) -> Iterator[Callable[[], R | None]]:
    """Yields a function that waits for the result. The fork is killed at the end of the block.

    The result is None if the task has raised, or if no fork could run it.
    """
    parent = os.getpid()

    def watch() -> None:  # a parent that is killed cannot end its fork
        while os.getppid() == parent:
            time.sleep(WAKE_SECONDS)
        os._exit(1)

    def answer() -> None:
        start_thread(watch)
        reader.close()
        pickle.dump(task(), writer)
        writer.flush()

    def wait() -> R | None:
        result: R | None = None
        with suppress(EOFError, pickle.UnpicklingError):
            result = pickle.load(reader)
        return result

    ends = os.pipe()
    with open(ends[0], "rb") as reader, ExitStack() as cleanup:
        with open(ends[1], "wb") as writer, suppress(OSError):
            if can_fork():
                cleanup.callback(kill_fork, start_fork(answer))
        yield wait


def map_halves[T, R](work: Callable[[Sequence[T]], R], items: Sequence[T]) -> tuple[R, R]:
    """Applies `work` to every other item here, and meanwhile to the rest in a fork, if it can.

    `work` must not return None, which stands for a fork that has failed.
    """
    with start_side_task(lambda: work(items[1::2])) as wait:
        own = work(items[::2])
        other = wait()
    return own, work(items[1::2]) if other is None else other
