"""Equal calls in a recursive definition are unfolded once, if one of them is always evaluated."""

from __future__ import annotations

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.recursion import find_calls
from spectrace.core.spec.instantiate.sharing import share_calls
from spectrace.core.spec.language.load import load_model

SPEC = """var q: seq[0..2] = []
action Put(x: 0..2)
    require len(q) < 3
    q += [x]
def top(l: seq[0..2]): 0..2 = 0 if l == [] else l[0] if l[0] > top(l[1:]) else top(l[1:])
def some(l: seq[0..2]): bool = l != [] and (some(l[1:]) if l[0] == 0 else l[0] == 1 or some(l[1:]))
invariant Top: top(q) == max(elems(q) | {0})
invariant Some: some(q) == (1 in q)
terminal: true
"""


def test_only_unconditional_calls_are_shared() -> None:
    model = load_model(Source("top.spec", SPEC))
    assert [
        len(list(find_calls(share_calls(d.body, model.defs)))) for d in model.defs.values()
    ] == [1, 2]


@pytest.mark.slow
def test_the_values_are_the_same() -> None:
    result = spectrace.check(load_model(Source("top.spec", SPEC)))
    assert (result.verdict, result.distinct_states) == ("holds", 1 + 3 + 9 + 27)
