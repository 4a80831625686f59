"""Each bug that can be put into the runtime is found by the listed checks, and nothing is found
without a bug.

A check is "spec" (each step is compared with the spec during the run), "record" (the record of an
unchecked run is validated), or the name of a property: an invariant of the spec, `Linearizable`, or
a guarantee of the lock.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from shipped import load
from tiers import chunks

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.logs.files.lines import Log
from spectrace_impl.records.record import validate_record
from spectrace_impl.runtime.plan import ClusterPlan, make_plan
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.simulation.bugs import BUGS, simulator_class
from spectrace_impl.runtime.simulation.clients import WORKLOADS
from spectrace_impl.runtime.simulation.faults import parse_faults
from spectrace_impl.runtime.simulation.shadow import Shadow


@dataclass(frozen=True)
class Scenario:
    """The settings of a run in which a bug has an effect."""

    spec: str = "raft"
    workload: str = "store"
    faults: str = "crash=0.5,partition=1,loss=0.1,duplicate,drift,delay"
    seconds: float = 6
    clients: int = 4


RAFT = Scenario()
ZAB = Scenario("zab")
LOCK = Scenario(workload="lock", faults="loss,drift,delay", seconds=5, clients=3)
LOSSY = Scenario(faults="loss=0.3,delay")

CAUGHT: dict[str, tuple[Scenario, set[str]]] = {
    "unsynced_variable": (RAFT, {"spec", "record"}),
    "lost_write": (RAFT, {"spec", "record"}),
    "sent_before_sync": (RAFT, {"spec", "record"}),
    "torn_write": (RAFT, {"spec", "record"}),
    "old_snapshot": (RAFT, {"spec", "record"}),
    "kept_across_crash": (RAFT, {"spec", "record"}),
    "altered_message": (RAFT, {"spec", "record"}),
    "wrong_node": (RAFT, {"spec", "record"}),
    "vote_counted_twice": (RAFT, {"spec", "record"}),
    "delivered_twice": (ZAB, {"spec", "record"}),
    "overtaken": (ZAB, {"spec", "record"}),
    "interleaved": (RAFT, {"spec", "record"}),
    "half_a_step": (RAFT, {"spec", "record"}),
    "false_guard": (RAFT, {"spec", "record"}),
    "duplicate_command": (LOSSY, {"Linearizable", "record"}),
    "forgotten_session": (RAFT, {"Linearizable", "record"}),
    "torn_transaction": (RAFT, {"Linearizable", "record"}),
    "unfenced": (LOCK, {"NothingLost", "record"}),
    "stale_read": (RAFT, {"Linearizable", "record"}),
    "early_answer": (RAFT, {"Linearizable", "record"}),
    "out_of_order": (RAFT, {"Linearizable", "record"}),
    "skipped_entry": (RAFT, {"Linearizable", "record"}),
    "clock_backwards": (LOCK, {"MutualExclusion", "record"}),
    "clock_forwards": (LOCK, {"MutualExclusion", "record"}),
    "new_number": (RAFT, {"Linearizable", "record"}),
}
SEEDS = 12  # the most seeds that are tried for one bug


def test_every_bug_is_listed() -> None:
    assert CAUGHT.keys() == BUGS.keys() and len(BUGS) >= 15


@cache
def plan_of(spec: str) -> ClusterPlan:
    return make_plan(load(spec), None, 3)


def failed_checks(bug: str | None, scenario: Scenario, seed: int) -> set[str]:
    """The checks that fail during a run."""
    plan = plan_of(scenario.spec)
    run = simulator_class(bug)(
        plan,
        seed,
        parse_faults(scenario.faults),
        None,
        Shadow(plan),
        scenario.clients,
        WORKLOADS[scenario.workload],
    )
    outcome = run.run(scenario.seconds)
    assert outcome.fault is None
    if outcome.finding is None:
        return set()
    return {"spec" if outcome.finding.kind == "divergence" else outcome.finding.name}


def validated_record(bug: str | None, scenario: Scenario, seed: int, file: Path) -> set[str]:
    """{"record"} if the validation of the record finds the bug."""
    plan = plan_of(scenario.spec)
    with file.open("wb") as out:
        args: Any = (None, scenario.clients, WORKLOADS[scenario.workload])
        simulator_class(bug)(
            plan, seed, parse_faults(scenario.faults), Recorder(plan, out.write), *args
        ).run(scenario.seconds / 2)
    return (
        {"record"}
        if validate_record(plan.nodes.instance.model, [Log(str(file))]).verdict == "reject"
        else set()
    )


def checks_that_find(
    bug: str | None, scenario: Scenario, wanted: set[str], seeds: range, folder: Path
) -> set[str]:
    """The checks that find a bug with some seed.

    Stops as soon as all `wanted` checks have found it.
    """
    out: set[str] = set()
    for seed in seeds:
        if wanted - {"record"} - out:
            out |= failed_checks(bug, scenario, seed)
        if "record" in wanted - out:
            out |= validated_record(bug, scenario, seed, folder / "record.ndjson")
        if wanted <= out:
            break
    return out


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=12)
@pytest.mark.parametrize("bug", BUGS)
def test_a_bug_is_found(bug: str, tmp_path: Path) -> None:
    scenario, wanted = CAUGHT[bug]
    assert wanted <= checks_that_find(bug, scenario, wanted, range(SEEDS), tmp_path)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("bug", BUGS)
@pytest.mark.parametrize("seed", chunks(2))
def test_run_and_validate_agree(bug: str, seed: int, tmp_path: Path) -> None:
    scenario, _ = CAUGHT[bug]
    record = tmp_path / "record.ndjson"
    options = {
        "faults": scenario.faults,
        "clients": scenario.clients,
        "workload": scenario.workload,
    }
    result = spectrace.run(
        scenario.spec, nodes=3, seed=seed, duration=2, bug=bug, record=record, explore=0, **options
    )
    validated = spectrace.validate(scenario.spec, record)
    # A step may write the very value that the bug has kept. Then only the record lacks a change.
    if bug == "kept_across_crash" and "does not record the change" in str(validated):
        return
    assert bool(result.exit) == bool(validated.exit), (seed, str(result), str(validated))


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("scenario", [RAFT, ZAB, LOCK, LOSSY], ids=["raft", "zab", "lock", "lossy"])
def test_without_a_bug_nothing_is_found(scenario: Scenario, tmp_path: Path) -> None:
    assert checks_that_find(None, scenario, {"record", "anything"}, range(1), tmp_path) == set()


@pytest.mark.long(reason="more seeds of the test above")
@pytest.mark.parametrize("first_seed", range(100, 400, 30))
@pytest.mark.parametrize("scenario", [RAFT, ZAB, LOCK, LOSSY], ids=["raft", "zab", "lock", "lossy"])
def test_without_a_bug_nothing_is_ever_found(
    scenario: Scenario, first_seed: int, tmp_path: Path
) -> None:
    assert (
        checks_that_find(
            None, scenario, {"record", "anything"}, range(first_seed, first_seed + 30), tmp_path
        )
        == set()
    )


def test_an_unknown_bug_is_refused() -> None:
    with pytest.raises(UsageError, match="no such bug"):
        simulator_class("lost_writ")
