"""Queues, draws, samples and fractions of a timed run, against what can be worked out by hand."""

import random
from collections import Counter
from statistics import fmean

import pytest

import spectrace
from spectrace_impl.compare.families import measure_protocol
from spectrace_impl.runtime.core import Core
from spectrace_impl.runtime.drawing import shuffle, shuffle_except
from spectrace_impl.runtime.simulation.api import plan_cluster

TIMED = {"explore": 0, "faults": "delay=0"}
CLOCK = """protocol clock
single process Clock
    var ticks: int = 7
    action Tick
        ticks += 1
"""
PARCELS = """protocol parcels
network bag
message Parcel(is_heavy: bool)
single process Shop
    var shipped: int = 0
    action Ship
        shipped += 1
        send Parcel(shipped > 1)
single process Depot
    var alarms: int = 0
    on Parcel(is_heavy)
        require not is_heavy
    on Parcel(is_heavy)
        require is_heavy
    action Alarm
        alarms += 1
"""


def write(folder, spec, settings):
    (folder / "own.spec").write_text(spec)
    (folder / "own.run.toml").write_text(settings)
    return folder / "own.spec"


def start_node(body, seed=0):
    model = spectrace.load(
        "protocol draws\nsort Key\nrecord Point(x: 0..999, y: 0..99999)\nsingle process P\n"
        + "".join(f"    {line}\n" for line in body.split(";"))
        + "instance one: Key = 4000000\n"
    )
    plan = plan_cluster(model, None, None, {})
    core = Core(plan, plan.addresses["P"], random.Random(seed))
    core.boot(None, 1)
    return core


@pytest.mark.parametrize(
    ("options", "share"), [("[5, 5, 6, 5]", 0.75), ("held", 0.75), ("elems(held)", 0.5)]
)
def test_each_item_of_a_sequence_is_equally_likely(options, share):
    core = start_node(f"var held: seq[int] = [5, 5, 6, 5];action Draw;    choose x in {options}")
    counts = Counter(core.attempt("Draw").choices[0][1] for _ in range(1000))
    assert counts[5] / 1000 == pytest.approx(share, abs=0.05)


@pytest.mark.parametrize(
    ("action", "read", "mean"),
    [
        ("action Draw;    choose x in 0..99999", int, 50_000),
        ("action Draw;    choose x in 0..4000000000000000000 where x % 3 == 1", int, 2e18),
        ("action Draw;    choose x in 0..99999;    require x > 80000", int, 90_000),
        ("action Draw;    choose x in 0..99999;    require x % 100 == 0", int, 50_000),
        ("action Draw(x: 0..99999, y: 0..99999);    require x > y", int, 66_667),
        ("action Draw(x: 0..99999);    require x < 10000 * held", int, 15_000),
        ("action Draw;    choose x in Key", lambda key: key.index, 2e6),
        ("action Draw;    choose x in Point", lambda point: point.values[0], 500),
        ("action Draw(x: 0..99999);    pass", int, 50_000),
        ("action Draw(x: 0..99999);    require x != held and x > 50000", int, 75_000),
    ],
)
def test_a_wide_range_is_drawn_uniformly(action, read, mean):
    core = start_node(f"var held: int = 3;{action}")
    values = [read(core.attempt("Draw").name_values()["x"]) for _ in range(300)]
    assert fmean(values) == pytest.approx(mean, rel=0.1)
    assert len(set(values)) > 200 and not (core.large_choices or core.guessed)


def test_a_wide_initial_value_is_uniform_and_no_growth(tmp_path):
    spec = """protocol ids
type Node = 1..100
process Node
    var id: int in 0..4000000000
    var is_up: bool = false
    action Wake
        require not is_up
        is_up := true
"""
    total = "sum(id[x] for x in Node)"
    keywords = {"final": [f"mean={total} / 100"], "rate": [f"id={total}"], "sample_every": 1}
    path = write(tmp_path, spec, 'timers.Wake = "eager"')
    outcome = spectrace.run(path, duration=1, **keywords, **TIMED).outcome
    assert outcome.final["mean"] == pytest.approx(2e9, rel=0.15)
    assert outcome.series == {"rate.id": [0]}


def test_the_rate_of_a_counter_that_a_restart_resets_is_flagged():
    result = spectrace.run(CLOCK, duration=3, faults="crash=0.5", rate=["x=ticks"], explore=0)
    assert "a restart has reset `ticks`" in [entry.reason for entry in result.not_checked]


@pytest.mark.slow
@pytest.mark.verdict
@pytest.mark.parametrize("special", ["most", "4242"])
def test_a_special_value_of_a_wide_parameter_is_still_tried_late_in_a_run(special, tmp_path):
    spec = f"""protocol meter
param most: int
single process Meter
    var readings: int = 0
    var is_jammed: bool = false
    action Read(x: 0..most)
        readings += 1
        if x == {special} and readings > 250 and most > 1000
            is_jammed := true
invariant Works: not is_jammed
instance small: most = 2
"""
    path = write(tmp_path, spec, 'sizes.most = 5000000\ntimers.Read = "10ms"')
    assert spectrace.run(path, duration=30, explore=1).property == "Works"


def test_a_stuck_node_sends_its_clients_on(tmp_path):
    spec = """protocol kiosks
type Kiosk = 1..2
process Kiosk
    action Order
        pass
    action Serve
        require self == 1
"""
    settings = 'requests.order = { action = "Order", reply.step = "Serve" }\ntimers.Serve = "20ms"'
    path = write(tmp_path, spec, settings)
    measured = spectrace.run(path, clients=4, duration=6, **TIMED).outcome.measured
    assert len(measured.unanswered) <= 4 and len(measured.latencies) > 200


