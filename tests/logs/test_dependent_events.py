"""The complete search tries both orders of two events only if their footprints conflict."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.logs.spec.footprints import SpecFootprints
from spectrace.logs.validation.footprints import depends_on

SPEC = """protocol desks
sort Desk
network {network}
message Note
var shift: map Desk -> 0..1 = {{d: 0 for d in Desk}}
var stock: 0..1 = 0

action Rotate(desk: Desk)
    shift[desk] := 1
action Inspect(desk: Desk)
    require shift[desk] >= 0
action Listen
    require sent Note or stock == 0
action Restock
    stock := 1
action Never
    require stock > 1

single process Office
    action Write
        send Note
single process Clerk
    on Note
        pass

{properties}
instance two: Desk = 2
"""


def write_binding() -> str:
    rules = [
        '[sizes]\nDesk = ["p", "q"]\n[order]\nby = "time"\ntime = "at"\nnode = "0"\nuncertainty = 100'
    ]
    rules.append('[names]\ndesk = "Desk = desk"')
    for step in ("Rotate", "Inspect", "Listen", "Restock", "Never", "Write", "on Note"):
        rules.append(f'[[event]]\nwhen = "step == \'{step}\'"\ndo = "{step}"')
    return "\n".join(rules) + "\n"


@pytest.fixture
def analyse(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[..., Any]:
    """Gives the analysis of a log with these steps, such as "Rotate:p", and their footprints."""
    of_event = SpecFootprints.of_event
    found = {}

    def note_footprint(analysis: SpecFootprints, decoded: Any) -> Any:
        found["analysis"] = analysis
        found[decoded.event.data["at"]] = footprint = of_event(analysis, decoded)
        return footprint

    def call(*steps: str, network: str = "set", properties: str = "") -> Any:
        lines = []
        for at, step in enumerate([*steps, "Never"]):  # a rejection takes a complete search
            name, _, desk = step.partition(":")
            lines.append(json.dumps({"at": at, "step": name, "desk": desk or "p"}))
        (tmp_path / "desks.spec").write_text(SPEC.format(network=network, properties=properties))
        (tmp_path / "binding.toml").write_text(write_binding())
        (tmp_path / "log").write_text("\n".join(lines) + "\n")
        result = spectrace.validate(
            tmp_path / "desks.spec", tmp_path / "log", binding=tmp_path / "binding.toml"
        )
        assert result.verdict == "reject"
        return found["analysis"], [found[at] for at in range(len(steps))]

    monkeypatch.setattr(SpecFootprints, "of_event", note_footprint)
    return call


@pytest.mark.parametrize(
    ("earlier", "later", "network", "depends"),
    [
        ("Rotate:p", "Inspect:p", "set", True),
        ("Rotate:p", "Inspect:q", "set", False),
        ("Write", "Listen", "set", True),
        ("Write", "Restock", "set", False),
        ("Write", "on Note", "set", True),
        ("Write", "Write", "bag", False),
        ("Write", "Write", "fifo", True),  # the channel keeps their order
        ("on Note", "on Note", "set", False),
        ("on Note", "on Note", "bag", True),  # they compete for the copies
    ],
)
def test_which_events_depend_on_each_other(
    analyse: Any, earlier: str, later: str, network: str, depends: bool
) -> None:
    _, [_, first, second] = analyse("Write", earlier, later, network=network)
    assert depends_on(second, first) == depends


@pytest.mark.parametrize(
    ("properties", "visible"),
    [
        ("invariant Stocked: stock < 2", [True, False]),
        ("step Grows: stock' >= stock", [True, True]),
    ],
)
def test_which_events_a_property_can_notice(
    analyse: Any, properties: str, visible: list[bool]
) -> None:
    analysis, footprints = analyse("Restock", "Rotate:p", properties=properties)
    assert list(map(analysis.is_visible, footprints)) == visible
