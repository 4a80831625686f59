"""Emits LLVM code that converts between values and their ranks.

The *rank* of a value is its position among all values of its type. Generated code needs it as the
index of a key in a map, as the bit of an element in a set, and as the counter of a loop over a
type. It must agree with `rank` and `unrank` in spec/lower/packing.py.

    scalar              its packed bits
    option              0 for none, else 1 + the rank of the value
    record, tuple, map  a mixed-radix number, with the first part as the lowest digit
    union, sequence     the variants in order, or the shorter sequences first
    set as a bit mask   that mask
    other sets, bags    the index in a table of all values, since there is no formula

So in a pair of `0..2` and bool, (2, true) has the rank 2 + 3 * 1 = 5. Its packed bits differ,
because there the first part takes two whole bits.

Generated code may convert an invalid rank as long as it does not use the result, which is then
arbitrary.
"""

from __future__ import annotations

from collections.abc import Sequence

from spectrace.core.engines.native.codegen.llvm.emit import Num, ones
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.comparisons import are_equal, select_value
from spectrace.core.engines.native.codegen.values.compounds import (
    get_element,
    get_length,
    get_part,
    get_payload,
    get_variant,
    is_some,
    is_variant,
    make_array,
    make_product,
    make_some,
    make_variant,
)
from spectrace.core.engines.native.codegen.values.operands import Mem, Val, part_types
from spectrace.core.engines.native.codegen.values.packed import (
    as_word,
    decode,
    encode,
    make_constant,
    to_register,
)
from spectrace.core.spec.lower.layout import WORD, is_number, is_tabled, layout, rank_table
from spectrace.core.spec.lower.packing import pack, unrank
from spectrace.core.spec.typed import types

LISTED_RANKS = 512  # the most values of a type for which `look_up_rank` uses a table


def to_rank(gen: Emitter, value: Val) -> Num:
    """The position of a value among those of its type."""
    fn = gen.fn
    match value.type:
        case types.Bool() | types.Int() | types.Enum() | types.Sort() | types.Unknown():
            return encode(gen, value)
        case types.Option():
            if is_number(value.type):
                return encode(gen, value)
            if_some = fn.add(to_rank(gen, get_payload(gen, value)), 1)
            return fn.select(is_some(gen, value), if_some, 0)
        case types.Record() | types.Tuple():
            count = len(part_types(value.type))
            return _combine_ranks(gen, [get_part(gen, value, i) for i in range(count)])
        case types.MapOf(key, _):
            return _combine_ranks(gen, [get_element(gen, value, i) for i in range(types.card(key))])
        case _ if is_tabled(value.type):
            return _search_table(gen, value)
        case types.Set():
            return as_word(gen, value)
        case types.Union(records):
            result: Num = 0
            first = 0  # the rank of the first value of this variant
            for record in records:
                if_variant = fn.add(to_rank(gen, get_variant(gen, value, record.name)), first)
                result = fn.select(is_variant(gen, value, record.name), if_variant, result)
                first += types.card(record)
            return result
        case types.Seq(elem, int(capacity)):
            # The elements beyond the length are zero, so they add nothing to the number.
            digits = _combine_ranks(gen, [get_element(gen, value, i) for i in range(capacity)])
            length = get_length(gen, value)
            result = digits
            shorter = 0  # the number of sequences with at most i elements
            for i in range(capacity):
                shorter += types.card(elem) ** i
                result = fn.select(fn.icmp("eq", length, i + 1), fn.add(digits, shorter), result)
            return result
    raise AssertionError(value.type)


def _combine_ranks(gen: Emitter, parts: list[Val]) -> Num:
    """The mixed-radix number whose digits are the ranks of the parts, lowest first."""
    result: Num = 0
    stride = 1
    for part in parts:
        result = gen.fn.add(result, gen.fn.mul(to_rank(gen, part), stride))
        stride *= types.card(part.type)
    return result


def _search_table(gen: Emitter, value: Val) -> Num:
    """Finds the rank of a value by a linear search in the table of its type."""
    fn = gen.fn
    result = fn.variable(0)
    with fn.loop(types.card(value.type)) as (i, _, _):
        matches = are_equal(gen, _read_table(gen, i, value.type), value)
        fn.store(fn.select(matches, i, fn.load(result)), result)
    return fn.load(result)


