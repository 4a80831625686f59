"""Symbolic execution of an assignment or a `send`, in a proof for any size.

A write adds no symbol for the solver, but wraps the old value. After `votes[n] := v`, the map is
the function that gives v at n, and the old entry elsewhere. Likewise the network is a function that
says whether a matching message was sent, and `send` adds "or it is this one". What to match is
given as a *pattern*, with a wildcard or the form of the value for each field (terms/network.py).

A *path* is one way through an action, with its condition and its state (paths.py). A write that can
fail splits it: the case with the error goes to `faults`, and the other continues. In `_put` and its
neighbours, `path` is instead the fields and keys on the left of an assignment.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from spectrace.core.interface.spec import InstanceDecl, Model, ir, types
from spectrace.proofs.smt.unbounded.copies import Copies
from spectrace.proofs.smt.unbounded.expr import UnboundedExpressions
from spectrace.proofs.smt.unbounded.paths import ActionPath
from spectrace.proofs.smt.unbounded.terms import sequences
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    all_of,
    both,
    is_true,
    negation,
)
from spectrace.proofs.smt.unbounded.terms.network import Net
from spectrace.proofs.smt.unbounded.terms.shapes import Env, Parts, SymbolicMap, Value
from spectrace.proofs.smt.unbounded.theories.theory import Theory


@dataclass
class Writer:
    """Runs assignments and sends, and collects in `faults` the paths with an evaluation error."""

    theory: Theory
    model: Model
    decl: InstanceDecl
    state: dict[str, Value]
    net: Net

    def __post_init__(self) -> None:
        self.faults: list[ActionPath] = []

    def _here(self, path: ActionPath) -> UnboundedExpressions:
        """The evaluator for the state at the end of a path."""
        return UnboundedExpressions(self.theory, path.state, path.net)

    def _require_defined(self, path: ActionPath, *exprs: ir.Expr) -> ActionPath:
        """The path on which these expressions are defined. See `_require`."""
        here = self._here(path)
        return self._require(path, all_of(here.defined(e, path.env) for e in exprs))

    def _require(self, path: ActionPath, condition: Formula) -> ActionPath:
        """The path on which `condition` holds. The other one is recorded as an evaluation error."""
        if not is_true(condition):
            self.faults.append(path.assume(negation(condition)))
        return path.assume(condition)

    def _assign(self, s: ir.Assign, path: ActionPath) -> ActionPath:
        keys = [key for key in s.path if isinstance(key, ir.Expr)]
        path = self._require_defined(path, s.value, *keys)
        here = self._here(path)
        old = path.state[s.var]
        var_type = self.model.vars[s.var].type
        target_type = type_at(var_type, s.path)
        value = here.value(s.value, path.env)
        in_bounds = self._indices_valid(old, var_type, s.path, here, path.env)
        fits = here.expression_fits(target_type, s.value, path.env)
        path = self._require(path, both(in_bounds, fits))
        new = self._put(old, var_type, s.path, here.fit(target_type, value), here, path.env)
        return path.assign(s.var, new)

    def _put(
        self,
        old: Value,
        t: types.Type,
        path: tuple[ir.Expr | str, ...],
        value: Value,
        here: UnboundedExpressions,
        env: Env,
    ) -> Value:
        """`old`, of type t, with `value` at the end of a path of fields and keys."""
        if not path:
            return value
        at = path[0]
        if isinstance(at, str):
            assert isinstance(t, types.Record) and isinstance(old, Parts)
            i = t.index(at)
            part = self._put(old.values[i], t.fields[i][1], path[1:], value, here, env)
            return Parts((*old.values[:i], part, *old.values[i + 1 :]), old.name)
        if isinstance(t, types.Seq):
            i = here.value(at, env)
            old_item = sequences.at(self.theory, old, i, t.elem)
            item = self._put(old_item, t.elem, path[1:], value, here, env)
            return old if old.items is None else sequences.with_item(self.theory, old, i, item)
        assert isinstance(t, types.MapOf)
        key = here.fit(t.key, here.value(at, env))
        new = self._put(old.at(key), t.val, path[1:], value, here, env)
        return self.theory.with_entry(SymbolicMap(t.key, old.at), key, new)

    def _indices_valid(
        self,
        old: Value,
        t: types.Type,
        path: tuple[ir.Expr | str, ...],
        here: UnboundedExpressions,
        env: Env,
    ) -> Formula:
        """Is every sequence index in the path of an assignment within bounds?"""
        if not any(isinstance(u, types.Seq) for u in list(_types_along(t, path))[:-1]):
            return TRUE
        key = path[0]
        if isinstance(key, str):
            assert isinstance(t, types.Record)
            i = t.index(key)
            return self._indices_valid(old.values[i], t.fields[i][1], path[1:], here, env)
        index = here.value(key, env)
        if isinstance(t, types.Seq):
            item = sequences.at(self.theory, old, index, t.elem)
            rest_valid = self._indices_valid(item, t.elem, path[1:], here, env)
            return both(here.within_sequence(old, index), rest_valid)
        assert isinstance(t, types.MapOf)
        return self._indices_valid(old.at(here.fit(t.key, index)), t.val, path[1:], here, env)

    def _sent(self, s: ir.Send, path: ActionPath, env: Env, old: Net) -> Net:
        """The network `old` with the message of this `send` added."""
        return Copies(self.theory, s.message).add(old, self._evaluate_fields(s, path, env))

    def _evaluate_fields(self, s: ir.Send, path: ActionPath, env: Env) -> list[Value]:
        here = self._here(path)
        return [None if e is None else here.fit(t, here.value(e, env)) for e, t in self._fields(s)]

    def _sendable(self, s: ir.Send, path: ActionPath, env: Env) -> Formula:
        """Do the fields, the receiver and the sender of a message fit their types?"""
        here = self._here(path)
        return all_of(here.expression_fits(t, e, env) for e, t in self._fields(s) if e is not None)

    def _fields(self, s: ir.Send) -> list[tuple[ir.Expr | None, types.Type]]:
        """The expression and type of each field. The receiver of a broadcast is None."""
        message = self.model.messages[s.message]
        exprs: list[ir.Expr | None] = list(s.args)
        if message.to:
            exprs.append(s.to)
        if message.sender:
            exprs.append(s.sender)
        fields = self.theory.relations.fields(s.message)
        return [(e, t) for e, (_, t) in zip(exprs, fields, strict=True)]


def _types_along(t: Any, path: tuple[ir.Expr | str, ...]) -> Iterator[types.Type]:
    """The types along the path of an assignment, from the variable to the assigned part."""
    yield t
    for at in path:
        t = dict(t.fields)[at] if isinstance(at, str) else types.children(t)[-1]
        yield t


def type_at(t: types.Type, path: tuple[ir.Expr | str, ...]) -> types.Type:
    """The type of the part of a variable that an assignment writes."""
    *_, last = _types_along(t, path)
    return last
