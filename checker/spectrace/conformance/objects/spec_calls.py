"""Reads the operations of a history as calls of the global actions of a spec.

The parameters of an action are the arguments; a parameter or choice called `result` is the result.
Sorts contain the values of the history.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from itertools import pairwise
from typing import Any

from spectrace.base.arguments import suggest_name
from spectrace.base.errors import UsageError
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.events.values import Decoder
from spectrace.conformance.objects import results
from spectrace.conformance.objects.fields import action_key, old_and_new, possible_actions
from spectrace.conformance.objects.json_values import (
    canonical,
    identity_name,
    objects_in,
    parts_of,
    value_text,
)
from spectrace.conformance.objects.operations import ClientOperation
from spectrace.conformance.objects.single_value import Call
from spectrace.engines.python.compiled import CompiledInstance
from spectrace.models.compiled.steps import too_many_ways
from spectrace.models.plain.reader import Converter, UnreadableValue
from spectrace.models.plain.scalars import ConversionError
from spectrace.spec.instantiate.bind import bind
from spectrace.spec.typed.capacities import UNLIMITED_CAPACITIES
from spectrace.spec.typed.instance import Instance, Transition
from spectrace.spec.typed.ir import Choose, base_name
from spectrace.spec.typed.model import InstanceDecl, Model
from spectrace.spec.typed.traversal import statements
from spectrace.spec.typed.types import Bool, Int, MapOf, Option, Record, Seq, Sort, Type, card
from spectrace.spec.typed.values import Id, Value

# in the order in which they are tried
OBJECTS = (
    "register",
    "mutex",
    "append_register",
    "counter",
    "element_set",
    "fifo_queue",
    "lifo_stack",
    "deletable_register",
)
ARGUMENT_HINT = "name the field `value`, `arg`, `args` or `input`"
MAX_RESULTS = 4096  # values to enumerate for an unknown result


class _HistoryDecoder(Decoder):
    """Reads the values of a history, each of which is an identity of every sort."""

    def __init__(
        self, instance: Instance, ids: dict[str, int], split: Callable[[str], list[str]]
    ) -> None:
        super().__init__(instance, {})
        self._ids = ids
        self._split = split

    def list_names(self, t: Type) -> Mapping[str, Value] | None:
        return None if isinstance(t, Sort) else super().list_names(t)

    def read_identity(self, t: Sort, given: Any) -> Id:
        index = self._ids.get(identity_name(given))
        if index is None:
            raise ConversionError(given, "a value of the history")
        return Id(t.name, index)

    def of(self, t: Type) -> Converter:
        convert = super().of(t)
        match t:
            case Bool():  # stores and tables have 1 and 0
                return lambda x: bool(x) if type(x) is int and x in (0, 1) else convert(x)
            case Int(0, 1):
                return lambda x: int(x) if isinstance(x, bool) else convert(x)
            case Seq(Sort(), _):
                return partial(self._convert_text, convert)
        return convert

    def _convert_text(self, convert: Converter, given: Any) -> Value:
        if is_text(given) or given is None:  # in a table, 12 and null are texts, too
            given = self._split("" if given is None else str(given))
        return convert(given)


class CallReader:
    """The instance of a model for the values in some operations. Raises UsageError, BindError."""

    def __init__(
        self,
        model: Model,
        operations: list[ClientOperation],
        instance: str | None = None,
        initial: tuple[Any, ...] = (),
    ) -> None:
        self.model = model
        self.name = model.name
        if not model.actions or any(a.process for a in model.actions):
            hint = (
                "its operations are global actions; `register` is one, "
                "see `spectrace docs linearizable`"
            )
            raise UsageError(f"{model.name} is not a sequential object", hint)
        # a value of the history, as `identity_name` writes it → the index of its identity
        self.ids: dict[str, int] = {}
        written = [*(operation.given for operation in operations), *initial]
        self.written = {identity_name(x) for x in written}
        self.written_texts = {str(x) for x in written if is_text(x) and x != ""}
        self.argument_objects = {
            value_text(x) for op in operations for x in objects_in([op.given, op.answer])
        }
        replies = [op.answer for op in operations if not results.is_echo(op)]
        self.result_fields = {name for x in objects_in(replies) for name in x}
        # The operations whose lines have real results in the field of the argument.
        self.answering = {op.f for op in operations if op.known and _has_implicit_result(op)}
        self.has_sequences = any(isinstance(t, Seq) for a in model.actions for _, t in a.params)
        self._pattern = self._make_splitter()
        self._collect_identities(operations, initial)
        self.instance = self._bind_instance(instance)
        self.compiled = CompiledInstance(replace(self.instance, properties=(), bound=None))
        self.actions = {action_key(a.name): a for a in self.instance.actions}
        self.decoder = _HistoryDecoder(self.instance, self.ids, self._split_text)
        self.texts = False  # the history writes sequences as texts

    def _collect_identities(
        self, operations: list[ClientOperation], initial: tuple[Any, ...]
    ) -> None:
        """Makes an identity of every value that a parameter or variable may have to hold."""
        parameters = {base_name(n) for action in self.model.actions for n, _ in action.params}
        argument_names = parameters - {"process", "result"}
        for operation in operations:
            self._collect(operation.given)
            self._collect(operation.answer)
            if "process" in parameters:
                self._collect(operation.process)
            if operation.given is MISSING:
                for name in argument_names.intersection(operation.at.data):
                    self._collect(canonical(operation.at.data[name]))
            if operation.envelope and self.model.name not in OBJECTS:
                self._collect(operation.envelope)
        for value in initial:
            self._collect(value)

    def _make_splitter(self) -> re.Pattern[str]:
        """The pattern that splits strings into the pieces that operations wrote or appended.

        If one piece is a prefix of another, that split is ambiguous, and it splits into characters.
        """
        pieces = sorted(self.written_texts)
        if not self.has_sequences:
            pieces = []
        if any(b.startswith(a) for a, b in pairwise(pieces)):
            self.written_texts = set()
            return re.compile(".", re.DOTALL)
        return re.compile("|".join(map(re.escape, pieces)) or r"\b\B")

    def _bind_instance(self, name: str | None) -> Instance:
        """The instance in which every sort contains the values of the history."""
        model = self.model
        if name is None:
            base = next(iter(model.instances.values()), InstanceDecl("history"))
        elif name in model.instances:
            base = model.instances[name]
        else:
            hint = suggest_name(name, model.instances)
            raise UsageError(f"{model.name} has no instance `{name}`", hint)
        # An identity parameter may also be a value that does not occur in the history.
        parameters = [var.name for var in model.vars.values() if var.constant]
        unseen = [value_text(f"<another {parameter}>") for parameter in parameters]
        identities = (*self.ids, *unseen) or ("null",)
        sizes = {
            key: size
            for key, size in base.sizes.items()
            if key not in model.sorts and (name or model.params[key].default is None)
        }
        names = dict.fromkeys(model.sorts, identities)
        decl = replace(base, sizes=sizes, names=names, bound=None, expect=None)
        unlimited = replace(model, instances={decl.name: decl}, capacities=UNLIMITED_CAPACITIES)
        return bind(unlimited, decl.name, dict.fromkeys(model.sorts, len(identities)))

    def _collect(self, value: Any) -> None:
        for x in parts_of(value):
            self.ids.setdefault(identity_name(x), len(self.ids))
            if self.has_sequences and is_text(x):
                self.ids.setdefault(identity_name(str(x)), len(self.ids))
            if is_text(x) and self._pattern.flags & re.DOTALL:
                for c in str(x):
                    self.ids.setdefault(identity_name(c), len(self.ids))

    def read_call(self, operation: ClientOperation) -> Call:
        """The action of an operation, with its arguments and result. Raises UsageError."""
        action = self._action(operation)
        parameters = [(base_name(n), t) for n, t in action.params if base_name(n) != "result"]
        process_parameters = [(n, t) for n, t in parameters if n == "process"]
        parameters = [x for x in parameters if x not in process_parameters]
        values = {n: self._read(operation, t, operation.process) for n, t in process_parameters}
        values |= self._arguments(operation, parameters)
        result = self._result(action)
        if result is not None and operation.known:
            answer = self._decode_result(operation, action, bool(parameters), result)
            if answer is not MISSING:
                values["result"] = self._read(operation, result, answer)
        elif operation.known:
            results.check_acknowledged(operation, self.written)
        elif (
            isinstance(result, Type)
            and card(result) > MAX_RESULTS
            and not self.changes_nothing(action)
            and self._is_parameter(action)
        ):
            raise UsageError(
                f"{operation.at.place}: {too_many_ways(action, 'result', card(result))}",
                "let it be chosen: `choose result in {…}`",
            )
        operation.parameters = tuple(values)
        return action, values

    def _action(self, operation: ClientOperation) -> Transition:
        """The action of an operation.

        If several names match, prefers one that takes arguments exactly if the operation has any.
        """
        candidates = [self.actions[n] for n in possible_actions(operation.f) if n in self.actions]
        if not candidates:
            names = [a.name for a in self.instance.actions]
            hint = (
                suggest_name(operation.f, names)
                or f"it has {', '.join(names)}; --object takes another spec"
            )
            raise UsageError(
                f"{operation.at.place}: {self.model.name} has no operation `{operation.f}`", hint
            )
        has_argument = operation.given not in (None, MISSING)
        for action in candidates:
            if has_argument == any(
                base_name(n) not in ("result", "process") for n, _ in action.params
            ):
                return action
        return candidates[0]

    def _arguments(
        self, operation: ClientOperation, parameters: list[tuple[str, Type]]
    ) -> dict[str, Value]:
        if not parameters:
            return {}
        given = operation.given
        if given is MISSING:  # parameters may be fields of the line
            given = {
                n: canonical(operation.at.data[n]) for n, _ in parameters if n in operation.at.data
            }
            if len(given) < len(parameters):
                fields = ", ".join(f"`{k}`" for k in operation.at.data)
                names = ", ".join(n for n, _ in parameters)
                raise UsageError(
                    f"{operation.at.place}: the argument of `{operation.f}` ({names}) is missing",
                    f"{ARGUMENT_HINT}; the line has {fields}",
                )
            given = list(given.values())
        elif len(parameters) == 1:
            given = [self._sole_argument(given, *parameters[0])]
        elif isinstance(given, dict):
            given = _by_position(operation, [n for n, _ in parameters])
        if not isinstance(given, list) or len(given) != len(parameters):
            names = ", ".join(n for n, _ in parameters)
            raise UsageError(
                f"{operation.at.place}: `{operation.f}` takes {len(parameters)} arguments "
                f"({names}), not {value_text(given)}"
            )
        return {n: self._read(operation, t, x) for (n, t), x in zip(parameters, given, strict=True)}

    def _sole_argument(self, given: Any, name: str, t: Type) -> Any:
        """The argument of an action with one parameter: an object may be it, or name it."""
        if not isinstance(given, dict) or self.model.name in OBJECTS:
            return given
        field = next((k for k in given if action_key(k) == action_key(name)), None)
        if field is None or field in self.result_fields or self._is_structure(t, given):
            return given
        return given[field]

    def _is_structure(self, t: Type, x: Any) -> bool:
        """Is a value a record or a map of this type?"""
        if not isinstance(t.elem if isinstance(t, Option) else t, Record | MapOf):
            return False
        try:
            self.decoder.read(t, x)
        except UnreadableValue:
            return False
        return True

    def _result(self, action: Transition) -> Type | None:
        """The type of an action's result."""
        for n, t in action.params:
            if base_name(n) == "result":
                return t
        choices = (s for s in statements(action.body) if isinstance(s, Choose))
        return next((s.type for s in choices if base_name(s.name) == "result"), None)

    def _is_parameter(self, action: Transition) -> bool:
        return any(base_name(n) == "result" for n, _ in action.params)

    def _decode_result(
        self, operation: ClientOperation, action: Transition, has_parameters: bool, t: Type
    ) -> Any:
        """The result of an operation that returned. Raises UsageError.

        It is MISSING only for an update that could return a number, and is merely acknowledged.
        """
        if operation.envelope is not None and self._is_structure(t, operation.envelope):
            return operation.envelope
        is_update = not self.changes_nothing(action)
        is_echo = has_parameters and results.is_echo(operation)
        is_absent = operation.answer is MISSING or (is_echo and operation.done is operation.at)
        if isinstance(t, Bool):
            if is_absent and not is_update and operation.changed is MISSING:
                raise results.missing_result(operation)
            return results.succeeded(operation)
        if isinstance(t, Int) and is_update:
            if (
                is_absent
                or operation.answer is None
                or results.is_acknowledgement(operation.answer)
            ):
                return MISSING
            if is_echo and operation.f not in self.answering:
                return MISSING
        if is_absent:
            raise results.missing_result(operation)
        return operation.answer

    def _read(self, operation: ClientOperation, t: Type, encoded: Any) -> Value:
        try:
            return self.decoder.read(t, encoded)
        except UnreadableValue as why:
            raise UsageError(
                f"{operation.at.place}: `{operation.f}`: {why}, as {self.model.name} requires",
                why.hint,
            ) from None

    def _split_text(self, text: str) -> list[str]:
        """A string as a sequence of written pieces, or as a single piece if that fails."""
        self.texts = True
        if not text or text in self.written_texts:
            return [text] if text else []
        pieces = self._pattern.findall(text)
        return pieces if "".join(pieces) == text else [text]

    def changes_nothing(self, action: Transition) -> bool:
        """Does an action change nothing, whatever its result?"""
        return all(not s.writes for s in self.compiled.by_name[action.name])


