"""Finds the properties that a given trace violates."""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.engines.replay import evaluate_property
from spectrace.engines.results import Trace
from spectrace.models.outcomes import Violation
from spectrace.spec.semantics.bounds import describes_cut
from spectrace.spec.semantics.interpreter import EvaluationError, State, evaluate
from spectrace.spec.semantics.refinement import is_abstract_step, map_state
from spectrace.spec.typed.instance import BoundRefinement, Instance
from spectrace.spec.typed.model import Property


def find_violations(instance: Instance, trace: Trace) -> tuple[Violation, ...]:
    """The invariants, step properties and refinements that fail, each once, the earliest first."""
    first: dict[str, Violation] = {}
    # A search with smaller capacities may have done without these variables.
    within_bound = {
        name: evaluate(v.init, {}) for name, v in instance.vars.items() if describes_cut(name)
    }
    before = None
    for step, values in enumerate(trace.states):
        state = within_bound | values
        for violation in _violations_at(instance, before, state, step):
            first.setdefault(violation.property, violation)
        before = state
    return tuple(first.values())


def _violations_at(
    instance: Instance, before: State | None, state: State, step: int
) -> Iterator[Violation]:
    where = f"after step {step}" if step else "in the initial state"
    for prop in instance.properties:
        if prop.kind in ("invariant", "lemma"):
            yield from _check_value(prop, evaluate_property(instance, prop, state), step, where)
    for prop in instance.properties:
        if prop.kind == "step" and before is not None:
            yield from _check_value(
                prop, evaluate_property(instance, prop, before, state), step, f"in step {step}"
            )
    for refinement in instance.refinements:
        yield from _check_refinement(instance, refinement, before, state, step)


def _check_value(
    prop: Property, value: bool | EvaluationError, step: int, where: str
) -> Iterator[Violation]:
    if isinstance(value, EvaluationError):
        yield Violation(
            prop.name, step, f"{prop.name} has no value {where}: {value.text}", is_fault=True
        )
    elif not value:
        yield Violation(prop.name, step, f"{prop.name} is false {where}")


def _check_refinement(
    instance: Instance, refinement: BoundRefinement, before: State | None, state: State, step: int
) -> Iterator[Violation]:
    name = refinement.name
    what = f"step {step}" if step else "the initial state"
    try:
        source = None if before is None else map_state(instance, refinement, before)
        target = map_state(instance, refinement, state)
    except EvaluationError as error:
        yield Violation(
            name, step, f"the mapping to {name} has no value at {what}: {error.text}", is_fault=True
        )
        return
    if not is_abstract_step(refinement, source, target):
        yield Violation(name, step, f"{name} does not allow {what}")
