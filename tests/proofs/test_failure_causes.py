"""A failed proof names its real cause, and does so first."""

from pathlib import Path

import pytest

import spectrace
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.core.interface.spec import bind
from spectrace.proofs.any_size import prepare
from spectrace.proofs.lemmas import rounds
from spectrace.proofs.lemmas.find import Finder
from spectrace.proofs.lemmas.gaps import describe_gaps
from spectrace.proofs.lemmas.parameters import blame_parameter
from spectrace.proofs.proof import Settings
from spectrace.proofs.reachability import search_counterexample
from spectrace.proofs.report import list_causes

pytestmark = pytest.mark.slow(drafts=True)
OPTIONS = {"unbounded": True, "jobs": 1, "audit": False, "time_limit": 600}
RELEASED = Path(__file__).parents[1] / "released" / "specs"

FEES = """protocol fees
param fee: int = 1
var paid: bool = false
var income: int = 0
action Pay
    require not paid
    paid := true
    income += fee
invariant Solvent: income >= 0
"""
HEIRS = """protocol heirs
param heirs: int = 3
var is_dead: bool = false
var is_read: bool = false
var share: int = 0
action Die
    is_dead := true
action Read
    require is_dead
    is_read := true
action Divide
    require is_read
    share := 12 // heirs
invariant InOrder: share != 0 implies is_dead
"""
RUMOUR = """protocol rumour
sort Node
message News
process Node
    var told: bool = false
    action Tell
        told := true
        send News
    on News
        pass
invariant Sent: forall n: Node. told[n] implies sent News
instance two: Node = 2, fault byzantine(Node) <= 1
"""
BALLOT = """protocol ballot
sort Node, Value
quorum Majority of Node
var votes: map Value -> set[Node] = {v: {} for v in Value}
var has_cheated: bool = false
action Vote(n: Node, v: Value)
    let again = exists w: Value. n in votes[w]
    require not (again and has_cheated)
    has_cheated := has_cheated or again
    votes[v] += {n}
invariant One: forall v, w: Value. votes[v] in Majority and votes[w] in Majority implies v == w
instance two: Node = 2, Value = 2
"""
COVERS = r"""---- MODULE Covers ----
EXTENDS Integers, FiniteSets
VARIABLES keys, bytes
Init == keys = {} /\ bytes = 0
Next == \E k \in 1..3, n \in 1..5000000 : keys' = keys \cup {k} /\ bytes' = bytes + n
Inv == bytes = 4321987 => CLAIM
====
"""


def write(folder, text, lemmas=""):
    (folder / "a.spec").write_text(text)
    if lemmas:
        (folder / "a.lemmas").write_text(lemmas)
    return folder / "a.spec"


@pytest.mark.parametrize("find_lemmas", [False, True])
def test_a_negative_parameter_asks_for_an_assumption(tmp_path, find_lemmas):
    result = spectrace.prove(write(tmp_path, FEES), find_lemmas=find_lemmas, **OPTIONS)
    assert result.verdict == "violated" and "`assume fee >= 0`" in result.lines()[2]
    repaired = write(tmp_path, FEES + "assume fee >= 0\nterminal: true\n")
    assert spectrace.prove(repaired, **OPTIONS).verdict == "holds"


@pytest.mark.parametrize(
    ("claim", "advice"),
    [
        ("paid implies income > 0", ["assume fee >= 1"]),
        ("income + bonus >= 0", ["assume fee >= 0"]),
        ("paid implies len(Node) != 2", []),
    ],
)
def test_only_a_parameter_that_causes_the_violation_is_blamed(tmp_path, claim, advice):
    further = "sort Node\nparam bonus: int = 1\nparam age: int = 1\ninstance small: Node = 3\n"
    model = spectrace.load(write(tmp_path, FEES.replace("income >= 0", claim) + further))
    proof, _ = prepare(spectrace.bind(model), Settings())
    failing = bind(model, "small", {"Node": 2, "age": -1, "fee": -1, "bonus": 0})
    proof.counterexample = search_counterexample(failing, proof.settings)
    blame_parameter(proof, proof.settings)
    assert proof.verdict == "violated"
    assert [line.split("`")[1] for line in list_causes(proof)] == advice


