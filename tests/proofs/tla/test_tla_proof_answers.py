"""The methods of `prove` for TLA+, and its answers in the words of the module."""

from __future__ import annotations

import json
import re
from pathlib import Path
from unittest.mock import Mock

import pytest
from exports import tlc

import spectrace
from spectrace.core.base.errors import UnsupportedError, UsageError
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.proofs import shares
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.tla import api
from spectrace.proofs.tla.api import open_request, translate
from spectrace.proofs.tla.printing import print_lemma

slow = pytest.mark.slow
CLIENTS = "CONSTANTS Client = {a, b} Nil = Nil"
LOCK = r"""
    CONSTANTS Client, Nil VARIABLES lock_owner, inside
    Init == lock_owner = Nil /\ inside = {}
    Take(c) == lock_owner = Nil /\ lock_owner' = c /\ inside' = inside \cup {c}
    Free(c) == lock_owner = c /\ lock_owner' = Nil /\ inside' = inside \ {c}
    Next == \E c \in Client : Take(c) \/ Free(c)
    Safe == \A c, d \in inside : c = d
    Owns == \A c \in inside : lock_owner = c
    """
TICKETS = r"""
    CONSTANTS Client, Nil VARIABLES next, wire, seen
    Init == next = 0 /\ wire = {} /\ seen = <<>>
    Issue(c) == /\ wire' = wire \cup {[type |-> "ticket", to |-> c, n |-> next]}
                /\ next' = next + 1 /\ UNCHANGED seen
    Read(m) == /\ m.type = "ticket" /\ seen' = (m.to :> m.n) @@ seen
               /\ wire' = wire \cup {[type |-> "thanks"]} /\ UNCHANGED next
    Next == (\E c \in Client : Issue(c)) \/ \E m \in wire : Read(m)
    Safe == \A c \in DOMAIN seen : seen[c] < next
    Small == next < 3
    """
ALGORITHM = r"""
    CONSTANTS Client, Nil
    (* --algorithm Gate { variables open = FALSE;
    process (Keeper = "keeper") { unlock: open := TRUE }
    process (Guest \in Client) { wait: await open; enter: assert open } } *)
    \* BEGIN TRANSLATION
    \* END TRANSLATION
    Safe == \A c \in Client : pc[c] = "Done" => open
    """


@pytest.mark.parametrize("unbounded", [False, True])
def test_a_definition_can_be_the_inductive_invariant(prove, unbounded):
    data = json.loads(
        json.dumps(prove(LOCK, CLIENTS, invariants="Owns", unbounded=unbounded).data())
    )
    assert (data["verdict"], data["deadlock_checked"]) == ("holds", not unbounded)
    assert data["theorem"]["fixed"] == ({} if unbounded else {"Client": "{a, b}"})
    assert [sizes["Client"] for sizes in data["translation_audit"]["sizes"]] == [2, 1, 3]


@slow
def test_a_counterexample_to_induction_has_the_names_and_lines_of_the_module(prove):
    result = prove(LOCK, CLIENTS)
    assert (result.exit, result.lines()[-1]) == (15, "M.tla:8: not inductive: Safe")
    assert "lock_owner: Nil" in str(result)
    assert [step.action for step in result.trace] == ["Take"]
    assert result.data()["cti"]["reachable"] is False
    assert "not inductive" in result.html()


@pytest.mark.parametrize(
    ("old", "new", "verdict", "steps"),
    [
        ("Take(c) == lock_owner = Nil", "Take(c) == TRUE", "violated", 2),
        (r"\/ Free(c)", "", "deadlock", 1),
    ],
)
def test_bounded_model_checking(prove, old, new, verdict, steps):
    result = prove(LOCK.replace(old, new), CLIENTS, method="bmc", unbounded=False)
    assert (result.verdict, len(result.trace)) == (verdict, steps)


