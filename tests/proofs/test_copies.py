"""Properties that count messages or range over them, and their proofs for any size."""

from __future__ import annotations

import random
import re
from dataclasses import replace

import pytest
from broken import events, excluded
from message_specs import write_message_spec
from tiers import chunks, split_seeds

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.capacities import UNLIMITED_CAPACITIES
from spectrace.proofs.any_size import prepare
from spectrace.proofs.lemmas.slots import SlotStep
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded.copies import Copies

BATON = """protocol baton
sort Runner
network bag
message Out
message Back
single process Coach
    var has: bool = true
    action Hand(r: Runner)
        require has
        has := false
        send Out to r
    on Back
        has := true
process Runner
    var runs: bool = false
    on Out
        runs := true
    action Finish
        require runs
        runs := false
        send Back
invariant One: forall a, b: Runner. runs[a] and runs[b] implies a == b
terminal: true
instance two: Runner = 2
"""
BY_COPIES = """lemma Single: len(sent Out) <= 1 and len(sent Back) <= 1 and not (sent Out and sent Back)
lemma Away: sent Out or sent Back implies not has
lemma Running: forall r: Runner. runs[r] implies not (has or sent Out or sent Back)
"""
BY_TOTAL = "lemma Total: in_flight + len({r for r in Runner if runs[r]}) + (1 if has else 0) <= 1\n"
FEED = """protocol feed
sort Reader
param limit: int
network fifo
message Item(n: int)
single process Writer
    var written: int = 0
    action Write
        require written < limit
        written += 1
        send Item(written)
process Reader
    var got: int = 0
    on Item(n)
        got := n
terminal: true
instance one: Reader = 1, limit = 2
"""
RISES = "step Rises: forall r: Reader. got'[r] >= got[r]\n"
ORDERED = """def log(r: Reader) = channel_log_Writer_Reader[r]
lemma Read: forall r: Reader. len(log(r)) == written and channel_head_Writer_Reader[r] == got[r]
lemma Numbered: forall r: Reader, i in indices(log(r)). log(r)[i] == Item(i + 1)
"""


def load(text, lemmas=""):
    return load_model(Source("a.spec", text, (Source("a.lemmas", lemmas),) if lemmas else ()))


def prove(spec, **options):
    return spectrace.prove(spec, unbounded=True, jobs=1, **options)


@pytest.mark.parametrize("network", ["bag", "fifo", "set"])
@pytest.mark.parametrize(
    ("claim", "steps", "steps_in_a_set"),
    [
        ("len(sent Item) < 2", 1, 2),
        ("len(sent Item(2)) < 2", 2, None),
        ("forall m in sent Item. m.n < 2", 2, 2),
        ("sum(m.n for m in set(sent Item)) <= 3", None, None),
    ],
)
def test_sent_as_a_collection(network, claim, steps, steps_in_a_set):
    model = load(FEED.replace("fifo", network) + f"invariant I: {claim}\n")
    trace = spectrace.check(model, sizes={"Reader": 2}, engine="python", audit=False).trace
    assert (trace and len(trace.steps)) == (steps_in_a_set if network == "set" else steps)


@pytest.mark.slow
@pytest.mark.parametrize("lemmas", [BY_COPIES, BY_TOTAL], ids=["copies", "total"])
def test_a_message_arrives_at_most_once(lemmas):
    assert prove(load(BATON + lemmas), faults="loss <= 1").verdict == "holds"
    _, encoded = prepare(
        spectrace.bind(load(BATON.replace("= 2", "= 2, fault duplication <= 1") + lemmas)),
        Settings(),
    )
    queries = [x for x in encoded.plan.rest(frozenset()) if x.kind == "preserved"]
    assert any(encoded.ask_quickly(query).status != "proved" for query in queries)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("lemmas", [BY_COPIES, BY_TOTAL], ids=["copies", "total"])
def test_the_audit_notices_copies_that_are_not_counted(monkeypatch, lemmas):
    def add_uncounted(kind, old, values, add=Copies.add):
        new = add(kind, old, values)
        return replace(old, at_least=lambda *args: (new if args[-1] == 1 else old).at_least(*args))

    monkeypatch.setattr(Copies, "add", add_uncounted)
    monkeypatch.setattr("spectrace.proofs.audit._plan_searches", lambda *_: ())
    claim = "in_flight <= 1" if lemmas is BY_TOTAL else "len(sent Item(1)) <= 1"
    text = FEED.replace("process Reader", "single process Sink").replace("Item(written)", "Item(1)")
    with pytest.raises(spectrace.AuditError, match="in the encoding"):
        prove(load(f"{text}assume limit >= 2\ninvariant I: {claim}\n"))


