"""The judge of overlapping calls, against all permutations on a box written in Python."""

import random
from collections import Counter
from itertools import permutations

import pytest

from spectrace.drivers.graph import InputGraph
from spectrace.drivers.methods import DriverMethods
from spectrace.drivers.models.opening import open_driven
from spectrace.drivers.observing import Observer
from spectrace.races.judge import Call, OrderJudge
from spectrace.testing import Driver, Mismatch

pytestmark = pytest.mark.verdict

# `Take` removes any element, so the spec is not deterministic.
SPEC = """protocol box
var items: set[0..2] = {}
action Put(x: 0..2)
    require len(items) < 2
    items += {x}
action Take(result: 0..2)
    require result in items
    items -= {result}
action Drop
    choose x in items
    items -= {x}
action Count(result: 0..2)
    require result == len(items)
"""
TLA = """---- MODULE Box ----
EXTENDS Integers, FiniteSets
VARIABLE items
Init == items = {}
Put(x) == Cardinality(items) < 2 /\\ items' = items \\cup {x}
Take(result) == result \\in items /\\ items' = items \\ {result}
Drop == items # {} /\\ \\E x \\in items: items' = items \\ {x}
Count(result) == result = Cardinality(items) /\\ UNCHANGED items
Next == Drop \\/ \\E x \\in 0..2: Put(x) \\/ Take(x) \\/ Count(x)
====
"""


class Box(Driver):
    def perform(self, step):
        pass


def list_outcomes(items, text):
    """Pairs of a result and the next state."""
    if text.startswith("Put"):
        return [(None, items | {int(text[4])})] if len(items) < 2 else []
    if text == "Count":
        return [(len(items), items)]
    return [(x if text == "Take" else None, items - {x}) for x in sorted(items)]


def is_right(calls, final):
    waiting = [call.input.text for call in calls if call.end is None]
    for order in permutations(c for c in calls if c.end is not None and not c.is_aborted):
        if any(b.end < a.start for i, a in enumerate(order) for b in order[i + 1 :]):
            continue
        states = {frozenset()}
        for call in order:
            outcomes = [x for items in states for x in list_outcomes(items, call.input.text)]
            states = {items for result, items in outcomes if result == call.result}
        for items in states:
            if final in (None, items) and not any(list_outcomes(items, x) for x in waiting):
                return True
    return False


def draw_history(rng, inputs):
    """A run of the box, whose times and results are then disturbed."""
    items = frozenset()
    calls = []
    for moment in range(rng.randint(1, 5)):
        input = rng.choice(inputs)
        at = rng.uniform(0, 5) if rng.random() < 0.2 else moment
        call = Call(0, input, at - rng.uniform(0, 2), at + rng.uniform(0, 2))
        outcomes = list_outcomes(items, input.text)
        if not outcomes or rng.random() < 0.05:
            call.end = None
        elif rng.random() < 0.1:
            call.is_aborted = True
        else:
            call.result, items = rng.choice(outcomes)
            if call.result is not None and rng.random() < 0.2:
                call.result = rng.randrange(4)
        calls.append(call)
    return calls, rng.choice([None, items, items, items ^ {rng.randrange(3)}])


@pytest.mark.parametrize("name", ["box.spec", "Box.tla"])
def test_the_judge_agrees_with_brute_force(tmp_path, name):
    (tmp_path / name).write_text(TLA if name.endswith(".tla") else SPEC)
    (tmp_path / "Box.cfg").write_text("INIT Init\nNEXT Next\n")
    spec = open_driven(tmp_path / name, None, {}, [])
    graph = InputGraph(DriverMethods(Box, spec, is_concurrent=True))
    start = graph.node(graph.starts[0])
    put = next(x for input, x in graph.expand(start).items() if input.name == "Put")
    inputs = list(graph.expand(graph.node(put[0][1])))
    assert len(inputs) == 6
    rng = random.Random(0)
    verdicts = Counter()
    for _ in range(1500):
        calls, final = draw_history(rng, inputs)
        observation = {} if final is None else {"items": set(final)}
        try:
            OrderJudge(graph, [start], calls).explain(Observer(spec), observation)
            verdict = "right"
        except Mismatch as mismatch:
            verdict = type(mismatch).__name__
        assert (verdict == "right") == is_right(calls, final), (calls, final)
        verdicts[verdict] += 1
    assert len(verdicts) == 4 and min(verdicts.values()) >= 5
