"""What a search finds: events that end it, and the first witness of each watched predicate."""

from __future__ import annotations

from dataclasses import field

from spectrace.base.fast_dataclass import dataclass
from spectrace.engines.native.kernels import fields as k

_PLACES = (
    ("fault", int(k.FAULTS)),
    ("deadlock", int(k.DEADLOCKS)),
    ("step", int(k.STEPS)),
    ("predicate", int(k.PREDICATES)),
)


@dataclass(frozen=True)
class SearchEvent:
    """Why a search stopped: kind "predicate" | "deadlock" | "fault" | "step"; `which` is the number
    of the predicate, step property or fault site.

    `state_id` is the state, or the source of the step; -1 for a fault in an initial value.
    """

    kind: str
    which: int
    state_id: int
    depth: int


@dataclass
class SearchCounters:
    """What a search needs to resume, beside the levels.

    stats: the transitions of each action. cut: the steps that the bound cut. outside: the initial
    states that the bound excludes. witnesses: for each predicate, the row of a state in which it
    is true, and its depth.
    """

    transitions: int = 0
    stats: list[int] = field(default_factory=list)
    cut: int = 0
    outside: int = 0
    witnesses: dict[int, tuple[list[int], int]] = field(default_factory=dict)


class Findings:
    """The events and witnesses found so far.

    stop, watch: masks of predicates, as in `Kernel`; want: those still looked for.
    """

    def __init__(self, stop: int, watch: int) -> None:
        self.stop = stop
        self.want = stop | watch
        self.events: list[SearchEvent] = []
        self.witnesses: dict[int, tuple[int, int]] = {}

    def restore(self, witnesses: dict[int, tuple[int, int]]) -> None:
        """Takes over the witnesses of an earlier search."""
        self.witnesses = dict(witnesses)
        self.want &= ~sum(1 << which for which in witnesses)

    def add(self, place: int, state: int, level: int) -> None:
        """Adds the event or witness that the kernels recorded at this index of EVENT_STATES while
        they expanded `level`.
        """
        kind, which = next((kind, place - first) for kind, first in _PLACES if place >= first)
        if kind != "predicate":
            self.events.append(SearchEvent(kind, which, state, level))
        elif self.stop >> which & 1:
            self.events.append(SearchEvent(kind, which, state, level + 1))
        else:
            self.witnesses[which] = state, level + 1
            self.want &= ~(1 << which)


__all__ = ["Findings", "SearchCounters", "SearchEvent"]
