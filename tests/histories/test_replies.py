"""No reply or key of a history is dropped, with or without an isolation level."""

import json
import random
from collections import Counter
from itertools import product

import pytest
from sequential_calls import write_calls
from tiers import long

import spectrace
from spectrace.histories.isolation.anomalies import LEVELS

from .isolation_histories import draw_history, satisfies, write_history

BOTH = pytest.mark.parametrize("level", [None, "serializable"])
WRITE = {"op": "txn", "value": [["w", "x", 1]]}
READ = {"op": "txn", "value": [["r", "x", None]], "result": [["r", "x", 1]]}
PUT = {"op": "put", "key": "x", "value": 1}
GET = {"op": "get", "key": "x", "result": 1}


def write_events(folder, *values):
    """Each pair of values is a call and its response."""
    events = [
        {"process": 0, "type": ("invoke", "ok")[i % 2], **fields} for i, fields in enumerate(values)
    ]
    (folder / "log").write_text("".join(json.dumps(event) + "\n" for event in events))
    return folder / "log"


@BOTH
@pytest.mark.parametrize(
    "call",
    [
        *({**WRITE, "result": x} for x in (False, "aborted", {"ok": False}, [False], 0)),
        {**WRITE, "result": {"value": [["w", "x", 1]], "ok": False}},
        {**WRITE, "result": [["w", "x", True]]},
        {**WRITE, "result": [["w", "x", 1, False]]},
        {**WRITE, "committed": False},
        {"op": "txn", "value": [[], [["put", "x", 1]]], "result": ["conflict"]},
        {"op": "txn", "value": [["r", "y"]]},
        *({**PUT, "result": x} for x in (False, "rolled back", {"ok": False}, {"status": "error"})),
    ],
    ids=str,
)
def test_a_doubtful_reply_is_refused(tmp_path, call, level):
    with pytest.raises(spectrace.UsageError, match="log:1"):
        spectrace.linearizable(write_calls(tmp_path, call, READ), isolation=level)


@BOTH
@pytest.mark.parametrize("result", [None, 1, "OK", [True], {"ok": True}, [["w", "x", "1"]]])
def test_an_acknowledgement_is_read(tmp_path, result, level):
    log = write_calls(tmp_path, {**WRITE, "result": result}, {**READ, "output": None})
    result = spectrace.linearizable(log, isolation=level)
    assert (result.verdict, result.warnings) == ("accept", [])


@BOTH
@pytest.mark.parametrize("result", [None, "", True, 1, 204, "OK", 8, {"ok": True, "revision": 3}])
def test_an_acknowledged_write_needs_no_warning(tmp_path, result, level):
    log = write_calls(tmp_path, {**PUT, "value": 8, "result": result}, {**GET, "result": 8})
    assert spectrace.linearizable(log, isolation=level).warnings == []


@BOTH
@pytest.mark.parametrize(
    ("calls", "warning"),
    [
        ([{**PUT, "res": "no"}, GET], "`res`"),
        ([{**PUT, "stored": False}, GET], "`stored` is false"),
        ([{**WRITE, "aborted": True}, READ], "`aborted`"),
        ([{**WRITE, "type": "ok", "status": "fail"}, READ], "`status`"),
        ([{"op": "txn", "value": [["r", "x", None]], "seen": [["r", "x", 3]]}], "`seen`"),
        ([PUT, {**GET, "response": 2}], "`response`"),
        ([{**GET, "result": None, "value": 2}], "`value`"),
        ([{**PUT, "success": False}, GET], "`success` is false"),
        ([{**PUT, "result": {"ok": False, "code": 5}}], "`result`"),
        *(
            ([{**PUT, "result": x}, GET], "this `put` counts as done")
            for x in (0, -1, 7, 503, "no", "NOT_LEADER", [False], {"rows": 0})
        ),
        *(([{**WRITE, "result": x}, READ], "this `txn` counts as done") for x in (7, [0], ["no"])),
        ([{**PUT, "http_status": 500}, GET], "`http_status` is 500"),
        ([{**WRITE, "result": 409}, READ], "`result` is 409"),
        ([PUT, {"op": "get", "result": None}], "without a key"),
        ([{**GET, "result": None, "args": x} for x in "ab"], "arguments of reads"),
        ([{**PUT, "table": "a"}, {**GET, "table": "b"}], "`table` is not read"),
        ([{**WRITE, "shop": "a"}, {**READ, "shop": "b"}], "`shop` is not read"),
        ([{**PUT, "key": 4}, {**GET, "key": "4"}], "one key"),
    ],
)
def test_what_is_not_read_is_named(tmp_path, calls, warning, level):
    result = spectrace.linearizable(write_calls(tmp_path, *calls), isolation=level)
    assert warning in "".join(result.warnings) and warning in str(result)


