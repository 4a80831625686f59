"""What an experiment can state and read: costs, the leader's site, resets, and the figures."""

import signal
from statistics import quantiles

import pytest

import spectrace
from spectrace.core.base.errors import BindError
from spectrace.core.system.signals import HANG_UP, end_on_signal

TIMED = {"explore": 0, "check": False}
SITES = "[sites]\nnear = [1, 20, 20]\nmid = [20, 1, 20]\nfar = [20, 20, 1]\n"
BATCHES = """protocol batches
network fifo
message Batch(size: int)
single process Shop
    var sent_so_far: int = 0
    action Ship
        require sent_so_far < 3
        sent_so_far += 1
        send Batch(sent_so_far)
single process Depot
    var got: int = 0
    var alarms: int = 0
    on Batch(size)
        got += size
    action Alarm
        alarms += 1
terminal: true
"""
ENDED = """protocol ended
network tcp
message Reading
single process Sensor
    dials Sink
    var is_done: bool = false
    fair action Report
        require not is_done
        is_done := true
        send Reading
        close Sink
single process Sink
    fair on Reading
        pass
def is_over(n: int) = n in ended_connections(Sensor, Sink)
invariant Few: not is_over(7)
reachable Over: is_over(0)
liveness Ends: eventually is_over(0)
terminal: true
"""
TABLE = """protocol table
type Node = 1..3
type Id = 0..5000
process Node
    var count: map Id -> 0..MOST = {i: self for i in Id}
    action Next
        count[7] := 0
invariant Kept: forall n: Node. count[n][5000] == n
"""


def run_batches(folder, settings, **keywords):
    (folder / "own.spec").write_text(BATCHES)
    (folder / "own.run.toml").write_text(settings)
    return spectrace.run(folder / "own.spec", faults="delay=0", duration=2, **TIMED, **keywords)


@pytest.mark.parametrize(
    ("cost", "seconds"),
    [
        ('milliseconds = "100 * size"', 0.6),
        ('milliseconds = "100 * got"', 1.0),
        ('microseconds = "100000 * before.got"', 0.4),
    ],
)
def test_a_cost_is_computed_for_each_step(tmp_path, cost, seconds):
    settings = f'timers = {{ Ship = "eager", Alarm = "never" }}\ncosts."on Batch" = {{ {cost} }}'
    result = run_batches(tmp_path, settings, time_to={"all": "got == 6"})
    assert result.outcome.time_to["all"] == pytest.approx(seconds)


@pytest.mark.parametrize("cost", ['milliseconds = "size > 1"', 'hours = "1"', "milliseconds = 2"])
def test_a_wrong_cost_is_located(tmp_path, cost):
    with pytest.raises(spectrace.UsageError, match=r"own\.run\.toml:1"):
        run_batches(tmp_path, f'costs."on Batch" = {{ {cost} }}')


def test_a_negative_cost_is_an_evaluation_error(tmp_path):
    result = run_batches(tmp_path, 'costs."on Batch" = { milliseconds = "-size" }')
    assert result.exit == 75 and "the cost `-size` is -1" in str(result)


@pytest.mark.parametrize(("condition", "time"), [("size == 2", 0.55), ("before.got == 0", 0.45)])
def test_a_reset_reads_the_message_and_the_earlier_state(tmp_path, condition, time):
    settings = '[timers]\nShip = "100ms"\n[timers.Alarm]\nafter = "350ms"\nresets = "on Batch"\n'
    settings += f'resets_if."on Batch" = "{condition}"'
    result = run_batches(tmp_path, settings, time_to={"alarm": "alarms == 1"})
    assert result.outcome.time_to["alarm"] == pytest.approx(time)


@pytest.mark.slow
@pytest.mark.parametrize("spec", ["raft", "zab", "multi_paxos"])
def test_the_leader_is_at_its_site(spec):
    """A client elsewhere pays one more round trip of 20 ms, whoever wins the election."""

    def measure(places, seed):
        network = f"{SITES}[places]\n{places}"
        keywords = {"nodes": 3, "clients": 1, "warm_up": 2, "duration": 4, "seed": seed}
        return spectrace.run(spec, network=network, **keywords, **TIMED).data()["latency_median"]

    apart, together = 'far = "leader"\nmid = "clients"', 'mid = ["leader", "clients"]'
    for seed in range(3):
        assert 0.008 < measure(apart, seed) - measure(together, seed) < 0.045


@pytest.mark.slow
def test_a_leader_that_has_left_its_site_is_listed():
    network = f'{SITES}[places]\nfar = "leader"\n[[crashes]]\nnode = "far"\nduring = "1s.."'
    result = spectrace.run("raft", nodes=3, network=network, duration=3, **TIMED)
    assert "places.far" in [entry.subject for entry in result.not_checked if not entry.is_excused]


