r"""Translates the actions of a `.spec` instance into TLA+, for `spectrace export --to tla`.

An action is a sequence of statements, and must become one formula over the state before and after:

    require x < 3       /\ x < 3
    x := x + 1          /\ x' = x + 1
    y := x              /\ y' = x'
                        /\ UNCHANGED <<z, fault>>

Each statement becomes a conjunct, with the translation of the remaining ones below or inside it. A
`scope` says which text stands for the current value of each variable. A choice becomes `\E`, and a
`for` is unrolled, or else recursive.

The action is lowered first (../../spec/lower/lowering.py): sends become assignments, parameters
and the received message become choices, and a `Check` precedes whatever may have an evaluation
error. If a check fails, the step sets the added variable `fault` and changes nothing else.

So a primed variable is assigned directly only if no check and no other assignment to it follows.
Otherwise the intermediate value is bound by `\E x \in {value}`, which TLC evaluates once; it would
evaluate a LET at each use.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import fields, replace
from functools import partial
from itertools import count
from typing import Any, NamedTuple

from spectrace.core.report.export.expressions import ExpressionTranslator, VariableNames, subscript
from spectrace.core.report.export.names import identifier
from spectrace.core.report.export.values import tla_tuple
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.build import elem
from spectrace.core.spec.typed.capacities import has_capacities
from spectrace.core.spec.typed.instance import Transition
from spectrace.core.spec.typed.operators.table import apply, fresh_name
from spectrace.core.spec.typed.traversal import (
    assigned_variables,
    rewrite_statements,
    statements,
    subst,
    subst_in_block,
)
from spectrace.core.spec.typed.types import BOOL, Record, Seq, Type, card, values

MAX_UNROLLED = 128  # the most statements of an unrolled loop, which become nested formulas
MAX_COPIED = 6  # the most statements after an `if` that are copied into its branches

Body = tuple[ir.Stmt, ...]


class TranslatedAction(NamedTuple):
    name: str
    definition: str
    call: str
    """Its disjunct of `Next`, which quantifies over its parameters."""


class ActionTranslator:
    """Translates actions, or with `is_init` the initial predicate, which has no state before."""

    def __init__(self, expressions: ExpressionTranslator, is_init: bool = False) -> None:
        self.expressions = expressions
        self.instance = expressions.instance
        # `names.vars` and `names.locals` map the spec's variables and bound names to TLA+ names.
        self.names = expressions.names
        # This checks that numbers fit TLC's 32 bits. Its `span` is the place for error messages.
        self.numbers = expressions.numbers
        self.is_init = is_init
        self.bound_names: list[str] = []  # the names that the enclosing statements bind
        # With step properties, the variable `broken` names the one that the last step violated.
        self.has_step_properties = any(p.kind == "step" for p in self.instance.properties)

    def translate_init(self) -> str:
        """The body of `Init`."""
        body = self.expressions.lowering.block(self.instance.initial)
        # In `Init`, the text "" stands for a variable that has no value yet.
        unassigned = VariableNames(dict.fromkeys(self.names.vars, ""))
        return indent(self._block(body, unassigned), 4)

    def translate_action(self, action: Transition, name: str) -> TranslatedAction:
        """Translates an action. Its leading choices over whole types become parameters."""
        self.numbers.span = action.span
        body = self.expressions.lowering.action(action).body
        domains: dict[str, ir.Expr] = {}  # by parameter
        while body and isinstance(body[0], ir.Choose) and is_whole_type(body[0].domain):
            domains[self.names.local(body[0].name)] = body[0].domain
            body = body[1:]
        head = format_call(name, list(domains))
        definition = self.define(head, body)
        self.numbers.span = action.span
        quantifiers = "".join(
            f"\\E {param} \\in {self.expressions.translate(domain)} : "
            for param, domain in domains.items()
        )
        return TranslatedAction(name, definition, quantifiers + head)

    def define(self, head: str, body: Body) -> str:
        """The definition of an operator that takes the step that `body` describes."""
        flags = {s.name: "FALSE" for s in statements(body) if isinstance(s, ir.SetFlag)}
        scope = VariableNames(self.names.vars | flags)
        formula = self._block(_assign_flags(body, flags) if flags else body, scope)
        return f"{head} ==\n{indent(formula, 4)}\n"

    def _block(self, body: Body, scope: VariableNames) -> str:
        """Translates the remaining statements of an action as a list of conjuncts."""
        if not body:
            return self._finish(scope)
        statement = body[0]
        rest = body[1:]
        self.numbers.span = statement.span or self.numbers.span
        match statement:
            case ir.Require():
                guard = _as_guard(self.expressions.translate(statement.cond, scope))
                return f"/\\ {guard}\n{self._block(rest, scope)}"
            case ir.Check():
                success = self._block(rest, scope)
                return self._check(self.expressions.translate(statement.cond, scope), success)
            # A `let` of a mere name or constant is substituted, and needs no `\E`.
            case ir.LetStmt() if isinstance(statement.value, ir.Local | ir.Const):
                return self._block(_substitute_all(rest, {statement.name: statement.value}), scope)
            case ir.LetStmt():
                value = self.expressions.translate(statement.value, scope)
                with self._bind(statement.name) as name:
                    return _let(name, value, self._block(rest, scope))
            case ir.Choose():
                domain = self.expressions.domain(statement.domain, scope)
                with self._bind(statement.name) as name:
                    return f"/\\ \\E {name} \\in {domain} :\n{indent(self._block(rest, scope), 6)}"
            case ir.Assign():
                name = self._name_for_assignment(statement.var, rest)
                value = self._assigned_value(statement, scope)
                return _let(name, value, self._block(rest, scope.assign(statement.var, name)))
            case ir.IfStmt():
                return self._if(statement, rest, scope)
            case ir.For() if _is_too_wide(statement):
                return self._continue_after(statement, rest, scope)
            case ir.For():  # pragma: no branch (no other kind is left)
                return self._block((*self._unroll(statement), *rest), scope)
        raise AssertionError(statement)

    @contextmanager
    def _bind(self, name: str) -> Iterator[str]:
        """Yields the TLA+ name for a bound name while the rest of its block is translated.

        The iterations of an unrolled loop are nested in each other, and TLA+ forbids shadowing. So
        a name that is bound again gets a new TLA+ name.
        """
        outer = self.names.locals.pop(name) if name in self.bound_names else None
        self.bound_names.append(name)
        yield self.names.local(name)
        self.bound_names.pop()
        if outer is not None:
            self.names.locals[name] = outer

    def _finish(self, scope: VariableNames) -> str:
        """The last conjuncts, which give every remaining variable its value."""
        if self.is_init:
            conjuncts = [f"{name} = {scope.vars[var]}" for var, name in self.names.vars.items()]
            conjuncts.append("fault = FALSE")
            if self.has_step_properties:
                conjuncts.append('broken = ""')
        else:
            conjuncts = []
            unchanged = []
            # A variable was never assigned, or has its primed value already, or is still held by an
            # intermediate name.
            for var, name in self.names.vars.items():
                if scope.vars[var] == name:
                    unchanged.append(name)
                elif scope.vars[var] != f"{name}'":
                    conjuncts.append(f"{name}' = {scope.vars[var]}")
            conjuncts.append(f"UNCHANGED {tla_tuple([*unchanged, 'fault'])}")
            if self.has_step_properties:  # last, as it reads the other primed variables
                conjuncts.append("broken' = Broken")
        return "\n".join(f"/\\ {conjunct}" for conjunct in conjuncts)

    def _check(self, cond: str, success: str) -> str:
        return f"/\\ IF {cond}\n   THEN\n{indent(success, 6)}\n   ELSE {self._fail()}"

    def _fail(self) -> str:
        """The formula for an evaluation error, which sets `fault`."""
        variables = list(self.names.vars.values())
        if self.is_init:
            conjuncts = ["fault = TRUE"]
            if self.has_step_properties:
                conjuncts.append('broken = ""')
            return " /\\ ".join([*conjuncts, *(f"{name} = none" for name in variables)])
        if self.has_step_properties:
            variables.append("broken")
        return f"fault' = TRUE /\\ UNCHANGED {tla_tuple(variables)}"

    def _name_for_assignment(self, var: str, rest: Body) -> str:
        """The primed variable if `rest` can neither fail nor assign it again, else a new name."""
        if var not in self.names.vars:
            return self.names.fresh("jumped")
        name = self.names.vars[var]
        is_final = not any(
            isinstance(s, ir.Check) or (isinstance(s, ir.Assign) and s.var == var)
            for s in statements(rest)
        )
        if is_final and not self.is_init:
            return f"{name}'"
        return self.names.take_first_unused(f"{name}_{k}" for k in count(1))

    def _assigned_value(self, assign: ir.Assign, scope: VariableNames) -> str:
        """The value of the whole variable after an assignment.

        `assign.path` has the indices (expressions) and field names (strings) of the assigned part.
        So `x[i].f := 1` gives `[x EXCEPT ![i].f = 1]`.
        """
        old = scope.vars[assign.var]
        if self.is_init and assign.path:
            # A variable of a process is initialised entry by entry, each a function on one key.
            (key,) = assign.path
            assert isinstance(key, ir.Expr)
            key_text = self.expressions.translate(key, scope)
            entry = f"({key_text} :> {self.expressions.translate(assign.value, scope)})"
            return f"{old} @@ {entry}" if old else entry
        value = self.expressions.translate(assign.value, scope)
        return f"[{old} EXCEPT {self._path(assign, scope)} = {value}]" if assign.path else value

    def _path(self, assign: ir.Assign, scope: VariableNames) -> str:
        t: Type = self.instance.vars[assign.var].type
        path = "!"
        for key in assign.path:
            if isinstance(key, str):
                assert isinstance(t, Record)
                path += f".{identifier(key)}"
                t = dict(t.fields)[key]
            else:
                path += subscript(self.expressions.translate(key, scope), t)
                t = t.elem if isinstance(t, Seq) else t.val  # type: ignore[attr-defined]
        return path

    def _if(self, statement: ir.IfStmt, rest: Body, scope: VariableNames) -> str:
        """Translates an `if` and the statements after it.

        In general `rest` is copied into both branches. If they only assign, each variable gets one
        `IF` expression instead, and `rest` appears once. Many `if`s in a row would make
        exponentially many copies, so then the whole statement becomes one expression.
        """
        inner = (*statement.then, *statement.orelse)
        only_assigns = all(isinstance(s, ir.Assign) for s in inner)
        is_long = not self.is_init and len(list(statements(rest))) > MAX_COPIED
        kinds = {type(s) for s in statements(inner)}
        can_join = ir.Choose not in kinds and (ir.Require not in kinds or statement.span is None)
        if is_long and can_join and not only_assigns:
            return self._continue_after(statement, rest, scope)
        cond = self.expressions.translate(statement.cond, scope)
        if not only_assigns:
            then = indent(self._block((*statement.then, *rest), scope), 6)
            orelse = indent(self._block((*statement.orelse, *rest), scope), 6)
            return f"/\\ IF {cond}\n   THEN\n{then}\n   ELSE\n{orelse}"

        after_then = self._apply_assignments(statement.then, scope).vars
        after_else = self._apply_assignments(statement.orelse, scope).vars
        # For each assigned variable: the TLA+ name that gets its new value, and that value.
        merged = {}
        for var in dict.fromkeys(s.var for s in inner if isinstance(s, ir.Assign)):
            name = self._name_for_assignment(var, rest)
            merged[name] = f"IF {cond} THEN {after_then[var]} ELSE {after_else[var]}"
            scope = scope.assign(var, name)
        formula = self._block(rest, scope)
        for name, value in reversed(merged.items()):
            formula = _let(name, value, formula)
        return formula

    def _continue_after(self, statement: ir.Stmt, rest: Body, scope: VariableNames) -> str:
        """Translates an `if` or a loop as one expression, and then the statements after it."""
        name, value, scope = self._join(statement, scope)
        has_guard = any(isinstance(s, ir.Require) for s in statements((statement,)))
        guard = f"/\\ TRUE = ({name}[1] \\/ Len({name}) = 1)\n" if has_guard else ""
        return _let(name, value, guard + self._check(f"{name}[1]", self._block(rest, scope)))

    def _join(self, statement: ir.Stmt, scope: VariableNames) -> tuple[str, str, VariableNames]:
        """Returns a name for the outcome of an `if` or a loop, its value, and the later scope."""
        variables = sorted(assigned_variables([statement]))
        if isinstance(statement, ir.For):
            value = self._repeat(statement, scope, variables)
        else:
            value = self._compute((statement,), scope, variables)
        name = self.names.fresh("outcome")
        return name, value, _read_outcome(name, variables, scope)

    def _repeat(self, loop: ir.For, scope: VariableNames, variables: list[str]) -> str:
        """The outcome of a loop, by recursion over its domain."""
        operator, outcome, rest, y = map(self.names.fresh, ("Repeat", "outcome", "rest", "y"))
        domain = self.expressions.translate(loop.domain, scope)
        inner = _read_outcome(outcome, variables, scope)
        with self._bind(loop.name) as x:
            once = self._compute(loop.body, inner, variables)
        ends = [
            f"{rest} = {{}}",
            f"~{outcome}[1]",
            *(inner.vars[x] for x in _list_exits(loop.body)),
        ]
        is_over = " \\/ ".join(ends)
        first = f"Min({rest})" if isinstance(loop, ir.Loop) else f"CHOOSE {y} \\in {rest} : TRUE"
        again = f"LET {x} == {first} IN {operator}({once}, {rest} \\ {{{x}}})"
        body = f"IF {is_over} THEN {outcome} ELSE {again}"
        call = f"{operator}({self._compute((), scope, variables)}, {domain})"
        return f"(LET RECURSIVE {operator}(_, _) {operator}({outcome}, {rest}) == {body} IN {call})"

    def _compute(self, body: Body, scope: VariableNames, variables: list[str]) -> str:
        """The values of the variables afterwards, as `<<TRUE, x, y>>`.

        `<<FALSE>>` is an error, and `<<FALSE, FALSE>>` a false guard.
        """
        if not body:
            return tla_tuple(["TRUE", *(scope.vars[var] for var in variables)])
        statement = body[0]
        rest = body[1:]
        self.numbers.span = statement.span or self.numbers.span
        translate = partial(self.expressions.translate, scope=scope)
        compute = partial(self._compute, variables=variables)
        match statement:
            case ir.Check():
                return f"IF {translate(statement.cond)} THEN {compute(rest, scope)} ELSE <<FALSE>>"
            case ir.Require():
                passed = compute(rest, scope)
                return f"IF {translate(statement.cond)} THEN {passed} ELSE <<FALSE, FALSE>>"
            case ir.LetStmt():
                value = translate(statement.value)
                with self._bind(statement.name) as name:
                    return f"(LET {name} == {value} IN {compute(rest, scope)})"
            case ir.Assign():
                name = self.names.fresh(self.names.vars.get(statement.var, "jumped"))
                value = self._assigned_value(statement, scope)
                scope = scope.assign(statement.var, name)
                return f"(LET {name} == {value} IN {compute(rest, scope)})"
            case ir.IfStmt() | ir.For() if (
                _is_too_wide(statement) if isinstance(statement, ir.For) else rest
            ):
                name, value, scope = self._join(statement, scope)
                result = f"IF {name}[1] THEN {compute(rest, scope)} ELSE {name}"
                return f"(LET {name} == {value} IN {result})"
            case ir.IfStmt():
                then, orelse = compute(statement.then, scope), compute(statement.orelse, scope)
                return f"IF {translate(statement.cond)} THEN {then} ELSE {orelse}"
            case ir.For():  # pragma: no branch (no other kind is left)
                return compute((*self._unroll(statement), *rest), scope)
        raise AssertionError(statement)

    def _apply_assignments(self, body: Body, scope: VariableNames) -> VariableNames:
        """The values of the variables after some assignments, as expressions."""
        for assign in body:
            assert isinstance(assign, ir.Assign)
            scope = scope.assign(assign.var, f"({self._assigned_value(assign, scope)})")
        return scope

    def _unroll(self, loop: ir.For) -> Body:
        """Unrolls a loop over all values of its type, each guarded by membership in the domain."""
        t: Type = loop.domain.type.elem  # type: ignore[attr-defined]
        domain = ir.Local(loop.domain.type, fresh_name("domain"))
        unrolled: list[ir.Stmt] = [ir.LetStmt(domain.name, loop.domain)]
        for value in values(t):
            element = ir.Const(t, value)
            iteration = tuple(_substitute(s, {loop.name: element}) for s in loop.body)
            if is_whole_type(loop.domain):
                unrolled += iteration
            else:
                unrolled.append(ir.IfStmt(apply("in_set", element, domain), iteration, ()))
        return tuple(unrolled)


def _is_too_wide(loop: ir.For) -> bool:
    """Would it have too many statements if unrolled, or have its elements only a guessed range?"""
    t = elem(loop.domain)
    return has_capacities(t) or card(t) * max(1, _count_unrolled(loop.body)) > MAX_UNROLLED


def _list_exits(body: Body) -> list[str]:
    """Like `Loop.exits`, for flags that have become variables."""
    match body:
        case [ir.IfStmt(ir.Apply(op="not", args=[ir.Read(var=flag)]), inner, [])] if (
            ir.FLAG in flag
        ):
            return [flag, *_list_exits(inner)]
    return []


def _read_outcome(name: str, variables: list[str], scope: VariableNames) -> VariableNames:
    for position, var in enumerate(variables, 2):
        scope = scope.assign(var, f"{name}[{position}]")
    return scope


def _count_unrolled(body: Body) -> int:
    """The number of statements, if loops are unrolled."""
    total = len(body)
    for s in body:
        if isinstance(s, ir.For):
            total += (1 if _is_too_wide(s) else card(elem(s.domain))) * _count_unrolled(s.body)
        elif isinstance(s, ir.IfStmt):
            total += _count_unrolled(s.then + s.orelse)
    return total


def _assign_flags(body: Body, flags: Iterable[str]) -> Body:
    """Turns flags into variables, which only the `scope` has."""
    body = subst_in_block(body, {flag: ir.Read(BOOL, flag) for flag in flags})
    return rewrite_statements(
        body,
        lambda s: [
            ir.Assign(s.name, (), ir.Const(BOOL, s.value)) if isinstance(s, ir.SetFlag) else s
        ],
    )


def qualified_action_name(action: Transition) -> str:
    """An action's name after that of its process, since two processes may use the same name."""
    name = f"{action.process}_{action.name}" if action.process else action.name
    return re.sub(r"\W+|_+", "_", name)


