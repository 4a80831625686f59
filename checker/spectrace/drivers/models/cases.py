"""Sorts the steps of a spec into coverage classes (`cases`), which a bug may tell apart.

When `drive` tests code with a large spec, it prefers the steps whose classes it has seldom met.
Branch coverage is too coarse a guide. `if (t, i) >= (term, index)` has two branches, but code that
gets this order wrong may fail only if `t > term` and `i < index`. Likewise, a forgotten assignment
shows only if it would have changed the variable. Transitions, in turn, are too many to try.

So the class of a step lists, along its way through the action, how the two sides of each comparison
in a condition are related, and how each assigned value is related to the old one. Classes only
steer the guided walks, and no verdict depends on them.
"""

from __future__ import annotations

from collections.abc import Hashable, Sequence
from contextlib import suppress

from spectrace.core.interface.machine import Key, StepTable
from spectrace.core.interface.spec import (
    Env,
    EvaluationError,
    EvaluationScope,
    Value,
    evaluate,
    execute,
    ir,
)
from spectrace.drivers.models.machine import DrivenModel, Label
from spectrace.drivers.models.receivers import bind_message
from spectrace.drivers.models.spec import DrivenSpec

COMPARISONS = ("eq", "ne", "lt", "le", "gt", "ge")
# The tracer leaves out loops and sends, and looks into branches that are not taken. So it may meet
# an undefined operation or an unbound name.
OFF_THE_PATH = (EvaluationError, KeyError)


def find_case(spec: DrivenModel, source: Key, label: Label) -> Hashable:
    """The case of a step from the state `source`. TLA+ and faults have one for each label."""
    is_written = label.signature.kind in ("action", "handler") and not label.is_forged
    if not isinstance(spec, DrivenSpec) or not is_written or label.is_beyond:
        return label
    step = spec.table.labels[label.number]
    action = spec.instance.actions[step.action]
    env = dict(step.choices) | bind_message(action, label)
    tracer = _Tracer(env, EvaluationScope(spec.instance, _LazyState(spec.table, source)))
    with suppress(*OFF_THE_PATH):
        tracer.run(action.body)
    return (step.action, *tracer.relations)


class _LazyState(dict[str, Value]):
    """Unpacks only the variables that are read. The network is large, and seldom among them."""

    def __init__(self, table: StepTable, key: Key) -> None:
        self._readers = table.readers
        self._key = key

    def __missing__(self, name: str) -> Value:
        return self.setdefault(name, self._readers[name](self._key))


class _Tracer:
    """Runs an action whose choices are given in `env`, and notes the relations."""

    def __init__(self, env: Env, scope: EvaluationScope) -> None:
        self.env = env
        self.scope = scope
        self.relations: list[Hashable] = []

    def run(self, block: Sequence[ir.Stmt]) -> None:
        for statement in block:
            match statement:
                case ir.Require():
                    self._test(statement.cond)
                case ir.IfStmt():
                    if self._test(statement.cond):
                        self.run(statement.then)
                    else:
                        self._note_skipped(statement.then)
                        self.run(statement.orelse)
                case ir.LetStmt():
                    self.env[statement.name] = evaluate(statement.value, self.env, self.scope)
                case ir.SetFlag():
                    self.env[statement.name] = statement.value
                case ir.Loop():
                    elements = evaluate(statement.domain, self.env, self.scope)
                    for x in sorted(elements):
                        if any(self.env[flag] for flag in statement.exits):
                            break
                        self.run(list(statement.list_rounds([x])))
                case ir.Assign():
                    self.scope.state[statement.var] = self._try_assignment(statement)

    def _note_skipped(self, block: Sequence[ir.Stmt]) -> None:
        """Code that wrongly takes a branch fails only if that branch changes something."""
        for statement in block:
            if isinstance(statement, ir.Assign):
                with suppress(*OFF_THE_PATH):
                    self._try_assignment(statement)

    def _try_assignment(self, statement: ir.Assign) -> Value:
        new = execute(statement, self.env, self.scope).state[statement.var]
        self.relations.append(_relate(self.scope.state[statement.var], new))
        return new

    def _test(self, condition: ir.Expr) -> bool:
        if isinstance(condition, ir.If):  # also `and` and `or`
            return self._test(condition.then if self._test(condition.cond) else condition.orelse)
        if isinstance(condition, ir.Apply) and condition.op in COMPARISONS:
            left, right = (evaluate(side, self.env, self.scope) for side in condition.args)
            self.relations.append(_relate(left, right))
        holds = bool(evaluate(condition, self.env, self.scope))
        self.relations.append(holds)
        return holds


def _relate(left: Value, right: Value) -> Hashable:
    """Describes how two values differ, without the values themselves.

    For example, 3 and 5 give the same result as 0 and 1. Maps and tuples are related part by part.
    """
    if left == right:
        return "equal"
    if type(left) is not type(right):
        return type(left).__name__, type(right).__name__  # such as `none` and a number
    if isinstance(left, int | frozenset):
        return (left < right, left > right)
    if isinstance(left, dict):
        return frozenset(_relate(left[key], right[key]) for key in dict.keys(right))
    if type(left) is tuple:
        return (_relate(len(left), len(right)), *dict.fromkeys(map(_relate, left, right)))
    return "different"
