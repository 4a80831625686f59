"""Builds the sorted slots of a set or bag in vector registers, without branches.

The vector starts with the greatest number in every lane. To insert x, each lane takes the middle
one of its left neighbour, x and itself, which is three instructions for all lanes.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import groupby

from spectrace.engines.native.codegen.llvm.emit import Num, format_num, ones
from spectrace.engines.native.codegen.llvm.module import Emitter
from spectrace.engines.native.codegen.values.compounds import set_length
from spectrace.engines.native.codegen.values.operands import Val
from spectrace.spec.lower.layout import WORD, layout
from spectrace.spec.typed import types

LANE_BITS = (16, 32, 64)
MIN_VECTOR_BITS = 128
MAX_VECTOR_BITS = 2048


def _choose_vector(t: types.Type) -> tuple[int, int] | None:
    """The number of lanes for the slots of a set or bag, and their width."""
    array = layout(t).array
    if not (array and array.per and array.bits and array.n):
        return None
    width = next(width for width in LANE_BITS if width >= array.bits)
    lanes = max(1 << (array.n - 1).bit_length(), MIN_VECTOR_BITS // width)
    return (lanes, width) if lanes * width <= MAX_VECTOR_BITS else None


def fits_vector(t: types.Type) -> bool:
    """Can `SortedSlots` build a set or bag of this type?"""
    return _choose_vector(t) is not None


class SortedSlots:
    """A set or bag under construction. The caller inserts no element of a set twice."""

    def __init__(self, gen: Emitter, t: types.Type) -> None:
        shape = _choose_vector(t)
        assert shape
        self.gen = gen
        self.fn = gen.fn
        self.type = t
        self.lanes, self.width = shape
        self._vector = f"<{self.lanes} x i{self.width}>"
        self._words = self.lanes * self.width // WORD
        self._slots = gen.fn.alloca(self._words)
        self._store(self._constant([-1] * self.lanes, self.width))

    def insert(self, raw: Num) -> None:
        """Inserts an element, given by its packed bits."""
        slots = self._load()
        indices = self._constant([self.lanes, *range(self.lanes - 1)], 32)
        operands = f"{self._vector} {slots}, {self._vector} zeroinitializer"
        left = self.fn.emit(f"shufflevector {operands}, <{self.lanes} x i32> {indices}")
        new = self._repeat(raw)
        greater = self._select("ugt", left, new, left, new)
        self._store(self._select("ult", greater, slots, greater, slots))

    def write(self, result: Val, length: Num) -> None:
        """Writes the collection to a temporary, after this many elements were inserted."""
        fn = self.fn
        array = layout(self.type).array
        assert array
        positions = self._constant(range(self.lanes), self.width)
        used = self._select("ult", positions, self._repeat(length), self._load(), "zeroinitializer")
        chunks = fn.emit(f"bitcast {self._vector} {used} to <{self._words} x i64>")
        per_chunk = WORD // self.width
        words: list[Num] = [0] * layout(self.type).words
        runs = groupby(range(array.n), lambda i: (i // per_chunk, array.at(i).word))
        for (chunk, word), run in runs:
            slots = list(run)
            bits = fn.emit(f"extractelement <{self._words} x i64> {chunks}, i32 {chunk}")
            shifts = [i % per_chunk * self.width for i in slots]
            packed = self._gather(bits, shifts, array.bits)
            words[word] = fn.or_(words[word], fn.shl(packed, array.at(slots[0]).shift))
        for i, packed in enumerate(words):
            fn.store(packed, result.location.ptr, i)
        set_length(self.gen, result, length)

    def _gather(self, word: Num, shifts: list[int], bits: int) -> Num:
        """The fields of a word that start at these shifts, moved together."""
        fn = self.fn
        if self.gen.module.use_bmi2:
            return fn.pext(word, sum(ones(bits) << shift for shift in shifts))
        return fn.join([(fn.bit_field(word, at, bits), i * bits) for i, at in enumerate(shifts)])

    def _constant(self, numbers: Iterable[int], width: int) -> str:
        return "<" + ", ".join(f"i{width} {number}" for number in numbers) + ">"

    def _repeat(self, number: Num) -> str:
        fn = self.fn
        lane = f"i{self.width} {format_num(fn.resize(number, WORD, self.width), self.width)}"
        first = fn.emit(f"insertelement {self._vector} poison, {lane}, i32 0")
        operands = f"{self._vector} {first}, {self._vector} poison"
        return fn.emit(f"shufflevector {operands}, <{self.lanes} x i32> zeroinitializer")

    def _select(self, predicate: str, a: str, b: str, then: str, orelse: str) -> str:
        holds = self.fn.emit(f"icmp {predicate} {self._vector} {a}, {b}")
        operands = f"{self._vector} {then}, {self._vector} {orelse}"
        return self.fn.emit(f"select <{self.lanes} x i1> {holds}, {operands}")

    def _load(self) -> str:
        return self.fn.emit(f"load {self._vector}, ptr {self._slots}, align 8")

    def _store(self, slots: str) -> None:
        self.fn.emit_void(f"store {self._vector} {slots}, ptr {self._slots}, align 8")
