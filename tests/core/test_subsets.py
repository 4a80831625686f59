"""Choices and quantifiers over huge sets of subsets, of which a condition allows only a few."""

from __future__ import annotations

from math import comb

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.ir import Apply, Choose, Const

PAIRS = """protocol pairs
type K = 0..39
var live: set[K] = {k for k in K if k > 4}
var picked: set[K] = {}
action Pick
    require picked == {}
    choose s in subsets(%s) where %s
    picked := s
terminal: picked != {}
invariant Few: %s
"""


def explore_text(text: str, engine: str = "native") -> spectrace.Result:
    return spectrace.explore(bind(load_model(Source("few.spec", text))), engine=engine)


@pytest.mark.parametrize(
    ("whole", "condition", "wanted"),
    [
        ("K", "2 * len(s) == 4", comb(40, 2)),
        ("K", "len(s) in {1, 2} and 7 in s", 40),
        ("live", "len(s) > 0 and not len(s) > 1 or len(s) == 39", 35),
        ("range(3, 40)", "len(s) >= 36", 38),
    ],
)
def test_subsets_of_a_size(whole: str, condition: str, wanted: int) -> None:
    for engine in ("python", "native"):
        assert (
            explore_text(PAIRS % (whole, condition, "true"), engine).distinct_states == 1 + wanted
        )


def test_in_quantifiers_and_sets() -> None:
    says = """(forall s in subsets(K). len(s) == 1 implies len(s & picked) <= 1)
        and len({s for s in subsets(K) if len(s) < 2}) == 41 and sum(len(s) for s in subsets(live) if len(s) < 2) == 35"""
    assert explore_text(PAIRS % ("K", "len(s) == 1", says)).verdict is spectrace.Verdict.HOLDS


def test_sets_that_may_fail_stay_in_the_domain() -> None:
    """A condition before the test of the size may fail for sets that the test excludes, so these
    stay in the domain.
    """
    kept = {}
    for early in ("1 // len(s) == 1", "1 // len(s & live) == 1"):
        action = bind(
            load_model(Source("few.spec", PAIRS % ("K", f"{early} and len(s) == 1", "true")))
        ).actions[0]
        kept[early] = next(s.domain for s in action.body if isinstance(s, Choose))
    one, other = kept.values()
    assert isinstance(one, Const) and {len(s) for s in one.value} == {0, 1}
    assert isinstance(other, Apply) and other.op == "subsets"


def test_few_initial_values_of_a_huge_type() -> None:
    """The type has 33,554,432 values, and 8 of them are initial."""
    graphs = "subsets({p for p in E if p[0] == 1 and p[1] > 2})"
    text = (
        f"protocol g\ntype N = 1..5\ntype E = (N, N)\nvar g: set[E] in {graphs}\nterminal: true\n"
    )
    assert explore_text(text).distinct_states == 8
