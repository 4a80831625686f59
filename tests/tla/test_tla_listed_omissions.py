"""A pass of a TLA+ model lists what the module or its configuration has left unchecked."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from judgements import judgement
from tla_text import module_text

import spectrace

pytestmark = pytest.mark.verdict
DIAL = r"""
CONSTANT Unread
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == x' = (x + 1) % 3 /\ y' = 1
Spec == Init /\ [][Next]_x
Zero == x = 0
Shown == x
"""
BARE = "INIT Init NEXT Next "


def list_reasons(folder: Path, config: str, *gaps: str, **options: Any) -> str:
    (folder / "Test.tla").write_text(module_text(DIAL))
    (folder / "Test.cfg").write_text(f"CONSTANT Unread = 1 {config}")
    result = spectrace.check(folder / "Test.tla", engine="python", **options)
    assert judgement(result) == (("unknown", 20, *gaps) if gaps else ("holds", 0))
    return "\n".join(entry.reason for entry in result.not_checked)


def test_a_subscript_without_all_variables(tmp_path: Path) -> None:
    assert "the subscript omits y" in list_reasons(tmp_path, "SPECIFICATION Spec")


def test_a_property_without_a_temporal_operator(tmp_path: Path) -> None:
    assert "in the initial states only" in list_reasons(
        tmp_path, BARE + "PROPERTY Zero", "property Zero"
    )


def test_a_class_that_would_override_the_module(tmp_path: Path) -> None:
    (tmp_path / "Test.class").touch()
    assert "it is not loaded" in list_reasons(tmp_path, BARE)


def test_a_constant_that_nothing_reads(tmp_path: Path) -> None:
    assert "nothing that is checked reads it" in list_reasons(tmp_path, BARE)


def test_the_states_that_a_view_merges(tmp_path: Path) -> None:
    assert "all but one for each value of the view" in list_reasons(tmp_path, BARE + "VIEW Shown")


def test_initial_states_that_a_constraint_excludes(tmp_path: Path) -> None:
    text = "VARIABLE x\nInit == x \\in 0..1\nNext == x' = x\nZero == x = 0"
    (tmp_path / "Test.tla").write_text(module_text(text))
    (tmp_path / "Test.cfg").write_text(BARE + "CONSTRAINT Zero")
    result = spectrace.check(tmp_path / "Test.tla", engine="python")
    assert (result.cut, result.excluded) == (0, 1)
    assert "beyond the constraint" in [entry.reason for entry in result.not_checked]
