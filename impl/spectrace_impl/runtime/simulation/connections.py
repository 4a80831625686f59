"""The connections of `network tcp` in a simulation: when they break, and who learns of it.

A break decides at once which messages it loses, as in the spec. These stay in their channel, and
are dropped when they arrive. Each end then gets a *notice*, which is an `Envelope` that makes it
run `on disconnect`, after a delay of its own and behind the messages that have survived.
"""

from __future__ import annotations

from collections import Counter, defaultdict, deque
from collections.abc import Callable
from functools import cached_property
from random import Random
from typing import Any, Protocol

from spectrace_impl.records.faults import BREAKS
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.network import Links, Rule
from spectrace_impl.runtime.plan import ClusterPlan, Envelope
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.simulation.faults import FaultRates
from spectrace_impl.runtime.simulation.outcome import RunOutcome
from spectrace_impl.runtime.simulation.shadow import Shadow

NOTICE_DELAY = 0.05  # mean seconds until an end learns of a break, on top of a message's delay
TIMEOUT = 0.5  # seconds after which a partition or a cut breaks the connections across it


class Cluster(Protocol):
    """The parts of the `Simulator` that its network uses."""

    plan: ClusterPlan
    rng: Random
    now: float
    end: float
    faults: FaultRates
    outcome: RunOutcome
    recorder: Recorder | None
    shadow: Shadow | None

    def after(self, delay: float, callback: Callable[..., None], *args: Any) -> None: ...
    def after_about(self, mean: float, callback: Callable[..., None], *args: Any) -> None: ...
    def cancel(self, *callbacks: Callable[..., None]) -> None: ...
    def note(self, event: str, node: str | None, **more: Any) -> None: ...
    def is_up(self, name: str) -> bool: ...
    def may_disconnect(self) -> bool: ...


class Transport(Protocol):
    """The parts of the `SimulatedNetwork` that its connections use."""

    links: Links
    sides: dict[str, int]
    channels: dict[tuple[Any, ...], deque[Envelope]]

    def separates(self, one: str, other: str) -> bool: ...
    def draw_delay(self, source: str, target: str) -> float: ...
    def draw_lost(self, source: str, target: str, loses_all: bool = False) -> list[Envelope]: ...
    def send_notice(self, notice: Envelope) -> None: ...
    def find_traced_connection(self, node: str, peer: str) -> int | None: ...
    def arrive(self, envelope: Envelope) -> None: ...


