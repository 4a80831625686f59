"""Stores with deletes, stacks and named locks, compared with brute force."""

from __future__ import annotations

import json
import random
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.histories.objects.linearize import Subhistory

Row = dict[str, Any]
Semantics = Callable[[Row, Row], tuple[Row, Any]]  # state, call → next state, result


def store(state: Row, call: Row) -> tuple[Row, Any]:
    if call["op"] == "get":
        return state, state.get(call["key"])
    return state | {call["key"]: call.get("value")}, "ok"


def answering_store(state: Row, call: Row) -> tuple[Row, Any]:
    after, result = store(state, call)
    return after, state.get(call["key"]) is not None if call["op"] == "delete" else result


def stack(state: Row, call: Row) -> tuple[Row, Any]:
    items = state.get("items", [])
    if call["op"] == "push":
        return {"items": [call["value"], *items]}, "ok"
    return {"items": items[1:]} if call["op"] == "pop" else state, next(iter(items), None)


def locks(state: Row, call: Row) -> tuple[Row, Any]:
    old, new = (None, call["client"]) if call["op"] == "lock" else (call["client"], None)
    return (
        (state | {call["value"]: new}, True) if state.get(call["value"]) == old else (state, False)
    )


OBJECTS = [store, answering_store, stack, locks]
CHOICES: dict[Semantics, str] = {stack: "lifo_stack", locks: "named_locks"}


def draw_call(rng: random.Random, semantics: Semantics) -> Row:
    name = rng.choice("aab")
    if semantics is locks:
        return {"op": rng.choice(["lock", "unlock"]), "value": name, "client": rng.randrange(2)}
    names = ["push", "pop"] * 3 + ["peek"] if semantics is stack else ["put", "get", "delete"]
    call: Row = {"op": rng.choice(names), "key": "s" if semantics is stack else name}
    return call | {"value": rng.randint(1, 5)} if call["op"] in ("put", "push") else call


def draw_history(rng: random.Random, semantics: Semantics, overlap: int) -> list[Row]:
    calls = [draw_call(rng, semantics) for _ in range(8)]
    if semantics is answering_store:  # replies that are all true would be acknowledgements
        calls[0] = {"op": "delete", "key": "unused"}
        calls[-1] = {"op": "delete", "key": "a"}  # a sole delete may rightly have an empty reply
    state: Row = {}
    for moment, call in enumerate(calls, 10):
        state, call["result"] = semantics(state, call)
        call |= {"start": moment - rng.randint(0, overlap), "end": moment + rng.randint(0, overlap)}
    return calls


def has_order(semantics: Semantics, state: Row, calls: list[Row]) -> bool:
    ends = [call["end"] for call in calls if "status" not in call]
    for i, call in enumerate(calls if ends else []):
        after, result = semantics(state, call)
        fits = call["start"] <= min(ends) and ("status" in call or result == call["result"])
        if fits and has_order(semantics, after, calls[:i] + calls[i + 1 :]):
            return True
    return not ends


@pytest.fixture
def check(tmp_path: Path) -> Any:
    def check_rows(rows: list[Row], **options: Any) -> Any:
        path = tmp_path / "history"
        path.write_text("\n".join(map(json.dumps, rows)))
        return spectrace.linearizable(path, **options)

    return check_rows


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("count", [20, pytest.param(120, marks=pytest.mark.slow)])
@pytest.mark.parametrize("semantics", OBJECTS)
def test_agrees_with_brute_force(check: Any, semantics: Semantics, count: int) -> None:
    rng = random.Random(count)
    verdicts = set()
    for _ in range(count):
        calls = draw_history(rng, semantics, overlap=2)
        for call in calls[1:]:
            if rng.random() < 0.1:
                call |= {"status": "timeout", "result": None}
            elif rng.random() < 0.15 and call["result"] != "ok":
                is_flag = isinstance(call["result"], bool)
                call["result"] = rng.choice([True, False] if is_flag else [None, 1, 2, 3])
        expected = "accept" if has_order(semantics, {}, calls) else "reject"
        assert check(calls, object=CHOICES.get(semantics)).verdict == expected, calls
        if semantics in CHOICES:
            assert check(calls).verdict in (expected, "inconclusive"), calls
        verdicts.add(expected)
    assert len(verdicts) == 2


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("count", [20, pytest.param(80, marks=pytest.mark.slow)])
@pytest.mark.parametrize("semantics", OBJECTS)
def test_a_changed_result_is_noticed(check: Any, semantics: Semantics, count: int) -> None:
    rng = random.Random(count)
    for _ in range(count):
        calls = draw_history(rng, semantics, overlap=0)
        call = rng.choice([call for call in calls if call["result"] != "ok"] or [{"result": 0}])
        others = [None, True, False, 37, 2.5, "x", [], [37], {}, {"value": 37}, {"x": 1}]
        others += [] if call["result"] is None else [""]  # stores also write "" for no value
        before = check(calls).warnings
        call["result"] = rng.choice([x for x in others if x is not call["result"]])
        try:
            result = check(calls)
        except UsageError:
            continue
        assert result.verdict != "accept" or result.warnings != before or call not in calls, call


def events(*calls: tuple[Any, ...]) -> list[Row]:
    """Jepsen's events for calls in turn: process, name, argument, and the reply if it differs."""
    return [
        {"process": process, "type": kind, "f": f, "value": value}
        for process, f, *values in calls
        for kind, value in (("invoke", values[0]), ("ok", values[-1]))
    ]


