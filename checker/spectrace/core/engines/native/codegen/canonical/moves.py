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

The fields that hold an identity are renamed together too. A few operations on the bits of the word
give the *places* of each value: a mask with the lowest bit of each field that has this value. Then

    result += places_of_identity_i * (new_index[i] - i)

What a field means may depend on a tag or a length. The places of a tag are found in the same way,
and are the `Guard` of its payload. So a word full of messages is renamed without a branch.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator
from functools import cache
from typing import NamedTuple

from spectrace.core.engines.native.codegen.llvm.emit import FunctionBuilder, Num, ones
from spectrace.core.engines.native.codegen.values.operands import part_types
from spectrace.core.spec.lower.layout import WORD, Array, is_mask, is_number, layout
from spectrace.core.spec.typed import types

MAX_MOVED = 8  # the most identities of a sort that are handled this way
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
        case _ if layout(t).wide:
            return False
        case types.Record() | types.Tuple():
            return True
        case types.MapOf(key, _):
            return _has_digits(key) and types.card(key) <= WORD
        case types.Seq(elem, _):
            return is_guardable(elem)
    return is_guardable(t)


def is_guardable(t: types.Type) -> bool:
    """Can `Moves` rename all of such a value, even if only a `Guard` tells where it is?"""
    match t:
        case _ if layout(t).wide:
            return False
        case _ if not has_identities(t):
            return True
        case types.Sort():
            return _has_digits(t)
        case types.Option(elem):
            return is_guardable(elem)
        case types.Record() | types.Tuple():
            return all(map(is_guardable, part_types(t)))
        case types.Union(records):
            return all(map(is_guardable, records))
        case types.MapOf(_, entry):
            return is_movable(t) and is_guardable(entry)
    return isinstance(t, types.Set) and is_movable(t)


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


class Guard(NamedTuple):
    """The places of the values that are present, such as the messages of one kind."""

    places: Num = 1
    depth: int = 0  # the number of tags and lengths on which they depend


ALWAYS = Guard()
Masks = defaultdict[Guard, int]  # some bits, relative to each place of a guard


