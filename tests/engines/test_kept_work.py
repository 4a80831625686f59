"""Stored things depend on all their inputs, and no crash, signal or limit discards a result."""

import json
import os
import signal
import threading
from pathlib import Path

import pytest

import spectrace
from spectrace.core.checking import testing
from spectrace.core.engines.native.searching.temporary import (
    make_temporary_folder,
    removing_at_termination,
)
from spectrace.core.system.signals import handle_signal

COUNTER = """
param top: int = 3
var n: 0..9 = 0
def step()
    require n < top
    n += 1
action Up
    step()
"""
LETTERS = """
message Letter(n: 0..5) capacity 3
message Reply(n: 0..5)
single process Writer
    var written: 0..5 = 0
    var waits: bool = false
    action Write
        require written < 5 and not waits
        waits := true
        send Letter(written)
    on Reply(n)
        require n == written and waits and written < 5
        written += 1
        waits := false
single process Reader
    var read: 0..6 = 0
    on Letter(n)
        require n == read
        read += 1
        send Reply(n)
terminal: true
instance i: expect holds
"""


@pytest.fixture
def write(tmp_path):
    def write_spec(name: str, text: str) -> Path:
        path = tmp_path / f"{name}.spec"
        path.write_text(f"protocol {name}\n{text}")
        return path

    return write_spec


def crash(*_, **__):
    raise TypeError("planted")


def interrupt(*_, **__):
    raise KeyboardInterrupt


def test_a_definition_wins_over_a_default(write):
    write("tally", COUNTER)
    text = "def top = 1\nvar n: 0..2 = 0\naction Up\n    n := min(n + 1, 2)\nrefines tally\n"
    assert spectrace.check(write("fine", text), engine="python").property == "tally"
    text = "single process P\n    def top = 1\n    import tally\n"
    text += "    action Go\n        tally.step()\n"
    assert spectrace.check(write("user", text), engine="python").distinct_states == 2


def test_only_searches_cache_capacities_and_only_for_their_modules(write):
    module = "var n: int = 0\ndef jump()\n    n := {}\n"
    write("far", module.format(10**6))
    spec = write("user", "import far\naction Go\n    far.jump()\n")
    spectrace.simulate(spec, engine="python", traces=1)
    assert not spectrace.bind(spec).model.capacities
    spectrace.check(spec)
    assert spectrace.bind(spec).model.capacities
    write("far", module.format(1))
    assert not spectrace.bind(spec).model.capacities


def test_a_saved_search_depends_on_the_abstract_spec(write, tmp_path):
    write("tally", COUNTER)
    spec = write("fine", COUNTER + "refines tally\n")
    spectrace.check(spec, max_depth=2, save=tmp_path / "saved")
    write("tally", COUNTER.replace("0..9", "0..1"))
    with pytest.raises(spectrace.Error, match="saved with the hash of the abstract spec tally"):
        spectrace.check(spec, resume=tmp_path / "saved")


def test_no_reduction_hides_a_full_network_from_a_test(write, monkeypatch):
    monkeypatch.setattr(testing, "MIN_STATES_TO_REDUCE", 2)
    assert spectrace.test(write("letters", LETTERS)).cases[0].found == "fault"


@pytest.mark.slow
def test_a_reduced_counterexample_that_overflows_the_network(write):
    spec = write("letters", LETTERS + "invariant Few: written < 5\n")
    result = spectrace.check(spec, reduce=True)
    assert result.verdict == "spec_fault" and "without --reduce" in result.warnings[0]


@pytest.mark.slow(drafts=True)
def test_walks_do_not_refute_a_reduced_search_by_a_full_network(write):
    from spectrace.core.checking.options import SearchOptions
    from spectrace.core.checking.spec.model import SpecModel
    from spectrace.core.checking.walk_options import WalkOptions
    from spectrace.core.engines.native.swarm.crew import Pace

    model = SpecModel(spectrace.bind(write("letters", LETTERS)))
    failure = model.run_swarm(WalkOptions(0, traces=20), Pace(), lambda _: None)
    assert model.confirm_walk(failure.content)
    assert model.search(SearchOptions(reduce=True), None).result.verdict == "holds"
    assert model.confirm_walk(failure.content) is None


@pytest.mark.parametrize(
    ("target", "deadlock", "missing"),
    [
        ("checking.auditing.search.SearchAudit.run", False, "not audited"),
        ("engines.native.vacuous.describe_dead", False, "no warnings"),
        ("report.spec.suggest_next_step", True, "no hint"),
        ("report.spec.SpecReport._explain", True, "no explanation"),
    ],
)
def test_a_crash_after_the_search(write, monkeypatch, target, deadlock, missing):
    monkeypatch.setattr(f"spectrace.core.{target}", crash)
    result = spectrace.check(write("tally", COUNTER), deadlock=deadlock)
    data = json.loads(json.dumps(result.data()))
    assert (data["verdict"], data["distinct_states"]) == ("deadlock" if deadlock else "holds", 4)
    assert data["internal_errors"] and result.exit == 70
    assert f"{missing}, because of a bug in spectrace: TypeError: planted" in str(result)


