"""The spec language's operators for negation, equality and order.

Each is one of the ROWS at the end (table.py): its name, its documentation, its type rule, and its
meaning in plain Python. `not`, `==` and `<` are primitive: `native` and `smt` call the generators
of machine code and of solver terms. The others `expand` into these. `share` gives the types to
which the arguments are converted first.

`and`, `or` and `implies` are not here. They are lazy, so they are written with the node `If`.
"""

from __future__ import annotations

from functools import cmp_to_key
from typing import Any

from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.ir import Apply, Expr
from spectrace.core.spec.typed.operators.table import Args, OperatorRow, apply, require_type
from spectrace.core.spec.typed.subtyping import is_ordered, join


def _not(args: Args, _: Any) -> types.Type:
    require_type(isinstance(args[0], types.Bool | types.Unknown), "a bool", args[0], 0)
    return types.BOOL


def _same(args: Args, _: Any) -> types.Type:
    join(*args)
    return types.BOOL


def _order(args: Args, _: Any) -> types.Type:
    t = join(*args)
    require_type(
        is_ordered(t), "ordered values (numbers, enums, tuples, records and options of them)", t
    )
    return types.BOOL


def _common_type(args: Args) -> Args:
    """The types to convert both arguments to: their join. Numbers keep their own ranges."""
    t = join(*args)
    return args if isinstance(t, types.Int) else (t, t)


def compare(t: types.Type, a: Any, b: Any) -> int:
    """-1, 0 or 1 for a < b, a == b, a > b.

    `none` is the least value; tuples and records are ordered lexicographically.
    """
    match t:
        case types.Option(e):
            if a is None or b is None:
                return (a is not None) - (b is not None)
            return compare(e, a, b)
        case types.Tuple(items):
            return next(
                (c for e, x, y in zip(items, a, b, strict=True) if (c := compare(e, x, y))), 0
            )
        case types.Record(_, fields):
            parts = zip(fields, a.values, b.values, strict=True)
            return next((c for (_, e), x, y in parts if (c := compare(e, x, y))), 0)
        case types.Enum(_, members):
            a = members.index(a)
            b = members.index(b)
    return int(a > b) - int(a < b)


def sort_key(t: types.Type) -> Any:
    """A sort key for values of an ordered type."""
    return cmp_to_key(lambda a, b: compare(t, a, b))


def _lt(node: Apply, a: Any, b: Any) -> bool:
    if type(a) is int and type(b) is int:
        return a < b
    return compare(join(node.args[0].type, node.args[1].type), a, b) < 0


def _swap(op: str) -> Any:
    def expand(node: Apply) -> Expr:
        a, b = node.args
        return apply(op, b, a)

    return expand


def _negate(op: str) -> Any:
    return lambda node: apply("not", apply(op, *node.args))


ROWS = [
    OperatorRow(
        "not",
        "`not a`: true if a is false",
        _not,
        lambda _, a: not a,
        native=lambda g, _, a: g.not1(a),
        smt=lambda s, _, a: s.not_(a),
        example="not 1 > 2",
    ),
    OperatorRow(
        "eq",
        "`a == b`: the same value",
        _same,
        lambda _, a, b: a == b,
        native=lambda g, _, a, b: g.equal(a, b),
        smt=lambda s, _, a, b: s.equal(a, b),
        share=_common_type,
        example="{1, 2} == {2, 1}",
    ),
    OperatorRow(
        "ne",
        "`a != b`: not the same value",
        _same,
        lambda _, a, b: a != b,
        expand=_negate("eq"),
        share=_common_type,
        example="[1, 2] != [2, 1]",
    ),
    OperatorRow(
        "lt",
        "`a < b`: numbers, enums in declared order, tuples and records lexicographically, "
        "none below all",
        _order,
        _lt,
        native=lambda g, _, a, b: g.less(a, b),
        smt=lambda s, n, a, b: s.less(n.args[0].type, a, b),
        share=_common_type,
        example="(1, 9) < (2, 0)",
    ),
    OperatorRow(
        "gt",
        "`a > b`: the same as `b < a`",
        _order,
        lambda n, a, b: _lt(n, b, a),
        expand=_swap("lt"),
        share=_common_type,
        example="green > red",
    ),
    OperatorRow(
        "le",
        "`a <= b`: less or equal",
        _order,
        lambda n, a, b: not _lt(n, b, a),
        expand=lambda n: apply("not", apply("lt", n.args[1], n.args[0])),
        share=_common_type,
        example="2 <= 2",
    ),
    OperatorRow(
        "ge",
        "`a >= b`: greater or equal",
        _order,
        lambda n, a, b: not _lt(n, a, b),
        expand=_negate("lt"),
        share=_common_type,
        example="3 >= 2",
    ),
]
