"""Follows one run of an unbounded spec step by step: `Follower` holds the global state and checks
the properties.

The network is not part of the state. A separate log keeps the kinds of messages that properties
read: with a set network all that were sent and can still be used, otherwise those in flight. An
invariant is checked after each step that can affect it. If it cannot be split into cheap
`split_into_clauses`, it is checked less and less often as the run grows, and once more at the end.
The caller (a simulation or a recorded run) provides the steps and compares the results.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable
from copy import copy
from functools import lru_cache
from typing import Any

from spectrace.base.fast_dataclass import Same, dataclass
from spectrace.conformance.monitor.clauses import is_cheap, split_into_clauses
from spectrace.conformance.monitor.discarded import DiscardedMessages
from spectrace.conformance.monitor.properties import PropertyChecker
from spectrace.conformance.monitor.shared import new_root
from spectrace.conformance.monitor.start import start_states
from spectrace.conformance.monitor.steps import Valuations
from spectrace.core.instantiate.local import IN_FLIGHT
from spectrace.core.semantics.interpreter import EvaluationError, State
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Property
from spectrace.core.typed.types import MapOf, Seq
from spectrace.core.typed.values import Bag, Map, Rec, Value
from spectrace.engines.python.choices import Disabled, unwrap_choice
from spectrace.engines.python.compiled import (
    CompiledAction,
    CompiledInstance,
    CompiledProperty,
)
from spectrace.engines.python.module import DomainTooLarge

# the first 200 relevant steps are all checked, then every 2nd of the next 200, then every 3rd, …
STEPS_PER_RATE = 200


class MessageLog:
    """Messages that were sent, indexed by any of their fields:
    `values in log.seen(name, positions)`. `after`: for step properties, the log after the step.
    """

    def __init__(self) -> None:
        self.after: MessageLog | None = None
        self.all: Counter[Rec] = Counter()
        self.total = 0
        self.found: dict[tuple[str, tuple[int, ...]], Counter[Any]] = {}
        self.values: dict[tuple[str, int, tuple[int, ...]], dict[Any, Counter[Value]]] = {}

    def seen(self, name: str, at: tuple[int, ...]) -> Counter[Any]:
        """The number of messages for each combination of values at these positions; absent
        combinations are left out.
        """
        if (name, at) not in self.found:
            self.found[name, at] = Counter()
            for m, n in self.all.items():
                if m.name == name:
                    self._count(self.found[name, at], at, m, n)
        return self.found[name, at]

    def having(self, name: str, i: int, at: tuple[int, ...]) -> dict[Any, Counter[Value]]:
        """The values of field `i`, for each combination of values at other positions."""
        if (name, i, at) not in self.values:
            index = self.values[name, i, at] = {}
            for m, n in self.all.items():
                if m.name == name:
                    self._group(index, i, at, m, n)
        return self.values[name, i, at]

    def add(self, m: Rec, n: int = 1) -> None:
        self.total += n
        self._count(self.all, None, m, n)
        for (name, at), counts in self.found.items():
            if name == m.name:
                self._count(counts, at, m, n)
        for (name, i, at), groups in self.values.items():
            if name == m.name:
                self._group(groups, i, at, m, n)

    def copy(self) -> MessageLog:
        """A copy with the same messages."""
        other = MessageLog()
        other.all = self.all.copy()
        other.total = self.total
        other.found = {k: v.copy() for k, v in self.found.items()}
        return other

    def _group(
        self, groups: dict[Any, Counter[Value]], i: int, at: tuple[int, ...], m: Rec, n: int
    ) -> None:
        group = groups.setdefault(tuple(m.values[j] for j in at), Counter())
        group[m.values[i]] += n
        if group[m.values[i]] <= 0:
            del group[m.values[i]]

    def _count(self, counts: Counter[Any], at: tuple[int, ...] | None, m: Rec, n: int) -> None:
        key = m if at is None else tuple(m.values[i] for i in at)
        counts[key] += n
        if counts[key] <= 0:
            del counts[key]


@dataclass(frozen=True)
class PropertyFinding:
    """A violated property.

    kind: "invariant" | "step" | "fault".
    `fault`: set for the last kind.
    """

    kind: str
    name: str
    text: str = ""
    fault: EvaluationError | None = None


class NotEnabled(Exception):
    """The spec does not allow the step. `site`: the `require` or `choose` that refuses it."""

    def __init__(self, site: Any) -> None:
        super().__init__(site)
        self.site = site


class Follower:
    """The global state, with its properties checked.

    `processes`: checks begin once this many processes have started.
    """

    def __init__(self, instance: Instance, processes: int) -> None:
        self.instance = instance
        self.processes = processes
        self.compiled, values, costly = _functions(Same(instance))
        self.empty = new_root()
        cells = {
            n: v.type.val if v.keyed and isinstance(v.type, MapOf) else v.type
            for n, v in instance.vars.items()
        }
        self.sequences = frozenset(n for n, t in cells.items() if isinstance(t, Seq))
        self.state: State = self._share_sequences(next(start_states(instance)), self.sequences)
        self.log = MessageLog()
        # messages that a property asks about
        self.logged = {name for p in self.compiled.predicates for name in p.asks}
        read = [
            m
            for m in instance.messages.values()
            if any(p.depends({m.var}) for p in self.compiled.predicates)
        ]
        # kept in the state, as `enabled` of a handler reads them there
        self.networks = {m.name: m.var for m in read}
        self.logged |= self.networks.keys()
        # the log before the last step, of the messages that step properties ask about
        self.previous_log = MessageLog()
        self.read_by_step_properties = {
            name for p in self.compiled.predicates if p.property.kind == "step" for name in p.asks
        }
        self.changes: tuple[tuple[Rec, int], ...] = ()  # from `previous_log` to `log`
        self.counts_in_flight = IN_FLIGHT in instance.vars
        if self.counts_in_flight:
            self.logged = set(instance.messages)
        self.discarded = DiscardedMessages(instance, self.logged)
        self.unreached = [p for p in self.compiled.predicates if p.property.kind == "reachable"]
        self.cheap_properties = PropertyChecker(values, costly)
        names = {c.property.name for c in self.cheap_properties.clauses}
        rest = [p for p in self.compiled.predicates if p.property.name not in names]
        self.invariants = [p for p in rest if p.property.kind in ("invariant", "lemma")]
        self.step_properties = [p for p in rest if p.property.kind == "step"]
        # invariant → steps that could have affected it
        self.relevant_steps: Counter[str] = Counter()
        self.started: set[Value] = set()
        # process → its variables, and whether they are indexed by the process
        self.owned: dict[str, list[tuple[str, bool]]] = {}
        # `reachable` property → the step at which it was found true
        self.witnesses: dict[str, int] = {}
        self.taken = 0  # steps so far, including starts of processes

    def keep_messages(self) -> None:
        """Keeps messages of all kinds, even those that no property reads.

        Call it before the first step.
        """
        self.logged = set(self.instance.messages)
        self.discarded = DiscardedMessages(self.instance, self.logged)

    def copy(self) -> Follower:
        """An independent copy."""
        other = copy(self)
        other.log = self.log.copy()
        other.relevant_steps = self.relevant_steps.copy()
        other.started = set(self.started)
        other.unreached = list(self.unreached)
        other.witnesses = dict(self.witnesses)
        other.discarded = self.discarded.copy()
        other.previous_log = self.previous_log.copy()
        return other

    def own(self, process: str, me: Value) -> State:
        """The variables of one process, by name."""
        state = self.state
        mine = self.owned.get(process)
        if mine is None:
            of = [v for v in self.instance.vars.values() if v.process == process and not v.ghost]
            mine = self.owned[process] = [(v.name, v.keyed) for v in of]
        return {n: state[n][me] if keyed else state[n] for n, keyed in mine}

    def take(
        self,
        step: CompiledAction,
        me: Value,
        params: tuple[Value, ...],
        received: Rec | None,
        choose: Callable[[int], Value],
    ) -> list[Rec]:
        """Takes a step and returns the messages it sends.

        `choose(site)`: the choice made there. Raises NotEnabled, EvaluationError.
        """
        a = step.action
        given = (me, *params) if a.params and a.params[0][0] == "self" else params
        fields: tuple[Value, ...] = ()
        if received is not None and a.receive:
            fields = received.values[: len(a.receive.fields)]
        sender = (
            received.values[-1] if received is not None and a.receive and a.receive.sender else None
        )

        def pick(site: int, every: Iterable[Value], options: Any) -> Value:
            x = choose(site)
            if x in every:
                choices = (x,) if options is None else options((x,))
                for y in choices:
                    return unwrap_choice(y)
            raise Disabled(site)

        try:
            result = step.run(self.state, given, fields, sender, pick)
        except Disabled as stop:
            result = stop.site
        if isinstance(result, int):
            raise NotEnabled(self.compiled.place(result))
        state, sent = result
        self.state = self._share_sequences(state, step.writes & self.sequences)
        for m, n in self.changes:
            self.previous_log.add(m, n)
        self.changes = ()
        if received is not None and self.instance.network != "set" and received.name in self.logged:
            self._count(received, -1)
        for m in sent:
            if m.name in self.logged and (self.instance.network != "set" or m not in self.log.all):
                self._count(m, 1)
        if self.discarded:
            for m in self.discarded.after(
                self.state, step.writes, [m for m in sent if m in self.log.all]
            ):
                self._count(m, -1)
        if self.counts_in_flight:
            self.state = {**self.state, IN_FLIGHT: self.log.total}
        return list(sent)

    def _count(self, m: Rec, n: int) -> None:
        """A message enters the network (1), or leaves it (-1)."""
        self.log.add(m, n)
        if m.name in self.read_by_step_properties:
            self.changes += ((m, n),)
        if var := self.networks.get(m.name):
            self.state = {**self.state, var: _change_count(self.state[var], m, n)}

    def start(self, who: Value, me: Value, own: State) -> PropertyFinding | None:
        """A process has started with the initial values `own`.

        `who`: the name of its node.
        `me`: its identity.
        """
        before = self.state
        for v, x in own.items():
            old = self.state[v]
            self.state = {
                **self.state,
                v: old.set(me, x) if isinstance(old, Map) and self.instance.vars[v].keyed else x,
            }
        self.state = self._share_sequences(self.state, own.keys() & self.sequences)
        return self.check_start(who, before)

    def _share_sequences(self, state: State, names: Iterable[str]) -> State:
        """Replaces plain tuples in these variables by `Shared` sequences."""
        for n in names:
            x = state[n]
            if self.instance.vars[n].keyed and isinstance(x, Map):
                for k, v in x.items():
                    if type(v) is tuple:
                        state = {**state, n: (x := x.set(k, self.empty + v))}
            elif type(x) is tuple:
                state = {**state, n: self.empty + x}
        return state

    def check_start(self, who: Value, before: State) -> PropertyFinding | None:
        """Counts a process as started, and checks the properties once all have."""
        self.taken += 1
        self.started.add(who)
        return self._check(before, None) if len(self.started) == self.processes else None

    def check(
        self, before: State, step: CompiledAction, sent: Iterable[Rec], received: Rec | None
    ) -> PropertyFinding | None:
        """Checks the properties after a step."""
        self.taken += 1
        messages = {
            *(m.name for m in sent),
            *([received.name] if received else []),
            *self.networks.values(),
            IN_FLIGHT,
        }
        self.previous_log.after = self.log
        return self._check(before, {*step.writes, *messages})

    def _check(self, before: State, written: set[str] | None) -> PropertyFinding | None:
        for p in self.invariants:
            if self._is_due(p, written) and (finding := self._evaluate(p, self.state, self.log)):
                return finding
        for p in self.step_properties if written is not None else ():
            if finding := self._evaluate(p, before, self.previous_log):
                return finding
        if breach := self.cheap_properties.breach(None if written is None else before, self.state):
            return _finding(breach.property, breach.fault)
        for p in self.unreached:
            if self._is_due(p, written) and (finding := self._evaluate(p, self.state, self.log)):
                return finding
        return None

    def _evaluate(
        self, p: CompiledProperty, before: State, log: MessageLog
    ) -> PropertyFinding | None:
        """The violation or fault of a property, if any.

        A `reachable` property that is true is noted in `witnesses`.
        """
        try:
            holds = p.holds(before, self.state, log)
        except EvaluationError as fault:
            return (
                _finding(p.property, fault)
                if self.cheap_properties.is_spec_fault(p.property, fault)
                else None
            )
        if p.property.kind != "reachable":
            return None if holds else _finding(p.property, None)
        if holds:
            self.witnesses[p.property.name] = self.taken
            self.unreached = [q for q in self.unreached if q is not p]
        return None

    def unchecked(self) -> list[str]:
        """The properties that go through too many values, or that overflowed in some state."""
        return [*(p.name for p, _ in self.compiled.skipped), *self.cheap_properties.overflowed]

    def _is_due(self, p: CompiledProperty, written: set[str] | None) -> bool:
        """Is a state property to be checked after a step that wrote these variables?"""
        if written is not None and not p.depends(written) and p.asks.isdisjoint(written):
            return False
        n = self.relevant_steps[p.property.name] = self.relevant_steps[p.property.name] + 1
        return n % (1 + n // STEPS_PER_RATE) == 0

    def end(self) -> PropertyFinding | None:
        """Checks every invariant once more."""
        self.relevant_steps.clear()
        return self._check(self.state, None) if len(self.started) == self.processes else None


def _finding(p: Property, fault: EvaluationError | None) -> PropertyFinding:
    if fault:
        return PropertyFinding("fault", p.name, fault.text, fault)
    return PropertyFinding("step" if p.kind == "step" else "invariant", p.name)


def _change_count(network: Value, m: Rec, n: int) -> Value:
    """A network with one more message (1), or without the first copy of it (-1)."""
    if isinstance(network, frozenset):
        return network | {m} if n > 0 else network - {m}
    if isinstance(network, Bag):
        return network.add(m, n) if network[m] + n >= 0 else network
    *_, to, sender = m.values
    queue = network[sender][to]
    at = queue.index(m) if m in queue else len(queue)
    return network.set(
        sender, network[sender].set(to, (*queue, m) if n > 0 else (*queue[:at], *queue[at + 1 :]))
    )


@lru_cache(maxsize=16)
def _functions(of: Same[Instance]) -> tuple[CompiledInstance, Valuations, frozenset[str]]:
    """The compiled functions of an instance (cached, as many runs share it), and the properties
    that are too costly to check after each step: they read messages, or have a clause that is not
    cheap.
    """
    instance = of.it
    compiled = CompiledInstance(instance, log=True)
    values = Valuations(instance)
    known = {p.property.name: p for p in compiled.predicates}
    cheap = {
        p.name
        for p in instance.properties
        if p.name in known and not known[p.name].asks and _is_cheap(values, p)
    }
    return compiled, values, frozenset(p.name for p in instance.properties if p.name not in cheap)


def _is_cheap(values: Valuations, p: Property) -> bool:
    try:
        for c in split_into_clauses(values.instance, p):
            for e in (c.body, *((c.guard,) if c.guard else ()), *((c.frame,) if c.frame else ())):
                values.valuation(e)
            if not is_cheap(c):
                return False
    except DomainTooLarge:
        return False
    return True


__all__ = ["Follower", "MessageLog", "NotEnabled", "PropertyFinding"]
