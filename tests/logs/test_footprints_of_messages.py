"""Footprints cover what a line does besides its own action: messages, ids and initial values."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.logs.spec.footprints import SpecFootprints
from spectrace.logs.validation.footprints import (
    ANY,
    Access,
    Footprint,
    Mode,
    RefusedMessage,
    depends_on,
)

Analyse = Callable[..., tuple[SpecFootprints, list[Footprint]]]

SPEC = """protocol office
network bag
message Note
var stock: 0..1 = 0
var unread: bool = false
var shelves: map 0..1 -> 0..1 = {i: 0 for i in 0..1}

action Restock
    stock := 1
action Fill
    shelves[0] := 1
action Look
    require shelves[0] >= 0
action Never
    require stock > 1

single process Office
    action Write
        send Note
single process Clerk
    var is_open: bool = true
    action Close
        is_open := false
    on Note
        require is_open
        is_open := false

"""
BINDING = """
faults = ["loss"]
order = {{ by = "time", time = "at", node = "0", uncertainty = 100 }}
receive = {{ when = "step in ['get', 'get and fill']", message = "{{'type': 'Note'}}"{receive} }}
send = {{ each = "sent", message = "{{'type': 'Note'}}", complete = false{send} }}
event = [
    {{ when = "step == 'get'", do = "receive?" }},
    {{ when = "step == 'get and fill'", do = "receive; Fill" }},
    {{ when = "step == 'start'", set = {{ "shelves[stock]" = "0" }} }},
    {{ when = "step == 'lose'", do = "loss" }},
    {{ when = "step == 'write'", do = "Write" }},
    {{ when = "step == 'close'", do = "Close" }},
    {{ when = "step == 'restock'", do = "Restock" }},
    {{ when = "step == 'look'", do = "Look" }},
    {{ when = "step == 'never'", do = "Never" }},
]
"""


@pytest.fixture
def analyse(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Analyse:
    """Gives the last analysis of a log with these lines, and their footprints."""
    of_event = SpecFootprints.of_event
    found: dict[Any, Any] = {}

    def note_footprint(analysis: SpecFootprints, decoded: Any) -> Footprint:
        found["analysis"] = analysis
        found[decoded.event.data["at"]] = footprint = of_event(analysis, decoded)
        return footprint

    def call(*steps: Any, receive: str = "", send: str = "") -> Any:
        # The rejection of the last line takes a complete search.
        lines = [{"step": x} if isinstance(x, str) else x for x in (*steps, "never")]
        Path("office.spec").write_text(SPEC)
        Path("binding.toml").write_text(BINDING.format(receive=receive, send=send))
        Path("log").write_text(
            "".join(f"{json.dumps(x | {'at': n})}\n" for n, x in enumerate(lines))
        )
        assert spectrace.validate("office.spec", "log", "binding.toml").verdict == "reject"
        return found["analysis"], [found[at] for at in range(len(steps))]

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(SpecFootprints, "of_event", note_footprint)
    return call


@pytest.mark.parametrize(("receipt", "depends"), [(7, True), (8, False)])
def test_a_receipt_depends_only_on_the_send_of_its_id(
    analyse: Analyse, receipt: int, depends: bool
) -> None:
    sends = [{"step": "write", "sent": [number]} for number in (7, 8)]
    ids = {"receive": ', id = "id"', "send": ', id = "it"'}
    _, [send, _, get] = analyse(*sends, {"step": "get", "id": receipt}, **ids)
    assert depends_on(get, send) == depends


def test_a_receiving_line_has_the_footprint_of_its_other_steps(analyse: Analyse) -> None:
    _, [_, look, get] = analyse("write", "look", "get and fill")
    assert depends_on(look, get)


def test_a_loss_writes_the_network(analyse: Analyse) -> None:
    analysis, [_, loss] = analyse("write", "lose")
    assert Access(analysis.instance.messages["Note"].var, ANY, Mode.WRITE) in loss


def test_a_set_reads_the_index_of_its_cell(analyse: Analyse) -> None:
    _, [start, restock] = analyse("start", "restock")
    assert depends_on(start, restock)


@pytest.mark.parametrize(("steps", "depends"), [(["close", "get"], True), (["close"], False)])
def test_any_event_of_a_node_may_handle_a_message_that_it_has_kept(
    analyse: Analyse, steps: list[str], depends: bool
) -> None:
    _, [_, restock, *_] = analyse("write", "restock", *steps)
    assert any(access.target == "is_open" for access in restock) == depends


def test_a_newly_kept_message_outdates_the_footprints(analyse: Analyse) -> None:
    analysis, _ = analyse("write")
    assert not analysis.is_outdated(analysis.refusals)
    assert analysis.is_outdated({*analysis.refusals, RefusedMessage(None, None, "Note")})


@pytest.mark.parametrize(("receive", "depends"), [(", open = true", True), ("", False)])
def test_a_message_from_outside_counts_as_sent(
    analyse: Analyse, receive: str, depends: bool
) -> None:
    _, [_, get] = analyse("write", "get", receive=receive)
    assert any(access.mode is Mode.SEND for access in get) == depends


def test_an_evaluation_error_outdates_footprints_that_leave_a_variable_out(
    analyse: Analyse,
) -> None:
    analysis, _ = analyse("write")
    assert "unread" in analysis.left_out and analysis.is_outdated({None})
