"""Lemmas about relations, queues and clocks, and what the search does where a solver gives up."""

from concurrent.futures import ProcessPoolExecutor
from dataclasses import replace
from multiprocessing import get_context
from pathlib import Path
from unittest.mock import Mock

import pytest
import z3
from kind_specs import KINDS, write_design
from oracle import verdicts as oracle
from tiers import for_seeds

import spectrace
from spectrace.core.interface.runtime import perf_counter
from spectrace.proofs import shares
from spectrace.proofs.any_size import prepare
from spectrace.proofs.induction import list_unanswered
from spectrace.proofs.lemmas import find, proving, rounds, states
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt import timeouts
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded import small
from spectrace.proofs.smt.unbounded.induction import Unbounded

pytestmark = pytest.mark.slow(drafts=True)
FOLDER = Path(__file__).parent / "kinds"
OPTIONS = {"unbounded": True, "find_lemmas": True, "jobs": 1, "audit": False, "time_limit": 600}


@pytest.mark.parametrize(
    ("name", "part"),
    [
        ("stages.spec", "z: Zone"),
        ("levels.spec", "l2: Level"),
        ("twoqueues.spec", "made + i + 1"),
        ("inboxes.spec", "tray[r][i] =="),
        ("grace.spec", "+ lag"),
        ("waves.spec", "belt[i2].items"),
        ("suffix_buffer.spec", "- len(recent)"),
        ("ring_mod.spec", "% size"),
        ("double_buffer.spec", "shown"),
        ("bag_stock.spec", "count(carts"),
        ("chunks.spec", "the(left"),
        ("countdown_lease.spec", "timer[c] + now"),
        ("fees.spec", ".gross"),
        ("forgot_round.spec", "exists r"),
        ("rw_quorum.spec", " or k in "),
        ("four_queues.spec", "done + recvq + wire + sendq"),
        ("pool_reclaim.spec", "<= cap"),
        ("retries.spec", "+ charged[c] <= 3"),
        ("signatures.spec", "trusted and sent Signed"),
        ("pairs.spec", "2 * games"),
        ("ring_minimum.spec", "least[s] < least[s2]"),
        ("Moves.tla", "table[d2]"),
        ("Jitter.tla", "buf[i] < buf[i2]"),
        ("Coins.tla", "%"),
        ("Payloads.tla", "ch[i].n"),
        ("Semaphores.tla", "THEN 1 ELSE 0"),
        ("Keys.tla", "Lag + Ttl"),
        ("Seats.tla", "held"),
        ("Deltas.tla", "i2"),
        pytest.param("Matrix.tla", "p3", marks=pytest.mark.long),
    ],
)
def test_each_kind_of_lemma_is_found(name, part):
    lemmas = find_lemmas(name)
    if part not in lemmas:  # after other proofs, Z3 may lead the search to other valid lemmas
        with ProcessPoolExecutor(1, get_context("spawn")) as pool:
            lemmas = pool.submit(find_lemmas, name).result()
    assert part in lemmas


def find_lemmas(name):
    result = spectrace.prove(FOLDER / name, **OPTIONS | {"deadlock": False})  # the designs end
    assert result.verdict == "holds"
    return " ".join(result.data()["found_lemmas"])


def explore(path):
    """Returns the oracle's verdict and property. It checks the lemmas too."""
    return oracle.check(oracle.load(path), max_states=50_000, deadlock=False).verdicts


@pytest.mark.verdict
@for_seeds(range(len(KINDS)), 70)
def test_a_drawn_design_is_proved_by_lemmas_that_the_oracle_confirms(seed, folder):
    path = folder / "design.spec"
    path.write_text(write_design(seed))
    result = spectrace.prove(
        path, unbounded=True, find_lemmas=True, write=True, time_limit=600, deadlock=False
    )
    assert result.verdict == "holds" and result.data()["found_lemmas"]
    assert explore(Path(result.data()["written_to"])) == {("holds", None)}


@pytest.mark.verdict
@for_seeds(range(len(KINDS)), 70)
def test_a_drawn_flaw_is_shown(seed, folder):
    path = folder / "design.spec"
    path.write_text(write_design(seed, is_flawed=True))
    result = spectrace.prove(path, **OPTIONS)
    assert explore(path) == {(result.verdict, result.data()["property"])} == {("violated", "Safe")}


@pytest.mark.parametrize(
    "name",
    [
        pytest.param("kinds/Snaps.tla", id="recheck"),
        pytest.param("counting/inbox_dedupe.spec", id="add_balances"),
        pytest.param("counting/outbox_records.spec", id="avoid_counting"),
        pytest.param("kinds/Register.tla", id="ban"),
    ],
)
def test_a_remedy_completes_a_proof_that_has_failed_for_any_size(name):
    assert spectrace.prove(FOLDER.parent / name, **OPTIONS).verdict == "holds"