@pytest.mark.verdict
@pytest.mark.parametrize(("cause", "code"), [(crash, 70), (interrupt, 130)])
def test_a_test_that_is_not_audited_does_not_pass(write, monkeypatch, cause, code):
    monkeypatch.setattr("spectrace.core.checking.auditing.search.SearchAudit.run", cause)
    tests = spectrace.test(write("tally", COUNTER + "terminal: true\ninstance i: top = 3\n"))
    assert (tests.exit, tests.cases[0].states) == (code, 4)


def test_an_unnamed_folder_is_removed_at_termination(tmp_path, monkeypatch):
    raised = []
    monkeypatch.setattr(signal, "raise_signal", raised.append)
    folder = make_temporary_folder("spec", {}, {}, "1", tmp_path)
    with handle_signal(signal.SIGTERM, signal.SIG_DFL), removing_at_termination(folder):
        signal.getsignal(signal.SIGTERM)(signal.SIGTERM, None)
    assert raised == [signal.SIGTERM] and not folder.path.exists()


@pytest.mark.slow
def test_a_state_whose_successors_exceed_the_memory(write, tmp_path):
    text = "var x: 0..200000 = 0\naction Fan\n    require x == 0\n"
    text += "    choose i in 0..499, j in 1..400\n    x := 400 * i + j\nterminal: true\n"
    disk = tmp_path / "disk"
    result = spectrace.check(write("fan", text), max_memory=4 << 20, disk=disk, audit=False)
    assert (result.verdict, result.distinct_states) == ("holds", 200_001)
    assert not disk.exists()


PAIR = """
param n: int
param k: 1..4
assume n >= 1
var a: 0..n = 0
var b: 0..n = 0
var spare: set[3..n + k] = {}
action Up
    require a < n
    a += 1
    b += 1
terminal: true
instance i: n = 3, k = 1
"""


def test_a_proof_lists_its_implicit_assumptions(write):
    spec = write("pair", PAIR + "lemma Same: a == b\n")
    proof = spectrace.prove(spec, unbounded=True, audit=False, jobs=1)
    assumed = [line for line in proof.data()["scope"] if line.startswith("assuming")]
    assert assumed == ["assuming n >= 1", "assuming k in 1..4", "assuming 3..n + k is not empty"]
    assert all(line in str(proof) for line in assumed)


@pytest.mark.parametrize(
    ("target", "cause", "verdict", "code", "text"),
    [
        ("audit.audit_claim", crash, "holds", 70, "not audited"),
        ("audit.audit_claim", interrupt, "holds", 130, "Ctrl-C"),
        ("induction.ask_within", interrupt, "unknown", 130, "Ctrl-C"),
    ],
)
def test_a_proof_outlasts_a_crash_or_ctrl_c(write, monkeypatch, target, cause, verdict, code, text):
    monkeypatch.setattr(f"spectrace.proofs.{target}", cause)
    proof = spectrace.prove(write("pair", PAIR + "lemma Same: a == b\n"), jobs=1, unbounded=False)
    assert (proof.verdict, proof.exit) == (verdict, code) and text in str(proof)


@pytest.mark.slow
def test_ctrl_c_keeps_the_lemmas_found_so_far(write, monkeypatch):
    monkeypatch.setattr("spectrace.proofs.lemmas.find.Finder._prove", interrupt)
    monkeypatch.setattr("spectrace.proofs.lemmas.find.INTERRUPTED_SECONDS", 100)
    proof = spectrace.prove(write("pair", PAIR), find_lemmas=True, jobs=1, unbounded=False)
    assert proof.exit == 130 and proof.lemma_search.lemmas


def test_ctrl_c_is_not_taken_for_a_time_out_of_the_solver():
    import z3

    from spectrace.proofs.smt import interrupts, timeouts

    solver = z3.SimpleSolver()
    x, y = z3.BitVecs("x y", 128)
    solver.add(x * y == (2**61 - 1) * (2**59 - 55), x > 1, y > 1, x < 2**63, y < 2**63)
    with (
        handle_signal(signal.SIGINT, signal.default_int_handler),
        pytest.raises(KeyboardInterrupt),
        interrupts.interrupting_solvers(),
    ):
        threading.Timer(0.05, os.kill, [os.getpid(), signal.SIGINT]).start()
        timeouts.check(solver, 60)


@pytest.mark.verdict
def test_a_crash_in_the_audit_of_tla(tmp_path, monkeypatch):
    module = tmp_path / "Flip.tla"
    module.write_text(
        "---- MODULE Flip ----\nVARIABLE x\nLive == []<>x\n"
        "Spec == x = TRUE /\\ [][x' = ~x]_x /\\ WF_x(x' = ~x)\n====\n"
    )
    module.with_suffix(".cfg").write_text("SPECIFICATION Spec\nPROPERTY Live\n")
    monkeypatch.setattr("spectrace.core.checking.tla.temporal.confirm_temporal", crash)
    for engine in ("python", "compiled"):
        result = spectrace.check(module, engine=engine)
        assert (result.verdict, result.exit) == ("holds", 70) and "not audited" in str(result)
    run = spectrace.tlc([str(module)])
    assert run.exit == 70 and "not audited" in str(run) and "2 distinct states" in str(run)
