"""Defines what a crash does to the variables of a process, for every engine.

The *volatile* variables, which are those that are not `durable`, are reset, and then the process's
`on restart` block runs.

The complication is a `steps` block, which is sequential code with a program counter. If it begins
with an `if` or `while`, the counter's initial value depends on that condition. Such conditions are
decided at the end of a step, and the whole crash is one step. So if the condition reads a variable
that `on restart` assigns, the counter is *late*: it gets its value after that block, unless the
block assigns the counter itself.

`VarDecl.after` names the variables that an initial value reads.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.model import InstanceDecl, Model, VarDecl
from spectrace.core.spec.typed.traversal import Block, assigned_variables
from spectrace.core.spec.typed.uses import walk_with_definitions


@dataclass(frozen=True)
class RestartPlan:
    """What happens when a process restarts.

    reset: the variables that get their initial values, in order.
    body: the statements that run after that.
    """

    reset: tuple[VarDecl, ...]
    body: Block


def restart_of(model: Model, decl: InstanceDecl, process: str) -> RestartPlan:
    """The restart of a process in an instance, as statements of the model."""
    volatile = [v for v in model.beginning if v.process == process and not decl.keeps(v)]
    body = model.processes[process].on_restart
    changed = assigned_variables(body)
    late: list[VarDecl] = []
    for v in volatile:
        if v.counter and changed.intersection(v.after):
            late.append(v)
            changed.add(v.name)
    if not late:
        return RestartPlan(tuple(volatile), body)
    # A late counter is also reset at the start only if something reads it, since its condition may
    # not be defined until `on restart` has run.
    needed = {x.var for x in walk_with_definitions(model, *body) if isinstance(x, ir.Read)}
    needed |= {v.name for v in volatile if v not in late}
    for v in reversed(volatile):
        if v.name in needed:
            needed.update(v.after)
    for v in late:
        body = _assign_last(body, _first_step(model, v))
    return RestartPlan(tuple(v for v in volatile if v.name in needed), body)


def _first_step(model: Model, counter: VarDecl) -> ir.Assign:
    """Returns the assignment of a program counter's initial value."""
    assert counter.process
    ident = model.processes[counter.process].ident
    path = () if ident is None else (ir.Local(ident, "self"),)
    return ir.Assign(counter.name, path, counter.init, span=counter.span)


def _assign_last(body: Block, assignment: ir.Assign) -> Block:
    """The block, with the assignment at the end of each path that does not assign its variable."""
    for i, s in enumerate(body):
        if assignment.var not in assigned_variables((s,)):
            continue
        if not isinstance(s, ir.IfStmt):
            return body
        rest = body[i + 1 :]
        then = _assign_last((*s.then, *rest), assignment)
        orelse = _assign_last((*s.orelse, *rest), assignment)
        return (*body[:i], replace(s, then=then, orelse=orelse))
    return (*body, assignment)
