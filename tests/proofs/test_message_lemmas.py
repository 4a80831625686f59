"""The search for lemmas, against exhaustive searches of random designs."""

from __future__ import annotations

import json
from pathlib import Path
from random import Random
from unittest.mock import Mock

import pytest
from service_specs import write_service
from tiers import for_seeds

import spectrace
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.proofs.any_size import prepare
from spectrace.proofs.lemmas import find, rounds
from spectrace.proofs.lemmas.patterns import load_with_lemma_lines
from spectrace.proofs.lemmas.pool import Pool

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


@pytest.mark.verdict
@for_seeds(range(3), 30)
def test_a_design_is_proved_by_few_lemmas_that_hold_in_every_state(seed, folder):
    path, result = search(folder, write_service(seed))
    lemmas = result.data()["found_lemmas"]
    assert result.verdict == "holds" and 0 < len(lemmas) <= 12
    model = load_with_lemmas(folder, write_service(seed), lemmas)
    assert explore(model) == explore(model, Client=1, most=4) == "holds"
    assert spectrace.prove(path, unbounded=True, jobs=1, audit=False).verdict == "holds"


def test_replies_are_not_numbered_if_an_inequality_does_as_well(process, monkeypatch, tmp_path):
    """Clients share a channel here, so an exact numbering would be hard to prove.

    The search has a process and a cache of its own, since earlier proofs can change its course.
    """
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path / "cache"))
    (path := tmp_path / "service.spec").write_text(write_service(11))
    flags = "--unbounded --find-lemmas --jobs 1 --audit 0 --time-limit 600 --json"
    data = json.loads(process("prove", path, *flags.split()).out)
    assert data["verdict"] == "holds"
    assert "acked[c] + i" not in " ".join(data["found_lemmas"])


@pytest.mark.verdict
@for_seeds(range(3), 30)
def test_a_flawed_design_is_refuted(seed, folder):
    path, result = search(folder, write_service(seed, is_flawed=True))
    assert result.verdict == explore(path) == "violated"
    assert not result.data()["written_to"] and "no instance was sampled" not in str(result)


@pytest.mark.verdict
@for_seeds(range(6), 30)
def test_faults_count_and_a_bound_hides_nothing(seed, folder):
    fault = ["crash(Client)", "crash(Store)", "duplication", "stop(Client)"][seed % 4]
    if fault == "duplication" and "network set" in write_service(seed):
        fault = "stop(Store)"  # a set repeats its messages anyway
    text = write_service(seed).replace("most = 2", f"most = 2, fault {fault} <= 1")
    expected = explore(load_with_lemmas(folder, text, []))
    _, result = search(folder, text + "    bound forall c: Client. issued[c] <= 1\n")
    assert (result.verdict == "holds") == (expected == "holds")


def test_a_bug_in_the_search_is_reported_beside_the_failed_proof(tmp_path, monkeypatch):
    monkeypatch.setattr(rounds, "start_search", lambda *_, **__: 1 // 0)
    model = load_with_lemmas(tmp_path, write_service(3), [])
    result = spectrace.prove(model, unbounded=True, find_lemmas=True, jobs=1, audit=False)
    assert result.verdict == "not_inductive" and str(result).count("ZeroDivisionError") == 1
    assert "ZeroDivisionError" in str(result.data()["internal_errors"])


@pytest.mark.verdict
def test_a_flaw_beyond_all_samples_is_not_proved(tmp_path, monkeypatch):
    monkeypatch.setattr(rounds, "MAX_ROUNDS", 1)
    monkeypatch.setattr(rounds, "EFFORTS", rounds.EFFORTS[:1])
    text = write_service(0).replace("send Done(n)", "send Done(most if n == 50 else n)")
    instance = spectrace.bind(load_with_lemmas(tmp_path, text, []))
    assert find.Finder(instance, find.Settings(), True, 600).run().proof is None


@pytest.mark.verdict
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


@pytest.mark.verdict
@for_seeds(range(3), 24)
def test_a_counterexample_that_was_met_is_shown_without_time_for_the_solver(seed, folder):
    instance = spectrace.bind(load_with_lemmas(folder, write_service(seed), []))
    finder = find.Finder(instance, find.Settings(), True, 600)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Pool, "find_excluding", Mock(side_effect=TimeLimitExceeded))
        patch.setattr("spectrace.proofs.lemmas.search.list_facts", lambda _: [])
        assert finder.run().is_out_of_time
    proof, _ = prepare(instance, find.Settings())
    proof.cut_short()
    finder.add_counterexample(proof, end=0)
    assert proof.verdict == "not_inductive" and proof.cti_report.result.property == "Safe"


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


@pytest.mark.parametrize("kind", KINDS)
def test_each_kind_of_lemma_is_found(tmp_path, kind):
    text, part = KINDS[kind]
    _, result = search(tmp_path, text)
    assert result.verdict == "holds" and part in " ".join(result.data()["found_lemmas"])


@pytest.mark.long(reason="it takes two searches")
def test_a_search_goes_on_beside_stored_lemmas_on_order(tmp_path):
    stored = search(tmp_path, MIRROR)[1].data()["found_lemmas"]
    claim = "var a: bool = false\nvar b: bool = false\naction Swap\n    let c = a\n    a := b\n"
    claim += "    b := c\ninvariant Off: not a\n"
    _, result = search(tmp_path, MIRROR + claim)
    texts = [x.partition(":")[2] for x in stored + result.data()["found_lemmas"]]
    assert result.verdict == "holds" and len(set(texts)) == len(texts) > len(stored)


