"""Random sequential histories in random layouts: whatever is broken is rejected or listed."""

from __future__ import annotations

import json
import random
from pathlib import Path
from typing import Any

import pytest
from tiers import for_seeds

import spectrace

pytestmark = pytest.mark.verdict
WORDS = [
    "shard",
    "seen",
    "version",
    "zone",
    "got",
    "status_code",
    "session",
    "id",
    "path",
    "ts",
    "phase",
]
SPEC = """protocol total
var total: 0..99 = 0
action Add(d: 1..3, result: 0..99)
    require result == total + d
    total := result
"""
MODULE = r"""---- MODULE Total ----
EXTENDS Integers
VARIABLE total
Init == total = 0
Add(d, result) == total' = total + d /\ result = total'
Next == \E d \in 1..3, r \in 0..99 : Add(d, r)
====
"""

Line = dict[str, Any]


class Case:
    """Writes and reads of two keys, one after the other, each as a call and a reply."""

    def __init__(self, seed: int, folder: Path) -> None:
        self.rng = rng = random.Random(seed)
        self.file = folder / "history.ndjson"
        self.has_events = rng.random() < 0.5
        self.is_nested = rng.random() < 0.5
        self.options = rng.choice([{}, {"object": "register"}, {"isolation": "serializable"}])
        self.calls: list[Line] = []
        self.replies: list[Line] = []
        self.others: list[Line] = []
        for value in range(101, 101 + rng.randint(2, 4)):
            key = rng.choice("xy")
            self._add({"f": "write", "key": key, "value": value}, "ok")
            self._add({"f": "read", "key": key}, {"value": value} if self.is_nested else value)

    def _add(self, call: Line, result: Any) -> None:
        now = 10 * len(self.calls)
        client = {"process": self.rng.randrange(3)}
        if self.has_events:
            self.calls.append({**client, "type": "invoke", "time": now, **call})
            self.replies.append({**client, "type": "ok", "time": now + 5, "result": result})
        else:
            self.calls.append({**client, "start": now, **call})
            self.replies.append({"end": now + 5, "result": result})

    def pick(self, f: str) -> int:
        return self.rng.choice([n for n, call in enumerate(self.calls) if call["f"] == f])

    def check(self, **options: Any) -> Any:
        pairs = list(zip(self.calls, self.replies))
        lines = (
            [x for pair in pairs for x in pair] if self.has_events else [a | b for a, b in pairs]
        )
        self.file.write_text("".join(json.dumps(x) + "\n" for x in lines + self.others))
        return spectrace.linearizable(self.file, strict=True, **self.options, **options)


def break_read(case: Case) -> str:
    case.replies[case.pick("read")]["result"] = {"value": 7} if case.is_nested else 7
    return "read"


def add_field(case: Case) -> str:
    name = case.rng.choice(WORDS)
    case.rng.choice(case.rng.choice([case.calls, case.replies]))[name] = 7
    return name


def add_nested_field(case: Case) -> str:
    for call, reply in zip(case.calls, case.replies):
        if call["f"] == "read" and not case.is_nested:
            reply["result"] = {"value": reply["result"]}
    name = case.rng.choice(WORDS)
    case.replies[case.pick("read")]["result"][name] = 7
    return f"result.{name}"


def add_argument(case: Case) -> str:
    case.calls[case.pick("read")][case.rng.choice(["arg", "args", "value"])] = 7
    return "read"


def add_result(case: Case) -> str:
    case.replies[case.pick("write")]["result"] = case.rng.choice([7, "stale", [1, 2]])
    return "write"


def break_time(case: Case) -> str:
    """The last read is over before the first write."""
    if not case.has_events:
        case.others.append({"process": 0, "note": "a read that has lost its times"})
        return "other"
    for n, (call, reply) in enumerate(zip(case.calls, case.replies)):
        call["index"], reply["index"] = 2 * n, 2 * n + 1
    case.calls[-1]["time"], case.replies[-1]["time"] = -9, -8
    return "time"


