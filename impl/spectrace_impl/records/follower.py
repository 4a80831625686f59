"""Keeps the global state of a spec in step with one cluster run, and checks its properties on it.

A node of `spectrace run` has only its own variables, so it cannot evaluate a property. The
`Follower` has those of all nodes, and the ghost variables. Its caller is the simulator or the
validation of a recorded run. For each step of a node, it calls `take`, compares the results with
the node's, and calls `check`.

A run is long, and has practically unbounded sizes. So three things differ from model checking:

- The network is not part of the state. A `MessageLog` keeps the kinds of messages that properties
  ask about, as in `sent Accept(b, v)`. With a set network it has all that were sent and can still
  be used, otherwise those in flight. Only a tcp network is in the state too, so that traces show
  what its breaks lose; connections.py has its rules.
- Sequences share their common prefixes (`SharedSequence`), so that long logs are cheap to extend
  and to compare.
- A property is evaluated after every step that can change it, and only where it can have changed:
  by `PropertyChecker` if it quantifies only over small types and indices, and otherwise by
  incremental.py, which counts its work. Once that outgrows the run, the property is *sampled*:
  checked only as often as its share of the work allows, and at the end. A record is sampled only
  for a property that is declared as not checked. One that ranges over too many values is skipped.
  The result of the run lists the sampled and the skipped ones.

A *node* is one running process of the spec, and its `identity` says which of its type it is. A
*keyed* variable is a map with an entry for each such identity. *Fault* has two senses, as in the
rest of the project. In `take_fault`, it is a message that the network loses or duplicates. In a
`PropertyFinding`, it is an evaluation error, such as a division by zero.
"""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable, Iterable
from contextlib import suppress
from copy import copy
from functools import lru_cache, partial
from typing import Any, NamedTuple, Self

from spectrace.core.interface.machine import Action
from spectrace.core.interface.machine import Step as MachineStep
from spectrace.core.interface.reports import find_declared
from spectrace.core.interface.runtime import Same, dataclass, replace
from spectrace.core.interface.search import Step, Trace
from spectrace.core.interface.spec import (
    Bag,
    CompiledAction,
    CompiledInstance,
    Disabled,
    DomainTooLarge,
    EvaluationError,
    Instance,
    Map,
    Property,
    Rec,
    State,
    Transition,
    Value,
    Var,
    initial_states,
    reads,
    types,
    unwrap_choice,
)
from spectrace.logs.compiled.clauses import is_cheap, reads_messages, split_into_clauses
from spectrace.logs.compiled.properties import PropertyChecker
from spectrace.logs.compiled.shared import new_root
from spectrace.logs.compiled.start import start_states
from spectrace.logs.compiled.valuations import Valuations
from spectrace_impl.local_ends import list_closed
from spectrace_impl.local_instance import IN_FLIGHT, bind_bounds, narrow_initials
from spectrace_impl.records.conditions import Condition, Evaluator
from spectrace_impl.records.connections import Arguments, Connections
from spectrace_impl.records.discarded import DiscardedMessages
from spectrace_impl.records.faults import (
    Departure,
    make_fault_action,
    read_budgets,
    spend_budget,
)
from spectrace_impl.records.incremental import Change, CountedProperty

# A property may do FREE_WORK, which takes a fraction of a second, and WORK_PER_STEP for each step,
# which takes about as long as the step itself. So the time of a run is linear in its steps.
FREE_WORK = 1_000_000
WORK_PER_STEP = 300
SAMPLING_FACTOR = 10  # a sampled property gets so much less, since it promises little
COSTLY_ROUNDS = 10_000  # a step property with shorter loops over types is never sampled
REPORTED_STEPS = 12  # last steps that are kept for the report of a violation

# This maps the values of some fields of messages to the counts of the values of one further field.
Groups = dict[Any, Counter[Value]]


