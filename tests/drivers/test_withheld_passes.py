"""What a driver has left untested is listed, or makes the verdict inconclusive."""

import pytest

import spectrace
from spectrace.drivers import runner

pytestmark = pytest.mark.verdict


def test_a_setting_for_threads_is_listed_without_threads(drive_shelf):
    result = drive_shelf({"switch_in": ["shelf"]})
    assert "configuration switch_in" in [entry.title for entry in result.not_checked]


def test_a_tour_that_runs_out_of_time_is_inconclusive(tmp_path, monkeypatch):
    def has_run_out(_):
        return any(tmp_path.glob("*.itf.json"))

    monkeypatch.setattr(runner.Stopwatch, "has_run_out", has_run_out)
    result = spectrace.drive("two_phase_commit", write_tour=tmp_path)
    assert (result.verdict, result.stopped_by, len(result.files)) == ("inconclusive", "time", 1)


def test_an_option_without_an_effect_on_a_replay_is_listed(shelves):
    result = spectrace.drive(shelves["spec"], replay=["Put(0)"], depth=7)
    assert "configuration depth" in [entry.title for entry in result.not_checked]


def test_a_trace_that_the_code_does_not_reproduce_is_inconclusive(shelves, monkeypatch):
    play_script = runner.play_script
    monkeypatch.setattr(runner, "play_script", lambda *given: (play_script(*given)[0], False))
    assert spectrace.drive(shelves["spec"], replay=["Put(0)"]).verdict == "inconclusive"
