"""What a search finds: events that end it, and the first witness of each watched predicate.

The search knows the properties only as numbered *predicates* on states, with one bit each in a
mask. One in `stop`, such as a violated invariant, ends the search. One in `watch`, such as the goal
of a `reachable` property, only needs a *witness*: a first state in which it is true.

The kernels note each finding in one array, EVENT_STATES, whose index gives its kind and number.
`Findings.add` decodes that at the end of a level. A "fault" is an evaluation error, and the *bound*
is the spec's constraint on which states are explored.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import field, fields
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.native.kernels import fields as k

# Each kind of event with its first index in the kernels' EVENT_STATES, the highest first.
_FIRST_INDICES = (
    ("fault", int(k.FAULTS)),
    ("deadlock", int(k.DEADLOCKS)),
    ("step", int(k.STEPS)),
    ("predicate", int(k.PREDICATES)),
)


@dataclass(frozen=True)
class SearchEvent:
    """Something that ends a search: a violation, an evaluation error or a deadlock."""

    kind: str
    """One of "predicate", "step", "fault" and "deadlock"."""
    which: int
    """The number of the predicate, step property or error site."""
    state_id: int
    """The state, or the source of the step; -1 for an error in an initial value."""
    depth: int


@dataclass
class SearchCounters:
    """What a search needs to resume, apart from its levels. The field names are stored."""

    transitions: int = 0
    stats: list[int] = field(default_factory=list)
    """The number of transitions of each action."""
    cut: int = 0
    """The number of transitions that the bound left out."""
    outside: int = 0
    """The number of initial states that the bound left out."""
    witnesses: dict[int, tuple[list[int], int]] = field(default_factory=dict)
    """For each predicate, the row of a state in which it is true, and its depth."""

    @classmethod
    def from_saved(cls, saved: Mapping[str, Any]) -> SearchCounters:
        """The counters in the data of a saved search."""
        return cls(**{f.name: saved[f.name] for f in fields(cls)})


class Findings:
    """The events and witnesses found so far.

    stop, watch: masks of predicates, as in `Kernel`.
    want: the mask of the predicates that still have to be evaluated.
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

    def add(self, index: int, state: int, level: int) -> None:
        """Adds what the kernels recorded at this index of EVENT_STATES while expanding `level`."""
        kind, first = next(entry for entry in _FIRST_INDICES if index >= entry[1])
        which = index - first
        if kind != "predicate":
            self.events.append(SearchEvent(kind, which, state, level))
        elif self.stop >> which & 1:
            self.events.append(SearchEvent(kind, which, state, level + 1))
        else:
            self.witnesses[which] = state, level + 1
            self.want &= ~(1 << which)


def complete_stats(saved: list[int], length: int) -> list[int]:
    """A saved search may lack the count of idle states, and then it may have one."""
    return [*saved, 1] if len(saved) == length - 1 else saved
