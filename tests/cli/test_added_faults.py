"""The faults that each form of `--faults` adds to those of an instance."""

from __future__ import annotations

import pytest

import spectrace
from spectrace.core.models.loading.given_faults import describe_added, with_faults

SPEC = """protocol pair
network bag capacity 2
message Tick
single process Clock
    action Send
        send Tick
single process Counter
    on Tick
        pass
instance one: fault crash(Clock) <= 3, fault loss <= 3
"""


@pytest.mark.parametrize(
    ("faults", "added"),
    [
        ("crash", "crash(Counter) <= 1"),
        ("crash(Clock)", "crash(Clock) <= 1"),
        ("leader", "crash(Counter) <= 1"),
        ("loss", "loss <= 1"),
        ("loss=0.1", ""),
        ("loss <= 2 = 0.1", "loss <= 2"),
        ("duplicate=0.1", "duplication <= 1"),
        ("duplicate=0", ""),
        ("torn, delay=0.1, drift", ""),
        (["loss(Tick) <= 2", "stop(Clock)"], "loss(Tick) <= 2, stop(Clock) <= 1"),
        ("stop(Clock), stop(Clock) <= 1", "stop(Clock) <= 1"),
    ],
    ids=str,
)
def test_only_a_fault_that_is_named_for_a_search_replaces_a_budget(faults, added) -> None:
    assert describe_added(with_faults(spectrace.load(SPEC), None, faults), "one") == added


@pytest.mark.parametrize(
    ("spec", "faults", "message"),
    [
        (SPEC, "disconnect(Clock)", "this fault has no argument"),
        (SPEC, "leader(Clock)", "this fault has no argument"),
        (SPEC, "loss <= 1, loss <= 2", "this fault is given twice"),
        ("protocol p\nvar n: bool = true\n", "crash", "it names no process"),
    ],
    ids=["argument", "timed", "twice", "no process"],
)
def test_faults_that_are_refused(spec: str, faults: str, message: str) -> None:
    with pytest.raises(spectrace.UsageError, match=message):
        with_faults(spectrace.load(spec), None, faults)


def test_a_partition_keeps_a_declared_budget_of_breaks() -> None:
    text = SPEC.replace("bag capacity 2", "tcp").replace("loss", "disconnect")
    assert describe_added(with_faults(spectrace.load(text), None, "partition"), "one") == ""
