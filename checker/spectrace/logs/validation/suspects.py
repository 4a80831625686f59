"""Remembers the furthest event at which a search is stuck.

One explanation reaches a wrong line long before all others are ruled out. That line is a *suspect*:
it is shown early, but a different explanation of the lines before it may yet get past it.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from spectrace.logs.events.event import LogEvent
from spectrace.logs.validation.configs import Config
from spectrace.logs.validation.search import LogSearch


@dataclass
class Furthest:
    position: int = 0  # some search has explained all events before it
    suspect: LogEvent | None = None
    configs: list[Config] = field(default_factory=list)  # in which the suspect fails

    def note(self, search: LogSearch, event: LogEvent, stuck: list[Config]) -> None:
        """Notes that a search has read an event, which it could not pass from `stuck`, if any."""
        if search.statistics.is_void or search.order.gave_up_waiting:
            return
        if search.all_orders:  # it may leave out the properties, so it can only clear a suspect
            self.suspect = None if search.failures.first_open > self.position else self.suspect
            return
        position = event.seq if stuck else event.seq + 1
        if search.reorders:  # an earlier event may still wait
            position = search.failures.first_open
            stuck = stuck if event.seq == position else []
            if (failure := search.failures.by_position.get(position)) and failure.is_first:
                event, stuck = failure.decoded.event, failure.configs
        if position > self.position:
            self.position = position
            self.suspect = None
        if stuck and position == self.position and not self.suspect:
            self.suspect = event
            self.configs = [replace(stuck[0], waiting=())]
