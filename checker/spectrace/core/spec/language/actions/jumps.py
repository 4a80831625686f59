"""Removes `return`, `break` and `continue` from typed statements.

A jump leaves a *region*: the body of a step or procedure, a loop, or one of its iterations.
Statements are typed with `SetFlag(flag, True)` for each jump, where the flag names the region. Most
of these then vanish, as what they skip moves into the other branch of an `if`:

    if n > 2                    if n > 2
        return                      pass
    x := n                      else
                                    x := n

That is impossible if both branches may reach their end, or if the jump leaves a loop. Then the flag
stays, and all that follows runs only `if not flag`. No statement is ever copied.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators.table import apply
from spectrace.core.spec.typed.traversal import Block, statements
from spectrace.core.spec.typed.types import BOOL


def end_region(body: Block, flag: str) -> Block:
    """Returns statements in which the jumps with this flag go to their end."""
    if not _has_jump(body, flag):
        return body
    body = _skip_rest(body, flag, is_last=True)
    return (ir.SetFlag(flag, False), *body) if _has_jump(body, flag) else body


def _has_jump(body: Block, flag: str) -> bool:
    return ir.SetFlag(flag, True) in statements(body)


def _always_jumps(body: Block, flag: str) -> bool:
    return any(
        _always_jumps(s.then, flag) and _always_jumps(s.orelse, flag)
        if isinstance(s, ir.IfStmt)
        else s == ir.SetFlag(flag, True)
        for s in body
    )


def _skip_rest(body: Block, flag: str, is_last: bool) -> Block:
    """Keeps what follows a jump from running. `is_last`: nothing in the region follows `body`."""
    at = next((i for i, s in enumerate(body) if _has_jump((s,), flag)), None)
    if at is None:
        return body
    before, s, rest = body[:at], body[at], body[at + 1 :]
    match s:
        case ir.IfStmt():
            then, orelse = s.then, s.orelse
            if _always_jumps(then, flag):
                orelse, rest = orelse + rest, ()
            elif _always_jumps(orelse, flag):
                then, rest = then + rest, ()
            then, orelse = (_skip_rest(x, flag, is_last and not rest) for x in (then, orelse))
            s = replace(s, then=then, orelse=orelse)
        case ir.For():
            s = replace(s, body=_unless(flag, _skip_rest(s.body, flag, is_last=False)))
        case _:
            return before if is_last else (*before, s)
    return (*before, s, *_unless(flag, _skip_rest(rest, flag, is_last)))


def _unless(flag: str, body: Block) -> Block:
    return body and (ir.IfStmt(apply("not", ir.Local(BOOL, flag)), body, ()),)
