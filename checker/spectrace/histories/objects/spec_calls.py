"""Reads the operations of a history as calls of the actions of a spec.

`spectrace linearizable` checks a log of clients' operations against a spec of the sequential
object. An operation has a name `f`, a JSON argument `given` and a result `answer`, from the lines
`at` (the call) and `done` (the reply). The parameters of the action with that name are the
arguments; a parameter or choice called `result` is the result.

So for `action Put(value: int, result: bool)`, a `put` of 3 that returns true is `Put(3, true)`. A
parameter `process` gets the client. If the outcome is unknown (not `known`), `result` is left open.

Several arguments may be a list, an object with their names, or fields of the line itself. A reply
may be no result, but a mere "ok", or an *echo* that repeats the argument. Each operation records
which fields were `taken`, and which values were only `assumed`, so that account.py can report what
the verdict does not cover. Subclasses read the values for one language (../spec/, ../tla.py).
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterable
from typing import Any

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.machine import Action, StateMachine, Type, UnreadableValue, Value
from spectrace.histories.objects import results
from spectrace.histories.objects.fields import action_key, old_and_new, possible_actions
from spectrace.histories.objects.json_values import (
    canonical,
    identity_name,
    objects_in,
    value_text,
)
from spectrace.histories.objects.operations import ClientOperation
from spectrace.logs.events.expressions import MISSING

ARGUMENT_HINT = "name the field `value`, `arg`, `args` or `input`"
PAIR_HINT = "all arguments are pairs, and were read as [key, value]; --whole keeps them together"

Call = tuple[Action, dict[str, Value]]  # the action of an operation, and the known parameters


class CallReader(ABC):
    """Reads the operations of one history for one machine."""

    has_named_arguments = True  # may `{"x": 1}` give the only parameter `x`?
    is_custom = False  # a user has written it, so the conventions of shipped objects may not fit

    def __init__(
        self,
        machine: StateMachine,
        actions: Iterable[Action],
        operations: list[ClientOperation],
        initial: tuple[Any, ...],
    ) -> None:
        self.machine = machine
        self.name = machine.name
        self.actions = {action_key(action.name): action for action in actions}
        # What the whole history contains helps to read a single line: the values that are written,
        # the JSON objects that occur, and the field names of the objects that are returned.
        self.written = {identity_name(x) for x in (*(op.given for op in operations), *initial)}
        self.argument_objects = {
            value_text(x) for op in operations for x in objects_in([op.given, op.answer])
        }
        replies = [op.answer for op in operations if not results.is_echo(op)]
        self.result_fields = {name for x in objects_in(replies) for name in x}
        # The names of the operations that have, at least once, a number other than their argument
        # in the reply's `value`. For these, a `value` that equals the argument is a result too, and
        # no echo.
        self.answering = {op.f for op in operations if op.known and _has_implicit_result(op)}
        # The names of those that state a result at least once, and so have to do that always.
        self.stating = {op.f for op in operations if op.known and not results.is_unstated(op)}

    @abstractmethod
    def read_value(self, t: Type, plain: Any) -> Value:
        """Converts a JSON value to the spec's type `t`. Raises UnreadableValue."""

    @abstractmethod
    def changes_nothing(self, action: Action) -> bool:
        """Does an action change nothing, whatever its result?"""

    @abstractmethod
    def _classify_result(self, action: Action) -> type:
        """Returns the type of an action's result: `bool`, `int`, or `object` for any other."""

    def _is_structure(self, t: Type, x: Any) -> bool:
        """Is a value a record or a map of this type?"""
        return False

    @abstractmethod
    def _may_stand_in(self, t: Type, x: Any) -> bool:
        """Would null, or an object that does not name its parameter, pass as some other value?"""

    @abstractmethod
    def _has_result(self, action: Action, x: Any) -> bool:
        """Does the spec itself have this word, or such a record, for the result of an action?"""

    def may_return(self, operation: ClientOperation) -> bool:
        """Is a reply such as "fail" or `{"error": "full"}` a result of the operation's action?"""
        if self.actions.keys().isdisjoint(possible_actions(operation.f)):
            return False
        action = self._action(operation)
        return "result" in action.types and self._has_result(action, operation.answer)

    def read_call(self, operation: ClientOperation) -> Call:
        """The action of an operation, with its arguments and result. Raises UsageError."""
        action = self._action(operation)
        types = action.types
        parameters = [(n, types[n]) for n in action.parameters if n not in ("process", "result")]
        values = {}
        operation.taken = operation.assumed = ()
        if "process" in action.parameters:
            values["process"] = self._read(operation, types["process"], operation.process)
        values |= self._arguments(operation, parameters)
        if "result" in types and operation.known:
            answer = self._decode_result(operation, action, bool(parameters))
            if answer is not MISSING:
                values["result"] = self._read(operation, types["result"], answer)
            elif operation.done is not operation.at:
                operation.is_echo_dropped = results.is_echo(operation) and operation.has_argument
        elif operation.known:
            results.check_acknowledged(operation, self.written)
        operation.parameters = tuple(values)
        return action, values

    def _action(self, operation: ClientOperation) -> Action:
        """The action of an operation.

        If several names match, prefers one that takes arguments exactly if the operation has any.
        """
        candidates = [self.actions[n] for n in possible_actions(operation.f) if n in self.actions]
        if not candidates:
            names = [a.name for a in self.actions.values()]
            hint = (
                suggest_name(operation.f, names)
                or f"it has {', '.join(names)}; --object takes another spec"
            )
            raise UsageError(
                f"{operation.at.place}: {self.name} has no operation `{operation.f}`", hint
            )
        has_argument = operation.given not in (None, MISSING)
        for action in candidates:
            if has_argument == any(n not in ("result", "process") for n in action.parameters):
                return action
        return candidates[0]

    def _arguments(
        self, operation: ClientOperation, parameters: list[tuple[str, Type]]
    ) -> dict[str, Value]:
        """Returns the value of each parameter, from the argument or the line. Raises UsageError."""
        if not parameters:
            return {}
        given = operation.given
        if given is MISSING:  # parameters may be fields of the line
            given = {
                n: canonical(operation.at.data[n]) for n, _ in parameters if n in operation.at.data
            }
            if len(given) < len(parameters):
                fields = operation.at.format_fields()
                names = ", ".join(n for n, _ in parameters)
                raise UsageError(
                    f"{operation.at.place}: the argument of `{operation.f}` ({names}) is missing",
                    f"{ARGUMENT_HINT}; the line has {fields}",
                )
            operation.taken = tuple(given)
            given = list(given.values())
        elif len(parameters) == 1:
            given = [self._sole_argument(operation, *parameters[0])]
        elif isinstance(given, dict):
            operation.taken = _order_fields(operation, [n for n, _ in parameters])
            given = [given[name] for name in operation.taken]
        if not isinstance(given, list) or len(given) != len(parameters):
            names = ", ".join(n for n, _ in parameters)
            raise UsageError(
                f"{operation.at.place}: `{operation.f}` takes {len(parameters)} arguments "
                f"({names}), not {value_text(given)}",
                PAIR_HINT if operation.has_paired_key else None,
            )
        # A sort accepts any value, so null or a misnamed object would pass unnoticed. Record that.
        for (name, t), x in zip(parameters, given, strict=True) if self.is_custom else ():
            is_unnamed = x is operation.given and type(x) is dict and not self.result_fields & {*x}
            if (is_unnamed or x in (None, [], {})) and self._may_stand_in(t, x):
                operation.assumed += (name,)
        return {n: self._read(operation, t, x) for (n, t), x in zip(parameters, given, strict=True)}

    def _sole_argument(self, operation: ClientOperation, name: str, t: Type) -> Any:
        """Returns the argument for an action with one parameter.

        For the parameter `x`, `{"x": 1}` means 1, unless such objects are values themselves.
        """
        given = operation.given
        operation.taken = tuple(given) if isinstance(given, dict) else ()
        if not isinstance(given, dict) or not self.has_named_arguments:
            return given
        field = next((k for k in given if action_key(k) == action_key(name)), None)
        if field is None or field in self.result_fields or self._is_structure(t, given):
            return given
        operation.taken = (field,)
        return given[field]

    def _decode_result(
        self, operation: ClientOperation, action: Action, has_parameters: bool
    ) -> Any:
        """The result of an operation that returned. Raises UsageError.

        It is MISSING only for an update that could return a number, and is merely acknowledged.
        """
        kind = self._classify_result(action)
        # What was unwrapped as an envelope is the result itself if the spec returns such records.
        if operation.envelope is not None and self._is_structure(
            action.types["result"], operation.envelope
        ):
            operation.taken = (*(operation.taken or ()), *operation.envelope)
            return operation.envelope
        is_update = not self.changes_nothing(action)
        is_echo = has_parameters and results.is_echo(operation)
        # In an operation of one line, the echo is just the argument's own field.
        is_absent = operation.answer is MISSING or (is_echo and operation.done is operation.at)
        if kind is bool:
            if is_absent and not is_update and operation.changed is MISSING:
                raise results.missing_result(operation)
            # No result counts as true. For a spec of the user's, that is an error if other replies
            # have one, and is reported as an assumption unless the reply is an echo in a line of
            # its own.
            if self.is_custom and results.is_unstated(operation):
                if operation.f in self.stating:
                    raise results.missing_result(operation)
                if operation.done is operation.at or not results.is_echo(operation):
                    operation.assumed += ("result",)
            return results.succeeded(operation)
        # An update such as `add` need not log its number. The result is left open then.
        if kind is int and is_update:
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
            return self.read_value(t, encoded)
        except UnreadableValue as why:
            raise UsageError(
                f"{operation.at.place}: `{operation.f}`: {why}, as {self.name} requires",
                why.hint,
            ) from None


def _has_implicit_result(operation: ClientOperation) -> bool:
    return (
        not operation.explicit and type(operation.answer) is int and not results.is_echo(operation)
    )


def _order_fields(operation: ClientOperation, names: list[str]) -> tuple[str, ...]:
    """Returns the fields of an argument in the order of the parameters. Raises UsageError.

    They are matched by name, or as the old and new value of a `cas`. Failing that, they keep their
    order, unless a field has the name of a parameter at another position.
    """
    fields = {action_key(k): k for k in operation.given}
    keys = [action_key(name) for name in names]
    if all(key in fields for key in keys):
        return tuple(fields[key] for key in keys)
    pair = old_and_new({name: name for name in operation.given})
    if "cas" in possible_actions(operation.f) and isinstance(pair, list):
        return tuple(pair)
    for position, key in enumerate(fields):
        if key in keys and keys.index(key) != position:
            what = (
                f"`{operation.f}` takes {', '.join(names)}, not {value_text(operation.given):.60}"
            )
            raise UsageError(f"{operation.at.place}: {what}", "name each field after its parameter")
    return tuple(operation.given)
