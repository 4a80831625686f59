"""An explanation never uses one text for two things."""

from __future__ import annotations

from pathlib import Path

import pytest
from written import write

import spectrace
from spectrace.core.report.explanations.explain import Explainer
from spectrace.core.report.explanations.stuck import StuckStateExplainer

SPEC = """
var load: map 0..1 -> 0..3 = {{k: k + 1 for k in 0..1}}
def is_idle(n: 0..1) = load[n] == 0
action Go(n: 0..0)
    require {}
"""


@pytest.mark.parametrize(
    ("condition", "why"),
    [
        ("is_idle(n)", "`load[n] == 0` is false, as load[n] = 1"),
        (
            "is_idle(n) or is_idle(n + 1)",
            "`is_idle(n)` is false, and `is_idle(n + 1)` is false, as n = 0, load[0] = 1, "
            "load[1] = 2",
        ),
        (
            "(forall k: 0..1. load[k] > 1) or (forall k: 0..1. load[k] < 2)",
            "`(forall k: 0..1. load[k] > 1)` is false, and `(forall k: 0..1. "
            "load[k] < 2)` is false, as load[0] = 1, load[1] = 2",
        ),
        ("is_idle(n + 1)", "`is_idle(n + 1)` is false, as n = 0, load[1] = 2"),
    ],
)
def test_why_an_action_is_blocked(tmp_path: Path, condition: str, why: str) -> None:
    file = write(tmp_path, SPEC.format(condition))
    state = spectrace.check(file, engine="python").trace.initial
    (blocked,) = StuckStateExplainer(spectrace.bind(file)).blocked(state)
    assert blocked.why == f"line 6: {why}"


def test_a_primed_definition_is_explained_with_primes(tmp_path: Path) -> None:
    text = "var x: 0..1 = 0\ndef low = x < 1\naction Go\n    x := 1\nstep Stays: low implies low'\n"
    file = write(tmp_path, text)
    trace = spectrace.check(file, engine="python").trace
    reason = Explainer(spectrace.bind(file)).property("Stays", trace)
    assert [leaf.values for leaf in reason.leaves()] == [(("x", "0"),), (("x'", "1"),)]
    assert len({leaf.text for leaf in reason.leaves()}) == 2
