"""With the channel ghosts, a proof for any size may use the order of messages, where there is one."""

from __future__ import annotations

import random
import re
from dataclasses import replace
from itertools import count

import pytest
from broken import events, excluded, instances
from open_specs import write
from sized_specs import write_sized
from tiers import chunks

import spectrace
from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.interface.runtime import perf_counter
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.capacities import UNLIMITED_CAPACITIES
from spectrace.proofs.any_size import prepare
from spectrace.proofs.loading import load_for_proof
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt import plan
from spectrace.proofs.smt.timeouts import counting_work
from spectrace.proofs.smt.unbounded.induction import encode
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

SPEC = """protocol stream
sort Node
param limit: int
param stride: int = 1
network fifo
message Item(number: int)

process Node
    durable count: int = 0
    durable got: map Node -> int = {p: 0 for p in Node}
    durable gap: bool = false

    action Produce
        require count < limit
        count += stride
        send Item(count)

    on Item(number) from p
        gap := gap or number != got[p] + 1
        got[p] := number

invariant NoGap: forall p: Node. not gap[p]
terminal: true
instance plain: Node = 1, limit = 2
instance crash: Node = 1, limit = 2, fault crash(Node) <= 1
instance loss: Node = 1, limit = 2, fault loss <= 1
instance duplication: Node = 1, limit = 2, fault duplication <= 1
instance unordered: Node = 1, limit = 2, network bag
instance skipping: Node = 1, limit = 2, stride = 2
"""
LEMMAS = """assume stride == 1
lemma Counted: forall p, q: Node. len(channel_log[p][q]) == count[p] and channel_head[p][q] == got[q][p]
lemma Numbered: forall p, q: Node, k in indices(channel_log[p][q]). channel_log[p][q][k] == Item(k + 1)
"""


def load(spec=SPEC, lemmas=LEMMAS):
    return load_model(Source("stream.spec", spec, (Source("stream.lemmas", lemmas),)))


def is_proved(model, instance):
    """Asks only the encoding, so that no search can cover up a false proof."""
    _, encoded = prepare(spectrace.bind(model, instance), Settings())
    encoded.small = None
    queries = [query for query in encoded.plan.rest(frozenset()) if query.kind != plan.POSSIBLE]
    return all(encoded.ask(query, 1).status == "proved" for query in queries)


@pytest.fixture
def path(tmp_path):
    (tmp_path / "stream.lemmas").write_text(LEMMAS)
    (tmp_path / "stream.spec").write_text(SPEC)
    return tmp_path / "stream.spec"


@pytest.mark.slow
def test_a_proof_uses_the_order_and_says_what_it_assumes(path):
    result = spectrace.prove(path, "crash", unbounded=True, jobs=1, audit=False)
    report = "\n".join(map(str, result.lines()))
    assert result.verdict == "holds"
    assert "in the order of sending" in report
    assert "assuming stride == 1" in report
    assert "any limit;" in report


@pytest.mark.parametrize("query", ["enabled Item", "enabled(Item(_, 1))"])
def test_the_spec_may_ask_whether_a_message_is_enabled(query):
    model = load(f"{SPEC}reachable Waiting: {query}\n")
    assert spectrace.check(model, "plain", engine="python").witnesses == {"Waiting": 1}


def test_a_counterexample_shows_the_records_of_the_log():
    model = load(lemmas="lemma Silent: forall p, q: Node. channel_log[p][q] == []\n")
    result = spectrace.check(model, "plain", engine="python")
    assert "channel_log[Node1][Node1]: [] → [Item(1)]" in str(result)
    step = result.data()["trace"][-1]
    assert step["state"]["channel_log"] == {"Node1": {"Node1": [{"number": 1}]}}
    assert step["sent"] == [{"message": "Item", "number": 1, "to": "Node1", "from": "Node1"}]
    for form in ("html", "svg", "mermaid", "plantuml"):
        assert "channel_log" in result.draw(form)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("instance", ["loss", "duplication", "unordered"])
def test_no_order_is_assumed_where_there_is_none(instance):
    assert spectrace.check(load(lemmas=""), instance, engine="python").property == "NoGap"
    assert not is_proved(load(), instance)


@pytest.mark.slow
def test_sent_can_be_used_beside_the_ghosts():
    bounded = (
        "lemma Past: forall p: Node, n in 0..limit. sent Item(n) from p implies n <= count[p]\n"
    )
    kept = "lemma Kept: forall p: Node. count[p] == 0 or sent Item(count[p]) from p\n"
    assert is_proved(load(lemmas=LEMMAS + bounded), "plain")
    assert not is_proved(load(lemmas=LEMMAS + kept), "plain")


