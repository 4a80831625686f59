"""Estimates how long a breadth-first search needs to reach a depth, or to end.

`check` uses this to decide whether random walks and early checks of liveness are worth their time
beside a search, and whether the search can still reach a counterexample that a walk has found.

A *level* is the set of states at one depth, and its *growth* is log(its size / the size of the
level before). In most searches the growth falls from level to level, so it is extrapolated from the
last levels, and the states are converted to time at the speed so far.

The two estimates differ in how it falls. Towards a depth, a positive growth decays by a factor and
so stays positive. Towards the end, it falls by a constant amount, so that the levels shrink to
nothing.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from itertools import count, islice

from spectrace.core.base.limits import Progress

MIN_LEVELS = 3
# On the way to a depth, the growth is taken to decay by a factor in this range for each level.
MIN_DECAY = 0.8
MAX_DECAY = 0.97
MAX_LEVELS = 10_000  # that are extrapolated
MAX_STATES = 1e30


def estimate_seconds_to_depth(progress: Progress, depth: int) -> float | None:
    """The time until the levels up to this depth are finished; None if it is too early to say."""
    if len(progress.levels) < MIN_LEVELS:
        return None
    earlier, later = _measure_growth(progress)
    decay = 1.0
    if later > 0:
        # The two measurements are two levels apart, so the root is the decay per level.
        decay = math.sqrt(later / earlier) if earlier > 0 else MAX_DECAY
        decay = min(max(decay, MIN_DECAY), MAX_DECAY)
    growths = (later * decay**level for level in range(1, depth - progress.depth + 1))
    return _add_levels(progress, growths)


def estimate_seconds_to_end(progress: Progress) -> float:
    """An optimistic time until the search ends: the growth falls steadily, also below zero."""
    if len(progress.levels) < MIN_LEVELS:
        return math.inf
    earlier, later = _measure_growth(progress)
    slowdown = max(0.0, earlier - later) / 2
    if later >= 0 and not slowdown:
        return math.inf
    return _add_levels(progress, (later - slowdown * level for level in count(1)))


def _measure_growth(progress: Progress) -> tuple[float, float]:
    """Returns the growth per level before the last two levels, and in them.

    Each is a mean over two levels, since the growth of single levels may alternate.
    """
    sizes = [math.log(max(1, size)) for size in progress.levels]
    later = (sizes[-1] - sizes[-3]) / 2
    if len(sizes) < 5:  # the first levels tend to grow much faster than the next
        return 2 * later, later
    return (sizes[-3] - sizes[-5]) / 2, later


def _add_levels(progress: Progress, growths: Iterator[float]) -> float:
    """Estimates the seconds for further levels, which have these growths."""
    level = float(progress.levels[-1])
    states = 0.0
    for growth in islice(growths, MAX_LEVELS):
        level *= math.exp(growth)
        states += level
        if level < 1 or states > MAX_STATES:
            break
    return states * progress.seconds / max(1, progress.distinct)
