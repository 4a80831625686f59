"""Explains why an action of a `.spec` is disabled in a state, or where it has an evaluation error.

The report of a deadlock and the explorer list, for each action, the guard that is false and the
values in it. The report of an evaluation error, a fault in the names here, shows the operands of
the operation that fails.

A run of an action is one execution of its body, for one choice of its arguments, its message and
each `choose`. The reference interpreter yields only the runs that succeed. This module follows the
control flow itself, to see where the others end. `env` has the values of the local names, and
`world` the state as the run has changed it so far.

The fault model is something else: the crashes, losses and Byzantine processes that an instance
declares. It adds guards that have no source text, so these get fixed descriptions.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping
from contextlib import suppress

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.source import Span, line_name
from spectrace.core.engines.results import State, Step
from spectrace.core.report.display import Display
from spectrace.core.report.explanations.connections import OTHER_CONNECTION, describe_guard
from spectrace.core.report.explanations.explain import Explainer, leaf_operands, operands
from spectrace.core.report.explanations.reasons import BlockedAction, Pairs, format_pairs, snippet
from spectrace.core.spec.semantics.interpreter import (
    Env,
    EvaluationError,
    EvaluationScope,
    consume_message,
    deliverable_messages,
    evaluate,
    execute,
    list_arguments,
    list_options,
    list_parameters,
    split_first_round,
    successors,
)
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.values import Rec, Value

MAX_REASONS = 4  # for one action
MAX_WORK = 1_000_000  # for the guards of a cycle, in the units of base/meter.py


@dataclass(frozen=True)
class FaultReport:
    """The circumstances of an evaluation error."""

    where: str
    """The step or property in which it occurs."""
    span: Span | None
    values: Pairs
    """The operands of the operation that fails."""
    fits: str = ""
    """The type that a value is outside of, if that is the error."""


@dataclass(frozen=True)
class RunEnd:
    """Where one run of an action ends."""

    kind: str
    """One of "done", "blocked", "fault" and "nothing to receive"."""
    statement: ir.Stmt | None
    env: Env
    world: EvaluationScope
    fault: EvaluationError | None = None
    received: Rec | None = None


# ── running an action ──


def run_action(
    instance: Instance, action: Transition, state: State, given: Mapping[str, Value] | None = None
) -> Iterator[tuple[Env, RunEnd]]:
    """Runs an action with all arguments and messages. Yields the arguments and end of each run.

    given: some parameters and fields of the message, by their names in the spec.
    """
    given = given or {}
    world = EvaluationScope(instance, state)
    fixed = {x: given[ir.base_name(x)] for x, _ in action.params if ir.base_name(x) in given}
    drawn = (env for _, env in list_parameters(instance, action, state))
    for env in list_arguments(instance, action, state, fixed) if fixed else drawn:
        arguments = {name: env[name] for name, _ in action.params}
        for end in _run_with_arguments(instance, action, env, world, given):
            yield arguments, end


def _run_with_arguments(
    instance: Instance,
    action: Transition,
    env: Env,
    world: EvaluationScope,
    given: Mapping[str, Value],
) -> Iterator[RunEnd]:
    if action.receive is None:
        yield from run(action.body, env, world)
        return
    declaration = instance.messages[action.receive.message]
    messages = [
        message
        for message in deliverable_messages(world, declaration, env.get("self"))
        if all(given.get(n, x) == x for (n, _), x in zip(declaration.full.fields, message.values))
    ]
    if not messages:
        yield RunEnd("nothing to receive", None, env, world)
    for message in messages:
        fields = dict(zip(action.receive.fields, message.values, strict=False))
        if action.receive.sender:
            fields[action.receive.sender] = message.values[-1]
        after_receiving = EvaluationScope(instance, consume_message(world, declaration, message))
        for end in run(action.body, {**env, **fields}, after_receiving):
            yield replace(end, received=message)


def run(body: tuple[ir.Stmt, ...], env: Env, world: EvaluationScope) -> Iterator[RunEnd]:
    """Runs statements, branching at each `choose`, and yields the end of each run."""
    while body:
        statement, body = body[0], body[1:]
        try:
            match statement:
                case ir.Require():
                    if not evaluate(statement.cond, env, world):
                        yield RunEnd("blocked", statement, env, world)
                        return
                case ir.LetStmt():
                    env = {**env, statement.name: evaluate(statement.value, env, world)}
                case ir.SetFlag():
                    env = {**env, statement.name: statement.value}
                case ir.Loop():
                    body = split_first_round(statement, env, world) + body
                case ir.Assign() | ir.Send() | ir.ForAll():
                    world = execute(statement, env, world)
                case ir.IfStmt():
                    is_true = evaluate(statement.cond, env, world)
                    body = (statement.then if is_true else statement.orelse) + body
                case ir.Choose():
                    yield from _run_choices(statement, body, env, world)
                    return
        except EvaluationError as error:
            yield RunEnd("fault", statement, env, world, error)
            return
    yield RunEnd("done", None, env, world)


def _run_choices(
    choose: ir.Choose, rest: tuple[ir.Stmt, ...], env: Env, world: EvaluationScope
) -> Iterator[RunEnd]:
    candidates = [{**env, choose.name: value} for value in list_options(choose, env, world)]
    allowed = [candidate for candidate in candidates if evaluate(choose.where, candidate, world)]
    if not allowed:
        yield RunEnd("blocked", choose, env, world)
    for candidate in allowed:
        yield from run(rest, candidate, world)


# ── describing where a run ends ──


def obstacle(explainer: Explainer, end: RunEnd) -> str:
    """Why a run is blocked, in one line."""
    if end.statement is None or end.statement.span is None:  # a guard from the fault model
        return "the process has stopped, the fault's budget is used up, or the fault has no target"
    return _join_guard(*_describe_guard(explainer, end))


def _describe_guard(explainer: Explainer, end: RunEnd) -> tuple[str, str]:
    """The `require` or `choose` that blocks a run, and the values in it."""
    guard = end.statement
    assert guard is not None and guard.span
    line = f"line {line_name(guard.span.line)}"
    if isinstance(guard, ir.Choose):
        return f"{line}: nothing to choose in `{snippet(explainer.source, guard.span)}`", ""
    assert isinstance(guard, ir.Require)
    if guard.span.empty:  # the test of a program counter, which a `steps` block generates
        counters = [e for e in operands(guard.cond) if not isinstance(e, ir.Const)]
        values = [pair for e in counters for pair in explainer.place(e, end.env, end.world)]
        return f"{line}: it is not the next step", format_pairs(values)
    reason = explainer.condition(guard.cond, end.env, end.world)
    claims = ", and ".join(leaf.claim for leaf in reason.leaves())
    return f"{line}: {claims}", format_pairs(reason.leaf_values())


def _join_guard(guard: str, values: str) -> str:
    return f"{guard}, as {values}" if values else guard


@dataclass(frozen=True)
class _ErrorSite:
    """An evaluation error, the step or property in which it occurs, and its context."""

    where: str
    error: EvaluationError
    env: Env
    world: EvaluationScope


class StuckStateExplainer:
    """Explains a state that has a deadlock or an evaluation error."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.display = Display(instance)
        self.explainer = Explainer(instance)

    # ── deadlocks ──

    def blocked(self, state: State) -> list[BlockedAction]:
        """Why each action is disabled in a state."""
        unique = {}
        own = (x for x in self.instance.actions if x.is_own)
        is_stuck = not any(next(successors(self.instance, x, state), None) for x in own)
        for action in (x for x in self.instance.actions if not (x.is_implicit or x.is_forged)):
            rows = self._explain_action(action, state)
            if is_stuck and next(successors(self.instance, action, state), None):
                name = ir.base_name(action.name)
                rows = iter([BlockedAction([], name, "possible, but no fault ends a deadlock")])
            for row in rows:
                unique[row.label, row.why] = row
        return list(unique.values())

    def blocked_throughout(self, states: list[State]) -> list[BlockedAction]:
        """The guards that stop a process in all these states, with their values in the first."""
        rows: list[BlockedAction] = []
        with suppress(WorkLimitExceeded), Meter(MAX_WORK).running():
            for action in (x for x in self.instance.actions if x.is_own):
                lasting = set.intersection(*(self._list_stops(action, x) for x in states))
                rows += self._explain_action(action, states[0], lasting)
        return rows

    def _list_stops(self, action: Transition, state: State) -> set[tuple[Value, Span]]:
        """The processes that cannot take an action, each with the written guards that stop it."""
        ends = [(x.get("self"), end) for x, end in run_action(self.instance, action, state)]
        enabled = {identity for identity, end in ends if end.kind == "done"}
        guards = ((x, end.statement) for x, end in ends if x not in enabled)
        return {(identity, guard.span) for identity, guard in guards if guard and guard.span}

    def _explain_action(
        self, action: Transition, state: State, only: Container[object] | None = None
    ) -> Iterator[BlockedAction]:
        """Merges the processes that have the same reason, and limits the rows for each guard."""
        processes: dict[str, dict[str, list[str]]] = {}  # by guard, then by the values in it
        for identity, guard, values in self._find_false_guards(action, state, only):
            names = processes.setdefault(guard, {}).setdefault(values, [])
            name = self.display.process(action.process, identity)
            if name and name not in names:
                names.append(name)
        action_name = ir.base_name(action.name)
        for guard, by_values in processes.items():
            rows = [
                BlockedAction(_abbreviate(action, names), action_name, _join_guard(guard, values))
                for values, names in by_values.items()
            ]
            yield from _limit_rows(rows, MAX_REASONS if action.process else 1)

    def _find_false_guards(
        self, action: Transition, state: State, only: Container[object] | None
    ) -> Iterator[tuple[Value, str, str]]:
        """For each blocked run: the identity of the process, the guard, and the values in it."""
        for arguments, end in run_action(self.instance, action, state):
            identity = arguments.get("self")
            if only is not None and (identity, end.statement and end.statement.span) not in only:
                continue
            if end.kind == "nothing to receive":
                assert action.receive
                where = "at the head of a channel" if self.instance.has_channels else "to receive"
                yield identity, f"no {action.receive.message} {where}", ""
            elif end.kind == "blocked" and end.statement and end.statement.span:
                yield identity, *_describe_guard(self.explainer, end)
            elif end.kind == "blocked" and action.ends:
                # Each number of a connection has a run, and all but one stop at the same guard.
                if (why := describe_guard(action, end.statement)) != OTHER_CONNECTION:
                    yield identity, why, ""
            elif end.kind == "blocked":
                yield identity, self._describe_fault_guard(action, end.statement), ""

    def _describe_fault_guard(self, action: Transition, guard: ir.Stmt | None) -> str:
        """Describes a guard that the fault model has generated, which has no source text."""
        if action.kind == "byzantine":
            if self.instance.network == "set":
                return "it is not Byzantine, or has already sent this"
            return "it is Byzantine, or no sender of this message is"
        if action.kind not in ("action", "handler"):
            return "the budget of this fault is used up, or it has nothing to act on"
        is_split = any(x.is_forged and x.span == action.span for x in self.instance.actions)
        if is_split and guard is action.body[0]:
            return "nobody is obliged to receive a forged message"
        conditions = operands(guard.cond) if isinstance(guard, ir.Require) else []
        variables = {e.var for e in conditions if isinstance(e, ir.Read)}
        return "it is Byzantine" if f"byzantine {action.process}" in variables else "it has stopped"

    # ── evaluation errors ──

    def fault(self, state: State, text: str, place: str | None) -> FaultReport | None:
        """Reproduces the evaluation error that an engine has reported for a state.

        `text` and `place` are the engine's message and source location. Without an exact match, it
        takes the first error whose message is part of `text`. Returns None if there is none.
        """
        sites = [*self._errors_in_actions(state), *self._errors_in_properties(state)]
        for site in sites:
            if site.error.text == text and self.instance.model.place(site.error.node) == place:
                return self._report(site)
        return next((self._report(site) for site in sites if site.error.text in text), None)

    def _report(self, site: _ErrorSite) -> FaultReport:
        node = site.error.node
        values: dict[str, str] = {}
        for operand in operands(node):
            for e in (operand, *leaf_operands(operand)):
                values.update(self.explainer.value(e, site.env, site.world))
        expected_type = ""
        if isinstance(node, ir.Fit) and node.type != types.BOOL:
            expected_type = types.show(node.type)
        return FaultReport(site.where, node.span, tuple(values.items()), expected_type)

    def _errors_in_actions(self, state: State) -> Iterator[_ErrorSite]:
        for action in self.instance.actions:
            for arguments, end in run_action(self.instance, action, state):
                if end.fault:
                    choices = tuple((name, end.env[name]) for name in arguments)
                    step = Step(
                        action.name, action.kind, action.process, choices, end.received, (), state
                    )
                    yield _ErrorSite(self.display.label(step, state), end.fault, end.env, end.world)

    def _errors_in_properties(self, state: State) -> Iterator[_ErrorSite]:
        world = EvaluationScope(self.instance, state)
        for prop in self.instance.properties:
            if prop.kind == "step":
                continue
            try:
                evaluate(prop.expr, {}, world)
            except EvaluationError as error:
                yield _ErrorSite(f"the {prop.kind} {prop.name}", error, {}, world)


def _abbreviate(action: Transition, names: list[str]) -> list[str]:
    """Replaces a long list of all processes of a kind by `each Node`."""
    total = next((types.card(t) for name, t in action.params if name == "self"), 0)
    return [f"each {action.process}"] if len(names) == total > MAX_REASONS else names


def _limit_rows(rows: list[BlockedAction], limit: int) -> list[BlockedAction]:
    """Keeps the first rows. The last one says how many were omitted."""
    omitted = len(rows) - limit
    if omitted <= 0:
        return rows
    last = rows[limit - 1]
    return [*rows[: limit - 1], replace(last, why=f"{last.why}; and {omitted} more like it")]
