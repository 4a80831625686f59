"""One random history in every format gets the verdict of a brute-force search."""

from __future__ import annotations

import csv
import io
import json
import random
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from tiers import long

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.histories.objects import quick_search

DOMAINS: dict[str, list[Any]] = {
    "numbers": [0, 1, -1, 2.5, 10**20, 10**20 + 1],
    "numbers_as_texts": ["2.1", "2.10", "2.100", "12", "007", "100000000000000000000"],
    "near_numbers": [2.1, "2.10", "2.100", "31e900", "47e900", "1e3", "007", "-0", "1,5"],
    "words": ["NULL", "NA", "-", "nil", "ok", "timeout", ":a", "a", "(3)", "3a"],
    "texts": ["a", "a ", " a", 'say "a"', "a,b;c\td", "two\nlines", "x\u2028y", "Zoë"],
    "objects": [
        {"n": 1},
        {"n": 2},
        {"n": 1, "m": 2},
        {"v": 1},
        {"x": 1, "y": 1},
        {"x": 1, "y": 2},
        {"N": 1},
        {},
    ],
    "like_envelopes": [
        {"value": "a", "version": 1},
        {"value": "a", "version": 2},
        {"value": None, "version": 3},
        {"name": "read", "key": "k"},
        {"unknown": True},
        {"error": "timeout"},
        {"ok": True},
    ],
    "lists": [[1], [1, 2], [2, 1], [{"n": 1}], True, False],
}
EPOCH = 1_800_000_000


@dataclass
class Call:
    """An operation.  `status`: "ok", "info" or "fail"."""

    client: int
    op: str
    key: str
    argument: Any
    start: int
    end: int
    status: str
    result: Any = None


# ── the oracle ──


def apply(call: Call, state: Any) -> tuple[Any, Any]:
    """The next state and the result."""
    match call.op:
        case "read":
            return state, state
        case "write":
            return call.argument, None
        case "cas":
            is_equal = same(state, call.argument[0])
            return (call.argument[1] if is_equal else state), is_equal
        case "enqueue":
            return [*(state or []), call.argument], None
    return (state[1:], state[0]) if state else (state, None)


def same(a: Any, b: Any) -> bool:
    return json.dumps(a, sort_keys=True) == json.dumps(b, sort_keys=True)


def has_linearization(calls: list[Call], states: dict[str, Any]) -> bool:
    """Tries every order.  An operation with an unknown outcome may be left out."""
    known = [c for c in calls if c.status == "ok"]
    if not known:
        return True
    for call in calls:
        if call.status == "fail" or any(other.end < call.start for other in known):
            continue
        state, result = apply(call, states.get(call.key))
        if call.status == "ok" and not same(result, call.result):
            continue
        if has_linearization([c for c in calls if c is not call], {**states, call.key: state}):
            return True
    return False


def random_history(rng: random.Random, domain: list[Any]) -> list[Call]:
    """A run of a correct object, in which one result may be replaced by a written value."""
    values = rng.sample(domain, 3)
    ops = rng.choice([("read", "write", "cas"), ("read", "write"), ("enqueue", "dequeue")])
    calls = []
    states: dict[str, Any] = {}
    for client in range(rng.randint(2, 7)):
        op = rng.choice(ops)
        argument = None if op in ("read", "dequeue") else rng.choice(values)
        if op == "cas":
            argument = [rng.choice(values), argument]
        moment = 100 * (client + 3)
        start = moment - 100 * rng.randint(0, 2) - 1 - client  # no two times are equal
        end = moment + 100 * rng.choice([0, 0, 1]) + 1 + client
        status = rng.choice(["ok"] * 6 + ["info", "fail"])
        call = Call(client, op, rng.choice("kkkl"), argument, start, end, status)
        if status == "ok" or (status == "info" and rng.random() < 0.5):
            states[call.key], result = apply(call, states.get(call.key))
            call.result = result if status == "ok" else None
        calls.append(call)
    written = [c.argument for c in calls if c.op in ("write", "enqueue")]
    observers = [c for c in calls if c.status == "ok" and c.op not in ("write", "enqueue")]
    if observers and rng.random() < 0.7:
        call = rng.choice(observers)
        call.result = not call.result if call.op == "cas" else rng.choice([None, *written])
    return calls


# ── formats ──


def reverse_fields(x: Any) -> Any:
    """An equal value whose fields are in another order."""
    return dict(reversed(x.items())) if isinstance(x, dict) else x


def iso(t: int) -> str:
    return f"2027-01-15T08:00:00.{t:09}Z"


def rows(calls: list[Call], time: Callable[[int], Any] = int) -> list[dict[str, Any]]:
    return [
        {
            "client": c.client,
            "op": c.op,
            "key": c.key,
            "value": c.argument,
            "result": reverse_fields(c.result),
            "start": time(c.start),
            "end": time(c.end),
            "status": c.status,
        }
        for c in calls
    ]


def ndjson(calls: list[Call]) -> str:
    return "".join(json.dumps(row) + "\n" for row in rows(calls, iso))


def porcupine(calls: list[Call]) -> str:
    lines = []
    for c in calls:
        asked = {"Op": c.op, "Key": c.key, "Value": c.argument}
        output = {"Value": reverse_fields(c.result), "Revision": c.client}
        line = json.dumps(
            {"ClientId": c.client, "Input": asked, "Output": output, "Status": c.status}
        )
        lines.append(f'{line[:-1]}, "Call": {EPOCH}.{c.start:09}, "Return": {EPOCH}.{c.end:09}}}')
    return "[" + ",\n".join(lines) + "]"


