"""The simulated cluster in which `spectrace compare` measures a protocol's speed and costs.

Machines, network, disks and faults are the same for every protocol. Time is measured in network
delays: the mean time of a message between two machines. A run has one of the `CONDITIONS`, which
sets its load or its fault. The subclasses in requests.py and operations.py add the load.

Messages and disk syncs count as costs of requests only if a request has caused them. So a step is
*for a request* if it takes one, or receives a message that such a step has sent. So is the step of
a timer that flushes a batch: without the changes of those steps, it would be disabled or send less.
What timers cause anyway, such as heartbeats and resends, is counted apart.

`Simulator` calls `_take` when a node begins a step (a `Ready`), and `_complete` once that is on
disk. A node that is down has no `core`.

A *node* is one instance of a process of the spec, and a *machine* is the nodes that fail together
and whose messages to each other are not counted. `plan.protocol` has the settings that say how to
run the spec. A node is `writing` while it waits for the sync of a step. A *spontaneous* action is
one that receives no message.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Container, Sequence
from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.spec import EvaluationError, Model
from spectrace_impl.local_instance import size_name_of
from spectrace_impl.runtime.compiled import LocalStep, State
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.plan import ClusterPlan, Envelope
from spectrace_impl.runtime.protocol import Delay, Timer
from spectrace_impl.runtime.simulation.faults import FaultRates
from spectrace_impl.runtime.simulation.simulator import RETRY_DELAY, SimulatedNode, Simulator
from spectrace_impl.runtime.simulation.transport import SimulatedNetwork
from spectrace_impl.runtime.wire import ENCODER, pack

NODES = 3  # of each kind of process, unless their sizes are given
CONDITIONS = {  # name: label
    "one_client": "one client, equal delays",
    "normal": "no faults",
    "node_stops": "a node stops",
    "leader_stops": "the leader stops",
    "loss": "messages are lost",
    "partition": "the leader is cut off",
    "slow_node": "a node is slow",
    "full_load": "full load",
    "stops": "machines stop one by one",
}
FAILOVERS = ("leader_stops", "partition", "stops")  # the conditions that remove the leader
DELAY = 0.005  # the default network delay in seconds; all times below are in delays
INTERVAL = 2.5  # mean time between two requests
FIXED_DELAY_SHARE = 0.8  # the constant fraction of a delay; the rest is exponentially distributed
SYNC = (0.05, 0.75)  # bounds of the time of one disk sync
TIMEOUT = (30.0, 60.0)  # bounds of the election timeout
WARM_UP = 50.0  # from the first answer to the start of the measurement
LOSS = 0.05  # probability that a message is lost, under the condition "loss"
SLOWDOWN = 10.0  # factor for the delays and syncs of a slow machine
PARTITION = 200.0  # how long a partition lasts
MAX_START = 10_000.0  # without an answer by then, nothing is measured
DRAIN_TIME = 500.0  # how long to wait for answers after the measurement


class MeasuredNetwork(SimulatedNetwork):
    cluster: MeasuredCluster

    def is_local(self, envelope: Envelope) -> bool:
        return self.cluster.machine[envelope.source] == self.cluster.machine[envelope.target]

    def draw_delay(self, source: str, target: str, message: str | None = None) -> float:
        cluster = self.cluster
        if cluster.equal_delays:
            return DELAY
        is_slow = cluster.slow and cluster.slow in map(cluster.machine.get, (source, target))
        return super().draw_delay(source, target, message) * (SLOWDOWN if is_slow else 1.0)

    def draw_default_delay(self) -> float:
        jitter = self.rng.expovariate(1 / (1 - FIXED_DELAY_SHARE))
        return DELAY * (FIXED_DELAY_SHARE + jitter)


class MeasuredCluster(Simulator):
    """A run under one condition. `begins`: the actions that begin an operation of a user."""

    make_network = MeasuredNetwork
    begins: frozenset[str] = frozenset()

    def __init__(self, plan: ClusterPlan, seed: int, condition: str) -> None:
        super().__init__(
            _with_standard_timeouts(plan),
            seed,
            FaultRates(loss=LOSS if condition == "loss" else 0.0, delay=DELAY),
        )
        self.condition = condition
        self.unit = choose_unit(plan)
        # Each message then takes exactly one delay and a sync none, so latencies count rounds.
        self.equal_delays = condition == "one_client"
        # `machines` has the nodes of each machine, and `machine` the machine of each node's name.
        self.machines: dict[str, list[SimulatedNode]] = {}
        for node in self.nodes.values():
            self.machines.setdefault(self._choose_machine(node), []).append(node)
        self.machine = {
            node.address.name: name for name, nodes in self.machines.items() for node in nodes
        }
        self.slow: str | None = None  # the machine that is slowed down
        self.last_server: str | None = None  # the machine that answered last
        self.begun: float | None = None  # when the measurement began
        self.for_request: set[str] = set()  # the nodes whose last step served a user request
        self.request_messages: set[str] = set()  # ids of the messages sent for user requests
        self._states: dict[str, State] = {}  # by node, after its last step
        # (node, timed action) → the old values of the variables that requests have changed, since
        # the action was last taken for another reason
        self._undone: dict[tuple[str, str], State] = defaultdict(dict)
        self._sent: set[object] = set()  # the contents of messages since the last request began
        # The costs since `begun`. `other_messages` are those that are not for requests. `bytes` and
        # `handled` are counted only with `equal_delays`.
        self.messages = self.bytes = self.syncs = self.other_messages = 0
        # machine → messages for user requests that it sent or received
        self.handled: Counter[str] = Counter()
        # The types of the fields of each kind of message, to measure its encoded size.
        self.types = {
            m.name: [t for _, t in m.payload.fields] for m in plan.nodes.instance.messages.values()
        }

    def _choose_machine(self, node: SimulatedNode) -> str:
        """The machine of a node.

        Nodes of different processes share one if the protocol says so.
        """
        process = self.plan.process(node.address)
        shared = self.plan.protocol.one_machine
        if process.name not in shared:
            return node.address.name
        return f"machine{process.identities.index(node.address.identity) + 1}"

    def is_warming_up(self) -> bool:
        return self.begun is None

    def sync_time(self, node: SimulatedNode) -> float:
        if self.equal_delays:
            return 0.0
        slowdown = SLOWDOWN if self.machine[node.address.name] == self.slow else 1.0
        return DELAY * self.rng.uniform(*SYNC) * slowdown

    # ── costs ──

    def _take(self, node: SimulatedNode, ready: Ready, work: bool = True) -> None:
        """Notes whether a step is for a request, and counts its sync, before the node takes it."""
        name = node.address.name
        if ready.received:
            for_request = ready.received.id in self.request_messages
        elif ready.request or ready.name in self.begins:
            for_request = True
            self._sent.clear()
        else:
            # A step that follows at once (`Simulator.work` passes work=False) counts like the step
            # before it.
            for_request = self._is_caused(node, ready) if work else name in self.for_request
        if for_request:
            self.for_request.add(name)
        else:
            self.for_request.discard(name)
        if self.begun is not None and for_request and node.core:
            old = {x: self._states[name][x] for x in ready.changed}
            for action in set(node.core.timed) - {ready.name}:
                self._undone[name, action] = old | self._undone[name, action]
        self._sent.update(map(_read_contents, ready.send))
        self._states[name] = ready.state
        if self.begun is not None and for_request and ready.persist:
            self.syncs += 1
        super()._take(node, ready, work)

    def _is_caused(self, node: SimulatedNode, ready: Ready) -> bool:
        """Would a timer's step be disabled, or send less, without what requests have changed?"""
        key = ready.node, ready.name
        if not ready.changed and self._sent.issuperset(map(_read_contents, ready.send)):
            return False  # it only repeats messages
        if undone := self._undone[key]:
            state = self._states[ready.node] | undone
            with suppress(EvaluationError):  # the old values may not fit the others
                idle = ready.action.first(state, node.address.identity, ready.params)
                sent = idle.sent if isinstance(idle, LocalStep) else None
                receivers = [self.plan.receivers(x.message, x.to) for x in sent or ()]
                if sent is None or sum(map(len, receivers)) < len(ready.send):
                    return True
        del self._undone[key]
        return False

    def send(self, envelope: Envelope) -> None:
        for_request = envelope.source in self.for_request
        if for_request:
            self.request_messages.add(envelope.id)
        if self.begun is not None and not self.network.is_local(envelope):
            self._count_message(envelope, for_request)
        super().send(envelope)

    def _count_message(self, envelope: Envelope, for_request: bool) -> None:
        if not for_request:
            self.other_messages += 1
            return
        self.messages += 1
        if self.equal_delays:
            self.handled.update((self.machine[envelope.source], self.machine[envelope.target]))
            fields = zip(envelope.fields, self.types[envelope.message], strict=True)
            self.bytes += len(ENCODER.encode([pack(value, t) for value, t in fields]))

    # ── faults ──

    def find_leader(self) -> str:
        """The machine that leads. If several or none do: the one that answered last."""
        leaders = {self.machine[n.address.name] for n in self.nodes.values() if self.leads(n)}
        if len(leaders) == 1:
            return leaders.pop()
        return self.last_server or self.rng.choice(list(self.machines))

    def choose_victim(self) -> str:
        """The machine that a fault hits: a follower, if there is one.

        Machines whose failure the spec can report are preferred.
        """
        leader = self.find_leader()
        followers = [m for m in self.machines if m != leader] or [leader]
        reporting = [m for m in followers if any(map(self._reports_failure, self.machines[m]))]
        return self.rng.choice(reporting or followers)

    def _reports_failure(self, node: SimulatedNode) -> bool:
        """Is the action enabled that the settings name as `fails`, the last step of a node?"""
        if not node.core:
            return False
        action = node.core.process.spontaneous.get(str(self.plan.protocol.fails))
        if not action:
            return False
        return isinstance(action.first(node.core.state, node.address.identity), LocalStep)

    def halt(self, machine: str) -> None:
        """Stops all nodes of a machine permanently."""
        for node in self.machines[machine]:
            self._halt(node)

    def _halt(self, node: SimulatedNode) -> None:
        """Stops a node, after the step by which the spec reports the failure, if there is one.

        That step has to wait until the node's current sync is over. Once it is on disk, `_complete`
        stops the node. If it is not enabled, the node stops at once.
        """
        core = node.core
        if not core:
            return
        action = self.plan.protocol.fails
        if action not in core.process.spontaneous:
            self.stop(node)
        elif node.writing:
            self.after(RETRY_DELAY, self._halt, node)
        elif ready := core.attempt(str(action)):
            self._take(node, ready)
        else:
            self.stop(node)

    def _complete(self, node: SimulatedNode, ready: Ready, send: bool = True) -> None:
        super()._complete(node, ready, send)
        if ready.name == self.plan.protocol.fails and node.core:
            self.stop(node)

    def inject_fault(self) -> None:
        """Injects the fault of this condition."""
        match self.condition:
            case "node_stops":
                self.halt(self.choose_victim())
            case "leader_stops":
                self.halt(self.find_leader())
            case "partition":
                leader = self.find_leader()
                # The simulator separates nodes on different sides. Here the leader's machine is
                # alone.
                self.network.split({name: int(x == leader) for name, x in self.machine.items()})
                self.after(PARTITION * self.unit, self.network.sides.clear)
            case "slow_node":
                self.slow = self.choose_victim()