@pytest.mark.slow
def test_a_figure_whose_leader_was_elsewhere_has_a_caveat(tmp_path):
    placed = f'{SITES}[places]\nfar = "leader"\n'
    (tmp_path / "stays.toml").write_text(placed)
    (tmp_path / "moves.toml").write_text(f'{placed}[[crashes]]\nnode = "far"\nduring = "2s.."')
    run = {"command": "run", "spec": "raft", "nodes": 3, "clients": 1, "duration": "4s"}
    run["check"] = False
    plan = {"measure": ["latency_median"], "plot": {"x": "warm_up", "y": "latency_median"}}
    for name, strays in [("stays", False), ("moves", True)]:
        run |= {"network": str(tmp_path / f"{name}.toml"), "warm_up": ["0s"] * strays + ["1s"]}
        result = spectrace.sweep(plan | {"run": run}, jobs=1, strict=True)
        result.save(tmp_path / "plot.svg")
        for text in (str(result), (tmp_path / "plot.svg").read_text()):
            assert ("leader elsewhere in 1 of 1" in text) == strays
        assert result.exit == (20 if strays else 0)


@pytest.mark.slow
def test_a_comparison_may_remove_a_placed_leader():
    keywords = {"network": f'{SITES}[places]\nfar = "leader"', "seed": 1, "jobs": 1}
    result = spectrace.compare("raft", condition="leader_stops", strict=True, **keywords)
    assert "(leader elsewhere in 1 of 1)" in str(result)
    assert result.exit == 0


@pytest.mark.slow
def test_a_run_prints_its_load():
    result = spectrace.run("raft", nodes=3, clients=4, duration=2, warm_up=1, **TIMED)
    latencies, data = result.outcome.measured.latencies, result.data()
    assert data["latency_99"] == quantiles(latencies, n=100, method="inclusive")[-1]
    assert f"{len(latencies)} answers/s; latency: median " in str(result)


@pytest.mark.slow
def test_compare_takes_a_cost_that_one_spec_has():
    def compare(costs):
        keywords = {"seed": 1, "condition": "normal", "jobs": 1}
        result = spectrace.compare("raft", "multi_paxos", network=costs, **keywords)
        assert not result.not_checked
        return [row["latency"] for row in result.rows]

    (raft, paxos), (same, slower) = compare(None), compare('costs.Propose = "5ms"')
    assert same == raft and slower > paxos + 0.5
    with pytest.raises(spectrace.UsageError, match="no step `Proposse`"):
        compare('costs.Proposse = "5ms"')


@pytest.mark.slow
@pytest.mark.parametrize(("spec", "nodes"), [("zab", "Server"), ("multi_paxos", "Proposer-")])
def test_one_deaf_node_does_not_stop_the_others(spec, nodes):
    for n in (1, 2, 3) if spec == "zab" else (0, 1, 2):
        network = f'links = [{{ to = "{nodes}{n}", cut = true, during = "2s.." }}]'
        keywords = {"nodes": 3, "clients": 1, "warm_up": 4, "duration": 7}
        assert spectrace.run(spec, network=network, **keywords, **TIMED).data()["throughput"] > 8


@pytest.mark.slow
def test_a_refused_vote_does_not_put_off_an_election():
    timers = {"Timeout": "150ms..155ms", "Heartbeat": "75ms"}
    keywords = {"network": 'links = [{ delay = "5ms..7ms" }]', "faults": "leader=2", "nodes": 5}
    outcome = spectrace.run("raft", timers=timers, duration=30, **keywords, **TIMED).outcome
    assert len(outcome.leaderless) > 4 and max(outcome.leaderless) < 5


def test_properties_about_ended_connections_are_listed():
    result = spectrace.run(ENDED, duration=1, **TIMED)
    listed = {x.subject for x in result.not_checked if "ended_connections" in x.reason}
    assert result.exit == 0 and listed == {"Few", "Over", "Ends"}


@pytest.mark.parametrize(
    ("claim", "exit"),
    [
        ("invariant Wrong: not is_over(0)", 12),
        pytest.param("invariant Wrong: is_over(0)", 12, marks=pytest.mark.slow),
        pytest.param("step Wrong: is_over(0)' == is_over(0)", 12, marks=pytest.mark.slow),
        pytest.param("liveness Wrong: eventually is_over(1)", 13, marks=pytest.mark.slow),
    ],
)
def test_a_violation_about_ended_connections_fails_the_run(claim, exit):
    text = ENDED.replace("invariant Few: not is_over(7)", claim)
    result = spectrace.run(text, duration=1, seed=1)
    assert (result.exit, result.property) == (exit, "Wrong"), str(result)


def test_a_cut_link_is_a_fault():
    network = 'links = [{ to = "Sink", cut = true, during = "0s..200ms" }]'
    assert "without faults" not in str(spectrace.run(ENDED, duration=1, network=network, **TIMED))


@pytest.mark.slow
def test_a_sweep_compares_on_three_machines():
    run = {"command": "compare", "spec": "multi_paxos", "condition": "leader_stops", "seed": 1}
    (row,) = spectrace.sweep({"run": run}, jobs=1).rows
    assert row["unanswered"] < 0.1


def test_a_large_constant_map_is_built_and_checked():
    assert spectrace.run(TABLE.replace("MOST", "3"), duration=0.2, **TIMED).exit == 0
    with pytest.raises(BindError, match="no initial value"):
        spectrace.run(TABLE.replace("MOST", "2"), duration=0.2, **TIMED)


def test_an_ignored_hang_up_stays_ignored():
    before = signal.signal(HANG_UP, signal.SIG_IGN)
    try:
        with end_on_signal():
            assert signal.getsignal(HANG_UP) is signal.SIG_IGN
    finally:
        signal.signal(HANG_UP, before)
