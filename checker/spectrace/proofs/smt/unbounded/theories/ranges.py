"""Lists the facts about parameters and sizes that a proof for any size may take for granted.

*Binding* makes an instance of a spec by giving values to its parameters and sizes to its sorts. It
refuses values with which a declared range is empty, a collection has a negative capacity, or a
parameter is outside its own range. So a spec with a variable of type `1..n` has no instance in
which n is 0. `prove --unbounded` assumes 1 <= n too, so as not to fail on values that cannot occur,
and its report states each such assumption that does not follow from an `assume`.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations
from typing import Any

import z3

from spectrace.core.interface.spec import Model, conjuncts, ir, types
from spectrace.proofs.smt.unbounded.terms.formula import fresh_const
from spectrace.proofs.smt.unbounded.terms.names import shown_bound
from spectrace.proofs.smt.unbounded.theories.parameters import Parameters

MAX_DISTINCT = 3  # each further identity slows down every query


def ordered_pairs(model: Model) -> list[tuple[types.Bound, types.Bound]]:
    """Returns pairs of bounds (a, b) with a <= b in every instance.

    No declared range is empty, no capacity is negative, and parameters lie in their ranges.
    """
    pairs = [pair for declared in _declared_types(model) for pair in _pairs_in(declared)]
    for name, param in model.params.items():
        match param.type:
            case types.Int(int(low), int(high)):
                value = ir.Param(param.type, name)
                pairs += [(low, value), (value, high)]
    return list(dict.fromkeys(pairs))


def is_always_valid(model: Model, t: types.Type) -> bool:
    """Is it known that no instance has an empty range or a negative capacity in this type?

    Otherwise, to assume that a value has the type would exclude values of the parameters.
    """
    known = ordered_pairs(model)
    return all(
        # A missing bound, or two plain numbers, put no condition on the parameters.
        pair in known or None in pair or not any(isinstance(bound, ir.Expr) for bound in pair)
        for pair in _pairs_in(t)
    )


def list_least_sizes(theory: Parameters) -> Iterator[Any]:
    """Yields "the sort has two different elements" for `assume len(Node) >= 2`, and the like.

    To the solver, the size of a sort is an integer that does not by itself constrain the sort.
    """
    for condition in (x for assumed in theory.model.assumes for x in conjuncts(assumed.expr)):
        match condition:
            case (
                ir.Apply(op="ge" | "gt" | "eq", args=(ir.Size(_, sort), ir.Const(_, int(n))))
                | ir.Apply(op="le" | "lt" | "eq", args=(ir.Const(_, int(n)), ir.Size(_, sort)))
            ):
                least = min(n + (condition.op in ("gt", "lt")), MAX_DISTINCT)
                xs = [fresh_const(theory.sort(types.Sort(sort))) for _ in range(least)]
                if least > 1:
                    yield z3.Exists(xs, z3.And([x != y for x, y in combinations(xs, 2)]))


def list_implicit_assumptions(theory: Parameters) -> Iterator[str]:
    """Yields, for the report, what binding enforces and a proof assumes without an `assume`."""
    model = theory.model

    def is_implied(low: types.Bound, high: types.Bound) -> bool:
        return theory.arithmetic.proves(in_range, theory.at_most(low, high).pos)

    for sort in model.sorts:
        fixed = [v.name for v in model.vars.values() if v.constant and types.show(v.type) == sort]
        if len(fixed) > 1:
            yield f"{', '.join(fixed)} are distinct"
    in_range: list[Any] = []
    for name, param in model.params.items():
        match param.type:
            case types.Int(int(low), int(high)):
                yield f"{name} in {low}..{high}"
                value = ir.Param(param.type, name)
                in_range += [theory.at_most(low, value).pos, theory.at_most(value, high).pos]
    # A range that is encoded as an ordered sort (`theory.ordered`) is assumed not to be empty too,
    # since no sort of the solver is.
    declared = [*_declared_types(model), *(t for t, _ in theory.ordered.values())]
    for t in dict.fromkeys(part for whole in declared for part in types.walk_type(whole)):
        if isinstance(t, types.Int) and not is_implied(t.lo, t.hi):
            yield f"{shown_bound(t.lo)}..{shown_bound(t.hi)} is not empty"
        if isinstance(t, types.Seq | types.Set | types.BagOf) and not is_implied(0, t.cap):
            yield f"the capacity {shown_bound(t.cap)} is not negative"


def _declared_types(model: Model) -> Iterator[types.Type]:
    """The types that are bound in every instance. A type within an expression may not be."""
    yield from model.types.values()
    yield from (var.type for var in model.vars.values())
    yield from (message.payload for message in model.messages.values())
    yield from (t for action in model.actions for _, t in action.params)


def _pairs_in(t: types.Type) -> Iterator[tuple[types.Bound, types.Bound]]:
    """Yields the pairs (a, b) for which a type and its parts require a <= b."""
    if isinstance(t, types.Int):
        yield t.lo, t.hi
    if isinstance(t, types.Seq | types.Set | types.BagOf):
        yield 0, t.cap
    for part in types.children(t):
        yield from _pairs_in(part)
