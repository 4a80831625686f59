"""The actions and properties of a spec as Python functions: like the interpreter, but much faster.

Checking logs, measuring coverage and other work that takes one step at a time use these functions.
An *instance* is a spec with values for its parameters; source.py writes its code.

    compiled = CompiledInstance(instance)
    for outcome in compiled.successors(action, state, {"self": Id("RM", 0)}): ...

The generated function runs an action once. This module enumerates what it needs: the parameters,
the message that a handler receives, and the choices. A *site* is the number of a `require` or
`choose` statement. States, values and outcomes are those of the reference interpreter, in the same
order.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache, partial
from itertools import product
from math import prod
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.python.choices import (
    ChoiceEnumerator,
    Pick,
    find_given_choices,
    get_chosen_name,
    has_choices,
)
from spectrace.core.engines.python.expressions import ExpressionWriter
from spectrace.core.engines.python.module import DomainTooLarge, GeneratedModule
from spectrace.core.engines.python.source import write_action, write_property
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import (
    ActionOutcome,
    EvaluationError,
    EvaluationScope,
    State,
    consume_message,
    deliverable_messages,
    render,
)
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.connections import BROKEN
from spectrace.core.spec.typed.instance import Instance, MessageType, Transition
from spectrace.core.spec.typed.model import Property
from spectrace.core.spec.typed.values import Rec, Value

NamedValues = tuple[tuple[str, Value], ...]
# The values of an action's parameters, the same with their names, and `self`, the acting process.
Assignment = tuple[tuple[Value, ...], NamedValues, Value]

MAX_COMBINATIONS = 4096  # the most combinations of parameters, and rendered messages, in a cache


@dataclass(frozen=True)
class CompiledAction:
    """An action as a Python function."""

    action: Transition
    # `run(state, params, fields, sender, pick)` returns (next state, messages sent), or the site of
    # the statement that disables the action. It raises EvaluationError. See choices.py for `pick`.
    run: Callable[..., Any]
    writes: frozenset[str]  # the variables that it may change
    chooses: bool  # whether it calls `pick`


@dataclass(frozen=True)
class CompiledProperty:
    """A property as a Python function."""

    property: Property
    holds: Callable[..., bool]  # holds(state, next state, log); see `CompiledInstance` for the log
    reads: frozenset[str]  # the variables that it depends on
    asks: frozenset[str]  # the messages in its `sent` expressions
    rounds: int = 1  # an estimate of the iterations of its loops over whole types

    def depends(self, changed: Iterable[str]) -> bool:
        """Can the property's value change with these variables?"""
        return not self.reads.isdisjoint(changed)


