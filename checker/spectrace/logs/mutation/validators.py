"""Validations that can be copied while they run, for `spectrace mutate`.

A *mutant* is a log with one small change. It shares a validation with the original log up to the
first difference, and continues in a copy. `LogValidator` does this with the search of
../validation/. Its whole progress is a list of *configurations*, the states of the spec that the
events so far allow, so a copy shares the search and only keeps its own list. Records of
`spectrace run` have another validator, in `spectrace_impl`.

Invariant: copies do not affect each other.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import count
from math import inf
from typing import Any, Protocol

from spectrace.core.interface.errors import UsageError
from spectrace.logs.events.event import LogEvent, make_end_event
from spectrace.logs.events.order import Ordering
from spectrace.logs.files.lines import LogLine
from spectrace.logs.validation.configs import Config
from spectrace.logs.validation.failures import EventFailures
from spectrace.logs.validation.rules import BindingRules, DecodedEvent
from spectrace.logs.validation.search import LogSearch
from spectrace.logs.validation.validate import Validation

UNREADABLE = count()  # the contents of events that cannot be decoded: each is unequal to all others


class Validator(Protocol):
    """Checks the events of a log one by one."""

    order: Ordering
    cheap_copies: bool  # a copy can be kept for every event of the log

    def take(self, event: LogEvent) -> bool:
        """Takes an event; False if it is rejected."""

    def end(self) -> bool:
        """Can the log end here?"""

    def copy(self) -> Validator: ...

    def same(self, other: Any) -> bool:
        """Will both accept the same further events?"""

    def content(self, event: LogEvent) -> Any:
        """The decoded content of an event: equal for two events that mean the same."""

    def title(self, event: LogEvent) -> str:
        """The kind of event, for reports."""

    def has_restart(self, events: list[LogEvent]) -> bool:
        """Does a killed process restart in these events? Its last step may have left no line."""

    def is_rejection_final(self, has_restart: bool) -> bool:
        """Would a complete search of the whole log confirm the last rejection?"""


class LogValidator:
    """Validates a log with a binding.

    `frontier`: the configurations that explain the events so far.
    `acted`: the nodes that have had an event, not counting events that set variables.
    """

    cheap_copies = True

    def __init__(
        self, search: LogSearch, frontier: list[Config], acted: frozenset[Any] = frozenset()
    ) -> None:
        self.search = search
        self.frontier = frontier
        self.acted = acted
        self.order = search.order
        self.is_refuted = False  # the last event is wrong in every order and state

    @classmethod
    def of(cls, validation: Validation, thorough: bool) -> LogValidator:
        search = validation.search(thorough)
        search.order.max_read_ahead = inf  # the lines are in memory anyway
        return cls(search, validation.start(search))

    def copy(self) -> LogValidator:
        """Returns a copy, and clears what an earlier mutant has left in the shared search."""
        self.search.statistics.cut = ""
        self.search.failures = EventFailures()
        self.search.statistics.is_void = False
        return LogValidator(self.search, self.frontier, self.acted)

    def take(self, event: LogEvent) -> bool:
        # The search is shared, so it is told which nodes have acted in this copy. The position -1
        # is before every event.
        self.search.acted = dict.fromkeys(self.acted, -1)
        try:
            kind = self.search.rules.kind(event)  # the rule of the binding; None if it is ignored
            if kind is None:
                return True
            self.frontier = self.search.advance(self.frontier, event, kind)
        except UsageError:
            self.is_refuted = True
            return False
        self.is_refuted = self.search.refuted
        if self.search.statistics.is_void:  # only a new search can continue from here
            return False
        if kind.acts:
            self.acted |= {event.node}
        return bool(self.frontier)

    def end(self) -> bool:
        search = self.search
        frontier = self.frontier
        if search.rules.end:
            event = make_end_event(LogLine("", 0, {}), search.position + 1)
            frontier = search.advance(frontier, event, search.rules.end)
        return bool(frontier and search.finish(frontier))

    def has_restart(self, events: list[LogEvent]) -> bool:
        try:
            return any(map(self.search.rules.is_restart, events))
        except UsageError:
            return True

    def is_rejection_final(self, has_restart: bool) -> bool:
        if self.is_refuted:
            return True
        search = self.search
        # The search has hit a limit, or has made an assumption that turned out false.
        if search.statistics.cut or search.statistics.is_void:
            return False
        if search.reorders or has_restart:  # the complete search needs to look ahead
            return False
        return search.thorough or not search.rules.silent_rules

    def same(self, other: LogValidator) -> bool:
        if self.acted != other.acted:
            return False
        return _frontier_key(self.frontier) == _frontier_key(other.frontier)

    def content(self, event: LogEvent) -> Any:
        rules = self.search.rules
        try:
            kind = rules.kind(event)
            if kind is None:
                return None
            contents = _contents(rules, rules.decode(event, kind))
            return id(kind), event.node, event.clock, event.time, *contents
        except UsageError:
            return next(UNREADABLE)

    def title(self, event: LogEvent) -> str:
        try:
            kind = self.search.rules.kind(event)
        except UsageError:
            return "unreadable"
        return kind.title if kind else "ignored"


def _frontier_key(frontier: Iterable[Config]) -> set[Any]:
    """Returns a value that is equal for two lists of configurations that will behave alike.

    It has their states, messages in flight, counts of silent steps, and postponed events.
    """
    return {
        (
            tuple(c.state.values()),
            c.in_flight,
            c.used,
            tuple(id(w.decoded.event.lines[0]) for w in c.waiting),
        )
        for c in frontier
    }


def _contents(rules: BindingRules, decoded: DecodedEvent) -> Any:
    """Everything that an event says: compared values, messages, and arguments of steps."""
    steps = []
    for plan in decoded.kind.plans:
        for item in plan:
            repeats = item.count(decoded.event.data) if item.count else 1
            rounds = range(repeats) if isinstance(repeats, int) else ()
            arguments = [[rules.arguments(decoded, call, i) for i in rounds] for call in item.calls]
            steps.append((repeats, arguments))
    before = [(id(comparison), value) for comparison, value in decoded.before]
    after = [(id(comparison), value) for comparison, value in decoded.after]
    assigned = [(id(target), value) for target, value in decoded.sets]
    messages = decoded.received, decoded.sent, decoded.calls
    return decoded.env, before, after, messages, assigned, steps
