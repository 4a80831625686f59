"""Emits LLVM code for a spec's integer arithmetic, which is exact however large the numbers are.

Every integer type has bounds, so each number gets a register that is wide enough: 64 bits or a
multiple. Operations use a register that fits their result, and comparisons one that fits both
sides, so nothing wraps.
"""

from __future__ import annotations

from spectrace.core.engines.native.codegen.llvm.emit import Bit, FunctionBuilder, Num, format_num
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.operands import Val, get_bounds, register_bits
from spectrace.core.engines.native.codegen.values.packed import as_number
from spectrace.core.spec.lower.layout import WORD
from spectrace.core.spec.typed import types


def calculate(gen: Emitter, op: str, t: types.Type, a: Val, b: Val) -> Num:
    """A sum, difference or product of type t. `op` is the name of the LLVM instruction."""
    bits = register_bits(t)
    return gen.fn.bin(op, as_number(gen, a, bits), as_number(gen, b, bits), bits)


def compare_numbers(gen: Emitter, predicate: str, a: Val, b: Val) -> Bit:
    """Compares two integers. `predicate` is "eq" for a == b, or "slt" for a < b."""
    bits = max(register_bits(a.type), register_bits(b.type))
    if bits > WORD and _are_disjoint(a.type, b.type):
        # The ranges of the types decide, which saves a comparison of several words.
        return predicate == "slt" and get_bounds(a.type) < get_bounds(b.type)
    return gen.fn.icmp(predicate, as_number(gen, a, bits), as_number(gen, b, bits), bits)


def _are_disjoint(a: types.Type, b: types.Type) -> bool:
    a_lo, a_hi = get_bounds(a)
    b_lo, b_hi = get_bounds(b)
    return a_hi < b_lo or b_hi < a_lo


def locate_in_range(gen: Emitter, value: Val, t: types.Type) -> tuple[Bit, Num]:
    """Emits the test whether an integer lies in type t, and its 64-bit offset from t's start."""
    if _are_disjoint(value.type, t):
        return False, 0
    fn = gen.fn
    least, greatest = get_bounds(value.type)
    lo, hi = get_bounds(t)
    bits = max(register_bits(value.type), register_bits(t))
    offset = fn.sub(as_number(gen, value, bits), lo, bits)
    # One unsigned comparison tests both ends, since a negative offset counts as huge.
    inside = (lo <= least and greatest <= hi) or fn.icmp("ult", offset, hi - lo + 1, bits)
    return inside, fn.resize(offset, bits, WORD)


def is_in_range(gen: Emitter, value: Val, t: types.Type) -> Bit:
    """Does an integer lie in type t?"""
    if _are_disjoint(value.type, t):
        return False
    fn = gen.fn
    least, greatest = get_bounds(value.type)
    lo, hi = get_bounds(t)
    bits = max(register_bits(value.type), register_bits(t))
    not_below = lo <= least or fn.icmp("sle", lo, as_number(gen, value, bits), bits)
    not_above = greatest <= hi or fn.icmp("sle", as_number(gen, value, bits), hi, bits)
    return fn.and1(not_below, not_above)


def floor_divmod(gen: Emitter, t: types.Type, a: Val, b: Val) -> tuple[Num, Num]:
    """The quotient, rounded down, and the remainder, in registers for type t."""
    fn = gen.fn
    lo, hi = get_bounds(a.type)
    negated = types.Int(-hi, -lo)  # the results of a division by -1
    bits = max(map(register_bits, (t, a.type, b.type, negated)))
    x = as_number(gen, a, bits)
    y = as_number(gen, b, bits)
    if isinstance(x, int) and isinstance(y, int) and y:
        return divmod(x, y)

    # A division by 0 would trap, although its result is never used.
    y = fn.select(fn.icmp("eq", y, 0, bits), 1, y, bits)
    if bits > WORD:
        quotient = _divide_wide(gen, x, y, bits)
        remainder = fn.sub(x, fn.mul(quotient, y, bits), bits)
    else:
        operands = f"i{bits} {format_num(x, bits)}, {format_num(y, bits)}"
        quotient = fn.emit(f"sdiv {operands}")
        remainder = fn.emit(f"srem {operands}")

    # The machine rounds towards 0.
    signs_differ = fn.icmp("slt", fn.xor(remainder, y, bits), 0, bits)
    rounded_up = fn.and1(fn.icmp("ne", remainder, 0, bits), signs_differ)
    quotient = fn.sub(quotient, fn.zext(rounded_up, bits), bits)
    remainder = fn.add(remainder, fn.select(rounded_up, y, 0, bits), bits)
    return fn.resize(quotient, bits, register_bits(t)), fn.resize(remainder, bits, register_bits(t))


def _divide_wide(gen: Emitter, x: Num, y: Num, bits: int) -> Num:
    """Emits x / y, rounded towards 0, for numbers of more than one word.

    It calls a generated helper, because LLVM itself would call a library function that is not
    linked.
    """
    fn = gen.fn
    name = f"divide{bits}"
    if ("divide", bits) not in gen.module.helpers:
        gen.module.helpers["divide", bits] = _build_long_division(name, bits)
    x_negative = fn.icmp("slt", x, 0, bits)
    y_negative = fn.icmp("slt", y, 0, bits)
    x_magnitude = format_num(fn.select(x_negative, fn.sub(0, x, bits), x, bits), bits)
    y_magnitude = format_num(fn.select(y_negative, fn.sub(0, y, bits), y, bits), bits)
    quotient = fn.emit(f"call i{bits} @{name}(i{bits} {x_magnitude}, i{bits} {y_magnitude})")
    signs_differ = fn.icmp("ne", fn.zext(x_negative), fn.zext(y_negative))
    return fn.select(signs_differ, fn.sub(0, quotient, bits), quotient, bits)


def _build_long_division(name: str, bits: int) -> FunctionBuilder:
    """A function that divides two nonnegative numbers; bit by bit, unless both fit in a word."""
    integer = f"i{bits}"
    fn = FunctionBuilder(name, [(integer, "x"), (integer, "y")], integer, "nounwind", "internal")
    with fn.only_if(fn.icmp("ult", fn.or_("%x", "%y", bits), 1 << WORD, bits)):
        result = fn.bin("udiv", fn.resize("%x", bits, WORD), fn.resize("%y", bits, WORD))
        fn.ret(f"{integer} {fn.resize(result, WORD, bits, sign=False)}")

    dividend, remainder, quotient = (fn.alloca(bits // WORD) for _ in range(3))
    fn.store("%x", dividend, bits=bits)
    fn.store(0, remainder, bits=bits)
    fn.store(0, quotient, bits=bits)
    with fn.loop(bits):
        x = fn.load(dividend, bits=bits)
        fn.store(fn.shl(x, 1, bits), dividend, bits=bits)
        partial = fn.shl(fn.load(remainder, bits=bits), 1, bits)
        partial = fn.or_(partial, fn.lshr(x, bits - 1, bits), bits)
        digit = fn.icmp("ule", "%y", partial, bits)
        fn.store(fn.sub(partial, fn.select(digit, "%y", 0, bits), bits), remainder, bits=bits)
        doubled = fn.shl(fn.load(quotient, bits=bits), 1, bits)
        fn.store(fn.or_(doubled, fn.zext(digit, bits), bits), quotient, bits=bits)
    fn.ret(f"{integer} {fn.load(quotient, bits=bits)}")
    return fn
