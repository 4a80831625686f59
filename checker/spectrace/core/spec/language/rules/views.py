"""Typing rules for what reads a whole dictionary or map: `keys()`, `items()` and `values()`.

The first two are sets. The values have duplicates but no order, and no type is like that. So
`d.values()` is no value: what takes it loops over the keys, and looks each one up.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeGuard

from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.checker import TypeChecker, is_placeholder
from spectrace.core.spec.language.rules.dictionaries import list_keys, look_up, make_pair
from spectrace.core.spec.language.rules.unordered import (
    get_element,
    get_entries,
    has_pairs,
    is_unordered,
)
from spectrace.core.spec.language.wording import value_of_type
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import TRUE


def is_view(e: s.Node | None, *names: str) -> TypeGuard[s.Method]:
    """Is it a call of one of these methods, without arguments?"""
    return isinstance(e, s.Method) and e.name.name in names and not e.args


def check_table(checker: TypeChecker, e: s.Method) -> ir.Expr:
    """Types the object of a view. Returns a placeholder unless it is a dictionary or map."""
    table = checker.present(checker.expr(e.base))
    if types.is_dict(table.type) or isinstance(table.type, types.MapOf) or is_placeholder(table):
        return table
    text = f"`{checker.text(e.base)}` is {value_of_type(table.type)}"
    return checker.reject("E307", f"{text}, and has no method `{e.name.name}`", e.name.span, None)


def get_item(e: s.Method, table: ir.Expr, key: ir.Expr) -> ir.Expr:
    """The element of `items()` or `values()` for a key."""
    value = look_up(table, key, e.span)
    return make_pair(key, value) if e.name.name == "items" else value


def _with_values(
    checker: TypeChecker,
    table: ir.Expr,
    e: s.Expr,
    body: Callable[[ir.Expr, Callable[[], ir.Local]], ir.Expr],
) -> ir.Expr:
    """Calls `body` with a name for the object of a view, and a maker of names for its keys."""
    if is_placeholder(table):
        return table
    kept = ir.Local(table.type, checker.names.fresh("table"))
    (key,) = types.children(list_keys(kept).type)
    result = body(kept, lambda: ir.Local(key, checker.names.fresh("key")))
    return ir.Let(result.type, kept.name, table, result, span=e.span)


def check_collection(checker: TypeChecker, e: s.Expr) -> ir.Expr:
    """Types an expression where duplicates do not matter, so that `d.values()` is a set."""
    if not is_view(e, "values"):
        items = checker.iterable(e)
        if not is_unordered(items.type):
            return items
        entries = get_entries(items)
        if not has_pairs(items.type):
            return entries
        entry = ir.Local(types.children(entries.type)[0], checker.names.fresh("entry"))
        item = get_element(items.type, entry)
        return ir.SetOf(types.Set(item.type), entry.name, entries, TRUE, item, span=e.span)

    def collect(table: ir.Expr, new_key: Callable[[], ir.Local]) -> ir.Expr:
        value = look_up(table, key := new_key(), e.span)
        return ir.SetOf(types.Set(value.type), key.name, list_keys(table), TRUE, value)

    return _with_values(checker, check_table(checker, e), e, collect)


def sort_values(checker: TypeChecker, table: ir.Expr, e: s.Expr) -> ir.Expr:
    """Types `sorted(d.values())`. The keys may have no order, and so cannot break ties.

    The item at the index i is the least value that more than i values do not exceed.
    """

    def sort(table: ir.Expr, new_key: Callable[[], ir.Local]) -> ir.Expr:
        keys, own, other = list_keys(table), new_key(), new_key()
        value = look_up(table, own, e.span)
        compared = [look_up(table, other, e.span), value]
        is_at_most = checker.apply("le", compared, e, [e], label="`sorted`")
        rank = ir.Fold(types.INT, "sum", other.name, keys, is_at_most, ir.Const(types.INT, 1))
        i = ir.Local(types.INT, checker.names.fresh("i"))
        item = ir.Fold(
            value.type, "min", own.name, keys, ir.Apply(types.BOOL, "lt", (i, rank)), value
        )
        ends = ir.Const(types.INT, 0), ir.Apply(types.INT, "len", (keys,))
        indices = ir.Apply(types.Set(types.INT), "range", ends)
        one = ir.Apply(types.Seq(value.type), "seq", (item,))
        return ir.Fold(one.type, "concat", i.name, indices, TRUE, one, span=e.span)

    return _with_values(checker, table, e, sort)
