"""Two laws that need no second simulation: Little's, and that overload keeps the throughput."""

import random
from dataclasses import replace
from statistics import fmean

import pytest
from queue_networks import PAUSE, draw_network, run_spec
from tiers import for_seeds, long

import spectrace
from spectrace_impl.runtime.backoff import Backoff
from spectrace_impl.runtime.simulation import clients
from spectrace_impl.runtime.simulation.measurement import Measurement, Wait
from spectrace_impl.runtime.simulation.outcome import RunOutcome

pytestmark = pytest.mark.verdict
# Each service, the step that takes a command, and the handler that replicates it.
SERVICES = {
    "raft": ("ClientRequest", "on AppendEntries"),
    "zab": ("Request", "on PROPOSAL"),
    "multi_paxos": ("Propose", "on Accept"),
    "viewstamped_replication": ("Request", "on Prepare"),
    "pacifica": ("Request", "on Prepare"),
    "chain_replication": ("Update", "on Forward"),
    "epaxos_instances": ("Request", "on PreAccept"),
}
# Their heartbeats are the messages that replicate, and come every 40 ms.
HEARTBEATS = {"raft": "on AppendEntries", "pacifica": "on Prepare"}
# Each lock, and the step that shows that a client has got it.
LOCKS = {
    "lock_queue": "on Locked",
    "lease_lock": "on Granted",
    "lock_server": "on Granted",
    "ricart_agrawala": "Enter",
}


def test_a_request_counts_in_the_window_in_which_it_ends():
    measured = Measurement(start=10)
    waits = [Wait(1, 2, True), Wait(7, 11, True), Wait(11, 11.5, True), Wait(11.5)]
    measured.finish(RunOutcome(0, seconds=12), waits)
    assert (measured.latencies, measured.throughput, measured.requests) == ([4, 0.5], 1, 3)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 3, *map(long, [0, 2, *range(4, 24)])])
def test_a_network_of_queues_keeps_both_laws(seed, tmp_path):
    """Nobody gives up, since work for a client that has left is the spec's own retry storm."""
    network = replace(draw_network(seed), timeout=60_000, concurrent=True)
    alone = run_spec(replace(network, clients=1), 5, tmp_path).throughput
    peak = run_spec(replace(network, clients=12), 10, tmp_path).throughput
    crowd = replace(network, clients=round(10 * max(1, peak / alone)))
    cycle = crowd.clients / peak  # about as long as one request takes
    assert run_spec(crowd, 12 * cycle, tmp_path, 2 * cycle).throughput >= 0.8 * peak, network
    # Answers come in waves, so the short windows lie side by side.
    runs = [run_spec(crowd, 1.5 * cycle, tmp_path, (3 + 1.5 * n) * cycle) for n in range(8)]
    throughput = fmean(run.throughput for run in runs)
    latency = fmean(wait for run in runs for wait in run.waits)
    assert throughput * (latency + PAUSE) == pytest.approx(crowd.clients, rel=0.08), network


def measure(service, count, costs, seconds, warm_up=3, seed=0, nodes=3):
    keywords = {"nodes": nodes, "network": costs, "check": False, "explore": 0}
    times = {"warm_up": warm_up, "duration": warm_up + seconds}
    result = spectrace.run(service, clients=count, seed=seed + count, **times, **keywords)
    return result.outcome.measured


@pytest.mark.slow
@pytest.mark.parametrize("costly", [1, long(0), long(None)], ids=str)
@pytest.mark.parametrize("service", SERVICES)
def test_a_shipped_service_keeps_both_laws(service, costly):
    """A cost makes few clients saturate the service."""
    costs = "" if costly is None else f'costs."{SERVICES[service][costly]}" = "15ms"'
    alone, *more = (measure(service, n, costs, 3).throughput for n in (1, 8 if costs else 40))
    peak = max(alone, *more)
    count = round(10 * peak / alone)
    crowd = measure(service, count, costs, 12 if costs else 20)
    assert crowd.throughput >= 0.8 * peak
    cycle = fmean(crowd.latencies + crowd.unanswered) + clients.PAUSE
    assert crowd.throughput * cycle == pytest.approx(count, rel=0.1)


