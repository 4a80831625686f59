"""Keeps a step of a `steps` block from assigning its own program counter.

`steps` is sequential code, which steps.py desugars to actions and a counter variable. Each step
ends by setting that counter, so an assignment in its body would be silently overwritten. It is
reported as an error.

With `steps at(me: Thread)`, the counter is a map, and a step may assign the entry `at[t]` of
another thread. Whether `t` is `me` is known only at run time, so a check is inserted before the
assignment.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language.actions.sums import without_fit
from spectrace.core.spec.language.names import Names, Variable
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.model import Action
from spectrace.core.spec.typed.operators.table import FALSE, TRUE
from spectrace.core.spec.typed.traversal import assigned_variables, rewrite_statements
from spectrace.core.spec.typed.types import BOOL, INT, Int, MapOf, Type


def protect_counter(names: Names, step: Action) -> Action:
    """Reports assignments to the step's own program counter.

    Returns the step in which assigning `at[t]` is an evaluation error if `t` turns out to be its
    own thread.
    """
    variables = names.processes[step.process].vars if step.process else names.vars
    counter = variables.get(step.steps or "")
    if counter is None or counter.key not in assigned_variables(step.body):
        return step
    own = _own_indices(counter, step)

    def protect(stmt: ir.Stmt) -> list[ir.Stmt]:
        # The assignment with which steps.py ends a step has an empty span.
        is_written = stmt.span is not None and not stmt.span.empty
        if isinstance(stmt, ir.Assign) and stmt.var == counter.key and is_written:
            return [*_check_assignment(names, counter, own, stmt), stmt]
        return [stmt]

    return replace(step, body=rewrite_statements(step.body, protect))


def _own_indices(counter: Variable, step: Action) -> list[ir.Expr]:
    """The position of the step's own entry: its process, or the parameters of `steps`."""
    params = iter([("self", None)] if counter.keyed else step.params)
    indices: list[ir.Expr] = []
    t: Type = counter.type
    while isinstance(t, MapOf) and (param := next(params, None)):
        indices.append(ir.Local(t.key, param[0]))
        t = t.val
    return indices


def _check_assignment(
    names: Names, counter: Variable, own: list[ir.Expr], stmt: ir.Assign
) -> list[ir.Stmt]:
    """Reports an assignment to the step's own entry. If uncertain, returns a check instead."""
    is_own: ir.Expr = TRUE
    for index, own_index in zip(stmt.path, own, strict=False):
        if isinstance(index, ir.Expr) and without_fit(index) != own_index:
            is_own = ir.If(BOOL, is_own, ir.Apply(BOOL, "eq", (index, own_index)), FALSE)
    if is_own is not TRUE:
        # The check converts 1 to the range 0..0 if the entry is the step's own, which is an
        # evaluation error.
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