def test_the_name_of_a_handler_stands_for_all_of_its_message(tmp_path):
    settings = 'timers.Ship = "10ms"\ntimers.Alarm = { after = "50ms", resets = "on Parcel" }'
    outcome = spectrace.run(write(tmp_path, PARCELS, settings), duration=1, **TIMED).outcome
    assert outcome.counts["on Parcel#2"] > 90 and not outcome.counts["Alarm"]


def test_a_disabled_request_is_refused_but_a_busy_node_keeps_it(tmp_path):
    spec = CLOCK + "        require ticks < 20\nterminal: true\n"
    path = write(tmp_path, spec, 'requests.tick.action = "Tick"\ncosts.Tick = "60ms"')
    result = spectrace.run(path, clients=5, duration=2.9, **TIMED)
    assert max(result.outcome.latencies) == pytest.approx(0.3, abs=0.001)
    assert len(result.outcome.latencies) == 12 and result.outcome.measured.unanswered


def test_a_batch_that_a_timer_sends_is_a_cost_of_its_requests(tmp_path):
    spec = """protocol outbox
network bag
message Letter
message Alive
single process Front
    var unsent: int = 0
    action Post
        unsent += 1
    action Empty
        require unsent > 0
        unsent -= 1
        send Letter
    action Beat
        send Alive
single process Back
    on Letter
        pass
    on Alive
        pass
"""
    settings = 'requests.post.action = "Post"\ntimers = { Empty = "1ms", Beat = "50ms" }'
    plan = plan_cluster(spectrace.load(write(tmp_path, spec, settings)), None, None, {})
    figures, _ = measure_protocol(plan, 0, "one_client")
    assert figures["messages"] == pytest.approx(1, abs=0.02)
    assert figures["other_messages"] == pytest.approx(10, abs=0.5)


def test_any_crash_of_a_leader_begins_a_time_without_one(tmp_path):
    path = write(tmp_path, CLOCK, 'leads.Clock = "ticks > 7"')
    outcome = spectrace.run(path, faults="crash=1", duration=20, explore=0).outcome
    assert outcome.counts["crash"] >= len(outcome.leaderless) > outcome.counts["crash"] / 2


@pytest.mark.parametrize("check", [False, True])
def test_levels_rates_and_fractions(check):
    result = spectrace.run(
        CLOCK,
        timers={"Tick": 0.125},
        level={"ticks": "ticks", "odd": "1 / (ticks - 15)"},
        rate={"ticks": "ticks", "half": "ticks / 2", "share": "ticks / (4 * ticks + 9)"},
        final={"share": "3 * (ticks + 1) / len([1, 2, 3, 4, 5])", "never": "1 / 0"},
        sample_every=0.5,
        warm_up=0.5,
        duration=2,
        check=check,
        **TIMED,
    )
    assert result.data()["sample_times"] == [1, 1.5, 2]
    assert result.data()["series"] == {
        "level.ticks": [15, 19, 23],
        "level.odd": [None, 0.25, 0.125],
        "rate.ticks": [8, 8, 8],
        "rate.half": [4, 4, 4],
        "rate.share": [0.25, 0.25, 0.25],
    }
    assert result.outcome.final == {"share": 14.4}
    assert "--final never" in [entry.subject for entry in result.not_checked]


def test_rounding_does_not_move_a_step_past_its_sample():
    keywords = {"timers": {"Tick": 0.01}, "rate": ["x=ticks"], "sample_every": 0.02}
    series = spectrace.run(CLOCK, duration=1.01, **keywords, **TIMED).outcome.series
    assert series["rate.x"] == pytest.approx([100] * 50)


@pytest.mark.parametrize(
    "keywords",
    [
        {"final": ["x=1 + ticks / 2"]},
        {"level": ["x=ticks / 2 * 3"]},
        {"rate": ["x=ticks / 2 / 3"]},
        {"rate": ["x=max(ticks / 2, 1)"]},
        {"rate": ["x={ticks}"]},
        {"rate": ["x=ticks"], "sample_every": 2},
        {"rate": ["x=ticks"], "sample_every": 1e-7},
        {"sample_every": 0.5},
    ],
)
def test_a_measurement_that_cannot_be_taken_is_refused(keywords):
    with pytest.raises(spectrace.UsageError):
        spectrace.run(CLOCK, duration=1, **TIMED, **keywords)


@pytest.mark.parametrize("seed", [0, *(pytest.param(n, marks=pytest.mark.slow) for n in (1, 2, 3))])
def test_checks_and_records_change_no_measurement(seed, tmp_path):
    """Without them, a run neither follows the whole spec nor merges vector clocks."""
    keywords = {"seed": seed, "duration": 1, "explore": 0, "clients": 1, "faults": "crash=0.3,loss"}
    keywords["level"] = ["entries=sum(len(log[s]) for s in Server)"]
    keywords["rate"] = ["terms=sum(currentTerm[s] for s in Server) / 3"]
    keywords["time_to"] = ["leader=exists s: Server. role[s] == leader"]
    plain = spectrace.run("raft", check=False, **keywords).outcome
    full = spectrace.run("raft", record=tmp_path / "run.ndjson", **keywords).outcome
    assert (plain.series, plain.time_to, plain.counts) == (full.series, full.time_to, full.counts)


@pytest.mark.parametrize(("size", "skipped"), [(1, 0), (1, 1), (2, 0), (9, 4), (9, 8), (9, 9)])
def test_a_shuffle_without_a_list_draws_like_one_with_it(size, skipped):
    listed = [x for x in range(size) if x != skipped]
    expected = list(shuffle(listed, random.Random(size)))
    assert list(shuffle_except(range(size), skipped, random.Random(size))) == expected
