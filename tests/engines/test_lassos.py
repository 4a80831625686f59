"""Lassos that must avoid some steps; these steps still count as enabled for fairness."""

from __future__ import annotations

from itertools import combinations
from unittest.mock import Mock

import numpy as np
import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.engines.native.kernels.liveness import graph_fields as g
from spectrace.core.engines.native.liveness import lassos
from spectrace.core.engines.native.liveness.edges import LivenessGraph
from spectrace.core.engines.native.liveness.graph import Truths
from spectrace.core.engines.native.liveness.lassos import LassoFinder
from spectrace.core.engines.native.run import Exploration
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model

CLOCK = """protocol clock
var hour: 0..3 = 0
{tick}action Tick
    hour := (hour + 1) % 4
{back}action Back
    require hour == 2
    hour := 1
instance main:
"""


@pytest.mark.parametrize(
    ("tick", "back", "without", "steps"),
    [
        ("fair ", "", None, 2),  # Tick and Back
        ("fair ", "", "Tick", None),  # Tick is always enabled, but never taken
        ("", "", "Tick", 0),  # no fairness, so it may stutter
        ("fair ", "", "Back", 4),
        ("fair ", "fair ", "Back", 4),  # Back is not always enabled
        ("fair ", "strongly fair ", "Back", None),
    ],
)
def test_steps_are_left_out(tick: str, back: str, without: str | None, steps: int | None) -> None:
    """`without`: the action that the lasso must avoid.

    `steps`: the length of its cycle; None if there is no fair lasso.
    """
    exploration = Exploration(bind(load_model(Source("clock", CLOCK.format(tick=tick, back=back)))))
    try:
        exploration.run()
        with exploration.search.halting():
            edges = LivenessGraph(exploration)
            hours = np.array([edges.state(n)["hour"] for n in range(edges.count)])
            ticks = hours[edges.targets] == (hours[edges.sources] + 1) % 4
            left_out = {"Tick": ticks, "Back": ~ticks, None: None}[without]
            marks = np.full(edges.count, g.BEGINS | g.STAYS | g.VISITS, np.uint8)
            lasso = LassoFinder(edges).find(marks, left_out=left_out)
        assert (lasso and len(lasso[0].cycle)) == steps
    finally:
        exploration.close()


def test_the_search_for_fair_cycles_goes_on_with_a_larger_buffer(monkeypatch) -> None:
    text = CLOCK.format(tick="fair ", back="") + "liveness Late: always eventually hour == 3\n"
    kernels, replies = lassos.CYCLE_KERNELS, [g.BUFFER_FULL]

    def mark_fair(*arguments):
        if not replies:
            return kernels.mark_fair(*arguments)
        arguments[-1][g.NEED] = 100
        return replies.pop()

    monkeypatch.setattr(lassos, "CYCLE_KERNELS", Mock(wraps=kernels, mark_fair=mark_fair))
    assert spectrace.check(text, engine="compiled", threads=1).exit == 13 and not replies


def test_the_sources_of_edges_are_found_whether_they_are_few_or_many() -> None:
    ends = np.array([0, 2, 2, 2, 2, 5, 6])
    truths = Truths(Mock(ends=ends))
    sources = np.repeat(np.arange(6), np.diff(ends))
    for size in range(7):
        for edges in map(list, combinations(range(6), size)):
            assert list(truths.find_sources(np.array(edges, np.int64))) == list(sources[edges])
