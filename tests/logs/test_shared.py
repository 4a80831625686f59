"""A `SharedSequence` sequence behaves like the tuple of its items."""

# ruff: noqa: RUF005, SIM202 - these tests are about + and !=

from __future__ import annotations

import pickle
import random
from typing import Any

import pytest

from spectrace.core.spec.typed.sequences import _common
from spectrace.logs.compiled.clauses import common_prefix_length
from spectrace.logs.compiled.shared import SharedSequence, new_root


def grown(rng: random.Random, n: int) -> list[tuple[Any, tuple[Any, ...]]]:
    """Sequences derived from one another, each with the tuple that it should equal."""
    sequences: list[tuple[Any, tuple[Any, ...]]] = [(new_root(), ())]
    for _ in range(n):
        s, t = rng.choice(sequences[-8:])
        match rng.randrange(4):
            case 0:
                k = rng.randint(0, len(t))
                s = s[:k]
                t = t[:k]
            case 1:
                more = tuple(rng.randrange(2) for _ in range(rng.randrange(4)))
                s = s + more
                t = t + more
            case 2:
                (r, u) = rng.choice(sequences)
                k = rng.randint(0, len(t))
                s = s[:k] + r
                t = t[:k] + u
            case _:
                s = s + (1,)
                t = (*t, 1)
        sequences.append((s, t))
    return sequences


@pytest.mark.verdict
@pytest.mark.parametrize("seed", range(20))
def test_it_is_the_tuple_of_its_items(seed: int) -> None:
    rng = random.Random(seed)
    sequences = grown(rng, 60)
    for s, t in sequences:
        assert (
            type(s) is SharedSequence
            and tuple(s) == t
            and len(s) == len(t)
            and bool(s) == bool(t)
            and repr(s) == repr(t)
        )
        assert s == t and t == s and not s != t and hash(s) == hash(t) and {s: 1}[t] == 1
        assert [s[i] for i in range(-len(t), len(t))] == [t[i] for i in range(-len(t), len(t))]
        a = rng.randint(0, len(t))
        b = rng.randint(0, len(t))
        assert s[a:b] == t[a:b] and s[a:] == t[a:] and s[::2] == t[::2] and (0 in s) == (0 in t)
        assert (7,) + s == (7, *t) and pickle.loads(pickle.dumps(s)) == t and (s, 1) == (t, 1)
        with pytest.raises(IndexError):
            s[len(t)]
    for s, t in rng.choices(sequences, k=60):
        r, u = rng.choice(sequences)
        assert (
            (s == r) == (t == u)
            and (s != r) == (t != u)
            and common_prefix_length(s, r) == _common(t, u, 0)
        )


def test_equal_sequences_share_a_chain_and_unused_chains_are_freed() -> None:
    empty = new_root()
    a = empty + (1, 2, 3)
    b = empty + (1, 2, 4)
    assert (empty + (1, 2) + (4,)).chain is b.chain and (b[:2] + (3, 5)).chain is a.chain
    fork = [r for rs in a.chain.forks.values() for r in rs]
    assert len(fork) == 1 and fork[0]() is b.chain
    del b
    assert fork[0]() is None
    assert new_root() + (1,) == empty + (1,) and common_prefix_length(new_root() + (1, 2), a) == 2