class MessageLog:
    """A multiset of messages, which compiled properties query through `seen` and `having`.

    Each form of query has an index. It is built at the first such query, and then kept up to date
    by `add`. In both, `name` is a kind of message, and `positions` are indexes of its fields. With
    the messages `Accept(1, a)` and `Accept(1, b)`:

        seen("Accept", (0,))         {(1,): 2}
        having("Accept", 1, (0,))    {(1,): {a: 1, b: 1}}
    """

    def __init__(self) -> None:
        self.after: MessageLog | None = None  # for step properties: the log after the step
        self.all: Counter[Rec] = Counter()
        self.total = 0  # the number of messages, with their copies
        # The indexes of `seen` and of `having`, by the arguments of the query.
        self.counts: dict[tuple[str, tuple[int, ...]], Counter[Any]] = {}
        self.values: dict[tuple[str, int, tuple[int, ...]], Groups] = {}

    def seen(self, name: str, positions: tuple[int, ...]) -> Counter[Any]:
        """Counts the messages by their values at these positions. No count is zero."""
        if (name, positions) not in self.counts:
            self.counts[name, positions] = Counter()
            for message, n in self.all.items():
                if message.name == name:
                    _add_count(self.counts[name, positions], _select(message, positions), n)
        return self.counts[name, positions]

    def having(self, name: str, i: int, positions: tuple[int, ...]) -> Groups:
        """Returns the values of field `i`, grouped by the messages' values at `positions`.

        A quantifier over a large type can then try only the values that occur in messages.
        """
        if (name, i, positions) not in self.values:
            index = self.values[name, i, positions] = {}
            for message, n in self.all.items():
                if message.name == name:
                    self._group(index, i, positions, message, n)
        return self.values[name, i, positions]

    def add(self, message: Rec, n: int = 1) -> None:
        """Adds n copies of a message, or removes some if n is negative."""
        self.total += n
        _add_count(self.all, message, n)
        if not (self.counts or self.values):
            return
        for (name, positions), counts in self.counts.items():
            if name == message.name:
                _add_count(counts, _select(message, positions), n)
        for (name, i, positions), groups in self.values.items():
            if name == message.name:
                self._group(groups, i, positions, message, n)

    def copy(self) -> MessageLog:
        other = MessageLog()
        other.all = self.all.copy()
        other.total = self.total
        other.counts = {k: v.copy() for k, v in self.counts.items()}
        return other

    def _group(
        self, groups: Groups, i: int, positions: tuple[int, ...], message: Rec, n: int
    ) -> None:
        group = groups.setdefault(_select(message, positions), Counter())
        _add_count(group, message.values[i], n)


def _select(message: Rec, positions: tuple[int, ...]) -> tuple[Value, ...]:
    return tuple([message.values[i] for i in positions])


def _add_count(counts: Counter[Any], key: Any, n: int) -> None:
    if (count := counts.get(key, 0) + n) > 0:
        counts[key] = count
    else:
        counts.pop(key, None)  # a Counter's own `del` and default are slow


@dataclass(frozen=True)
class PropertyFinding:
    """A property that is violated, or whose evaluation fails (the kind "fault")."""

    kind: str  # "invariant", "step" or "fault"
    name: str
    text: str = ""  # describes the fault
    fault: EvaluationError | None = None


class TakenStep(NamedTuple):
    """A step that the spec has followed. `arguments`: its parameters, then its choices."""

    before: State
    action: Transition
    arguments: tuple[tuple[str, Value], ...]
    received: Rec | None
    sent: tuple[Rec, ...]
    after: State

    def convert(self, state: State) -> MachineStep:
        """The step as a `StateMachine` has it, with this state after it."""
        taken = self.action
        kind = "crash" if taken.kind == "restart" else taken.kind
        action = Action(taken.name, (), {}, kind, taken.process, taken)
        return MachineStep(action, self.arguments, state, None, self.received, self.sent)


class NotEnabled(Exception):
    """The spec does not allow the step. `site`: the `require` or `choose` that refuses it."""

    def __init__(self, site: Any) -> None:
        super().__init__(site)
        self.site = site


