"""Keeps a quantifier or choice over a huge set of subsets listable, by the sizes that it allows.

With 30 elements, `choose s in subsets(S) where len(s) == 2` ranges over a billion sets, of which
only the 435 pairs can pass. So its domain is replaced by these. The sizes follow from the leading
conjuncts of the condition that depend only on `len(s)`. The condition itself is not changed.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain, combinations
from math import comb

from spectrace.core.spec.semantics.interpreter import EvaluationError, evaluate
from spectrace.core.spec.typed.build import elem
from spectrace.core.spec.typed.ir import Apply, Const, Expr, If, Local, Read, Sent, SetOf
from spectrace.core.spec.typed.operators.table import TRUE, apply, fresh_name
from spectrace.core.spec.typed.subtyping import trim_capacity
from spectrace.core.spec.typed.traversal import conjuncts, parts
from spectrace.core.spec.typed.types import Set, card, values

# the most subsets that are listed; a domain with at most this many is not restricted
MAX_LISTED = 1 << 16


def sized_subsets(domain: Expr, name: str, condition: Expr) -> Expr:
    """Returns the domain for a quantifier or choice that binds `name` under a condition.

    If the domain is a huge set of subsets, those whose size the condition excludes are left out.
    """
    t = elem(domain)
    if not (isinstance(domain, Apply) and domain.op in ("subsets", "all") and isinstance(t, Set)):
        return domain
    whole = domain.args[0] if domain.args else apply("all", attr=t.elem)
    n = len(whole.value) if isinstance(whole, Const) else card(t.elem)
    if 1 << min(n, 64) <= MAX_LISTED or n > MAX_LISTED:
        return domain
    total = 0
    sizes = []
    for k in allowed_sizes(condition, name, min(n, t.cap) if isinstance(t.cap, int) else n):
        total += comb(n, k)
        sizes.append(k)
        if total > MAX_LISTED:
            return domain
    items = sorted(whole.value, key=repr) if isinstance(whole, Const) else list(values(t.elem))
    subsets = chain.from_iterable(combinations(items, k) for k in sizes)
    listed = Const(trim_capacity(t, total), frozenset(map(frozenset, subsets)), span=domain.span)
    if isinstance(whole, Const) or (isinstance(whole, Apply) and whole.op == "all"):
        return listed
    # The set depends on the state. So `listed` has the subsets of its whole element type, and these
    # are filtered at run time.
    s = Local(t, fresh_name("s"))
    if total:
        return SetOf(listed.type, s.name, listed, apply("subset", s, whole), s, span=domain.span)
    return domain


def premise(body: Expr) -> Expr:
    """The premise of an implication; true for other expressions."""
    return body.cond if isinstance(body, If) and body.orelse == TRUE else TRUE


def least_size(condition: Expr, name: str, most: int) -> int | None:
    """The least size up to `most` with which the set `name` satisfies a condition.

    None if there is none, if the condition depends on more than the size, or if it can fail."""
    if not _depends_only_on_size(condition, name):
        return None
    try:
        # `range(k)` stands for any set of k elements, since only its length is read.
        allowed = [k for k in range(most + 1) if evaluate(condition, {name: range(k)})]
    except EvaluationError:
        return None
    return min(allowed, default=None)


def allowed_sizes(condition: Expr, name: str, most: int) -> Iterator[int]:
    """The sizes up to `most` that the leading conjuncts allow for the set `name`."""
    about_size = []
    for c in conjuncts(condition):
        if not _depends_only_on_size(c, name):
            break  # this condition may fail for a set that a later one excludes
        about_size.append(c)
    for k in range(most + 1):
        try:
            if all(evaluate(c, {name: range(k)}) for c in about_size):
                yield k
        except EvaluationError:
            yield k


def _depends_only_on_size(e: Expr, name: str) -> bool:
    """Does an expression depend on nothing but the size of the set `name`?"""
    match e:
        case Apply(op="len", args=(Local(name=n),)) if n == name:
            return True
        case Local() | Read() | Sent():
            return False
    return all(_depends_only_on_size(p, name) for p in parts(e))
