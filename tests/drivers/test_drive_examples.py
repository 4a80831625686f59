"""The drivers in examples/ for libraries from PyPI."""

from __future__ import annotations

from importlib.metadata import version
from typing import Any
from unittest import mock

import pytest
from called import REPO

import spectrace
from spectrace.drivers.process.loading import load_driver

EXAMPLES = REPO / "examples"


def drive(target: str, bug: str | None = None, **options: Any) -> Any:
    with load_driver(str(EXAMPLES / target)) as driver:
        members = {"bug": bug} if bug else {}
        return spectrace.drive(type("Example", (driver,), members), saved=False, **options)


@pytest.mark.slow
@pytest.mark.parametrize("spec", sorted(EXAMPLES.rglob("*.spec")), ids=lambda spec: spec.stem)
def test_the_specs_hold(spec) -> None:
    assert spectrace.test(spec).exit == 0


@pytest.mark.slow
def test_aiorwlock_leaves_a_reader_asleep_behind_a_cancelled_writer() -> None:
    result = drive("drive_aiorwlock.py:Lock", steps=1000)
    assert "a wake-up is lost" in result.failure.text
    assert len(result.inputs) == 4 and any(step.startswith("Cancel") for step in result.inputs)


@pytest.mark.slow
def test_aiorwlock_is_corrupted_by_a_cancelled_waiter_until_it_was_fixed() -> None:
    result = drive("drive_aiorwlock.py:Races", steps=1000)
    assert result.verdict == {"1.4.0": "reject", "1.5.1": "accept"}[version("aiorwlock")]


@pytest.mark.slow
def test_aiorwlock_is_correct_without_cancellation() -> None:
    with load_driver(str(EXAMPLES / "drive_aiorwlock.py:Lock")) as driver:
        patient = type("Patient", (driver,), {"skip": ["Cancel"]})
        assert spectrace.drive(patient, steps=500, saved=False).verdict == "accept"


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("file", ["drive_async_lru.py", "drive_cachetools.py"])
def test_the_caches_take_every_transition(file: str) -> None:
    result = drive(file, steps=500, strict=True)
    assert result.exit == 0 and result.transitions_taken == result.transitions


@pytest.mark.slow
def test_pysyncobj_follows_its_spec() -> None:
    result = drive("drive_pysyncobj.py", steps=2000, tour=False)
    assert result.verdict == "accept", result
    assert {"Elect", "Append", "Work", "on NextIndex"}.isdisjoint(result.never_taken)


@pytest.mark.verdict
@pytest.mark.slow
def test_pysyncobj_is_rejected_if_it_forgets_its_vote() -> None:
    with mock.patch("pysyncobj.journal.FileJournal.getVotedForNodeId", return_value=None):
        result = drive("drive_pysyncobj.py", steps=2000, tour=False, shrink=False)
    assert result.failure.text == "`vote` differs" and "crashes" in result.inputs[-1]


@pytest.mark.slow
def test_redis_increments_twice_unless_it_has_no_retries() -> None:
    pytest.importorskip("redis")
    result = drive("drive_redis_retry.py:Retrying", code_leads=True, shrink=False)
    assert result.violation == "AtMostOnce" and "INCRBY" in str(result)
    assert drive("drive_redis_retry.py:Careful", code_leads=True, steps=300, strict=True).exit == 0