def edn_value(x: Any) -> str:
    if isinstance(x, dict):
        return "{" + ", ".join(f":{k} {edn_value(v)}" for k, v in x.items()) + "}"
    if isinstance(x, list):
        return "[" + " ".join(map(edn_value, x)) + "]"
    return "nil" if x is None else json.dumps(x, ensure_ascii=False)


def edn(calls: list[Call]) -> str:
    events = []
    for c in calls:
        echo = c.argument if c.op in ("write", "enqueue") else reverse_fields(c.result)
        for t, kind, value in ((c.start, "invoke", c.argument), (c.end, c.status, echo)):
            text = f"{{:process {c.client}, :type :{kind}, :f :{c.op}, :value [:{c.key} {edn_value(value)}]}}\n"
            events.append((t, text))
    return "; a run\n" + "".join(text for _, text in sorted(events))


def cell(x: Any, words: Callable[[str], str] = str) -> str:
    if isinstance(x, bool):
        return words(str(x))
    if x is None:
        return ""
    return json.dumps(x) if isinstance(x, list | dict) else str(x)


def table(calls: list[Call], time: Callable[[int], Any] = int, **dialect: Any) -> str:
    out = io.StringIO()
    lines = rows(calls, time)
    csv.writer(out, **dialect).writerows([lines[0], *(map(cell, row.values()) for row in lines)])
    return out.getvalue()


def spreadsheet(calls: list[Call]) -> str:
    """With a title, capitals, decimal commas, and an empty column and rows."""
    out = io.StringIO()
    writer = csv.writer(out, delimiter=";")
    lines = rows(calls, lambda t: f"1,{t:04}")
    writer.writerows([["Run 4", *[""] * 8], [""] * 9, [*map(str.upper, lines[0]), ""]])
    writer.writerows([*(cell(x, str.upper) for x in row.values()), ""] for row in lines)
    writer.writerow([""] * 9)
    return "\ufeff" + out.getvalue()


def hand_typed_table(calls: list[Call]) -> str:
    """With a space after each comma, and lines of spaces."""

    def quote(text: str) -> str:
        return text if text.isalnum() or not text else '"' + text.replace('"', '""') + '"'

    lines = [{**row, "error": "<nil>"} for row in rows(calls)]
    texts = [
        ", ".join(lines[0]),
        *(", ".join(quote(cell(x)) for x in row.values()) for row in lines),
    ]
    return "\n  \n".join(texts)


FORMATS: dict[str, Callable[[list[Call]], str]] = {
    "ndjson": ndjson,
    "porcupine": porcupine,
    "edn": edn,
    "csv": partial(table, time=iso),
    "tsv": partial(table, time=lambda t: f"{EPOCH}.{t:09}", delimiter="\t"),
    "quoted": partial(table, quoting=csv.QUOTE_ALL, lineterminator="\n"),
    "spreadsheet": spreadsheet,
    "typed": hand_typed_table,
}


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("count", [8, 16, long(80)])
@pytest.mark.parametrize("domain", DOMAINS)
def test_every_format_agrees_with_brute_force(
    tmp_path: Path, domain: str, count: int, monkeypatch: Any
) -> None:
    rng = random.Random(f"{domain} {count}")
    file = tmp_path / "history"
    verdicts = set()
    for number in range(count):
        monkeypatch.setattr(quick_search, "MIN_OPERATIONS", 1000 * (number % 2))
        calls = random_history(rng, DOMAINS[domain])
        expected = "accept" if has_linearization(calls, {}) else "reject"
        if not any(c.status == "ok" for c in calls):
            expected = "inconclusive"
        verdicts.add(expected)
        for name, write in FORMATS.items():
            text = write(calls)
            file.write_bytes(text.encode())
            assert spectrace.linearizable(file).verdict == expected, f"{name}:\n{text}"
    assert verdicts >= {"accept", "reject"}


def test_a_cell_that_may_be_a_truth_value_or_a_string_is_refused(tmp_path: Path) -> None:
    file = tmp_path / "history.csv"
    write = Call(0, "write", "k", "true", 1, 2, "ok")
    file.write_text(table([write, Call(0, "cas", "k", ["true", "a"], 3, 4, "ok", True)]))
    with pytest.raises(UsageError, match=r'csv:2: `value` is ambiguous.* line 3 .* string "true"'):
        spectrace.linearizable(file)
    write = Call(0, "write", "k", "2.1", 1, 2, "ok")
    for old in (2.1, "2.1"):  # these are one value
        file.write_text(table([write, Call(0, "cas", "k", [old, "True"], 3, 4, "ok", True)]))
        assert spectrace.linearizable(file).verdict == "accept"


def test_a_placeholder_that_a_cas_writes_is_a_value(tmp_path: Path) -> None:
    file = tmp_path / "history.csv"
    cas = Call(0, "cas", "k", [None, "NA"], 1, 2, "ok", True)
    file.write_text(table([cas, Call(0, "read", "k", None, 3, 4, "ok", "NA")]))
    assert spectrace.linearizable(file).verdict == "accept"


def test_a_dequeue_that_timed_out_may_take_an_item_that_is_enqueued_again(tmp_path: Path) -> None:
    calls = [
        Call(0, "enqueue", "k", "x", 1, 2, "ok"),
        Call(1, "enqueue", "k", "y", 3, 4, "ok"),
        Call(2, "dequeue", "k", None, 5, 6, "info"),
        Call(3, "dequeue", "k", None, 7, 8, "ok", "y"),
        Call(4, "enqueue", "k", "x", 9, 10, "info"),
        Call(5, "dequeue", "k", None, 11, 12, "ok", "x"),
    ]
    assert has_linearization(calls, {})
    file = tmp_path / "history.ndjson"
    file.write_text(ndjson(calls))
    assert spectrace.linearizable(file).verdict == "accept"