def is_whole_type(domain: ir.Expr) -> bool:
    """Whether a domain is the set of all values of a type."""
    return isinstance(domain, ir.Apply) and domain.op == "all"


def format_call(name: str, arguments: list[str]) -> str:
    return f"{name}({', '.join(arguments)})" if arguments else name


def indent(text: str, columns: int) -> str:
    lines = text.rstrip("\n").split("\n")
    return "\n".join(" " * columns + line if line else line for line in lines)


def _let(name: str, value: str, body: str) -> str:
    r"""Returns the conjuncts that give `name` a value, followed by `body`.

    That is `x' = value` for a primed variable, and `\E name \in {value} :` for a new name.
    """
    if name.endswith("'"):
        return f"/\\ {name} = {value}\n{body}"
    return f"/\\ \\E {name} \\in {{{value}}} :\n{indent(body, 6)}"


def _as_guard(cond: str) -> str:
    """Keeps TLC from treating `\\/` or `\\E` in a guard as a choice between steps."""
    return f"TRUE = {cond}" if re.search(r"\\/|=>|\\E", cond) else cond


def _substitute_all(body: Body, env: dict[str, ir.Expr]) -> Body:
    """Replaces locals in statements, until a later iteration binds the same name again."""
    substituted = []
    for statement in body:
        substituted.append(_substitute(statement, env))
        if isinstance(statement, ir.LetStmt | ir.Choose):
            env = {name: value for name, value in env.items() if name != statement.name}
    return tuple(substituted)


def _substitute(statement: ir.Stmt, env: dict[str, ir.Expr]) -> ir.Stmt:
    """Replaces locals in a statement."""
    changes: dict[str, Any] = {}
    for field in fields(statement):
        part = getattr(statement, field.name)
        if isinstance(part, ir.Expr):
            changes[field.name] = subst(part, env)
        elif isinstance(part, tuple) and part and isinstance(part[0], ir.Stmt):
            changes[field.name] = _substitute_all(part, env)
        elif isinstance(part, tuple):
            changes[field.name] = tuple(
                subst(x, env) if isinstance(x, ir.Expr) else x for x in part
            )
    return replace(statement, **changes)
