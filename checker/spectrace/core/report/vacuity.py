"""Finds the properties of a `.spec` that hold whatever its actions do.

A `holds` for such a property says nothing about the protocol, so the report lists it as not
checked. Three cases need no search:

- It is a placeholder, written as `true`.
- It is circular, like `P and Q leads_to P`.
- The initial states decide it. `eventually P` and `P implies eventually Q` start from an initial
  state, and demand nothing if the goal is true there, or the premise false.

engines/native/vacuous.py examines all other states.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.not_checked import NotChecked
from spectrace.core.engines.results import Result
from spectrace.core.engines.vacuity import (
    INITIAL_UNITS,
    describe_constant,
    describe_reached,
    describe_vacuous,
)
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Expr, If, Quant
from spectrace.core.spec.typed.model import Model, Property, Temporal
from spectrace.core.spec.typed.operators.table import TRUE, apply
from spectrace.core.spec.typed.temporal import TemporalOp
from spectrace.core.spec.typed.traversal import conjuncts, reads
from spectrace.core.spec.typed.types import BOOL


def list_trivial(instance: Instance, result: Result) -> Iterator[NotChecked]:
    """Yields a "not checked" entry for each property that holds trivially."""
    model = instance.model
    claims = {x.name: x.expr for x in model.properties if x.kind != "lemma"}
    # The goal of a temporal property is `then` if it has two operands, and else `first`.
    claims |= {x.name: x.then or x.first for x in model.temporal if not x.formula}
    circular = {x.name for x in model.temporal if _is_circular(x)}
    places = {x.name: model.source.locate(x.span) for x in _list_properties(model)}
    for prop in _list_properties(instance):
        place = places.get(prop.name)
        if prop.name in claims and _is_placeholder(claims[prop.name]):
            yield describe_constant(prop.name, place)
        elif prop.name in circular:
            about = prop.name, place, result
            yield describe_reached(*about, "its goal", is_whole=True, is_initial=False)
        elif isinstance(prop, Temporal) and (entry := _examine_start(prop, instance, result)):
            yield replace(entry, place=place)


def _examine_start(prop: Temporal, instance: Instance, result: Result) -> NotChecked | None:
    """The entry for a property that demands nothing of any initial state."""
    about = prop.name, None, result
    if prop.kind == "eventually" and _is_never_initial(apply("not", prop.first), prop, instance):
        return describe_reached(*about, "its goal", is_whole=True, is_initial=True)
    if isinstance(prop.formula, TemporalOp) and prop.formula.op == "implies":
        premise = prop.formula.operands[0]
        if isinstance(premise, Expr) and _is_never_initial(premise, prop, instance):
            words = "the left side of its `implies`"
            entry = describe_vacuous(*about, words, is_set=False, is_whole=True, is_initial=True)
            return replace(entry, remedy="write `leads_to` if it is meant for all states")
    return None


def _list_properties(owner: Model | Instance) -> list[Property | Temporal]:
    return [*owner.properties, *owner.temporal]


def _is_placeholder(claim: Expr) -> bool:
    """Returns whether a claim is written as `true`, perhaps after `forall` and `implies`.

    `and`, `or` and `implies` are represented as an `If` with a constant branch.
    """
    match claim:
        case Quant(kind="forall"):
            return _is_placeholder(claim.body)
        case If():
            return _is_placeholder(claim.then) and _is_placeholder(claim.orelse)
    return claim == TRUE


def _is_circular(prop: Temporal) -> bool:
    """Returns whether a `leads_to` has its goal on the left, as in `P and Q leads_to P`."""
    if prop.kind != "leads_to" or prop.then is None:
        return False
    given = list(conjuncts(prop.first))

    def is_given(goal: Expr) -> bool:
        if isinstance(goal, If) and goal.then == TRUE and goal not in given:  # a disjunction
            return is_given(goal.cond) or is_given(goal.orelse)
        return all(part in given for part in conjuncts(goal))

    return is_given(prop.then)


def _is_never_initial(condition: Expr, prop: Temporal, instance: Instance) -> bool:
    """Returns whether a condition is false in all initial states, whatever the property binds.

    Returns False if that takes too much work to decide.
    """
    if not reads(condition):  # a parameter has switched the property off
        return False
    for name, domain in reversed(prop.binders):
        condition = Quant(BOOL, "exists", name, domain, condition)
    with suppress(EvaluationError, WorkLimitExceeded), Meter(INITIAL_UNITS).running():
        scopes = (EvaluationScope(instance, state) for state in initial_states(instance))
        return not any(evaluate(condition, {}, scope) for scope in scopes)
    return False
