"""The spec language's operators on dictionaries.

A dictionary is stored as a record around the set of its pairs (key, value), of which no two have
the same key (`types.dict_of`). So its keys need no range, and the engines need no code of their own
for it: each of the ROWS (table.py) expands into operators on sets. Its `meaning` is independent of
that, and uses Python's dictionaries.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import reduce
from typing import Any

from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.ir import Apply, Const, Expr, Fit, Fold, If, Local, Quant, SetOf
from spectrace.core.spec.typed.operators.sets import element
from spectrace.core.spec.typed.operators.table import (
    FALSE,
    TABLE,
    TRUE,
    Args,
    OperatorRow,
    Undefined,
    apply,
    both,
    either,
    fresh_element,
    fresh_name,
    require_type,
    types_of,
)
from spectrace.core.spec.typed.subtyping import (
    comparison_type,
    join,
    max_elements,
    trim_capacity,
)
from spectrace.core.spec.typed.values import Rec, get_entries, make_dict

MISSING_KEY = "the dictionary does not have this key"
SAME_KEY = "two elements of a set give different values for one key"


def _pairs_type(t: types.Type) -> types.Set:
    require_type(types.is_dict(t), "a dictionary", t, 0)
    return types.pairs_of(t)


def get_pairs(d: Expr) -> Expr:
    return Apply(types.pairs_of(d.type), "field", (d,), types.PAIRS, span=d.span)


def _as_dict(t: types.Type, pairs: Expr) -> Expr:
    return Apply(t, "record", (_convert(pairs, types.pairs_of(t)),), t)


def _convert(e: Expr, t: types.Type) -> Expr:
    return e if e.type == t else Fit(t, e)


def _is_untyped(pairs: Expr) -> bool:
    """Is it a literal `{}`, whose elements cannot be taken apart?"""
    return isinstance(element(pairs.type), types.Unknown)


def _has_same_key(pair: Expr, key: Expr) -> Expr:
    operands = apply("item", pair, attr=0), key
    share = TABLE["eq"].share
    assert share
    return apply("eq", *map(_convert, operands, share(types_of(operands))))


def _from_pairs(args: Args, _: Any) -> types.Type:
    pair = element(args[0])
    is_pair = isinstance(pair, types.Tuple) and len(pair.elems) == 2
    require_type(is_pair or isinstance(pair, types.Unknown), "a set of pairs", args[0], 0)
    return types.dict_with(args[0] if isinstance(args[0], types.Set) else types.Set(pair))


def _from_pairs_meaning(n: Apply, pairs: frozenset[Any]) -> Rec:
    if not n.attr and len(dict(pairs)) < len(pairs):
        raise Undefined(SAME_KEY)
    return Rec(types.DICT, (pairs,))


def _has_unique_keys(pairs: Expr) -> Expr:
    if _is_untyped(pairs):
        return TRUE
    a, b = fresh_element(pairs, "a"), fresh_element(pairs, "b")
    agree = If(types.BOOL, _has_same_key(a, apply("item", b, attr=0)), apply("eq", a, b), TRUE)
    return _for_all(a, pairs, _for_all(b, pairs, agree))


def _for_all(x: Local, domain: Expr, body: Expr) -> Expr:
    return Quant(types.BOOL, "forall", x.name, domain, body)


def _entry(args: Args, _: Any) -> types.Type:
    _pairs_type(args[0])
    key, value = types.dict_parts(args[0])
    comparison_type(key, args[1])
    return value


def _entry_meaning(_: Apply, d: Rec, key: Any) -> Any:
    if key not in (entries := get_entries(d)):
        raise Undefined(MISSING_KEY)
    return entries[key]


def _entry_expand(n: Apply) -> Expr:
    pairs = get_pairs(n.args[0])
    pair = fresh_element(pairs, "pair")
    has_key = _has_same_key(pair, n.args[1])
    return Fold(n.type, "only", pair.name, pairs, has_key, apply("item", pair, attr=1))


def _has_key(args: Args, attr: Any) -> types.Type:
    _entry(args, attr)
    return types.BOOL


def _has_key_expand(n: Apply) -> Expr:
    pairs = get_pairs(n.args[0])
    if _is_untyped(pairs):
        return FALSE
    pair = fresh_element(pairs, "pair")
    return Quant(types.BOOL, "exists", pair.name, pairs, _has_same_key(pair, n.args[1]))


def _keys(args: Args, _: Any) -> types.Type:
    most = max_elements(_pairs_type(args[0]))
    return trim_capacity(types.dict_parts(args[0])[0], most)


def _keys_expand(n: Apply) -> Expr:
    pairs = get_pairs(n.args[0])
    if _is_untyped(pairs):
        return Const(n.type, frozenset())
    pair = fresh_element(pairs, "pair")
    return SetOf(n.type, pair.name, pairs, TRUE, apply("item", pair, attr=0))


def _without_key(args: Args, attr: Any) -> types.Type:
    _entry(args, attr)
    return args[0]


def _select_others(d: Expr, key: Expr) -> Expr:
    """The pairs with another key."""
    pairs = get_pairs(d)
    if _is_untyped(pairs):
        return pairs
    pair = fresh_element(pairs, "pair")
    return SetOf(pairs.type, pair.name, pairs, apply("not", _has_same_key(pair, key)), pair)


def _common_entry_type(args: Args) -> Args:
    """The types of a dictionary, a key and a value, such that the first can hold the others."""
    pairs = _pairs_type(args[0])
    pair = join(pairs.elem, types.Tuple(args[1:]))
    wider = pairs if pair == pairs.elem else trim_capacity(pair, max_elements(pairs))
    return types.dict_with(wider), *types.children(pair)


def _with_entry(args: Args, _: Any) -> types.Type:
    pairs = types.pairs_of(_common_entry_type(args)[0])
    capacity = pairs.cap + 1 if isinstance(pairs.cap, int) else None
    return types.dict_with(trim_capacity(pairs.elem, capacity))


def _with_entry_expand(n: Apply) -> Expr:
    d, key, value = n.args
    pair = apply("tuple", key, value)
    added = Apply(trim_capacity(pair.type, 1), "set", (pair,))
    pairs = Apply(types.pairs_of(n.type), "union", (_select_others(d, key), added))
    return _as_dict(n.type, pairs)


def has_valid_dicts(e: Expr) -> Expr:
    """Builds the condition that no dictionary within a value has a key twice.

    No step can make such a value, but a solver or a list of all values of the type can.
    """

    def for_elements(domain: Expr, select: Callable[[Local], Expr]) -> Expr:
        x = fresh_element(domain, "x")
        return _for_all(x, domain, has_valid_dicts(select(x)))

    t = e.type
    if not types.has_dict(t):
        return TRUE
    match t:
        case types.Record() if types.is_dict(t):
            return both(_has_unique_keys(get_pairs(e)), has_valid_dicts(get_pairs(e)))
        case types.Record():
            parts = [apply("field", e, attr=name) for name, _ in t.fields]
        case types.Tuple():
            parts = [apply("item", e, attr=i) for i in range(len(t.elems))]
        case types.Option():
            return either(apply("eq", e, Const(t, None)), has_valid_dicts(apply("the", e)))
        case types.Union():
            tests = ((apply("is", e, attr=r.name), Fit(r, e)) for r in t.variants)
            cases: list[Expr] = [If(types.BOOL, c, has_valid_dicts(x), TRUE) for c, x in tests]
            return reduce(both, cases)
        case types.MapOf():
            return for_elements(apply("all", attr=t.key), lambda k: apply("index", e, k))
        case types.Seq():
            return for_elements(apply("indices", e), lambda i: apply("index", e, i))
        case _:  # a quantifier also ranges over a bag of the network
            x = Local(types.children(t)[0], fresh_name("x"))
            return _for_all(x, e, has_valid_dicts(x))
    return reduce(both, map(has_valid_dicts, parts))


ROWS = [
    OperatorRow(
        "dict",  # `attr` is true if the keys are known to differ
        "`{k: v, …}`: the dictionary of these; the last value of a key counts",
        _from_pairs,
        _from_pairs_meaning,
        expand=lambda n: _as_dict(n.type, n.args[0]),
        defined=lambda n: TRUE if n.attr else _has_unique_keys(n.args[0]),
        fault=SAME_KEY,
        example="{1: red, 2: red} == {2: red, 1: red}",
    ),
    OperatorRow(
        "entry",
        "`d[k]`: the value of a key; an error if the key is missing",
        _entry,
        _entry_meaning,
        expand=_entry_expand,
        defined=lambda n: apply("has_key", *n.args),
        fault=MISSING_KEY,
        example="{1: red}[1] == red",
    ),
    OperatorRow(
        "has_key",
        "`k in d`: whether d has this key, even with the value `none`",
        _has_key,
        lambda _, d, key: key in get_entries(d),
        expand=_has_key_expand,
        example="1 in {1: none}",
    ),
    OperatorRow(
        "dict_keys",
        "`d.keys()`: the set of the keys",
        _keys,
        lambda _, d: frozenset(get_entries(d)),
        expand=_keys_expand,
        example="keys({1: red, 2: red}) == {1, 2}",
    ),
    OperatorRow(
        "with_entry",
        "`d with [k] = v`: d with this value for the key k, which may be new",
        _with_entry,
        lambda _, d, key, value: make_dict(get_entries(d) | {key: value}),
        expand=_with_entry_expand,
        share=_common_entry_type,
        example="({1: red} with [2] = red) == {1: red, 2: red}",
    ),
    OperatorRow(
        "without_key",
        "a dictionary without a key, which it need not have (what `del` and `pop` store)",
        _without_key,
        lambda _, d, key: make_dict({k: v for k, v in get_entries(d).items() if k != key}),
        expand=lambda n: _as_dict(n.type, _select_others(*n.args)),
    ),
]