@pytest.mark.parametrize(
    ("instance", "unbounded", "reason"),
    [("skipping", True, "it assumes stride == 1"), ("plain", False, "need a proof for any size")],
)
def test_a_lemma_file_for_other_proofs_is_not_used(path, instance, unbounded, reason):
    model, (warning,) = load_for_proof(path, instance, None, unbounded)
    assert model.source.lemmas is None
    assert warning.startswith("stream.lemmas is not used")
    assert reason in warning


REFUSED = {
    "a spec with `network fifo`": ("network fifo\n", "network bag\n"),
    "`channel_log_Node_Node`": ("terminal:", "single process Other\n    var x: int = 0\nterminal:"),
    "in place of `discard`": ("        gap :=", "        discard gap\n        gap :="),
    "needs the name `Item`": ("terminal:", "enum Kind = Item\nterminal:"),
    "needs the name `channel_head`": ("terminal:", "def channel_head() = 0\nterminal:"),
}


@pytest.mark.parametrize("reason", REFUSED)
def test_the_ghosts_are_refused_where_they_would_be_wrong(reason):
    with pytest.raises(SpecErrors, match=re.escape(reason)):
        load(SPEC.replace(*REFUSED[reason]))


def test_a_lemma_file_cannot_write_or_imitate_the_ghosts():
    with pytest.raises(SpecErrors, match="cannot assign `channel_head`"):
        load(lemmas="process Node\n    action Produce\n        channel_head[self][self] := 0\n")
    own = "ghost channel_log: int = 0\nghost channel_head: int = 0\nlemma L: channel_log == 0\n"
    assert not load(lemmas=own).has_channel_ghosts


def draw_model(seeds, rng):
    """The next random spec that can have the channel ghosts, perhaps with a fixed parameter."""
    for seed in seeds:
        spec = (write_sized if seed % 2 else write)(seed, counted=False)
        process = re.search(r"^process (\w+)", spec.text, re.MULTILINE)
        if not (process and "network fifo" in spec.text and "send " in spec.text):
            continue
        if "    hide " in spec.text:  # the states of the instance would lack a variable
            continue
        channel = "[sender_][receiver_]"
        lemmas = f"lemma Empty: forall sender_, receiver_: {process[1]}. "
        lemmas += f"channel_head{channel} == len(channel_log{channel})\n"
        for name in spec.numbers[: rng.randrange(2)]:
            lemmas += f"assume {name} == {rng.choice([1, 2])}\n"
        try:
            model = load(spec.text, lemmas)
            return spec, model, encode(model, next(iter(model.instances.values())), {})
        except SpecErrors, NotEncodable:
            continue
    raise AssertionError


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(6))
def test_the_encoding_allows_the_receptions_of_random_specs(monkeypatch, chunk):
    monkeypatch.setattr("broken.QUERY_SECONDS", 0.1)
    rng = random.Random(chunk)
    seeds = count(10_000 * chunk)
    checked = 0
    while checked < 6:
        spec, model, encoded = draw_model(seeds, rng)
        unlimited = replace(model, capacities=UNLIMITED_CAPACITIES)
        for instance in instances(unlimited, [*spec.sorts, *spec.numbers], rng, 1):
            receptions = [e for e in events(instance) if (e.action or "").startswith("on ")]
            for event in receptions[-2:]:
                assert excluded(encoded, event) is None, (event, spec.text)
                checked += 1


@pytest.mark.slow
def test_an_order_that_is_wrongly_assumed_is_noticed(monkeypatch):
    monkeypatch.setattr("spectrace.proofs.smt.unbounded.steps.keeps_order", lambda *_: True)
    instance = spectrace.bind(replace(load(), capacities=UNLIMITED_CAPACITIES), "unordered")
    _, encoded = prepare(instance, Settings())
    assert any(excluded(encoded, event) for event in events(instance))


