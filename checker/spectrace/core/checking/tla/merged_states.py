"""Looks for failures in the states that a VIEW or a SYMMETRY has kept a search from exploring.

TLC trusts both. A failure among those states is still one of the model, so it becomes the verdict.
"""

from __future__ import annotations

from contextlib import suppress

from spectrace.core.base.deadline import enforce_deadline, raise_if_stopped
from spectrace.core.base.errors import Disagreement
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter
from spectrace.core.base.not_checked import Cause, Weight
from spectrace.core.checking.auditing.budget import Budget
from spectrace.core.checking.auditing.hidden import find_hidden
from spectrace.core.checking.auditing.interface import AuditedModel
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.checking.tla.search import ModelSearch, audit_symmetry
from spectrace.core.engines.python import tla as reference
from spectrace.core.engines.results import Verdict
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.tla.machine import TlaMachine
from spectrace.core.tla.effects import EffectRule
from spectrace.core.tla.replay import Inspector, ReplayError, is_level, rehearse
from spectrace.core.tla.semantics.evaluator import Evaluator

# A state of the first search stands for up to one of each permutation. The search without a false
# SYMMETRY may have GROWTH times as many, for the orbits that were lost, or MIN_STATES.
GROWTH = 30
MIN_STATES = 1_000_000


def adopt_hidden(
    inspector: Inspector, conclusion: TlaConclusion, options: SearchOptions, end: float | None
) -> None:
    """Takes what the audit has found. The evaluator's search has no audit, so this looks."""
    model, result = inspector.model, conclusion.result
    machine = TlaMachine(inspector.evaluator)
    hidden = result.hidden
    with rehearse(inspector.evaluator):
        # A walk reaches a state at other levels than TLC does.
        is_plain = inspector.is_repeatable() and not any(map(is_level, inspector.walk_terms()))
        if result.engine == "python" and model.view and options.audit and is_plain:
            audited = AuditedModel(
                machine, model.check_deadlock, has_lower_limits=True, lists_all_steps=True
            )
            hidden = find_hidden(audited, result, options.audit, end)
        if not hidden:
            return
        states = [machine.key(state) for state in hidden.states]
        # The inspector finds a wrong step from the state before it.
        for behaviour in (states, states[:-1]):
            with suppress(ReplayError):
                conclusion.failure = inspector.find_failure(behaviour)
                break
        else:
            raise Disagreement(f"a failure behind {_name_hider(inspector)} cannot be replayed")
    result.advice = f"{_name_hider(inspector)} hides this failure from the search, as in TLC"
    result.is_from_walk = True


def _name_hider(inspector: Inspector) -> str:
    merging = {"the VIEW": inspector.model.view, "the SYMMETRY": inspector.model.symmetry}
    return " with ".join(name for name in merging if merging[name])


def audit_plain_symmetry(
    evaluator: Evaluator, conclusion: TlaConclusion, budget: Budget, end: float | None
) -> None:
    """Tests a SYMMETRY on the first states, if only harmless effects have kept the audit away."""
    evaluator = evaluator.copy(quiet=True)
    evaluator.model = EffectRule(evaluator.model).plain_safety
    inspector = Inspector(evaluator.model, evaluator)
    if inspector.is_repeatable():
        with enforce_deadline(end), Meter(budget.units()).running():
            found = reference.search(evaluator)
        raise_if_stopped(found.stopped_by)
        conclusion.result.omit(*audit_symmetry(inspector, found, budget, end))


def search_without_symmetry(
    plain: OpenModel,
    orbit: int,
    conclusion: TlaConclusion,
    options: SearchOptions,
    end: float | None,
) -> None:
    """Decides whether a SYMMETRY that the audit has found to be false hides a failure.

    plain: the model without it. If this search does not end, the audit's entry stays a gap.
    orbit: the number of its permutations.
    """
    result = conclusion.result
    most = options.limits.max_states or max(MIN_STATES, GROWTH * orbit * result.distinct_states)
    limits = replace(options.limits, max_states=most)
    further = SearchOptions(
        limits,
        threads=options.threads,
        engine=options.engine,
        audit=options.audit,
        progress=options.progress,
    )
    second = ModelSearch(plain, further, end).run()
    if second.holds and second.result.hidden:
        result.hidden = second.result.hidden
    elif second.failure:
        conclusion.failure = second.failure
        result.advice = "the SYMMETRY hides this failure from the search, as in TLC"
    elif second.result.verdict is Verdict.HOLDS:
        result.omissions = [
            replace(x, weight=Weight.REMARK) if x.cause is Cause.SYMMETRY else x
            for x in result.omissions
        ]