def test_the_result_of_an_enqueue_is_named(tmp_path):
    calls = {"op": "enqueue", "value": 4, "result": "full"}, {"op": "dequeue", "result": 4}
    (warning,) = spectrace.linearizable(write_calls(tmp_path, *calls)).warnings
    assert 'log:1: `result` is "full"' in warning


def test_what_an_object_reads_is_not_named(tmp_path):
    (tmp_path / "slot.spec").write_text(
        "protocol slot\nvar full: bool = false\n"
        "action Enqueue(size: 1..2, result: bool)\n    require result != full\n    full := true\n"
    )
    for last, verdict in ((False, "accept"), (True, "reject")):
        calls = [{"op": "enqueue", "size": 1 + i, "success": x} for i, x in enumerate((True, last))]
        result = spectrace.linearizable(write_calls(tmp_path, *calls), tmp_path / "slot.spec")
        assert (result.verdict, result.warnings) == (verdict, [])
    log = write_calls(tmp_path, {"input": {"op": "get", "key": "x"}, "output": None, "node": 1})
    assert spectrace.linearizable(log).warnings == []


@BOTH
def test_the_response_of_an_event(tmp_path, level):
    read = {"f": "read", "key": "x", "value": None}
    log = write_events(tmp_path, read, {**read, "found": 3, "node": "n1"})
    assert len(spectrace.linearizable(log, isolation=level).warnings) == 1
    log = write_events(tmp_path, {"f": "write", "value": 1}, {"f": "write", "value": 2, "key": "x"})
    assert len(spectrace.linearizable(log, isolation=level).warnings) == 2
    log = write_events(tmp_path, *({"f": "write", "value": [key, 1]} for key in "ab"))
    with pytest.raises(spectrace.UsageError, match='has the key "b"'):
        spectrace.linearizable(log, isolation=level)


def in_store(key, call):
    return call if key is None else {**call, "value": [key, call["value"]]}


@BOTH
@pytest.mark.parametrize(("outer", "verdict"), [("1", "accept"), (2, "reject")])
def test_outer_keys_separate_stores(tmp_path, outer, verdict, level):
    log = write_calls(tmp_path, in_store(1, WRITE), in_store(outer, READ))
    assert spectrace.linearizable(log, isolation=level).verdict == verdict
    assert spectrace.linearizable(log, isolation=level, initial={"x": 1}).verdict == "accept"
    values = [[1, WRITE["value"]]] * 2 + [[outer, READ["value"]], [outer, READ["result"]]]
    for names in (["txn"] * 4, ["write", "write", "read", "read"]):
        log = write_events(tmp_path, *({"f": f, "value": x} for f, x in zip(names, values)))
        assert spectrace.linearizable(log, isolation=level).verdict == verdict
    read = {"op": "get", "value": ["x", None], "result": 1}
    log = write_calls(tmp_path, in_store(1, WRITE), in_store(2, WRITE), read)
    with pytest.raises(spectrace.UsageError, match="which store"):
        spectrace.linearizable(log, isolation=level)


@BOTH
def test_a_field_of_a_transaction_is_not_guessed_to_be_a_store(tmp_path, level):
    def transaction(key, read, written):
        steps = [["r", read, None], ["w", written, 1]]
        return {"op": "txn", "key": key, "value": steps, "result": steps}

    def check(log, whole=False):
        result = spectrace.linearizable(log, isolation=level, whole=whole)
        return result.verdict, any("on one store" in warning for warning in result.warnings)

    write_skew = write_calls(tmp_path, transaction("a", "x", "y"), transaction("b", "y", "x"))
    assert check(write_skew) == ("reject", True)
    assert check(write_skew, whole=True) == ("reject", False)
    ids = write_calls(tmp_path, {**WRITE, "key": "a"}, {**READ, "key": "b"})
    assert check(ids) == ("accept", True)
    shards = write_calls(tmp_path, transaction("a", "x", "x"), transaction("b", "y", "y"))
    assert check(shards) == ("accept", False)


