"""Turns the lines of a log into steps of a TLA+ module, and values to compare with its state.

../validation/rules.py compiles the binding, and the classes here supply what is special to TLA+:
values have no types, and any definition that is an action can be a step.

Without any [[event]], lines are in the *default format*, and `DefaultRules` makes up the rules as
lines arrive. There `{"ev": "Pay", "node": "a", "amount": 3, "balance": 7}` is a step
`Pay(a, 3)` of `Pay(n, amount)`, after which `balance`, or else `balance[a]`, is 7. That is:

    ev                     names the action, or is "Init" for the initial state
    node                   is the argument that nodes.py finds, usually the first
    an argument's name     gives that argument; one that no field gives may have any value
    a variable's name      is compared after the step, as a whole or as the node's entry

The base classes provide three translators: `reader` compiles a getter for a field of a line,
which gives MISSING if it is absent; `phrase_reader` compiles a TLA+ expression; and `decoder`
converts a JSON value to a TLA+ one. Where they take a type, it is usually None here. They call a
compiled rule a `kind`. The binding's [names] makes fields available to TLA+ expressions, and a
decoded line has their values in `env`.
"""

from __future__ import annotations

import re
from collections.abc import Hashable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import lru_cache
from itertools import chain
from typing import Any

from spectrace.core.interface.errors import SpecErrors, UsageError, suggest_name
from spectrace.core.interface.machine import Action, Expression, Type, Value
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, truncate
from spectrace.core.interface.tla import NamedTlaMachine, boolean
from spectrace.logs.events.binding import Binding, EventSection
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import MISSING, FieldCompiler, Getter
from spectrace.logs.events.values import FieldDecoder
from spectrace.logs.tla.nodes import (
    find_node_argument,
    is_record,
    list_indexed,
    select_arguments,
)
from spectrace.logs.tla.readings import VariableReading
from spectrace.logs.validation.plans import ActionCall, PlanItem, PlanParser
from spectrace.logs.validation.rules import (
    BindingRules,
    DecodedEvent,
    EventRule,
    InitialSetting,
    StateComparison,
)
from spectrace.logs.validation.state_expressions import (
    BoundName,
    Setter,
    StateExpressionReader,
)

NODE = "node"
MAX_NODES = 16  # so many values of `node` are remembered, to recognise the set of nodes
INITIAL = "Init"  # the `ev` of a line that describes the initial state
TYPED_NAME = re.compile(r"([^'\"]+?)(?<![=!<>])=(?!=)(.+)", re.S)  # `SET = FIELD`


class TlaDecoder(FieldDecoder):
    def __init__(self, machine: NamedTlaMachine) -> None:
        super().__init__()
        self.machine = machine

    def read(self, t: Type, given: Any) -> Value:
        return self.machine.read(t, _omit_missing(given))

    def find_repeated_set(self) -> Any:
        return self.machine.reader.repeated_set

    def field(self, event: Any, t: Type, encoded: Any, text: str) -> Value:
        if t is None and type(encoded) in (str, int):  # the usual case, which cannot fail
            return self.machine.read_scalar(encoded)
        return super().field(event, t, encoded, text)


def _omit_missing(given: Any) -> Any:
    """Drops the missing entries of an object, and makes those of a list wildcards (`...`).

    A binding may build an object or a list from fields that a line lacks.
    """
    if type(given) is dict:
        return {key: _omit_missing(x) for key, x in given.items() if x is not MISSING}
    if type(given) in (list, tuple):
        return [... if x is MISSING else _omit_missing(x) for x in given]
    return given


class TlaExpressionReader(StateExpressionReader):
    true = boolean(True)

    def __init__(self, machine: NamedTlaMachine, binding: Binding, reader: FieldCompiler) -> None:
        """Raises UsageError if the TLA+ text in the binding's `definitions` does not compile."""
        self.machine = machine
        self._compiled: dict[tuple[str, ...], Expression] = {}
        try:
            machine.compile("TRUE", dict.fromkeys(binding.names), binding.definitions)
        except SpecErrors as errors:
            first = errors.diagnostics[0]
            what = f"in `definitions`: {first.message}"
            near = first.source.line(first.span.line).strip()
            raise binding.error(what, near, first.hint) from None
        super().__init__(binding, reader, TlaDecoder(machine))

    def _name(self, name: str, text: str, reader: FieldCompiler) -> BoundName:
        """Compiles an entry of [names]: a field, or `SET = FIELD` with a constant set."""
        if name in self.machine.variables:
            raise self.binding.error(
                f"`{name}` of [names] would hide the variable", name, "rename it"
            )
        typed = TYPED_NAME.fullmatch(text)
        domain = self.expr(typed[1].strip()) if typed else None
        if domain and domain.origin.term.free:
            raise self.binding.error(f"the set of `{name}` in [names] must be constant", text)
        field = typed[2].strip() if typed else text
        # If the module has a value such as Nil, null stands for it, and is not a missing field.
        is_optional = self.machine.reader.has_null()
        return BoundName(
            domain, reader.read_value(field, text, only_warns=True), field, is_optional
        )

    def _compile(self, text: str, parameters: Iterable[str]) -> Expression:
        key = text, *parameters
        if key not in self._compiled:
            names = dict.fromkeys([*self.binding.names, *parameters])
            self._compiled[key] = self.machine.compile(text, names, self.binding.definitions)
        return self._compiled[key]

    def reads_next(self, expression: Expression) -> bool:
        return self.machine.reads_next(expression)

    def setter(self, path: Expression, text: str) -> Setter:
        return lambda state, env, value: self.machine.assign(state, path, env, value)


