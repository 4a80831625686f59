"""Generates the small changes (mutants) of a `.spec` file that `spectrace weaken` model checks.

A mutant that violates no property shows that the properties may be too weak. KINDS lists the kinds
of change. edits.py enumerates the edits within one body; this module applies them to each action,
restart handler and definition, and adds smaller quorums and the loss of `durable`.

The changes are made in the `Model`, the typed syntax tree, so each mutant is then bound to the
sizes of an instance like any other spec. A mutant also records which actions it may affect, so that
trials.py need compile only those.

Only the protocol is changed: actions, and the definitions and quorums that they use. Properties
keep the original definitions, or an invariant that shares a definition with a guard would be
weakened along with it.

A `quorum` declaration is a definition whose value is a set of sets. A `durable` variable keeps its
value when its process crashes, unless an instance lists it as `volatile`. `enabled` is the
expression that asks whether an action can be taken.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Literal

from spectrace.core.base.source import LINES_PER_MODULE
from spectrace.core.spec.instantiate.enabling import actions_named
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build
from spectrace.core.spec.typed.model import Action, Def, InstanceDecl, Model, VarDecl
from spectrace.core.spec.typed.operators.table import apply, fresh_name
from spectrace.core.spec.typed.traversal import rewrite
from spectrace.core.spec.typed.uses import walk_with_definitions
from spectrace.experiments.mutants.edits import Block, Edit, EditEnumerator, map_expressions

KINDS = {  # the important ones first
    "quorum": "quorums lack a member",
    "durable": "a crash resets a durable variable",
    "require": "a `require`, or a part of it, is left out",
    "condition": "another condition, or a part of it, is left out",
    "send": "a message is not sent, or a connection is not closed",
    "assignment": "an assignment is left out",
    "comparison": "a comparison is moved: `<` is `<=`",
    "reversal": "a comparison is reversed: `<` is `>`; or a guard of TLA+ is negated",
    "extremum": "`min` and `max` are swapped",
}


@dataclass(frozen=True)
class Site:
    """The declaration that a change replaces."""

    kind: Literal["action", "restart", "definition", "variable"]
    key: int | str
    """The index of the action, or the name of the process, definition or variable."""
    body: Block | ir.Expr = ()
    """Its new body; a variable has none."""


@dataclass(frozen=True)
class SpecMutant:
    """A changed spec."""

    edit: Edit
    where: str
    """The action, definition or process that contains the edit."""
    model: Model
    """The whole spec with the edit applied."""
    site: Site
    actions: frozenset[int] = frozenset()
    """The indices of the declared actions that may have changed."""
    faults: bool = False
    """May the actions that are generated for faults, such as crashes, have changed?"""
    claims: Model | None = None
    """The spec with the quorum changed everywhere, to check that its quorums still intersect."""
    conditions: bool = False
    """Does an `enabled` refer to a changed action? Then any condition may have changed."""

    @property
    def file(self) -> str:
        return self.model.source.name


def generate_mutants(model: Model, *instances: InstanceDecl) -> list[SpecMutant]:
    """Returns all changes of a spec, ordered by their kind as in KINDS, then by their position.

    instances: those on which they will be tried. Changes of `durable` are made only for processes
    that can crash in one of them.
    """
    mutator = _Mutator(model, instances)
    mutants = [
        *mutator.change_actions(),
        *mutator.change_restarts(),
        *mutator.change_definitions(),
        *mutator.shrink_quorums(),
        *mutator.drop_durability(),
    ]
    order = list(KINDS)
    # Keep only the edits in the spec's own text. Imported modules have line numbers from
    # LINES_PER_MODULE on, and generated code has empty spans.
    mutants = [c for c in mutants if c.edit.span.line < LINES_PER_MODULE and not c.edit.span.empty]
    targets = {i for instance in instances for i in _find_enabled_targets(model, instance)}
    mutants = [replace(c, conditions=True) if c.actions & targets else c for c in mutants]
    return sorted(
        mutants, key=lambda c: (order.index(c.edit.kind), c.edit.span.line, c.edit.span.column)
    )


def _find_enabled_targets(model: Model, instance: InstanceDecl) -> set[int]:
    """Returns the indices of the actions that some `enabled` expression refers to."""
    nodes: list[ir.Node | None] = [model.terminal, instance.bound, instance.steps, *instance.view]
    nodes += [d.body for d in model.defs.values()]
    nodes += [v.init for v in model.vars.values()]
    nodes += [p.expr for p in model.properties]
    nodes += [e for t in model.temporal for e in (t.first, t.then)]
    nodes += [e for r in model.refinements for e in r.mapping.values()]
    nodes += [s for a in model.actions for s in a.body]
    nodes += [s for p in model.processes.values() for s in p.on_restart]
    queries = [
        x for x in walk_with_definitions(model, *filter(None, nodes)) if isinstance(x, ir.Enabled)
    ]
    named = {id(a) for query in queries for a in actions_named(model, query)}
    return {i for i, a in enumerate(model.actions) if id(a) in named}


def with_body(action: Action, body: Block) -> Action:
    """Returns the action with another body.

    A handler that begins with `discard c` lets the network drop the messages for which c holds. The
    model has c twice: as the first guard, `require not c`, and in `receive.discard`. So the latter
    is taken from the `not` in the new body, or is removed if the edit has left that guard out.
    """
    if action.receive is None or action.receive.discard is None:
        return replace(action, body=body)
    discard = None
    if body and isinstance(body[0], ir.Require) and body[0].span == action.body[0].span:
        assert isinstance(body[0].cond, ir.Apply)
        (discard,) = body[0].cond.args
    return replace(action, body=body, receive=replace(action.receive, discard=discard))


class _Mutator:
    def __init__(self, model: Model, instances: tuple[InstanceDecl, ...]) -> None:
        self.model = model
        self.instances = instances
        self.editor = EditEnumerator(model.source)

    def change_actions(self) -> Iterator[SpecMutant]:
        for i, a in enumerate(self.model.actions):
            where = f"{a.process}: {a.name}" if a.process else a.name
            for body, edit in self.editor.block(a.body):
                changed = (
                    *self.model.actions[:i],
                    with_body(a, body),
                    *self.model.actions[i + 1 :],
                )
                model = replace(self.model, actions=changed)
                mutant = SpecMutant(edit, where, model, Site("action", i, body))
                # `receive` differs only if the edit was in a `discard` (see `with_body`).
                if changed[i].receive == a.receive:
                    yield replace(mutant, actions=frozenset((i,)))
                else:
                    yield self._affect_all_actions(mutant)

    def _affect_all_actions(self, change: SpecMutant) -> SpecMutant:
        """Marks all actions as changed, for an edit of a `discard` condition.

        Any step may make that condition true of messages in flight, and then drops them.
        """
        return replace(change, actions=frozenset(range(len(self.model.actions))), faults=True)

    def change_restarts(self) -> Iterator[SpecMutant]:
        """Yields the changes of what a process does after a crash."""
        for p in self.model.processes.values():
            for body, edit in self.editor.block(p.on_restart):
                changed = {**self.model.processes, p.name: replace(p, on_restart=body)}
                yield SpecMutant(
                    edit,
                    f"{p.name}: on restart",
                    replace(self.model, processes=changed),
                    Site("restart", p.name, body),
                    faults=True,
                )

    def drop_durability(self) -> Iterator[SpecMutant]:
        """Yields a change for each durable variable, in which a crash resets it."""
        for v in self.model.vars.values():
            changed = {
                instance.name: replace(instance, volatile=(*instance.volatile, v.name))
                for instance in self.instances
                if survives_crash(v, instance)
            }
            if changed and v.span:
                yield SpecMutant(
                    Edit("durable", f"`{v.name}` is not durable", v.span),
                    str(v.process),
                    replace(self.model, instances={**self.model.instances, **changed}),
                    Site("variable", v.name),
                    faults=True,
                )

    def change_definitions(self) -> Iterator[SpecMutant]:
        for d in self.model.defs.values():
            # A quorum is a definition too, but is left to `shrink_quorums`.
            if d.name not in self.model.quorums and self._is_used(d):
                for body, edit in self.editor.expression(d.body):
                    yield self._redefine(edit, d, body)

    def shrink_quorums(self) -> Iterator[SpecMutant]:
        # A spec may claim that its quorums intersect. That is checked for the smaller ones, too.
        claimed = any(q.meets for q in self.model.quorums.values())
        for q in self.model.quorums.values():
            d = self.model.defs[q.name]
            if q.span and self._is_used(d):
                body = _add_smaller_sets(d.body)
                edit = Edit("quorum", f"each `{q.name}` may lack a member", q.span)
                change = self._redefine(edit, d, body)
                claims = replace(
                    self.model, defs={**self.model.defs, d.name: replace(d, body=body)}
                )
                yield replace(change, claims=claims) if claimed else change

    # definitions that actions use

    @cached_property
    def _calls(self) -> list[set[str]]:
        """The definitions that each action uses, directly or not."""
        return [_called_definitions(a.body, self.model) for a in self.model.actions]

    @cached_property
    def _restart_calls(self) -> set[str]:
        """The definitions that `on restart` uses, if an instance has crashes."""
        crashing = {name for instance in self.instances for name in _find_crashing(instance)}
        processes = [p for p in self.model.processes.values() if p.name in crashing]
        body = tuple(s for p in processes for s in p.on_restart)
        return _called_definitions(body, self.model)

    def _is_used(self, d: Def) -> bool:
        return bool(self._users(d)) or d.name in self._restart_calls

    def _users(self, d: Def) -> frozenset[int]:
        """The indices of the actions that use a definition."""
        return frozenset(i for i, calls in enumerate(self._calls) if d.name in calls)

    def _redefine(self, edit: Edit, d: Def, body: ir.Expr) -> SpecMutant:
        """Returns the mutant in which actions see `body` as the definition `d`."""
        m = self.model
        model = redefine_for_actions(m, {d.name: body})
        site = Site("definition", d.name, body)
        change = SpecMutant(
            edit, d.name, model, site, self._users(d), faults=d.name in self._restart_calls
        )
        guards = tuple(a.body[0] for a in m.actions if a.receive and a.receive.discard is not None)
        is_in_discard = d.name in _called_definitions(guards, m)
        return self._affect_all_actions(change) if is_in_discard else change


def _find_crashing(instance: InstanceDecl) -> set[str | None]:
    return {fault.target for fault in instance.faults if fault.kind == "crash"}


def survives_crash(v: VarDecl, instance: InstanceDecl) -> bool:
    """Can the variable's process crash in this instance, and does only `durable` save its value?"""
    if v.ghost or v.name in (*instance.volatile, *instance.durable):
        return False
    return v.durable and v.process in _find_crashing(instance)


