"""Statements in TLA+: an action as one formula over the state before and after.

Intermediate values are bound by `\\E x \\in {value}`, which TLC evaluates once; it would evaluate a
LET at each use. If nothing can fail afterwards, the primed variable is assigned directly.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import fields, replace
from itertools import count
from typing import Any

from spectrace.core.lower.program import ProgramAction
from spectrace.core.typed import ir
from spectrace.core.typed.instance import Instance, Transition
from spectrace.core.typed.operators.table import apply, fresh_name
from spectrace.core.typed.traversal import statements, subst
from spectrace.core.typed.types import BagOf, Record, Seq, Type, card, values
from spectrace.report.tla.expressions import ExpressionTranslator, VariableNames
from spectrace.report.tla.names import identifier
from spectrace.report.tla.numbers import ExportError

# iterations of a `for`: they become nested formulas, and TLC's stack is finite
MAX_ITERATIONS = 256


class ActionTranslator(ExpressionTranslator):
    """Translates actions and the initial predicate."""

    def __init__(self, instance: Instance) -> None:
        super().__init__(instance)
        self.bound: list[str] = []  # the names that the enclosing statements bind
        # then there is the variable `broken`
        self.has_step_properties = any(p.kind == "step" for p in instance.properties)

    def initial(self) -> str:
        return indent(
            self.block(
                self.low.block(self.instance.initial),
                VariableNames(dict.fromkeys(self.names.vars, "")),
                start=True,
            ),
            4,
        )

    def action(self, a: Transition, name: str) -> tuple[str, str]:
        """The definition of an action, and how Next calls it."""
        self.numbers.at = a.span
        lowered: ProgramAction = self.low.action(a)
        body = lowered.body
        bound: list[tuple[str, ir.Choose]] = []
        while (
            body
            and isinstance(body[0], ir.Choose)
            and isinstance(body[0].domain, ir.Apply)
            and body[0].domain.op == "all"
        ):
            bound.append((self.names.local(body[0].name), body[0]))
            body = body[1:]
        head = f"{name}({', '.join(n for n, _ in bound)})" if bound else name
        text = f"{head} ==\n{indent(self.block(body, VariableNames(dict(self.names.vars))), 4)}\n"
        self.numbers.at = a.span
        quantified = "".join(f"\\E {n} \\in {self.expr(c.domain, self.now())} : " for n, c in bound)
        return text, quantified + head

    def block(self, body: tuple[ir.Stmt, ...], scope: VariableNames, start: bool = False) -> str:
        """The remaining statements of an action as a formula over the state before and after.
        `start`: they are those of Init, which has no state before.
        """
        if not body:
            return self._end(scope, start)
        s = body[0]
        rest = body[1:]
        self.numbers.at = s.span or self.numbers.at
        match s:
            case ir.Require():
                return f"/\\ {_guard(self.expr(s.cond, scope))}\n{self.block(rest, scope, start)}"
            case ir.Check():
                good = self.block(rest, scope, start)
                return (
                    f"/\\ IF {self.expr(s.cond, scope)}\n   THEN\n{indent(good, 6)}\n"
                    f"   ELSE {self._faulty(start)}"
                )
            case ir.LetStmt() if isinstance(s.value, ir.Local | ir.Const):
                return self.block(_all_substituted(rest, {s.name: s.value}), scope, start)
            case ir.LetStmt():
                value = self.expr(s.value, scope)
                with self._binding(s.name) as name:
                    return self._let(name, value, self.block(rest, scope, start))
            case ir.Choose():
                domain = self.expr(s.domain, scope)
                if isinstance(s.domain.type, BagOf):
                    domain = f"DOMAIN {domain}"
                with self._binding(s.name) as name:
                    return (
                        f"/\\ \\E {name} \\in {domain} :\n"
                        f"{indent(self.block(rest, scope, start), 6)}"
                    )
            case ir.Assign():
                return self._assign(s, rest, scope, start)
            case ir.IfStmt():
                return self._if(s, rest, scope, start)
            case ir.ForAll():
                return self.block((*self._unrolled(s), *rest), scope, start)
        raise AssertionError(s)

    @contextmanager
    def _binding(self, name: str) -> Iterator[str]:
        """The TLA+ name for a name that a statement binds.

        It is fresh in each iteration, since unrolled iterations nest.
        """
        outer = self.names.locals.pop(name) if name in self.bound else None
        self.bound.append(name)
        yield self.names.local(name)
        self.bound.pop()
        if outer is not None:
            self.names.locals[name] = outer

    def _let(self, name: str, value: str, body: str) -> str:
        if name.endswith("'"):
            return f"/\\ {name} = {value}\n{body}"
        return f"/\\ \\E {name} \\in {{{value}}} :\n{indent(body, 6)}"

    def _end(self, scope: VariableNames, start: bool) -> str:
        if start:
            own = ["/\\ fault = FALSE", *(['/\\ broken = ""'] if self.has_step_properties else [])]
            return "\n".join(
                [f"/\\ {v} = {scope.vars[n]}" for n, v in self.names.vars.items()] + own
            )
        changed = [
            f"/\\ {v}' = {scope.vars[n]}"
            for n, v in self.names.vars.items()
            if scope.vars[n] not in (v, f"{v}'")
        ]
        same = [v for n, v in self.names.vars.items() if scope.vars[n] == v] + ["fault"]
        # last, as it reads the other primed variables
        last = ["/\\ broken' = Broken"] if self.has_step_properties else []
        return "\n".join([*changed, f"/\\ UNCHANGED <<{', '.join(same)}>>", *last])

    def _faulty(self, start: bool) -> str:
        if start:
            own = ["fault = TRUE", *(['broken = ""'] if self.has_step_properties else [])]
            return " /\\ ".join([*own, *(f"{v} = none" for v in self.names.vars.values())])
        same = [*self.names.vars.values(), *(["broken"] if self.has_step_properties else [])]
        return f"fault' = TRUE /\\ UNCHANGED <<{', '.join(same)}>>"

    def _assigned_name(self, var: str, rest: tuple[ir.Stmt, ...], start: bool) -> str:
        """The name for an assigned value: the primed variable, if the step can neither fail nor
        assign it again.
        """
        later = list(statements(rest))
        if not start and not any(
            isinstance(s, ir.Check) or (isinstance(s, ir.Assign) and s.var == var) for s in later
        ):
            return f"{self.names.vars[var]}'"
        return self.names.unused(f"{self.names.vars[var]}_{k}" for k in count(1))

    def _assign(
        self, s: ir.Assign, rest: tuple[ir.Stmt, ...], scope: VariableNames, start: bool
    ) -> str:
        if start and s.path:
            return self._start_cells(s, rest, scope)
        name = self._assigned_name(s.var, rest, start)
        value = self.expr(s.value, scope)
        if s.path:
            value = f"[{scope.vars[s.var]} EXCEPT {self._path(s, scope)} = {value}]"
        return self._let(
            name, value, self.block(rest, VariableNames({**scope.vars, s.var: name}), start)
        )

    def _start_cells(self, s: ir.Assign, rest: tuple[ir.Stmt, ...], scope: VariableNames) -> str:
        """Initial values of a process variable: cell by cell, each a function on one key."""
        (key,) = s.path
        assert isinstance(key, ir.Expr)
        cell = f"({self.expr(key, scope)} :> {self.expr(s.value, scope)})"
        so_far = scope.vars[s.var]
        name = self._assigned_name(s.var, rest, start=True)
        value = f"{so_far} @@ {cell}" if so_far else cell
        return self._let(
            name, value, self.block(rest, VariableNames({**scope.vars, s.var: name}), True)
        )

    def _path(self, s: ir.Assign, scope: VariableNames) -> str:
        t: Type = self.instance.vars[s.var].type
        out = "!"
        for p in s.path:
            if isinstance(p, str):
                assert isinstance(t, Record)
                out = out + f".{identifier(p)}"
                t = dict(t.fields)[p]
            else:
                at = self.expr(p, scope)
                out += f"[{at} + 1]" if isinstance(t, Seq) else f"[{at}]"
                t = t.elem if isinstance(t, Seq) else t.val  # type: ignore[attr-defined]
        return out

    def _if(
        self, s: ir.IfStmt, rest: tuple[ir.Stmt, ...], scope: VariableNames, start: bool
    ) -> str:
        inner = list(statements((s,)))
        cond = self.expr(s.cond, scope)
        if any(
            isinstance(x, ir.Choose | ir.Require | ir.Check | ir.LetStmt | ir.IfStmt | ir.ForAll)
            for x in inner[1:]
        ):
            then, orelse = (
                indent(self.block((*side, *rest), scope, start), 6) for side in (s.then, s.orelse)
            )
            return f"/\\ IF {cond}\n   THEN\n{then}\n   ELSE\n{orelse}"
        merged = dict(scope.vars)
        lets = []
        sides = [self._effects(side, scope) for side in (s.then, s.orelse)]
        for var in dict.fromkeys(x.var for x in inner if isinstance(x, ir.Assign)):
            name = self._assigned_name(var, rest, start)
            then, orelse = (side.get(var, scope.vars[var]) for side in sides)
            lets.append((name, f"IF {cond} THEN {then} ELSE {orelse}"))
            merged[var] = name
        out = self.block(rest, VariableNames(merged), start)
        for name, value in reversed(lets):
            out = self._let(name, value, out)
        return out

    def _effects(self, side: tuple[ir.Stmt, ...], scope: VariableNames) -> dict[str, str]:
        """The values of variables after straight-line assignments, as expressions."""
        now = VariableNames(dict(scope.vars))
        out: dict[str, str] = {}
        for s in side:
            assert isinstance(s, ir.Assign)
            value = self.expr(s.value, now)
            if s.path:
                value = f"[{now.vars[s.var]} EXCEPT {self._path(s, now)} = {value}]"
            out[s.var] = now.vars[s.var] = f"({value})"
        return out

    def _unrolled(self, s: ir.ForAll) -> tuple[ir.Stmt, ...]:
        """Unrolls a loop over all values of its variable's type, each guarded by membership in the
        domain.
        """
        t: Type = s.domain.type.elem  # type: ignore[attr-defined]
        if (n := card(t)) > MAX_ITERATIONS:
            why = (
                f"a `for` over a type of {n:,} values is too long to be written out for TLA+ (at "
                f"most {MAX_ITERATIONS})"
            )
            raise ExportError(self.numbers.place + why)
        domain = ir.Local(s.domain.type, fresh_name("domain"))
        out: list[ir.Stmt] = [ir.LetStmt(domain.name, s.domain)]
        for v in values(t):
            here = tuple(_substituted(x, {s.name: ir.Const(t, v)}) for x in s.body)
            everywhere = isinstance(s.domain, ir.Apply) and s.domain.op == "all"
            out += (
                here
                if everywhere
                else [ir.IfStmt(apply("in_set", ir.Const(t, v), domain), here, ())]
            )
        return tuple(out)


def qualified_action_name(a: Transition) -> str:
    """An action's name, prefixed by its process, since two processes may have actions of the same
    name.
    """
    return re.sub(r"\W+|_+", "_", f"{a.process}_{a.name}" if a.process else a.name)


def _guard(cond: str) -> str:
    """Wraps a guard if needed: TLC would treat `\\/` or `\\E` in an action as a choice between
    steps.
    """
    return f"TRUE = {cond}" if re.search(r"\\/|=>|\\E", cond) else cond


def indent(text: str, n: int) -> str:
    return "\n".join(" " * n + line if line else line for line in text.rstrip("\n").split("\n"))


def _all_substituted(body: tuple[ir.Stmt, ...], env: dict[str, ir.Expr]) -> tuple[ir.Stmt, ...]:
    """Substitutes locals in statements, until a later iteration binds the same name again."""
    out: list[ir.Stmt] = []
    for s in body:
        out.append(_substituted(s, env))
        if isinstance(s, ir.LetStmt | ir.Choose):
            env = {name: value for name, value in env.items() if name != s.name}
    return tuple(out)


def _substituted(s: ir.Stmt, env: dict[str, ir.Expr]) -> ir.Stmt:
    """A statement with locals replaced."""
    changes: dict[str, Any] = {}
    for f in fields(s):
        x = getattr(s, f.name)
        if isinstance(x, ir.Expr):
            changes[f.name] = subst(x, env)
        elif isinstance(x, tuple) and x and isinstance(x[0], ir.Stmt):
            changes[f.name] = _all_substituted(x, env)
        elif isinstance(x, tuple):
            changes[f.name] = tuple(subst(y, env) if isinstance(y, ir.Expr) else y for y in x)
    return replace(s, **changes)
