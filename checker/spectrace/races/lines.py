"""Lets a race test switch threads before each line of the modules in a driver's `switch_in`.

Without this, threads switch only at locks and I/O, and races on plain attributes stay hidden. A
*point* is a place where the scheduler may run another thread. Lines alone would miss the best known
race, since `self.n += 1` reads and writes in one line. So the bytecode of each function is searched
for two more kinds of point:

- a *use*: a call, or a store to anything but a local, after a computation in the same line;
- a *late read*: the first read after a call, as of `count` in `sum(self.values) / self.count`.

Python visits a `with` line again to call `__exit__`, and that visit is not a point. At the end of a
schedule, threads are unwound by raising `Stop` at their points, and one that is stopped there would
never release its lock. tracing.py delivers the events.
"""

from __future__ import annotations

import dis
import sys
import zlib
from collections.abc import Callable, Sequence
from itertools import pairwise
from types import CodeType, FrameType
from typing import Any

from spectrace.races.events import make_place
from spectrace.races.patching import describe_unknown_version
from spectrace.races.schedules import Kind
from spectrace.races.tasks import local
from spectrace.races.tracing import Tracer

STORES = ("STORE_ATTR", "STORE_SUBSCR", "STORE_SLICE", "STORE_GLOBAL", "STORE_DEREF")
CALLS = ("CALL", "CALL_KW", "CALL_FUNCTION_EX")
ENTRIES = ("LOAD_SPECIAL",)  # of a `with` statement
READS = ("LOAD_ATTR", "BINARY_SLICE", "CONTAINS_OP", "LOAD_GLOBAL", "LOAD_DEREF")
OPCODE_BYTES = 2


class LineTracer(Tracer):
    """Switches before each line, use and late read in the named modules."""

    def __init__(self, modules: Sequence[str]) -> None:
        # Opcodes change between versions of Python, and unknown ones would silently give no points.
        sample = compile("with a:\n a.b += 1", "", "exec")
        if not (find_exits(sample) and "store" in _find_uses(sample).values()):
            raise describe_unknown_version("`switch_in` does not know its opcodes")
        super().__init__(modules)
        self._points: dict[int, _Points | None] = {}  # by id, since the hash of code is slow

    def _enter_frame(self, frame: FrameType) -> bool:
        code = frame.f_code
        if id(code) not in self._points:
            module = f"{frame.f_globals.get('__name__')}."
            names = self.list_matches(module)
            is_named = names and code.co_name != "<module>" and not module.startswith("spectrace.")
            self._codes.append(code)
            self._points[id(code)] = _Points(code, names) if is_named else None
        return self._points[id(code)] is not None

    def _trace_step(self, frame: FrameType, event: str) -> None:
        points = self._points[id(frame.f_code)]
        task = local.task
        if points and task and task.scheduler.tracer is self and frame.f_lasti not in points.exits:
            if event == "line" and task.can_switch():
                self.unused.difference_update(points.modules)
                task.switch("", make_place(frame.f_code.co_filename, frame.f_lineno), Kind.LINE)
            elif event == "opcode" and (text := points.uses.get(frame.f_lasti)):
                task.switch(text, make_place(frame.f_code.co_filename, frame.f_lineno), Kind.LINE)
            elif event == "opcode" and (site := points.reads.get(frame.f_lasti)):
                place = make_place(frame.f_code.co_filename, frame.f_lineno)
                task.switch_at_site(site, "read", place)

    def _list_callbacks(self) -> dict[int, Callable[..., Any]]:
        def jump(code: CodeType, source: int, target: int) -> Any:  # pragma: no cover (a callback)
            """Reports a loop's turn within one line, which LINE omits."""
            if target > source or _find_line(code, target) != _find_line(code, source):
                return sys.monitoring.DISABLE
            self._trace_step(sys._getframe(1), "line")
            return None

        events = sys.monitoring.events
        return {
            events.JUMP: jump,
            events.LINE: lambda *_: self._trace_step(sys._getframe(1), "line"),
            events.INSTRUCTION: lambda *_: self._trace_step(sys._getframe(1), "opcode"),
        }


class _Points:
    """The points of one function by their offsets, and the names in `switch_in` that match it."""

    def __init__(self, code: CodeType, modules: Sequence[str]) -> None:
        self.modules = modules
        self.uses = _find_uses(code)
        self.reads = _find_late_reads(code)
        self.exits = find_exits(code)


def _find_line(code: CodeType, offset: int) -> int | None:
    return next(line for _, end, line in code.co_lines() if offset < end)


def find_exits(code: CodeType) -> frozenset[int]:
    """Returns the offsets in `with` lines at which `Stop` would skip `__exit__`."""
    entered = set()
    exits = set()
    for step in dis.get_instructions(code):
        line = step.positions and step.positions.lineno
        if step.opname in ENTRIES:
            entered.add(line)
        elif line in entered and step.opname not in STORES:
            exits.add(step.offset)
    return frozenset(exits)


def _find_late_reads(code: CodeType) -> dict[int, int]:
    """Maps the offset of the first read after each call within a line to a number that names it."""
    reads = {}
    function = zlib.crc32(ascii(code.co_qualname).encode())
    line_of_call = None
    for previous, step in pairwise(dis.get_instructions(code)):
        line = step.positions and step.positions.lineno
        if step.opname in CALLS:
            line_of_call = line
        elif line and line == line_of_call and (step.opname in READS or step.argrepr == "[]"):
            offset = previous.offset if previous.opname == "EXTENDED_ARG" else step.offset
            reads[offset] = function + offset
            line_of_call = None
    return reads


def _find_uses(code: CodeType) -> dict[int, str]:
    """Returns the offsets of calls and non-local stores that follow a computation in their line."""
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
