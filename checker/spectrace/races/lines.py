"""Lets other threads run before each line of the modules that a driver names."""

from __future__ import annotations

import dis
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from types import CodeType, FrameType
from typing import Any

from spectrace.drivers.errors import DriverError
from spectrace.races.events import make_place
from spectrace.races.patching import describe_unknown_version
from spectrace.races.schedules import Kind
from spectrace.races.tasks import local

STORES = ("STORE_ATTR", "STORE_SUBSCR", "STORE_SLICE", "STORE_GLOBAL", "STORE_DEREF")
CALLS = ("CALL", "CALL_KW", "CALL_FUNCTION_EX")
ENTRIES = ("BEFORE_WITH", "BEFORE_ASYNC_WITH", "LOAD_SPECIAL")  # of a `with` statement
# Python 3.11 has only `settrace`. With that, 3.12 crashes when a thread is stopped at an opcode.
MONITORING: Any = getattr(sys, "monitoring", None)
OPCODE_BYTES = 2
TOOL_IDS = (3, 4, 5, 2)  # not those of debuggers and coverage


class LineTracer:
    """A line also switches before it stores or passes on what it has computed, as in `self.n += 1`.

    modules: names of modules or packages.
    """

    def __init__(self, modules: Sequence[str]) -> None:
        sample = compile("with a:\n a.b += 1", "", "exec")
        if not (_find_exits(sample) and "store" in _find_uses(sample).values()):
            raise describe_unknown_version("`switch_in` does not know its opcodes")
        self._modules = modules
        self._points: dict[int, _Points | None] = {}  # by id, since the hash of code is slow
        self._codes: list[CodeType] = []  # so that no other one gets their ids
        self._is_active = False
        self.unused = set(modules)
        """The modules of which no line has run."""

    def list_matches(self, module: str) -> list[str]:
        return [name for name in self._modules if f"{module}.".startswith(f"{name}.")]

    def _find_points(self, frame: FrameType) -> _Points | None:
        code = frame.f_code
        if id(code) not in self._points:
            module = f"{frame.f_globals.get('__name__')}."
            names = self.list_matches(module)
            is_named = names and code.co_name != "<module>" and not module.startswith("spectrace.")
            self._codes.append(code)
            self._points[id(code)] = _Points(code, names) if is_named else None
        return self._points[id(code)]

    def _trace_step(self, frame: FrameType, event: str, argument: object = None) -> Any:
        points = self._points[id(frame.f_code)]
        task = local.task
        if points and task and task.scheduler.tracer is self and frame.f_lasti not in points.exits:
            if event == "line" and task.can_switch():
                self.unused.difference_update(points.modules)
                task.switch("", make_place(frame.f_code.co_filename, frame.f_lineno), Kind.LINE)
            elif event == "opcode" and (text := points.uses.get(frame.f_lasti)):
                task.switch(text, make_place(frame.f_code.co_filename, frame.f_lineno), Kind.LINE)
        return frame.f_trace

    def enter_thread(self) -> None:
        other = sys.gettrace()
        if not MONITORING and getattr(other, "func", None) != self._trace_call:
            sys.settrace(partial(self._trace_call, other))

    def _trace_call(self, other: Any, frame: FrameType, event: str, argument: object) -> Any:
        """other: the thread's previous tracer, such as that of coverage.py."""
        if not self._is_active:  # the thread has outlived the run
            sys.settrace(other)
            return other and other(frame, event, argument)
        if other:
            own = sys.gettrace()
            other = other(frame, event, argument)
            sys.settrace(own)  # the other one has installed itself
        points = self._find_points(frame)
        if points is None:
            return other
        frame.f_trace_opcodes = bool(points.uses)

        def trace_both(frame: FrameType, event: str, argument: object) -> Any:
            if event != "opcode":
                other(frame, event, argument)
            return self._trace_step(frame, event)

        return trace_both if other else self._trace_step

    @contextmanager
    def monitoring(self) -> Iterator[None]:
        if not MONITORING:
            self._is_active = True
            try:
                yield
            finally:
                self._is_active = False
            return
        tool = next((number for number in TOOL_IDS if not MONITORING.get_tool(number)), None)
        if tool is None:
            raise DriverError("`switch_in` needs a tool id of `sys.monitoring`, but all are in use")
        events = MONITORING.events

        def enter(code: CodeType, offset: int) -> Any:
            if self._find_points(sys._getframe(1)):
                steps = events.LINE | events.INSTRUCTION | events.JUMP
                MONITORING.set_local_events(tool, code, steps)
            return MONITORING.DISABLE

        def jump(code: CodeType, source: int, target: int) -> Any:
            """Unlike `settrace`, LINE does not report the turns of a loop within one line."""
            if target > source or _find_line(code, target) != _find_line(code, source):
                return MONITORING.DISABLE
            return self._trace_step(sys._getframe(1), "line")

        callbacks = {
            events.PY_START: enter,
            events.PY_RESUME: enter,
            events.JUMP: jump,
            events.LINE: lambda *_: self._trace_step(sys._getframe(1), "line"),
            events.INSTRUCTION: lambda *_: self._trace_step(sys._getframe(1), "opcode"),
        }
        MONITORING.use_tool_id(tool, "spectrace")
        try:
            for event, callback in callbacks.items():
                MONITORING.register_callback(tool, event, callback)
            MONITORING.set_events(tool, events.PY_START | events.PY_RESUME)
            MONITORING.restart_events()  # an earlier run has disabled them
            yield
        finally:
            MONITORING.set_events(tool, 0)
            for code in self._codes:
                MONITORING.set_local_events(tool, code, 0)
            for event in callbacks:
                MONITORING.register_callback(tool, event, None)
            MONITORING.free_tool_id(tool)


class _Points:
    def __init__(self, code: CodeType, modules: Sequence[str]) -> None:
        self.modules = modules
        self.uses = _find_uses(code)
        self.exits = _find_exits(code)


def _find_line(code: CodeType, offset: int) -> int | None:
    return next(line for _, end, line in code.co_lines() if offset < end)


def _find_exits(code: CodeType) -> frozenset[int]:
    """The offsets at which a `with` line is visited again. `Stop` would skip `__exit__` there."""
    entered = set()
    exits = set()
    for step in dis.get_instructions(code):
        line = step.positions and step.positions.lineno
        if step.opname in ENTRIES:
            entered.add(line)
        elif line in entered and step.opname not in STORES:
            exits.add(step.offset)
    return frozenset(exits)


def _find_uses(code: CodeType) -> dict[int, str]:
    """The offsets of calls and non-local stores that follow a computation in their line."""
    uses = {}
    computed = set()
    is_extended = False
    for step in dis.get_instructions(code):
        line = step.positions and step.positions.lineno
        if line and line in computed and step.opname in (*STORES, *CALLS):
            # A long argument is in a prefix, whose offset is the one that a tracer gets.
            uses[step.offset - OPCODE_BYTES * is_extended] = (
                "call" if step.opname in CALLS else "store"
            )
        if step.opname in ("BINARY_OP", *CALLS):
            computed.add(line)
        is_extended = step.opname == "EXTENDED_ARG"
    return uses
