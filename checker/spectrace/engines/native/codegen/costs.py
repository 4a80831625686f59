"""Estimates of code size, in nodes after unrolling, and the budgets that decide what is
unrolled.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.lower.layout import MASK_BITS, is_mask, layout
from spectrace.core.typed import ir, types

# The most nodes after unrolling, for each:
EXPR_BUDGET = 300  # quantifier in an action, whose code is repeated at each end of the action
QUORUM_BUDGET = 1500  # quantifier over constant sets
PREDICATE_BUDGET = 4000  # quantifier in a predicate, whose code is not repeated
ACTION_BUDGET = 4000  # action

# fraction of the budgets for unoptimised code, which then runs no slower and compiles in 2/3 of the
# time
DRAFT_SHARE = 0.1

STEP_BUDGET = 250  # most nodes of step properties that are inlined at each end of an action


class CostModel:
    """The cost of expressions and statements, memoised.  draft: the code will not be optimised."""

    def __init__(self, budget: int = EXPR_BUDGET, unoptimised: bool = False) -> None:
        self.budget = budget
        self.unoptimised = unoptimised
        self._known: dict[int, tuple[Any, int]] = {}

    def __call__(self, e: Any) -> int:
        if id(e) not in self._known:
            self._known[id(e)] = (e, self._cost(e))
        return self._known[id(e)][1]

    def _cost(self, e: Any) -> int:
        match e:
            case ir.Const() | ir.Local():
                return 0
            case ir.Read():
                return 1
            case ir.Apply():
                return sum(map(self, e.args)) + self._operator_cost(e)
            case ir.If():
                return 1 + self(e.cond) + self(e.then) + self(e.orelse)
            case ir.Quant():
                return self(e.domain) + self.loop(e.domain, 1 + self(e.body), self.budget)
            case ir.SetOf() | ir.Fold():
                return self(e.domain) + self.loop(
                    e.domain, 3 + self(e.where) + self(e.body), self.budget
                )
            case ir.Mapping():
                assert isinstance(e.type, types.MapOf)
                n = types.card(e.type.key)
                each = 2 + self(e.body)
                return n * each if n * each <= self.budget else 8 + each
            case ir.Let():
                return self(e.value) + self(e.body)
            case ir.Fit():
                return self(e.value) + (0 if isinstance(e.type, types.Int | types.Bool) else 4)
            case ir.Require() | ir.Check():
                return 2 + self(e.cond)
            case ir.LetStmt():
                return self(e.value)
            case ir.Assign():
                return 4 + self(e.value) + sum(self(p) for p in e.path if isinstance(p, ir.Expr))
            case ir.IfStmt():
                return 2 + self(e.cond) + sum(map(self, e.then)) + sum(map(self, e.orelse))
            case ir.ForAll():
                return self.loop(e.domain, 2 + sum(map(self, e.body)), self.budget)
            case ir.Choose():
                return 2 + self(e.domain)
        raise AssertionError(e)

    def _operator_cost(self, e: ir.Apply) -> int:
        # too large to build as a value, but a loop can iterate over it
        if e.op == "all" and types.card(e.attr) > MASK_BITS:
            return 2
        if layout(e.type).wide:
            return 8 + layout(e.type).words
        return 12 if any(layout(a.type).kind == "counted" for a in e.args) else 2

    def loop(self, domain: ir.Expr, each: int, budget: int) -> int:
        """The cost of a loop whose body costs `each`; it is unrolled if that fits the budget."""
        return self.times(domain) * each if self.unrolls(domain, each, budget) else 10 + each

    def unrolls(self, domain: ir.Expr, each: int, budget: float) -> bool:
        budget *= DRAFT_SHARE if self.unoptimised else 1
        if (isinstance(domain, ir.Apply) and domain.op == "all") or isinstance(domain, ir.Const):
            return self.times(domain) * max(1, each) <= budget
        assert isinstance(domain.type, types.Set | types.BagOf)
        return (
            isinstance(domain.type, types.Set)
            and self.times(domain) * (each + 2) <= budget
            and is_mask(domain.type)
        )

    def times(self, domain: ir.Expr) -> int:
        """The copies of the body in an unrolled loop."""
        if isinstance(domain, ir.Const):
            return len(domain.value)
        return types.card(domain.type.elem)  # type: ignore[attr-defined]


def estimate_step_property_cost(steps: Any, costs: CostModel) -> int:
    """The cost of all step properties."""
    return sum(costs(p.expr) + sum(costs(c.cond) for c in p.checks) for p in steps)
