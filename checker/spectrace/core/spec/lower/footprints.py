"""Splits a property into pieces, each with its footprint: the bits of the state that it depends on.

The native search packs a state into 64-bit words (layout.py), and a step changes few of its bits.
So after a step it evaluates only the pieces whose footprint has changed. It looks for the negation
of an invariant, so for `forall a. P(a)` there is a piece `not P(a)` for each a. If P(a) reads only
`x[a]`, the footprint of a piece is that one entry of the map x.

Invariant: an expression has the same value in all states that agree on its footprint. A footprint
may be too large.

The expressions are lowered, so they cannot fail. `a and b` is `If(a, b, false)` in them, `a or b`
is `If(a, true, b)`, and the operator "all" is the set of all values of the type in its `attr`.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.spec.lower.layout import is_mask, layout
from spectrace.core.spec.lower.packing import StateLayout, rank
from spectrace.core.spec.typed.ir import Apply, Const, Expr, Fit, If, Let, Local, Quant, Read
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply
from spectrace.core.spec.typed.traversal import parts, subst
from spectrace.core.spec.typed.types import (
    MapOf,
    Option,
    Record,
    Set,
    Type,
    card,
    is_member,
    values,
)

MAX_PIECES = 16
# up to this many possible elements, `x in S` depends only on the bits of S that x can select
MAX_ELEMENTS = 1 << 12


def split_disjunction(e: Expr, most: int = MAX_PIECES) -> list[Expr]:
    """Returns at most `most` expressions whose disjunction is `e`."""
    match e:
        case Apply(op="not", args=(Apply(op="not", args=(inner,)),)):
            return split_disjunction(inner, most)
        case Apply(op="not", args=(Quant(kind="forall") as q,)) if _has_small_domain(q, most):
            each = most // card(q.domain.attr)  # type: ignore[attr-defined]
            return [
                p for body in _instances(q) for p in split_disjunction(apply("not", body), each)
            ]
        case Quant(kind="exists") if _has_small_domain(e, most):
            each = most // card(e.domain.attr)  # type: ignore[attr-defined]
            return [p for body in _instances(e) for p in split_disjunction(body, each)]
        case Apply(op="not", args=(If(orelse=orelse) as both,)) if orelse == FALSE and most > 1:
            return [
                p
                for x in (both.cond, both.then)
                for p in split_disjunction(apply("not", x), most // 2)
            ]
        case If(then=then) if then == TRUE and most > 1:
            return [p for x in (e.cond, e.orelse) for p in split_disjunction(x, most // 2)]
    return [e]


def _has_small_domain(q: Quant, most: int) -> bool:
    return isinstance(q.domain, Apply) and q.domain.op == "all" and 1 <= card(q.domain.attr) <= most


def _instances(q: Quant) -> Iterator[Expr]:
    """Yields the body of a quantifier over a type, with each value in place of its variable."""
    assert isinstance(q.domain, Apply)
    for v in values(q.domain.attr):
        yield subst(q.body, {q.name: Const(q.domain.attr, v)})


def footprint(state: StateLayout, e: Expr) -> tuple[int, ...]:
    """Returns the bits that an expression depends on, as one mask for each word of the state."""
    words = [0] * state.words
    for word, mask in _bits_read(state, e):
        words[word] |= mask
    return tuple(words)


def _bits_read(state: StateLayout, e: Expr) -> Iterator[tuple[int, int]]:
    """Yields (index of a word, mask) for the bits that an expression may read.

    Two kinds of read need only a part of a variable: a map at a constant key, and a test of
    membership in a set that is stored as one bit for each possible element.
    """
    match e:
        case Apply(op="index", args=(Read(type=MapOf() as t) as r, Const() as key)) if is_member(
            key.value, t.key
        ):
            array = layout(t).array
            assert array
            cell = array.at(rank(t.key, key.value))
            slot = state.slots[r.var]
            yield from state.extent(t.val, slot.word + cell.word, slot.shift + cell.shift)
        case Apply(op="in_set", args=(x, Read(type=Set() as t) as r)) if (
            is_mask(t) and card(t.elem) <= MAX_ELEMENTS
        ):
            slot = state.slots[r.var]
            for i in _ranks(t.elem, x):
                at = slot.shift + i
                yield slot.word + at // 64, 1 << at % 64
            yield from _bits_read(state, x)
        # Substitute the value, which may narrow down the bits that `name in S` can select.
        case Let(value=Const() | Local() | Fit() | Apply(op="record")):
            yield from _bits_read(state, e.value)
            yield from _bits_read(state, subst(e.body, {e.name: e.value}))
        case Read():
            slot = state.slots[e.var]
            yield from state.extent(state.types[e.var], slot.word, slot.shift)
        case _:
            for p in parts(e):
                yield from _bits_read(state, p)


def _ranks(t: Type, x: Expr) -> set[int]:
    """Returns the ranks that the value of x may have: its positions among the values of type t.

    The rank of an element is its bit in a set. A constant outside t has none.
    """
    match x, t:
        case (Const(value=v), _) | (Fit(value=Const(value=v)), _):
            return {rank(t, v)} if is_member(v, t) else set()
        case Fit(), Option(e) if x.value.type == e:
            # `none` has the rank 0.
            return {1 + i for i in _ranks(e, x.value)}
        case Apply(op="record"), Record(_, fields) if x.type == t:
            # The rank of a record is a mixed-radix number of those of its fields (packing.py).
            ranks = {0}
            stride = 1
            for (_, f), arg in zip(fields, x.args, strict=True):
                ranks = {i + j * stride for i in ranks for j in _ranks(f, arg)}
                stride *= card(f)
            return ranks
    return set(range(card(t)))
