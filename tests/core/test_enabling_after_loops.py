"""`enabled` never uses the value that a variable had before a `for` or `send` changed it."""

from __future__ import annotations

from pathlib import Path

import pytest
from written import write

import spectrace
from spectrace.core.base.errors import BindError

SPEC = """
record Cell(full: bool)
message Note
var at: 0..1 = 0
var copy: 0..1 = 0
var cells: seq[Cell, 2] = [Cell(false), Cell(false)]
action Fill
    require at == 0
    for i in 0..0
        at += 1
    send Note
    {}
invariant Can: (enabled Fill) == (at == 0)
terminal: true
"""


@pytest.mark.parametrize(
    "lines",
    [
        ["cells[at].full := true", "require cells[1].full"],
        ["cells[in_flight].full := true", "require cells[1].full"],
        ["cells[1 if sent Note else 0].full := true", "choose c in cells where c.full"],
        ["copy := at", "cells[copy].full := true", "require cells[1].full"],
    ],
)
def test_a_condition_that_depends_on_the_change_is_refused(
    tmp_path: Path, lines: list[str]
) -> None:
    with pytest.raises(BindError, match="cannot determine whether `Fill` is enabled"):
        spectrace.bind(write(tmp_path, SPEC.format("\n    ".join(lines))))


def test_other_conditions_are_decided(tmp_path: Path) -> None:
    lines = ["cells[at].full := true", "require copy == 0", "copy := at"]
    file = write(tmp_path, SPEC.format("\n    ".join(lines)))
    assert spectrace.check(file, engine="python").verdict == "holds"
