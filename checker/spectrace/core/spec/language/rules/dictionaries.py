"""Builds the typed expressions (IR) that make, read and convert dictionaries.

The operators are in typed/operators/dictionaries.py. A total map, such as `{n: 0 for n in Node}`,
is a dictionary with all keys wherever a dictionary is expected.
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.base.source import Span
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.dictionaries import get_pairs
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.subtyping import has_unknown, join


def make_dict(pairs: ir.Expr, has_unique_keys: bool = True, at: Span | None = None) -> ir.Expr:
    t = types.dict_with(types.Set(getattr(pairs.type, "elem", types.Unknown())))
    return ir.Apply(t, "dict", (pairs,), has_unique_keys or None, span=at or pairs.span)


def make_pair(key: ir.Expr, value: ir.Expr) -> ir.Expr:
    return ir.Apply(types.Tuple((key.type, value.type)), "tuple", (key, value))


def get_part(pair: ir.Expr, position: int) -> ir.Expr:
    """The key (0) or the value (1) of a pair."""
    t = types.children(pair.type)[position]
    return ir.Apply(t, "item", (pair,), position, span=pair.span)


def look_up(d: ir.Expr, key: ir.Expr, at: Span | None) -> ir.Expr:
    """`d[key]`, for a dictionary or map."""
    if isinstance(d.type, types.MapOf):
        return ir.Apply(d.type.val, "index", (d, key), span=at)
    return ir.Apply(types.dict_parts(d.type)[1], "entry", (d, key), span=at)


def has_key(d: ir.Expr, key: ir.Expr, at: Span | None) -> ir.Expr:
    return ir.Apply(types.BOOL, "has_key", (d, key), span=at)


def with_entry(d: ir.Expr, key: ir.Expr, value: ir.Expr, at: Span | None) -> ir.Expr:
    """Raises TypeMismatch."""
    t = join(d.type, types.dict_of(key.type, value.type))
    return ir.Apply(t, "with_entry", (d, key, value), span=at)


def as_keys(e: ir.Expr) -> ir.Expr:
    """For a dictionary or map, the set of its keys. Any other expression is returned unchanged.

    So is a map with optional values, in which the user may take `none` for a missing key.
    """
    is_plain_map = isinstance(e.type, types.MapOf) and not isinstance(e.type.val, types.Option)
    return list_keys(e) if is_plain_map or types.is_dict(e.type) else e


def list_keys(e: ir.Expr) -> ir.Expr:
    if isinstance(e.type, types.MapOf):
        return ir.Apply(types.Set(e.type.key), "keys", (e,), span=e.span)
    return ir.Apply(types.Set(types.dict_parts(e.type)[0]), "dict_keys", (e,), span=e.span)


def _name_key(e: ir.Expr, t: types.Type) -> ir.Local:
    """A name for the keys of `e`, which its place in the text makes unique."""
    assert e.span
    return ir.Local(t, f"key#{e.span.line}_{e.span.column}")


def map_values(d: ir.Expr, change: Callable[[ir.Expr], ir.Expr]) -> ir.Expr:
    key = _name_key(d, types.dict_parts(d.type)[0])
    pair = make_pair(key, change(look_up(d, key, d.span)))
    return make_dict(ir.SetOf(types.Set(pair.type), key.name, list_keys(d), TRUE, pair), at=d.span)


def list_items(e: ir.Expr) -> ir.Expr:
    """The set of the pairs of a dictionary or map."""
    if not isinstance(e.type, types.MapOf):
        return get_pairs(e)
    if isinstance(e, ir.Mapping):
        key, value = ir.Local(e.type.key, e.name), e.body
    else:
        key = _name_key(e, e.type.key)
        value = look_up(e, key, e.span)
    keys = ir.Apply(types.Set(key.type), "all", (), key.type, span=e.span)
    pair = make_pair(key, value)
    return ir.SetOf(types.Set(pair.type), key.name, keys, TRUE, pair, span=e.span)


def merge_dicts(names: Names, old: ir.Expr, new: ir.Expr, at: Span) -> ir.Expr:
    """`old | new`, in which the values of `new` count. Raises TypeMismatch."""
    t = join(old.type, new.type)
    kept = ir.Local(new.type, names.fresh("new"))
    pair = ir.Local(types.Tuple(types.dict_parts(old.type)), names.fresh("pair"))
    is_kept = ir.Apply(types.BOOL, "not", (has_key(kept, get_part(pair, 0), at),))
    others = ir.SetOf(types.Set(pair.type), pair.name, get_pairs(old), is_kept, pair)
    pairs = ir.Apply(types.pairs_of(t), "union", (others, get_pairs(kept)))
    merged = make_dict(pairs, at=at)
    return ir.Let(merged.type, kept.name, new, merged, span=at)


def as_dict(e: ir.Expr, expected: types.Type) -> ir.Expr:
    """Converts a map, or `{}`, to a dictionary. Any other expression is returned unchanged."""
    match e.type:
        case types.MapOf():
            return make_dict(list_items(e))
        case types.Set(types.Unknown()) if has_unknown(expected):
            return make_dict(e)
        case types.Set(types.Unknown()):
            return ir.Fit(without_sizes(expected), make_dict(e), span=e.span)
    return e


def without_sizes(t: types.Type) -> types.Type:
    """The type with no bounds for a number that lacks one, so that a conversion supplies both."""
    if isinstance(t, types.Int) and None in (t.lo, t.hi):
        return types.INT
    return types.rebuild(t, without_sizes)
