"""Adapts literals such as `{}`, `none` and enum members to the type that is expected.

Types are inferred from the leaves up, but some literals do not show theirs. `{}` is first typed as
a set of Unknown, and may mean the empty bag. An enum member may belong to several enums. Once the
context is known, `retype` corrects the IR. It descends through conditionals and the constructors of
collections. So where a map of bags is expected, the `{}` in `{k: {} for k in Node}` becomes a bag.

These functions report no errors. They return what they cannot adapt as it is, and the caller
reports the mismatch.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import reduce
from operator import is_

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.dictionaries import (
    as_dict,
    make_dict,
    map_values,
    with_entry,
)
from spectrace.core.spec.language.wording import fits
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.subtyping import TypeMismatch, join
from spectrace.core.spec.typed.types import (
    BagOf,
    Bool,
    Enum,
    Int,
    MapOf,
    Option,
    Record,
    Seq,
    Set,
    Sort,
    Tuple,
    Type,
    Unknown,
    dict_parts,
    has_dict,
    is_dict,
    pairs_of,
    rebuild,
)
from spectrace.core.spec.typed.values import Bag


def retype_empty(e: ir.Expr, t: Type) -> ir.Expr:
    """Adapts the literals in `e` to the expected type `t`.

    `{}` may become the empty bag, and enum members are converted by `as_member`. The other parts
    keep their types, which may be wider than t.
    """
    try:
        return _retype_parts(e, t)
    except TypeMismatch:  # the parts no longer have a common type, so `e` is not of type t
        return e


def _retype_parts(e: ir.Expr, t: Type) -> ir.Expr:
    if isinstance(t, Option) and not isinstance(e.type, Option):
        t = t.elem
    if isinstance(t, (Bool, Int, Sort)):  # most expressions; no literal is adapted to these
        return e
    match e, t:
        case ir.Const(type=Set(), value=frozenset()), BagOf() if not e.value:
            return replace(e, type=t, value=Bag())
        case ir.Expr(type=Enum()), Enum():
            return as_member(e, t) or e
        case ir.If(), _:
            then = retype_empty(e.then, t)
            orelse = retype_empty(e.orelse, t)
            if then is not e.then or orelse is not e.orelse:
                return replace(e, type=join(then.type, orelse.type), then=then, orelse=orelse)
        case ir.Let(), _:
            body = retype_empty(e.body, t)
            return e if body is e.body else replace(e, type=body.type, body=body)
        case _, Record() if is_dict(t):
            return _retype_entries(as_dict(e, t), t)
        case ir.Mapping(type=MapOf(key, _)), MapOf(_, val):
            body = retype_empty(e.body, val)
            return e if body is e.body else replace(e, type=MapOf(key, body.type), body=body)
        case ir.SetOf(), Set(inner, _):
            body = retype_empty(e.body, inner)
            return e if body is e.body else replace(e, type=Set(body.type), body=body)
        case ir.Fold(kind="union"), Set():
            body = retype_empty(e.body, t)
            return e if body is e.body else replace(e, type=body.type, body=body)
        case ir.Apply(op="tuple"), Tuple(inners) if len(inners) == len(e.args):
            args = tuple(map(retype_empty, e.args, inners))
            if not all(map(is_, args, e.args)):
                return replace(e, type=Tuple(tuple(a.type for a in args)), args=args)
        case ir.Apply(op="set" | "seq"), Set(inner, _) | Seq(inner, _):
            args = tuple(retype_empty(a, inner) for a in e.args)
            if not all(map(is_, args, e.args)):
                elem = reduce(join, (a.type for a in args))
                return replace(e, type=rebuild(e.type, lambda _: elem), args=args)
    return e


def _retype_entries(e: ir.Expr, t: Type) -> ir.Expr:
    """Adapts the keys and values of a dictionary."""
    match e:
        case ir.Apply(op="dict", args=(pairs,)):
            e = make_dict(retype_empty(pairs, pairs_of(t)), bool(e.attr), e.span)
        case ir.Apply(op="with_entry"):
            d, key, value = map(retype_empty, e.args, (t, *dict_parts(t)))
            e = with_entry(d, key, value, e.span)
    wanted = dict_parts(t)[1]
    if is_dict(e.type) and is_dict(wanted) and not fits(dict_parts(e.type)[1], wanted):
        return map_values(e, lambda value: retype_empty(value, wanted))
    return e


def as_member(e: ir.Expr, t: Enum) -> ir.Expr | None:
    """Returns an enum member as the member of t with the same name, or None if t has none.

    The enums that are generated for the labels of `steps` blocks can share member names.
    """
    if e.type == t:
        return e
    match e:
        case ir.Const():
            return replace(e, type=t) if e.value in t.members else None
        case ir.If():
            then = as_member(e.then, t)
            orelse = as_member(e.orelse, t)
            return replace(e, type=t, then=then, orelse=orelse) if then and orelse else None
    return None


def retype_alike(args: list[ir.Expr]) -> list[ir.Expr]:
    """Adapts the items of a literal to each other, as in `[{}, {1: 2}]`."""
    for t in {a.type: None for a in args if has_dict(a.type)}:
        args = [retype_empty(a, t) for a in args]
    return as_members(args)


def as_members(args: list[ir.Expr]) -> list[ir.Expr]:
    """The enum members converted to one of their enums, if one contains them all."""
    for t in {a.type: None for a in args if isinstance(a.type, Enum)}:
        members = [as_member(a, t) for a in args]
        if all(members):
            return members  # type: ignore[return-value]
    return args


def retype(e: ir.Expr, t: Type) -> ir.Expr:
    """Like `retype_empty`, and also gives an untyped literal (none, {}, []) the type t."""
    e = retype_empty(e, t)
    if (
        isinstance(e, ir.Const)
        and not isinstance(e.type, Unknown)
        and _has_unknown_elements(e.type)
        and fits(e.type, t)
    ):
        return replace(e, type=t)
    return e


def _has_unknown_elements(t: Type) -> bool:
    return isinstance(t, Option | Set | Seq | BagOf) and isinstance(t.elem, Unknown)


def expected_types(e: s.Expr, t: Type) -> Iterator[tuple[int, Type]]:
    """Pushes the expected type t into the syntax `e` of a value in a scenario (../scenarios.py).

    Such a value is written as traces print it, and a map `{k: v, …}` does not show its type. Yields
    id(node) and type for each record constructor and map literal, and for each innermost expression
    that forms part of the value.
    """
    match e, t:
        case _, Option(inner):
            yield from expected_types(e, inner)
        case s.Call(), Record(name, fields) if e.name.name == name:
            yield id(e), t
            for i, a in enumerate(e.args):
                field_type: Type = Unknown()
                if isinstance(a, s.Keyword):
                    field_type = dict(fields).get(a.name.name, field_type)
                elif i < len(fields):
                    field_type = fields[i][1]
                yield from expected_types(a.value if isinstance(a, s.Keyword) else a, field_type)
        case s.Ternary(), _:
            yield from expected_types(e.then, t)
            yield from expected_types(e.orelse, t)
        case s.Mapping(), MapOf(_, inner):
            yield from expected_types(e.value, inner)
        case s.Listing(), MapOf(_, inner):
            yield id(e), t
            for _, value in e.pairs:
                yield from expected_types(value, inner)
        case s.Listing(), Record() if is_dict(t):
            for _, value in e.pairs:
                yield from expected_types(value, dict_parts(t)[1])
        case s.Comprehension(), Set(inner):
            yield from expected_types(e.body, inner)
        case s.SetOf() | s.ListOf(), Set(inner) | Seq(inner):
            for x in e.items:
                yield from expected_types(x, inner)
        case s.TupleOf(), Tuple(inners):
            for x, inner in zip(e.items, inners, strict=False):
                yield from expected_types(x, inner)
        case _:
            yield id(e), t
