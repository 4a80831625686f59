"""Adds messages to the search that validates a log: a run must receive and send those of its event.

The general search (../validation/) keeps *configurations*, the states of the spec that the log so
far allows. It explains each *event* of the log by a *run* (`EventProgress`): a few steps of the
spec, in the order that a *plan* such as `receive; Apply*` gives. Plans come from the *binding*, the
user's TOML file that maps lines to steps. A *call* is one action named in a plan, and a *handler*
is an action that receives a message. `SpecSearch` overrides the hooks of that search, and
delivery.py keeps track of the messages. A cheap search comes first, and if it fails, a complete
(`thorough`) one may follow.

With a `.spec` file, a configuration also has the messages in flight. If a line says that n2
received message 7 and sent an `Ack`, a run fits only if a handler of n2 takes the message that an
earlier line sent as 7, and sends such an `Ack`. A run is `taken` once it has received the event's
message. In a *set network* a message stays after it is received, so copies do not count. A
handler's `discard` lets its process drop a message without a step.

Two kinds of steps have no line of their own, and are called *hidden*:

- A node may receive a message that no handler accepts yet, *keep* it, and handle it *late*, during
  another event (refused.py).
- A process may be killed after it has sent a message, but before it has logged that. The receipt
  then has an *unsent* id, which is explained by a *last step* before the restart (unlogged.py). The
  binding's `[unlogged]` says which steps that may be.

Both multiply the configurations, so they are tried first only where nothing else fits. If a log
with kept messages is rejected, the search is repeated, and tries them for all events from the
position `kept_from` on, shortly before the rejection.

An `Attempt` is one event in one configuration, and `decoded` is that event with its fields read as
values of the spec. `decoded.received` and `decoded.sent` are what the line says about messages, or
None if it says nothing, and `decoded.env["self"]` is its node. `notes` collects mismatches for a
diagnosis; it is set to None while hidden steps are tried. `_take` of the base class extends a run
by each of some steps that has no error and violates no property.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Iterator
from contextlib import suppress
from itertools import chain, islice
from math import inf

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import ModelError, Step, Violation
from spectrace.core.interface.runtime import perf_counter, replace
from spectrace.core.interface.spec import Env, NetworkKind, Rec, State, Value, ir, statements, types
from spectrace.logs.compiled.connections import ConnectedMachine
from spectrace.logs.compiled.properties import PropertyChecker
from spectrace.logs.compiled.steps import CompiledMachine
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.events.order import Ordering
from spectrace.logs.events.values import ForeignValue
from spectrace.logs.spec.breaks import BreakRunner, Breaks, is_about_break
from spectrace.logs.spec.delivery import Delivery
from spectrace.logs.spec.direct import DirectSteps
from spectrace.logs.spec.footprints import SpecFootprints
from spectrace.logs.spec.goals import Goals, OpenCases
from spectrace.logs.spec.in_flight import MessagesInFlight
from spectrace.logs.spec.lemmas import LemmaChecker
from spectrace.logs.spec.messages import WantedMessage, fits_any
from spectrace.logs.spec.refused import RefusedMessages
from spectrace.logs.spec.rules import SpecRules
from spectrace.logs.spec.streams import StreamDelivery
from spectrace.logs.spec.unlogged import after_unlogged_send, with_restart
from spectrace.logs.spec.writers import Writers
from spectrace.logs.validation.configs import (
    Attempt,
    Config,
    EventProgress,
    KilledProcess,
    TriedCall,
)
from spectrace.logs.validation.footprints import Footprints, RefusedMessage
from spectrace.logs.validation.lookahead import Lookahead
from spectrace.logs.validation.plans import IF_ENABLED, ActionCall, PlanItem
from spectrace.logs.validation.postponing import SilentPlans
from spectrace.logs.validation.rules import DecodedEvent, calls_in
from spectrace.logs.validation.search import HiddenRun, LogSearch
from spectrace.logs.validation.trail import Trail

MAX_LATE_RUNS = 5_000  # for one event


class SpecSearch(LogSearch):
    rules: SpecRules
    machine: CompiledMachine

    def __init__(self, rules: SpecRules, order: Ordering, thorough: bool) -> None:
        super().__init__(rules, order, thorough)
        self.instance = rules.instance
        self.breaks: Breaks | None = None
        if self.instance.network == NetworkKind.TCP:
            assert isinstance(self.machine, ConnectedMachine)
            self.breaks = Breaks(rules, self.machine, thorough)
            self.has_footprints = False
        delivery = StreamDelivery if self.breaks and rules.messages.paired else Delivery
        self.delivery = delivery(rules, self.statistics, self._note)
        self.direct = DirectSteps(self.delivery, self.machine.checker, self.statistics)
        self.refused = RefusedMessages(self.delivery)
        self.lemmas = LemmaChecker(self.machine)
        self.writers = Writers(self.instance)
        self._started = perf_counter()
        self._goals: Goals | None = None
        self._handles_kept = False  # True within `_run_with_kept`
        self._late_runs = 0  # the runs with a kept message that its current call has made
        # May a receipt need the last step of a killed process? That can only be noticed if ids pair
        # receipts with sends.
        self.expects_unsent_ids = rules.messages.paired
        self.max_unsent = 1  # how many receipts may need one; a guess until `look_ahead` counts

    def make_footprints(self, exact: bool) -> Footprints:
        """Returns the read and write sets by which orders of independent events are skipped.

        They assume that a send may always be moved earlier. That is false if a handler is marked
        `if enabled`, so then all events conflict. So they do in a tcp network, as they do not cover
        the breaks that are inferred.
        """
        plans = [*(k.plans for k in self.rules.kinds), [x.plan for x in self.rules.silent_rules]]
        plans += [self.rules.unlogged.plans] if self.rules.unlogged else []
        guarded = [x for each in plans for plan in each for x in plan if x.kind == IF_ENABLED]
        if self.breaks or any(call.action.origin.receive for x in guarded for call in x.calls):
            return super().make_footprints(exact)  # all events conflict
        return SpecFootprints(self.rules, exact, self.refusals)

    def look_ahead(self, lookahead: Lookahead, growing: bool, unexplained: set[int]) -> None:
        """Prepares the complete search, and counts the receipts whose id no line of the log has
        sent.

        If the log is `growing`, more such receipts may still come.
        """
        super().look_ahead(lookahead, growing, unexplained)
        unsent = lookahead.count_unsent(has_copies=not self.delivery.set_network)
        self.max_unsent = max(unsent, 1)
        self.expects_unsent_ids &= growing or unsent > 0

    def check_lemmas(self, links: list[Trail]) -> None:
        if self.machine.left_to_caller:
            self.lemmas.check_links(links)

    def note_writers(self, links: list[Trail]) -> None:
        self.writers.note(links, self.position)

    def find_costly_property(self) -> str | None:
        half = (perf_counter() - self._started) / 2
        return next((name for name, x in self.machine.checker.seconds.items() if x > half), None)

    def follow_goals(self, links: list[Trail]) -> OpenCases:
        return self.get_goals(links[0].state).follow(links)

    def get_goals(self, state: State) -> Goals:
        self._goals = self._goals or Goals(self.machine, self.binding.skip, state)
        return self._goals

    def include_lemmas(self, end: Config) -> None:
        """Checks them on the way to a configuration, and from now on, as in a diagnosis."""
        assert end.trail
        self.check_lemmas(end.trail.unwind(to_checkpoint=True))
        checker = PropertyChecker(self.machine.valuations, self.binding.skip)
        checker.overflowed = self.machine.checker.overflowed
        self.machine.checker = self.direct.properties = checker

    def _after_silent_steps(
        self, configs: list[Config], decoded: DecodedEvent, plans: SilentPlans
    ) -> Iterator[list[Config]]:
        """With connections, it tries one silent step, then two, and so on."""
        if not self.breaks or self.notes is not None:
            yield from super()._after_silent_steps(configs, decoded, plans)
            return
        # A break has many outcomes, and most lines need only the steps that send their message.
        plain = [x for x in plans if not any(map(is_about_break, calls_in([x[1]])))]
        is_sent = list_sent(x for _, x in plain) & _list_received(decoded.kind.plans)
        if is_sent and plain != plans:
            yield from islice(self._list_layers(configs, decoded, plain), len(plain))
        yield from self._list_layers(configs, decoded, self._list_noticed(configs, decoded, plans))

    def _list_layers(
        self, configs: list[Config], decoded: DecodedEvent, plans: SilentPlans
    ) -> Iterator[list[Config]]:
        runs = [HiddenRun(config, (0,) * len(config.used)) for config in configs]

        def extend(run: HiddenRun) -> Iterator[HiddenRun]:
            return self._hidden_steps(*run, decoded, plans, [])

        for layer in self.hidden_tracker.list_layers(runs, extend):
            yield [run.config for run in layer]

    def _drop_needless(self, configs: list[Config]) -> list[Config]:
        """What waits on broken connections may be received silently, in too many combinations."""
        if self.breaks and not self.thorough:
            fewest = min(sum(config.used) for config in configs)
            return [config for config in configs if sum(config.used) == fewest]
        return super()._drop_needless(configs)

    def _take_directly(self, config: Config, decoded: DecodedEvent) -> Config | None:
        return None if self.breaks else self.direct.take(config, decoded)

    # ── messages that no handler accepts when they arrive ──

    def _leave_out(
        self, attempt: Attempt, progress: EventProgress, item: PlanItem
    ) -> Iterable[EventProgress]:
        """Returns the runs that skip an optional item of a plan, such as `receive?`.

        While the line's message is still to be received, there are two ways. The run goes on
        unchanged, and a later item has to receive the message. Or all handlers refuse the message,
        and the run is `taken` without a step, normally with the message as kept.
        """
        if attempt.received is None or progress.taken:
            # A receiving line that no [[event]] matches gets the implicit rule `receive?`. That
            # rule must not explain a line whose message the spec does not have.
            is_written = attempt.is_hidden or attempt.decoded.kind.rule in self.binding.event
            return (progress,) if is_written or progress.taken else ()
        runs = [progress]
        for call in item.calls:
            with suppress(ForeignValue):  # the attempt to take the step leaves the note
                if call.action.origin.receive and self.rules.handles(call, attempt.decoded):
                    args = self.rules.read_arguments(attempt.decoded, call, 0)
                    runs += self.refused.ignore(attempt, progress, call, args)
        # ../validation/validate.py reads `refusals` to decide whether to search again with larger
        # footprints, or with `kept_from`.
        kept = (x for run in runs for x in run.kept)
        self.refusals.update(RefusedMessage(x.node, x.receiver, x.name) for x in kept)
        return runs

    def run_event(self, config: Config, decoded: DecodedEvent) -> Iterator[Config]:
        """Yields the configurations after an event.

        Before `kept_from`, kept messages are tried only if nothing else fits, since most are stale.
        """
        if not config.in_flight.list_kept(decoded.env.get("self")):
            return super().run_event(config, decoded)
        successors = list(super().run_event(config, decoded))
        if not successors or decoded.event.seq >= self.kept_from:
            successors += self._run_with_kept(config, decoded)
        return iter(successors)

    def _run_with_kept(self, config: Config, decoded: DecodedEvent) -> list[Config]:
        """Returns the configurations after an event if its node also handles kept messages.

        It may do so in two places. The loop here tries hidden steps before the event. While
        `_handles_kept` is set, `_run_whole_plan` tries them within the event, before and after its
        plan, where what they send counts as sent by the line.
        """
        notes, self.notes = self.notes, None
        self._handles_kept = True
        self._late_runs = 0
        hidden = Attempt(config, decoded, is_hidden=True)
        successors: list[Config] = []
        for run in self._handle_kept(hidden, EventProgress(config.state)):
            successors += super().run_event(self._after_hidden_step(config, run), decoded)
            is_enough = successors and decoded.event.seq < self.kept_from
            if is_enough or self._late_runs > MAX_LATE_RUNS:
                break
        self._handles_kept = False
        self.notes = notes
        return successors

    def _run_whole_plan(self, attempt: Attempt, plan: list[PlanItem]) -> Iterator[EventProgress]:
        """Yields the runs of a plan. With `_handles_kept`, kept messages may surround it."""
        if not self._handles_kept:
            return super()._run_whole_plan(attempt, plan)
        starts = self._handle_kept(attempt, EventProgress(attempt.config.state))
        runs = (run for start in starts for run in self.run_plan(attempt, start, plan))
        return (end for run in runs for end in self._handle_kept(attempt, run))

    def _handle_kept(self, attempt: Attempt, start: EventProgress) -> list[EventProgress]:
        """Returns `start` and its continuations by handlers of kept messages, shortest first."""
        runs = [start]
        seen = {self._identify(attempt, start)}
        # This is a breadth-first search: `runs` grows while it is read.
        for run in runs:
            longer = []
            for kept, call, message, state in self.refused.list_kept(attempt, run):
                args = {} if kept.receiver is None else {"self": kept.receiver}
                args = self.delivery.with_receiver(args, message)
                steps = self.machine.steps(state, call.action, args, message=message)
                before = replace(run, state=state, late=(*run.late, kept))
                afters = self._take(attempt.config, before, call, steps, TriedCall(args, message))
                # A kept message is not that of the event, so it does not make the run `taken`.
                longer += [replace(after, taken=run.taken) for after in afters]
            # If the log reports sends, a step that has sent something would have left a line.
            if attempt.is_hidden and self.rules.messages.sends:
                longer = [after for after in longer if not after.sent]
            for after in self._without_unreported(attempt, longer):
                if (key := self._identify(attempt, after)) not in seen:
                    seen.add(key)
                    runs.append(after)
            self._late_runs += len(longer)
            if self._late_runs > MAX_LATE_RUNS:
                # `cut` makes a rejection inconclusive. So only an acceptance counts, and later
                # events try kept messages only if nothing else fits.
                self.statistics.cut = "too many ways to handle the messages that a node has kept"
                self.kept_from = inf
                break
        return runs

    # ── the steps of an event ──

    def assign(self, state: State, decoded: DecodedEvent) -> State:
        try:
            return super().assign(state, decoded)
        except ModelError as error:
            raise UsageError(f"{decoded.event.place}: `set` fails: {error.message}") from None

    def _find_violation(
        self, before: State | None, after: State, received: Rec | None
    ) -> Violation | None:
        arrived = received if self.binding.receive.open else None
        return self.machine.find_violation(before, after, arrived=arrived)

    def _violates(
        self,
        config: Config,
        before: State | None,
        after: State,
        call: ActionCall | None = None,
        received: Value = None,
    ) -> bool:
        violates = super()._violates(config, before, after, call, received)
        # Only an inferred call has no text. It might have been allowed at an earlier moment.
        origin = call.action.origin if call and not call.text else None
        is_inferred = origin and (origin.ends or origin.is_implicit)
        if violates and is_inferred and self.breaks and self.breaks.are_postponed:
            self.statistics.cut = "a property forbids an inferred break, which changes no variable"
        return violates

    def _can_receive(self, config: Config, decoded: DecodedEvent) -> bool:
        return self.delivery.fits(config, decoded)

    def _list_in_flight(
        self, config: Config, decoded: DecodedEvent, progress: EventProgress
    ) -> Iterator[MessagesInFlight]:
        """Yields the messages in flight after a run, for each way to give the line's ids to the
        messages that it has sent. Yields nothing if they are not those that the line lists."""
        for in_flight in self.delivery.after(config, decoded, progress):
            yield self.delivery.with_traffic(in_flight, progress)

    def _identify(self, attempt: Attempt, run: EventProgress) -> Hashable:
        """Returns a key that is equal for runs that continue alike, so that only one is pursued.

        The order of the messages never matters. How often one was sent matters only if the network
        has copies and the line lists its sends, or in hidden steps.
        """
        has_copies = not self.delivery.set_network
        counts_matter = has_copies and attempt.decoded.sent is not None
        sent = frozenset(run.sent.items() if counts_matter else run.sent)
        if attempt.is_hidden:  # a further copy matters only if a receipt is left to give it an id
            sent = frozenset((m, min(n, self.max_unsent)) for m, n in run.sent.items())
        received = frozenset(Counter(run.received).items()) if run.received and has_copies else None
        traffic = frozenset(run.discarded), received, run.kept, frozenset(Counter(run.late).items())
        return tuple(run.state.values()), sent, run.taken, traffic

    def _without_unreported(
        self, attempt: Attempt, runs: list[EventProgress]
    ) -> list[EventProgress]:
        """Drops the runs that have sent a message which the line does not list, or more copies of
        it.

        That applies only if the binding says that the lists of sent messages are complete.
        """
        lines = attempt.decoded.sent
        if attempt.is_hidden or lines is None or not self.binding.send.complete:
            return runs
        # a cache: message → the number of listed messages that it fits
        counts = attempt.decoded.line_counts
        for m in {m for run in runs for m in run.sent} - counts.keys():
            counts[m] = sum(fits_any(line.patterns, m) for line in lines)
        if self.delivery.set_network:
            return [run for run in runs if all(counts[m] for m in run.sent)]
        return [run for run in runs if all(n <= counts[m] for m, n in run.sent.items())]

    def _run_call(
        self, attempt: Attempt, progress: EventProgress, call: ActionCall, args: Env
    ) -> Iterator[EventProgress]:
        if self.breaks and is_about_break(call):
            runner = BreakRunner(self.breaks, attempt.config, self._take, self._note)
            return runner.run(progress, call, args)
        if call.action.origin.receive is None:
            return super()._run_call(attempt, progress, call, args)
        wanted = self.delivery.wanted_by(call, args, attempt.received)
        if not wanted and self.delivery.wanted_by(call, {}, attempt.received):
            why = f"{call.text}: the arguments and the line give different messages"
            self._note("call", attempt.config, why)
        return self._run_handler(attempt, progress, call, args, wanted) if wanted else iter(())

    def _run_handler(
        self,
        attempt: Attempt,
        progress: EventProgress,
        call: ActionCall,
        args: Env,
        wanted: WantedMessage,
    ) -> Iterator[EventProgress]:
        """Yields the runs in which the handler `call` receives a message that fits `wanted`.

        If the line names no received message, any that fits will do. If it names one, a run can
        receive it only once. It may also get it without a step, if the handler discards that
        message.
        """
        delivery = self.delivery
        config = attempt.config
        line = attempt.received
        is_handled = False
        # The message of the line is received only once.
        if line is None or not progress.taken:
            for message, state in delivery.receivable(attempt, progress, call, wanted):
                before = progress if state is progress.state else replace(progress, state=state)
                given = delivery.with_receiver(args, message)
                steps = self.machine.steps(state, call.action, given, message=message)
                for after in self._take(config, before, call, steps, TriedCall(given, message)):
                    is_handled = True
                    yield after
        # The handler might want a message that was discarded, and that another order of the events
        # would have left in the network. The complete search has to know that the order matters
        # here.
        may_be_gone = self.lookahead and self.machine.discarding
        if may_be_gone and delivery.wants_discarded(attempt, progress.state, call, args, wanted):
            self._note_order_sensitivity()
        if line is None or progress.taken:
            return
        if is_handled and line.id is not MISSING:  # an id names one message, and that was handled
            return
        if delivery.discarded_message(config, progress.state, call, args, line) is not None:
            yield replace(progress, taken=True)

    def _extend(self, run: EventProgress, step: Step, after: State) -> EventProgress:
        """Returns the run with one more step, and with the messages that this has moved."""
        sent = dict(run.sent) if step.sent else run.sent
        for m in step.sent:
            sent[m] = sent.get(m, 0) + 1
        discarded = run.discarded
        if self.machine.discarding:
            discarded += tuple(self.machine.discarded(run.state, after, step.sent))
        received = run.received if step.received is None else (*run.received, step.received)
        taken = run.taken or step.received is not None
        covered = run.covered | step.covered
        return EventProgress(
            after, sent, taken, discarded, received, covered, run.kept, run.late, run.calls
        )

    # ── steps that left no line ──

    def _after_hidden_step(self, config: Config, progress: EventProgress) -> Config:
        after = super()._after_hidden_step(config, progress)
        after.in_flight = self.delivery.with_traffic(config.in_flight, progress)
        return after

    def _after_restart(
        self, config: Config, decoded: DecodedEvent, after: State
    ) -> tuple[KilledProcess, ...]:
        """Returns the records of killed processes for the configuration after a restart event,
        which has led to the state `after`."""
        if self._keeps_last_states():
            return with_restart(config, decoded, after)
        return super()._after_restart(config, decoded, after)

    def _after_last_step(
        self, config: Config, restart: DecodedEvent, progress: EventProgress
    ) -> Config:
        """Returns the configuration after the unlogged last step of a killed process.

        It has a new `KilledProcess` record, from which later receipts can take the step's messages.
        """
        if self._keeps_last_states():
            killed = KilledProcess.at(config, restart, stepped=progress.state)
        else:  # only its messages, as the states would keep more configurations apart
            sent = self._with_all_ids(progress.sent) if self.expects_unsent_ids else ()
            killed = KilledProcess.without_states(restart, sent)
        after = self._after_hidden_step(config, progress)
        after.killed += (killed,)
        # `network_outside` says that the messages are only in `in_flight`, by id, and not in the
        # state.
        if self.machine.network_outside and not self.delivery.set_network:
            # No line says under which id the step received a message, so its content is noted.
            after.consumed += progress.received
        return after

    def _keeps_last_states(self) -> bool:
        """Must a killed process's record keep its states, so that its last step can be found later?

        That is done at the line which receives the step's message. It is needed if the step reads
        fields of that line, or if no complete search will follow this one.
        """
        if not self.expects_unsent_ids or self.rules.unlogged is None:
            return False
        return self.rules.unlogged.reads_fields or not self.can_start_again

    def _with_all_ids(self, sent: dict[Rec, int]) -> tuple[Rec, ...]:
        """Lists each sent message as often as it can have an id.

        In a set network, a broadcast may have one for each receiver.
        """
        copies = Counter(sent)
        for m in sent if self.delivery.set_network else ():
            if not self.instance.messages[m.name].to:
                copies[m] *= sum(map(types.card, self.rules.messages.receiver_types[m.name])) or 1
        return tuple(copies.elements())

    def _lacks_message(self, configs: list[Config], decoded: DecodedEvent) -> bool:
        """Does the event receive an id that is not in flight in some configuration, and that a
        killed process may have sent?"""
        message_id = decoded.received.id if decoded.received else MISSING
        may_be_unsent = self.expects_unsent_ids and message_id is not MISSING
        return may_be_unsent and any(c.in_flight.get(message_id) is None for c in configs)

    def _after_unlogged_sends(self, configs: list[Config], decoded: DecodedEvent) -> list[Config]:
        """Returns the configurations in which the last step of a killed process has put the id that
        the event receives in flight. The event itself is not run yet."""
        if self.rules.unlogged is None or decoded.received is None or not self.expects_unsent_ids:
            return []
        notes = self.notes
        self.notes = None
        successors = [
            d
            for c in configs
            for d in after_unlogged_send(
                self, self._run_hidden, c, decoded, self.machine.network_outside
            )
        ]
        self.notes = notes
        return successors


def list_sent(plans: Iterable[list[PlanItem]]) -> set[str]:
    bodies = (statements(call.action.origin.body) for call in calls_in(plans))
    return {x.message for x in chain(*bodies) if isinstance(x, ir.Send)}


def _list_received(plans: Iterable[list[PlanItem]]) -> set[str]:
    return {x.message for call in calls_in(plans) if (x := call.action.origin.receive)}