@pytest.mark.slow
def test_lemmas_about_copies_are_found():
    result = prove(load(BATON), find_lemmas=True, audit=False)
    assert result.verdict == "holds"
    assert any("len(sent Out) <= 1" in lemma for lemma in result.lemma_search.lemmas)


@pytest.mark.slow
def test_a_default_restricts_a_proof_only_if_it_is_assumed():
    text = BATON.replace("require has", "require has or spare > 0") + "param spare: int = 0\n"
    assert prove(load(text), find_lemmas=True).verdict == "violated"
    assert prove(load(text + "assume spare == 0\n"), find_lemmas=True).verdict == "holds"


@pytest.mark.slow
def test_a_lemma_about_numbers_in_messages_is_stored(tmp_path):
    path = tmp_path / "feed.spec"
    path.write_text(
        FEED.replace("fifo", "set") + "invariant I: forall r: Reader. got[r] <= written\n"
    )
    prove(path, find_lemmas=True, write=True, audit=False)
    assert "in sent Item" in path.read_text()
    assert prove(path, audit=False).verdict == "holds"


@pytest.mark.slow
def test_the_order_of_channels_between_two_kinds_of_process():
    assert prove(load(FEED + RISES, ORDERED)).verdict == "holds"


@pytest.mark.verdict
@pytest.mark.parametrize("seed", range(1, 20, 4))
def test_the_ghosts_have_every_message_of_random_channels(seed):
    lines = write_message_spec(seed).splitlines(keepends=True)
    text = "".join(x for x in lines if not x.startswith(("invariant", "instance")))
    pairs = ["Node_Node[a][a]"] + ["Node_Hub[a]"] * ("Report" in text)
    waiting = " + ".join(f"len(channel_log_{x}) - channel_head_{x}" for x in pairs)
    model = load(text, f"lemma Mirrored: forall a: Node. in_flight == {waiting}\n")
    sizes = {"Node": 1, "top": 1}
    result = spectrace.check(model, sizes=sizes, engine="python", audit=False)
    assert result.verdict == "holds", text


def load_with_ghosts(seed):
    """A random spec with reliable channels, their ghosts, and a claim about `enabled`."""
    text = re.sub(r", fault (loss|duplication).*", "", write_message_spec(4 * seed + 1))
    name = random.Random(seed).choice(re.findall(r"^message (\w+)", text, re.MULTILINE))
    lemmas = f"def heads = channel_head_Node_Node\nlemma Waiting: enabled {name}\n"
    return replace(load(text, lemmas), capacities=UNLIMITED_CAPACITIES)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(16))
def test_the_ghosts_agree_with_sent_and_enabled_in_random_specs(monkeypatch, chunk):
    monkeypatch.setattr("broken.QUERY_SECONDS", 0.1)
    model = load_with_ghosts(chunk)
    _, encoded = prepare(spectrace.bind(model), Settings())
    for nodes in (1, 2):
        steps = list(events(spectrace.bind(model, sizes={"Node": nodes})))
        for event in random.Random(chunk).sample(steps, 2):
            assert excluded(encoded, event, thorough=True) is None, (event, model.source.whole)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("claim", ["sent {}", "len(sent {}) <= 1"], ids=["tested", "counted"])
@pytest.mark.parametrize("chunk", chunks(8))
def test_a_received_message_stays_if_its_log_has_a_copy(monkeypatch, chunk, claim):
    monkeypatch.setattr("broken.QUERY_SECONDS", 0.1)
    plain = load_with_ghosts(chunk)
    lemmas = "".join(f"lemma Has{x}: {claim.format(x)}\n" for x in plain.messages)
    model = load(plain.source.text, plain.source.lemmas.text + lemmas)
    instance = spectrace.bind(replace(model, capacities=UNLIMITED_CAPACITIES), sizes={"Node": 1})
    _, encoded = prepare(instance, Settings())
    receptions = [x for x in events(instance) if (x.action or "").startswith("on ")]
    for event in random.Random(chunk).sample(receptions, min(4, len(receptions))):
        assert excluded(encoded, event) is None, (event, model.source.whole)