@pytest.mark.parametrize("name", ["stenning", "suzuki_kasami", "hermes", "li_hudak"])
def test_a_plain_spec_needs_no_written_lemma(tmp_path, name):
    (spec,) = Path(__file__).parents[2].glob(f"benchmarks/plain/*/{name}.spec")
    assert search(tmp_path, spec.read_text())[1].verdict == "holds"


HINTS = """def is_last(k: Key, i: int) =
    let q = channel_log_Primary_Backup. forall j in indices(q). i < j implies q[j].key != k
lemma LastIsCurrent:
    let q = channel_log_Primary_Backup.
        forall i in indices(q). is_last(q[i].key, i) implies table[q[i].key] == q[i].value
def is_power = a in {1, 4, 16, 23, 10, 40, 37, 25, 18, 31}
"""


@pytest.mark.long(reason="its search has to fail first")
def test_written_lemmas_and_definitions_are_used_beside_channel_ghosts(tmp_path):
    (tmp_path / "service.lemmas").write_text(HINTS)
    _, result = search(tmp_path, MIRROR + POWERS)
    assert result.data()["found_lemmas"] == ["lemma Found1: is_power"]


@pytest.mark.long(reason="CI has each kind of its lemmas in a smaller spec")
def test_the_alternating_bit_protocol_needs_no_written_lemma():
    options = {"find_lemmas": True, "jobs": 1, "time_limit": 600}
    assert (
        spectrace.prove("alternating_bit", "faulty", unbounded=True, **options).verdict == "holds"
    )


@pytest.mark.verdict
@for_seeds(range(2), 24)
def test_each_lemma_of_an_instance_is_needed(seed, folder):
    text = write_service(seed)
    options = {"deadlock": False, "jobs": 1, "audit": False, "time_limit": 600, "unbounded": False}
    result = spectrace.prove(load_with_lemmas(folder, text, []), find_lemmas=True, **options)
    lemmas = result.data()["found_lemmas"]
    assert result.verdict == explore(load_with_lemmas(folder, text, lemmas)) == "holds"
    for lemma in lemmas:
        others = load_with_lemmas(folder, text, [x for x in lemmas if x != lemma])
        assert spectrace.prove(others, max_states=1, **options).verdict == "not_inductive"


# A collection of numbers: its type, its empty value, one with `top`, and the test for `n`.
COLLECTIONS = [
    ("set[Number]", "{}", "{top}", "n in X"),
    ("seq[Number, 1]", "[]", "[top]", "n in X"),
    ("bag[Number, 3]", "{}", "add(shelf, top)", "n in X"),
    ("set[Number]?", "none", "{top}", "X != none and n in the(X)"),
    ("map Number -> bool", "{k: false for k in Number}", "{k: k == top for k in Number}", "X[n]"),
]


@pytest.mark.verdict
@for_seeds(range(5), 40)
def test_a_lemma_can_look_into_any_collection(seed, folder):
    rng = Random(seed)
    kind, empty, filled, test = COLLECTIONS[seed % len(COLLECTIONS)]
    is_sent = rng.random() < 0.5 and not kind.startswith("bag")
    text = f"""protocol parcels
type Number = 0..3
message Parcel(items: {kind if is_sent else "bool"})
single process Depot
    var top: Number = 0
    var taken: Number = 0
    var shelf: {kind} = {empty}
    action Pack
        require top < 3
        top += 1
        shelf := {empty if is_sent else filled}
        send Parcel({filled if is_sent else "true"})
    on Parcel(items)
        choose n in Number where {test.replace("X", "items" if is_sent else "shelf")}
        taken := n
invariant Packed: taken <= top
terminal: true
"""
    options = {"unbounded": rng.random() < 0.5, "find_lemmas": True, "jobs": 1, "audit": False}
    result = spectrace.prove(load_with_lemmas(folder, text, []), time_limit=600, **options)
    assert result.verdict == "holds"
    assert explore(load_with_lemmas(folder, text, result.data()["found_lemmas"])) == "holds"


@pytest.mark.parametrize(("keys", "unbounded"), [("Left or Right", True), ("0..71", False)])
def test_a_lemma_ranges_over_unions_and_many_keys(tmp_path, keys, unbounded):
    text = f"""protocol marks
record Left(is_up: bool)
record Right(is_on: bool)
type Key = {keys}
var known: set[Key] = {{}}
var is_marked: map Key -> bool = {{k: false for k in Key}}
var chosen: Key? = none
action Mark(k: Key)
    known += {{k}}
    is_marked[k] := true
action Choose(k: Key)
    require is_marked[k]
    chosen := k
invariant Known: chosen == none or the(chosen) in known
"""
    options = {"unbounded": unbounded, "find_lemmas": True, "jobs": 1, "audit": False}
    result = spectrace.prove(load_with_lemmas(tmp_path, text, []), time_limit=600, **options)
    assert result.verdict == "holds" and len(result.data()["found_lemmas"]) == 1


@pytest.mark.verdict
def test_one_flawed_design_is_refuted(tmp_path):
    assert search(tmp_path, write_service(0, is_flawed=True))[1].verdict == "violated"
