"""Code that follows a wrong spec has its bug, so a false safety property is the verdict."""

import pytest
from judgements import judgement
from written import write

import spectrace
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.drivers import api, properties
from spectrace.testing import Driver, action

pytestmark = pytest.mark.verdict
WHEEL = """var n: 0..3 = 0
action Turn
    n := (n + 1) % 4
"""
RATCHET = """var n: 0..3 = 0
action Turn
    require n < 3
    n += 1
"""
LOW = "invariant Low: n < 2"


class Wheel(Driver):
    n = 0

    @action
    def Turn(self):
        self.n = (self.n + 1) % 4

    def observe(self):
        return {"n": self.n}


@pytest.fixture
def drive(tmp_path):
    def drive(claims, members=(), **options):
        driver = type("Wheel", (Wheel,), dict(members), spec=write(tmp_path, f"{WHEEL}{claims}\n"))
        return spectrace.drive(driver, **{"saved": False, "steps": 10} | options)

    return drive


@pytest.mark.parametrize(
    ("claim", "name", "length"),
    [
        (LOW, "Low", 2),
        ("invariant Begun: n > 0", "Begun", 0),
        ("step Grows: n' > n", "Grows", 4),
        ("invariant Defined: 6 // (3 - n) > 0", "Defined", 3),
    ],
    ids=["invariant", "initial state", "step to a known state", "evaluation error"],
)
def test_a_false_property_is_shown_with_its_shortest_trace(drive, claim, name, length):
    result = drive(claim)
    assert (result.verdict, result.exit, result.violation) == ("violated", 12, name)
    assert len(result.trace.steps) == length
    assert f"Wheel follows the spec, and violates {name} after {length} steps" in str(result)


def test_a_step_that_the_abstract_spec_forbids_is_a_violation(drive, tmp_path):
    write(tmp_path, RATCHET, "ratchet")
    result = drive("refines ratchet")
    assert (result.exit, len(result.trace.steps)) == (12, 4)


@pytest.mark.parametrize(
    "claim", ["invariant Small: n < 4", "step Moves: n' != n", "reachable Top: n == 3"]
)
def test_a_true_property_is_no_violation(drive, claim):
    result = drive(claim)
    assert (result.verdict, result.not_checked) == ("accept", [])


def test_only_the_states_that_the_code_has_reached_count(drive):
    assert drive(LOW, steps=1, tour=False).violation is None
    assert drive(LOW, steps=2, tour=False).violation == "Low"


def test_a_skipped_property_is_listed_and_not_evaluated(drive):
    result = drive(f"{LOW}\ninvariant Small: n < 4", {"skip": ["Low"]})
    assert result.exit == 0
    assert [(x.subject, x.is_excused) for x in result.not_checked] == [("Low", True)]


def test_a_difference_from_the_spec_comes_before_a_false_property(drive):
    looks = []

    def observe(self):
        looks.append(self.n)
        return {"n": self.n if len(looks) < 20 else 0}

    result = drive(LOW, {"observe": observe}, steps=40, depth=3, shrink=False)
    assert (result.verdict, result.violation) == ("reject", None)


def test_a_replay_is_judged_by_its_own_steps(drive):
    assert drive(LOW, replay=["Turn"]).verdict == "accept"
    skipping = drive(LOW, {"skip": ["Low"]}, replay=["Turn"])
    assert "Low" not in [entry.subject for entry in skipping.not_checked]
    result = drive(LOW, replay=["Turn", "Turn"])
    assert (result.verdict, result.exit) == ("violated", 12)
    assert "Wheel follows the counterexample, so it violates Low too" in str(result)


def test_the_evaluation_gets_the_time_limit_anew_and_is_a_gap_beyond_it(drive, monkeypatch):
    ends = []

    def run_out(end):
        ends.append(end)
        raise TimeLimitExceeded

    monkeypatch.setattr(api, "perf_counter", lambda: 5.0)
    monkeypatch.setattr(properties, "enforce_deadline", run_out)
    result = drive(f"{LOW}\nreachable Top: n == 3", time_limit=1000)
    assert (result.verdict, result.exit, ends) == ("inconclusive", 20, [1005])
    assert [x.subject for x in result.gaps] == ["Low"]
    assert str(result.lines()[1]).startswith("INCONCLUSIVE: Wheel")


def test_a_claim_about_the_start_is_not_evaluated_later(tmp_path):
    (tmp_path / "Wheel.tla").write_text(
        "---- MODULE Wheel ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\n"
        "Turn == n' = (n + 1) % 4\nNext == Turn\nStarts == n = 0\n====\n"
    )
    (tmp_path / "Wheel.cfg").write_text("INIT Init NEXT Next PROPERTY Starts")
    driver = type("Wheel", (Wheel,), {}, spec=tmp_path / "Wheel.tla")
    result = spectrace.drive(driver, saved=False, steps=10)
    assert judgement(result) == ("inconclusive", 20, "property Starts")
    assert result.violation is None