@pytest.mark.slow
def test_only_the_next_message_is_enabled():
    text = FEED + "invariant Next: forall r: Reader. enabled Item(r, 2) implies got[r] == 1\n"
    assert prove(load(text, ORDERED), audit=False).verdict == "holds"
    assert prove(load(text, ORDERED), faults="loss <= 1").verdict == "violated"
    with pytest.raises(spectrace.UnsupportedError, match="order is not encoded"):
        prove(load(text))


LAMP = """protocol lamp
network fifo
message On
message Off
single process Switch
    var is_done: bool = false
    action Press
        require not is_done
        is_done := true
        send On
        send Off
single process Lamp
    var is_lit: bool = false
    var was_off: bool = false
    on On
        is_lit := true
    on Off
        is_lit := false
        was_off := true
invariant Dark: was_off implies not is_lit
"""
ONE_READER = FEED.replace("process Reader", "single process Sink") + "step Rises: got' >= got\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    "text", [LAMP, pytest.param(ONE_READER, marks=pytest.mark.long)], ids=["kinds", "numbers"]
)
def test_lemmas_about_order_are_found_and_stored_in_a_lemma_file(tmp_path, text):
    path = tmp_path / "a.spec"
    path.write_text(text)
    assert prove(path, find_lemmas=True, write=True, audit=False, deadlock=False).verdict == "holds"
    assert path.read_text() == text
    assert prove(path, audit=False, deadlock=False).verdict == "holds"


@pytest.mark.slow
def test_a_large_instance_gets_no_lemmas_that_its_next_proof_would_ignore(tmp_path, monkeypatch):
    monkeypatch.setattr("spectrace.proofs.api.MAX_TERMS", 1)
    path = tmp_path / "a.spec"
    path.write_text(LAMP)
    result = spectrace.prove(
        path, find_lemmas=True, write=True, deadlock=False, jobs=1, unbounded=False
    )
    assert result.lemma_search and not path.with_suffix(".lemmas").exists()


@pytest.mark.slow
def test_an_instance_that_is_too_large_for_the_solver_is_left_out(monkeypatch):
    def encode(instance, *args):
        if instance.sizes["Runner"] == 2:
            raise TooLarge("too many cases")
        return SlotStep(instance, *args)

    monkeypatch.setattr("spectrace.proofs.lemmas.instances.SlotStep", encode)
    search = prove(load(BATON), find_lemmas=True, audit=False).lemma_search
    assert search.sizes == "Runner = 3" and search.proof


AMBIGUOUS = {
    "one kind of sender": "single process Spare\n    def unused()\n        send Item(0)\n",
    "other names": """message Up
message Down
single process A
    action Rise
        send Up
    on Down
        pass
single process A_A
    on Up
        send Down
""",
}


@pytest.mark.parametrize("reason", AMBIGUOUS)
def test_ghosts_that_could_stand_for_other_channels_are_refused(reason):
    with pytest.raises(spectrace.SpecErrors, match=reason):
        load(FEED + AMBIGUOUS[reason], ORDERED)


@pytest.mark.slow
def test_no_lemma_is_asked_for_if_the_order_is_missing():
    report = str(prove(load(FEED + RISES)))
    assert "Rises fails if messages overtake each other" in report
    assert "is missing" not in report


@pytest.mark.slow
def test_no_lemma_is_asked_for_if_the_budget_is_missing():
    text = FEED.replace("fifo", "bag").replace("got := n", "got += 1")
    text += "invariant I: forall r: Reader. got[r] <= written + 1\n"
    result = prove(load(text), faults="duplication <= 1")
    assert "I fails with more faults" in result.data()["artefact"]


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(12, 4, in_ci=2), ids=str)
def test_the_encoding_allows_the_steps_of_random_specs(monkeypatch, seeds):
    monkeypatch.setattr("broken.QUERY_SECONDS", 0.1)
    for seed in seeds:
        text = write_message_spec(seed)
        model = replace(load(text), capacities=UNLIMITED_CAPACITIES)
        _, encoded = prepare(spectrace.bind(model), Settings())
        for nodes in (1, 2, 3):
            steps = list(events(spectrace.bind(model, sizes={"Node": nodes})))
            for event in random.Random(seed).sample(steps, 2):
                assert excluded(encoded, event) is None, (event, text)
