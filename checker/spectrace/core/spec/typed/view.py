"""Views, as in TLC: of the states that agree on some expressions, a search explores only the first.

An instance declares them by an item such as `view x, y % 2`. A spec cannot name its network or its
fault counters, so every view includes them. It also includes the parameters that are identities
(`param root: Node`), or symmetry reduction would take such an identity for any other.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Property
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import reads
from spectrace.core.spec.typed.types import BOOL

NAME = "the view"  # in the message of an evaluation error


def view_expressions(instance: Instance) -> list[ir.Expr]:
    """The expressions that identify a state: the declared ones, then the implicit ones."""
    declared = instance.model.vars
    implicit = [v for v in instance.vars.values() if v.hidden or declared[v.name].constant]
    return [*instance.view, *(ir.Read(v.type, v.name) for v in implicit)]


def ignored_variables(instance: Instance) -> list[str]:
    """The variables that the view does not read at all."""
    read = {name for e in view_expressions(instance) for name in reads(e)}
    return [name for name in instance.vars if name not in read]


def view_is_defined(instance: Instance) -> ir.Expr:
    """An expression that is true, but fails in states in which the view is undefined."""
    body: ir.Expr = TRUE
    for i, e in reversed(list(enumerate(instance.view))):
        body = ir.Let(BOOL, f"view#{i}", e, body, span=e.span)
    return body


def with_view_check(instance: Instance) -> Instance:
    """The instance with an extra invariant that fails where the view is undefined."""
    check = Property("invariant", NAME, view_is_defined(instance))
    return replace(instance, properties=(*instance.properties, check))