RELAY = """protocol relay
sort Node
param top: int
network fifo
message Item(number: 0..top)
message Tick
{kind}
    var count: 0..top = 0
    action Produce
        require count < top
        count += 1
        send Item(count)
    action Idle
        require count == 1
        count := top
        send Tick
single process Sink
    var ticked: bool = false
    on Item(number)
        pass
    on Tick
        ticked := true
terminal: true
instance faulty: Node = 1, top = 2, {faults}
"""
FAULTS = ["loss", "duplication", "loss(Tick)", "loss(Item)", "duplication(Tick)"]
BELOW = "forall i in indices(Q). Q[i] in Item implies Q[i].number <= C"
PAIRS = "forall i in indices(Q), j in indices(Q). i < j and Q[i] in Item and Q[j] in Item implies "
CLAIMS = [  # each holds with reliable channels
    PAIRS + "Q[i].number <= Q[j].number",
    PAIRS + "Q[i].number < Q[j].number",
    "len(Q) <= C",
    "C == 0 or (len(Q) > 0 and Q[0] == Item(1))",
    "forall n in 1..top. len(sent Item(n)F) <= (1 if n <= C else 0)",
    "C == 0 or H > 0 or sent Item(1)F",
]


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("chunk", chunks(12))
def test_a_proof_with_faulty_channels_agrees_with_the_search(chunk):
    rng = random.Random(chunk)
    outcomes = set()
    for number, claim in enumerate(CLAIMS * 3):
        if number >= len(CLAIMS) and (False, False) in outcomes:
            break  # further rounds are for chunks that have drawn only harmless faults
        kind, key = rng.choice([("process Node", "[p]"), ("single process Source", "")])
        ghost = f"{kind.split()[-1]}_Sink{key}"
        words = {"Q": f"channel_log_{ghost}", "H": f"channel_head_{ghost}", "C": f"count{key}"}
        words["F"] = key and " from p"
        lemmas = "".join(f"lemma L{i}: forall p: Node. {x}\n" for i, x in enumerate([BELOW, claim]))
        faults = ", ".join(f"fault {x} <= 1" for x in rng.sample(FAULTS, rng.choice([1, 1, 2])))
        model = load(RELAY.format(kind=kind, faults=faults), lemmas.translate(str.maketrans(words)))
        holds = spectrace.check(model, "faulty", engine="python", audit=False).verdict == "holds"
        outcomes.add((holds, is_proved(model, "faulty")))
        instance = spectrace.bind(replace(model, capacities=UNLIMITED_CAPACITIES))
        _, encoded = prepare(instance, Settings())
        steps = [x for x in events(instance) if (x.action or "").startswith(("los", "dup"))]
        assert not any(excluded(encoded, x) for x in rng.sample(steps, 2)), (faults, claim)
    assert (False, True) not in outcomes and {(True, True), (False, False)} <= outcomes


PEERS = """protocol peers
sort Node
network fifo
message Flag(is_set: bool)
message Tick
process Node
    var is_done: bool = false
    action Go(q: Node, is_set: bool)
        require not is_done
        is_done := true
        send Flag(is_set)
        send Tick to q
        send Flag(is_set)
    on Flag(is_set)
        pass
    on Tick
        pass
terminal: true
instance faulty: Node = 2, fault loss <= 1, fault duplication <= 1
"""


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(6))
def test_the_encoding_allows_the_faults_between_peers(chunk):
    rng = random.Random(chunk)
    claim = rng.choice(["not sent Flag(true) to p", "len(sent Flag) != 2", "not enabled Tick"])
    model = load(PEERS, f"lemma L: forall p: Node. channel_log[p][p] == [] and {claim}\n")
    instance = spectrace.bind(replace(model, capacities=UNLIMITED_CAPACITIES))
    _, encoded = prepare(instance, Settings())
    steps = [x for x in events(instance) if (x.action or "").startswith(("los", "dup"))]
    assert not any(excluded(encoded, x) for x in rng.sample(steps, 4))


@pytest.mark.verdict
@pytest.mark.parametrize("fault", ["loss", "duplication"])
def test_a_fault_changes_the_log_as_it_changes_the_channel(fault):
    lemmas = "lemma All: forall p, q: Node. len(channel_log[p][q]) == count[p]\n"
    model = load(SPEC.replace("not gap[p]", "count[p] >= 0"), lemmas)
    result = spectrace.check(model, fault, engine="python")
    assert (result.property, result.trace.steps[-1].kind) == ("All", fault)


# For each failing variant of zab, an obligation that its bug makes false.
ZAB_BUGS = {
    "zk2845": ("AnswersAreCurrent", "on LEADERINFO"),
    "zk4394": ("CommitsMatch", "on COMMIT"),
    "rejoins_twice": ("OneRequest", "Elect"),
}


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("instance", ZAB_BUGS)
def test_the_lemmas_of_zab_do_not_prove_its_bugs(monkeypatch, instance):
    """Without its assumptions about these bugs, the lemma file applies to the variants, too."""
    lemmas = shipped_specs()["zab"].with_suffix(".lemmas").read_text()
    lemmas = re.sub(r"^assume (keep_database|connections).*", "", lemmas, flags=re.MULTILINE)
    model = load(shipped_specs()["zab"].read_text(), lemmas)
    with monkeypatch.context() as patch:
        patch.setattr(plan.ProofPlan, "rest", lambda *_: [])  # they are encoded on demand
        _, encoded = prepare(spectrace.bind(model, instance), Settings())
    target, action = ZAB_BUGS[instance]
    query = plan.Query(plan.PRESERVED, target, [step.name for step in encoded.steps].index(action))
    with counting_work(perf_counter() + 3600):
        assert encoded.ask_quickly(query).status != "proved"
