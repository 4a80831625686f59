"""Divides the time of a check among its phases, such as compiling, the search and the audit.

    @phase("audit")
    def audit_model(...): ...

Each moment counts for the innermost phase alone, so the phases add up to the whole. Only the thread
that runs the `PhaseClock` enters phases, but the CPU time is that of all threads.
"""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial, wraps
from typing import Literal

from spectrace.core.system.clocks import perf_counter

Phase = Literal[
    "load", "compile", "search", "liveness", "replay", "audit", "vacuity", "profile", "other"
]
PhaseSeconds = dict[str, dict[str, float]]
"""For each phase, its "wall" and "cpu" seconds."""


class PhaseClock:
    """Measures from its creation on, and begins in the phase "load"."""

    def __init__(self) -> None:
        self.thread = threading.get_ident()
        self._seconds: PhaseSeconds = {}
        self._phase: Phase = "load"
        self._wall, self._cpu = perf_counter(), time.process_time()
        self._children = _measure_children()

    def switch(self, name: Phase) -> Phase:
        """Ends the current phase, and returns it."""
        wall, cpu = perf_counter(), time.process_time()
        seconds = self._seconds.setdefault(self._phase, {"wall": 0.0, "cpu": 0.0})
        seconds["wall"] += wall - self._wall
        seconds["cpu"] += cpu - self._cpu
        ended, self._phase, self._wall, self._cpu = self._phase, name, wall, cpu
        return ended

    def read(self) -> PhaseSeconds:
        """The phases so far. Child processes run beside them, and so add only CPU time."""
        self.switch(self._phase)
        children = _measure_children() - self._children
        return self._seconds | ({"children": {"wall": 0.0, "cpu": children}} if children else {})

    @contextmanager
    def running(self) -> Iterator[None]:
        """Lets `phase` switch this clock. Until it does, the block is in the phase "other"."""
        token = _RUNNING.set(self)
        try:
            with phase("other"):
                yield
        finally:
            _RUNNING.reset(token)


_RUNNING: ContextVar[PhaseClock | None] = ContextVar("phase_clock", default=None)


class phase:
    """Counts the time of a block, or of a decorated function, for a phase.

    As a decorator, `contextmanager` would import `inspect` in Python 3.15, which is slow.
    """

    def __init__(self, name: Phase) -> None:
        self._name = name

    def __enter__(self) -> None:
        clock = _RUNNING.get()
        is_own = clock is not None and clock.thread == threading.get_ident()
        self._leave = partial(clock.switch, clock.switch(self._name)) if clock and is_own else None

    def __exit__(self, *exception: object) -> None:
        if self._leave:
            self._leave()

    def __call__[**P, R](self, function: Callable[P, R]) -> Callable[P, R]:
        @wraps(function)
        def call(*args: P.args, **options: P.kwargs) -> R:
            with phase(self._name):
                return function(*args, **options)

        return call


def _measure_children() -> float:
    """The CPU seconds of the child processes that have ended."""
    times = os.times()
    return times.children_user + times.children_system
