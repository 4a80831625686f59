"""Emits code that renames identities in a packed state by moving groups of bits, many at once.

A *sort* is a set of interchangeable *identities*, such as servers. Symmetry reduction permutes them
for every successor (symmetry.py). Unpacking and rebuilding each value for that would be slow.

A renaming reorders the entries of a map over a sort. It also reorders the bits of a *mask*, a set
with one bit for each possible element, if the elements have a field of that sort. The position of
an element's bit is its *rank*, a mixed-radix number with a digit for each field. For a set of pairs
(server, flag) with three servers, the rank is `server + 3 * flag`:

    bit      5  4  3  2  1  0
    server   2  1  0  2  1  0      stride 1; server 0 has the bits 0b001001

The places of one identity lie a fixed *stride* after those of the one before. So all places of a
word with the same stride are moved by one shift for each identity i:

    result |= ((word >> (i * stride)) & bits_of_identity_0) << (new_index[i] * stride)

Moves within an entry and moves of whole entries commute, since all entries have the same layout.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import cache

from spectrace.core.engines.native.codegen.llvm.emit import FunctionBuilder, Num, ones
from spectrace.core.engines.native.codegen.values.operands import part_types
from spectrace.core.spec.lower.layout import WORD, is_mask, is_number, layout
from spectrace.core.spec.typed import types

MAX_MOVED = 8  # the most identities of a sort, and entries of a map, that are handled this way
MAX_MASK_BITS = 256  # the widest mask that is handled as one number


@cache
def has_identities(t: types.Type) -> bool:
    """Can a renaming change a value of this type?"""
    return any(types.card(sort) > 1 for sort in types.sorts_in(t))


def is_movable(t: types.Type) -> bool:
    """Can `Moves` take a value of this type apart?"""
    match t:
        case types.Set(elem, _):
            return is_mask(t) and layout(t).bits <= MAX_MASK_BITS and _has_digits(elem)
        case types.Record() | types.Tuple():
            return not layout(t).wide
        case types.MapOf(key, _):
            is_simple = isinstance(key, types.Sort) or not has_identities(key)
            return is_simple and types.card(key) <= MAX_MOVED and not layout(t).wide
    return False


def _has_digits(t: types.Type) -> bool:
    """Is each identity in a value of this type a digit of its rank?"""
    match t:
        case _ if not has_identities(t):
            return True
        case types.Sort():
            return types.card(t) <= MAX_MOVED
        case types.Option(elem):
            return is_number(t) and _has_digits(elem)
        case types.Record() | types.Tuple():
            return all(map(_has_digits, part_types(t)))
    return False


class Moves:
    """What a renaming does to the values that are packed into one number."""

    def __init__(self) -> None:
        # the bits that belong to the first identity, by its sort and the stride
        self.masks: dict[tuple[types.Sort, int], int] = {}
        # the type and the shift of each part that must be renamed on its own, before the moves
        self.rest: list[tuple[types.Type, int]] = []

    def add(self, t: types.Type, shift: int) -> None:
        """Adds a value of this type that starts at this bit."""
        if not has_identities(t) or not layout(t).bits:
            return
        shape = layout(t)
        match t:
            case _ if not is_movable(t):
                self.rest.append((t, shift))
            case types.Set(elem, _):
                self._add_digits(elem, 1, types.card(elem), shift)
            case types.MapOf(key, entry):
                bits = layout(entry).bits
                if isinstance(key, types.Sort) and has_identities(key):
                    self._add_mask(key, bits, ones(bits) << shift)
                for i in range(types.card(key)):
                    self.add(entry, shift + i * bits)
            case _:
                for part, slot in zip(part_types(t), shape.parts, strict=True):
                    self.add(part, shift + slot.shift)

    def _add_digits(self, t: types.Type, stride: int, elements: int, shift: int) -> None:
        """Adds the moves for one field, of type t, of the elements of a mask.

        stride: the weight of that field's digit in the rank of an element.
        elements, shift: the number of bits of the mask, and its first bit.
        """
        if not has_identities(t):
            return
        if isinstance(t, types.Record | types.Tuple):
            for part in part_types(t):
                self._add_digits(part, stride, elements, shift)
                stride *= types.card(part)
            return
        sort = t.elem if isinstance(t, types.Option) else t
        assert isinstance(sort, types.Sort)
        radix = types.card(t)
        first = radix - types.card(sort)  # the digit of identity 0; in an option, `none` is before
        mask = sum(1 << rank for rank in range(elements) if rank // stride % radix == first)
        self._add_mask(sort, stride, mask << shift)

    def _add_mask(self, sort: types.Sort, stride: int, mask: int) -> None:
        self.masks[sort, stride] = self.masks.get((sort, stride), 0) | mask

    def emit(
        self, fn: FunctionBuilder, raw: Num, bits: int, rename: Callable[[types.Sort, int], Num]
    ) -> Num:
        """Applies the moves to a number of `bits` bits. `rename` gives an identity's new index."""
        for (sort, stride), mask in self.masks.items():
            count = types.card(sort)
            moved = sum(mask << i * stride for i in range(count))
            result = fn.bin("and", raw, ~moved, bits)
            for i in range(count):
                own = fn.bin("and", fn.lshr(raw, i * stride, bits), mask, bits)
                shift = fn.resize(fn.mul(rename(sort, i), stride), WORD, bits, sign=False)
                result = fn.or_(result, fn.shl(own, shift, bits), bits)
            raw = result
        return raw
