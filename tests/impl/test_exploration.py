"""The exploration of `run --simulate`: what it finds, and what it must not do."""

from __future__ import annotations

import random
import time
from pathlib import Path
from typing import Any

import pytest
from tiers import chunks, long

import spectrace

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
METER = """protocol meter
param most: int = 3
single process Meter
    durable n: int = 0
    action Tick
        require n < most
        n += 1
"""
PURSES = """protocol purses
sort Purse
process Purse
    durable coins: 0..5 in 1..5
    action Spend
        require coins > 0
        coins -= 1
        total -= 1
ghost total: int = sum(coins[p] for p in Purse)
invariant Counted: total == sum(coins[p] for p in Purse)
instance three: Purse = 3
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


def test_by_default_a_rare_order_is_found_shrunk_and_repeated(tmp_path: Path) -> None:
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
    run = explore(spec, explore=0, strict=True, record=tmp_path / "r")
    assert "held" not in str(spectrace.validate(spec, tmp_path / "r"))
    assert run.exit == 20 and "checked: no property" in str(run)
    assert "switched off" in {x.subject: x.reason for x in run.not_checked}["Claim"]


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", chunks(24, always=6))
def test_the_exploration_agrees_with_check_and_validate(tmp_path: Path, seed: int) -> None:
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
    ("claim", "network", "items"),
    [
        (ONCE, "set", "bound true"),
        ("got != [2]", "fifo", "fault loss <= 1"),
        ("boots == 0", "bag", "fault crash(Till) <= 1"),
    ],
)
def test_the_faults_of_the_instance_need_no_flag(
    tmp_path: Path, claim: str, network: str, items: str
) -> None:
    run = explore(write_till(tmp_path, claim, network, items))
    assert run.outcome.exploration.has_failed and run.data()["within_instance"] is True
    assert run.lines()[2] == "  the instance allows this behaviour"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("items", "kind"), [("bound true", "fault"), ("fault crash(Till) <= 1", "budget")]
)
def test_a_crash_beyond_the_instance_is_named(tmp_path: Path, items: str, kind: str) -> None:
    spec = write_till(tmp_path, "boots < 2", items=items)
    assert explore(spec).verdict == "nothing_found"
    run = explore(spec, faults="crash=0.2", duration=20, not_checked=["crash Buyer"])
    departure = run.data()["departure"]
    assert run.outcome.exploration.has_failed == (kind == "fault")
    assert (departure["kind"], departure["subject"]) == (kind, "crash Till")
    crashes = [n for n, step in enumerate(run.trace, 1) if step.kind == "crash"]
    assert departure["step"] == crashes[kind == "budget"]
    assert run.data()["within_instance"] is False and departure["reason"] in run.lines()[2]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("timers", "faults", "fails"),
    [
        ({"GiveUp": "never"}, "partition", False),
        ({"GiveUp": 1, "Buy": "eager"}, "", False),
        ({"GiveUp": 1, "Buy": "0..400ms"}, "", False),
        ({"GiveUp": 1, "Buy": "0..600ms"}, "", True),
        ({"GiveUp": 1, "Buy": "eager"}, "partition", True),
        ({"GiveUp": 1}, "", True),
        ({"GiveUp": 1, "Buy": "0..400ms"}, "drift=0.1", True),
    ],
)
def test_stated_timers_are_kept(tmp_path: Path, timers: Any, faults: str, fails: bool) -> None:
    run = explore(write_till(tmp_path, PATIENT), timers=timers, faults=faults)
    assert run.outcome.exploration.has_failed == fails
    assert fails or ("(Claim), but the stated timers rule it out" in str(run) and run.exit == 0)


def test_only_the_timed_run_leaves_the_bound_and_says_so(tmp_path: Path) -> None:
    spec = write_till(tmp_path, "len(got) < 2", items="bound paid < 2")
    record = tmp_path / "run.ndjson"
    run = explore(spec, record=record, timers={"GiveUp": "never"})
    assert run.verdict == "violated" and not run.outcome.exploration.has_failed
    for result in (run, spectrace.validate(spec, record)):
        assert "outside the instance's `bound`, first at step 3" in str(result)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", chunks(64, always=8))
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
        assert run.data()["within_instance"] is False and "outside the instance" in run.lines()[2]
    else:
        assert "crash Till" in [x.subject for x in run.not_checked]


def test_an_overflow_within_the_bound_fails(tmp_path: Path) -> None:
    spec = write_till(tmp_path, "true", items="bound paid <= 3")
    spec.write_text(spec.read_text().replace("require paid < 2", "require true"))
    assert spectrace.check(spec, engine="python").exit == 75
    run = explore(spec, explore=5, duration=0.01, strict=True)
    assert run.exit == 75 and "3 does not fit `paid`" in str(run)


def test_a_node_that_could_not_restart_does_not_crash(tmp_path: Path) -> None:
    spec = write_till(tmp_path, "boots < 2")
    spec.write_text(
        spec.read_text().replace("on restart", "on restart\n        require boots == 0")
    )
    run = explore(spec, faults="crash=0.1", duration=9)
    assert run.verdict == "nothing_found" and run.outcome.counts["restart Till"] == 1


@pytest.mark.parametrize("network", ["bag", "fifo"])
def test_a_hang_fails_a_run_with_its_steps(tmp_path: Path, network: str) -> None:
    spec = write_till(tmp_path, "true\nliveness Sorted: eventually got == [1, 2]", network)
    record = tmp_path / "run.ndjson"
    run = explore(spec, record=record)
    assert run.exit == (13 if network == "bag" else 0)
    if run.exit:
        assert run.trace.states[-1]["got"] == (2, 1) and "then stutter forever" in str(run)
        assert "satisfied" not in str(run) and "Till" in run.draw("mermaid")
        assert spectrace.validate(spec, record).found.steps == len(run.trace) + 2
        assert explore(spec, strict=True, not_checked=["Sorted"]).exit == 0


@pytest.mark.slow
@pytest.mark.parametrize(("settings", "code"), [("", 20), ('[sizes]\nmost = "unbounded"', 0)])
def test_a_deadlock_at_a_limit_that_the_settings_lift(
    tmp_path: Path, settings: str, code: int
) -> None:
    spec = tmp_path / "meter.spec"
    spec.write_text(METER)
    spec.with_suffix(".run.toml").write_text(settings)
    assert spectrace.run(spec, strict=True).exit == code


@pytest.mark.slow
def test_a_finite_instance_may_finish_before_its_duration(tmp_path: Path) -> None:
    spec = METER + "terminal: n == most\n"
    assert spectrace.run(spec, strict=True).exit == 0
    assert spectrace.run(spec, strict=True, duration=60).exit == 0


@pytest.mark.slow
def test_a_slow_processor_changes_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    expected = spectrace.run("paxos", "amnesia").data()
    for name in ("process_time", "thread_time"):
        monkeypatch.setattr(time, name, lambda clock=getattr(time, name): 1000 * clock())
    assert expected["verdict"] == "violated"
    assert spectrace.run("paxos", "amnesia").data() == expected


def test_each_handler_of_a_message_can_run(tmp_path: Path) -> None:
    spec = write_till(tmp_path, "true")
    spec.write_text(spec.read_text().replace("    on restart", "    on Pay(_)"))
    spec.write_text(spec.read_text().replace("Claim: true", "Claim: boots != 1 or got == []"))
    assert {explore(spec, explore=0, seed=seed).exit for seed in range(8)} == {0, 12}


@pytest.mark.parametrize("timer", ["eager", "10ms"])
def test_a_ghost_begins_with_the_values_that_the_nodes_have_drawn(
    tmp_path: Path, timer: str
) -> None:
    record = tmp_path / "run.ndjson"
    run = spectrace.run(PURSES, timers={"Spend": timer}, duration=1, explore=0, record=record)
    assert run.verdict == "nothing_found" and run.outcome.counts["Spend"] > 3
    assert spectrace.validate(PURSES, record).verdict == "accept"


@pytest.mark.slow
@pytest.mark.parametrize("check", [long(True), False])
def test_a_flaw_that_only_clients_see(check: bool) -> None:
    spec = Path(__file__).parent / "own/hasty_reads.spec"
    run = spectrace.run(spec, clients=3, check=check, seed=11)
    assert run.property == "Linearizable" and "found in a short run" in str(run)
    assert len(run.trace) == run.failed_at
    # It takes 171 without LAG_CHANCE, and 5 without PACES.
    assert run.data()["exploration"]["short_runs"] <= 3
    assert spectrace.run(spec, sizes={"writes_back": True}, clients=3, duration=1).exit == 0


def test_a_fault_of_a_walk_counts_as_tried(tmp_path: Path) -> None:
    spec = write_till(tmp_path, "true", items="fault loss <= 1")
    for runs in (0, 40):
        entries = explore(spec, faults="loss=0.0001", explore=runs).not_checked
        assert any(x.subject == "loss" for x in entries) == (runs == 0)


def test_the_exploration_does_not_change_a_passing_timed_run(tmp_path: Path) -> None:
    spec = write_till(tmp_path, "paid <= 2", items="fault loss <= 1")
    for runs in (0, 9):
        explore(spec, explore=runs, faults=FAULTS, record=tmp_path / str(runs))
    assert (tmp_path / "0").read_bytes() == (tmp_path / "9").read_bytes()


@pytest.mark.slow
def test_the_queue_of_zab_is_lifted_only_where_there_is_one() -> None:
    run = spectrace.run("zab", "in_order", clients=3, faults=FAULTS, duration=2, explore=0)
    assert run.verdict == "nothing_found"
    assert spectrace.run("zab", duration=0.01, explore=0).plan.nodes.instance.sizes["queue"] == 0


def test_an_accepted_record_names_the_properties_that_held(tmp_path: Path) -> None:
    spec, record = write_till(tmp_path, ONCE), tmp_path / "run.ndjson"
    explore(spec, explore=0, record=record)
    assert "properties that held in this run: Claim" in str(spectrace.validate(spec, record))


def test_a_record_is_judged_against_the_named_instance(tmp_path: Path) -> None:
    spec, record = METER + "instance long: most = 3\ninstance short: most = 2\n", tmp_path / "r"
    spectrace.run(spec, explore=0, record=record)
    assert spectrace.validate(spec, record, instance="long").verdict == "accept"
    assert spectrace.validate(spec, record, instance="short").verdict == "reject"
    assert spectrace.validate(spec, record, sizes={"most": 2}).verdict == "reject"
    assert spectrace.validate(spec, record, instance="short", sizes={"most": 9}).exit == 0
    with pytest.raises(spectrace.BindError, match="no instance"):
        spectrace.validate(spec, record, instance="other")
    spectrace.run(PURSES, explore=0, record=record, nodes=2)
    assert spectrace.validate(PURSES, record, instance="three").verdict == "accept"
    with pytest.raises(spectrace.UsageError, match="nodes of Purse = 2"):
        spectrace.validate(PURSES, record, sizes={"Purse": 3})


def test_a_quantifier_over_data_finds_the_values_in_a_sequence(tmp_path: Path) -> None:
    spec = tmp_path / "shelf.spec"
    spec.write_text(
        "protocol shelf\nsort Book\nsingle process Shelf\n    var row: seq[Book] = []\n"
        "    var known: set[Book] = {}\n"
        "    action Add(b: Book)\n        row += [b]\n        known += {b}\n"
        "invariant Kept: forall b: Book. b in known implies b in row\n"
    )
    spec.with_suffix(".run.toml").write_text('data = ["Book"]\n[requests.add]\naction = "Add"')
    assert "  checked: Kept" in str(spectrace.run(spec, clients=1, duration=0.3))


NAP = """protocol nap
param most: int = 2
network bag
message Ping
single process Sleeper
    durable pings: int = 0
    durable began: bool = false
    durable awake: bool = false
    fair action Begin
        require not began
        began := true
        send Ping
    fair on Ping
        require pings < most
        pings += 1
        awake := awake or pings > 5
        send Ping
    action Alarm
        awake := true
    action Snore
        pass