def _read_table(gen: Emitter, i: Num, t: types.Type) -> Val:
    """The value of rank i in the table of its type; an arbitrary value for an invalid rank."""
    fn = gen.fn
    if not isinstance(i, int):
        i = fn.select(fn.icmp("ult", i, types.card(t)), i, 0)
    ptr = gen.module.add_constant([word for value in rank_table(t)[0] for word in pack(t, value)])
    entry = Val(t, mem=Mem(ptr, fn.mul(i, layout(t).words)))
    return entry if layout(t).wide else to_register(gen, entry)


def look_up_rank(gen: Emitter, i: Num, t: types.Type) -> Val:
    """Emits the value of a valid rank. Optimised code uses a table instead of divisions."""
    if gen.module.unoptimised or types.is_scalar(t) or layout(t).wide:
        return from_rank(gen, i, t)
    if not 1 < types.card(t) <= LISTED_RANKS:
        return from_rank(gen, i, t)
    words = [pack(t, unrank(t, k))[0] for k in range(types.card(t))]
    if words == list(range(len(words))):
        return decode(gen, i, t)
    return decode(gen, gen.fn.load(gen.module.add_constant(words), i), t)


def from_rank(gen: Emitter, i: Num, t: types.Type) -> Val:
    """The value of rank i."""
    if isinstance(i, int):
        return make_constant(gen, t, unrank(t, i & ones(WORD)))
    fn = gen.fn
    match t:
        case types.Bool() | types.Int() | types.Enum() | types.Sort() | types.Unknown():
            return decode(gen, i, t)
        case types.Option(elem):
            if is_number(t):
                return Val(t, i)
            if_some = make_some(gen, t, from_rank(gen, fn.sub(i, 1), elem))
            return select_value(gen, fn.is_nonzero(i), if_some, make_constant(gen, t, None))
        case types.Record() | types.Tuple():
            return make_product(gen, t, _split_rank(gen, i, part_types(t)))
        case types.MapOf(key, entry):
            return make_array(gen, t, _split_rank(gen, i, [entry] * types.card(key)))
        case _ if is_tabled(t):
            return _read_table(gen, i, t)
        case types.Set():
            return Val(t, i)
        case types.Union(records):
            result = None
            first = 0  # the rank of the first value of this variant
            for record in records:
                variant = make_variant(gen, t, from_rank(gen, fn.sub(i, first), record))
                if result is None:
                    result = variant
                else:
                    result = select_value(gen, fn.icmp("slt", i, first), result, variant)
                first += types.card(record)
            assert result
            return result
        case types.Seq(elem, int(capacity)):
            result = make_constant(gen, t, ())
            first = 1  # the rank of the first sequence of this length
            for length in range(1, capacity + 1):
                elements = _split_rank(gen, fn.sub(i, first), [elem] * length)
                is_shorter = fn.icmp("slt", i, first)
                result = select_value(gen, is_shorter, result, make_array(gen, t, elements))
                first += types.card(elem) ** length
            return result
    raise AssertionError(t)


def _split_rank(gen: Emitter, i: Num, digit_types: Sequence[types.Type]) -> list[Val]:
    """Emits the digits of a mixed-radix number, lowest first, as values of these types."""
    parts = []
    for t in digit_types[:-1]:
        parts.append(from_rank(gen, gen.fn.bin("urem", i, types.card(t)), t))
        i = gen.fn.bin("udiv", i, types.card(t))
    if digit_types:
        parts.append(from_rank(gen, i, digit_types[-1]))
    return parts


def get_entry(gen: Emitter, collection: Val, key: Val) -> Val:
    """`collection[key]` for a map or a sequence."""
    return get_element(gen, collection, to_position(gen, collection, key))


def to_position(gen: Emitter, collection: Val, key: Val) -> Num:
    """The position of `collection[key]` in the array of a map or a sequence."""
    return to_rank(gen, key) if isinstance(collection.type, types.MapOf) else as_word(gen, key)
