"""Linearizability: the search against brute force, the formats of histories, and the report of a
rejection.
"""

from __future__ import annotations

import json
import random
import re
from dataclasses import replace
from itertools import permutations
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from shipped import load
from tried import tried

from spectrace.cli import run
from spectrace.histories import api as api
from spectrace.histories import choice as history_objects
from spectrace.histories.api import linearizable
from spectrace.histories.objects.initial_values import InitialValues
from spectrace.histories.objects.linearize import LinearizationResult, Subhistory, steps
from spectrace.histories.objects.operations import NEVER, ClientOperation
from spectrace.histories.spec.objects import TypedObject
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.files.lines import LogLine

TRACES = Path(__file__).parents[2] / "traces" / "register"
REGISTER = load("register")
TEXT = load("append_register")

QUEUE = """
protocol queue
    "A queue (nobody, 2025)."
sort Item
var items: seq[Item] = []
action Enqueue(x: Item)
    items := items + [x]
action Dequeue
    require len(items) > 0
    choose result in {items[0]}
    items := items[1:len(items)]
"""

STACK = """
protocol stack
sort Item
var items: seq[Item] = []
action Push(x: Item)
    items := items + [x]
action Size(result: 0..100)
    require result == len(items)
"""


@pytest.fixture
def write(tmp_path: Path) -> Any:
    def made(rows: list[Any] | str, name: str = "h.ndjson") -> str:
        path = tmp_path / name
        path.write_text(
            rows if isinstance(rows, str) else "".join(json.dumps(r) + "\n" for r in rows)
        )
        return str(path)

    return made


# ── comparison with brute force ──


def effect(operation: ClientOperation, value: Any) -> tuple[bool, Any]:
    """Whether an operation fits a register with this value, and the value after it."""
    if operation.f == "read":
        return not operation.known or operation.answer == value, value
    if operation.f == "write":
        return True, operation.given
    old, new = operation.given
    if operation.known and operation.answer != (value == old):
        return False, value
    return True, new if value == old else value


def by_definition(ops: list[ClientOperation], effect_of: Any = effect, initial: Any = None) -> bool:
    """Is there an order of the answered operations and some others that respects real time and
    explains the answers?
    """
    return any(
        _fits(order, effect_of, initial)
        for n in range(len(ops) + 1)
        for order in permutations(ops, n)
        if _has_all_answered(order, ops)
    )


def _has_all_answered(order: tuple[ClientOperation, ...], ops: list[ClientOperation]) -> bool:
    return all(any(operation is x for x in order) for operation in ops if operation.known)


def _fits(order: tuple[ClientOperation, ...], effect_of: Any = effect, value: Any = None) -> bool:
    for i, operation in enumerate(order):
        fits, value = effect_of(operation, value)
        if not fits or any(later.ret < operation.call for later in order[i + 1 :]):
            return False
    return True


@st.composite
def histories(draw: Any) -> list[ClientOperation]:
    n = draw(st.integers(1, 5))
    ops = []
    times = draw(st.permutations(range(2 * n)))
    for i in range(n):
        call, ret = sorted(times[2 * i : 2 * i + 2])
        f = draw(st.sampled_from(["read", "write", "cas"]))
        given = {
            "read": None,
            "write": draw(st.integers(1, 2)),
            "cas": [draw(st.integers(1, 2)), draw(st.integers(1, 3))],
        }[f]
        answer = draw(st.sampled_from([None, 1, 2, 3])) if f == "read" else draw(st.booleans())
        known = draw(st.integers(0, 3)) > 0
        ops.append(
            ClientOperation(
                f, None, given, i, call, LogLine("h", i, {}), answer, True, ret if known else NEVER
            )
        )
    return sorted(ops, key=lambda operation: operation.call)


@pytest.mark.slow
@tried(150, 1500, histories())
def test_the_search_finds_an_order_if_there_is_one(ops: list[ClientOperation]) -> None:
    result = Subhistory(TypedObject(REGISTER, ops), ops).search(10**6)
    assert result.verdict == ("accept" if by_definition(ops) else "reject")


def queue_effect(operation: ClientOperation, items: Any) -> tuple[bool, Any]:
    """`effect` for a queue."""
    if operation.f == "enqueue":
        return True, (*items, operation.given)
    first, rest = (items[0], items[1:]) if items else (None, ())
    return not operation.known or operation.answer == first, rest