class TlaPlanParser(PlanParser):
    """Parses the steps of a rule. A step is a definition that `Next` uses, or any other action."""

    machine: NamedTlaMachine

    def find_actions(self, name: str, near: Any) -> Sequence[Action]:
        if name not in self.machine.named_actions:
            try:
                added = self.machine.add_action(name, self.binding.names, self.binding.definitions)
            except SpecErrors as errors:
                raise self.binding.error(
                    f"`{name}`: {errors.diagnostics[0].message}", near
                ) from None
            if added:
                return [added]
        return super().find_actions(name, near)


class TlaRules(BindingRules):
    machine: NamedTlaMachine

    def _kind(self, r: EventSection) -> EventRule:
        if r.set and (r.do or r.before or r.require_before):
            raise self.binding.error(
                "an event with `set` has no steps, and no state before it", r.at
            )
        rule = super()._kind(r)
        # `plans` are the rule's alternative sequences of steps. Until a node has a line that
        # `acts`, further lines may still describe its initial state.
        rule.acts = any(rule.plans)
        return rule

    def reads_otherwise(self, call: ActionCall, name: str, compared: set[str]) -> bool:
        if name in call.args:
            is_node = call.args[name][2] == NODE
        elif name in compared:
            return True
        else:
            field = self.phrase_reader.names[name].text
            is_node = name == "self" or field in (NODE, self.binding.order.node)
        return is_node or bool(call.where and name in call.where.names)

    def _setting(self, lhs: str, rhs: Any) -> InitialSetting:
        """Compiles an entry of `set`, which gives the part `lhs` of the initial state."""
        setting = super()._setting(lhs, rhs)
        if isinstance(rhs, dict):
            if list(rhs) != ["spec"] or not isinstance(rhs["spec"], str):
                raise self.binding.error(f'`{lhs}` is a field, or {{ spec = "EXPR" }}', lhs)
            setting.value = self.phrase_reader.expr(rhs["spec"])
        return setting


def list_field_names(machine: NamedTlaMachine) -> list[str]:
    """The variables and the arguments, which the default format reads from fields."""
    actions = chain.from_iterable(machine.named_actions.values())
    return [*machine.variables, *(name for action in actions for name in action.types)]


