"""The logic of one cluster node, without I/O: it decides which step of the spec comes next.

The simulator (simulation/simulator.py) and a real node (node/host.py) both drive a `Core`, and
supply its network, disk and clock. A step comes about in one of three ways:

    `deliver`, then `poll`            a handler accepts a message from the inbox
    `list_attempts`, then `attempt`   the timer of an action without a message has expired
    `attempt_eager`                   such an action is *eager*: it is tried after every step

Each returns a `Ready`, which says what to persist and to send. Drivers follow the rule of
etcd/raft's `Ready`: persist and sync `persist`, then send `send`, then ask for the next step. A
crash in between loses the whole step, or only its messages. Where the spec leaves parameters or a
`choose` open, the node picks an enabled outcome at random.

A message is dropped if it has only one handler, and that one's `discard` condition holds. Any other
that no handler accepts now stays in the inbox, and is tried again when a variable changes that a
handler's guard reads. What else happens to it depends on the spec's network. In a fifo network it
blocks later messages of the same sender, and in a tcp network those of its connection; in a bag
network it does not; a set network may lose messages, so old ones are dropped. The notice of a
broken connection comes through the inbox too, behind that connection's last message.

A *spontaneous* action is one that receives no message. protocol.py describes the fields of its
`Timer`, such as `unless` and `backoff`.

A *driver* below is the simulator or the real node. A *process* is the spec's declaration of a kind
of node. A timer with `per` runs separately for each value of those parameters, which are its
*arguments* (argument_timers.py).
"""

from __future__ import annotations

import random
from collections import Counter, defaultdict
from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from functools import lru_cache, partial
from itertools import chain, islice
from typing import Any

from spectrace.core.interface.runtime import Same, dataclass, replace
from spectrace.core.interface.spec import (
    REFUSED,
    Bag,
    EvaluationError,
    Id,
    Map,
    Rec,
    Value,
    assigned_variables,
    expressions_of,
    ir,
    reads,
    statements,
    types,
)
from spectrace.logs.compiled.start import no_initial_state
from spectrace_impl.local_ends import list_closed, list_current
from spectrace_impl.records.ends import Finished
from spectrace_impl.requests.pending import name_values
from spectrace_impl.runtime.argument_timers import Arguments, ArgumentTimers
from spectrace_impl.runtime.backoff import Backoff
from spectrace_impl.runtime.compiled import (
    MAX_COMBINATIONS,
    BlockedStep,
    CompiledProcess,
    LocalAction,
    LocalStep,
    OptionFilter,
    State,
)
from spectrace_impl.runtime.drawing import draw_options, shuffle, shuffle_except
from spectrace_impl.runtime.plan import Address, ClusterPlan, Envelope
from spectrace_impl.runtime.protocol import Snapshot, Timer

# Limits on the inbox in a set network:
ALWAYS_KEPT = 16  # this many of the newest unhandled messages are never dropped
KEPT_CHANGES = 24  # older ones are dropped after this many changes of the node's state
DROP_INTERVAL = 3  # changes; a longer run of them, as after a gap is filled, counts as only so many
MAX_KEPT = 4096  # at most this many older ones are kept

MAX_CHOICES = 10_000  # a `choose` lists at most this many of its options
FIRST_CHOICES = 16  # see `_draw_outcome`
MAX_IDLE = 1000  # eager steps without any change of the state; more are an endless loop

TimerKey = tuple[str, Arguments]  # an action, and the arguments if it has a timer for each


class SpecFault(Exception):
    """A step of this node caused an evaluation error."""

    def __init__(self, node: str, action: str, fault: EvaluationError) -> None:
        super().__init__(f"{node}: {action}: {fault.text}")
        self.node = node
        self.action = action
        self.fault = fault


