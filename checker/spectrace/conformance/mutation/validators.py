"""Validations that can be copied while they run.

The original log and a mutant share a validation up to the first difference.

`LogValidator` uses a binding, `RecordValidator` a record of `spectrace run`.
Invariant: copies do not affect each other.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import count
from typing import Any, Protocol

from spectrace.base.errors import UsageError
from spectrace.conformance.events.event import LogEvent
from spectrace.conformance.events.order import Ordering
from spectrace.conformance.records.record import LineRejected, Replay
from spectrace.conformance.validation.configs import Config
from spectrace.conformance.validation.failures import EventFailures
from spectrace.conformance.validation.rules import BindingRules, DecodedEvent
from spectrace.conformance.validation.search import LogSearch
from spectrace.conformance.validation.validate import Validation

UNREADABLE = count()  # the contents of events that cannot be decoded: each is unequal to all others


class Validator(Protocol):
    """Takes events one by one."""

    order: Ordering
    cheap_copies: bool  # a copy can be kept for every event of the log

    def take(self, e: LogEvent) -> bool:
        """Takes an event; False if it is rejected."""

    def end(self) -> bool:
        """Can the log end here?"""

    def copy(self) -> Validator: ...

    def same(self, other: Any) -> bool:
        """Will both accept the same further events?"""

    def content(self, e: LogEvent) -> Any:
        """The decoded content of an event: equal for two events that mean the same."""

    def title(self, e: LogEvent) -> str:
        """The kind of event, for reports."""

    @property
    def cut(self) -> str:
        """The limit that the search reached, so that a rejection may be wrong; empty if it reached
        none.
        """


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

    @classmethod
    def of(cls, validation: Validation, thorough: bool) -> LogValidator:
        search = validation.search(thorough)
        return cls(search, validation.start(search))

    def copy(self) -> LogValidator:
        self.search.statistics.cut = ""
        self.search.failures = EventFailures()
        return LogValidator(self.search, self.frontier, self.acted)

    def take(self, e: LogEvent) -> bool:
        self.search.acted = dict.fromkeys(self.acted, -1)
        try:
            kind = self.search.rules.kind(e)
            if kind is None:
                return True
            self.frontier = self.search.advance(self.frontier, e, kind)
        except UsageError:
            return False
        if not kind.sets:
            self.acted |= {e.node}
        return bool(self.frontier)

    def end(self) -> bool:
        return bool(self.search.finish(self.frontier))

    @property
    def cut(self) -> str:
        return self.search.statistics.cut

    def same(self, other: LogValidator) -> bool:
        return self.acted == other.acted and _frontier_key(self.frontier) == _frontier_key(
            other.frontier
        )

    def content(self, e: LogEvent) -> Any:
        rules = self.search.rules
        try:
            kind = rules.kind(e)
            return (
                None
                if kind is None
                else (id(kind), e.node, e.clock, e.time, *_contents(rules, rules.decode(e, kind)))
            )
        except UsageError:
            return next(UNREADABLE)

    def title(self, e: LogEvent) -> str:
        try:
            kind = self.search.rules.kind(e)
        except UsageError:
            return "unreadable"
        return kind.title if kind else "ignored"


def _frontier_key(frontier: Iterable[Config]) -> set[Any]:
    return {
        (
            tuple(c.state.values()),
            c.in_flight,
            c.used,
            tuple(id(w.decoded.event.lines[0]) for w in c.waiting),
        )
        for c in frontier
    }


def _contents(rules: BindingRules, o: DecodedEvent) -> Any:
    """Everything that an event says: compared values, messages, and arguments of steps."""
    steps = []
    for item in (item for plan in o.kind.plans for item in plan):
        n = item.count(o.event.data) if item.count else 1
        rounds = range(n) if isinstance(n, int) else ()
        steps.append((n, [[rules.arguments(o, call, i) for i in rounds] for call in item.calls]))
    looks = [[(id(look), v) for look, v in wanted] for wanted in (o.before, o.after)]
    return o.env, looks, o.received, o.sent, [(id(s), v) for s, v in o.sets], steps


class RecordValidator:
    """Validates a record."""

    cut = ""
    cheap_copies = False

    def __init__(self, replay: Replay, order: Ordering) -> None:
        self.replay = replay
        self.order = order

    def copy(self) -> RecordValidator:
        return RecordValidator(self.replay.copy(), self.order)

    def take(self, e: LogEvent) -> bool:
        try:
            self.replay.line(e)
        except (LineRejected, UsageError):
            return False
        return True

    def end(self) -> bool:
        try:
            self.replay.finish()
        except LineRejected:
            return False
        return True

    def same(self, other: RecordValidator) -> bool:
        return bool(self.replay.position() == other.replay.position())

    def content(self, e: LogEvent) -> Any:
        """The replay's state after the event, which determines everything else in the line."""
        after = self.copy()
        return (after.replay.position(), after.title(e)) if after.take(e) else next(UNREADABLE)

    def title(self, e: LogEvent) -> str:
        return str(e.data.get("action") or e.data.get("event"))


__all__ = ["LogValidator", "RecordValidator", "Validator"]
