"""Histories of transactions: the search against brute force, the known formats, and the store of
`spectrace run`.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from functools import cache
from itertools import permutations
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from spectrace.core.base.errors import UsageError
from spectrace.histories.api import linearizable
from spectrace.histories.objects.linearize import Subhistory
from spectrace.histories.objects.operations import ClientOperation
from spectrace.histories.objects.store import StoreObject, components
from spectrace.histories.objects.transactions import execute
from spectrace.logs.files.lines import LogLine

# ── comparison with brute force ──


def conditional(operation: ClientOperation) -> bool:
    """Is it of the form [conditions, steps]?"""
    return not all(part and isinstance(part[0], str) for part in operation.given)


def effect(operation: ClientOperation, state: dict[str, Any]) -> dict[str, Any] | None:
    """The state after an operation, None if it does not fit."""
    new = dict(state)
    read = []
    expects, body = operation.given if conditional(operation) else ([], operation.given)
    if any(state.get(k) != v for k, v in expects):
        return new if not operation.known or operation.answer is False else None
    for f, k, v in body:
        read.append([f, k, new.get(k) if f == "r" else v])
        if f == "w":
            new[k] = v
        elif f == "append":
            new[k] = [*(new.get(k) or []), v]
    answer = [x if f == "r" else True for f, _, x in read] if conditional(operation) else read
    return new if not operation.known or answer == operation.answer else None


def by_definition(ops: list[ClientOperation]) -> bool:
    known = {i for i, operation in enumerate(ops) if operation.known}
    every = range(len(ops))
    return any(
        known <= set(p) and _fits([ops[i] for i in p])
        for n in range(len(ops) + 1)
        for p in permutations(every, n)
    )


def _fits(order: list[ClientOperation]) -> bool:
    state: dict[str, Any] | None = {}
    for i, operation in enumerate(order):
        if any(later.ret < operation.call for later in order[i + 1 :]):
            return False
        state = effect(operation, state) if state is not None else None
    return state is not None


def values_of(kinds: Sequence[str]) -> list[Any]:
    return [None, [1], [2], [1, 2], [2, 1]] if "append" in kinds else [None, 1, 2]


@cache
def parts(kinds: tuple[str, ...]) -> tuple[Any, Any]:
    """Strategies for the steps and the conditions of a transaction.

    Cached: building one is slower than drawing from it.
    """
    what = st.tuples(
        st.sampled_from(["r", *kinds]), st.sampled_from("xy"), st.sampled_from([1, 2, 3])
    )
    expects = st.tuples(st.sampled_from("xy"), st.sampled_from(values_of(kinds))).map(list)
    return st.lists(what, min_size=1, max_size=2), st.lists(expects, min_size=1, max_size=2)


@st.composite
def histories(draw: Any, kinds: list[str], conditions: bool) -> list[ClientOperation]:
    """Four transactions that may overlap, with random answers of the right form; some have no
    answer.
    """
    events = draw(st.permutations([i for i in range(4) for _ in range(2)]))
    ops: dict[int, ClientOperation] = {}
    values = values_of(kinds)
    steps, expected = parts(tuple(kinds))
    for at, i in enumerate(events):
        if i not in ops:
            given: Any = [[f, k, None if f == "r" else v] for f, k, v in draw(steps)]
            if draw(st.booleans()) and conditions:
                given = [draw(expected), given]
            ops[i] = ClientOperation("txn", None, given, i, at, LogLine("", at, {}))
        elif draw(st.integers(0, 3)):
            operation, o_body = ops[i], ops[i].given[1] if conditional(ops[i]) else ops[i].given
            operation.ret = at
            operation.answer = [
                [f, k, draw(st.sampled_from(values)) if f == "r" else v] for f, k, v in o_body
            ]
            if conditional(operation):
                operation.answer = (
                    [x if f == "r" else True for f, _, x in operation.answer]
                    if draw(st.booleans())
                    else False
                )
    return sorted(ops.values(), key=lambda operation: operation.call)


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("examples", [40, pytest.param(400, marks=pytest.mark.slow)])
@pytest.mark.parametrize("conditions", [False, True])
@pytest.mark.parametrize("kind", ["w", "append"])
def test_the_search_finds_an_order_if_there_is_one(
    kind: str, conditions: bool, examples: int
) -> None:
    @settings(max_examples=examples, deadline=None)
    @given(histories([kind], conditions))
    def agrees(ops: list[ClientOperation]) -> None:
        store = StoreObject(ops)
        groups = components(store, list(filter(store.matters, ops)))
        assert all(
            Subhistory(store, part).search(100_000).verdict == "accept" for part in groups
        ) == by_definition(ops)

    agrees()


# ── the forms ──


@pytest.fixture
def write(tmp_path: Path) -> Any:
    def made(rows: list[dict[str, Any]]) -> str:
        path = tmp_path / "h.ndjson"
        path.write_text("".join(json.dumps(r) + "\n" for r in rows))
        return str(path)

    return made


def jepsen(process: int, type: str, *body: list[Any]) -> dict[str, Any]:
    return {"process": process, "type": type, "f": "txn", "value": list(body)}


def test_list_append_with_a_lost_append(write: Any) -> None:
    rows = [
        jepsen(0, "invoke", ["append", 1, 5], ["append", 2, 6]),
        jepsen(0, "ok", ["append", 1, 5], ["append", 2, 6]),
        jepsen(1, "invoke", ["r", 1, None], ["r", 2, None]),
        jepsen(1, "ok", ["r", 1, [5]], ["r", 2, [6]]),
    ]
    assert linearizable(write(rows), None).verdict == "accept"
    rows[3] = jepsen(1, "ok", ["r", 1, [5]], ["r", 2, []])
    answer = linearizable(write(rows), None)
    assert answer.verdict == "reject" and answer.exit == 14 and answer.witness
    assert answer.witness.operation[
        "operation"
    ] == "txn(r 1 [5], r 2 null)" and answer.witness.key == [1, 2]
    assert answer.witness.states == ["1 = [5], 2 = [6]"]
    assert "transactions" in answer.lines()[0]


def test_a_list_stays_empty_if_its_only_append_has_failed(write: Any) -> None:
    events = [jepsen(0, outcome, ["append", "x", 1]) for outcome in ("invoke", "fail")]
    events.append(jepsen(1, "invoke", ["r", "x", None]))
    assert linearizable(write([*events, jepsen(1, "ok", ["r", "x", []])])).verdict == "accept"
    assert linearizable(write([*events, jepsen(1, "ok", ["r", "x", [1]])])).verdict == "reject"


def test_write_skew_is_found(write: Any) -> None:
    """Each transaction reads the key that the other writes.

    Snapshot isolation allows this, but no order explains it.
    """
    rows = [
        jepsen(0, "invoke", ["r", "x", None], ["w", "y", 1]),
        jepsen(1, "invoke", ["r", "y", None], ["w", "x", 1]),
        jepsen(0, "ok", ["r", "x", None], ["w", "y", 1]),
        jepsen(1, "ok", ["r", "y", None], ["w", "x", 1]),
    ]
    assert linearizable(write(rows), None).verdict == "reject"
    rows[3]["value"][0][2] = 1
    assert linearizable(write(rows), None).verdict == "accept"


def test_unconnected_keys_are_checked_separately(write: Any) -> None:
    rows = [
        jepsen(0, t, ["w", k, 1], ["w", k + 1, 2]) for k in (0, 10, 20) for t in ("invoke", "ok")
    ]
    assert [x["key"] for x in linearizable(write(rows), None).data()["keys"]] == [
        [0, 1],
        [10, 11],
        [20, 21],
    ]
    assert len(linearizable(write(rows), None, whole=True).parts) == 1


def store_event(number: int, event: str, **more: Any) -> dict[str, Any]:
    return {"node": "client1", "event": event, "number": number, **more}


def test_transactions_of_our_own_store(write: Any) -> None:
    rows = [
        store_event(1, "invoke", op="put", args=["a", "v"]),
        store_event(1, "return", result=True),
        store_event(2, "invoke", op="txn", args=[[["a", "v"]], [["put", "b", "w"], ["get", "a"]]]),
        store_event(2, "return", result=[True, "v"]),
        store_event(3, "invoke", op="cas", args=["b", "no", "x"]),
        store_event(3, "return", result=False),
        store_event(4, "invoke", op="txn", args=[[["b", None]], [["put", "a", "u"]]]),
        store_event(4, "return", result=False),
        store_event(5, "invoke", op="get", args=["a"]),
        store_event(5, "return", result="v"),
    ]
    assert linearizable(write(rows), None).verdict == "accept"
    for at, wrong in ((3, [True, "u"]), (3, False), (5, True), (7, [True]), (9, "u")):
        bad = [*rows[:at], {**rows[at], "result": wrong}, *rows[at + 1 :]]
        assert linearizable(write(bad), None).verdict == "reject", (at, wrong)


@pytest.mark.parametrize("value", [[["r"]], [["x", 1, 2]], "x", [5], {"a": 1}])
def test_an_invalid_transaction_is_reported_with_its_line(write: Any, value: Any) -> None:
    with pytest.raises(UsageError, match=r"h.ndjson:1: `txn` of .* is not a transaction"):
        linearizable(write([{"process": 0, "type": "invoke", "f": "txn", "value": value}]), None)


def test_execute_answers_like_the_served_store() -> None:
    pairs: dict[str, Any] = {}
    assert execute("put", ["a", 1], pairs) is True and pairs == {"a": 1}
    assert execute(
        "txn", [[["a", 1]], [["put", "b", 2], ["get", "b"], ["put", "a", None]]], pairs
    ) == [True, 2, True]
    assert (
        pairs == {"b": 2}
        and execute("txn", [[["a", 1]], []], pairs) is False
        and execute("txn", [[], []], pairs) == []
    )
    assert (
        execute("cas", ["b", 2, 3], pairs) is True and execute("cas", ["b", 2, 4], pairs) is False
    )
    assert (
        execute("read", ["b"], pairs) is None
        and execute("txn", [[], [["append", "b", 1]]], pairs) is None
    )
