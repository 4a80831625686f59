"""Who gets a lane in a diagram, and what is written at each step."""

from __future__ import annotations

from pathlib import Path
from xml.etree import ElementTree

import pytest

import spectrace
from spectrace.core.report.diagrams.diagram import (
    Diagram,
    DrawnStep,
    TraceEvent,
    diagram_from_itf,
    diagram_from_trace,
)
from spectrace.core.report.diagrams.layout import MAX_CAPTION_LINES, DiagramLayout
from spectrace.core.report.trace import to_itf


def diagram_of(spec: str | Path, instance: str | None, *steps: str) -> Diagram:
    """Draws some steps, and checks that their ITF file is drawn the same without the spec."""
    explorer = spectrace.explorer(spec, instance)
    for step in steps:
        explorer.take(step)
    diagram = diagram_from_trace(explorer.instance, explorer.trace, title="")
    from_file = diagram_from_itf(to_itf(explorer.instance, explorer.trace), "")
    assert from_file.lanes == diagram.lanes
    assert [step.event for step in from_file.steps] == [step.event for step in diagram.steps]
    return diagram


def captions(diagram: Diagram) -> list[tuple[str | None, str]]:
    return [(step.event.process, "".join(step.caption)) for step in diagram.steps]


def test_a_parameter_of_a_sort_names_the_actor() -> None:
    diagram = diagram_of(
        "raft_election", "forgetful", "Timeout(Node2, 1)", "Grant(Node1, Node2, 1)"
    )
    assert diagram.lanes == ["Node1", "Node2", "Node3"]
    assert captions(diagram) == [
        ("Node2", "Timeout(Node2, 1)"),
        ("Node1", "Grant(Node1, Node2, 1)"),
    ]
    assert diagram.owner("voted[Node1]") == ("Node1", "voted")


def test_a_range_that_indexes_a_variable_names_the_actor() -> None:
    diagram = diagram_of("dining_philosophers", "left_first", "TakeFirst(3)")
    assert diagram.lanes == [f"Seat {n}" for n in range(5)]
    assert captions(diagram) == [("Seat 3", "TakeFirst(3)")]
    assert diagram.owner("holder[3]") == ("Seat 3", "holder")


def test_data_gets_no_lanes(tmp_path: Path) -> None:
    spec = tmp_path / "store.spec"
    spec.write_text(
        """protocol store
sort Client, Value
type Amount = 0..1
var last: Value? = none
var total: Amount = 0
action Put(v: Value, c: Client)
    last := v
action Reset(n: Amount)
    total := n
instance small: Client = 2, Value = 2
"""
    )
    diagram = diagram_of(spec, None, "Put(Value1, Client2)", "Reset(1)")
    assert diagram.lanes == ["Client1", "Client2"]
    assert captions(diagram) == [("Client2", "Put(Value1, Client2)"), (None, "Reset(1)")]


def test_messages_show_their_arguments() -> None:
    diagram = diagram_of("two_phase_commit", None, "RM2: Prepare", "TM receives Prepared")
    assert captions(diagram) == [("RM2", "Prepare"), ("TM", "Prepared(RM2)")]


def test_the_image_shows_the_captions() -> None:
    explorer = spectrace.explorer("raft_election", "forgetful").take("Timeout(Node2, 1)")
    image = ElementTree.fromstring(explorer.trace.draw("svg"))
    texts = ["".join(e.itertext()) for e in image.iter() if e.get("class", "").startswith("did")]
    assert texts == ["Timeout(Node2, 1)"]


@pytest.mark.parametrize("count", [4, 200])
def test_long_arguments_are_wrapped(count: int) -> None:
    arguments = "(" + ", ".join(f"field{n} = {n}" for n in range(count)) + ")"
    step = DrawnStep("a step", TraceEvent("A", "action", "Append", arguments=arguments))
    row = DiagramLayout(Diagram("", processes=["A", "B"], steps=[step])).rows[1]
    lines = ["".join(text for _, text in line) for line in row.caption]
    assert lines[0] == "Append" and lines[1].startswith("(field0=0, field1=1,")
    assert len(lines) <= MAX_CAPTION_LINES


@pytest.mark.parametrize(
    ("lanes", "name", "expected"),
    [
        (4, "RenewTheLease", ["RenewTheLease"]),  # short details leave their room to the lanes
        (12, "RenewTheLease", ["RenewThe", "Lease"]),
        (12, "renew_lease", ["renew_", "lease"]),
        (12, "RenewEveryOtherLease", ["RenewEve", "ryOtherL", "ease"]),
    ],
)
def test_a_name_that_has_room_is_not_cut(lanes: int, name: str, expected: list[str]) -> None:
    processes = [f"P{n}" for n in range(lanes)]
    steps = [DrawnStep("a step", TraceEvent(process, "action", name)) for process in processes]
    diagram = Diagram("", processes=processes, steps=steps)
    row = DiagramLayout(diagram, screen_width=880).rows[1]
    assert ["".join(text for _, text in line) for line in row.caption] == expected


def test_a_map_belongs_to_its_single_process() -> None:
    spec = """
        protocol store
        sort Key
        single process Server
            var present: map Key -> bool = {k: false for k in Key}
            action Put(k: Key)
                present[k] := true
        instance small: Key = 2
    """
    diagram = diagram_of(spec, None, "Server: Put(Key1)")
    assert diagram.owner("present[Key1]") == ("Server", "present[Key1]")
