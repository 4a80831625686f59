"""Calls a tracer before the lines or instructions of a race test's threads.

A race test can then switch threads in plain Python code. `Tracer` is the plumbing for that. Its
subclasses say which functions are traced and where to switch: lines.py for `drive`, and
memory/tracer.py for `race`.

It uses `sys.monitoring`, so coverage.py and debuggers keep their own events.
"""

from __future__ import annotations

import sys
import traceback
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from types import CodeType, FrameType
from typing import Any

from spectrace.drivers.errors import DriverError
from spectrace.races.tasks import Task

TOOL_IDS = (3, 4, 5, 2)  # not those of debuggers and coverage


def invoke(function: Callable[[Any], Any], argument: object) -> Any:
    """Makes a call in a frame that is traced, since the function may be native: `dict.clear`."""
    return function(argument)


class Tracer(ABC):
    """Switches threads in the modules or packages with these names, which come from `switch_in`."""

    recording: Any = None
    """The `Recording` of the latest schedule, if its accesses are recorded."""

    def __init__(self, modules: Sequence[str]) -> None:
        self._modules = modules
        self._codes: list[CodeType] = []  # all that were seen, so that no other one gets their ids
        self._tool = self._events = 0
        self.unused = set(modules)
        """The modules of which no line has run."""

    @abstractmethod
    def _enter_frame(self, frame: FrameType) -> bool | None:
        """Is this function traced? None if that is to be asked again at its next call."""

    @abstractmethod
    def _list_callbacks(self) -> dict[int, Callable[..., Any]]:
        """The callback for each event of `sys.monitoring` inside a traced function."""

    def list_matches(self, module: str) -> list[str]:
        return [name for name in self._modules if f"{module}.".startswith(f"{name}.")]

    def is_traced(self, module: str) -> bool:
        return bool(self.list_matches(module))

    def is_spinning(self, task: Task) -> bool:
        """Is the running thread known to be in a loop that only another thread can end?"""
        return False

    def enter_thread(self) -> None:  # noqa: B027
        """Is called in each thread, when the scheduler first chooses it."""

    def enter_running_frames(self) -> None:  # pragma: no cover (needs aiosqlite or anyio)
        """Also traces the functions that this thread is in already, such as a worker's loop."""
        for frame, _ in traceback.walk_stack(sys._getframe()):
            if self._enter_frame(frame):
                sys.monitoring.set_local_events(self._tool, frame.f_code, self._events)

    @contextmanager
    def monitoring(self) -> Iterator[None]:
        """Traces all threads for the block."""
        tool = next((number for number in TOOL_IDS if not sys.monitoring.get_tool(number)), None)
        if tool is None:
            raise DriverError("tracing needs a tool id of `sys.monitoring`, but all are in use")
        events = sys.monitoring.events
        inner = self._list_callbacks()
        self._tool, self._events = tool, sum(inner)

        def enter(code: CodeType, offset: int) -> Any:  # pragma: no cover (a callback)
            is_traced = self._enter_frame(sys._getframe(1))
            if is_traced:
                sys.monitoring.set_local_events(tool, code, self._events)
            return None if is_traced is None else sys.monitoring.DISABLE

        callbacks = {events.PY_START: enter, events.PY_RESUME: enter, **inner}
        sys.monitoring.use_tool_id(tool, "spectrace")
        try:
            for event, callback in callbacks.items():
                sys.monitoring.register_callback(tool, event, callback)
            sys.monitoring.set_events(tool, events.PY_START | events.PY_RESUME)
            sys.monitoring.restart_events()  # an earlier run has disabled them
            yield
        finally:
            sys.monitoring.set_events(tool, 0)
            for code in self._codes:
                sys.monitoring.set_local_events(tool, code, 0)
            for event in callbacks:
                sys.monitoring.register_callback(tool, event, None)
            sys.monitoring.free_tool_id(tool)
