"""Expressions that are also valid Python have the same value as in Python."""

from itertools import product

import pytest

from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.interpreter import EvaluationScope, evaluate


@pytest.mark.parametrize(
    "text",
    [
        "sum(q)",
        "sum({x for x in q})",
        "sum(q[1:]) * 10 + sum(q[:1])",
        "sum([2 * x for x in q][1:][:])",
        "max(q) * 10 + min(q)",
        "sum(abs(a - b) for (a, b) in zip(q, q[1:]))",
        "sum(i * q[i] for i in range(len(q)))",
    ],
)
def test_numbers_of_sequences(text):
    instance = bind(
        load_model(Source("t.spec", f"var q: seq[-2..1, 3] = []\ninvariant I: {text} == 0\n"))
    )
    e = instance.properties[0].expr.args[0]
    for q in (q for n in (1, 2, 3) for q in product(range(-2, 2), repeat=n)):
        assert evaluate(e, {}, EvaluationScope(instance, {"q": q})) == eval(text, {"q": q})


@pytest.mark.parametrize(
    ("keys", "written", "python"),
    [
        ("0..2", "0..2", range(3)),
        ("0..n - 1", "range(n)", range(3)),
        ("-1..2 * n", "-1..2 * n", range(-1, 7)),
        ("1..len(A)", "1..len(A)", range(1, 3)),
        ("1..n", "range(1, n + 1)", range(1, 4)),
    ],
)
def test_a_map_over_a_range(keys, written, python):
    text = (
        f"sort A\nparam n: int\nvar m: map {keys} -> int = {{i: i * i for i in {written}}}\n"
        "instance one: A = 2, n = 3\n"
    )
    instance = bind(load_model(Source("t.spec", text)))
    assert dict(evaluate(instance.vars["m"].init, {}).items()) == {i: i * i for i in python}
