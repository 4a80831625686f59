"""A walk that draws from more values than anyone could list still shows its trace."""

import pytest

import spectrace

SHARDS = """protocol shards
type Plan = map 1..20 -> 0..3
var plan: Plan = {{k: 0 for k in 1..20}}
var moves: int = 0
var load: 0..5 = 0
{head}
    require p[2] == 1
    plan := p
    moves += 50
    {statement}
{claim}
"""
HEADS = ["action Move(p: Plan, spare: bool)", "action Move\n    choose p in Plan"]
FAILURES = {
    "Spread": ("pass", "invariant Spread: moves < 150 or plan[1] + plan[20] < 6"),
    "Calm": ("pass", "step Calm: plan'[1] + plan'[20] + plan[20] < 9"),
    "6 does not fit `load`": ("load := p[1] + p[20]", ""),
}


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("swarm", [False, True])
@pytest.mark.parametrize("head", HEADS, ids=["parameter", "choose"])
@pytest.mark.parametrize("failure", FAILURES)
def test_the_failure_is_replayed_and_explained(failure, head, swarm):
    statement, claim = FAILURES[failure]
    text = SHARDS.format(head=head, statement=statement, claim=claim)
    walks = spectrace.simulate(text, seed=2, swarm=swarm)
    assert (walks.result.property or walks.result.message) == failure
    assert all(state["plan"][2] == 1 for state in walks.result.trace.states[1:])
    assert failure in str(walks) and not walks.result.internal_errors


def test_steps_that_a_later_one_overwrites_are_left_out():
    claim = "invariant Spread: plan[1] + plan[19] + plan[20] < 9"
    text = SHARDS.format(head=HEADS[0], statement="pass", claim=claim).replace("+= 50", "+= 0")
    assert len(spectrace.simulate(text, seed=2).result.trace) == 1


def test_a_guard_that_hardly_any_value_passes_is_no_deadlock():
    text = "protocol pin\nvar ok: bool = false\naction Try(n: 0..999999999999)\n    require n == 7\n    ok := true\n"
    walks = spectrace.simulate(text, seed=1, traces=3)
    assert walks.verdict == "unknown" and [gap.subject for gap in walks.gaps] == ["cut walks"]
