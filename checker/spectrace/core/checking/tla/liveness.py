"""Adds the verdict on temporal properties to that of a complete search, and audits it.

temporal.py searches the state graph for a lasso: a path into a fair cycle that violates a
property. The reference evaluator replays a lasso. But the answer that there is none has no trace,
so it is audited: plain Python checks the properties again, within a budget of work. An audit that
exceeds its budget leaves the verdict as it is.

For a small model, the audit takes less time than loading the machine code. So it may come first,
and the search for lassos then runs only if the audit has not shown that the properties hold.
"""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.core.base.errors import AuditError, Disagreement
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.phases import phase
from spectrace.core.base.stops import recording_bugs
from spectrace.core.checking.auditing.budget import FINISHING_FACTOR, deadline
from spectrace.core.checking.options import SearchOptions, shorten_limits
from spectrace.core.checking.paging import may_page
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.engines.python.tla import TlaSearchResult
from spectrace.core.engines.results import AuditSummary
from spectrace.core.tla.replay import ReplayError, rehearse
from spectrace.core.tla.semantics.evaluator import Evaluator

if TYPE_CHECKING:
    from spectrace.core.engines.native.tla.run import TlaExploration


def check_liveness(
    evaluator: Evaluator,
    searched: TlaExploration | TlaSearchResult,
    conclusion: TlaConclusion,
    options: SearchOptions,
    end: float | None,
) -> None:
    """Checks the temporal properties, and updates the conclusion.

    Raises BindError for a formula that TLC refuses, and AuditError.
    """
    if not evaluator.model.temporal_properties:
        return
    from spectrace.core.checking.tla.temporal import check_temporal

    limits = shorten_limits(options.limits, end)
    if limits.max_memory is None and may_page(options):  # or the system would end the process
        from spectrace.core.engines.native.searching.search import memory_budget

        limits = replace(limits, max_memory=memory_budget(limits))
    # Only a proved symmetry has guards. A second search without symmetry needs none.
    if evaluator.model.unguarded and isinstance(searched, TlaSearchResult):
        evaluator = evaluator.copy(model=evaluator.model.unguarded)
    try:
        with rehearse(evaluator):
            if evaluator.model.unguarded and not isinstance(searched, TlaSearchResult):
                from spectrace.core.checking.tla.orbits import check_on_orbits

                outcome = check_on_orbits(evaluator, searched, limits)
            else:
                may_compile = options.engine != "python"
                outcome = check_temporal(evaluator, searched, limits, options.threads, may_compile)
    except ReplayError as error:
        raise Disagreement(f"a lasso is wrong: {error}") from None
    conclusion.failure = outcome.failure
    conclusion.caveats = outcome.caveats
    conclusion.fairness = outcome.reasons
    conclusion.unfair = outcome.unfair
    if outcome.failure and conclusion.result.stopped_by == StopCause.EXIT:
        conclusion.result.stopped_by = StopCause.EVENT
    if outcome.stopped_by:
        conclusion.stop(outcome.stopped_by)
        conclusion.result.message = "while checking temporal properties"


def confirm_liveness(
    evaluator: Evaluator, searched: TlaSearchResult | None, is_alone: bool = False
) -> bool:
    """Returns whether plain Python finds that the temporal properties hold. Raises Refuted.

    A VIEW changes their meaning, so they are not compared then.

    is_alone: no other check of these properties has run.
    """
    if not evaluator.model.temporal_properties or evaluator.model.view:
        return False
    from spectrace.core.checking.tla.temporal import confirm_temporal

    return confirm_temporal(evaluator, searched, is_alone)


def check_and_audit_liveness(
    evaluator: Evaluator,
    searched: TlaSearchResult,
    conclusion: TlaConclusion,
    options: SearchOptions,
    end: float | None,
) -> None:
    """Checks the temporal properties after a reference search, and audits the search for cycles.

    With `tries_interpreter` the audit comes first, and if it decides, no machine code is loaded.
    """

    def audit(is_alone: bool) -> None:
        if options.audit and conclusion.holds:
            with recording_bugs(conclusion.result.internal_errors, "audit"):
                _audit_cycles(evaluator, searched, conclusion, options, end, is_alone)

    model = evaluator.model
    if not model.temporal_properties:
        return
    from spectrace.core.tla.vacuity.fairness import list_doubtful_properties

    is_audited = False
    # The audit goes first unless the native check has more to report: the states without SYMMETRY,
    # or properties that may hold vacuously.
    may_be_vacuous = (model.bounds and model.fairness) or list_doubtful_properties(model)
    if options.tries_interpreter and not (model.symmetry or may_be_vacuous):
        with suppress(AuditError):  # it is violated, and machine code finds a short lasso
            audit(is_alone=True)
            is_audited = True
    if conclusion.holds and not conclusion.result.audit:  # it is set if the audit has decided
        check_liveness(evaluator, searched, conclusion, options, end)
    if not is_audited:
        audit(is_alone=False)


@phase("audit")
def _audit_cycles(
    evaluator: Evaluator,
    searched: TlaSearchResult,
    conclusion: TlaConclusion,
    options: SearchOptions,
    end: float | None,
    is_alone: bool,
) -> None:
    """Runs `confirm_liveness` within the budget, and sets the result's `audit` if it decides."""
    from spectrace.core.checking.auditing.disagreement import report_bug
    from spectrace.core.checking.auditing.interface import Refuted

    assert options.audit
    units = FINISHING_FACTOR * options.audit.units()
    try:
        with (
            conclusion.catch_limits(),
            suppress(WorkLimitExceeded, TimeLimitExceeded, MemoryLimitExceeded),
            enforce_limits(deadline(units, end), memory_limit(options.limits.max_memory)),
            rehearse(evaluator),
            Meter(units).running(),
        ):
            if confirm_liveness(evaluator, searched, is_alone):
                conclusion.result.audit = AuditSummary(
                    searched.distinct, searched.depth, 0, 0, complete=True, liveness=True
                )
    except Refuted as refuted:
        raise report_bug(evaluator.model.name, "the search", refuted.finding, []) from None
