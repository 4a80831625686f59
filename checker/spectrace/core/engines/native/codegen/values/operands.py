"""The operands of generated code: typed values in registers and in memory.

When the code generator compiles an expression of a spec to LLVM IR, the result is a `Val`, which
says where the value will be at run time. Reading a variable emits nothing, and only gives a
location in the packed state. packed.py emits the loads and stores. A `Num` or `Bit` is a number or
condition in the IR: a Python constant, or the name of a register.

In a register, a bool is an i1, an integer is its actual number (numbers.py), and everything else is
its packed bits (spec/lower/layout.py).

Invariant: memory that a value points to does not change while the value is in use.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.native.codegen.llvm.emit import Num
from spectrace.core.spec.lower.layout import MAX_BITS, WORD, TooWide, layout
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.typed import ir, types


@dataclass(frozen=True)
class Mem:
    """A memory location."""

    ptr: str  # a pointer to words
    word: Num = 0  # the offset in words
    shift: Num = 0  # the offset in bits, from the low end of that word


@dataclass(frozen=True)
class Val:
    """A typed value, either in a register or in memory."""

    type: types.Type
    register: Any = None  # a Num or a Bit
    mem: Mem | None = None
    const: ir.Const | None = None  # the value, if it is known at compile time

    @property
    def location(self) -> Mem:
        """The location of a value that is known to be in memory."""
        assert self.mem
        return self.mem


def locate_variable(state: StateLayout, name: str, row: str) -> Val:
    """A variable of the state that the pointer `row` points to."""
    slot = state.slots[name]
    return Val(state.types[name], mem=Mem(row, slot.word, slot.shift))


def needs_memory(t: types.Type) -> bool:
    """Are the values of this type too large for a register?"""
    return layout(t).wide and not isinstance(t, types.Int)


def get_bounds(t: types.Type) -> tuple[int, int]:
    """The least and the greatest number of an integer type."""
    assert isinstance(t, types.Int) and isinstance(t.lo, int) and isinstance(t.hi, int), t
    return t.lo, t.hi


def register_bits(t: types.Type) -> int:
    """The width of a register that holds any number of an integer type. Raises TooWide."""
    bits = 1 + max((x if x >= 0 else ~x).bit_length() for x in get_bounds(t))
    if bits > MAX_BITS:
        raise TooWide(f"a number of {bits:,} bits")
    return -(-bits // WORD) * WORD


def element_type(t: types.Type) -> types.Type:
    assert isinstance(t, types.Set | types.BagOf | types.Seq), t
    return t.elem


def max_length(t: types.Type) -> int:
    """The capacity of a collection that is stored with its length."""
    assert isinstance(t, types.Set | types.BagOf | types.Seq) and isinstance(t.cap, int), t
    return t.cap


def part_types(t: types.Type) -> tuple[types.Type, ...]:
    """The types of the fields of a record, or of the components of a tuple."""
    if isinstance(t, types.Record):
        return tuple(field_type for _, field_type in t.fields)
    assert isinstance(t, types.Tuple)
    return t.elems
