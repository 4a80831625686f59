"""What a `for` statement needs to know about the entries of dictionaries.

A loop over `d.items()` or `d.values()` ranges over the keys, and reads each value when its
iteration begins, as Python does. So commute.py sees these reads, and allows an iteration to change
`d[k]`.
"""

from __future__ import annotations

from functools import partial

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.actions.loops import Items, keep_value
from spectrace.core.spec.language.actions.sums import is_part_at, without_fit
from spectrace.core.spec.language.actions.targets import split_path
from spectrace.core.spec.language.infer import Infer
from spectrace.core.spec.language.rules.checker import is_placeholder
from spectrace.core.spec.language.rules.conversions import find_conversion
from spectrace.core.spec.language.rules.dictionaries import list_keys
from spectrace.core.spec.language.rules.options import strip_conversions
from spectrace.core.spec.language.rules.primes import get_root
from spectrace.core.spec.language.rules.unordered import (
    get_element,
    get_entries,
    has_pairs,
    is_unordered,
)
from spectrace.core.spec.language.rules.views import check_table, get_item, is_view
from spectrace.core.spec.language.syntax.trees import (
    Copy,
    list_changed,
    list_targets,
    nodes,
    statements_in,
)
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import Block, statements


def as_copied_view(infer: Infer, e: s.Expr) -> s.Expr:
    """Rewrites `list(d.items())` to `d.copy().items()`, so each iteration has its own key."""
    match e:
        case s.Call(args=[view], generators=None) if find_conversion(
            infer, e
        ) == "list" and is_view(view, "items"):
            return replace(
                view, base=s.Method(view.base.span, view.base, replace(view.name, name="copy"), [])
            )
    return e


class _Substitution(Copy):
    def __init__(self, name: str, entry: s.Expr) -> None:
        self.name = name
        self.entry = entry

    def node(self, x: s.Node) -> s.Node:
        is_use = isinstance(x, s.Name) and x.name == self.name
        return replace(self.entry, span=x.span) if is_use else self.copy_fields(x)


def _find_root_name(e: s.Expr) -> str:
    while isinstance(e, s.Index | s.Member):
        e = e.base
    return e.name if isinstance(e, s.Name) else ""


def inline_changed_value(infer: Infer, loop: s.For) -> s.For:
    """Puts `d[k]` for v in `for k, v in d.items()`, if the loop changes v in place.

    These are one object in Python, as long as the body assigns none of v, k and d.
    """
    view = loop.domain
    match loop.name:
        case s.Unpacking(items=[s.Ident() as key, s.Ident() as value]) if is_view(view, "items"):
            pass
        case s.Ident() as value if is_view(view, "values"):
            key = s.Ident(view.name.span, "_")
        case _:
            return loop
    key = replace(key, name=f"the key of {value.written}") if key.name == "_" else key
    entry = s.Index(view.span, view.base, s.Name(key.span, key.name))
    inside = list(statements_in(loop.body))
    changed = {_find_root_name(x) for stmt in inside for x in list_changed(stmt)}
    assigned = [
        x for stmt in inside if isinstance(stmt, s.Assign) for x in list_targets(stmt.target)
    ]
    procedures = {x.decl.name.name for x in infer.names.all_procedures()}
    if (
        value.name not in changed
        or not _find_root_name(view.base)
        or any(isinstance(x, s.Name) and x.name == value.name for x in assigned)
        or any(isinstance(x, s.Name) and x.name in changed for x in nodes(entry))
        or any(isinstance(x, s.Call) and x.name.name in procedures for x in nodes(loop.body))
    ):
        return loop
    keys = replace(view, name=replace(view.name, name="keys"))
    return s.For(loop.span, key, keys, _Substitution(value.name, entry).copy(loop.body))


def check_head(infer: Infer, e: s.Expr, out: list[ir.Stmt]) -> tuple[ir.Expr, Items | None]:
    """Types what a loop ranges over. For a view, returns the keys and the item for each."""
    if not is_view(e, "items", "values"):
        items = infer.iterable(e)
        if is_unordered(items.type) and has_pairs(items.type):
            return get_entries(items), partial(get_element, items.type)
        return get_entries(items), None
    table = check_table(infer, e)
    if is_placeholder(table):
        return table, None
    if not isinstance(get_root(table), ir.Read):
        table = keep_value(infer.names, table, out)
    return list_keys(table), partial(get_item, e, table)


def split_pair(pattern: s.Pattern) -> tuple[s.Ident, s.Pattern] | None:
    """The parts of a pattern such as `k, v`, if it has a name for the whole key."""
    match pattern:
        case s.Unpacking(items=[s.Ident() as key, value]):
            return key, value
    return None


def as_entry_change(stmt: ir.Stmt) -> ir.Stmt:
    """Returns what `pop`, `del` or `setdefault` does as an assignment to one entry.

    It serves only to analyse what is read and written: a removal assigns an arbitrary constant.
    """
    if isinstance(stmt, ir.Assign):
        match without_fit(stmt.value):
            case ir.Apply(op="with_entry" | "without_key", args=(old, key, *new)) if is_part_at(
                old, stmt.var, stmt.path
            ):
                return replace(stmt, path=(*stmt.path, key), value=[*new, TRUE][0])
    return stmt


def report_removals(infer: Infer, head: s.Expr, domain: ir.Expr, loop: Block) -> None:
    """Reports a loop that removes entries from the dictionary it ranges over, as Python does."""
    table = head.base if is_view(head, "keys", "items", "values") else head
    if not (isinstance(domain, ir.Apply) and domain.op == "dict_keys"):
        return
    root, path = split_path(strip_conversions(domain.args[0]))
    if not isinstance(root, ir.Read) or isinstance(table, s.Call | s.Method):  # it is a copy
        return
    for x in statements(loop):
        if (
            isinstance(x, ir.Assign)
            and (x.var, len(x.path)) == (root.var, len(path))
            and all(a == b for a, b in zip(path, x.path, strict=True) if isinstance(a, str))
            and getattr(without_fit(x.value), "op", "") == "without_key"
        ):
            text = f"this removes an entry from `{infer.text(table)}` during a `for` over it"
            copy = f"`{infer.text(table)}.copy()`"
            infer.report.error("E410", text, x.span or head.span, f"a `for` over {copy}")
