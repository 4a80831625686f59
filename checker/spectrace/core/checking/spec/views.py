"""Makes a failure that the view of an instance has hidden the verdict of its check."""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.checking.auditing.hidden import find_hidden
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec.audit_reference import make_audited
from spectrace.core.checking.spec.conclusion import SpecConclusion, copy_failure
from spectrace.core.engines.replay import replay_steps
from spectrace.core.engines.results import Verdict
from spectrace.core.sizing.widening import with_unlimited_capacities


def adopt_hidden(
    conclusion: SpecConclusion, options: SearchOptions, end: float | None
) -> SpecConclusion:
    """Takes what the audit has found. The interpreter's search has no audit, so this looks."""
    result = conclusion.result
    plain = with_unlimited_capacities(conclusion.instance)
    hidden = result.hidden
    if result.engine == "python" and result.verdict is Verdict.HOLDS and options.audit:
        model = make_audited(plain, options.deadlock, ignores_full_network=False)
        hidden = find_hidden(model, result, options.audit, end)
    if not hidden:
        return conclusion
    trace = replace(replay_steps(plain, hidden.states), fault=hidden.failure.message or None)
    result = copy_failure(result, hidden.failure.with_(trace=trace))
    advice = "the view hides this failure from the search"
    return replace(conclusion, result=result.with_(audit=None, advice=advice), shown=plain)