def test_a_depth_is_no_proof_and_assignments_are_simultaneous(prove):
    module = r"VARIABLES x, y Init == x = 0 /\ y = 1 Next == x' = y /\ y' = x Safe == x # y"
    assert prove(module, method="bmc", depth=3, unbounded=False).verdict == "unknown"
    assert prove(module, method="k-induction", unbounded=False).verdict == "holds"


@slow
@pytest.mark.parametrize(
    ("module", "config"),
    [
        pytest.param(TICKETS, "CONSTRAINT Small", marks=pytest.mark.long),
        (ALGORITHM, ""),
    ],
    ids=["tickets", "algorithm"],
)
def test_written_lemmas_can_be_checked_and_are_reused(prove, module, config):
    found = prove(module, f"{CLIENTS} {config}", find_lemmas=True, write=True)
    assert (found.verdict, found.written_to, found.warnings) == ("holds", "M_lemmas.tla", [])
    assert "INVARIANT Lemma1" in Path("M_lemmas.cfg").read_text()
    assert spectrace.check("M_lemmas.tla").verdict == "holds"
    again = prove(module, CLIENTS)
    assert (again.verdict, again.theorem.properties) == ("holds", ["Safe"])


@pytest.mark.verdict
def test_a_lemma_about_all_numbers_is_written_with_a_finite_set(prove):
    module = r"""VARIABLE x Init == x = {[id |-> <<3, 0>>], [end |-> TRUE]} Safe == TRUE
        Next == x' = {[id |-> <<Cardinality(x), 0>>]}"""
    prove(module, audit=False)
    request = open_request(TlaOptions("M.tla"), (), ProveArguments("M.tla", unbounded=True))
    bridge = translate(request).bridge
    (record,) = re.findall(r"record (\w+)\(id", bridge.translation.text)
    (x,) = re.findall(r"var (\w+)", bridge.translation.text)
    evaluator = request.opened.evaluator
    for limit in (3, 4):
        lemma = f"lemma L: forall n: int. {record}((n, 0)) in {x} implies n < {limit}"
        term = request.opened.parse(print_lemma(bridge, lemma))
        assert evaluator.holds(term, next(evaluator.initial_states())) == (limit == 4)


def test_the_notes_of_the_lemma_search_have_the_names_of_the_module(prove):
    notes = []

    def stop(progress):
        notes.append(progress.note)
        raise InterruptedError

    module = r"""VARIABLES x, y Init == x = 1 /\ y = 1 Safe == x # 0
        Next == x' = x * y /\ y' = -y"""
    with pytest.raises(InterruptedError):
        prove(module, find_lemmas=True, progress=stop)
    assert "`x` (M.tla:4)" in notes[0]


def test_written_lemmas_are_not_trusted(prove):
    lemmas = Path("M_lemmas.tla")
    lemmas.write_text("---- MODULE M_lemmas ----\nEXTENDS M\nLemma1 == lock_owner # Nil\n====")
    assert prove(LOCK, CLIENTS).lines()[-1] == "M_lemmas.tla:3: violated: Lemma1"
    lemmas.write_text("---- MODULE M_lemmas ----\nSafe == TRUE\n====")
    with pytest.raises(UsageError, match="must extend M"):
        prove(LOCK, CLIENTS)


def test_a_refusal_has_its_line_and_says_what_works(prove):
    module = "CONSTANT N VARIABLE x\nInit == x = 2^N\nNext == x' = x Safe == x > 0"
    with pytest.raises(UnsupportedError, match=r"M\.tla:4: .*`2\^N`") as refusal:
        prove(module, "CONSTANT N = 3")
    assert "--instance-only" in refusal.value.hint
    assert prove(module, "CONSTANT N = 3", unbounded=False).verdict == "holds"


@pytest.mark.verdict
@slow
def test_tlc_checks_the_written_lemmas(prove):
    prove(LOCK, CLIENTS, find_lemmas=True, write=True)
    assert "No error has been found" in tlc.printed(Path("M_lemmas.tla").resolve())


