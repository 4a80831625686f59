"""The lemma search on protocols with counters and offsets, and its report when it fails."""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.proofs.lemmas.rounds import LemmaSearch

FOLDER = Path(__file__).parent / "counting"
SLOW = pytest.mark.slow(drafts=True)

# For each protocol, a line of it and a bug to put there.
BUGS = {
    "consumer_per_key": ("durable seen", "var seen"),
    "consumer_total": ("require p not in applied", "pass"),
    "consumer_last_seen": ("last_seen := n", "pass"),
    "inbox_dedupe": ("durable inbox", "var inbox"),
    "outbox_sequence": ("n == len(received)", "n >= len(received)"),
    "outbox_counters": ("committed < consumed", "committed < relayed"),
    "outbox_records": ("n == next", "n <= next and next < size"),
    "outbox_ids": ("i > seen", "i >= seen"),
    "log_consumer_group": ("phase[c] == processed", "phase[c] != idle"),
    "commit_voters": (" and p not in voters", ""),
    "commit_flags": (" and not voted[s]", " and yeses < len(Shard)"),
    "commit_countdown": ("missing == 0", "missing <= 1"),
    "commit_bare_counter": ("votes == len(Node)", "2 * votes > len(Node)"),
    "commit_acks": (" and not acked[s]", ""),
    "token_bucket": ("tokens -= 1", "pass"),
    "majority_counter": ("require v not in granted", "require tally < 3"),
    "semaphore": ("free > 0", "free >= 0"),
    "leaky_semaphore": ("require holding[w]", "require permits < limit"),
    "reference_counts": ("refs[o] == 0", "refs[o] <= 1"),
    "stock_quantities": ("available >= n", "available > 0"),
    "bank_transfer": ("require t in withdrawn and ", "require "),
    "sliding_window": ("next < base + window", "next <= base + window"),
    "seqlock": ("seen[r] % 2 == 0 and ", ""),
    "ring_buffer": ("(head + 1)", "(head + 2)"),
    "numbered_queue": ("[produced]", "[consumed]"),
    "pending_ids": ("open -= {i}", "open -= {i + 1}"),
    "gossip_barrier": ("Heard(known)", "Heard(known | {self})"),
    "log_shipping": ("log[applied]", "last(log)"),
    "log_with_deletes": ("log := log + [Delete(k)]", "pass"),
    "mailbox_lock": (" and not locked", ""),
    "compound_keys": ("has[a] := false", "has[a] := a == none"),
    "timed_lease": ("until <= now", "until <= now + 1"),
    "heartbeat": ("ttl + grace", "grace"),
    "placement": ("place[p] := none", "pass"),
    "batching": ("flight + buffer", "buffer + flight"),
    "write_behind": ("dirty[k] += 1", "dirty[k] := 1"),
}
QUICK = ("consumer_total", "reference_counts")
NEED_ANY_INT = (
    "consumer_last_seen",
    "outbox_sequence",
    "sliding_window",
    "timed_lease",
    "heartbeat",
)


def with_tiers(names):
    return [pytest.param(name, marks=[] if name in QUICK else [SLOW]) for name in names]


def search(tmp_path: Path, text: str, **options):
    path = tmp_path / "protocol.spec"
    path.write_text(text)
    options = {"unbounded": True, "time_limit": 600, **options}
    return path, spectrace.prove(path, find_lemmas=True, jobs=1, **options)


def read(name: str) -> str:
    return (FOLDER / f"{name}.spec").read_text()


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("name", with_tiers(name for name in BUGS if name not in NEED_ANY_INT))
def test_the_written_lemmas_prove_the_protocol(name: str, tmp_path: Path) -> None:
    path, result = search(tmp_path, read(name), write=True)
    assert result.verdict == "holds" and result.data()["found_lemmas"], result.lines()
    assert spectrace.prove(path, unbounded=True, jobs=1, audit=False).verdict == "holds"


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("name", [NEED_ANY_INT[0], *with_tiers(NEED_ANY_INT[1:])])
def test_lemmas_over_all_integers_are_written_with_finite_sets(name: str, tmp_path: Path) -> None:
    path, result = search(tmp_path, read(name), write=True)
    assert result.verdict == "holds" and result.data()["written_to"], str(result)
    assert spectrace.prove(path, unbounded=True, jobs=1, audit=False).verdict == "holds"


@SLOW
@pytest.mark.parametrize(
    ("name", "part"),
    [
        ("ring_buffer", "% size"),
        ("numbered_queue", "queue[i]"),
        ("gossip_barrier", "n in m.nodes"),
        ("selective_acks", "m.all subset got"),
        ("mailbox_lock", "Release"),
        ("batching", "disk + flight + buffer"),
        ("placement", "sum(size[p] for p in Pod if place[p]"),
        ("log_shipping", "exists i in indices(log)"),
    ],
)
def test_each_kind_of_condition_is_found(name: str, part: str, tmp_path: Path) -> None:
    _, result = search(tmp_path, read(name))
    assert result.verdict == "holds" and part in " ".join(result.data()["found_lemmas"])