@st.composite
def queues(draw: Any) -> list[ClientOperation]:
    """Histories of a queue; most are linearizable."""
    n = draw(st.integers(2, 6))
    times = draw(st.permutations(range(2 * n)))
    calls = [sorted(times[2 * i : 2 * i + 2]) for i in range(n)]
    values = draw(st.sampled_from([range(10), [1, 1, 2, 2, 3, 3]]))
    ops = []
    for i, (call, ret) in enumerate(calls):
        f = draw(st.sampled_from(["enqueue", "dequeue"]))
        known = draw(st.integers(0, 4)) > 0
        given = values[i] if f == "enqueue" else MISSING
        ops.append(
            ClientOperation(
                f, None, given, i, call, LogLine("h", i, {}), None, True, ret if known else NEVER
            )
        )
    items: Any = ()
    for operation in sorted(ops, key=lambda operation: operation.call + draw(st.integers(0, 3))):
        operation.answer = items[0] if operation.f == "dequeue" and items else None
        _, items = queue_effect(replace(operation, ret=NEVER), items)
    return sorted(ops, key=lambda operation: operation.call)


@pytest.mark.slow
@tried(40, 400, queues())
def test_queues(ops: list[ClientOperation]) -> None:
    obj = history_objects._load_object("fifo_queue", ops, None, InitialValues())
    (part,) = history_objects.make_subhistories(obj, {"": ops}, InitialValues()).values()
    assert part.search(10**6).verdict == (
        "accept" if by_definition(ops, queue_effect, ()) else "reject"
    )


def text_effect(operation: ClientOperation, text: str) -> tuple[bool, str]:
    """`effect` for a text with `append`."""
    return (
        (not operation.known or operation.answer == text, text)
        if operation.f == "get"
        else (True, operation.given if operation.f == "put" else text + operation.given)
    )


@st.composite
def texts(draw: Any) -> list[ClientOperation]:
    """Histories of a text; most are linearizable."""
    n = draw(st.integers(1, 6))
    times = draw(st.permutations(range(2 * n)))
    pieces = draw(st.sampled_from([["a", "b", "c"], ["a", "b", "ab", "aba"]]))
    ops = []
    for i in range(n):
        f = draw(st.sampled_from(["get", "get", "put", "append", "append"]))
        given = None if f == "get" else draw(st.sampled_from(pieces))
        call, ret = sorted(times[2 * i : 2 * i + 2])
        known = draw(st.integers(0, 4)) > 0
        ops.append(
            ClientOperation(
                f, None, given, i, call, LogLine("h", i, {}), None, True, ret if known else NEVER
            )
        )
    value = ""
    for operation in sorted(ops, key=lambda operation: operation.call + draw(st.integers(0, 2))):
        _, value = text_effect(replace(operation, ret=NEVER), value)
        operation.answer = value if operation.f == "get" else None
    return sorted(ops, key=lambda operation: operation.call)


@pytest.mark.verdict
@pytest.mark.slow
@tried(60, 600, texts())
def test_merging_unread_texts_keeps_the_verdict(ops: list[ClientOperation]) -> None:
    obj = TypedObject(TEXT, ops)
    assert obj.single_value is not None and obj.single_value.text
    assert Subhistory(obj, ops).search(10**6).verdict == (
        "accept" if by_definition(ops, text_effect, "") else "reject"
    )


def test_states_are_not_merged_if_the_length_is_read(write: Any, tmp_path: Path) -> None:
    (tmp_path / "s.spec").write_text(STACK)
    rows = [
        event(0, t, f, v)
        for f, x, y in [("Push", "a", "a"), ("Push", "b", "b"), ("Size", None, 2)]
        for t, v in (("invoke", x), ("ok", y))
    ]
    assert linearizable(write(rows), str(tmp_path / "s.spec")).verdict == "accept"
    rows[-1]["value"] = 1
    assert linearizable(write(rows), str(tmp_path / "s.spec")).verdict == "reject"


@pytest.mark.verdict
@pytest.mark.slow
@settings(max_examples=30, deadline=None)
@given(st.lists(histories(), min_size=2, max_size=3))
def test_a_short_first_search_changes_no_verdict(parts: list[list[ClientOperation]]) -> None:
    every = {str(i): Subhistory(TypedObject(REGISTER, ops), ops) for i, ops in enumerate(parts)}
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(api, "FIRST_SEARCH_STATES", 1)
        result = {k: LinearizationResult("inconclusive", 0) for k in every}
        api._search(every, 10**6, result)
    good = all(by_definition(ops) for ops in parts)
    assert (
        {f.verdict for f in result.values()} == {"accept"}
        if good
        else "reject" in {f.verdict for f in result.values()}
    )


