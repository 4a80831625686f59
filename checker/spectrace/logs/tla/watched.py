"""Lets `spectrace.watch` check running code against a TLA+ module.

The code reports each step with its arguments and, if it likes, the values of variables after it.
The watcher (../watching/) keeps the states that fit the reports. This module finds the steps for a
report, and compares the reported values with a state.

Without types, only a state can tell what a reported value is about. It is the whole variable,
except in these cases, for `did("Prepare", "r1", ...)`:

    rmState="prepared"           the entry `rmState[r1]`, because "prepared" is no function
                                 and the argument is a key
    rmState={"r1": "prepared"}   some entries, if the function has the keys that it had initially
    tmPrepared=True              whether the set contains the only argument

A *plain* value is a Python value from the code. A `Pattern` wraps one, and equals each TLA+ value
for which it may stand.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, KeysView, Mapping, Sequence, ValuesView
from copy import deepcopy
from dataclasses import replace
from functools import cache, cached_property
from typing import Any, NamedTuple

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.loading import TlaOptions
from spectrace.core.interface.machine import (
    Action,
    ConversionError,
    Presenter,
    State,
    Step,
    UnreadableValue,
    Value,
    is_bool,
    is_collection,
)
from spectrace.core.interface.tla import (
    JSON_SCALARS,
    SCALARS,
    TRUE,
    Entries,
    Expectations,
    Function,
    Kind,
    Level,
    NamedTlaMachine,
    Pattern,
    Term,
    as_mapping,
    boolean,
    is_level,
    list_omitted_tla_properties,
    list_subactions,
    make_function,
    present_module,
    reads_history,
    walk,
    with_operands,
)
from spectrace.logs.tla.reference import TlaReference
from spectrace.logs.tla.scope import describe_configuration
from spectrace.logs.watching.model import Given, Names, Observation, ReportedStep, WatchedModel
from spectrace.logs.watching.options import WatchOptions


class Comparison(NamedTuple):
    """A part of a variable, with its values in the code and in the spec."""

    path: tuple[Value, ...]
    plain: Any
    value: Value


class WatchedTla(WatchedModel):
    machine: NamedTlaMachine

    def __init__(self, module: TlaOptions, options: WatchOptions) -> None:
        self._presenter = present_module(module)
        self.machine = machine = self._presenter.machine
        self.variables = machine.variables
        self.omitted = list_omitted_tla_properties(machine.model, machine.model.safety_properties)
        self.used = describe_configuration(self._presenter)
        self.unapplied = self._presenter.list_unapplied()
        temporal = [formula.name for formula in machine.model.temporal_properties]
        options.check_skip(machine.name, [prop.name for prop in machine.properties] + temporal)
        machine.properties = [prop for prop in machine.properties if prop.name not in options.skip]
        _refuse_history(machine)
        self.first = next(machine.initial_states(), {})
        self._compile = cache(machine.compile)

    def read(
        self, name: str, arguments: Given, variables: Given, key: str, names: Names
    ) -> tuple[ReportedStep, Names, bool]:
        given = {argument: self._copy(plain) for argument, _, plain in arguments}
        (action,) = self.machine.named_actions[name]
        keys = tuple(given[argument] for argument in action.types if argument in given)
        observed = tuple(ObservedVariable(self, n, self._copy(x), keys) for n, _, x in variables)
        # A pattern is compared by its text, which for an object may omit what has changed.
        is_text = all(type(plain) in JSON_SCALARS for _, _, plain in (*arguments, *variables))
        step = ReportedStep(name, tuple(given.items()), observed, None if is_text else object())
        return step, names, True

    def _copy(self, plain: Any) -> Pattern:
        """Copies a value, as the code may change it before a span is judged or it is shown."""
        copied = deepcopy(list(plain) if isinstance(plain, KeysView | ValuesView) else plain)
        return Pattern(copied, self.machine.reader)

    def present(self, key: str, names: Names) -> Presenter:
        return self._presenter

    def make_reference(self) -> TlaReference:
        return TlaReference(self.machine)

    def steps(self, state: State, action: Action, reported: ReportedStep) -> Iterator[Step]:
        expected = list(self._expect(state, reported))
        return self.machine.steps(state, action, dict(reported.arguments), expected=expected)

    def steps_without_guards(self, state: State, reported: ReportedStep) -> Iterator[Step]:
        (action,) = self._unguarded.named_actions[reported.name]
        expected = list(self._expect(state, reported))
        return self._unguarded.steps(state, action, dict(reported.arguments), expected=expected)

    @cached_property
    def _unguarded(self) -> NamedTlaMachine:
        machine = NamedTlaMachine(self.machine.opened)
        for name, (action,) in self.machine.named_actions.items():
            routes = [x._replace(formula=_remove_guards(x.formula)) for x in action.origin]
            machine.named_actions[name] = [replace(action, origin=routes)]
        return machine

    def impose(self, state: State, observation: Observation) -> State | None:
        assert isinstance(observation, ObservedVariable)
        whole = state[observation.name]
        try:
            for path, plain, value in observation.compare(state):
                if not self.machine.reader.matches(plain, value):
                    whole = _replace_part(whole, path, self.machine.reader.convert(plain, value))
        except ConversionError, UnreadableValue:
            return None
        return self.machine.make_state(tuple({**state, observation.name: whole}.values()))

    def list_observations(self, reported: ReportedStep, step: Step) -> Iterator[ObservedVariable]:
        """Takes compound arguments from the step, since a report may leave out some fields."""
        given = dict(reported.arguments)
        taken = {
            id(given.get(name)): x for name, x in step.arguments if type(x) in (tuple, Function)
        }
        for observed in reported.observed:
            assert isinstance(observed, ObservedVariable)
            arguments = tuple(taken.get(id(x), x) for x in observed.arguments)
            yield observed._replace(arguments=arguments)

    def explain_disabled(
        self, presenter: Presenter, state: State, action: Action, reported: ReportedStep
    ) -> list[str]:
        expected = list(self._expect(state, reported))
        arguments = dict(reported.arguments)
        return self._presenter.explain_disabled(state, action, arguments, expected=expected)

    def allows_none(self, t: None) -> bool:
        return bool(self.machine.reader.list_meanings(None))

    def _expect(self, before: State, reported: ReportedStep) -> Expectations:
        """The observations that can resolve a choice such as `x' \\in Nat`.

        Before the step, their meaning is known only where they replace a scalar or a set.
        """
        for observed in reported.observed:
            assert isinstance(observed, ObservedVariable)
            for path, plain, value in observed.compare(before):
                if type(value) not in (tuple, Function) and not is_bool(plain):
                    for key in reversed(path):
                        plain = Entries({key: plain})
                    yield self._compile(observed.name), {}, self.machine.read(None, plain)


class ObservedVariable(NamedTuple):
    """An `Observation` of a variable, or of the entries that the step is about."""

    model: WatchedTla
    name: str
    pattern: Pattern
    arguments: tuple[Pattern | Value, ...]

    @property
    def variable(self) -> str:
        return self.name

    def fits(self, state: State) -> bool:
        return self._find_difference(state) is None

    def describe(self, presenter: Presenter) -> str:
        return f"{self.name} = {presenter.format_value(self.pattern)}"

    def contrast(self, presenter: Presenter, state: State) -> tuple[str, str, str]:
        difference = self._find_difference(state)
        assert difference
        show = presenter.format_value
        place = self.name + "".join(f"[{show(key)}]" for key in difference.path)
        return place, show(difference.value), show(presenter.machine.read(None, difference.plain))

    def _find_difference(self, state: State) -> Comparison | None:
        matches = self.pattern.reader.matches
        return next((x for x in self.compare(state) if not matches(x.plain, x.value)), None)

    def compare(self, state: State) -> Iterator[Comparison]:
        """Yields the parts of the variable that the report is about, each with both values."""
        whole = Comparison((), self.pattern.plain, state[self.name])
        return self._descend(whole, self.model.first[self.name], self.arguments)

    def _descend(
        self, part: Comparison, initial: Value, arguments: Sequence[Pattern | Value]
    ) -> Iterator[Comparison]:
        """Yields the innermost parts that a value is about, by the cases at the top of the file.

        `initial` is the same part of an initial state. `arguments` are those of the step that have
        not served as a key yet.
        """
        path, plain, value = part
        reader = self.pattern.reader
        if type(value) is frozenset and is_bool(plain) and len(arguments) == 1:
            is_member = _find_key(arguments[0], value) is not None
            yield Comparison((*path, arguments[0]), plain, boolean(is_member))
            return
        entries = _list_entries(value)
        first = _list_entries(initial)
        # Where keys come and go, a dict that lacks one is wrong, and a tuple is a sequence.
        has_fixed_keys = entries.keys() == first.keys()
        some = (
            reader.align(plain, entries) if has_fixed_keys and isinstance(plain, Mapping) else None
        )
        is_compound = isinstance(plain, Mapping) or is_collection(plain)
        is_indexed = has_fixed_keys or type(value) is Function
        # The value is not the function itself, so try it as the entry at one of the arguments.
        if not some and entries and is_indexed and not reader.matches(plain, value):
            for n, argument in enumerate(arguments):
                key = _find_key(argument, entries)
                if key is not None and not (is_compound and type(entries[key]) in SCALARS):
                    some = {key: plain}
                    arguments = [*arguments[:n], *arguments[n + 1 :]]
                    break
        if not some:
            yield part
        for key, entry in (some or {}).items():
            inner = Comparison((*path, key), entry, entries[key])
            yield from self._descend(inner, first.get(key), arguments)


def _remove_guards(term: Term) -> Term:
    """Replaces each conjunct without a prime by TRUE."""
    operands = list(term.operands)
    for position, part in list_subactions(term):
        is_guard = term.kind is Kind.AND and part.level < Level.ACTION
        operands[position] = TRUE if is_guard else _remove_guards(part)
    return with_operands(term, operands)


def _replace_part(whole: Value, path: Sequence[Value], value: Value) -> Value:
    if not path:
        return value
    key = path[0]
    if type(whole) is frozenset:
        if value != boolean(True):
            return whole - {_find_key(key, whole)}
        return whole | {key.convert() if type(key) is Pattern else key}
    entries = as_mapping(whole)
    return make_function({**entries, key: _replace_part(entries[key], path[1:], value)})


def _find_key(argument: Pattern | Value, keys: Collection[Value]) -> Value:
    if type(argument) is Pattern:
        return argument.reader.find_key(argument.plain, keys)
    return argument if argument in keys else None


def _list_entries(value: Value) -> Mapping[Value, Value]:
    return as_mapping(value) if type(value) in (tuple, Function) else {}


def _refuse_history(machine: NamedTlaMachine) -> None:
    """Raises UsageError if the module uses `TLCGet` or randomness.

    A watcher remembers the steps from each state, so they must depend on nothing else.
    """
    formulas = [prop.origin.term for prop in machine.properties]
    for term in walk(filter(None, [machine.model.init, machine.model.next, *formulas])):
        if term.kind is Kind.EFFECT and (is_level(term) or reads_history(term)):
            place = f"{term.location.place}: " if term.location else ""
            raise UsageError(
                f"{place}`watch` does not work with `{term.data.partition('!')[2]}`",
                "write a random choice with `\\E`, and keep a count in a variable",
            )