@dataclass(frozen=True)
class Ready:
    """One atomic step of a node.

    before: the variables before it.
    changed: all variables that changed.
    persist: the durable ones among them.
    request: the session and number of the client request that the step accepts.
    peer: for `on disconnect`, the node at the other end. The last parameter is the connection.
    connections: for a restart in a tcp network, the numbers of the new ones, by peer.
    closed: the peer and the number of each connection that it closes after its messages.
    """

    node: str
    name: str
    action: LocalAction
    params: tuple[Value, ...]
    choices: tuple[tuple[str, Value], ...]
    received: Envelope | None
    before: State
    state: State
    changed: State
    persist: State
    send: tuple[Envelope, ...]
    clock: dict[str, int]
    request: tuple[str, int] | None = None
    peer: str | None = None
    connections: Mapping[str, int] | None = None
    closed: tuple[tuple[str, int], ...] = ()

    @property
    def is_refusal(self) -> bool:
        return self.peer is not None and self.params[-1] == REFUSED

    def name_values(self) -> Mapping[str, Value]:
        """The parameters, choices, fields and sender that the step binds, by their names."""
        message = (self.received.fields, self.received.sender) if self.received else ((), None)
        return name_values(self.action.action, self.params, message, self.choices)

    def resets(self, timer: Timer, me: Value) -> bool:
        return timer.is_reset_by(self.name, self.before, self.state, me, self.name_values)


