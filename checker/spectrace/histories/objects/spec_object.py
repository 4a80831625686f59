"""A sequential object defined by a spec, whose actions are the operations.

`spectrace linearizable` searches for an order of a log's operations that the object allows
(linearize.py), and asks again and again which states can follow a state by an operation. So states
are numbered, and so are classes of operations (those with equal action, arguments and result).
`after` runs the spec once for each pair and tabulates the answer, so the search only compares
numbers. In the signatures, `s` is the number of a state, and `c` that of a class.

The base class (spec_calls.py) turns a logged operation into an action with its arguments. The
subclasses are in ../spec/objects.py for `.spec` files, and in ../tla.py for TLA+.
"""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Iterable, Iterator, Sequence
from copy import copy
from typing import Any, Self

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import (
    Action,
    State,
    StateMachine,
    Step,
    TooManyOpenValues,
    UnreadableValue,
    Value,
    Violation,
)
from spectrace.core.interface.reports import find_declared
from spectrace.histories.objects.json_values import (
    value_text,
)
from spectrace.histories.objects.operations import ClientOperation
from spectrace.histories.objects.queue import Queue
from spectrace.histories.objects.spec_calls import Call, CallReader


class SpecObject(CallReader):
    """The object for one history. A subclass adds how values are read and shown in its language."""

    shown: list[str]  # the variables that tell states apart
    initial: list[int]
    container: type[Queue] | None = None  # what prunes the search, for a shipped one
    has_keys = False  # its operations take the key as an argument
    has_properties = False  # it has no step that violates one (properties.py)

    def __init__(
        self,
        machine: StateMachine,
        actions: Iterable[Action],
        operations: list[ClientOperation],
        initial: tuple[Any, ...],
    ) -> None:
        super().__init__(machine, actions, operations, initial)
        self.numbers: dict[Any, int] = {}  # the values of the variables → the number of the state
        self.states: list[State] = []
        self.classes: dict[Any, int] = {}  # an action's name and values → the number of the class
        self.calls: list[Call] = []  # by class
        # known[class][state]: the states after the operation
        self.known: list[dict[int, tuple[int, ...]]] = []
        self.without_result: set[str] = set()  # actions with a step that skips `choose result`
        self.violated: dict[str, str] = {}  # the places of properties that have ruled out a step
        self.unevaluated: dict[str, str] = {}  # why a property had no value in some state
        self.places = {x.name: x.place for x in machine.properties if x.kind != "reachable"}
        self._excluded: set[int] = set()  # the initial states that violate a property

    @abstractmethod
    def value(self, v: Value) -> str:
        """A value for messages."""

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
        # A property may read a ghost, or the variable for results, which a read sets.
        return not self.has_properties and self.changes_nothing(self.calls[c][0])

    def hides(self, c: int, before: int) -> bool:
        """Is `before` unobservable right before `c`?

        Yes, if both overwrite everything and read nothing.
        """
        return self._ignores_state(c) and self._ignores_state(before)

    def _ignores_state(self, c: int) -> bool:
        return not self.has_properties and self._overwrites(self.calls[c][0])

    def _overwrites(self, action: Action) -> bool:
        """Does an action set every variable and read none?"""
        return False

    # ── properties ──

    def skip(self, declarations: Sequence[str]) -> None:
        """Leaves out the properties that the user has declared as not checked."""
        self.unevaluated |= dict.fromkeys(
            find_declared(self.places, declarations), "it is declared"
        )
        kept = self.places.keys() - self.unevaluated.keys()
        self.machine.properties = [x for x in self.machine.properties if x.name in kept]

    def with_properties(self) -> Self:
        """A copy for one key, which tells all states apart and evaluates the properties."""
        checked = copy(self)
        checked.has_properties = True
        checked.numbers, checked.states, checked.violated, checked._excluded = {}, [], {}, set()
        checked.classes, checked.calls, checked.known = {}, [], []
        return checked

    def admit(self, initial: list[State]) -> list[int]:
        """Numbers the initial states that satisfy the properties; or else all, without steps."""
        if allowed := [self._number(s) for s in initial if self._allows(None, s)]:
            return allowed
        self._excluded = set(map(self._number, initial))
        return sorted(self._excluded)

    def _allows(self, before: State | None, after: State) -> bool:
        violation = self._find_violation(before, after)
        if violation and violation.error:
            self.unevaluated.setdefault(violation.property.name, violation.error.describe())
        elif violation:
            self.violated[violation.property.name] = violation.property.place
        return not violation or bool(violation.error)

    def _find_violation(self, before: State | None, after: State) -> Violation | None:
        return self.machine.find_violation(before, after)

    # ── states ──

    def starting(self, value: Any) -> list[int]:
        """Returns the initial states with the value of `--initial`. Raises UsageError.

        The value is that of the only variable, or an object with a field for each variable.
        """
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
                values_by_variable[n] = self._read_variable(n, given[n])
            except UnreadableValue as why:
                raise UsageError(
                    f"--initial: {why}, as `{n}` of {self.name} requires", why.hint
                ) from None
        states = [self._number(self.states[s] | values_by_variable) for s in self.initial]
        return list(dict.fromkeys(states))

    def _read_variable(self, name: str, plain: Any) -> Value:
        return self.read_value(self.machine.variables[name], plain)

    def anything(self, operations: list[ClientOperation]) -> list[int]:
        """Returns the initial states for `--any-initial`; by default, raises UsageError.

        These are the usual ones, plus one for each value that occurs in these operations.
        """
        raise UsageError(
            f"--any-initial is for registers and locks, not for {self.name}",
            "--initial gives the initial values",
        )

    def _number(self, s: State) -> int:
        key = tuple(s[n] for n in (self.machine.variables if self.has_properties else self.shown))
        if key not in self.numbers:
            self.numbers[key] = len(self.states)
            self.states.append(s)
        return self.numbers[key]

    def after(self, s: int, c: int) -> tuple[int, ...]:
        """The states after an operation, none if it does not fit.

        Raises UsageError for a fault of the spec.
        """
        table = self.known[c]
        if s not in table:
            if table and self._ignores_state(c):
                table[s] = next(iter(table.values()))
            else:
                table[s] = tuple(dict.fromkeys(self._outcomes(s, c)))
        return table[s]

    def _outcomes(self, s: int, c: int) -> Iterator[int]:
        action, given = self.calls[c]
        if s in self._excluded:
            return
        try:
            steps = list(self._take_steps(self.states[s], action, given))
        except TooManyOpenValues as error:
            raise UsageError(str(error), "the arguments and the state must decide it") from None
        for step in steps:
            if fault := step.error:
                what = (
                    "a value is too large for this program"
                    if fault.is_limit
                    else "evaluation error"
                )
                text = (
                    f"`{action.name}` in {self.state(s)}: {what}: {fault.message} ({fault.where})"
                )
                hint = None if fault.is_limit else "an object must handle every call"
                raise UsageError(f"{self.name}: {text}", hint)
            assert step.state is not None
            if not self.has_properties:
                yield self._number_or_other(step.state)
            elif self._allows(self.states[s], step.state):
                yield self._number(step.state)

    def _take_steps(self, state: State, action: Action, given: dict[str, Value]) -> Iterable[Step]:
        return self.machine.steps(state, action, given)

    def interpret(self, state: State, action: Action, given: dict[str, Value]) -> Iterable[Step]:
        """The steps of an operation according to the reference interpreter."""
        return self._take_steps(state, action, given)

    def _number_or_other(self, s: State) -> int:
        """The number of a state, or of another one that behaves alike."""
        return self._number(s)

    def look_at(self, c: int) -> None:
        """Does nothing, as `state` shows all variables. (`StoreObject` selects its keys here.)"""

    def call(self, operation: ClientOperation, c: int) -> str:
        """An operation with its arguments and result, for messages."""
        _, values = self.calls[c]
        given = [self.value(v) for n, v in values.items() if n != "result"]
        is_logged = "result" in values and "result" not in operation.assumed
        answer = f" → {self.value(values['result'])}" if is_logged else ""
        if operation.written_as and operation.f == "cas":  # a delete that returns the value
            answer = f" → {given[0]}"
        return f"{operation.title}({'' if operation.written_as else ', '.join(given)}){answer}"

    def state(self, s: int) -> str:
        return self.format_state(self.states[s])

    def format_state(self, values: State) -> str:
        return ", ".join(f"{n} = {self.value(values[n])}" for n in self.shown)
