"""A `forall` over many ids is checked id by id, with the verdicts of the reference interpreter."""

import json
import random

import pytest

import spectrace
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    evaluate,
    successors,
)
from spectrace.logs.compiled import clauses, keyed
from spectrace.logs.compiled.properties import PropertyChecker
from spectrace.logs.compiled.valuations import Valuations

SPEC = """\
protocol orders
sort Order
var level: map Order -> 0..2 = {o: 0 for o in Order}
var seat: map Order -> (0..1)? = {o: none for o in Order}
var marks: map 0..3 -> bool = {i: false for i in 0..3}
var open: set[Order] = {}
var limit: 0..2 = 2
action Set(o: Order, n: 0..2)
    level[o] := n
action Seat(o: Order, s: (0..1)?)
    seat[o] := s
action Swap(a: Order, b: Order)
    let old = level[a]
    level[a] := level[b]
    level[b] := old
action Toggle(o: Order)
    open := open - {o} if o in open else open + {o}
action Limit(n: 0..2)
    limit := n
action Mark(i: 0..3)
    marks[i] := not marks[i]
instance few: Order = 4
"""
PROPERTIES = [
    "invariant P: forall o: Order. level[o] <= limit",
    "invariant P: forall o: Order. o in open implies level[o] < 2",
    "invariant P: forall o in open. seat[o] != 1",
    "invariant P: forall o: Order. level[o] == 2 implies the(seat[o]) == 0",
    "invariant P: forall a, b: Order. level[a] == 2 and level[b] == 2 implies a == b",
    "invariant P: forall a, b: Order. a != b and a in open and seat[b] != none implies seat[a] != seat[b]",
    "invariant P: forall a, b: Order. level[a] > limit and b in open implies level[b] == 0",
    "invariant P: forall a, b: Order. level[a] == 1 and the(seat[a]) == 1 and level[b] == 2 implies a == b",
    "invariant P: forall o: Order. level[o] == 2 implies (exists p: Order. level[p] == 1)",
    "invariant P: forall i: 1..2, o: Order. marks[i] implies level[o] != i",
    "invariant P: forall i: 1..2. not marks[i]",
    "step P: forall o: Order. level[o] == 2 implies level'[o] == 2",
    "step P: forall o: Order. level[o] == 1 implies level'[o] != 1",
    "step P: forall o: Order. o in open implies level'[o] >= level[o] and level'[o] <= limit'",
    "step P: forall a, b: Order. level[a] < level[b] implies level'[a] <= level'[b]",
]


def holds(instance, before, after):
    (prop,) = instance.properties
    scope = (
        EvaluationScope(instance, before, after)
        if prop.kind == "step"
        else EvaluationScope(instance, after)
    )
    try:
        return evaluate(prop.expr, {}, scope)
    except EvaluationError:
        return False


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("text", PROPERTIES)
def test_steps_from_any_earlier_state_get_the_verdict_of_the_interpreter(
    text, tmp_path, monkeypatch
):
    monkeypatch.setattr(clauses, "MAX_CASES", 2)
    (tmp_path / "orders.spec").write_text(f"{SPEC}{text}\n")
    instance = spectrace.bind(tmp_path / "orders.spec")
    checker = PropertyChecker(Valuations(instance), ())
    assert bool(checker.keyed) == ("Order" in text or "open" in text)
    states = list(initial_states(instance))
    assert checker.breach(None, states[0]) is None
    rng = random.Random(text)
    verdicts = set()
    for _ in range(250):
        before = rng.choice(states[-4:])
        after = rng.choice(list(successors(instance, rng.choice(instance.actions), before))).state
        expected = holds(instance, before, after)
        assert (checker.breach(before, after) is None) == expected
        verdicts.add(expected)
        if expected:
            states.append(after)
    assert verdicts == {True, False}


@pytest.mark.slow
@pytest.mark.parametrize("text", [PROPERTIES[1], PROPERTIES[4], PROPERTIES[11]])
def test_the_work_is_linear_in_the_log(text, tmp_path, monkeypatch):
    (tmp_path / "orders.spec").write_text(f"{SPEC}{text}\n")
    (tmp_path / "binding.toml").write_text(
        '[sizes]\nOrder = { from = "o" }\n[names]\no = "Order = o"\nn = "int = n"\n[[event]]\nwhen = "true"\ndo = "Set"\n'
    )
    (tmp_path / "log.ndjson").write_text(
        "".join(json.dumps({"o": f"o{i}", "n": 1}) + "\n" for i in range(500))
    )
    rows = []
    is_true = keyed.KeyedClause._is_true
    monkeypatch.setattr(
        keyed.KeyedClause, "_is_true", lambda *args: rows.append(1) or is_true(*args)
    )
    assert spectrace.validate(tmp_path / "orders.spec", tmp_path / "log.ndjson").verdict == "accept"
    assert len(rows) <= 3 * 500
