"""A failed proof shows a state, and that state is what the report says it is."""

from __future__ import annotations

from itertools import product
from random import Random

import pytest
from tiers import chunks

from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.errors import UnsupportedError
from spectrace.proofs import any_size, refutation, shares
from spectrace.proofs.lemmas.find import OUT_OF_TIME, Finder
from spectrace.proofs.smt.plan import PRESERVED, Answered
from spectrace.proofs.smt.unbounded.induction import Unbounded

pytestmark = pytest.mark.slow(drafts=True)
# No small instance enables Ring.
ALARM = r"""CONSTANT Delay VARIABLES armed, primed, rung, lamp
    Init == armed = FALSE /\ primed = FALSE /\ rung = FALSE /\ lamp = FALSE
    Arm == armed' = TRUE /\ primed' = TRUE /\ UNCHANGED <<rung, lamp>>
    Ring == Delay > 5 /\ primed /\ rung' = TRUE /\ lamp' = ~lamp /\ UNCHANGED <<armed, primed>>
    Next == Arm \/ Ring Safe == rung => armed"""
LATE = "CONSTANT Delay = 6"
SEATS = r"""VARIABLES free, sold, twice Init == free = 1 /\ sold = {} /\ twice = FALSE
    Next == twice' = (free \in sold) /\ sold' = sold \cup {free} /\ free' = free + 1
    Safe == ~twice /\ free > 0 /\ """


def run_out_of_time(*_):
    raise TimeLimitExceeded


def test_the_configured_size_gives_a_state_with_marked_variables(prove):
    result = prove(ALARM, LATE)
    data = result.data()
    assert (result.exit, data["cti"]["sizes"]) == (15, {"Delay": 6})
    assert data["relevant"] == ["armed", "primed", "rung"]
    assert {"  * armed: FALSE", "  * primed: TRUE", "    lamp: FALSE"} <= set(result.lines())
    assert "no sampled reachable state has this combination of armed, primed" in result.lines()


def test_an_invariant_that_is_inductive_as_configured_says_so(prove, monkeypatch):
    monkeypatch.setattr("spectrace.proofs.tla.api.search_sizes", lambda *_: None)
    assert prove(ALARM, "CONSTANT Delay = 5").data()["cti"]["sizes"] == {"Delay": 6}
    monkeypatch.setattr(refutation.CtiSearch, "ask_larger", lambda *_: None)
    result = prove(ALARM, "CONSTANT Delay = 5")
    assert (result.verdict, result.data()["inductive_as_configured"]) == ("unknown", True)
    assert "  the invariants are inductive at the configured size" in result.lines()


def test_a_false_query_gets_no_second_round(prove, monkeypatch):
    timeouts = set()
    ask = Unbounded.ask

    def leave_steps_undecided(self, query, timeout):
        if query.kind != PRESERVED:
            return ask(self, query, timeout)
        timeouts.add(timeout)
        return Answered(query, "unknown", 0.0)

    monkeypatch.setattr(Unbounded, "ask", leave_steps_undecided)
    monkeypatch.setattr(shares, "EARLY_LOOK", shares.Share(seconds=600))
    assert (prove(ALARM, LATE).verdict, len(timeouts)) == ("not_inductive", 1)


@pytest.mark.parametrize("find_lemmas", [False, True])
def test_a_state_is_shown_though_all_else_runs_out_of_time(prove, monkeypatch, find_lemmas):
    monkeypatch.setattr(Unbounded, "ask", run_out_of_time)
    monkeypatch.setattr(Finder, "_search", run_out_of_time)
    monkeypatch.setattr(refutation.CtiSearch, "ask_small", run_out_of_time)
    result = prove(ALARM, LATE, time_limit=600, find_lemmas=find_lemmas)
    assert (result.verdict, [step.action for step in result.trace]) == ("not_inductive", ["Ring"])


def test_a_paused_proof_is_resumed(prove, monkeypatch):
    monkeypatch.setattr(shares, "SOLVER", shares.Share(0.0))
    assert prove(ALARM, LATE, invariants="primed => armed", time_limit=600).verdict == "holds"


def test_small_constants_that_violate_an_assume_give_way_to_the_configured_ones(prove):
    result = prove(ALARM.replace("> 5", "> 0") + " ASSUME 2^Delay > 50", LATE)
    assert (result.exit, result.data()["cti"]["sizes"]) == (15, {"Delay": 6})


