"""The inputs of a simulation, and how one is recognised in another behaviour.

Shrinking leaves out steps, which changes the contents and positions of later messages. So a message
is known by its cause, as in "the first one that this step has sent to B". For that, an event gets
a `tag` when it is first taken, and keeps it in all behaviours that repeat it.
"""

from __future__ import annotations

from collections.abc import Hashable
from dataclasses import dataclass
from typing import Any, NamedTuple

from spectrace.drivers.graph import AbstractInput, Situation


class Process(NamedTuple):
    kind: str | None
    identity: Any

    def __str__(self) -> str:
        is_numbered = self.kind and type(self.identity) is int
        return f"{self.kind} {self.identity}" if is_numbered else str(self.identity)


@dataclass(eq=False)
class Envelope:
    """A message of the code on its way to one process."""

    name: str
    content: Any
    fields: dict[str, Any]
    """The fields that the spec declares, if the message has them."""
    sender: Process | None
    receiver: Process
    step: int
    """The number of the step that has sent it; 0 for `setup`."""
    cause: Hashable
    """The tag of that step."""
    number: int = 1
    """Counts the messages of that step with this name and receiver."""


@dataclass(eq=False, slots=True)
class Event(AbstractInput):
    """An input whose label is no step of the spec."""

    key: Hashable = None
    tag: Hashable = None
    envelope: Envelope | None = None
    position: int = -1
    """That of its action or fault in the spec."""
    unobserved: frozenset[str] = frozenset()
    """The variables for want of which some of its guards were not tested."""


class Offer(Situation):
    """The events that are possible between two steps.

    changed: the process of the last step, if that has changed a variable.
    """

    def __init__(self, events: list[Event], changed: Process | None) -> None:
        self.changed = changed
        self.events = {event.key: event for event in events}
        super().__init__((), tuple(self.events.values()), False, {})

    def offers(self, input: AbstractInput, is_busy: bool) -> bool:
        return input.key in self.events if isinstance(input, Event) else is_busy
