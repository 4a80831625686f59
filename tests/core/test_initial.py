"""Initial states are generated lazily, so limits apply even if there are too many to list."""

from __future__ import annotations

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.initial import initial_states

MANY_INITIAL_STATES = (
    "protocol many\n"
    + "".join(f"var v{i}: 0..9 in range(0, 10)\n" for i in range(50))
    + "terminal: true\n"
)


def instance(text: str) -> spectrace.Instance:
    return bind(load_model(Source("many.spec", text)))


def test_initial_states_are_generated_lazily() -> None:
    first = initial_states(instance(MANY_INITIAL_STATES))
    result = [next(first) for _ in range(12)]
    assert [s["v49"] for s in result] == [*range(10), 0, 1] and [s["v48"] for s in result] == [
        0
    ] * 10 + [1] * 2


def test_limits_apply_to_initial_states() -> None:
    result = spectrace.explore(
        instance(MANY_INITIAL_STATES), spectrace.Limits(max_states=30), engine="python"
    )
    assert result.stopped_by == "states" and result.distinct_states == 30 and not result.exhaustive
    result = spectrace.explore(
        instance(MANY_INITIAL_STATES), spectrace.Limits(time_limit=0.05), engine="python"
    )
    assert result.stopped_by == "time" and not result.exhaustive


def test_each_process_chooses_its_own_initial_value() -> None:
    process = "process P\n    var x: 0..2 in {0, 2}\n    action A\n        x := 0\n"
    text = f"protocol cells\nvar y: bool in {{false, true}}\nsort P\n{process}"
    result = list(initial_states(instance(text + "instance i: P = 2\n")))
    assert len(result) == 8 == len({(s["x"], s["y"]) for s in result})


def test_an_empty_set_of_values_gives_no_initial_state() -> None:
    text = (
        "protocol nothing\nvar x: 0..2 in {k for k in range(0, 3) if k > 2}\n"
        "var y: bool in {false, true}\nterminal: true\n"
    )
    assert not list(initial_states(instance(text)))
