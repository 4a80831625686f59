"""Permutations of identities, applied to values, and the orbits that they generate.

An identity (`Id`) is a value of a sort, such as `Node1`. Identities are interchangeable, which
symmetry reduction exploits. A renaming maps identities to identities of the same sort, and the
orbit of a value is the set of values that renamings turn it into.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence

from spectrace.core.spec.typed.values import Bag, Id, Map, Rec, Sparse, Value

Names = Mapping[Id, Id]


def rename_identities(v: Value, names: Names) -> Value:
    """The value with each identity replaced by its new name."""
    match v:
        case Id():
            return names.get(v, v)
        case Rec():
            return Rec(v.name, tuple(rename_identities(x, names) for x in v.values))
        case Sparse():
            listed = {k: rename_identities(x, names) for k, x in v.items()}
            return Sparse(rename_identities(v.rest, names), listed)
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
    """Returns the renaming that numbers the identities in `seen` first, in that order.

    `sorts` has the size of each sort. With three nodes, `seen = [Node3]` maps Node3 to Node1, Node1
    to Node2, and Node2 to Node3.
    """
    names = dict[Id, Id]()
    seen = list(seen)  # it is read once for each sort
    for sort, size in sorts.items():
        first = [x for x in seen if x.sort == sort]
        ordered = dict.fromkeys([*first, *(Id(sort, i) for i in range(size))])
        names |= {x: Id(sort, i) for i, x in enumerate(ordered)}
    return names


def close_under_renamings(
    values: Iterable[Value], renamings: Sequence[Names], most: float = math.inf
) -> tuple[list[Value], list[list[int]]]:
    """The closure of `values` under the renamings, and for each value the indices of its images.

    Stops when the closure has more than `most` values.
    """
    indices = {v: i for i, v in enumerate(values)}
    closure = list(indices)
    if not renamings:
        return closure, [[]] * len(closure)
    table = list[list[int]]()
    for v in closure:  # it grows during the loop
        if len(closure) > most:
            break
        images = [rename_identities(v, names) for names in renamings]
        for image in images:
            if image not in indices:
                indices[image] = len(closure)
                closure.append(image)
        table.append([indices[image] for image in images])
    return closure, table


def find_orbits(images: list[list[int]]) -> list[list[int]]:
    """The orbits as lists of indices, from the table of `close_under_renamings`."""
    orbits = []
    seen = set[int]()
    for first in range(len(images)):
        if first not in seen:
            orbit = [first]
            seen.add(first)
            for v in orbit:  # `orbit` grows during the loop
                new = dict.fromkeys(x for x in images[v] if x not in seen)
                seen.update(new)
                orbit += new
            orbits.append(sorted(orbit))
    return orbits
