"""Lets an optional value stand for its value where a test has shown that it is not `none`.

The scope has the typed expressions that are known to be *present*. In `x != none and m[x] > 0`,
that is `x` while the right operand is typed, so its use there becomes `the(x)`. This operator is
checked at run time like a written one, so no verdict rests on the analysis here.
"""

from __future__ import annotations

from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.tree import memoized_in_tree

Present = frozenset[ir.Expr]


def find_present(condition: ir.Expr, truth: bool) -> Present:
    """Returns the options that are not `none` if a condition has this truth value."""
    return _find_by_outcome(condition).get(truth, frozenset())


@memoized_in_tree
def _find_by_outcome(e: ir.Expr) -> dict[bool, Present]:
    """For each truth value that a condition can have, the options that are then present."""
    nothing: Present = frozenset()
    match e:
        case ir.Const(value=bool(truth)):
            return {truth: nothing}
        case ir.Apply(op="not", args=(operand,)):
            return {not truth: present for truth, present in _find_by_outcome(operand).items()}
        case ir.Apply(op="eq" | "ne", args=(ir.Const(value=None), x) | (x, ir.Const(value=None))):
            return {e.op == "ne": frozenset([x]), e.op == "eq": nothing}
        case ir.Let():
            return _find_by_outcome(e.body)
        case ir.If():  # also `and`, `or` and `implies`
            outcomes: dict[bool, Present] = {}
            for taken, tested in _find_by_outcome(e.cond).items():
                for truth, in_branch in _find_by_outcome(e.then if taken else e.orelse).items():
                    present = tested | in_branch
                    outcomes[truth] = outcomes.get(truth, present) & present
            return outcomes
    return {True: nothing, False: nothing}


def unwrap_if_present(e: ir.Expr, present: Present) -> ir.Expr:
    """Returns `the(e)` for an option that is present, with the span of `e` itself."""
    t = e.type
    if isinstance(t, types.Option) and not isinstance(t.elem, types.Unknown) and e in present:
        return ir.Apply(t.elem, "the", (e,), span=e.span)
    return e


def as_written(e: ir.Expr) -> ir.Expr:
    """Undoes `unwrap_if_present`, for a place that takes the option just as well."""
    if isinstance(e, ir.Apply) and e.op == "the" and e.args[0].span == e.span:
        return e.args[0]
    return e
