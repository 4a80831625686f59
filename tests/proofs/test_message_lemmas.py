"""The search for lemmas about whole messages, against exhaustive searches of random designs."""

from __future__ import annotations

import time
from pathlib import Path

import pytest
from service_specs import write_service
from tiers import for_seeds

import spectrace
from spectrace.proofs.lemmas import find
from spectrace.proofs.lemmas.atoms import load_with_lemma_lines
from spectrace.proofs.lemmas.messages import find as messages

pytestmark = pytest.mark.slow(drafts=True)

# No lemma of the search says that a number is a power of 4.
POWERS = "var a: 0..40 = 1\naction Up\n    a := a * 4 % 41\ninvariant NotSeven: a != 7\n"


def search(folder, text, jobs=1):
    path = folder / "service.spec"
    path.write_text(text)
    options = {"find_lemmas": True, "write": True, "audit": False, "time_limit": 600}
    result = spectrace.prove(path, unbounded=True, jobs=jobs, **options)
    assert not result.lemma_search.internal_errors
    return path, result


def explore(model, **sizes):
    return spectrace.check(model, sizes=sizes, engine="python", audit=False).verdict


def load_with_lemmas(folder, text, lemmas):
    (folder / "plain.spec").write_text(text)
    return load_with_lemma_lines(spectrace.load(folder / "plain.spec"), lemmas)


@pytest.fixture
def only_messages(monkeypatch):
    monkeypatch.setattr(find.Finder, "_search_copies", lambda _: find.INEXPRESSIBLE)
    monkeypatch.setattr(find, "SERIAL_SHARE", 1)


@pytest.mark.usefixtures("only_messages")
@for_seeds(range(3), 30)
def test_a_design_is_proved_by_few_lemmas_that_hold_in_every_state(seed, folder):
    path, result = search(folder, write_service(seed))
    lemmas = result.data()["found_lemmas"]
    assert result.verdict == "holds" and 0 < len(lemmas) <= 12
    model = load_with_lemmas(folder, write_service(seed), lemmas)
    assert explore(model) == explore(model, Client=1, most=4) == "holds"
    assert spectrace.prove(path, unbounded=True, jobs=1, audit=False).verdict == "holds"


@for_seeds(range(3), 30)
def test_a_flawed_design_is_refuted(seed, folder):
    path, result = search(folder, write_service(seed, is_flawed=True))
    assert result.verdict == explore(path) == "violated"
    assert not result.data()["written_to"] and "no instance was sampled" not in str(result)


@pytest.mark.usefixtures("only_messages")
@for_seeds(range(6), 30)
def test_faults_count_and_a_bound_hides_nothing(seed, folder):
    fault = ["crash(Client)", "crash(Store)", "duplication", "stop(Client)"][seed % 4]
    if fault == "duplication" and "network set" in write_service(seed):
        fault = "stop(Store)"  # a set repeats its messages anyway
    text = write_service(seed).replace("most = 2", f"most = 2, fault {fault} <= 1")
    expected = explore(load_with_lemmas(folder, text, []))
    _, result = search(folder, text + "    bound forall c: Client. issued[c] <= 1\n")
    assert (result.verdict == "holds") == (expected == "holds")


