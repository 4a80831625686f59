"""The timed run draws as docs/reference/clusters.md says. Formulas are the witnesses."""

import math
import random
from collections import Counter
from functools import cache
from pathlib import Path
from statistics import fmean, stdev

import pytest

import spectrace
from spectrace_impl.runtime.core import Core
from spectrace_impl.runtime.simulation.api import plan_cluster

RUMOUR = Path(__file__).parents[2] / "experiments" / "rumour.spec"
SIZES = pytest.mark.parametrize(("n", "seeds"), [(10, 100), (100, 12)])


def sample(spec, n, seeds, **keywords):
    model = spectrace.load(spec)
    keywords |= {"sizes": {"n": n}, "explore": 0, "check": False}
    return [spectrace.run(model, seed=seed, **keywords).outcome for seed in range(seeds)]


def assert_mean(values, expected):
    error = stdev(values) / math.sqrt(len(values))
    assert abs(fmean(values) - expected) < 3.5 * error < 0.35 * expected


def sum_inverses(first, last):
    return sum(1 / i for i in range(first, last + 1))


@pytest.mark.slow
@SIZES
def test_a_rumour_misses_as_many_as_its_markov_chain(n, seeds):
    @cache
    def expect_missed(ignorant, spreaders):
        if not (ignorant and spreaders):
            return ignorant
        hit = ignorant / (n - 1)
        told = expect_missed(ignorant - 1, spreaders + 1)
        return hit * told + (1 - hit) * expect_missed(ignorant, spreaders - 1)

    final = {"missed": "len({s for s in Site if status[s] == susceptible})"}
    runs = sample(RUMOUR, n, seeds, duration=4, final=final)
    assert_mean([run.final["missed"] for run in runs], expect_missed(n - 1, 1))


POLL = """protocol poll
param n: int
type Voter = 1..n
network bag
message Ask
message Yes
single process Chair
    var has_asked: bool = false
    var votes: set[Voter] = {}
    action Pick
        choose v in Voter
        send Ask to v
    action Name(v: Voter)
        send Ask to v
    action Broadcast
        require not has_asked
        has_asked := true
        for v in Voter
            send Ask to v
    on Yes from v
        votes += {v}
process Voter
    on Ask
        send Yes
instance few: n = 2
"""
NEVER = dict.fromkeys(["Pick", "Name", "Broadcast"], "never")


@pytest.mark.slow
@SIZES
@pytest.mark.parametrize("action", ["Pick", "Name"])
def test_a_collector_needs_n_log_n_coupons(n, seeds, action):
    timers = NEVER | {action: 1.0}
    runs = sample(
        POLL, n, seeds, duration=10 * n, timers=timers, time_to={"all": "len(votes) == n"}
    )
    assert_mean([run.time_to["all"] for run in runs], n * sum_inverses(1, n))


@pytest.mark.slow
@SIZES
@pytest.mark.parametrize("delay", ["default", "uniform", "exponential"])
def test_a_quorum_takes_an_order_statistic_of_the_delays(n, seeds, delay):
    quorum = n // 2 + 1
    means = sum_inverses(n - quorum + 1, n)
    rule, expected = {
        "default": ("loss = 0", 0.0002 + 0.005 * means),
        "uniform": ('delay = "10ms..90ms"', 0.01 + 0.08 * quorum / (n + 1)),
        "exponential": ('jitter = "40ms"', 0.04 * means),
    }[delay]
    network = f'links = [{{ {rule} }}, {{ to = "Voter", delay = "1s", jitter = "0" }}]'
    timers = NEVER | {"Broadcast": 1.0}
    time_to = {"quorum": f"len(votes) >= {quorum}"}
    runs = sample(POLL, n, seeds, duration=3, timers=timers, network=network, time_to=time_to)
    assert_mean([run.time_to["quorum"] - 2 for run in runs], expected)


def test_enabled_pairs_of_parameters_are_equally_likely():
    """A real node has the same `Core`."""
    spec = """protocol pairs
single process P
    action Draw(a: 0..3, b: 0..3)
        require b <= a
"""
    plan = plan_cluster(spectrace.load(spec), None, None, {})
    core = Core(plan, plan.addresses["P"], random.Random(0))
    core.boot(None, 1)
    counts = Counter(core.attempt("Draw").params for _ in range(2000))
    assert len(counts) == 10 and all(150 < n < 250 for n in counts.values())


def test_the_report_names_the_draws_that_are_not_uniform():
    spec = """protocol wide
sort P
process P
    var is_on: bool = true
    var last: int = 0
    action Narrow(x: 1..1024)
        choose y in 1..10000
    action Wide(x: 1..1025)
        require is_on
    action Rising(x: 1..5000)
        require x > last
        last := x
    action Long
        choose y in 1..10001
    action Rare
        require last < 4000
        choose y in 1..1000000000
        require y < 500
        last := 4000
instance one: P = 1
"""
    result = spectrace.run(spec, duration=0.15, explore=0)
    assert {x.subject for x in result.not_checked if x.kind == "action"} == {"Rising", "Rare"}


@pytest.mark.parametrize("writes", ["1ms", "3ms..5ms", "50ms"])
def test_a_busy_disk_starves_neither_timers_nor_messages(writes):
    spec = """protocol busy
network bag
message Tick
single process Clock
    durable flag: bool = false
    action Write
        flag := not flag
    action Strike
        send Tick
    on Tick
        flag := not flag
"""
    result = spectrace.run(spec, duration=1.04, explore=0, timers={"Write": writes, "Strike": 0.05})
    assert result.outcome.counts["Strike"] == result.outcome.counts["on Tick"] == 20


@pytest.mark.parametrize("n", [65, pytest.param(1100, marks=pytest.mark.slow)])
def test_each_reaches_every_node(n, tmp_path):
    (tmp_path / "poll.spec").write_text(POLL)
    settings = 'other_timers = "never"\ntimers.Name = { after = "1s", each = true }'
    (tmp_path / "poll.run.toml").write_text(settings)
    (run,) = sample(tmp_path / "poll.spec", n, 1, duration=1.9)
    assert run.counts["on Ask"] == n


def test_time_passes_although_messages_take_none():
    result = spectrace.run(
        "raft", clients=1, faults="delay=0", duration=0.6, explore=0, check=False
    )
    assert result.outcome.counts["return"] > 0
