"""Packing and ranking.

Values round-trip, different values have different words, and a rank is a value's position.
"""

from __future__ import annotations

import pytest

from spectrace.core.spec.lower.layout import WORD, is_rankable, layout
from spectrace.core.spec.lower.packing import pack, rank, read, state_layout, unrank
from spectrace.core.spec.typed.types import Set, Type, card, is_member, show, values

from .cases import FITS
from .domains import TYPES, pool

ALL_TYPES = list(dict.fromkeys([*TYPES, *(t for pair in FITS for t in pair)]))
ENUMERABLE = 3000  # types with more values are only sampled


@pytest.mark.parametrize("t", ALL_TYPES, ids=show)
def test_packed_values_round_trip(t: Type) -> None:
    for v in pool(t):
        words = pack(t, v)
        assert len(words) == layout(t).words
        assert read(words, 0, 0, t) == v
        assert all(0 <= w < 1 << WORD for w in words)
        assert layout(t).wide or words[0] < 1 << layout(t).bits


@pytest.mark.parametrize("t", ALL_TYPES, ids=show)
def test_different_values_have_different_words(t: Type) -> None:
    members = list(values(t)) if card(t) <= ENUMERABLE else pool(t)
    packed = {tuple(pack(t, v)) for v in members}
    assert len(packed) == len(set(members)) == len(members)


@pytest.mark.verdict
@pytest.mark.parametrize("t", [t for t in ALL_TYPES if card(t) <= ENUMERABLE], ids=show)
def test_values_agree_with_the_cardinality(t: Type) -> None:
    members = list(values(t))
    assert len(members) == card(t)
    assert all(is_member(v, t) for v in members)
    assert not any(pack(t, members[0])), "the first value is all zeros"


@pytest.mark.parametrize("t", [t for t in ALL_TYPES if is_rankable(t)], ids=show)
def test_ranks_are_positions(t: Type) -> None:
    members = values(t) if card(t) <= ENUMERABLE else None
    for i, v in enumerate(members or ()):
        assert rank(t, v) == i
        assert unrank(t, i) == v
    for v in pool(t):
        assert 0 <= rank(t, v) < card(t)
        assert unrank(t, rank(t, v)) == v


@pytest.mark.parametrize("t", [t for t in ALL_TYPES if isinstance(t, Set)], ids=show)
def test_the_members_of_a_set_type_keep_its_capacity(t: Set) -> None:
    if t.cap is not None and card(t) <= ENUMERABLE:
        assert {len(v) for v in values(t)} == set(range(min(t.cap, card(t.elem)) + 1))  # type: ignore[type-var]


def test_a_state_round_trips() -> None:
    types = {f"x{i}": t for i, t in enumerate(ALL_TYPES)}
    packing = state_layout(types)
    for i in range(24):
        state = {n: pool(t)[i % len(pool(t))] for n, t in types.items()}
        words = packing.pack(state)
        assert len(words) == packing.words
        assert packing.unpack(words) == state
