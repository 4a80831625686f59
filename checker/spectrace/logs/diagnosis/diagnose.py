"""Diagnoses a rejection: what blocks each candidate step, what is enabled, and what would help.

`validate` rejects a log at the first event that no step of the spec explains. The diagnosis starts
from the search's configurations before the rejected event:

1. The search runs that event again and records a `RejectionNote` wherever a step fails, so the
   reasons are those of the actual search. ../validation/reasons.py puts them into words.
2. Small changes of the log are tried: a line removed, two lines swapped, a step that left no line.
   Those that explain the event and the next few are reported as *remedies*.

An event's `seq` is its position in the order of reading. Where the log leaves the order open, an
event that was read may be postponed (`Config.waiting`).

The search hands over a `StopPoint`:

    event, kind   the rejected event
    before        the configurations before it
    past          the events that were read before it, each with the configurations before that
    later         the events that were read after it
    ahead         the next events that have not happened, including postponed ones

The diagnosis drives the very `LogSearch` that has failed, and changes its settings for good. Its
`happen` makes an event happen at once, while `advance` reads one and may postpone it. Both return
the new configurations, which are none if the event is not explained.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace
from itertools import chain, islice, starmap
from math import inf
from typing import Any, NamedTuple

from spectrace.core.interface.errors import UsageError
from spectrace.logs.diagnosis.other_orders import OtherOrders
from spectrace.logs.events.causality import SHUFFLED
from spectrace.logs.events.event import LogEvent
from spectrace.logs.files.lines import Log
from spectrace.logs.validation.configs import Config, RejectionNote
from spectrace.logs.validation.postponing import Postponing
from spectrace.logs.validation.reasons import Writer
from spectrace.logs.validation.results import LogResult, StopPoint
from spectrace.logs.validation.rules import (
    DecodedEvent,
    EventRule,
    SilentRule,
    calls_in,
    without_names,
)
from spectrace.logs.validation.search import LogSearch
from spectrace.logs.validation.validate import Validation

MAX_STATES = 4  # configurations in which remedies are tried
MAX_CANDIDATES = 6  # the most reasons, and the most differing values, that are reported
MAX_SILENT_STATES = 300  # that are tried beyond the limits of a silent rule
NO_LIMIT = 1 << 60
MAX_REMEDY_STEPS = 3_000  # after which a change of the log is taken not to help
LATER_EVENTS = 12  # a remedy counts if it also explains this many later events

RuledEvent = tuple[LogEvent, EventRule]
Events = list[RuledEvent]


class BlamedLine(NamedTuple):
    event: LogEvent
    text: str


@dataclass
class Diagnosis:
    """Why a log is rejected."""

    place: str  # file:line of the event
    line: dict[str, Any]  # the fields of its first line
    reads_as: str  # the rule of the binding that matches the line
    about: str  # "behaviour", "order" or "property"
    reasons: list[str]  # why each candidate step fails, best first
    different: list[dict[str, Any]]  # the values in which spec and log differ
    enabled: list[str]  # the steps that were possible instead
    before: list[str]  # the last events of the node
    related: list[str]  # where the received message was sent
    remedies: list[str]  # changes of the log that would make the spec allow the event
    property: str | None = None  # the name of the violated property
    expected: dict[str, Any] = field(default_factory=dict)
    others: list[dict[str, Any]] = field(default_factory=list)  # where other nodes are stuck
    order: list[str] = field(default_factory=list)  # how another order would pass the line
    blamed: list[BlamedLine] = field(default_factory=list, compare=False)  # `before`, for diagrams

    def data(self) -> dict[str, Any]:
        return {key: value for key, value in vars(self).items() if key != "blamed"}


Diagnose = Callable[[LogResult, list[Log]], Diagnosis]


class Suspect(NamedTuple):
    """The furthest line that a search has reached, and why it fails in that one explanation."""

    place: str
    reads_as: str
    reasons: list[str]

    def lines(self) -> list[str]:
        claim = f"suspect: {self.place}: no explanation found so far gets past this line"
        return [claim, *(f"  {x}" for x in (f"reads as {self.reads_as}", *self.reasons))]


class _TooMuchWork(Exception):
    """The trial of a remedy has used up its steps."""


def _give_up() -> None:
    raise _TooMuchWork


class Diagnoser:
    """Diagnoses one rejection."""

    def __init__(self, validation: Validation, stopped: StopPoint, logs: list[Log]) -> None:
        self._validation = validation
        # The end of the log is no line that a remedy could move, or has to explain.
        ahead = [x for x in stopped.ahead if not x[0].is_end]
        later = [x for x in stopped.later if not x[0].is_end]
        self.stopped = replace(stopped, ahead=ahead, later=later)
        self._logs = logs
        self.search: LogSearch = stopped.search
        self.reasons = validation.make_reasons(self.stopped, logs)
        # The first decoding of each event, by its `seq`. It is reused, since it has caches.
        self.decoded: dict[int, DecodedEvent] = {}
        self.configs = self.stopped.before[:MAX_STATES]

    def diagnose(self) -> Diagnosis:
        s = self.stopped
        # One order that explains an event suffices here. Without the strategy that keeps all
        # orders, the search follows one greedily.
        self.search.all_orders = None
        self.search.checks_properties = True
        # A process may take a hidden last step before it restarts, so the search must know which
        # restarts are still to come: those after `replay_end`, and those in `replay_left`.
        self.search.replay_end = max(e.seq for e, _ in [(s.event, s.kind), *s.later])
        reads_as = self.reasons.reads_as(s.event, s.kind)
        notes, broken = self.find_reasons()
        writers = self.reasons.list_writers(broken or notes)
        own_lines = [] if writers else self._last_events()
        others = self._describe_others(notes, writers)
        remedies = list(self._remedies())
        is_early = self.reasons.is_early(notes)  # the received message is sent only later
        if broken:
            about = "property"
        elif (
            is_early or s.event.clock_error or any(concerns_order for _, concerns_order in remedies)
        ):
            about = "order"
        else:
            about = "behaviour"
        blamed = [*own_lines, *self._describe_writers(writers)]
        return Diagnosis(
            s.event.place,
            dict(s.event.lines[0].data),
            reads_as,
            about,
            [
                *self.reasons.describe(broken or notes, MAX_CANDIDATES),
                *self._find_disorder(),
                *self._find_limits(),
            ],
            self.reasons.list_differences(notes, MAX_CANDIDATES),
            self.reasons.enabled(self._find_start(), s.event),
            list(dict.fromkeys(line.text for line in blamed)),
            self.reasons.list_related(),
            [r[0] for r in remedies],
            # The `what` of a note of the kind "property" is a `BrokenProperty`.
            next((n.what.violation.property.name for n in broken), None),
            others=others,
            blamed=blamed,
        )

    def find_reasons(self) -> tuple[list[RejectionNote], list[RejectionNote]]:
        """Returns two lists of notes: why steps do not explain the event, and which properties are
        violated by steps that would explain it.

        The event is run up to three times:

        1. Properties are checked only in the hidden steps before it. This gives the first list.
        2. If that fails and a property has refused a hidden step, it is run without any property.
        3. If one of these runs explains the event, only a property stands in the way. A run with
           all properties then gives the second list, which is empty otherwise.
        """
        self.search.checks_properties = False
        self.search.checks_hidden_steps = True  # reasons are about states that the spec can reach
        notes, reached = self._notes()
        self.search.checks_hidden_steps = False
        if not reached and any(n.kind == "property" for n in notes):
            _, reached = self._notes()
        self.search.checks_properties = True
        notes = [n for n in notes if n.kind != "property"]
        if not reached:
            return notes, []
        broken = [n for n in self._notes()[0] if n.kind == "property"]
        # Violations in a state that fits the line are preferred to those of other steps.
        return notes, [n for n in broken if any(n.state == c.state for c in reached)] or broken

    def _find_start(self) -> Config:
        """The configuration in which other steps than those of the rejected event are tried."""
        decoded = self.decoded.get(self.stopped.event.seq)
        return self.search.catch_up(self.configs[0], decoded) if decoded else self.configs[0]

    def _notes(self) -> tuple[list[RejectionNote], list[Config]]:
        """Reruns the search on the rejected event.

        Returns the notes on failing steps, and the configurations reached.
        """
        notes: list[RejectionNote] = []
        self.search.notes = notes
        self.search.replay_left = {e.seq for e, _ in self.stopped.ahead}
        configs = self.stopped.before[: self.reasons.max_states]
        try:
            return notes, self._happen(configs, [(self.stopped.event, self.stopped.kind)])
        finally:
            self.search.notes = None

    def _happen(self, configs: list[Config], events: Events) -> list[Config]:
        """Returns the configurations after these events in this very order, or none if an event
        cannot be read."""
        with suppress(UsageError):
            for e, kind in events:
                decoded = self.search.decode(configs, e, kind) if configs else None
                if decoded is None:
                    return []
                configs = self.search.happen(configs, self.decoded.setdefault(e.seq, decoded))
            return configs
        return []

    def _explains(self, configs: list[Config], first: Events, later: Events) -> bool:
        """Do the `first` events happen in this order, and then LATER_EVENTS of the `later` ones in
        an order that the log allows?

        An event that is only postponed is not explained yet. So more of `later` are read for as
        long as one of the needed events waits.
        """
        search = self.search
        search.replay_left = {e.seq for e, _ in [*first, *later]}
        needed = {e.seq for e, _ in later[:LATER_EVENTS]}
        with suppress(UsageError, _TooMuchWork), self._limiting_work():
            configs = self._happen(configs, first)
            for n, (e, kind) in enumerate(later):
                if not configs or (n >= LATER_EVENTS and not _waits_for(configs[0], needed)):
                    break
                configs = search.advance(configs, e, kind)
            return bool(configs) and not _waits_for(configs[0], needed)
        return False

    @contextmanager
    def _limiting_work(self) -> Iterator[None]:
        """Raises _TooMuchWork in a block that takes too many steps."""
        search = self.search
        search.pause = _give_up
        search.next_pause = search.rounds + search.enabled_steps + MAX_REMEDY_STEPS
        try:
            yield
        finally:
            search.next_pause = inf
            search.checks_hidden_steps, search.checks_properties = False, True

    # ── context ──

    def _describe_others(
        self, notes: list[RejectionNote], writers: set[Writer]
    ) -> list[dict[str, Any]]:
        """The lines at which other nodes are stuck. Adds to `writers` what their reasons rest on.

        The rejected line may be right, and only wait for a node whose later line is wrong.
        """
        configs, stuck = self._run_other_nodes()
        others = []
        for event, kind in stuck[:MAX_CANDIDATES]:
            point = replace(self.stopped, event=event, kind=kind, before=configs)
            other = Diagnoser(self._validation, point, self._logs)
            try:
                with self._limiting_work():
                    refusals, broken = other.find_reasons()
            except _TooMuchWork:
                refusals = broken = []
            if _lacks_message(broken or refusals) and not _lacks_message(notes):
                continue  # it rather waits for the rejected line
            writers |= other.reasons.list_writers(broken or refusals)
            if event is not self.stopped.event:
                reasons = other.reasons.describe(broken or refusals, 1)
                suspect = Suspect(event.place, other.reasons.reads_as(event, kind), reasons)
                others.append(suspect._asdict())
        return others

    def _run_other_nodes(self) -> tuple[list[Config], Events]:
        """Lets the events happen that may precede the rejected one, as far as they can.

        Returns the configurations then, and the events that would be next but fail.
        """
        stopped = self.stopped
        configs = self.configs
        waiting = sorted([(stopped.event, stopped.kind), *stopped.ahead], key=lambda x: x[0].seq)
        may_wait = self.search.order.may_wait
        with suppress(_TooMuchWork), self._limiting_work():
            while self.search.reorders:
                ready = [
                    x
                    for n, x in enumerate(waiting)
                    if all(may_wait(e, x[0]) for e, _ in waiting[:n])
                ]
                for event in ready:
                    if event[0] is not stopped.event and (after := self._happen(configs, [event])):
                        configs = after[:MAX_STATES]
                        waiting = [x for x in waiting if x is not event]
                        break
                else:
                    return configs, ready
        return configs, []

    def _find_disorder(self) -> list[str]:
        """Names a later line that contradicts its vector clock, as a possible cause.

        A shuffled log is often rejected before the first such line.
        """
        if self.stopped.event.clock_error or not self.search.order.binding.order.checks_clocks:
            return []
        misplaced = (e for e, _ in self.stopped.later if e.clock_error)
        reason = f"may be the cause: it contradicts its vector clock{SHUFFLED}"
        return [f"{e.place} {reason}" for e in islice(misplaced, 1)]

    def _find_limits(self) -> Iterator[str]:
        """Lifts all limits of a silent rule, and names those that the event needs lifted."""
        event = self.stopped.event, self.stopped.kind
        for n, rule in enumerate(self.search.rules.silent_rules):
            if event[0].is_end and not rule.when(event[0].data):
                if rule.is_counted:  # otherwise it is inferred, and has no rule in the binding
                    cure = "a further [[silent]] rule without `when` would allow it"
                    yield f"no silent {rule.silent.do} can follow the last line: {cure}"
                continue
            limits = _describe_limits(rule)
            if self._passes_without(n, set(limits), event):
                for key in list(limits):
                    if self._passes_without(n, limits.keys() - {key}, event):
                        del limits[key]
                if limits:
                    how = ", and ".join(limits.values())
                    what = "the end" if event[0].is_end else "this line"
                    yield f"{what} would pass after a silent step {rule.silent.do} {how}"

    def _passes_without(self, n: int, limits: set[str], event: RuledEvent) -> bool:
        """Tries an event without some limits of a silent rule, in a bounded search."""
        search = self._validation.search(False)
        search.keep_few(MAX_SILENT_STATES)
        search.postponing = Postponing(search.rules, search.make_footprints(False), False)
        rule = search.rules.silent_rules[n]
        budgets: dict[str, Any] = dict.fromkeys(limits & {"run", "limit"}, NO_LIMIT)
        rule.silent = replace(rule.silent, **budgets)
        rule.plan = without_names(rule.plan, _list_named(rule) if "args" in limits else [])
        if "when" in limits:
            rule.when = lambda _: True
        with suppress(UsageError):
            kind = search.rules.kind(event[0])
            decoded = kind and search.decode(self.configs, event[0], kind)
            return bool(decoded and search.happen(self.configs, decoded))
        return False

    def _describe_writers(self, writers: set[Writer]) -> list[BlamedLine]:
        """The last lines that changed what the reason reads. Old ones are read again."""
        shown = sorted(writers, key=Writer.rank)[-MAX_CANDIDATES:]
        positions = [writer.position for writer in shown]
        stopped = self.stopped
        known = [*(p.event for p in stopped.past), stopped.event, *(e for e, _ in stopped.later)]
        events = {e.seq: e for e in known}
        if self._logs and not events.keys() >= set(positions):
            self._validation.follow(False)
            order = self._validation.search(False).order
            order.max_read_ahead = self.search.order.max_read_ahead
            first = islice(order.events(self._logs), positions[-1] + 1)
            with suppress(UsageError):
                events |= {e.seq: e for e in first if e.seq in positions}
        found = [(x, events[x.position]) for x in shown if x.position in events]
        return [BlamedLine(e, self._name_writer(x, e)) for x, e in found]

    def _name_writer(self, writer: Writer, e: LogEvent) -> str:
        if writer.hidden:
            steps = "; ".join(starmap(self.reasons.name_hidden_step, writer.hidden))
            return f"before {e.origin}, without a line: {steps}"
        kind = self.search.rules.kind(e)
        return f"{e.origin}  {self.reasons.name_steps(e, kind) if kind else ''}"

    def _last_events(self) -> list[BlamedLine]:
        """The last events of the same node, or of all nodes if the binding names none."""
        node = self.stopped.event.node
        own = [p for p in self.stopped.past if node is None or p.event.node == node]
        return [
            BlamedLine(p.event, f"{p.event.origin}  {self.reasons.name_steps(p.event, p.kind)}")
            for p in own[-3:]
        ]

    # ── remedies ──

    def _remedies(self) -> Iterator[tuple[str, bool]]:
        """Yields up to four remedies, each as its text and whether it blames the order of the log.

        Each `_try_` method gets the rejected event and the events ahead, and yields such pairs. The
        texts are phrases such as "run.log:7 happening before it".
        """
        event = self.stopped.event, self.stopped.kind
        after = self.stopped.ahead
        tests = [
            self._try_swap,
            self._try_earlier,
            self._try_free_arguments,
            self._try_missing_step,
            self._try_drop,
        ]
        tests = [self._try_missing_step] if event[0].is_end else tests
        remedies = [x for test in tests for x in islice(test(event, after), 2)]
        yield from list(dict.fromkeys(remedies))[:4]

    def _try_swap(self, event: RuledEvent, after: Events) -> Iterator[tuple[str, bool]]:
        """Tries to move one of the later events before the rejected one."""
        for i, (f, kind) in enumerate(after[:8]):
            if self._explains(self.configs, [(f, kind), event], [*after[:i], *after[i + 1 :]]):
                overtaken = [event[0], *(e for e, _ in after[:i])]
                yield f"{f.place} happening before it", _on_other_nodes(f, overtaken)
                return

    def _try_earlier(self, event: RuledEvent, after: Events) -> Iterator[tuple[str, bool]]:
        """Tries to move the rejected event before some of the earlier ones."""
        past = self.stopped.past
        for i in range(1, min(8, len(past)) + 1):
            between = [(p.event, p.kind) for p in past[-i:]]
            # Only configurations without postponed events serve as a start, so the events that are
            # left after `between` are exactly those that were read later.
            start = [c for c in past[-i].before if not c.waiting][:MAX_STATES]
            if self._explains(start, [event, *between], self.stopped.later):
                earlier = [e for e, _ in between]
                yield (
                    f"this happening before {earlier[0].place}",
                    _on_other_nodes(event[0], earlier),
                )
                return

    def _try_free_arguments(self, event: RuledEvent, after: Events) -> Iterator[tuple[str, bool]]:
        """Tries to let the silent steps take any arguments.

        The binding's table [names] can give their parameters values from the fields of the line.
        The `plan` of each silent rule, its calls of actions, is freed from these for one trial.
        """
        for rule in self.search.rules.silent_rules:
            names = _list_named(rule)
            if not names:
                continue
            declared = rule.plan
            rule.plan = without_names(declared, names)
            try:
                helps = self._explains(self.configs, [event], after)
            finally:
                rule.plan = declared
            if helps:
                text = (
                    f"a silent step {rule.silent.do} with other arguments than [names] reads from "
                    "this line"
                )
                yield f"{text}: {_write_open_arguments(rule)} allows any", False

    def _try_missing_step(self, event: RuledEvent, after: Events) -> Iterator[tuple[str, bool]]:
        """Tries a hidden step before the event: each enabled action, and each fault that the
        binding could declare, such as a crash."""
        start = self._find_start()
        for step in chain(
            self.reasons.steps(start, event[0], self.search.machine.actions),
            self.reasons.faults(start, event[0]),
        ):
            broken = self.search.machine.find_violation(start.state, step.after.state)
            if broken is None and self._explains([step.after], [event], after):
                yield f"a step before it that left no line: {step.label}", False

    def _try_drop(self, event: RuledEvent, after: Events) -> Iterator[tuple[str, bool]]:
        """Tries to leave out the rejected event."""
        # A configuration with a record in `killed` has assumed a hidden last step before a restart.
        # If the dropped event is that restart, the step has lost its reason, so the configuration
        # is left out.
        configs = [
            c for c in self.configs if all(g.restart.event.seq != event[0].seq for g in c.killed)
        ]
        if len(after) >= 2 and self._explains(configs, [], after):
            n = min(LATER_EVENTS, len(after))
            yield f"this line not being there: the next {n} are explained without it", False


def _list_named(rule: SilentRule) -> list[str]:
    return sorted({name for call in calls_in([rule.plan]) for name in call.named})


def _write_open_arguments(rule: SilentRule) -> str:
    arguments = ", ".join(f'{name} = "missing"' for name in _list_named(rule))
    return f"`args = {{ {arguments} }}`"


def _describe_limits(rule: SilentRule) -> dict[str, str]:
    """How a step can exceed each key of its rule."""
    return {
        "when": f'despite `when = "{rule.silent.when}"`',
        "limit": f"beyond `limit = {rule.silent.limit}`",
        "run": f"beyond `run = {rule.silent.run}`",
        "args": f"with {_write_open_arguments(rule)}",
    }


def _lacks_message(notes: list[RejectionNote]) -> bool:
    return bool(notes) and all(note.kind == "received" for note in notes)


def _waits_for(c: Config, positions: set[int]) -> bool:
    """Has a configuration postponed one of the events at these positions?"""
    return any(w.decoded.event.seq in positions for w in c.waiting)


def _on_other_nodes(e: LogEvent, others: list[LogEvent]) -> bool:
    """Could a log have misordered e relative to `others`?

    Not if one is from e's node, as a node logs in its own order.
    """
    return e.node is None or all(other.node != e.node for other in others)


def describe_suspect(validation: Validation) -> Suspect | None:
    """It uses a search of its own, so that those at work are not disturbed."""
    validation = validation.find_furthest()
    event, configs = validation.furthest.find_shown()
    if event is None:
        return None
    search = validation.search(False)
    search.keep_few()
    rule = search.rules.kind(event)
    assert rule
    stopped = StopPoint(event, rule, configs, [], [], [], search)
    diagnoser = Diagnoser(validation, stopped, [])
    notes, broken = diagnoser.find_reasons()  # neither it nor `describe` raises UsageError
    reasons = diagnoser.reasons.describe(broken or notes, 1)
    return Suspect(event.place, diagnoser.reasons.reads_as(event, rule), reasons)


def locate_rejection(result: LogResult, logs: list[Log]) -> Diagnosis:
    """Names the rejected event only, for when the search for reasons was stopped."""
    stopped = result.stopped
    assert stopped
    event = stopped.event
    reads_as = result.validation.make_reasons(stopped, logs).reads_as(event, stopped.kind)
    reasons = ["the rejection is certain, but the search for its reasons was stopped"]
    line = dict(event.lines[0].data)
    return Diagnosis(event.place, line, reads_as, "behaviour", reasons, [], [], [], [], [])


def diagnose(result: LogResult, logs: list[Log]) -> Diagnosis:
    """Explains why a log is rejected."""
    taken = result.search.statistics.actions.copy()
    ignored = result.rules.ignored.copy()
    may_be_order = not (result.validation.compares_states or result.search.refuted)
    assert result.stopped
    try:
        diagnosis = Diagnoser(result.validation, result.stopped, logs).diagnose()
        if may_be_order:
            diagnosis.order = OtherOrders(result.validation, result.stopped, logs).advise()
        return diagnosis
    finally:
        result.search.statistics.actions = taken  # the steps that were only tried are no coverage
        result.rules.ignored = ignored
        result.search.next_pause = inf
