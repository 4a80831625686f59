"""A `.spec` instance as a `StateMachine` that runs generated Python (engines/python).

Log validation and `watch` take their steps with it. It runs an action with the parameters, choices
and received message that an event of the log gives. Other parameters are enumerated if they have
few values. Properties are checked incrementally (properties.py).

A *handler* is an action that receives a message. It may begin with `discard EXPR`, which marks a
message as useless to its receiver for good, so that the network can drop it. The network is a set,
a bag or fifo channels. A message is a record whose last values are its receiver and its sender, if
it has them.

A compiled action returns the next state, the sent messages and a bit mask of the branches that it
took. If it is not enabled, it returns an int: the number of the statement that refused the step.
`run_all` runs it for all parameters, messages and choices that are not given, and yields each such
result, or the EvaluationError in its place.

A `Transition` is an action of the instance. An `Action` describes it in the terms of
`StateMachine`, which do not depend on the spec's language, and has it as its `origin`.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from functools import cached_property, lru_cache
from itertools import chain, islice
from math import prod
from typing import Any

from spectrace.core.base import MIN_LAYERED_KEYS
from spectrace.core.base.fast_dataclass import Same
from spectrace.core.base.source import line_name
from spectrace.core.engines.python.branches import number_branches
from spectrace.core.engines.python.compiled import CompiledAction, CompiledInstance
from spectrace.core.models.machine import (
    EMPTY,
    Action,
    Expression,
    ModelError,
    Step,
    TooManyOpenValues,
    Violation,
)
from spectrace.core.models.spec.machine import SpecMachine
from spectrace.core.spec.semantics.interpreter import Env, EvaluationError, State
from spectrace.core.spec.typed.instance import Instance, MessageType, Transition
from spectrace.core.spec.typed.ir import Require, base_name
from spectrace.core.spec.typed.types import MapOf, Type, card, values
from spectrace.core.spec.typed.values import Rec, Value
from spectrace.logs.compiled.keyed import FEW_IDS, GuardFilter, find_entry_guard, find_id_guards
from spectrace.logs.compiled.layered import layer_large_maps
from spectrace.logs.compiled.properties import PropertyChecker
from spectrace.logs.compiled.valuations import Valuations, is_overflow, refusing_large_domains

MAX_VALUES = 4096  # the most values to try for parameters that an event does not give


@lru_cache(maxsize=16)
def _compile_actions(instance: Same[Instance], network_outside: bool) -> CompiledInstance:
    """The compiled actions, for all searches in an instance."""
    return CompiledInstance(
        replace(instance.value, properties=(), bound=None), log=network_outside, branches=True
    )


class CompiledMachine(SpecMachine):
    """The steps and properties of an instance, as generated Python.

    `network_outside`: the caller keeps track of the messages in flight, and the network in the
    state stays empty. It may be set until the first step.

    `skip`: the properties that are not checked.
    """

    networks: tuple[str, ...] = ("set", "bag", "fifo")

    def __init__(
        self, instance: Instance, network_outside: bool = False, skip: Iterable[str] = ()
    ) -> None:
        instance.model.require_network(self.networks, "the validation of logs")
        super().__init__(instance)
        self.network_outside = network_outside
        self.valuations = Valuations(instance)
        self._skip = skip
        self.left_to_caller: frozenset[str] = frozenset()  # lemmas that are checked afterwards
        # Maps the id of an action to the names of its parameters, each with its number of values.
        # The list is empty if there are at most MAX_VALUES combinations, so that no check is
        # needed.
        self.large_params: dict[int, list[tuple[str, int]]] = {}
        for action in instance.actions:
            sizes = [(name, card(t)) for name, t in action.params]
            self.large_params[id(action)] = sizes if prod(n for _, n in sizes) > MAX_VALUES else []
        # Maps the id of a handler to the `require` into which its `discard` is compiled.
        self.discard_guards = {
            id(action): _guard(action)
            for action in instance.actions
            if action.receive and action.receive.discard is not None
        }
        self.has_large_maps = any(
            isinstance(var.type, MapOf) and card(var.type.key) >= MIN_LAYERED_KEYS
            for var in instance.vars.values()
        )
        # The mask `Step.covered` has two bits for each `if`, for true and false, and after these
        # one for each action.
        first_bit = 2 * len(number_branches(instance))
        self.action_bits = {id(a): 1 << i for i, a in enumerate(instance.actions, first_bit)}
        # Counts how often each `require` or `choose` has refused a step, by the statement's number.
        self.refusals: Counter[int] = Counter()

    @cached_property
    def compiled(self) -> CompiledInstance:
        with refusing_large_domains(self.instance):
            return _compile_actions(Same(self.instance), self.network_outside)

    @cached_property
    def code(self) -> dict[int, CompiledAction]:
        """The compiled actions, by the id of their `Transition`."""
        return {id(step.action): step for step in self.compiled.steps}

    @cached_property
    def checker(self) -> PropertyChecker:
        return PropertyChecker(self.valuations, [*self._skip, *self.left_to_caller])

    @cached_property
    def discarding(self) -> tuple[str, ...]:
        """The network variables from which messages are discarded."""
        networks = {
            self.instance.messages[action.receive.message].var
            for action in self.instance.actions
            if action.receive and id(action) in self.discard_guards
        }
        return () if self.network_outside else tuple(networks)

    def steps(
        self,
        state: State,
        action: Action | None = None,
        arguments: Mapping[str, Value] = EMPTY,
        level: int = 1,
        message: Rec | None = None,
    ) -> Iterator[Step]:
        """The steps of one action, or of all, from a state.

        `message`: the one that a handler receives; by default any in the network.
        """
        for each in [action] if action else self.actions:
            transition = each.origin
            for choices, received, result in self._run_all(transition, state, arguments, message):
                if isinstance(result, EvaluationError):
                    yield Step(each, choices, None, self.convert_error(result), received)
                elif isinstance(result, int):
                    self.refusals[result] += 1
                else:
                    after, sent, branches = result
                    if self.has_large_maps:  # so that later steps need not copy them whole
                        after = layer_large_maps(after)
                    covered = self.action_bits[id(transition)] | branches
                    yield Step(each, choices, after, None, received, tuple(sent), covered)

    def _run_all(
        self, action: Transition, state: State, given: Mapping[str, Value], message: Rec | None
    ) -> Iterator[Any]:
        """Of an open parameter's many ids, this tries only those that pass its guard."""
        if rows := self._follow_entry_guard(action, state, given):
            return chain.from_iterable(self._run_all(action, state, x, message) for x in rows)
        for name, guard in self._id_filters[id(action)].items():
            if name not in given:
                passing = guard.update(state)
                # One of the others is tried too, so that coverage sees the guard refuse a step.
                failing = islice((x for x in guard.ids if x not in passing), 1)
                rows = [{**given, name: x} for x in [*sorted(passing), *failing]]
                return chain.from_iterable(self._run_all(action, state, x, message) for x in rows)
        self.check_open_parameters(action, given)
        return self.compiled.run_all(self.code[id(action)], state, given, message)

    def _follow_entry_guard(
        self, action: Transition, state: State, given: Mapping[str, Value]
    ) -> list[dict[str, Value]]:
        """The arguments that pass a guard `busy[w] == j`; none if it does not give an open j."""
        guard = self._entry_guards[id(action)]
        if guard is None or guard[2] in given:
            return []
        var, key, value = guard
        sorts = {base_name(name): t for name, t in action.params}
        if card(sorts[key]) * card(sorts[value]) <= FEW_IDS:
            return []
        keys = [given[key]] if key in given else list(values(sorts[key]))
        pairs = [(x, y) for x in keys if (y := state[var].get(x)) is not None]
        # If none passes, one is tried, so that coverage sees the guard refuse a step.
        pairs = pairs or [(keys[0], next(iter(values(sorts[value]))))]
        return [{**given, key: x, value: y} for x, y in pairs]

    @cached_property
    def _entry_guards(self) -> dict[int, tuple[str, str, str] | None]:
        return {id(action): find_entry_guard(action) for action in self.instance.actions}

    @cached_property
    def _id_filters(self) -> dict[int, dict[str, GuardFilter]]:
        filters = defaultdict[int, dict[str, GuardFilter]](dict)
        for action in self.instance.actions:
            for name, guard in find_id_guards(self.instance, action).items():
                ids = dict.fromkeys(values(dict(action.params)[name]))
                filters[id(action)][base_name(name)] = GuardFilter(
                    name, ids, guard, self.valuations
                )
        return filters

    def find_violation(
        self, before: State | None, state: State, level: int = 1, arrived: Rec | None = None
    ) -> Violation | None:
        """`arrived` is a message from outside the log, with which `before` was not checked."""
        breach = self.checker.breach(before, state)
        if breach is None and before and arrived is not None:
            breach = self.checker.check_arrival(arrived, before, state)
        if breach is None:
            return None
        error = self.convert_error(breach.fault) if breach.fault else None
        return Violation(self._make_property(breach.property), error, breach.env)

    def list_unchecked(self) -> list[str]:
        """The properties that are skipped, or could not always be evaluated."""
        return [*self._skip, *self.checker.overflowed]

    def convert_error(self, error: EvaluationError) -> ModelError:
        converted = super().convert_error(error)
        converted.is_limit = is_overflow(error)
        return converted

    def compile(self, text: str, names: Mapping[str, Type] = EMPTY) -> Expression:
        """Reads an expression. Its code is generated at its first use."""
        expression = super().compile(text, names)
        function = None

        def evaluate(state: State, after: State | None, env: Mapping[str, Value]) -> Value:
            nonlocal function
            function = function or self.valuations.function(expression.origin)
            try:
                return function(state, after, env)
            except EvaluationError as error:
                raise self.convert_error(error) from None

        return expression._replace(evaluate=evaluate)

    def deliverable(self, state: State, m: MessageType, receiver: Value) -> Iterable[Rec]:
        """Returns the messages of a kind that a receiver (None: any) can take now, in any order."""
        if receiver is None and m.to is not None and self.instance.has_channels:
            return [
                x for to in values(m.to) for x in self.compiled.deliverable_messages(m, state, to)
            ]
        return self.compiled.deliverable_messages(m, state, receiver)

    def discarded(self, before: State, after: State, sent: Iterable[Rec]) -> Iterator[Rec]:
        """Yields the messages that a step has discarded from the network.

        These are the ones that it removed, and those that it sent but that are not there
        afterwards.
        """
        for var in self.discarding:
            if after[var] is not before[var]:
                yield from before[var] - after[var]
        for message in sent:
            var = self.instance.messages[message.name].var
            if var in self.discarding and message not in after[var]:
                yield message

    def discards(self, action: Transition, given: Env, message: Rec, state: State) -> bool:
        """Does a handler discard this message, that is, stop at the guard of its `discard`?

        given: the known values of the handler's parameters, by name.
        """
        net = self.instance.messages[message.name].var
        guard = self.discard_guards[id(action)]
        # The message may be gone already. It is put back, so that the handler can be run on it.
        if not self.network_outside and message not in state[net]:
            state = {**state, net: state[net] | {message}}
        outcomes = self.compiled.run_all(self.code[id(action)], state, given, message)
        return any(
            isinstance(result, int) and self.compiled.place(result) == guard
            for _, _, result in outcomes
        )

    def with_message(self, state: State, message: Rec) -> State:
        """The state with one more message in the network, unless that is outside the states."""
        return state if self.network_outside else self.add_message(state, message)

    def add_message(self, state: State, message: Rec) -> State:
        var = self.instance.messages[message.name].var
        content = state[var]
        if self.instance.network == "set":
            return {**state, var: content | {message}}
        if self.instance.network == "bag":
            return {**state, var: content.add(message)}
        # A fifo network has a channel for each sender and receiver. The message goes to its front.
        sender = message.values[-1]
        to = message.values[-2]
        channel = (message, *content[sender][to])
        return {**state, var: content.set(sender, content[sender].set(to, channel))}

    def text(self, node: Require) -> str:
        """The place of a guard, and its source line."""
        source = self.instance.model.source
        span = node.span
        return f"line {line_name(span.line)}: {source.line(span.line).strip()}" if span else ""

    def check_open_parameters(self, action: Transition, given: Mapping[str, Value]) -> None:
        """Raises TooManyOpenValues if the parameters that are not given cannot be enumerated."""
        open_parameters = [
            (n, name) for name, n in self.large_params[id(action)] if base_name(name) not in given
        ]
        if open_parameters and (ways := prod(n for n, _ in open_parameters)) > MAX_VALUES:
            raise too_many_ways(action, max(open_parameters)[1], ways)


def _guard(action: Transition) -> Require:
    """The guard of a discarding handler: its first `require` that has a place in the source."""
    return next(s for s in action.body if isinstance(s, Require) and s.span is not None)


def too_many_ways(action: Transition, parameter: str, ways: int) -> TooManyOpenValues:
    name = base_name(parameter)
    text = f"`{action.name}` can be taken in {ways:,} ways"
    return TooManyOpenValues(f"{text}, as the event does not give its parameter `{name}`", name)
