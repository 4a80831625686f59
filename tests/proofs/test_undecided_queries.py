"""What a solver has not decided is never a proof, and what it refutes must be confirmed."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest
import z3
from written import write

import spectrace
from spectrace.core.base.errors import Disagreement
from spectrace.proofs.account import NOT_AUDITED, list_omissions
from spectrace.proofs.any_size import prepare
from spectrace.proofs.confirmation import Confirmation
from spectrace.proofs.encoding_audit import EncodingAudit
from spectrace.proofs.lemmas.find import Finder
from spectrace.proofs.proof import Settings
from spectrace.proofs.reachability import _to_result
from spectrace.proofs.smt import bmc, cti, induction
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.plan import Query
from spectrace.proofs.smt.unbounded import induction as unbounded
from spectrace.proofs.smt.unbounded.solving import grounding

COUNTER = """
var x: 0..3 = 0
action Up
    require x == 1
    x := 2
invariant Low: x < 2
"""


@pytest.mark.verdict
def test_initial_values_are_not_proved_free_of_errors_by_a_time_out(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    text = "var x: 1..2 in 1..2\nvar y: 0..2 = 2 // x\naction Keep\n    x := x\n"
    proof = induction.Induction(spectrace.bind(write(tmp_path, text)), 1, False)
    assert proof.ask(Query(p.START)).status == "proved"
    monkeypatch.setattr(induction, "check_initial_values", lambda *_: False)
    assert proof.ask(Query(p.START)).status == "unknown"


@pytest.mark.parametrize(
    ("before", "after", "message"),
    [(3, 2, "Low should hold before the step"), (1, 1, "the reference interpreter does not")],
)
def test_the_interpreter_refuses_a_wrong_counterexample_to_induction(
    before: int, after: int, message: str, tmp_path: Path
) -> None:
    instance = spectrace.bind(write(tmp_path, COUNTER))
    proof = induction.Induction(instance, 1, False)
    found = cti.find_cti(proof, Query(p.PRESERVED, "Low", 0))
    assert [state["x"] for state in found.trace.states] == [1, 2]
    found.trace.states[0]["x"] = before
    found.trace.states[1]["x"] = after
    with pytest.raises(Disagreement, match=message):
        cti.confirm_cti(instance, found)


def test_a_complete_bounded_search_without_a_witness_is_a_violation(tmp_path: Path) -> None:
    instance = spectrace.bind(write(tmp_path, COUNTER + "reachable Two: x == 2\n"))
    result = bmc.check(instance, 5, False, None)
    assert (result.verdict, result.property) == ("violated", "Two")


def test_a_query_that_cvc5_has_not_confirmed_is_listed() -> None:
    [entry] = Confirmation(["first"], ["second"]).list_gaps()
    assert (entry.title, entry.reason) == ("audit cvc5", "only Z3 has proved second")


FLAGS = """
sort Node
process Node
    var asked: bool = false
    var served: bool = false
    var left: bool = false
    action Ask
        asked := true
    action Serve
        require asked
        served := true
    action Leave
        require served
        left := true
invariant Asked: forall n: Node. served[n] implies asked[n]
invariant Served: forall n: Node. left[n] implies served[n]
instance two: Node = 2
"""


def test_no_attempt_for_any_size_takes_a_time_out_for_a_proof(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(unbounded, "MANY_LEMMAS", 0)
    _, encoded = prepare(spectrace.bind(write(tmp_path, FLAGS)), Settings())
    query = Query(p.PRESERVED, "Asked", 1)
    assert encoded.ask(query).status == "proved"
    assert {answer for _, answer in encoded.export_cases(query)} == {"unsat"}

    monkeypatch.setattr(unbounded.Unbounded, "_check", lambda *_: z3.unknown)
    monkeypatch.setattr(unbounded.Unbounded, "_match", lambda *_: False)
    monkeypatch.setattr(grounding, "is_unsatisfiable", lambda *_: False)
    assert encoded.ask_quickly(query).status == "unknown"
    assert encoded.ask(query).status == "unknown"
    assert {answer for _, answer in encoded.export_cases(query)} == {"unknown"}


def test_a_step_property_is_asked_although_the_step_changes_nothing_that_it_reads(
    tmp_path: Path,
) -> None:
    text = FLAGS.replace(
        "invariant Asked", "step Leaves: forall n: Node. left'[n]\ninvariant Asked"
    )
    _, encoded = prepare(spectrace.bind(write(tmp_path, text)), Settings())
    assert encoded.ask(Query(p.STEP, "Leaves", 0)).status == "refuted"


def test_a_receipt_can_falsify_what_an_invariant_says_of_a_bag(tmp_path: Path) -> None:
    text = """