def is_text(x: Any) -> bool:
    """Can a value be a string? A table does not say whether 12 is one."""
    return type(x) in (str, int, float)


def _has_implicit_result(operation: ClientOperation) -> bool:
    return (
        not operation.explicit and type(operation.answer) is int and not results.is_echo(operation)
    )


def _by_position(operation: ClientOperation, names: list[str]) -> list[Any]:
    """The fields of an argument in the order of the parameters. Raises UsageError."""
    fields = {action_key(k): v for k, v in operation.given.items()}
    keys = [action_key(name) for name in names]
    if all(key in fields for key in keys):
        return [fields[key] for key in keys]
    pair = old_and_new(operation.given)
    if "cas" in possible_actions(operation.f) and isinstance(pair, list):
        return pair
    for position, key in enumerate(fields):
        if key in keys and keys.index(key) != position:
            what = (
                f"`{operation.f}` takes {', '.join(names)}, not {value_text(operation.given):.60}"
            )
            raise UsageError(f"{operation.at.place}: {what}", "name each field after its parameter")
    return list(operation.given.values())


def has_operation(model: Model, f: str) -> bool:
    """Does an object have an operation of this name, or of a synonym?"""
    return not {action_key(a.name) for a in model.actions}.isdisjoint(possible_actions(f))
