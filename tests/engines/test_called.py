"""Recursive definitions with compiled bodies give the same results as the interpreter."""

from __future__ import annotations

from dataclasses import replace

import pytest

from spectrace.core.base.source import Source
from spectrace.core.engines.python import recursion
from spectrace.core.engines.python.compiled import CompiledInstance
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics import functions
from spectrace.core.spec.semantics.interpreter import successors
from spectrace.core.spec.typed.capacities import UNLIMITED_CAPACITIES

SPEC = """
sort Node
def suffix(q: seq[int]): int = 0 if q == [] else q[0] + suffix(q[1:])
def prefix(q: seq[int]): int = 0 if q == [] else last(q) - prefix(q[:len(q) - 1])
def even(n: int): bool = n == 0 or odd(n - 1)
def odd(n: int): bool = n != 0 and even(n - 1)
def circle(n: int): int = 0 if n == 0 else circle(n % 7 + 1)
def some(n: int): bool = n <= 0 or exists k in {0, 1}. k == 0 or some(n - 1 if n != 5 else n)
process Node
    var log: seq[int] = []
    var out: int = 0
    def upto(i: int): int = 0 if i == 0 else log[i - 1] + upto(i - 1)
    action Add
        log += [len(log)]
        out := suffix(log) + prefix(log) + upto(len(log)) + (1 if even(len(log)) else 0)
    action Beyond
        out := upto(len(log) + 1)
    action Circle
        out := circle(len(log))
    action Below
        require odd(-len(log))
    action Some
        require some(len(log))
instance i: Node = 2
"""


@pytest.mark.slow(drafts=True)
def test_compiled_calls_have_the_same_values_and_faults(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(recursion, "MAX_DIRECT_DEPTH", 3)
    monkeypatch.setattr(recursion, "CACHED_CALLS", 4)
    for module in (recursion, functions):
        monkeypatch.setattr(module, "MAX_NESTED", 50)
    instance = bind(
        replace(load_model(Source("called.spec", SPEC)), capacities=UNLIMITED_CAPACITIES)
    )
    compiled = CompiledInstance(instance)
    faults = set()
    assert any(
        isinstance(x, recursion.CompiledFunction) for x in compiled.module.namespace.values()
    )
    (state,) = compiled.initial()
    for step in range(24):
        for action in instance.actions:
            both = compiled.successors(action, state), successors(instance, action, state)
            actual, wanted = (
                [(o.state, o.fault and o.fault.text) for o in outcomes] for outcomes in both
            )
            assert actual == wanted
            faults |= {action.name for _, fault in actual if fault}
        state = list(compiled.successors("Add", state))[step % 3 == 0].state
    assert faults == {"Beyond", "Circle", "Below", "Some"}