@pytest.mark.parametrize("find_lemmas", [False, True])
def test_a_missing_lemma_does_not_hide_a_missing_assumption(tmp_path, find_lemmas):
    text = FEES.replace("income >= 0", "paid implies income > 0") + "assume fee >= 0\n"
    result = spectrace.prove(write(tmp_path, text), find_lemmas=find_lemmas, **OPTIONS)
    assert result.verdict == "violated" and "`assume fee >= 1`" in result.lines()[2]


@pytest.mark.parametrize("find_lemmas", [False, True])
@pytest.mark.parametrize("share", ["int", "0..12 + heirs"])
def test_a_missing_lemma_does_not_hide_a_divisor_of_zero(tmp_path, monkeypatch, share, find_lemmas):
    monkeypatch.setattr(rounds, "start_search", None)  # it is found before any search
    spec = write(tmp_path, HEIRS.replace("share: int", f"share: {share}"))
    result = spectrace.prove(spec, find_lemmas=find_lemmas, **OPTIONS)
    assert result.verdict == "spec_fault" and "`assume heirs >= 1`" in result.lines()[2]


@pytest.mark.parametrize(
    ("value", "is_gap"),
    [("2 * fee", False), ("income * -3", False), ("60 * 60 * fee", False), ("fee * income", True)],
)
def test_only_a_product_of_unknowns_is_announced(tmp_path, value, is_gap):
    model = spectrace.load(write(tmp_path, FEES.replace("+= fee", f"+= {value}")))
    assert bool(describe_gaps(model)) == is_gap


def test_a_flaw_that_needs_three_voters_is_found_without_samples(tmp_path, monkeypatch):
    monkeypatch.setattr(rounds, "start_search", lambda *_: None)
    instance = spectrace.bind(spectrace.load(write(tmp_path, BALLOT)))
    assert Finder(instance, Settings(), True, 600).run().violation.instance.sizes["Node"] == 3


def test_a_lemma_file_is_named_only_once_it_exists(tmp_path):
    path = write(tmp_path, (RELEASED / "pipe.spec").read_text())
    result = spectrace.prove(path, find_lemmas=True, **OPTIONS)
    assert result.verdict == "holds" and result.lemma_search.needs_lemma_file
    assert result.data()["lemma_file"] is None and "a.lemmas" not in str(result)


def test_a_search_that_could_use_the_order_does_not_blame_it(tmp_path, monkeypatch):
    def run_out_of_time(*_):
        raise TimeLimitExceeded

    monkeypatch.setattr(rounds, "start_search", run_out_of_time)
    path = write(tmp_path, (RELEASED / "pipe.spec").read_text())
    result = spectrace.prove(path, find_lemmas=True, **OPTIONS)
    assert result.data()["not_found"] == "time limit reached" and not result.data()["artefact"]
    cause = "`on Item` breaks Ordered; look for a lemma that relates"
    assert cause in result.lines()[2] and "seen" in result.lines()[2]


def test_a_forged_sender_violates_a_lemma(tmp_path):
    lemma = "lemma Alike: forall a, b: Node. told[a] and sent News from b implies told[b]\n"
    result = spectrace.prove(write(tmp_path, RUMOUR, lemma), **OPTIONS)
    assert (result.verdict, result.data()["property"]) == ("violated", "Alike")


@pytest.mark.parametrize(
    ("claim", "steps"),
    [
        (r"Cardinality({Q \in SUBSET keys : 1 \in Q}) < 2", 2),
        (r"Cardinality(SUBSET keys) < 8", 3),
        (r"\E f \in [1..2 -> SUBSET keys] : f[1] = keys /\ Cardinality(f[1]) < 3", 3),
    ],
)
def test_a_bounded_check_knows_every_subset(tmp_path, claim, steps):
    (tmp_path / "Covers.tla").write_text(COVERS.replace("CLAIM", claim))
    (tmp_path / "Covers.cfg").write_text("INIT Init NEXT Next INVARIANT Inv")
    result = spectrace.prove(tmp_path / "Covers.tla", method="bmc", depth=3)
    assert result.verdict == "violated" and len(result.trace) == steps
