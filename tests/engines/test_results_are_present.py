"""A result is false unless it is a pass, which must not be taken for its absence."""

from contextlib import nullcontext
from unittest.mock import MagicMock, Mock

import pytest

import spectrace
from spectrace.core.base.exits import StopCause
from spectrace.core.checking import background_walks
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec import idle_states, rival, rival_process
from spectrace.core.checking.spec.conclusion import SpecConclusion
from spectrace.core.engines.results import Result, Verdict

pytestmark = pytest.mark.verdict
SPEC = "protocol p\nvar x: bool = false\naction Flip\n    x := not x\n"


def violate():
    return Result(Verdict.VIOLATED, "Late")


def test_a_stopped_search_takes_over_what_a_rival_has_passed():
    own = SpecConclusion(Result(Verdict.UNKNOWN, stopped_by=StopCause.TIME), Mock())
    race = MagicMock(winner=None, verdict=None, bugs={}, _find_pass=lambda: Result(Verdict.HOLDS))
    race.scheduler.polling.return_value = nullcontext()
    rival.Race.run(race, lambda _: own)
    assert own.result.safety is not None


@pytest.mark.parametrize(
    ("only_safety", "scenarios", "is_shown"),
    [(False, (), True), (True, (), False), (False, "s", False)],
)
def test_ctrl_c_shows_the_verdict_of_a_rival_unless_work_remains(only_safety, scenarios, is_shown):
    race = Mock(_has_other_failure=False, _needs_only_safety=only_safety)
    race.scheduler.cause, race.instance.scenarios = StopCause.INTERRUPT, scenarios
    assert rival.Race._gives_way(race, Mock(), Mock()) == is_shown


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
