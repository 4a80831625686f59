"""Tells which threads wait without a timeout, as in `queue.get()`, so that no test waits for them.

Queues, events and semaphores are built on `Condition`, which wakes its waiters in order. A thread
stops being idle at the `notify`, since it may take a while to wake up.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import Condition, get_ident

from spectrace.drivers.aio.patches import wrapping

IDLE: set[int] = set()  # by their ids
_waiters: dict[Condition, list[int]] = {}  # each is guarded by the lock of its condition


def _wait(
    original: Callable[..., bool], condition: Condition, timeout: float | None = None
) -> bool:
    thread = get_ident()
    _waiters.setdefault(condition, []).append(thread)
    if timeout is None:
        IDLE.add(thread)
    try:
        return original(condition, timeout)
    finally:
        IDLE.discard(thread)
        if others := [x for x in _waiters.pop(condition, ()) if x != thread]:
            _waiters[condition] = others


def _notify(original: Callable[..., None], condition: Condition, n: int = 1) -> None:
    original(condition, n)
    waiters = _waiters.get(condition, [])
    IDLE.difference_update(waiters[:n])
    del waiters[:n]


@contextmanager
def noting_idle_threads() -> Iterator[None]:
    with wrapping(Condition, "wait", _wait), wrapping(Condition, "notify", _notify):
        yield
