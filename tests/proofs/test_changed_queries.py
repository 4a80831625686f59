"""A round of writing lemmas costs what has changed, and ends in a counterexample or true advice."""

from __future__ import annotations

import re
from unittest.mock import Mock

import pytest
import z3
from written import write

import spectrace
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.proofs import any_size, induction, shares
from spectrace.proofs.lemmas import false_lemmas
from spectrace.proofs.proof import Proof, Settings
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.plan import Answered, ProofPlan
from spectrace.proofs.smt.unbounded.history import History
from spectrace.proofs.smt.unbounded.induction import Unbounded
from spectrace.proofs.smt.unbounded.solving.hints import ORDERED, Attempt

PARCELS = """sort Parcel
var packed: set[Parcel] = {}
var shipped: set[Parcel] = {}
var signed: set[Parcel] = {}
var notes: set[Parcel] = {}
def is_ready(x: Parcel) = x in packed
action Pack(x: Parcel)
    packed += {x}
    notes += {x}
action Ship(x: Parcel)
    require is_ready(x)
    shipped += {x}
action Sign(x: Parcel)
    require x in shipped
    signed += {x}
invariant Real: signed subset packed
lemma Noted: forall x in notes. exists y in packed. x == y
terminal: true
instance two: Parcel = 2
"""
SHIPPED = "lemma Shipped: shipped subset packed\n"
MISSING = "lemma Signed: signed subset notes\n"  # true, but not inductive
STAIRS = """param floors: int
param steps: int
var floor: 0..floors = 0
var climbed: 0..steps = 0
action Climb
    require floor < floors and climbed + 6 <= steps
    floor += 1
    climbed += 6
invariant Tiring: floor >= 5 implies climbed >= 30
terminal: true
instance low: floors = 2, steps = 12
"""


METERS = """sort Meter
var old: map Meter -> int = {m: 0 for m in Meter}
var new: map Meter -> int = {m: 0 for m in Meter}
var old_total: int = 0
var new_total: int = 0
action Use(m: Meter)
    require new_total < 3
    new[m] += 1
    new_total += 1
lemma Totals: old_total == sum(old[m] for m in Meter) and new_total == sum(new[m] for m in Meter)
lemma Rises: forall m: Meter. old[m] <= new[m]
invariant Idle: old_total == new_total implies forall m: Meter. old[m] == new[m]
instance two: Meter = 2
"""


def test_a_sum_gains_what_one_summand_does(tmp_path):
    _, encoded = any_size.prepare(spectrace.bind(write(tmp_path, METERS)), Settings())
    query = encoded.plan.implied("Idle", frozenset())
    [case] = encoded.cases(query)
    assert not encoded._match(query, case, [Attempt(ORDERED, ("Totals",))])
    assert encoded._match(query, case, [Attempt(ORDERED, ("Totals", "Rises"))])


def prove(spec, **options):
    return spectrace.prove(spec, **{"unbounded": True, "jobs": 1, "audit": False} | options)


@pytest.fixture
def asked(monkeypatch):
    """The obligations that get a short try, as pairs of a claim and an action."""
    queries = []
    ask = Unbounded.ask_quickly

    def record(self, query):
        if query.kind == p.PRESERVED and not self.is_second:
            queries.append((query.target, self.steps[query.action].name))
        return ask(self, query)

    monkeypatch.setattr(Unbounded, "ask_quickly", record)
    return queries


def leave_open(monkeypatch, target):
    run = Unbounded._run

    def run_others(self, case, *args):
        is_open = case.query.target == target and case.query.kind != p.INITIALLY
        return z3.unknown if is_open else run(self, case, *args)

    monkeypatch.setattr(Unbounded, "_run", run_others)


@pytest.mark.slow
def test_a_failing_round_asks_only_what_is_new_or_was_open(tmp_path, asked):
    assert prove(write(tmp_path, PARCELS + SHIPPED)).verdict == "holds"
    asked.clear()
    result = prove(write(tmp_path, PARCELS + SHIPPED + MISSING))
    assert (result.verdict, result.proof.cti.query.target) == ("not_inductive", "Signed")
    assert {target for target, _ in asked} == {"Signed"}
    asked.clear()
    text = PARCELS + SHIPPED + MISSING + "lemma Same: notes == packed\n"
    assert prove(write(tmp_path, text)).verdict == "holds"
    first = [x for x in asked if x == ("Signed", "Sign") or x[0] == "Same"]
    assert asked[:4] == first and ("Shipped", "Ship") in asked


