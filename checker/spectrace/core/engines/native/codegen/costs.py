"""Estimates the size of the code for an expression, to decide which loops the compiler unrolls.

Sets are small and their possible elements are known, so a quantifier or a loop can be unrolled.
That code runs faster, but it takes longer to compile, and the sizes of nested loops multiply. So a
loop is unrolled only if its copies fit a budget.

The cost of an expression is roughly its number of syntax nodes after that. For a body of cost 39,
`forall` over 5 constants costs 200 and is unrolled. A second one around it would cost about 1,000,
which exceeds EXPR_BUDGET, so it stays a loop and costs about 210.
"""

from __future__ import annotations

from collections.abc import Iterable

from spectrace.core.engines.native.codegen.values.operands import element_type, needs_memory
from spectrace.core.spec.lower.layout import MASK_BITS, is_mask, is_number, layout
from spectrace.core.spec.lower.program import StepCheck
from spectrace.core.spec.typed import ir, types

# The most nodes after unrolling, for each of the following. A path is one way through the choices
# and branches of an action. A predicate is the compiled form of a property of one state.
EXPR_BUDGET = 300  # quantifier in an action, whose code is repeated for each path of the action
QUORUM_BUDGET = 1500  # quantifier over constant sets
PREDICATE_BUDGET = 4000  # quantifier in a predicate, whose code is not repeated
ACTION_BUDGET = 4000  # action

# The fraction of the budgets for unoptimised code, which then runs no slower and compiles in two
# thirds of the time.
UNOPTIMISED_SHARE = 0.1

STEP_BUDGET = 250  # the most nodes of step properties that are inlined into each path of an action

# Operators that neither trap nor loop, whatever their arguments are.
SAFE_OPERATORS = frozenset(
    {"not", "eq", "lt", "add", "sub", "mul"}
    | {"field", "item", "is", "project", "the", "record", "tuple"}
    | {"in_set", "union", "inter", "diff", "len"}
)


class CostModel:
    """Call it with an expression or a statement to get its cost. The results are memoised."""

    def __init__(self, budget: int = EXPR_BUDGET, unoptimised: bool = False) -> None:
        self.budget = budget
        self.unoptimised = unoptimised
        # By id(); each entry holds its node, so that the id stays valid.
        self._cache: dict[int, tuple[ir.Expr | ir.Stmt, int]] = {}

    def __call__(self, node: ir.Expr | ir.Stmt) -> int:
        if id(node) not in self._cache:
            self._cache[id(node)] = (node, self._estimate(node))
        return self._cache[id(node)][1]

    def _estimate(self, e: ir.Expr | ir.Stmt) -> int:
        """Computes the cost of a node. `Fit` is a conversion, and `SetOf` a set comprehension."""
        match e:
            case ir.Const() | ir.Local():
                return 0
            case ir.Read():
                return 1
            case ir.Apply():
                return sum(map(self, e.args)) + _estimate_operator(e)
            case ir.If():
                return 1 + self(e.cond) + self(e.then) + self(e.orelse)
            case ir.Quant():
                return self(e.domain) + self.estimate_loop(e.domain, 1 + self(e.body), self.budget)
            case ir.SetOf() | ir.Fold():
                body_cost = 3 + self(e.where) + self(e.body)
                return self(e.domain) + self.estimate_loop(e.domain, body_cost, self.budget)
            case ir.Mapping():
                assert isinstance(e.type, types.MapOf)
                body_cost = 2 + self(e.body)
                unrolled = types.card(e.type.key) * body_cost
                return unrolled if unrolled <= self.budget else 8 + body_cost
            case ir.Let():
                return self(e.value) + self(e.body)
            case ir.Reduce():
                return 10 + self(e.value) + self(e.domain) + self(e.body)
            case ir.Recursion() | ir.Recur():
                return 20 + self(e.value)
            case ir.Fit():
                return self(e.value) + (0 if isinstance(e.type, types.Int | types.Bool) else 4)
            case ir.Require() | ir.Check():
                return 2 + self(e.cond)
            case ir.SetFlag():
                return 1
            case ir.LetStmt():
                return self(e.value)
            case ir.Assign():
                return 4 + self(e.value) + sum(self(i) for i in e.path if isinstance(i, ir.Expr))
            case ir.IfStmt():
                return 2 + self(e.cond) + sum(map(self, e.then)) + sum(map(self, e.orelse))
            case ir.For():
                return self.estimate_loop(e.domain, 2 + sum(map(self, e.body)), self.budget)
            case ir.Choose():
                return 2 + self(e.domain)
        raise AssertionError(e)

    def estimate_loop(self, domain: ir.Expr, body_cost: int, budget: int) -> int:
        """The cost of a loop, which is unrolled if that fits the budget."""
        if self.should_unroll(domain, body_cost, budget):
            return _count_copies(domain) * body_cost
        return 10 + body_cost

    def should_unroll(self, domain: ir.Expr, body_cost: int, budget: float) -> bool:
        """Should a loop over this domain be unrolled?

        That needs elements that are known at compile time: the domain is a whole type, a constant,
        or a set that is stored as a bit mask, where each copy of the body also tests its bit.
        """
        if self.unoptimised:
            budget *= UNOPTIMISED_SHARE
        if (isinstance(domain, ir.Apply) and domain.op == "all") or isinstance(domain, ir.Const):
            return _count_copies(domain) * max(1, body_cost) <= budget
        if isinstance(domain.type, types.BagOf):
            return False
        return _count_copies(domain) * (body_cost + 2) <= budget and is_mask(domain.type)


def _estimate_operator(e: ir.Apply) -> int:
    """The cost of an operator without its arguments.

    It is higher if the result takes several words, or if an argument is stored as a length and an
    array ("counted"), which often needs a loop.
    """
    if e.op == "all" and types.card(e.attr) > MASK_BITS:
        return 2  # too large to build as a value, but a loop can iterate over it
    if layout(e.type).wide:
        return 8 + layout(e.type).words
    return 12 if any(layout(arg.type).kind == "counted" for arg in e.args) else 2


def _count_copies(domain: ir.Expr) -> int:
    """The number of copies of the body in an unrolled loop."""
    if isinstance(domain, ir.Const):
        return len(domain.value)
    return types.card(element_type(domain.type))


def estimate_step_property_cost(steps: Iterable[StepCheck], costs: CostModel) -> int:
    """The cost of all step properties."""
    return sum(costs(step.expr) + sum(costs(check.cond) for check in step.checks) for step in steps)


def is_simple(e: ir.Expr) -> bool:
    """Is an expression cheap, and safe to evaluate even if its value is not needed?"""
    match e:
        case ir.Const() | ir.Local() | ir.Read():
            return True
        case ir.If():
            return is_simple(e.cond) and is_simple(e.then) and is_simple(e.orelse)
        case ir.Apply():
            if e.op == "index":
                collection, key = e.args
                is_safe = isinstance(collection.type, types.MapOf) and types.is_scalar(key.type)
            else:
                is_safe = e.op in SAFE_OPERATORS
            if not is_safe or any(needs_memory(arg.type) for arg in e.args):
                return False
            return all(map(is_simple, e.args))
        case ir.Fit():
            return is_simple(e.value) and _is_one_number(e.type) and _is_one_number(e.value.type)
    return False


def _is_one_number(t: types.Type) -> bool:
    """Is a value of this type stored as a single number?"""
    return is_number(t) if isinstance(t, types.Option) else types.is_scalar(t)
