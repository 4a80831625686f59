r"""Formats states, steps and locations as TLC prints them, for the traces of `spectrace tlc`.

    State 2: <Send(a,1) line 7, col 13 to line 9, col 40 of module M>
    /\ sent = {1}
    /\ turn = a

Tools parse this, so it follows TLC in detail. If the configuration has an ALIAS, the fields of
that record are shown in place of the variables. With `-difftrace`, unchanged values are left out.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import PurePath

from spectrace.core.base.source import Source, Span
from spectrace.core.tla.language.formulas import UNNAMED_ACTION
from spectrace.core.tla.replay import Behaviour
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator, Step
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.terms import Location
from spectrace.core.tla.semantics.values import State, Value, is_record
from spectrace.tlc_cli.flags import Settings
from spectrace.tlc_cli.layout import wrap_values
from spectrace.tlc_cli.messages import Code, Message, Severity

Values = dict[str, Value]
FORMAT_FIELD = "_format"  # of an ALIAS: the text of each line, with `%s` for its name and value


def name_module(source: Source) -> str:
    return PurePath(source.name).stem.strip("<>")


def convert_span(source: Source, span: Span) -> tuple[int, int, int, int]:
    """Returns the line and column of a span's first and last character. TLC expands tabs."""
    before = source.line(span.line)[: span.column - 1]
    through = source.line(span.end_line)[: span.end_column - 1]
    return span.line, len(before.expandtabs()) + 1, span.end_line, max(1, len(through.expandtabs()))


def format_span(source: Source, span: Span) -> str:
    place = "line {}, col {} to line {}, col {}".format(*convert_span(source, span))
    return f"{place} of module {name_module(source)}"


def format_location(location: Location) -> str:
    return format_span(location.source, location.span)


class TracePrinter:
    """Formats the behaviours of one model.

    evaluator: it must print nothing, and its model must be split into the actions that TLC names.
    """

    def __init__(self, evaluator: Evaluator, settings: Settings) -> None:
        self.evaluator = evaluator
        self.model = evaluator.model
        self.settings = settings

    def list_messages(self, behaviour: Behaviour) -> Iterator[Message]:
        states = behaviour.states
        labels = self.list_labels(behaviour)
        # The index of the state to which the behaviour returns: the last one if it ends by
        # stuttering, and None if it is finite.
        loop = behaviour.loop
        is_cycle = loop is not None and loop < len(behaviour.steps)
        count = len(states) - is_cycle  # a cycle ends in a state that is shown already
        before: Values = {}
        for index in range(count):
            values = self.evaluate_alias(states, index)
            is_whole = not self.settings.difftrace or self._is_end(index, behaviour)
            text = self.format_values(values, {} if is_whole else before)
            yield Message(Code.STATE, f"{index + 1}: {labels[index]}\n{text}", Severity.STATE)
            before = values
        if loop is None:
            return
        if not is_cycle:
            yield Message(Code.STUTTERING, f"{count + 1}: Stuttering", Severity.STATE)
        elif self.settings.tool:
            text = f"{loop + 1}: Back to state: {labels[-1]}\n"
            yield Message(Code.BACK_TO_STATE, text, Severity.STATE)
        else:
            yield Message(Code.BACK_TO_STATE, f"Back to state {loop + 1}: {labels[-1]}\n")

    def _is_end(self, index: int, behaviour: Behaviour) -> bool:
        """Is this the last state of a search's trace? Even -difftrace shows all of that."""
        is_searched = self.settings.mode == "bfs" and behaviour.loop is None
        return is_searched and index == len(behaviour.steps) > 1

    # ── states ──

    def name_values(self, state: State) -> Values:
        variables = self.model.variables
        return {variables[index].name: state[index] for index in self.model.comparison_order}

    def format_state(self, state: State) -> str:
        """Formats a state's variables, each with a line break. A missing value is `null`."""
        return self.format_values(self.name_values(state), {})

    def format_values(self, values: Values, before: Values) -> str:
        """Formats a line for each value, except for those that are the same in `before`."""
        line = values.get(FORMAT_FIELD, "%s = %s\n" if len(values) == 1 else "/\\ %s = %s\n")
        start, _, rest = str(line).partition("%s")
        middle, _, end = rest.partition("%s")
        return "".join(
            f"{start}{name}{middle}{self.format_value(value)}{end}"
            for name, value in values.items()
            if name != FORMAT_FIELD and (name not in before or before[name] != value)
        )

    def format_value(self, value: Value) -> str:
        if value is None:
            return "null"
        return wrap_values(show(value, self.evaluator.order), self.settings.width)

    def evaluate_alias(self, states: Sequence[State], index: int) -> Values:
        """Returns the values to show for a state: the fields of the ALIAS, or else the variables.

        An ALIAS may read the next state, and the last state counts as its own successor.
        """
        values = self.name_values(states[index])
        if self.model.alias is None:
            return values
        following = states[min(index + 1, len(states) - 1)]
        self.evaluator.level = index + 1
        self.evaluator.context.behaviour = lambda: list(states[: index + 1])
        try:
            record = self.evaluator.evaluate(self.model.alias.term, states[index], following)
        except EvaluationError as error:
            return {**values, "_ALIASEvalError": error.text}
        finally:
            self.evaluator.context.behaviour = None
        return dict(self.evaluator.order.items(record)) if is_record(record) else values

    # ── steps ──

    def list_labels(self, behaviour: Behaviour) -> list[str]:
        """Returns the heading of each state, which names the step that has led to it."""
        location = self.model.init and self.model.init.location
        labels = ["<Initial predicate>"]
        if self.settings.mode != "bfs" and location:
            labels = [f"<{location.definition} {format_location(location)}>"]
        return labels + [self.label_step(step) for step in behaviour.steps]

    def label_step(self, step: Step) -> str:
        """Returns a heading such as `<Send(a,1) line 7, col 13 to line 9, col 40 of module M>`."""
        if step.term is None or step.term.location is None:
            return "<Unknown>"
        name = "Action" if step.action == UNNAMED_ACTION else str(step.action)
        return f"<{self.format_call(name, step.arguments)} {format_location(step.term.location)}>"

    def format_call(self, name: str, arguments: Sequence[Value]) -> str:
        order = self.evaluator.order
        shown = ",".join(show(value, order) for value in arguments if value is not None)
        return f"{name}({shown})" if shown else name