class CompiledInstance:
    """The functions of an instance. Raises DomainTooLarge if one enumerates a huge type.

    With `log`, the network is not part of the state but an object with the methods `seen` and
    `having`. Properties over huge types then try only values that messages carry. Those that need
    all values are listed in `skipped`, and raise no error.

    With `branches`, an action returns the branches that it took as a third value (see branches.py).
    """

    def __init__(self, instance: Instance, log: bool = False, branches: bool = False) -> None:
        self.instance = instance
        self.log = log
        self.module = GeneratedModule(instance, branches)
        self.skipped: list[tuple[Property, DomainTooLarge]] = []
        writes = [
            write_action(self.module, f"action_{i}", action, local=False, log=log)
            for i, action in enumerate(instance.actions)
        ]
        written = self._write_properties()
        namespace = self.module.execute()

        self.steps: list[CompiledAction] = []
        self.by_name: dict[str, list[CompiledAction]] = {}
        for i, action in enumerate(instance.actions):
            step = CompiledAction(
                action, namespace[f"action_{i}"], writes[i], has_choices(action.body)
            )
            self.steps.append(step)
            self.by_name.setdefault(action.name, []).append(step)

        compiled = {}
        for name, prop, writer in written:
            variables = frozenset(key.removesuffix("'") for key in writer.vars)
            messages = frozenset(writer.queried_messages)
            rounds = writer.domains.most_rounds
            compiled[name] = CompiledProperty(prop, namespace[name], variables, messages, rounds)
        # The bound is the instance's condition on the states that a search explores.
        self.bound = compiled.pop("bound", None)
        self.predicates = list(compiled.values())

        self._values_by_type: dict[types.Type, list[Value]] = {}
        self._cached_assignments: dict[int, list[Assignment]] = {}  # by the id of the action
        # Not shared between instances: True == 1, so equal messages may be rendered differently.
        self._render = lru_cache(maxsize=MAX_COMBINATIONS)(render)

    def _write_properties(self) -> list[tuple[str, Property, ExpressionWriter]]:
        """Adds a function for each property, and one for the instance's bound on states.

        Returns the name of each function, its property, and the writer of its code, which has noted
        the variables and messages that it reads.
        """
        instance = self.instance
        properties = {f"property_{i}": prop for i, prop in enumerate(instance.properties)}
        if instance.bound is not None:
            properties["bound"] = Property("bound", "bound", instance.bound)
        written = []
        for name, prop in properties.items():
            try:
                written.append((name, prop, write_property(self.module, name, prop.expr, self.log)))
            except DomainTooLarge as error:
                if not self.log:
                    raise
                self.skipped.append((prop, error))
        return written

    def place(self, site: int) -> ir.Node:
        """The statement with this number."""
        return self.module.sites[site]

    def initial(self) -> Iterator[State]:
        return initial_states(self.instance)

    # steps

    def successors(
        self,
        action: Transition | str,
        state: State,
        known: Mapping[str, Value] | None = None,
        received: Rec | None = None,
    ) -> Iterator[ActionOutcome]:
        """Yields all outcomes of an action in a state, as the interpreter does.

        action: an action, or a name that stands for all handlers with that name.
        known: given parameters, message fields and choices, by their names in the spec.
        received: the given message.
        """
        for step in self._find_steps(action):
            for choices, message, result in self.run_all(step, state, known or {}, received):
                if isinstance(result, EvaluationError):
                    yield ActionOutcome(None, choices, message, (), result)
                elif not isinstance(result, int):
                    yield ActionOutcome(result[0], choices, message, tuple(result[1]))

    def _find_steps(self, action: Transition | str) -> list[CompiledAction]:
        if isinstance(action, str):
            return self.by_name[action]
        return [step for step in self.steps if step.action is action]

    def run_all(
        self, step: CompiledAction, state: State, known: Mapping[str, Value], received: Rec | None
    ) -> Iterator[Any]:
        """Runs an action with all parameters, messages and choices that agree with the given ones.

        Each run yields `(named, message, result)`. `named` has the parameters and then the choices
        as (name, value) pairs, and `message` is the received one or None. `result` is one of:

            (next state, messages sent)   the step is taken; with `branches`, those come third
            an int                        the site of the statement that disables it
            an EvaluationError            its evaluation has failed
        """
        action = step.action
        for params, named, me in self._list_assignments(action, state, known):
            messages: Iterable[Rec | None] = (None,)
            if action.receive is not None:
                messages = self._list_messages(action, state, me, known, received)
            for message in messages:
                before, fields, sender = self._receive(action, state, message)
                if step.chooses:
                    run = partial(step.run, before, params, fields, sender)
                    for choices, result in self._enumerate_choices(run, known):
                        yield named + choices, message, result
                    continue
                try:
                    result = step.run(before, params, fields, sender, None)
                except EvaluationError as error:
                    result = error
                yield named, message, result

    def run_with(
        self,
        step: CompiledAction,
        state: State,
        params: tuple[Value, ...],
        message: Rec | None,
        reorder: Callable[[Iterable[Value]], Iterator[Value]],
    ) -> Iterable[Any]:
        """Returns the results of `run_all` for given parameters and a deliverable message.

        reorder: gives the options of each choice in the order in which to try them.
        """
        before, fields, sender = self._receive(step.action, state, message)
        if step.chooses:
            run = partial(step.run, before, params, fields, sender)
            return (result for _, result in ChoiceEnumerator(run, None, reorder))
        try:
            return [step.run(before, params, fields, sender, None)]
        except EvaluationError as error:
            return [error]

    def _enumerate_choices(
        self, run: Callable[[Pick], Any], known: Mapping[str, Value]
    ) -> Iterator[tuple[NamedValues, Any]]:
        """Yields each combination of choices by name, with the result of `run` for it.

        `run` calls its argument, a `Pick`, to get the value of each `choose`.
        """
        sites = self.module.sites
        given = find_given_choices(sites, known) if known else None
        for choices, result in ChoiceEnumerator(run, given):
            yield tuple((get_chosen_name(sites, site), value) for site, value in choices), result

    def _list_assignments(
        self, action: Transition, state: State, known: Mapping[str, Value]
    ) -> Iterable[Assignment]:
        """The combinations of parameters. They are cached if none is given and there are few."""
        if not known and id(action) in self._cached_assignments:
            return self._cached_assignments[id(action)]
        names = [name for name, _ in action.params]
        domains = list(action.params)
        if action.numbers and ir.base_name(names[-1]) not in known:
            domains[-1] = names[-1], _limit_numbers(action, state)
        candidates = [self._list_candidates(name, t, known) for name, t in domains]
        me = names.index("self") if "self" in names else None
        assignments = (
            (params, tuple(zip(names, params, strict=True)), None if me is None else params[me])
            for params in product(*candidates)
        )
        if known or action.numbers or prod(map(len, candidates)) > MAX_COMBINATIONS:
            return assignments
        return self._cached_assignments.setdefault(id(action), list(assignments))

    def _list_candidates(
        self, name: str, t: types.Type, known: Mapping[str, Value]
    ) -> Sequence[Value]:
        """The possible values of a parameter."""
        name = ir.base_name(name)
        if name in known:
            return (known[name],) if types.is_member(known[name], t) else ()
        if t not in self._values_by_type:
            self._values_by_type[t] = list(types.values(t))
        return self._values_by_type[t]

    # messages

    def _list_messages(
        self,
        handler: Transition,
        state: State,
        me: Value,
        known: Mapping[str, Value],
        received: Rec | None,
    ) -> Iterable[Rec | None]:
        """The messages that a handler can receive."""
        assert handler.receive is not None
        if self.log:
            return (received,)  # the state has no network to take one from
        kind = self.instance.messages[handler.receive.message]
        if received is not None:
            return (received,) if self._is_deliverable(kind, state, me, received) else ()
        messages = self.deliverable_messages(kind, state, me)
        if messages and known:
            given = [
                (i, known[name]) for i, (name, _) in enumerate(kind.full.fields) if name in known
            ]
            messages = [m for m in messages if all(m.values[i] == value for i, value in given)]
        # Messages are tried in the order of their printed forms.
        return sorted(messages, key=self._render) if len(messages) > 1 else messages

    def deliverable_messages(self, kind: MessageType, state: State, me: Value) -> list[Rec]:
        """The messages of a kind that `me` can receive, as in the interpreter, in any order."""
        if self.instance.has_channels:
            return deliverable_messages(EvaluationScope(self.instance, state), kind, me)
        name = kind.name
        if not kind.to or me is None:
            return [m for m in state[kind.var] if m.name == name]
        # A message's values are its payload, its receiver (if `kind.to`), and its sender if that is
        # stored. `kind.var` is the variable that holds the messages in transit.
        receiver = len(kind.payload.fields)
        return [m for m in state[kind.var] if m.name == name and m.values[receiver] == me]

    def _is_deliverable(self, kind: MessageType, state: State, me: Value, message: Rec) -> bool:
        if message.name != kind.name:
            return False
        if self.instance.has_channels:
            return message in self.deliverable_messages(kind, state, me)
        is_for_me = not kind.to or me is None or message.values[len(kind.payload.fields)] == me
        return is_for_me and message in state[kind.var]

    def _receive(
        self, action: Transition, state: State, message: Rec | None
    ) -> tuple[State, tuple[Value, ...], Value]:
        """The state without the received message, the message's fields, and its sender."""
        if action.receive is None or message is None:
            return state, (), None
        if not self.log:
            kind = self.instance.messages[action.receive.message]
            state = consume_message(EvaluationScope(self.instance, state), kind, message)
        sender = message.values[-1] if action.receive.sender else None
        return state, message.values[: len(action.receive.fields)], sender


def _limit_numbers(action: Transition, state: State) -> types.Type:
    """The range of the connections in a break or its handler that exist in a state."""
    rows = state[" ".join((BROKEN, *action.ends))].values()
    lowest = next(types.values(action.params[-1][1]))
    return types.Int(lowest, max(n for row in rows for n in row.values()))
