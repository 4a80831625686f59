"""Explains why a line of a scenario cannot be followed in a state.

A *scenario* is a behaviour that the user writes in a spec. Each line is a step, such as
`Write(Value1)`, or a condition after `expect`. For a step, the *candidates* are the transitions
that it can mean, restricted to its values (core/spec/instantiate/scenario.py).

A candidate has a *run* for each choice of arguments and message, and stuck.py finds where each
ends. Most end at once, because they do not match the line. So the run that gets furthest is
reported: a false `require` of the spec says more than "no such step has these values".
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.results import State
from spectrace.core.report.explanations.connections import OTHER_CONNECTION, describe_guard
from spectrace.core.report.explanations.explain import Explainer
from spectrace.core.report.explanations.reasons import format_pairs
from spectrace.core.report.explanations.stuck import (
    RunEnd,
    obstacle,
    run_action,
)
from spectrace.core.spec.instantiate.scenario import Candidate, ScenarioLine, find_candidates
from spectrace.core.spec.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import NetworkKind
from spectrace.core.spec.typed.traversal import reads

# How far a step gets before it is blocked, from the earliest stage to the latest.
# FAULT_GUARD is a condition that a `fault` adds, and SPEC_GUARD one that the user has written.
# With OTHER_CHOICE the step is possible, but does not choose the values that the line gives.
NO_MATCH, EVALUATION_ERROR, FAULT_GUARD, SPEC_GUARD, OTHER_CHOICE = range(5)


@dataclass(frozen=True)
class StepObstacle:
    """Why a step is disabled in a state."""

    why: str
    progress: tuple[int, ...] = (NO_MATCH,)
    """The stage at which it is blocked, then the position of the guard."""


class ScenarioDiagnosis:
    """Explains the blocked lines of the scenarios of one instance."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.explainer = Explainer(instance)

    def find_obstacle(self, line: ScenarioLine, state: State) -> StepObstacle | None:
        """The obstacle of the run that gets furthest; None if no run of the line is blocked."""
        event = line.event
        if event.cond is not None:
            return self._explain_condition(event.cond, EvaluationScope(self.instance, state))
        candidates = [candidate for _, candidate in find_candidates(self.instance, event)]
        if not candidates:
            return StepObstacle(self._describe_undeclared_fault(event.kind, event.process))
        obstacles = (
            self._explain_run(candidate, end, state)
            for candidate in candidates
            for _, end in run_action(self.instance, candidate.alone(), state | candidate.counters)
            if end.kind != "done"
        )
        return max(obstacles, key=lambda each: each.progress, default=None)

    def _explain_condition(self, cond: ir.Expr, world: EvaluationScope) -> StepObstacle | None:
        try:
            if evaluate(cond, {}, world):
                return None
        except EvaluationError as error:
            return StepObstacle(error.text)
        reason = self.explainer.condition(cond, {}, world)
        claims = ", and ".join(leaf.claim for leaf in reason.leaves() if leaf.text != reason.text)
        values = format_pairs(reason.leaf_values())
        return StepObstacle(", as ".join(filter(None, [claims, values])))

    def _explain_run(self, candidate: Candidate, end: RunEnd, state: State) -> StepObstacle:
        """The obstacle at which a run has ended. Generated statements have no source span."""
        statement = end.statement
        guard = statement.cond if isinstance(statement, ir.Require) else None
        if end.kind == "nothing to receive" or guard in candidate.conds:
            return StepObstacle(self._describe_no_match(candidate, state))
        if end.fault:
            why = f"it causes an evaluation error: {end.fault.text}"
            return StepObstacle(why, (EVALUATION_ERROR,))
        if guard is not None and reads(guard) & candidate.counters.keys():
            return StepObstacle("the step does not make this choice", (OTHER_CHOICE,))
        if candidate.action.ends and statement and not statement.span:
            why = describe_guard(candidate.action, statement)
            return StepObstacle(why, (FAULT_GUARD, why != OTHER_CONNECTION))
        if statement is None or statement.span is None:
            why = "it has stopped, is Byzantine, or the budget of the fault is used up"
            return StepObstacle(why, (FAULT_GUARD,))
        progress = (SPEC_GUARD, statement.span.line, statement.span.column)
        return StepObstacle(obstacle(self.explainer, end), progress)

    def _describe_no_match(self, candidate: Candidate, state: State) -> str:
        if candidate.action.receive is None:
            return "no such step has these values"
        name = candidate.action.receive.message
        messages = self.explainer.display.network_messages(state, [name])
        if not messages:
            return f"there is no {name} to receive"
        if self.instance.network == NetworkKind.TCP:
            return f"no such {name} is next on its connection; under way: {', '.join(messages)}"
        return f"there is no such {name} to receive, only {', '.join(messages)}"

    def _describe_undeclared_fault(self, kind: str, process: str | None) -> str:
        if kind in ("crash", "stop"):
            fault = f"{kind}({process or '…'})"
        elif kind in ("loss", "duplication", "disconnect"):
            fault = kind
        elif kind == "notice":
            fault = "disconnect"
        else:
            fault = "byzantine(…)"
        return f"the instance {self.instance.name} has no `fault {fault} <= …`"
