"""`watch` and `validate` give the same verdict on random runs with stale messages, faults and bounds."""

from __future__ import annotations

import json
import random
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from tiers import for_seeds

import spectrace
from spectrace.logs.watching import stepper

pytestmark = pytest.mark.verdict
SPEC = """protocol beats
sort Node
param most: int
network {network}
message Beat(t: 1..most)
message Ack(t: 1..most)
process Node
    {storage} term: 0..most = 0
    action Lead(p: Node)
        require term < most and p != self
        term += 1
        send Beat(term) to p
    on Beat(t) from peer
        {guard}
        term := max(term, t)
        send Ack(t) to peer
    on Ack(t) from peer
        {ack}
    action Other{other}
instance some: Node = 2, most = 2{faults}
"""
# Each goes through the range of `most`.
OTHERS = {
    "choice": "\n        choose u in 1..most where u > term\n        term := u",
    "loop": "\n        let old = term\n        for u in range(0, most)\n"
    "            if u == old and u % 2 == 0\n                term += 1",
    "quantifier": "\n        require exists u: 0..most. u == term + 1\n        term += 1",
    "argument": "(u: 1..most)\n        require u > term\n        term := u",
    "map": "\n        require not used[term]\n        used[term] := true\n"
    "    durable used: map 0..most -> bool = {u: u == 3 for u in 0..most}",
    "none": "\n        require term > 0",
}
BINDING = """instance = "some"
faults = {faults}
sizes = {{ Node = ["a", "b"], most = {most} }}
names = {{ self = "Node = node" }}
after = {{ "term[self]" = "term" }}
receive = {{ when = "step in ['Beat', 'Ack']", message = "_", from = "peer" }}
message = {{ Beat = {{ when = "step == 'Beat'" }}, Ack = {{ when = "step == 'Ack'" }} }}
event = [
    {{ when = "step == 'Lead'", do = "Lead(self = node, p = peer)" }},
    {{ when = "step == 'crash Node'", do = "crash Node(self = node)" }},
    {{ when = "step == 'Other'", do = "Other(self = node)" }},
    {{ when = "lax", do = "receive?" }},
    {{ when = "true", do = "receive" }},
]
order = {{ node = "node" }}
"""
ENOUGH = 80
Event = dict[str, Any]


