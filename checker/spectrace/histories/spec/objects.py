"""A `.spec` model as a sequential object, whose global actions are the operations.

`spectrace linearizable` searches for an order of a log's operations that the object allows
(../objects/linearize.py). The base class `SpecObject` numbers states and operations for that
search, and tabulates the steps. This class adds what depends on the spec language: it reads logged
JSON by the types of parameters, and tells from an action's body whether it only reads or overwrites
everything.

It also helps the search where the state is one variable, as in a register (single_value.py):

- All states whose value no operation reads or compares behave alike, and are merged into `other`.
- `successor_levels` tells how early one state may follow another, as a level: the number of
  responses that the search has processed. For example, a value that a later read needs, and that
  nothing writes again, must not be overwritten before that read. A queue or a stack (`container`)
  has rules of its own.

`Call` is a pair of an action and the values of its parameters by name, among which `result` is the
logged reply. `action.origin` is the action's typed syntax tree. A text is a logged string that
the spec treats as a sequence of written pieces, as in a register with `append`. The identities of a
sort are collected from the log. The hooks without docstrings are described in
../objects/spec_calls.py.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from typing import Any, Self

import msgspec

from spectrace.core.interface.diagrams import JsonEncoder
from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import Action, Step, UnreadableValue, Violation
from spectrace.core.interface.reports import NotChecked, list_omitted_properties
from spectrace.core.interface.spec import (
    Model,
    SpecMachine,
    State,
    Value,
    expressions_of,
    ir,
    statements,
    types,
    with_free_parameters,
)
from spectrace.histories.objects.json_values import (
    parts_of,
    value_text,
)
from spectrace.histories.objects.operations import ClientOperation
from spectrace.histories.objects.spec_calls import Call
from spectrace.histories.objects.spec_object import SpecObject
from spectrace.histories.spec.instance import OBJECTS, HistoryInstance, Members, is_text
from spectrace.histories.spec.single_value import (
    OTHER,
    NamedValues,
    Overwriting,
    SingleValue,
)
from spectrace.logs.compiled.clauses import reads_at
from spectrace.logs.compiled.start import start_states
from spectrace.logs.compiled.steps import CompiledMachine, too_many_ways
from spectrace.logs.compiled.valuations import fits_declared_type

MAX_SHOWN = 60  # characters of a text that are shown
MAX_RESULTS = 4096  # values to enumerate for an unknown result


class TypedObject(SpecObject):
    """The object of a model, for the values in some operations. Raises UsageError, BindError.

    instance: the name of the spec's instance, if one was chosen.
    initial: the JSON values of `--initial`.
    members: the values of each sort, if `find_members` has already found them.
    """

    def __init__(
        self,
        model: Model,
        operations: list[ClientOperation],
        instance: str | None = None,
        initial: tuple[Any, ...] = (),
        members: Members | None = None,
    ) -> None:
        self.model = model
        self.history = HistoryInstance(model, operations, instance, initial, members)
        self.instance = self.history.instance
        self.decoder = self.history.decoder
        machine = CompiledMachine(self.instance)
        # Whole states are hashed here, so it would not pay to store a map as layers of changes.
        machine.has_large_maps = False
        super().__init__(machine, machine.actions, operations, initial)
        self.compiled = machine.compiled
        # This has the compiled actions of each name, with the variables that they write.
        sections = self.compiled.by_name
        # the actions that can change a variable
        self.updates = {name for name in sections if any(s.writes for s in sections[name])}
        # In a user's spec, as opposed to a shipped object, `{"x": 1}` may mean 1 for the parameter
        # x.
        self.has_named_arguments = model.name not in OBJECTS
        self.plain = JsonEncoder(self.instance)
        # the variables that tell states apart
        self.shown = [n for n, v in self.instance.vars.items() if not v.ghost and not v.hidden]
        # a cache of `_overwrites`, by the name of the action
        self.overwriting: dict[str, bool] = {}
        # For a single variable, the values that the spec or some operation reads or compares.
        self.named: NamedValues | None = None
        self.other = -1  # the number of the state for all other values; -1 until one occurs
        # A parameter of the spec that is an identity may be any member of its sort.
        self.initial = [self._number(s) for s in start_states(with_free_parameters(self.instance))]
        all_values = [x for operation in operations for x in (operation.given, operation.answer)]
        # A bound on the length of any text that the history can build.
        longest = 2 * sum(map(_length, (*all_values, *initial)))
        self.single_value = SingleValue.of(self.instance, self.shown, longest)
        if self.single_value:
            calls = [self.calls[self.operation(operation)] for operation in operations]
            overwriting = {a.name for a in machine.actions if self._overwrites(a)}
            self.named = NamedValues(self.single_value, calls, overwriting)

    # ── operations ──

    def read_call(self, operation: ClientOperation) -> Call:
        """Returns the action of an operation, with its arguments and result. Raises UsageError.

        An unknown result, as after a timeout, is tried with all its values, so there must be few.
        """
        action, values = super().read_call(operation)
        if not operation.known and "result" in action.parameters:
            ways = types.card(action.types["result"])
            if ways > MAX_RESULTS and not self.changes_nothing(action):
                raise UsageError(
                    f"{operation.at.place}: {too_many_ways(action.origin, 'result', ways)}",
                    "let it be chosen: `choose result in {…}`",
                )
        return action, values

    def find_members(self, operations: list[ClientOperation], initial: tuple[Any, ...]) -> Members:
        """Returns the values of each sort, by reading all operations and initial values.

        Which sort a value has shows only when it is read as an argument, result or variable.
        """
        for operation in operations:
            self.read_call(operation)
        for value in initial:
            with suppress(UsageError):  # reported later, if a key has this value
                self.starting(value)
        return self.decoder.members

    def read_value(self, t: types.Type, plain: Any) -> Value:
        return self.decoder.read(t, plain)

    def changes_nothing(self, action: Action) -> bool:
        return action.name not in self.updates

    def _classify_result(self, action: Action) -> type:
        t = action.types["result"]
        return bool if isinstance(t, types.Bool) else int if isinstance(t, types.Int) else object

    def _is_structure(self, t: types.Type, x: Any) -> bool:
        if not isinstance(t.elem if isinstance(t, types.Option) else t, types.Record | types.MapOf):
            return False
        try:
            self.decoder.read(t, x)
        except UnreadableValue:
            return False
        return True

    def _has_result(self, action: Action, x: Any) -> bool:
        t = action.types["result"]
        if isinstance(t.elem if isinstance(t, types.Option) else t, types.Enum):
            with suppress(UnreadableValue):
                return self.decoder.read(t, x) is not None
        return self._is_structure(t, x)

    def _may_stand_in(self, t: types.Type, x: Any) -> bool:
        # For an optional type, null is a proper value, so only a nonempty x is suspect.
        return isinstance(t.elem if isinstance(t, types.Option) and x else t, types.Sort)

    def _overwrites(self, action: Action) -> bool:
        """Does an action set every variable, whatever the state, and without reading it?"""
        if action.name not in self.overwriting:
            body = action.origin.body
            assigned = {s.var for s in body if isinstance(s, ir.Assign) and not s.path}
            read = (e for s in statements(action.origin.body) for e in expressions_of(s))
            reads_state = any(any(reads_at(self.instance, e, frozenset())) for e in read)
            is_unconditional = not any(
                isinstance(s, ir.Require | ir.Choose) for s in statements(body)
            )
            self.overwriting[action.name] = (
                is_unconditional and not reads_state and assigned >= set(self.shown)
            )
        return self.overwriting[action.name]

    def _take_steps(self, state: State, action: Action, given: dict[str, Value]) -> Iterable[Step]:
        steps = list(self.machine.steps(state, action, given))
        if given.get("result") is not None:
            for step in steps:
                if not any(ir.base_name(name) == "result" for name, _ in step.arguments):
                    self.without_result.add(action.name)
        return steps

    def interpret(self, state: State, action: Action, given: dict[str, Value]) -> Iterable[Step]:
        if action.origin.receive:
            return self._reference.steps(state, action, given)
        return self._reference.call(state, action, given)

    @cached_property
    def _reference(self) -> SpecMachine:
        return SpecMachine(self.instance)

    # ── properties ──

    def list_omitted(self) -> list[NotChecked]:
        safety = [x.name for x in self.instance.properties if x.kind != "reachable"]
        whole = replace(self.instance, unhidden=self.model)
        return list_omitted_properties(whole, safety, is_run=True)

    def with_properties(self) -> Self:
        self._checked  # noqa: B018  all copies share it
        checked = super().with_properties()
        checked.single_value, checked.other = None, -1
        return checked

    def _find_violation(self, before: State | None, after: State) -> Violation | None:
        violation = self._checked.find_violation(before, after)
        self.unevaluated |= {x: why.text for x, why in self._checked.checker.overflowed.items()}
        return violation

    @cached_property
    def _checked(self) -> CompiledMachine:
        """A machine without the properties that cannot be compiled."""
        for prop in (x for x in self.instance.properties if x.name not in self.unevaluated):
            try:
                alone = replace(self.instance, actions=(), properties=(prop,))
                CompiledMachine(alone).find_violation(None, next(start_states(alone)))
            except UsageError:
                self.unevaluated[prop.name] = "it ranges over too many values"
        return CompiledMachine(self.instance, skip=list(self.unevaluated))

    # ── states ──

    def _read_variable(self, name: str, plain: Any) -> Value:
        value = super()._read_variable(name, plain)
        t = self.instance.vars[name].type
        if not fits_declared_type(value, t):
            raise UnreadableValue(f"{self.value(value)} is not of type {types.show(t)}")
        return value

    def anything(self, operations: list[ClientOperation]) -> list[int]:
        """Returns the initial states for `--any-initial`, adding one for each logged value."""
        if self.single_value is None or self.single_value.text:
            return super().anything(operations)
        name = self.single_value.name
        states = list(self.initial)
        for operation in operations:
            for whole in (operation.given, operation.answer, operation.process):
                for value in parts_of(whole):
                    with suppress(UnreadableValue):  # the variable cannot have it
                        first = {name: self._read_variable(name, value)}
                        states.append(self._number_or_other(self.states[self.initial[0]] | first))
        return list(dict.fromkeys(states))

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
        """Returns a function that gives the first level at which one state may follow another.

        It is None if no rule applies to this object. States are given by their numbers, and `first`
        are the initial ones. The other arguments have one entry for each operation: its index in
        `calls`, the level of its call, and that of its response, or None if it has none.
        """
        calls = [self.calls[c] for c in classes]
        name = self.shown[0]
        initial_values = [self.states[s][name] for s in first]
        if self.container:
            # It has the actions of the shipped queue or stack, which call the added item `x`.
            puts = [values["x"] for _, values in calls if "x" in values]
            times = zip(calls, since, answered, strict=True)
            # For each answered removal of an item: the item, and the levels of call and response.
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
            if s == self.other:  # nothing reads it, so it may be overwritten at any time
                return 0
            successor = OTHER if after == self.other else self.states[after][name]
            return rule.earliest(self.states[s][name], successor)

        return earliest

    def state(self, s: int) -> str:
        if s == self.other:
            return f"{self.shown[0]} = a value that is never read"
        return super().state(s)

    def value(self, v: Value) -> str:
        """A value as the history writes it."""
        if isinstance(v, frozenset):
            return (
                "{"
                + ", ".join(sorted(map(self.value, v), key=lambda text: (len(text), text)))
                + "}"
            )
        shown = self.plain.value(v)
        if isinstance(v, tuple) and isinstance(shown, list) and not self.history.texts:
            return f"[{','.join(map(self.value, v))}]"
        if self.history.texts and isinstance(shown, list):  # pieces of a text
            shown = value_text("".join(str(msgspec.json.decode(piece)) for piece in shown))
            if len(shown) > MAX_SHOWN:
                return f"{shown[: MAX_SHOWN // 2]} … {shown[-MAX_SHOWN // 2 :]}"
        return shown if isinstance(shown, str) else value_text(shown)


def _length(x: Any) -> int:
    """A bound on the length of a value as a sequence."""
    if isinstance(x, list):
        return len(x)
    return len(str(x)) if is_text(x) else 1
