"""Symbolic execution of `for` over a set of any size.

Each statement of the body runs once, for all elements at the same time. This is equivalent to one
iteration per element, since the iterations commute.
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
from spectrace.engines.smt.unbounded.formula import Formula, all_of, both, either, implies, negation
from spectrace.engines.smt.unbounded.network import Pattern, empty_network
from spectrace.engines.smt.unbounded.operators import element_type
from spectrace.engines.smt.unbounded.paths import ActionPath
from spectrace.engines.smt.unbounded.shapes import (
    Members,
    NotEncodable,
    SymbolicMap,
    SymbolicSequence,
    Term,
    Value,
)
from spectrace.engines.smt.unbounded.writing import Writer, type_at


@dataclass(frozen=True)
class Iterations:
    """The iterations of a `for` that reach a statement."""

    name: str  # of the loop variable
    type: Type  # of the elements
    when: Callable[[Value], Formula]  # whether the statement runs for an element
    env: Callable[[Value], Env]  # the local names in the iteration for an element

    def where(self, condition: Callable[[Value], Formula]) -> Iterations:
        """Only the iterations whose element also satisfies `condition`."""
        return replace(self, when=lambda element: both(self.when(element), condition(element)))


class SymbolicLoops(Writer):
    """Runs `for` statements."""

    def _for_all(self, s: ir.ForAll, path: ActionPath) -> ActionPath:
        """Runs the statements of the body in order, each for all elements at once."""
        path = self._require_defined(path, s.domain)
        self._refuse_reading_sent(s)
        loop = Iterations(
            s.name,
            element_type(s.domain),
            when=self._here(path).membership(s.domain, path.env),
            env=lambda element: {**path.env, s.name: element},
        )
        return self._run_loop_body(s.body, loop, path)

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

    def _run_loop_body(
        self, body: tuple[ir.Stmt, ...], loop: Iterations, path: ActionPath
    ) -> ActionPath:
        for s in body:
            try:
                path, loop = self._run_in_loop(s, loop, path)
            except NotEncodable as error:
                error.node = error.node or s
                raise
        return path

    def _run_in_loop(
        self, s: ir.Stmt, loop: Iterations, path: ActionPath
    ) -> tuple[ActionPath, Iterations]:
        """Runs one statement for all elements.

        Returns the new path, and `loop` with the name that a `let` adds.
        """
        here = self._here(path)
        env = loop.env
        match s:
            case ir.Assign(path=(ir.Local(name=name), *_)) if name == loop.name:
                return self._assign_all(loop, s, path), loop
            case ir.Assign() if _accumulates(s):
                return self._accumulate(loop, s, path), loop
            case ir.Send():
                return self._send_all(loop, s, path), loop
            case ir.IfStmt():
                path = self._require_for_all(loop, path, lambda x: here.defined(s.cond, env(x)))
                then = loop.where(lambda x: here.formula(s.cond, env(x)))
                orelse = loop.where(lambda x: negation(here.formula(s.cond, env(x))))
                path = self._run_loop_body(s.then, then, path)
                return self._run_loop_body(s.orelse, orelse, path), loop
            case ir.LetStmt():
                path = self._require_for_all(loop, path, lambda x: here.defined(s.value, env(x)))
                loop = replace(loop, env=lambda x: {**env(x), s.name: here.value(s.value, env(x))})
                return path, loop
        raise NotEncodable(
            "this statement in a `for`",
            "a `for` may send, add to sets, and assign to the cell of its element",
            s,
        )

    def _require_for_all(
        self, loop: Iterations, path: ActionPath, condition: Callable[[Value], Formula]
    ) -> ActionPath:
        """Like `_require`, for a condition that must hold in every iteration."""
        always = self.theory.for_all(loop.type, lambda x: implies(loop.when(x), condition(x)))
        return self._require(path, always)

    def _assign_all(self, loop: Iterations, s: ir.Assign, path: ActionPath) -> ActionPath:
        """Runs `var[x]… := value`, where x is the loop variable."""
        here = self._here(path)
        old = path.state[s.var]
        t = self.model.vars[s.var].type
        assert isinstance(t, MapOf | Seq)
        target_type = type_at(t, s.path)
        cell_type = type_at(t, s.path[:1])

        def is_defined(element: Value) -> Formula:
            env = loop.env(element)
            in_bounds = self._indices_valid(old, t, s.path, here, env)
            conditions = [here.defined(key, env) for key in s.path[1:] if isinstance(key, ir.Expr)]
            conditions.append(in_bounds)
            conditions.append(here.defined(s.value, env))
            conditions.append(here.expression_fits(target_type, s.value, env))
            return all_of(conditions)

        def new_cell(element: Value, old_cell: Value) -> Value:
            env = loop.env(element)
            value = here.fit(target_type, here.value(s.value, env))
            assigned = self._put(old_cell, cell_type, s.path[1:], value, here, env)
            return self.theory.merge(loop.when(element), assigned, old_cell)

        path = self._require_for_all(loop, path, is_defined)
        new: Value
        if isinstance(t, MapOf):
            new = SymbolicMap(t.key, lambda key: new_cell(key, old.at(key)))
        elif old.items is None:  # the sequence is empty
            new = old
        else:
            new = SymbolicSequence(t.elem, old.length, lambda i: new_cell(Term(i), old.at(i)))
        return path.assign(s.var, new)

    def _accumulate(self, loop: Iterations, s: ir.Assign, path: ActionPath) -> ActionPath:
        """Runs `var += elements` or `var -= elements` for all iterations at once."""
        here = self._here(path)
        old = path.state[s.var]
        t = self.model.vars[s.var].type
        assert isinstance(s.value, ir.Apply) and isinstance(t, Set) and isinstance(old, Members)
        operand = s.value.args[1]
        adds = s.value.op == "union"
        path = self._require_for_all(loop, path, lambda x: here.defined(operand, loop.env(x)))

        def in_some_operand(member: Value) -> Formula:
            def in_operand(element: Value) -> Formula:
                runs = loop.when(element)
                return both(
                    runs, self.theory.contains(here.value(operand, loop.env(element)), member)
                )

            return self.theory.exists(loop.type, in_operand)

        def has(member: Value) -> Formula:
            if adds:
                return either(old.has(member), in_some_operand(member))
            return both(old.has(member), negation(in_some_operand(member)))

        new = Members(t.elem, has)
        return self._require(path, here.value_fits(t, new)).assign(s.var, new)

    def _send_all(self, loop: Iterations, s: ir.Send, path: ActionPath) -> ActionPath:
        """Runs a `send` for all iterations at once."""
        here = self._here(path)
        operands = (*s.args, s.to) if s.to else s.args

        def is_defined(element: Value) -> Formula:
            env = loop.env(element)
            conditions = [here.defined(operand, env) for operand in operands]
            return all_of([*conditions, self._sendable(s, path, env)])

        path = self._require_for_all(loop, path, is_defined)
        old = path.net

        def net(message: str, pattern: Pattern, terms: list[Any]) -> Formula:
            if message != s.message:
                return old(message, pattern, terms)

            def is_sent_for(element: Value) -> Formula:
                runs = loop.when(element)
                only_this = self._sent(s, path, loop.env(element), empty_network)
                return both(runs, only_this(message, pattern, terms))

            is_new = self.theory.exists(loop.type, is_sent_for)
            return either(old(message, pattern, terms), is_new)

        return replace(path, net=net)


def _accumulates(s: ir.Assign) -> bool:
    """Is it `var += x` or `var -= x` on a set, where x does not read `var`?"""
    match s.value:
        case ir.Apply(op="union" | "diff", args=(ir.Read(var=var), operand)):
            return not s.path and var == s.var and var not in reads(operand)
    return False
