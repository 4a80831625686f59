"""Finds linear relations between quantities, given the value of each in many states.

If `free` is (2, 1, 0), `len(holders)` is (0, 1, 2) and `limit` is (2, 2, 2), then the second vector
is a combination of the others, which gives `free + len(holders) == limit`. The quantities come in
the order of their simplicity, and each is projected onto the span of the earlier ones.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations, islice, product

import numpy as np

from spectrace.proofs.lemmas.tables import Column
from spectrace.proofs.lemmas.terms import Count, Term

MAX_SUMMANDS = 6  # in an equation; a longer one is an accident of the samples
MAX_BOUNDED = 12  # quantities, of which a few are added in an inequality
MAX_FALLING = 5  # quantities in a sum that never grows, beside its limit
TOLERANCE = 1e-3  # far above errors of rounding, and below what one differing state contributes

Factors = dict[Term, int]  # the quantities times these add up to 0


def find_equations(vectors: dict[Term, Column]) -> Iterator[Factors]:
    terms = list(vectors)
    matrix = np.array(list(vectors.values()), float)
    gram = matrix @ matrix.T
    basis: list[int] = []
    twins: dict[bytes, list[Term]] = {}  # quantities with the same values
    signed = product((x for x in reversed(terms) if isinstance(x, Count)), (1, -1))
    by_vector = {(sign * vectors[x]).astype(int).tobytes(): (x, sign) for x, sign in signed}

    def shorten(factors: Factors) -> Factors:
        """Replaces two sums by one, such as "all but the failed" by "the successful"."""
        for a, b in combinations((x for x in factors if isinstance(x, Count)), 2):
            both = (factors[a] * vectors[a] + factors[b] * vectors[b]).astype(int)
            other, sign = by_vector.get(both.tobytes(), (a, 0))
            if other not in factors:
                return shorten({x: factors[x] for x in factors if x not in (a, b)} | {other: sign})
        return factors

    for i, term in enumerate(terms):
        same = twins.setdefault(vectors[term].tobytes(), [])
        if same and not any(_has_more_conditions(term, x) for x in same):
            yield {same[0]: 1, term: -1}
        same.append(term)
        if len(same) > 1:
            continue
        weights = np.linalg.solve(gram[np.ix_(basis, basis)], gram[basis, i])
        if gram[i, i] - weights @ gram[basis, i] > TOLERANCE:  # its squared distance from the span
            basis.append(i)
            continue
        used = {terms[j]: x for j, x in zip(basis, weights, strict=True) if abs(x) > TOLERANCE}
        used[term] = -1
        unit = min(map(abs, used.values()))
        factors = {x: round(weight / unit) for x, weight in used.items()}
        is_whole = all(abs(used[x] / unit - factors[x]) < TOLERANCE for x in used)
        if is_whole and len(factors) <= 2 * MAX_SUMMANDS:
            factors = shorten(factors)
            if len(factors) <= MAX_SUMMANDS and min(factors.values()) < 0 < max(factors.values()):
                yield factors


def _has_more_conditions(a: Term, b: Term) -> bool:
    if isinstance(a, Count) and isinstance(b, Count) and (a.bound, a.weight) == (b.bound, b.weight):
        return set(a.conditions) > set(b.conditions)
    return False


def find_bounded_sums(
    vectors: dict[Term, Column], limit: Term, summands: list[Term], plain: list[Term], most: int
) -> Iterator[tuple[Term, ...]]:
    """Yields the largest sums that never exceed a limit, other than a single `plain` quantity."""
    smaller = (x for x in summands if (vectors[x] <= vectors[limit]).all())
    candidates = list(islice(smaller, MAX_BOUNDED))
    found = [vectors[x] for x in candidates if x in plain]
    for parts in (x for size in range(most, 0, -1) for x in combinations(candidates, size)):
        total = np.sum([vectors[x] for x in parts], axis=0)
        if (total <= vectors[limit]).all() and not any((total <= x).all() for x in found):
            found.append(total)
            yield parts


def find_falling_sums(changes: dict[Term, Column]) -> Iterator[tuple[tuple[Term, ...], list[Term]]]:
    """Yields sums that no step raises by more than their *source*, the longest first.

    changes: of each quantity in each step. The source is a list of at most one of them.
    """
    terms = list(changes)
    steps = np.unique(np.array(list(changes.values())), axis=1)
    sources = [([], 0), *(([x], row) for x, row in zip(terms, steps, strict=True))]
    for size in range(min(len(terms), MAX_FALLING), 1, -1):
        chosen = np.array(list(combinations(range(len(terms)), size)))
        totals = steps[chosen].sum(axis=1)
        for source, inflow in sources:
            for indices in chosen[(totals <= inflow).all(axis=1)]:
                parts = tuple(terms[i] for i in indices)
                if set(source).isdisjoint(parts):
                    yield parts, source