@pytest.mark.parametrize("isolation", [None, "serializable"])
@pytest.mark.parametrize("argument", ["k", ["k"], ["k", None]])
def test_forms_of_a_delete(check: Any, argument: Any, isolation: str | None) -> None:
    history = events((0, "put", ["k", 1]), (0, "del", argument), (0, "get", argument, ["k", None]))
    result = check(history, isolation=isolation)
    assert (result.verdict, result.warnings) == ("accept", [])


@pytest.mark.parametrize(("value", "verdict"), [(None, "accept"), (1, "reject")])
def test_a_delete_in_a_transaction(check: Any, value: Any, verdict: str) -> None:
    steps = [["w", "k", 1], ["delete", "k"], ["r", "k", value]]
    assert check(events(*((0, "txn", [step]) for step in steps))).verdict == verdict


@pytest.mark.parametrize(
    ("calls", "verdict", "warning"),
    [
        ([(0, "lock", 0), (1, "lock", 1)], "reject", ""),
        ([(0, "lock", "x"), (0, "unlock", "x"), (1, "lock", "y")], "accept", ""),
        ([(0, "lock", "x"), (0, "unlock", None)], "accept", '"x" of `lock` is not read'),
        ([(0, "lock", {"name": "x"}), (0, "unlock", {"name": "y"})], "reject", ""),
        ([(0, "enqueue", 1), (0, "dequeue", "q", 1)], "accept", '"q" of `dequeue` is not read'),
        ([(0, "get", None), (0, "get", None, "")], "accept", "both"),
        ([(0, "decr", 5), (0, "read", None, -5)], "accept", ""),
        ([(0, "push", 1), (0, "push", 2), (0, "pop", None, 3)], "reject", ""),
    ],
)
def test_no_argument_is_dropped(check: Any, calls: list[Any], verdict: str, warning: str) -> None:
    result = check(events(*calls))
    assert result.verdict == verdict
    assert warning in result.warnings[0] if warning else not result.warnings


def test_an_initial_value_for_a_misspelt_key(check: Any) -> None:
    result = check(events((0, "get", ["stock", None])), initial={"stok": 1})
    assert result.warnings == ['--initial: no operation has the key "stok"']


PUSHES = [(0, "push", 1), (0, "push", 2)]
PUTS = [(0, "put", 5), (0, "put", 6)]
HOSTS = [(2, "lock", "x"), (2, "unlock", "x")]


@pytest.mark.parametrize(
    ("calls", "accepting", "rejecting"),
    [
        ([(0, "lock", "x"), (1, "lock", "y")], "named_locks", None),
        ([*HOSTS, (0, "lock", "x"), (1, "lock", "y")], "named_locks", None),
        ([(0, "lock", {"lock_id": 7}), (1, "lock", {"lock_id": 8})], "named_locks", None),
        ([*PUSHES, (0, "pop", None, 1)], "fifo_queue", "lifo_stack"),
        ([*PUSHES, (0, "pop", None, 2)], "lifo_stack", "fifo_queue"),
        ([*PUTS, *[(0, "del", None, True)] * 2], "register", "deletable_register"),
        ([*PUTS, (0, "del", None, 0)], "register", "deletable_register"),
        ([*PUTS, (0, "del", None, 5)], "register", "deletable_register"),
    ],
)
def test_the_user_chooses_between_readings(
    check: Any, calls: list[Any], accepting: str, rejecting: str | None
) -> None:
    history = events(*calls)
    result = check(history)
    assert (result.verdict, result.exit) == ("inconclusive", 20)
    assert accepting in result.reason
    assert check(history, object=accepting).verdict == "accept"
    assert check(history, object=rejecting, whole=not rejecting).verdict == "reject"


@pytest.mark.parametrize(
    ("replies", "verdict"),
    [
        ([6, None], "accept"),
        ([None, 6], "inconclusive"),
        (["DELETED", "NOT_FOUND"], "accept"),
        (["not_found"], "reject"),
        (["gone"], "inconclusive"),
    ],
)
def test_results_of_deletes(check: Any, replies: list[Any], verdict: str) -> None:
    result = check(events(*PUTS, *((0, "del", None, reply) for reply in replies)))
    assert (result.verdict, result.warnings) == (verdict, [])


@pytest.mark.parametrize("layout", ["%s", "[%s]", '{\n"history": [%s]}'])
@pytest.mark.parametrize(
    ("field", "warns"),
    [('"result": 5', True), ('"Result": 5', True), ('"result": null', False)],
)
def test_a_field_with_two_values(tmp_path: Path, layout: str, field: str, warns: bool) -> None:
    path = tmp_path / "history"
    path.write_text(layout % f'{{"op": "get", {field}, "result": null, "start": 1, "end": 2}}')
    assert any("two values" in text for text in spectrace.linearizable(path).warnings) == warns


def test_a_lost_append_is_shown_with_its_read(check: Any) -> None:
    steps = [["append", 0, "x"], ["append", 0, "y"], ["r", 0, ["y"]]]
    result = check(events(*((0, "txn", [step]) for step in steps)))
    assert 'given `txn(r 0 ["y"])` of lines 5-6' in result.lines()[-1]


def test_ctrl_c_is_inconclusive(check: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    def interrupt(*_: object) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr(Subhistory, "search", interrupt)
    result = check(events((0, "write", 1)))
    assert (result.verdict, result.exit) == ("inconclusive", 130)
