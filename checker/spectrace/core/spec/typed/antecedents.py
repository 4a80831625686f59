"""Extracts the antecedents of properties, to warn when a property holds only vacuously.

An antecedent is a condition on one state without which a part of a property says nothing.
`forall n in S. A implies B` has two: `exists n in S. true` and `exists n in S. A`. After a complete
search, the checker warns of those that were true in no state (engines/native/vacuous.py). Every
`implies`, `leads_to` and `forall` has such an antecedent, unless it is negated or is a part of
another antecedent.

Only states are stored, so the premise `A and B'` of a step property has two antecedents, A and B.
If either is true in no state, the premise is true in no step. Primed conjuncts are dropped, which
gives A. A second pass, with primed and unprimed variables exchanged, gives B.

In the typed tree, `a implies b` is `If(a, b, true)`, `a and b` is `If(a, b, false)`, and `a or b`
is `If(a, true, b)`. `Read` reads a variable and `Sent` the network; either may be `primed`.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from functools import reduce
from typing import NamedTuple

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Expr, If, Let, Quant, Read, Sent
from spectrace.core.spec.typed.model import Property, Temporal
from spectrace.core.spec.typed.operators.table import FALSE, TRUE
from spectrace.core.spec.typed.temporal import TemporalExpr, TemporalOp, TemporalQuant
from spectrace.core.spec.typed.traversal import conjuncts, free_names, map_parts, parts, reads
from spectrace.core.spec.typed.types import BOOL

PREMISE = "premise "  # begins the names of `list_premise_goals`, which no spec can declare


class Antecedent(NamedTuple):
    operator: str
    """"implies", "leads_to" or "forall"."""
    span: Span | None
    condition: Expr
    is_whole: bool = True
    """Does the property claim nothing else? False below an `and` or `or`."""
    outer: tuple[tuple[str, Span | None], ...] = ()
    """The operator and the span of each antecedent around it."""


def list_antecedents(instance: Instance) -> Iterator[tuple[str, Antecedent]]:
    """The antecedents of an instance, with the names of their properties."""
    formulas: dict[str, TemporalExpr] = {
        prop.name: prop.expr for prop in instance.properties if prop.kind != "reachable"
    }
    formulas |= {prop.name: _as_formula(prop) for prop in instance.temporal}
    # A lemma is written for a proof, and its parts may be needed only at larger sizes.
    lemmas = {prop.name for prop in instance.properties if prop.kind == "lemma"}
    # An antecedent may be constant, because a parameter switches it off. That is examined only in
    # the properties of states and steps that read the state, since only there can it be traced to
    # the parameter.
    safety = {prop.name for prop in instance.properties if reads(prop.expr)}
    for name, formula in (*formulas.items(), *_reverse_steps(instance)):
        # An inlined definition need not say something for each of its callers. So the antecedents
        # from one place in the text are joined by `or`.
        uses: dict[tuple[str, Span | None], list[Antecedent]] = {}
        for found in _extract(formula):
            uses.setdefault((found.operator, found.span), []).append(found)
        for same in uses.values():
            conditions = [each.condition for each in same]
            # `free_names` has "" for an expression that reads the state. A condition has no free
            # locals, so the set is empty exactly if it is constant.
            is_examined = name in safety or all(map(free_names, conditions))
            if is_examined and (same[0].is_whole or name not in lemmas):
                either = reduce(lambda left, right: If(BOOL, left, TRUE, right), conditions)
                yield name, same[0]._replace(condition=either)


def list_premise_goals(instance: Instance) -> tuple[Property, ...]:
    """Returns a `reachable` property for each antecedent."""
    counts: Counter[str] = Counter()
    goals = []
    for name, antecedent in list_antecedents(instance):
        counts[name] += 1
        goal = f"{PREMISE}{counts[name]} of {name}"
        goals.append(Property("reachable", goal, antecedent.condition))
    return tuple(goals)


def _reverse_steps(instance: Instance) -> list[tuple[str, Expr]]:
    """Returns the step properties with their two states exchanged, by name.

    If the instance has a bound, or a view that merges states, there are none, since the state after
    a step may then not be stored.
    """
    if instance.bound is not None or instance.view:
        return []
    steps = [prop for prop in instance.properties if prop.kind == "step"]
    return [(prop.name, _swap_primes(prop.expr)) for prop in steps]


def _swap_primes(e: Expr) -> Expr:
    e = map_parts(e, _swap_primes)
    return replace(e, primed=not e.primed) if isinstance(e, Read | Sent) else e


def _as_formula(prop: Temporal) -> TemporalExpr:
    """Returns a temporal property as a formula.

    The `always` and `eventually` of a simple form are left out, as they do not matter here.
    """
    formula = prop.formula or prop.first
    if prop.then is not None:
        formula = TemporalOp("leads_to", (prop.first, prop.then), span=prop.span)
    for name, domain in reversed(prop.binders):
        formula = TemporalQuant("forall", name, domain, formula)
    return formula


def _extract(e: TemporalExpr) -> Iterator[Antecedent]:
    """Yields the antecedents of a formula, each with the quantifiers and premises around it.

    A condition is built from the inside out. For `forall n in S. A implies B`, the `implies` starts
    with `true` and adds its premise, which gives `A`. The `forall` then makes that
    `exists n in S. A`.
    """
    match e:
        case Quant(kind="forall") | TemporalQuant(kind="forall") if not _is_primed(e.domain):
            # `forall a, b` is two nodes with one span, and has one antecedent.
            has_more_names = isinstance(e.body, Quant) and e.body.span == e.span
            for each in _extract(e.body) if has_more_names else _enter("forall", e.span, e.body):
                yield each._replace(
                    condition=Quant(BOOL, "exists", e.name, e.domain, each.condition)
                )
        case Let():
            for each in _extract(e.body):
                if e.name not in free_names(each.condition):
                    yield each
                elif _is_primed(e.value):
                    # The condition cannot be evaluated in one state, so it is weakened to `true`.
                    yield each._replace(condition=TRUE)
                else:
                    yield each._replace(condition=Let(BOOL, e.name, e.value, each.condition))
        # `A implies B`. `If(A, true, true)` is excluded: it may be `A or flag` with a true flag.
        case If() if e.orelse == TRUE and e.then != TRUE:
            for each in _enter("implies", e.span, e.then):
                yield each._replace(condition=_require(e.cond, each.condition))
        case If() if e.orelse == FALSE:  # `and`
            yield from _extract_from_each(*conjuncts(e))
        case If() if e.then == TRUE:  # `or`
            yield from _extract_from_each(e.cond, e.orelse)
        case TemporalOp(op="implies" | "leads_to", operands=(Expr() as trigger, goal)):
            # The antecedents within the goal are about later states, so the trigger is not added to
            # them. Only the operator's own, which has no `outer` yet, gets it.
            for each in _enter(e.op, e.span, goal):
                yield each if each.outer else each._replace(condition=trigger)
        case TemporalOp(op="always" | "eventually" | "implies" | "leads_to"):
            yield from _extract(e.operands[-1])
        case TemporalOp(op="and" | "or"):
            yield from _extract_from_each(*e.operands)


def _enter(operator: str, span: Span | None, claim: TemporalExpr) -> Iterator[Antecedent]:
    """Yields an operator's own antecedent, and those within its claim.

    Its own has the condition `true`, to which the caller adds the premise or the quantifier.
    """
    if claim != FALSE:  # `A implies false` says that A is never true
        yield Antecedent(operator, span, TRUE)
    for each in _extract(claim):
        yield each._replace(outer=((operator, span), *each.outer))


def _extract_from_each(*claims: TemporalExpr) -> Iterator[Antecedent]:
    """Yields the antecedents of the operands of an `and` or `or`."""
    return (each._replace(is_whole=False) for claim in claims for each in _extract(claim))


def _require(premise: Expr, rest: Expr) -> Expr:
    """Returns `premise and rest`, without the conjuncts of the premise that have primes."""
    if not _is_primed(premise):
        return premise if rest == TRUE else If(BOOL, premise, rest, FALSE)
    for conjunct in reversed([part for part in conjuncts(premise) if not _is_primed(part)]):
        rest = _require(conjunct, rest)
    return rest


def _is_primed(e: Expr) -> bool:
    return (isinstance(e, Read | Sent) and e.primed) or any(map(_is_primed, parts(e)))