def test_an_edited_definition_changes_the_steps_that_call_it(tmp_path, asked):
    assert prove(write(tmp_path, PARCELS + SHIPPED)).verdict == "holds"
    asked.clear()
    text = PARCELS.replace("= x in packed", "= x in packed and x in notes")
    assert prove(write(tmp_path, "def other(y: Parcel) = y in notes\n" + text + SHIPPED)).exit == 0
    assert [action for _, action in asked[:3]] == ["Ship"] * 3 and len(asked) > 3


@pytest.mark.slow
def test_a_query_that_has_not_changed_is_still_asked(tmp_path, monkeypatch):
    monkeypatch.setattr(History, "has_changed", lambda *_: False)
    assert prove(write(tmp_path, PARCELS + SHIPPED)).verdict == "holds"
    assert prove(write(tmp_path, PARCELS)).verdict == "not_inductive"


@pytest.mark.parametrize("unbounded", [False, True])
def test_one_claim_can_be_proved_alone(tmp_path, unbounded):
    file = write(tmp_path, PARCELS + SHIPPED + MISSING)
    result = prove(file, only="Shipped", unbounded=unbounded)
    data = result.data()
    assert (result.exit, data["proved_only"]) == (20, ["Shipped"])
    assert {x["target"] for x in data["queries"]} == {"Shipped"}
    assert "proved Shipped, but only if the other claims hold" in str(result)
    assert {x.subject for x in result.not_checked} == {
        "Noted",
        "Signed",
        "Real",
        "no evaluation errors",
    }


@pytest.mark.slow
@pytest.mark.parametrize("unbounded", [False, True])
def test_one_claim_can_fail_alone(tmp_path, unbounded):
    file = write(tmp_path, PARCELS + SHIPPED + MISSING)
    result = prove(file, only=["Shipped", "Signed"], unbounded=unbounded)
    assert (result.exit, result.data()["proved_only"]) == (15, [])


@pytest.mark.verdict
@pytest.mark.slow
def test_one_claim_is_not_proved_by_a_guessed_capacity(tmp_path):
    text = "var x: int = 0\naction Up\n    x += 1\ninvariant Small: x != 1000000000000000\n"
    assert prove(write(tmp_path, text), only="Small", unbounded=False).data()["proved_only"] == []


@pytest.mark.verdict
def test_one_claim_is_not_proved_without_its_base_case(tmp_path, monkeypatch):
    monkeypatch.setattr(induction, "check_base_case", Mock(side_effect=KeyboardInterrupt))
    text = "var x: 0..3 = 0\naction Go\n    require x == 0\n    x := 1\ninvariant Zero: x == 0\n"
    result = prove(write(tmp_path, text), only="Zero", unbounded=False, method="k-induction")
    assert (result.exit, result.data()["proved_only"]) == (130, [])


@pytest.mark.slow
def test_walks_in_the_middle_of_a_proof_ignore_a_full_network(tmp_path, monkeypatch):
    text = "network bag capacity 1\nmessage Ping\nsingle process Host\n    action Poke\n"
    text += "        send Ping\n    on Ping\n        pass\ninvariant Any: len(sent Ping) >= 0\n"
    monkeypatch.setattr(Unbounded, "ask_quickly", lambda _, query: Answered(query, "unknown", 0.1))
    assert prove(write(tmp_path, text)).exit == 20  # the search after the proof fills it
    monkeypatch.setattr("spectrace.proofs.api._search_unproved", lambda *_: None)
    assert prove(write(tmp_path, text)).verdict == "holds"
    result = prove(write(tmp_path, text + "lemma More: true\n"))
    assert result.verdict == "holds" and result.proof.is_walked


