"""What the engines share for liveness: results, and the replay of lassos as traces."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace

from spectrace.core.semantics.formulas import is_fair_cycle, is_violated_on_lasso
from spectrace.core.semantics.interpreter import State
from spectrace.core.semantics.lasso import Lasso
from spectrace.core.semantics.liveness import FairnessCondition, conditions_met
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Temporal
from spectrace.engines.replay import Disagreement, as_step, format_state, outcomes
from spectrace.engines.results import Limits, Result, Step, Trace, Verdict

MIN_TIME_LIMIT = 0.001  # seconds


def remaining_limits(result: Result, limits: Limits | None) -> Limits:
    """The limits that remain after the search."""
    limits = limits or Limits()
    if limits.time_limit is None:
        return limits
    return replace(
        limits, time_limit=max(limits.time_limit - result.seconds.get("total", 0.0), MIN_TIME_LIMIT)
    )


def mark_unfinished(result: Result, stopped_by: str | None) -> Result:
    """The result when a limit prevented the liveness check from finishing."""
    return result.with_(verdict=Verdict.UNKNOWN, stopped_by=stopped_by, exhaustive=False)


def report_liveness_violation(
    instance: Instance, result: Result, prop: Temporal, trace: Trace
) -> Result:
    """Updates a result without violations with this counterexample. Raises Disagreement."""
    if trace.loop is not None:
        _confirm_lasso(instance, prop, trace.states, trace.loop)
    message = "there is no way back" if prop.kind == "recoverable" else ""
    return result.with_(
        verdict=Verdict.VIOLATED,
        property=prop.name,
        message=message,
        trace=trace,
        stopped_by="event",
    )


def _confirm_lasso(instance: Instance, prop: Temporal, states: list[State], loop: int) -> None:
    """Evaluates the fairness and the property on a lasso, by their definitions."""
    if states[-1] != states[loop]:
        raise Disagreement(f"the counterexample to {prop.name} does not return to its cycle")
    positions = states if loop == len(states) - 1 else states[:-1]
    if not is_fair_cycle(instance, positions[loop:]):
        raise Disagreement(f"the counterexample to {prop.name} is not fair")
    if not is_violated_on_lasso(instance, prop, positions, loop):
        raise Disagreement(f"{prop.name} is true of its counterexample")


def replay_lasso(instance: Instance, lasso: Lasso, state: Callable[[int], State]) -> Trace:
    """A lasso as a trace, replayed by the reference interpreter.

    state: gives the state for a number in the lasso. Raises Disagreement.
    """
    start = state(lasso.stem[0])
    states = [state(n) for n in lasso.stem[1:]]
    steps = replay_path(instance, start, [(s, frozenset()) for s in states])
    last = steps[-1].state if steps else start
    steps += replay_path(instance, last, [(state(n), conditions) for n, conditions in lasso.cycle])
    loop = len(states)
    fair = tuple((p, why, loop + n + (why == "taken")) for p, (why, n) in lasso.fair.items())
    return Trace(start, tuple(steps), loop=loop, fair=fair)


def replay_path(
    instance: Instance, state: State, path: Iterable[tuple[State, frozenset[FairnessCondition]]]
) -> list[Step]:
    """The steps from `state` along a path. Raises Disagreement.

    path: for each step, the next state and the fairness conditions that the step must fulfil.
    """
    steps: list[Step] = []
    for after, conditions in path:
        for action, outcome in outcomes(instance, state):
            if outcome.state == after and conditions <= conditions_met(instance, action, outcome):
                steps.append(as_step(action, outcome))
                break
        else:
            raise Disagreement(
                f"no such step leads from {format_state(state)} to {format_state(after)}"
            )
        state = after
    return steps


def conclude_liveness(result: Result) -> Result:
    """The result without a liveness violation: unknown if one may lie beyond the bound."""
    if not (result.cut or result.excluded):
        return result
    return mark_unfinished(result, "bound")
