"""Runs the search of `check` for a model of either language, in a portfolio with other methods.

The search itself is `CheckedModel.search` (interface.py). While it runs, a scheduler (scheduler.py)
gives a share of the time to random walks, which find deep violations of safety, and to checks of
liveness on the first states. Either can end the search early, and its counterexample then becomes
the result. The search of a `.spec` adds a reduced and a symbolic search to the same scheduler.

With `--all`, the search is repeated without each property that has failed. If the stale translation
of a PlusCal algorithm holds, it is repeated with a new one.

Each long phase handles Ctrl-C itself. If it comes between two, the engine's latest conclusion is
reported (`KeptWork`).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator

from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.checking.background_walks import BackgroundWalks
from spectrace.core.checking.early_liveness import EarlyLiveness
from spectrace.core.checking.interface import CheckedModel, Conclusion
from spectrace.core.checking.options import KeptWork, SearchOptions
from spectrace.core.checking.scheduler import Scheduler
from spectrace.core.engines.results import Progress, Result, Verdict
from spectrace.core.system.signals import was_terminated

ANNOUNCED_SECONDS = 1.0  # of a further search, after which the failures so far are named


def check_model[C: Conclusion](
    model: CheckedModel[C], options: SearchOptions, end: float | None
) -> Result:
    """Checks a model, and returns the result with its report.

    `end` is the time limit, as a time of `perf_counter`. Raises UsageError, AuditError.
    """
    first = _check_once(model, options, end)
    holds = first.verdict is Verdict.HOLDS
    if holds and options.checks_algorithms and (translated := model.with_algorithms(options)):
        from spectrace.core.checking.saving import prepare_further_search

        return _check_once(translated, prepare_further_search(options, "algorithm"), end)
    return first


def _check_once[C: Conclusion](
    model: CheckedModel[C], options: SearchOptions, end: float | None
) -> Result:
    conclusion, result, was_interrupted = _search_and_report(model, options, end)
    if options.every and not was_interrupted:
        from spectrace.core.engines.native.searching.checksums import CheckpointError

        try:
            for other in _find_further_failures(model, conclusion, result, options, end):
                result.others += (other,)
                if other.saved_in:
                    result.saved_in = other.saved_in
                    result.advice = f"--all --resume {other.saved_in} looks for further violations"
        except KeyboardInterrupt:
            result.warnings.append("the search for further violations was interrupted")
        except CheckpointError as error:
            result.warnings.append(f"further violations were not looked for: {error.text}")
    return result


def _search_and_report[C: Conclusion](
    model: CheckedModel[C], options: SearchOptions, end: float | None
) -> tuple[C, Result, bool]:
    """Returns the conclusion and the result of one search, and whether Ctrl-C has ended it."""
    kept = KeptWork()
    options = replace(options, kept=kept)
    try:
        conclusion, was_interrupted = _search(model, options, end)
        kept.conclusion = conclusion
        result = model.report(conclusion, options)
    except KeyboardInterrupt:
        if kept.conclusion is None:
            raise
        conclusion, was_interrupted = kept.conclusion, True
        if not conclusion.has_failure:
            conclusion.stop(StopCause.INTERRUPT)
        result = model.report(conclusion, options)
    result.resumed = options.resume is not None
    if kept.folders:
        from spectrace.core.checking.saving import settle_folders

        settle_folders(kept.folders, result)
    return conclusion, result, was_interrupted


def _search[C: Conclusion](
    model: CheckedModel[C], options: SearchOptions, end: float | None
) -> tuple[C, bool]:
    """Returns the conclusion of one search, and whether Ctrl-C has ended it.

    Even after Ctrl-C, the conclusion may have a failure from one of the other methods.
    """
    with Scheduler(options.limits, options.progress) as scheduler:
        walks = BackgroundWalks(model, options, scheduler, end)
        liveness = EarlyLiveness(model, options, scheduler, end)
        watched = replace(options, progress=scheduler.watch, scheduler=scheduler)
        conclusion = options.kept.conclusion = model.search(watched, end)
        if options.kept.folders:
            from spectrace.core.checking.saving import name_folder

            name_folder(options.kept.folders, conclusion.result)  # the other methods repeat that
        was_interrupted = (scheduler.cause or conclusion.result.stopped_by) == StopCause.INTERRUPT
        is_decided = conclusion.has_safety_failure or liveness.found is not None
        discovery = None if is_decided else walks.conclude(conclusion.result)
    if discovery:
        conclusion = options.kept.conclusion = model.adopt_walk(conclusion, discovery)
    conclusion = options.kept.conclusion = liveness.conclude(conclusion)
    conclusion = model.complete(conclusion, options, end)
    conclusion.result.warnings += scheduler.describe_deaths()
    return conclusion, was_interrupted or was_terminated()


def _find_further_failures[C: Conclusion](
    model: CheckedModel[C], conclusion: C, result: Result, options: SearchOptions, end: float | None
) -> Iterator[Result]:
    """Searches again without what is known to fail, until nothing is found."""
    from spectrace.core.checking.saving import prepare_further_search

    options = replace(options, witnesses=(), profile=False, crosscheck=False)
    errors = result.internal_errors
    was_interrupted = False
    dropped: list[str] = []
    # An evaluation error would only come again.
    while result.verdict in (Verdict.VIOLATED, Verdict.DEADLOCK) and not was_interrupted:
        if result.verdict is Verdict.DEADLOCK:
            options = replace(options, deadlock=False)
        model = model.drop_failure(conclusion)
        dropped.append(result.property or "deadlocks")
        further = prepare_further_search(options, f"all but {', '.join(sorted(dropped))}")
        further = replace(further, progress=_announce(dropped, further))
        conclusion, result, was_interrupted = _search_and_report(model, further, end)
        errors.update(result.internal_errors)
        result.internal_errors = errors  # shared, since its explanation comes later
        if result.verdict is not Verdict.HOLDS:
            yield result


def _announce(failed: list[str], options: SearchOptions) -> Callable[[Progress], None] | None:
    """Makes a long further search name the failures so far, since it may be killed."""
    report = options.progress
    unsaved = "" if options.save else "; without --save, that search cannot be resumed"
    notes = [f"has failed so far: {', '.join(failed)}; looking for more{unsaved}"]

    def watch(progress: Progress) -> None:
        assert report
        if notes and progress.seconds >= ANNOUNCED_SECONDS:
            report(replace(progress, note=notes.pop()))
        report(progress)

    return report and watch
