"""Failures of drivers that releases have saved are replayed and kept. 0.3.0 wrote no version."""

from __future__ import annotations

import json
import runpy
import shutil
from pathlib import Path

import pytest

import spectrace

pytestmark = pytest.mark.stored
DATA = Path(__file__).parent / "data" / "failures"


@pytest.mark.mostly_slow(every=2)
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


@pytest.mark.parametrize("name", ["Typed", "Untyped"])
def test_failures_of_version_1_are_replayed(name: str, tmp_path: Path) -> None:
    shutil.copytree(DATA / "v1", tmp_path, dirs_exist_ok=True)
    (file,) = tmp_path.glob(f"{name}-*.json")
    released = json.loads(file.read_text())

    driver = f"{DATA}/turnstiles.py:{name}"
    result = spectrace.drive(driver, saved=tmp_path, fixtures={"bug": "free ride"}, shrink=False)
    assert (result.found_by, result.inputs) == ("saved", released[0]["steps"])
    assert all(entry in json.loads(file.read_text()) for entry in released)


@pytest.mark.slow
def test_a_saved_schedule_is_replayed(tmp_path: Path) -> None:
    shutil.copytree(DATA / "v1", tmp_path, dirs_exist_ok=True)
    driver = f"{Path(__file__).parent}/specs/tickets_driver.py:Racy"
    result = spectrace.drive(driver, threads=2, saved=tmp_path)
    assert (result.found_by, result.inputs) == ("saved", ["Buy", "Buy"])


@pytest.mark.slow
def test_a_saved_race_is_replayed(tmp_path: Path) -> None:
    shutil.copytree(DATA / "v1", tmp_path, dirs_exist_ok=True)
    till = runpy.run_path(str(DATA / "tills.py"), run_name="tills")["Till"]
    result = spectrace.race(till, till.sell, till.sell, observe=till.count, saved=tmp_path)
    assert (result.verdict, result.found_by) == ("reject", "saved")


def test_a_failure_of_leading_code_is_replayed(tmp_path: Path) -> None:
    shutil.copytree(DATA / "leading", tmp_path, dirs_exist_ok=True)
    (file,) = tmp_path.glob("*.json")
    (released,) = json.loads(file.read_text())
    driver = Path(__file__).parent / "specs" / "grant_driver.py"
    result = spectrace.drive(str(driver), code_leads=True, saved=tmp_path, shrink=False)
    assert (result.found_by, result.inputs) == ("saved", released["steps"])


def test_a_saved_stall_is_replayed(tmp_path: Path) -> None:
    shutil.copytree(DATA / "stalls", tmp_path, dirs_exist_ok=True)
    (file,) = tmp_path.glob("*.json")
    (released,) = json.loads(file.read_text())
    driver = str(Path(__file__).parent / "specs" / "fetch_driver.py")
    result = spectrace.drive(driver, code_leads=True, saved=tmp_path, shrink=False, steps=10)
    assert result.stalls
    assert (result.found_by, result.inputs) == ("saved", released["steps"])