def draw_serial_calls(rng):
    """Calls of a store in turn, in mixed notations, with some wrong reads; and its initial value."""
    style = rng.choice(["txn", "txn", "lists", "single", "texts"])
    initial = rng.choice([None, 0, 1]) if style in ("txn", "single") else None
    outer_keys = rng.choice([[None], [1, 2]]) if style in ("txn", "lists") else [None]
    stores = {key: {} for key in outer_keys}
    calls = []

    def spell(x):
        if isinstance(x, list):
            return [spell(item) for item in x]
        return rng.choice([x, x, str(x), float(x)]) if type(x) is int else x

    for number in range(rng.randint(2, 7)):
        outer = rng.choice(outer_keys)
        store = dict(stores[outer])
        steps = []
        for i in range(1 if style in ("single", "texts") else rng.randint(1, 3)):
            key = rng.choice([1, 2])
            if rng.random() < 0.5:
                value = store.get(key, initial) if rng.random() < 0.95 else rng.choice([None, 1])
                if value is None:
                    value = rng.choice([None, {"lists": [], "texts": ""}.get(style)])
                steps.append(["r", key, [1] if (style, key, value) == ("lists", 1, 1) else value])
            elif style == "lists" and key == 1:
                store[key] = [*store.get(key, []), 3 * number + i]
                steps.append(["append", key, 3 * number + i])
            else:
                store[key] = rng.choice([0, 1, 2, "a", *([] if style == "texts" else [True])])
                steps.append(["w", key, store[key]])
        status = rng.choice(["ok"] * 6 + ["fail", "timeout"])
        if status == "ok" or rng.random() < (0.5 if status == "timeout" else 0.1):
            stores[outer] = store
        if style in ("single", "texts"):
            op, key, value = spell(steps[0])
            call = {"op": op, "key": key, "result" if op == "r" else "value": value}
        else:
            asked = [[op, key, None if op == "r" else value] for op, key, value in steps]
            call = in_store(
                spell(outer), {"op": "txn", "value": spell(asked), "result": spell(steps)}
            )
        calls.append({**call, "status": status})
    return calls, initial


@pytest.mark.slow
@pytest.mark.parametrize("rounds", [60, pytest.param(150, marks=pytest.mark.slow), long(600)])
def test_no_level_rejects_what_the_strict_check_accepts(rounds, tmp_path):
    seen = Counter()
    for seed in range(rounds):
        calls, initial = draw_serial_calls(random.Random(seed))
        log = write_calls(tmp_path, *calls)
        strict = spectrace.linearizable(log, initial=initial).verdict
        seen[strict] += 1
        starts = [
            {"initial": initial},
            *([] if "append" in str(calls) else [{"any_initial": True}]),
        ]
        for level, start in product(LEVELS if strict == "accept" else (), starts):
            result = spectrace.linearizable(log, isolation=level, **start)
            assert result.verdict != "reject", (seed, start, calls, str(result))
    assert seen["accept"] > rounds / 2 and seen["reject"] > rounds / 50


@pytest.mark.verdict
@pytest.mark.parametrize("rounds", [40, pytest.param(400, marks=pytest.mark.slow)])
def test_any_initial_value_against_brute_force(rounds, tmp_path):
    seen = Counter()
    for seed in range(rounds):
        rng = random.Random(seed)
        transactions = draw_history(rng, rng.randint(2, 4), "w", repeats_values=seed % 2)
        start = {key: rng.choice([1, 2, 9]) for key in "xyz"}
        reads = {}
        for step in (step for _, steps in transactions for step in steps if step[0] == "r"):
            step[2] = step[2] or start[step[1]]
            reads.setdefault(step[1], set()).add(step[2])
        path = write_history(tmp_path / "h.ndjson", transactions)
        level = rng.choice(LEVELS)
        starts = (dict(zip(reads, values)) for values in product(*reads.values()))
        expected = any(satisfies(transactions, level, start) for start in starts)
        result = spectrace.linearizable(path, isolation=level, any_initial=True)
        assert (result.verdict != "reject") == expected, (seed, level, transactions)
        seen[result.verdict, bool(result.warnings)] += 1
    assert {("accept", True), ("accept", False), ("reject", False)} <= seen.keys()