class Follower:
    """The global state of a spec during a run, and the checks of its properties.

    `processes`: the number of nodes. Checks begin once all have started.
    `watched`: further conditions, for which it has to keep messages.
    `connections`: those of a tcp network. The caller tells them the ids of messages.
    """

    def __init__(
        self,
        instance: Instance,
        processes: int,
        watched: Iterable[Condition] = (),
        connections: Connections | None = None,
    ) -> None:
        self.connections = connections
        self.instance = instance
        self.processes = processes
        # `values` compiles expressions for `PropertyChecker`. `costly` names the properties that it
        # must leave out, and `Same` makes the cache compare the instance by identity.
        self.compiled, values, costly, counted = _compile(Same(instance))
        self.bounds = _compile_bounds(Same(instance))  # on states and on steps, or none
        self.left_bound_at: int | None = None  # the first step outside them
        self.departure: Departure | None = None  # the first
        self._budgets = read_budgets(instance)
        conditions = [*(prop.whole for prop in counted), *self.bounds, *watched]
        variables = {name for prop in instance.properties for name in reads(prop.expr)}
        variables.update(*(condition.reads for condition in conditions))
        # All sequences of the state grow from this one, and so share their prefixes.
        self.empty = new_root()
        # The type of each variable at one node. A keyed variable is a map from nodes to values.
        cells = {
            n: v.type.val if v.keyed and isinstance(v.type, types.MapOf) else v.type
            for n, v in instance.vars.items()
        }
        self.sequences = frozenset(n for n, t in cells.items() if isinstance(t, types.Seq))
        first = next(start_states(narrow_initials(instance)))
        self.state: State = self._share_sequences(first, self.sequences)
        # Until all nodes have started, if the initial value of a ghost depends on theirs: the
        # initial state so far, and the functions that repeat the steps since.
        is_derived = any(var.ghost and reads(var.init) for var in instance.vars.values())
        self._initial = self.state if is_derived else None
        self._early: tuple[Callable[[State], Any], ...] = ()
        self.log = MessageLog()
        # The kinds of messages that `log` keeps. First come those that a property asks about.
        self.logged = {name for condition in conditions for name in condition.asks}
        read = [x for x in instance.messages.values() if x.var in variables or connections]
        # Message → its network variable. These kinds are kept in the state too, since a property
        # that asks whether a handler is `enabled` reads them there.
        self.networks = {message.name: message.var for message in read}
        self.logged |= self.networks.keys()
        # A step property reads the messages both before and after a step. Instead of a copy of
        # `log` for each step, `previous_log` trails it by one step: `changes` has the difference,
        # as (message, 1 or -1). Both cover only the kinds that step properties ask about.
        self.previous_log = MessageLog()
        of_steps = [prop.whole for prop in counted if prop.property.kind == "step"]
        of_steps += self.bounds[1:]
        self.read_by_step_properties = {name for prop in of_steps for name in prop.asks}
        self.changes: tuple[tuple[Rec, int], ...] = ()
        # If a property reads `in_flight`, the number of messages in the network, all kinds are
        # logged.
        self.counts_in_flight = IN_FLIGHT in instance.vars or IN_FLIGHT in variables
        if self.counts_in_flight:
            self.state = {**self.state, IN_FLIGHT: 0}
            self.logged = set(instance.messages)
        # This finds the messages of a set network that a handler's `discard` has made useless. It
        # is false if there is no such condition to test.
        self.discarded = DiscardedMessages(instance, self.logged)
        # the messages that the last step has added to `log`, or removed from it
        self.changed_messages: tuple[Rec, ...] = ()
        # the `reachable` properties that have not been true yet
        self.unreached = [prop for prop in counted if prop.property.kind == "reachable"]
        # `invariants` and `step_properties` are only those that `cheap_properties` leaves out.
        self.cheap_properties = PropertyChecker(values, costly)
        self.invariants = [x for x in counted if x.property.kind in ("invariant", "lemma")]
        self.step_properties = [prop for prop in counted if prop.property.kind == "step"]
        self.work: Counter[str] = Counter()  # by property
        self.sampled: dict[str, int] = {}  # property → the first step after which it was left out
        self.unsampled: set[str] = set()  # the properties that are checked whatever that costs
        self.too_large: set[str] = set()  # the properties of which an evaluation was given up
        self.checked_state: State | None = None  # the last one in which the properties have held
        self.started: set[Value] = set()  # the names of the nodes that have started
        # a cache for `own`: process → (name, is it keyed?) for each of its variables
        self.owned: dict[str, list[tuple[str, bool]]] = {}
        # `reachable` property → the step at which it was found true
        self.witnesses: dict[str, int] = {}
        self.branches = 0  # a bit for each branch taken, as in engines/python/branches.py
        self.step_counts: Counter[int] = Counter()  # by the id of the action
        self.taken = 0  # steps so far, including starts of processes
        self.recent: deque[TakenStep] = deque(maxlen=REPORTED_STEPS)

    def check_every_step(self) -> None:
        """Samples no safety property, unless the instance declares it as not checked."""
        names = {x.name for x in self.instance.properties if x.kind != "reachable"}
        self.unsampled = names - find_declared(names, self.instance.intended)

    def keep_messages(self) -> None:
        """Keeps messages of all kinds, even those that no property reads.

        Call it before the first step.
        """
        self.logged = set(self.instance.messages)
        self.discarded = DiscardedMessages(self.instance, self.logged)

    def copy(self) -> Self:
        other = copy(self)
        other.log = self.log.copy()
        other.connections = self.connections and self.connections.copy()
        other._budgets = self._budgets.copy()
        other.work = self.work.copy()
        other.sampled = dict(self.sampled)
        other.too_large = set(self.too_large)
        other.started = set(self.started)
        other.unreached = list(self.unreached)
        other.witnesses = dict(self.witnesses)
        other.step_counts = self.step_counts.copy()
        other.discarded = self.discarded.copy()
        other.previous_log = self.previous_log.copy()
        other.recent = self.recent.copy()
        return other

    @property
    def step_number(self) -> int:
        """That of the last step, as reports count: without the starts of nodes."""
        return self.taken - len(self.started)

    def make_evaluator(self) -> Evaluator:
        """One for the current state."""
        return Evaluator(self.state, self.log)

    def own(self, process: str, identity: Value) -> State:
        """The variables of one process, by name."""
        state = self.state
        variables = self.owned.get(process)
        if variables is None:
            declared = [
                v for v in self.instance.vars.values() if v.process == process and not v.ghost
            ]
            variables = self.owned[process] = [(v.name, v.keyed) for v in declared]
        return {n: state[n][identity] if keyed else state[n] for n, keyed in variables}

    def take(
        self,
        step: CompiledAction,
        identity: Value,
        params: tuple[Value, ...],
        received: Rec | None,
        choose: Callable[[int], Value],
    ) -> list[Rec]:
        """Takes a step in the spec, and returns the messages that it sends.

        It updates `state`, `log`, the coverage counts and `recent`, but checks no property. If it
        raises NotEnabled, or an EvaluationError of the action, it has changed none of them.

        identity: that of the node, which is the action's first parameter if that is `self`.
        params: the other parameters.
        received: the message of a handler. Its values are its fields, and then its addresses, of
        which the sender is the last.
        choose: returns the value that the node picked at a `choose` statement, given the number of
        that statement (its *site*).
        """
        action = step.action
        given = (identity, *params) if action.params and action.params[0][0] == "self" else params
        fields: tuple[Value, ...] = ()
        sender = None
        if received is not None and action.receive:
            fields = received.values[: len(action.receive.fields)]
            if action.receive.sender:
                sender = received.values[-1]

        before = self.state
        arguments = []
        for (name, _), value in zip(action.params, given):
            arguments.append((name, value))
        pick = partial(self._pick, choose, arguments) if step.chooses else None
        start = self.state
        if self.connections and action.kind == "restart":
            start = self.connections.with_current(start, str(action.process), identity)
        try:
            result = step.run(start, given, fields, sender, pick)
        except Disabled as stop:
            result = stop.site
        # A compiled action that is not enabled returns the number of the statement that stops it.
        if isinstance(result, int):
            raise NotEnabled(self.compiled.place(result))
        state, sent, branches = result
        kept = sent
        if connections := self.connections:
            party = action.process if identity is None else identity
            closed = list_closed(step.writes, partial(_read_row, state, party))
            sent = connections.follow(action, identity, params, received, sent, closed)
            kept = filter(connections.accepts, sent)
            while connections.unspent and not self.departure:
                connections.unspent -= 1
                self.count_fault("disconnect", None)
        self.branches |= branches
        self.step_counts[id(action)] += 1
        if self.sequences:
            state = self._share_sequences(state, step.writes & self.sequences)
        self.state = state
        # The rest updates the network. A bag or fifo network gives up the received message; a set
        # keeps it, and holds each message once.
        self._begin_changes()
        is_set = self.instance.network == "set"
        if received is not None and not is_set and received.name in self.logged:
            self._count(received, -1)
        for message in kept:
            if message.name in self.logged and not (is_set and message in self.log.all):
                self._count(message, 1)
        if self.discarded.tests:
            logged = list(filter(self.log.all.__contains__, sent))
            for message in self.discarded.after(self.state, step.writes, logged):
                self._count(message, -1)
        if self.counts_in_flight:
            self.state = {**self.state, IN_FLIGHT: self.log.total}
        if action.kind == "restart":
            self.count_fault("crash", str(action.process))
        if action.kind == "start":
            self.recent.clear()
        else:
            if self._initial:
                chosen = [x for _, x in arguments[len(given) :]]
                self._early += (partial(_repeat, step, (given, fields, sender), chosen),)
            self.recent.append(
                TakenStep(before, action, tuple(arguments), received, tuple(sent), self.state)
            )
        return list(sent)

    def _pick(
        self,
        choose: Callable[[int], Value],
        arguments: list[tuple[str, Value]],
        site: int,
        domain: Iterable[Value],
        options: Any,
    ) -> Value:
        """Tries only the node's own choice at a `choose`, and adds it to the step's `arguments`.

        `options` filters values by the `where` condition, if there is one. `unwrap_choice` raises
        the error of a condition that is undefined for the choice.
        """
        choice = choose(site)
        statement: Any = self.compiled.module.sites[site]
        arguments.append((statement.name, choice))
        if choice in domain:
            for option in (choice,) if options is None else options((choice,)):
                return unwrap_choice(option)
        raise Disabled(site)

    def take_fault(self, event: str, message: Rec, position: int) -> PropertyFinding | None:
        """Applies a "lost" or "duplicated" message of a bag or fifo network, and checks properties.

        position: that of the message in its fifo channel.
        """
        before = self.state
        self._begin_changes()
        if message.name in self.logged:
            self._count(message, -1 if event == "lost" else 1, position)
        action = make_fault_action(self.instance, event)
        return self._end_fault(before, action, message.name, (("message", message),))

    def take_disconnect(
        self, one: str, other: str, number: int, lost: Iterable[str]
    ) -> PropertyFinding | None:
        """Breaks a connection, and checks the properties. Raises ForbiddenStep."""
        assert self.connections
        is_free = self.connections.is_dialling(one, other)
        action, arguments = self.connections.disconnect(one, other, number, lost)
        before = self.state
        self._begin_changes()
        return self._end_fault(before, action, None, arguments, is_free)

    def take_stop(
        self, process: str, identity: Value, numbers: dict[str, int]
    ) -> PropertyFinding | None:
        """Lets the crash of a node in a tcp network take effect without a restart."""
        assert self.connections
        self.connections.stop(process, identity, numbers)
        before = self.state
        self.state = self.connections.with_current(before, process, identity)
        self._begin_changes()
        action = Transition(f"stop {process}", (), (), process, kind="stop")
        arguments = () if identity is None else (("self", identity),)
        return self._end_fault(before, action, process, arguments)

    def _end_fault(
        self,
        before: State,
        action: Transition,
        target: str | None,
        arguments: Arguments,
        is_free: bool = False,
    ) -> PropertyFinding | None:
        if self.counts_in_flight:
            self.state = {**self.state, IN_FLIGHT: self.log.total}
        if not is_free:
            self.count_fault(action.kind, target)
        self.recent.append(TakenStep(before, action, arguments, None, (), self.state))
        return self.check(before, None)

    def count_fault(self, kind: str, target: str | None) -> None:
        """Notes if the next step is a fault that the instance does not allow."""
        self.departure = self.departure or spend_budget(
            self.instance, self._budgets, kind, target, self.step_number + 1
        )

    def _begin_changes(self) -> None:
        """Brings `previous_log` up to date, before a step changes `log`.

        What connections have lost since the last step becomes a part of this one.
        """
        for message, n in self.changes:
            self.previous_log.add(message, n)
        self.changes = ()
        self.changed_messages = ()
        if self.connections:
            for message, n in self.connections.changes:
                self._count(message, n, self._find_last(message) if n < 0 else None)
            self.connections.changes = []

    def _find_last(self, message: Rec) -> int | None:
        *_, to, sender = message.values
        queue = self.state[self.networks[message.name]][sender][to]
        return next((at for at in reversed(range(len(queue))) if queue[at] == message), None)

    def make_trace(self) -> Trace | None:
        """The last steps as a trace, without the network unless it is tcp; None if empty."""
        visible = [name for name, var in self.instance.vars.items() if not var.hidden]
        if self.connections:
            visible = list(self.instance.vars)
        steps = []
        for _, action, arguments, received, sent, after in self.recent:
            kind = "crash" if action.kind == "restart" else action.kind
            state = {name: after[name] for name in visible}
            steps.append(Step(action.name, kind, action.process, arguments, received, sent, state))
        return Trace({n: self.recent[0][0][n] for n in visible}, tuple(steps)) if steps else None

    def _count(self, message: Rec, n: int, position: int | None = None) -> None:
        """Adds a message to the network (n = 1), or removes it (n = -1).

        It keeps `log`, `changes`, `changed_messages` and the network variable in step, if the
        state has one for this kind. `position` is as for `_change_count`.
        """
        self.log.add(message, n)
        self.changed_messages += (message,)
        if message.name in self.read_by_step_properties:
            self.changes += ((message, n),)
        if var := self.networks.get(message.name):
            self.state = {**self.state, var: _change_count(self.state[var], message, n, position)}

    def start(self, node: Value, identity: Value, own: State) -> PropertyFinding | None:
        """Sets a starting node's variables to `own`, and checks the properties once all run.

        node: its name, which is unique in the cluster.
        """
        before = self.state
        self.recent.clear()
        for name, value in own.items():
            old = self.state[name]
            is_keyed = isinstance(old, Map) and self.instance.vars[name].keyed
            self.state = {**self.state, name: old.set(identity, value) if is_keyed else value}
        self.state = self._share_sequences(self.state, own.keys() & self.sequences)
        return self.check_start(node, before)

    def _share_sequences(self, state: State, names: Iterable[str]) -> State:
        """Replaces plain tuples in these variables by shared sequences: `self.empty + tuple`."""
        for n in names:
            x = state[n]
            if self.instance.vars[n].keyed and isinstance(x, Map):
                for k, v in x.items():
                    if type(v) is tuple:
                        x = x.set(k, self.empty + v)
                        state = {**state, n: x}
            elif type(x) is tuple:
                state = {**state, n: self.empty + x}
        return state

    def check_start(self, node: Value, before: State) -> PropertyFinding | None:
        """Counts a process as started, and checks the properties once all have."""
        self.taken += 1
        self.started.add(node)
        if self._initial:
            self._derive_ghosts(self._initial, before)
        return self._check(before, None) if len(self.started) == self.processes else None

    def _derive_ghosts(self, old: State, before: State) -> None:
        """Computes the ghosts again after a start, which has replaced assumed initial values."""

        def pick(var: Var, me: Value, possible: list[Value]) -> list[Value]:
            first, last, now = (
                x[var.name][me] if var.keyed else x[var.name] for x in (old, before, self.state)
            )
            value = first if last == now else now
            return [value] if value in possible or not var.ghost else possible[:1]

        state = next(initial_states(self.instance, pick), old)
        self._initial = state if len(self.started) < self.processes else None
        for repeat in self._early:
            state = repeat(state)
        ghosts = {name: state[name] for name, var in self.instance.vars.items() if var.ghost}
        self.state = self._share_sequences(self.state | ghosts, ghosts.keys() & self.sequences)

    def check(self, before: State, step: CompiledAction | None) -> PropertyFinding | None:
        """Checks the properties after `take`, and returns the first violation, if there is one.

        before: the state before the step.
        step: None for a lost or duplicated message.
        """
        is_early = len(self.started) < self.processes and self.step_number == 0
        if is_early and (finding := self._check_initial(before)):
            return finding
        self.taken += 1
        written: set[str] = set()
        for message in self.changed_messages:
            written.add(message.name)
        if written and (self.networks or self.counts_in_flight):  # variables mirror the network
            written.update(self.networks.values(), [IN_FLIGHT])
        # A crash or stop also changes the numbers of connections.
        for name in self.state if self.connections else step.writes if step else ():
            if self.state[name] is not before[name]:
                written.add(name)
        return self._check(before, written)

    def _check_initial(self, state: State) -> PropertyFinding | None:
        """Checks the state that an eager step has left before all nodes have started."""
        initial = self.copy()
        initial.state = state
        initial.log = MessageLog()
        finding = Follower._check(initial, state, None)
        self.too_large = initial.too_large
        if finding:
            self.recent.clear()
        return finding

    def is_within_bound(self, before: State | None) -> bool:
        """Would a search take the last step? `before` is None for an initial state."""
        self.previous_log.after = self.log
        on_state, on_step = self.bounds
        # A record that begins in the middle of a run lacks the ghost variables.
        with suppress(EvaluationError, DomainTooLarge, KeyError):
            if not Evaluator(self.state, self.log).evaluate(on_state):
                return False
            return not before or Evaluator(before, self.previous_log, self.state).evaluate(on_step)
        return True

    def _check(self, before: State, written: set[str] | None) -> PropertyFinding | None:
        """Evaluates the properties that are due, and returns the first violation.

        written: the variables and kinds of messages that the step may have changed. It is None at
        the start and the end of a run, where there is no step, and every invariant is due.
        """
        self.previous_log.after = self.log
        start = None if written is None else before
        if self.bounds and self.left_bound_at is None and not self.is_within_bound(start):
            at = self.left_bound_at = self.step_number
            reason = f"the run has been outside the instance's `bound`, first at step {at:,}"
            self.departure = self.departure or Departure("bound", "bound", at, reason)
        is_next = self.invariants and written is not None and before is self.checked_state
        change = Change(before, self.changed_messages) if is_next else None
        self.checked_state = None
        for prop in self.invariants:
            if self._is_due(prop, written) and (finding := self._evaluate(prop, before, change)):
                return finding
        for prop in self.step_properties if written is not None else ():
            # Even a step that changes nothing can violate it, as it does `x' > x`.
            is_small = prop.whole.rounds < COSTLY_ROUNDS and not prop.whole.huge_loops
            is_due = is_small or self._can_afford(prop)
            if is_due and (finding := self._evaluate(prop, before, None)):
                return finding
        # Without a state before, `breach` checks the state as it would an initial one.
        cheap = self.cheap_properties
        if cheap.clauses and (breach := cheap.breach(start, self.state)):
            return make_finding(breach.property, breach.fault)
        for prop in self.unreached:
            if self._is_due(prop, written) and (finding := self._evaluate(prop, before, None)):
                return finding
        self.checked_state = self.state
        return None

    def _evaluate(
        self, prop: CountedProperty, before: State, change: Change | None
    ) -> PropertyFinding | None:
        """Evaluates a property, and returns its violation or evaluation error, if any.

        A `reachable` property that is true is noted in `witnesses`. An overflow of a capacity is no
        error of the spec: `is_spec_fault` notes the property for `unchecked` instead.
        """
        name = prop.property.name
        if name in self.too_large:
            return None
        if prop.property.kind == "step":
            evaluator = Evaluator(before, self.previous_log, self.state)
        else:
            evaluator = Evaluator(self.state, self.log)
        is_sampled = name in self.sampled
        try:
            holds = prop.holds(evaluator, None if is_sampled else change)
        except DomainTooLarge:
            self.too_large.add(name)
            self.work[name] += evaluator.work
            return None
        except EvaluationError as fault:
            is_spec_fault = self.cheap_properties.is_spec_fault(prop.property, fault)
            return make_finding(prop.property, fault) if is_spec_fault else None
        is_minor = is_sampled or prop.property.kind == "reachable"
        self.work[name] += evaluator.work * (SAMPLING_FACTOR if is_minor else 1)
        if prop.property.kind != "reachable":
            return None if holds else make_finding(prop.property, None)
        if holds:
            self.witnesses[name] = self.taken
            self.unreached = [q for q in self.unreached if q is not prop]
        return None

    def unchecked(self) -> list[str]:
        """The properties that quantify over too many values, or that overflowed in some state."""
        skipped = [prop.name for prop, _ in self.compiled.skipped]
        return [*skipped, *sorted(self.too_large), *self.cheap_properties.overflowed]

    def _is_due(self, prop: CountedProperty, written: set[str] | None) -> bool:
        return written is None or (
            not written.isdisjoint(prop.whole.sources) and self._can_afford(prop)
        )

    def _can_afford(self, prop: CountedProperty) -> bool:
        """Has a property some of its work left? If not, it counts as sampled from now on."""
        name = prop.property.name
        has_work = (
            name in self.unsampled or self.work[name] <= FREE_WORK + WORK_PER_STEP * self.taken
        )
        if not has_work and prop.property.kind != "reachable":
            self.sampled.setdefault(name, self.step_number)
        return has_work

    def list_caveats(self, name: str | None) -> list[str]:
        """What a user must know about a violation of this property, or about a spec fault."""
        caveats = []
        if name in self.sampled:
            caveats.append(
                f"{name} was checked in only some states from step {self.sampled[name]:,} on, "
                "so an earlier step may have violated it"
            )
        return caveats

    def end(self) -> PropertyFinding | None:
        """Checks every invariant once more."""
        return self._check(self.state, None) if len(self.started) == self.processes else None


