"""Emits the LLVM code of the spec language's primitive operators, such as union and concatenation.

Each operator is defined once, in a table (spec/typed/operators/). Its entry `native` says how to
compile it, as in `lambda g, n, a, b: g.seq_concat(n.type, a, b)`. There `g` is a `NativeOperators`
object, which is passed in because the core cannot import an engine. The methods may assume that
their operator is defined on the arguments: the lowered program has checked that before.

Operands are packed values (`Val`). A *narrow* one fits in a word and is mostly computed by shifts;
a *wide* one is built in memory on the stack. A set is either a *mask* with a bit for each possible
element, or a length with an array of sorted *slots*.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from spectrace.core.engines.native.codegen.llvm.emit import Bit, Num
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.comparisons import are_equal, is_less
from spectrace.core.engines.native.codegen.values.compounds import (
    get_element,
    get_length,
    get_part,
    get_payload,
    get_variant,
    is_variant,
    make_array,
    make_product,
    make_variant,
    replace_part,
    set_element,
    set_length,
)
from spectrace.core.engines.native.codegen.values.conversions import convert, fits_type
from spectrace.core.engines.native.codegen.values.elements import (
    count_occurrences,
    each_element,
    is_member,
)
from spectrace.core.engines.native.codegen.values.numbers import calculate, floor_divmod
from spectrace.core.engines.native.codegen.values.operands import Val
from spectrace.core.engines.native.codegen.values.packed import (
    allocate,
    as_bit,
    as_word,
    copy_to_stack,
    get_address,
    load_if_small,
    make_constant,
)
from spectrace.core.engines.native.codegen.values.ranks import get_entry, to_position, to_rank
from spectrace.core.engines.native.codegen.values.updates import insert_element, remove_element
from spectrace.core.spec.lower.layout import WORD, is_mask, layout
from spectrace.core.spec.typed import types


class NativeOperators:
    """Emits the code of primitive operators. `t` is the type of the result."""

    def __init__(self, gen: Emitter) -> None:
        self.gen = gen
        self.constant = partial(make_constant, gen)
        self.equal = partial(are_equal, gen)
        self.less = partial(is_less, gen)
        self.fits = partial(fits_type, gen)
        self.arith = partial(calculate, gen)
        self.product = partial(make_product, gen)
        self.part = partial(get_part, gen)
        self.payload = partial(get_payload, gen)
        self.inject = partial(make_variant, gen)
        self.is_variant = partial(is_variant, gen)
        self.project = partial(get_variant, gen)
        self.length = partial(get_length, gen)
        self.set_member = partial(is_member, gen)
        self.index = partial(get_entry, gen)
        self.seq_literal = partial(make_array, gen)
        self.bag_count = partial(count_occurrences, gen)

    # logic and integers

    def not1(self, a: Val) -> Bit:
        return self.gen.fn.not1(as_bit(self.gen, a))

    def floor_div(self, t: types.Type, a: Val, b: Val) -> Num:
        return floor_divmod(self.gen, t, a, b)[0]

    def floor_mod(self, t: types.Type, a: Val, b: Val) -> Num:
        return floor_divmod(self.gen, t, a, b)[1]

    # records and tuples

    def with_part(self, whole: Val, i: int, part: Val) -> Val:
        return replace_part(self.gen, whole, lambda copy: get_part(self.gen, copy, i), part)

    # sets

    def set_literal(self, t: types.Set, elements: Sequence[Val]) -> Val:
        gen = self.gen
        if is_mask(t) and not layout(t).wide:
            return Val(t, gen.fn.join([(1, to_rank(gen, element)) for element in elements]))
        result = allocate(gen, t)
        for element in elements:
            insert_element(gen, result, element)
        return load_if_small(gen, result)

    def set_merge(self, op: str, t: types.Set, a: Val, b: Val) -> Val:
        """The union ("or"), intersection ("and") or difference ("andnot") of two sets."""
        if is_mask(t):
            return _merge_masks(self.gen, op, t, a, b)
        return _merge_slots(self.gen, op, t, a, b)

    # maps and sequences

    def with_index(self, collection: Val, key: Val, entry: Val) -> Val:
        gen = self.gen
        position = to_position(gen, collection, key)
        return replace_part(gen, collection, lambda copy: get_element(gen, copy, position), entry)

    def seq_concat(self, t: types.Seq, a: Val, b: Val) -> Val:
        gen = self.gen
        fn = gen.fn
        shape = layout(t)
        a_length = get_length(gen, a)
        b_length = get_length(gen, b)
        if not shape.wide:
            assert shape.array
            front = _get_packed_elements(gen, a)
            back = _get_packed_elements(gen, b)
            elements = fn.or_(front, fn.shl(back, fn.mul(a_length, shape.array.bits)))
            return _make_narrow_sequence(gen, t, fn.add(a_length, b_length), elements)
        result = allocate(gen, t)
        _copy_elements(gen, a, result, a_length)
        _copy_elements(gen, b, result, b_length, target_start=a_length)
        set_length(gen, result, fn.add(a_length, b_length))
        return result

    def seq_slice(self, t: types.Seq, sequence: Val, start: Val, stop: Val) -> Val:
        gen = self.gen
        fn = gen.fn
        shape = layout(t)
        size = get_length(gen, sequence)
        ends = as_word(gen, start), as_word(gen, stop)
        first, last = (fn.select(fn.icmp("ult", end, size), end, size) for end in ends)
        length = fn.sub(last, first)
        if not shape.wide:
            assert shape.array
            elements = _get_packed_elements(gen, sequence)
            shift = fn.mul(first, shape.array.bits)
            if not (isinstance(shift, int) and shift < WORD):
                shift = fn.and_(shift, WORD - 1)  # a longer shift would be poison
            elements = fn.lshr(elements, shift)
            mask = fn.sub(fn.shl(1, fn.mul(length, shape.array.bits)), 1)
            return _make_narrow_sequence(gen, t, length, fn.and_(elements, mask))
        result = allocate(gen, t)
        _copy_elements(gen, sequence, result, length, source_start=first)
        set_length(gen, result, length)
        return result

    # bags

    def bag_add(self, t: types.BagOf, bag: Val, element: Val) -> Val:
        gen = self.gen
        result = allocate(gen, t)
        length = get_length(gen, bag)
        _copy_elements(gen, bag, result, length)
        set_length(gen, result, length)
        insert_element(gen, result, element)
        return load_if_small(gen, result)

    def bag_remove(self, t: types.BagOf, bag: Val, element: Val) -> Val:
        gen = self.gen
        result = copy_to_stack(gen, bag)
        # The element is in the bag, so it fits the type.
        remove_element(gen, result, convert(gen, element, t.elem))
        return load_if_small(gen, result)


def _merge_masks(gen: Emitter, op: str, t: types.Set, a: Val, b: Val) -> Val:
    fn = gen.fn

    def merge(x: Num, y: Num) -> Num:
        return fn.and_(x, fn.invert(y)) if op == "andnot" else fn.bin(op, x, y)

    a = convert(gen, a, types.Set(t.elem))
    b = convert(gen, b, types.Set(t.elem))
    if not layout(t).wide:
        return Val(t, merge(as_word(gen, a), as_word(gen, b)))
    result = allocate(gen, t, zero=False)
    a_ptr = get_address(gen, a)
    b_ptr = get_address(gen, b)
    for i in fn.each_word(layout(t).words):
        fn.store(merge(fn.load(a_ptr, i), fn.load(b_ptr, i)), result.location.ptr, i)
    return result


def _merge_slots(gen: Emitter, op: str, t: types.Set, a: Val, b: Val) -> Val:
    fn = gen.fn
    result = allocate(gen, t)
    if op == "or":
        for operand in (a, b):
            with each_element(gen, operand) as (element, _):
                insert_element(gen, result, element)
    else:
        with each_element(gen, a) as (element, more):
            in_b = is_member(gen, element, b)
            fn.continue_if(in_b if op == "and" else fn.not1(in_b), more)
            insert_element(gen, result, element)
    return load_if_small(gen, result)


def _copy_elements(
    gen: Emitter, source: Val, target: Val, count: Num, source_start: Num = 0, target_start: Num = 0
) -> None:
    """Copies elements to a target that is zero from `target_start` on."""
    fn = gen.fn
    if target_start == 0 and _have_same_words(source.type, target.type):
        _copy_by_words(gen, source, target, count, source_start)
        return
    with fn.loop(count) as (i, _, _):
        position = fn.add(target_start, i)
        set_element(gen, target, position, get_element(gen, source, fn.add(source_start, i)))


def _have_same_words(a: types.Type, b: types.Type) -> bool:
    """Do both keep the same elements in words of their own, several to a word?"""
    x, y = layout(a).array, layout(b).array
    if not (x and y and layout(a).wide and layout(b).wide):
        return False
    return x.elem == y.elem and x.per == y.per > 1 and x.slot.shift == y.slot.shift == 0 < x.bits


def _copy_by_words(gen: Emitter, source: Val, target: Val, count: Num, start: Num) -> None:
    """Makes each word of the target from two neighbouring words of the source."""
    fn = gen.fn
    old, new = layout(source.type).array, layout(target.type).array
    assert old and new
    read = fn.word(get_address(gen, source), old.slot.word)
    written = fn.word(get_address(gen, target), new.slot.word)
    first = fn.bin("udiv", start, old.per)
    skipped = fn.sub(start, fn.mul(first, old.per))
    kept = fn.sub(old.per, skipped)
    with fn.loop(count) as (i, _, done):
        left = fn.sub(count, fn.mul(i, old.per))
        fn.continue_if(fn.icmp("slt", 0, left), done)
        taken = fn.select(fn.icmp("ult", left, old.per), left, old.per)
        at = fn.add(first, i)
        word = fn.variable(fn.lshr(fn.load(read, at), fn.mul(skipped, old.bits)))
        with fn.only_if(fn.icmp("ult", kept, taken)):
            upper = fn.shl(fn.load(read, fn.add(at, 1)), fn.mul(kept, old.bits))
            fn.store(fn.or_(fn.load(word), upper), word)
        mask = fn.lshr(-1, fn.sub(WORD, fn.mul(taken, old.bits)))
        fn.store(fn.and_(fn.load(word), mask), written, i)


def _get_packed_elements(gen: Emitter, sequence: Val) -> Num:
    """The elements of a narrow sequence, without its length."""
    array = layout(sequence.type).array
    assert array
    if array.slot.shift >= WORD:
        return 0
    return gen.fn.bit_field(as_word(gen, sequence), array.slot.shift, array.bits * array.n)


def _make_narrow_sequence(gen: Emitter, t: types.Seq, length: Num, elements: Num) -> Val:
    shape = layout(t)
    assert shape.array
    return Val(t, gen.fn.join([(length, shape.parts[0].shift), (elements, shape.array.slot.shift)]))
