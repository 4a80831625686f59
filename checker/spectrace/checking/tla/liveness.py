"""Adds the verdict on temporal properties to that of a complete search."""

from __future__ import annotations

import time
from dataclasses import replace
from typing import TYPE_CHECKING

from spectrace.checking.options import SearchOptions
from spectrace.checking.tla.conclusion import Conclusion
from spectrace.core.untyped.evaluator import Evaluator
from spectrace.engines.untyped_replay import Inspector, ReplayError, rehearse

if TYPE_CHECKING:
    from spectrace.engines.native.ids.run import IdExploration
    from spectrace.engines.python.untyped import UntypedSearchResult


def check_liveness(
    evaluator: Evaluator,
    searched: IdExploration | UntypedSearchResult,
    conclusion: Conclusion,
    options: SearchOptions,
    end: float | None,
) -> None:
    """Updates the conclusion. Raises BindError for a formula that TLC refuses, and AuditError."""
    if not evaluator.model.temporal_properties:
        return
    from spectrace.checking.tla.temporal import check_temporal

    limits = options.limits
    if end is not None:
        limits = replace(limits, time_limit=max(0.001, end - time.perf_counter()))
    try:
        with rehearse(evaluator):
            may_compile = options.engine != "python"
            outcome = check_temporal(evaluator, searched, limits, options.threads, may_compile)
    except ReplayError as error:
        from spectrace.auditing.untyped import report_bug

        inspector = Inspector(evaluator.model, evaluator)
        raise report_bug(inspector, f"a lasso is wrong: {error}", None) from None
    conclusion.failure = outcome.failure
    conclusion.caveats = outcome.caveats
    conclusion.fairness = outcome.reasons
    if outcome.stopped_by:
        conclusion.stop(outcome.stopped_by)
        conclusion.result.message = "while checking temporal properties"