class Core:
    """The variables, inbox and vector clock of one node. Call `boot` first."""

    def __init__(self, plan: ClusterPlan, address: Address, rng: random.Random) -> None:
        self.plan = plan
        self.address = address
        self.rng = rng
        self.process = plan.process(address)
        self.state: State = {}
        self.clock: dict[str, int] = {}
        self.merges_clocks = True  # only a record shows the entries of other nodes
        self.inbox: list[Envelope] = []
        self.is_tcp = plan.is_tcp
        # By peer: the connection over which it sends, and those that it is done with.
        self.used = Counter[str]()
        self.finished = defaultdict[str, Finished](Finished)
        # The messages that will never be handled. A driver that has the inbox on disk sets this to
        # a list, to learn of them.
        self.dropped: list[Envelope] | None = None
        # If a driver sets this, it picks the outcomes. It gets the arguments of `_run`.
        self.guide: Callable[..., LocalStep | None] | None = None
        self.large_choices: set[str] = set()  # the steps that have had over MAX_CHOICES options
        self.guessed: set[str] = set()  # the actions that it has taken with proposed parameters
        self.prefers_extremes = False  # for wide parameters, as a search for bugs does
        self.overflowed = Counter[str]()  # the messages that `_drop_old` has dropped, by kind
        self.boots = 0  # starts of this node; a message has the id NODE.BOOTS.SENT
        self.sent = 0  # messages since the last start
        # messages at the start of the inbox that no handler accepts in the current state
        self.refused_count = 0
        # the variables on which it depends whether a handler accepts a message
        self.guard_variables = _find_handler_guards(Same(self.process))
        self.changes = 0  # steps so far that changed the state
        self.next_drop = 0  # value of `changes` at which old messages are dropped again
        self.age = 0  # the changes that count towards KEPT_CHANGES
        # message id → value of `age` when it was first left in the inbox
        self.waiting_since: dict[str, int] = {}
        self.timed = list(filter(plan.protocol.is_timed, self.process.spontaneous))
        self.eager = [
            name
            for name in self.process.spontaneous
            if plan.protocol.timer(name).eager and not plan.protocol.needs_client(name)
        ]
        self.idle = 0  # eager steps since the last change of the state
        # timer → what its failure detector saw when the timer last expired
        self.snapshots: dict[TimerKey, Snapshot] = {}
        self.backoffs: dict[TimerKey, Backoff] = {}
        self.argument_timers = {
            name: ArgumentTimers(
                action, timer, self.process.vars.keys() & guard_variables(action.action.body)
            )
            for name, action in self.process.spontaneous.items()
            if (timer := plan.protocol.timer(name)).per or timer.waits_until_enabled
        }

    def boot(
        self,
        stored: State | None,
        boots: int,
        clock: dict[str, int] | None = None,
        connections: Mapping[str, int] | None = None,
    ) -> Ready:
        """Starts with the initial values, or after a crash with the `stored` ones.

        boots: counts the starts of this node.
        Raises SpecFault, or UsageError if the spec has no initial state.
        """
        self.boots = boots
        self.clock = dict(clock or {})
        if stored is not None and connections:
            stored = stored | self._begin_connections(connections)
        action = self.process.start if stored is None else self.process.restart
        ready = self._run(action, stored, (), None)
        if ready is None and stored is None:
            # The start is disabled. It is run again to find the statement that blocks it, for the
            # message.
            blocked = next(
                w
                for w in action.outcomes(None, self.address.identity, (), (), None)
                if isinstance(w, BlockedStep)
            )
            raise no_initial_state(self.plan.nodes.instance, blocked.node)
        if ready is None:
            raise SpecFault(
                self.address.name,
                action.action.name,
                EvaluationError(action.action, "it cannot start: a `require` is false"),
            )
        return replace(ready, connections=connections) if connections else ready

    def _begin_connections(self, numbers: Mapping[str, int]) -> State:
        """Returns the variables for them. Those of a server stay as they are."""
        plan, me = self.plan, self.address
        for peer, number in numbers.items():
            self.finished[peer] = Finished(number)
            self.used[peer] = number - plan.dials(peer, me.name)
        rows = list_current(
            plan.nodes.instance, me.process, lambda *peer: self.used[plan.name_party(*peer)]
        )
        return {name: Map({me.party: row}) if me.identity is None else row for name, row in rows}

    def crash(self) -> None:
        """Forgets the variables and the inbox. Call `boot` next."""
        self.state = {}
        self.inbox = []
        self.refused_count = self.sent = 0

    def deliver(self, envelope: Envelope) -> None:
        """Puts a message into the inbox."""
        self.inbox.append(envelope)

    def poll(self) -> Ready | None:
        """Handles the first message that a handler accepts; None if there is none.

        On the way, it drops the messages to which a `discard` applies. If none is accepted, it may
        drop old ones of a set network.
        """
        # The first `refused_count` messages need no new attempt. An ordered network scans them all
        # the same, to collect the channels whose later messages they block.
        blocked: set[object] = set()
        is_ordered = self.plan.has_channels
        at = 0 if is_ordered else self.refused_count
        while at < len(self.inbox):
            e = self.inbox[at]
            channel = (e.source, e.connection) if self.is_tcp else e.source
            if self.is_tcp and self.finished[e.source].has(e.connection):  # it has closed that
                del self.inbox[at]
                self.refused_count = min(self.refused_count, at)
                continue
            if at >= self.refused_count and channel not in blocked:
                ready = self._handle(e)
                if ready is not None:
                    if self.inbox[at] is e:
                        del self.inbox[at]
                    else:
                        self.inbox.remove(e)
                    self.refused_count = (
                        0 if not at or ready.peer or self.may_unblock(ready) else at
                    )
                    return ready
                if self._is_discarded(e):
                    self._drop([self.inbox.pop(at)])
                    self.refused_count = at
                    continue
            if is_ordered:
                blocked.add(channel)
            at += 1
        # Old messages are dropped only every few changes of the state, unless the inbox is huge.
        limit = ALWAYS_KEPT if self.changes >= self.next_drop else 2 * MAX_KEPT
        if len(self.inbox) > limit and self.plan.network == "set":
            self._drop_old()
        self.refused_count = len(self.inbox)
        return None

    def may_unblock(self, step: Ready) -> bool:
        """After this step, might a handler accept a message that it refused before?"""
        return bool(step.closed) or not self.guard_variables.isdisjoint(step.changed)

    def _drop_old(self) -> None:
        """Drops long-refused messages, by the limits ALWAYS_KEPT, KEPT_CHANGES and MAX_KEPT."""
        self.age += DROP_INTERVAL
        self.waiting_since = {e.id: self.waiting_since.get(e.id, self.age) for e in self.inbox}
        oldest = self.age - KEPT_CHANGES
        recent = [e for e in self.inbox[:-ALWAYS_KEPT] if self.waiting_since[e.id] > oldest]
        kept = recent[-MAX_KEPT:]
        left = {id(e) for e in kept}
        dropped = [e for e in self.inbox[:-ALWAYS_KEPT] if id(e) not in left]
        self.overflowed.update(e.message for e in dropped)
        self._drop(dropped)
        self.inbox[:-ALWAYS_KEPT] = kept
        self.next_drop = self.changes + DROP_INTERVAL

    def _drop(self, messages: list[Envelope]) -> None:
        if self.dropped is not None:
            self.dropped += messages

    def attempt(self, name: str, known: dict[str, Value] | None = None) -> Ready | None:
        """Tries a spontaneous action; None if it is not enabled.

        known: fixed values for some of its parameters.
        """
        action = self.process.spontaneous[name]
        if not action.params:  # most timers have none, and expire often
            return self._try_each(action, [()])
        if not known and self.is_ruled_out(action):
            return None
        known = known or {}
        is_drawn = action.sampled and not self.prefers_extremes
        if is_drawn and (ready := self._try_each(action, action.draw_assignments(self.rng, known))):
            return ready
        ready = self._try_each(action, action.assignments(self.rng, known, self._candidates))
        if ready and action.sampled:
            self.guessed.add(name)
        return ready

    def _try_each(self, action: LocalAction, assignments: Iterable[Any]) -> Ready | None:
        for params in assignments:
            if (
                params
                and action.chooses
                and action.is_blocked_at_once(self.state, self.address.identity, params)
            ):
                continue
            ready = self._run(action, self.state, params, None)
            if ready is not None:
                if self.refused_count and self.may_unblock(ready):
                    self.refused_count = 0
                return ready
        return None

    def is_ruled_out(self, action: LocalAction) -> bool:
        """Saves trying each peer of a large cluster, in a node whose role forbids the action."""
        return bool(action.params) and self.plan.nodes.is_ruled_out(
            action.action, self.state, self.address.identity
        )

    def attempt_eager(self, withheld: Container[str] = ()) -> Ready | None:
        """Takes the first enabled action of those that have no delay."""
        for name in self.eager:
            if name not in withheld and (ready := self.attempt(name)):
                self.idle += 1
                if self.idle > MAX_IDLE:
                    action = ready.action.action
                    why = 'it is "eager", but stays enabled and changes nothing; give it a time'
                    raise SpecFault(self.address.name, name, EvaluationError(action, why))
                return ready
        self.idle = 0
        return None

    def has_timer(self, name: str, arguments: Arguments) -> bool:
        """Does the timer of an action run, or the one for these arguments if it has several?"""
        if timers := self.argument_timers.get(name):
            return arguments in timers.running
        return name in self.timed

    def draw_delay(self, name: str, rng: random.Random) -> float:
        """Seconds until the timer of an action expires. Raises SpecFault."""
        try:
            return self.plan.protocol.timer(name).draw(rng, self.state, self.address.identity)
        except EvaluationError as fault:
            raise SpecFault(self.address.name, name, fault) from None

    def update_argument_timers(self, step: Ready) -> Iterator[TimerKey]:
        """Yields the timers of arguments that start or restart with the node's last step."""
        is_boot = step.action.action.kind in ("start", "restart")
        for name, timers in self.argument_timers.items():
            if is_boot or not step.changed.keys().isdisjoint(timers.guards):
                for arguments in timers.update(self.state, partial(self._is_enabled, name)):
                    self.snapshots.pop((name, arguments), None)
                    self.backoffs.pop((name, arguments), None)
                    yield name, arguments
            # A step that is listed in `resets` restarts the timers whose arguments agree with its
            # own values.
            if step.resets(timers.timer, self.address.identity):
                yield from ((name, arguments) for arguments in timers.select(step.name_values()))

    def may_attempt(self, name: str) -> bool:
        """Could an attempt of this action take a step, or show a spec fault?"""
        try:
            return bool(self.process.spontaneous[name].sampled) or self._is_enabled(name, {})
        except SpecFault:
            return True

    def _is_enabled(self, name: str, known: dict[str, Value]) -> bool:
        action = self.process.spontaneous[name]
        try:
            return any(
                isinstance(action.first(self.state, self.address.identity, params), LocalStep)
                for params in action.assignments(self.rng, known, self._candidates)
            )
        except EvaluationError as fault:
            raise SpecFault(self.address.name, name, fault) from None

    def list_attempts(
        self, name: str, pulses: Callable[[], dict[Any, Any]], arguments: Arguments = ()
    ) -> list[dict[str, Value]]:
        """Returns the parameters for each call of `attempt` that is due when a timer expires.

        The list is empty if the timer's failure detector (`unless`) or its backoff skips this turn.
        The parameters come from the first of these that the timer has:

            choose   a function of the user, which sees the node's state and the heartbeats
            given    a function of the user, which sees the node's state
            each     one attempt for each combination of values
            (none)   a single attempt, which picks the parameters other than `arguments` itself

        pulses: returns the latest heartbeats of the peers, for the detector.
        arguments: those of the timer, if the action has one for each value of some parameters.
        """
        timer = self.plan.protocol.timer(name)
        known = dict(zip(timer.per, arguments)) if arguments else {}
        if timer.unless or timer.choose:
            key = name, arguments
            before = self.snapshots.get(key)
            sizes = self.plan.nodes.instance.sizes
            now = self.snapshots[key] = Snapshot(self.state, pulses(), sizes)
            backoff = self.backoffs.setdefault(key, Backoff(timer.backoff, timer.is_patient))
            if timer.unless and timer.unless(now, self.address.identity, before):
                backoff.note_progress()
                return []
            if not backoff.note_stall():
                return []
            if timer.choose:
                chosen = timer.choose(now, self.address.identity, self.process.identities)
                # The two unions are equal if the detector's choice agrees with the timer's
                # arguments.
                return [known | params for params in chosen if known | params == params | known]
        if timer.given:
            params = timer.given(self.state, self.process.identities, self.rng)
            return params if isinstance(params, list) else [params]
        if not timer.each:
            return [known]
        action = self.process.spontaneous[name]
        if self.is_ruled_out(action):
            return []
        names = [n for n, _ in action.params]
        return [
            dict(zip(names, p, strict=True))
            for p in action.assignments(self.rng, known, self._candidates, most=MAX_COMBINATIONS)
        ]

    def _handle(self, e: Envelope) -> Ready | None:
        is_ahead = not e.id and e.connection != self.finished[e.source].oldest
        if is_ahead and not self.plan.dials(e.source, e.target):  # only a server takes any order
            return None
        params, received = ((), e) if e.id else (e.fields, None)
        handlers = self.process.handlers.get(e.message, ())
        for handler in self.rng.sample(handlers, len(handlers)) if len(handlers) > 1 else handlers:
            ready = self._run(handler, self.state, params, received)
            if ready is not None:
                return ready
        return None

    def _is_discarded(self, e: Envelope) -> bool:
        """Does a `discard` of its only handler apply to this message?"""
        handlers = self.process.handlers.get(e.message, ())
        if len(handlers) != 1 or handlers[0].discards is None:
            return False
        (handler,) = handlers
        outcome = next(handler.outcomes(self.state, self.address.identity, (), e.fields, e.sender))
        return isinstance(outcome, BlockedStep) and outcome.node is handler.discards

    def _run(
        self,
        action: LocalAction,
        state: State | None,
        params: tuple[Value, ...],
        e: Envelope | None,
    ) -> Ready | None:
        """Runs an action, and applies one of its outcomes to the node; None if it is disabled.

        `state` is None at the first start. `e` is the received message, if the action is a handler.
        """
        if self.guide:
            outcome = self.guide(action, state, params, e)
            return self._apply(action, outcome, params, e) if outcome else None
        fields, sender = (e.fields, e.sender) if e else ((), None)
        try:
            if not action.chooses:
                outcome = action.only(state, self.address.identity, params, fields, sender)
                return self._apply(action, outcome, params, e) if outcome else None
            run = partial(action.outcomes, state, self.address.identity, params, fields, sender)
            if outcome := self._draw_outcome(action, run):
                return self._apply(action, outcome, params, e)
        except EvaluationError as fault:
            raise SpecFault(self.address.name, action.action.name, fault) from None
        return None

    def _draw_outcome(self, action: LocalAction, run: Callable[..., Any]) -> LocalStep | None:
        """After an unlucky first choice, countless later ones may be blocked. It then gives up."""
        drawn = run(list_options=partial(self._list_options, action))
        for outcome in islice(drawn, 2 * MAX_CHOICES):  # draws, and then the first options
            if isinstance(outcome, LocalStep):
                return outcome
        if not next(drawn, None):
            return None
        self.large_choices.add(action.action.name)
        # The first options are more likely to pass, so it draws from the first enabled ones.
        enabled = (x for x in run() if isinstance(x, LocalStep))
        return next(shuffle(list(islice(enabled, FIRST_CHOICES)), self.rng), None)

    def _list_options(
        self, action: LocalAction, site: int, domain: Iterable[Value], accept: OptionFilter | None
    ) -> Iterator[Value]:
        """The options of a `choose` in random order."""
        if isinstance(domain, range | tuple) and not domain[MAX_CHOICES : MAX_CHOICES + 1]:
            me = self.address.identity
            if accept is None:
                return shuffle_except(domain, len(domain), self.rng)
            if site in action.choices_of_peers and me in domain:
                return shuffle_except(domain, domain.index(me), self.rng)
        return self._filter_options(action, action.sites[site], domain, accept or iter)

    def _filter_options(
        self, action: LocalAction, choice: Any, domain: Iterable[Value], accept: OptionFilter
    ) -> Iterator[Value]:
        """A wide domain is listed only if draws fail."""
        if drawn := draw_options(choice.domain, domain, MAX_CHOICES, self.rng):
            yield from accept(drawn)
        rest = accept(domain)
        first = list(islice(rest, MAX_CHOICES))
        if further := list(islice(rest, 1)):
            self.large_choices.add(action.action.name)
        yield from chain(shuffle(first, self.rng), further, rest)

    def _apply(
        self, action: LocalAction, outcome: LocalStep, params: tuple[Value, ...], e: Envelope | None
    ) -> Ready:
        """Applies an outcome to the node's state and vector clock, and returns it as a step."""
        me = self.address.name
        before = self.state
        clock = self.clock.copy()  # copy, as the messages of earlier steps share the old dict
        if e and self.merges_clocks:
            for node, n in e.clock.items():
                if n > clock.get(node, 0):
                    clock[node] = n
        clock[me] = clock.get(me, 0) + 1
        self.clock = clock
        self.state = outcome.state
        changed, persist = {}, {}
        for v, x in outcome.state.items():
            if v not in before or (x is not before[v] and differ(before[v], x)):
                changed[v] = x
                if v in self.process.durable:
                    persist[v] = x
        if changed:
            self.changes += 1
            self.idle = 0
        peer = self._move(action, params, e) if self.is_tcp else None
        closed = tuple(self._close(action)) if self.is_tcp else ()
        return Ready(
            me,
            action.action.name,
            action,
            params,
            outcome.choices,
            e,
            before,
            outcome.state,
            changed,
            persist,
            self._make_envelopes(outcome, e) if outcome.sent else (),
            clock,
            None,  # keywords would slow each step down
            peer,
            None,
            closed,
        )

    def _move(
        self, action: LocalAction, params: tuple[Value, ...], e: Envelope | None
    ) -> str | None:
        """Moves to the connection of which a step learns. Returns the peer of `on disconnect`."""
        if e:
            self.used[e.source] = max(self.used[e.source], e.connection)
        if not action.action.ends:
            return None
        *identity, broken = params
        peer = self.plan.by_identity[action.action.ends[1], next(iter(identity), None)].name
        if broken != REFUSED:
            self._finish(peer, broken)
        return peer

    def _close(self, action: LocalAction) -> Iterator[tuple[str, int]]:
        """Finishes the connections that the last step has closed, and yields them."""
        me = self.address

        def read_row(name: str) -> Value:
            return self.state[name][me.party] if me.identity is None else self.state[name]

        for process, party, number in list_closed(action.writes, read_row):
            peer = self.plan.name_party(process, party)
            has_socket = self.used[peer] >= 0  # a server may have restarted before the first dial
            if has_socket and not self.finished[peer].has(number):
                self._finish(peer, number)
                yield peer, number

    def _finish(self, peer: str, number: int) -> None:
        self.finished[peer] = self.finished[peer].add(number)
        if not self.plan.dials(peer, self.address.name):
            self.used[peer] = max(self.used[peer], number + 1)

    def _make_envelopes(self, outcome: LocalStep, e: Envelope | None) -> tuple[Envelope, ...]:
        me, party = self.address.name, self.address.party
        envelopes = []
        for s in outcome.sent:
            for to in self.plan.receivers(s.message, s.to):
                fields = s.fields
                if self.is_tcp and not self.plan.nodes.instance.model.manages_connections:
                    connection = e.connection if e and e.source == to.name else self.used[to.name]
                    fields = (*fields[:-1], connection)
                self.sent += 1
                number = f"{me}.{self.boots}.{self.sent}"
                envelope = Envelope(number, me, to.name, s.message, fields, party, self.clock)
                envelopes.append(envelope)
        return tuple(envelopes)

    def _candidates(self, action: LocalAction, t: types.Type) -> list[Value]:
        """Returns the values to try for a parameter whose type is too large to try them all.

        For a sort, they are the identities in the node's state, and a random one.
        """
        if not isinstance(t, types.Sort):
            drawer = self.plan.nodes.get_drawer(action.action)
            return drawer.list_candidates(t, self.state, self.address.identity, self.rng)
        values = [v for x in self.state.values() for v in identities_in(x, t)]
        values = list(dict.fromkeys([*values, Id(t.name, self.rng.randrange(types.card(t)))]))
        self.rng.shuffle(values)
        return values


