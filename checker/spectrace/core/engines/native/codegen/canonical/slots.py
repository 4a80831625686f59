"""Emits code that sorts the elements of a set or bag again, after a renaming.

The elements lie in *slots*, several to a word. Inserting them one by one would branch on each
comparison. So they are inserted into a vector instead, whose free lanes have the greatest number:

    sorted                    2 5 9 ~
    minimum with the new 4    2 4 4 4
    sorted, moved up a lane   0 2 5 9
    maximum of these two      2 4 5 9
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from spectrace.core.engines.native.codegen.llvm.emit import FunctionBuilder, Num, ones
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.compounds import get_length, set_length
from spectrace.core.engines.native.codegen.values.operands import Val
from spectrace.core.engines.native.codegen.values.packed import encode, get_address
from spectrace.core.spec.lower.layout import Array, layout
from spectrace.core.spec.typed import types

REGISTER_BITS = 256
MAX_VECTOR_BITS = 1024
MAX_SLOTS = 16  # of a word, as the code is repeated for each


@contextmanager
def each_used_word(gen: Emitter, collection: Val) -> Iterator[tuple[Num, Num, Num]]:
    """A loop over the words that hold elements. Yields (index, word, number of its elements)."""
    fn = gen.fn
    shape = layout(collection.type)
    assert shape.array
    per = shape.array.per
    length = get_length(gen, collection)
    if not shape.wide:
        yield 0, encode(gen, collection), length
        return
    with fn.loop(fn.bin("udiv", fn.add(length, per - 1), per)) as (index, _, _):
        remaining = fn.sub(length, fn.mul(index, per))
        count = fn.select(fn.icmp("ult", remaining, per), remaining, per)
        yield index, fn.load(get_address(gen, collection), index), count


def _choose_vector(array: Array) -> tuple[int, int]:
    """The number of lanes for the slots of all words, and the bits of a lane."""
    slots = array.n + -array.n % array.per
    return 1 << (slots - 1).bit_length(), max(8, 1 << (array.bits - 1).bit_length())


def can_sort_slots(t: types.Type) -> bool:
    array = layout(t).array
    if not (array and 1 < array.per <= MAX_SLOTS and array.bits):
        return False
    lanes, bits = _choose_vector(array)
    return lanes * bits <= MAX_VECTOR_BITS


def sort_slots(gen: Emitter, collection: Val) -> None:
    """Sorts a set or bag that has its words to itself."""
    fn = gen.fn
    array = layout(collection.type).array
    assert array
    lanes, bits = _choose_vector(array)
    length = get_length(gen, collection)
    handled = 1  # the greatest length that needs no further code
    # Most collections are far from full, and fit one register.
    for size in sorted({min(lanes, REGISTER_BITS // bits), lanes}):
        most = size - size % array.per
        with fn.only_if(fn.and1(fn.icmp("ult", handled, length), fn.icmp("ule", length, most))):
            _sort_in_vector(gen, collection, array, size, bits)
        handled = most


def _sort_in_vector(gen: Emitter, collection: Val, array: Array, lanes: int, bits: int) -> None:
    fn = gen.fn
    shifts = [array.at(i).shift for i in range(array.per)]
    length = get_length(gen, collection)

    def mask_slots(count: Num) -> Num:
        unused_bits = fn.mul(fn.sub(array.per, count), array.bits)
        return fn.shl(fn.lshr(ones(array.per * array.bits), unused_bits), shifts[0])

    vector = f"<{lanes} x i{bits}>"
    ptr = fn.alloca(max(1, lanes * bits // 64))
    fn.emit_void(f"store {vector} splat (i{bits} -1), ptr {ptr}, align 8")
    with each_used_word(gen, collection) as (_, word, count):
        padded = fn.or_(word, fn.invert(mask_slots(count)))
        ordered = fn.emit(f"load {vector}, ptr {ptr}, align 8")
        for shift in shifts:
            ordered = _insert(fn, ordered, fn.bit_field(padded, shift, array.bits), lanes, bits)
        fn.emit_void(f"store {vector} {ordered}, ptr {ptr}, align 8")
    with each_used_word(gen, collection) as (index, _, count):
        word = 0
        for i, shift in enumerate(shifts):
            lane = fn.emit(
                f"getelementptr [{array.per} x i{bits}], ptr {ptr}, i64 {index}, i64 {i}"
            )
            element = fn.resize(fn.emit(f"load i{bits}, ptr {lane}"), bits, 64, sign=False)
            word = fn.or_(word, fn.shl(element, shift))
        fn.store(fn.and_(word, mask_slots(count)), get_address(gen, collection), index)
    set_length(gen, collection, length)


def _insert(fn: FunctionBuilder, ordered: str, element: Num, lanes: int, bits: int) -> str:
    """Emits the sorted vector with one more element, and without its last lane."""
    vector = f"<{lanes} x i{bits}>"

    def shuffle(source: str, order: list[int]) -> str:
        mask = ", ".join(f"i32 {lane}" for lane in order)
        return fn.emit(
            f"shufflevector {vector} {source}, {vector} zeroinitializer, <{lanes} x i32> <{mask}>"
        )

    def choose(predicate: str, a: str, b: str) -> str:
        is_first = fn.emit(f"icmp {predicate} {vector} {a}, {b}")
        return fn.emit(f"select <{lanes} x i1> {is_first}, {vector} {a}, {vector} {b}")

    first = fn.emit(f"insertelement {vector} poison, i{bits} {fn.resize(element, 64, bits)}, i32 0")
    capped = choose("ult", ordered, shuffle(first, [0] * lanes))
    return choose("ugt", capped, shuffle(ordered, [lanes, *range(lanes - 1)]))