def test_a_bug_in_the_search_is_reported_beside_the_other_proof(tmp_path, monkeypatch):
    monkeypatch.setattr(messages, "start_search", lambda *_, **__: 1 // 0)
    model = load_with_lemmas(tmp_path, write_service(3), [])
    result = spectrace.prove(model, unbounded=True, find_lemmas=True, jobs=1, audit=False)
    assert result.verdict == "holds" and str(result).count("ZeroDivisionError") == 1
    assert "ZeroDivisionError" in str(result.data()["internal_errors"])


@pytest.mark.usefixtures("only_messages")
def test_a_flaw_beyond_all_samples_is_not_proved(tmp_path, monkeypatch):
    monkeypatch.setattr(messages, "MAX_ROUNDS", 1)
    monkeypatch.setattr(messages, "EFFORTS", messages.EFFORTS[:1])
    text = write_service(0).replace("send Done(n)", "send Done(most if n == 50 else n)")
    instance = spectrace.bind(load_with_lemmas(tmp_path, text, []))
    assert find.Finder(instance, find.Settings(), True, 600).run().proof is None


@pytest.mark.usefixtures("only_messages")
@for_seeds(range(1, 2), 12)
def test_a_failed_search_stores_lemmas_that_its_counterexample_satisfies(seed, folder):
    path, result = search(folder, write_service(seed) + POWERS)
    assert result.verdict == "not_inductive" and result.lemma_search.are_assumed
    assert result.data()["open"] == ["Up preserves NotSeven"] and result.data()["written_to"]
    lemmas = result.data()["partial_lemmas"]
    model = load_with_lemmas(folder, write_service(seed) + POWERS, lemmas)
    assert explore(model, Client=1) == "holds"
    path.write_text(path.read_text() + "lemma Power: a in {1, 4, 16, 23, 10, 40, 37, 25, 18, 31}\n")
    assert spectrace.prove(path, unbounded=True, jobs=1, audit=False).verdict == "holds"


BANK = """protocol bank
param most: int
network bag
message Pay(amount: 1..most)
single process Payer
    var paid: int = 0
    action Send(n: 1..most)
        paid += n
        send Pay(n)
single process Payee
    var got: int = 0
    on Pay(n)
        got += n
invariant Covered: got <= paid
instance small: most = 2
"""
BALLOT = """protocol ballot
sort Voter, Value
quorum Majority of Voter
message Vote(value: Value)
process Voter
    var voted: Value? = none
    action Cast(v: Value)
        require voted == none
        voted := v
        send Vote(v)
single process Teller
    var heard: map Value -> set[Voter] = {v: {} for v in Value}
    var won: set[Value] = {}
    on Vote(v) from p
        heard[v] += {p}
        if heard[v] in Majority
            won += {v}
            heard[v] := {}
invariant One: forall a, b in won. a == b
instance small: Voter = 3, Value = 2
"""


MIRROR = """protocol mirror
sort Key, Value
network fifo
message Put(key: Key, value: Value)
single process Primary
    var table: map Key -> Value? = {k: none for k in Key}
    action Write(k: Key, v: Value)
        table[k] := v
        send Put(k, v)
single process Backup
    var copy: map Key -> Value? = {k: none for k in Key}
    on Put(k, v)
        copy[k] := v
invariant CaughtUp: forall k: Key. copy[k] == table[k] or sent Put(k, _)
instance small: Key = 2, Value = 2
"""
STREAM = """protocol stream
sort Value
network fifo
message Entry(value: Value)
single process Leader
    var log: seq[Value] = []
    action Append(v: Value)
        log += [v]
        send Entry(v)
single process Follower
    var copy: seq[Value] = []
    on Entry(p)
        copy += [p]
invariant Prefix: starts_with(log, copy)
instance small: Value = 2
"""
KINDS = {
    "sum": (BANK, "in copies(sent Pay)"),
    "quorum": (BALLOT, "exists q: Majority"),
    "last message": (MIRROR, "exists i2 in indices(q)"),
    "stream": (STREAM, "log[len(copy) + i - channel_head_Leader_Follower]"),
}


@pytest.mark.usefixtures("only_messages")
@pytest.mark.parametrize("kind", KINDS)
def test_each_kind_of_lemma_is_found(tmp_path, kind):
    text, part = KINDS[kind]
    _, result = search(tmp_path, text)
    assert result.verdict == "holds" and part in " ".join(result.data()["found_lemmas"])


@pytest.mark.usefixtures("only_messages")
def test_a_search_goes_on_beside_stored_lemmas_on_order(tmp_path):
    stored = search(tmp_path, MIRROR)[1].data()["found_lemmas"]
    claim = "var a: bool = false\nvar b: bool = false\naction Swap\n    let c = a\n    a := b\n"
    claim += "    b := c\ninvariant Off: not a\n"
    _, result = search(tmp_path, MIRROR + claim)
    texts = [x.partition(":")[2] for x in stored + result.data()["found_lemmas"]]
    assert result.verdict == "holds" and len(set(texts)) == len(texts) > len(stored)


@pytest.mark.usefixtures("only_messages")
def test_the_plain_hermes_needs_no_written_lemma(tmp_path):
    spec = Path(__file__).parents[2] / "benchmarks/plain/development/hermes.spec"
    assert search(tmp_path, spec.read_text())[1].verdict == "holds"


def wait_forever(*_, **__):
    while True:
        time.sleep(1)


@pytest.mark.parametrize(
    "stuck", [(messages, "start_search"), (find.Finder, "_search_copies")], ids=["parent", "fork"]
)
@pytest.mark.parametrize("verdict", ["holds", "violated"])
def test_either_core_ends_the_search_of_the_other(tmp_path, monkeypatch, stuck, verdict):
    monkeypatch.setattr(find, "can_fork", lambda: True)
    monkeypatch.setattr("spectrace.core.base.side_task.can_fork", lambda: True)
    monkeypatch.setattr(find, "HEAD_START", 0)
    monkeypatch.setattr(*stuck, wait_forever)
    path, result = search(tmp_path, write_service(3, is_flawed=verdict == "violated"), jobs=2)
    assert result.verdict == explore(path) == verdict
    assert bool(result.data()["written_to"]) == (verdict == "holds")