def test_a_lemma_that_a_step_breaks_is_dropped_and_no_assume_is_blamed(prove, monkeypatch):
    def find_half_of_the_lemmas(finder):
        _, middle, _ = finder.model.vars
        finder.result.lemmas = [f"lemma Found1: not {middle}"]
        finder.result.failure = OUT_OF_TIME
        return finder.result

    monkeypatch.setattr(Finder, "run", find_half_of_the_lemmas)
    module = r"""VARIABLES a, b, c Init == a = FALSE /\ b = FALSE /\ c = FALSE
        Next == a' = c /\ b' = a /\ c' = b Safe == ~c"""
    result = prove(module, find_lemmas=True, time_limit=600)
    assert (result.exit, result.data()["cti"]["property"]) == (15, "Safe")
    assert "Lemma1" not in str(result)
    assert "time limit reached" in str(result) and "ASSUME" not in str(result)


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("hypothesis", "verdict"),
    [
        (r"\A n \in Int : n \in sold => n < free", "holds"),
        (r"\A n \in Nat : n >= free => n \notin sold", "unknown"),
        (r"\A n \in Nat : free + n \notin sold", "unknown"),
        (r"\A n \in Nat : n \in sold => n < free + 1", "not_inductive"),
    ],
)
def test_a_hypothesis_is_about_all_numbers(prove, monkeypatch, hypothesis, verdict):
    """All but the last are inductive."""
    monkeypatch.setattr("spectrace.proofs.tla.api.search_sizes", lambda *_: None)
    monkeypatch.setattr("spectrace.proofs.walks.WORK", 20_000)  # each step lists many numbers
    result = prove(SEATS + hypothesis, max_states=10)
    assert result.verdict == verdict
    assert ("where the numbers end" in result.doubt) == (verdict == "unknown")
    assert ("induction fails for" in str(result)) == (verdict == "not_inductive")
    assert "ASSUME" not in str(result)


def test_a_guarded_claim_follows_from_a_hypothesis_without_a_guarding_set(prove):
    module = r"""VARIABLES free, sold, paid Init == free = 0 /\ sold = {} /\ paid = {}
        Next == paid' = sold /\ sold' = sold \cup {free} /\ free' = free + 1
        Safe == /\ \A n \in Nat : n >= free => n \notin sold
                /\ \A n \in Nat : n \in paid => n < free"""
    assert prove(module).verdict == "holds"


@pytest.mark.verdict
@pytest.mark.parametrize("seed", chunks(40, always=5))
def test_a_state_is_shown_exactly_if_brute_force_finds_one(prove, seed):
    """The steps are random edges on a grid. None leaves the initial state, so the claim is true."""
    random = Random(seed)
    points = list(product(range(3), repeat=2))[1:]
    edges = [tuple(random.sample(points, 2)) for _ in range(3)]
    bad = random.sample(points, 2)
    steps = [rf"(x = {x} /\ y = {y} /\ x' = {u} /\ y' = {v})" for (x, y), (u, v) in edges]
    claims = [rf"~(x = {x} /\ y = {y})" for x, y in bad]
    action, claim = r" \/ ".join(steps), r" /\ ".join(claims)
    module = rf"""CONSTANT Delay VARIABLES x, y Init == x = 0 /\ y = 0
        Next == Delay > 5 /\ ({action}) Safe == {claim}"""
    result = prove(module, LATE, **random.choice([{}, {"time_limit": 600}, {"jobs": 2}]))
    sources = [source for source, target in edges if source not in bad and target in bad]
    # The proof may also assume that no variable exceeds all that is ever assigned to it.
    highest = [max(values) for values in zip(*(target for _, target in edges), strict=True)]
    is_excluded = all(x > highest[0] or y > highest[1] for x, y in sources)
    assert result.verdict in ["not_inductive"] * bool(sources) + ["holds"] * is_excluded
    if result.verdict == "not_inductive":
        assert (result.trace.initial["x"], result.trace.initial["y"]) in sources


@pytest.mark.parametrize("find_lemmas", [False, True])
def test_the_evaluator_finds_a_state_if_the_solver_gets_nowhere(prove, monkeypatch, find_lemmas):
    monkeypatch.setattr(Unbounded, "ask", run_out_of_time)
    monkeypatch.setattr(Finder, "_search", run_out_of_time)
    monkeypatch.setattr(refutation, "_encode", run_out_of_time)
    monkeypatch.setattr("spectrace.proofs.tla.api.search_sizes", lambda *_: None)
    result = prove(ALARM, LATE, time_limit=600, find_lemmas=find_lemmas, max_states=10)
    data = result.data()
    assert (result.exit, result.lines()[1]) == (15, "not inductive: Safe")
    assert (data["property"], data["cti"]["sizes"]) == ("Safe", {"Delay": 6})
    assert (result.trace.initial["armed"], result.trace.initial["primed"]) == (False, True)
    assert data["relevant"] == ["armed", "primed", "rung"]
    assert data["suspects"] == ["armed", "primed"]


