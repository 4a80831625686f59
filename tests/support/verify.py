"""Checks that an Instance or Program is well-formed, to find the pass that has a bug.

It checks that nodes belong to the level (see ir.py), names are bound, variables and messages are
declared, operators have the types of their rows, types are finite, conditions are bool, domains are
collections, and stored values have the type of the variable.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from spectrace.core.spec.lower.program import Program
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import elem_type
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.operators import TABLE
from spectrace.core.spec.typed.subtyping import TypeMismatch, fits, is_subtype
from spectrace.core.spec.typed.traversal import bound_type

Env = dict[str, types.Type]

FORBIDDEN_NODES: dict[str, tuple[type, ...]] = {
    "instance": (ir.Param, ir.Size, ir.Call, ir.Enabled, ir.InFlight, ir.Byzantine, ir.Check),
    "program": (
        ir.Param,
        ir.Size,
        ir.Call,
        ir.Enabled,
        ir.InFlight,
        ir.Byzantine,
        ir.Sent,
        ir.Send,
    ),
}


class Malformed(Exception):
    """A node is not well-formed; the text says which one and why."""


def verify(subject: Instance | Program) -> None:
    """Raises Malformed unless every node of the instance or program is well-formed."""
    if isinstance(subject, Instance):
        Verifier("instance", {v.name: v.type for v in subject.vars.values()}, subject).instance(
            subject
        )
    else:
        Verifier("program", subject.vars, subject.instance).program(subject)


def _has_unknown(t: types.Type) -> bool:
    """Is a part of the type Unknown, as in an empty collection?"""
    return isinstance(t, types.Unknown) or any(map(_has_unknown, types.children(t)))


class Verifier:
    """Checks the nodes of one level."""

    def __init__(self, level: str, variables: dict[str, types.Type], instance: Instance) -> None:
        self.level = level
        self.vars = variables
        self.instance_ = instance

    def fail(self, node: Any, why: str) -> None:
        raise Malformed(f"{self.level}: {why}: {node!r}"[:2000])

    def instance(self, i: Instance) -> None:
        for v in i.vars.values():
            self.finite(v.type, v)
            env = {"self": v.type.key} if v.keyed and isinstance(v.type, types.MapOf) else {}
            self.expr(v.init, env)
        for a in i.actions:
            env = dict(a.params)
            if a.receive:
                m = i.messages[a.receive.message]
                env |= dict(zip(a.receive.fields, (t for _, t in m.payload.fields), strict=True))
                if a.receive.sender and m.sender:
                    env[a.receive.sender] = m.sender
            self.block(a.body, env)
        for r in i.refinements:
            for name, e in r.mapping.items():
                self.expr(e, {})
                if e.type != r.abstract.vars[name].type:
                    self.fail(e, f"no value of {name}")
        for e in (*(p.expr for p in i.properties), i.terminal, *([i.bound] if i.bound else [])):
            self.condition(e, {})

    def program(self, p: Program) -> None:
        self.block(p.initial, {})
        for a in p.actions:
            self.block(a.body, {})
        for s in p.steps:
            for c in s.checks:
                self.condition(c.cond, {})
            self.condition(s.expr, {})
        for e in (*(q.expr for q in p.predicates), p.terminal, *([p.bound] if p.bound else [])):
            self.condition(e, {})

    # types

    def finite(self, t: types.Type, node: Any) -> None:
        try:
            types.card(t)
        except Exception:
            self.fail(node, f"the type {types.show(t)} is not finite")

    def fits(self, e: ir.Expr, t: types.Type, node: Any) -> None:
        """Fails unless values of the expression can be stored as type t without a conversion."""
        if e.type != t and not (
            isinstance(t, types.Int) and isinstance(e.type, types.Int) and is_subtype(e.type, t)
        ):
            self.fail(node, f"{types.show(e.type)} where {types.show(t)} is stored")

    # expressions

    def condition(self, e: ir.Expr, env: Env) -> None:
        self.expr(e, env)
        if not isinstance(e.type, types.Bool):
            self.fail(e, f"a condition of type {types.show(e.type)}")

    def exprs(self, es: Iterable[ir.Expr | None], env: Env) -> None:
        for e in es:
            if e is not None:
                self.expr(e, env)

    def expr(self, e: ir.Expr, env: Env) -> None:
        if isinstance(e, FORBIDDEN_NODES[self.level]):
            self.fail(e, f"{type(e).__name__} does not belong here")
        match e:
            case ir.Const():
                if not _has_unknown(e.type) and not types.is_member(e.value, e.type):
                    self.fail(e, f"no value of {types.show(e.type)}")
            case ir.Local():
                if env.get(e.name) != e.type:
                    self.fail(e, f"unbound, or bound as {env.get(e.name)}")
            case ir.Read():
                if self.vars.get(e.var) != e.type:
                    self.fail(e, "no such variable of this type")
            case ir.Apply():
                self._apply(e, env)
            case ir.If():
                self.condition(e.cond, env)
                self.exprs((e.then, e.orelse), env)
                self.fits(e.then, e.type, e)
                self.fits(e.orelse, e.type, e)
            case ir.Quant():
                self.condition(e.body, self._bound(e.name, e.domain, env))
            case ir.SetOf() | ir.Fold():
                inner = self._bound(e.name, e.domain, env)
                self.condition(e.where, inner)
                self.expr(e.body, inner)
            case ir.Mapping():
                if not isinstance(e.type, types.MapOf):
                    self.fail(e, "a map of another type")
                else:
                    self.expr(e.body, {**env, e.name: e.type.key})
            case ir.Reduce() | ir.Recursion():
                self.exprs((e.value, getattr(e, "domain", None)), env)
                self.expr(e.body, {**env, e.name: bound_type(e)})
                self.fits(e.body, e.type, e)
            case ir.Recur():
                self.exprs((e.function, e.value), env)
                self.fits(e.value, e.function.type, e)
            case ir.Let():
                self.expr(e.value, env)
                self.expr(e.body, {**env, e.name: e.value.type})
            case ir.Fit():
                self.expr(e.value, env)
                self.finite(e.type, e)
            case ir.Sent():
                self.exprs((*e.args, e.to, e.sender), env)
            case _:
                self.fail(e, "unknown node")

    def _bound(self, name: str, domain: ir.Expr, env: Env) -> Env:
        self.expr(domain, env)
        if not isinstance(domain.type, types.Set | types.BagOf):
            self.fail(domain, "not a domain")
        return {**env, name: elem_type(domain.type)}

    def _apply(self, e: ir.Apply, env: Env) -> None:
        self.exprs(e.args, env)
        row = TABLE.get(e.op)
        if row is None:
            self.fail(e, "no such operator")
            return
        if self.level == "program" and row.expand is not None:
            self.fail(e, "a derived operator")
        try:
            t = row.type(tuple(a.type for a in e.args), e.attr)
        except TypeMismatch as why:
            self.fail(e, str(why))
            return
        if not fits(t, e.type) and not fits(e.type, t):
            self.fail(e, f"typed {types.show(e.type)}, its row says {types.show(t)}")

    # statements

    def block(self, body: tuple[ir.Stmt, ...], env: Env) -> None:
        env = dict(env)
        for s in body:
            if isinstance(s, FORBIDDEN_NODES[self.level]):
                self.fail(s, f"{type(s).__name__} does not belong here")
            match s:
                case ir.Require() | ir.Check():
                    self.condition(s.cond, env)
                case ir.LetStmt():
                    self.expr(s.value, env)
                    env[s.name] = s.value.type
                case ir.SetFlag():
                    env[s.name] = types.BOOL
                case ir.Choose():
                    env = self._bound(s.name, s.domain, env)
                    self.condition(s.where, env)
                case ir.Assign():
                    self._assign(s, env)
                case ir.Send():
                    self.exprs((*s.args, s.to, s.sender), env)
                case ir.IfStmt():
                    self.condition(s.cond, env)
                    self.block(s.then, env)
                    self.block(s.orelse, env)
                case ir.For():
                    self.block(s.body, self._bound(s.name, s.domain, env))
                case _:
                    self.fail(s, "unknown statement")

    def _assign(self, s: ir.Assign, env: Env) -> None:
        if s.var not in self.vars:
            self.fail(s, "no such variable")
        t = self.vars[s.var]
        for p in s.path:
            if isinstance(p, ir.Expr):
                self.expr(p, env)
            match t:
                case types.MapOf(_, v):
                    t = v
                case types.Seq(v, _):
                    t = v
                case types.Record(_, fs) if isinstance(p, str):
                    t = dict(fs)[p]
                case _:
                    self.fail(s, "a path into nothing")
        self.expr(s.value, env)
        self.fits(s.value, t, s)
