"""Quorums of numbered nodes, and extremes of compound values, in proofs for any size."""

from __future__ import annotations

from dataclasses import replace
from random import Random

import pytest
from broken import events, excluded
from tiers import chunks

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.capacities import UNLIMITED_CAPACITIES
from spectrace.proofs.any_size import prepare
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt.unbounded.fixed.unrolling import check_fixed
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable
from spectrace.proofs.smt.unbounded.theories.choice import choose_element

SPEC = """protocol bids
param n: int
type Node = {nodes}
quorum Most{condition}
enum Rank = low, high
record Bid(rank: {rank}, node: Node)
var bids: set[Bid] = {{}}
var heard: set[Node] = {{}}
var best: Bid? = none
action Offer(b: Bid)
    bids += {{b}}
    heard += {{b.node}}
    best := {best}
invariant I: {claim}
instance three: n = 3
"""
PARTS = {
    "nodes": ["1..n", "0..n - 1"],
    "condition": [
        " of Node",
        " of Node",
        "(q) of Node where 3 * len(q) > 2 * len(Node)",
        "(q) of Node where len(q) == n - 1",
    ],
    "rank": ["Rank", "Node", "Rank?"],
    "best": [
        "min(bids)",
        "max(bids)",
        "max(Bid(x.rank, b.node) for x in bids)",
        "min(bids, key = lambda x: (x.node, x.rank))",
        "max(bids, key = lambda x: x.node)",
        "min(bids - {b}) if bids != {b} else none",
    ],
    "claim": [
        "heard in Most",
        "heard + {n + 1} in Most",
        "exists q: Most. q subset heard",
        "forall q: Most. exists x in bids. x.node in q",
        "forall a in heard. min(x for x in bids if x.node == a) == best",
        "max(bids) == best",
    ],
}
LEAST = "forall x in bids. best != none and best <= x"


def load(**parts):
    text = SPEC.format(**{name: choices[0] for name, choices in PARTS.items()} | parts)
    return load_model(Source("bids.spec", text))


@pytest.mark.slow
@pytest.mark.parametrize(
    "claim", [LEAST, "heard in Most implies Node - heard not in Most"], ids=["least", "majority"]
)
def test_true_claims_are_proved(claim):
    result = spectrace.prove(load(claim=claim), unbounded=True, jobs=1, audit=False)
    assert result.verdict == "holds"


@pytest.mark.slow
def test_a_bounded_check_with_fixed_sizes_finds_the_shortest_trace():
    instance = spectrace.bind(load(best="b", claim="heard not in Most"))
    assert len(check_fixed(instance, 3, None).trace.steps) == 2
    with pytest.raises(NotEncodable, match="a single element"):
        check_fixed(spectrace.bind(load()), 3, None)


@pytest.mark.verdict
@pytest.mark.slow
def test_the_audit_notices_the_wrong_extreme(monkeypatch):
    monkeypatch.setattr(
        "spectrace.proofs.smt.unbounded.evaluate.choose_element",
        lambda theory, members, _: choose_element(theory, members, "min"),
    )
    monkeypatch.setattr("spectrace.proofs.audit._plan_searches", lambda *_: ())
    # If the short try ran out of time, a finite instance would refute the claim before any audit.
    monkeypatch.setattr("spectrace.proofs.smt.unbounded.induction.QUICK_TIMEOUT", 60.0)
    with pytest.raises(spectrace.AuditError, match="in the encoding"):
        spectrace.prove(load(best="max(bids)", claim=LEAST), unbounded=True, jobs=1)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(12))
def test_the_encoding_allows_the_steps_of_random_specs(monkeypatch, chunk):
    monkeypatch.setattr("broken.QUERY_SECONDS", 0.1)
    rng = Random(chunk)
    for _ in range(3):
        parts = {name: rng.choice(choices) for name, choices in PARTS.items()}
        model = replace(load(**parts), capacities=UNLIMITED_CAPACITIES)
        _, encoded = prepare(spectrace.bind(model), Settings())
        for n in (2, 3):
            for event in rng.sample(list(events(spectrace.bind(model, sizes={"n": n}))), 2):
                assert excluded(encoded, event) is None, (event, parts)


HANDOVER = """protocol handover
param n: int
type Txn = 1..n
sort Key
var holder: map Key -> Txn? = {{k: none for k in Key}}
var wants: map Txn -> Key? = {{t: none for t in Txn}}
var missed: bool = false
action Wait(t: Txn, k: Key)
    require holder[k] == none
    wants[t] := k
action Wake(k: Key)
    let waiting = {{t for t in Txn if wants[t] == k}}
    let next = none if waiting == {{}} else {extreme}(waiting)
    if next == none
        missed := true
    else
        holder[k] := next
        wants[next] := none
invariant I: {claim}
instance two: n = 2, Key = 1
"""
OLDER = "forall t: Txn. wants[t] == none or holder[wants[t]] == none or holder[wants[t]] - t > 0"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("extreme", "claim", "verdict"),
    [
        ("max", OLDER, "holds"),
        ("min", OLDER, "violated"),
        ("max", f"not missed and {OLDER}", "violated"),
    ],
    ids=["right", "wrong", "absent"],
)
def test_an_optional_extreme_with_a_name(extreme, claim, verdict):
    text = HANDOVER.format(extreme=extreme, claim=claim)
    model = load_model(Source("handover.spec", text))
    assert spectrace.prove(model, unbounded=True, jobs=1).verdict == verdict


@pytest.mark.slow
def test_lemmas_are_found_beside_the_quorums_of_an_enum():
    text = """protocol jury
enum Juror = ann, bob, eve
quorum Most of Juror
var votes: set[Juror] = {}
var is_decided: bool = false
var is_announced: bool = false
action Vote(j: Juror)
    votes += {j}
action Decide
    require votes in Most
    is_decided := true
action Announce
    require is_decided
    is_announced := true
invariant Backed: is_announced implies votes != {}
"""
    result = spectrace.prove(
        load_model(Source("jury.spec", text)), find_lemmas=True, jobs=1, unbounded=False
    )
    assert result.verdict == "holds"
