"""Makes the functions of the module `time` follow the virtual clock."""

from __future__ import annotations

import time
from collections.abc import Callable
from threading import get_ident
from typing import Any

from spectrace.testing.aio.loop import VirtualLoop

EPOCH = 1_700_000_000.0  # what `time.time()` returns when the virtual clock shows 0


class PatchedTime:
    """Replaces the functions until `restore` is called.

    Other threads, and this one while `is_in_code` is false, still get the real time.
    """

    def __init__(self, loop: VirtualLoop, is_in_code: Callable[[], bool]) -> None:
        self._thread = get_ident()
        self._is_in_code = is_in_code

        def sleep(seconds: float) -> None:
            loop.now += seconds

        virtual: dict[str, Callable[..., Any]] = {
            "monotonic": loop.time,
            "monotonic_ns": lambda: round(loop.now * 1e9),
            "time": lambda: EPOCH + loop.now,
            "time_ns": lambda: int(EPOCH) * 10**9 + round(loop.now * 1e9),
            "sleep": sleep,
        }
        self._real = {name: getattr(time, name) for name in virtual}
        for name, function in virtual.items():
            setattr(time, name, self._choose_between(function, self._real[name]))

    def _choose_between(
        self, virtual: Callable[..., Any], real: Callable[..., Any]
    ) -> Callable[..., Any]:
        def chosen(*args: Any) -> Any:
            if get_ident() == self._thread and self._is_in_code():
                return virtual(*args)
            return real(*args)

        return chosen

    def restore(self) -> None:
        for name, function in self._real.items():
            setattr(time, name, function)