def differ(old: Value, new: Value) -> bool:
    """`old != new`, but fast for tuples of different lengths.

    Python would first compare their common prefix.
    """
    if old is new:
        return False
    return (type(old) is tuple and type(new) is tuple and len(old) != len(new)) or bool(old != new)


def identities_in(v: Value, t: types.Type) -> Iterator[Value]:
    """The identities of a sort that occur in a value."""
    if isinstance(v, Id):
        if isinstance(t, types.Sort) and v.sort == t.name:
            yield v
        return
    parts: Iterable[Any] = ()
    if isinstance(v, Rec):
        parts = v.values
    elif isinstance(v, Map):
        parts = (*v, *v.values())
    elif isinstance(v, tuple):
        parts = v
    elif isinstance(v, frozenset | Bag):
        parts = sorted(v, key=repr)
    for x in parts:
        yield from identities_in(x, t)


@lru_cache(maxsize=64)  # short runs start thousands of nodes
def _find_handler_guards(process: Same[CompiledProcess]) -> frozenset[str]:
    handlers = chain.from_iterable(process.value.handlers.values())
    return frozenset(name for x in handlers for name in guard_variables(x.action.body))


def guard_variables(body: tuple[ir.Stmt, ...]) -> frozenset[str]:
    """Returns the variables that may decide whether a block of statements is enabled.

    These are all that it mentions up to its last `require` or `choose`.
    """
    names: set[str] = set()
    guards: frozenset[str] = frozenset()
    for top in body:
        nested = list(statements((top,)))
        names |= assigned_variables((top,))
        names.update(*(reads(e) for s in nested for e in expressions_of(s)))
        if any(isinstance(s, ir.Require | ir.Choose) for s in nested):
            guards = frozenset(names)
    return guards
