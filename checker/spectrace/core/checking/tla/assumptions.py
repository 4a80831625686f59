"""Checks the ASSUME statements of a TLA+ model, with machine code for those that take long.

An assumption may be a large computation, such as a quantifier over all subsets, for which the
*reference evaluator* (the plain Python that defines TLA+) is too slow. So that gets only about as
much work as compiling would cost. If it does not finish, the assumption becomes a model with one
state, which the ordinary native search checks:

    Init == holds = (the assumption)      Next == FALSE      INVARIANT holds = TRUE

An evaluation can have *effects*: it may print, draw random numbers, or write *registers*
(`TLCSet`). Since an assumption may be evaluated several times here, the effects of an attempt that
is given up are undone. Assumptions with other effects are left to the reference evaluator.
"""

from __future__ import annotations

from contextlib import suppress
from functools import partial

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.limits import Limits
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.tla.effects import DRAWS, list_effects, name_effect
from spectrace.core.tla.semantics import values
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Action, Formula, Model
from spectrace.core.tla.semantics.terms import FALSE, TRUE, Kind, Term, Variable, make
from spectrace.core.tla.semantics.values import Value

TRIAL_WORK = 50_000  # units of the reference evaluator: about what compiling costs


def check_assumptions(opened: OpenModel, limits: Limits, may_compile: bool) -> None:
    """Checks the model's assumptions, and raises AssumptionFails unless they hold."""
    opened.check_assumptions(partial(_decide, opened.evaluator, limits) if may_compile else None)


def _may_compile(effect: Term) -> bool:
    """Can an effect be repeated, and does it mean the same in an assumption as in `Init`?"""
    if effect.data in ("TLC!TLCGet", "TLC!TLCSet"):
        return effect.operands[0].kind is Kind.NUMBER
    return name_effect(effect) in {"Print", "PrintT", "AssertEq", *DRAWS}


def _decide(evaluator: Evaluator, limits: Limits, assumption: Formula) -> bool | None:
    """Returns whether an assumption is true, or None if the reference evaluator must decide.

    With None, the attempt has left no effect behind.
    """
    if not all(map(_may_compile, list_effects([assumption.term]))):
        return None
    context = evaluator.context
    options = context.options
    registers = dict(context.registers)
    chance = context.random.getstate()
    lines: list[str] = []
    holds: bool | None
    context.options = replace(options, print=lines.append)
    try:
        with Meter(TRIAL_WORK).running():
            # A false assumption is left to the caller's own evaluation, which reports it.
            holds = evaluator.holds(assumption.term) or None
    except EvaluationError:
        holds = None
    except WorkLimitExceeded:
        lines.clear()
        holds = _decide_natively(evaluator, limits, assumption, registers)
    finally:
        context.options = options
        context.meter = None
    if holds is None:
        context.registers = registers
        context.random.setstate(chance)
    elif options.print:
        for line in lines:
            options.print(line)
    return holds


def _decide_natively(
    evaluator: Evaluator, limits: Limits, assumption: Formula, registers: dict[Value, Value]
) -> bool | None:
    """Evaluates an assumption in machine code, and returns None if that does not decide it.

    Its value is made the only state of a model, so that limits and Ctrl-C work as in a search.
    """
    from spectrace.core.engines.native.tla.run import NotCompilable, TlaExploration

    given = evaluator.model
    variable = Variable("holds", 0)
    holds = make(Kind.VARIABLE, data=variable)
    nothing = make(Kind.ACTION, FALSE, data="Next")
    model = replace(
        Model(given.name, given.sources, (variable,), given.strings),
        init=make(Kind.EQUAL, holds, assumption.term),
        next=nothing,
        actions=(Action("Next", (), (), (), nothing, assumption.location),),
        invariants=(replace(assumption, term=make(Kind.EQUAL, holds, TRUE)),),
        data_hashes=given.data_hashes,
        lost_updates=given.lost_updates,
        find_definition=given.find_definition,
    )
    seed = evaluator.context.random.getrandbits(32)  # or two assumptions would draw the same
    own = Evaluator(model, replace(evaluator.context.options, seed=seed), evaluator.order)
    own.context.registers = dict(registers)
    exploration = TlaExploration(model, own, deadlock=False)
    with suppress(NotCompilable, MemoryLimitExceeded):
        outcome = exploration.run(
            Limits(time_limit=limits.time_limit, max_memory=limits.max_memory)
        )
        exploration.close()
        if outcome.search.stopped_by == StopCause.INTERRUPT:
            raise KeyboardInterrupt
        if outcome.kind == "invariant" and outcome.states[0][0] is values.FALSE:
            evaluator.context.registers = registers  # the reason is sought with these
            return False
        if outcome.search.exhausted and not (outcome.kind or outcome.search.stopped_by):
            evaluator.context.registers = own.context.registers
            return True
    return None
