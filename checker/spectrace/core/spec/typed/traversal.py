"""Generic traversal and rewriting of the typed expressions and statements of ir.py.

Nodes are immutable. A rewrite returns the same object where nothing changes, which preserves
sharing and the results that are cached in nodes. A local is a bound name, as opposed to a state
variable (`Read`), and BINDERS are the nodes that bind one.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from operator import is_
from typing import Any

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.field_tables import read_fields
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators.table import FALSE, fresh_name
from spectrace.core.spec.typed.types import Tuple, Type, Unknown

Env = dict[str, ir.Expr]
Block = tuple[ir.Stmt, ...]
BINDERS = ir.Quant, ir.Fold, ir.SetOf, ir.Mapping, ir.Let, ir.Reduce, ir.Recursion
NO_NAMES = frozenset[str]()
# the most common nodes, tested first because `match` is slow
LEAVES = frozenset((ir.Const, ir.Local, ir.Read))


def statements(body: Block) -> Iterator[ir.Stmt]:
    """All statements of a block, also nested ones."""
    for s in body:
        yield s
        for inner in (getattr(s, "then", ()), getattr(s, "orelse", ()), getattr(s, "body", ())):
            if inner:
                yield from statements(inner)


def expressions_of(s: ir.Stmt) -> Iterator[ir.Expr]:
    """The expressions of a statement, without those of the statements inside it."""
    for name in read_fields(type(s)):
        value = getattr(s, name)
        for part in value if isinstance(value, tuple) else (value,):
            if isinstance(part, ir.Expr):
                yield part


def map_expressions(s: ir.Stmt, change: Callable[[ir.Expr], ir.Expr]) -> ir.Stmt:
    """Applies `change` to the `expressions_of` a statement."""

    def change_field(value: Any) -> Any:
        if type(value) is tuple:
            return tuple(map(change_field, value))
        return change(value) if isinstance(value, ir.Expr) else value

    return replace(s, **{name: change_field(getattr(s, name)) for name in read_fields(type(s))})


def assigned_variables(body: Iterable[ir.Stmt]) -> set[str]:
    """The variables that the statements assign."""
    return {s.var for s in statements(tuple(body)) if isinstance(s, ir.Assign)}


def rewrite_statements(body: Iterable[ir.Stmt], f: Callable[[ir.Stmt], Iterable[ir.Stmt]]) -> Block:
    """Replaces each simple statement, also in nested blocks, by the statements that `f` gives."""
    out: list[ir.Stmt] = []
    for s in body:
        match s:
            case ir.IfStmt():
                then = rewrite_statements(s.then, f)
                out.append(replace(s, then=then, orelse=rewrite_statements(s.orelse, f)))
            case ir.For():
                out.append(replace(s, body=rewrite_statements(s.body, f)))
            case _:
                out += f(s)
    return tuple(out)


def without_assignments(body: Iterable[ir.Stmt], variables: set[str]) -> Block:
    """The statements without the assignments to these variables."""
    return rewrite_statements(
        body, lambda s: [] if isinstance(s, ir.Assign) and s.var in variables else [s]
    )


def conjuncts(e: ir.Expr) -> Iterator[ir.Expr]:
    """The operands of nested `and`s, in the order of evaluation.

    `a and b` is represented as `if a then b else false`.
    """
    while isinstance(e, ir.If) and e.orelse == FALSE:
        yield from conjuncts(e.cond)
        e = e.then
    yield e


def split_conjuncts(e: ir.Expr) -> list[ir.Expr]:
    """Like `conjuncts`, but also splits under a `forall`, a `let` or an implication."""
    match e:
        case ir.If(orelse=ir.Const(value=False)):
            return split_conjuncts(e.cond) + split_conjuncts(e.then)
        case ir.If(orelse=ir.Const(value=True)):
            return [replace(e, then=x) for x in split_conjuncts(e.then)]
        case ir.Let() | ir.Quant(kind="forall"):
            return [replace(e, body=x) for x in split_conjuncts(e.body)]
    return [e]


def parts(e: ir.Expr) -> tuple[ir.Expr, ...]:
    """The direct sub-expressions of an expression. Those of a Call are its arguments."""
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
        case ir.Let() | ir.Recursion():
            return e.value, e.body
        case ir.Fit():
            return (e.value,)
        case ir.Call():
            return e.args
        case ir.Sent():
            return tuple(a for a in (*e.args, e.to, e.sender) if a is not None)
        case ir.Reduce():
            return e.value, e.domain, e.body
        case ir.Recur():
            return e.function, e.value
        case ir.Enabled():
            return tuple(a for a in e.args if a is not None)
        case ir.CurrentConnection():
            return tuple(a for a in (e.me, e.other) if a is not None)
    return ()


def free_names(e: ir.Expr) -> frozenset[str]:
    """The names of the free locals of an expression, and also "" if it reads the state."""
    names = e._free
    if names is None:
        names = e._free = _compute_free_names(e)
    return names


def _compute_free_names(e: ir.Expr) -> frozenset[str]:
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
        case ir.Reduce():
            return free_names(e.value) | free_names(e.domain) | (inner - {e.name})
        case ir.Let() | ir.Recursion():
            return free_names(e.value) | (inner - {e.name})
        case ir.Mapping():
            return inner - {e.name}
    return inner


def reads(e: ir.Expr) -> frozenset[str]:
    """The variables that an expression reads."""
    if e._reads is not None:
        return e._reads
    if isinstance(e, ir.Read):
        e._reads = frozenset((e.var,))
    else:
        e._reads = NO_NAMES.union(*map(reads, parts(e)))
    return e._reads


def subst(e: ir.Expr, env: Env) -> ir.Expr:
    """Substitutes free locals.

    Respects shadowing, which occurs where one inlined call of a definition is nested in another.
    A binder is renamed if it would capture a name of a new value: `self` for `x` turns
    `let self = n in f(x)` into `let self2 = n in f(self)`.
    """
    return _substitute(env, e)


def subst_in_block(body: Block, env: Env) -> Block:
    """Like `subst`, for statements that bind none of these names."""
    return map_block(body, partial(_substitute, env))


def map_block(body: Block, change: Callable[[ir.Expr], ir.Expr]) -> Block:
    """Applies `change` to the expressions of all statements, also nested ones."""
    out = []
    for s in body:
        blocks = (name for name in ("then", "orelse", "body") if hasattr(s, name))
        inner: dict[str, Any] = {name: map_block(getattr(s, name), change) for name in blocks}
        out.append(replace(map_expressions(s, change), **inner))
    return tuple(out)


def _substitute(env: Env, e: ir.Expr) -> ir.Expr:
    if type(e) in LEAVES:
        return env.get(e.name, e) if type(e) is ir.Local else e
    change = partial(_substitute, env)  # a recursive closure would be a reference cycle
    if not isinstance(e, BINDERS):
        return map_parts(e, change)
    rest = {name: value for name, value in env.items() if name != e.name}
    captured = [name for name, value in rest.items() if e.name in free_names(value)]
    # `let self = self` captures nothing. It stays, since a process needs that name.
    is_same = isinstance(e, ir.Let) and is_local(e.value, e.name) and e.name not in env
    if captured and not is_same and not free_names(e).isdisjoint(captured):
        name = fresh_name(ir.base_name(e.name))
        rest[e.name] = ir.Local(bound_type(e), name)
        e = replace(e, name=name)
    elif e.name not in env:
        return map_parts(e, change)
    # The binder hides the name in its `where` and `body`, but not in its `value` or `domain`.
    outside = [name for name in ("value", "domain") if hasattr(e, name)]
    inside = [name for name in ("where", "body") if hasattr(e, name)]
    return _map_fields(_map_fields(e, change, *outside), partial(_substitute, rest), *inside)


def bound_type(e: Any) -> Type:
    """Returns the type of the name that a binder binds."""
    if isinstance(e, ir.Let | ir.Recursion):
        return e.value.type
    if isinstance(e, ir.Reduce):
        return Tuple((e.type, getattr(e.domain.type, "elem", Unknown())))
    if isinstance(e, ir.Mapping):
        return getattr(e.type, "key", Unknown())
    return getattr(e.domain.type, "elem", Unknown())


def is_local(e: ir.Expr, name: str) -> bool:
    return isinstance(e, ir.Local) and e.name == name


def rename_locals(
    e: ir.Expr, names: dict[str, str | ir.Const], fresh: Callable[[str], str]
) -> ir.Expr:
    """Returns a copy whose binders get `fresh` names, with free locals renamed or made constants.

    Unlike `subst`, it also renames within a binder's own `value` or `domain`. So an outer local of
    the binder's name must not occur there.
    """
    if isinstance(e, ir.Local):
        new = names.get(e.name, e.name)
        return replace(e, name=new) if isinstance(new, str) else replace(new, span=e.span)
    if isinstance(e, BINDERS):
        name = fresh(ir.base_name(e.name))
        names = {**names, e.name: name}
        e = replace(e, name=name)
    return map_parts(e, lambda part: rename_locals(part, names, fresh))


def binds(e: ir.Expr, name: str) -> bool:
    """Is this name bound somewhere in the expression?"""
    if isinstance(e, BINDERS) and e.name == name:
        return True
    return any(binds(part, name) for part in parts(e))


def rewrite(e: ir.Expr, f: Callable[[ir.Expr], ir.Expr]) -> ir.Expr:
    """Applies `f` to every node, bottom up. Returns the same object where nothing changes."""
    return _rewrite(f, e)


def prime(e: ir.Expr) -> ir.Expr:
    """Returns the expression for the state after a step."""
    return rewrite(e, lambda x: replace(x, primed=True) if isinstance(x, ir.Read | ir.Sent) else x)


def _rewrite(f: Callable[[ir.Expr], ir.Expr], e: ir.Expr) -> ir.Expr:
    return f(e if type(e) in LEAVES else map_parts(e, partial(_rewrite, f)))


def map_parts(e: ir.Expr, change: Callable[[ir.Expr], ir.Expr]) -> ir.Expr:
    """Applies `change` to the direct parts, in order. Returns the same object if none changes."""
    if type(e) is ir.Apply:
        new = tuple(map(change, e.args))
        return e if all(map(is_, new, e.args)) else ir.Apply(e.type, e.op, new, e.attr, span=e.span)
    if type(e) in LEAVES:
        return e
    match e:
        case ir.If():
            cond = change(e.cond)
            then = change(e.then)
            orelse = change(e.orelse)
            if cond is e.cond and then is e.then and orelse is e.orelse:
                return e
            return ir.If(e.type, cond, then, orelse, span=e.span)
        case ir.Quant():
            return _map_fields(e, change, "domain", "body")
        case ir.SetOf() | ir.Fold():
            return _map_fields(e, change, "domain", "where", "body")
        case ir.Mapping():
            return _map_fields(e, change, "body")
        case ir.Let() | ir.Recursion():
            return _map_fields(e, change, "value", "body")
        case ir.Fit():
            return _map_fields(e, change, "value")
        case ir.Reduce():
            return _map_fields(e, change, "value", "domain", "body")
        case ir.Recur():
            return _map_fields(e, change, "function", "value")
        case ir.Call():
            return replace(e, args=tuple(map(change, e.args)))
        case ir.Sent():

            def change_optional(x: ir.Expr | None) -> ir.Expr | None:
                return None if x is None else change(x)

            return replace(
                e,
                args=tuple(map(change_optional, e.args)),
                to=change_optional(e.to),
                sender=change_optional(e.sender),
            )
        case ir.Enabled():
            return replace(e, args=tuple(None if x is None else change(x) for x in e.args))
        case ir.CurrentConnection():
            return replace(e, me=e.me and change(e.me), other=e.other and change(e.other))
    return e


def _map_fields(e: ir.Expr, change: Callable[[ir.Expr], ir.Expr], *names: str) -> ir.Expr:
    """Applies `change` to the parts with these names."""
    changed: dict[str, Any] = {}
    for name in names:
        old = getattr(e, name)
        if (new := change(old)) is not old:
            changed[name] = new
    return replace(e, **changed) if changed else e
