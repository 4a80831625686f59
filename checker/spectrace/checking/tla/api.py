"""`check` for TLA+: loads a model, searches it, and attaches a reporter to the result."""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace

from spectrace.base.deadline import enforce_limits, memory_limit
from spectrace.base.errors import AuditError
from spectrace.checking.background_walks import was_interrupted
from spectrace.checking.options import SearchOptions
from spectrace.checking.tla.conclusion import Conclusion
from spectrace.checking.tla.search import ModelSearch
from spectrace.engines.results import Result, Verdict
from spectrace.models.loading.tla import OpenModel
from spectrace.models.loading.tla_options import TlaOptions
from spectrace.tla.replay import Failure
from spectrace.tla.semantics.model import Formula, Model
from spectrace.tla.semantics.terms import Term


def check_module(
    tla: TlaOptions, options: SearchOptions, every: bool, watch: Iterable[str]
) -> Result:
    """Checks a module as `spectrace.check` describes.

    Raises UsageError, SpecErrors, AssumptionFails, AuditError, and the errors of limits that are
    hit before the search.
    """
    started = time.perf_counter()
    limits = options.limits
    end = None if limits.time_limit is None else started + limits.time_limit
    with enforce_limits(end, memory_limit(limits.max_memory)):
        opened = OpenModel(tla, symmetry=options.symmetry, deadlock=options.deadlock)
        watched = {text: opened.parse(text) for text in watch}
        opened.check_assumptions()
    pristine = opened.evaluator.copy(quiet=True)
    try:
        conclusion = ModelSearch(opened, options, end).run()
        if conclusion.holds and not conclusion.result.depth:
            opened.check_constant_conditions()
        result = conclusion.report(opened, limits, watched)
        if every:
            opened.evaluator = pristine
            result.others = tuple(_find_further_failures(opened, conclusion, options, end, watched))
    except AuditError as error:
        from spectrace.checking.auditing.disagreement import add_reproducer

        add_reproducer(error, ["check", *tla.flags(), "--engine", "compiled", *options.flags()])
        raise
    result.total = time.perf_counter() - started
    return result


def _find_further_failures(
    opened: OpenModel,
    conclusion: Conclusion,
    options: SearchOptions,
    end: float | None,
    watched: Mapping[str, Term],
) -> Iterator[Result]:
    """Searches again without what is known to fail, until nothing is found."""
    options = replace(options, save=None, resume=None, disk=options.disk is not False)
    pristine = opened.evaluator
    while conclusion.failure and conclusion.failure.error is None:
        if was_interrupted(conclusion.result):
            return
        opened.model = pristine.model = _without(opened.model, conclusion.failure)
        opened.evaluator = pristine.copy()
        conclusion = ModelSearch(opened, options, end).run()
        result = conclusion.report(opened, options.limits, watched)
        if result.verdict is not Verdict.HOLDS:
            yield result


def _without(model: Model, failure: Failure) -> Model:
    if failure.formula is None:
        return replace(model, check_deadlock=False)
    name = failure.formula.name

    def keep_others(formulas: tuple[Formula, ...]) -> tuple[Formula, ...]:
        return tuple(formula for formula in formulas if formula.name != name)

    return replace(
        model,
        invariants=keep_others(model.invariants),
        initial_properties=keep_others(model.initial_properties),
        action_properties=keep_others(model.action_properties),
        temporal_properties=keep_others(model.temporal_properties),
        postconditions=keep_others(model.postconditions),
    )