liveness Wakes: eventually awake
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("settings", "hangs"),
    [
        ('[timers]\nSnore = "10ms"', True),
        ('[timers]\nAlarm = "100ms"', False),
        ("[sizes]\nmost = 100", False),
    ],
)
def test_a_hang_has_to_outlast_the_settings(tmp_path: Path, settings: str, hangs: bool) -> None:
    spec = tmp_path / "nap.spec"
    spec.write_text(NAP)
    spec.with_suffix(".run.toml").write_text(settings)
    run = explore(spec, explore=5)
    assert bool(run.progress.stalls) == hangs != ("rule it out" in str(run))


WATCHDOG = """protocol watchdog
    "A repeated request to stop ends a job that has been started again."

enum Phase = idle, starting, running, stopping
network bag
message Start
message Started
message Alive
message Stop
message Stopped

single process Owner
    var phase: Phase = idle
    action Begin
        require phase == idle
        phase := starting
        send Start
    on Started
        phase := running
    action Tick
        require phase == running
        send Alive
    action End
        require phase == running
        phase := stopping
        send Stop
    on Stopped
        if phase == stopping
            phase := idle

single process Host
    var busy: bool = false
    on Start
        busy := true
        send Started
    on Alive
        pass
    on Stop
        busy := false
        send Stopped
    action Reap
        require busy
        busy := false

invariant Runs: phase == running implies busy
instance twice: fault duplication(Stop) <= 1
    bound in_flight <= 3
"""


