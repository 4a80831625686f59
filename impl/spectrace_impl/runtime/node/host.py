"""The main loop of a real cluster node: connects a `Core` to the network, the disk and the clock.

The `Core` (../core.py) executes the spec without any I/O, and returns each step as a `Ready`. A
step is persisted and synced before its messages leave:

    a message, timer or client   makes the core take a step
    `_take`                      adds it to the current transaction (commits.py)
    `_on_commit`                 after the sync, sends its messages and answers clients

If the spec's network may lose messages, each is sent once. In a reliable network a message is
delivered exactly once, in the order in which its sender sent it, across broken connections and
restarts. For that, the sender numbers its messages to each peer, and stores them in an outbox in
the transaction of their step. The receiver ignores numbers that it has seen, stores the others in
an inbox, and acknowledges them after the sync. A message leaves the inbox in the transaction of the
step that handles it. A tcp network stores no message (connections.py).

Beside the spec's messages, nodes exchange *pulses* (heartbeats for failure detectors, timers.py)
and a *status* (how far their databases have got, and whether they are busy, status.py).

The current transaction is `commits.batch`, and `batch.then` lists what to call after its sync.
`commits.flush` commits it at once, and `commits.schedule` later in the event loop. The disk's
counters "to PEER" and "from PEER" hold the last number sent and received: `disk.counter` reads one,
and `disk.count` increments or sets it. The *record* is the node's log of its steps (recording.py).
`status.announce_work(size)` tells the peers that the node is busy if it is about to move many
bytes.
"""

from __future__ import annotations

import asyncio
import random
import sqlite3
from collections import Counter
from collections.abc import Callable
from functools import partial
from typing import Any

from spectrace.core.interface.spec import EvaluationError, NetworkKind, Value
from spectrace_impl.runtime.argument_timers import Arguments
from spectrace_impl.runtime.core import Core, Ready, SpecFault
from spectrace_impl.runtime.membership import Credentials, Endpoint
from spectrace_impl.runtime.node.clients import ClientHandler
from spectrace_impl.runtime.node.commits import GroupCommit
from spectrace_impl.runtime.node.connections import ConnectionLink, find_next_number, store_number
from spectrace_impl.runtime.node.disk import Disk, DiskError
from spectrace_impl.runtime.node.links import LossyLink, PeerLink, ReliableLink
from spectrace_impl.runtime.node.messages import Codec, is_long
from spectrace_impl.runtime.node.recording import Recording
from spectrace_impl.runtime.node.server import NodeServer
from spectrace_impl.runtime.node.status import GREETING, STATUS, StatusExchange
from spectrace_impl.runtime.node.timers import PULSE, Pulses, Timers
from spectrace_impl.runtime.plan import Address, ClusterPlan, Envelope
from spectrace_impl.runtime.protocol import MAX_DATA
from spectrace_impl.runtime.records.journal import Journal
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.serving import Call
from spectrace_impl.runtime.store.kv import Command
from spectrace_impl.runtime.wire import BadFrame, encode_frame

MAX_STEPS = 100  # steps in one turn of the event loop


