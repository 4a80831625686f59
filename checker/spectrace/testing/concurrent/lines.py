"""Lets other threads run before each line of the modules that a driver names."""

from __future__ import annotations

import dis
from collections.abc import Sequence
from types import CodeType, FrameType
from typing import Any

from spectrace.testing.concurrent.scheduler import local

STORES = ("STORE_ATTR", "STORE_SUBSCR", "STORE_GLOBAL", "STORE_DEREF")
COMPUTATIONS = ("BINARY_OP", "CALL")


class LineTracer:
    """A line that computes a value and stores it, as `self.n += 1` does, has two switches.

    modules: names of modules or packages.
    """

    def __init__(self, modules: Sequence[str]) -> None:
        self._modules = modules
        self._tracers: dict[int, _CodeTracer | None] = {}
        self._codes: list[CodeType] = []  # so that no other one gets their ids
        self.unused = set(modules)
        """The modules of which no line has run."""

    def trace_call(self, frame: FrameType, event: str, argument: object) -> Any:
        code = frame.f_code
        key = id(code)  # its hash is slow
        if key not in self._tracers:
            self._codes.append(code)
            self._tracers[key] = _CodeTracer(code) if self._is_named(frame) else None
        tracer = self._tracers[key]
        if tracer is None:
            return None
        frame.f_trace_opcodes = bool(tracer.stores)
        return tracer.trace_step

    def _is_named(self, frame: FrameType) -> bool:
        module = f"{frame.f_globals.get('__name__')}."
        names = [name for name in self._modules if module.startswith(f"{name}.")]
        if frame.f_code.co_name == "<module>" or module.startswith("spectrace."):
            return False
        self.unused.difference_update(names)
        return bool(names)


class _CodeTracer:
    def __init__(self, code: CodeType) -> None:
        self.stores = _find_stores(code)
        self._exits = _find_exits(code)
        self._file = code.co_filename

    def trace_step(self, frame: FrameType, event: str, argument: object) -> Any:
        if event == "opcode":
            if frame.f_lasti in self.stores and local.task:
                local.task.switch("store", (self._file, frame.f_lineno))
        elif event == "line" and frame.f_lasti not in self._exits and local.task:
            local.task.switch("", (self._file, frame.f_lineno))
        return frame.f_trace


def _find_exits(code: CodeType) -> frozenset[int]:
    """The offsets at which a `with` line is visited again. `Stop` would skip `__exit__` there."""
    entered = set()
    exits = set()
    for step in dis.get_instructions(code):
        line = step.positions and step.positions.lineno
        if step.opname in ("BEFORE_WITH", "LOAD_SPECIAL"):
            entered.add(line)
        elif line in entered:
            exits.add(step.offset)
    return frozenset(exits)


def _find_stores(code: CodeType) -> frozenset[int]:
    """The offsets at which a line stores what it has computed, other than in a local variable."""
    offsets = set()
    computed = set()
    previous = None
    for step in dis.get_instructions(code):
        line = step.positions and step.positions.lineno
        if step.opname in COMPUTATIONS:
            computed.add(line)
        elif step.opname in STORES and line in computed:
            is_extended = previous is not None and previous.opname == "EXTENDED_ARG"
            offsets.add(step.offset - 2 * is_extended)
        previous = step
    return frozenset(offsets)
