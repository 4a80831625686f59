"""Replays the traces, violations and errors that an engine found with the reference interpreter.

The engines that search are compiled and optimised, and find little more than a list of states. The
reference interpreter (spec/semantics/) is the plain evaluator that defines the language. Replaying
with it recovers the action, choices and messages of each step, and keeps a bug in an engine from
being reported as a bug in the spec: what it does not confirm raises `Disagreement`.

An *outcome* is one way in which an action can run in a state. It has the next state, or else an
evaluation error (its `fault`). The *bound* is the state constraint of the instance.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from itertools import islice

from spectrace.core.base.errors import Disagreement as Disagreement
from spectrace.core.engines.results import LocatedError, State, Step, Trace
from spectrace.core.spec.semantics.bounds import is_within_bound
from spectrace.core.spec.semantics.initial import initial_states, is_initial_state
from spectrace.core.spec.semantics.interpreter import (
    ActionOutcome,
    EvaluationError,
    EvaluationScope,
    evaluate,
    render,
    successors,
)
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.model import Property

MAX_OVERFLOWS = 200  # of the steps from one state; any need that they miss shows in the next round
MAX_INITIAL = 10_000  # the most initial states that the reference interpreter enumerates


def outcomes(instance: Instance, state: State) -> Iterator[tuple[Transition, ActionOutcome]]:
    """Every outcome of every action in a state."""
    for action in instance.actions:
        for outcome in successors(instance, action, state):
            yield action, outcome


def as_step(action: Transition, outcome: ActionOutcome) -> Step:
    assert outcome.state is not None
    return Step(
        action.name,
        action.kind,
        action.process,
        outcome.choices,
        outcome.received,
        outcome.sent,
        outcome.state,
    )


def next_states(instance: Instance, state: State) -> list[State]:
    """The targets of all steps from a state."""
    return [outcome.state for _, outcome in outcomes(instance, state) if outcome.state is not None]


def extend_trace(
    instance: Instance, trace: Trace, name: str, violates: Callable[[State], bool]
) -> Trace:
    """Appends the first step whose target `violates` a property. Raises Disagreement."""
    last = trace.states[-1]
    for action, outcome in outcomes(instance, last):
        if outcome.state is not None and violates(outcome.state):
            return Trace(trace.initial, (*trace.steps, as_step(action, outcome)))
    raise Disagreement(f"no step violates {name} in {format_state(last)}")


def _replay_step(instance: Instance, before: State, after: State, action: int | None) -> Step:
    """The step between two states (of this action, if given). Raises Disagreement."""
    candidates = instance.actions if action is None else [instance.actions[action]]
    for a in candidates:
        for outcome in successors(instance, a, before):
            if outcome.state == after:
                return as_step(a, outcome)
    raise Disagreement(
        f"no step of {', '.join(a.name for a in candidates)} leads from {format_state(before)} to "
        f"{format_state(after)}"
    )


def replay_trace(
    instance: Instance, states: Sequence[State], actions: Sequence[int | None] = ()
) -> Trace:
    """Returns the trace through these states, from an initial one. Raises Disagreement.

    actions: the index of the action of each step, where it is known.
    """
    if not any(s == states[0] for s in initial_states(instance)):
        raise Disagreement(f"the instance does not start in {format_state(states[0])}")
    return replay_steps(instance, states, actions)


def replay_steps(
    instance: Instance, states: Sequence[State], actions: Sequence[int | None] = ()
) -> Trace:
    """The steps through these states; the first need not be an initial one.

    Raises Disagreement.
    """
    taken = actions or [None] * (len(states) - 1)
    transitions = zip(states, states[1:], taken, strict=False)
    steps = [_replay_step(instance, before, after, action) for before, after, action in transitions]
    return Trace(states[0], tuple(steps))


def can_list_initial_values(instance: Instance) -> bool:
    """Can the reference interpreter list the initial values of each variable in a moment?"""
    from spectrace.core.spec.instantiate.folding import estimate_work  # a cached `holds` needs none

    return sum(estimate_work(variable.init) for variable in instance.vars.values()) < MAX_INITIAL


def confirm_trace(instance: Instance, trace: Trace) -> None:
    """Raises Disagreement unless replayed steps begin in an initial state and keep to the bound."""
    if can_list_initial_values(instance) and not is_initial_state(instance, trace.initial):
        raise Disagreement(f"the instance does not start in {format_state(trace.initial)}")
    for state in trace.states:
        if not is_within_bound(instance, state):
            raise Disagreement(f"the bound cuts the state {format_state(state)}")


def format_state(state: State) -> str:
    return ", ".join(f"{n} = {render(v)}" for n, v in state.items())


# violations


def evaluate_property(
    instance: Instance, prop: Property, state: State, after: State | None = None
) -> bool | EvaluationError:
    """The value of a property in a state or on a step, or the error that it raises."""
    try:
        return bool(evaluate(prop.expr, {}, EvaluationScope(instance, state, after)))
    except EvaluationError as fault:
        return fault


def find_errors(
    instance: Instance, state: State, prop: Property | None = None
) -> list[LocatedError]:
    """The evaluation errors in a state: of a property, or of the actions."""
    if prop is None:
        faults = filter(None, (outcome.fault for _, outcome in outcomes(instance, state)))
        errors = [(fault.text, fault) for fault in faults]
    else:
        targets = next_states(instance, state) if prop.kind == "step" else [state]
        values = (evaluate_property(instance, prop, state, target) for target in targets)
        errors = [(f"{prop.name}: {x.text}", x) for x in values if isinstance(x, EvaluationError)]
    return [LocatedError(text, instance.model.place(x.node), x.kind) for text, x in errors]


def find_needs(instance: Instance, state: State) -> dict[str, int]:
    """Returns the capacities that the steps and properties of a state outgrow, with their needs."""
    needed: dict[str, int] = {}
    needs = filter(None, (error.needs for error in _list_all_errors(instance, state)))
    for need in islice(needs, MAX_OVERFLOWS):
        for name, size in need.items():
            needed[name] = max(size, needed.get(name, size), key=abs)
    return needed


def _list_all_errors(instance: Instance, state: State) -> Iterator[EvaluationError]:
    """The evaluation errors of all steps and properties in a state."""
    targets = [state]
    for _, outcome in outcomes(instance, state):
        if outcome.fault:
            yield outcome.fault
        if outcome.state is not None:
            targets.append(outcome.state)
    # `asked` yields all that a search evaluates in each state, such as invariants and the bound.
    expressions = [*(prop.expr for prop, _ in instance.asked()), *instance.view]
    evaluations = [(e, EvaluationScope(instance, state)) for e in expressions]
    for prop in instance.properties:
        if prop.kind == "step":
            evaluations += [(prop.expr, EvaluationScope(instance, state, s)) for s in targets]
    for expr, scope in evaluations:
        try:
            evaluate(expr, {}, scope)
        except EvaluationError as error:
            yield error


def is_deadlock(instance: Instance, state: State) -> bool:
    """Is the state a deadlock: only faults can happen, and it is not terminal?"""
    own = (action for action in instance.actions if action.is_own)
    targets = (outcome.state for action in own for outcome in successors(instance, action, state))

    def counts(target: State | None) -> bool:
        if target is None or not (
            instance.model.is_idle_stuck and is_within_bound(instance, target)
        ):
            return True
        return instance.has_progressed(state, target)

    enabled = any(map(counts, targets))
    return not enabled and not evaluate(instance.terminal, {}, EvaluationScope(instance, state))
