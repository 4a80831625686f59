"""Reads the operations of a history as calls of the actions of a spec.

`spectrace linearizable` checks a log of clients' operations against a spec of the sequential
object. The parameters of the action with an operation's name are the arguments, and a parameter or
choice called `result` is the result. A parameter `process` gets the client. So for
`action Put(value: int, result: bool)`, a `put` of 3 that returns true is `Put(3, true)`. A
parameter that gets no value is left *open*: the search may give it any.

These attributes of a `ClientOperation` are read; MISSING stands for an absent field:

    f, given, answer   its name, and its argument and result as JSON
    at, done           the lines of the call and the reply; the same object if there is one line
    known              it is known to have taken effect. Otherwise `result` is left open
    explicit           the answer is from a field such as `result`. Otherwise it is from `value`,
                       where it may be an *echo*: Jepsen's replies repeat the argument
    changed            the value of a separate field such as `success`
    envelope           the object from which the answer was unwrapped, as in {"value": 1, "rev": 7}

The log's format is guessed, so `read_call` also writes to the operation how it was read. From that,
account.py reports what the verdict does not cover:

    parameters         the parameters that have got a value
    taken              the fields that were used, of its argument, line or envelope
    assumed            the parameters, or `result`, whose value the line does not really state
    is_echo_dropped    the result is open, because the reply was taken for an echo

Subclasses read the values for one language (../spec/, ../tla.py).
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
    """Reads the operations of one history for one machine.

    The constructor's `initial` has the initial values that the user gives for the object.
    """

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
        # What the whole history contains helps to read a single line. A reply that is among the
        # `written` values is data, even if it looks like a failure, as "error" does.
        self.written = {identity_name(x) for x in (*(op.given for op in operations), *initial)}
        # An object that is among these is one value, even if its field is named like a variable.
        self.argument_objects = {
            value_text(x) for op in operations for x in objects_in([op.given, op.answer])
        }
        # If replies have objects with a field `x`, an argument {"x": 1} is a value, and not x = 1.
        replies = [op.answer for op in operations if not results.is_echo(op)]
        self.result_fields = {name for x in objects_in(replies) for name in x}
        # The names of the operations that have, at least once, a number other than their argument
        # in the reply's `value`. For these, a `value` that equals the argument is a result too, and
        # no echo.
        self.answering = {op.f for op in operations if op.known and _has_implicit_result(op)}
        # The names of the operations that state a result at least once. In a user's spec, a Boolean
        # result that another of their replies lacks is then an error.
        self.stating = {op.f for op in operations if op.known and not results.is_unstated(op)}
        # The updates of the shipped set return 0 or 1, so any other `value` can only be an echo.
        set_operations = operations if self.name == "element_set" else []
        self.echoing = {
            op.f
            for op in set_operations
            if op.known and op.answer not in (0, 1, "0", "1") and results.is_echo(op)
        }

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
        """Would the type `t` accept `x`, although `x` may be no real argument?

        `x` is null, empty, or an object that does not name its parameter. A sort accepts any of
        these as just another value.
        """

    @abstractmethod
    def _has_result(self, action: Action, x: Any) -> bool:
        """Is `x`, such as "full", a word or record that the spec has for an action's result?"""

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
            elif operation.done is not operation.at and (
                self.is_custom or operation.f not in self.echoing
            ):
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
        """Returns the value of each parameter, from the argument or the line. Raises UsageError.

        `given` is first turned into a list with one item for each parameter. For `Move(src, dst)`,
        these lines all give [1, 2]:

            {"src": 1, "dst": 2}              no argument, so the fields of the line are used
            {"value": {"dst": 2, "src": 1}}   an object (`_order_fields`)
            {"value": [1, 2]}                 a list

        With one parameter, even a list or an object may be its value (`_sole_argument`).
        """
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
        # A sort accepts any value, so null or a misnamed object would pass unnoticed. For a user's
        # spec, they are recorded as `assumed`. An object is suspect if it is the whole argument,
        # and no reply has any of its fields.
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
        """Returns the result of an operation that returned, as JSON. Raises UsageError.

        The first case that applies decides:

        1. The envelope is the result if the action returns such records or maps.
        2. A Boolean result is read by `results.succeeded`, for which no result means true. An
           action that changes nothing must have one.
        3. An action that changes the state and returns a number need not log it. If the reply has
           nothing, null, "ok" or an echo, this returns MISSING, which leaves the result open.
        4. Otherwise the answer is the result, and must be present.
        """
        kind = self._classify_result(action)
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
            # "No result means true" is a convention of the shipped objects. For a user's spec it is
            # an error if other replies of this operation state a result. Otherwise it is reported
            # as an assumption, unless the reply is an echo in a line of its own.
            if self.is_custom and results.is_unstated(operation):
                if operation.f in self.stating:
                    raise results.missing_result(operation)
                if operation.done is operation.at or not results.is_echo(operation):
                    operation.assumed += ("result",)
            return results.succeeded(operation)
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
    """Does the reply have a number in `value` that is not its argument, and so is a result?"""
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
    # Each field is given its own name as its value, so the pair has the names of the two fields.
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