@slow
def test_lemmas_are_found_for_a_counter_that_begins_high(prove):
    module = r"""CONSTANT Last ASSUME Last \in Nat VARIABLES next, given, twice
        Init == next = 5000 /\ given = {} /\ twice = FALSE
        Next == /\ next < Last /\ next' = next + 1
                /\ given' = given \cup {next} /\ twice' = (next \in given)
        Safe == ~twice"""
    config = "CONSTANT Last = 5003 CHECK_DEADLOCK FALSE"
    assert prove(module, config, find_lemmas=True, write=True).verdict == "holds"
    assert spectrace.check("M_lemmas.tla").verdict == "holds"


@slow
def test_a_lemma_that_the_configuration_refutes_is_not_written(prove, monkeypatch):
    monkeypatch.setattr(api, "print_lemma", lambda *_: "inside = {}")
    result = prove(LOCK, CLIENTS, find_lemmas=True, write=True)
    assert (result.found_lemmas, Path("M_lemmas.tla").exists()) == ({}, False)
    assert "the configuration refutes it" in result.warnings[0]


@slow
@pytest.mark.parametrize(
    "text", [r"inside \subseteq Client", r"\A n \in Int : n < 0 \/ Owns"], ids=["weak", "infinite"]
)
def test_nothing_is_written_unless_the_text_repeats_the_proof(prove, monkeypatch, text):
    monkeypatch.setattr(api, "print_lemma", lambda *_: text)
    result = prove(LOCK, CLIENTS, find_lemmas=True, write=True, audit=False)
    assert (result.verdict, result.exit) == ("holds", 20)
    assert result.data()["not_written"] == "not inductive: Safe"
    assert not list(Path().glob("M_*"))


@slow
@pytest.mark.parametrize(
    ("stage", "stop", "code"),
    [
        ("encode", TimeLimitExceeded, 0),
        ("solve", TimeLimitExceeded, 0),
        ("solve", KeyboardInterrupt, 130),
    ],
)
def test_lemmas_are_written_if_the_second_proof_is_stopped(prove, monkeypatch, stage, stop, code):
    def stop_second_proof(*_):
        if stage == "encode":
            patch.setattr(shares, "WITH_SEARCH", shares.Share(seconds=-1.0))
        else:
            patch.setattr(api.UnboundedAttempt, "solve", Mock(side_effect=stop))
            patch.setattr(api.UnboundedAttempt, "explain", Mock(side_effect=stop))

    with monkeypatch.context() as patch:
        patch.setattr(api.Attempt, "complete", stop_second_proof)
        result = prove(LOCK, CLIENTS, find_lemmas=True, write=True, audit=False)
    assert (result.verdict, result.exit) == ("holds", code)
    assert "lemmas" in [entry.subject for entry in result.not_checked]
    assert prove(LOCK, CLIENTS, audit=False).verdict == "holds"


@pytest.mark.slow
def test_a_lemma_ranges_over_pairs_and_optional_keys(prove):
    module = r"""CONSTANTS Client, Nil VARIABLES a, b, c
        Key == Client \X (Client \cup {Nil})
        Init == a = [k \in Key |-> FALSE] /\ b = a /\ c = a
        Next == \E k \in Key : \/ a' = [a EXCEPT ![k] = TRUE] /\ UNCHANGED <<b, c>>
                               \/ a[k] /\ b' = [b EXCEPT ![k] = TRUE] /\ UNCHANGED <<a, c>>
                               \/ b[k] /\ c' = [c EXCEPT ![k] = TRUE] /\ UNCHANGED <<a, b>>
        Safe == \A k \in Key : c[k] => a[k]"""
    found = prove(module, CLIENTS, find_lemmas=True, write=True, audit=False)
    assert (found.verdict, found.written_to, found.warnings) == ("holds", "M_lemmas.tla", [])
