"""Constant folding, and estimates of what it costs to evaluate an expression.

Once an instance has given values to the parameters, binder.py folds each expression that it builds,
from the leaves up. A constant expression may still be too costly to evaluate, such as a quantifier
over all subsets of a large sort, so its work is estimated first. One whose evaluation fails is left
as it is, so that the error occurs only if it is ever evaluated.

The operator `all` is the set of all values of a type. It counts as a constant operand, but is not
itself folded into a listed set.
"""

from __future__ import annotations

from spectrace.core.spec.semantics.interpreter import EvaluationError, evaluate
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import elem, elem_type
from spectrace.core.spec.typed.subtyping import card_of, max_elements
from spectrace.core.spec.typed.traversal import BINDERS, free_names, parts

FOLD_LIMIT = 1 << 16  # the most steps that constant folding spends on one expression


def fold_constant(e: ir.Expr) -> ir.Expr:
    """Evaluates an expression without free names, if that takes few steps."""
    inner = parts(e)
    # Operands are already folded, so they must be constants. That does not hold for the body of a
    # quantifier or another binder, which `free_names` tests below.
    if type(e) is ir.Apply or not isinstance(e, BINDERS):
        for p in inner:
            if type(p) is not ir.Const and not is_all(p):
                return e
    if isinstance(e, ir.Sent) or is_all(e) or (not inner and not isinstance(e, ir.Apply)):
        return e
    if isinstance(e, ir.Fit) and is_all(e.value) and isinstance(e.type, types.Set):
        capacity = e.type.cap
        if isinstance(capacity, int) and capacity < estimate_work(e.value):
            return e  # it would list all values, only to find that they do not fit
    is_literal = type(e) is ir.Apply and e.op in ("set", "seq") and not any(map(is_all, inner))
    if not is_literal and (free_names(e) or estimate_work(e) > FOLD_LIMIT):
        return e
    try:
        v = evaluate(e, {})
    except EvaluationError:
        return e
    t = types.Int(v, v) if isinstance(e.type, types.Int) else e.type
    return ir.Const(t, v, span=e.span)


def is_all(e: ir.Expr) -> bool:
    return type(e) is ir.Apply and e.op == "all"


def estimate_work(e: ir.Expr) -> int:
    """The approximate number of steps to evaluate an expression without free names."""
    match e:
        case ir.Quant() | ir.Fold() | ir.SetOf() | ir.Reduce():
            if is_all(e.domain):
                n = types.card(elem(e.domain))
            elif isinstance(e.domain, ir.Const):
                n = len(e.domain.value)
            else:
                n = FOLD_LIMIT
            return n * (1 + sum(estimate_work(p) for p in parts(e) if p is not e.domain))
        case ir.Mapping():
            return types.card(e.type.key) * (1 + estimate_work(e.body))  # type: ignore[attr-defined]
        case ir.Apply() if e.op == "all":
            return types.card(e.attr)
        case ir.Apply(op="subsets", args=(s,)):
            size = len(s.value) if isinstance(s, ir.Const) else types.card(elem_type(s.type))
            return 1 << min(32, size)
        case ir.Apply(op="range" | "span", type=types.Set(types.Int(int(lo), int(hi)))):
            return 1 + max(0, hi - lo)
    return 1 + sum(estimate_work(p) for p in parts(e))


def largest_listed_set(e: ir.Expr) -> int:
    """The size of the largest `range` or type that an expression uses as a set."""
    match e:
        case ir.Apply(op="all"):
            return types.card(e.attr)
        case ir.Apply(op="range" | "span", type=types.Set(types.Int(int(lo), int(hi)))):
            return 1 + hi - lo
        case ir.Mapping(type=types.MapOf(key) as t) if not types.is_sparse(t):
            return max(types.card(key), largest_listed_set(e.body))
    return max((largest_listed_set(p) for p in parts(e)), default=0)


MAX_LISTED = 1 << 16  # by `count_listed`, for a bounded check that evaluates or expands a loop


def count_listed(e: ir.Expr) -> int:
    """Returns the number of values in the longest loop over a type, a range or all subsets."""
    own = 0
    match e:
        case ir.Apply(op="member", args=(element, ir.Apply(op="all" | "range" | "span"))):
            return count_listed(element)
        case ir.Apply(op="all" | "range" | "span"):
            own = largest_listed_set(e)
        case ir.Apply(op="subsets", args=(whole,)):
            own = 1 << min(64, max_elements(whole.type))
        case ir.Mapping(type=types.MapOf(key)):
            own = types.card(key)
    return max([own, *map(count_listed, parts(e))])


def count_rounds(e: ir.Expr) -> int:
    """Counts the iterations of an evaluation's loops. One over a part of the state counts once."""
    match e:
        case ir.Apply(op="member", args=(element, ir.Apply(op="all" | "range" | "span"))):
            return count_rounds(element)
        case ir.Apply(op="all"):
            return card_of(e.attr)
        case ir.Apply(op="range" | "span", args=(ir.Const(value=low), ir.Const(value=end))):
            return max(0, end - low)
        case ir.Apply(op="subsets", args=(whole,)):
            return 1 << min(64, max_elements(whole.type))
        case ir.Mapping(type=types.MapOf(key)) if e.name in free_names(e.body):
            return card_of(key) * (1 + count_rounds(e.body))
        case ir.Quant() | ir.Fold() | ir.SetOf() | ir.Reduce():
            inner = sum(count_rounds(x) for x in parts(e) if x is not e.domain)
            own = len(e.domain.value) if isinstance(e.domain, ir.Const) else count_rounds(e.domain)
            is_listed = isinstance(e.domain, ir.Const | ir.Apply | ir.Fit) and own > 0
            return own + (own if is_listed else 1) * inner
    return sum(map(count_rounds, parts(e)))
