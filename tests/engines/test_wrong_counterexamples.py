"""The reference interpreter refuses a counterexample that an engine has got wrong."""

from __future__ import annotations

from contextlib import nullcontext
from dataclasses import replace
from types import SimpleNamespace

import pytest
from agreement import instance_of

from spectrace.core.base.errors import Disagreement
from spectrace.core.engines.liveness import (
    conclude_liveness,
    confirm_fair_lasso,
    report_liveness_violation,
)
from spectrace.core.engines.native.kernels.walks import swarm_fields
from spectrace.core.engines.native.swarm import walker
from spectrace.core.engines.replay import replay_trace
from spectrace.core.engines.results import Result, Verdict

pytestmark = pytest.mark.verdict
RING = """protocol ring
var x: 0..2 = 0
action Next
    x := (x + 1) % 3
recoverable Home: x == 0
"""


def count(*values: int) -> list[dict[str, int]]:
    return [{"x": value} for value in values]


def test_a_trace_must_begin_in_an_initial_state() -> None:
    instance = instance_of(RING)
    assert len(replay_trace(instance, count(0, 1)).steps) == 1
    with pytest.raises(Disagreement, match="does not start in"):
        replay_trace(instance, count(1, 2))


def test_a_lasso_must_return_to_its_cycle() -> None:
    instance = instance_of(RING)
    closed = replace(replay_trace(instance, count(0, 1, 2, 0)), loop=0)
    assert confirm_fair_lasso(instance, "Home", closed) == count(0, 1, 2)
    with pytest.raises(Disagreement, match="does not return to its cycle"):
        confirm_fair_lasso(instance, "Home", replace(closed, loop=1))


def test_a_way_back_may_lead_beyond_the_bound() -> None:
    """It does not here, but a search that ends at the bound cannot know that."""
    text = RING.replace("(x + 1) % 3", "min(x + 1, 2)")
    unbounded = instance_of(text)
    trace = replay_trace(unbounded, count(0, 1))
    holds = Result(Verdict.HOLDS)
    [home] = unbounded.temporal
    assert report_liveness_violation(unbounded, holds, home, trace).verdict == "violated"
    bounded = instance_of(f"{text}instance low: bound x < 2\n")
    with pytest.raises(Disagreement, match="can be recovered"):
        report_liveness_violation(bounded, holds, home, trace)


@pytest.mark.parametrize("left_out", ["cut", "excluded"])
def test_liveness_is_unknown_if_the_bound_has_left_out_a_state(left_out: str) -> None:
    holds = Result(Verdict.HOLDS)
    assert conclude_liveness(holds).verdict == "holds"
    result = conclude_liveness(holds.with_(**{left_out: 1}))
    assert (result.verdict, result.stopped_by) == ("unknown", "bound")


def test_a_walk_must_end_in_the_same_way_when_it_is_retraced(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def retrace(status: int) -> object:
        monkeypatch.setattr(walker, "KERNELS", SimpleNamespace(retrace=lambda *_: status))
        buffers = {swarm_fields.SPAN: {swarm_fields.DISTANCE: 2}}
        walk = SimpleNamespace(
            q=None,
            buffers=buffers,
            space=SimpleNamespace(recording=lambda *_: nullcontext(), words=1),
        )
        return walker.Walker.retrace(walk)

    assert len(retrace(swarm_fields.FINE)) == 3
    assert retrace(swarm_fields.HALTED) is None
    with pytest.raises(Disagreement, match="cannot be repeated"):
        retrace(swarm_fields.PREDICATE)
