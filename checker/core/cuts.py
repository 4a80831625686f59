"""Bounds of steps: `bound len(x') <= 2 or x' == x` leaves out the steps for which the condition is false.

Such a step sets the variable BEYOND, and states with BEYOND are outside the bound.  So it is counted as cut, and a state that has
only such steps is not a deadlock.
"""

from __future__ import annotations

from spectrace.checker.core import ir, types
from spectrace.checker.core.bounds import BEYOND
from spectrace.checker.core.instance import Instance, hidden_var
from spectrace.checker.core.operators.table import FALSE, TRUE, apply, fresh
from spectrace.checker.core.total import TotalExpressions
from spectrace.checker.core.traversal import rewrite
from spectrace.checker.fast_dataclass import replace


def cutting_steps(instance: Instance, allowed: ir.Expr) -> Instance:
    """The instance without the steps that are not `allowed`, an expression over the states before and after."""
    before: dict[str, ir.LetStmt] = {}

    def read_after_step(e: ir.Expr) -> ir.Expr:
        if not isinstance(e, ir.Read):
            return e
        if e.primed:
            return replace(e, primed=False)
        old = before.setdefault(e.var, ir.LetStmt(fresh(e.var), e))
        return ir.Local(e.type, old.name, span=e.span)

    def expand_sent(e: ir.Expr) -> ir.Expr:
        """Rewrites `sent` as a read of the network variable, so that its old value is saved like any other."""
        return TotalExpressions(instance).sent(e) if isinstance(e, ir.Sent) else e

    after = rewrite(rewrite(allowed, expand_sent), read_after_step)
    cut = ir.IfStmt(after, (), (ir.Assign(BEYOND, (), TRUE),), span=allowed.span)
    actions = tuple(replace(a, body=(*a.body[: a.drawn], *before.values(), *a.body[a.drawn :], cut)) for a in instance.actions)
    variables = {BEYOND: hidden_var(BEYOND, types.BOOL, False, "bound"), **instance.vars}
    inside = apply("not", ir.Read(types.BOOL, BEYOND))
    bound = inside if instance.bound is None else ir.If(types.BOOL, inside, instance.bound, FALSE, span=instance.bound.span)
    return replace(instance, actions=actions, vars=variables, bound=bound)


__all__ = ["cutting_steps"]
