"""What a saved TLA+ search keeps beside its states."""

import json
from pathlib import Path

import pytest
from tla_text import module_text

import spectrace
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching.checkpoint import CheckpointError
from spectrace.core.engines.native.tla import saving

pytestmark = pytest.mark.verdict

COUNTER = r"""VARIABLES x, name
ASSUME TLCSet(1, 0)
Init == x = 0 /\ name = "idle"
Printed == PrintT(TLCGet(1))
Next == x < 5 /\ x' = x + 1 /\ name' = "busy" /\ (x = 0 => TLCSet(1, 7))
"""


@pytest.fixture
def module(tmp_path: Path) -> Path:
    module = tmp_path / "Test.tla"
    module.write_text(module_text(COUNTER))
    config = "INIT Init NEXT Next CHECK_DEADLOCK FALSE POSTCONDITION Printed"
    module.with_suffix(".cfg").write_text(config)
    assert spectrace.check(module, save=tmp_path / "saved", max_depth=2).verdict == "unknown"
    return module


def test_the_registers_go_on_from_their_saved_values(module: Path) -> None:
    result = spectrace.check(module, resume=module.parent / "saved")
    assert (result.verdict, result.distinct_states) == ("holds", 6)
    assert result.printed == ["7"]


def test_strings_with_other_ids_are_refused(module: Path, monkeypatch) -> None:
    adopt = saving.adopt_atoms

    def adopt_shifted(machine, listed) -> bool:
        return adopt(machine, ([*listed[0], (0, "another")], listed[1]))

    monkeypatch.setattr(saving, "adopt_atoms", adopt_shifted)
    with pytest.raises(CheckpointError, match="the order of the model's strings has changed"):
        spectrace.check(module, resume=module.parent / "saved")


@pytest.mark.parametrize(
    ("values", "texts", "forms"),
    [
        ({"texts": ["a"]}, ["a"], h.FUNCTIONS_BY_ID),
        ({"texts": ["a"], "by_id": 0}, ["a"], h.LONG_LAST),
        ({"texts": ["a"], "data": {}, "forms": h.SETS_LAST}, None, h.SETS_LAST),
    ],
    ids=["oldest", "by value", "newest"],
)
def test_what_an_older_format_lacks_is_filled_in(values, texts, forms, tmp_path: Path) -> None:
    (tmp_path / "checkpoint.json").write_text(json.dumps({"search": {saving.FILE: values}}))
    assert saving.read_released_texts(tmp_path) == texts
    assert saving._upgrade(values)["forms"] == forms
    assert saving.read_released_texts(tmp_path / "missing") is None
