"""What each rare omission of a run does to its pass."""

from unittest.mock import MagicMock, Mock

import pytest

from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.engines.results import Result, Verdict
from spectrace_impl.runtime import account, checking
from spectrace_impl.runtime.simulation import exploration, progress, result

pytestmark = pytest.mark.verdict


def weigh(entries):
    return {entry.title: entry.weight for entry in entries}


@pytest.mark.parametrize(("dismissed", "weight"), [([], "note"), (["Safe"], "remark")])
def test_costs_matter_if_a_timer_has_ruled_out_a_counterexample(dismissed, weight):
    entries = account.list_unexplored_timing(Mock(costs={"Vote": 1}, outages=[]), dismissed)
    assert weigh(entries) == {"configuration costs": weight}


def test_records_that_cannot_be_read_are_a_gap(tmp_path, monkeypatch):
    monkeypatch.setattr(checking, "skip_check", lambda *_: Mock(not_checked=[]))
    check = checking.check_records(Mock(), [tmp_path / "gone.ndjson"], None, print)
    assert weigh(check.not_checked) == {"event missing lines": "gap"}


def test_a_recovery_that_is_cut_short_is_a_gap_and_a_mere_backup_a_note(monkeypatch):
    cluster = MagicMock()
    cluster.outcome.omissions = []
    cluster.nodes.__getitem__.side_effect = progress.FAILURES[0].__new__(progress.FAILURES[0])
    recovery = Mock(cluster=cluster, backups=["Spare"], run=lambda: [("Main", "stalls")])
    monkeypatch.setattr(progress, "Recovery", lambda _: recovery)
    progress.check_progress(cluster)
    assert weigh(cluster.outcome.omissions) == {"result Spare": "note", "deadlock stall": "gap"}


@pytest.mark.parametrize(
    ("weight", "stalls", "is_reported"),
    [(Weight.INTENDED, ["Main"], False), (Weight.GAP, [], True)],
)
def test_an_excused_hang_does_not_hide_the_stall_of_the_timed_run(
    weight, stalls, is_reported, monkeypatch
):
    entry = NotChecked(Unchecked.DEADLOCK, "stall", "it hangs", "", weight, Cause.STALL)
    for name in "describe_stall", "describe_own_stall", "has_fault":
        monkeypatch.setattr(result, name, lambda *_: entry)
    outcome = Mock(omissions=[], has_failed=False, missed=None)
    outcome.exploration.configure_mock(omissions=[], dismissed={}, hang_lasts=False)
    hang = result._enter_exploration(Mock(), outcome, Mock(stalls=stalls))
    assert (hang is not None) == is_reported
    assert weigh(outcome.omissions) == ({"deadlock stall": "gap"} if is_reported else {})


@pytest.mark.parametrize("real", [None, Mock(outcome=Mock(has_failed=False))], ids=["none", "hang"])
def test_a_hang_is_judged_only_if_the_real_sizes_replay_it(real, monkeypatch):
    monkeypatch.setattr(exploration, "Schedule", lambda *_: Mock(fit=lambda x: x, delayed=set()))
    explorer = Mock(_delayed=set(), _replay_at_own_sizes=lambda *_: real)
    explorer.summary.dismissed = {}
    explorer._player.replay().outcome.configure_mock(has_diverged=False, has_failed=False)
    explorer.hangs.judge.return_value = "a timer ends it"
    exploration.Explorer._try(explorer, Mock(temporal=[]), Result(Verdict.DEADLOCK, trace=Mock()))
    expected = "a timer ends it" if real else "the sizes of the settings rule it out"
    assert list(explorer.summary.dismissed.values()) == [expected]
