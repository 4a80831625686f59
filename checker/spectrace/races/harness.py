"""Tells a failure of the code from one that the driver or its fixtures cause."""

from __future__ import annotations

from dataclasses import replace

from spectrace.drivers.errors import DriverError
from spectrace.races.playing import Run
from spectrace.races.scenarios import Scenario
from spectrace.races.searching import Searcher


def confirm_failure(searcher: Searcher, run: Run) -> Run:
    """The run that counts in place of a failed one. Raises DriverError for an open transaction."""
    sequence = replace(run.scenario, prefix=len(run.scenario.calls))

    def fails(scenario: Scenario) -> bool:
        return searcher.repeat(scenario, {}).error is not None

    problem = run.transactions.describe() if run.calls else None
    if problem and (run.transactions.is_shared or run.is_hanging or fails(sequence)):
        raise DriverError(f"{searcher.methods.driver.__name__}: {problem[0]}", problem[1])
    if run.scenario.observes_start or run.is_hanging:
        return run
    observed = searcher.repeat(replace(run.scenario, observes_start=True), run.schedule.taken)
    if observed.error is not None:  # this also shows if the initial state is wrong
        return observed
    if not fails(sequence) or fails(replace(sequence, observes_start=True)):
        return run
    searcher.scenarios.may_skip_observe = False
    observed.warnings.append(
        "even calls that do not overlap fail unless `observe` runs before them, so races at the "
        "first use were not tested; move what `observe` prepares to `setup`"
    )
    return observed
