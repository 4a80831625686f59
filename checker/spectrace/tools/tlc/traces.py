"""States, steps and locations as TLC prints them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import PurePath

from spectrace.base.source import Source, Span
from spectrace.tla.replay import Behaviour
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.evaluator import Evaluator, Step
from spectrace.tla.semantics.model import Action
from spectrace.tla.semantics.printing import show
from spectrace.tla.semantics.terms import Kind, Level, Location, Term
from spectrace.tla.semantics.values import State, Value, is_record
from spectrace.tools.tlc.flags import Settings
from spectrace.tools.tlc.layout import wrap_values
from spectrace.tools.tlc.messages import Code, Message, Severity

Bindings = Mapping[Term, Value]
Values = dict[str, Value]
FORMAT_FIELD = "_format"  # of an ALIAS: the text of each line, with `%s` for its name and value


def name_module(source: Source) -> str:
    return PurePath(source.name).stem.strip("<>")


def format_span(source: Source, span: Span) -> str:
    """TLC's last column is that of the last character."""
    end = f"line {span.end_line}, col {max(1, span.end_column - 1)}"
    return f"line {span.line}, col {span.column} to {end} of module {name_module(source)}"


def format_location(location: Location) -> str:
    return format_span(location.source, location.span)


class TracePrinter:
    """evaluator: it must be silent."""

    def __init__(self, evaluator: Evaluator, settings: Settings) -> None:
        self.evaluator = evaluator
        self.model = evaluator.model
        self.settings = settings
        self._actions = {action.term: action for action in self.model.actions}

    def list_messages(self, behaviour: Behaviour) -> Iterator[Message]:
        states = behaviour.states
        labels = self.list_labels(behaviour)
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
        """Is it the last state of a search's trace? Even -difftrace shows all of that."""
        is_searched = self.settings.mode == "bfs" and behaviour.loop is None
        return is_searched and index == len(behaviour.steps) > 1

    # ── states ──

    def name_values(self, state: State) -> Values:
        variables = self.model.variables
        return {variables[index].name: state[index] for index in self.model.comparison_order}

    def format_state(self, state: State) -> str:
        """Each line has its end. None stands for a missing value."""
        return self.format_values(self.name_values(state), {})

    def format_values(self, values: Values, before: Values) -> str:
        """Leaves out those that were the same before."""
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
        """What is shown of a state. The last one is its own successor."""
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
        """One for each state."""
        location = self.model.init and self.model.init.location
        labels = ["<Initial predicate>"]
        if self.settings.mode != "bfs" and location:
            labels = [f"<{location.definition} {format_location(location)}>"]
        for before, step in zip(behaviour.states, behaviour.steps, strict=False):
            self.evaluator.level = len(labels)
            labels.append(self.label_step(before, step))
        return labels

    def label_step(self, before: State, step: Step) -> str:
        """`<Send(a,1) line 7, col 13 to line 9, col 40 of module M>`"""
        action = self._actions.get(step.term) if step.term else None
        if action is None:
            return "<Unknown>"
        call = action.outer_call
        arguments = () if call.location else step.arguments
        location = call.location or action.location
        with suppress(EvaluationError):
            if (bound := self._find_bindings(action, before, step.state)) is not None:
                evaluate = self.evaluator.evaluate
                arguments = tuple(evaluate(term, before, None, bound) for term in call.arguments)
                if call.location is None:
                    location = self._locate(action.term, location, (before, step.state), bound)
        order = self.evaluator.order
        shown = ",".join(show(value, order) for value in arguments if value is not None)
        return f"<{call.name}{f'({shown})' if shown else ''} {format_location(location)}>"

    def _find_bindings(self, action: Action, before: State, after: State) -> Bindings | None:
        """The first values of its quantifiers with which the action takes the step."""

        def extend(bound: Bindings, depth: int) -> Iterator[Bindings]:
            if depth == len(action.binders):
                yield bound
                return
            name, domain = action.binders[depth]
            values = self.evaluator.evaluate(domain, before, after, bound)
            for value in self.evaluator.elements(values):
                yield from extend({**bound, name: value}, depth + 1)

        holds = self.evaluator.holds
        return next((b for b in extend({}, 0) if holds(action.term, before, after, b)), None)

    def _locate(
        self, term: Term, location: Location, step: tuple[State, State], bound: Bindings
    ) -> Location:
        """The true disjunct of an action, also below quantifiers over constant sets."""
        choices: list[tuple[Term, Bindings]] = []
        if term.kind is Kind.ACTION:
            return self._locate(term.operands[0], location, step, bound)
        if term.kind is Kind.OR:
            choices = [(operand, bound) for operand in term.operands]
        elif term.kind is Kind.EXISTS and term.operands[0].level is Level.CONSTANT:
            values = self.evaluator.elements(self.evaluator.evaluate(term.operands[0], bound=bound))
            choices = [(term.operands[1], {**bound, term.data: value}) for value in values]
        for part, inner in choices:
            if self.evaluator.holds(part, *step, inner):
                return self._locate(part, part.location or location, step, inner)
        return location
