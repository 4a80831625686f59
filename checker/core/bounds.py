"""Cuts steps that leave the bound of an instance by assigning a value that does not fit its variable.  Otherwise they would be
spec faults.

This allows `bound len(log) <= 2` with `var log: seq[Entry, 2]`.  Such a step sets the variable BEYOND and keeps the old value;
states with BEYOND are outside the bound.  The bound is evaluated with the oversized value.  Exceeding a size that the spec leaves
out never cuts a step: the rest of the step may lead back into the bound, and the reachable states must not depend on the current
rooms (rooms.py).
"""

from __future__ import annotations

from spectrace.checker.core import ir, types
from spectrace.checker.core.binder import Binder
from spectrace.checker.core.instance import Instance, hidden_var
from spectrace.checker.core.meaning import Fault, State, World, evaluate
from spectrace.checker.core.operators.table import FALSE, TRUE, apply, fresh
from spectrace.checker.core.rooms import with_room
from spectrace.checker.core.subtyping import join, within
from spectrace.checker.core.traversal import reads, rewrite
from spectrace.checker.core.typed import build, fit
from spectrace.checker.fast_dataclass import replace

BEYOND = "beyond the bound"
UNFINISHED = f"{BEYOND} unfinished"  # the cut step ended early, so its next state is unknown
OVERSIZED = f"{BEYOND} value "  # before the name of a variable: the value that did not fit it


def is_within_bound(instance: Instance, state: State) -> bool:
    """Is the state explored?  Yes if the bound has no value in it: the search reports that."""
    if instance.bound is None:
        return True
    try:
        return bool(evaluate(instance.bound, {}, World(instance, state)))
    except Fault:
        return True


def describes_cut(variable: str) -> bool:
    """Is this one of the variables above?  They have their initial values within the bound."""
    return variable.startswith(BEYOND)


def restore_oversized(state: State) -> State:
    """The state after a cut step as a trace shows it: with the values that did not fit."""
    if not state.get(BEYOND):
        return state
    oversized = {
        name.removeprefix(OVERSIZED): values[0] for name, values in state.items() if name.startswith(OVERSIZED) and values
    }
    return state | oversized


def cutting_overflows(instance: Instance, binder: Binder, bound: ir.Expr) -> Instance:
    """The instance with such steps cut.  `bound`: the expression of the model, not typed for the instance."""
    assert instance.bound is not None
    cut = _OverflowCutter(binder, bound, reads(instance.bound))
    actions = tuple(replace(a, body=cut.block(a.body)) for a in instance.actions)
    if not cut.found:
        return instance
    beyond = hidden_var(BEYOND, types.BOOL, False, "bound")
    inside = ir.If(types.BOOL, ir.Read(types.BOOL, BEYOND), FALSE, instance.bound, span=instance.bound.span)
    return replace(instance, actions=actions, vars={**instance.vars, BEYOND: beyond}, bound=inside)


class _OverflowCutter:
    """Rewrites the assignments to variables that the bound reads."""

    def __init__(self, binder: Binder, bound: ir.Expr, bound_reads: frozenset[str]) -> None:
        self.binder, self.bound, self.bound_reads, self.found = binder, bound, bound_reads, False

    def block(self, body: tuple[ir.Stmt, ...]) -> tuple[ir.Stmt, ...]:
        return tuple(map(self._statement, body))

    def _statement(self, s: ir.Stmt) -> ir.Stmt:
        match s:
            case ir.IfStmt():
                return replace(s, then=self.block(s.then), orelse=self.block(s.orelse))
            case ir.ForAll():
                return replace(s, body=self.block(s.body))
            case ir.Assign(value=ir.Fit(value=value, type=t)) if s.var in self.bound_reads:
                new, t = ir.Local(value.type, fresh("new")), with_room(t, value.type)
                if within(value.type, t) or (whole := self._new_value(s, new)) is None:
                    return s
                self.found = True
                fits = ir.Apply(types.BOOL, "fits", (new,), t)
                stays = ir.Let(
                    types.BOOL, new.name, value, ir.If(types.BOOL, fits, TRUE, self._bound_with(s.var, whole)), span=s.span
                )
                return ir.IfStmt(stays, (s,), (ir.Assign(BEYOND, (), TRUE),), span=s.span)
        return s

    def _new_value(self, s: ir.Assign, new: ir.Expr) -> ir.Expr | None:
        """The new value of the whole variable; None if the path of the assignment is not supported."""
        if not s.path:
            return new
        t = self.binder.vars[s.var]
        (key, *rest) = s.path
        if rest or not isinstance(key, ir.Expr) or not isinstance(t, types.MapOf):
            return None
        k, cell = ir.Local(t.key, fresh("k")), join(new.type, t.val)
        old = apply("index", ir.Read(t, s.var), k)
        return ir.Mapping(types.MapOf(t.key, cell), k.name, ir.If(cell, build("eq", (k, key)), fit(new, cell), fit(old, cell)))

    def _bound_with(self, var: str, whole: ir.Expr) -> ir.Expr:
        """The bound with this value of the variable."""
        name, before = fresh(var), self.binder.vars
        self.binder.vars = {**before, var: whole.type}
        typed_bound = self.binder.expr(self.bound, {})
        self.binder.vars = before
        typed_bound = rewrite(typed_bound, lambda e: ir.Local(whole.type, name) if isinstance(e, ir.Read) and e.var == var else e)
        return ir.Let(types.BOOL, name, whole, typed_bound)
