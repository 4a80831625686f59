"""The network of a simulated cluster: its links, its faults, and the messages in flight.

A set network sends a message once, and may lose or duplicate it. In a reliable network
(`ClusterPlan.reliable`) a lost message is sent again until it arrives. Only the faults that the
instance declares for such a network reach the protocol (spectrace_impl/records/faults.py), and
`budgets` says how often each may still happen. A tcp network loses messages only with their
connection (connections.py).
"""

from __future__ import annotations

from collections import Counter, defaultdict, deque
from collections.abc import Callable
from typing import Any

from spectrace.core.interface.spec import FaultDecl
from spectrace_impl.records.faults import Budgets, find_fault
from spectrace_impl.runtime.network import PLAIN_LINK, Link, Links
from spectrace_impl.runtime.plan import Envelope
from spectrace_impl.runtime.protocol import MIN_INTERVAL
from spectrace_impl.runtime.simulation.connections import Cluster, SimulatedConnections

RESEND_DELAY = 0.05  # seconds until a reliable network repeats a lost message
LOOP_DELAY = 0.001  # seconds; see `_draw_local_delay`
MAX_BURST = 1000  # messages of one node at one instant that bypass the network


class SimulatedNetwork:
    """It uses the clock, the random numbers and the rates of faults of its `cluster`.

    arrive: hands a message to its node.
    """

    is_led = False  # does a trace decide what happens?
    head = 0  # the index of the message that a fifo channel delivers next

    def __init__(self, cluster: Cluster, arrive: Callable[[Envelope], None]) -> None:
        self.cluster = cluster
        self._arrive = arrive
        self.plan = cluster.plan
        self.rng = cluster.rng
        self.links = Links(self.plan.topology)
        self.sides: dict[str, int] = {}  # node → its side of the partition; empty without one
        # the messages that are under way in a reliable network, by `ClusterPlan.find_channel`
        self.channels: dict[tuple[Any, ...], deque[Envelope]] = defaultdict(deque)
        self.has_default_delay = False  # has any message had it?
        self.budgets: Budgets = {}
        # how many messages each of these faults could have struck, and which it is to strike
        self._chances = Counter[FaultDecl]()
        self._targets: dict[FaultDecl, deque[int]] = {}
        self._linked: set[str] = set()  # the ids of the messages that a stated link has affected
        self._arrivals = Counter[object]()  # see `deliver`
        # node → the last instant at which it sent messages that bypass the network, and how many
        self._bursts: dict[str, tuple[float, int]] = {}
        self.connections = SimulatedConnections(cluster, self) if self.plan.is_tcp else None

    # delays

    def delay(self, envelope: Envelope) -> float:
        return self.draw_delay(envelope.source, envelope.target, envelope.message)

    def draw_delay(self, source: str, target: str, message: str | None = None) -> float:
        """Seconds that a message takes between two nodes, or a node and a client."""
        if not self.links.network.rules:
            return self.draw_default_delay()
        stated = self.links.find(source, target, message, self.cluster.now).draw_delay(self.rng)
        return self.draw_default_delay() if stated is None else max(stated, MIN_INTERVAL)

    def draw_default_delay(self) -> float:
        self.has_default_delay = True
        mean = self.cluster.faults.delay
        return 0.0002 + self.rng.expovariate(1 / mean) if mean else 0.0

    def _draw_local_delay(self, node: str) -> float:
        """Returns the delay of a message that bypasses the network.

        It is zero, until the node has sent MAX_BURST of them at one instant, and LOOP_DELAY for the
        rest of the run. Such a loop would keep the simulated time from advancing.
        """
        now = self.cluster.now
        at, count = self._bursts.get(node, (0.0, 0))
        if count < MAX_BURST:
            self._bursts[node] = now, count + 1 if at == now else 1
            return 0.0
        return LOOP_DELAY

    # messages

    def transmit(self, source: str, target: str, arrive: Callable[..., None], *args: Any) -> bool:
        """Sends a message from or to a client. Returns False if its link loses it."""
        if self.links.find(source, target, None, self.cluster.now).drops(self.rng):
            return False
        self.cluster.after(self.draw_delay(source, target), arrive, *args)
        return True

    def send(self, envelope: Envelope) -> None:
        """Sends a message of a node. It may be lost or duplicated."""
        cluster = self.cluster
        if self.is_local(envelope):
            cluster.after(self._draw_local_delay(envelope.source), self.arrive, envelope)
        elif self.plan.reliable:
            self.enqueue(envelope)
            self._depart(envelope)
        elif self._is_lost(envelope) or self._find_link(envelope).drops(self.rng):
            cluster.note("lost", envelope.target, id=envelope.id)
        else:
            cluster.after(self.delay(envelope), self.arrive, envelope)
            if self.rng.random() < cluster.faults.duplicate:
                cluster.note("duplicated", envelope.target, id=envelope.id)
                cluster.after(self.delay(envelope), self.arrive, envelope)

    def arrive(self, envelope: Envelope) -> None:
        connections = self.connections
        if not (connections and (envelope.id in connections.lost or connections.refuses(envelope))):
            self._arrive(envelope)

    def is_local(self, envelope: Envelope) -> bool:
        """Does a message bypass the network?"""
        return envelope.source == envelope.target

    def _find_link(self, envelope: Envelope) -> Link:
        return self.links.find(envelope.source, envelope.target, envelope.message, self.cluster.now)

    def _is_lost(self, envelope: Envelope) -> bool:
        if self.sides and self.separates(envelope.source, envelope.target):
            return True
        return self.rng.random() < self.cluster.faults.loss

    def enqueue(self, envelope: Envelope) -> None:
        self.channels[self.plan.find_channel(envelope)].append(envelope)

    def _depart(self, envelope: Envelope) -> None:
        """Repeats a message until its link takes it."""
        cluster = self.cluster
        link = self._find_link(envelope) if self.links.network.rules else None
        if link and link != PLAIN_LINK:
            self._linked.add(envelope.id)
        if link and link.drops(self.rng):
            outage = min(link.until, cluster.end) - cluster.now if link.cut else 0.0
            cluster.after(max(RESEND_DELAY, outage), self._depart, envelope)
        else:
            cluster.after(self.delay(envelope), self.deliver, envelope)

    def deliver(self, envelope: Envelope) -> None:
        """Delivers a message of a reliable channel, or tries again later if it would be lost.

        A fifo channel counts the arrival for its oldest message, so that delays cannot reorder it.
        Only a message on a stated link keeps its own time, and waits for the older ones.
        """
        if self._is_lost(envelope) or (self.connections and self.connections.holds_back(envelope)):
            self.cluster.after(RESEND_DELAY, self.deliver, envelope)
            return
        ends = self.plan.find_channel(envelope)
        channel = self.channels[ends]
        if not self.plan.has_channels:
            at = 0
            while channel[at].id != envelope.id:  # `remove` would compare whole envelopes
                at += 1
            del channel[at]
            if not channel:  # n nodes would keep n² of them
                del self.channels[ends]
            self.arrive(envelope)
            return

        def identify(e: Envelope) -> object:
            return e.id if e.id in self._linked else ends

        self._arrivals[identify(envelope)] += 1
        while channel and self._arrivals[identify(first := channel[self.head])]:
            self._arrivals[identify(first)] -= 1
            del channel[self.head]
            self.arrive(first)

    # the instance's faults of messages

    def choose_targets(self, trial: SimulatedNetwork) -> None:
        """Draws the messages that the faults strike, from those that a trial run has counted."""
        for fault, count in trial._chances.items():
            drawn = trial.rng.sample(range(count), min(count, self.budgets[fault]))
            self._targets[fault] = deque(sorted(drawn))

    def draw_copies(self, envelope: Envelope) -> int:
        """How often a message is delivered: once, unless a fault of the instance strikes."""
        if self.connections:
            return int(self.connections.admit(envelope))
        if not self.budgets:
            return 1
        if self._inject("lost", self.cluster.faults.loss, envelope):
            return 0
        return 2 if self._inject("duplicated", self.cluster.faults.duplicate, envelope) else 1

    def _inject(self, event: str, probability: float, envelope: Envelope) -> bool:
        """Draws whether a message is "lost" or "duplicated" (`event`), if a budget allows it."""
        outcome = self.cluster.outcome
        fault = find_fault(self.budgets, event, envelope.message)
        if fault is None or outcome.finding or self.rng.random() >= probability:
            return False
        if not self._is_target(fault.kind, envelope.message):
            return False
        self.budgets[fault] -= 1
        outcome.injected.add(fault)
        self.strike(event, envelope)
        return True

    def strike(self, event: str, envelope: Envelope) -> None:
        """Tells the record and the shadow that a message is "lost" or "duplicated"."""
        cluster = self.cluster
        cluster.note(event, envelope.target, id=envelope.id)
        if cluster.shadow:
            cluster.outcome.finding = cluster.shadow.follow_fault(event, envelope)

    def _is_target(self, kind: str, message: str) -> bool:
        """Counts a chance for the faults of a kind. Has `choose_targets` drawn it for one?"""
        faults = [x for x in self.budgets if x.kind == kind and x.target in (None, message)]
        self._chances.update(faults)
        for fault in faults:
            if (targets := self._targets.get(fault)) and targets[0] < self._chances[fault]:
                targets.popleft()
                return True
        return False

    # what a broken connection leaves to chance

    def draw_lost(self, unreceived: list[Envelope], loses_all: bool = False) -> list[Envelope]:
        """Any number of the last messages of one connection that have not arrived."""
        assert self.connections
        channel = self.channels.get(self.plan.find_channel(unreceived[0]), ()) if unreceived else ()
        left = [e for e in channel if e.id not in self.connections.lost]
        return left[0 if loses_all else self.rng.randint(0, len(left)) :]

    def find_traced_connection(self, node: str, peer: str) -> int | None:
        """The one on which a node restarts, if a trace says so."""
        return None

    def send_notice(self, notice: Envelope) -> None:
        assert self.connections
        self.connections.schedule(notice)

    # partitions

    def separates(self, one: str, other: str) -> bool:
        return bool(self.sides) and self.sides[one] != self.sides[other]

    def split(self, sides: dict[str, int]) -> None:
        self.sides = sides
        if sides and self.connections:
            self.connections.watch_partition(sides)

    def set_sides(self, sides: dict[str, int]) -> None:
        """Like `split`, and notes it."""
        self.split(sides)
        if sides:
            groups = [[x for x in sides if sides[x] == k] for k in (0, 1)]
            self.cluster.note("partition", None, sides=groups)
        else:
            self.cluster.note("heal", None)

    def arm_faults(self) -> None:
        if self.connections:
            self.connections.arm_faults()
        if self.cluster.faults.partition and len(self.plan.addresses) > 1:
            self.cluster.after_about(self.cluster.faults.partition, self._partition)

    def end_faults(self) -> None:
        if self.connections:
            self.connections.end_faults()
        self.sides = {}
        self.links = self.links.heal()
        self.cluster.cancel(self._partition, self._heal)

    def _partition(self) -> None:
        self.set_sides({name: self.rng.randrange(2) for name in self.plan.addresses})
        self.cluster.after_about(self.cluster.faults.outage, self._heal)

    def _heal(self) -> None:
        self.set_sides({})
        self.cluster.after_about(self.cluster.faults.partition, self._partition)
