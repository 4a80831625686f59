r"""Turns the arms of a CASE into nested IFs.

Every later pass recurses along a term, so a very long CASE must not become one chain. It is divided
into groups, each a CASE of its own, and `IF p1 \/ p2 \/ ... THEN group ELSE ...` finds the first
group with a true condition. That evaluates the same conditions as the chain, but some of them
again, so it is done only if they have no effects.
"""

from __future__ import annotations

from typing import NamedTuple

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.tla.semantics.terms import Kind, Location, Term, make

LONGEST_CHAIN = 200  # arms
GROUPS = 20  # into which a longer CASE is divided, and each of these again


class Arm(NamedTuple):
    condition: Term | None
    """None for OTHER."""
    value: Term
    places: list[Location]
    """Where these are written."""


def join_arms(arms: list[Arm], location: Location) -> Term:
    """Returns the term for a CASE, in which the first true condition wins."""
    if len(arms) <= LONGEST_CHAIN or any(x.condition and x.condition.has_effects for x in arms):
        return _chain(arms, location)
    return _divide(arms, location)


def _divide(arms: list[Arm], location: Location) -> Term:
    if len(arms) < 2 * GROUPS:
        return _chain(arms, replace(location))
    size = max(GROUPS, len(arms) // GROUPS)
    # The last group is the longest, so that it has more than an OTHER.
    starts = range(0, len(arms) - size + 1, size)
    result = _divide(arms[starts[-1] :], location)
    for start in reversed(starts[:-1]):
        group = arms[start : start + size]
        is_met = make(Kind.OR, *[x.condition for x in group if x.condition], location=location)
        # Nobody has written this IF, so it has no location, and is no branch in a report.
        result = make(Kind.IF, is_met, _divide(group, location), result)
    return result


def _chain(arms: list[Arm], location: Location) -> Term:
    message = "no condition of this CASE is true, and it has no OTHER"
    result = make(Kind.FAIL, data=message, location=location)
    # The location lists each condition and value, and then OTHER. Without an OTHER, the last value
    # fills that position.
    places = [place for arm in arms for place in arm.places]
    location.arms = tuple(places if arms[-1].condition is None else [*places, places[-1]])
    for condition, value, _ in reversed(arms):
        result = make(Kind.IF, condition, value, result, location=location) if condition else value
    return result
