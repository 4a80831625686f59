"""Searches for the configurations of a spec that explain a log, event by event.

A log does not determine the state, so the search keeps a frontier of all configurations that the
events so far allow. The log is rejected when none is left. A *configuration* is a state of the
spec, the messages in flight by their ids, the silent steps used, and the events that wait because
they may happen later.

`happen` lets one event happen, after any *hidden* steps, which left no line; `orders.py` decides
which event is next, and plan_runner.py runs the steps. The binding allows two kinds of hidden
steps:

    [[silent]]   steps that the code does not log, within budgets: `run` in a row, `limit` in all
    [unlogged]   the *last step* of a process that was killed before it could log it. It comes
                 before the event with which the process restarts

A first, cheap search tries such steps and other orders only where nothing else explains an event.
What it finds is a real explanation. But it can fail for a correct log, as when an event matched
without a silent step that had to come before it. Only a *thorough* search with a `Lookahead`, an
index of the later events, is complete. validate.py runs one after the other.

Subclasses in ../spec/ and ../tla/ add messages, footprints (read and write sets) and a shortcut.

An event's position (`seq`) is its index in the order of reading. A variable is `unread` if it
decides no step and no comparison with the log (footprints.py). Only during a diagnosis is `notes` a
list, which collects why each step did not match. `refusals` collects what has disabled steps:
properties, evaluation errors, and messages that their receiver could not handle. Once
configurations were dropped at a limit, the search can accept but not reject.

The caller keeps the frontier, calls `advance` for each event, and then `finish`. For one event:

    advance      decodes it, and lets a strategy of orders.py decide when it happens
    happen       takes hidden steps (`_starts`), and merges equal results (a `Tracker`)
    explain      runs the event's own plan in one configuration
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Iterator
from functools import partial
from math import inf
from operator import le
from typing import Any, NamedTuple

from spectrace.core.interface.machine import State, Tracker
from spectrace.core.interface.runtime import replace
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import Getter
from spectrace.logs.events.order import Ordering
from spectrace.logs.events.values import ForeignValue
from spectrace.logs.validation.configs import (
    Attempt,
    Config,
    EventProgress,
    KilledProcess,
    last_step_before,
)
from spectrace.logs.validation.failures import EventFailures
from spectrace.logs.validation.footprints import Footprints, depends_on
from spectrace.logs.validation.lookahead import Lookahead
from spectrace.logs.validation.orders import MAX_WAITING, AllOrders, DeferredOrders, GreedyOrder
from spectrace.logs.validation.plan_runner import PlanRunner, TooManyInstances
from spectrace.logs.validation.plans import PlanItem
from spectrace.logs.validation.postponing import Postponing, SilentPlans
from spectrace.logs.validation.rules import (
    BindingRules,
    DecodedEvent,
    EventRule,
)
from spectrace.logs.validation.survey import FieldSurvey
from spectrace.logs.validation.trail import Trail

FEW_CANDIDATES = 32  # enough for a diagnosis, which only tries some explanations
Counts = tuple[int, ...]  # a number of steps for each [[silent]] rule


class HiddenRun(NamedTuple):
    """A configuration between two events."""

    config: Config
    runs: Counts  # the silent steps since the last event


class LogSearch(PlanRunner):
    """Explains events by the steps of one instance."""

    def __init__(self, rules: BindingRules, order: Ordering, thorough: bool) -> None:
        super().__init__(rules)
        self.order = order
        self.thorough = thorough
        # Maps each node to the position of its first step. A line that sets the node's initial
        # state must come before that.
        self.acted: dict[Any, int] = {}
        self.frontier: list[Config] = []  # the configurations where the search ended
        limit = self.binding.states
        cut = partial(self._cut, f"more than {limit:,} states explain a prefix")
        # A tracker merges configurations with equal keys, if one makes the other needless, and
        # records a cut beyond the limit. The second one does so between two events.
        self.tracker = Tracker(self._key, limit, cut, _uses_at_most)
        cut = partial(self._cut, f"silent steps lead to more than {limit:,} states")
        self.hidden_tracker = Tracker(lambda run: self._key(run.config), limit, cut, _runs_at_most)
        self.reorders = order.reorders  # the log may allow other orders than that of reading
        # While a diagnosis replays events in other orders: the position of the last of them, and
        # the positions of those that it has not read yet.
        self.replay_end = -1
        self.replay_left: set[int] = set()
        self.failures = EventFailures()
        self.refuted = False  # the event that was read last is wrong in every order and state
        # Check the properties in hidden steps even without `checks_properties`, for a diagnosis.
        self.checks_hidden_steps = False
        self.can_start_again = False  # if this search fails, a complete one follows
        self.survey: FieldSurvey | None = None  # if set, it gets each decoded event
        # A node may keep a message that it cannot handle yet (../spec/refused.py). From this
        # position on, such messages are tried even if an event needs none.
        self.kept_from = inf
        self.merges_unread = False  # states that differ only in unread variables are one candidate
        # the cache of `list_read_variables`: what it was computed from, and the result
        self._read_variables: tuple[Hashable, list[str]] = None, []
        self.postponing: Postponing | None = None  # if set, it selects the silent steps to try
        self.spares_silent_steps = False  # even if thorough, it tries them only where it is stuck
        self.has_footprints = True  # without them, a complete search tries everything everywhere
        self.greedy_order = GreedyOrder(self)
        self.all_orders: AllOrders | None = None
        # Times alone tell when an event can wait no longer, so this needs no `Lookahead`.
        if thorough and order.kind == "time" and not rules.binding.order.lazy:
            self.all_orders = AllOrders(self, None, lambda _: False)

    def look_ahead(self, lookahead: Lookahead, growing: bool, unexplained: set[int]) -> None:
        """Makes a thorough search complete, by giving it the index of all events.

        `growing` says that more lines may be written to the log, which the index cannot know. An
        event then *stays open*, which means that it may wait for those lines, if the previous
        search failed on it (its position is in `unexplained`), it is recent enough, and a later
        event could enable it.
        """
        self.lookahead = lookahead
        last = lookahead.last

        def stays_open(decoded: DecodedEvent) -> bool:
            event = decoded.event
            if not growing or last is None:
                return False
            is_overdue = last.seq - event.seq >= MAX_WAITING or last.time > event.deadline
            if is_overdue:
                return False
            return event.seq in unexplained and self.greedy_order.may_be_helped(decoded)

        if self.reorders:
            self.all_orders = AllOrders(self, lookahead, stays_open)

    def defer_events(self, checked_from: int) -> None:
        """Replaces the strategy that `look_ahead` has chosen by `DeferredOrders`.

        That checks the properties only after the events from the position `checked_from` on.
        """
        assert self.lookahead
        self.all_orders = DeferredOrders(self, self.lookahead, checked_from)

    def keep_few(self, limit: int = FEW_CANDIDATES) -> None:
        """Limits the candidates of a search that need not be complete."""
        self.tracker.limit = self.hidden_tracker.limit = limit

    def make_footprints(self, exact: bool) -> Footprints:
        """Makes the footprints of the events.

        Unless `exact`, they may leave out what only properties and faults notice.
        """
        return Footprints(self.rules, self.refusals)

    def check_lemmas(self, links: list[Trail]) -> None:
        """Checks a part of an explanation for the lemmas that the search has left out."""

    def follow_goals(self, links: list[Trail]) -> frozenset[Any]:
        """The obligations of `leads_to` that are open after a part of an explanation."""
        return frozenset()

    def note_writers(self, links: list[Trail]) -> None:
        """Remembers which events of a part of an explanation have changed which variables."""

    def find_costly_property(self) -> str | None:
        """The name of a property on which this search has spent most of its time."""
        return None

    def catch_up(self, config: Config, decoded: DecodedEvent) -> Config:
        """Takes the steps that are overdue at an event, so that a diagnosis can try any other."""
        return config

    def is_past_lookahead(self) -> bool:
        """Was the last event written after the search had looked ahead?"""
        return self.lookahead is not None and (
            self.lookahead.last is None or self.position > self.lookahead.last.seq
        )

    # ── one event ──

    def advance(self, frontier: list[Config], e: LogEvent, kind: EventRule) -> list[Config]:
        """Returns the frontier after one more event was read; it is empty if nothing explains the
        event.

        In some of its configurations, events may wait. `kind` is the rule of the binding that
        matches the line.
        """
        decoded = self.decode(frontier, e, kind)
        self.refuted = decoded is None
        return [] if decoded is None else self.place(frontier, decoded)

    def note_explained(self, e: LogEvent, kind: EventRule) -> None:
        kind.seen += 1
        # Once a node has taken a step, no later line may set its initial state.
        if kind.acts:
            self.acted.setdefault(e.node, e.seq)

    def place(self, frontier: list[Config], decoded: DecodedEvent) -> list[Config]:
        """Returns the frontier in which a decoded event has happened, or waits."""
        if decoded.event.is_end:
            return self._place_end(frontier, decoded)
        if self._is_ordinary(frontier) and (after := self._take_directly(frontier[0], decoded)):
            if self.reorders:
                self.failures.note_success(waiting=(), position=self.position)
            return [after]
        if not self.reorders:
            return self.happen(frontier, decoded)
        if self.all_orders is None or self.is_past_lookahead():
            return self.greedy_order.advance(frontier, decoded)
        return self.all_orders.advance(frontier, decoded)

    def take(self, configs: list[Config], decoded: DecodedEvent) -> list[Config]:
        """Like `happen`, but by the shortcut if there is one."""
        after = self._is_ordinary(configs) and self._take_directly(configs[0], decoded)
        return [after] if after else self.happen(configs, decoded)

    def _place_end(self, frontier: list[Config], decoded: DecodedEvent) -> list[Config]:
        """Checks `at_end`. If events wait in every order, `finish` has to blame one of these."""
        done = [config for config in frontier if not config.waiting]
        if not done:
            return frontier
        self.failures.note_success(waiting=(), position=self.position - 1)
        self.checks_properties = True
        return self.happen(done, decoded)

    def _is_ordinary(self, frontier: list[Config]) -> bool:
        """Would the general search first run the event in one configuration, and stop at a match?

        Only then can `_take_directly` stand for it. The comments say why each other case is
        excluded.
        """
        return (
            len(frontier) == 1
            and not self.thorough  # it also keeps what hidden steps and other orders lead to
            and self.position < self.kept_from
            and not frontier[0].is_wrong_start  # `happen` has to check the state before the event
            and self.notes is None  # a diagnosis needs a note from each step that does not match
            and not frontier[0].waiting  # these may have to precede the event, or can follow it
        )

    def _take_directly(self, config: Config, decoded: DecodedEvent) -> Config | None:
        """Returns the only configuration that `explain` would give, if a shortcut finds it.

        It never rejects, so leaving out a case costs only time.
        """
        return None

    def decode(self, frontier: list[Config], e: LogEvent, kind: EventRule) -> DecodedEvent | None:
        """Reads the next event. None if it contradicts other lines or the types of the spec."""
        self.position = e.seq
        self.replay_left.discard(e.seq)
        if e.is_end:
            return self.rules.decode_end(e)
        try:
            decoded = self.rules.decode(e, kind)
        except ForeignValue as error:
            self._note("foreign", frontier[0], error)
            return None
        if self.survey:
            self.survey.add(decoded, e)
        if e.clock_error or e.conflict:
            self._note("early", frontier[0])
            return None
        decoded.late = kind.is_initial and self.is_late(e)
        if decoded.sets:
            self.rules.note_settings(decoded)
        return decoded

    def list_uses(self, decoded: DecodedEvent) -> Iterator[Getter]:
        """All that the search takes from the fields of an event, as functions of these."""
        yield from self.rules.list_uses(decoded)
        yield from self.order.list_uses(decoded.event)
        if decoded.kind.is_initial or self.rules.is_restart(decoded.event):
            yield self.order.node

    def is_late(self, e: LogEvent) -> bool:
        """Has the node of the event, or any if it names none, taken a step before it?"""
        first_steps = self.acted.values() if e.node is None else [self.acted.get(e.node, e.seq)]
        return any(position < e.seq for position in first_steps)

    def finish(self, frontier: list[Config]) -> list[Config]:
        """The configurations in which all events have happened."""
        if frontier[0].waiting:
            self.failures.note_due(frontier[0].waiting[0].decoded)
        return [config for config in frontier if not config.waiting]

    def happen(self, configs: list[Config], decoded: DecodedEvent) -> list[Config]:
        """The configurations after an event, which happens before those that wait."""
        # An event that sets part of the initial state may still correct a wrong one.
        if not decoded.sets and all(map(self._cannot_start, configs)):
            return []

        # The first list of configurations in which the event can happen wins. A thorough search has
        # only one list. The cheap one may skip the later lists, since its failure is not final
        # where hidden steps are possible.
        for start in self._starts(configs, decoded):
            if successors := self.tracker.advance(start, lambda c: self.explain(c, decoded)):
                return successors if start is configs else self._drop_needless(successors)
        return []

    def _drop_needless(self, configs: list[Config]) -> list[Config]:
        """Of many candidates, a search that can only accept keeps those with fewest silent steps.

        A restart needs a silent kill. That the worker may first have claimed any of 400 jobs would
        make 400 candidates, with each of which all orders would be tried.
        """
        is_complete = self.thorough and not self.spares_silent_steps
        if is_complete or not self.reorders or len(configs) <= FEW_CANDIDATES:
            return configs
        fewest = min(sum(config.used) for config in configs)
        return [config for config in configs if sum(config.used) == fewest]

    def _cannot_start(self, config: Config) -> bool:
        """Is this an initial state that violates a property, and that no line has corrected?"""
        return config.is_wrong_start and self._violates(config, None, config.state)

    def explain(self, config: Config, decoded: DecodedEvent) -> Iterator[Config]:
        """The configurations that an event can lead to, without hidden steps before it."""
        successors = self.run_event(config, decoded)
        if not self.rules.is_restart(decoded.event):
            return successors
        return (
            replace(d, killed=self._after_restart(config, decoded, d.state)) for d in successors
        )

    def _after_restart(
        self, config: Config, decoded: DecodedEvent, after: State
    ) -> tuple[KilledProcess, ...]:
        """Returns the records of killed processes that are still needed after one has restarted.

        `config.killed` has a record for each last step that was taken. That of the restarted
        process stays while the step has messages (`sent`) that no line has given an id yet.
        """
        return tuple(k for k in config.killed if k.sent or k.restart.event.seq != decoded.event.seq)

    def _key(self, config: Config) -> Hashable:
        """Returns the part of a configuration that decides which logs can follow.

        Those with equal keys are merged. The budgets are left to `_uses_at_most`.
        """
        killed = tuple(process.key for process in config.killed)
        values = tuple(map(config.state.__getitem__, self.list_read_variables()))
        return values, config.in_flight, config.waiting, killed

    def list_read_variables(self) -> Iterable[str]:
        """Returns the variables that keep configurations apart: all, or with `merges_unread` the
        read ones.

        Without a `Lookahead`, only the rules known so far count. Further ones may be derived while
        the log is read, and then the list is computed again. If it was too short, the cheap search
        may fail.
        """
        if not self.merges_unread:
            return self.machine.variables
        basis = self.lookahead or len(self.rules.kinds)
        if self._read_variables[0] != basis:
            footprints = (
                self.lookahead.footprints if self.lookahead else self.make_footprints(False)
            )
            read = [name for name in self.machine.variables if name not in footprints.unread]
            self._read_variables = basis, read
        return self._read_variables[1]

    # ── steps that left no line ──

    def _starts(self, configs: list[Config], decoded: DecodedEvent) -> Iterator[list[Config]]:
        """Yields lists of configurations in which the event may happen, the likeliest first.

        The cheap search gets up to four: those without hidden steps, after silent steps of the
        event's own process, after silent steps of any process, and after last steps as well. A
        thorough search gets only the last list, which includes the others.
        """
        if not self.thorough or self.spares_silent_steps:
            yield configs
        data = decoded.event.data
        rules = [(i, rule) for i, rule in enumerate(self.rules.silent_rules) if rule.when(data)]
        # The cheap search tries silent steps of the event's own process before those of any.
        if not self.thorough and any(rule.own_plan is not rule.plan for _, rule in rules):
            own_plans: SilentPlans = [(i, rule.own_plan) for i, rule in rules]
            yield from self._after_silent_steps(configs, decoded, own_plans)
        plans: SilentPlans = [(i, rule.plan) for i, rule in rules]
        if not self.thorough and plans:
            yield from self._after_silent_steps(configs, decoded, plans)
        if self.thorough or self.rules.unlogged:
            restarts = self._restarts(configs, decoded)
            start = self.after_hidden_steps(configs, decoded, plans, restarts)
            yield [*start, *self._after_unlogged_sends(start, decoded)]

    def _after_silent_steps(
        self, configs: list[Config], decoded: DecodedEvent, plans: SilentPlans
    ) -> Iterator[list[Config]]:
        """Yields the lists of `_starts` that the cheap search gets from some silent rules."""
        yield self.after_hidden_steps(configs, decoded, plans, restarts=[])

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
        plans = self._list_noticed(configs, decoded, plans)
        if not plans and not restarts:
            return configs
        # The hidden steps run with a list of notes of their own, and perhaps with further checks.
        # Both settings are restored below.
        notes = self.notes
        self.notes = None if notes is None else []
        checks_properties = self.checks_properties
        self.checks_properties |= self.checks_hidden_steps
        reached = self.hidden_tracker.close(
            [HiddenRun(config, runs=(0,) * len(config.used)) for config in configs],
            lambda run: self._hidden_steps(run.config, run.runs, decoded, plans, restarts),
        )
        self.checks_properties = checks_properties
        if notes is not None:  # of such steps, a diagnosis only needs the violations
            notes += [note for note in self.notes or () if note.kind == "property"]
        self.notes = notes
        return self.tracker.distinct([run.config for run in reached])

    def _list_noticed(
        self, configs: list[Config], decoded: DecodedEvent, plans: SilentPlans
    ) -> SilentPlans:
        """The silent steps that are not postponed beyond an event."""
        if not self.postponing:
            return plans
        states = [config.state for config in configs]
        noticed = self.postponing.select(plans, decoded, self.reorders, states)
        return [(None if x.is_free else x.rule, x.plan) for x in noticed]

    def _hidden_steps(
        self,
        config: Config,
        runs: Counts,
        decoded: DecodedEvent,
        plans: SilentPlans,
        restarts: list[DecodedEvent],
    ) -> Iterator[HiddenRun]:
        """Yields the results of one more hidden step, within the budgets."""
        if self._cannot_start(config):
            return
        for i, plan in plans:
            if i is not None:
                limits = self.rules.silent_rules[i].silent
                if config.used[i] >= limits.limit or runs[i] >= limits.run:
                    continue
            for progress in self._run_hidden(config, plan, decoded):
                if progress.state is not config.state:  # otherwise it only uses up its budget
                    after = self._after_silent_step(config, progress, i)
                    yield HiddenRun(after, _plus_one(runs, i))
        for restart in restarts:
            if last_step_before(config, restart) is None:  # a process has at most one
                yield from (HiddenRun(d, runs) for d in self._last_steps(config, restart))

    def _after_silent_step(self, config: Config, run: EventProgress, rule: int | None) -> Config:
        after = self._after_hidden_step(config, run)
        after.used = _plus_one(config.used, rule)
        return after

    def _after_hidden_step(self, config: Config, progress: EventProgress) -> Config:
        covered = config.covered | progress.covered
        trail = config.extend_trail(progress.state, progress.moves)
        return replace(config, state=progress.state, covered=covered, trail=trail)

    def _last_steps(self, config: Config, restart: DecodedEvent) -> Iterator[Config]:
        """The configurations after each step that a process can have taken before it was killed."""
        assert self.rules.unlogged
        for plan in self.rules.unlogged.plans:
            for progress in self._run_hidden(config, plan, restart):
                yield self._after_last_step(config, restart, progress)

    def _after_last_step(
        self, config: Config, restart: DecodedEvent, progress: EventProgress
    ) -> Config:
        after = self._after_hidden_step(config, progress)
        after.killed += (KilledProcess.without_states(restart, sent=None),)
        return after

    def _restarts(self, configs: list[Config], decoded: DecodedEvent) -> list[DecodedEvent]:
        """Returns the restart events whose processes' last steps must be tried before an event.

        That is the event itself, if it is a restart. With a `Lookahead`, it may also be the
        restarts that are the next events of other processes, since those may be dead already.

        The last steps of others can be postponed unless the event may depend on one: such a step
        then leads to the same state after the event, and is tried again before the next one. But
        properties could tell the two orders apart. So nothing is postponed if the `Lookahead` keeps
        orders apart for properties, which it does unless its `checked_from` is None.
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
        footprint = self.lookahead.footprints.of_event(decoded)
        matters = self._lacks_message(configs, decoded) or any(
            depends_on(footprint, restart.footprint) for restart in others
        )
        orders_properties = self.lookahead.checked_from is not None
        if matters or orders_properties:
            return own + [restart.decoded for restart in others]
        return own

    def _lacks_message(self, configs: list[Config], decoded: DecodedEvent) -> bool:
        """May the event need a message of a step that left no line?"""
        return False

    def _after_unlogged_sends(self, configs: list[Config], decoded: DecodedEvent) -> list[Config]:
        """The configurations in which a killed process has sent the id that an event receives."""
        return []

    def _run_hidden(
        self, config: Config, plan: list[PlanItem], decoded: DecodedEvent
    ) -> Iterator[EventProgress]:
        attempt = Attempt(config, decoded, is_hidden=True)
        try:
            yield from self.run_plan(attempt, EventProgress(config.state), plan)
        except TooManyInstances as error:
            if not self.thorough:
                raise
            # With a cut, a failure of this search is inconclusive.
            self.statistics.cut = error.text


def _uses_at_most(a: Config, b: Config) -> bool:
    """Of two configurations that differ only in the budgets used, is the second needless?

    Budgets only forbid steps, so one that has used no more of any can do all that the other can.
    """
    # Likewise, a message that the hidden steps of `a` have consumed must be gone in `b` too.
    if a.consumed and not Counter(a.consumed) <= Counter(b.consumed):
        return False
    return all(map(le, a.used, b.used))


def _runs_at_most(a: HiddenRun, b: HiddenRun) -> bool:
    return _uses_at_most(a.config, b.config) and all(map(le, a.runs, b.runs))


def _plus_one(counts: Counts, i: int | None) -> Counts:
    return counts if i is None else (*counts[:i], counts[i] + 1, *counts[i + 1 :])
