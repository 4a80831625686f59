"""A step of `steps` ends by setting its program counter, so its body must not assign that."""

from __future__ import annotations

from spectrace.base.fast_dataclass import replace
from spectrace.spec.language.names import Names, Variable
from spectrace.spec.language.scope import FALSE, TRUE
from spectrace.spec.typed import ir
from spectrace.spec.typed.model import Action
from spectrace.spec.typed.traversal import assigned_variables
from spectrace.spec.typed.types import BOOL, INT, Int, MapOf, Type

Block = tuple[ir.Stmt, ...]


def protect_counter(names: Names, step: Action) -> Action:
    """Reports assignments to the step's own program counter.

    Returns the step in which assigning `at[t]` is an evaluation error if `t` turns out to be its
    own thread.
    """
    variables = names.processes[step.process].vars if step.process else names.vars
    counter = variables.get(step.steps or "")
    if counter is None or counter.key not in assigned_variables(step.body):
        return step
    return replace(step, body=_protect(names, counter, _own_indices(counter, step), step.body))


def _own_indices(counter: Variable, step: Action) -> list[ir.Expr]:
    """The position of the step's own entry: its process, or the parameters of `steps`."""
    params = iter([("self", None)] if counter.keyed else step.params)
    indices: list[ir.Expr] = []
    t: Type = counter.type
    while isinstance(t, MapOf) and (param := next(params, None)):
        indices.append(ir.Local(t.key, param[0]))
        t = t.val
    return indices


def _protect(names: Names, counter: Variable, own: list[ir.Expr], body: Block) -> Block:
    protected: list[ir.Stmt] = []
    for stmt in body:
        match stmt:
            case ir.IfStmt():
                then = _protect(names, counter, own, stmt.then)
                stmt = replace(stmt, then=then, orelse=_protect(names, counter, own, stmt.orelse))
            case ir.ForAll():
                stmt = replace(stmt, body=_protect(names, counter, own, stmt.body))
            case ir.Assign() if stmt.var == counter.key and not _is_generated(stmt):
                protected += _check_assignment(names, counter, own, stmt)
        protected.append(stmt)
    return tuple(protected)


def _is_generated(stmt: ir.Stmt) -> bool:
    """Is it the assignment with which steps.py ends a step? That has an empty span."""
    at = stmt.span
    return at is None or (at.line, at.column) == (at.end_line, at.end_column)


def _check_assignment(
    names: Names, counter: Variable, own: list[ir.Expr], stmt: ir.Assign
) -> list[ir.Stmt]:
    """Reports an assignment to the own entry. If that is uncertain, returns a check for it."""
    is_own: ir.Expr = TRUE
    for index, own_index in zip(stmt.path, own, strict=False):
        if isinstance(index, ir.Expr) and not _is_local(index, own_index):
            is_own = ir.If(BOOL, is_own, ir.Apply(BOOL, "eq", (index, own_index)), FALSE)
    if is_own is not TRUE:
        count = ir.If(INT, is_own, ir.Const(INT, 1), ir.Const(INT, 0))
        what = f"the assignments that a step may make to its own entry of `{counter.name}`"
        check = ir.Fit(Int(0, 0), count, what, span=stmt.span)
        return [ir.LetStmt(names.fresh("own"), check, span=stmt.span)]
    assert stmt.span
    names.report.error(
        "E406",
        f"a step assigns its own program counter `{counter.name}`, which is set again at its end",
        stmt.span,
        "no assignment",
        "`while`, `if`, `break` and `continue` between the steps choose the next one",
    )
    return []


def _is_local(e: ir.Expr, local: ir.Expr) -> bool:
    return (e.value if isinstance(e, ir.Fit) else e) == local
