"""What `spectrace.race` returns: how much a pass has covered, or the cause of a failure.

`race` tries the schedules with the fewest *preemptions* first, which are switches away from a
thread that could have gone on. So a pass can state a bound, such as "all 31 schedules with up to
two preemptions". Threads switch only at *conflicts*, accesses of two threads to the same thing of
which one is a write. These are found in schedules whose accesses are recorded, and not all are.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import asdict, dataclass, field

from spectrace.core.interface.reports import format_count
from spectrace.drivers.result import DriveResult, Failure
from spectrace.races.judge import Stall
from spectrace.races.result import ConcurrentResult, cut_middle, fit_lanes
from spectrace.races.specless.causes import Cause
from spectrace.races.systematic import Level

FAILURE_LINES = 46  # with the heading and the warnings, a report then fits into 60
ERROR_LINES = 21  # of those, for the difference and the traceback
MIN_LANE_LINES = 20
NUMBERS = {1: "one", 2: "two", 3: "three", 4: "four"}


@dataclass(repr=False)
class RaceResult(ConcurrentResult):
    """What `spectrace.race` returns."""

    has_invariant: bool = False
    orders: int = 0
    """How many orders of the calls were played one call at a time."""
    raised: list[str] = field(default_factory=list)
    """The exceptions that the calls raise in those."""
    levels: list[Level] = field(default_factory=list)
    """For 0, 1, 2, … preemptions, how many schedules were `tried`, and how many are `known`."""
    preemption_bound: int | None = None
    """All schedules with up to so many preemptions were tried. None if not all with one were."""
    random_schedules: int = 0
    saved_schedules: int = 0
    """Those that have replayed or varied a saved failure."""
    unrecorded: int = 0
    """The schedules that took no new path, and were not searched for new conflicts to save time."""
    has_all_conflicts: bool = True
    """False if one of those is within the bound, which then covers only the known conflicts."""
    cause: Cause | None = None
    """In a failure, what both calls have touched, and where."""

    def describe_bound(self) -> str:
        """Which schedules the systematic search has tried."""
        bound = self.preemption_bound or 1
        tried = sum(level.tried for level in self.levels[: bound + 1])
        preemptions = f"up to {NUMBERS.get(bound, bound)} preemption{'s' * (bound > 1)}"
        if self.exhaustive:
            return f"every schedule that can make a difference, {tried:,} in all"
        if self.preemption_bound is None:
            known = sum(level.known for level in self.levels[:2])
            return f"{tried:,} of at least {format_count(known, 'schedule')} with {preemptions}"
        text = f"all {format_count(tried, 'schedule')} with {preemptions}"
        if not self.has_all_conflicts:
            text += " at the known conflicts"
        for level in self.levels[bound + 1 : bound + 2]:
            if level.tried:
                share = min(99, 100 * level.tried // level.known) or "under 1"
                text += f", and {share}% of those with {NUMBERS.get(bound + 1, bound + 1)}"
        return text

    def _describe_extent(self) -> Iterator[str]:
        rest = f"; then {self.random_schedules:,} at random" if self.random_schedules else ""
        yield f"tried {self.describe_bound()}{rest}"
        if self.saved_schedules:
            yield f"before those, {self.saved_schedules:,} have replayed or varied saved failures"
        if self.exhaustive and not self.overlapping:
            yield "no call has two steps between which another one could interfere"
        if self.unrecorded:
            yield f"{self.unrecorded:,} took known paths, and were not searched for new conflicts"

    def _describe_discovery(self) -> Iterator[str]:
        lines = list(super()._describe_discovery())
        if self.found_by == "schedules" and not self.random_schedules:
            lines[0] = "found by the systematic search"
        yield from lines

    def _format_failure(self, failure: Failure) -> list[str]:
        lines = DriveResult._format_failure(self, failure)
        if not isinstance(failure.error, Stall):  # a cut would join the stacks of two threads
            lines = cut_middle(lines, ERROR_LINES)
        if self.cause:
            accesses = [f"    {access}" for access in self.cause.accesses]
            lines = ["", f"both touch {self.cause.subject}", *accesses, *lines]
        if self.lanes:
            height = max(FAILURE_LINES - len(lines), MIN_LANE_LINES)
            lines = ["", *fit_lanes(self.lanes, height), *lines]
        return lines

    def _format_claim(self) -> str:
        claim = super()._format_claim()
        if self.has_invariant:
            claim = claim.replace(f"{self.driver} agrees with the spec", "the invariant holds")
        claim = claim.replace(f"{self.driver} agrees with the spec", "no race shows")
        return claim.replace(f"{self.driver} differs from the spec", "the code fails")

    def _list_compared(self) -> list[str]:
        if self.has_invariant:
            return ["the invariant, after the last call"]
        compared = " and ".join(["the results", *self.compared])
        return [f"{compared}, with {format_count(self.orders, 'order')} of the calls"]

    def _describe_coverage(self) -> Iterator[str]:
        if self.raised:
            yield f"raised also without an overlap: {'; '.join(self.raised)}"

    def data(self) -> dict[str, object]:
        names = ("orders", "raised", "preemption_bound", "random_schedules", "unrecorded")
        return {
            **super().data(),
            **{name: getattr(self, name) for name in names},
            "levels": [asdict(level) for level in self.levels],
            "cause": self.cause and asdict(self.cause),
        }