def dense(n: int, clients: int, values: int, unknown: float) -> list[ClientOperation]:
    """A linearizable history of `n` overlapping operations on one register.  `clients`, `values`:
    how many there are.  `unknown`: the share of operations without an answer.
    """
    r = random.Random(1)
    ops = list[ClientOperation]()
    busy = dict[int, ClientOperation]()
    value = None
    at = 0
    done: set[int] = set()
    while len(ops) < n or busy:
        at = at + 1
        c = r.randrange(clients)
        if c not in busy and len(ops) < n:
            f = r.choice(["read", "write", "cas"])
            given = {
                "read": None,
                "write": r.randrange(values),
                "cas": [r.randrange(values), r.randrange(values)],
            }[f]
            busy[c] = ClientOperation(
                f, None, given, c, at, LogLine("h", at, {}), None, True, NEVER
            )
            ops.append(busy[c])
        elif c in busy and c not in done:
            operation = busy[c]
            before = value
            _, value = effect(replace(operation, ret=NEVER), value)
            operation.answer = {"read": value, "write": True}.get(
                operation.f, operation.f == "cas" and before == operation.given[0]
            )
            done.add(c)
        elif c in busy:
            operation = busy.pop(c)
            done.discard(c)
            operation.ret = NEVER if r.random() < unknown else at
    return ops


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(("clients", "values"), [(20, 5), (50, 5), (5, 10_000)])
def test_many_concurrent_operations_need_few_configurations(clients: int, values: int) -> None:
    ops = dense(500, clients, values, 0.05)
    result = Subhistory(TypedObject(REGISTER, ops), ops).search(10_000)
    assert result.verdict == "accept"


@pytest.mark.verdict
@pytest.mark.slow
@tried(50, 500, histories())
def test_leaving_out_an_operation_agrees_with_brute_force(ops: list[ClientOperation]) -> None:
    part = Subhistory(TypedObject(REGISTER, ops), ops)
    result = part.search(10**6)
    if result.verdict == "reject":
        for x in part.levels[: result.level + 1]:
            rest = [operation for i, operation in enumerate(ops) if i != x.number]
            assert part.passes_without(result, x.number, 0, len(part.levels)) == by_definition(rest)
        way = [ops[x.number] for x in part.order(steps(result.ends[0][1]))]
        assert _fits(tuple(way)), "the order in the witness is valid"


# ── formats of histories ──


def event(process: int, type: str, f: str, value: Any, **more: Any) -> dict[str, Any]:
    return {"process": process, "type": type, "f": f, "value": value, **more}


STALE_READ = [
    event(0, "invoke", "write", 1), event(0, "ok", "write", 1),
    event(1, "invoke", "write", 2), event(1, "info", "write", 2),
    event(2, "invoke", "read", None), event(2, "ok", "read", 2),
    event(3, "invoke", "read", None), event(3, "ok", "read", 1),
]  # fmt: skip


def test_an_unanswered_operation_takes_effect_late_and_once(write: Any) -> None:
    assert linearizable(write(STALE_READ), "register").verdict == "reject"
    assert linearizable(write(STALE_READ[:6]), "register").verdict == "accept"
    assert (
        linearizable(
            write([*STALE_READ[:4], *STALE_READ[6:], *STALE_READ[4:6]]), "register"
        ).verdict
        == "accept"
    )


def test_a_failed_operation_has_no_effect(write: Any) -> None:
    failed = [
        event(0, "invoke", "write", 1),
        event(0, "fail", "write", 1),
        event(1, "invoke", "read", None),
    ]
    assert (
        linearizable(write([*failed, event(1, "ok", "read", None)]), "register").verdict == "accept"
    )
    assert linearizable(write([*failed, event(1, "ok", "read", 1)]), "register").verdict == "reject"


def test_jepsen_with_independent_keys_and_keywords_in_an_array(write: Any) -> None:
    rows = [
        {
            ":process": r["process"],
            ":type": ":" + r["type"],
            ":f": ":" + r["f"],
            ":value": ["x", r["value"]],
        }
        for r in STALE_READ
    ]
    nemesis = {":process": ":nemesis", ":type": ":info", ":f": ":kill", ":value": None}
    report = linearizable(write(json.dumps([nemesis, *rows])), "register")
    assert report.verdict == "reject" and report.history.ignored == 1
    assert report.witness and report.witness.key == "x" and report.witness.operation["return"] == 9
    other = [{**r, ":value": [f"k{r[':process']}", r[":value"][1]]} for r in rows]
    # k3 was never written
    assert linearizable(write([*other[:2], *other[6:]]), "register").verdict == "reject"
    assert linearizable(write(other[:4]), "register").verdict == "accept"


def porcupine(
    client: int, input: dict[str, Any], output: Any, call: int, back: int | None
) -> dict[str, Any]:
    return {"client": client, "input": input, "output": output, "call": call, "return": back}


