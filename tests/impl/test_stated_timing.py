"""Exponential and computed timers, costs, outages and the warm-up, against formulas."""

import json
import math
from statistics import fmean, stdev

import pytest

import spectrace

QUEUE = """protocol queue
network fifo
message Job
message Done
single process Source
    var inside: int = 0
    var jobs: int = 0
    var seen: int = 0
    action Arrive
        jobs += 1
        seen += inside
        inside += 1
        send Job
    on Done
        inside -= 1
single process Worker
    on Job
        send Done
"""
BACKOFF = """protocol backoff
param first: -1..100
single process Client
    var wait: -16..5000 = first
    var tries: 0..4 = 0
    var is_awake: bool = false
    action Wake
        require not is_awake
        is_awake := true
    action Retry
        require is_awake and tries < 4
        tries += 1
        wait := 2 * wait
terminal: true
instance usual: first = 100
"""
LEASE = """protocol lease
param term: 1..5000
single process Holder
    var length: 1..5000 = term
    var is_done: bool = false
    var is_expired: bool = false
    action Finish
        require not is_done
        is_done := true
    action Expire
        require not is_expired
        is_expired := true
invariant InTime: is_expired implies is_done
terminal: true
instance long: term = 900
"""
ECHO = """protocol echo
sort Server
process Server
    var count: int = 0
    action Add
        count += 1
instance one: Server = 1
"""
TIMED = {"explore": 0, "faults": "delay=0"}


def write(folder, spec, settings):
    (folder / "a.run.toml").write_text(settings)
    (folder / "a.spec").write_text(spec)
    return folder / "a.spec"


def assert_mean(values, expected):
    error = stdev(values) / math.sqrt(len(values))
    assert abs(fmean(values) - expected) < 3.5 * error < 0.35 * expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cost", "variance"), [("~5ms", 1), ("5ms", 0), ("0ms..10ms", 1 / 3)], ids=["M", "D", "U"]
)
def test_a_queue_is_as_long_as_pollaczek_and_khinchine_say(cost, variance):
    """Poisson arrivals see the mean number of jobs. `variance` is relative to the squared mean."""
    model = spectrace.load(QUEUE)
    keywords = {"timers": {"Arrive": "~10ms"}, "network": f'costs."on Job" = "{cost}"', **TIMED}
    keywords["final"] = {"seen": "seen", "jobs": "jobs"}
    runs = [spectrace.run(model, seed=n, duration=6, **keywords).outcome.final for n in range(8)]
    assert_mean([run["jobs"] for run in runs], 600)
    assert_mean([run["seen"] / run["jobs"] for run in runs], 0.5 + 0.25 * (1 + variance))


@pytest.mark.slow
def test_a_busy_node_keeps_the_rate_of_an_exponential_timer():
    keywords = {"timers": {"Add": "~10ms"}, "network": 'costs.Add = "8ms"', "duration": 10}
    runs = [spectrace.run(ECHO, seed=n, check=False, **keywords, **TIMED) for n in range(6)]
    assert_mean([run.outcome.counts["Add"] for run in runs], 1000)


@pytest.mark.slow
@pytest.mark.parametrize("clients", [1, 8])
def test_a_server_answers_as_the_machine_repair_model_says(clients, tmp_path):
    """Clients pause for 10 ms on average, and the server needs 2 ms."""
    spec = write(tmp_path, ECHO, 'requests.add.action = "Add"\ncosts.Add = "~2ms"')
    idle = 1 / sum(math.perm(clients, n) * 0.2**n for n in range(clients + 1))
    throughput = (1 - idle) / 0.002
    keywords = {"clients": clients, "duration": 2.5, "warm_up": 0.5, "check": False, **TIMED}
    runs = [spectrace.run(spec, seed=n, **keywords).outcome.measured for n in range(6)]
    assert_mean([run.throughput for run in runs], throughput)
    assert_mean([fmean(run.latencies) for run in runs], clients / throughput - 0.01)


def test_a_computed_timer_starts_when_its_action_is_enabled(tmp_path):
    spec = write(tmp_path, BACKOFF, 'timers.Wake = "1030ms"\ntimers.Retry.milliseconds = "wait"')
    result = spectrace.run(spec, time_to={"last": "tries == 4"}, stop_early=True, **TIMED)
    assert result.outcome.seconds == result.outcome.time_to["last"] == pytest.approx(1.03 + 1.5)
    negative = spectrace.run(spec, sizes={"first": -1}, **TIMED)
    assert (negative.exit, "the timer `wait` is -1" in negative.message) == (75, True)
    replaced = spectrace.run(spec, timers={"Retry": "never"}, final={"n": "tries"}, **TIMED)
    assert replaced.outcome.final == {"n": 0}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("term", "finish", "more", "code"),
    [
        (900, "100ms", "", 0),
        (50, "100ms", "", 12),
        (900, "~100ms", "", 12),
        (900, "100ms", 'crashes = [{ node = "Holder", during = "50s.." }]', 20),
        (900, "100ms", 'costs.Finish = "1ms"', 20),
    ],
    ids=["long", "short", "exponential", "crash", "cost"],
)
def test_the_exploration_respects_the_timing_or_lists_it(term, finish, more, code, tmp_path):
    settings = f'timers.Finish = "{finish}"\ntimers.Expire.milliseconds = "length"\n{more}'
    spec = write(tmp_path, LEASE, settings)
    assert spectrace.run(spec, sizes={"term": term}, explore=10, strict=True).exit == code