TWINS = """protocol twins
var a: bool = false
var b: bool = false
var c: bool = false
var d: bool = false
action Start
    a := true
action Pass
    require a
    b := true
    c := true
action Finish
    require b and c
    d := true
invariant Started: d implies a
"""


def test_a_lemma_that_the_prover_leaves_open_is_replaced(tmp_path, monkeypatch):
    answer, write, written = Unbounded._answer, rounds.LemmaSearch._write, []

    def note_lemmas(search, clauses):
        write(search, clauses)
        written.append(dict(zip(search.result.names, search.result.conditions, strict=True)))

    def doubt_the_first(encoding, query, *rest):
        is_doubted = written and written[-1].get(query.target) == written[0]["Found1"]
        found = answer(encoding, query, *rest)
        return replace(found, status="unknown") if is_doubted else found

    monkeypatch.setattr(rounds.LemmaSearch, "_write", note_lemmas)
    monkeypatch.setattr(Unbounded, "_answer", doubt_the_first)
    (tmp_path / "twins.spec").write_text(TWINS)
    assert spectrace.prove(tmp_path / "twins.spec", **OPTIONS).verdict == "holds"
    assert written[0]["Found1"] not in written[-1].values()


@pytest.mark.parametrize("place", ["search", "prover"])
def test_a_candidate_that_cannot_be_encoded_is_dropped(place, tmp_path, monkeypatch):
    owner, name = (proving, "load_with_lines")
    if place == "search":
        owner, name = (states.SymbolicState, "satisfies")
    original, seen = getattr(owner, name), []

    def refuse_the_first(subject, candidate):
        seen.append(candidate)
        if candidate == seen[0]:
            raise TooLarge("a million cases")
        return original(subject, candidate)

    monkeypatch.setattr(owner, name, refuse_the_first)
    (tmp_path / "twins.spec").write_text(TWINS)
    result = spectrace.prove(tmp_path / "twins.spec", **OPTIONS)
    assert result.verdict == "holds" and result.data()["tried"]["given_up"]


def test_an_inductive_claim_needs_no_walks(tmp_path, monkeypatch):
    walk = Mock(return_value=None)
    monkeypatch.setattr(find, "find_violation", walk)
    monkeypatch.setattr("spectrace.proofs.provable.search_briefly", lambda *_: (None, False))
    for claim, walks in ("b implies a", 0), ("d implies a", 1):
        (tmp_path / "twins.spec").write_text(TWINS.replace("d implies a", claim))
        assert spectrace.prove(tmp_path / "twins.spec", **OPTIONS).verdict == "holds"
        assert walk.call_count == walks


def test_in_a_search_resources_end_a_query_and_seconds_do_not(monkeypatch):
    def ask(seconds, rate):
        monkeypatch.setattr(timeouts, "RESOURCES_PER_SECOND", rate)
        pigeons = z3.IntVector("pigeon", 6)
        solver = z3.SimpleSolver()
        solver.add(z3.Distinct(pigeons), *(z3.And(x >= 0, x < 5) for x in pigeons))
        with timeouts.counting_work(perf_counter() + 600):
            return timeouts.check(solver, seconds)

    assert ask(100, rate=1) == z3.unknown
    assert ask(1e-6, rate=10**15) == z3.unsat


@pytest.mark.parametrize(("terms", "is_encoded"), [(1, False), (10**6, True)])
def test_in_a_search_a_small_instance_is_limited_by_work(tmp_path, monkeypatch, terms, is_encoded):
    monkeypatch.setattr(shares, "SMALL_ENCODING", shares.Share(seconds=0))
    monkeypatch.setattr(small, "ENCODING_TERMS", terms)
    solve = Mock(wraps=timeouts.run_solver)
    monkeypatch.setattr(timeouts, "run_solver", solve)
    (tmp_path / "twins.spec").write_text(TWINS + "lemma Passed: b implies a\n")
    proof, encoded = prepare(spectrace.bind(spectrace.load(tmp_path / "twins.spec")), Settings())
    *_, finish = (x for x in list_unanswered(proof) if x.target == "Started" and x.action)
    with timeouts.counting_work(perf_counter() + 100_000):
        assert not encoded.small.refutes(finish)
        assert encoded.small.needed(finish) == (("Passed",) if is_encoded else None)
    milliseconds = [call.args[1] for call in solve.call_args_list]
    assert (len(milliseconds) > 1) == is_encoded and all(x > 10**7 for x in milliseconds)


@pytest.mark.verdict
def test_one_drawn_flaw_is_shown():
    result = spectrace.prove(write_design(0, is_flawed=True), **OPTIONS)
    assert (result.verdict, result.data()["property"]) == ("violated", "Safe")
