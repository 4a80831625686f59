"""Validates a log against a spec with a binding.  The verdict is accept, reject with a diagnosis, or inconclusive at a limit.

The log is streamed, and read again if the cheap search rejects it.  Only the frontier and the last events are kept.
"""

from __future__ import annotations

import time
from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import islice
from pathlib import Path
from typing import Any

from spectrace.checker.conformance.events.binding import Binding
from spectrace.checker.conformance.events.event import Event
from spectrace.checker.conformance.events.expressions import Reader
from spectrace.checker.conformance.events.order import Ordering
from spectrace.checker.conformance.events.toml_file import TomlFile, read_toml
from spectrace.checker.conformance.explaining.configs import Config
from spectrace.checker.conformance.explaining.in_flight import InFlight
from spectrace.checker.conformance.explaining.instance import instance_for
from spectrace.checker.conformance.explaining.rules import EventRule, Rules
from spectrace.checker.conformance.explaining.search import Search
from spectrace.checker.conformance.following.layered import layered
from spectrace.checker.conformance.following.properties import Properties, reads_network
from spectrace.checker.conformance.following.start import start_states
from spectrace.checker.conformance.following.steps import Machine
from spectrace.checker.conformance.logs.lines import Log
from spectrace.checker.core.instance import Instance
from spectrace.checker.core.model import Model
from spectrace.checker.exits import VERDICTS
from spectrace.checker.language import Phrases
from spectrace.checker.library import shipped_binding
from spectrace.checker.settings import Mistake

DIAGNOSIS_EVENTS = 48  # events kept for a diagnosis
READ_AHEAD = 24  # events read ahead for a diagnosis


@dataclass
class PastEvent:
    """An event that was explained, and the configurations before it."""

    event: Event
    kind: EventRule
    before: list[Config]


@dataclass
class Stopped:
    """Where the search stopped: the event that nothing explains, the configurations `before` it, and the events before (`past`)
    and after it (`ahead`)."""

    event: Event
    kind: EventRule
    before: list[Config]
    past: list[PastEvent]
    ahead: list[tuple[Event, EventRule]]
    search: Search
    left: bool = False  # the log ended with waiting events that no order explains


@dataclass
class Result:
    """The result of a validation.  verdict: "accept", "reject", "inconclusive".

    events: how many were read and not ignored.  explained: how many of these are explained.  explanations: the number of
    configurations at the end.  thorough: the second, thorough search gave the verdict.  why: the limit that made it
    inconclusive."""

    verdict: str
    instance: Instance
    binding: Binding
    rules: Rules
    search: Search
    lines: int = 0
    events: int = 0
    explained: int = 0
    explanations: int = 0
    stopped: Stopped | None = None
    thorough: bool = False
    seconds: float = 0.0
    why: str = ""
    interrupted: bool = False  # the user interrupted while the log was being followed
    diagnosis: Any = None
    warnings: list[str] = field(default_factory=list)
    fields: set[str] = field(default_factory=set)  # fields of the lines: `post`, `post.term`

    @property
    def exit(self) -> int:
        return VERDICTS[self.verdict]


