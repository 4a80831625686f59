"""Reads what the code reports, `did("Pay", order, status="paid")`, as a step of the spec."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from enum import EnumType
from typing import Any, NamedTuple

from spectrace.base.arguments import suggest_name
from spectrace.conformance.watching.key_types import is_key
from spectrace.models.plain.reader import PlainReader, UnreadableValue
from spectrace.models.plain.scalars import is_bool, name_of
from spectrace.report.display import Display
from spectrace.spec.typed import ir, types
from spectrace.spec.typed.instance import Instance, Transition, Var
from spectrace.spec.typed.traversal import statements
from spectrace.spec.typed.types import Type
from spectrace.spec.typed.values import Id, Value

MAX_FORMS = 1_000  # ways to call `did` that are remembered
MAX_STEPS = 10_000  # readings of plain values that are remembered
MAX_SHARED_NAMES = 16  # a key with more has no readings in common with others
SCALARS = frozenset((str, int, bool, type(None)))

Names = Mapping[tuple[str, str], Id]  # a sort and a name in the code → the identity
NO_NAMES: Names = {}


class Observation(NamedTuple):
    """The value of a part of the state after a step."""

    variable: str
    path: tuple[Value, ...]  # indices of maps; for a set, the last may be an element
    value: Value


class Step(NamedTuple):
    """What is known of a step, in the values of the spec."""

    name: str
    arguments: tuple[tuple[str, Value], ...] = ()  # parameters, choices and message fields
    observed: tuple[Observation, ...] = ()


@dataclass(frozen=True)
class Signature:
    """What can be reported of the actions of one name."""

    name: str
    actions: tuple[Transition, ...]
    positional: tuple[str, ...]  # the process, then the parameters or message fields
    arguments: dict[str, Type]  # these, the choices and the sender


@dataclass(frozen=True, eq=False)
class Form:
    """The meaning of each value in a call with certain numbers and names of arguments."""

    signature: Signature
    key_position: int | None
    arguments: tuple[tuple[int, str, Type], ...]  # with their positions among all values
    variables: tuple[tuple[int, Var], ...]


def _is_scalar(kind: type) -> bool:
    return kind in SCALARS or (isinstance(kind, EnumType) and kind.__hash__ is not None)


class ReportReader:
    """Reads reports for one instance. Its methods raise UnreadableValue.

    Identities are interchangeable, so a name that is new for a key gets the next unused one.
    """

    def __init__(self, instance: Instance, sort: str | None) -> None:
        self.instance = instance
        self.sort = sort
        self.variables = {n: v for n, v in instance.vars.items() if not v.hidden}
        self._actions: dict[str, list[Transition]] = {}
        for action in instance.actions:
            name = ir.base_name(action.name)
            spellings = [name, name.removeprefix("on ")]
            spellings += [f"{action.process}.{x}" for x in spellings if action.process]
            for spelling in dict.fromkeys(spellings):
                self._actions.setdefault(spelling, []).append(action)
        self._forms: dict[tuple[Any, ...], Form] = {}
        self._idle_readers: list[ValueReader] = []  # a method of a value may report a step, too
        self._signatures: dict[str, Signature] = {}
        self._steps: dict[tuple[Any, ...] | None, tuple[Step, Names, Names]] = {}

    def step_names(self) -> list[str]:
        return list(self._actions)

    def signature(self, name: str) -> Signature:
        if name not in self._signatures:
            self._signatures[name] = self._make_signature(name)
        return self._signatures[name]

    def _make_signature(self, name: str) -> Signature:
        if name not in self._actions:
            known = ", ".join(dict.fromkeys(ir.base_name(a.name) for a in self.instance.actions))
            hint = suggest_name(str(name), self._actions) or f"there are {known}"
            raise UnreadableValue(f"{self.instance.model.name} has no step `{name}`", hint)
        actions = [a for a in self._actions[name] if a.name == name] or self._actions[name]
        if len({tuple(self._positional(action).items()) for action in actions}) > 1:
            qualified = " or ".join(dict.fromkeys(f"`{a.process}.{name}`" for a in actions))
            raise UnreadableValue(f"several processes have a step `{name}`", f"write {qualified}")
        positional = self._positional(actions[0])
        arguments = dict(positional)
        for action in actions:
            if action.receive and (sender := self.instance.messages[action.receive.message].sender):
                arguments.setdefault("from", sender)
            for s in statements(action.body):
                if isinstance(s, ir.Choose):
                    arguments.setdefault(ir.base_name(s.name), s.type)
        return Signature(name, tuple(actions), tuple(positional), arguments)

    def _positional(self, action: Transition) -> dict[str, Type]:
        positional = {ir.base_name(name): t for name, t in action.params}
        if action.receive:
            positional.update(self.instance.messages[action.receive.message].payload.fields)
        return positional

    def form(self, name: str, count: int, keywords: Iterable[str], key_first: bool) -> Form:
        """The form of a call with `count` positional values.

        With `key_first`, the first of them is the key, wherever the action has its parameter.
        """
        call = name, count, key_first, *keywords
        form = self._forms.get(call)
        if form is None:
            if len(self._forms) >= MAX_FORMS:
                self._forms.clear()
            form = self._forms[call] = self._make_form(name, count, list(keywords), key_first)
        return form

    def _make_form(self, name: str, count: int, keywords: list[str], key_first: bool) -> Form:
        signature = self.signature(name)
        keys = [n for n, t in signature.arguments.items() if self.sort and is_key(t, self.sort)]
        slots = [n for n in signature.positional if n not in keywords]
        named_keys = [n for n in keywords if n in keys]
        key_position = None
        if self.sort and named_keys and not (key_first or set(slots[:count]) & set(keys)):
            key_position = count + keywords.index(named_keys[0])
        elif self.sort:
            if not count:
                raise UnreadableValue(f"`{name}` is reported without its {self.sort}")
            slot = next((n for n in slots if n in keys), None)
            key_position = 0 if key_first or slot is None else min(slots.index(slot), count - 1)
            slots = [n for n in slots if n != slot]
            slots.insert(key_position, "")
        if count > len(slots):
            takes = ", ".join(signature.positional) or "none"
            raise UnreadableValue(f"`{name}` is reported with too many values", f"it has {takes}")
        arguments = []
        variables = []
        for position, given in enumerate([*slots[:count], *keywords]):
            if position == key_position:
                continue
            if given in signature.arguments:
                arguments.append((position, given, signature.arguments[given]))
            elif given in self.variables:
                variables.append((position, self.variables[given]))
            else:
                known = [*signature.arguments, *self.variables]
                raise UnreadableValue(
                    f"`{given}` is neither an argument of {name} nor a variable",
                    suggest_name(given, known) or f"there are {', '.join(known)}",
                )
        return Form(signature, key_position, tuple(arguments), tuple(variables))

    def read(self, form: Form, values: Sequence[Any], key: str, names: Names) -> tuple[Step, Names]:
        """The step of a call, and the names of the key's identities after it."""
        others = list(values)
        if form.key_position is not None:
            del others[form.key_position]
        kinds = [type(value) for value in others]  # tell True from 1
        is_plain = SCALARS.issuperset(kinds) or all(map(_is_scalar, kinds))
        is_shared = is_plain and len(names) <= MAX_SHARED_NAMES
        call = (form, id(names), *others, *kinds) if is_shared else None
        if known := self._steps.get(call):
            return known[0], known[1]
        idle = self._idle_readers
        reader = idle.pop() if idle else ValueReader(self.instance, self.sort)
        reader.begin(key, names)
        try:
            step = self._read(form, values, reader)
        finally:
            idle.append(reader)
        if call is not None and not reader.has_read_key:
            if len(self._steps) >= MAX_STEPS:
                self._steps.clear()
            self._steps[call] = step, reader.names, names  # the last keeps its id in use
        return step, reader.names

    def _read(self, form: Form, values: Sequence[Any], reader: ValueReader) -> Step:
        arguments: dict[str, Value] = {}
        observed: list[Observation] = []
        what = ""
        try:
            for position, what, t in form.arguments:
                if values[position] is not ...:
                    arguments[what] = reader.read(t, values[position])
            for position, variable in form.variables:
                what = variable.name
                given = [(form.signature.arguments[n], v) for n, v in arguments.items()]
                observed += reader.observe(what, (), variable.type, values[position], given)
        except UnreadableValue as error:
            raise UnreadableValue(f"`{what}`: {error}", error.hint) from None
        return Step(form.signature.name, tuple(arguments.items()), tuple(observed))