class DefaultRules(TlaRules):
    """The rules of the default format: one for each action and set of fields that occurs.

    `fixed_readings` says for some variables whether their field is always the whole variable or
    always the node's entry (readings.py).
    """

    def __init__(self, planner: PlanParser, fixed_readings: dict[str, str]) -> None:
        super().__init__(planner)
        self._fixed_readings = fixed_readings
        self._get_name = self.reader.field("ev")
        self._get_node = self.reader.field(NODE)
        self._added = self._find_added_actions()
        arguments = [name for (action,) in self._added.values() for name in action.types]
        # The fields that the default format reads. `[fields]` in the binding may compute one of
        # them from other fields.
        self._meaningful = frozenset([*list_field_names(self.machine), *arguments])
        renamed = self._meaningful.intersection(self.binding.fields) - {*self.machine.variables}
        # the arguments that `[fields]` computes, each with its getter
        self._renamed = [(name, self.reader.field(name)) for name in renamed]
        for log in self.reader.logs:  # the columns of a table may be spelt differently
            log.used_fields |= self._meaningful
        self._nodes: dict[str | int, None] = {}  # the first values of `node`
        self._rules: dict[Hashable, EventRule] = {}  # by the form of a line
        # the results of `_compare_variable`, by its arguments
        self._variables: dict[tuple[str, bool], StateComparison] = {}
        self._find_argument = lru_cache(4096)(self._find_node_argument)
        self._list_indexed = lru_cache(4096)(list_indexed)
        self._keys: dict[str, str] = {}  # by action, the parameter that replaces a missing `node`
        # by the id of a rule, the argument for which its lines have both a field and `node`
        self._named_nodes: dict[int, str] = {}
        self.unlogged_only = set()  # a diagnosis may offer every action, as any line may name it

    def _find_added_actions(self) -> dict[str, list[Action]]:
        """Returns the actions in the `definitions` of the binding, which a line may name too."""
        machine = self.machine
        definitions = self.binding.definitions
        names = machine.opened.module.list_definitions(definitions, with_module=False)
        added = {}
        for name in names:
            with suppress(SpecErrors):  # its parameters are operators, so no line can give them
                if action := machine.add_action(name, self.binding.names, definitions):
                    added[name] = [action]
        return added

    def complete(self, events: Iterable[LogEvent]) -> None:
        """Makes the rules for these lines in advance, as `kind` calls `_find_other_rule`."""
        for e in events:
            self.kind(e)

    def list_absent_from(self, rule: EventRule) -> list[str]:
        """Returns the variables that only other lines of the same action have."""
        logged = {x.field for kind in self.kinds if kind.title == rule.title for x in kind.after}
        return sorted(logged - {x.field for x in rule.after})

    def list_sources(self, call: ActionCall, name: str) -> list[str]:
        is_node = self._find_argument(call.action.name, None) == name
        return [name, NODE] if is_node else [name]

    def may_be_argument(self, call: ActionCall, name: str, logged: Any, is_logged: bool) -> bool:
        """No field is required here, so a value must be in a set from which it is taken."""
        is_scalar = type(logged) in (str, int, bool)
        return is_scalar and bool(select_arguments(self.machine, call.action, name, logged))

    def _find_other_rule(self, e: LogEvent) -> EventRule:
        """Returns the rule for a line, and makes it if the line is the first of its form.

        The form consists of the action, whether the line has a `node`, the argument that this
        gives, and the variables and arguments that have a field.
        """
        name = self._get_name(e.data)
        if not isinstance(name, str):
            raise UsageError(
                f"{e.place}: this line has no `ev` with the name of an action",
                "other lines need a binding; `spectrace new --binding LOG --spec SPEC` drafts one",
            )
        # If the module has a variable `node`, the field is compared with that instead.
        has_node = (
            (node := self._get_node(e.data)) is not None
            and node is not MISSING
            and NODE not in self.machine.variables
        )
        fields = self._meaningful.intersection(e.data)
        for field, get in self._renamed:
            fields = fields - {field} if get(e.data) is MISSING else fields | {field}
        argument = has_node and self._find_argument(
            name, node if type(node) in (str, int) else None
        )
        key = name, has_node, argument, fields
        if key not in self._rules:
            self._rules[key] = self._make_rule(e, name, fields, has_node, argument or None)
        return self._rules[key]

    def _find_node_argument(self, name: str, node: str | int | None) -> str | None:
        """Returns the argument of the named action that the field `node` gives, if any.

        `node` is None if the logged value is neither a string nor an integer.
        """
        # Each loop returns in its first round: only the first action of this name is asked.
        for action in self._added.get(name, ()):
            return next(iter(action.parameters), None)
        for action in self.machine.named_actions.get(name, ()):
            if node is None:
                return next(iter(action.parameters), None)
            if len(self._nodes) < MAX_NODES:
                self._nodes[node] = None
            return find_node_argument(self.machine, action, [node, *self._nodes])
        return None

    def _make_rule(
        self, e: LogEvent, name: str, given: frozenset[str], has_node: bool, argument: str | None
    ) -> EventRule:
        """Makes the rule for lines with the action `name` and the fields `given`, and registers it.

        `e` is the first such line, and `argument` the one that `node` gives. The rule takes one
        step of an action of that name, and then compares each variable that has a field. If the
        name is INITIAL and no action has it, the rule takes no step, and describes the initial
        state.

        This also fills `_keys` and `_named_nodes`, from which `decode` learns how to treat `node`.
        """
        known = self.machine.named_actions | self._added
        if name not in known and name != INITIAL:
            hint = suggest_name(name, known) or truncate(f"it has {', '.join(known)}", 400)
            raise UsageError(
                f"{e.place}: {self.machine.name} has no action `{truncate(name, 60)}`", hint
            )
        fields = {*given, *self.binding.fields.keys() & self.machine.variables} - {"ev"}
        calls = tuple(self._make_call(action, fields, argument) for action in known.get(name, ()))
        # A line without `node` still selects an entry if it gives the first argument, and the
        # action uses that as an index: in `{"ev": "Pay", "n": "a", "balance": 7}`, 7 may be
        # `balance[a]`.
        if calls and not has_node and NODE not in self.machine.variables:
            action = calls[0].action
            first = next(iter(action.types), "")
            is_key = first in e.data and bool(list_indexed(action, first))
            has_node = is_key and not is_record(action, first)
            if has_node:
                self._keys[name] = first
        variables = [variable for variable in self.machine.variables if variable in fields]
        rule = self._kind(EventSection(name))
        rule.after += [self._compare_variable(variable, has_node) for variable in variables]
        rule.plans = [[PlanItem(calls)] if calls else []]
        if argument and argument != NODE and argument in fields:
            self._named_nodes[id(rule)] = argument
        rule.is_initial = not calls
        rule.acts = bool(calls)
        self._find_branches(rule)
        self.kinds.append(rule)
        return rule

    def _make_call(self, action: Action, fields: set[str], node: str | None) -> ActionCall:
        """Returns a call of the action that takes its arguments from the fields of their names.

        `node` is the argument that the field `node` gives, unless it has a field of its own.
        """
        given = {name: name for name in action.types if name in fields}
        if node and NODE not in given:
            given.setdefault(node, NODE)
        # Each argument has its type, the getter of its field, and the name of that field.
        args = {name: (None, self.reader.field(field), field) for name, field in given.items()}
        return ActionCall(
            action, args, tuple(name for name in action.types if name in self.binding.names)
        )

    def _compare_variable(self, name: str, has_node: bool) -> StateComparison:
        """Returns the comparison of a variable with its field.

        It compares the whole variable, `balance`. If the line `has_node`, then `otherwise` is the
        comparison with `balance[node]`, and `reading` chooses between the two.
        """

        def compare(text: str) -> StateComparison:
            expression = self.phrase_reader.expr(text, [] if text == name else [NODE])
            read = self.decoder.field_reader(None, name)
            return StateComparison(text, expression, name, self.reader.field(name), read=read)

        if (name, has_node) not in self._variables:
            whole = self._variables[name, has_node] = compare(name)
            whole.expr = whole.expr._replace(evaluate=lambda state, *_: state[name])  # faster
            whole.variable = name
            if has_node:
                whole.otherwise = entry = compare(f"{name}[{NODE}]")
                whole.reading = VariableReading(name, entry.expr, self._fixed_readings.get(name))
        return self._variables[name, has_node]

    def decode(self, e: LogEvent, kind: EventRule) -> DecodedEvent:
        """Decodes a line, and binds `node` in its `env` for comparisons with `balance[node]`.

        The value comes from the field `node`, or else from the argument that `_keys` names.
        """
        decoded = super().decode(e, kind)
        if argument := self._named_nodes.get(id(kind)):
            self._check_node(e, kind, argument)
        if kind.after and (node := self._get_node(e.data)) is not None and node is not MISSING:
            decoded.env.setdefault(NODE, self.decoder.field(e, None, node, NODE))
        elif self._keys and (key := self._keys.get(kind.title, "")) in e.data:
            decoded.env.setdefault(NODE, self.decoder.field(e, None, e.data[key], key))
        return decoded

    def _check_node(self, e: LogEvent, kind: EventRule, argument: str) -> None:
        """Checks a line that gives an argument both in its own field and in `node`.

        If they differ, the field wins, as `node` may be the sender in `Send(to)`, and `node` is
        reported as not checked. Raises UsageError instead if the line also has a scalar for a
        variable `v` of which the action uses `v[to]`, since that might as well be `v[node]`.
        """
        node = self._get_node(e.data)
        (call,) = kind.last_calls
        named = call.args[argument][1](e.data)
        if named is MISSING or named == node:
            return
        # They also agree if they are only spelt differently, or if `node` is no possible value of
        # this argument, in which case `values` is empty.
        values = select_arguments(self.machine, call.action, argument, node)
        if all(self.machine.reader.matches(named, value) for value in values):
            return
        remedy = "say what `node` means with an [[event]] rule in a binding"
        for variable in sorted(self._list_indexed(call.action, argument)):
            # A list or an object may be the whole variable.
            if isinstance(self.reader.field(variable)(e.data), str | int | float):
                raise UsageError(
                    f"{e.place}: `node` and `{argument}` differ, so `{variable}` may be "
                    f"`{variable}[node]` or `{variable}[{argument}]`",
                    remedy,
                )
        reason = f"it differs from `{argument}`, which gives the argument of {kind.title}"
        entry = NotChecked(
            Unchecked.FIELD, NODE, reason, remedy, Weight.REMARK, Cause.NOT_COMPARED, e.place
        )
        self.reader.skipped.setdefault(NODE, entry)

    def list_uses(self, decoded: DecodedEvent) -> Iterator[Getter]:
        """Yields what was read from a line, for the report of unread fields.

        `node` also counts as read if it has confirmed an argument, or selected an entry.
        """
        yield self._get_name
        yield from super().list_uses(decoded)
        data = decoded.event.data
        argument = self._named_nodes.get(id(decoded.kind))
        confirms = argument and self.reader.field(argument)(data) == self._get_node(data)
        if confirms or decoded.kind.has_read_entry:
            yield self._get_node
