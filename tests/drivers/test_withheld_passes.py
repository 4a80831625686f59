"""What a driver has left untested is listed, or makes the verdict inconclusive."""

import asyncio
from collections import namedtuple

import pytest

import spectrace
from spectrace.drivers import runner
from spectrace.drivers.calls import MIN_CALLS, Calls
from spectrace.testing import action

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


def test_a_replay_without_a_step_is_no_pass(drive_shelf):
    result = drive_shelf({}, replay=["expect true"])
    assert (result.exit, [x.subject for x in result.gaps]) == (20, ["states"])


def test_a_replay_that_stops_before_its_first_step_is_not_called_empty(shelves, monkeypatch):
    play_script = runner.play_script
    monkeypatch.setattr(runner, "play_script", lambda *given: (play_script(*given)[0], False))
    result = spectrace.drive(shelves["spec"], replay=["expect true"])
    assert result.exit == 20 and "states" not in [x.subject for x in result.not_checked]


def test_the_first_of_two_doubts_is_the_reason(drive_shelf):
    def never_finishing(name):
        async def call(self, i):
            self.counts[i] = self.counts[i] + 1 if name == "Put" else 0
            await asyncio.Future()

        return action(name)(call)

    result = drive_shelf({name: never_finishing(name) for name in ("Put", "Empty")}, steps=20)
    assert (result.verdict, result.reason) == ("inconclusive", "never finishes a call of `Put`")
    assert str(result.lines()[1]) == "INCONCLUSIVE: Shelf never finishes a call of `Put`"


@pytest.mark.parametrize(("is_found", "code"), [(False, 130), (True, 14)])
def test_an_interrupt_gives_its_exit_code_unless_a_failure_was_found(drive_shelf, is_found, code):
    calls = []

    def after_put(self, i):
        calls.append(i)
        assert not (is_found and len(calls) == 1)
        raise KeyboardInterrupt

    token = runner.REPORTS_INTERRUPT.set(True)
    try:
        result = drive_shelf({"after_put": after_put})
    finally:
        runner.REPORTS_INTERRUPT.reset(token)
    assert (result.stopped_by, result.exit) == ("interrupt", code)


@pytest.mark.parametrize("may_end_late", [False, True])
def test_a_call_that_outlasts_its_step_is_a_gap_unless_such_calls_also_end(may_end_late):
    step = namedtuple("Step", "name text")
    ending, waiting = step("Put", "Put(0)"), step("Put", "Put(1)")
    calls = Calls()
    calls.ended[ending], calls._unfinished[waiting], calls._lost["Put"] = 1, MIN_CALLS, 1
    calls._may_end_late = {"Put"} if may_end_late else set()
    assert [entry.is_gap for entry in calls.list_unfinished()] == [not may_end_late]
