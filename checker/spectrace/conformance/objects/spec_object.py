"""A sequential object defined by a spec, whose global actions are the operations.

States are numbered, and so are classes of operations (those with equal arguments and results).
Transitions are tabulated, so the search only compares numbers.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from typing import Any

import msgspec

from spectrace.base.errors import UsageError
from spectrace.conformance.objects.json_values import (
    parts_of,
    value_text,
)
from spectrace.conformance.objects.operations import ClientOperation
from spectrace.conformance.objects.queue import Queue
from spectrace.conformance.objects.single_value import (
    OTHER,
    Call,
    NamedValues,
    Overwriting,
    SingleValue,
)
from spectrace.conformance.objects.spec_calls import CallReader, is_text
from spectrace.models.compiled.clauses import reads_at
from spectrace.models.compiled.start import start_states
from spectrace.models.compiled.valuations import fault_text, is_overflow
from spectrace.models.plain.reader import UnreadableValue
from spectrace.report.trace import JsonEncoder
from spectrace.spec.semantics.interpreter import EvaluationError, State
from spectrace.spec.typed.instance import Transition
from spectrace.spec.typed.ir import Assign, Choose, Require
from spectrace.spec.typed.model import Model
from spectrace.spec.typed.symmetry import with_free_parameters
from spectrace.spec.typed.traversal import expressions_of, statements
from spectrace.spec.typed.values import Value

MAX_SHOWN = 60  # characters of a text that are shown


class SpecObject(CallReader):
    """The object of a model, for the values in some operations. Raises UsageError, BindError."""

    def __init__(
        self,
        model: Model,
        operations: list[ClientOperation],
        instance: str | None = None,
        initial: tuple[Any, ...] = (),
    ) -> None:
        super().__init__(model, operations, instance, initial)
        self.plain = JsonEncoder(self.instance)
        self.shown = [n for n, v in self.instance.vars.items() if not v.ghost and not v.hidden]
        self.overwriting: dict[str, bool] = {}
        self.numbers: dict[Any, int] = {}  # the values of the variables → the number of the state
        self.states: list[State] = []
        self.classes: dict[Any, int] = {}
        self.calls: list[Call] = []
        # known[class][state]: the states after the operation
        self.known: list[dict[int, tuple[int, ...]]] = []
        self.named: NamedValues | None = None
        self.other = -1  # the state for all values that no operation names
        self.container: type[Queue] | None = None  # what prunes the search, for a shipped one
        self.initial = [self._number(s) for s in start_states(with_free_parameters(self.instance))]
        all_values = [x for operation in operations for x in (operation.given, operation.answer)]
        longest = 2 * sum(map(_length, (*all_values, *initial)))
        self.single_value = SingleValue.of(self.instance, self.shown, longest)
        if self.single_value:
            calls = [self.calls[self.operation(operation)] for operation in operations]
            overwriting = {a.name for a in self.instance.actions if self._overwrites(a)}
            self.named = NamedValues(self.single_value, calls, overwriting)

    # ── operations ──

    def operation(self, operation: ClientOperation) -> int:
        """The class of an operation: a number for its action, arguments and result."""
        action, values = self.read_call(operation)
        key = (action.name, tuple(values.items()))
        if key not in self.classes:
            self.classes[key] = len(self.calls)
            self.calls.append((action, values))
            self.known.append({})
        return self.classes[key]

    def reads_only(self, c: int) -> bool:
        return self.changes_nothing(self.calls[c][0])

    def hides(self, c: int, before: int) -> bool:
        """Is `before` unobservable right before `c`?

        Yes, if both overwrite everything and read nothing.
        """
        return self._overwrites(self.calls[c][0]) and self._overwrites(self.calls[before][0])

    def _overwrites(self, action: Transition) -> bool:
        """Does an action set every variable and read none?"""
        if action.name not in self.overwriting:
            assigned = {s.var for s in action.body if isinstance(s, Assign) and not s.path}
            read = (e for s in statements(action.body) for e in expressions_of(s))
            reads_state = any(any(reads_at(self.instance, e, frozenset())) for e in read)
            is_unconditional = not any(isinstance(s, Require | Choose) for s in action.body)
            self.overwriting[action.name] = (
                is_unconditional and not reads_state and assigned >= set(self.shown)
            )
        return self.overwriting[action.name]

    # ── states ──

    def starting(self, value: Any) -> list[int]:
        """The initial states with this value. Raises UsageError."""
        given = value if isinstance(value, dict) and value.keys() == set(self.shown) else None
        if len(self.shown) == 1 and value_text(value) in self.argument_objects:
            given = None  # a value of the history, whose field has the name of the variable
        if given is None and len(self.shown) != 1:
            names = ", ".join(self.shown)
            raise UsageError(
                f"--initial: {self.name} has {len(self.shown)} variables",
                f"give a JSON object with a value for each: {names}",
            )
        given = given or {self.shown[0]: value}
        values_by_variable = dict[str, Value]()
        for n in self.shown:
            try:
                values_by_variable[n] = self.decoder.read(self.instance.vars[n].type, given[n])
            except UnreadableValue as why:
                raise UsageError(
                    f"--initial: {why}, as `{n}` of {self.name} requires", why.hint
                ) from None
        states = [self._number(self.states[s] | values_by_variable) for s in self.initial]
        return list(dict.fromkeys(states))

    def anything(self, operations: list[ClientOperation]) -> list[int]:
        """The initial states, plus one for each value that occurs in these operations.

        Raises UsageError.
        """
        if self.single_value is None or self.single_value.text:
            raise UsageError(
                f"--any-initial is for registers and locks, not for {self.name}",
                "--initial gives the initial values",
            )
        value_type = self.instance.vars[self.single_value.name].type
        states = list(self.initial)
        for operation in operations:
            for whole in (operation.given, operation.answer, operation.process):
                for value in parts_of(whole):
                    with suppress(UnreadableValue):  # the variable cannot have it
                        first = {self.shown[0]: self.decoder.read(value_type, value)}
                        states.append(self._number_or_other(self.states[self.initial[0]] | first))
        return list(dict.fromkeys(states))

    def _number(self, s: State) -> int:
        key = tuple(s[n] for n in self.shown)
        if key not in self.numbers:
            self.numbers[key] = len(self.states)
            self.states.append(s)
        return self.numbers[key]

    def _number_or_other(self, s: State) -> int:
        """The number of a state; `other` for all states whose value no operation names."""
        variable = self.single_value
        if variable is None or self.named is None or s[variable.name] in self.named:
            return self._number(s)
        if self.other < 0:
            self.other = len(self.states)
            self.states.append(s)
        return self.other

    def successor_levels(
        self,
        classes: Sequence[int],
        since: Sequence[int],
        answered: Sequence[int | None],
        first: Sequence[int],
    ) -> Callable[[int, int], int] | None:
        """The first level at which one state may follow another; see `LookAhead`."""
        calls = [self.calls[c] for c in classes]
        name = self.shown[0]
        initial_values = [self.states[s][name] for s in first]
        if self.container:
            puts = [values["x"] for _, values in calls if "x" in values]
            times = zip(calls, since, answered, strict=True)
            taken = [
                (values["result"], a, b)
                for (action, values), a, b in times
                if values.get("result") is not None and b is not None and action.name != "Peek"
            ]
            queue = self.container(puts, taken, [x for items in initial_values for x in items])
            return lambda s, after: queue.earliest(self.states[s][name], self.states[after][name])
        if self.single_value is None:
            return None
        rule = Overwriting(self.single_value, calls, since, initial_values)

        def earliest(s: int, after: int) -> int:
            if s == self.other:
                return 0
            successor = OTHER if after == self.other else self.states[after][name]
            return rule.earliest(self.states[s][name], successor)

        return earliest

    def after(self, s: int, c: int) -> tuple[int, ...]:
        """The states after an operation, none if it does not fit.

        Raises UsageError for a fault of the spec.
        """
        table = self.known[c]
        if s not in table:
            if table and self._overwrites(self.calls[c][0]):  # the old state does not matter
                table[s] = next(iter(table.values()))
            else:
                table[s] = tuple(dict.fromkeys(self._outcomes(s, c)))
        return table[s]

    def _outcomes(self, s: int, c: int) -> Iterator[int]:
        action, given = self.calls[c]
        for outcome in self.compiled.successors(action, self.states[s], given):
            if outcome.state is None:
                assert isinstance(outcome.fault, EvaluationError)
                fault = fault_text(self.instance, outcome.fault)
                hint = None if is_overflow(outcome.fault) else "an object must handle every call"
                raise UsageError(f"{self.name}: `{action.name}` in {self.state(s)}: {fault}", hint)
            yield self._number_or_other(outcome.state)

    def look_at(self, c: int) -> None:
        """Does nothing, as states are shown whole."""

    def call(self, operation: ClientOperation, c: int) -> str:
        """An operation with its arguments and result, for messages."""
        _, values = self.calls[c]
        given = [self.value(v) for n, v in values.items() if n != "result"]
        answer = f" → {self.value(values['result'])}" if "result" in values else ""
        return f"{operation.title}({'' if operation.written_as else ', '.join(given)}){answer}"

    def state(self, s: int) -> str:
        if s == self.other:
            return f"{self.shown[0]} = a value that is never read"
        values = self.states[s]
        return ", ".join(f"{n} = {self.value(values[n])}" for n in self.shown)

    def value(self, v: Value) -> str:
        """A value as the history writes it."""
        shown = self.plain.value(v)
        if self.texts and isinstance(shown, list):  # pieces of a text
            shown = value_text("".join(str(msgspec.json.decode(piece)) for piece in shown))
            if len(shown) > MAX_SHOWN:
                return f"{shown[: MAX_SHOWN // 2]} … {shown[-MAX_SHOWN // 2 :]}"
        return shown if isinstance(shown, str) else value_text(shown)


def _length(x: Any) -> int:
    """A bound on the length of a value as a sequence."""
    if isinstance(x, list):
        return len(x)
    return len(str(x)) if is_text(x) else 1
