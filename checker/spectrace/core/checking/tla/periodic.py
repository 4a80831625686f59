"""Evaluates the `_PERIODIC` formula of a TLC configuration now and then, as TLC does.

With it, a spec can watch its own search or simulation, whose statistics it reads by `TLCGet`. If
the formula is FALSE, the check fails as for a false assumption. If it evaluates
`TLCSet("exit", TRUE)`, the search ends.
"""

from __future__ import annotations

import time
from collections.abc import Callable

from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.limits import Progress
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.models.loading.tla import check_periodic
from spectrace.core.tla.semantics.evaluator import Evaluator

FIRST_SECONDS = 3.0
INTERVAL_SECONDS = 60.0


class PeriodicCheck:
    """Evaluates the formula when it is due. Its methods raise AssumptionFails if it is false."""

    def __init__(self, evaluator: Evaluator) -> None:
        self._evaluator = evaluator
        self._due = time.monotonic() + FIRST_SECONDS
        self.is_exit_requested = False

    def evaluate_if_due(self, progress: Progress | None = None) -> None:
        if self._evaluator.model.periodic is None or time.monotonic() < self._due:
            return
        evaluator = self._evaluator.copy()  # the original is in the middle of its work
        evaluator.context.registers = self._evaluator.context.registers
        if progress:
            statistics = evaluator.statistics
            statistics.generated = statistics.initial + progress.transitions
            statistics.distinct = progress.distinct
            statistics.queue = progress.frontier
            statistics.diameter = max(statistics.diameter, progress.depth + 1)
        check_periodic(evaluator)
        self.is_exit_requested = evaluator.context.exit_requested
        self._due = time.monotonic() + INTERVAL_SECONDS

    def accompany(
        self, search: Callable[[SearchOptions], TlaConclusion], options: SearchOptions
    ) -> TlaConclusion:
        """Runs a search, and ends it if the formula evaluates `TLCSet("exit", TRUE)`."""

        def watch(progress: Progress) -> None:
            if options.progress:
                options.progress(progress)
            self.evaluate_if_due(progress)
            if self.is_exit_requested:
                raise KeyboardInterrupt  # every engine then returns its counts

        conclusion = search(replace(options, progress=watch))
        if self.is_exit_requested and conclusion.result.stopped_by == StopCause.INTERRUPT:
            conclusion.stop(StopCause.EXIT)
        return conclusion
