"""The operators of the community modules Bitwise, Combinatorics, DyadicRationals and Statistics.

`define` registers a function as an operator of the TLA+ evaluator (registry.py). As in TLC, numbers
have 32 bits. A dyadic rational is a record with the fields `num` and `den`, whose denominator is a
power of two.
"""

from __future__ import annotations

import math

from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.builtins import FACTORIAL_AT
from spectrace.core.tla.semantics.context import Context
from spectrace.core.tla.semantics.library.registry import define, refuse
from spectrace.core.tla.semantics.operands import as_number, overflow, within_range, wrong_operand
from spectrace.core.tla.semantics.operators import apply
from spectrace.core.tla.semantics.values import MAX_INT, Function, LazyFunction, Value, boolean

_BITS = 32
_LARGEST_FACTORIAL = 12
"""The largest number whose factorial fits into 32 bits."""

refuse("Statistics!ChiSquare", "it needs a Java library")

define("Bitwise!&")(lambda a, b: as_number(a) & as_number(b))
define("Bitwise!|")(lambda a, b: as_number(a) | as_number(b))
define("Bitwise!^^")(lambda a, b: as_number(a) ^ as_number(b))


@define("Bitwise!Not")
def invert_bits(number: Value) -> int:
    """Inverts the bits of a number, up to the highest one that is set."""
    bits = max(as_number(number), 0)
    return bits ^ ((1 << bits.bit_length()) - 1)


@define("Bitwise!shiftR")
def shift_right(number: Value, distance: Value) -> int:
    """Shifts right without the sign, as Java's `>>>` does."""
    if as_number(number) > MAX_INT and as_number(distance) >= 0:  # only in a proof
        return as_number(number) >> as_number(distance)
    places = as_number(distance) % _BITS
    return (as_number(number) % 2**_BITS) >> places if places else as_number(number)


def _factorial(number: int) -> int:
    if number > _LARGEST_FACTORIAL:
        raise overflow()
    return math.factorial(number)


define("Combinatorics!factorial")(lambda: LazyFunction(sets.NAT, _factorial))
define(FACTORIAL_AT)(lambda number: apply(LazyFunction(sets.NAT, _factorial), number))


@define("Combinatorics!choose")
def binomial(total: Value, chosen: Value) -> int:
    if min(as_number(chosen), as_number(total)) < 0:
        raise wrong_operand("a natural number", min(chosen, total))
    # The result is at least 2 to that power, and computing it could take very long.
    if min(chosen, total - chosen) > _BITS:
        raise overflow()
    return within_range(math.comb(total, chosen))


def _fraction(numerator: int, denominator: int) -> Value:
    divisor = math.gcd(within_range(numerator), within_range(denominator)) or 1
    return Function(num=numerator // divisor, den=denominator // divisor)


def _parts(fraction: Value) -> tuple[int, int]:
    denominator = as_number(apply(fraction, "den"))
    if denominator <= 0:
        raise wrong_operand("a fraction with a positive denominator", fraction)
    return as_number(apply(fraction, "num")), denominator


define("DyadicRationals!Zero")(lambda: _fraction(0, 1))
define("DyadicRationals!One")(lambda: _fraction(1, 1))


@define("DyadicRationals!IsDyadicRational")
def is_dyadic(fraction: Value) -> Value:
    denominator = as_number(apply(fraction, "den"))
    return boolean(denominator > 0 and denominator.bit_count() == 1)


@define("DyadicRationals!Add")
def add_fractions(left: Value, right: Value) -> Value:
    if _parts(left) == (0, 1):
        return right
    parts = [_parts(left), _parts(right)]
    common = max(denominator for _, denominator in parts)
    return _fraction(sum(top * (common // bottom) for top, bottom in parts), common)


@define("DyadicRationals!Half")
def halve(fraction: Value) -> Value:
    numerator, denominator = _parts(fraction)
    return _fraction(numerator, 2 * denominator)


@define("DyadicRationals!PrettyPrint")
def format_fraction(context: Context, fraction: Value) -> str:
    numerator, denominator = _parts(fraction)
    is_whole = denominator == 1 and numerator in (0, 1)
    return context.note_string(str(numerator) if is_whole else f"{numerator}/{denominator}")
