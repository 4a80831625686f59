"""Random `steps`, and the same control flow written with a program counter.

The translation follows docs/reference/semantics.md and shares nothing with the one in the front end.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import partial

from fuzz.expressions import Expressions, Scope
from fuzz.tree import Line

DONE = 0  # the value of the program counter after the last step


@dataclass
class Step:
    """An action or a handler.  head: its first line without fairness and parameters."""

    head: str
    parameters: list[str]
    body: list[Line]
    awaited: str = ""  # the condition, if the step is written as `await`
    label: int = 0


@dataclass
class If:
    condition: str
    then: list[Stage]
    otherwise: list[Stage]


@dataclass
class While:
    condition: str
    body: list[Stage]


@dataclass
class Either:
    alternatives: list[list[Stage]]  # each begins with a step


Stage = Step | If | While | Either | str  # a string is `break`, `continue` or `pass`
Target = Callable[[], str]  # an expression for the next value of the program counter


@dataclass
class Flow:
    """Draws the control flow of one `steps` block."""

    expressions: Expressions
    scope: Scope
    make_step: Callable[[], Step]
    steps: list[Step] = field(default_factory=list)

    def draw(self) -> list[Stage]:
        return [self._stage() for _ in range(self.expressions.rng.randint(1, 2))]

    def _step(self) -> Step:
        if self.expressions.chance(10):
            name = self.expressions.spec.declare("Wait")
            condition = self._condition()
            step = Step(f"action {name}", [], [Line(f"require {condition}", keep=True)], condition)
        else:
            step = self.make_step()
        self.steps.append(step)
        step.label = len(self.steps)
        return step

    def _condition(self) -> str:
        return self.expressions.condition(self.scope)

    def _stage(self) -> Stage:
        rng = self.expressions.rng
        match rng.choice(["step", "step", "if", "if", "while", "either"]):
            case "if":
                otherwise = rng.choice([[], [], ["pass"], None])
                then: list[Stage] = [self._step()]
                return If(
                    self._condition(), then, [self._step()] if otherwise is None else otherwise
                )
            case "while":
                body: list[Stage] = [self._step()]
                if self.expressions.chance(50):
                    jump = If(self._condition(), [rng.choice(["break", "continue"])], [])
                    body += [jump, self._step()]
                return While(rng.choice(["true", self._condition(), self._condition()]), body)
            case "either":
                first = self._step()
                second = self._step()
                second.label = first.label
                rest = [self._step()] if self.expressions.chance(30) else []
                return Either([[first], [second, *rest]])
        return self._step()


def head_of(step: Step, more_parameters: list[str]) -> str:
    parameters = [*more_parameters, *step.parameters]
    return f"{step.head}({', '.join(parameters)})" if parameters else step.head


def write_stages(stages: list[Stage]) -> list[Line]:
    """The body of `steps`."""
    lines = []
    for stage in stages:
        match stage:
            case Step() if stage.awaited:
                lines.append(Line(f"await {stage.awaited}"))
            case Step():
                lines.append(Line(head_of(stage, []), stage.body))
            case If():
                lines.append(Line(f"if {stage.condition}", write_stages(stage.then)))
                if stage.otherwise:
                    lines.append(Line("else", write_stages(stage.otherwise)))
            case While():
                lines.append(Line(f"while {stage.condition}", write_stages(stage.body)))
            case Either():
                for word, body in zip(("either", "or"), stage.alternatives):
                    lines.append(Line(word, write_stages(body)))
            case _:
                lines.append(Line(stage))
    for line in lines:
        line.keep = True
    return lines


def first_label(stages: list[Stage]) -> str:
    """The initial value of the program counter."""
    return _enter(stages, lambda: f"{DONE}", {})


def write_actions(stages: list[Stage], counter: str, parameters: list[str]) -> list[Line]:
    """The steps as ordinary actions, without fairness."""
    lines = []
    for step, target in _successors(stages, lambda: f"{DONE}", {}):
        guard = Line(f"require {counter} == {step.label}", keep=True)
        jump = Line(f"{counter} := {target()}", keep=True)
        lines.append(Line(head_of(step, parameters), [guard, *step.body, jump], keep=True))
    return lines


def _enter(stages: list[Stage], after: Target, jumps: dict[str, Target]) -> str:
    """The label of the first step that is reached from the start of these stages."""
    if not stages:
        return after()
    stage = stages[0]
    rest = partial(_enter, stages[1:], after, jumps)
    match stage:
        case Step():
            return f"{stage.label}"
        case If():
            then = _enter(stage.then, rest, jumps)
            return f"({then} if {stage.condition} else {_enter(stage.otherwise, rest, jumps)})"
        case While():  # its body begins with a step
            return f"({_enter(stage.body, rest, jumps)} if {stage.condition} else {rest()})"
        case Either():
            return _enter(stage.alternatives[0], rest, jumps)
    return jumps.get(stage, rest)()


def _successors(
    stages: list[Stage], after: Target, jumps: dict[str, Target]
) -> Iterator[tuple[Step, Target]]:
    """Each step, with the label that follows it."""
    for i, stage in enumerate(stages):
        rest = partial(_enter, stages[i + 1 :], after, jumps)
        match stage:
            case Step():
                yield stage, rest
            case If():
                yield from _successors(stage.then, rest, jumps)
                yield from _successors(stage.otherwise, rest, jumps)
            case While():
                again = partial(_enter, stages[i:], after, jumps)
                yield from _successors(stage.body, again, {"break": rest, "continue": again})
            case Either():
                for body in stage.alternatives:
                    yield from _successors(body, rest, jumps)
