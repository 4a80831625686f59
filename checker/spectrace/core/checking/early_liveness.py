"""Looks for violations of liveness during a long search, and after one that was stopped.

Liveness is normally checked on the complete state graph, so a search that never ends would say
nothing about it. But a lasso that violates a property often lies among the first states, and is
then a counterexample for the whole model too.

So from the progress callback of the search, a check runs now and then on the first 2,000 states,
then on 10,000, and so on, as long as that stays within its share of the time. Each check searches
these states again, with one thread, and looks for a fair cycle among them. So it cannot disturb the
search, and it does not matter how that stores or merges its states. The clock decides when a check
runs, but not which states it has.

A lasso ends the search and becomes its result. Finding none proves nothing.

The same checks look for failures of a refinement and of `recoverable` (spec/first_states.py).
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.base.exits import StopCause
from spectrace.core.base.limits import Limits, Progress
from spectrace.core.checking.background_walks import LIMITS
from spectrace.core.checking.interface import CheckedModel, Conclusion
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.scheduler import (
    SHARES,
    Method,
    Scheduler,
    SearchAbandoned,
    Share,
    Stopwatch,
)
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.signals import heeding_interrupts

NEAR_END_SECONDS = 30.0  # a search that may take less in all is left alone
SAFETY_SECONDS = 60.0  # a search for safety alone is not disturbed until it may be endless
FIRST_STATES = 2_000
GROWTH = 5  # of the states from one check to the next
OVERRUN = 3  # a check is given up after this many times the time that is available
LAST_SECONDS = 20.0  # for the checks after a limit; as long as the search took, if that is more
GRACE_SECONDS = 2.0  # for those after the time limit, Ctrl-C, or the spec's own request
WITHOUT_LIVENESS = Share(start=1.5, first=0.06)  # these checks need no search for cycles


class TimeShare(Stopwatch):
    """Accounts for the checks of liveness beside a search or walks, from now on."""

    def __init__(self, has_liveness: bool = True) -> None:
        super().__init__()
        self.rule = SHARES[Method.LIVENESS] if has_liveness else WITHOUT_LIVENESS
        self.spent = 0.0

    @property
    def available(self) -> float:
        return self.rule.earn(self.elapsed) - self.spent

    @contextmanager
    def spending(self) -> Iterator[None]:
        block = Stopwatch()
        try:
            yield
        finally:
            self.spent += block.elapsed


def shorten_end(end: float | None, seconds: float) -> float:
    """The earlier of a time limit and `seconds` from now."""
    later = perf_counter() + seconds
    return later if end is None else min(end, later)


class EarlyLiveness[C: Conclusion]:
    """The early checks for one search."""

    def __init__(
        self,
        model: CheckedModel[C],
        options: SearchOptions,
        scheduler: Scheduler,
        end: float | None,
    ) -> None:
        self.model = model
        self.options = options
        self.scheduler = scheduler
        self.end = end
        self.found: C | None = None
        self._is_wanted = options.early_liveness and (
            model.has_liveness or model.has_graph_properties
        )
        self._share = TimeShare(model.has_liveness)
        self._is_safety_first = options.reduce and model.reduces_safety_first and model.has_liveness
        self._checked = 0  # the states of the last check
        self._cost = 0.0  # its seconds
        self._expected = 0.0  # the predicted seconds of the next check
        if self._is_wanted:
            scheduler.watchers.append(self.watch)

    @property
    def _next_states(self) -> int:
        return GROWTH * self._checked or FIRST_STATES

    def watch(self, progress: Progress) -> None:
        """Checks liveness if a check is due. Raises SearchAbandoned if it finds a lasso."""
        if progress.is_safe:
            self._share = TimeShare(self.model.has_liveness)
            self._is_safety_first = False
        if not self._is_due(progress):
            return
        # The check gets the memory that the search leaves, and is skipped if that is too little.
        memory = self.options.limits.max_memory
        if memory is not None:
            memory -= progress.memory + sum(child.memory for child in self.scheduler.children)
            if memory < progress.memory // GROWTH:
                return
        end = shorten_end(self.end, max(OVERRUN * self._share.available, GRACE_SECONDS))
        self.scheduler.report(self.scheduler.progress, Method.LIVENESS)
        with heeding_interrupts():
            self._check(self._next_states, memory, self.options.engine == "python", end)
        if self.found:
            raise SearchAbandoned(Method.LIVENESS)

    def _is_due(self, progress: Progress) -> bool:
        from spectrace.core.checking.reach import estimate_seconds_to_end

        seconds = self._share.elapsed
        start = SAFETY_SECONDS if self._is_safety_first else self._share.rule.start
        if seconds < start or progress.distinct < self._next_states:
            return False
        if self.scheduler.found:  # a violation of safety comes first
            return False
        is_long = seconds + estimate_seconds_to_end(progress) >= NEAR_END_SECONDS
        return is_long and self._share.available > self._expected

    def _check(self, states: int, memory: int | None, is_python: bool, end: float) -> None:
        """Looks for a lasso among the first `states` states, and predicts the next check's cost."""
        limits = Limits(states, self.options.limits.max_depth, memory)
        options = SearchOptions(
            limits, self.options.symmetry, engine="python" if is_python else "native"
        )
        before = self._share.spent
        try:
            with self._share.spending():
                self.found = self.model.find_lasso(options, end)
        except TimeLimitExceeded, MemoryLimitExceeded:
            self._expected = 2 * max(self._expected, self._share.spent - before)
            return
        cost = self._share.spent - before
        # Compiling costs the same each time, and only the rest grows.
        self._expected = cost + GROWTH * max(0.0, cost - self._cost) if self._checked else cost
        self._cost = cost
        self._checked = states

    def conclude(self, conclusion: C) -> C:
        """Returns the search's conclusion; with a lasso, if it was stopped and one can be found."""
        result = conclusion.result
        cause = result.stopped_by
        if not self._is_wanted or cause not in (
            *LIMITS,
            StopCause.TIME,
            StopCause.INTERRUPT,
            StopCause.EXIT,
        ):
            return conclusion
        if not self.found:
            with suppress(KeyboardInterrupt):  # the search has its result
                self._check_rest(result.distinct_states, result.engine == "python", cause in LIMITS)
        if not self.found:
            return conclusion
        others = "other temporal properties" if result.safety is not None else "other properties"
        remarks = [f"found before the search was complete, so {others} may be violated too"]
        if result.saved_in:
            remarks.append(result.message)
        conclusion.result = result.with_(
            stopped_by=StopCause.EVENT, exhaustive=False, message="", advice="; ".join(remarks)
        )
        return self.model.adopt_lasso(conclusion, self.found)

    def _check_rest(self, distinct: int, is_python: bool, has_time: bool) -> None:
        """Checks ever more of the `distinct` states of a stopped search, for a limited time.

        has_time: the search was stopped by a limit other than time (LIMITS).
        """
        end = shorten_end(None, GRACE_SECONDS)
        if has_time and self.model.has_liveness:
            end = shorten_end(self.end, max(LAST_SECONDS, self._share.elapsed))
        while not self.found and self._checked < distinct:
            if self._checked and perf_counter() + self._expected > end:
                return
            states = min(self._next_states, distinct)
            self._check(states, self.options.limits.max_memory, is_python, end)
            # The check has run out of time or memory.
            if self._checked < states:
                return
