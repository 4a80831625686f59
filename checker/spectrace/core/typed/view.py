"""`view x, y % 2` in an instance: of the states with equal values of these expressions, a search
explores only the first.

A spec cannot name its network or its fault counters, so every view includes them.  It also includes
the parameters that are identities, which symmetry must not permute.
"""

from __future__ import annotations

from dataclasses import replace

from spectrace.core.typed import ir
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Property
from spectrace.core.typed.operators.table import TRUE
from spectrace.core.typed.traversal import reads
from spectrace.core.typed.types import BOOL

NAME = "the view"  # in the message of a spec fault


def view_expressions(instance: Instance) -> list[ir.Expr]:
    """The expressions that identify a state: those of the view, then the variables that every view
    includes.
    """
    declared = instance.model.vars
    always = [v for v in instance.vars.values() if v.hidden or declared[v.name].constant]
    return [*instance.view, *(ir.Read(v.type, v.name) for v in always)]


def ignored_variables(instance: Instance) -> list[str]:
    """The variables that the view does not read at all."""
    read = {name for e in view_expressions(instance) for name in reads(e)}
    return [name for name in instance.vars if name not in read]


def view_is_defined(instance: Instance) -> ir.Expr:
    """True, but a spec fault in the states in which the view has no value."""
    found: ir.Expr = TRUE
    for i, e in reversed(list(enumerate(instance.view))):
        found = ir.Let(BOOL, f"view#{i}", e, found, span=e.span)
    return found


def with_view_check(instance: Instance) -> Instance:
    """The instance with an extra invariant that faults where the view is undefined."""
    return replace(
        instance,
        properties=(*instance.properties, Property("invariant", NAME, view_is_defined(instance))),
    )


__all__ = ["ignored_variables", "view_expressions", "view_is_defined", "with_view_check"]