def _read_contents(e: Envelope) -> object:
    return e.source, e.target, e.message, e.fields


def choose_nodes(model: Model, sizes: Container[str]) -> int | None:
    """The default number of nodes of each kind; None if the given sizes determine it."""
    counts = (size_name_of(process.ident, model) for process in model.processes.values())
    return None if any(name in sizes for name in counts) else NODES


def choose_unit(plan: ClusterPlan) -> float:
    """The seconds of one delay. Load and time-outs scale with it, so that they suit a wide area."""
    return max(DELAY, plan.topology.compute_mean_delay())


def _with_standard_timeouts(plan: ClusterPlan) -> ClusterPlan:
    """Gives every protocol the same election timeout."""
    low, high = (t * choose_unit(plan) for t in TIMEOUT)
    timers = plan.protocol.timers
    timeouts = {
        name: timers.get(name, Timer()).with_delay(Delay(low, high))
        for name in plan.protocol.replaces_leader
    }
    return replace(plan, protocol=replace(plan.protocol, timers={**timers, **timeouts}))


def count_costs(runs: Sequence[MeasuredCluster], requests: int) -> dict[str, float]:
    """Returns the costs of the runs, divided by the number of requests.

    "busiest" is the messages sent or received by the machine that has the most.
    """
    handled = sum((run.handled for run in runs), Counter[str]())
    return {
        "messages": sum(run.messages for run in runs) / requests,
        "busiest": max(handled.values(), default=0) / requests,
        "bytes": sum(run.bytes for run in runs) / requests,
        "syncs": sum(run.syncs for run in runs) / requests,
    }
