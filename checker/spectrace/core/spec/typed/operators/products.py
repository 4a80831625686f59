"""The spec language's operators on records, tuples, options and unions of records.

Each is one of the ROWS at the end (table.py): its name, its documentation, its type rule, and its
meaning in plain Python. A primitive operator also has `native` and `smt`, which call the generators
of machine code and of solver terms. A derived one has `expand`, which rewrites it into other
operators. A partial one has `defined`, which builds the condition under which it has a value.

The functions before ROWS are these parts. `attr` is an operator's static argument: a field name, a
position or a type. "shape_field" is `x.f` where x has a union type, `A or B`, whose variants need
not all have that field. "endless" stands for a recursive call that would never end
(instantiate/recursion.py), so it is never defined.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.ir import ENDLESS, Apply, Const, Expr, Fit, If
from spectrace.core.spec.typed.operators.table import (
    FALSE,
    TRUE,
    Args,
    OperatorRow,
    Undefined,
    apply,
    either,
    require,
    require_kind,
    require_type,
)
from spectrace.core.spec.typed.subtyping import TypeMismatch, fits, join
from spectrace.core.spec.typed.values import Rec


def _record(args: Args, attr: types.Record) -> types.Type:
    require(len(args) == len(attr.fields), f"{len(attr.fields)} fields", actual=str(len(args)))
    for i, (a, (name, t)) in enumerate(zip(args, attr.fields, strict=True)):
        if not fits(a, t):
            raise TypeMismatch(f"{types.show(t)} for `{name}`", i, types.show(a))
    return attr


def _field(args: Args, attr: str) -> types.Type:
    t = require_kind(args[0], types.Record, "a record")
    if attr not in types.positions(t):
        raise TypeMismatch(
            f"a field of {t.name} ({', '.join(types.positions(t))})", actual=f"`{attr}`"
        )
    return t.fields[t.index(attr)][1]


def _with_field(args: Args, attr: str) -> types.Type:
    of = _field(args[:1], attr)
    require(fits(args[1], of), f"{types.show(of)} for `{attr}`", 1, types.show(args[1]))
    return args[0]


def _item(args: Args, attr: int) -> types.Type:
    t = require_kind(args[0], types.Tuple, "a tuple")
    require(0 <= attr < len(t.elems), f"a position from 0 to {len(t.elems) - 1}", actual=str(attr))
    return t.elems[attr]


def _with_item(args: Args, attr: int) -> types.Type:
    of = _item(args[:1], attr)
    require(fits(args[1], of), f"{types.show(of)} at position {attr}", 1, types.show(args[1]))
    return args[0]


def _replace(values: tuple[Any, ...], at: int, value: Any) -> tuple[Any, ...]:
    return (*values[:at], value, *values[at + 1 :])


def _position(n: Apply) -> int:
    t = n.args[0].type
    return types.positions(t)[n.attr] if isinstance(t, types.Record) else int(n.attr)


def _the(args: Args, _: Any) -> types.Type:
    t = args[0]
    require_type(isinstance(t, types.Option | types.Unknown), "an optional value", t, 0)
    return t.elem if isinstance(t, types.Option) else t


def _the_meaning(_: Apply, x: Any) -> Any:
    if x is None:
        raise Undefined("the value of none")
    return x


def _is_not_none(n: Apply) -> Expr:
    return apply("ne", n.args[0], Const(n.args[0].type, None))


def _diverge(_: Apply) -> Any:
    raise Undefined(ENDLESS)


def _any_value(n: Apply) -> Expr:
    return Const(n.type, types.default_value(n.type))


def _variants_with(t: types.Type, field: str) -> list[types.Record]:
    """The variants of a union that have this field."""
    union = require_kind(t, types.Union, "one of several records")
    variants = [r for r in union.variants if field in dict(r.fields)]
    require(bool(variants), f"a field of {types.show(t)}", actual=f"`{field}`")
    return variants


def _shape_field(args: Args, attr: str) -> types.Type:
    t: types.Type = types.Unknown()
    for r in _variants_with(args[0], attr):
        t = join(t, dict(r.fields)[attr])
    return t


def _shape_field_meaning(n: Apply, x: Any) -> Any:
    union: Any = n.args[0].type
    position = types.positions(union.variants[union.index(x.name)]).get(n.attr)
    if position is None:
        raise Undefined(f"{x.name} has no field `{n.attr}`")
    return x.values[position]


def _shape_field_expand(n: Apply) -> Expr:
    """Expands `x.f` into a test for each variant that has the field.

    Other variants give a default value, which is never used: `defined` excludes them.
    """
    x = n.args[0]
    having = _variants_with(x.type, n.attr)
    result: Expr | None = None if _all_have(n) else Const(n.type, types.default_value(n.type))
    for r in having:
        value = apply("field", apply("project", x, attr=r.name), attr=n.attr)
        value = value if value.type == n.type else Fit(n.type, value)
        result = value if result is None else If(n.type, apply("is", x, attr=r.name), value, result)
    assert result is not None
    return result


def _all_have(n: Apply) -> bool:
    """Do all variants of the union have the field?"""
    t = n.args[0].type
    return len(_variants_with(t, n.attr)) == len(t.variants)  # type: ignore[attr-defined]


def _has_field(n: Apply) -> Expr:
    x = n.args[0]
    condition = FALSE
    if _all_have(n):
        return TRUE
    for r in _variants_with(x.type, n.attr):
        condition = either(apply("is", x, attr=r.name), condition)  # type: ignore[assignment]
    return condition


def _variant(args: Args, attr: str) -> types.Record:
    t = args[0]
    assert isinstance(t, types.Union)
    return t.variants[t.index(attr)]


ROWS = [
    OperatorRow(
        "record",
        "`R(a, b)`, `R(f = a)`: the record of these fields",
        _record,
        lambda n, *xs: Rec(n.attr.name, tuple(xs)),
        native=lambda g, n, *xs: g.product(n.type, xs),
        smt=lambda s, n, *xs: s.product(n.type, xs),
        example="Point(1, 2) == Point(x = 1, y = 2)",
    ),
    OperatorRow(
        "field",
        "`r.f`: a field of a record",
        _field,
        lambda n, r: r.values[_position(n)],
        native=lambda g, n, r: g.part(r, _position(n)),
        smt=lambda s, n, r: s.part(r, _position(n)),
        example="Point(1, 2).y == 2",
    ),
    OperatorRow(
        "shape_field",
        "`x.f`: a field of one of several records; an error if this one lacks the field",
        _shape_field,
        _shape_field_meaning,
        expand=_shape_field_expand,
        defined=_has_field,
        fault="this record has no such field",
        example="shape.radius == 3",
    ),
    OperatorRow(
        "with_field",
        "`r with f = v`: r, with another value of a field",
        _with_field,
        lambda n, r, v: Rec(r.name, _replace(r.values, _position(n), v)),
        native=lambda g, n, r, v: g.with_part(r, _position(n), v),
        smt=lambda s, n, r, v: s.with_part(r, _position(n), v),
        example="(Point(1, 2) with y = 0) == Point(1, 0)",
    ),
    OperatorRow(
        "tuple",
        "`(a, b)`: the tuple of these",
        lambda args, _: types.Tuple(args),
        lambda _, *xs: tuple(xs),
        native=lambda g, n, *xs: g.product(n.type, xs),
        smt=lambda s, n, *xs: s.product(n.type, xs),
        example="(1, red) != (1, green)",
    ),
    OperatorRow(
        "item",
        "`t[0]`: a component of a tuple",
        _item,
        lambda n, t: t[n.attr],
        native=lambda g, n, t: g.part(t, n.attr),
        smt=lambda s, n, t: s.part(t, n.attr),
        example="(1, red)[1] == red",
    ),
    OperatorRow(
        "with_item",
        "`t with [0] = v`: t, with another component",
        _with_item,
        lambda n, t, v: _replace(t, n.attr, v),
        native=lambda g, n, t, v: g.with_part(t, n.attr, v),
        smt=lambda s, n, t, v: s.with_part(t, n.attr, v),
        example="((1, red) with [1] = green) == (1, green)",
    ),
    OperatorRow(
        "the",
        "the value of an option; an error if it is none",
        _the,
        _the_meaning,
        native=lambda g, n, x: g.payload(x),
        smt=lambda s, n, x: s.payload(x),
        defined=_is_not_none,
        fault="the value of none",
        call="the(x)",
        example="the(chosen) == red",
    ),
    OperatorRow(
        "endless",
        "a definition that calls itself with the same arguments again (made by the lowering)",
        lambda args, attr: attr,
        _diverge,
        expand=_any_value,
        defined=lambda _: FALSE,
        fault=ENDLESS,
    ),
    OperatorRow(
        "fits",
        "is it a value of this type? (made by the lowering)",
        lambda args, attr: types.BOOL,
        lambda n, x: types.is_member(x, n.attr),
        native=lambda g, n, x: g.fits(x, n.attr),
        smt=lambda s, n, x: s.fits(x, n.attr),
    ),
    OperatorRow(
        "inject",
        "a message as one of its network's (made by the lowering)",
        lambda args, attr: attr,
        lambda _, r: r,
        native=lambda g, n, r: g.inject(n.type, r),
        smt=lambda s, n, r: s.inject(n.type, r),
    ),
    OperatorRow(
        "is",
        "is it a message of this name? (made by the lowering)",
        lambda args, attr: types.BOOL,
        lambda n, u: u.name == n.attr,
        native=lambda g, n, u: g.is_variant(u, n.attr),
        smt=lambda s, n, u: s.is_variant(u, n.attr),
    ),
    OperatorRow(
        "project",
        "the message of this name that it is (made by the lowering, behind `is`)",
        _variant,
        lambda _, u: u,
        native=lambda g, n, u: g.project(u, n.attr),
        smt=lambda s, n, u: s.project(n.type, u, n.attr),
    ),
]
