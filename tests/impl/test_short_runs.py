"""The short runs of `run --simulate`: what they find, and what they must not do."""

from __future__ import annotations

import random
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace_impl.runtime.simulation import exploration

WORK_PER_SECOND = exploration.WORK_PER_SECOND  # before the fixture `only_timed_runs`
FAULTS = "crash,partition,loss,duplicate"
TILL = """protocol till
network {network}
message Pay(n: 1..2)
single process Buyer
    durable paid: 0..2 = 0
    durable gave_up: bool = false
    action Buy
        require paid < 2
        paid += 1
        send Pay(paid)
    action GiveUp
        require not gave_up
        gave_up := true
single process Till
    durable got: seq[1..2, 3] = []
    durable boots: 0..2 = 0
    on Pay(n)
        require len(got) < 3
        got += [n]
    on restart
        boots := min(boots + 1, 2)
invariant Claim: {claim}
terminal: true
instance one: {items}
"""
IN_ORDER = "got != [2, 1]"
ONCE = "got != [1, 1]"
PATIENT = "gave_up implies len(got) == 2"


def write_till(folder: Path, claim: str, network: str = "bag", items: str = "bound true") -> Path:
    spec = folder / "till.spec"
    spec.write_text(TILL.format(network=network, claim=claim, items=items))
    return spec


def explore(spec: Path, **options: Any) -> Any:
    return spectrace.run(spec, **{"explore": 40, "duration": 2} | options)


