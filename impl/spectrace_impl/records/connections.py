"""Checks the steps of a cluster against the rules of `network tcp` (docs/reference/semantics.md).

The instance that nodes run does not know what has become of connections, and may send every message
with the number 0. `Connections` keeps that beside it, for the `Follower`. It gives each message its
number, and raises ForbiddenStep at anything that the rules exclude.

A simulation records each break and what it loses, so it is followed exactly. No real node knows
either. There, a break is inferred from the first `on disconnect`, and the messages that its
receiver has not handled by then are the lost ones. A restart records the numbers of its new
connections (../runtime/node/connections.py). A refusal is taken as true, since a node that was
killed writes no line.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from copy import copy
from typing import Any

from spectrace.core.interface.spec import REFUSED, Instance, Rec, State, Transition, Value
from spectrace_impl.local_ends import list_current
from spectrace_impl.records.ends import Finished

Channel = tuple[str, str, int]  # one direction of a connection: sender, receiver and number
Arguments = tuple[tuple[str, Value], ...]
MUTABLE = dict, set, list


class ForbiddenStep(Exception):
    """A step contradicts the rules of connections."""


def renumber(message: Rec, number: int) -> Rec:
    *fields, _, receiver, sender = message.values
    return Rec(message.name, (*fields, number, receiver, sender))


class Connections:
    """nodes: the process and the identity of each, by name."""

    def __init__(
        self, instance: Instance, nodes: Mapping[str, tuple[str, Value]], is_exact: bool
    ) -> None:
        self.is_exact = is_exact
        self._instance = instance
        self._model = instance.model
        self._nodes = nodes
        # A step names a single process by None, and a message by its kind.
        self._names = {node: name for name, node in nodes.items()}
        self._names |= {(p, p): name for name, (p, me) in nodes.items() if me is None}
        self._breaks = {x.ends: x for x in instance.actions if x.kind == "disconnect"}
        self._broken = Counter[frozenset[str]]()  # and so the number of the one that works
        self._used = Counter[tuple[str, str]]()  # by node and peer
        self._finished: dict[tuple[str, str], Finished] = {}
        self._down: set[tuple[str, str]] = set()  # the servers that may refuse a client
        self._flushed: set[Channel] = set()  # what the last step has closed after its messages
        self._closed: set[Channel] = set()  # so ever; only a fault loses messages on these
        self._opened = Counter[frozenset[str]]()  # 1 + the newest that has delivered anything
        self._crashed: str | None = None  # whose restart or stop must come next
        self._lost: set[str] = set()  # by that crash
        self._stopped: set[str] = set()
        self._under_way: dict[Channel, dict[str, Rec]] = {}  # by id, in their order
        self.sent_in_vain: dict[str, str] = {}  # id → receiver
        # For the follower: the messages that have gone (-1) or come (1) outside its steps.
        self.changes: list[tuple[Rec, int]] = []
        self.inferred = 0  # breaks
        self.unspent = 0  # those of them that the follower has not charged to the budget

    def copy(self) -> Connections:
        other = copy(self)
        vars(other).update((k, copy(x)) for k, x in vars(self).items() if isinstance(x, MUTABLE))
        other._under_way = {channel: dict(x) for channel, x in self._under_way.items()}
        return other

    def position(self) -> Any:
        ends = self._used, self._finished, self._opened, self._down
        return self._broken, *ends, self._stopped, self._under_way

    def _dials(self, client: str, server: str) -> bool:
        return self._model.dials(self._nodes[client][0], self._nodes[server][0])

    def _closes(self, node: str, peer: str) -> bool:
        return (self._nodes[node][0], self._nodes[peer][0]) in self._model.closing

    def _get_finished(self, node: str, peer: str) -> Finished:
        return self._finished.get((node, peer), Finished())

    def _has_no_socket(self, server: str, client: str) -> bool:
        """Has a server restarted on connection 0, and received nothing since?"""
        return self._used[server, client] < 0

    def with_current(self, state: State, process: str, identity: Value) -> State:
        """The state in which a node's variables have the numbers of its restart or stop."""
        node = self._names[process, identity]
        rows = list_current(self._instance, process, lambda *x: self._used[node, self._names[x]])
        party = process if identity is None else identity
        return state | {name: state[name].set(party, row) for name, row in rows}

    def list_peers(self, node: str) -> list[str]:
        return [peer for peer in self._nodes if self._find_break(node, peer)]

    def list_under_way(self, receiver: str) -> Iterator[str]:
        return (x for channel in self._list_inbound(receiver) for x in self._under_way[channel])

    def _list_inbound(self, receiver: str) -> list[Channel]:
        return [channel for channel in self._under_way if channel[1] == receiver]

    def _find_break(self, one: str, other: str) -> Transition | None:
        return self._breaks.get(tuple(sorted(self._nodes[x][0] for x in (one, other))))

    def _find_channel(self, message: Rec) -> Channel:
        *_, number, receiver, sender = message.values
        source = self._names[min(self._model.senders[message.name]), sender]
        return source, self._names[self._model.handlers[message.name][0], receiver], number

    def find_peer(self, action: Transition, params: Sequence[Value]) -> str | None:
        """The node that an `on disconnect` is about. params: without `self`."""
        if not action.ends:
            return None
        return self._names[action.ends[1], params[0] if params[1:] else None]

    # steps of nodes

    def receive(self, message_id: str, message: Rec, skipped: Container[str] = ()) -> None:
        """Call it before the step. skipped: those that may have been received before the record."""
        source, _, number = channel = self._find_channel(message)
        queue = self._under_way.get(channel, {})
        if message_id not in queue:
            raise ForbiddenStep(f"{message_id} is not under way on connection {number}")
        while (first := next(iter(queue))) != message_id:
            if first not in skipped:
                raise ForbiddenStep(f"{first} from {source} comes first")
            self.changes.append((queue.pop(first), -1))
        del queue[message_id]
        if not queue:
            del self._under_way[channel]

    def follow(
        self,
        action: Transition,
        identity: Value,
        params: Sequence[Value],
        received: Rec | None,
        sent: Iterable[Rec],
        closed: Iterable[tuple[str, Value, int]] = (),
    ) -> list[Rec]:
        """Returns the messages of a step with their numbers. Call `add` for each.

        closed: as `list_closed` yields them.
        """
        self._end_crash(None)
        node = self._names[str(action.process), identity]
        origin, replying = None, 0
        if received:
            origin, _, replying = self._find_channel(received)
            if self._get_finished(node, origin).has(replying):
                raise ForbiddenStep(f"connection {replying} from {origin} has ended before")
            self._move(node, origin, replying)
            pair = frozenset((node, origin))
            self._opened[pair] = max(self._opened[pair], replying + 1)
            self.listen(node, origin)
        elif (peer := self.find_peer(action, params)) and params[-1] == REFUSED:
            self._refuse(node, peer)
        elif peer:
            self._notice(node, peer, params[-1])
        self._flushed = set()
        for process, party, number in closed:
            self._close(node, self._names[process, party], number)
        if self._model.manages_connections:
            return list(sent)
        numbered = []
        for message in sent:
            _, target, _ = self._find_channel(message)
            number = replying if target == origin else self._used[node, target]
            numbered.append(renumber(message, number))
        return numbered

    def _move(self, node: str, peer: str, number: int) -> None:
        self._used[node, peer] = max(self._used[node, peer], number)

    def _notice(self, node: str, peer: str, number: int) -> None:
        finished = self._get_finished(node, peer)
        if number != finished.oldest and not self._dials(peer, node):
            raise ForbiddenStep(
                f"{node} has to learn of connection {finished.oldest} to {peer} next"
            )
        if finished.has(number):
            raise ForbiddenStep(f"connection {number} from {peer} has ended before")
        pair = frozenset((node, peer))
        if number >= self._broken[pair]:
            if self.is_exact or node == peer:
                raise ForbiddenStep(f"connection {number} from {node} to {peer} is not broken")
            self._infer_breaks(pair, number + 1)
        if self.is_exact and (queue := self._under_way.get((peer, node, number))):
            raise ForbiddenStep(f"{next(iter(queue))} from {peer} comes first")
        if (channel := (peer, node, number)) in self._closed and channel in self._under_way:
            self.inferred += 1
            self.unspent += 1
        self._finish(node, peer, number)

    def _finish(self, node: str, peer: str, number: int) -> None:
        self._lose_all((peer, node, number))
        self._closed.discard((peer, node, number))
        self._finished[node, peer] = self._get_finished(node, peer).add(number)
        if not self._dials(peer, node):
            self._move(node, peer, number + 1)

    def _refuse(self, client: str, server: str) -> None:
        number = self._used[client, server]
        is_working = number == self._broken[frozenset((client, server))]
        has_sent = self._lose_all((client, server, number))
        is_possible = has_sent and is_working and (server, client) in self._down
        if not (is_possible if self.is_exact else number > 0):
            raise ForbiddenStep(f"{server} cannot refuse connection {number} from {client} now")

    def _close(self, node: str, peer: str, number: int) -> None:
        if self._get_finished(node, peer).has(number) or self._has_no_socket(node, peer):
            return
        pair = frozenset((node, peer))
        if self.is_exact and number == self._broken[pair] and (peer, node) in self._down:
            self._finish(peer, node, number)
        elif number == self._broken[pair] and peer not in self._stopped:
            self._flushed.add((node, peer, number))
            self._closed.add((node, peer, number))
        elif not self.is_exact:  # the peer's line about its end may come first
            self._flushed.add((node, peer, number))
        self._broken[pair] = max(self._broken[pair], number + 1)
        self._finish(node, peer, number)

    def is_dialling(self, client: str, server: str) -> bool:
        """Has a client sent something to a server that is down? That can fail without a fault."""
        channel = client, server, self._broken[frozenset((client, server))]
        return (server, client) in self._down and channel in self._under_way

    def listen(self, server: str, client: str) -> None:
        if server not in self._stopped:
            self._down.discard((server, client))

    def _infer_breaks(self, pair: frozenset[str], working: int) -> None:
        count = max(0, working - self._broken[pair])
        self._broken[pair] += count
        self.inferred += count
        self.unspent += count

    def accepts(self, message: Rec) -> bool:
        """Is a message that is sent now not lost at once?"""
        source, target, number = self._find_channel(message)
        if self._has_no_socket(source, target):
            return False
        is_flushed = (source, target, number) in self._flushed
        if not self.is_exact:
            is_open = is_flushed or not self._get_finished(source, target).has(number)
            return is_open and not self._get_finished(target, source).has(number)
        if target in self._stopped and not self._dials(source, target):
            return False
        is_working = number == self._broken[frozenset((source, target))]
        return is_working or is_flushed

    def add(self, message_id: str, message: Rec) -> None:
        if self.accepts(message):
            self._under_way.setdefault(self._find_channel(message), {})[message_id] = message
        elif self.is_exact:
            self.sent_in_vain[message_id] = self._find_channel(message)[1]

    # breaks

    def disconnect(
        self, one: str, other: str, number: int, lost: Iterable[str]
    ) -> tuple[Transition, Arguments]:
        """Breaks a connection, and returns the step of the spec."""
        self._end_crash(None)
        pair = frozenset((one, other))
        action = self._find_break(one, other)
        ways = [(one, other), (other, one)]
        is_used = any(number == self._used[x] and not self._dials(*x[::-1]) for x in ways)
        if is_closed := bool(lost) and number < self._broken[pair]:
            ways = [way for way in ways if self._closes(*way)]
        is_open = number == self._broken[pair] and is_used
        if not (action and ways and (is_open or is_closed)) or one == other:
            raise ForbiddenStep(f"{one} and {other} have no connection {number} that could break")
        self._lose_suffixes([(*way, number) for way in ways], lost)
        self._broken[pair] += is_open
        ends = sorted((self._nodes[one], self._nodes[other]), key=lambda node: node[0])
        values = [*(identity for _, identity in ends if identity is not None), number]
        return action, tuple(zip((name for name, _ in action.params), values, strict=True))

    def crash(self, node: str, lost: Iterable[str]) -> None:
        """It takes effect with the restart or stop, which tells what it breaks."""
        self._end_crash(None)
        self._crashed, self._lost = node, set(lost)

    def _end_crash(self, node: str | None) -> None:
        """In the spec, a crash and its restart are one step."""
        if self.is_exact and node != self._crashed:
            raise ForbiddenStep(f"the crash of {node or self._crashed} needs one restart, at once")
        self._crashed = None

    def stop(self, process: str, identity: Value, numbers: Mapping[str, int]) -> None:
        """numbers: those with which it would restart."""
        self.restart(node := self._names[process, identity], numbers)
        for channel in self._list_inbound(node):
            if not self._dials(channel[0], node):  # a client's messages wait for the refusal
                self._lose_all(channel)
        self._stopped.add(node)

    def restart(self, node: str, numbers: Mapping[str, int], is_partial: bool = False) -> None:
        """numbers: those of its new connections, by peer. is_partial: earlier steps are unknown."""
        self._end_crash(node)
        numbers = {peer: numbers.get(peer, 0) for peer in self.list_peers(node)}
        for peer, number in numbers.items():
            pair = frozenset((node, peer))
            are_peers = not (self._dials(node, peer) or self._dials(peer, node))
            oldest = max(self._used[node, peer], self._opened[pair], are_peers)
            # Unseen, the newest connection that an end has moved to may have broken.
            unseen = max(self._used[node, peer], self._used[peer, node]) + (node != peer)
            newest = (self._broken[pair] if self.is_exact else unseen) + 1
            if number < oldest or (number > newest and not is_partial):
                raise ForbiddenStep(f"{node} cannot restart on connection {number} to {peer}")
            self._infer_breaks(pair, number - 1)
        self._leave(node, numbers)

    def _leave(self, node: str, numbers: Mapping[str, int]) -> None:
        """Moves a node that has crashed to new connections."""
        self._closed = {channel for channel in self._closed if node not in channel[:2]}
        breaking = []
        certain: set[str] = set()
        for peer, number in numbers.items():
            pair = frozenset((node, peer))
            if number > (working := self._broken[pair]):
                breaking.append((node, peer, working))
            if self._closes(node, peer):
                breaking += [x for x in self._under_way if x[:2] == (node, peer) and x[2] < working]
            certain.update(self._lose_all((node, peer, number)))
            if self._dials(peer, node):
                self._down.add((node, peer))
                self.resume(node, peer, number - 1, number)  # a server moves only with its client
            else:
                self.resume(node, peer, number, number)
            self._broken[pair] = max(working, number)
            for channel in self._list_inbound(node):
                if channel[0] == peer and channel[2] < max(working, number):
                    certain.update(self._lose_all(channel))
        if self.is_exact and (survivors := certain - self._lost):
            raise ForbiddenStep(f"{min(survivors)} cannot survive the crash of {node}")
        self._lose_suffixes(breaking, self._lost - certain)

    def resume(self, node: str, peer: str, used: int, oldest: int, *newer: int) -> None:
        """Sets the counters of an end. The last arguments are those of `Finished`."""
        self._used[node, peer] = used
        self._finished[node, peer] = Finished(oldest, frozenset(newer))
        pair = frozenset((node, peer))
        self._broken[pair] = max(self._broken[pair], used)

    def _lose_all(self, channel: Channel) -> list[str]:
        queue = self._under_way.pop(channel, {})
        self.changes += [(message, -1) for message in queue.values()]
        return list(queue)

    def _lose_suffixes(self, channels: Iterable[Channel], lost: Iterable[str]) -> None:
        left = set(lost)
        for channel in filter(self._under_way.__contains__, channels):
            queue = self._under_way[channel]
            while queue and next(reversed(queue)) in left:
                message_id, message = queue.popitem()
                left.remove(message_id)
                self.changes.append((message, -1))
            if not queue:
                del self._under_way[channel]
        if left:
            raise ForbiddenStep(f"{min(left)} is not among the last messages of what breaks here")
