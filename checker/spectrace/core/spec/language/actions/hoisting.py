"""Turns the loops that versions.py has made expressions into statements again, for frames.py.

    send At(find(x))        found := none
                            for i in indices(q)
                                found := what the iteration of `find` makes of it
                            send At(found)

A loop in a quantifier, a comprehension or a recursive call stays where it is.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from itertools import count
from typing import Any

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language.actions.variables import blank, open_sizes, with_blank
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed import model as m
from spectrace.core.spec.typed.operators.table import apply
from spectrace.core.spec.typed.traversal import (
    Block,
    free_names,
    map_expressions,
    map_parts,
    parts,
    subst,
)

Out = list[ir.Stmt]


def _is_assertion(e: ir.Expr) -> bool:
    """Is it a filter of one element by a condition that is evaluated once, as for an `assert`?"""
    match e:
        case ir.SetOf(domain=ir.Apply(op="set", args=(_,)), body=ir.Local()):
            return e.name not in free_names(e.where)
    return False


class Hoisting:
    """Rewrites one step. `variables` has the locals that this adds, which it resets itself."""

    def __init__(self, defs: Mapping[str, m.Def], step: str, own: tuple[ir.Local, ...]) -> None:
        """own: `self`, if the process has identities."""
        self.step, self.own = step, own
        self.variables: dict[str, m.VarDecl] = {}
        self.numbers = count(1)
        self.defs: dict[str, m.Def] = {}  # those with a loop, unless they are being inlined
        while new := {
            k: x for k, x in defs.items() if k not in self.defs and self._has_loop(x.body)
        }:
            self.defs |= new

    def rewrite(self, body: Block) -> Block:
        out: Out = []
        for st in body:
            if isinstance(st, ir.Choose):
                st = replace(st, domain=self._hoist(out, st.domain))
            else:
                st = map_expressions(st, partial(self._hoist, out))
            blocks = (x for x in ("then", "orelse", "body") if hasattr(st, x))
            inner: dict[str, Any] = {x: self.rewrite(getattr(st, x)) for x in blocks}
            out.append(replace(st, **inner))
        return tuple(out)

    def _has_loop(self, e: ir.Expr) -> bool:
        if _is_assertion(e) or isinstance(e, ir.Apply | ir.Fit | ir.Let | ir.If | ir.Call):
            is_call = isinstance(e, ir.Call) and e.name in self.defs
            return is_call or any(map(self._has_loop, parts(e)))
        return isinstance(e, ir.Reduce) and e.name.startswith("turn#")

    def _hoist(self, out: Out, e: ir.Expr) -> ir.Expr:
        """Returns what is left of an expression, and appends the statements that it needs."""
        if not self._has_loop(e):
            return e
        match e:
            case ir.Reduce():
                return self._repeat(out, e)
            case ir.Let():
                value = self._bind(out, e.name, self._hoist(out, e.value))
                return self._hoist(out, subst(e.body, {e.name: value}))
            case ir.If():
                cond, result = self._hoist(out, e.cond), self._declare("#result", e.type)
                then, orelse = (self._compute([result], x) for x in (e.then, e.orelse))
                out.append(ir.IfStmt(cond, then, orelse))
                return self._take(out, [result], e.type)
            case ir.Call() if e.name in self.defs:
                given = zip(self.defs[e.name].params, e.args, strict=True)
                values = {x: self._bind(out, x, self._hoist(out, arg)) for (x, _), arg in given}
                definition = self.defs.pop(e.name)
                left = self._hoist(out, subst(definition.body, values))
                self.defs[e.name] = definition
                return left
        return map_parts(e, partial(self._hoist, out))

    def _fresh(self, name: str) -> str:
        return f"{ir.base_name(name)}#0{next(self.numbers)}"  # unlike those of `Names.fresh`

    def _bind(self, out: Out, name: str, value: ir.Expr) -> ir.Expr:
        if isinstance(value, ir.Local):
            return value
        out.append(ir.LetStmt(name := self._fresh(name), value))
        return ir.Local(value.type, name)

    def _declare(self, name: str, t: types.Type) -> m.VarDecl:
        key = f"local {name} {next(self.numbers)} of {self.step}"
        cell = open_sizes(with_blank(t), (f"{key}.{i}" for i in count()))
        whole = types.MapOf(self.own[0].type, cell) if self.own else cell
        self.variables[key] = m.VarDecl(key, whole, cell, blank(cell), local=True)
        return self.variables[key]

    def _compute(self, variables: list[m.VarDecl], e: ir.Expr) -> Block:
        """Statements that assign a value to one variable, or its components to several."""
        out: Out = []
        whole = self._bind(out, "new", self._hoist(out, e))
        values = [whole]
        if variables[1:]:
            values = [
                ir.Apply(t, "item", (whole,), i) for i, t in enumerate(types.children(e.type))
            ]
        for var, value in zip(variables, values, strict=True):
            out.append(ir.Assign(var.name, self.own, ir.Fit(var.cell, value)))
        return tuple(out)

    def _read(self, variables: list[m.VarDecl], t: types.Type) -> ir.Expr:
        values = []
        for var, part in zip(variables, types.children(t) if variables[1:] else [t], strict=True):
            value: ir.Expr = ir.Read(var.type, var.name)
            value = ir.Apply(var.cell, "index", (value, *self.own)) if self.own else value
            values.append(value if with_blank(part) is part else ir.Apply(part, "the", (value,)))
        return ir.Apply(t, "tuple", tuple(values)) if values[1:] else values[0]

    def _take(self, out: Out, variables: list[m.VarDecl], t: types.Type) -> ir.Expr:
        value = self._bind(out, "result", self._read(variables, t))
        out += (ir.Assign(x.name, self.own, blank(x.cell)) for x in variables)
        return value

    def _repeat(self, out: Out, e: ir.Reduce) -> ir.Expr:
        # The body begins with a `let` for each local (`Versions._reduce`).
        names, body = [], e.body
        while isinstance(body, ir.If | ir.Let):
            names += [ir.base_name(body.name)] if isinstance(body, ir.Let) else []
            body = body.body if isinstance(body, ir.Let) else body.orelse
        is_several = isinstance(e.type, types.Tuple) and names[0] == "values"
        named = zip(names[1:], types.children(e.type)) if is_several else [(names[0], e.type)]
        variables = [self._declare(name, t) for name, t in named]
        domain = self._hoist(out, e.domain)
        out += self._compute(variables, e.value)
        each, flag = ir.Local(types.INT, self._fresh("each")), self._fresh("flag") + ir.FLAG
        so_far = self._read(variables, e.type)
        pair = ir.Apply(types.Tuple((e.type, types.INT)), "tuple", (so_far, each))
        one_round = self._compute(variables, ir.Let(e.type, e.name, pair, e.body))
        for done in (parts(so_far)[i] for i in e.exits):
            one_round += (ir.IfStmt(done, (ir.SetFlag(flag, True),), ()),)
        guarded = ir.IfStmt(apply("not", ir.Local(types.BOOL, flag)), one_round, ())
        out += ir.SetFlag(flag, False), ir.Loop(each.name, domain, (guarded,), span=e.span)
        return self._take(out, variables, e.type)
