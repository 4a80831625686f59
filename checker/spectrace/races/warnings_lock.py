"""The native lock of `warnings`, which a thread holds while it changes a filter or warns.

It cannot be replaced, and has no way to try it. If its holder kept it without the turn, the next
thread to warn would block the whole test. So a thread gives it up while it waits for its turn.
In its place, primitives.py makes a change of the filters one step, and shows one warning at a time.
Constructors of warnings can overlap, since nothing reports where one ends.
"""

from __future__ import annotations

import warnings
from collections.abc import Iterator
from contextlib import contextmanager, suppress

_acquire, _release = vars(warnings)["_acquire_lock"], vars(warnings)["_release_lock"]


@contextmanager
def released() -> Iterator[None]:
    depth = 0
    with suppress(RuntimeError):  # this thread holds it no longer
        while True:
            _release()
            depth += 1
    try:
        yield
    finally:
        for _ in range(depth):
            _acquire()
