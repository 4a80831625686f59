r"""A TLA+ module as the sequential object against which `spectrace linearizable` checks a history.

The history is a log of clients' operations, each with a name (`f`), an argument (`given`) and a
result (`answer`). An operation is matched by name with a definition on the way from `Next`. It is
possible in a state if that action has a step with the logged arguments and result. The base
classes (objects/spec_calls.py, objects/spec_object.py) do the matching. They expect the result in
a parameter `result` and the client in `process`, so `_adapt` renames what plays these roles.

An operation can state its result in three ways:

    Pop(result) == result = Head(items) /\ ...     a parameter, or a name that `\E` binds
    Pop == result' = Head(items) /\ ...            a variable
    Pop(item) == item = Head(items) /\ ...         the only parameter of a call without argument

TLA+ has no types that would say how to read a logged reply. So this class runs sample calls to see
what an action returns: whether that is a truth value or a number, and whether a reply such as
`{"value": 1, "revision": 7}` is a record of the module, or only an envelope around the result 1.

In the code, an `operation` is an entry of the history: it is `known` if it got a reply, and its
`answer` is an echo if that only repeats the argument. MISSING stands for a field that the log
lacks, and None for JSON's null. An `action` is normally one that `_adapt` has made. A logged value
becomes a pattern, which keeps its JSON in `plain`, since "a" may stand for a string or a model
value. `machine.reader` matches such patterns with the module's values, and its `find_named` looks
up strings and model values by their names.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from copy import copy
from functools import cache
from typing import Any, NamedTuple

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.loading import TlaOptions
from spectrace.core.interface.machine import (
    Action,
    State,
    Step,
    TooManyOpenValues,
    Type,
    UnreadableValue,
    Value,
)
from spectrace.core.interface.tla import (
    NULL_NAMES,
    Boolean,
    Function,
    Kind,
    OpenPattern,
    present_module,
)
from spectrace.histories.objects import results
from spectrace.histories.objects.fields import (
    ERRORS,
    action_key,
    first,
    normalize_fields,
    possible_actions,
)
from spectrace.histories.objects.operations import ClientOperation
from spectrace.histories.objects.spec_calls import Call
from spectrace.histories.objects.spec_object import SpecObject
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.tla.nodes import find_variables

# For each role, the names by which it is recognised in a module.
ROLES = {
    "result": ("result", "res", "ret", "response"),
    "process": ("process", "self", "client"),
    "key": ("key", "k"),
}
RESULT_HINT = "give the action a parameter `result`, or let it set a variable `result`"


class Operation(NamedTuple):
    r"""The `origin` of an adapted action, which links it to the module's own action.

    The `origin` of the module's own action is in turn a list of routes: the places where `Next`
    uses it. For `\E v \in Value : Push(v)` and `Push(item)`, the route's `arguments` map "item" to
    the term `v`, and its `binders` map that term to `Value`.
    """

    action: Action
    names: dict[str, str]
    """For each role, its name in the module."""
    writes: set[str]
    """The variables that it may change."""


class TlaObject(SpecObject):
    """The object that a module defines, for the operations of one history.

    Creating it raises UsageError, SpecErrors and AssumptionFails.
    """

    is_custom = True

    def __init__(
        self, options: TlaOptions, operations: list[ClientOperation], initial: tuple[Any, ...]
    ) -> None:
        self._presenter = present_module(options)
        self._machine = machine = self._presenter.machine
        self.unapplied = self._presenter.list_unapplied()
        # `machine.reader` maps logged JSON to the module's values. If null has no meaning there, it
        # stands for the module's "empty", if there is one.
        if not machine.reader.list_meanings(None):
            for value in machine.reader.find_named(["empty"]):
                machine.reader.translate("null", value)
        # `_variable` is the variable that holds results, or "" if there is none, and `_result` is
        # the expression that reads it. Unless an action reads that variable, it is left out of
        # `shown`, the variables that tell states apart.
        self._variable = next((name for name in ROLES["result"] if name in machine.variables), "")
        self._result = machine.compile(self._variable or "TRUE")
        is_read = self._variable in find_variables(
            filter(None, [machine.model.next]), Kind.VARIABLE
        )
        self.shown = [name for name in machine.variables if name != self._variable or is_read]
        self._is_keyed = any(operation.key is not None for operation in operations)
        actions = [self._adapt(action, operations) for (action,) in machine.named_actions.values()]
        super().__init__(machine, actions, operations, initial)
        self._operations = operations
        # The names of the operations that ever log a result other than a copy of the argument.
        self._replying = {
            x.f
            for x in operations
            if x.known and x.answer is not MISSING and not results.is_echo(x)
        }
        self._sample_results = cache(self._list_results)
        self._returns_envelopes = cache(self._find_returned_envelope)
        self.has_keys = any("key" in self._action(each).origin.names for each in operations)
        # The base class numbers the states, and keeps them in `states`. So `states[0]`, in which
        # sample calls begin, is the first initial state.
        self.initial = list(dict.fromkeys(map(self._number, machine.initial_states())))
        if not self.initial:
            raise UsageError(f"{self.name} has no initial state")

    def _adapt(self, action: Action, operations: list[ClientOperation]) -> Action:
        """Returns an action as the base class expects it, with parameters named after the roles.

        `Put(k, v, res)` gets the parameters `v` and `result`, and the `names`
        `{"result": "res", "key": "k"}`. The key is no parameter of the adapted action; `read_call`
        adds it. If the history has no keys, `k` stays an ordinary parameter. All types are None.
        """
        writes = find_variables([route.formula for route in action.origin], Kind.NEXT)
        names = {}
        for role, spellings in ROLES.items():
            # `types` also has the names that `\E` binds. Only a result may be one of those.
            own = action.types if role == "result" else action.parameters
            if found := [x for x in spellings if x in own and (role != "key" or self._is_keyed)]:
                names[role] = found[0]
        parameters = [name for name in action.parameters if name not in names.values()]
        # This is the normalised name, and no key of the object. `possible_actions` adds synonyms.
        key = action_key(action.name)
        if self._variable in writes:
            names.setdefault("result", self._variable)
        elif len(parameters) == 1 and "result" not in names:
            calls = [each for each in operations if key in possible_actions(each.f)]
            # The third way to state a result (see the top). It is taken only for a query or a
            # dequeue whose logged calls have no argument.
            may_return = not writes or "dequeue" in possible_actions(key)
            if may_return and all(call.given in (None, MISSING) for call in calls):
                names["result"] = parameters.pop()
        parameters += [role for role in names if role != "key"]
        origin = Operation(action, names, writes)
        return Action(action.name, tuple(parameters), dict.fromkeys(parameters), origin=origin)

    # ── reading calls ──

    def read_call(self, operation: ClientOperation) -> Call:
        """Returns the action of an operation, with its key, arguments and result.

        Raises UsageError if the log has an argument or a result for which the action has no place,
        since that would go unchecked.
        """
        action, values = super().read_call(operation)
        if "key" in action.origin.names:
            values = {"key": self._read(operation, None, operation.key), **values}
        # An argument is any value that plays none of the roles.
        has_arguments = bool(values.keys() - action.origin.names.keys())
        if not has_arguments and "result" not in values and operation.given not in (None, MISSING):
            raise UsageError(
                f"{operation.at.place}: {action.name} has no parameter for the argument"
            )
        # A plain reply only says that the call has succeeded, so the action needs no result for it.
        # The reply to a read is always a result, even if it is null or true.
        is_plain = operation.answer in (None, MISSING) or operation.answer is True
        is_plain |= results.is_acknowledgement(operation.answer) or results.is_echo(operation)
        is_read = not has_arguments and "read" in possible_actions(operation.f)
        if operation.known and "result" not in action.types and (is_read or not is_plain):
            what = f"`{operation.f}` has a result, but {action.name} has none"
            raise UsageError(f"{results.place_of(operation)}: {what}", RESULT_HINT)
        for name in values.keys() - {"result"}:
            self._require_in_model(operation, action.origin, name, values[name])
        return action, values

    def _require_in_model(
        self, operation: ClientOperation, origin: Operation, name: str, value: Value
    ) -> None:
        """Raises UsageError if an argument is outside the constant set from which `Next` draws it.

        The history would be rejected for that, which says nothing about linearizability.
        """
        name = origin.names.get(name, name)
        # The loop goes on to the next route only if this one's set certainly lacks the value. It
        # returns if the set has it, or if there is no set, or one that cannot be evaluated or
        # searched (OpenPattern). So the error is reached only if all routes exclude the value.
        for route in origin.action.origin:
            term = route.binders.get(route.arguments.get(name))
            collection = self._machine.evaluator.read_argument(term, {}) if term else None
            with suppress(OpenPattern):
                if collection is not None and not self._machine.reader.select(
                    value.plain, collection
                ):
                    continue
            return
        what = f"{name} = {self.value(value)} is not in {self.value(collection):.100}"
        hint = "make the set larger in the configuration; it may be infinite: `Value <- Int`"
        if value.plain is operation.given and type(value.plain) is dict:
            hint = f"call the field `{name}`; if the whole object is the argument, {hint}"
        raise UsageError(f"{operation.at.place}: `{operation.f}`: {what}", hint)

    def _has_result(self, action: Action, x: Any) -> bool:
        """Is the reply `x`, or the error that it holds, a word of the module, such as "full"?"""
        word = first(normalize_fields(x), ERRORS) if isinstance(x, dict) else x
        return isinstance(word, str) and bool(self._machine.reader.find_named([word.lower()]))

    def _may_stand_in(self, t: Type, x: Any) -> bool:
        """Is `x` an object that may be a misnamed argument? One with several fields is a record."""
        return type(x) is dict and len(x) <= 1

    def read_value(self, t: Type, plain: Any) -> Value:
        if plain is MISSING or (plain is None and not self._machine.reader.list_meanings(None)):
            raise UnreadableValue("null is no value", "declare a constant `None` for it")
        return self.machine.read(None, plain)

    def _read_variable(self, name: str, plain: Any) -> Value:
        """Returns the value of a variable for its JSON, in the form of its first initial value."""
        return self.read_value(None, plain).convert(self.states[0][name])

    def changes_nothing(self, action: Action) -> bool:
        return bool(action.origin.writes.isdisjoint(self.shown))

    def _list_results(self, action: Action) -> set[Value]:
        """Returns the results that the first call of an action can have in the initial state."""
        first = next(each for each in self._operations if self._action(each) is action)
        return {result for _, result in self._try_call(self.states[0], first)}

    def _try_call(self, state: State, operation: ClientOperation) -> list[tuple[State, Value]]:
        """Returns each next state of a call with its result, whatever result the history has.

        The result is None if the action has none. The list is empty if the action is disabled, or
        if the call leaves too many values open to enumerate.
        """
        action = self._action(operation)
        names = action.origin.names
        call = copy(operation)  # reading the arguments marks them as taken
        given = self._arguments(call, [(x, None) for x in action.parameters if x not in names])
        for role in names.keys() - {"result"}:
            given[role] = self._read(call, None, getattr(call, role))
        with suppress(TooManyOpenValues):
            steps = self._take_steps(state, action, given)
            # The name is that of a variable or of an argument, so it is looked up among both.
            result = names.get("result", "")
            return [(x.state, (x.state | dict(x.arguments)).get(result)) for x in steps if x.state]
        return []

    def _find_returned_envelope(self, action: Action) -> bool:
        """Does an action return records with the fields of the objects around its logged results?

        TLA+ has no types, and the first results are often null. So the calls of the history are
        run one after another, until the action returns something else.
        """
        state = self.states[0]
        nothing = (None, *self._machine.reader.list_meanings(None))
        for operation in self._operations:
            for after, result in self._try_call(state, operation)[:1]:
                state = after
                is_sample = operation.envelope and self._action(operation) is action
                if is_sample and result not in nothing:
                    names = result if isinstance(result, Function) else ()
                    return any(name in names for name in operation.envelope or ())
        return False

    def _classify_result(self, action: Action) -> type:
        kinds = set(map(type, self._sample_results(action)))
        return bool if kinds == {Boolean} else int if kinds == {int} else object

    def _decode_result(
        self, operation: ClientOperation, action: Action, has_parameters: bool
    ) -> Any:
        """Returns the result of an operation in the form in which the module returns it.

        An update that never has a logged result is taken to have returned the module's "ok" or
        `None`.
        """
        if operation.envelope and self._returns_envelopes(action):
            # `taken` has the logged fields that were read, which are not reported as ignored.
            operation.taken = (*(operation.taken or ()), *operation.envelope)
            return operation.envelope
        if operation.f not in self._replying and not self.changes_nothing(action):
            for word in self._machine.reader.find_named((*results.DONE, *NULL_NAMES)):
                if self._sample_results(action) == {word} and has_parameters:
                    return str(word)
        return super()._decode_result(operation, action, has_parameters)

    # ── steps ──

    def _take_steps(self, state: State, action: Action, given: dict[str, Value]) -> Iterable[Step]:
        """Returns the steps of the module's own action for the values of an adapted one.

        A result that is held in a variable is no argument, but is required of the next state. Steps
        without a state are errors, and are kept for the caller to report.
        """
        names = action.origin.names
        arguments = {names.get(name, name): value for name, value in given.items()}
        result = arguments.pop(self._variable, None)
        # Each entry is an expression, its bound names, and the value that it has after the step.
        expected = [] if result is None else [(self._result, dict[str, Value](), result)]
        steps = self._machine.steps(state, action.origin.action, arguments, expected=expected)
        return [x for x in steps if not (expected and x.state) or result == x.state[self._variable]]

    def value(self, v: Value) -> str:
        return self._presenter.format_value(v)
