"""Partial evaluation of a property for the local state of one process.

If two local states leave the same residue, the property cannot distinguish them, whatever the other
processes do. A quantifier over processes gives a process a role: in `forall s: Server. …` each
server has the role `s`. Roles are evaluated separately. This also covers a process with several
roles at once, because the residues for one role are equal whoever has the others.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.semantics.interpreter import EvaluationError, evaluate
from spectrace.core.typed import ir
from spectrace.core.typed.traversal import free_names, parts, rewrite, subst
from spectrace.core.typed.values import Value

BINDERS = (ir.Quant, ir.SetOf, ir.Fold, ir.Mapping)


def cell(e: ir.Expr) -> tuple[str, str] | None:
    """(variable, name) if the expression is `variable[name]` with a local name as the index."""
    match e:
        case ir.Apply(op="index", args=(ir.Read(var=var, primed=False), ir.Local(name=name))):
            return var, name
    return None


def inline_lets(e: ir.Expr) -> ir.Expr:
    """Inlines each `let` that binds a name or a constant."""

    def inline(x: ir.Expr) -> ir.Expr:
        if isinstance(x, ir.Let) and isinstance(x.value, ir.Local | ir.Const):
            return subst(x.body, {x.name: x.value})
        return x

    return rewrite(e, inline)


def wholly_read(
    e: ir.Expr, mine: frozenset[str], bound: frozenset[str] = frozenset()
) -> Iterator[str]:
    """The variables in `mine` that are read other than as `variable[name]` with a quantified
    name.
    """
    read = cell(e)
    if read and read[1] in bound:
        return
    if isinstance(e, ir.Read) and e.var in mine:
        yield e.var
    inner = bound | {e.name} if isinstance(e, BINDERS) else bound
    for p in parts(e):
        yield from wholly_read(p, mine, inner)


def roles(e: ir.Expr, mine: frozenset[str]) -> Iterator[tuple[str, ir.Expr]]:
    """The quantified names that index a variable in `mine`, each with the expression that is its
    scope.
    """
    if isinstance(e, BINDERS):
        inner = [x for x in (getattr(e, "where", None), e.body) if x is not None]
        for x in inner:
            if any(c[1] == e.name and c[0] in mine for c in cells(x)):
                yield e.name, x
    for p in parts(e):
        yield from roles(p, mine)


def cells(e: ir.Expr) -> Iterator[tuple[str, str]]:
    if read := cell(e):
        yield read
    for p in parts(e):
        yield from cells(p)


def residue(e: ir.Expr, role: str | None, me: Value, values: dict[str, Value]) -> ir.Expr:
    """Partially evaluates the expression with process `me` in `role` and these values of its
    variables.
    """

    def known(x: ir.Expr) -> ir.Expr:
        read = cell(x)
        if read and read[1] == role and read[0] in values:
            return ir.Const(x.type, values[read[0]])
        if role is None and isinstance(x, ir.Read) and not x.primed and x.var in values:
            return ir.Const(x.type, values[x.var])
        return x

    def substitute_names(x: ir.Expr) -> ir.Expr:
        return ir.Const(x.type, me) if isinstance(x, ir.Local) and x.name == role else x

    return rewrite(rewrite(rewrite(e, known), substitute_names), fold_constants)


def fold_constants(e: ir.Expr) -> ir.Expr:
    """Constant folding of one node, including an `if` with a constant condition."""
    if isinstance(e, ir.Const | ir.Read | ir.Local | ir.Sent):
        return e
    if isinstance(e, ir.If) and isinstance(e.cond, ir.Const):
        return e.then if e.cond.value else e.orelse
    if isinstance(e, ir.Let) and isinstance(e.value, ir.Const):
        name = e.name
        value = e.value
        return rewrite(
            rewrite(e.body, lambda x: value if isinstance(x, ir.Local) and x.name == name else x),
            fold_constants,
        )
    if free_names(e):
        return e
    try:
        return ir.Const(e.type, evaluate(e, {}))
    except EvaluationError:
        return e
