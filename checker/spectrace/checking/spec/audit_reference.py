"""The reference semantics of a `.spec` instance, for the audits of searches and of proofs."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Mapping, Sequence
from random import Random

from spectrace.base.deadline import raise_if_stopped
from spectrace.base.errors import AuditError, BindError
from spectrace.base.meter import Meter
from spectrace.checking.auditing.disagreement import report_bug
from spectrace.checking.auditing.interface import Path, Refuted
from spectrace.engines.replay import as_step
from spectrace.engines.results import Result, Trace, Verdict
from spectrace.report import text as report
from spectrace.spec.semantics import refinement
from spectrace.spec.semantics.initial import initial_states
from spectrace.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.spec.typed.instance import BoundRefinement, Instance, Transition
from spectrace.spec.typed.ir import ErrorKind, Expr
from spectrace.spec.typed.values import Value

UNITS_PER_ACTION = 3  # the work of trying an action, beside that of its statements


class SpecReference:
    """A `Reference` of the audit. The step of a path is an action with its outcome.

    deadlock: is a deadlock a failure?
    ignores_full_network: is it none if a message exceeds the declared capacity of the network?
    """

    def __init__(
        self, instance: Instance, meter: Meter, deadlock: bool, ignores_full_network: bool
    ) -> None:
        self.instance = instance
        self.meter = meter
        self.deadlock = deadlock
        self.ignores_full_network = ignores_full_network
        self.witnessed: set[str] = set()
        self._state_properties = [prop for prop, _ in instance.asked() if prop.kind != "bound"]
        self._step_properties = [prop for prop in instance.properties if prop.kind == "step"]

    def key(self, path: Path) -> Hashable:
        return frozenset(path.state.items())

    def list_initial(self, random: Random | None) -> Iterator[State]:
        def pick_one(_variable: object, _process: object, values: list[Value]) -> list[Value]:
            return [random.choice(values)] if random and values else []

        try:
            yield from initial_states(self.instance, pick_one if random else None)
        except BindError as error:
            raise Refuted(error.text) from None

    def list_steps(self, path: Path, random: Random | None) -> Iterator[list[Path]]:
        instance = self.instance
        actions = instance.actions
        is_stuck = True
        for action in random.sample(actions, len(actions)) if random else actions:
            self.meter.spend(UNITS_PER_ACTION)
            steps = []
            for outcome in successors(instance, action, path.state):
                is_stuck = False
                if outcome.fault:
                    self._refute_error(path, action, outcome.fault)
                if outcome.state is not None:
                    steps.append(path.then((action, outcome), outcome.state))
            yield steps
        if is_stuck and self.deadlock and not self._evaluate("terminal", instance.terminal, path):
            raise path.refute("there is a deadlock")

    def check_step(self, path: Path) -> bool:
        instance = self.instance
        if path.previous:
            scope = EvaluationScope(instance, path.previous.state, path.state)
            for prop in self._step_properties:
                if not self._evaluate(prop.name, prop.expr, path, scope):
                    raise path.refute(f"{prop.name} is false of the last step")
        if instance.bound is not None and not self._evaluate("the bound", instance.bound, path):
            return False
        if path.previous or path.from_start:
            for claim in instance.refinements:
                self._check_refinement(claim, path)
        return True

    def check_state(self, path: Path) -> None:
        scope = EvaluationScope(self.instance, path.state)
        for prop in self._state_properties:
            value = self._evaluate(prop.name, prop.expr, path, scope)
            if prop.kind in ("invariant", "lemma") and not value:
                raise path.refute(f"{prop.name} is false")
            if prop.kind == "reachable" and value:
                self.witnessed.add(prop.name)

    def check_temporal(self) -> bool:
        if not (self.instance.temporal or self.instance.refines_fairly):
            return False
        from spectrace.engines.python.graph_checks import check_graph

        result = check_graph(self.instance, Result(Verdict.HOLDS))
        if result.verdict is Verdict.VIOLATED:
            raise Refuted(f"{result.property} is violated", result.trace)
        raise_if_stopped(result.stopped_by)
        return result.verdict is Verdict.HOLDS

    def report(self, refuted: Refuted) -> AuditError:
        return disagreement(self.instance, refuted, "the search")

    def _refute_error(self, path: Path, action: Transition, error: EvaluationError) -> None:
        if not (self.ignores_full_network and error.kind is ErrorKind.NETWORK_FULL):
            place = self.instance.model.place(error.node)
            raise path.refute(f"{action.name} has a spec fault: {error.text} ({place})")

    def _check_refinement(self, claim: BoundRefinement, path: Path) -> None:
        def map_state(end: Path) -> State:
            return {name: self._evaluate(claim.name, e, end) for name, e in claim.mapping.items()}

        before = map_state(path.previous) if path.previous else None
        if not refinement.is_abstract_step(claim, before, map_state(path)):
            what = "last step" if path.previous else "initial state"
            raise path.refute(f"{claim.name} does not allow the {what}")

    def _evaluate(
        self, name: str, expr: Expr, path: Path, scope: EvaluationScope | None = None
    ) -> Value:
        try:
            return evaluate(expr, {}, scope or EvaluationScope(self.instance, path.state))
        except EvaluationError as error:
            raise path.refute(f"{name} has a spec fault: {error.text}") from None


def disagreement(instance: Instance, refuted: Refuted, engine: str) -> AuditError:
    """`report_bug` for an instance of a `.spec` file."""
    trace = refuted.trace
    head = None
    if isinstance(trace, Path):
        head = None if trace.from_start else "from this stored state"
        first, steps = trace.unwind()
        trace = Trace(first, tuple(as_step(*step) for step in steps))
    lines = [] if trace is None else report.format_trace(instance, trace, head)
    return report_bug(report.format_title(instance).plain, engine, refuted.finding, lines)


def instance_flags(
    instance: Instance, sizes: Mapping[str, int | bool | str] | None, faults: str | Sequence[str]
) -> list[str]:
    """The words of a command line that select an instance."""
    words = [instance.model.source.name, "-i", instance.name]
    for name, value in (sizes or {}).items():
        text = str(value).lower() if isinstance(value, bool) else value
        words += ["-D", f"{name}={text}"]
    if faults:
        words += ["--faults", faults if isinstance(faults, str) else ",".join(faults)]
    return words
