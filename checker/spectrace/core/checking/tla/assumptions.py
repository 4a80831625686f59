"""Evaluates the assumptions that take long with machine code."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.base.limits import Limits
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Action, Formula, Model
from spectrace.core.tla.semantics.terms import FALSE, TRUE, Kind, Variable, make, walk

TRIAL_WORK = 50_000  # units of the reference evaluator: about what compiling costs


def check_assumptions(opened: OpenModel, limits: Limits, may_compile: bool) -> None:
    """Raises AssumptionFails."""
    opened.check_assumptions(lambda each: may_compile and _confirm(opened.evaluator, limits, each))


def _confirm(evaluator: Evaluator, limits: Limits, assumption: Formula) -> bool:
    """Is it true? If not, this has had no effect, and the reference evaluator must decide."""
    effects = {term.data for term in walk([assumption.term]) if term.kind is Kind.EFFECT}
    if not effects <= {"TLC!Print", "TLC!PrintT", "TLCExt!AssertEq"}:
        return False
    context = evaluator.context
    options = context.options
    lines: list[str] = []
    context.options = replace(options, print=lines.append)
    try:
        with Meter(TRIAL_WORK).running():
            holds = evaluator.holds(assumption.term)
    except EvaluationError:
        holds = False
    except WorkLimitExceeded:
        lines.clear()
        holds = _holds_natively(evaluator, limits, assumption)
    finally:
        context.options = options
        context.meter = None
    if holds and options.print:
        for line in lines:
            options.print(line)
    return holds


def _holds_natively(evaluator: Evaluator, limits: Limits, assumption: Formula) -> bool:
    """Checks it as the invariant of a model with one state, so that limits and Ctrl-C work."""
    from spectrace.core.engines.native.tla.run import NotCompilable, TlaExploration

    given = evaluator.model
    variable = Variable("unused", 0)
    nothing = make(Kind.ACTION, FALSE, data="Next")
    model = replace(
        Model(given.name, given.sources, (variable,), given.strings),
        init=make(Kind.EQUAL, make(Kind.VARIABLE, data=variable), TRUE),
        next=nothing,
        actions=(Action("Next", (), (), (), nothing, assumption.location),),
        invariants=(assumption,),
        data_hashes=given.data_hashes,
        find_definition=given.find_definition,
    )
    own = Evaluator(model, evaluator.context.options, evaluator.order)
    exploration = TlaExploration(model, own, deadlock=False)
    with suppress(NotCompilable, MemoryLimitExceeded):
        outcome = exploration.run(
            Limits(time_limit=limits.time_limit, max_memory=limits.max_memory)
        )
        exploration.close()
        if outcome.search.stopped_by == "interrupt":
            raise KeyboardInterrupt
        return outcome.search.exhausted and not (outcome.kind or outcome.search.stopped_by)
    return False
