"""Failures that a view or old messages keep from a search, and how each of them is found."""

from dataclasses import replace
from unittest.mock import Mock

import pytest
from fuzz.thresholds import DIVIDED_AUDIT, lowered

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.checking.auditing.budget import Budget
from spectrace.core.checking.auditing.hidden import describe_hidden, find_hidden
from spectrace.core.checking.auditing.interface import Refuted
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec import idle_states, rival_process
from spectrace.core.checking.spec.audit_reference import make_audited
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.engines.vacuity import IDLE, MAY_BE_IDLE

pytestmark = pytest.mark.verdict

METER = """var n: 0..9 = 0
var lit: bool = false
action Up
    STEP
    lit := not lit
CLAIM
instance one:
    view lit
"""
CYCLE = "n := (n + 1) % 5"
COARSE = "protocol coarse\nvar n: 0..3 = 0\naction Set(k: 0..2)\n    n := k\n"


def write_meter(step=CYCLE, claim=""):
    return METER.replace("STEP", step).replace("CLAIM", claim)


@pytest.mark.parametrize(
    ("step", "claim", "verdict"),
    [
        (CYCLE, "step Small: n' - n < 2 and n - n' < 2", "violated"),
        ("require n < 4\n    n += 1", "", "deadlock"),
        ("n += 1", "", "spec_fault"),
    ],
    ids=["step", "deadlock", "error"],
)
def test_each_kind_of_failure_is_found_behind_a_view(step, claim, verdict):
    text = write_meter(step, claim)
    result = spectrace.check(text, engine="python")
    assert result.verdict == verdict and "the view hides" in result.advice
    assert spectrace.check(text, engine="python", audit=False).trace is None


def test_the_audit_sees_a_step_that_a_refinement_forbids(tmp_path):
    (tmp_path / "coarse.spec").write_text(COARSE)
    claim = "import coarse\nrefines coarse\n    n = min(n, 3)"
    text = write_meter(claim=claim).replace("    view lit\n", "")
    (tmp_path / "meter.spec").write_text(f"protocol meter\n{text}")
    model = make_audited(spectrace.bind(tmp_path / "meter.spec"), True, False)
    hidden = find_hidden(model, Result(Verdict.HOLDS), Budget(), None)
    assert (hidden.failure.property, [x["n"] for x in hidden.states]) == ("coarse", [0, 1, 2, 3])


def test_a_divided_audit_finds_it_too():
    with lowered(DIVIDED_AUDIT):
        result = spectrace.check(
            write_meter(claim="invariant Low: n < 4"), threads=1, engine="compiled"
        )
    assert result.verdict == "violated" and "the view hides" in result.advice


def test_walks_find_what_lies_too_deep_for_the_audits_search():
    """Each step has fifty choices, which the view leaves out."""
    text = write_meter("choose k in 0..49\n    noise := noise + [k]\n    n := min(n + 1, 9)")
    text = f"var noise: seq[0..49] = []\n{text}invariant Low: n < 9\n"
    assert spectrace.check(text, engine="python", audit=0.2).verdict == "violated"


def test_a_failure_of_the_search_is_not_replaced_by_a_hidden_one():
    result = spectrace.check(write_meter(claim="invariant Low: n < 1"), engine="python")
    assert result.verdict == "violated" and "view" not in result.advice


def test_a_search_that_has_stopped_looks_for_nothing_behind_its_view():
    text = write_meter(claim="invariant Low: n < 4")
    assert spectrace.check(text, engine="python", max_states=1).verdict == "unknown"


def test_a_refutation_without_a_path_is_no_hidden_failure():
    assert describe_hidden(Refuted("the instance cannot be bound")) is None


ECHO = """message Ping
single process Source
    var has_asked: bool = false
    action Ask
        require not has_asked
        has_asked := true
        send Ping
single process Sink
    var has_heard: bool = false
    on Ping
        has_heard := true
"""
STUCK = ECHO + "terminal: not has_heard\n"
CONSUMED = "network bag\n" + STUCK
BUSY = """sort Node
message Ping
process Node
    var is_odd: bool = false
    var is_done: bool = false
    action Tick
        require not is_done
        is_odd := not is_odd
        send Ping
    on Ping
        is_done := true
terminal: forall n: Node. is_done[n]
instance two: Node = 2
"""


