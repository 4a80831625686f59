"""What a proof reports and keeps if it ends early, by a violation or by a limit."""

from unittest.mock import Mock

import pytest
from written import write

import spectrace
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.core.interface.search import Trace
from spectrace.core.interface.spec import SpecReport
from spectrace.proofs import report, shares, tcp_failures, walks
from spectrace.proofs.any_size import UnboundedAttempt
from spectrace.proofs.lemmas import false_lemmas, parameters, proving, rounds
from spectrace.proofs.lemmas import report as lemma_report
from spectrace.proofs.lemmas.result import ARTEFACT, OUT_OF_TIME, VIOLATED, FoundLemmas
from spectrace.proofs.lemmas.search import Strengthening
from spectrace.proofs.lowered_results import carry_back
from spectrace.proofs.proof import Settings, make_unencoded_proof
from spectrace.proofs.smt.plan import PRESERVED, Answered, Query
from spectrace.proofs.tcp import lower_tcp


@pytest.fixture(autouse=True)
def only_samples(monkeypatch):
    """Nothing is compiled, and only counted work ends a sample."""
    monkeypatch.setattr(walks, "walk", lambda *_: None)
    monkeypatch.setattr(shares, "LOWERED_GLANCE", 600)
    for name in "FIRST_LOWERED", "FIRST_SAMPLES", "ARTEFACT", "LOWERED_SAMPLE":
        monkeypatch.setattr(shares, name, shares.Share(seconds=600))


def raise_(error):
    def call(*_):
        raise error

    return call


def join(lines):
    return " ".join(" ".join(map(str, lines)).split())


PAIRS = """var a: bool = false
var b: bool = false
var c: bool = false
action Add
    a := true
action Copy
    b := a
action Pass
    c := b
invariant Real: c implies a
terminal: true
"""


@pytest.mark.parametrize(("lemma", "violated"), [("b implies a", None), ("not b", "Guess")])
def test_only_a_false_lemma_ends_a_large_proof_before_it_begins(lemma, violated, monkeypatch):
    monkeypatch.setattr(false_lemmas, "MANY_QUERIES", 0)
    result = spectrace.prove(f"{PAIRS}lemma Guess: {lemma}\n", jobs=1, audit=False, unbounded=False)
    assert result.exit == (12 if violated else 0) and result.data()["property"] == violated
    assert bool(result.proof.answered) == (not violated)
    assert not (result.is_general or result.lemma_search)


JAR = """param scoop: int = 2
var beans: -9..9 = 0
action Fill
    require beans in -5..5
    beans += scoop
invariant Plenty: beans >= 0
terminal: true
"""


@pytest.mark.parametrize("find_lemmas", [False, True])
def test_a_low_parameter_ends_a_proof_for_any_size_before_it_begins(find_lemmas, monkeypatch):
    monkeypatch.setattr(UnboundedAttempt, "encode", None)
    monkeypatch.setattr(parameters, "search_counterexample", lambda *_: None)
    monkeypatch.setattr(parameters, "blame_parameter", lambda *_: None)
    result = spectrace.prove(JAR, unbounded=True, find_lemmas=find_lemmas, jobs=1)
    assert result.exit == 12 and result.is_general
    assert result.data()["trace_sizes"] == {"scoop": -1}
    assert result.data().get("not_found") == (VIOLATED if find_lemmas else None)


@pytest.mark.parametrize("is_full", [False, True])
def test_the_trace_of_a_low_parameter_is_shortened_unless_a_network_fills_first(
    is_full, monkeypatch
):
    flood = "network bag capacity 1\nmessage Drip\nsingle process Sink\n    on Drip\n        pass\n"
    text = f"{flood}action Flood\n    send Drip\n    send Drip\n" if is_full else JAR
    instance = spectrace.bind(text.replace("int = 2", "int = -1"))
    failed = SpecReport(instance, ReferenceSearch(instance, None, False).run())
    monkeypatch.setattr(parameters, "search_counterexample", lambda *_: failed)
    found = parameters.find_low_parameter(spectrace.bind(JAR), Settings())
    assert found.result.property == "Plenty" and (found is failed) != is_full


