"""Reads the checker's traces for a simulation, and says how they end."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from itertools import pairwise
from typing import Any

from spectrace.core.interface.diagrams import as_dict, behaviour_from_itf
from spectrace.core.interface.errors import BindError, Disagreement, UsageError
from spectrace.core.interface.loading import with_faults
from spectrace.core.interface.runtime import Meter, WorkLimitExceeded
from spectrace.core.interface.search import (
    Obstacle,
    Result,
    Step,
    Trace,
    Verdict,
    as_step,
    confirm_no_way_back,
    evaluate_property,
    follow_actions,
    is_deadlock,
    outcomes,
    report_liveness_violation,
    with_unlimited_capacities,
)
from spectrace.core.interface.spec import (
    FAULT_VARIABLES,
    ActionOutcome,
    EvaluationError,
    Instance,
    Model,
    State,
    Transition,
    Value,
    bind,
    find_declaration,
    ir,
    is_initial_state,
    replay_action,
    sizes_of,
)
from spectrace_impl.records.itf import LINES

STEP_WORK = 5_000_000  # units of the interpreter to find one step, which take several seconds
RECOVERY_WORK = 1_000_000  # to search all that can follow a trace
SAME_FLAGS = "give the -i and -D of the command that wrote it"


def choose_sizes(
    model: Model, itf: dict[str, Any], instance: str | None, sizes: Mapping[str, Value]
) -> tuple[str | None, dict[str, Value]]:
    """The instance and sizes of a trace, as far as the user has named no others."""
    meta = as_dict(itf.get("#meta"))
    named = str(meta.get("instance"))
    written = as_dict(meta.get("sizes"))
    written = {x: n for x, n in written.items() if x in model.params or x in model.sorts}
    if instance not in (None, named):  # where the two instances differ, that may be the fix
        old, new = (_find_sizes(model, name) for name in (named, instance))
        written = {x: n for x, n in written.items() if old.get(x) == new.get(x)}
    return instance or (named if named in model.instances else None), {**written, **sizes}


def _find_sizes(model: Model, name: str) -> dict[str, Value]:
    with suppress(BindError):  # it has no such instance, or that needs -D
        return sizes_of(model, find_declaration(model, name), {})
    return {}


def read_trace(
    model: Model, name: str, sizes: Mapping[str, Value], itf: dict[str, Any]
) -> tuple[Instance, Trace, Obstacle | None]:
    """Returns the steps of an ITF object, up to one that is not possible. Raises UsageError.

    If the instance does not have the states of the trace, it follows the actions.
    """
    if not itf["states"]:
        raise UsageError("it has no states")
    metas = [as_dict(state.get("#meta")) for state in itf["states"]]
    if LINES in metas[0]:
        raise UsageError("it is the record of a run", "`spectrace validate` tries it on a spec")
    # Variables such as `crashes Server` tell of the faults that `--faults` has added.
    faults = [
        f"{kind}{f'({target})' if target else ''} <= {len(itf['states'])}"
        for kind, word in FAULT_VARIABLES.items()
        for target in ("", *model.processes, *model.messages)
        if f"{word} {target}".strip() in itf["states"][0].keys() - model.vars.keys()
    ]
    instances = [with_unlimited_capacities(bind(model, name, dict(sizes)))]
    if as_dict(itf.get("#meta")).get("instance") in (None, name):
        with suppress(BindError):  # an edited spec may have another network
            widened = bind(with_faults(model, name, faults), name, dict(sizes))
            instances.append(with_unlimited_capacities(widened))
    # Only the actions of a cycle on new connections show whether it still closes.
    is_renewed = "repeats" in as_dict(itf.get("#meta"))
    for instance in () if is_renewed else instances:  # a deadlock may need the budgets used up
        try:
            return instance, _read_steps(instance, itf), None
        except UsageError:
            if instance is instances[-1] and not any("event" in x for x in metas):
                raise
    for instance in instances:
        trace, obstacle = follow_actions(instance, itf)
        if not (obstacle and obstacle.is_fault):
            break
    return instance, trace, obstacle


def _read_steps(instance: Instance, itf: dict[str, Any]) -> Trace:
    states, _, loop = behaviour_from_itf(instance, itf)
    if missing := [x for state in states for x in instance.vars if x not in state]:
        raise UsageError(f"it lacks the variable `{missing[0]}`", SAME_FLAGS)
    if not is_initial_state(instance, states[0]):
        raise UsageError(f"the instance {instance.name} does not start in its state 0", SAME_FLAGS)
    if loop is not None and loop < len(states) - 1:
        states.append(states[loop])
    steps: list[Step] = []
    for number, (before, after) in enumerate(pairwise(states), 1):
        fitting = (as_step(a, x) for a, x in outcomes(instance, before) if x.state == after)
        try:
            with Meter(STEP_WORK).running():
                step = next(fitting, None)
        except WorkLimitExceeded:
            raise UsageError(f"step {number} has too many choices to find its own") from None
        if step is None and before == after:  # other tools write stuttering steps
            loop = loop - 1 if loop and loop > len(steps) else loop
            continue
        if step is None:
            raise UsageError(f"the instance {instance.name} cannot take step {number}", SAME_FLAGS)
        steps.append(step)
    return Trace(states[0], tuple(steps), loop=loop)


def has_fault(trace: Trace | None) -> bool:
    return any(step.kind not in ("action", "handler") for step in trace or ())


def list_alike(
    instance: Instance, state: State, step: Step
) -> Iterator[tuple[Transition, ActionOutcome]]:
    """Yields the outcomes in a state that have the action, choices and message of a step."""
    for action in instance.actions:
        if (action.name, action.process) == (step.action, step.process):
            for outcome in replay_action(instance, action, state, step.binders, step.received):
                if (outcome.choices, outcome.received) == (step.binders, step.received):
                    yield action, outcome


def find_action(instance: Instance, before: State, step: Step) -> Transition:
    """Which of the handlers of a message has taken a step?"""
    alike = list(list_alike(instance, before, step))
    return max(alike, key=lambda x: (x[1].state or before, x[1].sent) == (step.state, step.sent))[0]


def add_failing_step(instance: Instance, trace: Trace) -> Trace:
    """The trace of an evaluation error ends before the step that has it."""
    last = trace.states[-1]
    for action, outcome in outcomes(instance, last):
        is_real = outcome.fault and outcome.fault.kind not in (
            ir.ErrorKind.OVERFLOW,
            ir.ErrorKind.NETWORK_FULL,
        )
        if is_real and action.kind != "byzantine":
            step = as_step(action, replace(outcome, state=last))
            return Trace(trace.initial, (*trace.steps, step))
    return trace


def still_fails(instance: Instance, trace: Trace, name: str) -> bool:
    """Does a trace with added steps violate this property, or else end in an error or a hang?"""
    if named := [x for x in instance.properties if x.name == name]:  # a refinement may have two
        return any(
            evaluate_property(instance, prop, *states) is not True
            for prop in named
            for states in (pairwise(trace.states) if prop.kind == "step" else zip(trace.states))
        )
    has_error = add_failing_step(instance, trace) is not trace
    return has_error or judge_end(instance, trace, name) is not None


def judge_end(instance: Instance, trace: Trace, suspect: str) -> Result | None:
    """Returns the violation of liveness or the deadlock with which a trace ends, if any.

    A `recoverable` property takes a search, so it is tried only if it is the `suspect`.
    """
    result = Result(Verdict.DEADLOCK, trace=trace)
    for prop in instance.temporal:
        with suppress(Disagreement, EvaluationError):
            if trace.loop is not None:
                applies = prop.kind != "recoverable"
            else:
                applies = (
                    prop.kind == "recoverable"
                    and prop.name == suspect
                    and confirm_no_way_back(instance, prop, trace.states[-1], RECOVERY_WORK)
                )
            if applies:
                return report_liveness_violation(instance, result, prop, trace)
    return result if is_deadlock(instance, trace.states[-1]) else None
