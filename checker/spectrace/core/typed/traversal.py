"""Walking through expressions and statements: their parts, the names and variables in them, and
replacing parts.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from operator import is_
from typing import Any

from spectrace.base.fast_dataclass import replace
from spectrace.core.typed import ir

Env = dict[str, ir.Expr]
BINDERS = ir.Quant, ir.Fold, ir.SetOf, ir.Mapping, ir.Let
NO_NAMES = frozenset[str]()
# the most common nodes, tested first because `match` is slow
LEAVES = frozenset((ir.Const, ir.Local, ir.Read))


def statements(body: tuple[ir.Stmt, ...]) -> Iterator[ir.Stmt]:
    """All statements of a block, also nested ones."""
    for s in body:
        yield s
        for inner in (getattr(s, "then", ()), getattr(s, "orelse", ()), getattr(s, "body", ())):
            if inner:
                yield from statements(inner)


def assigned_variables(body: Iterable[ir.Stmt]) -> set[str]:
    """The variables that the statements assign."""
    return {s.var for s in statements(tuple(body)) if isinstance(s, ir.Assign)}


def without_assignments(body: Iterable[ir.Stmt], variables: set[str]) -> tuple[ir.Stmt, ...]:
    """The statements without the assignments to these variables."""
    out: list[ir.Stmt] = []
    for st in body:
        match st:
            case ir.Assign() if st.var in variables:
                continue
            case ir.IfStmt():
                out.append(
                    replace(
                        st,
                        then=without_assignments(st.then, variables),
                        orelse=without_assignments(st.orelse, variables),
                    )
                )
            case ir.ForAll():
                out.append(replace(st, body=without_assignments(st.body, variables)))
            case _:
                out.append(st)
    return tuple(out)


def parts(e: ir.Expr) -> tuple[ir.Expr, ...]:
    """The direct sub-expressions of an expression.  The arguments of a Call are not included."""
    if type(e) is ir.Apply:
        return e.args
    if type(e) in LEAVES:
        return ()
    match e:
        case ir.If():
            return e.cond, e.then, e.orelse
        case ir.Quant():
            return e.domain, e.body
        case ir.Fold() | ir.SetOf():
            return e.domain, e.where, e.body
        case ir.Mapping():
            return (e.body,)
        case ir.Let():
            return e.value, e.body
        case ir.Fit():
            return (e.value,)
        case ir.Sent():
            return tuple(a for a in (*e.args, e.to, e.sender) if a is not None)
        case ir.Enabled():
            return tuple(a for a in e.args if a is not None)
    return ()


def free_names(e: ir.Expr) -> frozenset[str]:
    """The names of the free locals of an expression, and also "" if it reads the state."""
    found = e._free
    if found is None:
        found = e._free = _free(e)
    return found


def _free(e: ir.Expr) -> frozenset[str]:
    if type(e) is ir.Local:
        return frozenset((e.name,))
    inner = NO_NAMES
    for part in parts(e):
        names = free_names(part)
        if not names <= inner:  # most nodes share the set of a part
            inner = inner | names if inner else names
    match e:
        case ir.Apply() | ir.Const() | ir.If():
            return inner
        case ir.Read() | ir.Sent():
            return inner | {""}
        case ir.Quant() | ir.Fold() | ir.SetOf():
            return free_names(e.domain) | (inner - {e.name})
        case ir.Let():
            return free_names(e.value) | (inner - {e.name})
        case ir.Mapping():
            return inner - {e.name}
    return inner


def reads(e: ir.Expr) -> frozenset[str]:
    """The variables that an expression reads."""
    if e._reads is None:
        e._keep(
            "_reads",
            frozenset((e.var,))
            if isinstance(e, ir.Read)
            else NO_NAMES.union(*map(reads, parts(e))),
        )
    return e._reads  # type: ignore[return-value]


def subst(e: ir.Expr, env: Env) -> ir.Expr:
    """Substitutes free locals.

    Respects shadowing, which occurs where one inlined call of a definition is nested in another.
    """
    return _substituted(env, e)


def _substituted(env: Env, e: ir.Expr) -> ir.Expr:
    if type(e) in LEAVES:
        return env.get(e.name, e) if type(e) is ir.Local else e
    go = partial(_substituted, env)  # a recursive closure would be a reference cycle
    if not isinstance(e, BINDERS) or e.name not in env:
        return map_parts(e, go)
    rest = {name: value for name, value in env.items() if name != e.name}
    outside, inside = (
        tuple(n for n in names if hasattr(e, n))
        for names in (("value", "domain"), ("where", "body"))
    )
    return _with(_with(e, go, *outside), partial(_substituted, rest), *inside)


def binds(e: ir.Expr, name: str) -> bool:
    """Is this name bound somewhere in the expression?"""
    return (isinstance(e, BINDERS) and e.name == name) or any(
        binds(part, name) for part in parts(e)
    )


def rewrite(e: ir.Expr, f: Callable[[ir.Expr], ir.Expr]) -> ir.Expr:
    """Applies `f` to every node, bottom up.  Returns the same object where nothing changes."""
    return _rewritten(f, e)


def _rewritten(f: Callable[[ir.Expr], ir.Expr], e: ir.Expr) -> ir.Expr:
    return f(e if type(e) in LEAVES else map_parts(e, partial(_rewritten, f)))


def map_parts(e: ir.Expr, go: Callable[[ir.Expr], ir.Expr]) -> ir.Expr:
    """Applies `go` to the direct parts, in order.  Returns the same object if none changes."""
    if type(e) is ir.Apply:
        new = tuple(map(go, e.args))
        return e if all(map(is_, new, e.args)) else ir.Apply(e.type, e.op, new, e.attr, span=e.span)
    if type(e) in LEAVES:
        return e
    match e:
        case ir.If():
            cond = go(e.cond)
            then = go(e.then)
            orelse = go(e.orelse)
            return (
                e
                if cond is e.cond and then is e.then and orelse is e.orelse
                else ir.If(e.type, cond, then, orelse, span=e.span)
            )
        case ir.Quant():
            return _with(e, go, "domain", "body")
        case ir.SetOf() | ir.Fold():
            return _with(e, go, "domain", "where", "body")
        case ir.Mapping():
            return _with(e, go, "body")
        case ir.Let():
            return _with(e, go, "value", "body")
        case ir.Fit():
            return _with(e, go, "value")
        case ir.Sent():

            def go_optional(x: ir.Expr | None) -> ir.Expr | None:
                return None if x is None else go(x)

            return replace(
                e,
                args=tuple(map(go_optional, e.args)),
                to=go_optional(e.to),
                sender=go_optional(e.sender),
            )
        case ir.Enabled():
            return replace(e, args=tuple(None if x is None else go(x) for x in e.args))
    return e


def _with(e: ir.Expr, go: Callable[[ir.Expr], ir.Expr], *names: str) -> ir.Expr:
    """Applies `go` to the parts with these names."""
    changed: dict[str, Any] = {}
    for name in names:
        old = getattr(e, name)
        if (new := go(old)) is not old:
            changed[name] = new
    return replace(e, **changed) if changed else e
