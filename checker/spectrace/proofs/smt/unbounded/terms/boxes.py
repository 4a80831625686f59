"""Normalises the types of collections that a proof for any size has to treat as single terms.

A set is usually a relation, but first-order logic cannot quantify over relations, or pass one as an
argument. So a set, map or sequence in a message, in a set or under a quantifier is a *box*: an
element of a sort of its own, whose contents are functions of it.

Invariant: every value that an expression can have is the content of a box, also one that does not
fit its type. Otherwise a quantifier over boxes could miss an evaluation error. So the types of
boxes have no limits, and `fits` tests these where they apply.
"""

from __future__ import annotations

from spectrace.core.interface.spec import types


def without_limits(t: types.Type, numbers: bool) -> types.Type:
    """The type without capacities, and without ranges if numbers are encoded as integers.

    The keys of a map stay as they are, since they decide which maps are equal.
    """
    match t:
        case types.Int():
            return types.INT if numbers else types.Int(t.lo, t.hi)
        case types.Set(elem) | types.Seq(elem) | types.BagOf(elem):
            return type(t)(without_limits(elem, numbers))
        case types.MapOf(key, value):
            return types.MapOf(key, without_limits(value, numbers))
    return types.rebuild(t, lambda part: without_limits(part, numbers))


def without_name(t: types.Type) -> types.Type:
    """Returns the type without its name if it is a range, so that equal ranges compare equal."""
    return types.Int(t.lo, t.hi) if isinstance(t, types.Int) else t
