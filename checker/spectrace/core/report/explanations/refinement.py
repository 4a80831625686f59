"""Explains a refinement violation: why no action of the abstract spec matches a step.

A refinement maps each state to one of the abstract spec. It is violated by a step whose mapped
states differ, although no abstract action leads from the first to the second. The author usually
meant one particular action, so the report shows how close each has come.

Each abstract action is run without its guards, from the mapped state before the step. Every result
is a *near miss*, and the best has the fewest differences from the mapped state after the step. The
report gives the guard that forbids it, or else the values that it leads to instead.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.engines.results import State, Step, Trace
from spectrace.core.report.changes import StateChange
from spectrace.core.report.display import Display
from spectrace.core.report.explanations.explain import Explainer
from spectrace.core.report.explanations.liveness import format_fairness
from spectrace.core.report.explanations.reasons import format_pairs
from spectrace.core.report.explanations.stuck import obstacle, run
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import Env, EvaluationScope, successors
from spectrace.core.spec.semantics.refinement import find_broken_fairness, map_state
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.operators.table import TRUE

MAX_DIFFERENCES = 3  # that are shown for one abstract action


@dataclass(frozen=True)
class RefinementMismatch:
    """The last step of a counterexample, mapped to the abstract spec."""

    name: str
    """The name of the refinement."""
    before: State | None
    """None if it is the initial state that the abstract spec does not allow."""
    after: State
    changes: list[StateChange]
    actions: list[tuple[str, str]]
    """For each abstract action, the label of its closest step and why that does not match."""


@dataclass(frozen=True)
class _NearMiss:
    """An abstract step, which may ignore guards, compared with the mapped step."""

    label: str
    differences: list[StateChange]
    """From the state that this step leads to (`old`) to the mapped one (`new`)."""
    false_guard: str

    @property
    def distance(self) -> tuple[int, bool]:
        return len(self.differences), bool(self.false_guard)

    @property
    def why(self) -> str:
        if self.false_guard:
            return self.false_guard
        values = format_pairs((c.path, c.old) for c in self.differences[:MAX_DIFFERENCES])
        more = " …" if len(self.differences) > MAX_DIFFERENCES else ""
        return f"leads to {values}{more}"


def find_refinement_mismatch(
    instance: Instance, name: str, trace: Trace
) -> RefinementMismatch | None:
    """Why the end of a trace violates the refinement `name`.

    Returns None if there is no such refinement, and for a lasso (see `explain_abstract_fairness`).
    """
    refinement = next((r for r in instance.refinements if r.name == name), None)
    if refinement is None or trace.loop is not None:
        return None
    abstract = refinement.abstract
    display = Display(abstract)
    after = map_state(instance, refinement, trace.states[-1])
    if not trace.steps:
        initial = next(iter(initial_states(abstract)), after)
        return RefinementMismatch(name, None, after, display.changes(initial, after), [])

    before = map_state(instance, refinement, trace.states[-2])
    closest = []
    with suppress(TimeLimitExceeded):  # then the remaining actions are omitted
        for action in abstract.actions:
            misses = _find_near_misses(abstract, action, before, after)
            if best := min(misses, key=lambda miss: miss.distance, default=None):
                closest.append(best)
    closest.sort(key=lambda miss: miss.distance)
    actions = [(miss.label, miss.why) for miss in closest]
    return RefinementMismatch(name, before, after, display.changes(before, after), actions)


def explain_abstract_fairness(instance: Instance, name: str, trace: Trace) -> str:
    """Which fairness condition of the abstract spec a lasso violates."""
    refinement = next(r for r in instance.refinements if r.name == name)
    condition = find_broken_fairness(instance, refinement, trace.states[trace.loop :])[0]
    is_intermittent = condition.strong and trace.loop != len(trace)
    when = "infinitely often" if is_intermittent else "from then on"
    fairness = format_fairness(Display(refinement.abstract), condition)
    return f"{name} requires `{fairness}`: that action is enabled {when}, but never taken."


def _find_near_misses(
    abstract: Instance, action: Transition, before: State, after: State
) -> Iterator[_NearMiss]:
    """Yields every step that an action could take from `before` if it had no guards."""
    explainer = Explainer(abstract)
    display = explainer.display
    unguarded = replace(action, body=tuple(_remove_guards(action.body)))
    for outcome in successors(abstract, unguarded, before):
        if outcome.state is None:
            continue
        step = Step(action.name, action.kind, action.process, outcome.choices, None, (), before)
        guard = _first_false_guard(explainer, action, before, dict(outcome.choices))
        yield _NearMiss(display.label(step, before), display.changes(outcome.state, after), guard)


def _remove_guards(body: tuple[ir.Stmt, ...]) -> Iterator[ir.Stmt]:
    for statement in body:
        match statement:
            case ir.Require():
                continue
            case ir.Choose():
                yield replace(statement, where=TRUE)
            case ir.IfStmt():
                then = tuple(_remove_guards(statement.then))
                orelse = tuple(_remove_guards(statement.orelse))
                yield replace(statement, then=then, orelse=orelse)
            case ir.Loop():
                yield replace(statement, body=tuple(_remove_guards(statement.body)))
            case _:
                yield statement


def _first_false_guard(explainer: Explainer, action: Transition, state: State, choices: Env) -> str:
    """Describes the guard that disables an action with these choices; empty if none does."""
    body = tuple(_fix_choices(action.body, choices))
    arguments = {name: choices[name] for name, _ in action.params}
    for end in run(body, arguments, EvaluationScope(explainer.instance, state)):
        if end.kind == "blocked":
            return obstacle(explainer, end)
    return ""


def _fix_choices(body: tuple[ir.Stmt, ...], choices: Env) -> Iterator[ir.Stmt]:
    """Replaces each `choose` by its value in `choices`."""
    for statement in body:
        match statement:
            case ir.Choose() if statement.name in choices:
                value = ir.Const(statement.type, choices[statement.name])
                yield ir.LetStmt(statement.name, value, span=statement.span)
                yield ir.Require(statement.where, span=statement.span)
            case ir.IfStmt():
                then = tuple(_fix_choices(statement.then, choices))
                orelse = tuple(_fix_choices(statement.orelse, choices))
                yield replace(statement, then=then, orelse=orelse)
            case _:
                yield statement
