"""Searches a model of any language, with random walks beside the search."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from spectrace.checking.background_walks import BackgroundWalks
from spectrace.checking.interface import C, CheckedModel
from spectrace.checking.options import SearchOptions
from spectrace.engines.results import Result, Verdict


def check_model(model: CheckedModel[C], options: SearchOptions, end: float | None) -> Result:
    """The result with its report. `end` is the time limit. Raises UsageError, AuditError."""
    conclusion = _search(model, options, end)
    result = model.report(conclusion, options)
    if options.every and _may_continue(result):
        result.others = tuple(_find_further_failures(model, conclusion, result, options, end))
    return result


def _search(model: CheckedModel[C], options: SearchOptions, end: float | None) -> C:
    with BackgroundWalks(model, options, end) as walks:
        conclusion = model.search(walks.search_options, end)
        discovery = None if conclusion.has_safety_failure else walks.conclude(conclusion.result)
    if discovery:
        conclusion = model.adopt_walk(conclusion, discovery)
    return model.complete(conclusion, options, end)


def _find_further_failures(
    model: CheckedModel[C], conclusion: C, result: Result, options: SearchOptions, end: float | None
) -> Iterator[Result]:
    """Searches again without what is known to fail, until nothing is found."""
    disk = options.disk is not False  # the given folder may be in use by the first search
    options = replace(options, save=None, resume=None, disk=disk)
    options = replace(options, witnesses=(), profile=False, crosscheck=False)
    while _may_continue(result):
        if result.verdict is Verdict.DEADLOCK:
            options = replace(options, deadlock=False)
        model = model.drop_failure(conclusion)
        conclusion = _search(model, options, end)
        result = model.report(conclusion, options)
        if result.verdict is not Verdict.HOLDS:
            yield result


def _may_continue(result: Result) -> bool:
    """An evaluation error would only come again. After Ctrl-C the walks may give the result."""
    was_interrupted = result.swarm is not None and result.swarm.search_stopped_by == "interrupt"
    return result.verdict in (Verdict.VIOLATED, Verdict.DEADLOCK) and not was_interrupted
