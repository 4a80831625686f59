"""Miniscoping: moves quantifiers inward, past everything that does not depend on their variable.

In `forall a, b. p(a) implies q(a, b)` the condition p(a) would be evaluated for every b, unless
`forall b` moves behind `implies`. The value does not change because lowered expressions are total:
no order of evaluation can be observed.

The native engine applies it to the properties that it evaluates in every state. In the typed tree,
`a and b` is `If(a, b, false)`, `a or b` is `If(a, true, b)`, and `a implies b` is `If(a, b, true)`.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.typed.ir import Apply, Expr, If, Let, Quant
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply
from spectrace.core.spec.typed.traversal import free_names, rewrite

DUAL = {"forall": "exists", "exists": "forall"}


def miniscope(e: Expr) -> Expr:
    """An equivalent of a total expression with its quantifiers moved inward as far as possible."""
    return rewrite(e, lambda x: sink(x, x.body) if isinstance(x, Quant) and x.kind in DUAL else x)


def sink(q: Quant, e: Expr) -> Expr:
    """Returns an equivalent of the quantifier `q` over the body `e`, with `q` moved inward."""
    unmoved = replace(q, body=e)
    match e:
        case _ if q.name not in free_names(e):
            return e if is_inhabited(q) else unmoved
        case Apply(op="not", args=(inner,)):
            return apply("not", sink(replace(q, kind=DUAL[q.kind]), inner))
        case Let() if q.name not in free_names(e.value) and e.name not in free_names(q.domain):
            return replace(e, body=sink(q, e.body))
        case Quant() if e.kind == q.kind and q.name not in free_names(e.domain):
            inner = sink(q, e.body)
            return unmoved if is_outermost(q, inner) else replace(e, body=inner)
        case If() if q.name not in free_names(e.cond):
            return sink_into_branches(q, e)
        # `forall x. p(x) implies c` is `(exists x. p(x)) implies c`.
        case If() if q.kind == "forall" and e.orelse == TRUE and q.name not in free_names(e.then):
            return replace(e, cond=sink(replace(q, kind="exists"), e.cond))
        case If() if distributes(q, e):
            return split(q, e) or unmoved
    return unmoved


def sink_into_branches(q: Quant, e: If) -> Expr:
    """Moves `q` into the branches of an `if` whose condition does not depend on it."""

    def sink_into(branch: Expr) -> Expr:
        return branch if branch in (TRUE, FALSE) and is_neutral(q, branch) else sink(q, branch)

    return replace(e, then=sink_into(e.then), orelse=sink_into(e.orelse))


def is_neutral(q: Quant, constant: Expr) -> bool:
    """Does quantifying this constant leave it unchanged? Over an empty domain it may not."""
    return is_inhabited(q) or (constant == TRUE) == (q.kind == "forall")


def distributes(q: Quant, e: If) -> bool:
    """Is it `forall` over `and`, or `exists` over `or`?"""
    return e.orelse == FALSE if q.kind == "forall" else e.then == TRUE


def split(q: Quant, e: If) -> Expr | None:
    """Quantifies both parts separately, if that moves the quantifier further inward."""
    if not is_inhabited(q):
        return None
    left = sink(q, e.cond)
    right = sink(q, e.then if q.kind == "forall" else e.orelse)
    if is_outermost(q, left) and is_outermost(q, right):
        return None
    if q.kind == "forall":
        return replace(e, cond=left, then=right)
    return replace(e, cond=left, orelse=right)


def is_outermost(q: Quant, e: Expr) -> bool:
    """Is the quantifier still the outermost node?"""
    return isinstance(e, Quant) and e.name == q.name


def is_inhabited(q: Quant) -> bool:
    """Is the domain certainly not empty? That is so for "all", the set of all values of a type."""
    return isinstance(q.domain, Apply) and q.domain.op == "all"
