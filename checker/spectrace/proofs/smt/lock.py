"""Lets one thread at a time use Z3.

All terms live in Z3's main context, which is not thread-safe. Some modules make terms when they
are imported, so they are imported under the lock, too.
"""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache

from spectrace.core.interface.runtime import cap_timeout

POLL_SECONDS = 0.1  # between two checks of the time limit while waiting

_LOCK = threading.RLock()


@contextmanager
def using_z3(end: float | None = None) -> Iterator[None]:
    """Waits until no other thread uses Z3.

    Raises TimeLimitExceeded at the time `end` (of perf_counter).
    """
    acquired = _LOCK.acquire(blocking=False)
    try:
        while not acquired:
            acquired = _LOCK.acquire(timeout=cap_timeout(end, POLL_SECONDS) or POLL_SECONDS)
        _allow_release_by_any_thread()
        yield
    finally:
        if acquired:
            _LOCK.release()


@cache
def _allow_release_by_any_thread() -> None:
    """Lets the garbage collector free terms in a thread that does not hold the lock."""
    import z3

    z3.Z3_enable_concurrent_dec_ref(z3.main_ctx().ref())
