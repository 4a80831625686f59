"""Calls a tracer before the lines or instructions of a race test's threads, on any Python.

A race test can then switch threads in plain Python code. `Tracer` is the plumbing for that. Its
subclasses say which functions are traced and where to switch: lines.py for `drive`, and
memory/tracer.py for `race`.

Python 3.11 has only `sys.settrace`, which has to be shared with coverage.py and debuggers. Later
versions use `sys.monitoring`: with `settrace`, 3.12 crashes when a thread is stopped at an opcode.
"""

from __future__ import annotations

import sys
import traceback
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from types import CodeType, FrameType
from typing import Any

from spectrace.drivers.errors import DriverError
from spectrace.races.tasks import Task

MONITORING: Any = getattr(sys, "monitoring", None)
DISABLE = getattr(MONITORING, "DISABLE", None)
TOOL_IDS = (3, 4, 5, 2)  # not those of debuggers and coverage


def invoke(function: Callable[[Any], Any], argument: object) -> Any:
    """Makes a call in a frame that is traced, since the function may be native: `dict.clear`."""
    return function(argument)


class Tracer(ABC):
    """Switches threads in the modules or packages with these names, which come from `switch_in`."""

    needs_lines = False
    recording: Any = None
    """The `Recording` of the latest schedule, if its accesses are recorded."""

    def __init__(self, modules: Sequence[str]) -> None:
        self._modules = modules
        self._codes: list[CodeType] = []  # all that were seen, so that no other one gets their ids
        self._is_active = False
        self._tool = self._events = 0
        self.unused = set(modules)
        """The modules of which no line has run."""

    @abstractmethod
    def _enter_frame(self, frame: FrameType) -> bool | None:
        """Is this function traced? None if that is to be asked again at its next call."""

    @abstractmethod
    def _trace_step(self, frame: FrameType, event: str, argument: object = None) -> Any:
        """The local trace function for `sys.settrace`."""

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

    def enter_thread(self) -> None:
        other = sys.gettrace()
        if not MONITORING and getattr(other, "func", None) != self._trace_call:
            sys.settrace(partial(self._trace_call, other))

    def enter_running_frames(self) -> None:
        """Also traces the functions that this thread is in already, such as a worker's loop."""
        for frame, _ in traceback.walk_stack(sys._getframe()):
            if not self._enter_frame(frame):
                continue
            if MONITORING:
                MONITORING.set_local_events(self._tool, frame.f_code, self._events)
            else:
                frame.f_trace, frame.f_trace_opcodes = self._trace_step, True

    def _trace_call(self, other: Any, frame: FrameType, event: str, argument: object) -> Any:
        """The global trace function for `sys.settrace`.

        other: the thread's previous tracer, such as that of coverage.py, which also gets its
        events.
        """
        if not self._is_active:  # the thread has outlived the run
            sys.settrace(other)
            return other and other(frame, event, argument)
        if other:
            own = sys.gettrace()
            other = other(frame, event, argument)
            sys.settrace(own)  # the other one has installed itself
        if not self._enter_frame(frame):
            return other
        frame.f_trace_opcodes = True
        frame.f_trace_lines = self.needs_lines or bool(other)
        return partial(self._trace_both, other) if other else self._trace_step

    def _trace_both(self, other: Any, frame: FrameType, event: str, argument: object) -> Any:
        if event != "opcode":
            other(frame, event, argument)
        return self._trace_step(frame, event)

    def restart_events(self) -> None:
        """Brings back the events for which a callback has returned `DISABLE`."""
        if MONITORING:
            MONITORING.restart_events()

    @contextmanager
    def monitoring(self) -> Iterator[None]:
        """Traces for the block. With `settrace`, each thread also needs `enter_thread`."""
        if not MONITORING:
            self._is_active = True
            try:
                yield
            finally:
                self._is_active = False
            return
        tool = next((number for number in TOOL_IDS if not MONITORING.get_tool(number)), None)
        if tool is None:
            raise DriverError("tracing needs a tool id of `sys.monitoring`, but all are in use")
        events = MONITORING.events
        inner = self._list_callbacks()
        self._tool, self._events = tool, sum(inner)

        def enter(code: CodeType, offset: int) -> Any:
            is_traced = self._enter_frame(sys._getframe(1))
            if is_traced:
                MONITORING.set_local_events(tool, code, self._events)
            return None if is_traced is None else DISABLE

        callbacks = {events.PY_START: enter, events.PY_RESUME: enter, **inner}
        MONITORING.use_tool_id(tool, "spectrace")
        try:
            for event, callback in callbacks.items():
                MONITORING.register_callback(tool, event, callback)
            MONITORING.set_events(tool, events.PY_START | events.PY_RESUME)
            self.restart_events()  # an earlier run has disabled them
            yield
        finally:
            MONITORING.set_events(tool, 0)
            for code in self._codes:
                MONITORING.set_local_events(tool, code, 0)
            for event in callbacks:
                MONITORING.register_callback(tool, event, None)
            MONITORING.free_tool_id(tool)
