"""In a small graph, no counterexample to liveness is shorter than the one that is reported."""

from __future__ import annotations

import random
from itertools import pairwise

import pytest
from endless import is_counterexample, is_false
from liveness_specs import circling_text, passing_text, small
from tiers import long

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.liveness import build_graph

CLAIMS = [
    "eventually {p}",
    "always eventually {p}",
    "eventually always {p}",
    "{p} leads_to {q}",
    "{p} leads_to always {q}",
]


def graph_spec(seed: int) -> str:
    """A random graph of seven states.

    Each pair of states has at most one edge, which belongs to one of four actions.
    """
    rng = random.Random(seed)
    edges = rng.sample([(a, b) for a in range(7) for b in range(7) if a != b], 16)
    lines = ["protocol maze", "var x: 0..6 = 0", "terminal: true"]
    for n in range(4):
        allowed = " or ".join(f"(x == {a} and y == {b})" for a, b in edges[n::4])
        fairness = rng.choice(["fair ", "fair ", "strongly fair ", "strongly fair ", ""])
        lines += [f"{fairness}action A{n}", f"    choose y in 0..6 where {allowed}", "    x := y"]
    p, q = (f"x == {n}" for n in rng.sample(range(1, 7), 2))
    return "\n".join(
        [*lines, f"liveness L: {CLAIMS[seed % 5].format(p=p, q=q)}", "instance i:", ""]
    )


def has_counterexample(instance, length: int) -> bool:
    """Tries every lasso with this number of steps."""
    g = build_graph(instance)
    met = {(a, b): conditions for a, steps in enumerate(g.steps) for b, conditions, _ in steps}
    paths = [[n] for n in g.initial]
    for _ in range(length):
        paths = [[*path, target] for path in paths for target, _, _ in g.steps[path[-1]]]
    for path in paths:
        for loop in (i for i, n in enumerate(path) if n == path[-1]):
            cycle = path[loop:]
            enabled = [g.possible(n) for n in cycle]
            due = frozenset.intersection(*enabled) | {
                p for some in enabled for p in some if p.strong
            }
            states = [g.states[n] for n in path]
            is_fair = due <= {p for step in pairwise(cycle) for p in met[step]}
            if is_fair and is_false(
                instance, instance.temporal[0], {}, states[: loop + 1], states[loop:]
            ):
                return True
    return False


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(
    ("engine", "seeds"), [("python", range(60)), ("native", range(3, 25, 5))], ids=str
)
def test_no_lasso_is_shorter(engine, seeds):
    violated = 0
    for seed in seeds:
        instance = bind(load_model(Source("maze", graph_spec(seed))))
        result = spectrace.explore(instance, engine=engine)
        if result.verdict == "violated":
            violated += 1
            assert is_counterexample(instance, instance.temporal[0], result.trace), seed
            assert not any(has_counterexample(instance, n) for n in range(len(result.trace))), seed
    assert violated >= len(seeds) // 5


@pytest.mark.slow(drafts=True)
def test_the_short_cycle_is_behind_many_initial_states():
    text = """protocol dials
var dial: 0..999 in 0..999
var turn: 0..6 = 0
fair action Turn
    turn := (turn + 1) % (3 if dial == 777 else 7)
liveness Stops: eventually always turn == 0
instance i:
"""
    assert len(spectrace.explore(bind(load_model(Source("dials", text)))).trace) == 3


@pytest.mark.slow
@pytest.mark.parametrize("make", [circling_text, passing_text])
@pytest.mark.parametrize("count", [8, long(20)])
def test_lassos_are_as_short_with_symmetry(make, count):
    for seed in range(count):
        instance = bind(load_model(Source("random", make(seed))))
        if small(instance):
            native, python = (
                spectrace.explore(instance, engine=e, deadlock=False) for e in ("native", "python")
            )
            assert (native.property, len(native.trace or ())) == (
                python.property,
                len(python.trace or ()),
            ), seed
