"""A TLA+ model, as the runner sees it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from operator import itemgetter
from typing import Any, NamedTuple, cast

from spectrace.base.command_result import to_lines
from spectrace.base.errors import UsageError
from spectrace.engines.results import Result, Trace, Verdict
from spectrace.models.loading.tla import OpenModel
from spectrace.models.loading.tla_options import TlaOptions
from spectrace.report.tla.check import TlaReport
from spectrace.report.tla.errors import format_place, locate_error
from spectrace.report.tla.explain import TlaExplainer
from spectrace.report.tla.traces import ShownBehaviour
from spectrace.report.tla.values import to_python
from spectrace.spec.typed.values import Rec
from spectrace.testing.specs import Argument, Key, MessageKind, Move, Path, Signature, Variable
from spectrace.testing.tla_shapes import TlaShape
from spectrace.tla.replay import Behaviour, Inspector
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.evaluator import Step
from spectrace.tla.semantics.model import Action
from spectrace.tla.semantics.values import State


class Label(NamedTuple):
    """A step without its two states."""

    step: Step
    """Its state is empty."""
    outcome: int
    """Counts the steps from one state that have the same action and arguments."""
    is_beyond: bool


class TlaSpec:
    """Implements `DrivenSpec`. Messages are ordinary variables, and no output is fair."""

    network = "set"

    def __init__(self, options: TlaOptions) -> None:
        opened = OpenModel(options)
        opened.check_assumptions()
        self._model = model = opened.model
        self._evaluator = opened.evaluator
        self._inspector = Inspector(model, self._evaluator)
        report = TlaReport(model, self._evaluator, Result(Verdict.UNKNOWN))
        self._display = report.display
        self._shape = shape = TlaShape(self._display)
        self._signatures: dict[str, Signature] = {}
        for action in model.actions:
            signature = Signature("action", action.name, parameters=action.parameters)
            self._signatures.setdefault(action.name, signature)
        self._labels: list[Label] = []
        self._numbers: dict[Label, int] = {}
        self._levels: dict[State, int] = {}  # where each state was first met

        self.name = model.name
        self.instance_name = self._display.config_name
        self.title = report.title().plain
        self.actions: Sequence[Signature] = list(self._signatures.values())
        self.messages: Mapping[str, MessageKind] = {}
        self.variables: Mapping[str, Variable] = {
            variable.name: Variable(itemgetter(variable.index), shape)
            for variable in model.variables
        }
        constants = report.constants
        self.params: Mapping[str, Any] = {n: shape.to_plain(x) for n, x in constants.items()}
        self.sorts: Mapping[str, Sequence[Any]] = {
            name: [to_python(element) for element in self._evaluator.elements(value)]
            for name, value in constants.items()
            if isinstance(self.params[name], set)
        }
        self.coverage = ActionCoverage(self.title, model.actions)

    # states and steps

    def initial(self) -> Iterator[Key]:
        with _locating_errors():
            for state in self._evaluator.iterate_initial_states():
                if self._inspector.allows_state(state, 1):
                    yield state

    def expand(self, key: Any) -> Sequence[tuple[int, Key]]:
        level = self._levels.setdefault(key, 1)
        outcomes: Counter[Step] = Counter()
        edges = []
        with _locating_errors(), self._evaluator.session():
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

    def is_known(self, key: Any) -> bool:
        return True

    def record(self, source: Any, label: int) -> None:
        self.coverage.steps[str(self._labels[label].step.action)] += 1

    # text

    def describe(self, move: Move, choices: Sequence[str]) -> str:
        return self._display.label(self._labels[move.label].step)

    def describe_message(self, message: Rec, with_sender: bool) -> str:
        return message.name

    def explain_disabled(self, key: Any, signature: Signature, actor: Any) -> str | None:
        rows = TlaExplainer(self._model, self._evaluator).list_blocked(key)
        own = [row for row in rows if row.action.partition("(")[0] == signature.name]
        return "; ".join(f"{row.action}: {row.why}" for row in own) or None

    def make_report(self, path: Path) -> TlaTraceReport:
        behaviour = self.make_behaviour(path)
        return TlaTraceReport(ShownBehaviour(self._model, self._evaluator, behaviour), self.title)

    def make_behaviour(self, path: Path) -> Behaviour:
        first, edges = path
        steps = [replace(self._labels[label].step, state=cast(State, key)) for label, key in edges]
        return Behaviour(cast(State, first), tuple(steps))

    # given traces

    def find_path(self, states: Sequence[Mapping[str, Any]], labels: Sequence[str | None]) -> Path:
        """The path through these plain states, by these steps if possible. Raises UsageError."""

        def is_at(key: Any, state: Mapping[str, Any]) -> bool:
            own = {name: to_python(x) for name, x in self._display.name_values(key).items()}
            return state.items() <= own.items()

        hint = "is it from another module or configuration?"
        first = next((key for key in self.initial() if states and is_at(key, states[0])), None)
        if first is None:
            raise UsageError(f"the trace does not begin in an initial state of {self.title}", hint)
        edges: list[tuple[int, Key]] = []
        for state, text in zip(states[1:], labels, strict=True):
            key = edges[-1][1] if edges else first
            found = [edge for edge in self.expand(key) if is_at(edge[1], state)]
            if not found:
                raise UsageError(f"step {len(edges) + 1} is not possible in {self.title}", hint)
            named = [x for x in found if self._display.label(self._labels[x[0]].step) == text]
            edges.append((named or found)[0])
        return first, edges

    def find_violation(self, path: Path) -> str | None:
        """The first invariant that is false on a path."""
        behaviour = self.make_behaviour(path)
        for level, state in enumerate(behaviour.states, 1):
            failure = self._inspector.check_state(Behaviour(state), level)
            if failure and failure.formula and not failure.error:
                return failure.formula.name
        return None


@contextmanager
def _locating_errors() -> Iterator[None]:
    try:
        yield
    except EvaluationError as error:
        places = [f" at {format_place(location)}" for location in locate_error(error)]
        text = f"the spec has an evaluation error: {error.text}{''.join(places[:1])}"
        raise EvaluationError(text, "`spectrace check` shows how it is reached") from None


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


class TlaTraceReport:
    """Implements `TraceReport`."""

    def __init__(self, shown: ShownBehaviour, title: str) -> None:
        self._shown = shown
        self._title = title

    @property
    def trace(self) -> Trace:
        return self._shown.trace()

    @property
    def labels(self) -> list[str]:
        return self._shown.labels

    def lines(self) -> list[str]:
        return to_lines(self._shown.lines())

    def data(self) -> Any:
        return self._shown.data()

    def scenario(self) -> str | None:
        return None

    def draw(self, form: str, claim: str, why: Sequence[str]) -> str:
        from spectrace.report.diagrams.formats import render_diagram

        diagram = self._shown.diagram(title=self._title, claim=claim, why=why, wrong=bool(why))
        return render_diagram(diagram, form)
