"""Permutations of identities, applied to values, and the orbits that they generate."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence

from spectrace.core.typed.values import Bag, Id, Map, Rec, Sparse, Value

Names = Mapping[Id, Id]


def rename_identities(v: Value, names: Names) -> Value:
    """The value with each identity replaced by its new name."""
    match v:
        case Id():
            return names.get(v, v)
        case Rec():
            return Rec(v.name, tuple(rename_identities(x, names) for x in v.values))
        case Sparse():
            return Sparse(
                rename_identities(v.rest, names),
                {k: rename_identities(x, names) for k, x in v.items()},
            )
        case Map():
            return Map(
                {rename_identities(k, names): rename_identities(x, names) for k, x in v.items()}
            )
        case Bag():
            return Bag({rename_identities(x, names): v[x] for x in v})
        case tuple():
            return tuple(rename_identities(x, names) for x in v)
        case frozenset():
            return frozenset(rename_identities(x, names) for x in v)
    return v


def identities_in(v: Value) -> Iterator[Id]:
    """The identities in a value, in an order that does not depend on how sets are stored."""
    match v:
        case Id():
            yield v
        case Rec():
            yield from identities_in(v.values)
        case Map():
            yield from identities_in(tuple(sorted(v.items(), key=repr)))
        case Bag() | frozenset():
            yield from identities_in(tuple(sorted(v, key=repr)))
        case tuple():
            for x in v:
                yield from identities_in(x)


def renaming_by_appearance(sorts: Mapping[str, int], seen: Iterable[Id]) -> dict[Id, Id]:
    """A renaming of all identities of these sorts that puts those in `seen` first, in that
    order.
    """
    names = dict[Id, Id]()
    seen = list(seen)  # it is read once for each sort
    for sort, size in sorts.items():
        every = dict.fromkeys(
            [*(x for x in seen if x.sort == sort), *(Id(sort, i) for i in range(size))]
        )
        names |= {x: Id(sort, i) for i, x in enumerate(every)}
    return names


def close_under_renamings(
    values: Iterable[Value], renamings: Sequence[Names], most: float = math.inf
) -> tuple[list[Value], list[list[int]]]:
    """The closure of `values` under the renamings, and for each value the indices of its images.
    Stops when more than `most` values are known.
    """
    known = {v: n for n, v in enumerate(values)}
    found, numbers = list(known), list[list[int]]()
    for v in found if renamings else ():  # `found` grows during the loop
        if len(found) > most:
            break
        others = [rename_identities(v, names) for names in renamings]
        found += [x for x in dict.fromkeys(others) if x not in known]
        known.update((x, n) for n, x in enumerate(found[len(known) :], len(known)))
        numbers.append([known[x] for x in others])
    return found, numbers if renamings else [[]] * len(found)


def find_orbits(exchanged: list[list[int]]) -> list[list[int]]:
    """The orbits, as lists of indices, from the image table that `close_under_renamings`
    returns.
    """
    found = []
    seen = set[int]()
    for first in range(len(exchanged)):
        if first not in seen:
            orbit = [first]
            seen.add(first)
            for v in orbit:  # `orbit` grows during the loop
                new = dict.fromkeys(x for x in exchanged[v] if x not in seen)
                seen.update(new)
                orbit += new
            found.append(sorted(orbit))
    return found


__all__ = [
    "close_under_renamings",
    "find_orbits",
    "identities_in",
    "rename_identities",
    "renaming_by_appearance",
]
