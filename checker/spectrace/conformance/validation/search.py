"""Searches for the configurations of a spec that explain a log, event by event.

A configuration is a state of the spec, the messages in flight by their ids, the silent steps used,
and the events that wait because they may happen later. `happen` lets one event happen, after any
steps that left no line; `orders.py` decides which event is next. A first, cheap search tries such
steps and other orders only where nothing else explains an event. If it accepts, the log is
accepted. Only a thorough search with a `Lookahead` is complete.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.base.fast_dataclass import replace
from spectrace.conformance.events.event import LogEvent
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.events.order import Ordering
from spectrace.conformance.events.values import ForeignValue
from spectrace.conformance.monitor.properties import PropertyChecker
from spectrace.conformance.monitor.steps import (
    StepRunner,
    TooManyOpenValues,
    fault_text,
    is_overflow,
)
from spectrace.conformance.validation.configs import (
    Config,
    EventProgress,
    RejectionNote,
    SearchStatistics,
)
from spectrace.conformance.validation.delivery import Delivery
from spectrace.conformance.validation.direct import DirectSteps
from spectrace.conformance.validation.failures import EventFailures
from spectrace.conformance.validation.footprints import depends_on
from spectrace.conformance.validation.lookahead import Lookahead
from spectrace.conformance.validation.orders import MAX_WAITING, AllOrders, GreedyOrder
from spectrace.conformance.validation.plans import ActionCall, PlanItem
from spectrace.conformance.validation.rules import (
    BindingRules,
    DecodedEvent,
    EventRule,
    StateComparison,
)
from spectrace.conformance.validation.state_expressions import put
from spectrace.conformance.validation.unlogged import (
    after_unlogged_send,
    last_step_before,
    with_bare_last_step,
    with_bare_restart,
    with_last_step,
    with_restart,
)
from spectrace.spec.semantics.interpreter import ActionOutcome, EvaluationError, State
from spectrace.spec.typed.types import card
from spectrace.spec.typed.values import Rec, Value

MAX_KEPT = 16  # candidates kept for a diagnosis when none explains the event

SilentPlans = list[tuple[int, list[PlanItem]]]  # the number of a [[silent]] rule, and its steps
Counts = tuple[int, ...]


class TooManyInstances(UsageError):
    """A step has more values of its open parameters than can be tried."""


class LogSearch:
    """Explains events by the steps of one instance."""

    def __init__(
        self,
        rules: BindingRules,
        machine: StepRunner,
        properties: PropertyChecker,
        order: Ordering,
        thorough: bool,
    ) -> None:
        self.rules = rules
        self.machine = machine
        self.properties = properties
        self.order = order
        self.thorough = thorough
        self.instance = machine.instance
        self.binding = rules.binding
        self.statistics = SearchStatistics()
        self.notes: list[RejectionNote] | None = None
        # node → position of its first step; its initial state must be set before
        self.acted: dict[Any, int] = {}
        # all initial states violate a property, and no line has set another one yet
        self.start_violates = False
        self.frontier: list[Config] = []  # the configurations where the search ended
        self.delivery = Delivery(rules, machine, self._note)
        self.direct = DirectSteps(self.delivery, properties, self.statistics)
        self.reorders = order.reorders
        self.position = -1  # of the event that was read last
        self.replay_end = -1  # a diagnosis replays the events up to here, in other orders
        self.replay_left: set[int] = set()  # the positions of those that it has not read yet
        self.failures = EventFailures()
        self.refuted = False  # the event that was read last is wrong in every order and state
        self.lookahead: Lookahead | None = None
        self.checks_properties = True
        self.checks_hidden_steps = False  # their properties, even without `checks_properties`
        self.can_start_again = False  # if this search fails, a complete one follows
        # a receipt may need the last step of a killed process
        self.expects_unsent_ids = rules.messages.paired
        # where something that footprints leave out first refused a step
        self.first_order_sensitive: int | None = None
        self.greedy_order = GreedyOrder(self)
        self.all_orders: AllOrders | None = None
        if thorough and order.kind == "time" and not rules.binding.order.lazy:
            self.all_orders = AllOrders(self, None, lambda _: False)

    def look_ahead(self, lookahead: Lookahead, growing: bool, unexplained: set[int]) -> None:
        """Makes a thorough search complete.

        If `growing`, more lines may be written. Only the events at the positions in `unexplained`
        wait for them.
        """
        self.lookahead = lookahead
        self.expects_unsent_ids &= growing or lookahead.has_unsent_ids()
        last = lookahead.last

        def stays_open(decoded: DecodedEvent) -> bool:
            if (
                not growing
                or last is None
                or last.seq - decoded.event.seq >= MAX_WAITING
                or last.time > decoded.event.deadline
            ):
                return False
            return decoded.event.seq in unexplained and self.greedy_order.may_be_helped(decoded)

        if self.reorders:
            self.all_orders = AllOrders(self, lookahead, stays_open)

    def is_past_lookahead(self) -> bool:
        """Was the last event written after the search had looked ahead?"""
        return self.lookahead is not None and (
            self.lookahead.last is None or self.position > self.lookahead.last.seq
        )

    # ── one event ──

    def advance(self, frontier: list[Config], e: LogEvent, kind: EventRule) -> list[Config]:
        """The configurations after one more event was read. In some of them events may wait."""
        decoded = self.decode(frontier, e, kind)
        self.refuted = decoded is None
        if decoded is None:
            return []
        if len(frontier) == 1 and (after := self._take_directly(frontier[0], decoded)):
            return after
        if not self.reorders:
            return self.happen(frontier, decoded)
        if self.all_orders is None or self.is_past_lookahead():
            return self.greedy_order.advance(frontier, decoded)
        return self.all_orders.advance(frontier, decoded)

    def _take_directly(self, config: Config, decoded: DecodedEvent) -> list[Config] | None:
        """The configuration after an ordinary event; None if the general search has to decide."""
        if self.thorough or self.start_violates or self.notes is not None or config.waiting:
            return None
        after = self.direct.take(config, decoded)
        if after is None:
            return None
        if self.reorders:
            self.failures.note_success((), self.position)
        return [after]

    def decode(self, frontier: list[Config], e: LogEvent, kind: EventRule) -> DecodedEvent | None:
        """Reads the next event. None if it contradicts other lines or the types of the spec."""
        self.position = e.seq
        self.replay_left.discard(e.seq)
        try:
            decoded = self.rules.decode(e, kind)
        except ForeignValue as error:
            self._note(RejectionNote("foreign", frontier[0], what=error))
            return None
        if e.clock_error or e.conflict:
            self._note(RejectionNote("early", frontier[0]))
            return None
        if decoded.sets:
            first_steps = self.acted.values() if e.node is None else [self.acted.get(e.node, e.seq)]
            decoded.late = any(position < e.seq for position in first_steps)
        return decoded

    def finish(self, frontier: list[Config]) -> list[Config]:
        """The configurations in which all events have happened."""
        if frontier[0].waiting:
            self.failures.note_due(frontier[0].waiting[0].decoded)
        return [config for config in frontier if not config.waiting]

    def happen(self, configs: list[Config], decoded: DecodedEvent) -> list[Config]:
        """The configurations after an event, which happens before those that wait."""
        if (
            self.start_violates
            and not decoded.sets
            and all(self._violates(config, None, config.state, None) for config in configs)
        ):
            return []
        if not self.thorough:
            successors = [d for config in configs for d in self.explain(config, decoded)]
            if successors:
                return self.distinct(successors)
        for start in self._starts(configs, decoded):
            successors = [d for config in start for d in self.explain(config, decoded)]
            if successors:
                return self.distinct(successors)
        return []

    def distinct(self, configs: list[Config]) -> list[Config]:
        """Removes duplicates.

        Of configurations that differ only in the budget used, keeps those that used the least.
        """
        if len(configs) < 2:
            return configs
        best = MinimalConfigs()
        for config in configs:
            best.add(config, config.used)
        return self.within_limit(best.configs())

    def within_limit(self, configs: list[Config]) -> list[Config]:
        self.statistics.most = max(self.statistics.most, len(configs))
        if len(configs) > self.binding.states:
            self.statistics.cut = (
                f"more than {self.binding.states:,} states explain a prefix (`states` in the "
                "binding)"
            )
            return configs[: self.binding.states]
        return configs

    # ── steps that left no line ──

    def _starts(self, configs: list[Config], decoded: DecodedEvent) -> Iterator[list[Config]]:
        """Lists of configurations in which the event may happen, the likeliest first.

        A thorough search has one list with all of them.
        """
        rules = [
            (i, rule)
            for i, rule in enumerate(self.rules.silent_rules)
            if rule.when(decoded.event.data)
        ]
        if not self.thorough and any(rule.own_plan is not rule.plan for _, rule in rules):
            yield self.after_hidden_steps(
                configs, decoded, [(i, rule.own_plan) for i, rule in rules], []
            )
        plans = [(i, rule.plan) for i, rule in rules]
        if not self.thorough and plans:
            yield self.after_hidden_steps(configs, decoded, plans, [])
        if self.thorough or self.rules.unlogged:
            start = self.after_hidden_steps(
                configs, decoded, plans, self._restarts(configs, decoded)
            )
            yield [*start, *self._after_unlogged_sends(start, decoded)]

    def after_hidden_steps(
        self,
        configs: list[Config],
        decoded: DecodedEvent,
        plans: SilentPlans,
        restarts: list[DecodedEvent],
    ) -> list[Config]:
        """The configurations after any number of silent steps and last steps before `restarts`.

        Each rule has its own `run` limit.
        """
        if not plans and not restarts:
            return configs
        notes = self.notes
        self.notes = None if notes is None else []
        checks_properties = self.checks_properties
        self.checks_properties |= self.checks_hidden_steps
        seen = MinimalConfigs()
        level = [(config, (0,) * len(config.used)) for config in configs]
        while level and seen.size <= self.binding.states:
            steps = [
                step
                for config, runs in level
                for step in self._hidden_steps(config, runs, decoded, plans, restarts)
            ]
            if steps and not seen.size:
                for config, runs in level:
                    seen.add(config, config.used + runs)
            level = [
                (config, runs) for config, runs in steps if seen.add(config, config.used + runs)
            ]
        self.checks_properties = checks_properties
        if notes is not None:  # of such steps, a diagnosis only needs the violations
            notes += [note for note in self.notes or () if note.kind == "property"]
        self.notes = notes
        if level:
            self.statistics.cut = (
                f"silent steps lead to more than {self.binding.states:,} states (`states` in the "
                "binding)"
            )
        return self.distinct(seen.configs()) if seen.size else configs

    def _hidden_steps(
        self,
        config: Config,
        runs: Counts,
        decoded: DecodedEvent,
        plans: SilentPlans,
        restarts: list[DecodedEvent],
    ) -> Iterator[tuple[Config, Counts]]:
        for i, plan in plans:
            limits = self.rules.silent_rules[i].silent
            if config.used[i] >= limits.limit or runs[i] >= limits.run:
                continue
            for progress in self._run_quietly(config, plan, decoded):
                if progress.state is not config.state:
                    in_flight = self.delivery.with_traffic(config.in_flight, progress)
                    yield (
                        replace(
                            config,
                            state=progress.state,
                            in_flight=in_flight,
                            used=_plus_one(config.used, i),
                            covered=config.covered | progress.covered,
                        ),
                        _plus_one(runs, i),
                    )
        for restart in restarts:
            if last_step_before(config, restart) is None:
                yield from ((d, runs) for d in self._last_steps(config, restart))

    def _last_steps(self, config: Config, restart: DecodedEvent) -> Iterator[Config]:
        assert self.rules.unlogged
        consumes = self.machine.network_outside and not self.delivery.set_network
        for plan in self.rules.unlogged.plans:
            for progress in self._run_quietly(config, plan, restart):
                in_flight = self.delivery.with_traffic(config.in_flight, progress)
                consumed = config.consumed + progress.received if consumes else ()
                if self._keeps_last_states():
                    killed = with_last_step(config, restart, progress.state)
                else:
                    sent = self._with_all_ids(progress.sent) if self.expects_unsent_ids else ()
                    killed = with_bare_last_step(config, restart, sent)
                covered = config.covered | progress.covered
                yield Config(
                    progress.state,
                    in_flight,
                    config.used,
                    config.waiting,
                    killed,
                    consumed,
                    covered,
                )

    def _keeps_last_states(self) -> bool:
        if not self.expects_unsent_ids or self.rules.unlogged is None:
            return False
        return self.rules.unlogged.reads_fields or not self.can_start_again

    def _with_all_ids(self, sent: dict[Rec, int]) -> tuple[Rec, ...]:
        """Each message as often as it can have an id.

        In a set network, a broadcast may have one for each receiver.
        """
        copies = Counter(sent)
        for m in sent if self.delivery.set_network else ():
            if not self.instance.messages[m.name].to:
                copies[m] *= sum(map(card, self.rules.messages.receiver_types[m.name])) or 1
        return tuple(copies.elements())

    def _restarts(self, configs: list[Config], decoded: DecodedEvent) -> list[DecodedEvent]:
        """The restarts whose last steps must be tried before an event.

        Those of other processes can be postponed unless the event may depend on one.
        """
        own = [decoded] if self.rules.is_restart(decoded.event) else []
        if self.lookahead is None or not self.lookahead.restarts:
            return own
        waiting = {w.decoded.event.seq for w in configs[0].waiting}
        coming = self.lookahead.coming_restarts(
            max(self.position, self.replay_end), waiting | self.replay_left | {decoded.event.seq}
        )
        others = [restart for restart in coming if restart.decoded.event.node != decoded.event.node]
        if not others:
            return own
        message_id = decoded.received.id if decoded.received else MISSING
        may_be_unsent = self.expects_unsent_ids and message_id is not MISSING
        lacks_message = may_be_unsent and any(
            config.in_flight.get(message_id) is None for config in configs
        )
        footprint = self.lookahead.footprints.of_event(decoded)
        matters = lacks_message or any(
            depends_on(footprint, restart.footprint) for restart in others
        )
        if matters or self.lookahead.checked_from is not None:
            return own + [restart.decoded for restart in others]
        return own

    def _after_unlogged_sends(self, configs: list[Config], decoded: DecodedEvent) -> list[Config]:
        """The configurations in which a killed process has sent the id that an event receives."""
        unlogged = self.rules.unlogged
        if unlogged is None or decoded.received is None or not self.expects_unsent_ids:
            return []
        notes = self.notes
        self.notes = None
        outside = self.machine.network_outside
        successors = [
            d
            for config in configs
            for d in after_unlogged_send(
                config, decoded, unlogged, self._run_quietly, self._explain, outside
            )
        ]
        self.notes = notes
        return successors

    def _run_quietly(
        self, config: Config, plan: list[PlanItem], decoded: DecodedEvent
    ) -> Iterator[EventProgress]:
        try:
            yield from self._run_plan(config, EventProgress(config.state), plan, 0, decoded, True)
        except TooManyInstances as error:
            if not self.thorough:
                raise
            self.statistics.cut = error.text

    # ── explanations ──

    def explain(self, config: Config, decoded: DecodedEvent) -> Iterator[Config]:
        """The configurations that an event can lead to from `c`."""
        if not self.rules.is_restart(decoded.event):
            yield from self._explain(config, decoded)
        elif self._keeps_last_states():
            yield from (
                replace(d, killed=with_restart(config, decoded, d.state))
                for d in self._explain(config, decoded)
            )
        else:
            yield from (
                replace(d, killed=with_bare_restart(config, decoded))
                for d in self._explain(config, decoded)
            )

    def _explain(self, config: Config, decoded: DecodedEvent) -> Iterator[Config]:
        if decoded.sets:
            yield from self._set_initial(config, decoded)
            return
        if not self._compare(config, decoded.before, decoded, config.state, "before"):
            return
        if (
            decoded.received
            and decoded.received.patterns
            and not self.delivery.fits(config, decoded)
        ):
            return
        for plan in decoded.kind.plans:
            for progress in self._run_plan(
                config, EventProgress(config.state), plan, 0, decoded, False
            ):
                if not self._compare(config, decoded.after, decoded, progress.state, "after"):
                    continue
                for in_flight in self.delivery.after(config, decoded, progress):
                    yield Config(
                        progress.state,
                        self.delivery.with_traffic(in_flight, progress),
                        config.used,
                        config.waiting,
                        config.killed,
                        config.consumed,
                        config.covered | progress.covered,
                    )

    def _set_initial(self, config: Config, decoded: DecodedEvent) -> Iterator[Config]:
        if decoded.late:
            self._note(RejectionNote("late", config))
            return
        state = config.state
        for s, v in decoded.sets:
            state = put(self.machine, state, s.path, decoded.env, v)
        if self._compare(config, decoded.after, decoded, state, "after") and not self._violates(
            config, None, state, None
        ):
            self.start_violates = False
            yield replace(config, state=state)

    def _compare(
        self,
        config: Config,
        wanted: list[tuple[StateComparison, Value]],
        decoded: DecodedEvent,
        state: State,
        kind: str,
    ) -> bool:
        for comparison, want in wanted:
            try:
                got = self.machine.value(comparison.expr, decoded.env, state)
                due = (
                    self.machine.value(comparison.expr, decoded.env, config.state)
                    if want is MISSING
                    else want
                )
            except EvaluationError as fault:
                self._note(RejectionNote(kind, config, None, state, (comparison, want, fault)))
                return False
            if got != due:
                self._note(RejectionNote(kind, config, None, state, (comparison, want, got)))
                return False
            comparison.seen += 1
        return True

    def _run_plan(
        self,
        config: Config,
        progress: EventProgress,
        plan: list[PlanItem],
        at: int,
        decoded: DecodedEvent,
        quiet: bool,
    ) -> Iterator[EventProgress]:
        """All executions of a plan from item `at` on.

        `quiet` steps left no line, so they need not match the messages of the event.
        """
        if at == len(plan):
            if quiet or progress.taken or not self._must_take(plan, decoded):
                yield progress
            return
        item = plan[at]
        if item.kind in ("?", "*"):
            yield from self._run_plan(config, progress, plan, at + 1, decoded, quiet)
        run = self._repeat if item.kind == "*" else self._run_rounds
        for r in run(config, progress, item, decoded, quiet):
            yield from self._run_plan(config, r, plan, at + 1, decoded, quiet)

    def _run_rounds(
        self,
        config: Config,
        progress: EventProgress,
        item: PlanItem,
        decoded: DecodedEvent,
        quiet: bool,
    ) -> list[EventProgress]:
        rows = [progress]
        for i in range(self._rounds(item, decoded)):
            rows = [r for q in rows for r in self._calls(config, q, item, i, decoded, quiet)]
            if len(rows) > 1:
                rows = list({self._progress_key(r, decoded, quiet): r for r in rows}.values())
                rows = self._as_reported(rows, decoded, quiet) or rows[:MAX_KEPT]
            if not rows:
                break
        return rows

    def _repeat(
        self,
        config: Config,
        progress: EventProgress,
        item: PlanItem,
        decoded: DecodedEvent,
        quiet: bool,
    ) -> Iterator[EventProgress]:
        """The results of one or more rounds of `A*`, until a round brings nothing new."""
        rounds_differ = any(call.indexed for call in item.calls)
        seen = {self._progress_key(progress, decoded, quiet)}
        rows = [progress]
        for i in range(self.binding.repeat + 1):
            after = {
                self._progress_key(r, decoded, quiet): r
                for q in rows
                for r in self._calls(config, q, item, i, decoded, quiet)
            }
            new = [r for key, r in after.items() if rounds_differ or key not in seen]
            seen.update(after)
            rows = self._as_reported(new, decoded, quiet)
            if not rows:
                yield from new[:MAX_KEPT]  # for the diagnosis
                return
            if i < self.binding.repeat:
                yield from rows
        self.statistics.cut = (
            f"more than {self.binding.repeat} rounds of `*` (`repeat` in the binding)"
        )

    def _progress_key(self, progress: EventProgress, decoded: DecodedEvent, quiet: bool) -> Any:
        """A key that is equal for partial executions of an event that continue alike."""
        counts_matter = not quiet and decoded.sent is not None and not self.delivery.set_network
        sent = frozenset(progress.sent.items() if counts_matter else progress.sent)
        received = (
            frozenset(Counter(progress.received).items())
            if progress.received and not self.delivery.set_network
            else None
        )
        return (
            tuple(progress.state.values()),
            sent,
            progress.taken,
            frozenset(progress.discarded),
            received,
        )

    def _as_reported(
        self, rows: list[EventProgress], decoded: DecodedEvent, quiet: bool
    ) -> list[EventProgress]:
        """Drops the candidates that sent more messages than the log reports."""
        if quiet or decoded.sent is None or not self.binding.send.complete:
            return rows
        lines = decoded.line_counts
        for m in {m for r in rows for m in r.sent} - lines.keys():
            lines[m] = sum(any(p.fits(m) for p in line.patterns) for line in decoded.sent)
        return [
            r
            for r in rows
            if all(
                lines[m] and (self.delivery.set_network or n <= lines[m]) for m, n in r.sent.items()
            )
        ]

    def _rounds(self, item: PlanItem, decoded: DecodedEvent) -> int:
        if item.kind == "n":
            n = item.count(decoded.event.data) if item.count else MISSING
            if not isinstance(n, int):
                raise UsageError(
                    f"{decoded.event.place}: the number of steps is missing, or not a number"
                )
            return n
        return 1

    def _must_take(self, plan: list[PlanItem], decoded: DecodedEvent) -> bool:
        """Must this plan receive the message of the event?"""
        return decoded.received is not None and any(
            call.action.receive for item in plan for call in item.calls
        )

    def _calls(
        self,
        config: Config,
        progress: EventProgress,
        item: PlanItem,
        i: int,
        decoded: DecodedEvent,
        quiet: bool,
    ) -> Iterator[EventProgress]:
        for call in item.calls:
            if call.only_received and not self.delivery.handles(call, decoded):
                continue
            try:
                args = self._arguments(decoded, call, i)
            except ForeignValue as error:  # another step may not need this field
                self._note(RejectionNote("foreign", config, what=error))
                continue
            ways = 0
            for message, state in self.delivery.receivable(
                config, progress, call, args, decoded, quiet
            ):
                q = progress if state is progress.state else replace(progress, state=state)
                for stepped in self._step(
                    config, q, call, self.delivery.with_receiver(args, message), message
                ):
                    ways += 1
                    yield stepped
            received = None if quiet else decoded.received
            if (
                self.lookahead
                and self.machine.discarding
                and self.delivery.wants_discarded(config, progress.state, call, args, received)
            ):
                self._note_order_sensitivity()
            if received is None or progress.taken or (ways and received.id is not MISSING):
                continue
            if (
                self.delivery.discarded_message(config, progress.state, call, args, received)
                is not None
            ):
                # the message was discarded
                yield replace(progress, taken=True, actions=(*progress.actions, call.action.name))

    def _arguments(self, decoded: DecodedEvent, call: ActionCall, i: int) -> dict[str, Value]:
        known = decoded.args.setdefault(call, [])
        if not call.indexed:
            i = 0
        while len(known) <= i:
            known.append(self.rules.arguments(decoded, call, len(known)))
        return known[i]

    def _step(
        self,
        config: Config,
        progress: EventProgress,
        call: ActionCall,
        args: dict[str, Value],
        message: Rec | None,
    ) -> Iterator[EventProgress]:
        taken = progress.taken or message is not None
        received = progress.received if message is None else (*progress.received, message)
        ways = 0
        try:
            for out in self.machine.outcomes(call.action, args, message, progress.state):
                ways += 1
                if out.state is None:
                    self._note(
                        RejectionNote(
                            "fault", config, call, progress.state, (args, message, out.fault)
                        )
                    )
                    self._note_order_sensitivity()
                    if out.fault and is_overflow(out.fault):
                        self.statistics.cut = fault_text(self.instance, out.fault)
                    continue
                state = out.state
                if not self._violates(config, progress.state, state, call):
                    self._count(call, out)
                    sent = (
                        {
                            **progress.sent,
                            **{m: progress.sent.get(m, 0) + out.sent.count(m) for m in out.sent},
                        }
                        if out.sent
                        else progress.sent
                    )
                    discarded = (
                        (
                            *progress.discarded,
                            *self.machine.discarded(progress.state, state, out.sent),
                        )
                        if self.machine.discarding
                        else ()
                    )
                    yield EventProgress(
                        state,
                        sent,
                        taken,
                        (*progress.actions, call.action.name),
                        discarded,
                        received,
                        progress.covered | self.machine.action_bits[id(call.action)] | out.branches,
                    )
        except TooManyOpenValues as error:
            raise TooManyInstances(
                f"{self.binding.file}: {error}", f"give it: `args = {{ {error.name} = … }}`"
            ) from None
        if not ways:
            self._note(RejectionNote("blocked", config, call, progress.state, (args, message)))

    def _count(self, call: ActionCall, out: ActionOutcome) -> None:
        self.statistics.actions[call.action.name] = (
            self.statistics.actions.get(call.action.name, 0) + 1
        )

    def _violates(
        self, config: Config, before: State | None, after: State, call: ActionCall | None
    ) -> bool:
        breach = self.properties.breach(before, after) if self.checks_properties else None
        if breach:
            self._note_order_sensitivity()
            self._note(RejectionNote("property", config, call, after, (breach, before)))
        return breach is not None

    def _note_order_sensitivity(self) -> None:
        if self.first_order_sensitive is None:
            self.first_order_sensitive = self.position

    def _note(self, note: RejectionNote) -> None:
        if self.notes is not None:
            self.notes.append(note)


class MinimalConfigs:
    """A set of configurations that drops those that only differ by a larger use of budgets."""

    def __init__(self) -> None:
        self.by_key: dict[Any, list[tuple[Config, Counts]]] = {}
        self.size = 0

    def add(self, config: Config, used: Counts) -> bool:
        """False if the configuration is not needed."""
        key = (
            tuple(config.state.values()),
            config.in_flight,
            config.waiting,
            tuple(g.key for g in config.killed),
        )
        equal = self.by_key.setdefault(key, [])
        if any(_uses_at_most(other, (config, used)) for other in equal):
            return False
        self.size -= len(equal)
        equal[:] = [
            *(other for other in equal if not _uses_at_most((config, used), other)),
            (config, used),
        ]
        self.size += len(equal)
        return True

    def configs(self) -> list[Config]:
        return [config for equal in self.by_key.values() for config, _ in equal]


def _uses_at_most(a: tuple[Config, Counts], b: tuple[Config, Counts]) -> bool:
    if a[0].consumed and not Counter(a[0].consumed) <= Counter(b[0].consumed):
        return False
    return all(x <= y for x, y in zip(a[1], b[1], strict=True))


def _plus_one(counts: Counts, i: int) -> Counts:
    return (*counts[:i], counts[i] + 1, *counts[i + 1 :])
