"""Jepsen's tests of queues and sets: drains, final reads, and queues that reorder."""

import json
import math
from functools import cache
from random import Random

import pytest
from judgements import judgement
from tiers import long

import spectrace
from spectrace.core.base.errors import AuditError
from spectrace.histories import choice
from spectrace.histories.objects import total_queue
from spectrace.logs.files.edn import parse_forms

PUTS = "invoke enqueue 3; ok enqueue 3; invoke enqueue 4; ok enqueue 4; "


@pytest.fixture
def check(tmp_path):
    def check(history, *arguments):
        if isinstance(history, str):
            events = [event.split(maxsplit=2) for event in history.split(";")]
            rows = [f"{{:process 0 :type :{t} :f :{f} :value {x}}}" for t, f, x in events]
        else:
            rows = list(map(json.dumps, history))
        (tmp_path / "history").write_text("\n".join(rows) + "\n")
        return spectrace.linearizable(tmp_path / "history", *arguments)

    return check


def list_gaps(result, *gaps):
    """The subjects that fail `--strict`. Only the titles `gaps` may rule out the pass."""
    assert judgement(result) == (("inconclusive", 20, *gaps) if gaps else ("accept", 0))
    return [entry.subject for entry in result.not_checked if not entry.is_excused]


def draw(rng):
    lines = []
    items = []
    width = rng.choice([1, 3, 5])
    values = rng.choice([3, 99, 99])
    for i in range(rng.randint(4, 9)):
        op = rng.choice(["enqueue"] * 3 + ["dequeue", "drain", "drain"]) if i > 1 else "enqueue"
        line = {"op": op, "start": i - rng.randrange(width), "end": i + rng.randrange(width)}
        if rng.random() < 0.3:
            rng.shuffle(items)
        if op == "enqueue":
            line["value"] = i % values
            items += [i % values] * rng.choice([0, 2, *[1] * 15])
        elif op == "dequeue":
            line["result"] = items.pop(0) if items else None
        else:
            line["result"] = [items.pop(0) for _ in items[rng.random() < 0.3 :]]
        if rng.random() < 0.12:
            line["status"] = "timeout"
            line.pop("result", None)
        lines.append(line)
    return lines


def try_all_orders(lines):
    @cache
    def can_finish(items, rest):
        """`rest` has the unfinished operations, each with the number of items that it has taken."""
        end = min((lines[i]["end"] for i, _ in rest if "status" not in lines[i]), default=math.inf)
        for i, taken in rest:
            line = lines[i]
            others = rest - {(i, taken)}
            head = items[0] if items else None
            wanted = line.get("result", head)
            if line["op"] == "drain":
                wanted = [*wanted, None][taken] if "result" in line else head
                others |= {(i, taken + 1)} if items else set()
            after = (*items, line["value"]) if "value" in line else items[1:]
            if line["start"] <= end and wanted == head and can_finish(after, others):
                return True
        return end == math.inf

    return can_finish((), frozenset((i, 0) for i in range(len(lines))))


@pytest.mark.verdict
@pytest.mark.parametrize("searches", [False, True])
@pytest.mark.parametrize("count", [15, pytest.param(150, marks=pytest.mark.slow), long(800)])
def test_drains_agree_with_brute_force(count, searches, check, monkeypatch):
    if searches:
        monkeypatch.delitem(choice.ALGORITHMS, "fifo_queue")
    rng = Random(count)
    for _ in range(count):
        lines = draw(rng)
        is_fifo = try_all_orders(lines)
        assert (check(lines, "fifo_queue").verdict != "reject") == is_fifo, lines
        if not searches:
            assert check(lines, "total_queue").verdict != "reject" or not is_fifo, lines


@pytest.mark.parametrize("name", [None, "total_queue"])
@pytest.mark.parametrize(
    "drain",
    [
        "invoke drain nil; ok drain [3 4]",
        "invoke drain nil; ok dequeue 3; invoke drain nil; ok dequeue 4; ok drain :exhausted",
        "invoke drain nil; invoke dequeue nil; ok dequeue 3; invoke dequeue nil; ok dequeue 4; "
        "invoke dequeue nil; fail dequeue :exhausted; ok drain :exhausted",
        "invoke dequeue nil; ok dequeue 3; invoke dequeue nil; ok dequeue 4; "
        "invoke drain nil; fail drain :exhausted",
    ],
)
def test_each_form_of_a_drain_shows_a_loss(drain, name, check):
    assert list_gaps(check(PUTS + drain, name)) == []
    assert check(f"{PUTS}invoke enqueue 5; ok enqueue 5; {drain}", name).witness.lost == ["5"]


@pytest.mark.parametrize(
    ("items", "verdict"), [("4 3", "accept"), ("3 3 4", "accept"), ("3 4 5", "reject")]
)
def test_a_broker_may_reorder_and_redeliver(items, verdict, check):
    history = f"{PUTS}invoke drain nil; ok drain [{items}]"
    assert check(history).verdict == "reject"
    assert check(history, "total_queue").verdict == verdict