class SimulatedConnections:
    def __init__(self, cluster: Cluster, network: Transport) -> None:
        self.network = network
        self.cluster = cluster
        self.plan = cluster.plan
        self.lost: set[str] = set()  # the ids of messages
        self.notices: list[Envelope] = []  # that have not arrived
        self._working = Counter[frozenset[str]]()  # the number, by the two ends
        self._used = Counter[frozenset[str]]()  # the newest to which one of them has moved
        self._unreceived = defaultdict[str, dict[str, Envelope]](dict)  # by receiver and id
        self._down: dict[str, dict[str, int]] = {}  # with the connections of the restart, by peer

    # messages

    def follow(self, ready: Ready) -> None:
        if ready.received:
            self._unreceived[ready.node].pop(ready.received.id, None)
        elif ready.peer:
            pair = frozenset((ready.node, ready.peer))
            self._used[pair] = max(self._used[pair], ready.params[-1] + 1)

    def admit(self, envelope: Envelope) -> bool:
        """Returns whether a connection takes a message. One that is broken loses it."""
        if self._is_working(envelope) and envelope.target not in self._down:
            self._unreceived[envelope.target][envelope.id] = envelope
            return True
        self.cluster.note("lost", envelope.target, id=envelope.id)
        return False

    def _is_working(self, envelope: Envelope) -> bool:
        return envelope.connection == self._working[frozenset((envelope.source, envelope.target))]

    def holds_back(self, envelope: Envelope) -> bool:
        """What `on restart` has sent waits until its node is up."""
        return not self.cluster.is_up(envelope.source) and self._is_working(envelope)

    def list_unreceived(self, source: str, target: str) -> list[Envelope]:
        """Those on the connection that works."""
        waiting = self._unreceived[target].values()
        return [e for e in waiting if e.source == source and self._is_working(e)]

    # breaks

    def disconnect(self, one: str, other: str, loses_all: bool = False) -> None:
        """Does nothing if neither end has moved to the connection that works."""
        cluster = self.cluster
        pair = frozenset((one, other))
        number = self._working[pair]
        if self._used[pair] < number or cluster.outcome.finding or not cluster.may_disconnect():
            return
        lost = self.network.draw_lost(one, other, loses_all)
        lost += self.network.draw_lost(other, one, loses_all)
        self._working[pair] += 1
        ids = self._lose(lost)
        cluster.outcome.counts[BREAKS] += 1
        if recorder := cluster.recorder:
            recorder.line(cluster.now, one, "disconnect", peer=other, connection=number, lost=ids)
        if cluster.shadow:
            cluster.outcome.finding = cluster.shadow.take_disconnect(one, other, number, ids)
        self._announce(one, other, number)
        self._announce(other, one, number)

    def crash(self, node: str) -> None:
        """Breaks the connections of a node. Until `restart`, all messages to it are lost."""
        numbers = self._down[node] = {}
        lost = []
        for peer in self.plan.list_connected(node):
            pair = frozenset((node, peer))
            working = self._working[pair]
            number = numbers[peer] = self.network.find_traced_connection(node, peer) or working + 1
            if number <= working:  # it had no socket yet
                outbound = self._unreceived[peer].values()
                lost += [e for e in outbound if e.source == node and e.connection >= number]
            elif peer != node:
                lost += self.network.draw_lost(node, peer)
                self._announce(peer, node, working)
            self._working[pair] = max(working, number)
            self._used[pair] = max(self._used[pair], number)
        lost += [e for e in self._unreceived[node].values() if not self._is_working(e)]
        self.notices = [
            e for e in self.notices if e.target != node or e.connection >= numbers[e.source]
        ]
        ids = self._lose(lost)
        self.cluster.note("crash", node, lost=ids)
        if (shadow := self.cluster.shadow) and shadow.connections:
            shadow.connections.crash(node, ids)

    def restart(self, node: str) -> dict[str, int]:
        """Returns the numbers of its new connections, by peer."""
        return self._down.pop(node)

    def stop(self, node: str) -> dict[str, int]:
        """Loses what a crash has spared. Returns the numbers that `restart` would."""
        self._lose(list(self._unreceived[node].values()))
        return self._down[node]

    def _lose(self, messages: list[Envelope]) -> list[str]:
        for envelope in messages:
            self._unreceived[envelope.target].pop(envelope.id, None)
            self.lost.add(envelope.id)
        self.cluster.outcome.counts["lost"] += len(messages)
        return [envelope.id for envelope in messages]

    # notices

    def _announce(self, node: str, peer: str, number: int) -> None:
        if node not in self._down:
            self.notices.append(self.plan.make_notice(node, peer, number))
            self.network.send_notice(self.notices[-1])

    def schedule(self, notice: Envelope) -> None:
        delay = self.network.draw_delay(notice.source, notice.target)
        delay += self.cluster.rng.expovariate(1 / NOTICE_DELAY)
        self.cluster.after(delay, self.deliver, notice)

    def deliver(self, notice: Envelope) -> None:
        if notice not in self.notices:  # its node has crashed
            return
        ahead = self.network.channels.get(self.plan.find_channel(notice), ())
        if any(envelope.id not in self.lost for envelope in ahead):
            self.cluster.after(NOTICE_DELAY, self.deliver, notice)
        else:
            self.notices.remove(notice)
            self.network.arrive(notice)

    # what breaks them

    def arm_faults(self) -> None:
        cluster = self.cluster
        if cluster.faults.disconnect:
            cluster.after_about(cluster.faults.disconnect, self._break_any)
        for rule in self.plan.topology.rules:
            start, end = rule.during
            if rule.values.get("cut") and start + TIMEOUT < end:
                cluster.after(start + TIMEOUT, self._break_cut, rule)

    def end_faults(self) -> None:
        self.cluster.cancel(self._break_any, self._break_cut)

    def _break_any(self) -> None:
        self.cluster.after_about(self.cluster.faults.disconnect, self._break_any)
        if self._pairs:
            self.disconnect(*self.cluster.rng.choice(self._pairs))

    def _break_cut(self, rule: Rule) -> None:
        links = self.network.links
        for one, other in self._pairs:
            for ends in (one, other), (other, one):
                applies = rule in links.network.list_rules(*ends)
                if applies and links.find(*ends, None, self.cluster.now).cut:
                    self.disconnect(one, other, loses_all=True)

    def watch_partition(self, sides: dict[str, int]) -> None:
        self.cluster.after(TIMEOUT, self._break_partitioned, sides)

    def _break_partitioned(self, sides: dict[str, int]) -> None:
        for one, other in self._pairs if sides is self.network.sides else ():
            if self.network.separates(one, other):
                self.disconnect(one, other, loses_all=True)

    @cached_property
    def _pairs(self) -> list[tuple[str, str]]:
        return [(x, y) for x in self.plan.addresses for y in self.plan.list_connected(x) if x < y]
