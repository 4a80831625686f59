"""A simulated cluster whose next event is chosen from outside, instead of by random delays.

The nodes, disks, clients and checks are those of `Simulator`. But a `ShortRun` holds messages and
requests back, and lists what can happen as an `Offer`, as `drive --code-leads` does for a user's
code. So the same walkers can choose (exploration.py).

An action without a stated timer may happen at any moment. A stated timer stays in the queue, with
its latest time. To choose its action lets time pass until its earliest time, and whatever falls due
meanwhile happens first. With `Beat = "50ms"` and `Timeout = "150ms..300ms"`, three beats precede
every time-out. Time-outs assume a timely network, so then a message has a deadline too, unless the
user has asked for losses or partitions.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterator
from functools import lru_cache, partial
from typing import Any, NamedTuple

from spectrace.core.interface.spec import FaultDecl
from spectrace.drivers.leading import events
from spectrace.drivers.leading.events import (
    DELIVERY,
    Event,
    MessageFault,
    Offer,
    Process,
    make_signature,
)
from spectrace.drivers.models.machine import Label, Signature
from spectrace.drivers.strategies import is_fault
from spectrace_impl.records.faults import FAULT_OF_EVENT, Budgets, find_fault
from spectrace_impl.runtime.compiled import LocalStep
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.plan import Envelope
from spectrace_impl.runtime.serving import Call
from spectrace_impl.runtime.simulation.clients import RETRY_INTERVAL
from spectrace_impl.runtime.simulation.simulator import SimulatedNode, Simulator
from spectrace_impl.runtime.store.kv import Command

EVENT_OF_FAULT = {fault: event for event, fault in FAULT_OF_EVENT.items()}
MAY_CRASH = "may crash"  # the context of a case after which its node may crash
TICK = 1e-5  # seconds between two choices; too few to matter to a timer
MAX_DELAYS = 10  # a timely message takes at most so many times the mean, as in a timed run
MAX_WAY = 40  # steps to a feature; to repeat more would cost more than a new run
MAX_REPEATS = 6  # of a kind of step, up to which each further one is a new feature
MAX_COMMANDS = (1, 1, 2, 8)  # for one leader; a run draws one of these
MAX_CRASHES = (0, 0, 1, 3, 10)  # likewise, if the instance has no budget for them
MAX_WAITED_STEPS = 30  # while a choice waits for its time; then the walker chooses again

Feature = tuple[Hashable, Hashable]  # the case of a step, and a context


class Choice(NamedTuple):
    """An event, in a form that still applies if earlier ones are left out.

    key: that of the event in an `Offer`.
    seed: for all that the event leaves open. It also identifies the messages that it causes.
    isolated: the nodes that the walker has cut off.
    """

    key: Any
    seed: int
    isolated: frozenset[Process]


class ShortRun(Simulator):
    """Call `begin`, then `perform` for each choice, and then `finish`."""

    def begin(self, budgets: Budgets, duration: float) -> None:
        """budgets: all faults that the instance declares."""
        self.duration = duration
        self.offer = Offer(self._list_actions)
        self.processes = {name: Process(x.address.process, name) for name, x in self.nodes.items()}
        self.crashes = {fault: n for fault, n in budgets.items() if fault.kind == "crash"}
        self.budgets = self.faults.select_budgets(budgets, self.plan.network)
        self.has_times = self.plan.protocol.states_times(duration)
        self._repeats = bool(self.faults.duplicate) and not self.plan.reliable
        self.tries = 0  # of guards, for the cost of the run
        self.performed = 0  # choices
        self.features: dict[Feature, int] = {}  # each with the choices that have led to it
        self._cases = Counter[Hashable]()
        self._last_cases: dict[str, Hashable] = {}  # by node
        self._crashed_after: Hashable = None  # the case before the latest crash
        self._actions: dict[Hashable, Event] | None = None  # until a walker asks for them
        self._cause = 0  # the seed of the current choice
        self._numbers = Counter[Hashable]()  # of its messages, by kind, sender and receiver
        self._duplicates = Counter[Hashable]()  # the further copies of messages in transit
        self._earliest: dict[Hashable, float] = {}  # of each running timer
        self._enabled: dict[str, list[Event]] = {}  # by node, until its state changes
        self._welcome = defaultdict[str, dict[events.Envelope, bool]](dict)  # likewise
        self._refused: set[tuple[str, str]] = set()  # (node, action) that the bound stops for now
        self._arrived: dict[Hashable, events.Envelope] = {}  # those that may come again, by content
        self._sent: dict[Hashable, events.Envelope] = {}  # all, by key
        self._requests: dict[str, Callable[[str], None]] = {}  # by client; each takes a node
        self._commands = Counter[str]()  # that each node has got since it began to accept them
        self._is_waiting = False
        # Each run leaves some things out, which would crowd out the rest (swarm testing).
        draw = self.rng.choice
        self._max_commands = draw(MAX_COMMANDS)
        self._max_crashes = sum(self.crashes.values()) or draw(MAX_CRASHES)
        self._is_focused = draw((False, True, True))
        self._play(0.0)

    @property
    def is_over(self) -> bool:
        is_outside = self.shadow and self.shadow.left_bound_at is not None
        return bool(self.outcome.has_failed or is_outside or self.now >= self.duration)

    # ── what can happen ──

    def update_offer(self) -> Offer:
        offer = self.offer
        offer.groups = self._actions = None
        offer.message_faults = [
            MessageFault(make_signature(fault.kind, fault.kind), -1, fault.target or "")
            for fault, left in self.budgets.items()
            if left
        ]
        next_ones = offer.pending.values()
        if self.plan.network == "fifo":
            heads: dict[Hashable, events.Envelope] = {}
            for message in next_ones:
                heads.setdefault((message.sender, message.receiver), message)
            next_ones = heads.values()
        offer.deliveries = {x.key: x for x in next_ones if self._is_welcome(x)}
        offer.redeliveries = {x.key: x for x in self._arrived.values() if self._is_welcome(x)}
        return offer

    def _is_welcome(self, message: events.Envelope) -> bool:
        """In the inbox, a refused message would be handled at the first moment, and never later."""
        name = message.content.target
        known = self._welcome[name]
        if message not in known:
            core = self.nodes[name].core
            known[message] = bool(core and core.would_handle(message.content))
            self.tries += 1
        return known[message]

    def _list_actions(self) -> dict[Hashable, Event]:
        if self._actions is not None:
            return self._actions
        actions = []
        for name, node in self.nodes.items():
            if node.core is None:
                actions.append(_make_event("action", "restart", self.processes[name]))
                continue
            if name not in self._enabled:
                self._enabled[name] = list(self._list_enabled(node))
            actions += [x for x in self._enabled[name] if (name, x.name) not in self._refused]
            if self._may_crash(node):
                actions.append(_make_event("crash", "crash", self.processes[name]))
        actions += [_make_event("request", "call", Process(None, x.name)) for x in self.callers]
        self._actions = {event.key: event for event in actions}
        return self._actions

    def is_dead(self) -> bool:
        """Could no node take a step any more, whatever its timers, clients and messages did?"""
        cores = [node.core for node in self.nodes.values() if node.core]
        if self.is_over or len(cores) < len(self.nodes) or any(core.inbox for core in cores):
            return False
        # A set network keeps every message, but the run forgets those that it loses or delays.
        is_set = self.plan.network == "set"
        if is_set and (self.has_times or any(map(self._is_welcome, self._sent.values()))):
            return False
        for core in cores:
            core.is_focused = False
        can_act = any(core.may_attempt(x) for core in cores for x in core.process.spontaneous)
        return not (can_act or self.update_offer().deliveries)

    def find_crash(self) -> Event | None:
        """That of the node which has taken the last step, if it may crash."""
        crashes = filter(is_fault, self.update_offer().actions.values())
        return next((x for x in crashes if x.owner == self.offer.actor), None)

    def _list_enabled(self, node: SimulatedNode) -> Iterator[Event]:
        core = node.core
        assert core
        process = self.processes[node.address.name]
        for name in core.timed:
            timer = self.plan.protocol.timer(name)
            self.tries += 1
            if timer.is_stated and timer.low > self.duration:
                continue
            if timer.per:
                running = core.argument_timers[name].running
                yield from (_make_event("action", name, process, *x) for x in running)
            elif timer.given or timer.choose or core.may_attempt(name):
                yield _make_event("action", name, process)
        if not (self.clients and node.replica and node.replica.ready(core)):
            self._commands[process.identity] = 0
        elif self._commands[process.identity] < self._max_commands:
            yield _make_event("request", "command", process)

    def _may_crash(self, node: SimulatedNode) -> bool:
        if self.outcome.counts["crash"] >= self._max_crashes or node.address.process in self.spared:
            return False
        is_wanted = self.faults.crash or (self.faults.leader and self.leads(node))
        return bool(is_wanted and (not self.crashes or self._find_budget(node)))

    def _find_budget(self, node: SimulatedNode) -> FaultDecl | None:
        left = (fault for fault, count in self.crashes.items() if count)
        return next((x for x in left if x.target in (None, node.address.process)), None)

    # ── choices ──

    def perform(self, choice: Choice) -> None:
        """Lets an event happen, if it is possible."""
        signature, subject = choice.key
        offer = self.offer
        self.performed += 1
        self._cause = choice.seed
        self.rng.seed(choice.seed)
        self._numbers.clear()
        offer.sent = []
        offer.has_changed = False
        with self.noting_failures():
            if self.has_times or self.plan.protocol.pulse:
                self._isolate(choice.isolated)
            if signature.kind in ("action", "crash", "request"):
                offer.actor, *arguments = subject
                self._act(signature, subject[0], arguments, subject[0] in choice.isolated)
            elif (message := self._sent.get(subject)) and self._can_handle(signature, message):
                offer.actor = message.receiver
                self._handle(signature, message)
            self._wait(self.now + TICK)

    def _act(
        self, kind: Signature, actor: Process, arguments: list[Any], is_isolated: bool
    ) -> None:
        name = actor.identity
        if kind.kind == "request":

            def list_waiting() -> list[str]:
                return [client for client in self._requests if self.clients or client == name]

            self._wait(self.now + RETRY_INTERVAL, list_waiting)
            if waiting := list_waiting():
                self._commands[name] += 1
                self._enabled.pop(name, None)
                self._requests.pop(self.rng.choice(waiting))(name)
            return
        node = self.nodes[name]
        if node.core is None:
            self._restart(node)
        elif kind.kind == "crash" and self._may_crash(node) and self.can_restart(node):
            if fault := self._find_budget(node):
                self.crashes[fault] -= 1
            self.stop(node)
            if not (is_isolated and self.has_times):  # only timers can tell how long it is down
                self._restart(node)
        elif number := node.timers.get((kind.name, tuple(arguments)) if arguments else kind.name):
            earliest = self._earliest[name, kind.name, *arguments]
            self._is_waiting = True
            self._wait(earliest)
            self._is_waiting = False
            if self.now >= earliest and not self.is_over:
                self._expire(node, kind.name, number, *arguments)

    def _wait(self, time: float, is_done: Callable[[], object] = bool) -> None:
        """Lets time pass, and handles what falls due."""
        time = min(time, self.duration)
        last_step = self.outcome.steps + MAX_WAITED_STEPS
        while not (self.is_over or is_done() or self.outcome.steps > last_step):
            if not self.queue or self.queue[0][0] > time:
                self.now = self.end = max(self.now, time)
                return
            self.end = self.queue[0][0]
            self.advance()

    def _isolate(self, isolated: frozenset[Process]) -> None:
        """The walker holds back messages. A partition must also stop the pulses of detectors."""
        for name, node in self.nodes.items():
            if node.core is None and self.processes[name] not in isolated:
                self._restart(node)
        if self.faults.partition and self.plan.protocol.pulse:
            sides = {name: int(x in isolated) for name, x in self.processes.items() if isolated}
            if sides != self.sides:
                self.set_sides(sides)

    def _can_handle(self, kind: Signature, message: events.Envelope) -> bool:
        """Shrinking may have left out what has made a choice possible."""
        if message.key not in self.offer.pending:
            return self._repeats
        if kind.kind != "handler":
            return bool(find_fault(self.budgets, EVENT_OF_FAULT[kind.kind], message.name))
        ends = message.sender, message.receiver
        channel = (x for x in self.offer.pending.values() if (x.sender, x.receiver) == ends)
        return self.plan.network != "fifo" or next(channel) is message

    def _handle(self, kind: Signature, message: events.Envelope) -> None:
        """Delivers, loses or duplicates a message."""
        if kind.kind == "duplication":
            self._duplicates[message.key] += 1
        elif self._duplicates[message.key]:
            self._duplicates[message.key] -= 1
        elif not self.offer.pending.pop(message.key, None):
            self.note("duplicated", message.content.target, id=message.content.id)
        elif self._repeats:
            self._arrived[self.plan.record_of(message.content), message.receiver] = message
        if event := EVENT_OF_FAULT.get(kind.kind):
            fault = find_fault(self.budgets, event, message.name)
            assert fault
            self.strike(fault, event, message.content)
        else:
            self._arrive(message.content)

    def _deliver_overdue(self, message: events.Envelope) -> None:
        while message.key in self.offer.pending:
            self._handle(DELIVERY, message)
        del self._sent[message.key]  # a copy is overdue too
        self._arrived = {content: x for content, x in self._arrived.items() if x is not message}

    # ── what differs from a timed run ──

    def start(self, node: SimulatedNode) -> None:
        if not self.outcome.finding:
            super().start(node)

    def _take(self, node: SimulatedNode, ready: Ready, work: bool = True) -> None:
        """The disk syncs at once, so the bound is tested in the state in which a step is taken."""
        assert node.core
        node.core.rng = self.rng
        node.core.is_focused = self._is_focused
        if self.shadow and self.shadow.bounds:
            node.core.admits = partial(self._admits, node)
            if self.shadow.may_affect_bound(ready.action.action):
                self._refused.clear()
        if self.outcome.finding:
            return
        self.offer.has_changed |= bool(ready.changed)
        if ready.changed:
            self._enabled.pop(ready.node, None)
            self._refused = {x for x in self._refused if x[0] != ready.node}
        if ready.action.action.kind == "restart" or node.core.may_unblock(ready):
            self._welcome.pop(ready.node, None)
        if (ready.changed or ready.send) and self.outcome.steps < len(self.nodes) + MAX_WAY:
            self._note_features(ready)
        self._complete(node, ready)
        if work:
            self.work(node)

    def _admits(self, node: SimulatedNode, step: LocalStep, *details: Any) -> bool:
        """An action that the bound has used up would otherwise waste most choices of a run."""
        assert self.shadow
        is_admitted = self.shadow.admits(node.address.identity, step, *details)
        if not is_admitted:
            self._refused.add((node.address.name, step.action.name))
        return is_admitted

    def _note_features(self, ready: Ready) -> None:
        """The *case* of a step leaves out numbers and identities, so there are only a few."""
        values = [x for x in ready.changed.values() if x is None or type(x) in (bool, str)]
        case = ready.name, *ready.changed, *values, *[x.message for x in ready.send[:1]]
        previous = self._last_cases.get(ready.node)
        if ready.action.action.kind == "restart":
            self._crashed_after = previous
        if ready.changed:
            self._last_cases[ready.node] = case
            self._cases[case] += 1
        for context in enumerate(
            (previous, self._crashed_after, min(self._cases[case], MAX_REPEATS))
        ):
            self.features.setdefault((case, context), self.performed)
        if self.performed and self._may_crash(self.nodes[ready.node]):
            self.features.setdefault((case, MAY_CRASH), self.performed)

    def _draw_delay(self, node: SimulatedNode, name: str, *arguments: Any) -> float:
        timer = self.plan.protocol.timer(name)
        low, high = (timer.low, timer.high) if timer.is_stated else (0, float("inf"))
        self._earliest[node.address.name, name, *arguments] = self.now + low * node.clock_rate
        return high * node.clock_rate

    def send(self, envelope: Envelope) -> None:
        if self._is_waiting and self.faults.loss and not self.plan.reliable:
            # Why else would a node time out? And heartbeats would soon be all that is in transit.
            self.note("lost", envelope.target, id=envelope.id)
            return
        ends = self.processes[envelope.source], self.processes[envelope.target]
        route = envelope.message, *ends
        self._numbers[route] += 1
        key = self._cause, route, self._numbers[route]
        message = events.Envelope(envelope.message, envelope, {}, *ends, 0, key=key)
        self.offer.pending[key] = self._sent[key] = message
        self.offer.sent.append(message)
        if self.has_times and not (self.faults.loss or self.faults.partition):
            self.after(MAX_DELAYS * self.faults.delay, self._deliver_overdue, message)

    def request(
        self, name: str, command: Command, answer: Callable[[Any], None], refuse: Callable[[], None]
    ) -> None:
        """A client may ask any node, so the walker chooses the one that gets its command."""
        ask = partial(super().request, command=command, answer=answer, refuse=lambda: None)
        if (replica := self.nodes[name].replica) and not replica.accepts:
            ask(name)
        else:
            self._requests[command.session] = ask

    def call(self, name: str, call: Call) -> None:
        self._requests[call.key[0]] = lambda _: Simulator.call(self, name, call)

    def delay(self, envelope: Envelope | None = None) -> float:
        return 0.0

    def _draw_copies(self, envelope: Envelope) -> int:
        return 1

    def _arm_faults(self) -> None:
        """The walker chooses them."""


@lru_cache(maxsize=4096)
def _make_event(kind: str, name: str, actor: Process, *arguments: Any) -> Event:
    signature = make_signature(kind, name, actor.kind)
    label = Label(-1, signature, {}, actor.identity)
    return Event(label, (), name, signature, key=(signature, (actor, *arguments)), position=0)