@pytest.mark.verdict
def test_the_audit_stops_a_missed_loss(check, monkeypatch):
    monkeypatch.setattr(total_queue, "_check_not_lost", lambda _: None)
    with pytest.raises(AuditError):
        check(f"{PUTS}invoke drain nil; ok drain [3]", "total_queue")


@pytest.mark.parametrize("outcome", ["fail", "info"])
def test_updates_before_a_failed_final_read_are_listed(outcome, check):
    queue = f"{PUTS}invoke dequeue nil; ok dequeue 3"
    adds = "invoke add 3; ok add 3; invoke read nil; ok read #{3}; invoke add 4; ok add 4"
    for start, read, rest in ((queue, "drain", "[4]"), (adds, "read", "#{3 4}")):
        failed = f"{start}; invoke {read} nil; {outcome} {read} nil"
        assert list_gaps(check(failed)) == ["unobserved"]
        assert list_gaps(check(f"{failed}; invoke {read} nil; ok {read} {rest}")) == []
    assert list_gaps(check(queue, "total_queue"), "event unobserved") == ["unobserved"]


def test_a_number_that_comes_back_as_text_is_listed(check):
    assert list_gaps(check(PUTS + 'invoke drain nil; ok drain [3 "4"]')) == ["types"]


@pytest.mark.parametrize("form", ["[[%s]]", "#{%s}", "{:a [%s #_ 1 2.5 7N]}"])
def test_many_numbers_are_read_like_few(form):
    numbers = list(map(str, Random(1).sample(range(200), 30)))
    fast, slow = (list(parse_forms(form % space.join(numbers))) for space in (", ", "\t"))
    assert fast == slow


@pytest.mark.verdict
@pytest.mark.parametrize("seed", range(12))
def test_a_delivery_counts_only_for_an_earlier_enqueue(seed, check):
    put = "invoke enqueue 3; ok enqueue 3; "
    steps = [put, *Random(seed).choices([put, "invoke dequeue nil; ok dequeue 3; "], k=5)]
    left = 0
    for step in steps:
        left = left + 1 if step == put else max(0, left - 1)
    result = check("".join(steps) + "invoke drain nil; ok drain []", "total_queue")
    assert result.verdict == ("reject" if left else "accept")


def test_a_failed_read_could_not_have_shown_a_later_update(check):
    add = "invoke add 3; ok add nil"
    reads = "invoke read nil; ok read 3; invoke read nil; fail read nil"
    assert list_gaps(check(f"{add}; {reads}; {add}")) == []


def test_a_final_read_is_a_read(check):
    history = "invoke add 3; ok add 3; invoke final-read nil; ok final-read "
    assert list_gaps(check(history + "#{3}")) == []
    assert check(history + "#{}").verdict == "reject"


def write_edn(folder, *calls):
    """Each call is its name, its argument, its outcome and its result."""
    rows = [
        f"{{:process {n}, :value {value}, :type :{kind}, :f :{f}}}\n"
        for n, (f, given, outcome, result) in enumerate(calls)
        for kind, value in (("invoke", given), (outcome, result))
    ]
    (folder / "queue.edn").write_text("".join(rows))
    return folder / "queue.edn"


FILLING = [("enqueue", n, "ok", n) for n in (8, 5)]


def test_a_drained_set_has_no_order(tmp_path):
    history = write_edn(tmp_path, *FILLING, ("drain", "nil", "ok", "#{5 8}"))
    assert spectrace.linearizable(history, "total_queue").verdict == "accept"
    with pytest.raises(spectrace.UsageError, match=r"queue.edn:6: .* is a set"):
        spectrace.linearizable(history)


@pytest.mark.parametrize("queue", ["fifo_queue", "total_queue"])
def test_a_missing_item_is_lost_unless_a_timeout_excuses_it(queue, tmp_path):
    calls = [*FILLING, ("drain", "nil", "ok", "[8]")]
    result = spectrace.linearizable(write_edn(tmp_path, *calls), queue)
    assert "REJECT: item 5 was enqueued, but the drain did not return it" in str(result)
    history = write_edn(tmp_path, ("dequeue", "nil", "info", "nil"), *calls)
    reasons = [x.reason for x in spectrace.linearizable(history, queue).not_checked]
    assert any("timed out may have taken" in x and "queue.edn:1" in x for x in reasons)


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("end", "verdict"),
    [
        ("invoke drain nil; info drain nil", "accept"),
        ("invoke dequeue nil; info dequeue nil; invoke drain nil; ok drain []", "inconclusive"),
    ],
    ids=["failed", "complete"],
)
def test_an_item_that_a_complete_drain_lacks_is_a_gap(end, verdict, check):
    result = check(f"{PUTS}invoke dequeue nil; ok dequeue 3; {end}")
    gaps = ["event unobserved"] * (verdict == "inconclusive")
    assert (result.verdict, list_gaps(result, *gaps)) == (verdict, ["unobserved"])
