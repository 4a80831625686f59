"""Reads the operands of the instruction that a traced frame is about to execute.

`spectrace.race` needs them to tell whether two threads touch the same object (tracer.py).

A tracer learns that `STORE_ATTR count` comes next, but not whose `count` that is. The object is on
the frame's stack, for which CPython has no interface. In all supported versions, a frame has one
array of *slots*: its variables, and then its stack. The stack's depth at an instruction is always
the same, so it is computed from the bytecode, as the compiler does.

To read a slot above the stack could crash the process. So the position of the array is measured
rather than assumed, and a function whose depths do not add up is not read at all.
"""

from __future__ import annotations

import _ctypes
import ctypes
import dis
import sys
from contextlib import suppress
from functools import cache
from types import CodeType, FrameType
from typing import Any

from spectrace.races.patching import describe_unknown_version

WORD = ctypes.sizeof(ctypes.c_size_t)
# The whole address space as an array of words, so `MEMORY[address // WORD]` reads a pointer.
MEMORY = (ctypes.c_size_t * (sys.maxsize // WORD)).from_address(0)
DATA_POINTER = object.__basicsize__ // WORD + 1  # in a frame object, it follows `f_back`
MAX_HEADER_WORDS = 16
# The low bits of a slot say whether it is borrowed, or a plain integer.
BORROWED, INTEGER = 0b01, 0b10
JUMPS = frozenset(dis.hasjump)
NO_SUCCESSOR = {
    *("RETURN_VALUE", "RAISE_VARARGS", "RERAISE"),
    *("JUMP_FORWARD", "JUMP_BACKWARD", "JUMP_BACKWARD_NO_INTERRUPT"),
}

_get_object = vars(_ctypes)["PyObj_FromPtr"]


@cache
def measure_header(marker: object = object()) -> int:
    """The number of words before the first slot, which in this function holds `marker`."""
    if sys.implementation.name == "cpython":
        data = MEMORY[id(sys._getframe()) // WORD + DATA_POINTER] // WORD
        for words in range(MAX_HEADER_WORDS):
            if MEMORY[data + words] & ~BORROWED == id(marker):
                return words
    raise describe_unknown_version("the layout of frames has changed")


def read_slots(frame: FrameType, slots: range) -> list[Any]:
    """The objects in these slots of a running frame. Empty slots are left out."""
    first = MEMORY[id(frame) // WORD + DATA_POINTER] // WORD + measure_header()
    objects = []
    for slot in slots:
        word = MEMORY[first + slot]
        if word > BORROWED and not word & INTEGER:
            objects.append(_get_object(word & ~BORROWED))
    return objects


def count_variables(code: CodeType) -> int:
    """The number of slots below the stack. A name may be in several of the code's tuples."""
    count = code.co_nlocals
    with suppress(IndexError):
        while True:
            code._varname_from_oparg(count)  # type: ignore[attr-defined]
            count += 1
    return count


def find_effect(step: dis.Instruction, jumps: bool = False) -> int:
    """By how much an instruction really changes the depth of the stack."""
    if step.opname == "RETURN_GENERATOR":  # the first `send` pushes a value
        return 1
    return dis.stack_effect(step.opcode, step.arg, jump=jumps)


def find_depths(code: CodeType, steps: list[dis.Instruction]) -> dict[int, int] | None:
    """The depth of the stack before each reachable offset; None if the bytecode is inconsistent."""
    positions = {step.offset: position for position, step in enumerate(steps)}
    handlers = vars(dis)["_parse_exception_table"](code)
    # A handler starts with the exception on the stack, and with `lasti` also the failed offset.
    todo = [(0, 0), *((each.target, each.depth + each.lasti + 1) for each in handlers)]
    depths: dict[int, int] = {}
    while todo:
        offset, depth = todo.pop()
        if depths.get(offset, depth) != depth or not 0 <= depth <= code.co_stacksize:
            return None
        if offset in depths:
            continue
        depths[offset] = depth
        position = positions[offset]
        step = steps[position]
        if step.opcode in JUMPS:
            todo.append((step.argval, depth + find_effect(step, jumps=True)))
        if step.opname not in NO_SUCCESSOR and position + 1 < len(steps):
            todo.append((steps[position + 1].offset, depth + find_effect(step)))
    return depths
