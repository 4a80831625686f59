"""Searches for the configurations of a spec that explain a log, event by event.

A configuration is a state of the spec, the messages in flight by their ids, the silent steps used,
and the events that wait because they may happen later. `happen` lets one event happen, after any
hidden steps, which left no line; `orders.py` decides which event is next. A first, cheap search
tries such steps and other orders only where nothing else explains an event. If it accepts, the log
is accepted. Only a thorough search with a `Lookahead` is complete.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from spectrace.base.fast_dataclass import replace
from spectrace.conformance.events.event import LogEvent
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.events.order import Ordering
from spectrace.conformance.events.values import ForeignValue
from spectrace.conformance.validation.configs import (
    Attempt,
    Config,
    EventProgress,
    KilledProcess,
)
from spectrace.conformance.validation.direct import DirectSteps
from spectrace.conformance.validation.failures import EventFailures
from spectrace.conformance.validation.footprints import depends_on
from spectrace.conformance.validation.in_flight import MessagesInFlight
from spectrace.conformance.validation.lookahead import Lookahead
from spectrace.conformance.validation.orders import MAX_WAITING, AllOrders, GreedyOrder
from spectrace.conformance.validation.plan_runner import PlanRunner, TooManyInstances
from spectrace.conformance.validation.plans import PlanItem
from spectrace.conformance.validation.rules import (
    BindingRules,
    DecodedEvent,
    EventRule,
)
from spectrace.conformance.validation.unlogged import (
    after_unlogged_send,
    last_step_before,
    with_restart,
)
from spectrace.models.compiled.steps import (
    CompiledMachine,
)
from spectrace.spec.typed.types import card
from spectrace.spec.typed.values import Rec

SilentPlans = list[tuple[int, list[PlanItem]]]  # the number of a [[silent]] rule, and its steps
Counts = tuple[int, ...]


class LogSearch(PlanRunner):
    """Explains events by the steps of one instance."""

    def __init__(
        self, rules: BindingRules, machine: CompiledMachine, order: Ordering, thorough: bool
    ) -> None:
        super().__init__(rules, machine)
        self.order = order
        self.thorough = thorough
        # node → position of its first step; its initial state must be set before
        self.acted: dict[Any, int] = {}
        self.frontier: list[Config] = []  # the configurations where the search ended
        self.direct = DirectSteps(self.delivery, self.properties, self.statistics)
        self.reorders = order.reorders
        self.replay_end = -1  # a diagnosis replays the events up to here, in other orders
        self.replay_left: set[int] = set()  # the positions of those that it has not read yet
        self.failures = EventFailures()
        self.refuted = False  # the event that was read last is wrong in every order and state
        self.checks_hidden_steps = False  # their properties, even without `checks_properties`
        self.can_start_again = False  # if this search fails, a complete one follows
        # a receipt may need the last step of a killed process
        self.expects_unsent_ids = rules.messages.paired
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
            event = decoded.event
            if not growing or last is None:
                return False
            if last.seq - event.seq >= MAX_WAITING or last.time > event.deadline:
                return False
            return event.seq in unexplained and self.greedy_order.may_be_helped(decoded)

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
            self._note("foreign", frontier[0], error)
            return None
        if e.clock_error or e.conflict:
            self._note("early", frontier[0])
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
        is_wrong_start = self.start_violates and not decoded.sets
        if is_wrong_start and all(self._violates(c, None, c.state) for c in configs):
            return []

        for start in self._starts(configs, decoded):
            successors = [d for config in start for d in self.explain(config, decoded)]
            if successors:
                return self.distinct(successors)
        return []

    def explain(self, config: Config, decoded: DecodedEvent) -> Iterator[Config]:
        """The configurations that an event can lead to, without hidden steps before it."""
        successors = self.run_event(config, decoded)
        if not self.rules.is_restart(decoded.event):
            return successors
        if self._keeps_last_states():
            return (replace(d, killed=with_restart(config, decoded, d.state)) for d in successors)
        # The record of the process stays while it has messages without an id.
        killed = tuple(
            k for k in config.killed if k.sent or k.restart.event.seq != decoded.event.seq
        )
        return (replace(d, killed=killed) for d in successors)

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
            limit = f"more than {self.binding.states:,} states"
            self.statistics.cut = f"{limit} explain a prefix (`states` in the binding)"
            return configs[: self.binding.states]
        return configs

    # ── steps that left no line ──

    def _starts(self, configs: list[Config], decoded: DecodedEvent) -> Iterator[list[Config]]:
        """Lists of configurations in which the event may happen, the likeliest first.

        A thorough search has one list with all of them.
        """
        if not self.thorough:
            yield configs
        data = decoded.event.data
        rules = [(i, rule) for i, rule in enumerate(self.rules.silent_rules) if rule.when(data)]
        if not self.thorough and any(rule.own_plan is not rule.plan for _, rule in rules):
            own_plans = [(i, rule.own_plan) for i, rule in rules]
            yield self.after_hidden_steps(configs, decoded, own_plans, [])
        plans = [(i, rule.plan) for i, rule in rules]
        if not self.thorough and plans:
            yield self.after_hidden_steps(configs, decoded, plans, [])
        if self.thorough or self.rules.unlogged:
            restarts = self._restarts(configs, decoded)
            start = self.after_hidden_steps(configs, decoded, plans, restarts)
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
            limit = f"more than {self.binding.states:,} states"
            self.statistics.cut = f"silent steps lead to {limit} (`states` in the binding)"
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
            for progress in self._run_hidden(config, plan, decoded):
                if progress.state is not config.state:
                    after = self._after_hidden_step(config, progress)
                    after.used = _plus_one(config.used, i)
                    yield after, _plus_one(runs, i)
        for restart in restarts:
            if last_step_before(config, restart) is None:
                yield from ((d, runs) for d in self._last_steps(config, restart))

    def _after_hidden_step(self, config: Config, progress: EventProgress) -> Config:
        in_flight = self.delivery.with_traffic(config.in_flight, progress)
        covered = config.covered | progress.covered
        return replace(config, state=progress.state, in_flight=in_flight, covered=covered)

    def _last_steps(self, config: Config, restart: DecodedEvent) -> Iterator[Config]:
        """The configurations after each step that a process can have taken before it was killed."""
        assert self.rules.unlogged
        for plan in self.rules.unlogged.plans:
            for progress in self._run_hidden(config, plan, restart):
                if self._keeps_last_states():
                    killed = KilledProcess.at(config, restart, stepped=progress.state)
                else:  # only its messages, as the states would keep more configurations apart
                    sent = self._with_all_ids(progress.sent) if self.expects_unsent_ids else ()
                    killed = KilledProcess(
                        restart.event.node, {}, MessagesInFlight(), (), restart, sent=sent
                    )
                after = self._after_hidden_step(config, progress)
                after.killed += (killed,)
                if self.machine.network_outside and not self.delivery.set_network:
                    after.consumed += progress.received
                yield after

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
        if self.rules.unlogged is None or decoded.received is None or not self.expects_unsent_ids:
            return []
        notes = self.notes
        self.notes = None
        successors = [
            d for c in configs for d in after_unlogged_send(self, self._run_hidden, c, decoded)
        ]
        self.notes = notes
        return successors

    def _run_hidden(
        self, config: Config, plan: list[PlanItem], decoded: DecodedEvent
    ) -> Iterator[EventProgress]:
        attempt = Attempt(config, decoded, is_hidden=True)
        try:
            yield from self.run_plan(attempt, EventProgress(config.state), plan)
        except TooManyInstances as error:
            if not self.thorough:
                raise
            self.statistics.cut = error.text


class MinimalConfigs:
    """A set of configurations that drops those that only differ by a larger use of budgets."""

    def __init__(self) -> None:
        self.by_key: dict[Any, list[tuple[Config, Counts]]] = {}
        self.size = 0

    def add(self, config: Config, used: Counts) -> bool:
        """False if the configuration is not needed."""
        killed = tuple(process.key for process in config.killed)
        key = (tuple(config.state.values()), config.in_flight, config.waiting, killed)
        equal = self.by_key.setdefault(key, [])
        if any(_uses_at_most(other, (config, used)) for other in equal):
            return False
        self.size -= len(equal)
        equal[:] = [other for other in equal if not _uses_at_most((config, used), other)]
        equal.append((config, used))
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
