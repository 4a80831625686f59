"""After a failover, a follower that is far behind catches up in few steps. Time is simulated."""

import random
from collections import Counter
from itertools import count

import pytest
from shipped import load

from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.values import Rec
from spectrace_impl.runtime.core import Core
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.simulation.faults import FaultRates
from spectrace_impl.runtime.simulation.simulator import Simulator
from spectrace_impl.runtime.simulation.transport import SimulatedNetwork

PROTOCOLS = ["raft", "zab", "multi_paxos"]


class SteadyNetwork(SimulatedNetwork):
    def draw_default_delay(self):
        return 0.0005  # in order, as over TCP


class Outage(Simulator):
    """Followers miss `lag` writes and restart, which leaves a bare majority if the leader stops."""

    make_network = SteadyNetwork

    def __init__(self, spec, seed, lag, nodes=3, leader_stops=True):
        plan = make_plan(load(spec), None, nodes)
        super().__init__(plan, seed, FaultRates(), clients=1, workload=self.write)
        self.machines = [list(self.nodes.values())[i::nodes] for i in range(nodes)]
        self.lag = lag
        self.leader_stops = leader_stops
        self.sent = Counter()
        self.caught_up = float("inf")
        outcome = self.run(10 + lag / 100)
        assert outcome.finding is None and outcome.fault is None

    def sync_time(self, node):
        return 0.0001

    def send(self, envelope):
        self.sent[envelope.message] += 1
        super().send(envelope)

    def request(self, name, command, answer, refuse):
        if self.nodes[name].core is None:
            refuse()  # as TCP does
        super().request(name, command, answer, refuse)

    def write(self, client):
        yield "put", ("k", 0)
        yield 1.0
        machines = sorted(self.machines, key=lambda nodes: self.leads(nodes[0]))
        minority = len(machines) // 2
        lagging = [node for nodes in machines[:minority] for node in nodes]
        for node in lagging:
            self.stop(node)
        for n in range(self.lag):
            yield "put", (f"k{n}", n)
        for nodes in machines[-minority:] if self.leader_stops else ():
            for node in nodes:
                self.stop(node)
        self.sent.clear()
        start = self.now
        for node in lagging:
            self.start(node)
        for n in count():
            yield "put", (f"later{n}", n)
            if "later0" in lagging[-1].replica.machine.pairs:
                break
            yield 0.05
        assert all(lagging[-1].replica.machine.pairs[f"k{n}"] == n for n in range(self.lag))
        self.caught_up = self.now - start
        self.end = self.now


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=10)
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("nodes", [3, 5])
@pytest.mark.parametrize("spec", PROTOCOLS)
def test_writes_resume_after_a_failover(spec, nodes, seed):
    assert Outage(spec, seed, 70, nodes).caught_up < 1.5


@pytest.mark.parametrize("spec", PROTOCOLS)
def test_a_follower_rejoins_a_busy_leader(spec):
    assert Outage(spec, 0, 70, leader_stops=False).caught_up < 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("spec", "message", "most"),
    [("raft", "AppendEntriesReply", 80), ("zab", "NEWLEADER", 1), ("multi_paxos", "Ask", 45)],
)
def test_a_long_lag_takes_few_round_trips(spec, message, most):
    run = Outage(spec, 0, 3000)
    assert run.caught_up < 2
    assert 0 < run.sent[message] <= most
    assert run.sent["Accept"] < 300  # executed slots are not proposed again


COUNTS = """record Stamp(major: 0..3, minor: 0..3)
record Item(weight: 0..3, stamp: Stamp)
single process Node
    var items: seq[Item, 1000] = []
    var counts: seq[0..1000, 8] = []
    action Count(new: seq[Item, 1000], s: Stamp)
        items := new
        counts := [
            len({i for i in indices(items) if items[i].stamp < s}),
            len({i for i in indices(items) if items[i].stamp <= s}),
            len({i for i in indices(items) if items[i].stamp.minor == s.major}),
            len({i for i in indices(items) if items[i].weight >= s.minor}),
            len({i for i in indices(items) if items[i].weight > s.minor}),
            1 if s in {x.stamp for x in elems(items)} else 0,
            len({x for x in elems(items) if x.stamp <= s}),
            len({i for i in indices(items) if items[i].weight < i})
        ]
instance main:
    slow
"""


def test_a_node_counts_items_without_a_loop():
    plan = make_plan(load_model(Source("counts", COUNTS)), None, None)
    assert plan.nodes.module.source.count(".count(") == 6  # the last two need a loop
    rng = random.Random(0)
    core = Core(plan, plan.addresses["Node"], rng)
    core.boot(None, 1)
    rows = []
    for _ in range(100):
        del rows[rng.randrange(3 * len(rows) + 1) :]
        for _ in range(rng.randrange(15)):
            rows.append((rng.randrange(4), (rng.randrange(4), rng.randrange(4))))
        s = rng.randrange(4), rng.randrange(4)
        items = tuple(Rec("Item", (weight, Rec("Stamp", stamp))) for weight, stamp in rows)
        assert core.attempt("Count", {"new": items, "s": Rec("Stamp", s)}).state["counts"] == (
            sum(stamp < s for _, stamp in rows),
            sum(stamp <= s for _, stamp in rows),
            sum(stamp[1] == s[0] for _, stamp in rows),
            sum(weight >= s[1] for weight, _ in rows),
            sum(weight > s[1] for weight, _ in rows),
            any(stamp == s for _, stamp in rows),
            len({row for row in rows if row[1] <= s}),
            sum(weight < i for i, (weight, _) in enumerate(rows)),
        )
