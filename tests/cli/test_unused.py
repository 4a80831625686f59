"""`show --unused`: declarations that no instance needs."""

from __future__ import annotations

from pathlib import Path

import pytest
from called import Command

from spectrace.core.checking.spec.unused import unused

SPEC = """protocol spare
network set
enum Color = red, green,
    blue
param extra: bool = false
message Ask(n: 0..1, m: 0..1)
ghost seen: int = 0
single process A
    var x: 0..3 = 0
    var color: Color = red
    action Go
        require x < 2
        x += 1
        seen += 1
        color := green
        send Ask(1, 0)
    action Back
        require x == 3
        x := 0
    action More
        require extra and x == 1
        x := 2
single process B
    var got: 0..1 = 0
    on Ask(n, m)
        discard n == 0
        got := n
invariant Small: got <= 1 and color != blue
terminal: true
instance one:
instance other: extra = true
"""


@pytest.fixture
def spare(tmp_path: Path) -> Path:
    file = tmp_path / "spare.spec"
    file.write_text(SPEC)
    return file


def test_what_no_instance_needs_is_listed_with_its_place(cli: Command, spare: Path) -> None:
    assert cli("show", spare, "--unused").out.splitlines() == [
        f"{spare}:4: member blue of Color never occurs in a state",
        f"{spare}:6: field m of Ask is never read",
        f"{spare}:7: variable seen has no effect on anything else",
        f"{spare}:17: action Back never happens",
        f"{spare}:26: discard on Ask discards nothing",
    ]
    data = cli("show", spare, "--unused", "--json").json
    assert data["unused"][0].pop("file") == data["file"]
    assert data["unused"][0] == {
        "kind": "member",
        "name": "blue of Color",
        "why": "never occurs in a state",
        "line": 4,
    }


def test_a_limit_is_reported(spare: Path) -> None:
    answer = unused(spare, time_limit=0.0)
    assert answer.partly == ["one", "other"]
    assert answer.lines()[-1] == "not all states were explored: one, other"


def test_a_search_that_ends_at_a_violation_is_reported(spare: Path) -> None:
    """`More` can happen, but only after the invariant has failed."""
    spare.write_text(SPEC.replace("got <= 1", "seen == 0"))
    answer = unused(spare)
    assert "More" in [each.name for each in answer.found]
    assert answer.partly == ["one", "other"]


def test_nothing_is_unused(cli: Command) -> None:
    assert (
        cli("show", "two_phase_commit", "--unused").out
        == "two_phase_commit has no unused declarations\n"
    )


def test_unused_is_refused_for_a_trace(cli: Command, tmp_path: Path) -> None:
    trace = tmp_path / "trace.itf.json"
    trace.write_text('{"vars": ["x"], "states": [{"x": 1}]}')
    assert cli("show", trace).code == 0
    assert cli("show", trace, "--unused").code == 2
    assert "--unused is for specs" in cli("show", trace, "--unused", "--as", "svg").err
