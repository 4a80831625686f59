"""Emits LLVM code that reads the elements of sets, bags and sequences: loops, and membership.

A set of few possible elements is a *mask* with one bit for each. The index of an element's bit is
its *rank*, its position among the values of its type (ranks.py). Other sets, and bags, have a
length and an array of sorted *slots*; the slots beyond the length are zero. A word holds
`array.per` slots of `array.bits` bits. A value is *wide* if it takes more than one word.

The loops are context managers: the code that the caller emits inside the `with` is the loop's body.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager

from spectrace.core.engines.native.codegen.llvm.emit import Bit, Num
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.comparisons import are_equal
from spectrace.core.engines.native.codegen.values.compounds import get_element, get_length
from spectrace.core.engines.native.codegen.values.numbers import locate_in_range
from spectrace.core.engines.native.codegen.values.operands import Mem, Val, element_type
from spectrace.core.engines.native.codegen.values.packed import as_word, get_address
from spectrace.core.engines.native.codegen.values.ranks import look_up_rank, to_rank
from spectrace.core.spec.lower.layout import Array, is_mask, layout
from spectrace.core.spec.typed import types


def is_mask_set(t: types.Type) -> bool:
    return isinstance(t, types.Set) and is_mask(t)


def is_member(gen: Emitter, element: Val, collection: Val) -> Bit:
    """Is an element in a set?"""
    fn = gen.fn
    t = collection.type
    assert isinstance(t, types.Set)
    if not is_mask(t):
        return fn.is_nonzero(count_occurrences(gen, collection, element))
    if not isinstance(t.elem, types.Int):
        return is_bit_set(gen, collection, to_rank(gen, element))
    in_range, position = locate_in_range(gen, element, t.elem)
    return fn.and1(in_range, is_bit_set(gen, collection, fn.select(in_range, position, 0)))


def is_bit_set(gen: Emitter, mask: Val, position: Num) -> Bit:
    fn = gen.fn
    if not layout(mask.type).wide:
        return fn.is_nonzero(fn.bit_field(as_word(gen, mask), position, 1))
    word = fn.load(get_address(gen, mask), fn.lshr(position, 6))
    return fn.is_nonzero(fn.bit_field(word, fn.and_(position, 63), 1))


def count_occurrences(gen: Emitter, collection: Val, element: Val) -> Num:
    fn = gen.fn
    count = fn.variable(0)
    with each_element(gen, collection) as (other, _):
        fn.store(fn.add(fn.load(count), fn.zext(are_equal(gen, other, element))), count)
    return fn.load(count)


def each_rank(gen: Emitter, mask: Val) -> AbstractContextManager[tuple[Num, str]]:
    """A loop over the ranks of the elements of a mask. The body may remove the current one."""
    shape = layout(mask.type)
    if not shape.wide:
        return gen.fn.each_set_bit(as_word(gen, mask))
    ptr = get_address(gen, mask)
    return gen.fn.each_set_bit(gen.fn.load(ptr), shape.words, ptr)


@contextmanager
def each_element(gen: Emitter, collection: Val) -> Iterator[tuple[Val, str]]:
    """A loop over a set, bag or sequence. Yields (element, label of the next iteration).

    The elements of a bag are visited as often as they occur.
    """
    fn = gen.fn
    shape = layout(collection.type)
    if is_mask_set(collection.type):
        with each_rank(gen, collection) as (i, more):
            yield look_up_rank(gen, i, element_type(collection.type)), more
    elif collection.mem and shape.array and 1 < shape.array.per < shape.array.n:
        with _each_slot_across_words(gen, collection, shape.array) as iteration:
            yield iteration
    else:
        with fn.loop(get_length(gen, collection)) as (i, more, _):
            yield get_element(gen, collection, i), more


@contextmanager
def _each_slot_across_words(
    gen: Emitter, collection: Val, array: Array
) -> Iterator[tuple[Val, str]]:
    """Emits the loop of `each_element` for several words of several slots each.

    It keeps the word and the shift in variables, which saves a division in each iteration.
    """
    fn = gen.fn
    next_word = fn.variable(collection.location.word)
    next_shift = fn.variable(0)
    with fn.loop(get_length(gen, collection)) as (_, more, _):
        word = fn.load(next_word)
        shift = fn.load(next_shift)
        ends_word = fn.icmp("eq", shift, (array.per - 1) * array.bits)
        fn.store(fn.add(word, fn.zext(ends_word)), next_word)
        fn.store(fn.select(ends_word, 0, fn.add(shift, array.bits)), next_shift)
        yield Val(array.elem, mem=Mem(collection.location.ptr, word, shift)), more


def lowest_bits(array: Array) -> int:
    """A mask with the lowest bit of each slot of a word."""
    return sum(1 << (i * array.bits) for i in range(array.per))