@pytest.mark.parametrize(
    ("text", "entries", "has_deadlock"),
    [
        (STUCK, [], True),
        (ECHO, [IDLE], False),
        (ECHO + "terminal: has_heard\n", [], False),
        (ECHO.replace("heard := true", "heard := not has_heard"), [], False),
    ],
    ids=["stuck", "no terminal", "terminal", "never idle"],
)
def test_an_idle_state_is_a_deadlock_only_if_terminal_is_false(text, entries, has_deadlock):
    found = idle_states.find_idle_states(spectrace.bind(text), None)
    assert (found.entries, bool(found.deadlock)) == (entries, has_deadlock)


@pytest.mark.parametrize("text", [CONSUMED, BUSY], ids=["bag", "always busy"])
def test_no_search_looks_for_idle_states_that_cannot_exist(text, monkeypatch):
    monkeypatch.setattr(idle_states, "search_briefly", Mock(side_effect=TimeLimitExceeded))
    assert idle_states.find_idle_states(spectrace.bind(text), None) == ([], None)


@pytest.mark.parametrize(
    "reply",
    [Result(Verdict.UNKNOWN), Result(Verdict.HOLDS, swarm=Mock()), TimeLimitExceeded],
    ids=["stopped", "walks", "time"],
)
def test_an_idle_state_stays_listed_unless_a_search_has_excluded_it(reply, monkeypatch):
    monkeypatch.setattr(idle_states, "search_briefly", Mock(side_effect=[reply, reply]))
    instance = spectrace.bind(STUCK)
    assert idle_states.find_idle_states(instance, None).entries == [MAY_BE_IDLE]
    (entry,) = idle_states.find_idle_states(instance, None, is_known=True).entries
    assert entry.is_gap and not entry.is_excused and "`terminal` is false" in entry.reason


def test_a_reduced_search_does_not_hide_the_deadlock():
    assert spectrace.check(STUCK, engine="compiled", reduce=True).verdict == "deadlock"
    flawed = STUCK + "invariant Deaf: not has_heard\n"
    assert spectrace.check(flawed, engine="compiled", reduce=True).property == "Deaf"


def test_an_idle_state_of_walks_is_a_gap_if_its_steps_are_not_found(monkeypatch):
    monkeypatch.setattr(idle_states, "search_briefly", Mock(side_effect=TimeLimitExceeded))
    assert spectrace.simulate(STUCK, engine="native", traces=2, seed=0).exit == 20


def test_walks_of_the_interpreter_find_the_deadlock_and_list_no_other_idle_state():
    options = {"engine": "python", "traces": 2, "seed": 0}
    assert spectrace.simulate(STUCK, **options).verdict == "deadlock"
    assert spectrace.simulate(STUCK + "invariant Deaf: not has_heard\n", **options).exit == 12


def test_compiled_walks_report_only_an_idle_state_that_they_have_met():
    late = (
        "var n: 0..9 = 0\n    action Count\n        require n < 9\n        n += 1\n    action Ask"
    )
    text = STUCK.replace("action Ask", late)
    assert spectrace.simulate(text, engine="native", traces=1, depth=2, seed=0).exit == 0


def test_walks_do_not_remark_on_idle_states_without_terminal():
    result = spectrace.simulate(ECHO, engine="native", traces=2, seed=0)
    assert result.exit == 0 and "deadlock" not in [entry.kind for entry in result.not_checked]


@pytest.mark.parametrize(
    ("text", "deadlock", "wins"),
    [(STUCK, True, False), (STUCK, False, True), (BUSY, True, True)],
    ids=["stuck", "no deadlocks", "always busy"],
)
def test_a_reduced_rival_wins_only_if_it_can_have_hidden_no_idle_state(text, deadlock, wins):
    options = replace(SearchOptions(), deadlock=deadlock)
    result = Result(Verdict.HOLDS, reduced=True)
    assert rival_process._is_same(spectrace.bind(text), options, result) == wins
