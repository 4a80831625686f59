"""Walks ahead of a search with `--reduce`, to find a guard that fails before the search gets there.

A failed guard ends the search, and all its work is lost (core/checking/tla/reduction.py). One that
fails in the last level would nearly double the time. But a random walk gets to that level in a few
steps, so walks take a small share of the search's time, with the same machine code.

They store nothing and decide no verdict: any failure but that of a guard is left to the search.
"""

from __future__ import annotations

from collections.abc import Callable
from random import Random
from time import thread_time

import numpy as np

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.limits import Progress
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching.memory import is_paging
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.tla.heap import STEPS, Context
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.engines.native.tla.search import TlaMemorySearch
from spectrace.core.tla.replay import Behaviour, Inspector
from spectrace.core.tla.semantics.errors import OrderMatters
from spectrace.core.tla.semantics.symmetry import GuardFailedAhead

SHARE = 0.05  # of the CPU time since compiling began
MAX_STEPS = 1_000


class Lookahead:
    """A progress callback that walks, and then calls `progress`. Raises GuardFailedAhead."""

    def __init__(
        self, exploration: TlaExploration, progress: Callable[[Progress], None] | None
    ) -> None:
        self._exploration = exploration
        self._progress = progress
        self._random = Random(0)
        self._paused_at = thread_time()
        self._has_failed = False

    def __call__(self, snapshot: Progress) -> None:
        search = self._exploration.search
        # A walk would repeat output, and only the search can make room in a heap that is on disk.
        may_walk = not (self._exploration.machine.has_effects or is_paging())
        end = thread_time() + SHARE * (thread_time() - self._paused_at)
        if may_walk and isinstance(search, TlaMemorySearch):
            waiting = range(search.partition.source, search.partition.count)
            while waiting and not self._has_failed and thread_time() < end:
                self._try_walk(search.row(self._random.choice(waiting)), end)
        self._paused_at = thread_time()
        if self._progress:
            self._progress(snapshot)

    def _try_walk(self, start: Rows, end: float) -> None:
        exploration = self._exploration
        machine = exploration.machine
        try:
            with machine.borrow() as context:
                row = self._walk(start, context, end)
        except MemoryLimitExceeded:  # the search notices that by itself
            self._has_failed = True
            return
        self._has_failed = row is not None
        if row is None or machine.heap.words[h.HALT]:
            return
        state = machine.decode_row(row)
        model = replace(exploration.model, initial_properties=())
        failure = Inspector(model, exploration.evaluator).check_last(Behaviour(state))
        if failure and isinstance(failure.error, OrderMatters):
            raise GuardFailedAhead(state, failure.error)

    def _walk(self, row: Rows, context: Context, end: float) -> Rows | None:
        """Returns a state with an error or a violation, if the walk meets one."""
        context.words[h.UNCHECKED] = 0
        seen: set[bytes] = set()
        while len(seen) < MAX_STEPS and thread_time() < end:
            seen.add(row.tobytes())
            if not self._satisfies_invariants(row, context):
                return row
            successors = self._exploration.expand_row(row, context)
            if successors is None or context.words[h.VIOLATED]:
                return row
            unseen = [after for after in successors if after.tobytes() not in seen]
            if not unseen:
                break
            row = self._random.choice(unseen)
        return None

    def _satisfies_invariants(self, row: Rows, context: Context) -> bool:
        if not self._exploration.model.invariants:
            return True
        holds = np.zeros(1, np.bool_)
        arrays = row[None].copy(), np.zeros(1, np.int32), np.zeros(0, np.int64), holds
        unit = self._exploration.machine.heap.words[h.INVARIANT]
        STEPS.evaluate_formula(context.address, unit, *arrays)
        return bool(holds[0])