@pytest.mark.parametrize(("claim", "lowered"), [("n >= 0", []), ("is_on implies n < last", [0])])
def test_a_range_with_one_value_is_walked_only_if_a_sample_fails(claim, lowered):
    start = "action Start\n    is_on := true\n"
    text = f"param last: int = 2\nvar n: 0..last = 0\nvar is_on: bool = false\n{start}invariant Claim: {claim}\n"
    found = parameters.list_lowered(spectrace.bind(f"assume last >= 0\n{text}"))
    assert [x.sizes["last"] for x in found] == lowered


LETTERS = """network tcp
message Letter(n: 1..2)
single process Writer
    dials Reader
    var written: 0..2 = 0
    action Write
        require written < 2
        written += 1
        send Letter(written)
single process Reader
    var last: 0..2 = 0
    var is_mixed: bool = false
    on Letter(n)
        is_mixed := is_mixed or n < last
        last := n
invariant Ordered: not is_mixed
"""


@pytest.mark.parametrize("state", ["open", "interrupted", "vacuous", "part", "proved", "Ctrl-C"])
def test_only_an_open_proof_asks_whether_the_order_of_a_connection_matters(state, monkeypatch):
    monkeypatch.setattr(tcp_failures, "search_counterexample", lambda *_: None)
    monkeypatch.setattr(tcp_failures, "find_artefact", lambda *_: "")
    real = spectrace.bind(LETTERS)
    settings = Settings(only=("Ordered",) * (state == "part"))
    proof = make_unencoded_proof(lower_tcp(real), settings, True)
    status = "proved" if state in ("part", "proved") else "unknown"
    proof.answered = [Answered(x, status, 1.0) for x in proof.list_requested()]
    proof.interrupted, proof.vacuous = state == "interrupted", "no start" * (state == "vacuous")
    if state == "Ctrl-C":
        monkeypatch.setattr(
            tcp_failures, "explain_sample", lambda *_, **__: raise_(KeyboardInterrupt)()
        )
    carry_back(proof, None, real, settings)
    assert ("Letter overtakes Letter" in proof.artefact) == (state == "open")
    assert proof.interrupted == (state in ("interrupted", "Ctrl-C")) and not proof.counterexample


def test_the_message_that_a_step_overtakes_is_found():
    lowered = lower_tcp(spectrace.bind(LETTERS))
    walk = false_lemmas.explain_sample(lowered, shares.ARTEFACT.end_before(None))
    trace = walk.result.trace
    steps = (Trace(state, (step,)) for state, step in zip(trace.states, trace.steps))
    assert "Letter" in {
        x.name for s in steps if (x := tcp_failures.find_overtaken(walk.instance, s))
    }


def test_a_search_for_lemmas_says_that_none_can_keep_the_order(monkeypatch):
    monkeypatch.setattr(tcp_failures, "search_counterexample", lambda *_: None)
    monkeypatch.setattr(tcp_failures, "find_artefact", lambda *_: "")
    real = spectrace.bind(LETTERS)
    proof = make_unencoded_proof(lower_tcp(real), Settings(), True)
    walk = false_lemmas.explain_sample(proof.instance, shares.ARTEFACT.end_before(None))
    search = FoundLemmas(failure=VIOLATED, walk=walk)
    carry_back(proof, search, real, Settings())
    assert (search.failure, search.walk) == (ARTEFACT, None)


def test_only_a_parameter_that_is_no_end_of_a_range_is_walked_without_a_failed_sample():
    text = "sort Key\nparam fee: int = 2\nvar paid: set[Key] = {}\ninstance one: Key = 1\n"
    found = parameters.list_lowered(spectrace.bind(text))
    assert [x.sizes for x in found] == [{"Key": 1, "fee": -1}, {"Key": 1, "fee": 0}]


def test_a_harmless_low_parameter_does_not_hide_a_later_one(monkeypatch):
    monkeypatch.setattr(parameters, "search_counterexample", lambda *_: None)
    text = JAR.replace("beans += scoop", "beans += 1 if scoop != 0 else -1")
    assert parameters.find_low_parameter(spectrace.bind(text), Settings()).instance.sizes == {
        "scoop": 0
    }


