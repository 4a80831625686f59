"""The ends of sequences in a translation, and how a proof of TLA+ ends: stored, exported or open."""

from __future__ import annotations

import re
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
    monkeypatch.setattr(walks, "_walk", lambda *_: None)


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
