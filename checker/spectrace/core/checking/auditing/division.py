"""Divides a long audit into parts that run on several cores.

The *audit* is a second check of a `holds`, in which the reference interpreter compares itself with
the machine code (search.py). It is a list of checks that share a budget of work units. Each part is
an `AuditPart` with some of these checks, and runs in a forked process where that is possible:

    0 to 3          the checks on a sample of the stored states, each with a quarter of the sample
    BREADTH_FIRST   the search from the initial states, and the witnesses of `reachable` properties
    FLAGS           the evaluation of the properties in the stored states, again by machine code
    HIDDEN          the search for violations that a view or a TLA+ SYMMETRY hides

The parts and their budgets do not depend on the number of cores, so every machine audits the same
states. Together they have the checks and the budget of an undivided audit.
"""

from __future__ import annotations

from functools import partial
from random import Random
from typing import NamedTuple

from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.core.base.errors import AuditError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.meter import Meter
from spectrace.core.checking.auditing.budget import FINISHING_FACTOR
from spectrace.core.checking.auditing.interface import AuditedModel, Engine
from spectrace.core.checking.auditing.search import (
    BREADTH_FIRST_SHARE,
    SEED,
    UNITS_PER_STATE,
    Check,
    SearchAudit,
)
from spectrace.core.engines.native.searching.memory import is_paging
from spectrace.core.engines.native.searching.search import MemorySearch
from spectrace.core.engines.results import AuditSummary, HiddenFailure, Result
from spectrace.core.system import IS_LINUX
from spectrace.core.system.cores import count_cores

MIN_UNITS = 100_000  # of an audit that is divided
PROCESS_BYTES = 1 << 28  # of unused memory, for each further process

# So many parts share the sample. The others each have a check that cannot be divided.
SAMPLE_PARTS = 4
BREADTH_FIRST, FLAGS, HIDDEN = range(SAMPLE_PARTS, SAMPLE_PARTS + 3)


def make_audit(model: AuditedModel, engine: Engine, result: Result, meter: Meter) -> SearchAudit:
    """Returns a divided audit, unless it is short, may cover all states, or has states on disk."""
    may_complete = result.distinct_states * UNITS_PER_STATE <= FINISHING_FACTOR * meter.limit
    # On disk, each part would read all states to look its own up.
    if may_complete or meter.limit < MIN_UNITS or not isinstance(engine.search, MemorySearch):
        return SearchAudit(model, engine, result, meter)
    return DividedAudit(model, engine, result, meter)


class Coverage(NamedTuple):
    """What one part has covered, as it is sent back from its process."""

    summary: AuditSummary
    states: set[int]  # their hashes
    hidden: HiddenFailure | None


class DividedAudit(SearchAudit):
    """An audit that runs its parts, and adds up what they have covered."""

    def _check_within(self, end: float | None, max_memory: int | None) -> None:
        from spectrace.core.base.workers import can_fork, run_forked

        try:
            with enforce_deadline(end):
                self._sample  # noqa: B018  the threads that draw it do not exist in a child
        except TimeLimitExceeded:
            self._stopped_by = StopCause.TIME
            return
        # The first error is reported, and the breadth-first search has the best traces.
        parts = [BREADTH_FIRST, *range(SAMPLE_PARTS), FLAGS, HIDDEN]
        if not self.engine.hider:
            parts.remove(HIDDEN)
        tasks = [partial(self._run_part, part, end, max_memory) for part in parts]
        for outcome in run_forked(tasks, self._count_processes() if can_fork() else 1, end):
            if isinstance(outcome, AuditError):
                raise outcome
            if outcome:
                self._add(outcome)

    def _count_processes(self) -> int:
        """Returns how many processes the parts may use, within the search's threads and memory."""
        search = self.store
        assert isinstance(search, MemorySearch)
        if not IS_LINUX:  # the system libraries of macOS do not survive a fork
            return 1
        if is_paging():  # a child would write to the same files
            return 1
        children = max(0, search.memory - search.used_bytes) // PROCESS_BYTES
        return min(search.threads, count_cores(), 1 + children)

    def _run_part(
        self, number: int, end: float | None, max_memory: int | None
    ) -> Coverage | AuditError | None:
        """Runs one part, and returns its coverage or its refutation; None after a limit.

        The refutation is returned and not raised, because `run_forked` would repeat a task that
        raises, and the error might not occur a second time.
        """
        if self._stopped_by:
            return None
        self.meter.spent = 0
        self.meter.limit = self.units
        part = AuditPart(self, number)
        try:
            summary = part.run(end, max_memory).audit
        except AuditError as error:
            return error
        if summary is None:
            raise KeyboardInterrupt
        self._stopped_by = summary.stopped_by
        return Coverage(summary, set(map(hash, part.checked)), part.hidden)

    def _add(self, coverage: Coverage) -> None:
        summary = coverage.summary
        self.checked |= coverage.states
        self.hidden = self.hidden or coverage.hidden
        self.depth = max(self.depth, summary.depth)
        self._walks += summary.walks
        self._sampled += summary.sampled
        self._spliced += summary.spliced
        self._rechecked += summary.rechecked
        self._stopped_by = self._stopped_by or summary.stopped_by


class AuditPart(SearchAudit):
    """An audit with only the checks of one part, and with their share of the budget.

    The limit of its meter is the whole budget, so that it can finish a costly state.
    """

    def __init__(self, whole: DividedAudit, number: int) -> None:
        super().__init__(whole.model, whole.engine, whole.result, whole.meter)
        self._number = number
        self._random = Random(SEED + number)
        self._sample = whole._sample[number::SAMPLE_PARTS]

    def _search_breadth_first(self) -> None:
        if self._number == BREADTH_FIRST:
            super()._search_breadth_first()

    def _check_parts(self) -> None:
        owners: dict[Check, int] = {
            self._check_witnesses: BREADTH_FIRST,
            self._recheck_flags: FLAGS,
            self._look_for_hidden: HIDDEN,
        }
        # The checks that `owners` does not list work on the sample, and run in each of its parts.
        owner = None if self._number < SAMPLE_PARTS else self._number
        checks = self._list_checks()
        own = [(check, weight) for check, weight in checks if owners.get(check) == owner]
        share = sum(weight for _, weight in own) / sum(weight for _, weight in checks)
        if owner is None:
            share /= SAMPLE_PARTS
        self.meter.limit = self.meter.spent + self.units
        self._run_checks(own, self.meter.spent + share * (1 - BREADTH_FIRST_SHARE) * self.units)
