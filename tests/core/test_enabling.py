"""`enabled(A)` is true in exactly the states in which the action has an outcome."""

from __future__ import annotations

from itertools import islice
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import (
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.core.spec.typed.instance import Instance

QUORUM = """
sort Item
quorum Some(q) of Item where len(q) >= 1
var v: set[Item] = {}
action Add(n: 0..1, p: Some, i: Item)
    require not (p subset v) and i in p and n == 1
    v := v | p
invariant Any: enabled(Add) == (v != Item) and enabled(Add(_, _, _)) == (v != Item)
invariant One: forall i: Item. enabled(Add(1, {i}, i)) == (i not in v) and not enabled(Add(0, {i}, i))
invariant All: forall i: Item. enabled(Add(1, Item, i)) == (v != Item)
invariant Other: forall i, j: Item. i != j implies not enabled(Add(1, {i}, j))
terminal: true
instance small: Item = 3
"""


def test_enabled_with_a_quorum_parameter() -> None:
    """A quorum parameter is a choice in the body of the action, unlike other parameters."""
    instance = bind(load_model(Source("quorum.spec", QUORUM)))
    seen = some_states(instance)
    assert len(seen) > 2 and all(
        evaluate(p.expr, {}, EvaluationScope(instance, state))
        for state in seen
        for p in instance.properties
    )


MAX_STATES = 12  # states of each spec
MAX_OUTCOMES = 20  # outcomes of an action


def some_states(instance: Instance) -> list[State]:
    """Initial states, and states after a few steps."""
    states = [state for state, _ in zip(initial_states(instance), range(3), strict=False)]
    for state in states:  # `found` grows during the loop
        if len(states) >= MAX_STATES:
            break
        after = [
            outcome.state
            for a in instance.actions
            for outcome in islice(successors(instance, a, state), MAX_OUTCOMES)
            if outcome.state is not None
        ]
        states += [s for s in after[:: max(1, len(after) // 3)] if s not in states]
    return states[:MAX_STATES]


def test_enabled_can_be_used_as_a_name() -> None:
    text = """sort N
message M
process N
    var on_: set[N] = {}
    action Tell(enabled: N)
        require enabled in N and enabled not in on_
        send M to enabled
    on M from p
        on_ += {p}
def f(enabled: bool) = enabled and enabled or enabled implies (enabled if enabled else {enabled for n in N} != {})
def g(enabled: set[N]) = enabled subset N
invariant I: forall enabled: N. sent M to enabled from enabled implies f(g(N))
liveness L: forall enabled: bool. enabled leads_to enabled Tell
"""
    assert load_model(Source("t.spec", text)).temporal


WAITING = (Path(__file__).parents[1] / "exports" / "features" / "waiting.spec").read_text()


@pytest.mark.slow
@pytest.mark.parametrize("instance", ["sets", "bags", "channels"])
def test_a_cluster_sees_the_network_before_and_after_a_step(instance, tmp_path) -> None:
    (path := tmp_path / "waiting.spec").write_text(WAITING)
    assert spectrace.run(path, instance, duration=2, explore=40).exit == 0
    path.write_text(WAITING + "invariant Deaf: not enabled Answer(_, 2)\n")
    assert "Deaf" in str(spectrace.run(path, instance))


def test_a_bound_of_steps_sees_what_was_sent_before() -> None:
    text = (
        "message M\nvar x: 0..2 = 0\naction A\n    send M\n    x += 1\ninstance i:\n"
        "    bound x' == x or not sent M\n"
    )
    assert spectrace.check(load_model(Source("t.spec", text))).distinct_states == 2


def test_enabled_of_a_handler_whose_message_is_unknown() -> None:
    text = "single process P\n    on M\n        pass\ninvariant I: enabled M\n"
    with pytest.raises(spectrace.SpecErrors, match="unknown message `M`"):
        load_model(Source("t.spec", text))
