"""Random walks of a counter, as logged events: whatever is broken is rejected or listed."""

from __future__ import annotations

import random
from pathlib import Path
from typing import Any

import pytest
from tiers import for_seeds

import spectrace

pytestmark = pytest.mark.verdict
SPEC = """protocol dial
var position: 0..3 = 0
action Turn(by: 1..2)
    position := (position + by) % 4
"""
MODULE = r"""---- MODULE Dial ----
EXTENDS Naturals
VARIABLE position
Init == position = 0
Turn(by) == position' = (position + by) % 4
Next == \E by \in 1..2 : Turn(by)
Start == position = 0
Stays == []Start
Settles == <>[]Start
====
"""


class Case:
    def __init__(self, seed: int, folder: Path) -> None:
        self.rng = rng = random.Random(seed)
        self.file = folder / rng.choice(["dial.spec", "Dial.tla"])
        self.claim = ""
        self.events: list[dict[str, Any]] = []
        position = 0
        for by in rng.choices([1, 2], k=rng.randint(2, 6)):
            position = (position + by) % 4
            self.events.append({"event": "turn", "by": by, "position": position})

    def watch(self, **options: Any) -> Any:
        claims = {
            "": "",
            "Stays": "invariant Stays: position == 0\n",
            "Settles": "liveness Settles: eventually always position == 0\n",
        }
        self.file.write_text(MODULE if self.file.suffix == ".tla" else SPEC + claims[self.claim])
        config = "INIT Init NEXT Next" + f" PROPERTY {self.claim}" * bool(self.claim)
        self.file.with_suffix(".cfg").write_text(config)
        watcher = spectrace.watch(self.file, on_reject=lambda _: None, strict=True, **options)
        log = watcher.structlog()
        for event in self.events:
            log(None, "info", event)
        return watcher


def break_value(case: Case) -> str:
    event = case.rng.choice(case.events)
    name = case.rng.choice(["position", "Position", "pos", "dial.position"])
    event[name] = (event.pop("position") + 1) % 4
    return name


def break_argument(case: Case) -> str:
    event = case.rng.choice(case.events)
    name = case.rng.choice(["by", "amount"])
    event[name] = 3 - event.pop("by")
    return name


def break_property(case: Case) -> str:
    case.claim = case.rng.choice(["Stays", "Settles"])
    return case.claim


@for_seeds(range(12), 400)
def test_break_one_thing(seed: int, tmp_path: Path) -> None:
    case = Case(seed, tmp_path)
    item = [break_value, break_argument, break_property][seed % 3](case)
    seen = case.watch().seen
    is_liveness = [entry.kind for entry in seen.not_checked] == ["property"]
    assert seen.exit != 0 or is_liveness, seen
    if seen.verdict == "accept":
        items = [item, "Turn.by"] if item == "amount" else [item]
        assert [entry["subject"] for entry in seen.data()["not_checked"]] == items
        assert item in str(seen) and case.watch(not_checked=items).seen.exit == 0


@for_seeds(range(6, 12), 400)
def test_add_nothing(seed: int, tmp_path: Path) -> None:
    case = Case(seed, tmp_path)
    case.events[-1]["position"] = (case.events[-1]["position"] + seed % 2) % 4
    case.rng.choice(case.events).update({"level": "info", "timestamp": 1, "note": None})
    case.events.insert(case.rng.randrange(len(case.events)), {"event": "started"})
    watcher = case.watch(silent=[], skip=[])
    assert (watcher.seen.exit, watcher.not_checked) == (14 if seed % 2 else 0, [])


def test_a_strict_block_fails_for_an_unread_field(tmp_path: Path) -> None:
    watcher = Case(0, tmp_path).watch()
    with pytest.raises(AssertionError, match="not checked: field speed"), watcher.watching():
        watcher.structlog()(None, "info", {"event": "turn", "speed": 3})


@pytest.mark.parametrize("seed", [0, 1])
def test_an_open_argument_is_listed_unless_that_was_asked_for(seed: int, tmp_path: Path) -> None:
    watcher = Case(seed, tmp_path).watch()
    watcher.did("Turn", ...)
    watcher.structlog(fields={"by": None})(None, "info", {"event": "turn"})
    assert watcher.seen.exit == 0
    watcher.did("Turn")
    assert [(x.kind, x.subject) for x in watcher.not_checked] == [("argument", "Turn.by")]


def test_a_misspelt_event_is_listed_and_no_field_declares_it(tmp_path: Path) -> None:
    case = Case(0, tmp_path)
    case.events += [{"event": "tunr", "by": 1}, {"event": "turn", "by": 1, "field": 1, "x": 1}]
    entries = case.watch(not_checked=["field"]).not_checked
    assert [x.subject for x in entries if not x.is_excused] == ["tunr", "x"]
