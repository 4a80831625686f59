"""Searches for the configurations of a spec that explain a log, event by event.

A configuration is a state of the spec, the messages in flight by their ids, the silent steps used, and the events that wait
because they may happen later.  `advance` defines the semantics: it returns all configurations that explain one more event,
without duplicates.  A first, cheap search tries silent steps and other orders only where nothing else explains an event.  If it
accepts, the log is accepted; if it rejects, `Search(…, thorough=True)` tries everything at every event.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from spectrace.checker.conformance.events.event import Event
from spectrace.checker.conformance.events.expressions import MISSING
from spectrace.checker.conformance.events.order import Ordering
from spectrace.checker.conformance.events.values import Foreign
from spectrace.checker.conformance.explaining.configs import Config, Note, Progress, Statistics
from spectrace.checker.conformance.explaining.delivery import Delivery, with_discarded
from spectrace.checker.conformance.explaining.phrases import put
from spectrace.checker.conformance.explaining.plans import Call, Item
from spectrace.checker.conformance.explaining.rules import Comparison, DecodedEvent, EventRule, Rules, SilentRule
from spectrace.checker.conformance.explaining.unlogged import Explain, after_unlogged_send, with_restart
from spectrace.checker.conformance.following.properties import Properties
from spectrace.checker.conformance.following.steps import Machine, TooOpen, fault_text, lacks_room
from spectrace.checker.core.meaning import Fault, Outcome, State
from spectrace.checker.core.values import Rec, Value
from spectrace.checker.settings import Mistake

MAX_WAITING = 6  # limit on the events that wait at the same time
MAX_WAITING_LAZY = 256  # the same with `lazy`, where events wait only when they must
MAX_KEPT = 16  # candidates kept for a diagnosis when none explains the event


class Search:
    """Explains events by the steps of one instance."""

    def __init__(self, rules: Rules, machine: Machine, properties: Properties, order: Ordering, thorough: bool) -> None:
        self.rules, self.machine, self.properties, self.order, self.thorough = rules, machine, properties, order, thorough
        self.instance, self.binding = machine.instance, rules.binding
        self.statistics = Statistics()
        self.notes: list[Note] | None = None
        self.acted: set[Any] = set()  # nodes that have had an event, so their initial state can no longer be set
        self.start_violates = False  # all initial states violate a property, and no line has set another one yet
        self.frontier: list[Config] = []  # the configurations where the search ended
        self.delivery = Delivery(rules, machine, self._note)
        self.reorders, self.lazy = order.kind == "time", rules.binding.order.lazy

    # ── one event ──

    def advance(self, frontier: list[Config], e: Event, kind: EventRule) -> list[Config]:
        """The configurations that explain one more event."""
        try:
            return self._advance(frontier, e, kind)
        except Foreign as why:
            self._note(Note("foreign", frontier[0], what=why))
            return []

    def _advance(self, frontier: list[Config], e: Event, kind: EventRule) -> list[Config]:
        o = self.rules.decode(e, kind)
        if e.clock_error or e.conflict:
            self._note(Note("early", frontier[0]))
            return []
        if self.start_violates and not o.sets and all(self._violates(c, None, c.state, None) for c in frontier):
            return []
        if self.order.slack is not None:
            frontier = self._resume_due(frontier, e)
        if not self.thorough:
            ready = [f for f in frontier if not f.waiting]  # `explain` would drop the events that wait
            found = [c for f in ready for c in self.explain(f, o)]
            if found:
                return self._distinct(found)
            found = self._distinct([c for f in self.after_silent_steps(ready, o, False) for c in self.explain(f, o)])
            found = found or self._distinct(list(self._after_unlogged(ready, o)))
            if found or not self.reorders:
                return found
        start = self.after_silent_steps(frontier, o, True) if self.rules.silent_rules else frontier
        found = list(self._resumed(start, o, self.explain))
        if not found and self.rules.unlogged is not None:
            found = list(self._resumed(start, o, lambda c, o: self._after_unlogged([c], o)))
        if self.reorders and not (self.lazy and found):
            found += [c for f in start for c in self._postponed(f, e, kind)]
        return self._distinct(found)

    def _distinct(self, configs: list[Config]) -> list[Config]:
        """Removes duplicates.  Of configurations that differ only in the silent steps used, keeps those with the fewest."""
        if len(configs) < 2:
            return configs
        best: dict[Any, list[Config]] = {}
        for c in configs:
            waits = tuple(e.seq for e, _ in c.waiting)
            key = (tuple(c.state.values()), c.in_flight, waits)
            equal = best.setdefault(key, [])
            if not any(_at_most(x.used, c.used) for x in equal):
                equal[:] = [x for x in equal if not _at_most(c.used, x.used)] + [c]
        out = [c for equal in best.values() for c in equal]
        self.statistics.most = max(self.statistics.most, len(out))
        if len(out) > self.binding.states:
            self.statistics.cut = f"more than {self.binding.states:,} states explain a prefix (`states` in the binding)"
            out = out[: self.binding.states]
        return out

    # ── other orders ──

    def _postponed(self, c: Config, e: Event, kind: EventRule) -> Iterator[Config]:
        if all(self.order.may_follow(w, e) for w, _ in c.waiting) and (c.waiting or not e.fixed):
            window = MAX_WAITING_LAZY if self.lazy else MAX_WAITING
            if len(c.waiting) < window:
                yield replace(c, waiting=(*c.waiting, (e, kind)))
            else:
                self.statistics.cut = f"more than {window} events would have to wait"

    def _resume_due(self, frontier: list[Config], e: Event) -> list[Config]:
        """Explains waiting events that cannot wait beyond this event."""
        done: list[Config] = []
        while frontier:
            due = [any(self.order.is_due(w, e) for w, _ in c.waiting) for c in frontier]
            done += [c for c, late in zip(frontier, due, strict=True) if not late]
            frontier = self._distinct([d for c, late in zip(frontier, due, strict=True) if late for d in self._resume_one(c)])
        return self._distinct(done)

    def _resumed(self, frontier: list[Config], o: DecodedEvent, explain: Explain) -> Iterator[Config]:
        """Explains an event, possibly after some of the waiting ones; those that cannot wait longer come first.  Duplicates are
        removed after each step, as the order of most events does not matter."""
        while frontier:
            for c in frontier:
                if all(self.order.may_wait(w, o.event) for w, _ in c.waiting):
                    for d in explain(replace(c, waiting=()), o):
                        yield replace(d, waiting=c.waiting)
            frontier = self._distinct([d for c in frontier for d in self._resume_one(c)])

    def finish(self, frontier: list[Config]) -> list[Config]:
        """Explains all waiting events at the end of the log."""
        done, todo = [c for c in frontier if not c.waiting], [c for c in frontier if c.waiting]
        while todo and not done:
            todo = self._distinct([d for c in todo for d in self._resume_one(c)])
            done = [c for c in todo if not c.waiting]
        return done

    def _resume_one(self, c: Config) -> Iterator[Config]:
        """The configurations after explaining any one of the waiting events that may come first."""
        for i, (w, kind) in enumerate(c.waiting):
            if all(self.order.may_wait(earlier, w) for earlier, _ in c.waiting[:i]):
                rest = (*c.waiting[:i], *c.waiting[i + 1 :])
                for d in self.explain(replace(c, waiting=()), self.rules.decode(w, kind)):
                    yield replace(d, waiting=rest)

    # ── silent steps ──

    def after_silent_steps(self, frontier: list[Config], o: DecodedEvent, with_frontier: bool) -> list[Config]:
        """The configurations after one or more silent steps; with `with_frontier`, also those in `frontier`."""
        out, rows = list(frontier) if with_frontier else [], list(frontier)
        notes, self.notes = self.notes, None  # a diagnosis is not about silent steps
        able = [(i, q) for i, q in enumerate(self.rules.silent_rules) if q.when(o.event.data)]
        for _ in range(max((q.silent.run for _, q in able), default=0)):
            rows = [d for c in rows for i, q in able for d in self._silent_step(c, i, q, o)]
            rows = [c for c in self._distinct([*out, *rows]) if not any(c is x for x in out)]
            out += rows
            if not rows:
                break
        self.notes = notes
        return out

    def _silent_step(self, c: Config, i: int, q: SilentRule, o: DecodedEvent) -> Iterator[Config]:
        if c.used[i] >= q.silent.limit:
            return
        used = (*c.used[:i], c.used[i] + 1, *c.used[i + 1 :])
        for p in self._run_plan(c, Progress(c.state), q.plan, 0, o, True):
            if p.state is not c.state:
                yield Config(p.state, with_discarded(c.in_flight, p), used, c.waiting, c.killed)

    # ── steps that left no line ──

    def _after_unlogged(self, frontier: list[Config], o: DecodedEvent) -> Iterator[Config]:
        """Explains an event after a step that left no line, as its process was killed."""
        last, (notes, self.notes) = self.rules.unlogged, (self.notes, None)
        if last is None:
            pass
        elif last.when(o.event.data):
            for c in frontier:
                for d in (replace(c, state=p.state) for plan in last.plans for p in self._run_quietly(c, plan, o)):
                    yield from (replace(x, killed=with_restart(c, o, x.state)) for x in self._explain(d, o))
        elif o.received is not None and self.machine.network_outside:
            for c in frontier:
                for d in after_unlogged_send(c, o, last, self._run_quietly, self._explain):
                    yield from self._explain(d, o)
        self.notes = notes

    def _run_quietly(self, c: Config, plan: list[Item], o: DecodedEvent) -> Iterator[Progress]:
        yield from self._run_plan(c, Progress(c.state), plan, 0, o, True)

    # ── explanations ──

    def explain(self, c: Config, o: DecodedEvent) -> Iterator[Config]:
        """All ways in which an event can have happened in a configuration."""
        last = self.rules.unlogged
        if last is not None and last.when(o.event.data):
            yield from (replace(d, killed=with_restart(c, o, d.state)) for d in self._explain(c, o))
        else:
            yield from self._explain(c, o)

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
                    yield Config(p.state, with_discarded(in_flight, p), c.used, (), c.killed)

    def _set_initial(self, c: Config, o: DecodedEvent) -> Iterator[Config]:
        if o.event.node in self.acted or (o.event.node is None and self.acted):
            self._note(Note("late", c))
            return
        state = c.state
        for s, v in o.sets:
            state = put(self.machine, state, s.path, o.env, v)
        if self._compare(c, o.after, o, state, "after") and not self._violates(c, None, state, None):
            self.start_violates = False
            yield Config(state, c.in_flight, c.used, (), c.killed)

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
        rows = [p]
        if item.kind in ("?", "*"):
            yield from self._run_plan(c, p, plan, at + 1, o, quiet)
        rounds = self._rounds(item, o)
        for i in range(rounds):
            rows = [r for q in rows for r in self._calls(c, q, item, i, o, quiet)]
            rows = self._as_reported(_distinct_progress(rows), o, quiet) if len(rows) > 1 else rows
            if not rows:
                return
            if item.kind == "*":
                for r in rows:
                    yield from self._run_plan(c, r, plan, at + 1, o, quiet)
        if item.kind == "*":
            self.statistics.cut = f"more than {rounds} rounds of `*` (`repeat` in the binding)"
            return
        for r in rows:
            yield from self._run_plan(c, r, plan, at + 1, o, quiet)

    def _as_reported(self, rows: list[Progress], o: DecodedEvent, quiet: bool) -> list[Progress]:
        """Drops the candidates that sent more messages than the log reports.  If none is left, keeps a few for the diagnosis."""
        if quiet or o.sent is None or not self.binding.send.complete:
            return rows
        lines = o.line_counts
        for m in {m for r in rows for m in r.sent} - lines.keys():
            lines[m] = sum(any(p.fits(m) for p in line.patterns) for line in o.sent)
        reported = [r for r in rows if all(lines[m] and (self.delivery.set_network or n <= lines[m]) for m, n in r.sent.items())]
        return reported or rows[:MAX_KEPT]

    def _rounds(self, item: Item, o: DecodedEvent) -> int:
        if item.kind == "n":
            n = item.count(o.event.data) if item.count else MISSING
            if not isinstance(n, int):
                raise Mistake(f"{o.event.place}: the number of steps is missing, or not a number")
            return n
        return self.binding.repeat if item.kind == "*" else 1

    def _must_take(self, plan: list[Item], o: DecodedEvent) -> bool:
        """Must this plan receive the message of the event?"""
        return o.received is not None and any(call.action.receive for item in plan for call in item.calls)

    def _calls(self, c: Config, p: Progress, item: Item, i: int, o: DecodedEvent, quiet: bool) -> Iterator[Progress]:
        for call in item.calls:
            if call.only_received and not self.delivery.handles(call, o):
                continue
            args, ways = self._arguments(o, call, i), 0
            for message in self.delivery.receivable(c, p, call, args, o, quiet):
                from_outside = message is not None and not quiet and o.received is not None and o.received.open
                q = replace(p, state=self.machine.with_message(p.state, message)) if from_outside and message is not None else p
                for found in self._step(c, q, call, self.delivery.with_receiver(args, message), message):
                    ways += 1
                    yield found
            if (
                not ways
                and not quiet
                and not p.taken
                and self.delivery.discarded_message(c, p.state, call, args, o.received) is not None
            ):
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
        ways = 0
        try:
            for out in self.machine.outcomes(call.action, args, message, p.state):
                ways += 1
                if out.state is None:
                    self._note(Note("fault", c, call, p.state, (args, message, out.fault)))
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
                    yield Progress(state, sent, taken, (*p.actions, call.action.name), discarded)
        except TooOpen as why:
            raise Mistake(f"{self.binding.file}: {why}", f"give it: `args = {{ {why.name} = … }}`") from None
        if not ways:
            self._note(Note("blocked", c, call, p.state, (args, message)))

    def _count(self, call: Call, out: Outcome) -> None:
        self.statistics.actions[call.action.name] = self.statistics.actions.get(call.action.name, 0) + 1

    def _violates(self, c: Config, before: State | None, after: State, call: Call | None) -> bool:
        breach = self.properties.breach(before, after)
        if breach:
            self._note(Note("property", c, call, after, (breach, before)))
        return breach is not None

    def _note(self, note: Note) -> None:
        if self.notes is not None:
            self.notes.append(note)


def _at_most(a: tuple[int, ...], b: tuple[int, ...]) -> bool:
    return all(x <= y for x, y in zip(a, b, strict=True))


def _distinct_progress(rows: list[Progress]) -> list[Progress]:
    return list({(tuple(r.state.values()), frozenset(r.sent.items()), r.taken): r for r in rows}.values())
