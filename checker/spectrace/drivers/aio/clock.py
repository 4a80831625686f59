"""Makes the clocks of `time` and `datetime` follow the virtual clock of `drive`'s event loop.

A driver asks for this with `patch_time`, for code that calls `time.time` or `time.sleep`. The patch
is global, so each call checks whether it comes from the code under test.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from datetime import UTC, date, datetime
from functools import partial
from threading import get_ident
from typing import Any

from spectrace.drivers.aio.loop import VirtualLoop
from spectrace.drivers.aio.patches import SharedContext, replacing_builtin, wrapping

EPOCH = 1_700_000_000.0  # what `time.time()` returns when the virtual clock shows 0

# For the id of each thread with a patch: its loop, and whether it runs the code under test now.
_clocks: dict[int, tuple[VirtualLoop, Callable[[], bool]]] = {}


@contextmanager
def virtual_time(loop: VirtualLoop, is_in_code: Callable[[], bool]) -> Iterator[None]:
    """A context in which the code under test gets the time of this loop.

    Other threads, and this one while `is_in_code` is false, still get the real time.
    """
    _clocks[get_ident()] = (loop, is_in_code)
    try:
        with _PATCHED:
            yield
    finally:
        _clocks.pop(get_ident(), None)


def _sleep(loop: VirtualLoop, seconds: float) -> None:
    loop.now += seconds


def _is_virtual() -> bool:
    clock = _clocks.get(get_ident())
    return clock is not None and clock[1]()


def _choose(virtual: Callable[..., Any], real: Callable[..., Any], *args: Any) -> Any:
    return virtual(_clocks[get_ident()][0], *args) if _is_virtual() else real(*args)


@contextmanager
def patching_dates(is_virtual: Callable[[], bool]) -> Iterator[None]:
    """Makes `datetime.now`, `utcnow` and `date.today` ask `time.time` whenever `is_virtual()`."""

    def read(name: str, original: Any, kind: Any, *args: Any, **kwargs: Any) -> Any:
        real = original.__get__(None, kind)(*args, **kwargs)
        if not is_virtual():
            return real
        if name == "utcnow":
            return kind.fromtimestamp(time.time(), UTC).replace(tzinfo=None)
        return kind.fromtimestamp(time.time(), *args, **kwargs)

    with ExitStack() as stack:
        for kind, name in ((datetime, "now"), (datetime, "utcnow"), (date, "today")):
            method: Any = classmethod(partial(read, name, vars(kind)[name]))
            stack.enter_context(replacing_builtin(kind, name, method))
        yield


def _patch() -> ExitStack:
    functions: dict[str, Callable[..., Any]] = {
        "monotonic": VirtualLoop.time,
        "monotonic_ns": lambda loop: round(loop.now * 1e9),
        "time": lambda loop: EPOCH + loop.now,
        "time_ns": lambda loop: int(EPOCH) * 10**9 + round(loop.now * 1e9),
        "sleep": _sleep,
    }
    stack = ExitStack()
    stack.enter_context(patching_dates(_is_virtual))
    for name, virtual in functions.items():
        stack.enter_context(wrapping(time, name, partial(_choose, virtual)))
    return stack


_PATCHED = SharedContext(_patch)