@SLOW
def test_the_lemmas_of_an_instance_have_ranges(tmp_path: Path) -> None:
    text = read("consumer_last_seen")
    path, result = search(tmp_path, text, unbounded=False, deadlock=False, write=True)
    assert result.verdict == "holds" and result.data()["written_to"]
    assert spectrace.check(path, deadlock=False).verdict == "holds"


@pytest.mark.verdict
@SLOW
@pytest.mark.parametrize("name", with_tiers(BUGS))
def test_a_protocol_with_a_bug_is_refuted(name: str, tmp_path: Path) -> None:
    line, bug = BUGS[name]
    assert read(name).count(line) == 1
    _, result = search(tmp_path, read(name).replace(line, bug))
    assert result.verdict == "violated" and not result.data()["cannot_express"]


@pytest.mark.verdict
@SLOW
def test_a_bug_beyond_the_sampled_numbers_is_not_proved(tmp_path: Path, monkeypatch) -> None:
    """The search ends after its first lemmas that small instances confirm, and not by the clock."""
    try_proof, proofs = LemmaSearch._try_proof, []

    def try_once(self, *arguments):
        try_proof(self, *arguments)
        proofs.append(self.result.proof)
        raise TimeLimitExceeded

    monkeypatch.setattr(LemmaSearch, "_try_proof", try_once)
    text = read("consumer_last_seen").replace("n == last_seen + 1", "n == last_seen + 1 or n > far")
    text += "param far: int = 3\nassume far >= 3\n"
    text = text.replace("n > far", "n > far * far * far * far * far")
    _, result = search(tmp_path, text)
    assert proofs == [None] and result.verdict == "not_inductive"


WILDCARD = """
sort Key
param most: int
type Offset = 0..most
message Put(offset: Offset, key: Key)
var written: set[Key] = {}
var confirmed: set[Key] = {}
action Write(o: Offset, k: Key)
    written += {k}
    send Put(o, k)
action Confirm(k: Key)
    require sent Put(_, k)
    confirmed += {k}
invariant Written: confirmed subset written
lemma Sent: forall o: Offset, k: Key. sent Put(o, k) and o + 1 > LEAST implies k in written
instance two: Key = 2, most = 2
"""


@pytest.mark.parametrize(
    ("least", "verdict"), [("0", "holds"), pytest.param("1", "not_inductive", marks=SLOW)]
)
def test_the_number_behind_a_wildcard_fits_its_field(
    least: str, verdict: str, tmp_path: Path
) -> None:
    (tmp_path / "wildcard.spec").write_text(WILDCARD.replace("LEAST", least))
    assert spectrace.prove(tmp_path / "wildcard.spec", unbounded=True, jobs=1).verdict == verdict


STRIDES = """
sort Job
var seen: set[Job] = {}
var runs: map Job -> int = {j: 0 for j in Job}
var position: 0..16 = 1
var stride: 2..2 = 2
action Run(j: Job)
    require j not in seen
    seen += {j}
    runs[j] += 1
action Stride
    position := position * stride % 17
invariant Once: forall j in seen. runs[j] == 1
invariant NotFive: position != 5
instance two: Job = 2
"""


@SLOW
def test_a_failure_says_what_is_missing(tmp_path: Path) -> None:
    news = []
    _, result = search(tmp_path, STRIDES, progress=news.append)
    assert "cannot express products" in news[0].note
    data = result.data()
    assert result.verdict == "not_inductive" and data["suspects"] == ["position"]
    assert data["cannot_express"] == [f"products in the value of `position` ({data['file']}:12)"]
    assert result.trace.initial["position"] == 11
    assert set(result.trace.initial["runs"].values()) == {0}
    text = "\n".join(result.lines())
    assert "cannot express: products" in text and "--find-lemmas" not in text


@SLOW
@pytest.mark.parametrize(("goal", "first"), [("x != 5", 4), ("x != -5", -6)])
def test_a_counterexample_has_negative_numbers_only_where_needed(
    goal: str, first: int, tmp_path: Path
) -> None:
    text = f"""
var x: int = 6
var y: int = 1
action Step
    require x < 9 and y < 9
    x += 1
    y += 1
invariant Goal: {goal}
"""
    (tmp_path / "steps.spec").write_text(text)
    result = spectrace.prove(tmp_path / "steps.spec", unbounded=True, jobs=1)
    assert dict(result.trace.initial) == {"x": first, "y": 0}
    assert "`--find-lemmas` to search for it" in "\n".join(result.lines())
