"""Integers in registers: arithmetic and comparisons that are exact however large the numbers are.

Every integer type has bounds, so each number gets a register that is wide enough: 64 bits or a
multiple.  Operations use a register that fits their result, comparisons one that fits both sides,
so nothing wraps.
"""

from __future__ import annotations

from spectrace.core.lower.layout import MAX_BITS, WORD, TooWide
from spectrace.core.typed.types import Int, Type
from spectrace.engines.native.codegen.emit import Bit, FunctionBuilder, Num
from spectrace.engines.native.codegen.module import ModuleBuilder
from spectrace.engines.native.codegen.operands import Val


def interval(t: Type) -> tuple[int, int]:
    """The least and the greatest number of a type."""
    assert isinstance(t, Int) and isinstance(t.lo, int) and isinstance(t.hi, int), t
    return t.lo, t.hi


def width(t: Type) -> int:
    """The bits of a register that holds any number of a type.  Raises TooWide."""
    lo, hi = interval(t)
    bits = 1 + max((x if x >= 0 else ~x).bit_length() for x in (lo, hi))
    if bits > MAX_BITS:
        raise TooWide(f"a number of {bits:,} bits")
    return -(-bits // WORD) * WORD


def _negated(t: Type) -> Int:
    """The type of the negations of t's numbers, which a division by -1 produces."""
    lo, hi = interval(t)
    return Int(-hi, -lo)


class Numbers:
    """Generates code for numbers into one function."""

    fn: FunctionBuilder
    module: ModuleBuilder

    def force(self, v: Val) -> Val:
        raise NotImplementedError

    def number(self, v: Val, bits: int) -> Num:
        """The number in a register of `bits` bits; its low bits, if it needs more."""
        x = self.force(v).x
        assert isinstance(x, int | str)
        return self.fn.resized(x, width(v.type), bits)

    def arith(self, op: str, t: Type, a: Val, b: Val) -> Num:
        """A sum, difference or product, of type t."""
        bits = width(t)
        return self.fn.bin(op, self.number(a, bits), self.number(b, bits), bits)

    def compare(self, how: str, a: Val, b: Val) -> Bit:
        """Compares two numbers.  how: "eq" for a == b, "slt" for a < b."""
        bits = max(width(a.type), width(b.type))
        if bits > WORD:  # the intervals may decide
            (l1, h1) = interval(a.type)
            (l2, h2) = interval(b.type)
            if h1 < l2 or h2 < l1:
                return how == "slt" and h1 < l2
        return self.fn.icmp(how, self.number(a, bits), self.number(b, bits), bits)

    def offset(self, v: Val, t: Type) -> tuple[Bit, Num]:
        """Whether v lies in type t, and its offset from t's lower bound as 64 bits."""
        (l1, h1) = interval(v.type)
        (lo, hi) = interval(t)
        if h1 < lo or hi < l1:
            return False, 0
        bits = max(width(v.type), width(t))
        at = self.fn.bin("sub", self.number(v, bits), lo, bits)
        inside: Bit = True if lo <= l1 and h1 <= hi else self.fn.icmp("ult", at, hi - lo + 1, bits)
        return inside, self.fn.resized(at, bits, WORD)

    def within_bounds(self, v: Val, t: Type) -> Bit:
        """Is it a number of type t?"""
        (l1, h1) = interval(v.type)
        (lo, hi) = interval(t)
        if h1 < lo or hi < l1:
            return False
        bits = max(width(v.type), width(t))
        low: Bit = lo <= l1 or self.fn.icmp("sle", lo, self.number(v, bits), bits)
        return self.fn.and1(low, h1 <= hi or self.fn.icmp("sle", self.number(v, bits), hi, bits))

    # division as in mathematics: rounded down

    def floor_div(self, t: Type, a: Val, b: Val) -> Num:
        return self._divide(t, a, b)[0]

    def floor_mod(self, t: Type, a: Val, b: Val) -> Num:
        return self._divide(t, a, b)[1]

    def _divide(self, t: Type, a: Val, b: Val) -> tuple[Num, Num]:
        fn = self.fn
        bits = max(width(t), width(a.type), width(b.type), width(_negated(a.type)))
        x = self.number(a, bits)
        y = self.number(b, bits)
        if isinstance(x, int) and isinstance(y, int) and y:
            return x // y, x % y
        # the result is not used, but a division by 0 would trap
        y = fn.select(fn.icmp("eq", y, 0, bits), 1, y, bits)
        if bits > WORD:
            q = self._long_quotient(x, y, bits)
            r = fn.bin("sub", x, fn.bin("mul", q, y, bits), bits)
        else:
            q, r = (
                fn.new(f"{op} i{bits} {fn.num(x, bits)}, {fn.num(y, bits)}")
                for op in ("sdiv", "srem")
            )
        sign = fn.icmp("slt", fn.bin("xor", r, y, bits), 0, bits)
        off = fn.and1(fn.icmp("ne", r, 0, bits), sign)
        rounded = (
            fn.bin("sub", q, fn.zext(off, bits), bits),
            fn.bin("add", r, fn.select(off, y, 0, bits), bits),
        )
        return fn.resized(rounded[0], bits, width(t)), fn.resized(rounded[1], bits, width(t))

    def _long_quotient(self, x: Num, y: Num, bits: int) -> Num:
        """x / y, rounded towards 0.

        For 128 bits LLVM would call a library function that is not linked.
        """
        fn = self.fn
        key = ("divide", bits)
        if key not in self.module.helpers:
            self.module.helpers[key] = _long_division(f"divide{bits}", bits)
        negative = [fn.icmp("slt", n, 0, bits) for n in (x, y)]
        sizes = [
            fn.select(c, fn.bin("sub", 0, n, bits), n, bits)
            for c, n in zip(negative, (x, y), strict=True)
        ]
        q = fn.new(
            f"call i{bits} @divide{bits}({', '.join(f'i{bits} {fn.num(n, bits)}' for n in sizes)})"
        )
        unlike = fn.icmp("ne", fn.zext(negative[0]), fn.zext(negative[1]))
        return fn.select(unlike, fn.bin("sub", 0, q, bits), q, bits)


def _long_division(name: str, bits: int) -> FunctionBuilder:
    """A function that divides two nonnegative numbers: with one instruction if both fit in 64 bits,
    else bit by bit.
    """
    fn = FunctionBuilder(
        name, [(f"i{bits}", "x"), (f"i{bits}", "y")], f"i{bits}", "nounwind", "internal"
    )
    short = fn.fresh("short")
    long = fn.fresh("long")
    fn.branch(fn.icmp("ult", fn.bin("or", "%x", "%y", bits), 1 << WORD, bits), short, long)
    fn.label(short)
    q = fn.bin("udiv", fn.resized("%x", bits, WORD), fn.resized("%y", bits, WORD))
    fn.ret(f"i{bits} {fn.resized(q, WORD, bits, sign=False)}")
    fn.label(long)
    todo, rest, found = (fn.alloca(bits // WORD) for _ in range(3))
    for place, start in ((todo, "%x"), (rest, 0), (found, 0)):
        fn.store(start, place, bits=bits)
    with fn.loop(bits):
        x = fn.load(todo, bits=bits)
        fn.store(fn.bin("shl", x, 1, bits), todo, bits=bits)
        r = fn.bin(
            "or",
            fn.bin("shl", fn.load(rest, bits=bits), 1, bits),
            fn.bin("lshr", x, bits - 1, bits),
            bits,
        )
        fits = fn.icmp("ule", "%y", r, bits)
        fn.store(fn.bin("sub", r, fn.select(fits, "%y", 0, bits), bits), rest, bits=bits)
        doubled = fn.bin("shl", fn.load(found, bits=bits), 1, bits)
        fn.store(fn.bin("or", doubled, fn.zext(fits, bits), bits), found, bits=bits)
    fn.ret(f"i{bits} {fn.load(found, bits=bits)}")
    return fn


__all__ = ["Numbers", "interval", "width"]