def assert_crowd_is_served(service, step, milliseconds, seed=0, nodes=3):
    """Times are multiples of the cost, so that each run has about as many answers."""
    costs = f'costs."{step}" = "{milliseconds}ms"'
    cost = milliseconds / 1000

    def find_throughput(count):
        warm_up = 2 + 4 * count * cost
        return measure(service, count, costs, 300 * cost, warm_up, seed, nodes).throughput

    alone = find_throughput(1)
    peak = max(alone, find_throughput(3), find_throughput(8))
    count = round(10 * peak / alone)
    assert find_throughput(count) >= 0.8 * peak, (service, costs)


@pytest.mark.slow
@pytest.mark.parametrize("service", ["multi_paxos", "epaxos_instances", "viewstamped_replication"])
def test_answers_that_take_longer_than_a_timer_cause_no_storm(service):
    assert_crowd_is_served(service, SERVICES[service][1], 120)


@pytest.mark.slow
@for_seeds(range(2), 70)
def test_a_service_with_a_random_cost_serves_a_crowd(seed, folder):
    rng = random.Random(seed)
    service = rng.choice(list(SERVICES))
    step = rng.choice(SERVICES[service])
    # Heartbeats that cost more than their period saturate a service without any client.
    most = 25 if step == HEARTBEATS.get(service) else 140
    assert_crowd_is_served(service, step, rng.randint(10, most), seed, rng.choice((3, 5)))


@pytest.mark.parametrize("service", ["raft", "viewstamped_replication", "pacifica"])
def test_a_crowd_of_clients_does_not_hold_up_heartbeats(service):
    """The commands take two seconds, and a follower waits for at most 300 ms."""
    counts = measure(service, 100, f'costs.{SERVICES[service][0]} = "20ms"', 2, 1).counts
    assert counts["return"] > 70
    assert not counts["Timeout"] and not counts["TakeOver"]


@pytest.mark.slow
@pytest.mark.parametrize("lock", LOCKS)
def test_a_lock_serves_a_crowd(lock):
    """Fewer than four clients keep each of them busy."""
    keywords = {"warm_up": 3, "duration": 9, "check": False, "explore": 0}
    runs = [spectrace.run(lock, clients=count, **keywords) for count in (2, 4, 8, 40)]
    *few, crowd = (run.outcome.measured.counts[LOCKS[lock]] for run in runs)
    assert crowd >= 0.8 * max(few) > 0


def count_attempts(backoff, stalls, answers):
    """The attempts until so many answers, each of which comes after so many stalled turns."""
    attempts = 0
    for _ in range(answers):
        attempts += sum(backoff.note_stall() for _ in range(stalls))
        backoff.note_progress()
    return attempts


@pytest.mark.parametrize("stalls", [2, 4, 5])
def test_a_patient_time_out_learns_how_long_answers_take_and_forgets_it(stalls):
    assert count_attempts(Backoff(limit=20, is_patient=False), stalls, 100) >= 100
    backoff = Backoff(limit=20, is_patient=True)
    assert count_attempts(backoff, stalls, 10) > 0
    assert count_attempts(backoff, stalls, 100) == 0
    count_attempts(backoff, 0, 30)
    assert backoff.note_stall()


def test_a_time_out_grows_with_each_attempt_up_to_its_limit():
    backoff = Backoff(limit=3, is_patient=False)
    assert [turn for turn in range(18) if backoff.note_stall()] == [0, 2, 5, 9, 13, 17]


@pytest.mark.slow
@pytest.mark.parametrize(("repeats", "least"), [(True, 12), (False, 3)])
def test_a_patient_leader_still_repairs_losses(repeats, least):
    """With time-outs that learn nothing, there are about 16 and 6 answers a second."""
    keywords = {"nodes": 3, "faults": "loss=0.1", "check": False, "explore": 0}
    run = spectrace.run(
        "multi_paxos", None, {"repeats": repeats}, clients=3, duration=20, **keywords
    )
    assert run.outcome.measured.throughput > least
