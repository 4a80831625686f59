"""What the search of `--reduce` for safety leaves to that for liveness.

Both need the same graphs of local states. Where the flag saves little, they also reach nearly the
same states, and searching twice would make the check far slower than a plain one.
"""

from __future__ import annotations

from dataclasses import dataclass, field

import numpy as np

from spectrace.core.engines.native.carry import PreviousSearch
from spectrace.core.engines.native.kernels.search.forget_fields import MULTIPLIER
from spectrace.core.engines.native.searching.memory import is_paging
from spectrace.core.engines.native.searching.search import SearchOutcome
from spectrace.core.engines.native.traces import unpack_row
from spectrace.core.engines.reduction.build import KnownGraphs
from spectrace.core.engines.reduction.single_search import ReducedExploration
from spectrace.core.engines.results import State
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.reduction import Reduction

MIN_STATES = 1 << 15  # fewer are found again in a moment
SAMPLE_STATES = 200  # enough to tell a share within a few percent
# Finding states takes about half as long as checking liveness on them. So a new search is quicker
# if it stores less than this share.
MIN_KEPT_SHARE = 2 / 3


@dataclass
class SafeStates:
    """All states of a search by single steps, with the tables that have merged them."""

    levels: PreviousSearch
    tables: Reduction
    sample: list[State]
    outcome: SearchOutcome

    @staticmethod
    def take(exploration: ReducedExploration) -> SafeStates | None:
        """Returns None if the states are few, or not in memory."""
        assert exploration.search and exploration.outcome
        count = exploration.outcome.distinct
        if count < MIN_STATES or exploration.disk_folder or is_paging():
            return None
        levels = exploration.finished_levels()
        assert levels
        levels.is_complete = True
        levels.has_other_parents = getattr(exploration.search, "has_other_parents", False)
        # The sample is chosen by a hash, since the order of the states depends on the threads.
        factors = np.full(levels.layout.words, MULTIPLIER, np.uint64).cumprod()
        limit = 2.0**64 * SAMPLE_STATES / count
        rows = (row for x in exploration.search.states() for row in x[x @ factors < limit])
        sample = [unpack_row(levels.layout, row) for row in rows]
        return SafeStates(levels, exploration.reduction, sample, exploration.outcome)

    def can_replace(self, instance: Instance, tables: Reduction) -> bool:
        """Can these states be used instead of those that the tables for liveness would leave?"""
        if instance.model.capacities != self.levels.program.instance.model.capacities:
            return False
        kept = sum(tables.light(state) == state for state in self.sample)
        return kept >= MIN_KEPT_SHARE * len(self.sample) and is_finer(self.tables, tables)


def is_finer(fine: Reduction, coarse: Reduction) -> bool:
    """Does `coarse` merge all local states, and drop all kinds of messages, that `fine` does?

    Then `fine` keeps liveness if `coarse` does. It is a bisimulation, whichever messages it finds
    useful. Nothing observes what it merges or drops, and the conditions of fairness.py are about
    just these local states and kinds.
    """
    tables = {(process.variables, process.me): process.states for process in coarse.processes}
    for process in fine.processes:
        table = tables.get((process.variables, process.me), {})
        for state, (other, _) in process.states.items():
            if state != other and (state not in table or table[state] != table.get(other)):
                return False
    return fine.kinds <= coarse.kinds


@dataclass
class SharedWork:
    """The search for safety fills this in, and that for liveness reads it."""

    is_wanted: bool = False  # will a search for liveness follow the present one?
    graphs: KnownGraphs = field(default_factory=dict)
    budgets: list[tuple[int, int]] | None = None  # those that were left (explore.py)
    states: SafeStates | None = None
