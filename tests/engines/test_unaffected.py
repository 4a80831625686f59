"""A step property that is skipped after an action holds for all steps of that action."""

from __future__ import annotations

from itertools import product

import pytest
from agreement import instance_of

from spectrace.core.engines.native.codegen.unaffected import is_unaffected
from spectrace.core.spec.lower.lowering import lower
from spectrace.core.spec.semantics.interpreter import EvaluationScope, evaluate
from spectrace.core.spec.typed.traversal import assigned_variables
from spectrace.core.spec.typed.types import values

pytestmark = pytest.mark.verdict

SPEC = """
sort Node
var n: 0..2 = 0
var held: set[Node] = {}
var log: seq[Node, 2] = []
var at: map Node -> 0..1 = {a: 0 for a in Node}
action Count
    n := 2
action Hold
    held := Node
action Log(a: Node)
    require len(log) < 2
    log := log + [a]
action Move(a: Node)
    at[a] := 1
instance small: Node = 2
"""

PROPERTIES = {  # for each property, the actions after which `is_unaffected` lets it be skipped
    "n <= n'": {"Hold", "Log", "Move"},
    "n < n' + 1": set(),
    "held subset held'": {"Count", "Log", "Move"},
    "len(log) <= len(log') and log'[0:len(log)] == log": {"Count", "Hold", "Move"},
    "forall a: Node. at[a] == 1 implies at'[a] == 1": {"Count", "Hold", "Log"},
    "forall a: Node. at[a] == 1 implies at'[a] == 1 and n' == n": {"Hold", "Log"},
    "n == 0 implies held == held'": {"Count", "Log", "Move"},
    "held != held' implies n == 2": {"Count", "Log", "Move"},
    "log == log'": {"Count", "Hold", "Move"},
    "n' == 0 or n == 1": set(),
}


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("text", PROPERTIES)
def test_unaffected_step_properties(text: str) -> None:
    program = lower(instance_of(f"{SPEC}step P: {text}\n"))
    (step,) = program.steps
    actual = {
        a.name: assigned_variables(a.body)
        for a in program.actions
        if is_unaffected(step, assigned_variables(a.body))
    }
    assert set(actual) == PROPERTIES[text]
    names = list(program.vars)
    states = [
        dict(zip(names, x, strict=True))
        for x in product(*(values(t) for t in program.vars.values()))
    ]
    for written in actual.values():
        for state in states[::3]:
            for after in states[::5]:
                kept = {x: after[x] if x in written else state[x] for x in names}
                assert evaluate(step.expr, {}, EvaluationScope(program.instance, state, kept))
