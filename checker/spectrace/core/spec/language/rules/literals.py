"""Typing rules for literals: each takes a syntax node and returns a typed expression (IR).

`none`, `{}` and `[]` do not show their element type. It is Unknown here, and coercion.py fills it
in once the context is known.
"""

from __future__ import annotations

from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.checker import TypeChecker, is_placeholder
from spectrace.core.spec.language.rules.coercion import retype_alike
from spectrace.core.spec.language.rules.dictionaries import make_dict, make_pair, with_entry
from spectrace.core.spec.language.wording import describe
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.subtyping import TypeMismatch, join
from spectrace.core.spec.typed.traversal import parts


def check_number(checker: TypeChecker, e: s.Number) -> ir.Expr:
    return ir.Const(types.INT, e.value, span=e.span)


def check_literal(checker: TypeChecker, e: s.Literal) -> ir.Expr:
    match e.word:
        case "none":
            return ir.Const(types.Option(types.Unknown()), None, span=e.span)
        case "self":
            return _check_self(checker, e)
    return ir.Const(types.BOOL, e.word == "true", span=e.span)


def _check_self(checker: TypeChecker, e: s.Literal) -> ir.Expr:
    if checker.scope.self_type is not None:
        checker.scope.footprint.uses_self = True
        return ir.Local(checker.scope.self_type, "self", span=e.span)
    if own := checker.scope.process:
        return own.name_single(e.span)
    return checker.reject(
        "E407",
        "`self` is the identity of a process, and there is none here",
        e.span,
        "an identity",
    )


def check_tuple(checker: TypeChecker, e: s.TupleOf) -> ir.Expr:
    return checker.apply("tuple", list(map(checker.expr, e.items)), e, e.items)


def check_set(checker: TypeChecker, e: s.SetOf) -> ir.Expr:
    if not e.items:
        return ir.Const(types.Set(types.Unknown()), frozenset(), span=e.span)
    return _check_collection(checker, "set", e, e.items)


def check_list(checker: TypeChecker, e: s.ListOf) -> ir.Expr:
    if not e.items:
        return ir.Const(types.Seq(types.Unknown()), (), span=e.span)
    return _check_collection(checker, "seq", e, e.items)


def _check_collection(checker: TypeChecker, op: str, e: s.Expr, items: list[s.Expr]) -> ir.Expr:
    """A set or sequence literal, whose items must have a common type."""
    args = retype_alike(list(map(checker.expr, items)))
    t: types.Type = types.Unknown()
    for a, item in zip(args, items, strict=True):
        try:
            t = join(t, a.type)
        except TypeMismatch:
            return checker.reject(
                "E303",
                f"`{describe(a.type)}` among values of type `{describe(t)}`",
                item.span,
                f"elements of one type, like `{checker.text(items[0])}`",
            )
    collection_type = types.Set(t) if op == "set" else types.Seq(t)
    return ir.Apply(collection_type, op, tuple(args), span=e.span)


def check_listing(checker: TypeChecker, e: s.Listing) -> ir.Expr:
    """Types the dictionary `{k: v, …}`."""
    columns = [_check_collection(checker, "seq", e, list(x)) for x in zip(*e.pairs, strict=True)]
    if any(is_placeholder(x) for column in columns for x in (column, *parts(column))):
        return checker.placeholder(e.span)
    keys, values = map(parts, columns)
    # Unless the keys plainly differ, they are added in turn, so that the last value counts.
    count = len(keys) if len({k for k in keys if isinstance(k, ir.Const)}) == len(keys) else 1
    pair = types.Tuple(tuple(types.children(column.type)[0] for column in columns))
    first = tuple(map(make_pair, keys[:count], values))
    result = make_dict(ir.Apply(types.Set(pair), "set", first), at=e.span)
    for key, value in zip(keys[count:], values[count:], strict=True):
        result = with_entry(result, key, value, e.span)
    return result
