"""Lets a long search of TLA+ switch to a proved symmetry, without being asked.

A short search keeps TLC's counts, and would not repay the analysis and a second compilation. So the
plain search starts, and pauses once its levels show that much work remains. A reduced search
(reduction.py) then runs from the beginning. If no symmetry is worth that, or if a guard fails, the
plain search goes on where it was.

The decision rests only on the counts at the end of a level, which are the same on every machine and
for any number of threads. Work is measured in transitions.
"""

from __future__ import annotations

from itertools import pairwise
from math import exp, log
from typing import TYPE_CHECKING

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.models.loading.tla import OpenModel

if TYPE_CHECKING:
    from spectrace.core.engines.native.tla.pausing import LevelCounts
    from spectrace.core.tla.semantics.values import State

STATE_WORK = 8  # for storing and checking a state
MIN_DONE = 300_000  # before that, the levels say little
MIN_REMAINING = 12_000_000
FLATTENING = 3  # the growth is taken to end when the search is deeper by one part in so many
MIN_SLOWING = 0.01  # of the logarithm of the growth, in each level
GROWING_SHARE = 2  # the least that is left while the levels grow, for each unit that is done


class Switched(Exception):
    """Ends the plain search."""

    def __init__(self, conclusion: TlaConclusion) -> None:
        super().__init__()
        self.conclusion = conclusion


def may_switch(options: SearchOptions) -> bool:
    # These flags count, store or measure the states of the plain search.
    return options.may_reduce and options.symmetry and not options.list_state_flags()


class Switch:
    """The `Interlude` of a plain search. Create it before that begins."""

    def __init__(self, opened: OpenModel, options: SearchOptions, end: float | None) -> None:
        self._opened = opened
        self._options = options
        self._end = end
        self._texts = opened.evaluator.order.list_texts()
        self._remaining_share: float | None = None  # of all work, at the pause
        self.has_failed = False
        """Was a reduced search begun, and given up?"""

    def is_due(self, counts: LevelCounts) -> bool:
        if self._remaining_share is not None:  # the plain search has started again
            return False
        done = counts.transitions + STATE_WORK * counts.expanded
        if self._opened.model.temporal_properties:  # they need a search without the SYMMETRY
            done *= counts.permutations
        remaining = done * _predict_remaining(counts)
        if done < MIN_DONE or remaining < MIN_REMAINING:
            return False
        self._remaining_share = remaining / (done + remaining)
        return True

    def run(self, sample: list[State], used_bytes: int) -> None:
        """Raises Switched."""
        from spectrace.core.checking.tla.reduction import ReducedSearch

        limits = self._options.limits
        if limits.max_memory is not None:
            if 2 * used_bytes > limits.max_memory:
                return
            limits = replace(limits, max_memory=limits.max_memory - used_bytes)
        options = replace(self._options, reduce=True, engine="compiled", limits=limits)
        search = ReducedSearch(self._opened, options, self._end, self._texts)
        assert self._remaining_share
        if conclusion := search.run_if_faster(sample, self._remaining_share):
            raise Switched(conclusion)
        self.has_failed = search.has_searched


def _predict_remaining(counts: LevelCounts) -> float:
    """Estimates the work that is left, as a multiple of the work that is done.

    Levels mostly rise and fall like a bell. So their growth, the least of the last few, is taken to
    slow down evenly, and early. Levels that swing promise no more than GROWING_SHARE.
    """
    *_, previous, size = counts.sizes
    if size < previous:
        return size / counts.expanded
    growth = min(log(later / earlier) for earlier, later in pairwise(counts.sizes))
    slowing = max(FLATTENING * growth / counts.depth, MIN_SLOWING)
    level, left = float(size), 0.0
    while level >= 1 and left < MIN_REMAINING * counts.expanded:
        left += level
        growth -= slowing
        level *= exp(growth)
    return max(left / counts.expanded, GROWING_SHARE)
