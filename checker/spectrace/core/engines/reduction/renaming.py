"""Permutes the identities in values, so that `--reduce` can respect symmetry.

An identity (`Id`) is a member of a symmetric sort, such as one acceptor. The reduction analyses one
process of a sort, and gets the results for the others with `exchange`. It chooses representatives
with the permutations that leave that process `fixed`.
"""

from __future__ import annotations

from itertools import combinations

from spectrace.core.spec.typed.reduction import Local
from spectrace.core.spec.typed.renaming import rename_identities
from spectrace.core.spec.typed.values import Id, Value

Permutation = dict[Id, Id]


class Renaming:
    """Applies one permutation of identities, with a cache."""

    def __init__(self, permutation: Permutation) -> None:
        self.permutation = permutation
        self.cache: dict[Value, Value] = {}

    def __call__(self, value: Value) -> Value:
        renamed = self.cache.get(value)
        if renamed is None:
            renamed = self.cache[value] = rename_identities(value, self.permutation)
        return renamed

    def rename_local(self, state: Local) -> Local:
        """Caches by variable, since many local states share each value."""
        return tuple([self(pair)[1] for pair in enumerate(state)])


def exchange(a: Id, b: Id) -> Renaming:
    return Renaming({a: b, b: a})


def transpositions(sorts: dict[str, int], fixed: Value) -> list[Renaming]:
    """All transpositions of two identities other than `fixed`."""
    by_sort = _movable_identities(sorts, fixed)
    return [exchange(a, b) for identities in by_sort for a, b in combinations(identities, 2)]


def _movable_identities(sorts: dict[str, int], fixed: Value) -> list[list[Id]]:
    """For each sort, its identities other than `fixed`."""
    return [
        [Id(sort, i) for i in range(size) if Id(sort, i) != fixed] for sort, size in sorts.items()
    ]