BREAKS = [break_read, add_field, add_nested_field, add_argument, add_result, break_time]


@for_seeds(range(36), 1000)
def test_break_one_thing(seed: int, tmp_path: Path) -> None:
    case = Case(seed, tmp_path)
    item = BREAKS[seed % len(BREAKS)](case)
    result = case.check()
    assert result.exit != 0, result
    if result.verdict == "accept":
        subjects = [entry["subject"] for entry in result.data()["not_checked"]]
        assert item in subjects and item in str(result), result
        assert case.check(not_checked=subjects).exit == 0


@for_seeds(range(24, 36), 1000)
def test_add_nothing(seed: int, tmp_path: Path) -> None:
    case = Case(seed, tmp_path)
    if is_broken := seed % 2:
        break_read(case)
    case.rng.choice(case.calls)[case.rng.choice(WORDS[:4])] = case.rng.choice([None, ""])
    case.rng.choice(case.replies)[case.rng.choice(["error", "status"])] = None
    case.others.append({"process": "nemesis", "type": "info", "f": "heal", "time": 1000})
    result = case.check(not_checked=["nothing"])
    assert (result.exit, result.not_checked) == (14 if is_broken else 0, []), result


@pytest.mark.parametrize("name", ["total.spec", "Total.tla"])
def test_results_that_repeat_their_arguments_are_listed(name: str, tmp_path: Path) -> None:
    (tmp_path / name).write_text(SPEC if "spec" in name else MODULE)
    (tmp_path / "Total.cfg").write_text("INIT Init NEXT Next")

    def check(field: str) -> Any:
        lines = [{"type": "invoke", "value": 2}, {"type": "ok", field: 2}] * 3
        text = "\n".join(json.dumps({"process": 0, "f": "add", **line}) for line in lines)
        (tmp_path / "history").write_text(text)
        return spectrace.linearizable(tmp_path / "history", tmp_path / name, strict=True)

    result = check("value")
    assert (result.exit, [(x.kind, x.subject) for x in result.not_checked]) == (
        20,
        [("event", "unobserved"), ("result", "add")],
    )
    assert check("result").verdict == "reject"


def test_an_object_leaves_its_properties_and_spare_arguments(tmp_path: Path) -> None:
    spec = tmp_path / "total.spec"
    spec.write_text(SPEC + "invariant Zero: total == 0\n")
    line = {"op": "add", "args": {"d": 1, "times": 2}, "result": 1, "start": 0, "end": 1}
    header = {"header": "", "not_checked": ["property"]}
    (tmp_path / "history").write_text(f"{json.dumps(header)}\n{json.dumps(line)}")
    entries = spectrace.linearizable(tmp_path / "history", spec).not_checked
    assert [(x.subject, x.is_excused) for x in entries] == [("Zero", True), ("args.times", False)]


def test_the_fields_around_a_history_and_an_unknown_status_are_listed(tmp_path: Path) -> None:
    call = {"process": 0, "type": "invoke", "f": "write", "value": 1}
    lines = [call, {**call, "type": "ok", "status": "buffered"}]
    (tmp_path / "history").write_text(json.dumps({"history": lines, "initial": 5}))
    entries = spectrace.linearizable(tmp_path / "history").not_checked
    assert [entry.subject for entry in entries] == ["initial", "unobserved", "status"]


def test_the_value_beside_the_outcome_of_a_cas_is_listed(tmp_path: Path) -> None:
    write = {"f": "write", "value": 3, "start": 0, "end": 1}
    cas = {"f": "cas", "value": [3, 4], "result": {"ok": True, "value": 8}, "start": 2, "end": 3}
    (tmp_path / "history").write_text(f"{json.dumps(write)}\n{json.dumps(cas)}")
    entries = spectrace.linearizable(tmp_path / "history").not_checked
    assert [entry.subject for entry in entries] == ["result.value"]
