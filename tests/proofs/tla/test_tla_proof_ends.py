"""The ends of sequences in a translation, and how a proof of TLA+ ends: stored, exported or open."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest

import spectrace
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.core.report.tla.check import TlaReport
from spectrace.proofs import walks
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.tla import api
from spectrace.proofs.tla.printing import print_lemma

pytestmark = pytest.mark.verdict

QUICK = {"unbounded": False, "audit": False, "deadlock": False}
STILL = "VARIABLE x\nInit == x = 0\nNext == x' = x\nSafe == x = 0"


@pytest.fixture(autouse=True)
def no_walks(monkeypatch):
    monkeypatch.setattr(walks, "walk", lambda *_: None)


def write_queue(claim):
    return f"VARIABLE q\nInit == q \\in {{<<1>>, <<1, 2>>}}\nNext == q' = q\nSafe == {claim}"


@pytest.mark.parametrize(
    ("claim", "verdict"),
    [
        ("SubSeq(q, 1, 1) = <<1>>", "holds"),
        ("SubSeq(q, 1, 2) # <<>>", "spec_fault"),
        ("Tail(Tail(q)) = <<>>", "spec_fault"),
        ("q[Len(q) - 1 + 1] > 0", "holds"),
        ("q[0] > 0", "spec_fault"),
        ("SubSeq(q, -1 + 1, 1) # <<7>>", "spec_fault"),
    ],
)
def test_a_position_outside_a_sequence_stays_an_error(prove, claim, verdict):
    assert prove(write_queue(claim), method="bmc", **QUICK).verdict == verdict


def test_a_lemma_is_written_without_the_check_of_its_slice(prove):
    prove(write_queue("TRUE"), method="bmc", **QUICK)
    request = api.open_request(TlaOptions("M.tla"), (), ProveArguments("M.tla", unbounded=True))
    bridge = api.translate(request).bridge
    (q,) = re.findall(r"var (\w+)", bridge.translation.text)
    lemma = f"lemma L: len((let _ = {q}[0]. {q}[1:])) == 0"
    assert print_lemma(bridge, lemma) == "Len(SubSeq(q, 2, Len(q))) = 0"


def test_found_lemmas_are_stored_for_the_next_proof(prove):
    module = r"""
        VARIABLES a, b, c
        Init == a = FALSE /\ b = FALSE /\ c = FALSE
        Next == a' \in {a, TRUE} /\ b' = a /\ c' = b
        Safe == c => a
        """
    result = prove(module, find_lemmas=True, write=True, **QUICK)
    assert (result.verdict, result.not_written) == ("holds", "")
    assert "INVARIANT Lemma" in Path(result.written_to).with_suffix(".cfg").read_text()
    assert spectrace.prove("M.tla", jobs=1, **QUICK).verdict == "holds"


@pytest.mark.parametrize(("start", "is_proof"), [("x = 0", True), (r"x \in 1..2 /\ x > 2", False)])
def test_an_export_warns_only_if_its_queries_are_no_proof(prove, start, is_proof):
    result = prove(f"VARIABLE x\nInit == {start}\nNext == x' = x + 1\nSafe == x >= 0", audit=False)
    warnings = spectrace.export("M.tla", "smt2", unbounded=True).warnings
    assert (result.verdict == "holds") == is_proof
    assert any("may be no proof" in x for x in warnings) != is_proof


def test_a_pass_has_its_caveat_and_an_open_proof_has_its_reason(prove, monkeypatch):
    monkeypatch.setattr(TlaReport, "caveat", "only for a stale translation")
    result = prove(STILL, audit=False)
    assert result.lines()[1].startswith("holds: only for a stale translation: ")
    assert not api._is_silent(result)
    proof = result.translated.proof
    proof.stopped = True
    assert not api._is_silent(result)
    proof.answered.clear()
    proof.cut_short()
    assert result.verdict == "unknown" and api._is_silent(result)
    assert "stale" not in result.lines()[1] and "all reachable states" not in result.lines()[1]


def test_a_proof_that_needs_a_guess_is_no_pass_and_its_export_names_the_guess(prove):
    module = r"""CONSTANTS Node, Crew VARIABLE duty Init == duty = Node Next == duty' \in Crew
        Safe == \A n \in duty : n \in Node /\ (duty = Node \/ duty \in Crew)"""
    result = prove(module, "CONSTANTS Node = {a, b} Crew = {{a}, {b}}", audit=False)
    (missing,) = result.missing_assumptions
    assert (result.verdict, result.exit) == ("unknown", 20)
    (warning,) = spectrace.export("M.tla", "smt2", unbounded=True).warnings
    assert missing in warning


EMPTY = "CONSTANT N\nVARIABLE x\nInit == x \\in 1..N\nNext == x' = x\nSafe == x > 0"


def test_a_configuration_without_an_initial_state_is_no_pass(prove):
    result = prove(EMPTY, "CONSTANT N = 0", audit=False)
    assert result.verdict == "unknown" and "no initial state" in result.doubt
    warnings = spectrace.export("M.tla", "smt2", unbounded=True).warnings
    assert any("may be no proof" in x for x in warnings)


SWAP = """
    VARIABLES a, b
    Init == a = FALSE /\\ b = FALSE
    Next == a' = b /\\ b' = a
    Safe == ~a
    """


def test_only_a_pass_is_audited_or_lists_its_audit_as_missing(prove):
    assert prove(STILL).translation_audit
    assert "audit" in [x.kind for x in prove(STILL, audit=False).not_checked]
    failed = prove(SWAP, unbounded=False)
    assert (failed.verdict, failed.translation_audit) == ("not_inductive", None)
    assert "audit" not in [x.kind for x in prove(SWAP, **QUICK).not_checked]


def test_lemmas_whose_text_gives_no_proof_are_not_stored(prove, monkeypatch):
    monkeypatch.setattr(api, "print_lemma", lambda *_: "TRUE")
    result = prove(SWAP, find_lemmas=True, write=True, **QUICK)
    assert result.exit == 20 and result.not_written and not result.written_to


def test_a_failed_proof_has_no_doubt_and_its_export_names_every_guess(prove, monkeypatch):
    monkeypatch.setattr(api, "search_sizes", lambda *_: None)
    module = r"""CONSTANTS Node, Crew VARIABLES duty, a, b Safe == ~a
        Init == duty = Node /\ a = FALSE /\ b = FALSE Next == duty' \in Crew /\ a' = b /\ b' = a"""
    result = prove(module, "CONSTANTS Node = {m, n} Crew = {{m}, {n}}", audit=False)
    assert (result.verdict, result.doubt, result.missing_assumptions) == ("not_inductive", "", [])
    warnings = spectrace.export("M.tla", "smt2", unbounded=True).warnings
    assert any(x.startswith("the queries assume") for x in warnings)


def test_a_violation_at_another_size_outweighs_a_missing_initial_state(prove):
    result = prove(EMPTY.replace("x > 0", "x > 1"), "CONSTANT N = 0", audit=False)
    assert (result.verdict, result.doubt) == ("violated", "")
    proved = prove(STILL, audit=False)
    proved.counterexample = result.counterexample  # as if the audit of the translation had met it
    assert (proved.verdict, proved.exit) == ("violated", 12)


@pytest.mark.parametrize("is_open", [False, True])
def test_other_sizes_are_searched_longer_after_an_undecided_proof(prove, is_open, monkeypatch):
    complete, asked = api.Attempt.complete, []

    def leave_open(attempt, result, budget):
        proof = result.translated.proof
        proof.answered = [replace(x, status="unknown") for x in proof.answered]
        complete(attempt, result, budget)
        assert result.verdict == "not_inductive"  # since the evaluator has confirmed the step

    monkeypatch.setattr(api, "search_sizes", lambda *args: asked.append(args[-1]))
    monkeypatch.setattr(api.Attempt, "complete", leave_open if is_open else complete)
    prove(SWAP, audit=False)
    assert asked == [is_open]
