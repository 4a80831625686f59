"""The SMT-LIB export: each file has its query's answer, and cvc5 confirms the shipped proofs."""

from __future__ import annotations

import re

import pytest
import z3
from called import REPO
from message_specs import write_message_spec
from ordinary_specs import KINDS, draw_spec
from other_solver import cvc5_confirms
from sized_specs import write_sized

from spectrace.core.authoring.export import export
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.errors import AuditError, UnsupportedError, UsageError
from spectrace.proofs import confirmation, shares, smt2
from spectrace.proofs.api import prove
from spectrace.proofs.export_api import export_smt2


def z3_answer(text: str) -> str:
    """What Z3 answers to a file, read from its text alone."""
    solver = z3.Solver()
    solver.set("timeout", 20_000)
    solver.from_string(text)
    return str(solver.check())


def status(text: str) -> str:
    match = re.search(r"\(set-info :status (\w+)\)", text)
    assert match
    return match[1]


@pytest.mark.slow
def test_the_proof_of_an_instance() -> None:
    files = export_smt2("two_phase_commit", "three", {"RM": 2})
    assert (
        {status(t) for t in files.values()} == {z3_answer(t) for t in files.values()} == {"unsat"}
    )
    assert sum("preserved" in n for n in files) == 5 * 7  # lemmas, actions


@pytest.mark.slow
def test_refuted_obligations_are_satisfiable() -> None:
    files = export_smt2("two_phase_commit", "hasty", {"RM": 2})
    answers = {n: (status(t), z3_answer(t)) for n, t in files.items()}
    assert ("sat", "sat") in answers.values() and all(a == b for a, b in answers.values())


@pytest.mark.slow
def test_the_proof_for_any_size() -> None:
    files = export_smt2("two_phase_commit", unbounded=True)
    assert {status(t) for t in files.values()} == {"unsat"}
    assert {z3_answer(t) for n, t in files.items() if "DecisionIsSent" in n} == {"unsat"}
    text = next(t for n, t in files.items() if "implied_Consistent" in n)
    assert text.startswith(
        "; two_phase_commit, any sizes\n"
        "; can Consistent be false where the other invariants and the lemmas hold?"
    )


@pytest.mark.slow
def test_an_export_does_without_a_small_instance_that_takes_too_long(monkeypatch) -> None:
    tries = []

    def encode_endlessly(*_, **__):
        tries.append(None)
        while True:
            abs(0)

    monkeypatch.setattr("spectrace.proofs.smt.unbounded.small.Induction", encode_endlessly)
    monkeypatch.setattr(shares, "EXPORT_ENCODING", shares.Share(0.002))
    monkeypatch.setattr("spectrace.proofs.smt.unbounded.small.Small.refutes", lambda *_: False)
    files = export_smt2("two_phase_commit", unbounded=True)
    assert {status(text) for text in files.values()} == {"unsat"}
    assert len(tries) == 1


@pytest.fixture
def no_answers(monkeypatch: pytest.MonkeyPatch) -> None:
    def time_out(*_: object, **__: object) -> None:
        raise TimeLimitExceeded

    monkeypatch.setattr("spectrace.proofs.export.ask_all", time_out)
    monkeypatch.setattr("spectrace.proofs.smt.unbounded.induction.Unbounded._check", time_out)
    monkeypatch.setattr("spectrace.proofs.smt.unbounded.induction.Unbounded._match", time_out)


CONSTRUCTS = {path.stem: path for path in sorted(REPO.glob("tests/exports/features/*.spec"))}
CONSTRUCTS |= {kind.__name__: draw_spec(kind, 0, False) for kind in KINDS}
CONSTRUCTS |= {f"sized{seed}": write_sized(seed).text for seed in range(5)}
CONSTRUCTS |= {f"messages{seed}": write_message_spec(seed) for seed in range(3)}
# The encoding of one instance needs few operators of SMT-LIB, and its files are long.
BOOLEAN_CONSTRUCTS = ("channels", "empty", "large_numbers", "quorums", "shapes", "draw_table")


@pytest.mark.slow
@pytest.mark.parametrize("unbounded", [False, True])
def test_cvc5_parses_every_construct(unbounded, no_answers) -> None:
    exported = 0
    for name, spec in CONSTRUCTS.items():
        if not unbounded and name not in BOOLEAN_CONSTRUCTS:
            continue
        try:
            files = export_smt2(spec, unbounded=unbounded)
        except UnsupportedError:
            continue
        exported += 1
        for file, text in files.items():
            unasked = {file: text.replace("(check-sat)", "")}
            assert confirmation._ask(unasked, "", 1, file) == "", (name, file)
    assert exported >= (25 if unbounded else 5)


@pytest.mark.slow
def test_a_query_that_cvc5_cannot_parse_is_a_bug(monkeypatch) -> None:
    monkeypatch.setattr(smt2, "_format_formulas", lambda _: smt2.FormulaText([], "(assert and)"))
    with pytest.raises(AuditError, match="bug in spectrace, as cvc5 cannot parse"):
        prove("mutex", cvc5=True, unbounded=False)


@pytest.mark.parametrize("unbounded", [False, True])
def test_unanswered_queries_are_written_as_unknown(unbounded: bool, no_answers: None) -> None:
    files = export_smt2("mutex", unbounded=unbounded)
    assert any("preserved" in n for n in files)
    assert {status(t) for t in files.values()} == {"unknown"}


@pytest.mark.parametrize("unbounded", [False, True])
def test_no_time_to_write_the_queries(unbounded: bool) -> None:
    with pytest.raises(
        UnsupportedError, match="time limit reached before the proof obligations were encoded"
    ):
        export_smt2("lock_server", unbounded=unbounded, seconds=1e-9)


def test_no_time_to_draw_the_quantifier_graph() -> None:
    with pytest.raises(UnsupportedError, match="time limit reached before"):
        prove("lock_server", unbounded=True, show="epr", time_limit=1e-9)


def test_witness_is_refused_for_smt2() -> None:
    with pytest.raises(UsageError, match="--witness is for --to itf"):
        export("two_phase_commit", "smt2", witness="Committed")


SHIPPED = ["two_phase_commit", "lock_server", "raft_election"]  # protocols/ has the others


@pytest.mark.slow
@pytest.mark.parametrize("spec", SHIPPED)
def test_another_solver_confirms_the_shipped_proofs(spec: str) -> None:
    files = export_smt2(spec, unbounded=True)
    assert [n for n, t in files.items() if not cvc5_confirms(t)] == []
