"""Tells a failure of the code from one that the test's driver or its fixtures cause.

A race test plays many schedules in one process, each between the driver's `setup` and `teardown`. A
schedule can then fail although the code has no race. Before runner.py reports a failure,
`confirm_failure` looks for these causes, mostly by playing the same calls one at a time:

- `setup` has left a transaction open, or the calls share a session. That is a DriverError.
- `random` is seeded alike in several schedules, so a key collides with a row from an earlier one.
  That is a DriverError, too.
- Skipped sleeps had put the date ahead, the code remembers that, and the next schedule starts at
  the real date. From then on the date stays ahead.
- The schedule has left out the first `observe`, to expose races at first use, but the code needs
  what `observe` prepares. From then on it always runs.

In the last two cases the test goes on, and its result lists what was therefore not checked.
"""

from __future__ import annotations

import random
from dataclasses import replace

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.drivers.errors import DriverError, describe_exception
from spectrace.races.playing import Run
from spectrace.races.scenarios import Scenario
from spectrace.races.searching import REPEATS, Searcher

FIRST_USE = NotChecked(
    Unchecked.ORDER,
    "first_use",
    "even calls that do not overlap fail unless `observe` runs before them, so races at the "
    "first use were not tested",
    "move what `observe` prepares to `setup`",
    Weight.REMARK,
    Cause.UNSUPPORTED,
)
DATE_STAYS_AHEAD = NotChecked(
    Unchecked.CLOCK,
    "date",
    "even calls that do not overlap fail when a schedule starts at the real date again, so skipped "
    "time adds up, and whatever is older than the run may have expired",
    "let `setup` make whatever remembers the time",
    Weight.REMARK,
    Cause.ASSUMED,
)


def confirm_failure(searcher: Searcher, run: Run) -> Run:
    """Returns the run that counts in place of a failed one, which may be one that passes.

    A failure stands unless repeated experiments show another cause, and that is then reported.
    Raises DriverError if the driver is at fault.
    """
    name = searcher.methods.driver.__name__
    # The same calls without any overlap: those of the prefix are made one at a time.
    sequence = replace(run.scenario, prefix=len(run.scenario.calls))

    def fails(scenario: Scenario) -> bool:
        return searcher.repeat(scenario, {}).error is not None

    problem = run.transactions.describe() if run.calls else None
    if problem and (run.transactions.is_shared or run.is_hanging or fails(sequence)):
        raise DriverError(f"{name}: {problem[0]}", problem[1])
    if run.is_hanging:
        return run
    if run.error and run.has_drawn and _fails_on_reuse(searcher, sequence):
        raise DriverError(
            f"{name}: `random` gives the same values in several schedules, and the second one "
            f"fails with {describe_exception(run.error)}",
            "make keys with `uuid.uuid4()`, or let `setup` delete the rows of earlier schedules",
        )
    if searcher.most_skipped and not searcher.stays_ahead and _needs_later_date(searcher, sequence):
        searcher.stays_ahead = True
        run = searcher.repeat(run.scenario, run.schedule.taken)
        run.not_checked.append(DATE_STAYS_AHEAD)
        return run
    if run.scenario.observes_start:
        return run
    observed = searcher.repeat(replace(run.scenario, observes_start=True), run.schedule.taken)
    if observed.error is not None:  # this also shows if the initial state is wrong
        return observed
    for _ in range(REPEATS):
        if not fails(sequence) or fails(replace(sequence, observes_start=True)):
            return run
    searcher.scenarios.may_skip_observe = False
    observed.not_checked.append(FIRST_USE)
    return observed


def _fails_on_reuse(searcher: Searcher, sequence: Scenario) -> bool:
    """Does a seed pass once, and then fail? It has to be new, since a database outlives a run."""
    fresh = [replace(sequence, seed=random.SystemRandom().getrandbits(32)) for _ in range(REPEATS)]
    return not any(map(searcher.fails, fresh)) and all(map(searcher.fails, fresh))


def _needs_later_date(searcher: Searcher, sequence: Scenario) -> bool:
    """Do the calls fail at the real date, but pass where earlier schedules have left the date?"""
    return all(
        searcher.fails(sequence) and not searcher.fails(sequence, is_ahead=True)
        for _ in range(REPEATS)
    )