def test_a_comment_or_a_proved_part_leaves_a_proof_finished(tmp_path):
    assert prove(write(tmp_path, PARCELS + SHIPPED)).verdict == "holds"
    file = write(tmp_path, f"# new\n{PARCELS}{SHIPPED}")
    assert prove(file, only="Shipped").exit == 20
    attempt = any_size.UnboundedAttempt(spectrace.bind(file), Settings(uses_cache=True))
    attempt.encode_once()
    assert not attempt.history.is_in_progress


def test_naming_every_claim_is_no_proof(tmp_path):
    result = prove(write(tmp_path, "var x: int = 0\ninvariant Zero: x == 0\n"), only="Zero")
    assert (result.exit, result.data()["proved_only"]) == (20, ["Zero"])


@pytest.mark.parametrize(
    ("options", "error"),
    [({"only": "Noetd"}, "did you mean `Noted`"), ({"only": "Noted", "find_lemmas": True}, "omit")],
)
def test_a_wrong_request_for_one_claim_is_refused(tmp_path, options, error):
    with pytest.raises(spectrace.UsageError) as caught:
        prove(write(tmp_path, PARCELS), **options)
    assert error in caught.value.hint


def ask_with_costs(monkeypatch, costs, end):
    """Asks queries that need so many seconds of a simulated clock. Returns the proved ones."""
    now = [0.0]
    plan = ProofPlan(tuple(costs), (), (), (), (), False)
    proof = Proof(None, Settings(timeout=10, end=end), plan, [], [])

    def ask_within(_ask, seconds, until, query):
        cost = costs[query.target]
        allowed = min(12 * seconds, (until or 1e9) - now[0])
        now[0] += min(cost, allowed)
        return Answered(query, "proved" if cost <= allowed else "unknown", min(cost, allowed))

    monkeypatch.setattr(induction, "perf_counter", lambda: now[0])
    monkeypatch.setattr(induction, "ask_within", ask_within)
    monkeypatch.setattr(induction, "seconds_left", lambda _: None)
    induction.ask_all(proof, None)
    return {x.query.target for x in proof.status("proved")}, now[0]


def test_a_hard_query_leaves_time_for_the_others(monkeypatch):
    costs = {"Hopeless": 1e9, "Slow": 5, "Quick": 1, "Medium": 4}
    assert ask_with_costs(monkeypatch, costs, 24)[0] == {"Slow", "Quick", "Medium"}


def test_a_query_that_needs_more_than_its_turn_gets_the_rest(monkeypatch):
    costs = {"Slow": 15, "A": 1, "B": 1, "C": 1}
    assert ask_with_costs(monkeypatch, costs, 24)[0] == set(costs)


def test_only_one_hopeless_query_gets_all_attempts(monkeypatch):
    _, seconds = ask_with_costs(monkeypatch, dict.fromkeys("ABC", 1e9), None)
    assert seconds == 3 * 24 + 120 + 2 * 20


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("unbounded", [False, True])
def test_a_false_lemma_of_a_large_proof_is_refuted_before_any_query(tmp_path, unbounded):
    copies = "".join(SHIPPED.replace("Shipped", f"Copy{i}") for i in range(30))
    file = write(tmp_path, PARCELS + copies + "lemma Wrong: signed == {}\n")
    result = prove(file, unbounded=unbounded, time_limit=600)
    assert (result.exit, result.data()["property"], result.data()["queries"]) == (12, "Wrong", [])
    assert [step.action for step in result.trace.steps][-1] == "Sign"


def test_a_sample_is_shown_if_walks_cannot_be_compiled(tmp_path, monkeypatch):
    monkeypatch.setattr(false_lemmas, "MANY_QUERIES", 0)
    monkeypatch.setattr(false_lemmas, "find_violation", lambda *_: None)
    result = prove(write(tmp_path, PARCELS + "lemma Wrong: signed == {}\n"))
    assert (result.exit, result.data()["property"], result.data()["queries"]) == (12, "Wrong", [])


@pytest.mark.slow
def test_walks_refute_a_lemma_although_the_solver_uses_up_its_time(tmp_path, monkeypatch):
    def stop(*_):
        raise TimeLimitExceeded

    monkeypatch.setattr(Unbounded, "ask_quickly", stop)
    monkeypatch.setattr(any_size.CtiSearch, "ask", stop)
    monkeypatch.setattr(any_size.UnboundedAttempt, "explain", stop)
    monkeypatch.setattr(Unbounded, "ask", stop)
    monkeypatch.setattr(any_size.UnboundedAttempt, "ask_optional", stop)
    result = prove(write(tmp_path, PARCELS + "lemma Wrong: signed == {}\n"), time_limit=600)
    assert (result.exit, result.data()["property"]) == (12, "Wrong")


