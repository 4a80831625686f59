"""Finds the statistically significant differences between protocols, for `spectrace compare`.

Each pair of protocols gets a permutation test of the difference of their means: how often is it at
least as large if the runs are assigned to the two at random? Holm's method then keeps the
family-wise error rate, over all tables, below `SIGNIFICANCE`.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from itertools import combinations
from typing import Any

import numpy as np

from spectrace_impl.compare.figures import SIGNIFICANCE

SHUFFLES = 50_000
Pair = tuple[Any, str, str]  # a row, and the protocols with the lower and with the higher mean


@cache
def _random_splits(first: int, second: int) -> Any:
    """A 0/1 matrix in which each row selects `first` of `first + second` runs at random."""
    rng = np.random.default_rng(0)
    permutations = rng.random((SHUFFLES, first + second), dtype=np.float32).argsort(axis=1)
    return (permutations < first).astype(np.float32)


def p_value(a: Sequence[float], b: Sequence[float]) -> float:
    """The p-value of the difference between the means of two samples.

    That is the probability of a difference at least this large if both have the same distribution.
    """
    if len(a) < 2 or len(b) < 2:
        return 1.0
    pooled = np.array([*a, *b], dtype=np.float64)
    pooled -= pooled.mean()
    # The mean is 0 now, so the sum of one sample is proportional to the difference of the means.
    observed = abs(pooled[: len(a)].sum())
    tolerance = 1e-5 * float(np.abs(pooled).sum())  # for the rounding errors of float32
    shuffled = np.abs(_random_splits(len(a), len(b)) @ pooled.astype(np.float32))
    return float(1 + np.count_nonzero(shuffled >= observed - tolerance)) / (1 + SHUFFLES)


def find_significant(rows: Mapping[Any, Mapping[str, Sequence[float]]]) -> set[Pair]:
    """The significant differences. `rows`: table row → protocol → its values, one for each run."""
    tested: list[tuple[float, Pair]] = []
    for row, values in rows.items():
        measured = [name for name, samples in values.items() if samples]
        for one, other in combinations(measured, 2):
            low, high = sorted((one, other), key=lambda name: float(np.mean(values[name])))
            tested.append((p_value(values[one], values[other]), (row, low, high)))
    significant = set[Pair]()
    for n, (p, pair) in enumerate(sorted(tested, key=lambda t: t[0])):
        if p * (len(tested) - n) > SIGNIFICANCE:
            break
        significant.add(pair)
    return significant


def format_ranking(names: Iterable[str], below: set[tuple[str, str]]) -> str:
    """Returns the significant differences of one row as text, such as `a < b, c`.

    If such a chain would claim other pairs than `below`, they are listed instead: `a < c; b < d`.

    names: the protocols, lowest mean first.
    below: the pairs (lower, higher) whose difference is significant.
    """
    groups: list[list[str]] = []
    for name in names:
        if groups and not any((other, name) in below for other in groups[-1]):
            groups[-1].append(name)
        else:
            groups.append([name])
    claimed = {
        (a, b)
        for n, group in enumerate(groups)
        for later in groups[n + 1 :]
        for a in group
        for b in later
    }
    if claimed == below:
        return " < ".join(", ".join(group) for group in groups) if below else ""
    higher = {
        a: [b for group in groups for b in group if (a, b) in below]
        for group in groups
        for a in group
    }
    return "; ".join(f"{a} < {', '.join(bs)}" for a, bs in higher.items() if bs)
