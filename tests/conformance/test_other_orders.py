"""With uncertain times, the search tries other orders of events, but each set of events only once."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from spectrace.checker.conformance.events.binding import parse
from spectrace.checker.conformance.explaining.search import Search
from spectrace.checker.conformance.explaining.validate import Validation
from spectrace.checker.conformance.logs.lines import Log
from spectrace.checker.language import load_model
from spectrace.checker.source import Source

SPEC = """protocol steps
sort Node
process Node
    var n: 0..9 = 0
    action Up
        n += 1
terminal: true
instance one: Node = 1
"""
BINDING = """[sizes]
Node = ["n0", "n1", "n2", "n3", "n4", "n5", "n7"]
[names]
self = "Node = node"
[after]
"n[self]" = "value"
[order]
by = "time"
time = "ts"
uncertainty = 1
[[event]]
do = "Up"
"""


def test_equivalent_orders_are_tried_once(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    lines = [{"ts": 1 + i / 100, "node": f"n{i}", "value": 1} for i in range(5)]
    (tmp_path / "log").write_text("\n".join(map(json.dumps, [*lines, {"ts": 1.5, "node": "n7", "value": 5}])))
    calls = 0

    def counted(self: Search, *args: Any) -> Any:
        nonlocal calls
        calls += 1
        return explain(self, *args)

    explain = Search.explain
    monkeypatch.setattr(Search, "explain", counted)
    found = Validation(load_model(Source("steps.spec", SPEC)), parse(BINDING), [Log(str(tmp_path / "log"))]).run()
    assert found.verdict == "reject"
    assert calls < 1_200  # there are 120 orders of five events, but only 32 sets of them