def test_by_default_a_rare_order_is_found_shrunk_and_repeated(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(exploration, "WORK_PER_SECOND", WORK_PER_SECOND)
    spec = write_till(tmp_path, IN_ORDER)
    assert spectrace.run(spec, explore=0).verdict == "nothing_found"
    run = spectrace.run(spec)
    assert len(run.trace) == len(spectrace.check(spec, engine="python").trace) == 4
    assert "Claim is violated at step 4" in str(run) and "got = [2, 1]" in str(run)
    assert str(spectrace.run(spec, explore=run.data()["exploration"]["runs"])) == str(run)


def test_an_invariant_on_an_unwritten_ghost_is_not_listed_as_checked(tmp_path: Path) -> None:
    spec = write_till(tmp_path, "not left", items="quits = false")
    text = spec.read_text().replace("require not gave_up", "require quits\n        left := true")
    spec.write_text(
        text.replace("message Pay", "param quits: bool\nghost left: bool = false\nmessage Pay")
    )
    run = explore(spec, explore=0, strict=True)
    assert run.exit == 0 and "properties checked" not in str(run)
    assert "switched off" in {x.subject: x.reason for x in run.not_checked}["Claim"]


def test_what_only_a_short_run_leaves_out_is_listed(tmp_path: Path) -> None:
    total = "sum(n for n in range(10000000 * (got[0] - 1)))"
    spec = write_till(tmp_path, f"len(got) < 2 or sent Pay(1) or {total} >= 0")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("spectrace_impl.records.conditions.MAX_WORK", 1000)
        assert "properties checked: Claim" in str(explore(spec, explore=0))
        run = explore(spec, strict=True)
    assert run.exit == 20 and "in short run" in str(run) and "checked: Claim\n" not in str(run)


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("seed", range(24))
@pytest.mark.mostly_long(every=4)
def test_short_runs_agree_with_check_and_validate(tmp_path: Path, seed: int) -> None:
    rng = random.Random(seed)
    claim = rng.choice([IN_ORDER, ONCE, "got != [2]", "boots < 2", "boots == 0 or got != [1]"])
    network = rng.choice(["set", "bag", "fifo"])
    items = [rng.choice(["bound paid <= len(got) + 1", "bound paid' == paid or not gave_up"])]
    items += ["fault loss <= 1", "fault duplication <= 1"] if network != "set" else []
    items = [
        f"fault crash(Till) <= {rng.randint(1, 2)}",
        *rng.sample(items, rng.randint(0, len(items))),
    ]
    spec = write_till(tmp_path, claim, network, "\n    ".join(items))
    record = tmp_path / "run.ndjson"
    run = explore(spec, faults=FAULTS, seed=seed, record=record, explore=80, duration=0.01)
    assert run.outcome.exploration.has_failed == (
        spectrace.check(spec, engine="python").verdict == "violated"
    )
    validated = spectrace.validate(spec, record)
    assert run.failed_at in (None, validated.found.steps - validated.found.starts)
    assert (validated.data()["diagnosis"] or {}).get("property") == run.property


@pytest.mark.parametrize(
    ("claim", "network", "items", "fault"),
    [
        (ONCE, "set", "bound true", "duplication"),
        ("got != [2]", "fifo", "fault loss <= 1", "loss"),
        ("boots == 0", "bag", "fault crash(Till) <= 1", "crash"),
    ],
)
def test_only_the_faults_that_were_asked_for(
    tmp_path: Path, claim: str, network: str, items: str, fault: str
) -> None:
    spec = write_till(tmp_path, claim, network, items)
    assert explore(spec, faults="partition").verdict == "nothing_found"
    assert explore(spec, faults=fault).outcome.exploration.has_failed


@pytest.mark.parametrize(
    ("timers", "faults", "fails"),
    [
        ({"GiveUp": "never"}, "partition", False),
        ({"GiveUp": 1, "Buy": "eager"}, "", False),
        ({"GiveUp": 1, "Buy": "0..400ms"}, "", False),
        ({"GiveUp": 1, "Buy": "0..600ms"}, "", True),
        ({"GiveUp": 1, "Buy": "eager"}, "partition", True),
        ({"GiveUp": 1}, "", True),
    ],
)
def test_stated_timers_are_kept(tmp_path: Path, timers: Any, faults: str, fails: bool) -> None:
    run = explore(write_till(tmp_path, PATIENT), timers=timers, faults=faults)
    assert run.outcome.exploration.has_failed == fails


def test_only_the_timed_run_leaves_the_bound_and_says_so(tmp_path: Path) -> None:
    spec = write_till(tmp_path, "len(got) < 2", items="bound paid < 2")
    record = tmp_path / "run.ndjson"
    run = explore(spec, record=record, timers={"GiveUp": "never"})
    assert run.verdict == "violated" and not run.outcome.exploration.has_failed
    for result in (run, spectrace.validate(spec, record)):
        assert "outside the instance's `bound`, first at step 3" in str(result)


@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("seed", range(64))
@pytest.mark.mostly_long(every=4)
def test_a_failure_beyond_the_instance_fails_and_says_so(tmp_path: Path, seed: int) -> None:
    """The timed run is bound to overflow `paid`, or to crash the till unless that is exempt."""
    rng = random.Random(seed)
    overflows = rng.random() < 0.5
    bounds = ["paid <= 1", "paid <= 3", "paid' == paid or not gave_up", "paid >= 3 or not gave_up"]
    crashing = rng.sample(["Buyer", "Till"], rng.randint(0, 2))
    items = [f"bound {rng.choice(bounds)}", *(f"fault crash({name}) <= 1" for name in crashing)]
    spec = write_till(tmp_path, "true" if overflows else "boots == 0", items="\n    ".join(items))
    if overflows:
        spec.write_text(spec.read_text().replace("require paid < 2", "require true"))
    declared = rng.sample(["action", "crash *", "crash Buyer", "crash Till"], 2)
    is_spared = "crash Till" in declared and "Till" not in crashing
    record = tmp_path / "run.ndjson"
    options = {"faults": "crash=0.5", "duration": 12, "explore": rng.choice([0, 8]), "seed": seed}

    run = explore(spec, **options, not_checked=declared, record=record)

    assert run.exit == (75 if overflows else 0 if is_spared else 12)
    assert bool(spectrace.validate(spec, record).exit) == bool(run.exit)
    if spectrace.check(spec, engine="python").verdict != "holds":
        assert run.exit
    elif run.exit:
        assert not run.outcome.exploration.has_failed or not (crashing or overflows)
        assert ("`bound`" if overflows else "--not-checked 'crash Till'") in str(run)
    else:
        assert "crash Till" in [x.subject for x in run.not_checked]


def test_an_overflow_that_only_a_short_run_has_is_listed(tmp_path: Path) -> None:
    spec = write_till(tmp_path, "true", items="bound paid <= 3")
    spec.write_text(spec.read_text().replace("require paid < 2", "require true"))
    assert spectrace.check(spec, engine="python").exit == 75
    run = explore(spec, explore=5, duration=0.01, strict=True)
    assert run.exit == 20 and "3 does not fit `paid`" in str(run)


def test_a_node_that_could_not_restart_does_not_crash(tmp_path: Path) -> None:
    spec = write_till(tmp_path, "boots < 2")
    spec.write_text(
        spec.read_text().replace("on restart", "on restart\n        require boots == 0")
    )
    run = explore(spec, faults="crash=0.1", duration=9)
    assert run.verdict == "nothing_found" and run.outcome.counts["restart Till"] == 1


@pytest.mark.parametrize("network", ["bag", "fifo"])
def test_a_dead_end_of_a_short_run_fails_a_strict_run(tmp_path: Path, network: str) -> None:
    spec = write_till(tmp_path, "true\nliveness Sorted: eventually got == [1, 2]", network)
    reasons = [x.reason for x in explore(spec).not_checked if x.subject == "Sorted"]
    assert ["gets stuck" in x for x in reasons] == [True] * (network == "bag")


def test_a_fault_of_a_short_run_counts_as_tried(tmp_path: Path) -> None:
    spec = write_till(tmp_path, "true", items="fault loss <= 1")
    for runs in (0, 40):
        entries = explore(spec, faults="loss=0.0001", explore=runs).not_checked
        assert any(x.subject == "loss" for x in entries) == (runs == 0)


def test_short_runs_do_not_change_a_passing_timed_run(tmp_path: Path) -> None:
    spec = write_till(tmp_path, "paid <= 2", items="fault loss <= 1")
    for runs in (0, 9):
        explore(spec, explore=runs, faults=FAULTS, record=tmp_path / str(runs))
    assert (tmp_path / "0").read_bytes() == (tmp_path / "9").read_bytes()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("spec", "instance", "clients"), [("raft", "any_log", 3), ("paxos", "disjoint_quorums", 0)]
)
@pytest.mark.long_except("paxos-disjoint_quorums-0")
def test_shipped_bugs(tmp_path: Path, spec: str, instance: str, clients: int) -> None:
    record = tmp_path / "run.ndjson"
    run = spectrace.run(spec, instance, clients=clients, faults=FAULTS, explore=300, record=record)
    assert run.outcome.exploration.has_failed and len(run.trace) < 60
    assert not clients or "ClientRequest(client" in str(run)
    rejection = spectrace.validate(spec, record).found
    assert (rejection.rejected.property, rejection.steps) == (run.property, run.outcome.steps)


@pytest.mark.slow
def test_the_queue_of_zab_is_lifted_only_where_there_is_one() -> None:
    run = spectrace.run("zab", "in_order", clients=3, faults=FAULTS, duration=2, explore=10)
    assert run.verdict == "nothing_found"
    assert spectrace.run("zab", duration=0.01).plan.nodes.instance.sizes["queue"] == 0


def test_an_accepted_record_names_the_properties_that_held(tmp_path: Path) -> None:
    spec, record = write_till(tmp_path, ONCE), tmp_path / "run.ndjson"
    explore(spec, explore=0, record=record)
    assert "properties that held in this run: Claim" in str(spectrace.validate(spec, record))
