"""Speeds up race tests by keeping threads on one CPU while they hand the turn to each other.

The scheduler (scheduler.py) runs only one thread at a time, but Linux wakes the next on another
CPU, whose caches are cold. That adds a third to a short schedule. A thread is pinned only while it
waits in the scheduler, since the code under test may count its CPUs, and its own threads and
processes would inherit the restriction.
"""

from __future__ import annotations

import ctypes
import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager

_get_cpu = getattr(ctypes.pythonapi, "sched_getcpu", None)


def pin_thread() -> set[int] | None:
    """Keeps this thread where it is. Returns the CPUs that it had, or None if nothing changed."""
    if sys.platform == "linux" and _get_cpu:
        try:
            cpus = os.sched_getaffinity(0)
            os.sched_setaffinity(0, (_get_cpu(),))
            return cpus
        except OSError, ValueError:  # a sandbox forbids it
            pass
    return None


def unpin_thread(cpus: set[int] | None) -> None:
    if sys.platform == "linux" and cpus:
        os.sched_setaffinity(0, cpus)


@contextmanager
def restoring_cpus() -> Iterator[None]:
    """Gives this thread its CPUs back at the end of the block.

    An interrupt just after `pin_thread`, or just before `unpin_thread`, would leave it pinned.
    """
    cpus = pin_thread()
    unpin_thread(cpus)
    try:
        yield
    finally:
        unpin_thread(cpus)
