"""Partially evaluates a property for the local state of one process.

`--reduce` may merge two local states only if no property tells them apart. The *residue* is the
expression that remains when the process's values are put into the property and constants are
folded. If two local states leave the same residue, the property cannot distinguish them, whatever
the other processes do.

A quantifier over processes gives a process a *role*. In

    not exists a, b: RM. rm_state[a] == aborted and rm_state[b] == committed

each RM has the roles `a` and `b`. The states `working` and `prepared` both leave `false` in the
role `a`, and `rm_state[a] == aborted and false` in the role `b`. So this property allows merging
them, although it reads `rm_state`.

Roles are evaluated separately. This also covers a process with several roles at once, because the
residues for one role are equal whoever has the others. A variable that is read in another way than
`variable[role]` is *wholly read*, and its value must be the same in merged states.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.spec.semantics.interpreter import EvaluationError, evaluate
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import free_names, parts, rewrite, subst
from spectrace.core.spec.typed.values import Value

LOOPS = (ir.Quant, ir.SetOf, ir.Fold, ir.Mapping)  # the nodes that bind a name to each element


def subexpressions(e: ir.Expr) -> Iterator[ir.Expr]:
    """The expression and all its parts."""
    yield e
    for p in parts(e):
        yield from subexpressions(p)


def match_cell(e: ir.Expr) -> tuple[str, str] | None:
    """(variable, name) if the expression is `variable[name]` with a local name as the index."""
    match e:
        case ir.Apply(op="index", args=(ir.Read(var=var, primed=False), ir.Local(name=name))):
            return var, name
    return None


def inline_lets(e: ir.Expr) -> ir.Expr:
    """Inlines each `let` of a name or a constant, so that an alias does not hide a role."""

    def inline(x: ir.Expr) -> ir.Expr:
        if isinstance(x, ir.Let) and isinstance(x.value, ir.Local | ir.Const):
            return subst(x.body, {x.name: x.value})
        return x

    return rewrite(e, inline)


def find_wholly_read(
    e: ir.Expr, variables: frozenset[str], bound: frozenset[str] = frozenset()
) -> Iterator[str]:
    """The `variables` that are read other than as `variable[name]` with a quantified name."""
    read = match_cell(e)
    if read and read[1] in bound:
        return
    if isinstance(e, ir.Read) and e.var in variables:
        yield e.var
    inner = bound | {e.name} if isinstance(e, LOOPS) else bound
    for part in parts(e):
        yield from find_wholly_read(part, variables, inner)


def find_roles(e: ir.Expr, variables: frozenset[str]) -> Iterator[tuple[str, ir.Expr]]:
    """The quantified names that index one of the `variables`, each with its scope."""
    if isinstance(e, LOOPS):
        for scope in (getattr(e, "where", None), e.body):
            if scope is None:
                continue
            cells = filter(None, map(match_cell, subexpressions(scope)))
            if any(index == e.name and var in variables for var, index in cells):
                yield e.name, scope
    for part in parts(e):
        yield from find_roles(part, variables)


def compute_residue(e: ir.Expr, role: str | None, me: Value, values: dict[str, Value]) -> ir.Expr:
    """Partially evaluates `e`, with process `me` in `role` and these values of its variables.

    `role` is None for a single process, whose variables are read without an index.
    """

    def substitute_values(x: ir.Expr) -> ir.Expr:
        read = match_cell(x)
        if read and read[1] == role and read[0] in values:
            return ir.Const(x.type, values[read[0]])
        if role is None and isinstance(x, ir.Read) and not x.primed and x.var in values:
            return ir.Const(x.type, values[x.var])
        return x

    def substitute_names(x: ir.Expr) -> ir.Expr:
        return ir.Const(x.type, me) if isinstance(x, ir.Local) and x.name == role else x

    return rewrite(rewrite(rewrite(e, substitute_values), substitute_names), fold_constants)


def fold_constants(e: ir.Expr) -> ir.Expr:
    """Constant folding of one node, including an `if` with a constant condition."""
    if isinstance(e, ir.Const | ir.Read | ir.Local | ir.Sent):
        return e
    if isinstance(e, ir.If) and isinstance(e.cond, ir.Const):
        return e.then if e.cond.value else e.orelse
    if isinstance(e, ir.Let) and isinstance(e.value, ir.Const):
        name = e.name
        value = e.value
        body = rewrite(e.body, lambda x: value if isinstance(x, ir.Local) and x.name == name else x)
        return rewrite(body, fold_constants)
    if free_names(e):  # also if it reads the state
        return e
    try:
        return ir.Const(e.type, evaluate(e, {}))
    except EvaluationError:
        return e
