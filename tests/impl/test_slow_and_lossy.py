"""While a majority is fast and reachable, a shipped service answers nearly all requests."""

import random
from statistics import fmean
from unittest.mock import patch

import pytest
from tiers import for_seeds

import spectrace
from spectrace_impl.compare import requests
from spectrace_impl.compare.families import measure_protocol
from spectrace_impl.runtime.backoff import Backoff
from spectrace_impl.runtime.network_file import with_network
from spectrace_impl.runtime.simulation.api import plan_cluster

pytestmark = pytest.mark.verdict
MAJORITIES = ["epaxos_instances", "multi_paxos", "raft", "viewstamped_replication", "zab"]
NEED_ALL = ["chain_replication", "pacifica"]  # so one slow machine slows every request
SERVICES = MAJORITIES + NEED_ALL
TIMED = {"explore": 0, "check": False}

RELAY = """protocol relay
type Number = 0..100000
network set
message Frame(n: Number)
message Seen(n: Number)
single process Source
    var issued: Number = 0
    var seen: Number = 0
    action Issue
        require seen == issued
        issued += 1
        send Frame(issued)
    action Reissue
        require seen < issued
        send Frame(issued)
    on Seen(n)
        discard n <= seen
        seen := n
single process Sink
    on Frame(n)
        send Seen(n)
instance one:
"""


def find_unanswered(service, seed, condition, nodes=3, draw_links=lambda _: []):
    """Requests arrive at a fixed rate, so a service that falls behind leaves a share unanswered."""
    plan = plan_cluster(spectrace.load(service), None, nodes, {})
    network = f"links = [{', '.join(draw_links(sorted(plan.addresses)))}]"
    figures, _ = measure_protocol(with_network(plan, network), seed, condition)
    return figures["unanswered"]


def test_one_slow_replica_does_not_stop_epaxos():
    assert find_unanswered("epaxos_instances", 1, "slow_node") < 0.02


@pytest.mark.slow
@for_seeds(range(28), 280)
def test_nearly_all_requests_are_answered(seed, folder):
    rng = random.Random(seed)
    service = SERVICES[seed % len(SERVICES)]
    trouble = rng.choice(["slow_node", "slow link", "loss"]) if service in MAJORITIES else "loss"
    count = rng.choice([3, 3, 5])

    def draw_links(nodes):
        yield f"{{ loss = {rng.choice([0, 0.01, 0.02])} }}"
        if trouble == "slow link" or (count == 5 and service in MAJORITIES):
            yield f'{{ between = {rng.sample(nodes, 2)}, delay = "{rng.randint(10, 60)}ms" }}'

    condition = "normal" if trouble == "slow link" else trouble
    with patch.object(requests, "INTERVAL", rng.choice([2.5, 4, 10])):  # delays between requests
        unanswered = find_unanswered(service, seed, condition, count, draw_links)
    assert unanswered < 0.02, (service, trouble)


def count_frames(folder, delay, loss, patient=False):
    (folder / "relay.spec").write_text(RELAY)
    timer = f'after = "50ms", unless = "before.seen != seen", backoff = 10, patient = {patient}'
    settings = f'timers.Issue = "eager"\ntimers.Reissue = {{ {timer.lower()} }}'
    (folder / "relay.run.toml").write_text(settings)
    network = f'links = [{{ delay = "{delay}ms", loss = {loss} }}]'
    keywords = {"network": network, "duration": 20, "final": ["n=seen"], **TIMED}
    runs = [spectrace.run(folder / "relay.spec", seed=seed, **keywords) for seed in range(4)]
    return fmean(run.outcome.final["n"] for run in runs)


def model_frames(delay, loss):
    """The rule of the manual, with a turn every 50 ms: after n attempts, n turns pass."""
    rng = random.Random(0)
    seen = before = attempts = waited = 0

    def send(now):
        return now + 2 * delay if min(rng.random(), rng.random()) >= loss else float("inf")

    answer_at = send(0)
    for now in range(50, 400_000, 50):
        while answer_at < now:
            seen += 1
            answer_at = send(answer_at)
        if seen > before:
            before, attempts, waited = seen, 0, 0
        elif waited < min(attempts, 10):
            waited += 1
        else:
            attempts, waited = attempts + 1, 0
            answer_at = min(answer_at, send(now))
    return seen / 20


@pytest.mark.slow
@pytest.mark.parametrize(
    ("delay", "loss", "patient"), [(3, 0.05, False), (3, 0.05, True), (41, 0.2, False)]
)
def test_a_lost_message_is_not_a_slow_answer(delay, loss, patient, tmp_path):
    expected = model_frames(delay, loss)
    assert count_frames(tmp_path, delay, loss, patient) == pytest.approx(expected, rel=0.15)


@pytest.mark.slow
def test_a_leader_repeats_a_lost_proposal_while_others_are_answered():
    """If it takes their answers for a sign of a queue, there are about 5 answers a second."""
    keywords = {"nodes": 3, "clients": 4, "duration": 10, **TIMED}
    network = 'links = [{ delay = "40ms", loss = 0.1 }]'
    runs = [spectrace.run("multi_paxos", network=network, seed=x, **keywords) for x in range(8)]
    assert fmean(run.outcome.measured.throughput for run in runs) > 6


@pytest.mark.parametrize(("is_patient", "repetitions"), [(True, 1), (False, 50)])
def test_a_timer_learns_of_a_peer_that_answers_just_after_a_repetition(is_patient, repetitions):
    """Each answer comes one stalled turn late, so no repetition is needed."""
    backoff = Backoff(10, is_patient)
    attempts = 0
    for _ in range(50):
        attempts += backoff.note_stall()
        backoff.note_progress()
    assert attempts == repetitions


def test_a_patient_timer_seldom_waits_in_vain_on_a_lossy_link():
    """Each stall is a loss, and a quick peer answers the repetition."""
    backoff = Backoff(10, is_patient=True)
    waited_after = []
    for losses in range(50):
        while not backoff.note_stall():
            waited_after.append(losses)
        for _ in range(4):
            backoff.note_progress()
    assert waited_after == [1, 2, 4, 8, 16, 32, 48]
