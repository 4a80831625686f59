"""Emits LLVM code for the equality and order of values, and for the choice between two values.

A `Val` is a typed operand of the generated code, and a `Bit` a condition in it. Equal values of a
type have equal packed bits (spec/lower/layout.py), so equality compares one word, or all words of a
*wide* value. Integers are compared as numbers, since their types may have different ranges.
"""

from __future__ import annotations

from spectrace.core.engines.native.codegen.llvm.emit import Bit
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.compounds import get_part, get_payload, is_some
from spectrace.core.engines.native.codegen.values.numbers import compare_numbers
from spectrace.core.engines.native.codegen.values.operands import Mem, Val, part_types
from spectrace.core.engines.native.codegen.values.packed import as_bit, as_word, get_address
from spectrace.core.spec.lower.layout import is_number, layout
from spectrace.core.spec.typed import types


def are_equal(gen: Emitter, a: Val, b: Val) -> Bit:
    fn = gen.fn
    if isinstance(a.type, types.Int) and isinstance(b.type, types.Int):
        return compare_numbers(gen, "eq", a, b)
    if isinstance(a.type, types.Bool):
        x = as_bit(gen, a)
        y = as_bit(gen, b)
        if isinstance(y, bool):
            return x if y else fn.not1(x)
        return fn.not1(fn.xor1(x, y))
    shape = layout(a.type)
    if not shape.wide:
        return fn.icmp("eq", as_word(gen, a), as_word(gen, b))
    a_ptr = get_address(gen, a)
    b_ptr = get_address(gen, b)
    return fn.is_zero(fn.fold_words("or", shape.words, lambda i: fn.xor_words(a_ptr, b_ptr, i)))


def is_less(gen: Emitter, a: Val, b: Val) -> Bit:
    """a < b in the order of the spec language: none comes first, and products are lexicographic."""
    fn = gen.fn
    match a.type:
        case types.Int():
            return compare_numbers(gen, "slt", a, b)
        case types.Unknown():  # the value in `none`
            return False
        case types.Enum():
            return fn.icmp("ult", as_word(gen, a), as_word(gen, b))
        case types.Option() if is_number(a.type):
            return fn.icmp("ult", as_word(gen, a), as_word(gen, b))
        case types.Option():
            payload_less = is_less(gen, get_payload(gen, a), get_payload(gen, b))
            none_or_less = fn.or1(fn.not1(is_some(gen, a)), payload_less)
            return fn.and1(is_some(gen, b), none_or_less)
    result: Bit = False
    for i in reversed(range(len(part_types(a.type)))):
        x = get_part(gen, a, i)
        y = get_part(gen, b, i)
        result = fn.or1(is_less(gen, x, y), fn.and1(are_equal(gen, x, y), result))
    return result


def select_value(gen: Emitter, condition: Bit, a: Val, b: Val) -> Val:
    """`a if condition else b`, without a branch."""
    fn = gen.fn
    t = a.type
    if isinstance(t, types.Bool):
        return Val(t, fn.select1(condition, as_bit(gen, a), as_bit(gen, b)))
    if not layout(t).wide:
        return Val(t, fn.select(condition, as_word(gen, a), as_word(gen, b)))
    if isinstance(condition, bool):
        return a if condition else b
    ptr = fn.emit(f"select i1 {condition}, ptr {get_address(gen, a)}, ptr {get_address(gen, b)}")
    return Val(t, mem=Mem(ptr))