class Host:
    """A running node.

    It stops when `finished` is set: by a caller, by an error in executing the spec (`fault`), by
    a disk error (`failure`), or by any other exception, which `run` raises. `tell` is called with
    reports for the user.
    """

    def __init__(
        self,
        plan: ClusterPlan,
        address: Address,
        endpoints: dict[str, Endpoint],
        disk: Disk,
        recorder: Recorder | None = None,
        tell: Callable[[dict[str, Any]], None] = lambda report: None,
        journal: Journal | None = None,
        credentials: Credentials = Credentials(),
        finished: asyncio.Event | None = None,
        max_data: int = MAX_DATA,
    ) -> None:
        self.plan = plan
        self.address = address
        self.disk = disk
        self.listening = asyncio.Event()
        self.finished = finished or asyncio.Event()
        self.fault: SpecFault | None = None
        self._error: BaseException | None = None
        self._stores_messages = plan.reliable and plan.network != NetworkKind.TCP
        self.observe: Callable[[Ready], None] = lambda ready: None  # gets each step once on disk
        self.counts: Counter[str] = Counter()  # steps by the names of their actions
        self.core = Core(plan, address, random.Random())
        self.codec = Codec(plan, address)
        self.recording = Recording(self.core, recorder, journal)
        self.status = StatusExchange(address.name, disk, self._on_replacement)
        self.commits = GroupCommit(self.status, self.recording, self.finished.set, self._guard)
        # message id → its sender and number in the inbox on disk
        self.stored: dict[str, tuple[str, int]] = {}
        self.links = {
            name: self._make_link(name, endpoint)
            for name, endpoint in endpoints.items()
            if name != address.name
        }
        self.pulses = Pulses(self.core, self.links, self._guard, self.status)
        self.timers = Timers(self.core, self._fire, self._guard, self.status)
        self.clients = ClientHandler(self.core, recorder, self._accept, tell, self._guard)
        self.clients.explain_fullness = partial(self.status.explain_fullness, max_data)
        self.server = NodeServer(
            address.name,
            endpoints[address.name],
            self.links,
            self._receive,
            partial(self._guard, self._request),
            tell,
            credentials,
            self.abort,
        )

    def _make_link(self, peer: str, endpoint: Endpoint) -> PeerLink:
        if peer in self.plan.list_connected(self.address.name):
            deliver = partial(self._guard, self._on_arrival)
            return ConnectionLink(peer, endpoint, self.commits, self.codec, self._receive, deliver)
        if self._stores_messages:
            return ReliableLink(peer, endpoint, self.commits)
        return LossyLink(self.status, peer, endpoint, self.codec)

    @property
    def failure(self) -> str | None:
        return self.commits.failure

    async def run(self) -> None:
        """Runs the node until `finished` is set. Raises NodeError."""
        await self.server.start()
        self.listening.set()
        links = [
            asyncio.create_task(link.run(self.server.credentials, self.server.tell))
            for link in self.links.values()
        ]
        for task in links:
            task.add_done_callback(self._on_end_of_link)
        self._guard(self._boot)
        self._guard(self.pulses.send)
        self._guard(self.status.repeat, self._guard)
        await self.finished.wait()
        self.commits.flush()
        self.timers.stop()
        self.pulses.stop()
        self.status.stop()
        for task in links:
            task.cancel()
        await asyncio.gather(self.server.close(), *links, return_exceptions=True)
        if self._error:
            raise self._error

    def abort(self, why: BaseException) -> None:
        """Stops the node after an exception that the event loop would only log."""
        self._error = self._error or why
        self.finished.set()

    def _on_end_of_link(self, task: asyncio.Task[None]) -> None:
        if not task.cancelled() and (why := task.exception()):
            self.abort(why)

    def _guard(self, act: Callable[..., None], *args: Any) -> None:
        """Calls a function unless the node has stopped.

        Any exception in it stops the node, except a BadFrame, which ends only its connection.
        """
        if self.finished.is_set():
            return
        try:
            act(*args)
        except SpecFault as fault:
            self.commits.flush()
            self.fault = fault
            self.finished.set()
        except EvaluationError as fault:  # in `decided`, the settings or a detector
            self.fault = SpecFault(self.address.name, "a definition", fault)
            self.finished.set()
        except (OSError, sqlite3.Error, DiskError) as why:
            self.commits.fail(why)
        except BadFrame:
            raise
        except Exception as why:
            self.abort(why)

    def _soon(self, act: Callable[..., None], *args: Any) -> None:
        """Calls a function in the next turn of the event loop, unless the node restarts first."""
        boots = self.core.boots
        loop = asyncio.get_running_loop()
        loop.call_soon(lambda: self._guard(act, *args) if boots == self.core.boots else None)

    # steps

    def _boot(self, anew: bool = False) -> None:
        """Starts the core from the disk, and delivers the messages that were left unhandled.

        anew: the record begins anew, and does not continue the earlier lines.
        """
        boots, variables = self.recording.boot(self.disk, anew)
        self.status.announce_work(self.disk.size)
        # The vector clock is not stored. Starting at `boots << 32` puts the node's own entry above
        # those of its earlier starts.
        clock = {self.address.name: boots << 32}
        numbers = None if variables is None else self._begin_connections()
        self._take(self.core.boot(variables, boots, clock, numbers))
        for source, number, body in self.disk.inbox():
            self._deliver_stored(source, number, self.codec.decode(source, body))
        self.timers.start()
        self._work()

    def _begin_connections(self) -> dict[str, int]:
        """Returns the numbers of the connections after a restart, by peer."""
        peers = self.plan.list_connected(self.address.name)
        numbers = {peer: find_next_number(self.disk, peer) for peer in peers}
        for peer, link in self.links.items():
            if isinstance(link, ConnectionLink):
                link.restart_on(numbers[peer])
        return numbers

    def _on_replacement(self, peer: str) -> None:
        """Restarts this node after a peer was replaced by an empty one (recovery.py).

        That makes it forget what it believes about the peer, such as how long its log is.
        """
        # Counting all messages to the peer as acknowledged removes them from the outbox.
        self.commits.batch.acknowledged[peer] = self.disk.counter(f"to {peer}")
        self.commits.flush()
        self.status.announce_work(self.disk.size)
        self.core.crash()
        self.stored.clear()
        self._boot(anew=True)

    def _work(self) -> None:
        """Takes all possible steps, yielding to the event loop after every MAX_STEPS."""
        for _ in range(MAX_STEPS):
            # Handle a waiting message, or else take an action that has no delay.
            ready = self.core.poll() or self.core.attempt_eager()
            self._forget_dropped()
            if ready is None:
                return
            self._take(ready)
        self._soon(self._work)

    def _forget_dropped(self) -> None:
        """Removes from the disk the messages that the core has dropped without handling them.

        The core lists them only once `dropped` is a list, which the first call makes it.
        """
        dropped = self.core.dropped or []
        self.core.dropped = []
        for e in dropped:
            if handled := self.stored.pop(e.id, None):
                self.commits.batch.handle(*handled)

    def _fire(self, name: str, arguments: Arguments) -> None:
        """Tries an action whose timer has expired, with each choice of parameters that is due.

        `arguments` are the timer's own, if the action has one for each value of some parameters.
        """
        for params in self.core.list_attempts(name, self.pulses.latest, arguments):
            ready = self.core.attempt(name, params)
            if ready is not None:
                self._take(ready)
        self._work()

    def take_now(self, name: str, params: dict[str, Value]) -> bool:
        """Tries an action, and commits its step. False if it is disabled or the node has failed."""
        ready = None

        def attempt() -> None:
            nonlocal ready
            if ready := self.core.attempt(name, params):
                self._accept(ready)
                self.commits.flush()

        self._guard(attempt)
        return ready is not None and self.failure is None

    def submit(self, call: Call) -> None:
        """Handles a request that the spec declares, from a caller in this OS process."""
        assert self.clients.own
        self._guard(self.clients.own.submit, call)

    def _accept(self, ready: Ready) -> None:
        """Takes a step that accepts the command of a client, and the steps that it enables."""
        self._take(ready)
        self._work()

    def _take(self, ready: Ready) -> None:
        """Adds a step to the current batch. Its messages leave after the commit."""
        batch = self.commits.batch
        # A step that only repeats an earlier one is not recorded (recording.py).
        ready, recorded = self.recording.filter(ready)
        batch.persist |= ready.persist
        if any(map(is_long, ready.send)):
            self.status.announce_work(self.disk.size)
        if ready.action.action.kind == "start":
            self.disk.mark_started()
        if ready.peer:
            store_number(self.disk, ready.peer, ready.params[-1])
        for peer, number in ready.closed:
            store_number(self.disk, peer, number)
        if self._stores_messages:
            self._store_messages(ready)
        if recorded:
            batch.steps.append(ready)
        batch.then.append(partial(self._on_commit, ready))
        self.counts[ready.name] += 1
        self.timers.reset(ready)
        self.commits.schedule()

    def _store_messages(self, ready: Ready) -> None:
        """Removes the handled message from the disk and adds the sent ones, in this batch."""
        batch = self.commits.batch
        if ready.received and (handled := self.stored.pop(ready.received.id, None)):
            batch.handle(*handled)
        for e in ready.send:
            number = self.disk.count(f"to {e.target}")
            body = self.codec.encode(e)
            if e.target == self.address.name:
                batch.inbox[e.target, number] = body
                batch.then.append(partial(self._soon, self._on_stored_arrival, e.target, number, e))
            else:
                batch.outbox.append((e.target, number, body))

    def _on_commit(self, ready: Ready) -> None:
        """Called once a step is on disk: sends its messages and answers clients."""
        if ready.peer and ready.is_refusal:
            self._get_connection(ready.peer).forget_refused()
        for e in ready.send:
            if e.target != self.address.name:
                link = self.links[e.target]
                if isinstance(link, LossyLink | ConnectionLink):
                    link.queue(e)
                # This wakes the link. A reliable one finds the message in the outbox on disk.
                link.changed.set()
            elif not self._stores_messages:
                self._soon(self._on_arrival, e)
        for peer, number in ready.closed:
            self._get_connection(peer).hang_up(number)
        self.observe(ready)
        self.clients.advance(ready.state)
        if self.clients.own:
            self._guard(self.clients.own.follow, ready)

    def _get_connection(self, peer: str) -> ConnectionLink:
        link = self.links[peer]
        assert isinstance(link, ConnectionLink)
        return link

    # messages that arrive

    def _receive(
        self, source: str, connection: asyncio.StreamWriter, number: int, body: bytes
    ) -> None:
        """Handles a frame from another node. Raises BadFrame.

        `number` is PULSE, GREETING or STATUS, or else the frame has a message of the spec. In a
        reliable network it is then the sender's number for that message.
        """
        if number == PULSE:
            self.pulses.receive(source, body)
            return
        if number in (GREETING, STATUS):
            self._guard(self.status.receive, source, connection, number, body)
            return
        self._guard(self.status.announce_work, len(body))
        # Decode the message before it is stored: an invalid one on disk would break every restart.
        e = self.codec.decode(source, body)
        if not self._stores_messages:
            self._guard(self._on_arrival, e)
            return
        # A number that was seen before is a repeat after a reconnect, and is only acknowledged.
        if number > self.disk.counter(f"from {source}"):
            self.disk.count(f"from {source}", number)
            self.commits.batch.inbox[source, number] = body
            self._guard(self._on_stored_arrival, source, number, e)
        self.commits.batch.then.append(partial(_acknowledge, connection, number))
        self.commits.schedule()

    def _request(self, command: Command, connection: asyncio.StreamWriter) -> None:
        try:
            self.clients.request(command, connection)
        except RecursionError as why:  # the client's mistake must not stop the node
            raise BadFrame(str(why)) from None

    def _on_arrival(self, e: Envelope) -> None:
        self.core.deliver(e)
        self._work()

    def _on_stored_arrival(self, source: str, number: int, e: Envelope) -> None:
        self._deliver_stored(source, number, e)
        self._work()

    def _deliver_stored(self, source: str, number: int, e: Envelope) -> None:
        """Delivers a message that is in the inbox on disk."""
        self.stored[e.id] = source, number
        self.core.deliver(e)


def _acknowledge(connection: asyncio.StreamWriter, number: int) -> None:
    if not connection.is_closing():
        connection.write(encode_frame(number))
