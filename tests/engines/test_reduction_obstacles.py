"""`--reduce` leaves a process as it is, and says why, if it cannot list its local states."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from agreement import instance_of
from written import write

import spectrace
from spectrace.core.engines.reduction import graph
from spectrace.core.engines.reduction.build import build_reduction
from spectrace.core.engines.reduction.local import (
    IsolatedProcess,
    NotIsolated,
    ReadClassifier,
    find_surroundings,
    isolate_process,
)
from spectrace.core.spec.typed import ir


def list_obstacles(text: str) -> list[str]:
    return build_reduction(instance_of(f"protocol one\nnetwork set\n{text}"))[1]


COUNTS = """
single process P
    var x: 0..3 = 0
    action Up
        require x < 3
        x += 1
"""
STARTS = "single process P\n    var x: 0..3 in 0..3\n"
RECEIVES = """
message Put(n: 0..3)
single process P
    var x: bool = false
    on Put(n)
        x := n > 0
action Outside
    send Put(1)
"""


@pytest.mark.parametrize(
    ("text", "limit", "obstacle"),
    [
        (COUNTS, "MAX_LOCAL", "P has more than 3 local states"),
        (STARTS, "MAX_LOCAL", "P has more than 3 initial states"),
        (RECEIVES, "MAX_CONTENTS", "P can receive Put with any of 4 contents"),
    ],
    ids=["local states", "initial states", "contents"],
)
def test_a_limit_of_the_analysis(
    text: str, limit: str, obstacle: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(graph, limit, 4)
    assert list_obstacles(text) == []
    monkeypatch.setattr(graph, limit, 3)
    assert list_obstacles(text) == [obstacle]


LEADS = """
sort Node
param leader: Node
process Node
    var done: bool = false
    action Lead
        require self == leader
        done := true
instance two: Node = 2
"""


def test_a_guard_that_reads_an_identity_parameter() -> None:
    assert list_obstacles(LEADS) == ["Lead reads `leader`"]


def test_a_branch_on_an_identity_parameter_is_no_obstacle() -> None:
    guard = "require self == leader\n        done := true"
    assert list_obstacles(LEADS.replace(guard, "if self == leader\n            done := true")) == []


def test_a_spec_without_processes() -> None:
    text = "var x: bool = false\naction Set\n    x := true\n"
    assert list_obstacles(text) == ["its actions belong to no process"]


def test_a_temporal_property_does_not_switch_the_reduction_off(tmp_path: Path) -> None:
    spec = write(tmp_path, f"{COUNTS}recoverable Full: P.x == 3\nterminal: true\n")
    result = spectrace.check(spec, reduce=True)
    assert result.reduced and not result.not_checked


def test_a_read_of_a_variable_of_all_processes_includes_the_own_entry() -> None:
    instance = instance_of(f"protocol one\n{LEADS}")
    whole = ir.Read(instance.vars["done"].type, "done")
    reader = ReadClassifier(instance, "Node")
    assert list(map(reader.match_own_variable, reader.find_own_reads(whole))) == ["done"]


ANNOUNCES = """protocol one
network set
message Ping
var is_open: bool = false
single process P
    var x: bool = false
    action Up
        send Ping
        x := true
action Open
    is_open := true
invariant Condition: %s
"""


def isolate_with_branch(condition: str) -> IsolatedProcess:
    """Appends an `if` to `Up`, since the text of a process may not ask what was sent."""
    instance = instance_of(ANNOUNCES % condition)
    branch = ir.IfStmt(instance.properties[0].expr, (), ())
    actions = [replace(x, body=(*x.body, branch)) for x in instance.actions if x.name == "Up"]
    instance = replace(instance, actions=tuple(actions))
    return isolate_process(instance, "P", find_surroundings(instance, False))


def test_a_branch_on_what_was_sent_is_an_obstacle() -> None:
    with pytest.raises(NotIsolated, match="Up reads `sent Ping`"):
        isolate_with_branch("sent Ping")


def test_a_send_before_a_branch_on_what_was_sent_stays_observable() -> None:
    assert len(isolate_with_branch("is_open").notes) == 1
    assert len(isolate_with_branch("is_open and sent Ping").notes) == 2
