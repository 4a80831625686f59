"""Lets something else run between two levels of a TLA+ search in memory."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, NamedTuple, Protocol

from spectrace.core.base.exits import StopCause
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.tla.semantics.values import State

if TYPE_CHECKING:
    from spectrace.core.engines.native.searching.search import MemorySearch
    from spectrace.core.engines.native.searching.worker import Rows
    from spectrace.core.engines.native.tla.heap import Context
    from spectrace.core.engines.native.tla.machine import Machine

WATCHED_LEVEL = 1 << 10  # before a smaller level, a return to Python would be a noticeable cost
SAMPLED_STATES = 32
COUNTED_LEVELS = 4


class LevelCounts(NamedTuple):
    """A search between two levels."""

    depth: int
    expanded: int
    transitions: int
    sizes: tuple[int, ...]
    """The states of the last few levels, up to the one that waits."""
    permutations: int
    """The most states that one stands for."""


class Interlude(Protocol):
    """Something that is worth a pause while much of the search is still to come."""

    def is_due(self, counts: LevelCounts) -> bool:
        """Is asked before each level of at least WATCHED_LEVEL states, except the first."""

    def run(self, sample: list[State], used_bytes: int) -> None:
        """Gets some states of the search, and its memory. It goes on unless this raises."""


def run_interlude(
    machine: Machine,
    expand_row: Callable[[Rows, Context], Rows | None],
    search: MemorySearch,
    interlude: Interlude,
) -> StopCause | None:
    """Returns the limit or Ctrl-C that has ended it, if any."""
    part = search.partition
    waiting = range(part.source, part.count)
    rows = [search.row(n) for n in waiting[:: 1 + len(waiting) // SAMPLED_STATES]]
    try:
        with machine.borrow() as context:
            steps = [expand_row(row, context) for row in rows]
        # The levels of a tree grow to the very last, so they do not show that the end is near.
        if sum((~search.contains(x)).sum() for x in steps if x is not None) >= len(rows):
            machine.stop_optimiser()  # these threads would take a core, and prevent forks
            part.pool.close()
            sample = list(map(machine.decode_row, rows))
            interlude.run(sample, search.used_bytes + machine.used_bytes)
    except STOPS as stop:
        return name_stop(stop)
    return None