def test_a_module_that_is_not_encoded_in_time_gets_a_state_if_it_has_one(prove, monkeypatch):
    keys = prove(ALARM, LATE).data()["cti"].keys()
    monkeypatch.setattr(any_size, "prepare", run_out_of_time)
    result = prove(ALARM, LATE, time_limit=600)
    assert (result.exit, [step.action for step in result.trace]) == (15, ["Ring"])
    assert result.data()["cti"].keys() == keys
    assert "  * armed: FALSE" in result.lines()
    with pytest.raises(UnsupportedError, match="time limit reached"):
        prove(ALARM, LATE, invariants="primed => armed", time_limit=600)


def test_the_evaluator_shows_no_state_that_breaks_a_hypothesis_about_nat(prove, monkeypatch):
    monkeypatch.setattr(any_size, "prepare", run_out_of_time)
    with pytest.raises(UnsupportedError, match="time limit reached"):
        prove(SEATS + r"\A n \in Nat : n >= free => n \notin sold", time_limit=600)


def test_arithmetic_around_a_quantifier_over_nat_does_not_hide_a_state(prove):
    module = r"""CONSTANT Key VARIABLES last, open Init == last = [k \in Key |-> -1] /\ open = FALSE
        Next == \E k \in Key : open /\ last' = [last EXCEPT ![k] = 0] /\ open' = ~open
        Safe == Cardinality({k \in Key : \E n \in Nat : last[k] = n}) <= 1"""
    assert prove(module, "CONSTANT Key = {a, b}").verdict == "not_inductive"


def test_the_configured_quorums_give_a_state_though_majorities_do_not(prove):
    module = r"""CONSTANTS Node, Quorum ASSUME Quorum \subseteq SUBSET Node
        VARIABLES ayes, noes, passed Init == ayes = {} /\ noes = {} /\ passed = FALSE
        Has(votes) == \E Q \in Quorum : Q \subseteq votes
        Next == \/ Has(ayes) /\ passed' = TRUE /\ UNCHANGED <<ayes, noes>>
                \/ noes # {} /\ ~passed /\ passed' = passed
                   /\ ayes' \in SUBSET Node /\ noes' = Node \ ayes'
        Safe == ayes \cap noes = {} /\ ~(passed /\ Has(noes))"""
    data = prove(module, "CONSTANTS Node = {a, b, c} Quorum = {{a}, {b, c}}").data()
    assert (data["verdict"], data["inductive_as_configured"]) == ("not_inductive", False)


def test_inductive_as_configured_survives_a_search_that_uses_up_the_time(prove, monkeypatch):
    def ask_once(search):
        monkeypatch.setattr(refutation.CtiSearch, "ask_configured", lambda *_: None)
        ask_configured(search)

    ask_configured = refutation.CtiSearch.ask_configured
    monkeypatch.setattr(refutation.CtiSearch, "ask_configured", ask_once)
    monkeypatch.setattr(Finder, "_search", run_out_of_time)
    monkeypatch.setattr("spectrace.proofs.tla.api.search_sizes", lambda *_: None)
    monkeypatch.setattr(refutation.CtiSearch, "ask_larger", lambda *_: None)
    result = prove(ALARM, "CONSTANT Delay = 5", find_lemmas=True, time_limit=600)
    assert (result.verdict, result.data()["inductive_as_configured"]) == ("unknown", True)


def test_a_hypothesis_that_the_evaluator_cannot_evaluate_is_named(prove, monkeypatch):
    monkeypatch.setattr("spectrace.proofs.tla.api.search_sizes", lambda *_: None)
    module = r"""VARIABLES last, armed, rung Few == 0..2
        Init == last = [at |-> 0] /\ armed = FALSE /\ rung = FALSE
        Next == armed /\ armed' = ~armed /\ rung' = TRUE /\ last' = [at |-> last.at + 1]
        Safe == last \in {[at |-> n] : n \in Nat} /\ ~rung"""
    result = prove(module, "CONSTANT Nat <- Few")
    assert result.verdict == "unknown"
    assert "cannot evaluate Safe" in result.doubt
