"""Implements `hide g` in an instance: removes that ghost and the properties that read it.

A *ghost* is an auxiliary variable that only properties and other ghosts can read. One that records
history multiplies the states, which `hide` avoids. No step depends on a ghost, so the remaining
states are exactly the projections of those of the full protocol.

Fairness is the exception: a step that changes only a hidden ghost counts as taken in the full
protocol, and is stuttering here. So a counterexample to liveness is one of the full protocol, but
`holds` has to be confirmed (checking/spec/hidden_ghosts.py).
"""

from __future__ import annotations

from collections.abc import Collection, Iterable

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.graphs import reachable_from
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.model import InstanceDecl, Model, VarDecl
from spectrace.core.spec.typed.operators.table import FALSE, apply
from spectrace.core.spec.typed.traversal import (
    Block,
    rewrite_statements,
    statements,
    without_assignments,
)
from spectrace.core.spec.typed.types import BOOL
from spectrace.core.spec.typed.uses import walk_with_definitions

TOGGLE = "a hidden ghost has changed"  # the name of a ghost that stands for the hidden ones


def without_properties(spec: Model) -> Model:
    """The spec without properties and ghosts, which do not influence its steps."""
    bare = replace(spec, properties=(), terminal=None, temporal=(), refinements=(), instances={})
    return hide_ghosts(bare, [name for name, v in spec.vars.items() if v.ghost])


def hide_ghosts(model: Model, ghosts: Iterable[str]) -> Model:
    """The model without these ghosts. The binder reports any remaining read of them."""
    hidden = model.vars.keys() & set(ghosts)
    if not hidden:
        return model
    for v in model.vars.values():
        if v.name not in hidden and (read := sorted(hidden.intersection(v.after))):
            raise hidden_ghost_error(read[0], v)

    def reads_nothing_hidden(*es: ir.Expr | None) -> bool:
        nodes = walk_with_definitions(model, *filter(None, es))
        return not any(isinstance(x, ir.Read) and x.var in hidden for x in nodes)

    def strip(body: Block) -> Block:
        """Removes the assignments, and the `let` in which a hoisted sum keeps the old value."""
        rest = without_assignments(body, hidden)
        used = {x.name for x in walk_with_definitions(model, *rest) if isinstance(x, ir.Local)}

        def is_kept(s: ir.Stmt) -> bool:
            return not isinstance(s, ir.LetStmt) or s.name in used or reads_nothing_hidden(s.value)

        return rewrite_statements(rest, lambda s: [s] if is_kept(s) else [])

    return replace(
        model,
        vars={name: v for name, v in model.vars.items() if name not in hidden},
        actions=tuple(replace(a, body=strip(a.body)) for a in model.actions),
        processes={
            name: replace(p, on_restart=strip(p.on_restart)) for name, p in model.processes.items()
        },
        properties=tuple(p for p in model.properties if reads_nothing_hidden(p.expr)),
        temporal=tuple(
            t
            for t in model.temporal
            if reads_nothing_hidden(t.first, t.then, *(domain for _, domain in t.binders))
        ),
        refinements=tuple(
            r for r in model.refinements if reads_nothing_hidden(*r.mapping.values())
        ),
        scenarios=tuple(
            s for s in model.scenarios if reads_nothing_hidden(*(e.cond for e in s.events))
        ),
    )


def check_requests(whole: Model, hidden: Model, decl: InstanceDecl) -> None:
    """Raises BindError if the instance names a property that hiding its ghosts has removed."""
    expected = [decl.expect.property] if decl.expect and decl.expect.property else []
    removed = _property_names(whole) - _property_names(hidden)
    for name in (*decl.asks, *expected):
        if name in removed:
            text = f"the instance {decl.name} names `{name}`, but hides a ghost that it reads"
            raise BindError(text, decl.span, "leave out `hide` for that ghost")


def list_visible_properties(model: Model, decl: InstanceDecl) -> set[str]:
    """Names the properties that read no ghost which an instance hides."""
    try:
        return _property_names(hide_ghosts(model, decl.hidden))
    except BindError:  # a check of that instance reports it
        return set()


def _property_names(model: Model) -> set[str]:
    kinds = (model.properties, model.temporal, model.refinements, model.scenarios)
    return {p.name for properties in kinds for p in properties}


def with_toggle(model: Model, actions: Collection[int]) -> Model:
    """Returns the model in which every step of the actions with these indices changes the state.

    They flip one Boolean ghost, which stands for the hidden ghosts when fairness is checked.
    """
    toggle = VarDecl(TOGGLE, BOOL, BOOL, FALSE, ghost=True)
    flip = ir.Assign(TOGGLE, (), apply("not", ir.Read(BOOL, TOGGLE)))
    changed = [
        replace(a, body=(*a.body, flip)) if i in actions else a for i, a in enumerate(model.actions)
    ]
    return replace(model, vars={**model.vars, TOGGLE: toggle}, actions=tuple(changed))


def with_dependencies(model: Model, names: Iterable[str]) -> set[str]:
    """The named ghosts, and the ghosts from which their values are computed."""
    bodies = [a.body for a in model.actions] + [p.on_restart for p in model.processes.values()]
    assignments = [s for body in bodies for s in statements(body) if isinstance(s, ir.Assign)]

    def sources(name: str) -> set[str]:
        writes = (s for s in assignments if s.var == name)
        nodes = walk_with_definitions(model, model.vars[name].init, *writes)
        return {x.var for x in nodes if isinstance(x, ir.Read) and model.vars[x.var].ghost}

    return reachable_from(names, sources)


def hidden_ghost_error(name: str, at: ir.Node) -> BindError:
    """The error that something reads a hidden ghost."""
    return BindError(
        f"this reads `{name}`, which the instance hides",
        at.span,
        "a ghost that depends on it can be hidden, too",
    )
