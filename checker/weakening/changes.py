"""Small changes (mutants) of a spec.  They are made in the Model, so each is typed and bound like any other spec.

Only the protocol is changed: actions, and the definitions and quorums that they use.  Properties keep the original definitions.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cached_property

from spectrace.checker.core import ir, types
from spectrace.checker.core.model import Def, InstanceDecl, Model
from spectrace.checker.core.operators.table import apply, fresh
from spectrace.checker.core.traversal import parts, rewrite
from spectrace.checker.core.typed import build
from spectrace.checker.source import LINES_PER_MODULE
from spectrace.checker.weakening.edits import Block, Edit, Editor, mapped

KINDS = {  # the important ones first
    "quorum": "quorums lack a member",
    "durable": "a crash resets a durable variable",
    "require": "a `require`, or a part of it, is left out",
    "condition": "another condition, or a part of it, is left out",
    "send": "a message is not sent",
    "assignment": "an assignment is left out",
    "comparison": "a comparison is moved: `<` is `<=`",
}


@dataclass(frozen=True)
class Change:
    """A changed spec.

    where: the action, definition or process.  actions: the indices of the declared actions that may have changed.  faults: may
    the crash actions have changed?  claims: the spec with the quorum changed everywhere, to check its claims that quorums
    intersect."""

    edit: Edit
    where: str
    model: Model
    actions: frozenset[int] = frozenset()
    faults: bool = False
    claims: Model | None = None


def changes(model: Model, instance: InstanceDecl) -> list[Change]:
    """All changes of a spec, the important kinds first, each kind in the order of the text."""
    spec = _Spec(model, instance)
    found = [*spec.actions(), *spec.restarts(), *spec.definitions(), *spec.quorums(), *spec.durable()]
    order = list(KINDS)
    # Only the spec's own text, not imported or generated code.
    found = [c for c in found if c.edit.span.line < LINES_PER_MODULE and not c.edit.span.empty]
    return sorted(found, key=lambda c: (order.index(c.edit.kind), c.edit.span.line, c.edit.span.column))


class _Spec:
    """Makes the changes of one spec."""

    def __init__(self, model: Model, instance: InstanceDecl) -> None:
        self.model, self.instance, self.editor = model, instance, Editor(model.source)

    def actions(self) -> Iterator[Change]:
        for i, a in enumerate(self.model.actions):
            where = f"{a.process}: {a.name}" if a.process else a.name
            for body, edit in self.editor.block(a.body):
                changed = (*self.model.actions[:i], replace(a, body=body), *self.model.actions[i + 1 :])
                yield Change(edit, where, replace(self.model, actions=changed), frozenset((i,)))

    def restarts(self) -> Iterator[Change]:
        """Changes of what a process does after a crash."""
        for p in self.model.processes.values():
            for body, edit in self.editor.block(p.on_restart):
                changed = {**self.model.processes, p.name: replace(p, on_restart=body)}
                yield Change(edit, f"{p.name}: on restart", replace(self.model, processes=changed), faults=True)

    def durable(self) -> Iterator[Change]:
        """Changes of what a crash resets."""
        crashing = {f.target for f in self.instance.faults if f.kind == "crash"}
        for v in self.model.vars.values():
            kept = v.durable and v.name not in self.instance.volatile and v.name not in self.instance.durable
            if v.process in crashing and kept and not v.ghost and v.span:
                declared = replace(self.instance, volatile=(*self.instance.volatile, v.name))
                model = replace(self.model, instances={**self.model.instances, declared.name: declared})
                yield Change(Edit("durable", f"`{v.name}` is not durable", v.span), str(v.process), model, faults=True)

    def definitions(self) -> Iterator[Change]:
        for d in self.model.defs.values():
            if d.name not in self.model.quorums and self._users(d):
                for body, edit in self.editor.expression(d.body):
                    yield self._redefined(edit, d, body)

    def quorums(self) -> Iterator[Change]:
        claimed = any(q.meets for q in self.model.quorums.values())
        for q in self.model.quorums.values():
            d = self.model.defs[q.name]
            if q.span and self._users(d):
                body = _with_smaller(d.body)
                change = self._redefined(Edit("quorum", f"each `{q.name}` may lack a member", q.span), d, body)
                claims = replace(self.model, defs={**self.model.defs, d.name: replace(d, body=body)})
                yield replace(change, claims=claims) if claimed else change

    # definitions that actions use

    @cached_property
    def _calls(self) -> list[set[str]]:
        """The definitions that each action uses, directly or not."""
        return [_used(a.body, self.model.defs) for a in self.model.actions]

    def _users(self, d: Def) -> frozenset[int]:
        """The indices of the actions that use a definition."""
        return frozenset(i for i, used in enumerate(self._calls) if d.name in used)

    def _redefined(self, edit: Edit, d: Def, body: ir.Expr) -> Change:
        """The spec whose actions use a changed definition.  Actions call copies of all definitions, since any of them may call
        the changed one; properties keep the originals."""

        def call(e: ir.Expr) -> ir.Expr:
            return replace(e, name=f"{e.name}#changed") if isinstance(e, ir.Call) else e

        m, changed = self.model, {**self.model.defs, d.name: replace(d, body=body)}
        copies = {f"{n}#changed": replace(x, name=f"{n}#changed", body=rewrite(x.body, call)) for n, x in changed.items()}
        actions = tuple(replace(a, body=mapped(a.body, lambda e: rewrite(e, call))) for a in m.actions)
        return Change(edit, d.name, replace(m, defs={**m.defs, **copies}, actions=actions), self._users(d))


def _used(body: Block, defs: dict[str, Def]) -> set[str]:
    """The definitions that a block uses, directly or not."""
    found: set[str] = set()

    def look(e: ir.Expr) -> ir.Expr:
        if isinstance(e, ir.Call) and e.name not in found:
            found.add(e.name)
            look(defs[e.name].body)
        for part in parts(e) if not isinstance(e, ir.Call) else e.args:
            look(part)
        return e

    mapped(body, look)
    return found


def _with_smaller(family: ir.Expr) -> ir.Expr:
    """The family plus its sets with one member removed: `{q for q in subsets(S) if exists a: S. q | {a} in family}`."""
    assert isinstance(family.type, types.Set) and isinstance(family.type.elem, types.Set)
    of, member = family.type.elem, family.type.elem.elem
    everyone = ir.Apply(types.Set(member), "all", (), member)
    q, a = ir.Local(of, fresh("q")), ir.Local(member, fresh("a"))
    whole = build("union", (q, apply("set", a)))
    near = ir.Quant(types.BOOL, "exists", a.name, everyone, build("member", (whole, family)))
    return ir.SetOf(family.type, q.name, apply("subsets", everyone), near, q)


__all__ = ["KINDS", "Change", "Edit", "changes"]
