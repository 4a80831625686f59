"""Decimal numbers that keep all their digits.

As floats, 1.000000000000000001 and 1.000000000000000002 are equal, and so are two Unix times that
differ by nanoseconds. In a log, that would confuse two keys or the order of two events. So such a
number is read as a `WrittenFloat`, which can be used as a float, but compares by its digits.
"""

from __future__ import annotations

import operator
from collections.abc import Callable
from decimal import MAX_EMAX, MAX_PREC, MIN_EMIN, Context, Decimal
from typing import Any

UNROUNDED = Context(prec=MAX_PREC, Emin=MIN_EMIN, Emax=MAX_EMAX, traps=[])


def _make_comparison(holds: Callable[[Any, Any], bool]) -> Callable[[Any, Any], bool]:
    def compare(one: WrittenFloat, other: Any) -> Any:
        if not isinstance(other, int | float):
            return NotImplemented
        if isinstance(other, float) and float(one) != float(other):
            return holds(float(one), float(other))
        return holds(to_decimal(one), to_decimal(other))

    return compare


class WrittenFloat(float):
    """A float with its text, which may have more digits."""

    text: str

    __eq__ = _make_comparison(operator.eq)
    __ne__ = _make_comparison(operator.ne)
    __lt__ = _make_comparison(operator.lt)
    __le__ = _make_comparison(operator.le)
    __gt__ = _make_comparison(operator.gt)
    __ge__ = _make_comparison(operator.ge)
    __hash__ = float.__hash__

    def __repr__(self) -> str:
        return self.text


def to_decimal(number: float) -> Decimal:
    """A number as it is written."""
    return UNROUNDED.create_decimal(number if isinstance(number, int) else repr(number))


def without_rounding(given: Any) -> Any:
    """A WrittenFloat as a Decimal if it has more digits than a float; any other value as it is."""
    return to_decimal(given) if type(given) is WrittenFloat and given != float(given) else given