def redefine_for_actions(model: Model, bodies: dict[str, ir.Expr]) -> Model:
    """Returns the spec whose actions use `bodies` for the definitions with those names.

    Actions call copies of all definitions, named `NAME#changed`, since any of them may call a
    changed one. Properties keep the originals.
    """

    def call(e: ir.Expr) -> ir.Expr:
        return replace(e, name=f"{e.name}#changed") if isinstance(e, ir.Call) else e

    def call_copies(block: Block) -> Block:
        return map_expressions(block, lambda e: rewrite(e, call))

    defs = dict(model.defs)
    for name, d in model.defs.items():
        body = rewrite(bodies.get(name, d.body), call)
        defs[f"{name}#changed"] = replace(d, name=f"{name}#changed", body=body)
    actions = tuple(with_body(a, call_copies(a.body)) for a in model.actions)
    processes = {
        name: replace(p, on_restart=call_copies(p.on_restart))
        for name, p in model.processes.items()
    }
    return replace(model, defs=defs, actions=actions, processes=processes)


def _called_definitions(body: Block, model: Model) -> set[str]:
    """The definitions that a block uses, directly or not."""
    return {node.name for node in walk_with_definitions(model, *body) if isinstance(node, ir.Call)}


def _add_smaller_sets(family: ir.Expr) -> ir.Expr:
    """Returns an expression for a set of quorums plus each of them with one member removed.

    That is `{q for q in subsets(S) if exists a: S. q | {a} in family}`.
    """
    assert isinstance(family.type, types.Set) and isinstance(family.type.elem, types.Set)
    quorum_type = family.type.elem
    member = family.type.elem.elem
    everyone = ir.Apply(types.Set(member), "all", (), member)
    q = ir.Local(quorum_type, fresh_name("q"))
    a = ir.Local(member, fresh_name("a"))
    whole = build("union", (q, apply("set", a)))
    is_one_short = ir.Quant(
        types.BOOL, "exists", a.name, everyone, build("member", (whole, family))
    )
    return ir.SetOf(family.type, q.name, apply("subsets", everyone), is_one_short, q)
