"""Searches for the configurations of a spec that explain a log, event by event.

A configuration is a state of the spec, the messages in flight by their ids, the silent steps used, and the events that wait
because they may happen later.  `happen` lets one event happen, after any steps that left no line; `orders.py` decides which
event is next.  A first, cheap search tries such steps and other orders only where nothing else explains an event.  If it
accepts, the log is accepted.  Only a thorough search with a `Lookahead` is complete.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from spectrace.checker.conformance.events.event import Event
from spectrace.checker.conformance.events.expressions import MISSING
from spectrace.checker.conformance.events.order import Ordering
from spectrace.checker.conformance.events.values import Foreign
from spectrace.checker.conformance.explaining.configs import Config, Note, Progress, Statistics
from spectrace.checker.conformance.explaining.delivery import Delivery
from spectrace.checker.conformance.explaining.failures import Failures
from spectrace.checker.conformance.explaining.footprints import depends_on
from spectrace.checker.conformance.explaining.lookahead import Lookahead
from spectrace.checker.conformance.explaining.orders import MAX_WAITING, AllOrders, GreedyOrder
from spectrace.checker.conformance.explaining.phrases import put
from spectrace.checker.conformance.explaining.plans import Call, Item
from spectrace.checker.conformance.explaining.rules import Comparison, DecodedEvent, EventRule, Rules
from spectrace.checker.conformance.explaining.unlogged import (
    after_unlogged_send,
    last_step_before,
    with_bare_last_step,
    with_bare_restart,
    with_last_step,
    with_restart,
)
from spectrace.checker.conformance.following.properties import Properties
from spectrace.checker.conformance.following.steps import Machine, TooOpen, fault_text, lacks_room
from spectrace.checker.core.meaning import Fault, Outcome, State
from spectrace.checker.core.types import card
from spectrace.checker.core.values import Rec, Value
from spectrace.checker.fast_dataclass import replace
from spectrace.checker.settings import Mistake

MAX_KEPT = 16  # candidates kept for a diagnosis when none explains the event

SilentPlans = list[tuple[int, list[Item]]]  # the number of a [[silent]] rule, and its steps
Counts = tuple[int, ...]


class TooManyWays(Mistake):
    """A step has more values of its open parameters than can be tried."""


class Search:
    """Explains events by the steps of one instance."""

    def __init__(self, rules: Rules, machine: Machine, properties: Properties, order: Ordering, thorough: bool) -> None:
        self.rules, self.machine, self.properties, self.order, self.thorough = rules, machine, properties, order, thorough
        self.instance, self.binding = machine.instance, rules.binding
        self.statistics = Statistics()
        self.notes: list[Note] | None = None
        self.acted: dict[Any, int] = {}  # node → position of its first step; its initial state must be set before
        self.start_violates = False  # all initial states violate a property, and no line has set another one yet
        self.frontier: list[Config] = []  # the configurations where the search ended
        self.delivery = Delivery(rules, machine, self._note)
        self.reorders = order.reorders
        self.position = -1  # of the event that was read last
        self.replay_end = -1  # a diagnosis replays the events up to here, in other orders
        self.replay_left: set[int] = set()  # the positions of those that it has not read yet
        self.failures = Failures()
        self.refuted = False  # the event that was read last is wrong in every order and state
        self.lookahead: Lookahead | None = None
        self.checks_properties = True
        self.checks_hidden_steps = False  # their properties, even without `checks_properties`
        self.can_start_again = False  # if this search fails, a complete one follows
        self.expects_unsent_ids = rules.messages.paired  # a receipt may need the last step of a killed process
        self.first_doubt: int | None = None  # where something that footprints leave out first refused a step
        self.greedy_order = GreedyOrder(self)
        self.all_orders: AllOrders | None = None
        if thorough and order.kind == "time" and not rules.binding.order.lazy:
            self.all_orders = AllOrders(self, None, lambda _: False)

    def look_ahead(self, lookahead: Lookahead, growing: bool, unexplained: set[int]) -> None:
        """Makes a thorough search complete.  `growing`: more lines may be written.  Only the events
        at the positions in `unexplained` wait for those."""
        self.lookahead = lookahead
        self.expects_unsent_ids &= growing or lookahead.has_unsent_ids()
        last = lookahead.last

        def stays_open(o: DecodedEvent) -> bool:
            if not growing or last is None or last.seq - o.event.seq >= MAX_WAITING or last.time > o.event.deadline:
                return False
            return o.event.seq in unexplained and self.greedy_order.may_be_helped(o)

        if self.reorders:
            self.all_orders = AllOrders(self, lookahead, stays_open)

    def is_past_lookahead(self) -> bool:
        """Was the last event written after the search had looked ahead?"""
        return self.lookahead is not None and (self.lookahead.last is None or self.position > self.lookahead.last.seq)

    # ── one event ──

    def advance(self, frontier: list[Config], e: Event, kind: EventRule) -> list[Config]:
        """The configurations after one more event was read.  In some of them events may wait."""
        o = self.decode(frontier, e, kind)
        self.refuted = o is None
        if o is None:
            return []
        if not self.reorders:
            return self.happen(frontier, o)
        if self.all_orders is None or self.is_past_lookahead():
            return self.greedy_order.advance(frontier, o)
        return self.all_orders.advance(frontier, o)

    def decode(self, frontier: list[Config], e: Event, kind: EventRule) -> DecodedEvent | None:
        """Reads the next event.  None if it contradicts other lines or the types of the spec."""
        self.position = e.seq
        self.replay_left.discard(e.seq)
        try:
            o = self.rules.decode(e, kind)
        except Foreign as why:
            self._note(Note("foreign", frontier[0], what=why))
            return None
        if e.clock_error or e.conflict:
            self._note(Note("early", frontier[0]))
            return None
        if o.sets:
            first_steps = self.acted.values() if e.node is None else [self.acted.get(e.node, e.seq)]
            o.late = any(position < e.seq for position in first_steps)
        return o

    def finish(self, frontier: list[Config]) -> list[Config]:
        """The configurations in which all events have happened."""
        if frontier[0].waiting:
            self.failures.note_due(frontier[0].waiting[0].decoded)
        return [c for c in frontier if not c.waiting]

    def happen(self, configs: list[Config], o: DecodedEvent) -> list[Config]:
        """The configurations after an event, which happens before those that wait."""
        if self.start_violates and not o.sets and all(self._violates(c, None, c.state, None) for c in configs):
            return []
        if not self.thorough and (found := [d for c in configs for d in self.explain(c, o)]):
            return self.distinct(found)
        for start in self._starts(configs, o):
            if found := [d for c in start for d in self.explain(c, o)]:
                return self.distinct(found)
        return []

    def distinct(self, configs: list[Config]) -> list[Config]:
        """Removes duplicates.  Of configurations that differ only in what they have used up, keeps those with the least."""
        if len(configs) < 2:
            return configs
        best = Minimal()
        for c in configs:
            best.add(c, c.used)
        return self.within_limit(best.configs())

    def within_limit(self, configs: list[Config]) -> list[Config]:
        self.statistics.most = max(self.statistics.most, len(configs))
        if len(configs) > self.binding.states:
            self.statistics.cut = f"more than {self.binding.states:,} states explain a prefix (`states` in the binding)"
            return configs[: self.binding.states]
        return configs

    # ── steps that left no line ──

    def _starts(self, configs: list[Config], o: DecodedEvent) -> Iterator[list[Config]]:
        """Lists of configurations in which the event may happen, the likeliest first.  A thorough
        search has one list with all of them."""
        rules = [(i, rule) for i, rule in enumerate(self.rules.silent_rules) if rule.when(o.event.data)]
        if not self.thorough and any(rule.own_plan is not rule.plan for _, rule in rules):
            yield self.after_hidden_steps(configs, o, [(i, rule.own_plan) for i, rule in rules], [])
        plans = [(i, rule.plan) for i, rule in rules]
        if not self.thorough and plans:
            yield self.after_hidden_steps(configs, o, plans, [])
        if self.thorough or self.rules.unlogged:
            start = self.after_hidden_steps(configs, o, plans, self._restarts(configs, o))
            yield [*start, *self._after_unlogged_sends(start, o)]

    def after_hidden_steps(
        self, configs: list[Config], o: DecodedEvent, plans: SilentPlans, restarts: list[DecodedEvent]
    ) -> list[Config]:
        """The configurations after any number of silent steps, and of the last steps before these
        restarts.  Each rule has its own `run`."""
        if not plans and not restarts:
            return configs
        notes = self.notes
        self.notes = None if notes is None else []
        checks_properties = self.checks_properties
        self.checks_properties |= self.checks_hidden_steps
        seen = Minimal()
        level = [(c, (0,) * len(c.used)) for c in configs]
        while level and seen.size <= self.binding.states:
            steps = [step for c, runs in level for step in self._hidden_steps(c, runs, o, plans, restarts)]
            if steps and not seen.size:
                for c, runs in level:
                    seen.add(c, c.used + runs)
            level = [(c, runs) for c, runs in steps if seen.add(c, c.used + runs)]
        self.checks_properties = checks_properties
        if notes is not None:  # of such steps, a diagnosis only needs the violations
            notes += [note for note in self.notes or () if note.kind == "property"]
        self.notes = notes
        if level:
            self.statistics.cut = f"silent steps lead to more than {self.binding.states:,} states (`states` in the binding)"
        return self.distinct(seen.configs()) if seen.size else configs

    def _hidden_steps(
        self, c: Config, runs: Counts, o: DecodedEvent, plans: SilentPlans, restarts: list[DecodedEvent]
    ) -> Iterator[tuple[Config, Counts]]:
        for i, plan in plans:
            limits = self.rules.silent_rules[i].silent
            if c.used[i] >= limits.limit or runs[i] >= limits.run:
                continue
            for p in self._run_quietly(c, plan, o):
                if p.state is not c.state:
                    in_flight = self.delivery.with_traffic(c.in_flight, p)
                    yield replace(c, state=p.state, in_flight=in_flight, used=_plus_one(c.used, i)), _plus_one(runs, i)
        for restart in restarts:
            if last_step_before(c, restart) is None:
                yield from ((d, runs) for d in self._last_steps(c, restart))

    def _last_steps(self, c: Config, restart: DecodedEvent) -> Iterator[Config]:
        assert self.rules.unlogged
        consumes = self.machine.network_outside and not self.delivery.set_network
        for plan in self.rules.unlogged.plans:
            for p in self._run_quietly(c, plan, restart):
                in_flight = self.delivery.with_traffic(c.in_flight, p)
                consumed = c.consumed + p.received if consumes else ()
                if self._keeps_last_states():
                    killed = with_last_step(c, restart, p.state)
                else:
                    sent = self._with_all_ids(p.sent) if self.expects_unsent_ids else ()
                    killed = with_bare_last_step(c, restart, sent)
                yield Config(p.state, in_flight, c.used, c.waiting, killed, consumed)

    def _keeps_last_states(self) -> bool:
        if not self.expects_unsent_ids or self.rules.unlogged is None:
            return False
        return self.rules.unlogged.reads_fields or not self.can_start_again

    def _with_all_ids(self, sent: dict[Rec, int]) -> tuple[Rec, ...]:
        """Each message as often as it can have an id.  In a set network, a broadcast may have one for each receiver."""
        copies = Counter(sent)
        for m in sent if self.delivery.set_network else ():
            if not self.instance.messages[m.name].to:
                copies[m] *= sum(map(card, self.rules.messages.receiver_types[m.name])) or 1
        return tuple(copies.elements())

    def _restarts(self, configs: list[Config], o: DecodedEvent) -> list[DecodedEvent]:
        """The restarts whose last steps are to be tried before an event.  Those of other processes
        can be put off unless the event may depend on one."""
        own = [o] if self.rules.is_restart(o.event) else []
        if self.lookahead is None or not self.lookahead.restarts:
            return own
        waiting = {w.decoded.event.seq for w in configs[0].waiting}
        coming = self.lookahead.coming_restarts(max(self.position, self.replay_end), waiting | self.replay_left | {o.event.seq})
        others = [restart for restart in coming if restart.decoded.event.node != o.event.node]
        if not others:
            return own
        message_id = o.received.id if o.received else MISSING
        may_be_unsent = self.expects_unsent_ids and message_id is not MISSING
        lacks_message = may_be_unsent and any(c.in_flight.get(message_id) is None for c in configs)
        footprint = self.lookahead.footprints.of_event(o)
        matters = lacks_message or any(depends_on(footprint, restart.footprint) for restart in others)
        if matters or self.lookahead.checked_from is not None:
            return own + [restart.decoded for restart in others]
        return own

    def _after_unlogged_sends(self, configs: list[Config], o: DecodedEvent) -> list[Config]:
        """The configurations in which a killed process has sent the id that an event receives."""
        unlogged = self.rules.unlogged
        if unlogged is None or o.received is None or not self.expects_unsent_ids:
            return []
        notes = self.notes
        self.notes = None
        outside = self.machine.network_outside
        found = [d for c in configs for d in after_unlogged_send(c, o, unlogged, self._run_quietly, self._explain, outside)]
        self.notes = notes
        return found

    def _run_quietly(self, c: Config, plan: list[Item], o: DecodedEvent) -> Iterator[Progress]:
        try:
            yield from self._run_plan(c, Progress(c.state), plan, 0, o, True)
        except TooManyWays as why:
            if not self.thorough:
                raise
            self.statistics.cut = why.text

    # ── explanations ──

    def explain(self, c: Config, o: DecodedEvent) -> Iterator[Config]:
        """All ways in which an event can have happened in a configuration."""
        if not self.rules.is_restart(o.event):
            yield from self._explain(c, o)
        elif self._keeps_last_states():
            yield from (replace(d, killed=with_restart(c, o, d.state)) for d in self._explain(c, o))
        else:
            yield from (replace(d, killed=with_bare_restart(c, o)) for d in self._explain(c, o))

    def _explain(self, c: Config, o: DecodedEvent) -> Iterator[Config]:
        if o.sets:
            yield from self._set_initial(c, o)
            return
        if not self._compare(c, o.before, o, c.state, "before"):
            return
        if o.received and o.received.patterns and not self.delivery.fits(c, o):
            return
        for plan in o.kind.plans:
            for p in self._run_plan(c, Progress(c.state), plan, 0, o, False):
                if not self._compare(c, o.after, o, p.state, "after"):
                    continue
                for in_flight in self.delivery.after(c, o, p):
                    yield Config(p.state, self.delivery.with_traffic(in_flight, p), c.used, c.waiting, c.killed, c.consumed)

    def _set_initial(self, c: Config, o: DecodedEvent) -> Iterator[Config]:
        if o.late:
            self._note(Note("late", c))
            return
        state = c.state
        for s, v in o.sets:
            state = put(self.machine, state, s.path, o.env, v)
        if self._compare(c, o.after, o, state, "after") and not self._violates(c, None, state, None):
            self.start_violates = False
            yield replace(c, state=state)

    def _compare(self, c: Config, wanted: list[tuple[Comparison, Value]], o: DecodedEvent, state: State, kind: str) -> bool:
        for comparison, want in wanted:
            try:
                got = self.machine.value(comparison.expr, o.env, state)
                due = self.machine.value(comparison.expr, o.env, c.state) if want is MISSING else want
            except Fault as fault:
                self._note(Note(kind, c, None, state, (comparison, want, fault)))
                return False
            if got != due:
                self._note(Note(kind, c, None, state, (comparison, want, got)))
                return False
            comparison.seen += 1
        return True

    def _run_plan(self, c: Config, p: Progress, plan: list[Item], at: int, o: DecodedEvent, quiet: bool) -> Iterator[Progress]:
        """All ways through a plan from item `at` on.  `quiet`: the steps left no line, so they need not match the messages of the
        event."""
        if at == len(plan):
            if quiet or p.taken or not self._must_take(plan, o):
                yield p
            return
        item = plan[at]
        if item.kind in ("?", "*"):
            yield from self._run_plan(c, p, plan, at + 1, o, quiet)
        for r in self._repeat(c, p, item, o, quiet) if item.kind == "*" else self._run_rounds(c, p, item, o, quiet):
            yield from self._run_plan(c, r, plan, at + 1, o, quiet)

    def _run_rounds(self, c: Config, p: Progress, item: Item, o: DecodedEvent, quiet: bool) -> list[Progress]:
        rows = [p]
        for i in range(self._rounds(item, o)):
            rows = [r for q in rows for r in self._calls(c, q, item, i, o, quiet)]
            if len(rows) > 1:
                rows = list({self._progress_key(r, o, quiet): r for r in rows}.values())
                rows = self._as_reported(rows, o, quiet) or rows[:MAX_KEPT]
            if not rows:
                break
        return rows

    def _repeat(self, c: Config, p: Progress, item: Item, o: DecodedEvent, quiet: bool) -> Iterator[Progress]:
        """The results of one or more rounds of `A*`, until a round brings nothing new."""
        rounds_differ = any(call.indexed for call in item.calls)
        seen = {self._progress_key(p, o, quiet)}
        rows = [p]
        for i in range(self.binding.repeat + 1):
            after = {self._progress_key(r, o, quiet): r for q in rows for r in self._calls(c, q, item, i, o, quiet)}
            new = [r for key, r in after.items() if rounds_differ or key not in seen]
            seen.update(after)
            rows = self._as_reported(new, o, quiet)
            if not rows:
                yield from new[:MAX_KEPT]  # for the diagnosis
                return
            if i < self.binding.repeat:
                yield from rows
        self.statistics.cut = f"more than {self.binding.repeat} rounds of `*` (`repeat` in the binding)"

    def _progress_key(self, p: Progress, o: DecodedEvent, quiet: bool) -> Any:
        """Equal for two results of steps from which the event goes on in the same way."""
        counts_matter = not quiet and o.sent is not None and not self.delivery.set_network
        sent = frozenset(p.sent.items() if counts_matter else p.sent)
        received = frozenset(Counter(p.received).items()) if p.received and not self.delivery.set_network else None
        return tuple(p.state.values()), sent, p.taken, frozenset(p.discarded), received

    def _as_reported(self, rows: list[Progress], o: DecodedEvent, quiet: bool) -> list[Progress]:
        """Drops the candidates that sent more messages than the log reports."""
        if quiet or o.sent is None or not self.binding.send.complete:
            return rows
        lines = o.line_counts
        for m in {m for r in rows for m in r.sent} - lines.keys():
            lines[m] = sum(any(p.fits(m) for p in line.patterns) for line in o.sent)
        return [r for r in rows if all(lines[m] and (self.delivery.set_network or n <= lines[m]) for m, n in r.sent.items())]

    def _rounds(self, item: Item, o: DecodedEvent) -> int:
        if item.kind == "n":
            n = item.count(o.event.data) if item.count else MISSING
            if not isinstance(n, int):
                raise Mistake(f"{o.event.place}: the number of steps is missing, or not a number")
            return n
        return 1

    def _must_take(self, plan: list[Item], o: DecodedEvent) -> bool:
        """Must this plan receive the message of the event?"""
        return o.received is not None and any(call.action.receive for item in plan for call in item.calls)

    def _calls(self, c: Config, p: Progress, item: Item, i: int, o: DecodedEvent, quiet: bool) -> Iterator[Progress]:
        for call in item.calls:
            if call.only_received and not self.delivery.handles(call, o):
                continue
            try:
                args = self._arguments(o, call, i)
            except Foreign as why:  # another step may not need this field
                self._note(Note("foreign", c, what=why))
                continue
            ways = 0
            for message, state in self.delivery.receivable(c, p, call, args, o, quiet):
                q = p if state is p.state else replace(p, state=state)
                for found in self._step(c, q, call, self.delivery.with_receiver(args, message), message):
                    ways += 1
                    yield found
            received = None if quiet else o.received
            if self.lookahead and self.machine.discarding and self.delivery.wants_discarded(c, p.state, call, args, received):
                self._doubt()
            if received is None or p.taken or (ways and received.id is not MISSING):
                continue
            if self.delivery.discarded_message(c, p.state, call, args, received) is not None:
                yield replace(p, taken=True, actions=(*p.actions, call.action.name))  # the message was discarded

    def _arguments(self, o: DecodedEvent, call: Call, i: int) -> dict[str, Value]:
        known = o.args.setdefault(call, [])
        if not call.indexed:
            i = 0
        while len(known) <= i:
            known.append(self.rules.arguments(o, call, len(known)))
        return known[i]

    def _step(self, c: Config, p: Progress, call: Call, args: dict[str, Value], message: Rec | None) -> Iterator[Progress]:
        taken = p.taken or message is not None
        received = p.received if message is None else (*p.received, message)
        ways = 0
        try:
            for out in self.machine.outcomes(call.action, args, message, p.state):
                ways += 1
                if out.state is None:
                    self._note(Note("fault", c, call, p.state, (args, message, out.fault)))
                    self._doubt()
                    if out.fault and lacks_room(out.fault):
                        self.statistics.cut = fault_text(self.instance, out.fault)
                    continue
                state = out.state
                if not self._violates(c, p.state, state, call):
                    self._count(call, out)
                    sent = {**p.sent, **{m: p.sent.get(m, 0) + out.sent.count(m) for m in out.sent}} if out.sent else p.sent
                    discarded = (
                        (*p.discarded, *self.machine.discarded(p.state, state, out.sent)) if self.machine.discarding else ()
                    )
                    yield Progress(state, sent, taken, (*p.actions, call.action.name), discarded, received)
        except TooOpen as why:
            raise TooManyWays(f"{self.binding.file}: {why}", f"give it: `args = {{ {why.name} = … }}`") from None
        if not ways:
            self._note(Note("blocked", c, call, p.state, (args, message)))

    def _count(self, call: Call, out: Outcome) -> None:
        self.statistics.actions[call.action.name] = self.statistics.actions.get(call.action.name, 0) + 1

    def _violates(self, c: Config, before: State | None, after: State, call: Call | None) -> bool:
        breach = self.properties.breach(before, after) if self.checks_properties else None
        if breach:
            self._doubt()
            self._note(Note("property", c, call, after, (breach, before)))
        return breach is not None

    def _doubt(self) -> None:
        if self.first_doubt is None:
            self.first_doubt = self.position

    def _note(self, note: Note) -> None:
        if self.notes is not None:
            self.notes.append(note)


class Minimal:
    """A set of configurations, without those that have only used up more than another."""

    def __init__(self) -> None:
        self.by_key: dict[Any, list[tuple[Config, Counts]]] = {}
        self.size = 0

    def add(self, c: Config, used: Counts) -> bool:
        """False if the configuration is not needed."""
        key = tuple(c.state.values()), c.in_flight, c.waiting, tuple(g.key for g in c.killed)
        equal = self.by_key.setdefault(key, [])
        if any(_uses_at_most(other, (c, used)) for other in equal):
            return False
        self.size -= len(equal)
        equal[:] = [*(other for other in equal if not _uses_at_most((c, used), other)), (c, used)]
        self.size += len(equal)
        return True

    def configs(self) -> list[Config]:
        return [c for equal in self.by_key.values() for c, _ in equal]


def _uses_at_most(a: tuple[Config, Counts], b: tuple[Config, Counts]) -> bool:
    if a[0].consumed and not Counter(a[0].consumed) <= Counter(b[0].consumed):
        return False
    return all(x <= y for x, y in zip(a[1], b[1], strict=True))


def _plus_one(counts: Counts, i: int) -> Counts:
    return (*counts[:i], counts[i] + 1, *counts[i + 1 :])