def _read_row(state: State, party: Value, name: str) -> Value:
    return state[name][party]


def _repeat(
    step: CompiledAction, inputs: tuple[Any, ...], chosen: list[Value], state: State
) -> State:
    choices = iter(chosen)
    result = step.run(state, *inputs, lambda *_: next(choices))
    return state if isinstance(result, int) else result[0]


def make_finding(prop: Property, fault: EvaluationError | None) -> PropertyFinding:
    if fault:
        return PropertyFinding("fault", prop.name, fault.text, fault)
    return PropertyFinding("step" if prop.kind == "step" else "invariant", prop.name)


def _change_count(network: Value, message: Rec, n: int, position: int | None) -> Value:
    """A network with one more message (1), or without the first copy of it (-1).

    position: where in a fifo channel a fault adds or removes the message instead.
    """
    if isinstance(network, frozenset):
        return network | {message} if n > 0 else network - {message}
    if isinstance(network, Bag):
        return network.add(message, n) if network[message] + n >= 0 else network
    # A fifo network is a map from sender to receiver to queue.
    *_, to, sender = message.values
    queue = network[sender][to]
    if position is not None:
        # The message at that position is replaced by two copies, or by none.
        queue = (*queue[:position], *[message] * (1 + n), *queue[position + 1 :])
    elif n > 0:
        queue = (*queue, message)
    elif message in queue:
        at = queue.index(message)
        queue = (*queue[:at], *queue[at + 1 :])
    return network.set(sender, network[sender].set(to, queue))


