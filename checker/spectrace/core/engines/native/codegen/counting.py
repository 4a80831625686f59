"""Replaces a quantifier over subsets by counting, if only their sizes and their members matter.

Protocols quantify over quorums, and a loop over all subsets of n processes takes 2^n iterations. So
the code generator (expressions.py) first tries this rewriting of the expression:

`exists q in subsets(S). 2 * len(q) > n and forall a in q. P(a)` is true if and only if some size
satisfies the first condition, and at least so many elements of S satisfy P. That is

    exists size in 0..len(S). 2 * size > n and size <= len({a for a in S if P(a)})

Each conjunct of the body must either use q only as `len(q)`, or test all members of q. A `forall`
is the negation of such a formula. The conditions keep their order, since one may guard the next.
"""

from __future__ import annotations

from collections.abc import Iterator
from math import comb

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.engines.native.codegen.domains import is_set_filter
from spectrace.core.engines.native.codegen.values.operands import element_type
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import (
    FALSE,
    TRUE,
    apply,
    both,
    either,
    fresh_name,
    number,
)
from spectrace.core.spec.typed.traversal import binds, free_names, rewrite, subst

MIN_SUBSETS = 33  # it is faster to try fewer subsets with bit-parallel code (lanes.py)
MAX_ELEMENTS = 1 << 10


def count_subsets(e: ir.Quant) -> ir.Expr | None:
    """Rewrites a quantifier over subsets to one over their sizes; None if that is not possible.

    The quantifier must be total, that is, free of evaluation errors.
    """
    t = element_type(e.domain.type)
    if not isinstance(t, types.Set) or types.card(t.elem) > MAX_ELEMENTS:
        return None
    # A `let` around the domain moves around the whole quantifier.
    if isinstance(e.domain, ir.Let) and e.domain.name not in free_names(e.body):
        inner = count_subsets(replace(e, domain=e.domain.body))
        return None if inner is None else replace(e.domain, type=types.BOOL, body=inner)
    subset = ir.Local(t, e.name)
    conditions = list(_split_conjunction(e.body, e.kind == "exists"))
    domain = e.domain
    # If the domain is `{q for q in D if C}`, then C joins the conditions.
    while is_set_filter(domain) and not _mentions(domain.where, e.name, unless=domain.name):
        conditions += _split_conjunction(subst(domain.where, {domain.name: subset}), True)
        domain = domain.domain
    size = ir.Local(apply("len", subset).type, fresh_name("size"))
    family = _describe_family(domain, t)
    if family is None:
        return None
    allowed, sizes = family

    # A test of the members shrinks the set of allowed elements. Any other condition must be about
    # the size alone.
    body = _has_enough(allowed, size)
    for condition, is_true in conditions:
        if (members := _restrict_members(allowed, condition, is_true, subset)) is not None:
            allowed = members
            body = both(body, _has_enough(allowed, size))
            continue
        counted = rewrite(condition, lambda x: size if _is_length_of(x, subset) else x)
        if e.name in free_names(counted) or binds(condition, e.name):
            return None
        body = both(body, counted if is_true else apply("not", counted))
    exists = ir.Quant(types.BOOL, "exists", size.name, ir.Const(types.Set(size.type), sizes), body)
    return exists if e.kind == "exists" else apply("not", exists)


def _has_enough(elements: ir.Expr, size: ir.Local) -> ir.Expr:
    """`size <= len(elements)`. For the empty subset no element is tested."""
    is_empty = apply("lt", size, number(1))
    return either(is_empty, apply("not", apply("lt", apply("len", elements), size)))


def _mentions(e: ir.Expr, name: str, unless: str) -> bool:
    """Would a new local of this name be confused with one in the expression?"""
    return name != unless and (name in free_names(e) or binds(e, name))


def _describe_family(domain: ir.Expr, t: types.Set) -> tuple[ir.Expr, frozenset[int]] | None:
    """Returns (S, sizes) if the domain consists of exactly the subsets of S with these sizes.

    Returns None for other domains, and for those with fewer than MIN_SUBSETS subsets.
    """
    if element_type(domain.type) != t:
        return None
    if isinstance(domain, ir.Const):
        elements = frozenset().union(*domain.value)
        sizes = frozenset(map(len, domain.value))
    elif isinstance(domain, ir.Apply) and domain.op == "all":
        elements = frozenset(types.values(t.elem))
        most = min(len(elements), t.cap) if isinstance(t.cap, int) else len(elements)
        sizes = frozenset(range(most + 1))
    else:
        return None
    # A constant family must have every subset of these sizes, or counting would accept one that it
    # lacks.
    count = sum(comb(len(elements), size) for size in sizes)
    if count < MIN_SUBSETS or (isinstance(domain, ir.Const) and count != len(domain.value)):
        return None
    return ir.Const(types.Set(t.elem), elements), sizes


def _split_conjunction(e: ir.Expr, is_true: bool) -> Iterator[tuple[ir.Expr, bool]]:
    """Splits "`e` has the value `is_true`" into a conjunction of (condition, required value) pairs.

    In a lowered program, `and` and `or` are `if`s with a constant side.
    """
    opposite = FALSE if is_true else TRUE
    match e:
        case ir.Apply(op="not", args=(operand,)):
            yield from _split_conjunction(operand, not is_true)
        case ir.If() if e.orelse == opposite:
            yield from _split_conjunction(e.cond, True)
            yield from _split_conjunction(e.then, is_true)
        case ir.If() if e.then == opposite:
            yield from _split_conjunction(e.cond, False)
            yield from _split_conjunction(e.orelse, is_true)
        case ir.Let(value=ir.Local(name=name)) if not binds(e.body, name):
            yield from _split_conjunction(subst(e.body, {e.name: e.value}), is_true)
        case _:
            yield e, is_true


def _restrict_members(
    allowed: ir.Expr, condition: ir.Expr, is_true: bool, subset: ir.Local
) -> ir.Expr | None:
    """Returns `{a for a in allowed if P(a)}` if the condition demands P of the whole subset.

    That is a `forall` over the subset that must be true, or an `exists` that must be false. Returns
    None for other conditions.
    """
    if not (isinstance(condition, ir.Quant) and condition.domain == subset):
        return None
    if (condition.kind == "forall") != is_true or subset.name in free_names(condition.body):
        return None
    test = condition.body if is_true else apply("not", condition.body)
    member = ir.Local(element_type(allowed.type), condition.name)
    return ir.SetOf(allowed.type, condition.name, allowed, test, member)


def _is_length_of(e: ir.Expr, subset: ir.Local) -> bool:
    return isinstance(e, ir.Apply) and e.op == "len" and e.args == (subset,)
