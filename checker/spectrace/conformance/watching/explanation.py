"""Says why a reported step is rejected, in the names that the code uses."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import islice

from spectrace.base.thread_stack import with_deep_stack
from spectrace.conformance.watching.automaton import Node
from spectrace.conformance.watching.key_types import is_key
from spectrace.conformance.watching.keys import KeyRecord
from spectrace.conformance.watching.rejection import Rejection, UnreadableReport
from spectrace.conformance.watching.reports import Observation, Step
from spectrace.conformance.watching.stepper import ANY_STEPS, LimitReached, Stepper, look_up
from spectrace.models.compiled.valuations import fault_text
from spectrace.models.machine import TooManyOpenValues
from spectrace.report.display import Display
from spectrace.report.explanations.explain import Explainer
from spectrace.report.explanations.stuck import obstacle, run
from spectrace.spec.semantics.interpreter import (
    ActionOutcome,
    EvaluationScope,
    State,
    consume_message,
)
from spectrace.spec.typed import ir, types
from spectrace.spec.typed.instance import Transition
from spectrace.spec.typed.values import Value

MAX_CANDIDATES = 4  # states that are explained
MAX_ATTEMPTS = 50  # combinations of arguments that are tried in each
MAX_REASONS = 6


class Explanation:
    """Describes the steps of one key."""

    def __init__(self, stepper: Stepper, key: str, record: KeyRecord) -> None:
        self.stepper = stepper
        self.sort = stepper.reader.sort
        self.key = key
        self.record = record
        names: dict[str, tuple[str, ...]] = {self.sort: (key,)} if self.sort else {}
        for sort, name in record.names:
            names[sort] = (*names.get(sort, ()), name)
        self.instance = replace(stepper.instance, names=names)
        self.display = Display(self.instance)
        self.violated: str | None = None

    @with_deep_stack
    def reject(
        self, step: Step, nodes: Sequence[Node], overlapping: Sequence[Step] = ()
    ) -> Rejection:
        """The rejection of a step that no candidate of these nodes explains."""
        states = [state for node in nodes for state in node.candidates]
        with suppress(LimitReached, TooManyOpenValues):
            states = [state for state, _ in self.stepper.after_silent_steps(states)]
        found = [x for state in states[:MAX_CANDIDATES] for x in self._reasons(step, state)]
        reasons = list(dict.fromkeys(found))[:MAX_REASONS]
        label = self.label(step)
        lines = [f"{self._subject()} does not allow {label}"]
        lines += [f"  {reason}" for reason in reasons]
        if len(states) > MAX_CANDIDATES:
            lines.append(f"  (in {MAX_CANDIDATES} of {len(states):,} candidate states)")
        if overlapping:
            others = "; ".join(map(self.label, overlapping[:MAX_REASONS]))
            lines.append(f"  no order with the spans that overlap it helps: {others}")
        history = [self.label(earlier) for earlier in self.record.history]
        text = "\n".join([*lines, *self._history_lines(history, label)])
        key = self.key if self.sort else None
        return Rejection(text, key, label, reasons, history, self.violated)

    def unreadable(self, name: str, reason: str) -> Rejection:
        history = [self.label(earlier) for earlier in self.record.history]
        lines = [f"{self._subject()} cannot read the step {name}", f"  {reason}"]
        text = "\n".join([*lines, *self._history_lines(history, name)])
        return UnreadableReport(text, self.key if self.sort else None, name, [reason], history)

    def _subject(self) -> str:
        name = self.instance.model.name
        return f"{self.sort} {self.key}: {name}" if self.sort else name

    def _history_lines(self, history: list[str], last: str) -> list[str]:
        omitted = self.record.steps - len(history)
        lines = ["history:"]
        if self.record.may_be_forgotten:
            lines.append("  (earlier steps may have been forgotten)")
        lines += [f"  {n}. {label}" for n, label in enumerate(history, omitted + 1)]
        return [*lines, f"  {self.record.steps + 1}. {last}  <- rejected"]

    def label(self, step: Step) -> str:
        """`Pay(a): status[a] = paid`"""
        if step is ANY_STEPS:
            return "(a step that could not be read)"
        signature = self.stepper.reader.signature(step.name)
        given = dict(step.arguments)
        shown = []
        for name, t in signature.arguments.items():
            text = self.display.value(given[name], t) if name in given else "_"
            if name in signature.positional:
                shown.append(self.key if self.sort and is_key(t, self.sort) else text)
            elif name in given:
                shown.append(f"{name} = {text}")
        label = f"{step.name}({', '.join(shown)})" if shown else step.name
        observed = [f"{self._place(o)} = {self._value(o, o.value)}" for o in step.observed]
        return f"{label}: {', '.join(observed)}" if observed else label

    def _place(self, observation: Observation) -> str:
        indices = "".join(f"[{self.display.value(index)}]" for index in observation.path)
        return observation.variable + indices

    def _value(self, observation: Observation, value: Value) -> str:
        t = self.instance.vars[observation.variable].type
        for _ in observation.path:
            t = t.val if isinstance(t, types.MapOf) else types.BOOL
        return self.display.value(value, t)

    def _reasons(self, step: Step, state: State) -> Iterator[str]:
        outcomes = list(islice(self.stepper.outcomes(step, state), MAX_ATTEMPTS))
        for _, outcome in outcomes:
            yield from self._objections(step, state, outcome)
        if not outcomes:
            for action in self.stepper.reader.signature(step.name).actions:
                yield from self._obstacles(action, dict(step.arguments), state)

    def _objections(self, step: Step, before: State, outcome: ActionOutcome) -> Iterator[str]:
        """Why an enabled step does not explain the report."""
        if outcome.state is None:
            assert outcome.fault is not None
            yield fault_text(self.instance, outcome.fault)
            return
        different = [o for o in step.observed if look_up(outcome.state, o) != o.value]
        for o in different:
            expected = self._value(o, look_up(outcome.state, o))
            yield (
                f"after the step `{self._place(o)}` is {expected} in the spec, "
                f"but {self._value(o, o.value)} in the code"
            )
        if not different and (breach := self.stepper.properties.breach(before, outcome.state)):
            prop = breach.property
            self.violated = self.violated or prop.name
            if breach.fault:
                yield f"{prop.name}: {fault_text(self.instance, breach.fault)}"
            else:
                kind = "step property" if prop.kind == "step" else prop.kind
                yield f"it violates the {kind} {prop.name} ({self.instance.model.place(prop)})"

    def _obstacles(self, action: Transition, given: dict[str, Value], state: State) -> list[str]:
        """Why an action is not enabled with these arguments."""
        for name, t in action.params:
            name = ir.base_name(name)
            if name in given and not types.is_member(given[name], t):
                return [f"`{name}` is {self.display.value(given[name])}, outside {types.show(t)}"]
        runner = self.stepper.runner
        explainer = Explainer(self.instance)
        attempts = runner.compiled.run_all(runner.code[id(action)], state, given, None)
        obstacles = []
        is_tried = False
        for choices, message, _ in islice(attempts, MAX_ATTEMPTS):
            is_tried = True
            env = dict(choices)
            scope = EvaluationScope(self.instance, state)
            if action.receive and message is not None:
                env.update(zip(action.receive.fields, message.values, strict=False))
                env[action.receive.sender or ""] = message.values[-1] if message.values else None
                rest = consume_message(scope, self.instance.messages[message.name], message)
                scope = EvaluationScope(self.instance, rest)
            for end in islice(run(action.body, env, scope), MAX_ATTEMPTS):
                agrees = all(given.get(ir.base_name(n), v) == v for n, v in end.env.items())
                if end.kind == "blocked" and agrees:
                    obstacles.append(obstacle(explainer, end))
        if action.receive and not is_tried:
            return [f"no such message {action.receive.message} can be received"]
        return obstacles or [f"{action.name} cannot choose these values"]