class Validation:
    """One spec, one binding, some logs."""

    def __init__(self, model: Model, binding: Binding, logs: list[Log], instance: str | None = None) -> None:
        self.reader = Reader(binding.fields, binding)
        self.binding, self.logs = binding, logs
        self.slack: float | None = None
        self.outside = True  # may messages be kept outside of the states?
        self.instance = instance_for(model, binding, logs, self.reader, instance)
        self.phrases = Phrases(self.instance.model)
        for name in binding.skip:
            if name not in {p.name for p in self.instance.properties}:
                raise binding.mistake(f"{model.name} has no property `{name}`", name)

    def follow(self, on: bool) -> None:
        """Whether to wait for more lines at the end of the logs."""
        for log in self.logs:
            log.follow = on and not log.interrupted

    def run(self, follow: bool = False) -> Result:
        """The verdict.  With `follow`, waits for more lines until the log is rejected or the user interrupts.  Raises Mistake for
        an unreadable log or binding."""
        self.following = follow
        self.follow(follow)
        result = self._search(False)
        search, verdict = result.search, result.verdict
        if verdict != "accept" and search.reorders and not follow:
            self.slack = Ordering(self.binding, self.reader).disorder(self.logs)  # a limit for how long events wait
        if verdict == "reject" and (result.rules.silent_rules or (search.reorders and not search.lazy)):
            self.follow(self.following)
            result = self._search(True)
        elif self.slack is not None:
            result = self._search(False)
        return result

    def search(self, thorough: bool) -> Search:
        """A search from the beginning."""
        rules = Rules(self.binding, self.instance, self.reader, self.phrases)
        network_is_read = reads_network(self.instance, self.binding.skip)
        duplicates = any(a.kind == "duplication" for a in self.instance.actions)
        network_outside = (
            self.outside and rules.messages.paired and self.instance.network != "fifo" and not network_is_read and not duplicates
        )
        machine = Machine(self.instance, network_outside)
        properties = Properties(machine, self.binding.skip)
        order = Ordering(self.binding, self.reader)
        order.slack = self.slack
        return Search(rules, machine, properties, order, thorough)

    def _search(self, thorough: bool) -> Result:
        search = self.search(thorough)
        result = Result("accept", self.instance, self.binding, search.rules, search, thorough=thorough)
        started = time.perf_counter()
        try:
            return self._explain_events(search, result)
        finally:
            result.seconds = time.perf_counter() - started

    def _explain_events(self, search: Search, result: Result) -> Result:
        """Explains all events in turn."""
        frontier, past = self.start(search), deque[PastEvent](maxlen=DIAGNOSIS_EVENTS)
        events = self.events(search, result)
        last: tuple[Event, EventRule] | None = None
        for e, kind in events:
            found = search.advance(frontier, e, kind)
            if not found:
                self.follow(False)
                ahead = list(islice(_readable(events), READ_AHEAD))
                stopped = _postponed_cause(Stopped(e, kind, frontier, list(past), ahead, search))
                result.explained -= len(past) - len(stopped.past)
                return self._rejected(result, stopped)
            past.append(PastEvent(e, kind, frontier))
            if not kind.sets:
                search.acted.add(e.node)
            kind.seen += 1
            result.explained += 1
            frontier, last = found, (e, kind)
        done = search.frontier = search.finish(frontier)
        if not done and last:
            waits = frontier[0].waiting[0]
            return self._rejected(result, Stopped(*waits, frontier, list(past), [], search, left=True))
        result.explanations = len(done)
        return result

    def _rejected(self, result: Result, stopped: Stopped) -> Result:
        stopped.search.frontier = stopped.before
        result.verdict, result.stopped, result.explanations = "reject", stopped, len(stopped.before)
        if stopped.search.statistics.cut:
            result.verdict, result.why = "inconclusive", stopped.search.statistics.cut
        return result

    def start(self, search: Search) -> list[Config]:
        """The configurations before the first event."""
        used = (0,) * len(search.rules.silent_rules)
        states = islice(start_states(self.instance), self.binding.states + 1)
        found = [Config(layered(s), InFlight(), used) for s in states]
        if len(found) > self.binding.states:
            raise Mistake(f"{self.instance.model.name} has more than {self.binding.states:,} initial states here")
        valid = [c for c in found if search.properties.breach(None, c.state) is None]
        search.start_violates = not valid
        return valid or found

    def events(self, search: Search, result: Result) -> Iterator[tuple[Event, EventRule]]:
        """The events that are not ignored."""
        for e in search.order.events(self.logs):
            result.lines += len(e.lines)
            kind = search.rules.kind(e)
            if kind is not None:
                result.events += 1
                result.fields.update(p for line in e.lines for p in _paths(line.data))
                yield e, kind
        if not result.lines:
            raise Mistake(f"{', '.join(log.name for log in self.logs)}: there are no lines in it")


def _postponed_cause(s: Stopped) -> Stopped:
    """The first event that all explanations had to postpone, if there is one: it is the real cause of the rejection."""
    waits = [{e.seq for e, _ in c.waiting} for c in s.before]
    at = next((i for i, p in enumerate(s.past) if all(p.event.seq in w for w in waits)), None)
    if at is None:
        return s
    p, later = s.past[at], [(p.event, p.kind) for p in s.past[at + 1 :]]
    return Stopped(p.event, p.kind, p.before, s.past[:at], [*later, (s.event, s.kind), *s.ahead], s.search)


def _paths(data: dict[str, Any]) -> Iterator[str]:
    """The fields of a line, and those of objects in it."""
    for key, value in data.items():
        yield key
        if type(value) is dict:
            yield from (f"{key}.{k}" for k in value)


def _readable(events: Iterator[tuple[Event, EventRule]]) -> Iterator[tuple[Event, EventRule]]:
    """The events up to the first unreadable line.  The error is ignored, as these events only serve a diagnosis."""
    try:
        yield from events
    except Mistake:
        return


def binding_beside(spec: str, traces: list[str]) -> str:
    """The binding for a trace: `binding.toml`, or one named after the spec, in the trace's folder or the two above; otherwise the
    one shipped for the spec.  Another binding in the same folder wins if its `lines` match the trace.  Raises Mistake."""
    name = Path(spec).stem.split("/")[-1]
    for trace in traces:
        folder = Path(trace).resolve().parent if trace != "-" else Path.cwd()
        for place in (folder, *list(folder.parents)[:2]):
            for file in (place / "binding.toml", place / f"{name}.toml"):
                if file.is_file():
                    return str(_matching_binding(file, trace) or file)
    if known := shipped_binding(name):
        return str((_matching_binding(known, traces[0]) if traces else None) or known)
    hint = "give it with --binding; `spectrace docs validate` explains bindings"
    raise Mistake("there is no binding.toml beside the trace", hint)


def _matching_binding(file: Path, trace: str) -> Path | None:
    """A binding in the same folder whose `lines` match the first lines of a trace."""
    others = [p for p in sorted(file.parent.glob("*.toml")) if p != file]
    first = list(islice(Log(trace), 8)) if others and trace != "-" else []
    for p in others if first else ():
        try:
            wanted = TomlFile(str(p), read_toml(p)).data().get("lines")
        except Mistake:
            continue
        if isinstance(wanted, str) and any(map(Reader().read(wanted), (line.data for line in first))):
            return p
    return None


__all__ = ["Result", "Stopped", "Validation", "binding_beside"]
