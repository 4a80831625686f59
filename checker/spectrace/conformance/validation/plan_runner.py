"""Runs the steps that an event stands for in one configuration, and keeps the runs that match it.

A run matches if it receives and sends the messages of the event, agrees with the logged state
before and after it, and violates no property. During a diagnosis, each mismatch leaves a note.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterator
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.base.fast_dataclass import replace
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.events.values import ForeignValue
from spectrace.conformance.validation.configs import (
    Attempt,
    Config,
    EventProgress,
    RejectionNote,
    SearchStatistics,
)
from spectrace.conformance.validation.delivery import Delivery
from spectrace.conformance.validation.lookahead import Lookahead
from spectrace.conformance.validation.messages import WantedMessage, fits_any
from spectrace.conformance.validation.plans import ActionCall, PlanItem
from spectrace.conformance.validation.rules import BindingRules, DecodedEvent, calls_in
from spectrace.conformance.validation.state_expressions import put
from spectrace.models.compiled.properties import PropertyChecker
from spectrace.models.compiled.steps import (
    CompiledMachine,
    StepOutcome,
    TooManyOpenValues,
    fault_text,
    is_overflow,
)
from spectrace.spec.semantics.interpreter import Env, EvaluationError, State
from spectrace.spec.typed.instance import Transition
from spectrace.spec.typed.values import Rec

MAX_KEPT = 16  # candidates kept for a diagnosis when none explains the event


class TooManyInstances(UsageError):
    """A step has more values of its open parameters than can be tried."""


class PlanRunner:
    """Runs the plans of a binding. `LogSearch` adds hidden steps and the order of events."""

    def __init__(self, rules: BindingRules, machine: CompiledMachine) -> None:
        self.rules = rules
        self.machine = machine
        self.properties = PropertyChecker(machine, rules.binding.skip)
        self.instance = machine.instance
        self.binding = rules.binding
        self.statistics = SearchStatistics()
        self.notes: list[RejectionNote] | None = None
        self.delivery = Delivery(rules, machine, self._note)
        self.position = -1  # of the event that was read last
        self.checks_properties = True
        # All initial states violate a property, and no line has set another one yet.
        self.start_violates = False
        self.lookahead: Lookahead | None = None
        # where something that footprints leave out first refused a step
        self.first_order_sensitive: int | None = None

    def run_event(self, config: Config, decoded: DecodedEvent) -> Iterator[Config]:
        """The configurations that the steps of an event lead to."""
        if decoded.sets:
            yield from self._set_initial(config, decoded)
            return
        if not self._agrees(config, decoded, config.state, "before"):
            return
        if decoded.received and not self.delivery.fits(config, decoded):
            return
        attempt = Attempt(config, decoded)
        for plan in decoded.kind.plans:
            for progress in self.run_plan(attempt, EventProgress(config.state), plan):
                if not self._agrees(config, decoded, progress.state, "after"):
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
            self._note("late", config)
            return
        state = config.state
        for setting, value in decoded.sets:
            state = put(self.machine, state, setting.path, decoded.env, value)
        if self._agrees(config, decoded, state, "after") and not self._violates(
            config, None, state
        ):
            self.start_violates = False
            yield replace(config, state=state)

    def _agrees(self, config: Config, decoded: DecodedEvent, state: State, when: str) -> bool:
        """Has the state the values that the event gives for "before" or "after" it?"""
        evaluate = self.machine.value
        for comparison, want in decoded.before if when == "before" else decoded.after:
            expr = comparison.expr
            try:
                got = evaluate(expr, decoded.env, state)
                expected = evaluate(expr, decoded.env, config.state) if want is MISSING else want
            except EvaluationError as fault:
                self._note(when, config, (comparison, want, fault), state)
                return False
            if got != expected:
                self._note(when, config, (comparison, want, got), state)
                return False
            comparison.seen += 1
        return True

    # ── plans ──

    def run_plan(
        self, attempt: Attempt, progress: EventProgress, plan: list[PlanItem], at: int = 0
    ) -> Iterator[EventProgress]:
        """All runs of a plan from its item `at` on."""
        if at == len(plan):
            is_left = attempt.received is not None and not progress.taken
            if not (is_left and any(call.action.receive for call in calls_in([plan]))):
                yield progress
            return
        item = plan[at]
        if item.kind in ("?", "*"):
            yield from self.run_plan(attempt, progress, plan, at + 1)
        run_item = self._repeat if item.kind == "*" else self._run_rounds
        for run in run_item(attempt, progress, item):
            yield from self.run_plan(attempt, run, plan, at + 1)

    def _run_rounds(
        self, attempt: Attempt, progress: EventProgress, item: PlanItem
    ) -> list[EventProgress]:
        """The runs of `A` or `A{n}`."""
        event = attempt.decoded.event
        rounds = item.count(event.data) if item.count else 1
        if not isinstance(rounds, int):
            raise UsageError(f"{event.place}: the number of steps is missing, or not a number")
        runs = [progress]
        for i in range(rounds):
            runs = [after for run in runs for after in self._run_round(attempt, run, item, i)]
            if len(runs) > 1:
                runs = list({self._identify(attempt, run): run for run in runs}.values())
                runs = self._without_unreported(attempt, runs) or runs[:MAX_KEPT]
            if not runs:
                break
        return runs

    def _repeat(
        self, attempt: Attempt, progress: EventProgress, item: PlanItem
    ) -> Iterator[EventProgress]:
        """The runs of one or more rounds of `A*`, until a round brings nothing new."""
        rounds_differ = any(call.indexed for call in item.calls)
        seen = {self._identify(attempt, progress)}
        runs = [progress]
        limit = self.binding.repeat
        for i in range(limit + 1):
            longer = (after for run in runs for after in self._run_round(attempt, run, item, i))
            by_key = {self._identify(attempt, run): run for run in longer}
            new = [run for key, run in by_key.items() if rounds_differ or key not in seen]
            seen.update(by_key)
            runs = self._without_unreported(attempt, new)
            if not runs:
                yield from new[:MAX_KEPT]  # for the diagnosis
                return
            if i < limit:
                yield from runs
        self.statistics.cut = f"more than {limit} rounds of `*` (`repeat` in the binding)"

    def _identify(self, attempt: Attempt, run: EventProgress) -> Hashable:
        """A key that is equal for partial runs of an event that continue alike."""
        has_copies = not self.delivery.set_network
        counts_matter = has_copies and not attempt.is_hidden and attempt.decoded.sent is not None
        sent = frozenset(run.sent.items() if counts_matter else run.sent)
        received = frozenset(Counter(run.received).items()) if run.received and has_copies else None
        return tuple(run.state.values()), sent, run.taken, frozenset(run.discarded), received

    def _without_unreported(
        self, attempt: Attempt, runs: list[EventProgress]
    ) -> list[EventProgress]:
        """Drops the runs that sent more messages than the log reports."""
        lines = attempt.decoded.sent
        if attempt.is_hidden or lines is None or not self.binding.send.complete:
            return runs
        counts = attempt.decoded.line_counts
        for m in {m for run in runs for m in run.sent} - counts.keys():
            counts[m] = sum(fits_any(line.patterns, m) for line in lines)
        if self.delivery.set_network:
            return [run for run in runs if all(counts[m] for m in run.sent)]
        return [run for run in runs if all(n <= counts[m] for m, n in run.sent.items())]

    # ── single steps ──

    def _run_round(
        self, attempt: Attempt, progress: EventProgress, item: PlanItem, i: int
    ) -> Iterator[EventProgress]:
        """The runs with one more step, which is any call of an item, in its round i."""
        decoded = attempt.decoded
        for call in item.calls:
            if call.only_received and not decoded.receives(call.action):
                continue
            try:
                args = self._read_arguments(decoded, call, i)
            except ForeignValue as error:  # another step may not need this field
                self._note("foreign", attempt.config, error)
                continue
            if call.action.receive is None:
                yield from self._step(attempt.config, progress, call, args, None)
            elif wanted := self.delivery.wanted_by(call, args.get("self"), attempt.received):
                yield from self._run_handler(attempt, progress, call, args, wanted)

    def _read_arguments(self, decoded: DecodedEvent, call: ActionCall, i: int) -> Env:
        known = decoded.args.setdefault(call, [])
        if not call.indexed:
            i = 0
        while len(known) <= i:
            known.append(self.rules.arguments(decoded, call, len(known)))
        return known[i]

    def _run_handler(
        self,
        attempt: Attempt,
        progress: EventProgress,
        call: ActionCall,
        args: Env,
        wanted: WantedMessage,
    ) -> Iterator[EventProgress]:
        """The runs in which a handler receives a message, or has discarded that of the event."""
        delivery = self.delivery
        config = attempt.config
        line = attempt.received
        is_handled = False
        if line is None or not progress.taken:
            for message, state in delivery.receivable(attempt, progress, call, wanted):
                before = progress if state is progress.state else replace(progress, state=state)
                given = delivery.with_receiver(args, message)
                for after in self._step(config, before, call, given, message):
                    is_handled = True
                    yield after
        may_be_gone = self.lookahead and self.machine.discarding
        if may_be_gone and delivery.wants_discarded(attempt, progress.state, call, args, wanted):
            self._note_order_sensitivity()
        if line is None or progress.taken or (is_handled and line.id is not MISSING):
            return
        if delivery.discarded_message(config, progress.state, call, args, line) is not None:
            yield replace(progress, taken=True)

    def _step(
        self, config: Config, run: EventProgress, call: ActionCall, args: Env, message: Rec | None
    ) -> Iterator[EventProgress]:
        is_blocked = True
        try:
            for outcome in self.machine.outcomes(call.action, args, message, run.state):
                is_blocked = False
                if outcome.state is None:
                    self._note("fault", config, (args, outcome.fault), run.state, call)
                    self._note_order_sensitivity()
                    if outcome.fault and is_overflow(outcome.fault):
                        self.statistics.cut = fault_text(self.instance, outcome.fault)
                elif not self._violates(config, run.state, outcome.state, call):
                    yield self._extend(run, call.action, outcome)
        except TooManyOpenValues as error:
            hint = f"give it: `args = {{ {error.name} = … }}`"
            raise TooManyInstances(f"{self.binding.file}: {error}", hint) from None
        if is_blocked:
            self._note("blocked", config, (args, message), run.state, call)

    def _extend(self, run: EventProgress, action: Transition, step: StepOutcome) -> EventProgress:
        """A run after one more step, which is counted."""
        assert step.state is not None
        self.statistics.actions[action.name] = self.statistics.actions.get(action.name, 0) + 1
        sent = dict(run.sent) if step.sent else run.sent
        for m in step.sent:
            sent[m] = sent.get(m, 0) + 1
        discarded = run.discarded
        if self.machine.discarding:
            discarded += tuple(self.machine.discarded(run.state, step.state, step.sent))
        received = run.received if step.received is None else (*run.received, step.received)
        taken = run.taken or step.received is not None
        covered = run.covered | self.machine.action_bits[id(action)] | step.branches
        return EventProgress(step.state, sent, taken, discarded, received, covered)

    def _violates(
        self, config: Config, before: State | None, after: State, call: ActionCall | None = None
    ) -> bool:
        breach = self.properties.breach(before, after) if self.checks_properties else None
        if breach:
            self._note_order_sensitivity()
            self._note("property", config, breach, after, call)
        return breach is not None

    def _note_order_sensitivity(self) -> None:
        if self.first_order_sensitive is None:
            self.first_order_sensitive = self.position

    def _note(self, kind: str, config: Config, *details: Any) -> None:
        if self.notes is not None:
            self.notes.append(RejectionNote(kind, config, *details))