network bag
message Token
single process Holder
    var has_passed: bool = false
    action Pass
        has_passed := true
        send Token
single process Sink
    on Token
        pass
invariant Kept: has_passed implies sent Token
"""
    _, encoded = prepare(spectrace.bind(write(tmp_path, text)), Settings())
    assert encoded.ask(Query(p.PRESERVED, "Kept", 1)).status == "refuted"


@pytest.mark.verdict
def test_a_proof_lists_the_audits_that_had_no_time(tmp_path: Path) -> None:
    result = spectrace.prove(write(tmp_path, FLAGS), unbounded=True, jobs=1, audit=1e-9)
    assert result.verdict == "holds"
    assert {entry.reason for entry in result.not_checked if entry.kind == "audit"} == {
        "not audited: no state fits the budget",
        "encoding not audited: no step fits",
    }


@pytest.mark.verdict
def test_an_action_that_the_audit_of_the_encoding_has_not_reached_is_listed(tmp_path: Path) -> None:
    result = spectrace.prove(write(tmp_path, FLAGS), unbounded=True, jobs=1, audit=1e-9)
    audit = replace(result.audit, encoding=EncodingAudit(steps=2, actions=["Ask", "Serve"]))
    [entry] = list_omissions(result.proof, audit)
    assert (entry.title, entry.reason) == ("action Leave", NOT_AUDITED)


def test_a_model_that_may_lack_axioms_refutes_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    _, encoded = prepare(spectrace.bind(write(tmp_path, FLAGS)), Settings())
    query = Query(p.PRESERVED, "Asked", 1)
    monkeypatch.setattr(encoded, "_check", lambda *_: z3.sat)
    encoded.last_axioms = []
    assert encoded.ask_quickly(query).status == "refuted"
    encoded.last_axioms = [z3.BoolVal(True)]
    assert encoded.ask_quickly(query).status == "unknown"


def test_a_counterexample_to_freedom_from_deadlock_is_reported_as_one(tmp_path: Path) -> None:
    instance = spectrace.bind(write(tmp_path, COUNTER))
    found = cti.find_cti(induction.Induction(instance, 1, True), Query(p.DEADLOCK))
    assert _to_result(instance, found).verdict == "deadlock"


def test_a_small_instance_refutes_what_the_solver_leaves_open(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    _, encoded = prepare(spectrace.bind(write(tmp_path, FLAGS)), Settings())
    monkeypatch.setattr(unbounded.Unbounded, "_check", lambda *_: z3.unknown)
    monkeypatch.setattr(unbounded.Unbounded, "_match", lambda *_: False)
    monkeypatch.setattr(grounding, "is_unsatisfiable", lambda *_: False)
    encoded.small = SimpleNamespace(refutes=lambda _: True, needed=lambda _: None)
    assert encoded.ask(Query(p.PRESERVED, "Asked", 1)).status == "refuted"


def test_a_violation_that_the_walks_have_missed_ends_the_search_for_lemmas(tmp_path, monkeypatch):
    monkeypatch.setattr("spectrace.proofs.lemmas.samples.MAX_TRIES", 1)
    monkeypatch.setattr("spectrace.proofs.lemmas.samples.WALK_STEPS", 2)
    text = "var x: 0..9 = 0\naction Up\n    require x < 9\n    x += 1\ninvariant Low: x < 9\n"
    found = Finder(spectrace.bind(write(tmp_path, text)), Settings(deadlock=False), True, 600).run()
    assert found.statistics.counterexamples and found.violation.result.property == "Low"
