"""A TLA+ module with its configuration as a `DrivenMachine`."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from operator import itemgetter
from typing import Any, NamedTuple

from spectrace.engines import results
from spectrace.models.driving.machine import Argument, DrivenMachine, Key, Move, Signature, Variable
from spectrace.models.driving.tla_shapes import TlaShape
from spectrace.models.loading.tla_options import TlaOptions
from spectrace.models.tla import TlaMachine, TlaStep, convert_error
from spectrace.report.tla.values import to_python
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.evaluator import Step
from spectrace.tla.semantics.model import Action


class Label(NamedTuple):
    """A step without its two states."""

    step: Step
    """Its state is empty."""
    outcome: int
    """Counts the steps from one state that have the same action and arguments."""
    is_beyond: bool


class DrivenTla(TlaMachine, DrivenMachine):
    """Messages are ordinary variables, and no output is fair."""

    network = "set"
    evaluation_error = EvaluationError

    def __init__(self, options: TlaOptions) -> None:
        super().__init__(options)
        model = self._model
        self._shape = shape = TlaShape(self._display)
        self._signatures: dict[str, Signature] = {}
        for action in model.actions:
            signature = Signature("action", action.name, parameters=action.parameters)
            self._signatures.setdefault(action.name, signature)
        self._labels: list[Label] = []
        self._numbers: dict[Label, int] = {}
        self._levels: dict[Key, int] = {}  # where each state was first met

        self.selection = {"config": str(options.config)} if options.config else {}
        self.actions = list(self._signatures.values())
        self.messages = {}
        self.variables = {
            variable.name: Variable(itemgetter(variable.index), shape)
            for variable in model.variables
        }
        constants = self._report.constants
        self.params = {n: shape.to_plain(x) for n, x in constants.items()}
        self.sorts = {
            name: [to_python(element) for element in self._evaluator.elements(value)]
            for name, value in constants.items()
            if isinstance(self.params[name], set)
        }
        self._coverage = ActionCoverage(self.title, model.actions)

    # ── keys and labels ──

    def expand(self, key: Key) -> Sequence[tuple[int, Key]]:
        try:
            return self._list_edges(key)
        except EvaluationError as error:
            located = convert_error(error)
            raise EvaluationError(located.text, located.hint) from None

    def _list_edges(self, key: Key) -> list[tuple[int, Key]]:
        level = self._levels.setdefault(key, 1)
        outcomes: Counter[Step] = Counter()
        edges = []
        with self._evaluator.session():
            for step in dict.fromkeys(self._inspector.list_steps(key, level)):
                call = Step((), step.action, step.arguments, step.term)
                is_beyond = not self._inspector.allows_step(key, step.state, level)
                edges.append((self._number(Label(call, outcomes[call], is_beyond)), step.state))
                outcomes[call] += 1
                self._levels.setdefault(step.state, level + 1)
        return edges

    def _number(self, label: Label) -> int:
        number = self._numbers.setdefault(label, len(self._labels))
        if number == len(self._labels):
            self._labels.append(label)
        return number

    def make_move(self, label: int) -> Move:
        step, _, is_beyond = self._labels[label]
        arguments = self._display.name_arguments(step)
        return Move(
            label=label,
            signature=self._signatures[str(step.action)],
            values={name: Argument(value, self._shape) for name, value in arguments.items()},
            effect=step.action,
            is_beyond=is_beyond,
        )

    def has_values(self, key: Key, values: results.State) -> bool:
        return values.items() <= self.make_state(key).items()

    def make_state(self, key: Key) -> results.State:
        return self._wrap(key)

    def make_step(self, before: results.State, label: int, after: results.State) -> results.Step:
        row: Key = self.key(after)
        step = replace(self._labels[label].step, state=row)
        return TlaStep(str(step.action), "action", None, (), None, (), after, origin=step)

    # ── coverage ──

    @property
    def coverage(self) -> ActionCoverage:
        return self._coverage

    def record(self, source: Key, label: int) -> None:
        self._coverage.steps[str(self._labels[label].step.action)] += 1

    # ── text ──

    def describe(self, move: Move, choices: Sequence[str]) -> str:
        return self._display.label(self._labels[move.label].step)

    def explain_disabled(self, key: Key, signature: Signature, given: Any) -> str | None:
        rows = self.list_blocked(self.make_state(key), self._levels.get(key, 1))
        own = [row for row in rows if row.action.partition("(")[0] == signature.name]
        return "; ".join(f"{row.action}: {row.why}" for row in own) or None


class ActionCoverage:
    """Implements `Coverage`: the number of different transitions of each action."""

    def __init__(self, title: str, actions: Sequence[Action]) -> None:
        self._title = title
        self._locations = {action.name: action.location for action in actions}
        self.steps = dict.fromkeys(self._locations, 0)

    @property
    def never_taken(self) -> list[str]:
        return [name for name, count in self.steps.items() if not count]

    def lines(self) -> list[str]:
        missing = self.never_taken
        taken = len(self.steps) - len(missing)
        lines = [f"coverage of the spec: {taken} of {len(self.steps)} actions"]
        if missing:
            lines += ["never taken:", *(f"  {name}" for name in missing)]
        return lines

    def data(self) -> dict[str, Any]:
        return {
            "actions_taken": len(self.steps) - len(self.never_taken),
            "actions_total": len(self.steps),
            "branches_taken": 0,
            "branches_total": 0,
            "never_taken": [self._gap_data(name) for name in self.never_taken],
        }

    def _gap_data(self, name: str) -> dict[str, Any]:
        location = self._locations[name]
        place = {"file": location.source.name, "line": location.span.line}
        return {"kind": "action", "action": name, **place, "text": name}

    def draw(self) -> str:
        from spectrace.report.diagrams.diagram import Diagram
        from spectrace.report.diagrams.page import render_html

        return render_html(Diagram(self._title, facts=[line.strip() for line in self.lines()]))
