"""Failures of drivers that 0.3.0 has saved, without a version, are replayed and kept."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

import spectrace

DATA = Path(__file__).parent / "data" / "failures"


@pytest.mark.parametrize("name", ["Typed", "Untyped"])
def test_saved_failures_are_replayed_and_kept(name: str, tmp_path: Path) -> None:
    shutil.copytree(DATA, tmp_path, dirs_exist_ok=True)
    (file,) = tmp_path.glob(f"{name}-*.json")
    released = json.loads(file.read_text())
    assert not any("version" in entry for entry in released)

    driver = f"{tmp_path}/turnstiles.py:{name}"
    for bug, entry in zip(["free ride", "overflow"], released, strict=True):
        result = spectrace.drive(driver, saved=tmp_path, fixtures={"bug": bug}, shrink=False)
        assert (result.found_by, result.inputs) == ("saved", entry["steps"])
        assert (result.saved_in, result.warnings) == (file, [])
        kept = json.loads(file.read_text())
        assert all(any(old.items() < new.items() for new in kept) for old in released)
        assert {entry["version"] for entry in kept} == {1}