@lru_cache(maxsize=16)
def _compile(
    of: Same[Instance],
) -> tuple[CompiledInstance, Valuations, frozenset[str], list[CountedProperty]]:
    """Compiles an instance. Cached, as many runs share it.

    Returns its actions, the compiler of expressions for `PropertyChecker`, the names of the
    properties that are not for it, and these properties, except those in the actions' `skipped`.
    """
    instance = of.value
    compiled = CompiledInstance(replace(instance, properties=()), log=True, branches=True)
    values = Valuations(instance)
    costly = [prop for prop in instance.properties if not _is_cheap(values, prop)]
    counted = []
    for prop in costly:
        try:
            counted.append(CountedProperty(instance, prop))
        except DomainTooLarge as why:
            compiled.skipped.append((prop, why))
    return compiled, values, frozenset(prop.name for prop in costly), counted


@lru_cache(maxsize=16)
def _compile_bounds(of: Same[Instance]) -> list[Condition]:
    with suppress(DomainTooLarge):
        return [Condition(of.value, e) for e in bind_bounds(of.value) or ()]
    return []


def _is_cheap(values: Valuations, prop: Property) -> bool:
    if prop.kind == "reachable" or reads_messages(prop.expr):
        return False
    try:
        for clause in split_into_clauses(values.instance, prop):
            # The results are not needed: this only tests that no part raises DomainTooLarge.
            for e in filter(None, (clause.body, clause.guard, clause.frame)):
                values.valuation(e)
            if not is_cheap(clause):
                return False
    except DomainTooLarge:
        return False
    return True
