"""Remembers the furthest event at which a search is stuck.

One explanation reaches a wrong line long before all others are ruled out. But most such *dead ends*
are due to a wrong guess in an earlier line. So a line is shown as a *suspect* only after a search
has tried the alternatives, and all that is missing is the proof that there are no others. If that
takes long, the line at which the first, cheap search has failed stands in.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from spectrace.logs.events.event import LogEvent
from spectrace.logs.validation.configs import Config
from spectrace.logs.validation.search import LogSearch


@dataclass
class Furthest:
    position: int = 0  # some search has explained all events before it
    dead_end: LogEvent | None = None
    configs: list[Config] = field(default_factory=list)  # in which that event fails
    last: LogEvent | None = None  # the furthest that some search has passed, to show progress
    accused: int = -1  # a position
    # Where the search that spares silent steps has failed. Earlier events may still have waited.
    spared: tuple[LogEvent | None, list[Config]] = (None, [])
    first: tuple[LogEvent, list[Config]] | None = None  # where the cheap search has failed
    reading: tuple[LogSearch, LogEvent] | None = None  # the leading search, and its latest event

    @property
    def suspect(self) -> LogEvent | None:
        return self.dead_end if self.position == self.accused and not self.is_passed() else None

    @property
    def has_dead_end(self) -> bool:
        return bool(self.dead_end or self.first or self.spared[0])

    def find_shown(self) -> tuple[LogEvent | None, list[Config]]:
        """The suspect for the user, and the configurations in which it fails."""
        event, _ = self.spared
        is_open = event and event.seq >= max(self.position, self.last.seq + 1 if self.last else 0)
        return self.spared if is_open and not self.suspect else (self.suspect, self.configs)

    def suspect_first(self) -> None:
        """Lets the failure of the cheap search count, since a better suspect takes long."""
        if self.first and not self.spared[0]:
            self.spared = self.first
        self.first = None

    def is_passed(self) -> bool:
        """Has the solver a model for the dead end, which it has yet to replay?"""
        return self.last is not None and self.last.seq >= self.position

    def accuse(self, event: LogEvent, stuck: list[Config]) -> None:
        """Makes an event the suspect, unless another search has passed it."""
        if event.seq >= self.position:
            self.accused = event.seq
        self.note_dead_end(event, stuck)

    def note_dead_end(self, event: LogEvent, stuck: list[Config]) -> None:
        if event.seq >= self.position:
            self.position = event.seq
            self.dead_end = event
            self.configs = [replace(stuck[0], waiting=())]

    def note_passed(self, event: LogEvent) -> None:
        if self.last is None or event.seq > self.last.seq:
            self.last = event

    def note(self, search: LogSearch, event: LogEvent, stuck: list[Config]) -> None:
        """Notes that a search has read an event, which it could not pass from `stuck`, if any."""
        if search.statistics.is_void or search.order.gave_up_waiting:
            return
        if search.all_orders:  # it may leave out the properties, so it can only clear a suspect
            if self.first and search.failures.first_open > self.first[0].seq:
                self.first = None
            if self.spared[0] and search.failures.first_open > self.spared[0].seq:
                self.spared = None, []
            self.dead_end = None if search.failures.first_open > self.position else self.dead_end
            return
        position = event.seq if stuck else event.seq + 1
        if search.reorders:  # an earlier event may still wait
            position = search.failures.first_open
            stuck = stuck if event.seq == position else []
            if (failure := search.failures.by_position.get(position)) and failure.is_first:
                event, stuck = failure.decoded.event, failure.configs
        if position > event.seq:
            self.note_passed(event)
        if position > self.position:
            self.position = position
            self.dead_end = None
        if stuck and position == self.position and not self.dead_end:
            self.dead_end = event
            self.configs = [replace(stuck[0], waiting=())]
