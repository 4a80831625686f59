"""The spec language's operators on integers.

The type of a number is the interval of its possible values, so nothing overflows: if a is in 0..3
and b in 1..2, then `a - b` has the type -2..2. Declared ranges are checked only when a number is
stored, by the conversion node `Fit`.

Each operator is one of the ROWS at the end (table.py): its name, its documentation, its type rule,
and its meaning in plain Python. It also has either `native` and `smt`, which call the generators of
machine code and of solver terms, or `expand`, which rewrites it into other operators.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from spectrace.core.spec.typed.ir import Apply, Expr, Fit, If
from spectrace.core.spec.typed.operators.table import (
    Args,
    OperatorRow,
    Undefined,
    apply,
    number,
    require_numbers,
)
from spectrace.core.spec.typed.subtyping import TypeMismatch
from spectrace.core.spec.typed.types import Int, Type

MAX_BITS = 14_000  # the most bits of a number; Python does not print longer ones


def _bounds(t: Type) -> tuple[int, int] | None:
    if isinstance(t, Int) and isinstance(t.lo, int) and isinstance(t.hi, int):
        return (t.lo, t.hi)
    return None


def _arith(corners: Callable[[int, int, int, int], tuple[int, int]]) -> Callable[[Args, Any], Type]:
    """Makes a type rule. `corners(a, b, c, d)` is the result's interval for a..b and c..d."""

    def rule(args: Args, _: Any) -> Type:
        require_numbers(args)
        a = _bounds(args[0])
        b = _bounds(args[1])
        if not a or not b:
            return Int()
        lo, hi = corners(*a, *b)
        if (bits := max(lo.bit_length(), hi.bit_length())) > MAX_BITS:
            raise TypeMismatch(
                f"this may be a number of {bits:,} bits, but the limit is {MAX_BITS:,}"
            )
        return Int(lo, hi)

    return rule


def _products(a: int, b: int, c: int, d: int) -> tuple[int, int]:
    every = (a * c, a * d, b * c, b * d)
    return min(every), max(every)


def _quotients(a: int, b: int, c: int, d: int) -> tuple[int, int]:
    """Returns the interval of x // y for x in a..b and y in c..d.

    The extremes are at the ends of the intervals, or at the divisors next to 0.
    """
    by = [y for y in (c, d, -1, 1) if c <= y <= d and y]
    every = [x // y for x in (a, b) for y in by] or [0]
    return min(every), max(every)


def _remainders(a: int, b: int, c: int, d: int) -> tuple[int, int]:
    """Returns an interval of x % y for x in a..b and y in c..d. A remainder has the sign of y."""
    if a >= 0 and b < c:  # smaller than any divisor
        return a, b
    return (c + 1 if c < 0 else 0), (d - 1 if d > 0 else 0)


def _nonzero(f: Callable[[int, int], int]) -> Callable[..., int]:
    def meaning(_: Apply, a: int, b: int) -> int:
        if b == 0:
            raise Undefined("division by zero")
        return f(a, b)

    return meaning


def _divisor_is_nonzero(node: Apply) -> Expr:
    return apply("ne", node.args[1], number(0))


def _pick(op: str) -> Callable[[Apply], Expr]:
    """Makes the expansion of `min` or `max`: a if the comparison `op` is true, and else b."""

    def expand(node: Apply) -> Expr:
        a, b = node.args
        # the Fit in the taken branch cannot fail
        return If(node.type, apply(op, a, b), Fit(node.type, a), Fit(node.type, b))

    return expand


def _neg(args: Args, attr: Any) -> Type:
    return SUB.type((Int(0, 0), *args), attr)


def _abs(args: Args, attr: Any) -> Type:
    """The type rule of `abs`. The operand is passed twice, as `_arith` expects two."""
    return _arith(lambda a, b, *_: (max(a, -b, 0), max(-a, b)))((*args, *args), attr)


def _abs_expand(node: Apply) -> Expr:
    (a,) = node.args
    return Fit(node.type, apply("max2", a, apply("neg", a)))  # this Fit cannot fail


SUB = OperatorRow(
    "sub",
    "`a - b`: the difference",
    _arith(lambda a, b, c, d: (a - d, b - c)),
    lambda _, a, b: a - b,
    native=lambda g, n, a, b: g.arith("sub", n.type, a, b),
    smt=lambda s, _, a, b: s.arith("sub", a, b),
    example="2 - 3 == -1",
)

ROWS = [
    OperatorRow(
        "add",
        "`a + b`: the sum",
        _arith(lambda a, b, c, d: (a + c, b + d)),
        lambda _, a, b: a + b,
        native=lambda g, n, a, b: g.arith("add", n.type, a, b),
        smt=lambda s, _, a, b: s.arith("add", a, b),
        example="2 + 3 == 5",
    ),
    SUB,
    OperatorRow(
        "mul",
        "`a * b`: the product",
        _arith(_products),
        lambda _, a, b: a * b,
        native=lambda g, n, a, b: g.arith("mul", n.type, a, b),
        smt=lambda s, _, a, b: s.arith("mul", a, b),
        example="2 * 3 == 6",
    ),
    OperatorRow(
        "div",
        "`a // b`: rounded down; an error if b = 0",
        _arith(_quotients),
        _nonzero(lambda a, b: a // b),
        native=lambda g, n, a, b: g.floor_div(n.type, a, b),
        smt=lambda s, _, a, b: s.arith("div", a, b),
        defined=_divisor_is_nonzero,
        fault="division by zero",
        example="-7 // 2 == -4",
    ),
    OperatorRow(
        "mod",
        "`a % b`: the remainder, with the sign of b; an error if b = 0",
        _arith(_remainders),
        _nonzero(lambda a, b: a % b),
        native=lambda g, n, a, b: g.floor_mod(n.type, a, b),
        smt=lambda s, _, a, b: s.arith("mod", a, b),
        defined=_divisor_is_nonzero,
        fault="remainder of a division by zero",
        example="-7 % 3 == 2",
    ),
    OperatorRow(
        "neg",
        "`-a`: a with the opposite sign",
        _neg,
        lambda _, a: -a,
        expand=lambda n: apply("sub", number(0), *n.args),
        example="-(2 - 5) == 3",
    ),
    OperatorRow(
        "abs",
        "the distance from 0",
        _abs,
        lambda _, a: abs(a),
        expand=_abs_expand,
        call="abs(a)",
        example="abs(-3) == 3",
    ),
    OperatorRow(
        "min2",
        "the lesser of two values that `<` compares",
        _arith(lambda a, b, c, d: (min(a, c), min(b, d))),
        lambda _, a, b: min(a, b),
        expand=_pick("lt"),
        call="min(a, b)",
        example="min(4, 2) == 2",
    ),
    OperatorRow(
        "max2",
        "the greater of two values that `<` compares",
        _arith(lambda a, b, c, d: (max(a, c), max(b, d))),
        lambda _, a, b: max(a, b),
        expand=_pick("gt"),
        call="max(a, b)",
        example="max(4, 2) == 4",
    ),
]
