"""The native lock of `warnings`, which a thread holds while it changes a filter or warns.

It cannot be replaced, and has no way to try it. If its holder kept it without the turn, the next
thread to warn would block the whole test. So a thread gives it up while it waits for its turn.
The patches in primitives.py take its place, except that constructors of warnings can overlap:
nothing reports where one ends.
"""

from __future__ import annotations

import warnings
from collections.abc import Iterator
from contextlib import contextmanager

_acquire, _release = vars(warnings)["_acquire_lock"], vars(warnings)["_release_lock"]


def _try_release() -> bool:
    try:
        _release()
    except RuntimeError:  # this thread does not hold it
        return False
    return True


def is_held() -> bool:
    """Does this thread hold the lock?"""
    if was_held := _try_release():
        _acquire()
    return was_held


@contextmanager
def released() -> Iterator[None]:
    depth = 0
    while _try_release():
        depth += 1
    try:
        yield
    finally:
        for _ in range(depth):
            _acquire()
