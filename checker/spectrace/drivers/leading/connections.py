"""The simulated `network tcp`: connections that keep the order of their messages, and can break.

A break loses nothing at once. It gives each end a *notice*, which may arrive at any time, and which
then drops what is still on its way to that end. So any number of the last messages can be lost:

    in transit to the server    Pay  Ask
    the connection breaks       Pay  Ask  notice        further messages are lost
    Pay arrives                      Ask  notice
    the notice arrives                                  Ask is lost

The notice of a close waits behind the messages instead. An envelope can arrive if it is the first
in each of its `lanes`.

The connections of messages follow the spec's rule, in docs/reference/semantics.md. Those of bytes
are opened by the code itself, in sockets.py.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator
from itertools import combinations
from typing import Any

from spectrace.drivers.errors import DriverError
from spectrace.drivers.leading.events import Connection, End, Envelope, Process
from spectrace.drivers.leading.network import SimulatedNetwork
from spectrace.drivers.models.machine import CONNECTION, DISCONNECT, Signature

REFUSED = "refused"  # the content of a notice that a server is down


class TcpNetwork(SimulatedNetwork):
    """The connections of one behaviour."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.connections: list[Connection] = []
        # For a process and its peer: its ends of all their connections, and the current number.
        self._ends: dict[tuple[Process, Process], list[End]] = {}
        self._current: dict[tuple[Process, Process], int] = {}
        self._down: set[tuple[Process, Process]] = set()  # clients, with servers that may refuse
        self._away: set[tuple[Process, Process]] = set()  # those that have lost all their sockets
        for one, other in combinations(self.processes if self.methods.takes_messages else (), 2):
            if {one.kind, other.kind} in self.spec.connected:
                self._find_end(one, other)  # an idle connection can break, too

    def begin_step(self, number: int, tag: Hashable) -> None:
        super().begin_step(number, tag)
        self._origin: End | None = None  # where the message of this step has arrived

    # ── connections of both kinds ──

    def open(self, one: Process, other: Process, number: int, key: Hashable) -> Connection:
        ends = End(one, one not in self.stopped), End(other, other not in self.stopped)
        self.connections.append(Connection(number, key, ends))
        return self.connections[-1]

    def transmit(self, to: End, name: str, content: Any = None, *lanes: Hashable) -> Envelope:
        """Sends something of the network's own, which no step shows as sent."""
        envelope = Envelope(name, content, {}, to.other.process, to.process, self._step)
        envelope.end, envelope.lanes = to, lanes
        if to.is_open:
            self.pending[self._number(envelope).key] = envelope
        return envelope

    def shut(self, end: End, is_kept: Callable[[Envelope], bool] | None = None) -> None:
        """Drops what is on its way to an end. Unless some is kept, nothing arrives any more."""
        end.is_open &= is_kept is not None
        for envelope in list(self.pending.values()):
            if envelope.end is end and not (is_kept and is_kept(envelope)):
                del self.pending[envelope.key]

    def list_breakable(self) -> Iterator[Connection]:
        """A connection that one end has closed can still lose what is on its way."""
        busy = {envelope.end for envelope in self.pending.values()}
        for connection in self.connections:
            one, other = ends = connection.ends
            is_used = (one.is_open and other.is_open) or not busy.isdisjoint(ends)
            is_own = one.process == other.process and not one.socket
            if is_used and not (connection.is_broken or is_own):
                yield connection

    def sever(self, connection: Connection) -> None:
        connection.is_broken = True
        for end in connection.ends:
            self._notify(end)

    def crash(self, process: Process, is_for_good: bool, spares: bool) -> None:
        """spares: does a connection survive that has delivered nothing, and so may not be open?"""
        if is_for_good:
            self.stopped.add(process)
        for (one, other), ends in list(self._ends.items()):
            is_peer = one == process and self._are_peers(one, other)
            if is_peer and ends[-1].connection.is_broken and not spares:
                self._find_end(one, other, len(ends))  # the next one may be open already
        for connection in self.connections:
            own = [end for end in connection.ends if end.process == process]
            if spares and len(own) == 1 and self._may_be_unopened(own[0], is_for_good):
                self.shut(own[0].other, lambda x: x.is_notice)
                if is_for_good:
                    self.shut(own[0])
                continue
            for end in own:
                self.shut(end)
                if end.socket:
                    end.socket.abandon()
            if own and not connection.is_broken:
                self.sever(connection)
        for one, other in list(self._ends):
            if one == process and self._dials(other, one):
                self._down.add((other, one))
                self._away.add((other, one))
            elif one == process:
                self._move(last := self._ends[one, other][-1], int(not last.is_open))

    def _may_be_unopened(self, end: End, is_for_good: bool) -> bool:
        """Can a process that crashes or stops have had no socket yet?"""
        connection, pair = end.connection, (end.process, end.other.process)
        if end.socket or connection.has_delivered or connection.is_broken:
            return False
        if is_for_good:
            return self._dials(*pair)
        return connection.number > 0 or not self._are_peers(*pair)

    def find_deliveries(self) -> dict[Hashable, Envelope]:
        first = {}
        taken: set[Hashable] = set()
        for envelope in self.pending.values():
            if taken.isdisjoint(envelope.lanes):
                first[envelope.key] = envelope
            taken.update(envelope.lanes)
        return first

    # ── connections of messages ──

    def _dials(self, client: Process, server: Process) -> bool:
        return (client.kind, server.kind) in self.spec.dialling

    def _are_peers(self, one: Process, other: Process) -> bool:
        return not (self._dials(one, other) or self._dials(other, one))

    def _find_end(self, me: Process, peer: Process, number: int | None = None) -> End:
        """The end of `me` on a connection, by default that over which it would send now."""
        origin = self._origin
        is_reply = origin and (origin.process, origin.other.process) == (me, peer)
        if number is None and origin and is_reply and not self._dials(me, peer):
            return origin
        if number is None:
            number = self._current.setdefault((me, peer), 0)
        ends = self._ends.setdefault((me, peer), [])
        while len(ends) <= number:
            own, other = self.open(me, peer, len(ends), (frozenset((me, peer)), len(ends))).ends
            ends.append(own)
            if peer != me:
                self._ends.setdefault((peer, me), []).append(other)
        return ends[number]

    def _move(self, end: End, step: int = 1) -> None:
        """Makes the next connection current for this end's process, or with `step` 0, this one."""
        pair = end.process, end.other.process
        self._current[pair] = max(self._current.get(pair, 0), end.connection.number + step)
        self._find_end(*pair, self._current[pair])

    def _leave(self, end: End) -> None:
        self.shut(end)
        if not self._dials(end.other.process, end.process):
            self._move(end)

    def _notify(self, end: End, *lanes: Hashable) -> None:
        pair = end.process, end.other.process
        if self._are_peers(*pair):  # a peer learns of its connections in order
            lanes += (pair,)
        notices = (x for x in self.pending.values() if x.is_notice and not x.content)
        if of_close := next((x for x in notices if x.end is end), None):
            of_close.lanes = lanes  # it no longer waits for the last messages
        else:
            self.transmit(end, DISCONNECT, None, *lanes)

    def _read(self, message: Any) -> tuple[str, dict[str, Any]]:
        name, fields = super()._read(message)
        return ("a message" if name == DISCONNECT else name), fields  # it is no notice

    def _enqueue(self, envelope: Envelope) -> None:
        end = self._find_end(self._require_sender(envelope.sender), envelope.receiver)
        envelope.end, envelope.lanes = end.other, (end.other,)
        has_socket = end.is_open and (end.other.process, end.process) not in self._away
        if has_socket and end.other.is_open and not end.connection.is_broken:
            self.pending[envelope.key] = envelope
        may_be_refused = (end.process, end.other.process) in self._down
        is_refused = any(x.end is end and x.is_notice for x in self.pending.values())
        if may_be_refused and not is_refused:
            self.transmit(end, DISCONNECT, REFUSED)

    def _require_sender(self, sender: Process | None) -> Process:
        if sender is None:
            raise DriverError("a tcp network needs to know who sends", "pass `sender=`")
        return sender

    def _hang_up(self, to: Any, number: int | None, sender: Any) -> None:
        me = self._require_sender(self.find_sender(sender))
        for peer in self._find_receivers(to, ""):
            if peer == me or (number or 0) not in range(self._current.get((me, peer), 0) + 1):
                continue
            if (end := self._find_end(me, peer, number)).is_open and (peer, me) not in self._away:
                self._leave(end)
                if not end.connection.is_broken:
                    self._notify(end.other, end.other)

    def apply(self, envelope: Envelope, signature: Signature) -> None:
        super().apply(envelope, signature)
        assert envelope.end
        end = envelope.end
        envelope.fields = {CONNECTION: end.connection.number} | envelope.fields
        pair = end.other.process, end.process
        shows_dial = not envelope.is_notice or not end.connection.is_broken
        if pair in self._down and shows_dial:  # the server is back
            self._down.remove(pair)
            self.shut(self._ends[pair][-1], lambda x: x.content is not REFUSED)
        if not envelope.is_notice:
            self._origin, end.connection.has_delivered = end, True
            self._away.discard(pair)
            self._move(end, 0)
        elif envelope.content is REFUSED:
            envelope.fields[CONNECTION] = None
            for older in self._ends[pair][: end.connection.number]:
                if not older.connection.is_broken:  # it was closed, and the server never saw it
                    self.shut(older)
            self.shut(end.other, lambda x: x.is_notice)
        else:
            self._leave(end)
