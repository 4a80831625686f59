"""What `check --profile` finds: where the time of a search goes, and what makes its states.

This module has the records and the arithmetic that both languages share. The measurements are in
native/profiling.py and native/tla/profiling.py. After the search, they time each *part* of the
spec (an action, a property, or the symmetry reduction) alone, on a sample of the stored states.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable

from spectrace.core.base.fast_dataclass import dataclass, field

SAMPLE = 2048  # the most states on which the parts are timed
STEPS_PER_STATE = 4  # the most successors of each that are used for properties and symmetry
ENOUGH_SECONDS = 0.02  # a part is timed on more and more states until they take this long
MAX_SECONDS = 0.5  # a part is halted after this long


@dataclass(frozen=True)
class TimeShare:
    """The cost of one part of a spec."""

    kind: str
    """"action", "property" or "symmetry"."""
    name: str
    """The name of the action or the property."""
    share: float
    """Its fraction of the time of all parts."""
    seconds_per_state: float
    """Its time for one stored state, in unoptimised code."""


@dataclass(frozen=True)
class VariableShare:
    """How much one variable adds to the states."""

    name: str
    """The name of the variable."""
    values: int
    """The number of its different values in the stored states."""
    states_without: int
    """The number of stored states that still differ if it is ignored."""


@dataclass(frozen=True)
class Profile:
    """The profile of a search."""

    time: tuple[TimeShare, ...]
    """The parts of the spec, the slowest first."""
    variables: tuple[VariableShare, ...]
    """The variables, from the one that adds the most states."""
    sampled: int
    """The number of states on which the time was measured."""
    exact: bool
    """Were values and states counted? Otherwise large numbers are estimates, within about 1%."""
    phases: dict[str, dict[str, float]] = field(default_factory=dict)
    """The result's `phase_seconds`."""


@dataclass(frozen=True)
class ActionCounts:
    """What each action of a TLA+ model has contributed to a search so far."""

    initial: int
    """The initial states, with duplicates."""
    generated: tuple[int, ...]
    """The steps of each action."""
    distinct: tuple[int, ...]
    """The states that each was the first to reach."""


def share_time(parts: Iterable[tuple[str, str, float]]) -> tuple[TimeShare, ...]:
    """Turns (kind, name, seconds per stored state) triples into shares of the total, slowest first.

    Parts with the same kind and name are added up.
    """
    costs: dict[tuple[str, str], float] = defaultdict(float)
    for kind, name, seconds in parts:
        costs[kind, name] += seconds
    total = sum(costs.values()) or 1.0
    shares = [TimeShare(*part, seconds / total, seconds) for part, seconds in costs.items()]
    return tuple(sorted(shares, key=lambda part: -part.share))


def time_rows(run: Callable[[int], float], rows: int) -> float:
    """Measures the seconds that a part takes for one state, of a sample of `rows` packed states.

    `run(n)` runs the part on the first n of them, and returns the seconds that it took.
    """
    if not rows:
        return 0.0
    overhead = min(run(0) for _ in range(3))  # of the call, which counts in a small sample
    count = 1
    while (seconds := run(count)) < ENOUGH_SECONDS and count < rows:
        count = min(4 * count, rows)
    return max(seconds - overhead, 0.0) / count
