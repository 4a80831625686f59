"""Operands of machine code: typed values in registers and memory.

bool is an i1, int its actual number (numbers.py), everything else its packed bits
(core/lower/layout.py).
Invariant: memory that a value points to does not change while the value is in use.
"""

from __future__ import annotations

from typing import Any

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.lower.layout import layout
from spectrace.core.typed import types
from spectrace.core.typed.ir import Const
from spectrace.engines.native.codegen.emit import Num


@dataclass(frozen=True)
class Mem:
    """A memory location: a pointer to words, a word offset, and a bit offset from the low end of
    that word.
    """

    ptr: str
    word: Num = 0
    shift: Num = 0


@dataclass(frozen=True)
class Val:
    """A typed value, in a register (`x`) or in memory (`mem`).

    `const`: its value, if known at compile time.
    """

    type: types.Type
    x: Any = None
    mem: Mem | None = None
    const: Const | None = None


def in_memory(t: types.Type) -> bool:
    """Is a value too large for a register?"""
    return layout(t).wide and not isinstance(t, types.Int)


def tag_bits(t: types.Type) -> int:
    return 1 if isinstance(t, types.Option) else (len(t.variants) - 1).bit_length()  # type: ignore[attr-defined]


def part_types(t: types.Type) -> tuple[types.Type, ...]:
    """The types of the parts of a product."""
    if isinstance(t, types.Record):
        return tuple(f for _, f in t.fields)
    assert isinstance(t, types.Tuple)
    return t.elems


__all__ = ["Mem", "Val", "in_memory", "part_types", "tag_bits"]
