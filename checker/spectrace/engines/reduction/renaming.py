"""Permutes the identities in values."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations, permutations, product

from spectrace.core.typed.renaming import rename_identities
from spectrace.core.typed.values import Id, Value

Permutation = dict[Id, Id]


class Renaming:
    """Applies one permutation of identities, with a cache."""

    def __init__(self, to: Permutation) -> None:
        self.to = to
        self.known = dict[Value, Value]()

    def __call__(self, v: Value) -> Value:
        if isinstance(v, bool | int | str | None):
            return v
        if v not in self.known:
            self.known[v] = rename_identities(v, self.to)
        return self.known[v]


def exchange(a: Id, b: Id) -> Renaming:
    return Renaming({a: b, b: a})


def transpositions(sorts: dict[str, int], fixed: Value) -> list[Renaming]:
    """All transpositions of two identities other than `fixed`."""
    by_sort = (list(_others(s, n, fixed)) for s, n in sorts.items())
    return [exchange(a, b) for ids in by_sort for a, b in combinations(ids, 2)]


def all_renamings(sorts: dict[str, int], fixed: Value) -> list[Renaming]:
    """All permutations that do not move `fixed`."""
    groups = []
    for s, n in sorts.items():
        ids = list(_others(s, n, fixed))
        groups.append([dict(zip(ids, p, strict=True)) for p in permutations(ids)])
    return [
        Renaming({a: b for part in parts for a, b in part.items()}) for parts in product(*groups)
    ]


def _others(sort: str, n: int, fixed: Value) -> Iterator[Id]:
    return (x for i in range(n) if (x := Id(sort, i)) != fixed)
