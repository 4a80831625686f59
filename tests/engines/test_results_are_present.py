"""A result is false unless it is a pass, which must not be taken for its absence."""

from contextlib import nullcontext
from unittest.mock import MagicMock, Mock

import pytest

import spectrace
from spectrace.core.base.exits import StopCause
from spectrace.core.checking import background_walks
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec import idle_states, plain_race, rival, rival_process
from spectrace.core.checking.spec.conclusion import SpecConclusion
from spectrace.core.checking.spec.model import SpecModel
from spectrace.core.engines.results import Result, Verdict

pytestmark = pytest.mark.verdict
SPEC = "protocol p\nvar x: bool = false\naction Flip\n    x := not x\n"


def violate():
    return Result(Verdict.VIOLATED, "Late")


def test_a_scenario_that_has_failed_during_the_search_is_the_verdict():
    instance = spectrace.bind(SPEC)
    conclusion = SpecConclusion(Result(Verdict.HOLDS), instance, completed=violate())
    completed = SpecModel(instance).complete(conclusion, SearchOptions(), None)
    assert completed.result.verdict is Verdict.VIOLATED


@pytest.mark.parametrize(("is_final", "text"), [(True, "violated"), (False, "still to check")])
def test_a_rival_announces_a_failed_scenario(is_final, text, monkeypatch):
    instance = spectrace.bind(SPEC)
    stopped = Result(Verdict.UNKNOWN, stopped_by=StopCause.MEMORY)
    monkeypatch.setattr(plain_race, "add_scenarios", lambda *_: violate() if is_final else stopped)
    monkeypatch.setattr(plain_race.verdicts, "format_claim", lambda *_: "")
    race = Mock(instance=instance, options=SearchOptions(), end=None)
    race.scheduler.measure_room.return_value = None
    plain_race.PlainRace._announce(race, SpecConclusion(Result(Verdict.HOLDS), instance))
    assert text in race.scheduler.announce.call_args.args[0]


@pytest.mark.parametrize(
    ("passed", "scenarios", "outcome"),
    [
        (Result(Verdict.HOLDS), None, "safety"),
        (None, Result(Verdict.HOLDS), "completed"),
        (None, violate(), None),
    ],
    ids=["safety", "passed", "failed"],
)
def test_a_stopped_search_takes_over_only_what_a_rival_has_passed(passed, scenarios, outcome):
    own = SpecConclusion(Result(Verdict.UNKNOWN, stopped_by=StopCause.TIME), Mock())
    race = MagicMock(winner=None, verdict=None, bugs={}, _find_pass=lambda: passed)
    race.scheduler.polling.return_value = nullcontext()

    def search(_):
        race.verdict = Mock(completed=scenarios)
        return own

    rival.Race.run(race, search)
    assert (own.result.safety is not None) == (outcome == "safety")
    assert (own.completed is not None) == (outcome == "completed")


def test_ctrl_c_shows_the_failed_scenario_of_a_rival():
    race = Mock(_has_other_failure=False, _needs_only_safety=False)
    race.scheduler.cause = StopCause.INTERRUPT
    assert rival.Race._gives_way(race, Mock(), Mock(completed=violate()))


def test_a_reduced_failure_after_safety_is_that_of_the_plain_search():
    failure = violate().with_(reduced=True, safety=Result(Verdict.HOLDS))
    assert rival_process._is_same(Mock(), SearchOptions(), failure)


def test_a_hang_of_the_walks_says_if_safety_is_still_open(monkeypatch):
    monkeypatch.setattr(background_walks, "replace", lambda *_, **__: None)
    walks = Mock(_is_safe=False, options=SearchOptions())
    result = Result(Verdict.UNKNOWN, stopped_by=StopCause.TIME)
    assert background_walks.BackgroundWalks.conclude(walks, result) is walks.discovery
    assert result.advice == background_walks.UNDECIDED


def test_no_brief_search_lists_countless_initial_states(monkeypatch):
    monkeypatch.setattr(idle_states, "can_list_initial_values", lambda _: False)
    assert idle_states.search_briefly(spectrace.bind(SPEC), deadlock=False) is None
