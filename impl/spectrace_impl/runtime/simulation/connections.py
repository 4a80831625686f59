"""The connections of `network tcp` in a simulation: when they break, and who learns of it.

A break decides at once which messages it loses, as in the spec. These stay in their channel, and
are dropped when they arrive. Each end then gets a *notice*, which is an `Envelope` that makes it
run `on disconnect`, after a delay of its own and behind the messages that have survived.

A message that reaches a server while it is down is refused, and so are the later ones until the
client has learnt of that. In the spec they wait until then, so nothing else ends that connection.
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
HALF_OPEN = 0.1  # the probability that an end never learns of a break, if its handler is not fair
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

    is_led: bool
    links: Links
    sides: dict[str, int]
    channels: dict[tuple[Any, ...], deque[Envelope]]

    def separates(self, one: str, other: str) -> bool: ...
    def draw_delay(self, source: str, target: str) -> float: ...
    def draw_lost(self, unreceived: list[Envelope], loses_all: bool = False) -> list[Envelope]: ...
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
        # These have pairs of a client and its server.
        self._refusable: set[tuple[str, str]] = set()  # as the spec sees it
        self._refused: set[tuple[str, str]] = set()  # and the client has yet to learn of it
        self._away: set[tuple[str, str]] = set()  # it has restarted on 0, and received nothing
        self._flushed: set[tuple[Any, ...]] = set()  # the channels that the last step has closed

    # messages

    def prepare(self, ready: Ready) -> None:
        """Before a client closes, tells the spec that its server is back. It would lose all."""
        for server, _ in () if self.network.is_led else ready.closed:
            if self.cluster.is_up(server) and (ready.node, server) not in self._refused:
                self.listen(server, ready.node)

    def listen(self, server: str, client: str) -> None:
        if (client, server) in self._refusable:
            self._refusable.remove((client, server))
            self.cluster.note("listen", server, peer=client)
            if (shadow := self.cluster.shadow) and shadow.connections:
                shadow.connections.listen(server, client)

    def follow(self, ready: Ready) -> None:
        """Call it before `admit` gets the messages of the step."""
        node = ready.node
        if ready.received:
            self._unreceived[node].pop(ready.received.id, None)
            self._refusable.discard((ready.received.source, node))
            self._away.discard((ready.received.source, node))
        elif ready.peer and ready.is_refusal:
            self._refused.discard((node, ready.peer))
            self._lose(self.list_unreceived(node, ready.peer))
        elif ready.peer:
            self._move(node, ready.peer, ready.params[-1] + 1)
        self._flushed = set()
        for peer, number in ready.closed:
            self._close(node, peer, number)

    def _move(self, node: str, peer: str, number: int) -> None:
        if not self.plan.dials(peer, node):
            pair = frozenset((node, peer))
            self._used[pair] = max(self._used[pair], number)

    def _close(self, node: str, peer: str, number: int) -> None:
        pair = frozenset((node, peer))
        self._lose(self.list_unreceived(peer, node, number))
        self.forget_notices(node, peer, lambda x: x == number)
        self._move(node, peer, number + 1)
        if number < self._working[pair]:
            return
        if (node, peer) in self._refusable:
            self._refused.discard((node, peer))
            self._lose(self.list_unreceived(node, peer))
        else:
            self._flushed.add((node, peer, number))
            self._announce(peer, node, number, is_certain=True)
        self._working[pair] += 1

    def refuses(self, envelope: Envelope) -> bool:
        """Does a message that arrives meet a server that is down? Its client is then told."""
        ends = envelope.source, envelope.target
        if not (envelope.id and ends in self._refusable and self._is_working(envelope)):
            return False
        if ends not in self._refused and not self.cluster.is_up(envelope.target):
            self.network.send_notice(self.refuse(*ends))
        return ends in self._refused

    def refuse(self, client: str, server: str) -> Envelope:
        """Returns the notice."""
        number = self._working[frozenset((client, server))]
        self._refused.add((client, server))
        self.notices.append(self.plan.make_refusal(client, server, number))
        return self.notices[-1]

    def admit(self, envelope: Envelope) -> bool:
        """Returns whether a connection takes a message. One that is broken loses it."""
        is_open = self._is_working(envelope) or self.plan.find_channel(envelope) in self._flushed
        is_open &= (envelope.target, envelope.source) not in self._away
        is_dialled = self.plan.dials(envelope.source, envelope.target)
        if is_open and (is_dialled or envelope.target not in self._down):
            self._unreceived[envelope.target][envelope.id] = envelope
            return True
        self.cluster.note("lost", envelope.target, id=envelope.id)
        return False

    def _is_working(self, envelope: Envelope) -> bool:
        return envelope.connection == self._working[frozenset((envelope.source, envelope.target))]

    def holds_back(self, envelope: Envelope) -> bool:
        """What `on restart` has sent waits until its node is up."""
        return not self.cluster.is_up(envelope.source) and self._is_working(envelope)

    def list_unreceived(
        self, source: str, target: str, number: int | None = None
    ) -> list[Envelope]:
        """Those on one connection, by default the one that works."""
        number = self._working[frozenset((source, target))] if number is None else number
        waiting = self._unreceived[target].values()
        return [e for e in waiting if e.source == source and e.connection == number]

    def _is_dialling(self, one: str, other: str) -> bool:
        """Has a client no socket yet, because its server is or was down?"""
        ways = self._refusable & {(one, other), (other, one)}
        return any(way in self._refused or not self.cluster.is_up(way[1]) for way in ways)

    # breaks

    def disconnect(self, one: str, other: str, loses_all: bool = False) -> None:
        """Breaks the connection that works, unless it has no socket."""
        cluster = self.cluster
        pair = frozenset((one, other))
        has_socket = self._used[pair] == self._working[pair] and not self._is_dialling(one, other)
        if has_socket and not cluster.outcome.finding and cluster.may_disconnect():
            self.reset(one, other, self._working[pair], loses_all)

    def reset(self, one: str, other: str, number: int, loses_all: bool = False) -> None:
        """Takes a step of `fault disconnect`, which a trace may also do to a closed connection."""
        cluster = self.cluster
        lost = self.network.draw_lost(self.list_unreceived(one, other, number), loses_all)
        lost += self.network.draw_lost(self.list_unreceived(other, one, number), loses_all)
        ids = self._lose(lost)
        cluster.outcome.counts[BREAKS] += 1
        if recorder := cluster.recorder:
            recorder.line(cluster.now, one, "disconnect", peer=other, connection=number, lost=ids)
        if cluster.shadow:
            cluster.outcome.finding = cluster.shadow.take_disconnect(one, other, number, ids)
        if number == self._working[pair := frozenset((one, other))]:
            self._working[pair] += 1
            self._announce(one, other, number)
            self._announce(other, one, number)

    def crash(self, node: str) -> None:
        """Breaks the connections of a node. Until `restart`, all messages to it are lost."""
        numbers = self._down[node] = {}
        lost = []
        for peer in self.plan.list_connected(node):
            pair = frozenset((node, peer))
            working = self._working[pair]
            number = numbers[peer] = self._choose_next_number(node, peer)
            lost += self._lose_closed(node, peer)
            if number <= working:  # it had no socket yet
                outbound = self._unreceived[peer].values()
                lost += [e for e in outbound if e.source == node and e.connection >= number]
            elif peer != node:
                lost += self.network.draw_lost(self.list_unreceived(node, peer))
                self._announce(peer, node, working)
            self._working[pair] = max(working, number)
            self._move(node, peer, number)
            self._refused.discard((node, peer))
            if self.plan.dials(peer, node):
                self._refusable.add((peer, node))
                if number == 0:
                    self._away.add((peer, node))
        lost += [e for e in self._unreceived[node].values() if not self._is_working(e)]
        self.notices = [
            e for e in self.notices if e.target != node or e.fields[-1] >= numbers[e.source]
        ]
        ids = self._lose(lost)
        self.cluster.note("crash", node, lost=ids)
        if (shadow := self.cluster.shadow) and shadow.connections:
            shadow.connections.crash(node, ids)

    def _choose_next_number(self, node: str, peer: str) -> int:
        """A crash breaks the connection that works, unless a client has no socket for it."""
        pair = frozenset((node, peer))
        working = self._working[pair]
        has_client = self.plan.dials(node, peer) or self.plan.dials(peer, node)
        is_spared = has_client and (self._used[pair] < working or self._is_dialling(node, peer))
        traced = self.network.find_traced_connection(node, peer)
        return working + (not is_spared) if traced is None else traced

    def _lose_closed(self, node: str, peer: str) -> list[Envelope]:
        """Draws what a crash loses of the messages that a node has sent before closing."""
        kinds = self.plan.addresses[node].process, self.plan.addresses[peer].process
        waiting = (
            self._unreceived[peer].values()
            if kinds in self.plan.nodes.instance.model.closing
            else ()
        )
        ended = sorted(
            {e.connection for e in waiting if e.source == node and not self._is_working(e)}
        )
        return [
            e for n in ended for e in self.network.draw_lost(self.list_unreceived(node, peer, n))
        ]

    def restart(self, node: str) -> dict[str, int]:
        """Returns the numbers of its new connections, by peer."""
        return self._down.pop(node)

    def stop(self, node: str) -> dict[str, int]:
        """Loses what peers have sent. Returns the numbers that `restart` would."""
        self._lose(
            [e for e in self._unreceived[node].values() if not self.plan.dials(e.source, node)]
        )
        return self._down[node]

    def _lose(self, messages: list[Envelope]) -> list[str]:
        for envelope in messages:
            self._unreceived[envelope.target].pop(envelope.id, None)
            self.lost.add(envelope.id)
        self.cluster.outcome.counts["lost"] += len(messages)
        return [envelope.id for envelope in messages]

    # notices

    def _announce(self, node: str, peer: str, number: int, is_certain: bool = False) -> None:
        if node in self._down:
            return
        self.notices.append(notice := self.plan.make_notice(node, peer, number))
        if is_certain or self.is_fair(notice) or self.cluster.rng.random() >= HALF_OPEN:
            self.network.send_notice(notice)

    def is_fair(self, notice: Envelope) -> bool:
        """Must its node handle it? A spec without any fairness counts as fair throughout."""
        handlers = self.plan.process(self.plan.addresses[notice.target]).handlers[notice.message]
        is_declared = any(x.action.fair or x.action.is_implicit for x in handlers)
        return is_declared or not any(x.fair for x in self.plan.nodes.instance.actions)

    def forget_notices(self, node: str, peer: str, is_over: Callable[[int], bool]) -> None:
        ends = peer, node
        self.notices = [
            e for e in self.notices if (e.source, e.target) != ends or not is_over(e.connection)
        ]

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
