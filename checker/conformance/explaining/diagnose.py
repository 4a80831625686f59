"""Explains why no step explains an event: what blocks each candidate, what was expected, what is possible, and what would help.

The search runs again from the last configurations and takes notes, so the reasons are those of the actual search.  Then small
changes of the log are tried: a line removed, two lines swapped, a step that left no line.  Those that help are reported.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import chain
from typing import Any

from spectrace.checker.conformance.events.event import Event
from spectrace.checker.conformance.events.expressions import MISSING
from spectrace.checker.conformance.explaining.configs import Config, Note
from spectrace.checker.conformance.explaining.reasons import Reasons
from spectrace.checker.conformance.explaining.search import Search
from spectrace.checker.conformance.explaining.validate import Result, Stopped
from spectrace.checker.conformance.logs.lines import Log
from spectrace.checker.settings import Mistake

MAX_STATES = 4  # configurations that a diagnosis starts from
MAX_CANDIDATES = 6
LATER_EVENTS = 6  # a remedy counts if it also explains this many later events


@dataclass
class Diagnosis:
    """The explanation of a rejection.

    `reads_as`: the rule of the binding that matches the line.  `about`: "behaviour", "order" or "property".  `different`: the
    values in which spec and log differ.  `enabled`: steps that were possible instead.  `before`: the last events of the node.
    `related`: where the received message was sent.  `remedies`: changes of the log that would explain the event."""

    place: str
    line: dict[str, Any]
    reads_as: str
    about: str
    reasons: list[str]
    different: list[dict[str, Any]]
    enabled: list[str]
    before: list[str]
    related: list[str]
    remedies: list[str]
    property: str | None = None
    expected: dict[str, Any] = field(default_factory=dict)


class NoProperties:
    """Stands in for the properties when they are not to be checked."""

    def breach(self, *_: object) -> None:
        return None


class Diagnoser:
    """Diagnoses one rejection."""

    def __init__(self, result: Result, logs: list[Log]) -> None:
        assert result.stopped
        self.result, self.stopped, self.logs = result, result.stopped, logs
        self.search: Search = result.stopped.search
        self.reasons = Reasons(self.search)
        self.configs = self.stopped.before[:MAX_STATES]

    def diagnose(self) -> Diagnosis:
        s = self.stopped
        notes, broken = self._reasons()
        remedies = list(self._remedies())
        related, order = self._related()
        about = "property" if broken else "order" if order or s.event.clock_error or any(r[1] for r in remedies) else "behaviour"
        reasons, different = self.reasons.describe(notes, s, MAX_CANDIDATES)
        if broken:
            reasons, _ = self.reasons.describe(broken, s, MAX_CANDIDATES)
        return Diagnosis(
            s.event.place,
            dict(s.event.lines[0].data),
            self.reasons.reads_as(s.event, s.kind),
            about,
            reasons,
            different,
            self.reasons.enabled(self.configs[0], s.event),
            self._last_events(),
            related,
            [r[0] for r in remedies],
            next((n.what[0].property.name for n in broken), None),
        )

    def _reasons(self) -> tuple[list[Note], list[Note]]:
        """Why steps do not explain the event; and the properties violated by steps that would."""
        saved = self.search.properties, self.search.start_violates
        self.search.properties, self.search.start_violates = NoProperties(), False  # type: ignore[assignment]
        try:
            notes, found = self._notes()
        finally:
            self.search.properties, self.search.start_violates = saved
        if not found:
            return notes, []
        broken = [n for n in self._notes()[0] if n.kind == "property"]
        return notes, [n for n in broken if any(n.state == c.state for c in found)] or broken

    def _notes(self) -> tuple[list[Note], list[Config]]:
        """Reruns the search on the rejected event.  Returns the notes on failing steps, and the configurations reached."""
        self.search.notes, e = [], self.stopped.event
        try:
            found = self._try(self.configs, e)
            return self.search.notes, [c for c in found if all(w is not e for w, _ in c.waiting)]
        finally:
            self.search.notes = None

    def _try(self, configs: list[Config], e: Event) -> list[Config]:
        """The configurations that explain an event; none if it cannot be read."""
        try:
            kind = self.search.rules.kind(e)
            return self.search.advance(configs, e, kind) if kind else configs
        except Mistake:
            return []

    def _follow(self, configs: list[Config], events: list[Event]) -> int:
        """How many of these events are explained in a row; 0 if the rejected event still waits at the end."""
        for n, e in enumerate(events):
            configs = self._try(configs, e)
            if not configs:
                return n
        explained = any(all(e is not self.stopped.event for e, _ in c.waiting) for c in configs)
        return len(events) if explained else 0

    # ── context ──

    def _last_events(self) -> list[str]:
        """The last events of the same node, or of all nodes if the binding names none."""
        node = self.stopped.event.node
        own = [p for p in self.stopped.past if node is None or p.event.node == node]
        return [self.reasons.past(p.event, p.kind) for p in own[-3:]]

    def _related(self) -> tuple[list[str], bool]:
        """A text that says which line sends the received message, and whether that line comes after the one that receives it."""
        m = self.search.rules.messages
        got = m.received(self.stopped.event) if m.id else None
        if got is None or got.id is MISSING or not m.sends:
            return [], False
        for log in self.logs:
            for line in log:
                sent = m.sent(Event([line], line.data)) or []
                if any(x.id == got.id for x in sent):
                    late = line.file == self.stopped.event.lines[0].file and line.number > self.stopped.event.lines[0].number
                    return [f"{line.place} sends it ({got.id})" + (", after it is received here" if late else "")], late
        return [f"no line of the log sends it ({got.id})"], False

    # ── remedies ──

    def _remedies(self) -> Iterator[tuple[str, bool]]:
        """Pairs: what would explain the event, and whether that concerns the order."""
        e, after = self.stopped.event, [f for f, _ in self.stopped.ahead]
        tests = [self._swapped(e, after), self._earlier(e), self._missing(e, after), self._dropped(e, after)]
        found = [x for t in tests for x in list(t)[:2]]
        yield from found[:4]

    def _swapped(self, e: Event, after: list[Event]) -> Iterator[tuple[str, bool]]:
        """Tries to move one of the later events before the rejected one."""
        for i, f in enumerate(after[:8]):
            rest = [*after[:i], *after[i + 1 :]]
            if self._follow(self.configs, [f, e, *rest[:LATER_EVENTS]]) >= 2 + min(LATER_EVENTS, len(rest)):
                yield f"{f.place} happening before it", _on_other_nodes(f, [e, *after[:i]])
                return

    def _earlier(self, e: Event) -> Iterator[tuple[str, bool]]:
        """Tries to move the rejected event before some of the earlier ones."""
        past = self.stopped.past
        for i in range(1, min(8, len(past)) + 1):
            between = [p.event for p in past[-i:]]
            if self._follow(past[-i].before[:MAX_STATES], [e, *between]) == i + 1:
                yield f"this happening before {between[0].place}", _on_other_nodes(e, between)
                return

    def _missing(self, e: Event, after: list[Event]) -> Iterator[tuple[str, bool]]:
        """Tries a step that left no line."""
        ways = chain(self.reasons.steps(self.configs[0], e), self.reasons.faults(self.configs[0], e))
        for label, config in ways:
            broken = self.stopped.search.properties.breach(self.configs[0].state, config.state)
            if broken is None and self._follow([config], [e, *after[:LATER_EVENTS]]) >= 1 + min(LATER_EVENTS, len(after)):
                yield f"a step before it that left no line: {label}", False

    def _dropped(self, e: Event, after: list[Event]) -> Iterator[tuple[str, bool]]:
        """Tries to leave out the rejected event."""
        if len(after) >= 2 and self._follow(self.configs, after[: 2 * LATER_EVENTS]) >= min(2 * LATER_EVENTS, len(after)):
            yield f"this line not being there: the next {min(2 * LATER_EVENTS, len(after))} are explained without it", False


def _on_other_nodes(e: Event, others: list[Event]) -> bool:
    """Could a log have misordered e relative to `others`?  Not if one is from e's node, as a node logs in its own order."""
    return e.node is None or all(o.node != e.node for o in others)


def diagnose(result: Result, logs: list[Log]) -> Diagnosis:
    """Explains why a log is rejected."""
    return Diagnoser(result, logs).diagnose()


__all__ = ["Diagnosis", "Stopped", "diagnose"]
