"""Assignments and messages: the state and the network after a single write."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

import z3

from spectrace.core.typed import ir
from spectrace.core.typed.model import InstanceDecl, Model
from spectrace.core.typed.types import MapOf, Record, Seq, Type
from spectrace.engines.smt.unbounded import sequences
from spectrace.engines.smt.unbounded.expr import Env, Theory, UnboundedExpressions
from spectrace.engines.smt.unbounded.formula import (
    FALSE,
    TRUE,
    F,
    all_of,
    both,
    either,
    is_true,
    negation,
    same,
)
from spectrace.engines.smt.unbounded.paths import ActionPath, add
from spectrace.engines.smt.unbounded.shapes import Parts, SymbolicMap, SymbolicSequence, Term, Value
from spectrace.engines.smt.unbounded.state import Net, Pattern


@dataclass
class Writer:
    """Writes to states. `faults`: the paths that end in an evaluation error."""

    w: Theory
    model: Model
    decl: InstanceDecl
    state: dict[str, Value]
    net: Net

    def __post_init__(self) -> None:
        self.faults: list[ActionPath] = []

    def _here(self, path: ActionPath) -> UnboundedExpressions:
        return UnboundedExpressions(self.w, path.state, path.net)

    def _safe(self, path: ActionPath, *es: ir.Expr) -> ActionPath:
        """The path on which these expressions are defined.

        The opposite case is recorded as a fault.
        """
        here = self._here(path)
        return self._unless_fault(path, all_of(here.defined(e, path.env) for e in es))

    def _unless_fault(self, path: ActionPath, fine: F) -> ActionPath:
        if is_true(fine):
            return path
        self.faults.append(replace(path, guards=add(path.guards, negation(fine))))
        return replace(path, guards=add(path.guards, fine))

    def _assign(self, s: ir.Assign, path: ActionPath) -> ActionPath:
        path = self._safe(path, s.value, *(p for p in s.path if isinstance(p, ir.Expr)))
        here = self._here(path)
        t = type_at(self.model.vars[s.var].type, s.path)
        value = here.value(s.value, path.env)
        reached = self._indices_valid(
            path.state[s.var], self.model.vars[s.var].type, s.path, here, path.env
        )
        path = self._unless_fault(path, both(reached, here.stored(t, value)))
        new = self._put(
            path.state[s.var],
            self.model.vars[s.var].type,
            s.path,
            here.fit(t, value),
            here,
            path.env,
        )
        return replace(path, state={**path.state, s.var: new})

    def _put(
        self,
        old: Value,
        t: Type,
        path: tuple[ir.Expr | str, ...],
        value: Value,
        here: UnboundedExpressions,
        env: Env,
    ) -> Value:
        if not path:
            return value
        at = path[0]
        if isinstance(at, str):
            assert isinstance(t, Record) and isinstance(old, Parts)
            i = t.index(at)
            part = self._put(old.values[i], t.fields[i][1], path[1:], value, here, env)
            return Parts((*old.values[:i], part, *old.values[i + 1 :]), old.name)
        if isinstance(t, Seq):
            i = here.value(at, env)
            item = self._put(self._item(here, old, t, i), t.elem, path[1:], value, here, env)
            return old if old.items is None else sequences.with_item(self.w, old, i, item)
        assert isinstance(t, MapOf)
        key = here.fit(t.key, here.value(at, env))
        new = self._put(old.at(key), t.val, path[1:], value, here, env)
        return SymbolicMap(t.key, lambda k: self.w.merge(self.w.equal(k, key), new, old.at(k)))

    def _item(self, here: UnboundedExpressions, s: SymbolicSequence, t: Seq, i: Value) -> Value:
        return here.junk(t.elem) if s.items is None else sequences.at(self.w, s, i)

    def _indices_valid(
        self,
        old: Value,
        t: Type,
        path: tuple[ir.Expr | str, ...],
        here: UnboundedExpressions,
        env: Env,
    ) -> F:
        """Every position in the path of an assignment is inside its sequence."""
        if not any(isinstance(u, Seq) for u in list(_types_along(t, path))[:-1]):
            return TRUE
        at = path[0]
        if isinstance(at, str):
            assert isinstance(t, Record)
            i = t.index(at)
            return self._indices_valid(old.values[i], t.fields[i][1], path[1:], here, env)
        v = here.value(at, env)
        if isinstance(t, Seq):
            below = self._indices_valid(self._item(here, old, t, v), t.elem, path[1:], here, env)
            return both(here.within_sequence(old, v), below)
        assert isinstance(t, MapOf)
        return self._indices_valid(old.at(here.fit(t.key, v)), t.val, path[1:], here, env)

    def _sent(self, s: ir.Send, path: ActionPath, env: Env, old: Net) -> Net:
        """The network `old` with the message of this `send` added."""
        here = self._here(path)
        fields = self.w.relations.fields(s.message)
        given = self._field_expressions(s)
        values = [
            None if a is None else here.fit(t, here.value(a, env))
            for a, (_, t) in zip(given, fields, strict=True)
        ]

        def net(m: str, pattern: Pattern, xs: list[Any]) -> F:
            before = old(m, pattern, xs)
            return (
                before
                if m != s.message
                else either(before, self._matches(fields, values, pattern, xs))
            )

        return net

    def _sendable(self, s: ir.Send, path: ActionPath, env: Env) -> F:
        """The values fit the fields of the message, its receiver and its sender."""
        here = self._here(path)
        fields = self.w.relations.fields(s.message)
        given = zip(self._field_expressions(s), fields, strict=True)
        return all_of(here.given(t, a, env) for a, (_, t) in given if a is not None)

    def _field_expressions(self, s: ir.Send) -> list[ir.Expr | None]:
        """An expression for each field of the message's relation; None for a broadcast's
        receiver.
        """
        declared = self.model.messages[s.message]
        receiver = [s.to] if declared.to else []
        sender = [s.sender] if declared.sender else []
        return [*s.args, *receiver, *sender]

    def _matches(
        self, fields: list[tuple[str, Type]], values: list[Value], pattern: Pattern, xs: list[Any]
    ) -> F:
        condition = TRUE
        offset = 0
        for (_, t), v, tag in zip(fields, values, pattern, strict=True):
            n = len(next((s for name, s, _ in self.w.alternatives(t) if name == tag), []))
            terms = xs[offset : offset + n]
            offset = offset + n
            if tag == "_" or v is None:
                continue
            case = next((c for c in self.w.scalars(t, v) if c[1] == tag), None)
            if case is None:
                return FALSE
            alike = (
                self.w.equal(a, x) for a, x in zip(case[2], map(_as_value, terms), strict=True)
            )
            condition = all_of([condition, case[0], *alike])
        return condition


def _as_value(x: Any) -> Value:
    return same(x) if z3.is_bool(x) else Term(x)


def _types_along(t: Type, path: tuple[ir.Expr | str, ...]) -> Iterator[Type]:
    """The types along the path of an assignment, from the variable to the assigned part."""
    for p in path:
        yield t
        if isinstance(p, str):
            t = dict(t.fields)[p]  # type: ignore[attr-defined]
        elif isinstance(t, MapOf):
            t = t.val
        else:
            t = t.elem  # type: ignore[attr-defined]
    yield t


def type_at(t: Type, path: tuple[ir.Expr | str, ...]) -> Type:
    *_, last = _types_along(t, path)
    return last
