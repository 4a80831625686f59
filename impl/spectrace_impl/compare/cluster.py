"""A simulated cluster whose speed and costs are measured, under one of several conditions.

Machines, network, disks and faults are the same for every protocol. Time is measured in network
delays: the mean time of a message between two machines.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from statistics import median

from spectrace.engines.python.node import LocalStep
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.plan import ClusterPlan, Envelope
from spectrace_impl.runtime.protocol import Timer
from spectrace_impl.runtime.simulation.faults import FaultRates
from spectrace_impl.runtime.simulation.simulator import RETRY_DELAY, SimulatedNode, Simulator
from spectrace_impl.runtime.wire import ENCODER, pack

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
DIGITS = 6  # figures are rounded to hide floating-point noise
DELAY = 0.005  # one network delay in seconds; all times below are in delays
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


class MeasuredCluster(Simulator):
    """A run under one condition. `begins`: the actions that begin an operation of a user."""

    begins: frozenset[str] = frozenset()

    def __init__(self, plan: ClusterPlan, seed: int, condition: str) -> None:
        super().__init__(
            _same_timers(plan),
            seed,
            FaultRates(loss=LOSS if condition == "loss" else 0.0, delay=DELAY),
        )
        self.condition = condition
        self.equal_delays = condition == "one_client"
        self.machines: dict[str, list[SimulatedNode]] = {}
        for node in self.nodes.values():
            self.machines.setdefault(self._machine(node), []).append(node)
        self.machine = {
            node.address.name: name for name, nodes in self.machines.items() for node in nodes
        }
        self.slow: str | None = None  # the machine that is slowed down
        self.last_server: str | None = None  # the machine that answered last
        self.begun: float | None = None  # when the measurement began
        self.for_request: set[str] = set()  # the nodes whose last step served a user request
        self.request_messages: set[str] = set()  # ids of the messages sent for user requests
        self.messages = self.bytes = self.syncs = self.other_messages = 0
        # machine → messages for user requests that it sent or received
        self.handled: Counter[str] = Counter()
        self.types = {
            m.name: [t for _, t in m.payload.fields] for m in plan.nodes.instance.messages.values()
        }

    def _machine(self, node: SimulatedNode) -> str:
        """The machine of a node.

        Nodes of different processes share one if the protocol says so.
        """
        process = self.plan.process(node.address)
        shared = self.plan.protocol.one_machine
        if process.name not in shared:
            return node.address.name
        return f"machine{process.identities.index(node.address.identity) + 1}"

    # ── network and disks ──

    def is_local(self, e: Envelope) -> bool:
        return self.machine[e.source] == self.machine[e.target]

    def delay(self, e: Envelope | None = None) -> float:
        return (
            self.trip(*(self.machine[name] for name in (e.source, e.target))) if e else self.trip()
        )

    def trip(self, *machines: str) -> float:
        """Seconds that a message between these machines takes."""
        if self.equal_delays:
            return DELAY
        slower = SLOWDOWN if self.slow in machines else 1.0
        return (
            DELAY * slower * (FIXED_DELAY_SHARE + self.rng.expovariate(1 / (1 - FIXED_DELAY_SHARE)))
        )

    def sync_time(self, node: SimulatedNode) -> float:
        if self.equal_delays:
            return 0.0
        return (
            DELAY
            * self.rng.uniform(*SYNC)
            * (SLOWDOWN if self.machine[node.address.name] == self.slow else 1.0)
        )

    # ── costs ──

    def _take(self, node: SimulatedNode, ready: Ready, work: bool = True) -> None:
        name = node.address.name
        if ready.received:
            for_request = ready.received.id in self.request_messages
        elif ready.request or ready.name in self.begins:
            for_request = True
        else:
            # A timer's step is overhead; an eager step counts like the step before it
            for_request = not work and name in self.for_request
        (self.for_request.add if for_request else self.for_request.discard)(name)
        if self.begun is not None and for_request and ready.persist:
            self.syncs += 1
        super()._take(node, ready, work)

    def send(self, e: Envelope) -> None:
        for_request = e.source in self.for_request
        if for_request:
            self.request_messages.add(e.id)
        if self.begun is not None and not self.is_local(e):
            self.messages += for_request
            self.other_messages += not for_request
            if for_request and self.equal_delays:
                self.handled.update((self.machine[e.source], self.machine[e.target]))
                self.bytes += len(
                    ENCODER.encode(
                        [pack(v, t) for v, t in zip(e.fields, self.types[e.message], strict=True)]
                    )
                )
        super().send(e)

    # ── faults ──

    def leader(self) -> str:
        """The machine that leads. If several or none do: the one that answered last."""
        leaders = {self.machine[n.address.name] for n in self.nodes.values() if self.leads(n)}
        return (
            leaders.pop()
            if len(leaders) == 1
            else self.last_server or self.rng.choice(list(self.machines))
        )

    def other(self) -> str:
        """A machine other than the leader if there is one, preferably one whose failure the spec
        can report.
        """
        leader = self.leader()
        followers = [m for m in self.machines if m != leader] or [leader]
        return self.rng.choice(
            [m for m in followers if any(map(self._reports_failure, self.machines[m]))] or followers
        )

    def _reports_failure(self, node: SimulatedNode) -> bool:
        """Is the action by which the spec reports a failure enabled at this node?"""
        action = (
            node.core.process.spontaneous.get(str(self.plan.protocol.fails)) if node.core else None
        )
        if not action or not node.core:
            return False
        return isinstance(action.first(node.core.state, node.address.identity), LocalStep)

    def halt(self, machine: str) -> None:
        """Stops all nodes of a machine permanently."""
        for node in self.machines[machine]:
            self._halt(node)

    def _halt(self, node: SimulatedNode) -> None:
        """Stops a node, after the step by which the spec reports the failure, if there is one."""
        core = node.core
        last = self.plan.protocol.fails
        if core and node.writing and last in core.process.spontaneous:
            self.after(RETRY_DELAY, self._halt, node)
        elif core and last in core.process.spontaneous and (ready := core.attempt(str(last))):
            self._take(node, ready)
        elif core:
            self.stop(node)

    def _complete(self, node: SimulatedNode, ready: Ready, send: bool = True) -> None:
        super()._complete(node, ready, send)
        if ready.name == self.plan.protocol.fails and node.core:
            self.stop(node)

    def inject_fault(self) -> None:
        """Injects the fault of this condition."""
        match self.condition:
            case "node_stops" | "leader_stops":
                self.halt(self.other() if self.condition == "node_stops" else self.leader())
            case "partition":
                leader = self.leader()
                self.sides = {
                    name: int(machine == leader) for name, machine in self.machine.items()
                }
                self.after(PARTITION * DELAY, self.sides.clear)
            case "slow_node":
                self.slow = self.other()


def _same_timers(plan: ClusterPlan) -> ClusterPlan:
    """Gives every protocol the same election timeout."""
    low, high = (t * DELAY for t in TIMEOUT)
    timers = plan.protocol.timers
    same = {
        name: replace(timers.get(name, Timer()), low=low, high=high)
        for name in plan.protocol.replaces_leader
    }
    return replace(plan, protocol=replace(plan.protocol, timers={**timers, **same}))


def quantile(values: list[float], part: float) -> float:
    """The quantile `part` (from 0 to 1) of the values, without interpolation."""
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, int(part * len(ordered)))]


__all__ = ["CONDITIONS", "DELAY", "MeasuredCluster", "median", "quantile"]
