"""The key-value store on a simulated Raft cluster. The spec orders commits and retries."""

import heapq
import random
from functools import cache

import spectrace
from spectrace.testing import Driver, action
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.simulation.bugs import simulator_class
from spectrace_impl.runtime.simulation.faults import FaultRates

ROUND = 0.1  # simulated seconds in which a command reaches every replica


@cache
def raft():
    return make_plan(spectrace.load("raft"), None, 3)


def run_for(cluster, seconds):
    end = cluster.now + seconds
    while cluster.queue and cluster.queue[0][0] <= end:
        cluster.now, _, callback, args = heapq.heappop(cluster.queue)
        callback(*args)
    cluster.now = end


def start_cluster(bug):
    """A cluster with a leader. `bug` is a name that `spectrace run --bug` takes."""
    cluster = simulator_class(bug)(raft(), 0, FaultRates(delay=0.001))
    for node in cluster.nodes.values():
        cluster.start(node)
    while not any(map(cluster.leads, cluster.nodes.values())):
        run_for(cluster, ROUND)
    cluster.sync_time = lambda node: 0
    return cluster


class Store(Driver, spec="store.spec"):
    not_checked = ("log", "stage")  # the answers show them
    bug = None

    def setup(self):
        self.cluster = start_cluster(self.bug)
        self.leader = next(n for n in self.cluster.nodes.values() if self.cluster.leads(n))
        self.answers = dict.fromkeys(self.sort("Client"))
        self.clients = {
            name: self.cluster.make_client(name, self.cluster, random.Random(0), None)
            for name in self.answers
        }
        for client in self.clients.values():
            client._send = lambda number: None  # the spec decides when

    def send(self, c):
        def answer(result):
            self.answers[c] = 1 if isinstance(result, list) else int(result or 0)

        self.answers[c] = None
        self.cluster.request(self.leader.address.name, self.clients[c].command(), answer, None)
        run_for(self.cluster, 0)

    @action
    def Submit(self, c, op, key, number):
        if op == "read":
            self.clients[c].invoke("get", (key,))
        elif op == "write":
            self.clients[c].invoke("put", (key, number or None))
        else:
            writes = [["put", k, (number + 1) % 3 or None] for k in ("count", "copy")]
            self.clients[c].invoke("txn", ([["count", number or None]], writes))
        self.send(c)

    @action
    def Commit(self):
        run_for(self.cluster, ROUND)

    @action
    def Retry(self, c):
        self.send(c)
        run_for(self.cluster, ROUND)

    @action
    def Receive(self, c):
        self.answers[c] = None

    def observe(self):
        pairs = self.leader.replica.machine.pairs
        for node in self.cluster.nodes.values():
            assert node.replica.machine.pairs == pairs, f"{node.address.name} has other values"
        return {"value": {k: pairs.get(k, 0) for k in ("count", "copy")}, "answer": self.answers}
