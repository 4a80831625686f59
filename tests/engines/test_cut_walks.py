"""A walk that draws from a huge choice reaches its depth, or else there is no pass."""

from __future__ import annotations

from random import Random

import pytest

import spectrace

pytestmark = pytest.mark.verdict

SPEC = """protocol draws
var rounds: 0..30 = 0
action Round(draw: map 0..{last} -> 1..{top})
    require {guard}
    rounds := (rounds + 1) % 31
invariant Young: rounds <= {oldest}
instance one:
"""


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("seed", range(6))
def test_walks_reach_their_depth(seed: int) -> None:
    rng = Random(seed)
    last, top = rng.choice([(8, 100), (7, 130), (11, 33)])
    guard = f"draw[0] > {top // 2} and draw[{last}] > {top // 2}"
    text = SPEC.format(last=last, top=top, guard=guard, oldest=30)
    walks = spectrace.simulate(text, seed=seed, traces=20, depth=30)
    assert (walks.exit, walks.steps) == (0, 600)


def test_walks_that_give_up_are_no_pass() -> None:
    guard = "rounds < 2 or (forall n: 0..8. draw[n] == 7)"
    text = SPEC.format(last=8, top=100, guard=guard, oldest=2)
    walks = spectrace.simulate(text, seed=1, traces=2)
    assert (walks.verdict, walks.exit) == ("unknown", 20)
    assert [gap.subject for gap in walks.gaps] == ["cut walks"]
