"""Divides the condition of a filter among the processes that may receive an element.

Whether a message can be discarded depends on the variables of all processes, but each receiver's
verdict depends only on its own variables.  These are few bits, so the verdicts fit in a table
(filter_memos.py).
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.lower.footprints import footprint
from spectrace.core.lower.packing import StateLayout
from spectrace.core.typed import ir, types
from spectrace.core.typed.traversal import binds, rewrite, subst
from spectrace.engines.native.codegen.memos import Footprint, bit_count

MAX_RECEIVERS = 9
UNDIVIDED_BITS = 12  # a condition that reads at most this many bits is not divided


@dataclass(frozen=True)
class Receivers:
    """footprints: for each receiver, the bits of the state that its verdict depends on.

    field: the field of an element that names its only receiver.  broadcast: the condition is
    `not forall receiver. …`, so an element stays if some receiver keeps it.  With neither, the
    whole condition counts as one receiver.
    """

    footprints: list[Footprint]
    field: str | None = None
    broadcast: bool = False

    @property
    def key_bits(self) -> list[int]:
        return [bit_count(where) for where in self.footprints]


def find_divisions(state: StateLayout, e: ir.SetOf) -> list[Receivers]:
    """The ways to divide the condition of a filter, the best first."""
    whole = Receivers([footprint(state, e.where)])
    if whole.key_bits[0] <= UNDIVIDED_BITS:
        return [whole]
    return sorted(
        [whole, *_addressed(state, e), *_broadcast(state, e)], key=lambda found: max(found.key_bits)
    )


def _is_small_sort(t: types.Type) -> bool:
    return isinstance(t, types.Sort) and 1 < types.card(t) <= MAX_RECEIVERS


def _addressed(state: StateLayout, e: ir.SetOf) -> Iterator[Receivers]:
    if isinstance(e.body.type, types.Record) and not binds(e.where, e.name):
        for name, t in e.body.type.fields:
            if _is_small_sort(t):
                yield Receivers(
                    [
                        footprint(state, _with_field(e, name, ir.Const(t, v)))
                        for v in types.values(t)
                    ],
                    field=name,
                )


def _with_field(e: ir.SetOf, name: str, value: ir.Const) -> ir.Expr:
    """The condition for the elements with this value in a field."""
    return rewrite(e.where, lambda x: value if get_field_name(e, x) == name else x)


def get_field_name(e: ir.SetOf, x: ir.Expr) -> str | None:
    """If `x` reads a field of the filter's element, the name of that field; otherwise None."""
    return x.attr if isinstance(x, ir.Apply) and x.op == "field" and x.args[0] == e.body else None


def _broadcast(state: StateLayout, e: ir.SetOf) -> Iterator[Receivers]:
    if q := find_receiver_quantifier(e.where):
        t = q.domain.type.elem  # type: ignore[attr-defined]
        yield Receivers(
            [footprint(state, subst(q.body, {q.name: ir.Const(t, v)})) for v in types.values(t)],
            broadcast=True,
        )


def find_receiver_quantifier(cond: ir.Expr) -> ir.Quant | None:
    """The quantifier of a condition `not forall receiver. …`."""
    match cond:
        case ir.Apply(
            op="not", args=(ir.Quant(kind="forall", domain=ir.Apply(op="all", attr=t)) as q,)
        ) if _is_small_sort(t):
            return q
    return None


__all__ = ["Receivers", "find_divisions", "find_receiver_quantifier", "get_field_name"]
