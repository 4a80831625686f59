"""What each rare omission of a race test does to its pass."""

import sys
from unittest.mock import MagicMock

import pytest

from spectrace.races import native_code, playing
from spectrace.races.specless.runner import ConcurrentRunner, RaceRunner


def test_a_native_extension_is_a_remark():
    findings = MagicMock(not_checked={})
    native_code._note_use(findings, sys._getframe(), "fast_store")
    assert [(x.title, x.weight) for x in findings.not_checked.values()] == [
        ("switch fast_store", "remark")
    ]


def test_a_result_that_nothing_compares_is_a_remark(monkeypatch):
    monkeypatch.setattr(playing, "CALL", MagicMock())
    monkeypatch.setattr(playing, "ends_with_response", lambda _: False)
    run = MagicMock(not_checked=[])
    run.driver.checks_itself = False
    playing.Run._end(run, 0, result=5)
    assert [(x.kind, x.weight) for x in run.not_checked] == [("result", "remark")]


@pytest.mark.parametrize(("level", "weight"), [(1, "remark"), (2, "note")])
def test_unrecorded_schedules_matter_only_up_to_one_preemption(level, weight, monkeypatch):
    monkeypatch.setattr(ConcurrentRunner, "_judge_extent", lambda _: None)
    runner = RaceRunner.__new__(RaceRunner)
    result, searcher = MagicMock(has_all_conflicts=False), MagicMock()
    searcher.tracer.large_value = None
    vars(runner).update(result=result, searcher=searcher, _unrecorded_level=level)
    runner._judge_extent()
    (entry,) = result.add_not_checked.call_args.args
    assert (entry.title, entry.weight) == ("switch conflicts", weight)