class Moves:
    """What a renaming does to the values that are packed into the number `raw`, of `bits` bits."""

    def __init__(self, fn: FunctionBuilder, raw: Num, bits: int = WORD) -> None:
        self.fn = fn
        self.raw = raw
        self.bits = bits
        # the bits that belong to the first identity, by the guard's depth, the sort and the stride
        self._masks: dict[tuple[int, types.Sort, int], Masks] = defaultdict(lambda: Masks(int))
        # the places of the identities and optional identities, by their type
        self._fields: dict[types.Type, Masks] = defaultdict(lambda: Masks(int))
        # the type and the shift of each part that must be renamed on its own, before the moves
        self.rest: list[tuple[types.Type, int]] = []

    def add(self, t: types.Type, places: int = 1, guard: Guard = ALWAYS) -> None:
        """Adds values of this type that start at the set bits of `places`."""
        if not has_identities(t) or not layout(t).bits:
            return
        shape = layout(t)
        is_single = guard == ALWAYS and places.bit_count() == 1
        match t:
            case _ if not is_movable(t) or (is_single and shape.kind == "scalar"):
                self.rest += [(t, shift) for shift in _list_bits(places)]
            case _ if shape.kind == "scalar":
                self._fields[t][guard] |= places
            case types.Set(elem, _):
                self._add_entries(elem, 1, places, guard)
            case types.MapOf(key, entry):
                bits = layout(entry).bits
                self._add_entries(key, bits, places, guard)
                self.add(entry, places * _repeat(types.card(key), bits), guard)
            case types.Option(elem):
                self._add_variants(t, (types.BOOL, elem), places, guard)  # `none` has no identity
            case types.Union(records):
                self._add_variants(t, records, places, guard)
            case types.Seq():
                assert shape.array
                for shift in _list_bits(places):
                    length = self.fn.bit_field(self.raw, shift, shape.array.slot.shift)
                    self.add_slots(shape.array, length, shift + shape.array.slot.shift)
            case _:
                for part, slot in zip(part_types(t), shape.parts, strict=True):
                    self.add(part, places << slot.shift, guard)

    def add_slots(self, array: Array, count: Num, shift: int) -> None:
        """Adds the first `count` elements in a word of an array, which start at this bit."""
        unused_bits = self.fn.mul(self.fn.sub(array.per, count), array.bits)
        used = self.fn.lshr(_repeat(array.per, array.bits), unused_bits)
        self.add(array.elem, 1 << shift, Guard(used, 1))

    def _add_variants(
        self, t: types.Type, variants: tuple[types.Type, ...], places: int, guard: Guard
    ) -> None:
        """Adds values that begin with a tag, which selects the type of their payload."""
        payload = 1 << layout(t).parts[1].shift
        by_tag = self._split_by_value(self.fn.mul(guard.places, places), len(variants))
        for variant, tagged in zip(variants, by_tag, strict=True):
            self.add(variant, payload, Guard(tagged, guard.depth + 1))

    def _add_entries(self, key: types.Type, bits: int, places: int, guard: Guard) -> None:
        """Adds the moves of maps or masks, which have so many bits for each key."""
        for digit, weight in _list_digits(key):
            sort, first = _describe_identity(digit)
            radix = types.card(digit)
            ranks = [rank for rank in range(types.card(key)) if rank // weight % radix == first]
            mask = sum(ones(bits) << rank * bits for rank in ranks)
            self._masks[guard.depth, sort, weight * bits][guard] |= mask * places

    def _split_by_value(self, places: Num, count: int) -> list[Num]:
        """Emits the places of each value, among those of fields with `count` values."""
        by_value = [places]
        for bit in range((count - 1).bit_length()):
            shifted = self.fn.lshr(self.raw, bit)
            for low in range(min(1 << bit, count - (1 << bit))):
                by_value.append(self.fn.and_(by_value[low], shifted))
                by_value[low] = self.fn.xor(by_value[low], by_value[-1])
        return by_value

    def _join(self, masks: Masks) -> Num:
        joined: Num = 0
        for guard, mask in masks.items():
            joined = self.fn.or_(joined, self.fn.mul(guard.places, mask, self.bits), self.bits)
        return joined

    def emit(self, raw: Num, rename: Callable[[types.Sort, int], Num]) -> Num:
        """Finishes a number in which `rest` is renamed. `rename` gives an identity's new index."""
        fn = self.fn
        bits = self.bits
        for t, masks in self._fields.items():
            sort, first = _describe_identity(t)
            for i, places in enumerate(
                self._split_by_value(self._join(masks), types.card(t))[first:]
            ):
                raw = fn.add(raw, fn.mul(places, fn.sub(rename(sort, i), i)))
        # The deepest come first, since the others move the places of their guards.
        for depth, sort, stride in sorted(self._masks, key=lambda key: -key[0]):
            mask = self._join(self._masks[depth, sort, stride])
            moved = fn.mul(mask, _repeat(types.card(sort), stride), bits)
            result = fn.bin("and", raw, fn.xor(moved, -1, bits), bits)
            for i in range(types.card(sort)):
                own = fn.bin("and", fn.lshr(raw, i * stride, bits), mask, bits)
                shift = fn.resize(fn.mul(rename(sort, i), stride), WORD, bits, sign=False)
                result = fn.or_(result, fn.shl(own, shift, bits), bits)
            raw = result
        return raw


def _repeat(count: int, stride: int) -> int:
    return sum(1 << i * stride for i in range(count))


def _list_bits(word: int) -> list[int]:
    return [bit for bit in range(WORD) if word >> bit & 1]


def _list_digits(t: types.Type, weight: int = 1) -> Iterator[tuple[types.Type, int]]:
    """Yields the identities and optional identities in a type, with their weights in its rank."""
    if isinstance(t, types.Record | types.Tuple):
        for part in part_types(t):
            yield from _list_digits(part, weight)
            weight *= types.card(part)
    elif has_identities(t):
        yield t, weight


def _describe_identity(t: types.Type) -> tuple[types.Sort, int]:
    """The sort of a possibly optional identity, and the number that stands for its first one."""
    (sort,) = types.sorts_in(t)
    return sort, types.card(t) - types.card(sort)
