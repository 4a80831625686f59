"""With uncertain times, the search tries other orders of events, but each set of events only
once.
"""

from __future__ import annotations

import json
import random
from pathlib import Path
from typing import Any

import pytest
from tiers import long

from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model
from spectrace.logs.events.binding import parse_binding
from spectrace.logs.files.lines import Log
from spectrace.logs.spec.validation import SpecValidation
from spectrace.logs.validation.search import LogSearch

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
    (tmp_path / "log").write_text(
        "\n".join(map(json.dumps, [*lines, {"ts": 1.5, "node": "n7", "value": 5}]))
    )
    calls = 0

    def counted(self: LogSearch, *args: Any) -> Any:
        nonlocal calls
        calls += 1
        return explain(self, *args)

    explain = LogSearch.explain
    monkeypatch.setattr(LogSearch, "explain", counted)
    result = SpecValidation(
        load_model(Source("steps.spec", SPEC)), parse_binding(BINDING), [Log(str(tmp_path / "log"))]
    ).run()
    assert result.verdict == "reject"
    assert calls < 1_200  # there are 120 orders of five events, but only 32 sets of them


HIDDEN = SPEC.replace("terminal", "    action Skip\n        n += 2\nterminal")
UP_OR_RESTART = BINDING.replace(
    "[[event]]\n", '[[event]]\nwhen = "ev == \'restart\'"\ndo = ""\n[[event]]\n'
)
SILENT = '[[silent]]\ndo = "Skip"\n'
UNLOGGED = '[unlogged]\nwhen = "ev == \'restart\'"\ndo = "Up"\n'


def run_validate(tmp_path: Path, binding: str, *events: tuple[float, str, str, int]) -> Any:
    lines = [dict(zip(("ts", "node", "ev", "value"), e, strict=True)) for e in events]
    (tmp_path / "log").write_text("\n".join(map(json.dumps, lines)))
    return SpecValidation(
        load_model(Source("steps.spec", HIDDEN)),
        parse_binding(binding),
        [Log(str(tmp_path / "log"))],
    ).run()


@pytest.mark.parametrize(("more", "then"), [(SILENT, ("up", 3)), (UNLOGGED, ("restart", 1))])
@pytest.mark.parametrize(("value", "verdict"), [(1, "accept"), (0, "reject")])
def test_an_event_that_waits_is_not_forgotten(
    tmp_path: Path, more: str, then: tuple[str, int], value: int, verdict: str
) -> None:
    """The second line needs a step that left no line.

    The first one is impossible with the value 0, and waits meanwhile.
    """
    assert (
        run_validate(
            tmp_path, UP_OR_RESTART + more, (1.0, "n0", "up", value), (1.1, "n1", *then)
        ).verdict
        == verdict
    )


def test_an_unlogged_step_in_a_log_that_needs_the_thorough_search(tmp_path: Path) -> None:
    """The cheap search explains the second line without a silent step, which the third one shows to
    have come before.
    """
    binding = UP_OR_RESTART.replace(
        '"n[self]" = "value"', '"n[self] % 2" = "value % 2"\n"n[self] > 2" = "value > 2"'
    )
    binding = (
        binding.replace("uncertainty = 1", "uncertainty = 0")
        + UNLOGGED
        + SILENT
        + "when = 'ts == 2'\n"
    )
    events = (1, "n0", "restart", 1), (2, "n1", "restart", 0), (3, "n1", "up", 3)
    assert run_validate(tmp_path, binding, *events).verdict == "accept"


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("lazy", ["true", "false"])
@pytest.mark.parametrize("logs", [40, long(1000)])
def test_random_logs_of_independent_nodes(tmp_path: Path, lazy: str, logs: int) -> None:
    """No order of such a log is better than another, so uncertain times must not change the
    verdict.
    """
    binding = (
        UP_OR_RESTART.replace("uncertainty = 1", f"uncertainty = 1\nlazy = {lazy}")
        + SILENT
        + UNLOGGED
    )
    verdicts = set()
    for seed in range(logs):
        rng = random.Random(seed)
        values = {"n0": 0, "n1": 0, "n2": 0}
        events = []
        for i in range(rng.randint(2, 4)):
            node = rng.choice(list(values))
            ev = rng.choice(["up", "restart"])
            values[node] += rng.choice([1, 1, 3, 0] if ev == "up" else [0, 1, 2, -1])
            events.append((1 + 0.4 * i, node, ev, abs(values[node])))
        exact = run_validate(
            tmp_path, binding.replace("uncertainty = 1", "uncertainty = 0"), *events
        ).verdict
        assert run_validate(tmp_path, binding, *events).verdict == exact, events
        verdicts.add(exact)
    assert verdicts == {"accept", "reject"}
