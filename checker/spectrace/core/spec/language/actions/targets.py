"""The targets of assignments, where they lead through optional values or overlap tested ones."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language.names import Names, Variable
from spectrace.core.spec.language.rules.dictionaries import look_up
from spectrace.core.spec.language.rules.options import (
    Present,
    strip_conversions,
    unwrap,
    unwrap_if_present,
)
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.types import MapOf, Option, Record, Seq, Type, Unknown, is_dict


def read_along(v: Variable, path: Sequence[ir.Expr | str], at: Span | None) -> list[ir.Expr]:
    """Expressions for a variable and each part on a path: `log`, `log[i]`, `log[i].term`."""
    values: list[ir.Expr] = [ir.Read(v.type, v.key, span=at)]
    for step in path:
        whole = unwrap(values[-1])
        t = whole.type
        if isinstance(step, str):
            assert isinstance(t, Record)
            values.append(ir.Apply(dict(t.fields)[step], "field", (whole,), step, span=at))
        elif is_dict(t):
            values.append(look_up(whole, step, at))
        else:
            assert isinstance(t, MapOf | Seq)
            item = t.val if isinstance(t, MapOf) else t.elem
            values.append(ir.Apply(item, "index", (whole, step), span=at))
    return values


def assign_whole_option(names: Names, stmt: ir.Stmt) -> list[ir.Stmt]:
    """Rewrites `x.f := e` to `x := the(x) with f = e`: in a model, no path leads into an option.

    Nor does one lead into a dictionary, so `d[k] := e` becomes `d := d with [k] = e`.
    """
    if not isinstance(stmt, ir.Assign):
        return [stmt]
    return [_shorten_path(names, stmt, lambda t: isinstance(t, Option) or is_dict(t))]


def assign_whole(names: Names, stmt: ir.Assign) -> ir.Expr:
    """The value of the whole variable after an assignment."""
    return _shorten_path(names, stmt, lambda _: True).value


def _shorten_path(names: Names, stmt: ir.Assign, is_closed: Callable[[Type], bool]) -> ir.Assign:
    """An equivalent assignment whose path leads into no value of a type that `is_closed`."""
    at = stmt.span
    *enclosing, target = read_along(names.by_key[stmt.var], stmt.path, at)
    value = stmt.value
    if isinstance(target.type, Option) and isinstance(value, ir.Fit):
        value = replace(value, type=target.type)  # a hoisted sum has the type within the option
    while any(is_closed(x.type) for x in enclosing):
        whole = enclosing.pop()
        step = stmt.path[len(enclosing)]
        base = unwrap(whole)
        if isinstance(step, str):
            updated = ir.Apply(base.type, "with_field", (base, value), step, span=at)
        else:
            op = "with_entry" if is_dict(base.type) else "with_index"
            updated = ir.Apply(base.type, op, (base, step, value), span=at)
        value = ir.Fit(whole.type, updated, "the target", span=at)
    return replace(stmt, path=stmt.path[: len(enclosing)], value=value)


def find_present_after(names: Names, before: Present, stmt: ir.Assign) -> Present:
    """The options that are present after an assignment."""
    is_value = _is_value(stmt.value, before)

    def stays_present(option: ir.Expr) -> bool:
        root, path = split_path(option)
        if any(stmt.var in names.reads(x) for x in path if not isinstance(x, str)):
            return False  # it may now stand for another entry
        if stmt.var not in names.reads(root):
            return True
        if not isinstance(root, ir.Read):
            return False
        if any(isinstance(a, str) and a != b for a, b in zip(path, stmt.path, strict=False)):
            return True  # another field
        return len(path) < len(stmt.path) or (len(path) == len(stmt.path) and is_value)

    target = read_along(names.by_key[stmt.var], stmt.path, stmt.span)[-1]
    if isinstance(target.type, Option):
        before |= {strip_conversions(target)}
    return frozenset(filter(stays_present, before))


def _is_value(e: ir.Expr, present: Present) -> bool:
    """Is it certain not to be `none`?"""
    match e:
        case ir.Fit():
            return _is_value(e.value, present)
        case ir.Const():
            return e.value is not None
    return not isinstance(unwrap_if_present(e, present).type, Option | Unknown)


def split_path(e: ir.Expr) -> tuple[ir.Expr, list[ir.Expr | str]]:
    path: list[ir.Expr | str] = []
    while isinstance(e, ir.Apply) and e.op in ("index", "entry", "field"):
        path.insert(0, e.attr if e.op == "field" else e.args[1])
        e = e.args[0]
    return e, path
