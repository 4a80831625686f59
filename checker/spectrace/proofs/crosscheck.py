"""`check --crosscheck`: tests the solver's encoding of a spec against its compiled machine code.

`check` runs a spec as machine code, and `prove` encodes it as Z3 terms. Each operator has an
implementation for both, so a bug in one shows as a disagreement. On a sample of the reachable
states, both say which predicates are true (*hits*), which actions are enabled, and whether one has
an evaluation error. The predicates are the conditions that a search looks for, such as that an
invariant is violated or has no value.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline, seconds_left
from spectrace.core.base.errors import UnsupportedError
from spectrace.core.engines.results import Limits, State
from spectrace.core.report import text as report
from spectrace.core.report.crosscheck import CrossCheck
from spectrace.core.sizing.exploring import explore_with
from spectrace.core.sizing.widening import capacities_of
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.renaming import rename_identities
from spectrace.core.spec.typed.symmetry import display_names, fixed_identities
from spectrace.core.system.clocks import perf_counter
from spectrace.proofs.smt.lock import using_z3

if TYPE_CHECKING:
    from spectrace.proofs.smt.evaluator import SymbolicEvaluator

SAMPLE = 200  # how many states are compared
EXPLORED = 200_000  # how many states are explored to sample them from
ENCODING_SECONDS = 5.0  # for building the solver's terms
SECONDS = 10.0  # for the whole comparison


def crosscheck(instance: Instance) -> CrossCheck:
    """Compares the engines on a sample of the reachable states."""
    with using_z3():
        return _crosscheck(instance)


def _crosscheck(instance: Instance) -> CrossCheck:
    from spectrace.proofs.smt.terms import TooLarge

    started = perf_counter()
    summary = CrossCheck()
    end = started + SECONDS
    try:
        with enforce_deadline(end):
            _compare(instance, summary, end)
    except TimeLimitExceeded:
        if not summary.states:
            summary.why_not = (
                f"{report.format_seconds(SECONDS)} were not enough to encode the instance and "
                "compare one state"
            )
    except TooLarge as why:
        summary.why_not = f"the solver cannot represent this instance: {why}"
    except UnsupportedError as why:
        summary.why_not = str(why)
    summary.seconds = perf_counter() - started
    return summary


def _compare(instance: Instance, summary: CrossCheck, end: float) -> None:
    from spectrace.proofs.native_evaluator import NativeEvaluator, sample_states
    from spectrace.proofs.smt.evaluator import NotAState

    solver = _encode(instance, summary)
    limits = Limits(max_states=EXPLORED, time_limit=seconds_left(end))
    with explore_with(instance, limits, False) as (exploration, result):
        states = list(sample_states(exploration, result.distinct_states, SAMPLE))
        summary.chosen = len(states)
        if not states and result.stopped_by:
            summary.why_not = "the time or memory limit was reached before any state was explored"
            return
        if capacities_of(exploration.instance) != capacities_of(instance):
            # The search has enlarged a capacity; with the old one the solver would see overflows.
            instance = exploration.instance
            solver = _encode(instance, summary)
        program = solver.template.program
        native = NativeEvaluator(exploration)
        for state in states:
            by_native = native(state)
            try:
                by_solver = solver(_with_fixed_parameters(instance, state), end)
            except NotAState:
                summary.states += 1
                description = "the solver's encoding cannot represent a reachable state"
                summary.disagreements.append((description, state))
                continue
            summary.states += 1
            hits = zip(program.predicates, by_native.hits, by_solver.hits, strict=False)
            for predicate, a, b in hits:
                outcome = "has no value" if predicate.kind == "fault" else "is hit"
                _record_difference(summary, f"{predicate.name} {outcome}", a, b, state)
            if solver.actions:
                enabled = zip(program.actions, by_native.enabled, by_solver.enabled, strict=True)
                for action, a, b in enabled:
                    _record_difference(summary, f"{action.name} is enabled", a, b, state)
                description = "some action has an evaluation error"
                _record_difference(summary, description, by_native.faulty, by_solver.faulty, state)


def _encode(instance: Instance, summary: CrossCheck) -> SymbolicEvaluator:
    """Encodes as much of the instance as time allows, and records how much that is."""
    from spectrace.proofs.smt.evaluator import SymbolicEvaluator

    solver = SymbolicEvaluator(instance, perf_counter() + ENCODING_SECONDS)
    program = solver.template.program
    summary.properties = len({p.name for p in program.predicates[: solver.predicates]})
    summary.actions = solver.actions
    has_all_predicates = solver.predicates == len(program.predicates)
    summary.left_out = not has_all_predicates or solver.actions < len(program.actions)
    if summary.left_out and not (summary.properties or summary.actions):
        raise TimeLimitExceeded
    return solver


def _with_fixed_parameters(instance: Instance, state: State) -> State:
    """Renames the identities in a state, so that identity parameters have their usual values.

    A stored state is canonical under symmetry, so such a parameter may have another identity there.
    """
    if not fixed_identities(instance):
        return state
    names = display_names(instance, state)
    return {variable: rename_identities(value, names) for variable, value in state.items()}


def _record_difference(
    summary: CrossCheck, what: str, native: bool, solver: bool, state: State
) -> None:
    if native != solver:
        engines = ("the native code", "the solver") if native else ("the solver", "the native code")
        summary.disagreements.append((f"{what}, says {engines[0]}; {engines[1]} says no", state))