class ValueReader(PlainReader):
    """Reads the Python values of one report at a time. Any name may be that of an identity."""

    def __init__(self, instance: Instance, sort: str | None) -> None:
        super().__init__(Display(instance))
        self.instance = instance
        self.sort = sort
        self.begin("", NO_NAMES)

    def begin(self, key: str, names: Names) -> None:
        self.key = key
        self.names = names
        self.has_read_key = False  # then the values mean something else for another key

    def observe(
        self,
        variable: str,
        path: tuple[Value, ...],
        t: Type,
        value: Any,
        arguments: list[tuple[Type, Value]],
    ) -> list[Observation]:
        """A dict gives some entries of a map. Another value is the entry that the step is about."""
        if value is ...:
            return []
        if isinstance(t, types.Set) and is_bool(value):
            return [Observation(variable, (*path, self._subject(t.elem, arguments)), bool(value))]
        if not isinstance(t, types.MapOf):
            return [Observation(variable, path, self.read(t, value))]
        if isinstance(value, Mapping) and self._lists_entries(t, value):
            entries = [(self.read(t.key, index), entry) for index, entry in value.items()]
        else:
            entries = [(self._subject(t.key, arguments), value)]
        observed = []
        for index, entry in entries:
            if not types.is_member(index, t.key):
                raise UnreadableValue(f"{index} is not of type {types.show(t.key)}")
            observed += self.observe(variable, (*path, index), t.val, entry, arguments)
        return observed

    def _lists_entries(self, t: types.MapOf, value: Mapping[Any, Any]) -> bool:
        if self.sort and is_key(t.key, self.sort):
            return [name_of(index) for index in value] == [self.key]
        entry = t.val.elem if isinstance(t.val, types.Option) else t.val
        return not (isinstance(entry, types.Record) and value.keys() == dict(entry.fields).keys())

    def _subject(self, t: Type, arguments: list[tuple[Type, Value]]) -> Value:
        """The key, or the only argument of a type."""
        if self.sort and is_key(t, self.sort):
            return Id(self.sort, 0)
        matching = {value for given, value in arguments if given == t}
        if len(matching) != 1:
            raise UnreadableValue(
                f"the step does not say for which {types.show(t)} this value is",
                "pass a dict for a map, and a set for a set",
            )
        return matching.pop()

    def list_names(self, t: Type) -> Mapping[str, Value] | None:
        return None if isinstance(t, types.Sort) else super().list_names(t)

    def read_identity(self, t: types.Sort, given: Any) -> Id:
        sort = t.name
        name = name_of(given)
        if sort == self.sort:
            self.has_read_key = True
            if name != self.key:
                raise UnreadableValue(f"{name} is another {sort} than {self.key}")
            return Id(sort, 0)
        if (sort, name) not in self.names:
            used = sum(identity.sort == sort for identity in self.names.values())
            if used >= self.instance.sorts[sort]:
                hint = f'raise it with `sizes={{"{sort}": {2 * used}}}`'
                if self.sort is None:
                    hint += f', or check each by itself with `per="{sort}"`'
                raise UnreadableValue(
                    f"{name} would be {sort} number {used + 1}, but the size of {sort} is {used}",
                    hint,
                )
            self.names = {**self.names, (sort, name): Id(sort, used)}
        return self.names[sort, name]
