"""Chooses the event to blame when no allowed order of a log's events is a behaviour of the spec.

In a single order, that is the first event that fails. With several (orders.py), most failures are
harmless: a receipt fails if it is tried before its send, and succeeds after it. So failures are
recorded as the search goes, and forgotten once some order explains the event and all before it. Of
those that remain, the report prefers one that is *due*: no later event could have helped it by
happening first.

The *position* of an event (`seq`) is its index in the order of reading. A *waiting* event has been
read, but is postponed in the order being tried.
"""

from __future__ import annotations

from spectrace.core.interface.runtime import dataclass
from spectrace.logs.validation.configs import Config, Waiting
from spectrace.logs.validation.rules import DecodedEvent


@dataclass
class EventFailure:
    """Nothing explains an event in these configurations, which have the same waiting events."""

    decoded: DecodedEvent
    configs: list[Config]
    position: int  # of the event that was read last at that time
    is_first: bool  # all events that were read before it have happened
    due: bool  # in some order, no later event could have helped it


class EventFailures:
    """The first failure of each event from `first_open` on.

    Some order explains all events before that position.
    """

    def __init__(self) -> None:
        self.first_open = 0
        self.by_position: dict[int, EventFailure] = {}

    def note_success(self, waiting: Waiting, position: int) -> None:
        """Records that some order explains the events up to a position, except the waiting ones."""
        first_open = waiting[0].decoded.event.seq if waiting else position + 1
        if first_open > self.first_open:
            self.first_open = first_open
            if self.by_position:
                self.by_position = {
                    n: failure for n, failure in self.by_position.items() if n >= first_open
                }

    def note_failure(
        self, decoded: DecodedEvent, configs: list[Config], position: int, due: bool
    ) -> None:
        if decoded.event.seq < self.first_open:  # another order has explained it
            return
        waiting = configs[0].waiting
        is_first = not waiting or waiting[0].decoded.event.seq > decoded.event.seq
        known = self.by_position.get(decoded.event.seq)
        due = due or (known is not None and known.due)
        # A failure after all earlier events have happened is easier for the user to follow.
        is_clearer = known is not None and is_first and not known.is_first
        if known is None or is_clearer:
            self.by_position[decoded.event.seq] = EventFailure(
                decoded, configs, position, is_first, due
            )
        else:
            known.due = due

    def note_due(self, decoded: DecodedEvent) -> None:
        """Records that no later event can help this waiting one."""
        if failure := self.by_position.get(decoded.event.seq):
            failure.due = True

    def prefer_others(self, explained: set[int]) -> None:
        """Forgets the failures of events that some order explains, unless there are no others."""
        others = {n: failure for n, failure in self.by_position.items() if n not in explained}
        self.by_position = others or self.by_position

    def cause(self) -> EventFailure | None:
        """The failure of an event that no order explains together with all events before it.

        An event that was still waiting for help when the search ended is no such cause.
        """
        due = [failure for failure in self.by_position.values() if failure.due]
        candidates = due or list(self.by_position.values())
        return max(candidates, key=lambda f: (f.is_first, f.decoded.event.seq), default=None)
