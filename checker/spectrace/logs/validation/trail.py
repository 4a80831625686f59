"""The steps that have led to a candidate state, for the audit and the explanation of a log.

A `Trail` is a linked list from the latest event backwards, so candidates share their prefixes.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from spectrace.core.interface.machine import State, Step, Value
from spectrace.logs.validation.plans import ActionCall
from spectrace.logs.validation.rules import DecodedEvent

# The state before a step, the step, and the arguments that the log has given for it.
Move = tuple[State, Step, Mapping[str, Value]]
# A call of a rule, its round, and its step. A handler that discards its message has no step.
TakenCall = tuple[ActionCall, int, Step | None]


class Checkpoint(NamedTuple):
    """What the audit and the account have found on a trail, up to some link."""

    events: int = 0
    steps: int = 0
    replayed: int = 0
    in_transit: Counter[Value] | None = None  # None: messages are not counted
    disagreement: str = ""
    postponed: tuple[Trail, ...] = ()  # the first links, which are replayed only after an ACCEPT
    uses: Mapping[Any, Any] = {}  # `CountedUses`
    goals: frozenset[Any] = frozenset()  # the open cases of `leads_to`


@dataclass(slots=True, eq=False, repr=False)
class Trail:
    """The steps of one event, or some that left no line, and the state after them."""

    previous: Trail | None
    state: State
    moves: tuple[Move, ...] = ()
    decoded: DecodedEvent | None = None  # None if the steps left no line
    calls: tuple[TakenCall, ...] = ()
    # A killed process took these steps in an earlier state. Only their messages matter here.
    is_earlier: bool = False
    is_replayed: bool = False
    satisfies_lemmas: bool = False  # those that the search has left out
    checkpoint: Checkpoint | None = None
    use: Any = None  # its `LineUse`, once that is known

    @staticmethod
    def resume(state: State) -> Trail:
        """A trail from a state that is audited elsewhere."""
        return Trail(None, state, checkpoint=Checkpoint())

    def unwind(self, to_checkpoint: bool = False) -> list[Trail]:
        """The links up to this one, from the first that is kept or from the last checkpoint."""
        link = self
        links = [link]
        while link.previous and not (to_checkpoint and link.checkpoint):
            link = link.previous
            links.append(link)
        return links[::-1]
