"""What each rare omission of a driver does to its pass."""

from collections import Counter
from unittest.mock import MagicMock

import pytest

from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.drivers.leading.recovery import RecoveringPlayer
from spectrace.drivers.leading.runner import SimulationRunner

pytestmark = pytest.mark.verdict
BLOCKED = NotChecked(Unchecked.DEADLOCK, "stall", "may block", "", Weight.INTENDED, Cause.STALL)
RECOVERED = dict.fromkeys(
    ["stalled", "excused", "was_cut_short", "mistake", "bounds", "hindered", "why_unjudged"]
)


def weigh(entries):
    return {entry.title: entry.weight for entry in entries}


@pytest.mark.parametrize(
    ("events", "weights"),
    [
        ({"stalled": MagicMock(stalls=[])}, {"deadlock stall": "gap"}),
        ({"excused": MagicMock(stalls=[])}, {"deadlock stall": "intended"}),
        ({"was_cut_short": True}, {"deadlock stall": "gap"}),
        ({"bounds": {"most": "it is reached"}}, {"deadlock stall at most": "gap"}),
        ({"hindered": "an action is skipped"}, {"deadlock stall": "note"}),
    ],
    ids=["without a fault", "after a fault", "cut short", "at a bound", "hindered"],
)
def test_a_recovery_that_fails(events, weights):
    player = MagicMock(**RECOVERED | events)
    player.monitor.base.goals.stall = BLOCKED
    assert weigh(RecoveringPlayer.list_unrecovered(player)) == weights


def test_what_the_code_leaves_unused_or_unjudged_is_a_remark():
    runner = MagicMock()
    methods, spec = runner.graph.methods, runner.graph.spec
    runner.player.configure_mock(counts=Counter(), listeners=set(), reached=set(), handlers=set())
    runner.player.configure_mock(has_exceeded_delay=True, has_held_time=False)
    runner.player.runtime.steps_with_values = {"Read"}
    spec.configure_mock(break_budget=(0, 0), messages=[])
    spec.actions = [MagicMock(is_notice=True, is_implicit=False)]
    methods.takes_notice.return_value = False
    methods.unrefused = [handler := MagicMock(kind="handler")]
    handler.name = "on Ping"
    methods.requests.service.requests = ["get"]
    methods.requests.service.is_in_history.return_value = False
    entries = [*SimulationRunner._list_untaken(runner), *SimulationRunner._list_unjudged(runner)]
    titles = ["action on disconnect", "configuration refused on Ping", "clock max_delay"]
    titles += ["result request get", "result Read"]
    assert weigh(entries) == dict.fromkeys(titles, "remark")
