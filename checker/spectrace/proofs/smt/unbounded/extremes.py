"""Gives a name to each `min` and `max` of a set in a statement, as a `let` before it would.

Without a name, such a number is known only by quantified comparisons, and the solver has no term
with which to instantiate a lemma. The statement keeps its evaluation errors:

    if ok: x := a[max(S)]      becomes      if ok: x := a[let _ = max(S) in top]

The caller assumes `top == max(S)` wherever that is defined. A `max` that depends on the variable of
a quantifier or loop has many values, and stays. Like one in a claim, it gets a term only where one
is needed (`Cut.with_term`).
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import Any, cast

from spectrace.core.interface.spec import (
    BINDERS,
    Model,
    assigned_variables,
    find_recursive_definitions,
    free_names,
    fresh_name,
    ir,
    map_expressions,
    rewrite_statements,
    statements,
    types,
    walk_with_definitions,
)

# The enclosing names, from the outside in, each with its value; None if it has many.
Scope = tuple[tuple[str, ir.Expr | None], ...]
NETWORK_READS = ir.Sent | ir.InFlight | ir.Enabled


def _is_extreme(e: ir.Node) -> bool:
    match e:
        case ir.Fold(kind="min" | "max") | ir.Apply(op="minset" | "maxset"):
            number = e.type.elem if isinstance(e.type, types.Option) else e.type
            return isinstance(number, types.Int)
    return False


class ExtremeNamer:
    """`names` has each extreme, as an expression before the statement, after those that it uses."""

    def __init__(self, model: Model) -> None:
        self.model = model
        self.names: dict[ir.Expr, ir.Local] = {}
        self._changing: set[str] | None = None  # within a loop, the variables that it assigns

    def rewrite(self, s: ir.Stmt) -> ir.Stmt:
        own: Scope = ((s.name, None),) if isinstance(s, ir.Choose) else ()
        s = map_expressions(s, partial(self._name, own))
        if not isinstance(s, ir.For):
            return s
        self._changing = assigned_variables(s.body)
        scope = tuple((x.name, None) for x in statements((s,)) if hasattr(x, "name"))
        change = partial(map_expressions, change=partial(self._name, scope))
        return replace(s, body=rewrite_statements(s.body, lambda x: [change(x)]))

    def _name(self, scope: Scope, e: ir.Expr) -> ir.Expr:
        if not any(map(_is_extreme, walk_with_definitions(self.model, e))):
            return e
        if isinstance(e, ir.Let):
            value = self._name(scope, e.value)
            return replace(e, value=value, body=self._name((*scope, (e.name, value)), e.body))
        if isinstance(e, ir.Call) and (inlined := self._inline(e)):
            named = self._name(scope, inlined)
            return e if named == inlined else named
        inner = (*scope, (e.name, None)) if isinstance(e, BINDERS) else scope
        node: Any = e  # `map_expressions` reads the fields of any node
        e = cast(ir.Expr, map_expressions(node, partial(self._name, inner)))
        if not (_is_extreme(e) and (closed := self._close(scope, e))):
            return e
        name = self.names.setdefault(closed, ir.Local(e.type, fresh_name("extreme")))
        return ir.Let(e.type, "#evaluated", e, name, span=e.span)

    def _inline(self, e: ir.Call) -> ir.Expr | None:
        defs = self.model.defs
        if e.name in find_recursive_definitions(defs):
            return None
        # The arguments get names of their own first, since they may use those of the parameters.
        params = defs[e.name].params
        held = [ir.Local(t, fresh_name("argument")) for _, t in params]
        lets: list[tuple[str, ir.Expr]]
        lets = [(x.name, ir.Fit(x.type, value)) for x, value in zip(held, e.args)]
        lets += [(name, x) for (name, _), x in zip(params, held)]
        body = defs[e.name].body
        for name, value in reversed(lets):
            body = ir.Let(e.type, name, value, body, span=e.span)
        return body

    def _close(self, scope: Scope, e: ir.Expr) -> ir.Expr | None:
        """The expression with the `let`s that it needs; None if it has no single value."""
        for name, value in reversed(scope):
            if name in free_names(e):
                if value is None:
                    return None
                e = ir.Let(e.type, name, value, e)
        if self._changing is None:
            return e
        for x in walk_with_definitions(self.model, e):
            if isinstance(x, NETWORK_READS) or getattr(x, "var", None) in self._changing:
                return None
        return e
