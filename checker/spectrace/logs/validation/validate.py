"""Validates a log against a spec: runs the searches of `spectrace validate`, and gives the verdict.

A search (search.py) keeps the frontier of all configurations that the events so far allow. A log
may leave open the order of events, and steps that wrote no line. Trying all that is costly, so
searches of growing cost run until the verdict is sound:

1. The *cheap* search streams the log, keeps only the frontier and the last events, and tries
   alternatives only where it is stuck. If it accepts, or there were no alternatives, that is final.
2. Otherwise a *complete* search reads the log again, with an index of all events (`Lookahead`). It
   is `thorough`: it also tries alternatives where it is not stuck. Its partial-order reduction
   skips orders of events whose footprints (read and write sets) do not conflict. The faster
   variant, which defers events (orders.py), is tried first.
3. Footprints leave out what only properties read. So if a property has refused a step, the search
   is repeated with the orders and the variables that the property can tell apart.

Once any of these keeps many configurations, it runs in a portfolio with a depth-first search, and
with the solver if the language has one (turns.py). Silent steps are first tried only where an event
can notice them (postponing.py). If one links all ids, the deferring search first runs with the
conflicts of the lines alone, and takes it only before a line that fails. That can only accept.

A server with clients gets ../spec/clients.py first. internals/architecture.md lists all searches.

The binding's `at_end` is one more event, without fields, which follows all others.

A failure is inconclusive if the last search reached a limit, unless the event is *refuted*: wrong
in every order and state, as with a value outside its type.

To sort the events, the cheap search reads ahead only so far. Then it takes an event whose cause it
has not seen (`gave_up_waiting`). If that cause comes later (`misordered`), the order was wrong, and
not even an acceptance is final.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from copy import copy
from dataclasses import replace
from functools import partial
from math import inf
from typing import TYPE_CHECKING, Any, NamedTuple, Self

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.machine import Expression, Presenter, State, Step
from spectrace.core.interface.reports import NotChecked
from spectrace.core.interface.runtime import Budget, perf_counter
from spectrace.logs.events.binding import Binding, OrderSection
from spectrace.logs.events.event import LogEvent, make_end_event
from spectrace.logs.events.expressions import FieldCompiler
from spectrace.logs.events.order import Ordering
from spectrace.logs.files.lines import Log, LogLine, MemoryLog, no_lines_error
from spectrace.logs.validation import depth_first
from spectrace.logs.validation.audit import Audit, Reference
from spectrace.logs.validation.configs import Config
from spectrace.logs.validation.explanation import Explanation
from spectrace.logs.validation.footprints import Footprints, Refusal, RefusedMessage
from spectrace.logs.validation.growth import list_misspelt
from spectrace.logs.validation.line_uses import LineUses, describe_skipped
from spectrace.logs.validation.lookahead import Lookahead
from spectrace.logs.validation.plan_runner import TooManyInstances, has_handler
from spectrace.logs.validation.postponing import Postponing
from spectrace.logs.validation.reasons import Reasons
from spectrace.logs.validation.request import Request
from spectrace.logs.validation.results import LogResult, StopPoint, choose_config
from spectrace.logs.validation.rules import BindingRules, EventRule
from spectrace.logs.validation.search import LogSearch
from spectrace.logs.validation.single_pass import explain_events, is_final
from spectrace.logs.validation.sizes import UsedInstance
from spectrace.logs.validation.survey import FieldSurvey
from spectrace.logs.validation.suspects import Furthest
from spectrace.logs.validation.trail_keeper import TrailKeeper, count_events
from spectrace.logs.validation.turns import PATIENT_PAUSES, PAUSE_STEPS, Ended, Turns

if TYPE_CHECKING:
    from spectrace.core.interface.diagrams import TraceEvent

SPARING_STEPS = 30  # for each event, after which a search that spares silent steps gives up
KEPT_EVENTS = 32  # messages that nodes keep are tried in every way so many events before a failure
BLAMING_STEPS = 5_000  # to find the line to blame, once a rejection is certain
FEW_STEPS = 1000  # a search with fewer steps is cheap to repeat
MAX_DRAWN_LINKS = 100  # without --explain


class OpenGoal(NamedTuple):
    """`terminal` or a `leads_to` that is not fulfilled at the end, and the ids for which not."""

    name: str
    ids: list[str]
    type: str = ""  # the name of the ids' type, if they are plain numbers

    def describe_ids(self) -> list[str]:
        return [f"{self.type} {x}" for x in self.ids] if self.type else self.ids

    def data(self) -> dict[str, Any]:
        return {"name": self.name, "ids": self.ids}


class Validation(ABC):
    """The validation of some logs against one spec, with one binding.

    Each language, `.spec` and TLA+, has a subclass. It makes the searches, and supplies the parts
    of the report by the `list_` methods. Each search takes a `Request`, and returns a `LogResult`
    that accepts, rejects or is inconclusive. No setting passes from one search to the next, but
    only facts about the log and the spec, and the progress that the user is shown.
    """

    name: str  # of the spec
    instance: Any  # the spec with its sizes, as the language has it
    sizes: Any  # equal for two validations if the logs give them the same sizes
    presenter: Presenter
    compares_states = False  # the logs hold whole states, including the network's variables
    initial_places: Collection[str] = ()  # of the events from which `start` has taken values

    def __init__(self, binding: Binding, logs: list[Log]) -> None:
        self.reader = FieldCompiler(binding.fields, binding, logs)
        if not (binding.group.by or binding.group.begin):  # `ignore` would see whole groups
            for log in logs:
                log.is_unused = partial(self.reader.holds_despite_wrong_bytes, binding.ignore)
        self.binding = binding
        self.logs = logs
        # What the caller wants of all searches.
        self.following = False
        self.budget: Budget | None = None  # of the audit; None for no audit
        self.explains = False  # keep all steps, and not only the last ones
        self.needs_one_explanation = False  # the caller does not use the other candidates
        self.max_memory: int | None = None
        # Facts, which hold whichever search has found them.
        self.has_wrong_start = False  # all initial states violate a property
        self.shared_ids: set[Any] = set()  # of messages that several nodes send; they order nothing
        self.refusals: set[Refusal] = set()
        # May messages in flight be tracked by their ids alone, and not in the states? A search that
        # finds that it needs them there is void, and is repeated.
        self.outside = True
        self.linking: set[str] = set()  # the silent actions that make lines about any ids conflict
        # Progress.
        self.progress: Callable[[str], object] | None = None
        self.reported_candidates = 0
        self.growth = ""  # why the candidates have multiplied, if they have
        self.furthest = Furthest()
        self.abandoned: Validation | None = None  # one that was given up, with its own suspect
        self.note_running: Callable[[Validation], object] = lambda _: None
        self.show_furthest: Callable[[Validation], object] = lambda _: None
        self.show_position: Callable[[Validation], object] = lambda _: None

    @abstractmethod
    def describe_instance(self) -> UsedInstance: ...

    @abstractmethod
    def make_reference(self, search: Any) -> Reference: ...

    @abstractmethod
    def read_start(self, document: dict[str, Any]) -> State:
        """The exported first state of an ITF object that `explain` has made."""

    def explain(self, search: Any) -> Explanation | None:
        """The steps that are kept of those to where a search has ended."""
        trail = choose_config(search.frontier).trail
        if trail is None:
            return None
        kept = trail.unwind()
        cut = 0 if self.explains else max(0, len(kept) - 1 - MAX_DRAWN_LINKS)
        start, *links = kept[cut:]
        first = start.state
        steps: list[Step] = []
        places: list[str | None] = []
        for link in links:
            # The initial values of a node also belong in the earlier steps of other nodes.
            if link.decoded and link.decoded.sets:
                first = search.assign(first, link.decoded)
                steps = [replace(x, state=search.assign(x.state, link.decoded)) for x in steps]
            for _, step, _ in link.moves:
                steps.append(replace(step, state=link.state) if link.is_earlier else step)
                places.append(link.decoded.event.origin if link.decoded else None)
        omitted = count_events(kept[: cut + 1]).events
        return Explanation(self.presenter, first, steps, places, omitted)

    @abstractmethod
    def _make_search(self, order: Ordering, thorough: bool) -> LogSearch: ...

    @abstractmethod
    def _list_initial(self, search: Any) -> list[Config]:
        """The initial states, without budgets. Raises UsageError if there are too many."""

    @abstractmethod
    def make_reasons(self, stopped: StopPoint, logs: list[Log]) -> Reasons: ...

    @abstractmethod
    def measure_coverage(self, search: Any, covered: int) -> Any:
        """The coverage of the spec by the actions and branches with these bits."""

    @abstractmethod
    def list_omissions(self, search: Any) -> Iterator[NotChecked]:
        """What was not checked of the spec and its configuration."""

    def _solve(self) -> Iterator[int | LogResult]:
        """Runs the solver. Yields amounts of work, and at last a result, unless it gives up."""
        return iter(())

    def _has_many_initial_states(self) -> bool:
        """Should the solver be asked before they are listed?"""
        return False

    def find_impossible(self, stuck: list[LogEvent]) -> LogEvent | None:
        """One of these events that can happen in no order, if that is certain without a search."""
        return None

    def list_doubts(self, search: Any) -> Iterable[NotChecked]:
        """What else limits the meaning of an accepted log."""
        return []

    def list_guesses(self, search: Any) -> list[str]:
        """How fields were read that could have had another meaning."""
        return []

    def count_guards(self, search: Any) -> dict[str, tuple[int | None, int]]:
        """For each guard, by location: the number of steps in which it held (None: unknown, as it
        is inside a branch), and the number of attempts that it blocked.
        """
        return {}

    def list_scope(self) -> list[str]:
        """What a report must say about the model that was used."""
        return []

    def may_change(self, rule: EventRule, expression: Expression) -> bool:
        """May the steps of a rule change the value of an expression?"""
        return True

    def may_write(self, rule: EventRule, expression: Expression) -> bool:
        """Like `may_change`, but it need only hold for what the steps plainly assign."""
        return self.may_change(rule, expression)

    def list_costly(self) -> list[str]:
        """The features that may have kept the search from a verdict, each with a remedy."""
        return [self.growth] if self.growth else []

    def list_notes(self) -> list[str]:
        """What the user may have meant instead of the instance."""
        return []

    def list_held(self) -> list[str]:
        """The properties that an accepted log has satisfied, unless `list_scope` names them."""
        return []

    def list_scope_data(self, result: LogResult) -> list[str]:
        """Returns the lines of `list_scope` for JSON, with some of what was not checked."""
        return []

    def list_unfinished(self, search: Any, end: Config) -> list[OpenGoal]:
        """What the spec says should yet happen after an accepted log."""
        return []

    def list_name_warnings(self) -> list[str]:
        """Warnings about names in the log that look alike."""
        return []

    def place_rejected(
        self, drawn: TraceEvent, stopped: StopPoint, steps: Sequence[Step]
    ) -> TraceEvent:
        """Adds what the language knows to the rejected event of a diagram, after `steps`."""
        return drawn

    def _list_skipped(self) -> list[NotChecked]:
        return [describe_skipped(name) for name in self.binding.skip]

    def _check_skipped(self, names: Collection[str]) -> None:
        for name in self.binding.skip:
            if name not in names:
                what = f"{self.name} has no property `{name}`"
                raise self.binding.error(what, name, suggest_name(name, names))

    def with_lines(self, files: list[list[LogLine]]) -> Validation:
        """A validation of other lines, one list for each log, in the same instance."""
        other = copy(self)
        other.refusals = set()
        other.abandoned = None
        other.logs = [MemoryLog(log, lines) for log, lines in zip(self.logs, files, strict=True)]
        return other

    def with_order(self, order: OrderSection) -> Self:
        """A validation of the same logs in another order."""
        other = self.fork()
        other.binding = replace(self.binding, order=order)
        return other

    def follow(self, on: bool) -> None:
        """Sets whether to wait for more lines at the end of the logs."""
        for log in self.logs:
            log.follow = on and not log.interrupted

    def run(self, follow: bool = False) -> LogResult:
        """Validates the logs. Raises UsageError for an unreadable log or binding.

        With `follow`, waits for more lines until the log is rejected or the user interrupts.
        """
        self.following = follow
        self.furthest = Furthest()
        if self.needs_one_explanation:
            self.note_running(self)
        solver = self._solve() if self.needs_one_explanation and not follow else None
        request = Request(Turns(self, solver))
        started = perf_counter()
        try:
            result = self._decide(request)
        except Ended as ended:
            assert isinstance(ended.result, LogResult)
            result = ended.result
        request.turns.close()
        result.search.order.check_nodes(self.logs)
        result.explained = min(result.explained, result.events)  # the end is no event of the log
        result.seconds = perf_counter() - started
        return result

    def rejects_within(self, steps: int) -> bool:
        """Is the log certainly rejected, by searches that each take at most so many steps?"""
        other = self.fork()
        other.needs_one_explanation = False
        other.budget = other.progress = None
        other.furthest = Furthest()
        turns = Turns[LogResult](other, max_pauses=steps // PAUSE_STEPS)
        with suppress(Ended, TooManyInstances):
            return other._decide(Request(turns, max_steps=steps)).verdict == "reject"
        return False

    def _decide(self, request: Request) -> LogResult:
        """Raises Ended if a search of the portfolio has a verdict."""
        if self._has_many_initial_states():
            request.turns.resume_solver()
        result = self._search_postponing(request)
        # A node may have kept a message that it could not handle, and handled it during another
        # event (../spec/refused.py). That is tried in every way only near the failure.
        if result.stopped and any(isinstance(x, RefusedMessage) for x in self.refusals):
            kept_from = result.stopped.event.seq - KEPT_EVENTS
            result = self._search_postponing(replace(request, kept_from=kept_from))
            result.search.kept_from = inf  # it would slow down a diagnosis
        if result.verdict == "inconclusive" and self.needs_one_explanation and not self.following:
            request.turns.finish()
        return result

    def _search_postponing(self, request: Request) -> LogResult:
        """Tries silent steps where they are noticed, and everywhere if that is inconclusive."""
        first = self._search(replace(request, postponed=[]))
        if _is_decided(first):
            return first
        if not first.is_impossible:
            self.furthest.first = _choose_suspect(first.stopped) if first.stopped else None
            return self._search_further(_after(request, first), first)
        # The rejection is certain, but a complete search may find an earlier line to blame.
        other = self.fork()
        turns = Turns[LogResult](other, max_pauses=PATIENT_PAUSES - 1)
        brief = replace(request, turns=turns, max_steps=first.events + BLAMING_STEPS)
        other.progress = None
        other.needs_one_explanation = False  # there is none to look for
        with suppress(Ended, TooManyInstances):
            result = other._search_further(brief, first)
            return first if result.verdict == "inconclusive" else replace(result, validation=self)
        return first

    def _search_further(self, request: Request, first: LogResult) -> LogResult:
        if accepted := self._search_sparingly(request, first):
            return accepted
        searches = list[Postponing]()
        result = self._search_completely(replace(request, postponed=searches), first)
        if result.verdict == "accept" or not any(x.postponed for x in searches):
            return result
        # In an open order, it may have left out properties, or an earlier event.
        if result.verdict == "reject" and result.stopped and not result.search.reorders:
            self.furthest.accuse(result.stopped.event, result.stopped.before)
        if result.verdict == "reject" and self._fails_leniently(request, first, result):
            return result
        request.turns.restart_depth_first()  # these have postponed steps too
        return self._search_completely(_after(request, result), first)

    def _search_sparingly(self, request: Request, first: LogResult) -> LogResult | None:
        """Tries all orders, but silent steps only at lines that fail. Returns an acceptance."""
        is_open = self._is_growing() or first.rules.unlogged
        if not (self.linking and first.search.reorders) or is_open:
            return None
        other = self.fork()
        request = replace(request, postponed=[], spares_silent_steps=True)
        lookahead = other.look_ahead(None, False, request)
        steps = SPARING_STEPS * (lookahead.last.seq if lookahead.last else 0)
        result = other._search_briefly(_complete(request, lookahead, 0), steps)
        if result and result.verdict == "reject" and result.stopped:
            self.furthest.spared = result.stopped.event, result.stopped.before[:1]
        return result if result and result.verdict == "accept" else None

    def _search_briefly(self, request: Request, steps: int) -> LogResult | None:
        """Runs a search that gives up after so many steps in costly events."""
        turns = Turns[LogResult](self, max_pauses=PATIENT_PAUSES + steps // PAUSE_STEPS)
        try:
            result: LogResult | None = self._search(replace(request, turns=turns))
        except Ended as ended:
            result = ended.result
        except TooManyInstances:
            result = None
        return result

    def _make_postponing(
        self, request: Request | None, rules: BindingRules, footprints: Footprints
    ) -> Postponing | None:
        if request is None or request.postponed is None or rules.unlogged:
            return None
        postponing = Postponing(rules, footprints, request.is_lenient)
        postponing.linking = self.linking
        request.postponed.append(postponing)
        return postponing

    def find_furthest(self) -> Validation:
        """The abandoned validation, unless this one has come further than its suspect."""
        if self.abandoned is None:
            return self
        furthest = self.furthest
        shown, _ = furthest.find_shown()
        explained = furthest.reading[0].failures.first_open if furthest.reading else 0
        reached = max(furthest.position, explained, shown.seq if shown else 0)
        return self if reached > self.abandoned.furthest.position else self.abandoned

    def fork(self) -> Self:
        """A copy for other searches of the same portfolio. It shares `furthest`."""
        other = copy(self)
        other.refusals = set(self.refusals)
        return other

    def _fails_leniently(self, request: Request, first: LogResult, rejected: LogResult) -> bool:
        """Is the same event rejected if postponed steps are free of their budgets?"""
        lenient = copy(self)  # it shares the refusals
        lenient.needs_one_explanation = lenient.following = False
        lenient.budget = lenient.progress = None
        lenient.furthest = Furthest()
        # Without a budget, a step such as the tick of a clock may go on for ever.
        turns = Turns[LogResult](lenient, max_pauses=4 * (request.turns.pauses + PATIENT_PAUSES))
        request = replace(request, turns=turns, postponed=[], is_lenient=True)
        with suppress(Ended, UsageError):
            while True:
                refusals = len(self.refusals)
                result = lenient._search_completely(request, first)
                if len(self.refusals) == refusals:  # otherwise fewer steps may be postponed
                    self.furthest.accused = -1
                    return have_same_cause(rejected, result)
        return False

    def run_until(self, line: int | None) -> LogResult:
        """Validates a log up to a line, or to its end. Raises UsageError.

        The result's `search.frontier` holds the configurations there, or before the rejected
        event. Their states include the messages in transit.
        """
        self.outside = False
        request = Request(Turns(self), needs_all_states=True, last_line=line)
        first = self._search(replace(request, thorough=bool(self.binding.silent)))
        return first if _is_decided(first) else self._search_completely(request, first)

    def _search_completely(self, request: Request, first: LogResult) -> LogResult:
        """Returns the result of a complete search, after the cheap one, `first`, was not final.

        `first` stands if the lookahead shows that there is nothing else to try. Otherwise the
        deferring search runs, or the slower one if that gives no result. A rejection that may
        depend on the order in which properties were checked is then searched again.

        All this is repeated if the footprints prove too small, or if a log that is followed has
        grown beyond what the lookahead has seen.
        """
        while True:
            lookahead = self.look_ahead(None, request.is_lenient, request)
            # `restarts` has the events at which a killed process restarts, and before which it may
            # have taken an unlogged step.
            has_choices = first.rules.silent_rules or first.search.reorders or lookahead.restarts
            if not (has_choices or first.search.order.gave_up_waiting):
                return first
            growing = self._is_growing()
            deferred = None if growing else self._search_deferred(request, first, lookahead)
            result = deferred or self._search(_complete(request, lookahead))
            # `doubt` is the first position at which a step was refused that another order might
            # allow, or None.
            doubt = result.search.first_order_sensitive
            has_orders = result.search.reorders or lookahead.restarts
            if result.verdict == "reject" and doubt is not None and has_orders:
                result = self._search_with_properties(_after(request, result), doubt)
            request = _after(request, result)
            footprints = (result.search.lookahead or lookahead).footprints
            # A new refusal may depend on a variable that the footprints have left out.
            if result.verdict != "accept" and footprints.is_outdated(self.refusals):
                continue
            if not growing or result.stopped is None or result.search.refuted:
                return result
            # In a log that is followed, a failure stands unless the lookahead has not seen the
            # event, or the user has interrupted while events waited for more lines.
            if self._is_growing() and not result.search.is_past_lookahead():
                return result

    def _search_deferred(
        self, request: Request, first: LogResult, lookahead: Lookahead
    ) -> LogResult | None:
        """Returns the result of the faster complete search, or None if the slower one is needed.

        It is needed if the faster one does not apply, or reaches a limit. After a quick rejection
        it is tried briefly, as it always finds the earliest event to report.

        If the faster one only confirms the rejection of the cheap search, `first`, or need not run
        at all, the result is `first`, marked as thorough.

        Properties take most of the time. They hold in some order of the events that the cheap
        search has explained, so a rejection need not check them there again: they are checked from
        the position `checked_from` on. After an acceptance or a refusal, a second run checks them
        everywhere.
        """
        if not first.search.reorders or lookahead.restarts or request.needs_all_states:
            return None
        if _needs_no_other_order(first, lookahead):
            return replace(first, thorough=True)
        has_properties = bool(first.search.machine.properties)
        skips_checks = has_properties and not self.refusals and not first.search.order.misordered
        checked_from = first.search.failures.first_open if skips_checks else 0
        result = self._search(_complete(request, lookahead, checked_from))
        if result.verdict == "reject" and not self.refusals and have_same_cause(first, result):
            return replace(first, thorough=True)  # all its states have passed the checks
        if result.verdict == "reject" and result.search.enabled_steps < FEW_STEPS:
            slower = self._search_briefly(_complete(request, lookahead), FEW_STEPS)
            if slower and slower.verdict != "inconclusive":
                return slower
        # The order that it has found may violate a property where the checks were skipped.
        if (
            checked_from
            and not result.is_depth_first
            and (result.verdict == "accept" or self.refusals)
        ):
            result = self._search(_complete(request, lookahead, 0))
        return None if result.verdict == "inconclusive" else result

    def _search_with_properties(self, request: Request, doubt: int) -> LogResult:
        """Tries the orders that differ only for properties.

        These are many, so properties are first checked only from the position of the first
        violation on. That can only accept more.
        """
        result = self._search(_complete(request, self.look_ahead(doubt, True, request)))
        if result.verdict == "accept" and not result.is_depth_first and doubt > 0:
            return self._search(_complete(request, self.look_ahead(0, True, request)))
        return result

    def _is_growing(self) -> bool:
        return self.following and not any(log.interrupted for log in self.logs)

    def look_ahead(
        self, checked_from: int | None, exact: bool = True, request: Request | None = None
    ) -> Lookahead:
        """Reads the logs once more, to index their events.

        Unless `exact`, footprints leave out what only properties read. From the position
        `checked_from` on, if any, orders that a property can tell apart are kept apart.
        """
        self.follow(False)
        search = self.search(True)
        search.order.max_read_ahead = inf
        search.refusals = self.refusals
        footprints = search.make_footprints(exact)
        lookahead = Lookahead(search.rules, search.order, footprints, checked_from)
        lookahead.has_wrong_start = self.has_wrong_start
        if request and request.spares_silent_steps:
            lookahead.find_footprint = partial(footprints.of_event, with_silent=False)
        elif search.rules.silent_rules and (
            postponing := self._make_postponing(request, search.rules, footprints)
        ):
            lookahead.find_footprint = postponing.find_footprint
        lookahead.read(self.logs)
        # Ids that several nodes send were not known as such at their first send, so read again.
        if search.order.shared_ids != self.shared_ids:
            self.shared_ids = search.order.shared_ids
            return self.look_ahead(checked_from, exact, request)
        return lookahead

    def search(self, thorough: bool) -> LogSearch:
        """Makes a search that starts at the beginning of the logs, without running it."""
        order = Ordering(self.binding, self.reader, len(self.logs))
        order.shared_ids = set(self.shared_ids)
        return self._make_search(order, thorough)

    def prepare(self, request: Request) -> LogSearch:
        """Makes the search that a request asks for, without running it."""
        lookahead = request.lookahead
        search = self.search(request.thorough)
        search.can_start_again = True
        search.kept_from = request.kept_from
        search.spares_silent_steps = request.spares_silent_steps
        search.refusals = self.refusals
        has_hidden_steps = bool(search.rules.silent_rules)
        # States that differ only in variables that decide nothing may count as one.
        search.merges_unread = not request.needs_all_states and bool(lookahead or has_hidden_steps)
        if lookahead:
            search.look_ahead(lookahead, self._is_growing(), set(request.unexplained))
            if not self._is_growing():
                search.order.max_read_ahead = inf
        if request.deferred is not None:
            search.defer_events(request.deferred)
        if has_hidden_steps:
            footprints = lookahead.footprints if lookahead else search.make_footprints(exact=False)
            search.postponing = self._make_postponing(request, search.rules, footprints)
        return search

    def _search(self, request: Request) -> LogResult:
        """Runs one search for an explanation of the log."""
        search = self.prepare(request)
        request.turns.start_depth_first = partial(self._start_depth_first, request)
        self.follow(self.following)
        try:
            result = explain_events(self, request, search)
        except TooManyInstances as error:
            if misspelt := next(list_misspelt(search), None):
                raise UsageError(error.text, misspelt) from None
            request.turns.resume_solver()
            raise
        finally:
            self.follow(False)  # other passes, as for the sizes, must not wait for more lines
        search.next_pause = inf
        if search.statistics.is_void:
            self.outside = False
            request.turns.restart_depth_first()
            return self._search(request)
        return result

    def begin(self, search: LogSearch) -> tuple[LogResult, list[Config], TrailKeeper]:
        result = self.make_result(search)
        frontier = self.start(search)
        return result, frontier, self.keep_trails(result, frontier)

    def make_result(self, search: LogSearch) -> LogResult:
        search.survey = FieldSurvey(search.rules, search.list_uses)
        result = LogResult("accept", self, self.binding, search.rules, search, search.survey)
        result.thorough = search.thorough
        return result

    def keep_trails(self, result: LogResult, initial: list[Config]) -> TrailKeeper:
        reference = self.make_reference(result.search)
        result.audit = Audit(reference, self.budget) if self.budget else None
        result.line_uses = LineUses(result.rules, reference)
        return TrailKeeper(initial, result, result.line_uses, self.explains)

    def _start_depth_first(
        self, request: Request, kind: type[depth_first.DepthFirst]
    ) -> tuple[depth_first.DepthFirst, Callable[[], LogResult]]:
        search = self.search(False)
        search.can_start_again = True
        if search.rules.silent_rules:
            footprints = search.make_footprints(exact=False)
            search.postponing = self._make_postponing(request, search.rules, footprints)
        result, initial, trails = self.begin(search)
        events = self.events(search, result)

        def make_result() -> LogResult:
            return replace(result, explained=result.events, explanations=1, is_depth_first=True)

        return kind(search, initial, events, trails.shorten, self.furthest), make_result

    def start(self, search: LogSearch) -> list[Config]:
        """Returns the configurations before the first event.

        If all initial states violate a property, they are kept and marked, since a line may yet set
        them.
        """
        # `used` counts the steps that each `[[silent]]` rule has taken, against its budget.
        used = (0,) * len(search.rules.silent_rules)
        initial = [replace(config, used=used) for config in self._list_initial(search)]
        valid = [c for c in initial if search.machine.find_violation(None, c.state) is None]
        self.has_wrong_start = not valid
        return valid or [replace(config, is_wrong_start=True) for config in initial]

    def events(
        self, search: LogSearch, result: LogResult, with_end: bool = True
    ) -> Iterator[tuple[LogEvent, EventRule]]:
        """The events that are not ignored, and that for `at_end`."""
        for e in search.order.events(self.logs):
            result.lines += len(e.lines)
            kind = search.rules.kind(e)
            if kind is not None:
                result.events += 1
                yield e, kind
        if not result.lines:
            raise no_lines_error(self.logs)
        is_whole = with_end and not any(log.interrupted for log in self.logs)
        if search.rules.end and is_whole:
            result.has_end = True
            yield make_end_event(e.lines[-1], e.seq + 1), search.rules.end


def _complete(request: Request, lookahead: Lookahead, deferred: int | None = None) -> Request:
    return replace(request, thorough=True, lookahead=lookahead, deferred=deferred)


def _after(request: Request, result: LogResult) -> Request:
    return replace(request, unexplained=frozenset(result.search.failures.by_position))


def _choose_suspect(stopped: StopPoint) -> tuple[LogEvent, list[Config]]:
    """Of the lines at which nodes are stuck, prefers one that does not wait for a message."""
    stuck = [(stopped.event, stopped.kind, stopped.before)]
    failures = stopped.search.failures.by_position.values()
    stuck += [(x.decoded.event, x.decoded.kind, x.configs) for x in failures]
    event, _, configs = min(stuck, key=lambda x: any(map(has_handler, x[1].plans)))
    return event, [replace(configs[0], waiting=())]


def _needs_no_other_order(first: LogResult, lookahead: Lookahead) -> bool:
    """Has the cheap search rejected a log whose nodes do not affect one another?"""
    search = first.search
    has_hidden_steps = first.rules.silent_rules or first.rules.unlogged
    is_misread = search.order.misordered or search.order.gave_up_waiting
    has_doubts = search.refusals or search.first_order_sensitive is not None
    is_certain = first.verdict == "reject" and not (has_hidden_steps or is_misread or has_doubts)
    return is_certain and not lookahead.has_conflicts()


def have_same_cause(a: LogResult, b: LogResult) -> bool:
    positions = {x.stopped.event.seq for x in (a, b) if x.stopped}
    return a.verdict == b.verdict == "reject" and len(positions) == 1


def _is_decided(first: LogResult) -> bool:
    is_certain = first.verdict == "accept" or is_final(first.search)
    return is_certain and not first.search.order.misordered
