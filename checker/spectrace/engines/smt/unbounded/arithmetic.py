"""Linear operators, and an approximation of the remainder, which is not linear.

The remainder by an unknown divisor d > 0 is exact for dividends x with -d <= x < 2d, as in
`(n + 1) % nodes`. Otherwise it is an uninterpreted function with values between 0 and the divisor.
This over-approximates, so proofs remain valid.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import z3

from spectrace.engines.smt.unbounded import names
from spectrace.engines.smt.unbounded.shapes import Numeral, Term, Value
from spectrace.engines.smt.unbounded.values import ValueOperations

LINEAR: dict[str, Callable[..., Any]] = {
    "add": lambda x, y: x + y,
    "sub": lambda x, y: x - y,
    "neg": lambda x: -x,
    "max2": lambda x, y: z3.If(x < y, y, x) if z3.is_expr(x) or z3.is_expr(y) else max(x, y),
    "min2": lambda x, y: z3.If(x < y, x, y) if z3.is_expr(x) or z3.is_expr(y) else min(x, y),
}


def remainder(theory: ValueOperations, a: Value, b: Value) -> Value:
    """a % b, with the sign of b; arbitrary for b = 0."""
    if isinstance(a, Numeral) and isinstance(b, Numeral) and b.n:
        return Numeral(a.n % b.n)
    divisor = b.n if isinstance(b, Numeral) else 0  # 0: not a constant

    def body(xs: list[Any]) -> Value:
        if divisor > 0:
            return Term(xs[0] % divisor)
        if divisor < 0:
            return Term(-(-xs[0] % -divisor))
        return Term(_remainder(*xs))

    return theory.with_integers([a, b], body)


def _remainder(x: Any, y: Any) -> Any:
    arbitrary = z3.Function(names.REMAINDER, z3.IntSort(), z3.IntSort(), z3.IntSort())(x, y)
    in_range = z3.If(
        z3.And(arbitrary >= 0, arbitrary < y),
        arbitrary,
        z3.If(z3.And(y < arbitrary, arbitrary <= 0), arbitrary, 0),
    )
    wrapped_once = z3.If(
        z3.And(y <= x, x - y < y), x - y, z3.If(z3.And(x < 0, x + y >= 0), x + y, in_range)
    )
    return z3.If(z3.And(x >= 0, x < y), x, wrapped_once)
