"""Common subexpression elimination for recursive calls, as in `x if x > top(rest) else top(rest)`.

Without it, the work would double with each level.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators.table import fresh_name
from spectrace.core.spec.typed.traversal import map_parts, parts


def share_calls(e: ir.Expr, names: Collection[str]) -> ir.Expr:
    """Binds equal calls of these definitions by one Let, if one of them is always evaluated."""
    for call in _unconditional_calls(e):
        if call.name in names and _count(e, call) > 1:
            result = ir.Local(call.type, fresh_name("result"), span=call.span)
            body = share_calls(_with_call_replaced(e, call, result), names)
            return ir.Let(e.type, result.name, call, body, span=e.span)
    return map_parts(e, lambda x: share_calls(x, names))


def _unconditional_calls(e: ir.Expr) -> Iterator[ir.Call]:
    """The calls that are made whenever the expression has a value."""
    match e:
        case ir.Call():
            yield e
        case ir.If():
            yield from _unconditional_calls(e.cond)
        case ir.Let():
            yield from _unconditional_calls(e.value)
        case ir.Apply() | ir.Fit():
            for part in parts(e):
                yield from _unconditional_calls(part)


def _count(e: ir.Expr, call: ir.Call) -> int:
    if e == call:
        return 1
    return sum(_count(x, call) for x in parts(e))


def _with_call_replaced(e: ir.Expr, call: ir.Call, result: ir.Local) -> ir.Expr:
    return result if e == call else map_parts(e, lambda x: _with_call_replaced(x, call, result))
