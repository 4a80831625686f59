"""Merges many mutants into one spec, a mutant schema (Untch, Offutt and Harrold, 1993).

`weaken --all-instances` tries many small edits of a spec (*changes*) on each of its instances, and
compiling each would be slow. In the schema, the variable SELECTOR, which no action assigns, says
which change is active; 0 is the original. So an instance is bound to its sizes and compiled once
for all changes. If change 1 turns `<` into `<=`, and change 2 deletes the assignment:

    require x < y            require (if SELECTOR == 1 then x <= y else x < y)
    x := y           ──▶     if SELECTOR == 2 then skip else x := y

A mutant supplies only the whole new body of its *site*: an action, a restart handler or a
definition. `_Merger` compares that with the original tree to put the branch as deep as possible. A
change that makes a variable lose `durable` becomes a conditional reset when its process restarts.

`and` is represented as `if a then b else false` in these trees.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import fields, replace
from typing import Any

from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import InstanceDecl, Model, VarDecl
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply, number
from spectrace.core.spec.typed.traversal import parts, reads
from spectrace.experiments.mutants.changes import SpecMutant, redefine_for_actions, with_body
from spectrace.experiments.mutants.edits import Block, map_expressions

SELECTOR = "the active change"  # not an identifier, so no spec has such a variable

Key = int | str  # a position in a tuple, or a field of a node
# Numbered replacements of a node, a tuple of nodes, or a statement (None deletes it).
Alternatives = list[tuple[int, Any]]


def can_merge(model: Model, instance: InstanceDecl, mutant: SpecMutant) -> bool:
    """Does the change mean the same in a schema as on its own?"""
    # An `enabled` refers to the changed action, but properties are evaluated without the selector.
    if mutant.conditions:
        return False
    # What a Byzantine process may send is derived from the `send` statements of its actions. A
    # deleted one is still there in a schema.
    if mutant.edit.kind == "send":
        return not any(fault.kind == "byzantine" for fault in instance.faults)
    if mutant.site.kind == "variable":
        v = model.vars[str(mutant.site.key)]
        is_read_initially = any(v.name in other.after for other in model.vars.values())
        # The schema resets the variable by assigning its initial value. That is right only for a
        # plain one: not for a choice among values, a program counter, or initial values that read
        # each other.
        return not (v.choice or v.after or v.counter or is_read_initially)
    return True


def merge_mutants(model: Model, mutants: Sequence[SpecMutant]) -> Model:
    """Returns the schema in which the selector value i + 1 activates `mutants[i]`."""
    selector_type = types.Int(0, len(mutants))
    merger = _Merger(ir.Read(selector_type, SELECTOR))
    # The new bodies by site: ("action", index), ("restart", process), ("definition", name), or
    # ("variable", name) for one that loses `durable`, and so no longer survives a restart.
    sites: dict[tuple[str, Key], Alternatives] = defaultdict(list)
    for n, mutant in enumerate(mutants, 1):
        sites[mutant.site.kind, mutant.site.key].append((n, mutant.site.body))
    actions = tuple(
        with_body(action, merger.merge(action.body, sites["action", i]))
        for i, action in enumerate(model.actions)
    )
    processes = {}
    for name, process in model.processes.items():
        # The path of the assignment: a process with several members resets only its own entry.
        me = () if process.ident is None else (ir.Local(process.ident, "self"),)
        resets = [
            ir.IfStmt(merger.is_active(n), (ir.Assign(v.name, me, v.init, span=v.span),), ())
            for v in model.vars.values()
            if v.process == name
            for n, _ in sites["variable", v.name]
        ]
        restart = merger.merge(process.on_restart, sites["restart", name])
        processes[name] = replace(process, on_restart=(*resets, *restart))
    selector = VarDecl(SELECTOR, selector_type, selector_type, ir.Const(selector_type, 0))
    schema = replace(
        model, vars={**model.vars, SELECTOR: selector}, actions=actions, processes=processes
    )
    bodies = {
        name: merger.merge(d.body, sites["definition", name])
        for name, d in model.defs.items()
        if sites["definition", name]
    }
    return redefine_for_actions(schema, bodies) if bodies else schema


class _Merger:
    """Finds where alternatives differ from the original, and branches on the selector only there.

    An edit shares all other nodes with the original, so identity shows the way to it.
    """

    def __init__(self, selector: ir.Read) -> None:
        self.selector = selector

    def is_active(self, n: int) -> ir.Expr:
        return apply("eq", self.selector, number(n))

    def merge(self, old: Any, alternatives: Alternatives) -> Any:
        """Returns the node or tuple `old` with a branch on the selector for each alternative."""
        if not alternatives:
            return old
        # An alternative that differs in one child only is passed down to that child (`inside`). The
        # others replace or delete this node as a whole (`here`).
        inside: dict[Key, Alternatives] = defaultdict(list)
        here: Alternatives = []
        for n, new in alternatives:
            if difference := _find_difference(old, new):
                key, part = difference
                inside[key].append((n, part))
            else:
                here.append((n, new))
        if isinstance(old, tuple):
            assert not here
            return tuple(self.merge(part, inside[i]) for i, part in enumerate(old))
        changed = {str(key): self.merge(getattr(old, str(key)), inside[key]) for key in inside}
        merged = replace(old, **changed)
        for n, new in here:
            if new is None:
                merged = self._skip(n, merged)
            else:
                merged = self._select(n, old, merged, new)
        return merged

    def _skip(self, n: int, s: ir.Stmt) -> ir.Stmt:
        """Returns a statement that does nothing in change n, and acts as `s` otherwise."""
        if not isinstance(s, ir.Require):
            return ir.IfStmt(self.is_active(n), (), (s,))
        if isinstance(s.cond, ir.Apply) and s.cond.op == "not":  # a `discard` must keep this form
            negated = self._choose(n, FALSE, s.cond.args[0])
            return replace(s, cond=replace(s.cond, args=(negated,)))
        return replace(s, cond=self._choose(n, TRUE, s.cond))

    def _select(self, n: int, old: ir.Expr, merged: ir.Expr, new: ir.Expr) -> ir.Expr:
        """Returns an expression that is `new` in change n, and `merged` otherwise.

        merged: `old`, with the branches for other changes so far.
        """
        if isinstance(old, ir.If) and old.orelse == FALSE and isinstance(merged, ir.If):
            # If the edit drops a conjunct, only that one is switched to true, so that the other is
            # not copied. That needs `merged` to be the conjunction still, and not a branch on the
            # selector around it, which is also an `ir.If` but has no span.
            is_conjunction = merged.span is not None and merged.span == old.span
            if is_conjunction and new is old.then:
                return replace(merged, cond=self._choose(n, TRUE, merged.cond))
            if is_conjunction and new is old.cond:
                return replace(merged, then=self._choose(n, TRUE, merged.then))
        return self._choose(n, new, merged)

    def _choose(self, n: int, new: ir.Expr, old: ir.Expr) -> ir.Expr:
        """Returns `if SELECTOR == n then new else old`."""
        return ir.If(old.type, self.is_active(n), new, old)


def _find_difference(old: Any, new: Any) -> tuple[Key, Any] | None:
    """Returns the key and the new value of the only child in which `new` differs from `old`.

    The value is None for a deleted statement. The whole result is None if the difference cannot be
    confined to one child.
    """
    if isinstance(old, tuple):
        changed = [i for i, (a, b) in enumerate(zip(old, new, strict=False)) if a is not b]
        # A deletion shifts all later statements, so the first mismatch is the deleted one.
        if len(new) < len(old):
            return (changed[0] if changed else len(new)), None
        return changed[0], new[changed[0]]
    if type(old) is not type(new):
        return None
    names = [
        field.name
        for field in fields(old)
        if field.compare and not _is_same(getattr(old, field.name), getattr(new, field.name))
    ]
    if len(names) != 1:
        return None
    (name,) = names
    part = getattr(new, name)
    if isinstance(old, ir.Stmt) or _are_interchangeable(getattr(old, name), part):
        return name, part
    return None


def _is_same(old: Any, new: Any) -> bool:
    if isinstance(old, tuple) and isinstance(new, tuple) and len(old) == len(new):
        return all(map(_is_same, old, new))
    return old is new if isinstance(old, ir.Node) else bool(old == new)


def _are_interchangeable(old: Any, new: Any) -> bool:
    """Are these expressions of one type, or tuples that differ in one such expression?"""
    if isinstance(old, tuple) and isinstance(new, tuple) and len(old) == len(new):
        changed = [(a, b) for a, b in zip(old, new, strict=True) if a is not b]
        return len(changed) == 1 and _are_interchangeable(*changed[0])
    return isinstance(old, ir.Expr) and isinstance(new, ir.Expr) and old.type == new.type


def find_affected_actions(schema: Instance, count: int) -> list[list[int]]:
    """Returns, for each of `count` changes, the indices of the actions that test for it.

    There are none if the parameters of the instance switch the changed code off.
    """
    affected: list[list[int]] = [[] for _ in range(count)]
    for i, action in enumerate(schema.actions):
        for n in _find_tested_numbers(action.body, count):
            affected[n - 1].append(i)
    return affected


def _find_tested_numbers(body: Block, count: int) -> set[int]:
    """Returns the numbers that a block compares the selector with; all if that cannot be told."""
    numbers: set[int] = set()
    visited: set[int] = set()

    def visit(e: ir.Expr) -> ir.Expr:
        if id(e) in visited or SELECTOR not in reads(e):
            return e
        visited.add(id(e))
        match e:
            case ir.Apply(op="eq", args=(ir.Read(), ir.Const(value=int(n)))):
                numbers.add(n)
            case ir.Read():  # `bind` has simplified the test into another form
                numbers.update(range(1, count + 1))
            case _:
                for part in parts(e):
                    visit(part)
        return e

    map_expressions(body, visit)
    return numbers
