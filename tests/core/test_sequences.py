"""The common prefix from recorded prefixes equals the one from a full comparison, for any order of
calls.
"""

from __future__ import annotations

from random import Random

import pytest

from spectrace.core.spec.typed import sequences, types
from spectrace.core.spec.typed.sequences import common_prefix_length, record_prefix


def common_by_comparison(a: tuple[int, ...], b: tuple[int, ...]) -> int:
    return next(
        (i for i, (x, y) in enumerate(zip(a, b, strict=False)) if x != y), min(len(a), len(b))
    )


@pytest.mark.verdict
def test_common_agrees_with_a_full_comparison() -> None:
    rng = Random(1)
    known: list[tuple[int, ...]] = [tuple(range(100)), tuple(range(40))]
    for _ in range(3000):
        old = rng.choice(known[-20:])
        keep = rng.choice((len(old), rng.randrange(len(old) + 1)))
        new = old[:keep] + tuple(rng.randrange(3) for _ in range(rng.randrange(30)))
        record_prefix(new, old, keep)
        known.append(new)
        a = rng.choice(known[-20:])
        b = rng.choice((new, rng.choice(known[-20:])))
        assert common_prefix_length(a, b) == common_by_comparison(a, b) and common_prefix_length(
            old, new
        ) == common_by_comparison(old, new)
    assert len(sequences.PREFIX_RECORDS) <= sequences.MAX_RECORDS


def test_only_a_few_long_sequences_are_recorded() -> None:
    old = tuple(range(sequences.MAX_ITEMS // 2))
    for i in range(5):
        record_prefix((*old, i), old, len(old))
    assert len(sequences.PREFIX_RECORDS) <= 3


def test_a_sequence_with_none_is_not_a_sequence_of_numbers() -> None:
    """`x in S` asks this where x has a wider type than the elements."""
    numbers = types.Seq(types.Int(0, 2), 2)
    assert [types.is_member(v, numbers) for v in ((1, None), (None,), (1, 2))] == [
        False,
        False,
        True,
    ]
