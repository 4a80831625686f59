"""`for` over a set without a size: each statement of the body runs once, for all elements at the
same time.

This equals one iteration for each element, since the iterations commute.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.typed import ir
from spectrace.core.typed.traversal import reads, statements
from spectrace.core.typed.types import MapOf, Seq, Set, Type
from spectrace.core.typed.uses import walk_with_definitions
from spectrace.engines.smt.unbounded.expr import Env
from spectrace.engines.smt.unbounded.formula import F, all_of, both, either, implies, negation
from spectrace.engines.smt.unbounded.paths import ActionPath
from spectrace.engines.smt.unbounded.shapes import (
    Members,
    NotEncodable,
    SymbolicMap,
    SymbolicSequence,
    Term,
    Value,
)
from spectrace.engines.smt.unbounded.state import Pattern, empty
from spectrace.engines.smt.unbounded.writing import Writer, type_at


@dataclass(frozen=True)
class Each:
    """The elements of a `for`.

    when(k): the condition under which a statement runs for element k. env(k): its bindings.
    """

    name: str
    type: Type
    when: Callable[[Value], F]
    env: Callable[[Value], Env]

    def where(self, also: Callable[[Value], F]) -> Each:
        return replace(self, when=lambda k: both(self.when(k), also(k)))


class SymbolicLoops(Writer):
    """Runs `for` statements."""

    def _for_all(self, s: ir.ForAll, path: ActionPath) -> ActionPath:
        """Runs the statements of the body in order, each for all elements at once."""
        path = self._safe(path, s.domain)
        self._refuse_reading_sent(s)
        inside = self._here(path)._inside(s.domain, path.env)
        t = getattr(s.domain.type, "elem", None)
        assert t is not None
        return self._each(s.body, Each(s.name, t, inside, lambda k: {**path.env, s.name: k}), path)

    def _refuse_reading_sent(self, s: ir.ForAll) -> None:
        """Refuses bodies in which one element could see what another sends."""
        sent = {b.message for b in statements(s.body) if isinstance(b, ir.Send)}
        for x in walk_with_definitions(self.model, s):
            if isinstance(x, ir.Sent) and x.message in sent:
                raise NotEncodable(
                    "a `for` that tests for the messages it sends",
                    "do the test before the `for`, and bind its result with `let`",
                    x,
                )

    def _each(self, body: tuple[ir.Stmt, ...], each: Each, path: ActionPath) -> ActionPath:
        for b in body:
            try:
                path, each = self._for_each(b, each, path)
            except NotEncodable as why:
                why.node = why.node or b
                raise
        return path

    def _for_each(self, b: ir.Stmt, each: Each, path: ActionPath) -> tuple[ActionPath, Each]:
        """Runs one statement for all elements.

        Returns the new path, and `each` with the name that a `let` adds.
        """
        here = self._here(path)
        env = each.env
        match b:
            case ir.Assign(path=(ir.Local(name=name), *_)) if name == each.name:
                return self._assign_all(each, b, path), each
            case ir.Assign(
                path=(), value=ir.Apply(op="union" | "diff", args=(ir.Read(var=var), part))
            ) if var == b.var and var not in reads(part):
                return self._gather(each, b, path), each
            case ir.Send():
                return self._send_all(each, b, path), each
            case ir.IfStmt():
                path = self._safe_all(each, path, lambda k: here.defined(b.cond, env(k)))
                path = self._each(b.then, each.where(lambda k: here.formula(b.cond, env(k))), path)
                return self._each(
                    b.orelse, each.where(lambda k: negation(here.formula(b.cond, env(k)))), path
                ), each
            case ir.LetStmt():
                path = self._safe_all(each, path, lambda k: here.defined(b.value, env(k)))
                return path, replace(
                    each, env=lambda k: {**env(k), b.name: here.value(b.value, env(k))}
                )
        raise NotEncodable(
            "this statement in a `for`",
            "a `for` may send, add to sets, and assign to the cell of its element",
            b,
        )

    def _safe_all(self, each: Each, path: ActionPath, fine: Callable[[Value], F]) -> ActionPath:
        return self._unless_fault(
            path, self.w.for_all(each.type, lambda k: implies(each.when(k), fine(k)))
        )

    def _assign_all(self, each: Each, b: ir.Assign, path: ActionPath) -> ActionPath:
        here = self._here(path)
        old = path.state[b.var]
        t = self.model.vars[b.var].type
        assert isinstance(t, MapOf | Seq)
        at = type_at(t, b.path)
        cell_type = type_at(t, b.path[:1])

        def fine(k: Value) -> F:
            e = each.env(k)
            places = (here.defined(p, e) for p in b.path[1:] if isinstance(p, ir.Expr))
            reached = self._indices_valid(old, t, b.path, here, e)
            return all_of(
                [
                    *places,
                    reached,
                    here.defined(b.value, e),
                    here.stored(at, here.value(b.value, e)),
                ]
            )

        path = self._safe_all(each, path, fine)

        def cell(k: Value, before: Value) -> Value:
            e = each.env(k)
            new = self._put(
                before, cell_type, b.path[1:], here.fit(at, here.value(b.value, e)), here, e
            )
            return self.w.merge(each.when(k), new, before)

        after: Value
        if isinstance(t, MapOf):
            after = SymbolicMap(t.key, lambda k: cell(k, old.at(k)))
        elif old.items is None:  # the sequence is empty
            after = old
        else:
            after = SymbolicSequence(t.elem, old.length, lambda i: cell(Term(i), old.at(i)))
        return replace(path, state={**path.state, b.var: after})

    def _gather(self, each: Each, b: ir.Assign, path: ActionPath) -> ActionPath:
        """Adds to a set, or removes from it, the elements of all iterations at once."""
        here = self._here(path)
        old = path.state[b.var]
        t = self.model.vars[b.var].type
        assert isinstance(b.value, ir.Apply) and isinstance(t, Set) and isinstance(old, Members)
        part = b.value.args[1]
        adds = b.value.op == "union"
        path = self._safe_all(each, path, lambda k: here.defined(part, each.env(k)))

        def has(x: Value) -> F:
            return self.w.exists(
                each.type,
                lambda k: both(each.when(k), self.w.contains(here.value(part, each.env(k)), x)),
            )

        def now(x: Value) -> F:
            return either(old.has(x), has(x)) if adds else both(old.has(x), negation(has(x)))

        path = self._unless_fault(path, here.stored(t, Members(t.elem, now)))
        return replace(path, state={**path.state, b.var: Members(t.elem, now)})

    def _send_all(self, each: Each, b: ir.Send, path: ActionPath) -> ActionPath:
        here = self._here(path)

        def fine(k: Value) -> F:
            e = each.env(k)
            return all_of(
                [
                    *(here.defined(a, e) for a in (*b.args, *([b.to] if b.to else []))),
                    self._sendable(b, path, e),
                ]
            )

        path = self._safe_all(each, path, fine)
        old = path.net

        def net(m: str, pattern: Pattern, xs: list[Any]) -> F:
            if m != b.message:
                return old(m, pattern, xs)
            new = self.w.exists(
                each.type,
                lambda k: both(
                    each.when(k), self._sent(b, path, each.env(k), empty)(m, pattern, xs)
                ),
            )
            return either(old(m, pattern, xs), new)

        return replace(path, net=net)