@pytest.mark.slow
@pytest.mark.parametrize("seed", chunks(24, always=4))
def test_a_flaw_is_found_beside_a_time_out_that_resets_prevent(tmp_path: Path, seed: int) -> None:
    """The walks dismiss the time-out again and again, and may find the flaw at any of the tries."""
    rng = random.Random(seed)
    spec = tmp_path / "watchdog.spec"
    spec.write_text(WATCHDOG)
    resets = rng.choice([["on Alive"], ["on Alive", "on Start"]])
    timer = f'{{ after = "{rng.randint(2, 5)}s", resets = {resets} }}'
    spec.with_suffix(".run.toml").write_text(f'[timers]\nTick = "100ms"\nReap = {timer}\n')
    assert spectrace.run(spec, seed=seed).property == "Runs"


@pytest.mark.verdict
def test_a_counterexample_that_no_node_can_show_is_no_pass(tmp_path: Path) -> None:
    spec = tmp_path / "drop.spec"
    spec.write_text(
        "protocol drop\nsingle process Tap\n    var left: 0..1 = 1\n"
        "    action Drip\n        require left == 1\n        left := 0\n"
        "invariant Little: left <= 1\nterminal: 1 // left == 1\n"
    )
    run = explore(spec)
    assert run.exit == 75 and "the nodes cannot replay it" in str(run)
