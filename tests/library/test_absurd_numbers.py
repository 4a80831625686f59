"""Numbers that would exhaust the machine, or stop simulated time, are refused before any work."""

from __future__ import annotations

from typing import Any

import pytest

import spectrace
from spectrace.cli import run

REFUSED: list[tuple[str, str, dict[str, Any], str]] = [
    ("run", "zab", {"nodes": 10**7}, "--nodes"),
    ("run", "zab", {"nodes": 10**6000}, "--nodes"),
    ("run", "zab", {"clients": 10**7}, "--clients"),
    ("run", "zab", {"sizes": {"Server": 10**7}}, "at most 10,000 nodes"),
    ("run", "quorum_register", {"clients": 50_000}, "at most 10,000 nodes"),
    ("run", "zab", {"faults": {"crash": 1e-20}}, "out of range"),
    ("run", "zab", {"faults": {"leader": 1e-20}}, "out of range"),
    ("run", "zab", {"faults": {"drift": 7}}, "out of range"),
    ("run", "raft", {"timers": {"Heartbeat": 1e-20}}, "1e-20 seconds"),
    ("compare", "zab", {"nodes": 10**7}, "--nodes"),
    ("compare", "zab", {"sizes": {"Server": 10**7}}, "at most 10,000 nodes"),
    ("compare", "zab", {"seed": range(10**30)}, "but the limit is"),
]


@pytest.mark.parametrize(("function", "spec", "given", "message"), REFUSED, ids=range(len(REFUSED)))
def test_refused(function: str, spec: str, given: dict[str, Any], message: str) -> None:
    with pytest.raises(spectrace.UsageError, match=message):
        getattr(spectrace, function)(spec, **given)


@pytest.mark.parametrize(
    "words",
    [["run", "two_phase_commit", "--nodes", "300"], ["compare", "zab", "--seed", "7" * 4400]],
    ids=["processes", "seed"],
)
def test_refused_on_the_command_line(words: list[str]) -> None:
    assert run(words) == 1


@pytest.mark.slow
def test_huge_seeds_and_limits_work() -> None:
    huge = 10**25
    assert spectrace.run("two_phase_commit", seed=huge, duration=1).verdict == "nothing_found"
    result = spectrace.check("two_phase_commit", max_states=huge, max_memory=huge, time_limit=huge)
    assert result.verdict == "holds"