class Case:
    def __init__(self, seed: int, folder: Path) -> None:
        self.rng = rng = random.Random(seed)
        self.folder = folder
        network = ["set", "bag", "fifo"][seed % 3]
        refusal = ["discard t <= term", "discard t < term"] if network == "set" else []
        ack = ["discard t < term"] if network == "set" else []
        early = ["require t == term + 1", "require term % 2 == 1"]
        self.other = list(OTHERS)[seed // 3 % len(OTHERS)]
        self.lax = rng.choice([0, 0.7, 1])  # the share of receipts that may be refused
        budget = rng.choice(["", " <= 1", " <= 2"])
        self.faults = [f"crash(Node){budget}"] if rng.random() < 0.6 else []
        declared = ", fault crash(Node) <= 1" if rng.random() < 0.5 or not self.faults else ""
        if network != "set" and rng.random() < 0.8:
            self.faults.append(rng.choice(["duplication", "duplication(Beat)"]) + budget)
        text = SPEC.format(
            network=network,
            storage=rng.choice(["durable", "var"]),
            guard=rng.choice(
                [*refusal * 3, "pass", "require t >= term", *early * 3 * bool(self.lax)]
            ),
            ack=rng.choice([*ack, "pass", "require t < term"]),
            other=OTHERS[self.other],
            faults=declared,
        )
        (folder / "beats.spec").write_text(text)
        is_lifted = rng.random() < 0.7
        (folder / "beats.run.toml").write_text(
            'sizes = { most = "unbounded" }' if is_lifted else ""
        )
        self.most = ENOUGH if is_lifted else 2
        self.model = spectrace.load(folder / "beats.spec")

    def draw(self, earlier: list[Event]) -> Event:
        rng = self.rng
        node, peer = rng.sample("ab", 2)
        step = rng.choice(
            ["Lead", "Lead", "Beat", "Beat", "Beat", "Ack", "Ack", "crash Node", "Other"]
        )
        known = [x for x in earlier if "term" in x]
        last = next((x["term"] for x in reversed(known) if x["node"] == node), 0)
        t = rng.choice([x["term"] or 1 for x in known] or [1])
        leader = node if step == "Ack" else peer
        sent = [x["term"] for x in earlier if (x["step"], x["node"]) == ("Lead", leader)]
        if sent and rng.random() < 0.7:
            t = rng.choice(sent[-3:])
        usual = {"Lead": last + 1, "Beat": max(last, t), "crash Node": rng.choice([0, last])}
        usual["Other"] = last + rng.choice([0, 1, 1, 9 * (last < 20)])
        term = usual.get(step, last) if rng.random() < 0.7 else rng.choice([t, last, last + 2])
        kept = [x["t"] for x in earlier if x["lax"] and x["node"] == node and x["t"] > x["term"]]
        if kept and max(kept) > last and rng.random() < 0.4:
            term = rng.choice(kept) + rng.randrange(2)  # it has handled an early message
        elif self.lax and step == "Beat" and rng.random() < 0.5:
            term = last
        lax = step in ("Beat", "Ack") and rng.random() < self.lax
        event = {"step": step, "node": node, "peer": peer, "t": t, "term": term, "lax": lax}
        if step == "Other" and node == "a" and rng.random() < 0.4:
            del event["term"]  # a later event has to tell what it has chosen
        return event

    def validate(self, events: list[Event], most: int) -> str:
        binding = BINDING.format(faults=json.dumps(self.faults), most=most)
        (self.folder / "binding.toml").write_text(binding)
        log = self.folder / "run.ndjson"
        log.write_text("".join(f"{json.dumps(event)}\n" for event in events))
        return spectrace.validate(self.model, log, self.folder / "binding.toml").verdict


def report(watcher: spectrace.Watcher, event: Event) -> None:
    named = {"Lead": {"p": event["peer"]}, "crash Node": {}, "Other": {}}
    arguments = named.get(event["step"], {"t": event["t"], "from": event["peer"]})
    step = event["step"] + "?" * event["lax"]
    watcher.did(step, event["node"], **arguments, term=event.get("term", ...))


def is_accepted(watcher: spectrace.Watcher, event: Event) -> bool:
    try:
        report(watcher, event)
    except spectrace.Rejection:
        return False
    return True


def compare(seed: int, folder: Path, samples: int) -> None:
    case = Case(seed, folder)
    watcher = spectrace.watch(case.model, "some", faults=case.faults)
    accepted: list[Event] = []
    rejected = []
    for _ in range(50):
        if is_accepted(watcher, event := case.draw(accepted)):
            accepted.append(event)
        else:
            rejected.append([*accepted, event])
    # A loop acts differently at its bound, so `validate` gets the one that the watcher states.
    stated = min(int(watcher.seen.data()["instance"]["sizes"]["most"]), ENOUGH)
    assert not watcher.seen.unchecked and case.validate(accepted, stated) == "accept", accepted
    for events in case.rng.sample(rejected, min(samples, len(rejected))):
        assert case.validate(events, case.most) == "reject", events
    if len(accepted) > 1:
        go_on_after_unreadable(case, accepted)


def go_on_after_unreadable(case: Case, accepted: list[Event]) -> None:
    """A report that cannot be read is one rejection, and needs no search."""
    rejections: list[spectrace.Rejection] = []
    watcher = spectrace.watch(case.model, "some", faults=case.faults, on_reject=rejections.append)
    spoilt = case.rng.choice([x for x in accepted if x["step"] == "Lead"] or [{}])
    with mock.patch.object(stepper, "explore", None):
        for event in accepted:
            report(watcher, event | {"term": "high"} if event is spoilt else event)
    kinds = [x.kind for x in rejections]
    if case.lax and spoilt:  # its node may also have handled kept messages
        del kinds[1:]
    assert kinds == ["unreadable"] * bool(spoilt), (spoilt, rejections[-1])


def test_one_run(tmp_path: Path) -> None:
    compare(0, tmp_path, 2)


@pytest.mark.parametrize("seed", [1, 2, 3])
def test_a_few_more_runs(seed: int, tmp_path: Path) -> None:
    compare(seed, tmp_path, 6)


@pytest.mark.slow
@for_seeds(range(4, 28), 300)
def test_both_give_the_same_verdict(seed: int, tmp_path: Path) -> None:
    compare(seed, tmp_path, 12)
