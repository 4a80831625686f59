"""Divides the condition of a filter among the processes that may receive an element.

Whether a message can be discarded depends on the variables of all processes, but each receiver's
verdict depends only on its own variables. These are few bits, so the verdicts fit in a table
(filter_memos.py).
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.base.fast_dataclass import dataclass
from spectrace.engines.native.codegen.memos import Footprint, count_bits
from spectrace.engines.native.codegen.values.operands import element_type
from spectrace.spec.lower.footprints import footprint
from spectrace.spec.lower.packing import StateLayout
from spectrace.spec.typed import ir, types
from spectrace.spec.typed.traversal import binds, rewrite, subst

MAX_RECEIVERS = 9
UNDIVIDED_BITS = 12  # a condition that reads at most this many bits is not divided


@dataclass(frozen=True)
class Receivers:
    """A division of a filter's condition.

    Without `field` and `broadcast`, the whole condition counts as one receiver.
    """

    footprints: list[Footprint]  # for each receiver, the bits that its verdict depends on
    field: str | None = None  # the field of an element that names its only receiver
    # The condition is `not forall receiver. …`, so an element stays if some receiver keeps it.
    broadcast: bool = False

    @property
    def key_bits(self) -> list[int]:
        return [count_bits(masks) for masks in self.footprints]


def find_divisions(state: StateLayout, e: ir.SetOf) -> list[Receivers]:
    """The possible divisions of the condition of a filter, the best first."""
    undivided = Receivers([footprint(state, e.where)])
    if undivided.key_bits[0] <= UNDIVIDED_BITS:
        return [undivided]
    divisions = [undivided, *_divide_by_field(state, e), *_divide_by_quantifier(state, e)]
    return sorted(divisions, key=lambda division: max(division.key_bits))


def _is_small_sort(t: types.Type) -> bool:
    return isinstance(t, types.Sort) and 1 < types.card(t) <= MAX_RECEIVERS


def _divide_by_field(state: StateLayout, e: ir.SetOf) -> Iterator[Receivers]:
    if not isinstance(e.body.type, types.Record) or binds(e.where, e.name):
        return
    for name, t in e.body.type.fields:
        if _is_small_sort(t):
            cases = [_substitute_field(e, name, ir.Const(t, value)) for value in types.values(t)]
            yield Receivers([footprint(state, case) for case in cases], field=name)


def _substitute_field(e: ir.SetOf, name: str, value: ir.Const) -> ir.Expr:
    """The condition for the elements with this value in a field."""
    return rewrite(e.where, lambda x: value if get_field_name(e, x) == name else x)


def get_field_name(e: ir.SetOf, x: ir.Expr) -> str | None:
    """If `x` reads a field of the filter's element, the name of that field; otherwise None."""
    return x.attr if isinstance(x, ir.Apply) and x.op == "field" and x.args[0] == e.body else None


def _divide_by_quantifier(state: StateLayout, e: ir.SetOf) -> Iterator[Receivers]:
    forall = find_receiver_quantifier(e.where)
    if forall:
        t = element_type(forall.domain.type)
        cases = [subst(forall.body, {forall.name: ir.Const(t, value)}) for value in types.values(t)]
        yield Receivers([footprint(state, case) for case in cases], broadcast=True)


def find_receiver_quantifier(cond: ir.Expr) -> ir.Quant | None:
    """The quantifier of a condition `not forall receiver. …`."""
    match cond:
        case ir.Apply(op="not", args=(ir.Quant(kind="forall") as forall,)):
            domain = forall.domain
            if isinstance(domain, ir.Apply) and domain.op == "all" and _is_small_sort(domain.attr):
                return forall
    return None
