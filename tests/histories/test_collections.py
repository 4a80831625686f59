"""The algorithms for sets and queues against brute force; the audit and order of an ACCEPT."""

import json
import math
import random
from functools import cache

import pytest
from tiers import long

import spectrace
from spectrace.core.base.errors import AuditError
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.histories import choice
from spectrace.histories.objects import linearize, plain_register, quick_search
from spectrace.histories.objects.decided import CollectionCall, NotLinearizable
from spectrace.histories.objects.operations import NEVER, ClientOperation
from spectrace.histories.spec.objects import TypedObject
from spectrace.logs.events.expressions import MISSING

OBJECTS = {"element_set": ["add", "add", "read", "contains"], "fifo_queue": ["enqueue", "dequeue"]}


def run(items, line):
    """Returns the contents after an operation, and its result."""
    x = line.get("value")
    match line["op"]:
        case "add":
            return tuple(sorted({*items, x})), int(x not in items)
        case "read":
            return items, list(items)
        case "contains":
            return items, x in items
        case "enqueue":
            return (*items, x), None
    return items[1:], items[0] if items else None


def draw(rng, name, count, faults=0.15, timeouts=0.2):
    items = ()
    lines = []
    width = rng.choice([1, 3, 6])
    for i in range(count):
        line = {"op": rng.choice(OBJECTS[name])}
        if line["op"] not in ("read", "dequeue"):
            line["value"] = 10 + (i if name == "fifo_queue" else rng.randrange(count // 2))
        moment = rng.randrange(count) if rng.random() < faults else i
        line |= {"start": moment - rng.randrange(width), "end": moment + rng.randrange(width)}
        after, result = run(items, line)
        if rng.random() < timeouts:
            line["status"] = "timeout"
            after = rng.choice([items, after])
        elif line["op"] != "enqueue" and (line["op"] != "add" or rng.random() < 0.3):
            line["result"] = result
        items = rng.choice([items, after[1:]]) if rng.random() < faults else after
        lines.append(line)
    return sorted(lines, key=lambda line: line["start"])


def try_all_orders(lines):
    @cache
    def can_finish(items, rest):
        end = min((lines[i]["end"] for i in rest if "status" not in lines[i]), default=math.inf)
        for i in rest:
            after, result = run(items, lines[i])
            fits = lines[i]["start"] <= end and lines[i].get("result", result) == result
            if fits and can_finish(after, rest - {i}):
                return True
        return end == math.inf

    return can_finish((), frozenset(range(len(lines))))


def as_call(line):
    end = NEVER if "status" in line else 2 * line["end"] + 21
    operation = ClientOperation(line["op"], None, None, 0, 2 * line["start"] + 20, line, ret=end)
    result = line.get("result", MISSING)
    result = frozenset(result) if isinstance(result, list) else result
    return CollectionCall(operation, line["op"].title(), line.get("value", MISSING), result)


@pytest.fixture
def check(tmp_path):
    def check(lines, *arguments, **options):
        path = tmp_path / "history.ndjson"
        path.write_text("".join(json.dumps(line) + "\n" for line in lines))
        return spectrace.linearizable(path, *arguments, **options)

    return check


@pytest.mark.verdict
@pytest.mark.parametrize("name", OBJECTS)
@pytest.mark.parametrize("count", [600, long(30_000)])
def test_the_algorithm_agrees_with_brute_force(name, count):
    rng = random.Random(count)
    rejected = 0
    for _ in range(count):
        lines = draw(rng, name, rng.randint(2, 11))
        try:
            order = [call.operation.at for call in choice.ALGORITHMS[name]([*map(as_call, lines)])]
        except NotLinearizable:
            assert not try_all_orders(lines), lines
            rejected += 1
            continue
        assert {id(line) for line in lines if "status" not in line} <= set(map(id, order))
        items = ()
        for i, line in enumerate(order):
            items, result = run(items, line)
            assert line.get("result", result) == result, lines
            assert "status" in line or all(x["start"] <= line["end"] for x in order[:i]), lines
    assert count / 10 < rejected < count * 0.9


@pytest.mark.verdict
@pytest.mark.parametrize("name", OBJECTS)
@pytest.mark.parametrize("count", [10, long(500)])
def test_the_command_agrees_with_brute_force(name, count, check):
    rng = random.Random(count)
    for _ in range(count):
        lines = draw(rng, name, 10)
        result = check(lines, name, explain=True)
        assert (result.verdict != "reject") == try_all_orders(lines), lines
        assert 'id="chart"' in result.draw() or result.verdict == "inconclusive"


@pytest.mark.parametrize("put", ["add", "enqueue"])
def test_lost_elements_are_named(put, check):
    lines = [{"op": put, "value": i, "start": i, "end": i + 5} for i in range(200)]
    for line in lines[::5]:
        line["status"] = "timeout"
    kept = [i for i in range(200) if i % 10 and i not in (17, 123)]
    replies = [("read", kept)] if put == "add" else [("dequeue", i) for i in kept]
    for i, (op, result) in enumerate(replies, 300):
        lines.append({"op": op, "result": result, "start": i, "end": i})
    result = check(lines)
    assert result.witness.lost == ["17", "123"]
    assert "lost 17, 123" in result.draw("svg")


OVERLAPPING = [
    {"op": "write", "value": 9, "result": True, "start": 0, "end": 5},
    {"op": "write", "value": 1, "result": True, "start": 1, "end": 4},
    {"op": "read", "result": 1, "start": 6, "end": 7},
]
DIAL = """var level: 0..9 = 0
action Write(v: 0..9, result: bool)
    level := v
    if v > 5
        require not result
action Read(result: 0..9)
    require result == level
"""


@pytest.mark.verdict
def test_the_audit_stops_a_write_that_is_wrongly_hidden(check, tmp_path, monkeypatch):
    spec = tmp_path / "dial.spec"
    spec.write_text(DIAL)
    assert check(OVERLAPPING, spec).verdict == "reject"
    monkeypatch.setattr(TypedObject, "_overwrites", lambda _, action: action.name == "Write")
    assert check(OVERLAPPING, spec, audit=False).verdict == "accept"
    with pytest.raises(AuditError):
        check(OVERLAPPING, spec)


@pytest.mark.verdict
@pytest.mark.parametrize("wrong", [list, lambda calls: calls[::-1], lambda calls: calls[:1]])
def test_the_audit_stops_a_wrong_order_of_a_set(wrong, check, monkeypatch):
    monkeypatch.setitem(choice.ALGORITHMS, "element_set", wrong)
    add = {"op": "add", "value": 4, "start": 0, "end": 1}
    with pytest.raises(AuditError):
        check([add, {"op": "read", "result": [], "start": 2, "end": 3}])


@pytest.mark.verdict
def test_the_audit_stops_a_wrong_quick_search(check, monkeypatch):
    monkeypatch.setattr(quick_search, "MIN_OPERATIONS", 0)
    monkeypatch.setattr(plain_register, "_after", lambda value, _: (value,))
    with pytest.raises(AuditError):
        check([OVERLAPPING[0], OVERLAPPING[2]])


@pytest.mark.verdict
@pytest.mark.parametrize("audit", [True, "full"])
@pytest.mark.parametrize("domain", ["Ticket", "range(last, 1000000000)", "last..1000000000"])
def test_the_audit_tries_only_the_logged_value_of_a_choice(domain, audit, check, tmp_path):
    spec = tmp_path / "tickets.spec"
    spec.write_text(
        "type Ticket = 0..1000000000\nvar last: Ticket = 0\naction Draw\n"
        f"    choose result in {domain} where result > last\n    last := result\n"
    )
    lines = [{"op": "draw", "result": n, "start": n, "end": n + 1} for n in (5, 70, 900)]
    assert check(lines, spec, audit=audit).audit.complete


@pytest.mark.verdict
@pytest.mark.parametrize(("cause", "code"), [(TimeLimitExceeded, 0), (KeyboardInterrupt, 130)])
def test_an_audit_that_is_ended_leaves_a_report(cause, code, check, monkeypatch):
    def end(*_):
        raise cause

    monkeypatch.setattr(TypedObject, "interpret", end)
    result = check(OVERLAPPING)
    assert result.exit == code
    assert ("interrupted" if code else "audited: 0 of 3") in str(result)


@pytest.mark.parametrize("least", [0, 1000])
def test_the_explanation_is_the_order(least, check, monkeypatch, tmp_path):
    monkeypatch.setattr(quick_search, "MIN_OPERATIONS", least)
    data = check(OVERLAPPING, explain=True, output=tmp_path / "order.itf.json").data()
    assert "write(9)" in str(spectrace.show(tmp_path / "order.itf.json"))
    assert [row["label"] for row in data["explanation"]] == ["write(9)", "write(1)", "read() → 1"]
    assert data["audit"]["complete"]
    run = spectrace.explorer("register", start=tmp_path / "order.itf.json", step=1)
    assert run.state["state"].endswith("9") and run.take(0).state["state"].endswith("1")


def test_the_search_ends_before_the_memory_does(check, monkeypatch):
    monkeypatch.setattr(linearize, "MEMORY_INTERVAL", 1)
    monkeypatch.setattr(linearize, "memory_in_use", lambda: 9 << 30)  # by the calling program
    monkeypatch.setattr(linearize, "available_memory", lambda: 7 << 30)
    assert check(OVERLAPPING).verdict == "accept"
    monkeypatch.setattr(linearize, "memory_in_use", iter([1 << 30, 9 << 30]).__next__)
    result = check(OVERLAPPING)
    assert result.exit == 20 and "memory" in result.reason


@pytest.mark.parametrize(("level", "code"), [("serializable", 14), ("snapshot-isolation", 0)])
def test_isolation_needs_no_invocations(level, code, check):
    values = [[["r", 1, []], ["append", 2, 5]], [["r", 2, []], ["append", 1, 6]]]
    values.append([["r", 1, [6]], ["r", 2, [5]]])
    lines = [{"process": i, "type": "ok", "f": "txn", "value": x} for i, x in enumerate(values)]
    assert check(lines, isolation=level).exit == code