def test_the_lemmas_of_all_searches_are_kept_unless_a_sample_refutes_them(monkeypatch):
    monkeypatch.setattr(
        rounds, "write_lemmas", lambda _, xs: [Mock(text=x, needs_lemma_file=False) for x in xs]
    )
    finder = rounds.LemmaSearch(spectrace.bind(PAIRS), Settings(), False)
    earlier = Mock(_earlier=["a", "false"], list_finished=lambda: ["b"])
    earlier.pool.samples = [Mock(refute=lambda x: x == "false")]
    earlier.list_ever_finished = lambda: Strengthening.list_ever_finished(earlier)
    first, finder.setup, given_up = (Mock(real_numbers={}) for _ in range(3))
    current = Mock(list_ever_finished=list)
    finder.searches = {given_up: None, first: earlier, finder.setup: current}
    finder._write_finished(["c"])
    assert finder.result.conditions == ["a", "b", "c"]


def test_an_undecided_query_gets_its_cause_and_its_hints():
    text = """sort Key
var a: set[Key] = {}
var b: set[Key] = {}
action Copy(k: Key)
    require k in a
    b += {k}
lemma Inside: b subset a
lemma Sane: a subset Key
lemma Fewer: len(b) <= len(a)
# Fewer follows from Sane
instance one: Key = 2
"""
    instance = spectrace.bind(text)
    proof = make_unencoded_proof(instance, Settings(), True)
    query = Query(PRESERVED, "Fewer", 0)
    proof.answered = [Answered(query, "unknown", 1.0)]
    proof.tried_implied, proof.inductive_at = {"Fewer"}, {query: [instance]}
    proof.needed = {query: ("Inside",)}
    shown = join(report.format_report(proof, [], None, False))
    assert "the hint `follows from` has failed for Fewer" in shown
    assert "likely cause: the size of a set" in shown
    assert "paste the hints beside them" in shown and "# Fewer uses Inside" in shown


@pytest.mark.parametrize(
    ("are_proved", "words"),
    [(True, "which the result above assumes"), (False, "inductive in small instances")],
)
def test_the_lemmas_of_a_stopped_search_say_what_is_known_of_them(are_proved, words):
    search = FoundLemmas(failure=OUT_OF_TIME, lemmas=["lemma Found1: a"], are_proved=are_proved)
    assert f"1 lemma found so far, {words}" in join(lemma_report.format_report(search, False))


def test_lemmas_that_the_failed_proof_does_not_assume_say_so():
    search = FoundLemmas(failure=OUT_OF_TIME, lemmas=["lemma Found1: a"], are_assumed=False)
    search.open = ["Sane (Put)"]
    assert "the state above need not satisfy" in join(lemma_report.format_report(search, False))


@pytest.mark.parametrize(
    ("are_inductive", "stop", "are_kept"),
    [
        (True, TimeLimitExceeded, True),
        (False, TimeLimitExceeded, False),
        (True, KeyboardInterrupt, False),
    ],
)
def test_unconfirmed_lemmas_stay_only_if_small_instances_have_shown_them(
    are_inductive, stop, are_kept, monkeypatch
):
    prover = proving.LemmaProver(spectrace.bind(PAIRS), Settings(), False)
    prover.are_inductive, prover.result.lemmas = are_inductive, ["lemma Found1: b implies a"]
    monkeypatch.setattr(prover, "_instance_with_lemmas", raise_(stop))
    with pytest.raises(stop):
        prover._keep_proved(prover.end)
    assert (bool(prover.result.lemmas), prover.result.are_proved) == (are_kept, not are_kept)
    assert prover.result.candidates == ["b implies a"]


@pytest.mark.parametrize("is_restarted", [False, True])
def test_a_stopped_search_writes_the_lemmas_that_it_has_finished(
    is_restarted, tmp_path, monkeypatch
):
    def stop_search(_, search, __):
        if is_restarted:
            search.restart(search.effort)
            search._drop(search.clauses)
        raise TimeLimitExceeded

    monkeypatch.setattr(rounds.LemmaSearch, "_try_proof", stop_search)
    path = write(tmp_path, PAIRS)
    spectrace.prove(path, find_lemmas=True, write=True, jobs=1, audit=False, unbounded=False)
    assert spectrace.prove(path, jobs=1, audit=False, unbounded=False).verdict == "holds"
