"""An instance without a `backlog` is searched beyond the assumed one, and never passes."""

from unittest.mock import Mock

import pytest
from test_endless_closing import check, write_pool

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.exits import StopCause
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec import endless_closing
from spectrace.core.engines.results import Result, Verdict

pytestmark = pytest.mark.verdict

CALM = write_pool("liveness Calm: eventually always open < 4", cap=4)


@pytest.fixture(autouse=True)
def short_searches(monkeypatch):
    for name, value in {"FIRST": 1, "FIRST_PYTHON": 1, "FURTHER_PYTHON": 100}.items():
        monkeypatch.setattr(endless_closing, f"{name}_STATES", value)


@pytest.fixture
def search_beyond(monkeypatch):
    """Calls the search beyond the backlog. Its own searches end as given, in turn."""

    def call(text, engine, stopped_by, cycle=None):
        found = Mock(has_failure=False, result=Result(Verdict.UNKNOWN, stopped_by=stopped_by))
        monkeypatch.setattr(endless_closing, "run_search", Mock(return_value=found))
        monkeypatch.setattr(endless_closing, "search_first_states", Mock(side_effect=[cycle]))
        options = SearchOptions(engine=engine)
        within = Result(Verdict.HOLDS, cut=1)
        return endless_closing._search_beyond(spectrace.bind(text), within, options, None)

    return call


@pytest.mark.parametrize(
    ("text", "engine", "first", "second", "cause"),
    [
        (CALM, "compiled", StopCause.INTERRUPT, None, StopCause.INTERRUPT),
        (CALM, "compiled", StopCause.STATES, TimeLimitExceeded, StopCause.TIME),
        (CALM, "compiled", StopCause.STATES, (None, None), StopCause.BOUND),
        (CALM, "python", StopCause.STATES, TimeLimitExceeded, StopCause.BOUND),
        (write_pool(""), "compiled", StopCause.STATES, TimeLimitExceeded, StopCause.BOUND),
    ],
    ids=["Ctrl-C", "time", "no cycle", "interpreter", "no liveness"],
)
def test_what_has_ended_the_search_is_named(text, engine, first, second, cause, search_beyond):
    result = search_beyond(text, engine, first, second)
    assert (result.verdict, result.stopped_by) == ("unknown", cause)


def test_a_cycle_among_its_first_states_is_the_result(search_beyond):
    lasso = Mock()
    assert search_beyond(CALM, "compiled", StopCause.STATES, (None, lasso)) is lasso


@pytest.mark.parametrize(("engine", "states"), [("python", 100), ("compiled", 1_000_000)])
def test_it_checks_only_what_a_part_of_the_states_can_refute(engine, states, search_beyond):
    claims = "invariant Room: open < 9\nreachable Two: open == 2\nrecoverable Idle: open == 0\n"
    search_beyond(
        claims + CALM.replace("protocol pool", ""), engine, StopCause.STATES, (None, None)
    )
    instance, options, _ = endless_closing.run_search.call_args.args
    assert [x.name for x in (*instance.properties, *instance.temporal)] == ["Room", "Calm"]
    assert options.limits.max_states == states


def test_a_failure_beyond_it_is_found_although_a_goal_was_out_of_reach():
    claims = "invariant Few: in_flight <= 5\nreachable Many: in_flight == 40"
    assert check(write_pool(claims, cap=1)).property == "Few"


def test_a_failure_within_it_stands(monkeypatch):
    monkeypatch.setattr(endless_closing, "_search_beyond", Mock(side_effect=AssertionError))
    claims = "liveness Rests: eventually always open == 0"
    assert check(write_pool(claims, cap=1)).verdict == "violated"


def test_the_diagrams_do_not_ignore_a_stated_backlog():
    text = write_pool("invariant Few: in_flight <= 2", cap=1, items="backlog 2")
    result = check(text, "symbolic", audit=False)
    assert result.verdict == "holds" and "without diagrams" in str(result)