@pytest.mark.parametrize("faults", ["", "crash=0.2"])
def test_a_named_node_is_down_for_its_period(faults, tmp_path):
    network = """crashes = [
        { node = "Server2", during = "0s..1s" }, { node = ["Server2"], during = "0.5s..2s" },
        { node = "Server", during = "2.5s.." }, { node = "Server1", during = "9s..10s" }]"""
    record = tmp_path / "r.ndjson"
    keywords = {"nodes": 2, "duration": 3, "explore": 0, "faults": faults, "record": record}
    result = spectrace.run(ECHO, network=network, **keywords)
    lines = [json.loads(line) for line in record.read_text().splitlines()[1:]]
    steps = [(line["node"], line["at"]) for line in lines if line.get("action") == "Add"]
    assert all(2 < time < 2.5 for node, time in steps if node == "Server2")
    assert max(time for _, time in steps) < 2.5
    assert faults or {node for node, _ in steps} == {"Server1", "Server2"}
    assert [x.subject for x in result.not_checked if "crashes" in x.subject] == ["crashes[4]"]


def test_requests_are_counted_at_the_client(tmp_path):
    spec = write(tmp_path, ECHO, 'timeout = "1s"\nrequests.add.action = "Add"')
    network = 'links = [{ from = "clients", cut = true, during = "1s.." }]'
    result = spectrace.run(spec, clients=2, duration=4.5, network=network, explore=0)
    measured = result.outcome.measured
    assert len(measured.latencies) + 8 == measured.requests
    assert sorted(measured.unanswered)[2:] == pytest.approx([1] * 6)
    assert "8 unanswered" in str(result)


def test_messages_that_a_full_inbox_drops_are_counted():
    spec = """protocol full
message Job(n: int)
single process Source
    var made: 0..100 = 0
    action Make
        require made < 100
        made += 1
        send Job(made)
single process Worker
    var done: int = 0
    var is_busy: bool = false
    on Job(n)
        require not is_busy
        is_busy := true
    action Finish
        require is_busy
        is_busy := false
        done += 1
"""
    timers = {"Make": "1ms", "Finish": "10ms"}
    result = spectrace.run(spec, timers=timers, final={"done": "done"}, duration=2, explore=0)
    assert 0 < result.data()["dropped"] == 100 - result.outcome.final["done"]


def test_a_warm_up_changes_only_what_is_counted():
    keywords = {"timers": {"Add": "100ms"}, "duration": 1.05, **TIMED}
    keywords |= {"time_to": {"some": "forall s: Server. count[s] > 0"}}
    outcome = spectrace.run(ECHO, warm_up=0.45, **keywords).outcome
    assert (outcome.counts["Add"], outcome.measured.counts["Add"]) == (10, 6)
    assert outcome.time_to == {"some": 0}


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ('costs.Retri = "1ms"', "no step `Retri`"),
        ("costs.Retry = 2", "not a time"),
        ('costs.Retry = "never"', "not a time"),
        ('crashes = [{ node = "Client" }]', "needs `node` and `during`"),
        ('crashes = [{ node = "Clint", during = "1s.." }]', "`Clint`"),
        ('timers.Retry = "~0ms"', "not a timer"),
        ('timers.Retry.milliseconds = "is_awake"', "not a number"),
        ('timers.Retry = { after = "1s", milliseconds = "wait" }', "either"),
    ],
)
def test_a_mistake_has_its_line(settings, message, tmp_path):
    with pytest.raises(spectrace.UsageError, match=f"a.run.toml:1: .*{message}"):
        spectrace.run(write(tmp_path, BACKOFF, settings), explore=0)


def test_a_busy_node_has_not_stalled():
    network = 'costs."on Prepared" = "30s"'
    assert not spectrace.run(
        "two_phase_commit", network=network, duration=1, **TIMED
    ).progress.stalls


def test_a_timer_is_computed_only_while_its_action_is_enabled(tmp_path):
    spec = write(tmp_path, BACKOFF, 'timers.Retry.milliseconds = "120 // (4 - tries)"')
    assert spectrace.run(spec, final={"n": "tries"}, **TIMED).outcome.final == {"n": 4}


@pytest.mark.slow
def test_a_failover_that_never_ends_is_measured():
    network = 'crashes = [{ node = "Server", during = "1s.." }]'
    outcome = spectrace.run("raft", network=network, duration=3, explore=0, check=False).outcome
    assert outcome.leaderless == [2] and outcome.measured.ends_leaderless


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_a_failover_also_ends_if_the_old_leader_is_elected_again(seed):
    network = 'crashes = [{ node = "Server", during = "1s..2s" }]'
    options = {"network": network, "duration": 3, "explore": 0, "check": False, "seed": seed}
    (seconds,) = spectrace.run("raft", **options).outcome.leaderless
    assert 1 < seconds < 2


@pytest.mark.slow
def test_a_comparison_lists_the_crashes_and_leaves_them_out():
    network = 'crashes = [{ node = "TM", during = "1ms.." }]'
    keywords = {"seed": 1, "condition": "normal", "jobs": 1}
    result = spectrace.compare("two_phase_commit", network=network, **keywords)
    assert result.rows[0]["answers"] and [x.subject for x in result.not_checked] == ["crashes"]
