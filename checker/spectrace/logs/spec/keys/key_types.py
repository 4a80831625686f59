"""Says where the keys occur in a type, for the check that keys cannot affect each other.

With `per = "Order"`, each identity of that sort, a *key*, is checked in an instance of its own.
That needs variables that split into one *slice* for each key (independence.py). A map from orders
does, and so does a set of records that each have an order. A sequence of orders does not, since its
order relates them, nor does a set with a capacity, for which they compete.

In all functions, `sort` is the name of the sort of the keys.
"""

from __future__ import annotations

from spectrace.core.interface.spec import OpenSize, ir, parts, types


def is_key(t: types.Type | None, sort: str) -> bool:
    return isinstance(t, types.Sort) and t.name == sort


def mentions_key(t: types.Type, sort: str) -> bool:
    """Can a value of this type contain a key?"""
    return any(found.name == sort for found in types.sorts_in(t))


def carries_key(t: types.Type, sort: str) -> bool:
    """Does every value of this type contain a key?"""
    if isinstance(t, types.Record | types.Tuple):
        return any(carries_key(part, sort) for part in types.children(t))
    if isinstance(t, types.Union):
        return all(carries_key(variant, sort) for variant in t.variants)
    return is_key(t, sort)


def has_one_key(t: types.Type, sort: str) -> bool:
    """Does every value of this type contain a key in exactly one position?"""
    if isinstance(t, types.Record | types.Tuple):
        keyed = [part for part in types.children(t) if mentions_key(part, sort)]
        return len(keyed) == 1 and has_one_key(keyed[0], sort)
    if isinstance(t, types.Union):
        return all(has_one_key(variant, sort) for variant in t.variants)
    return is_key(t, sort)


def has_map_of_keys(t: types.Type, sort: str) -> bool:
    """Can a value of this type contain a map from keys, which has an entry for each of them?"""
    if isinstance(t, types.MapOf) and mentions_key(t.key, sort):
        return True
    return any(has_map_of_keys(part, sort) for part in types.children(t))


def is_sliceable(t: types.Type, sort: str) -> bool:
    """Is a value of this type made of one independent slice for each key?"""
    if isinstance(t, types.MapOf):
        if mentions_key(t.key, sort):
            return has_one_key(t.key, sort) and not has_map_of_keys(t.val, sort)
        return is_sliceable(t.val, sort)
    if isinstance(t, types.Set | types.BagOf):
        # An `OpenSize` is a capacity that the checker chooses, and no limit of the spec.
        is_unlimited = t.cap is None or isinstance(t.cap, OpenSize)
        return is_unlimited and carries_key(t.elem, sort) and not has_map_of_keys(t.elem, sort)
    return False


def counts_keys(t: types.Type, sort: str) -> bool:
    """Does a bound in this type depend on the number of keys?"""
    bounds = [getattr(t, name, None) for name in ("lo", "hi", "cap")]
    if any(isinstance(bound, ir.Expr) and uses_size(bound, sort) for bound in bounds):
        return True
    return any(counts_keys(part, sort) for part in types.children(t))


def uses_size(e: ir.Expr, sort: str) -> bool:
    """Can a constant expression depend on the number of keys?"""
    if isinstance(e, ir.Size):
        return e.sort == sort
    return mentions_key(e.type, sort) or any(uses_size(part, sort) for part in parts(e))
