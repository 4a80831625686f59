"""`hide g` in an instance: the protocol without this ghost, and without the properties that read it.

No step depends on a ghost, so the remaining states are exactly the projections of those of the full protocol.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from spectrace.checker.core import ir
from spectrace.checker.core.model import Model
from spectrace.checker.core.traversal import without
from spectrace.checker.core.uses import used
from spectrace.checker.errors import BindError


def hiding(m: Model, ghosts: Iterable[str]) -> Model:
    """The model without these ghosts.  The binder reports any remaining read of them."""
    hidden = m.vars.keys() & set(ghosts)
    if not hidden:
        return m
    for v in m.vars.values():
        if v.name not in hidden and (read := sorted(hidden.intersection(v.after))):
            raise is_hidden(read[0], v)

    def reads_nothing_hidden(*es: ir.Expr | None) -> bool:
        return not any(isinstance(x, ir.Read) and x.var in hidden for x in used(m, *filter(None, es)))

    return replace(
        m,
        vars={name: v for name, v in m.vars.items() if name not in hidden},
        actions=tuple(replace(a, body=without(a.body, hidden)) for a in m.actions),
        processes={name: replace(p, on_restart=without(p.on_restart, hidden)) for name, p in m.processes.items()},
        properties=tuple(p for p in m.properties if reads_nothing_hidden(p.expr)),
        temporal=tuple(t for t in m.temporal if reads_nothing_hidden(t.first, t.then, *(domain for _, domain in t.binders))),
        refinements=tuple(r for r in m.refinements if reads_nothing_hidden(*r.mapping.values())),
        scenarios=tuple(s for s in m.scenarios if reads_nothing_hidden(*(e.cond for e in s.events))),
    )


def is_hidden(name: str, at: ir.Node) -> BindError:
    """The error that something reads a hidden ghost."""
    return BindError(f"this reads `{name}`, which the instance hides", at.span, "a ghost that depends on it can be hidden, too")


__all__ = ["hiding", "is_hidden"]
