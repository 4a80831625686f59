"""Symbolic execution of `for` over a set of unknown size, in a proof for any size.

Such a loop cannot be unrolled. Instead each statement of the body runs once, for all elements at
the same time. This is equivalent to one iteration per element, since the iterations commute. In a
loop over the elements n of a set S:

    acked[n] := true   the new map has true at k if k is in S, and else the old entry
    seen += f(n)       x is in the new set if it was in the old one, or in f(n) for some n in S
    send M(n)          a message is there if it was before, or if it is M(n) for some n in S

In the first form the key tells which iteration writes the entry, so it needs no quantifier. A loop
that adds to a number is refused. An evaluation error in any iteration is an error of the action.

`path` is usually an `ActionPath`: the condition and state of the execution so far (paths.py). But
`s.path`, and `path` in `_map_cells`, are the fields and keys on the left of an assignment.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import Model, ir, statements, types, walk_with_definitions
from spectrace.proofs.smt.unbounded.copies import Copies
from spectrace.proofs.smt.unbounded.dictionaries import ABSENT, find_entry, make_dictionary
from spectrace.proofs.smt.unbounded.operators import element_type
from spectrace.proofs.smt.unbounded.paths import ActionPath
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    all_of,
    both,
    either,
    negation,
)
from spectrace.proofs.smt.unbounded.terms.network import WILDCARD, Pattern
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Env,
    Members,
    NotEncodable,
    Opt,
    Parts,
    SymbolicMap,
    SymbolicSequence,
    Term,
    Value,
    located_at,
)
from spectrace.proofs.smt.unbounded.theories.theory import Theory
from spectrace.proofs.smt.unbounded.writing import Writer, type_at

RECEIVER = "#receiver"  # the variable of the loop that a broadcast is
Keys = list[tuple[ir.Expr, Value]]  # the indices in the path of an assignment, each with a value


@dataclass(frozen=True)
class Iterations:
    """The iterations of one or more nested `for` that reach a statement.

    An iteration is given by the values of the loop variables.
    """

    variables: dict[str, types.Type]  # the loop variables, the outermost first
    when: Callable[[Env], Formula]  # whether the statement runs in an iteration
    env: Callable[[Env], Env]  # all local names in an iteration

    def where(self, condition: Callable[[Env], Formula]) -> Iterations:
        """Restricts the iterations to those whose local names satisfy `condition`."""
        return replace(
            self, when=lambda values: both(self.when(values), condition(self.env(values)))
        )

    def exists(self, theory: Theory, test: Callable[[Env], Formula], given: Env) -> Formula:
        """Do the local names of some iteration pass the test? `given` fixes loop variables."""
        name = next((name for name in self.variables if name not in given), None)
        if name is None:
            return both(self.when(given), test(self.env(given)))
        return theory.exists(
            self.variables[name], lambda x: self.exists(theory, test, {**given, name: x})
        )


class SymbolicLoops(Writer):
    """Runs `for` statements.

    The base class (writing.py) has `_here`, the evaluator for the end of a path, and `_require`,
    which records the path on which a condition fails as an evaluation error.
    """

    def _for_all(self, s: ir.ForAll, path: ActionPath) -> ActionPath:
        """Runs the statements of the body in order, each for all elements at once."""
        refuse_reading_sent(self.model, s)
        refuse_shared_targets(self.model, (s,))
        once = Iterations({}, when=lambda _: TRUE, env=lambda _: path.env)
        return self._run_loop_body((s,), once, path)

    def _run_loop_body(
        self, body: tuple[ir.Stmt, ...], loop: Iterations, path: ActionPath
    ) -> ActionPath:
        for s in body:
            with located_at(s):
                path, loop = self._run_in_loop(s, loop, path)
        return path

    def _run_in_loop(
        self, s: ir.Stmt, loop: Iterations, path: ActionPath
    ) -> tuple[ActionPath, Iterations]:
        """Runs one statement for all elements.

        Returns the new path, and `loop` with the name that a `let` adds.
        """
        here = self._here(path)
        match s:
            case ir.Assign() if set(loop.variables) <= set(map(_local_name, s.path)):
                return self._assign_all(loop, s, path), loop
            case ir.Assign() if types.is_dict(type_at(self.model.vars[s.var].type, s.path)):
                return self._assign_entries(loop, s, path), loop
            case ir.Assign():
                return self._accumulate(loop, s, path), loop
            case ir.Send():
                return self._send_all(loop, s, path), loop
            case ir.IfStmt():
                path = self._require_for_all(loop, path, partial(here.defined, s.cond))
                then = loop.where(partial(here.formula, s.cond))
                orelse = loop.where(lambda env: negation(here.formula(s.cond, env)))
                path = self._run_loop_body(s.then, then, path)
                return self._run_loop_body(s.orelse, orelse, path), loop
            case ir.LetStmt():

                def with_name(values: Env) -> Env:
                    env = loop.env(values)
                    return {**env, s.name: here.value(s.value, env)}

                path = self._require_for_all(loop, path, partial(here.defined, s.value))
                return path, replace(loop, env=with_name)
            case ir.ForAll():
                path = self._require_for_all(loop, path, partial(here.defined, s.domain))
                return self._run_loop_body(s.body, self._nest(loop, s, path), path), loop
        raise AssertionError(s)  # the front end allows no `require` or `choose` in a loop

    def _nest(self, outer: Iterations, s: ir.ForAll, path: ActionPath) -> Iterations:
        """The iterations of a `for` inside the iterations `outer`."""
        here = self._here(path)

        def when(values: Env) -> Formula:
            in_domain = here.membership(s.domain, outer.env(values))
            return both(outer.when(values), in_domain(values[s.name]))

        return Iterations(
            {**outer.variables, s.name: element_type(s.domain)},
            when,
            env=lambda values: {**outer.env(values), s.name: values[s.name]},
        )

    def _require_for_all(
        self, loop: Iterations, path: ActionPath, condition: Callable[[Env], Formula]
    ) -> ActionPath:
        """Like `_require`, for a condition that must hold in every iteration."""
        fails = loop.exists(self.theory, lambda env: negation(condition(env)), {})
        return self._require(path, negation(fails))

    def _require_target(self, loop: Iterations, s: ir.Assign, path: ActionPath) -> ActionPath:
        """The path on which the target of an assignment exists in every iteration."""
        here = self._here(path)
        old = path.state[s.var]
        t = self.model.vars[s.var].type

        def is_defined(env: Env) -> Formula:
            conditions = [here.defined(key, env) for key in s.path if isinstance(key, ir.Expr)]
            return all_of([*conditions, self._indices_valid(old, t, s.path, here, env)])

        return self._require_for_all(loop, path, is_defined)

    def _assign_all(self, loop: Iterations, s: ir.Assign, path: ActionPath) -> ActionPath:
        """Runs an assignment whose target has every loop variable as an index."""
        here = self._here(path)
        t = self.model.vars[s.var].type
        target_type = type_at(t, s.path)

        def is_defined(env: Env) -> Formula:
            return both(here.defined(s.value, env), here.expression_fits(target_type, s.value, env))

        def new_cell(old: Value, keys: Keys) -> Value:
            writers, values = self._writers(loop, keys, path)
            value = here.fit(target_type, here.value(s.value, loop.env(values)))
            return self.theory.merge(writers.when(values), value, old)

        path = self._require_for_all(loop, self._require_target(loop, s, path), is_defined)
        return path.assign(s.var, _map_cells(path.state[s.var], t, s.path, new_cell, []))

    def _assign_entries(self, loop: Iterations, s: ir.Assign, path: ActionPath) -> ActionPath:
        """Runs `d[k] := v` or `del d[k]`. In a loop, the front end allows no other change of d."""
        here = self._here(path)
        t = self.model.vars[s.var].type
        target_type = type_at(t, s.path)
        change = without_fit(s.value)
        assert isinstance(change, ir.Apply)
        _, index, *value = change.args

        def is_defined(env: Env) -> Formula:
            return both(here.defined(s.value, env), here.expression_fits(target_type, s.value, env))

        def new_cell(old: Parts, keys: Keys) -> Value:
            def look_up(key: Value) -> Value:
                writers, values = self._writers(loop, [*keys, (index, key)], path)
                new = Opt(TRUE, here.value(value[0], loop.env(values))) if value else ABSENT
                kept = find_entry(self.theory, old.values[0], key)
                return self.theory.merge(writers.when(values), new, kept)

            return here.fit(target_type, make_dictionary(self.theory, target_type, look_up))

        path = self._require_for_all(loop, self._require_target(loop, s, path), is_defined)
        return path.assign(s.var, _map_cells(path.state[s.var], t, s.path, new_cell, []))

    def _writers(self, loop: Iterations, keys: Keys, path: ActionPath) -> tuple[Iterations, Env]:
        """Returns the iterations that write the cell at these keys, and the loop variables fixed.

        For `m[n][f(x)]` in loops over n and x, the keys (a, b) fix n to be a, and leave the
        iterations with `f(x) == b`.
        """
        here = self._here(path)
        values: Env = {}
        others: Keys = []
        for index, key in keys:
            name = _local_name(index)
            if name in loop.variables and name not in values:
                values[name] = key
            else:
                others.append((index, key))

        def has_keys(env: Env) -> Formula:
            return all_of(self.theory.equal(here.value(index, env), key) for index, key in others)

        return loop.where(has_keys), values

    def _accumulate(self, loop: Iterations, s: ir.Assign, path: ActionPath) -> ActionPath:
        """Runs `target += elements` or `target -= elements` for all iterations at once."""
        here = self._here(path)
        t = self.model.vars[s.var].type
        target_type = type_at(t, s.path)
        change = without_fit(s.value)
        assert isinstance(change, ir.Apply)
        operand = change.args[1]
        elem = target_type.elem  # type: ignore[attr-defined]

        def new_cell(old: Members, keys: Keys) -> Members:
            writers, values = self._writers(loop, keys, path)

            def has(member: Value) -> Formula:
                in_operand = writers.exists(
                    self.theory, lambda env: here.membership(operand, env)(member), values
                )
                if change.op == "union":
                    return either(old.has(member), in_operand)
                return both(old.has(member), negation(in_operand))

            return Members(elem, has)

        def is_defined(env: Env) -> Formula:
            if change.op == "diff":
                return here.defined(operand, env)
            return both(here.defined(operand, env), here.expression_fits(target_type, operand, env))

        path = self._require_for_all(loop, self._require_target(loop, s, path), is_defined)
        new = _map_cells(path.state[s.var], t, s.path, new_cell, [])
        # Each operand fits, but all of them together may exceed the capacity.
        if getattr(target_type, "cap", None) is not None:
            path = self._require(path, here.value_fits(t, new))
        return path.assign(s.var, new)

    def _send_all(self, loop: Iterations, s: ir.Send, path: ActionPath) -> ActionPath:
        """Runs a `send` for all iterations at once."""
        here = self._here(path)
        operands = (*s.args, s.to) if s.to else s.args

        def is_defined(env: Env) -> Formula:
            conditions = [here.defined(operand, env) for operand in operands]
            return all_of([*conditions, self._sendable(s, path, env)])

        path = self._require_for_all(loop, path, is_defined)
        kind = Copies(self.theory, s.message)
        # A broadcast is one more loop, over the receivers.
        receivers = [t for e, t in self._fields(s) if e is None]
        variables = loop.variables | ({RECEIVER: receivers[0]} if receivers else {})
        names = [RECEIVER if e is None else _local_name(e) for e, _ in self._fields(s)]

        def list_senders(pattern: Pattern, terms: list[Any]) -> Members:
            # A pattern with the receiver n tells which iteration has run `send M to n`.
            by_field = self.theory.relations.split(s.message, pattern, terms)
            given = {
                name: self.theory.alternative(t, tag).make(xs)
                for name, (_, t), tag, xs in zip(names, kind.fields, pattern, by_field, strict=True)
                if tag != WILDCARD and name in variables and self._can_fix(s, variables[name], t)
            }
            free = {name: t for name, t in variables.items() if name not in given}

            def sends(*chosen: Value) -> Formula:
                values = given | dict(zip(free, chosen, strict=True))
                fields = self._evaluate_fields(s, path, loop.env(values))
                fields = [values[RECEIVER] if x is None else x for x in fields]
                exists = [self.theory.fits(t, values[RECEIVER]) for t in receivers]
                return all_of([loop.when(values), *exists, kind.matches(fields, pattern, terms)])

            if len(free) == 1:
                return Members(next(iter(free.values())), sends)
            return Members(types.Tuple(tuple(free.values())), lambda x: sends(*x.values))

        return replace(path, net=kind.add_all(path.net, list_senders))

    def _can_fix(self, s: ir.Send, variable: types.Type, field: types.Type) -> bool:
        """Can the term of a field stand for a loop variable? That pays if messages are counted."""
        are_scalars = types.is_scalar(variable) and types.is_scalar(field)
        is_counted = s.message in self.theory.relations.counted
        return is_counted and are_scalars and self.theory.sort(variable) == self.theory.sort(field)


def refuse_reading_sent(model: Model, s: ir.For) -> None:
    """Refuses bodies in which one element could see what another sends."""
    sent = {b.message for b in statements(s.body) if isinstance(b, ir.Send)}
    for x in walk_with_definitions(model, *s.body):
        if (isinstance(x, ir.Sent) and x.message in sent) or (sent and type(x) is ir.InFlight):
            raise NotEncodable(
                "a `for` that tests for the messages it sends",
                "do the test before the `for`, and bind its result with `let`",
                x,
            )


def refuse_shared_targets(model: Model, body: tuple[ir.Stmt, ...], *names: str) -> None:
    """Refuses bodies in which several iterations change one value, unless that is a set.

    names: the variables of the loops around the body.
    """
    for s in body:
        if isinstance(s, ir.IfStmt):
            refuse_shared_targets(model, (*s.then, *s.orelse), *names)
        elif isinstance(s, ir.For):
            refuse_shared_targets(model, s.body, *names, s.name)
        elif isinstance(s, ir.Assign) and (shared := set(names) - set(map(_local_name, s.path))):
            t, change = type_at(model.vars[s.var].type, s.path), without_fit(s.value)
            once = "assign it once, outside the `for`, with a comprehension"
            if types.is_dict(t):
                assert isinstance(change, ir.Apply)
                if shared != {_local_name(change.args[1])}:
                    text = "a `for` whose iterations change one entry of a dictionary"
                    raise NotEncodable(text, once, s)
            elif isinstance(t, types.Option):
                raise NotEncodable("a `for` whose iterations change one optional value", once, s)
            elif getattr(change, "op", "") not in ("union", "diff"):
                hint = "add once, outside the `for`: `n += sum(… for x in …)` or `n += len({…})`"
                raise NotEncodable("a `for` that adds to a number", hint, s)


def _map_cells(
    old: Value,
    t: types.Type,
    path: tuple[ir.Expr | str, ...],
    change: Callable[[Value, Keys], Value],
    keys: Keys,
) -> Value:
    """Returns `old`, of type t, with `change` applied at `path`, for every value of its indices.

    `change` gets the old content of a cell and the keys that lead to it, and has to decide itself
    whether any iteration writes there.
    """
    if not path:
        return change(old, keys)
    at = path[0]
    if isinstance(at, str):
        assert isinstance(t, types.Record)
        i = t.index(at)
        part = _map_cells(old.values[i], t.fields[i][1], path[1:], change, keys)
        return Parts((*old.values[:i], part, *old.values[i + 1 :]), old.name)
    if isinstance(t, types.MapOf):
        return SymbolicMap(
            t.key, lambda key: _map_cells(old.at(key), t.val, path[1:], change, [*keys, (at, key)])
        )
    assert isinstance(t, types.Seq)
    if old.items is None:  # the sequence is empty
        return old
    return SymbolicSequence(
        t.elem,
        old.length,
        lambda i: _map_cells(old.at(i), t.elem, path[1:], change, [*keys, (at, Term(i))]),
    )


def without_fit(e: ir.Expr) -> ir.Expr:
    return without_fit(e.value) if isinstance(e, ir.Fit) else e


def _local_name(index: ir.Expr | str) -> str:
    """The name that an index consists of; empty for other indices, and for fields."""
    if isinstance(index, str):
        return ""
    local = without_fit(index)
    return local.name if isinstance(local, ir.Local) else ""
