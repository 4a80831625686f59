"""LLVM's time grows with the lines of IR, so the code must not grow with the words of a value."""

from __future__ import annotations

import math

import pytest

from spectrace.core.base.source import Source
from spectrace.core.engines.native.run import Exploration
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model

WIDE = """protocol wide
sort Node
var all: set[set[set[Node]], 65536] = {}
terminal: true
action Add(n: Node, m: Node)
    all := (all | {{{n}, {n, m}}}) & {x for x in all if len(x) < 9} | all
"""
INVARIANTS = (
    "forall a in all. forall b in all. forall c in all. a & b subset c or all != {a, b, c}",
    "len(all) < 9 or all - {x for x in all if len(x) > 1} subset all",
    "forall s in {t for t in all if exists u in {v for v in all if len(v) > 1}. t subset u}. "
    "s in all",
)


@pytest.mark.parametrize("invariant", INVARIANTS)
def test_wide_sets(invariant: str) -> None:
    """A set of sets of sets of 4 identities has 1,024 words."""
    model = load_model(Source("wide.spec", f"{WIDE}invariant I: {invariant}\n"))
    modules = Exploration(bind(model, overrides={"Node": 4}))._generate_ir()[1]
    assert sum(text.count("\n") for text in modules) < 2_000


FAULTY = """protocol faulty
sort Node
var x: map Node -> 0..3 = {n: 0 for n in Node}
var y: 0..3 = 0
terminal: true
action Count(n: Node)
    require forall m: Node. x[m] <= x[n] + 1
    x[n] += 1
action Divide
    choose n in Node where x[n] == 2
    y := 6 // (x[n] - y)
instance i: Node = 3
"""


@pytest.mark.verdict
def test_optimised_and_unoptimised_code_agree() -> None:
    """Only optimised code unrolls loops, but fault sites must have the same numbers in both."""
    unoptimised = Exploration(bind(load_model(Source("faulty.spec", FAULTY))))
    first = unoptimised.run()
    unoptimised.compiled.optimise()
    better = Exploration(unoptimised.instance)
    better.__dict__["compiled"] = unoptimised.compiled
    # the second finds the optimised code in the cache
    for again in (better, Exploration(unoptimised.instance)):
        second = again.run()
        assert again.compiled.break_even_seconds == math.inf
        assert (first.verdict, first.message, first.place) == (
            second.verdict,
            second.message,
            second.place,
        )
        assert (first.distinct_states, first.transitions, first.fired) == (
            second.distinct_states,
            second.transitions,
            second.fired,
        )
        again.close()
    assert first.message and first.place
    unoptimised.close()
