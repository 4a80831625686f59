"""Runs the search of `spectrace check --reduce`, and estimates what that flag would save.

The reduction (see __init__.py) merges equivalent states of each process and drops messages that
nobody can use. It gives the same answers as a full exploration, with fewer states. An `Exploration`
gets it as `forgetting`.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

import numpy as np

from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
    seconds_left,
)
from spectrace.core.base.exits import StopCause
from spectrace.core.base.limits import Limits, Progress
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.engines.reduction.build import build_reduction
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.system.clocks import perf_counter

# The limits for `estimate_gain`.
ADVICE_SECONDS = 3.0
ADVICE_SHARE = 0.1  # of the duration of the search, at most: the analysis has only one thread
SAMPLE = 100_000  # states merged to estimate the gain
SAMPLE_BYTES = 8 << 20  # at most: it is copied several times, while the search fills the memory


def estimate_gain(exploration: Exploration) -> str:
    """Returns the advice to use `--reduce`, or "" if that would not halve the number of states.

    The gain is measured by reducing the first states that the search has stored.
    """
    instance = exploration.instance
    search = exploration.search
    if search is None or instance.temporal or instance.refinements:
        return ""
    seconds = min(ADVICE_SECONDS, ADVICE_SHARE * exploration.seconds)
    try:
        with enforce_limits(perf_counter() + seconds, None):
            reduction, _ = build_reduction(instance)
            reduced = Exploration(instance, exploration.symmetry, False, forgetting=reduction)
            size = max(1, min(SAMPLE, SAMPLE_BYTES // (8 * search.kernel.words)))
            blocks = search.states()
            sample = next(blocks)[:size]
            while len(sample) < size and (block := next(blocks, None)) is not None:
                sample = np.concatenate([sample, block[: size - len(sample)]])
            remaining = reduced.count_canonical(sample)
    except (TimeLimitExceeded, MemoryLimitExceeded):
        return ""
    factor = len(sample) / max(1, remaining)
    if factor < 2:
        return ""
    return f"--reduce would explore {factor:.0f} times fewer states, or fewer still"


def explore_reduced(
    instance: Instance,
    limits: Limits,
    symmetry: bool,
    deadlock: bool,
    threads: int,
    progress: Callable[[Progress], None] | None,
    disk: Callable[[], SearchFolder] | None = None,
) -> tuple[Exploration, Result]:
    """Returns the exploration, which the caller must close, and its result.

    `disk`: as for `Exploration.run`. Raises TimeLimitExceeded, MemoryLimitExceeded.

    Liveness and refinement need the full state space, so they are not reduced. The first search
    also drops stuttering steps. If those could affect the result, a second search keeps them.
    """
    if instance.temporal or instance.refinements:
        exploration = Exploration(instance, symmetry, deadlock)
        names = [t.name for t in instance.temporal] + [r.name for r in instance.refinements]
        obstacle = f"{names[0]} needs the full state graph"
        return exploration, exploration.run(limits, threads, progress).with_(obstacles=[obstacle])
    end = None if limits.time_limit is None else perf_counter() + limits.time_limit
    # A `strict` reduction keeps the stuttering steps.
    for strict in (False, True):
        with enforce_limits(end, memory_limit(limits.setup_memory)):
            reduction, obstacles = build_reduction(instance, strict)
        exploration = Exploration(instance, symmetry, deadlock, forgetting=reduction)
        remaining_limits = limits if end is None else replace(limits, time_limit=seconds_left(end))
        result = exploration.run(remaining_limits, threads, progress, None, disk)
        # With a counterexample, a deadlock matters only up to its depth.
        depth = len(result.trace.steps) if result.trace else None
        result = result.with_(reduced=True, obstacles=obstacles)
        if strict or not exploration.search or result.stopped_by == StopCause.INTERRUPT:
            break
        try:
            if not exploration.needs_stuttering_steps(depth):
                break
        except STOPS as stop:
            return exploration, result.with_(verdict=Verdict.UNKNOWN, stopped_by=name_stop(stop))
        exploration.close()
    return exploration, result
