"""Unions of records in proofs for any size: no random claim is proved that is refuted at a small
size.
"""

import os
import random

import pytest
from test_unbounded_collections import disagreements, model_of
from tiers import deal_seeds

import spectrace
from spectrace.core.base.errors import SpecErrors

RECORDS = """record Req(n: Node)
record Nak(n: Node)
record Ack(n: Node, v: 0..1)
record Stop()
type Item = Req or Nak or Ack or Stop
"""
VARIABLES = """var x: Item = Stop()
var maybe: Item? = none
var s: set[Item] = {}
var few: set[Req or Nak] = {}
var m: map Node -> Item = {k: Req(k) for k in Node}
var b: bool = false
message M(i: Item)
"""


def item(r, depth=1):
    if depth and r.random() < 0.3:
        return f"({item(r, 0)} if b else {item(r, 0)})"
    return r.choice(["Req(n)", "Nak(n)", "Ack(n, 0)", "Ack(n, 1)", "Stop()", "x", "m[n]", "i"])


def condition(r):
    a = item(r)
    shape = r.choice(["Req", "Nak", "Ack"])
    return r.choice(["", "not "]) + r.choice(
        [
            f"{a} == {item(r)}",
            f"{a} in {r.choice(['s', 'few', shape])}",
            f"maybe == {a}",
            f"maybe in {shape}",
            f"sent M({a})",
            f"({a} in {shape} and m[{a}.n] == {a})",
            f"({a} in {shape} and {a}.v == 0)",
            f"(forall y in {r.choice(['s', 'few'])}. y in {shape})",
            "few subset s",
        ]
    )


def statement(r):
    return r.choice(
        ["x := {}", "maybe := {}", "s += {{{}}}", "few += {{{}}}", "m[n] := {}", "send M({})"]
    ).format(item(r))


def instance(seed):
    r = random.Random(seed)
    while True:
        text = (
            f"action A(n: Node, i: Item)\n    require {condition(r)}\n    {statement(r)}\n"
            "    b := not b\n"
        )
        text += f"invariant I: forall n: Node, i: Item. {condition(r)} or {condition(r)}\n"
        try:
            return model_of(RECORDS + VARIABLES + text)
        except SpecErrors:  # such as the comparison of two different records
            continue


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", deal_seeds(range(int(os.environ.get("SPECTRACE_SPECS", 30))), 10))
def test_nothing_false_is_proved(seeds):
    assert [i.model.source.text for i in map(instance, seeds) if disagreements(i)] == []


def test_records_with_the_same_fields_differ():
    text = (
        "var b: bool = true\naction Flip\n    b := false\n"
        "invariant I: forall n: Node. (Req(n) if b else Nak(n)) == Req(n)\n"
    )
    assert (
        spectrace.prove(model_of(RECORDS + text).model, unbounded=True, jobs=1).verdict != "holds"
    )


SERVER = """message M(i: Item)
process Node
    var asked: bool = false
    action Ask
        asked := true
        send M(Req(self))
    action Quit
        send M(Stop())
single process Server
    var log: seq[Item] = []
    var latest: Item? = none
    on M(i)
        log += [Ack(i.n, 1) if i in Req else i]
        latest := i
lemma Sent: forall i: Item. sent M(i) implies i in Stop or (i in Req and asked[i.n])
invariant Answered: forall k in indices(log). log[k] in Ack implies asked[log[k].n] and log[k].v == 1
invariant Latest: latest not in Nak
"""


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(
    "old, new", [("", ""), ("Ack(i.n, 1)", "Ack(i.n, 0)"), ("if i in Req", "if i not in Nak")]
)
def test_a_server(old, new):
    result = spectrace.prove(
        model_of(RECORDS + SERVER.replace(old, new)).model, unbounded=True, jobs=1
    )
    assert (result.verdict == "holds") == (not old)
