"""Runs the search of `check` for a model of either language, with other methods beside it.

The search itself is `CheckedModel.search` (interface.py). While it runs, a scheduler (scheduler.py)
gives a share of the time to random walks, which find deep violations of safety, and to checks of
liveness on the first states. Either can end the search early, and its counterexample then becomes
the result. The search of a `.spec` adds its rivals to the same scheduler.

With `--all`, the search is repeated without each property that has failed.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.checking.background_walks import BackgroundWalks
from spectrace.core.checking.early_liveness import EarlyLiveness
from spectrace.core.checking.interface import C, CheckedModel
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.scheduler import Scheduler
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.system.signals import was_terminated


def check_model(model: CheckedModel[C], options: SearchOptions, end: float | None) -> Result:
    """Checks a model, and returns the result with its report.

    `end` is the time limit, as a time of `perf_counter`. Raises UsageError, AuditError.
    """
    first = _check_once(model, options, end)
    if not (whole := model.with_whole_logs(first)):
        return first
    if was_terminated():  # and the first result is no verdict yet
        raise KeyboardInterrupt
    # The given folders have the states of the first search.
    again = replace(options, save=None, resume=None, disk=options.disk is not False)
    second = _check_once(whole, again, end)
    may_hide_others = first.others and second.verdict is Verdict.UNKNOWN
    return first if may_hide_others or model.with_whole_logs(second) else second


def _check_once(model: CheckedModel[C], options: SearchOptions, end: float | None) -> Result:
    conclusion, was_interrupted = _search(model, options, end)
    result = model.report(conclusion, options)
    result.resumed = options.resume is not None
    if options.every and not was_interrupted:
        result.others = tuple(_find_further_failures(model, conclusion, result, options, end))
    return result


def _search(model: CheckedModel[C], options: SearchOptions, end: float | None) -> tuple[C, bool]:
    """Returns the conclusion of one search, and whether Ctrl-C has ended it.

    Even after Ctrl-C, the conclusion may have a failure from one of the other methods.
    """
    with Scheduler(options.limits, options.progress) as scheduler:
        walks = BackgroundWalks(model, options, scheduler, end)
        liveness = EarlyLiveness(model, options, scheduler, end)
        watched = replace(options, progress=scheduler.watch, scheduler=scheduler)
        conclusion = model.search(watched, end)
        was_interrupted = (scheduler.cause or conclusion.result.stopped_by) == StopCause.INTERRUPT
        is_decided = conclusion.has_safety_failure or liveness.found is not None
        discovery = None if is_decided else walks.conclude(conclusion.result)
    if discovery:
        conclusion = model.adopt_walk(conclusion, discovery)
    conclusion = model.complete(liveness.conclude(conclusion), options, end)
    conclusion.result.warnings += scheduler.describe_deaths()
    return conclusion, was_interrupted or was_terminated()


def _find_further_failures(
    model: CheckedModel[C], conclusion: C, result: Result, options: SearchOptions, end: float | None
) -> Iterator[Result]:
    """Searches again without what is known to fail, until nothing is found."""
    disk = options.disk is not False  # the given folder may be in use by the first search
    options = replace(options, save=None, resume=None, disk=disk)
    options = replace(options, witnesses=(), profile=False, crosscheck=False)
    errors = result.internal_errors
    was_interrupted = False
    # An evaluation error would only come again.
    while result.verdict in (Verdict.VIOLATED, Verdict.DEADLOCK) and not was_interrupted:
        if result.verdict is Verdict.DEADLOCK:
            options = replace(options, deadlock=False)
        model = model.drop_failure(conclusion)
        conclusion, was_interrupted = _search(model, options, end)
        result = model.report(conclusion, options)
        errors.update(result.internal_errors)
        result.internal_errors = errors  # shared, since its explanation comes later
        if result.verdict is not Verdict.HOLDS:
            yield result
