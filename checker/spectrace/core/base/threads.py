"""Starts spectrace's own threads, with stacks that do not depend on `ulimit -s`.

Loading and evaluating a spec can recurse deeply, which a small stack would not survive.
"""

from __future__ import annotations

import math
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING, Any

from spectrace.core.system import IS_MACOS
from spectrace.core.system.clocks import perf_counter

if TYPE_CHECKING:
    from concurrent.futures import Future, ThreadPoolExecutor
    from queue import Queue, SimpleQueue


# The usual sizes. Under `ulimit -s unlimited`, glibc would give a thread only 2 MB.
STACK_BYTES = (16 if IS_MACOS else 8) << 20
WAKE_SECONDS = 0.2

_stack_size_lock = threading.RLock()


class OwnThread(threading.Thread):
    """A thread that spectrace has started, as opposed to one of the calling program.

    A daemon of this class holds no lock that a forked child needs, so workers.py may fork beside
    it. `join` raises the exception that has ended it.
    """

    is_joined = True  # or else Python prints that exception
    _error: BaseException | None = None

    def run(self) -> None:
        try:
            super().run()
        except BaseException as error:
            if not self.is_joined:
                raise
            self._error = error

    def join(self, timeout: float | None = None) -> None:
        super().join(timeout)
        if error := self._error:
            self._error = None
            raise error


def start_thread(
    target: Callable[..., object], *args: object, daemon: bool = True, is_joined: bool = True
) -> OwnThread:
    """Starts a thread with a large stack. The caller must join it, or clear `is_joined`.

    Raises RuntimeError if the system allows no more threads.
    """
    thread = OwnThread(target=target, args=args, daemon=daemon)
    thread.is_joined = is_joined
    with _using_large_stacks():
        thread.start()
    return thread


def start_pool(threads: int, initializer: Callable[[], object] | None = None) -> ThreadPoolExecutor:
    from concurrent.futures import ThreadPoolExecutor  # slow to import, and most searches are small

    class Executor(ThreadPoolExecutor):
        def submit(self, *args: Any, **kwargs: Any) -> Future[Any]:
            with _using_large_stacks():  # it starts its threads on demand
                return super().submit(*args, **kwargs)

    return Executor(threads, initializer=initializer)


@contextmanager
def _using_large_stacks() -> Iterator[None]:
    with _stack_size_lock:
        before = threading.stack_size(STACK_BYTES)
        try:
            yield
        finally:
            threading.stack_size(before)


def wait_for_item[T](queue: Queue[T] | SimpleQueue[T], end: float | None = None) -> T:
    """Takes the next item of a queue, or raises Empty at the time `end`.

    It waits in short intervals, since on Windows `queue.get` does not notice Ctrl-C.
    """
    from queue import Empty

    while (seconds := (end or math.inf) - perf_counter()) > WAKE_SECONDS:
        with suppress(Empty):
            return queue.get(timeout=WAKE_SECONDS)
    return queue.get(timeout=max(0.0, seconds))