def test_porcupine_with_two_times(write: Any) -> None:
    put = porcupine(0, {"op": "put", "key": "a", "value": "1"}, None, 10, 20)
    late = porcupine(1, {"op": "get", "key": "a"}, {"value": None}, 21, 30)
    assert linearizable(write([late, put]), "register").verdict == "reject"
    # at the same time: concurrent
    assert linearizable(write([{**late, "call": 20}, put]), "register").verdict == "accept"
    assert linearizable(write([late, {**put, "return": None}]), "register").verdict == "accept"
    assert linearizable(write([{**put, "key": "b"}, late]), "register").verdict == "reject"
    cas = porcupine(2, {"op": "cas", "key": "a", "old": "1", "new": "2"}, False, 40, 50)
    assert linearizable(write([put, cas]), "register").verdict == "reject"
    assert (
        linearizable(write([put, {**cas, "output": {"ok": True}}]), "register").verdict == "accept"
    )


def test_calls_and_returns_with_ids(write: Any) -> None:
    rows = [
        {"kind": "call", "id": 0, "client": 0, "f": "write", "value": 1},
        {"kind": "call", "id": 1, "client": 1, "f": "read"},
        {"kind": "return", "id": 1, "value": 1},
        {"kind": "return", "id": 0},
    ]
    assert linearizable(write(rows), "register").verdict == "accept"
    assert linearizable(write([rows[1], rows[2], rows[0], rows[3]]), "register").verdict == "reject"


def test_any_spec_of_operations_is_an_object(write: Any, tmp_path: Path) -> None:
    (tmp_path / "queue.spec").write_text(QUEUE)
    rows = [
        event(0, "invoke", "enqueue", "a"),
        event(0, "ok", "enqueue", "a"),
        event(0, "invoke", "enqueue", "b"),
    ]
    rows += [event(0, "ok", "enqueue", "b"), event(1, "invoke", "dequeue", None)]
    spec = str(tmp_path / "queue.spec")
    assert linearizable(write([*rows, event(1, "ok", "dequeue", "a")]), spec).verdict == "accept"
    assert linearizable(write([*rows, event(1, "ok", "dequeue", "b")]), spec).verdict == "reject"


# ── reports ──


def test_a_recorded_history_and_one_with_a_stale_read(capsys: Any, snapshot: Any) -> None:
    assert run(["linearizable", str(TRACES / "etcd.ndjson"), "--strict"]) == 0
    report = linearizable(str(TRACES / "stale_read.ndjson"), "register")
    line = json.loads((TRACES / "stale_read.ndjson").read_text().split("\n")[0])["line"]
    assert report.witness and report.witness.operation["return"] == line
    lines = [
        re.sub(r", (\d+ min )?[\d.]+ s$", "", x.replace(str(TRACES), "…")) for x in report.lines()
    ]
    assert len(lines) <= 40
    assert "\n".join(lines) == snapshot


def test_exit_codes_and_json(capsys: Any, write: Any) -> None:
    assert run(["linearizable", write(STALE_READ), "--json"]) == 14
    data = json.loads(capsys.readouterr().out)
    assert data["verdict"] == "reject" and data["witness"]["states"] == ["value = 2"]
    repeated = [event(0, kind, "write", 1) for kind in ("invoke", "ok")] * 2
    assert run(["linearizable", write(repeated), "--max-states", "1"]) == 20
    assert "INCONCLUSIVE" in capsys.readouterr().out
    assert run(["linearizable", write([event(0, "ok", "read", 1)])]) == 1
    assert "gets a response without a call" in capsys.readouterr().err
    assert run(["linearizable", write([event(0, "invoke", "juggle", 1)])]) == 1
    assert "no shipped object has `juggle`" in capsys.readouterr().err
    assert run(["linearizable", write(STALE_READ), "--object", "paxos"]) == 1
    assert run(["linearizable", "nowhere"]) == 1


def test_a_pending_pop_may_take_an_item_below_later_ones(write: Any) -> None:
    def complete(name: str, item: int) -> list[Any]:
        given = item if name == "push" else None
        return [event(0, "invoke", name, given), event(0, "ok", name, item)]

    before = [*complete("push", 1), *complete("push", 2), event(1, "invoke", "pop", None)]
    others = [*complete("push", 3), *complete("pop", 3), *complete("pop", 2)]
    answer = event(1, "ok", "pop", 1)
    assert linearizable(write([*before, *others, answer]), "lifo_stack").verdict == "accept"
    assert linearizable(write([*before, answer, *others]), "lifo_stack").verdict == "reject"