@pytest.mark.slow
def test_parameters_are_raised_to_the_numbers_of_the_claim_and_the_step(tmp_path):
    result = prove(write(tmp_path, STAIRS))
    assert result.verdict == "not_inductive"
    assert result.data()["cti"]["sizes"]["floors"] >= 5
    assert prove(write(tmp_path, STAIRS + "lemma Each: climbed == 6 * floor\n")).exit == 0


@pytest.mark.slow
def test_the_needed_lemmas_are_suggested_and_no_other_is_blamed(tmp_path, monkeypatch):
    leave_open(monkeypatch, "Real")
    result = prove(write(tmp_path, PARCELS + SHIPPED))
    entries = {x["action"]: x for x in result.data()["undecided"]}
    assert entries["Sign"]["hint"] == "# Real uses Shipped" and entries["Pack"]["hint"] is None
    assert "# Real uses Shipped" in result.lines() and "exists" not in str(result)
    result = prove(write(tmp_path, PARCELS + SHIPPED + "# Real uses Shipped\n"))
    assert "uses" not in str(result)


@pytest.mark.slow
def test_a_needed_lemma_is_blamed(tmp_path, monkeypatch):
    leave_open(monkeypatch, "Real")
    lemma = "lemma Shipped: forall x in shipped. exists z in packed. x == z\n"
    result = prove(write(tmp_path, PARCELS + lemma))
    constructs = {x["action"]: x["construct"] for x in result.data()["undecided"]}
    assert constructs["Sign"]["text"] == "exists z in packed. x == z" and not constructs["Pack"]


@pytest.mark.slow
def test_a_hint_that_does_not_imply_its_lemma_is_named(tmp_path, monkeypatch):
    leave_open(monkeypatch, "Shipped")
    result = prove(write(tmp_path, PARCELS + SHIPPED + "# Shipped follows from Noted\n"))
    assert "`follows from` was tried first, and the solver could not confirm it" in str(result)


@pytest.mark.slow
def test_hints_are_suggested_although_the_solver_uses_up_the_time(tmp_path, monkeypatch):
    leave_open(monkeypatch, "Real")
    monkeypatch.setattr(induction, "seconds_left", Mock(side_effect=TimeLimitExceeded))
    monkeypatch.setattr(any_size, "start_timeout", lambda _: 1.0)
    monkeypatch.setattr(any_size.UnboundedAttempt, "explain", Mock(side_effect=TimeLimitExceeded))
    result = prove(write(tmp_path, PARCELS + SHIPPED), time_limit=600)
    assert "# Real uses Shipped" in result.lines()


def test_the_solver_gets_the_lemmas_of_a_hint_if_matching_fails(tmp_path, monkeypatch):
    monkeypatch.setattr(Unbounded, "_match", lambda *_: False)
    lemma = "lemma Low: forall m: Meter. old[m] < new[m] + 1\n# Low follows from Rises\n"
    file = write(tmp_path, METERS + lemma)
    _, encoded = any_size.prepare(spectrace.bind(file), Settings())
    assert encoded.ask_quickly(encoded.plan.implied("Low", frozenset())).status == "proved"


@pytest.mark.slow
def test_a_first_run_with_hints_finds_a_missing_lemma_before_the_long_tries(tmp_path, monkeypatch):
    timeouts = set()

    def leave_undecided(_, query, timeout):
        timeouts.add(timeout)
        return Answered(query, "unknown", 0.1)

    monkeypatch.setattr(Unbounded, "ask", leave_undecided)
    monkeypatch.setattr(shares, "SMALLEST", shares.Share(seconds=600))
    text = re.sub("lemma Totals.*", "# Idle uses Rises", METERS)
    assert prove(write(tmp_path, text)).verdict == "not_inductive"
    assert timeouts == {induction.FIRST_TIMEOUT}
