"""Calls of a definition share its bound body.

That must not change types, primes or the limit on nesting.
"""

from __future__ import annotations

import pytest

from spectrace.core.base.errors import BindError
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.instantiate.binder import Binder
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.capacities import Capacity, has_capacities


def test_each_call_has_the_types_of_its_arguments() -> None:
    model = load_model(Source("calls.spec", "def f(a: int) = a\n"))
    binder = Binder(model, {})

    def result(t: types.Type) -> types.Type:
        return binder._body(model.defs["f"], (t,)).type

    assert [result(types.Int(0, hi)) for hi in (3, 5, 3)] == [
        types.Int(0, 3),
        types.Int(0, 5),
        types.Int(0, 3),
    ]
    assert has_capacities(result(types.Int(0, Capacity(3, "most x")))) and not has_capacities(
        result(types.Int(0, 3))
    )


def test_a_primed_call_does_not_prime_other_calls() -> None:
    text = (
        "var x: bool = false\ndef f() = x\naction Flip\n    x := not x\nstep Changes: f()' != f()\n"
    )
    e = bind(load_model(Source("calls.spec", text))).properties[0].expr
    assert isinstance(e, ir.Apply) and [getattr(a, "primed", None) for a in e.args] == [True, False]


def test_shared_bodies_count_as_nesting() -> None:
    """Each invariant reaches a body that an earlier invariant has already bound."""
    defs = "".join(f"def f{i}() = not f{i - 1}()\n" for i in range(1, 501))
    uses = "".join(f"invariant I{i}: f{i}()\n" for i in (10, 20, 200, 380, 500))
    with pytest.raises(BindError, match="too deeply"):
        bind(load_model(Source("calls.spec", f"var x: bool = false\ndef f0() = x\n{defs}{uses}")))
