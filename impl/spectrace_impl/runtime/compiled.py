"""The processes of a spec as compiled Python functions, which the nodes of a cluster execute.

    compiled = CompiledProcesses(bind_local(model))
    acceptor = compiled.processes["Acceptor"]
    state = acceptor.start.first(None, me).state  # its own variables, by name
    step = acceptor.handlers["Prepare"][0].first(state, me, fields=(3,), sender=None)

A step takes the node's own variables, and returns the new ones and the messages sent. There is no
network, no ghost and no other process. The values are those of the reference interpreter.
`bind_local` makes such an instance, in which each process also has the actions `start` and
`restart`.

The generated function of an action is called as `run(state, params, fields, sender, pick)`, where
`pick` decides each `choose`. If the action is enabled, it returns a tuple that begins with the new
state and the messages. Otherwise it returns an int, the index in `sites` of the `require` or
`choose` that has stopped it. `LocalAction` wraps these as `LocalStep` and `BlockedStep`.
"""

from __future__ import annotations

import random
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import field
from functools import cached_property, partial
from itertools import chain, product, starmap
from math import prod
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.python.choices import (
    ChoiceEnumerator,
    ListOptions,
    Pick,
    find_given_choices,
    has_choices,
)
from spectrace.core.engines.python.choices import OptionFilter as OptionFilter
from spectrace.core.engines.python.expressions import ExpressionWriter
from spectrace.core.engines.python.module import GeneratedModule
from spectrace.core.engines.python.source import write_action
from spectrace.core.spec.semantics.interpreter import EvaluationError
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import Instance, MessageType, Transition, Var
from spectrace.core.spec.typed.traversal import reads
from spectrace.core.spec.typed.values import Value
from spectrace_impl.runtime.drawing import (
    MAX_DRAWS,
    MAX_TRIED,
    MAX_UNIFORM,
    Drawer,
    can_draw,
    compares_with_state,
    draw_value,
    is_choice_of_peer,
    list_anchors,
    list_guard_expressions,
    list_preconditions,
    shuffle,
)

State = dict[str, Value]

MAX_COMBINATIONS = 20_000  # of parameters, in one attempt of an action


class UnstartedState(dict[str, Value]):
    """The state that a process's `start` action gets, in which every variable reads as None."""

    def __missing__(self, name: str) -> Value:
        return None


@dataclass(frozen=True)
class SentMessage:
    message: str  # its name
    fields: tuple[Value, ...]
    to: Value = None  # an identity, or None for all processes that handle it


@dataclass(frozen=True)
class LocalStep:
    """A step of a process."""

    action: Transition
    state: State  # the variables after the step
    sent: tuple[SentMessage, ...]
    choices: tuple[tuple[str, Value], ...] = ()  # by their names in the spec


@dataclass(frozen=True)
class BlockedStep:
    """A step that is not enabled."""

    node: ir.Node  # the `require` or `choose` that stops it


class _ReachedChoice(Exception):
    """An action got as far as a `choose`."""


def _refuse_to_choose(*_: object) -> Value:
    raise _ReachedChoice


@dataclass(frozen=True)
class LocalAction:
    """An action or handler of a process."""

    action: Transition
    run: Callable[..., Any]  # the generated function, as the module's docstring describes it
    writes: frozenset[str]  # the variables that it may change
    chooses: bool  # it has a `choose` statement
    sites: list[ir.Node] = field(repr=False)  # the statements that can disable it, by number
    durable: frozenset[str] = frozenset()  # those of `writes` that survive a crash
    # The `require` of a handler with `discard`. If it blocks, the message will never be of use.
    discards: ir.Node | None = None
    changing: frozenset[str] = frozenset()  # the variables that some action or handler writes

    @cached_property
    def params(self) -> tuple[tuple[str, types.Type], ...]:
        """Its parameters by their names in the spec, without `self`."""
        return tuple((ir.base_name(name), t) for name, t in self.action.params if name != "self")

    @cached_property
    def choices_of_peers(self) -> set[int]:
        """Their numbers in `sites`."""
        sites = enumerate(self.sites)
        return {n for n, x in sites if isinstance(x, ir.Choose) and is_choice_of_peer(x)}

    @cached_property
    def _chosen_names(self) -> dict[int, str]:
        sites = enumerate(self.sites)
        return {n: ir.base_name(x.name) for n, x in sites if isinstance(x, ir.Choose)}

    @cached_property
    def _takes_self(self) -> bool:
        return bool(self.action.params) and self.action.params[0][0] == "self"

    def outcomes(
        self,
        state: State | None,
        me: Value,
        params: tuple[Value, ...] = (),
        fields: tuple[Value, ...] = (),
        sender: Value = None,
        known: Mapping[str, Value] | None = None,
        pick: Pick | None = None,
        list_options: ListOptions | None = None,
    ) -> Iterator[LocalStep | BlockedStep]:
        """Yields the outcome of each sequence of choices. Raises EvaluationError.

        state: the variables of the process; None if it has not started.
        me: its identity.
        params: the parameters, without `self`.
        fields: the fields of the received message.
        sender: its sender.
        known: given choices, by name.
        pick: a function that makes the choices instead, for a single outcome.
        list_options: gives the options of a choice in the order in which to try them.
        """
        if state is None:
            state = UnstartedState()
        run = partial(
            self.run, state, (me, *params) if self._takes_self else params, fields, sender
        )
        if not self.chooses or pick is not None:
            yield self._make_outcome(run(pick), ())
            return
        given = find_given_choices(self.sites, known) if known else None
        for choices, result in ChoiceEnumerator(run, given, list_options=list_options):
            if isinstance(result, EvaluationError):
                raise result
            named = [(self._chosen_names[site], value) for site, value in choices]
            yield self._make_outcome(result, tuple(named))

    def _make_outcome(
        self, result: Any, choices: tuple[tuple[str, Value], ...]
    ) -> LocalStep | BlockedStep:
        if isinstance(result, int):
            return BlockedStep(self.sites[result])
        return LocalStep(self.action, result[0], tuple(starmap(SentMessage, result[1])), choices)

    def only(
        self,
        state: State | None,
        me: Value,
        params: tuple[Value, ...],
        fields: tuple[Value, ...],
        sender: Value,
    ) -> LocalStep | None:
        """The step of an action without choices; None if it is disabled. Raises EvaluationError."""
        if state is None:
            state = UnstartedState()
        result = self.run(
            state, (me, *params) if self._takes_self else params, fields, sender, None
        )
        if type(result) is int:
            return None
        return LocalStep(self.action, result[0], tuple(starmap(SentMessage, result[1])))

    def first(
        self, state: State | None, me: Value, *args: Any, **kwargs: Any
    ) -> LocalStep | BlockedStep:
        """Returns the first enabled outcome, or the first blocked one if none is enabled."""
        blocked = None
        for outcome in self.outcomes(state, me, *args, **kwargs):
            if isinstance(outcome, LocalStep):
                return outcome
            blocked = blocked or outcome
        assert blocked is not None
        return blocked

    def is_blocked_at_once(self, state: State, me: Value, params: tuple[Value, ...]) -> bool:
        """Does a `require` stop this action, which is no handler, before its first choice?

        This is cheaper than `outcomes`. False does not mean that the action is enabled: it may have
        reached a `choose`, or have an evaluation error.
        """
        # The action has one parameter more than was given if it takes `self`.
        if len(self.action.params) > len(params):
            params = (me, *params)
        try:
            return type(self.run(state, params, (), None, _refuse_to_choose)) is int
        except _ReachedChoice, EvaluationError:
            return False

    @cached_property
    def sampled(self) -> list[str]:
        """The parameters that have too many values or combinations for an attempt to try all."""
        sizes = {name: types.card(t) for name, t in self.params}
        most = _choose_limit(sizes.values(), MAX_UNIFORM)
        large = [name for name, size in sizes.items() if size > most]
        return large or (list(sizes) if prod(sizes.values()) > MAX_COMBINATIONS else [])

    @cached_property
    def is_drawn_at_random(self) -> bool:
        """Should an attempt begin with uniform draws, since it cannot try all its parameters?"""
        is_wide = self.sampled and all(can_draw(t) for _, t in self.params)
        guards = list_guard_expressions(self.action.body)
        params = {name for name, _ in self.action.params}
        return bool(is_wide) and not compares_with_state(guards, params, self.changing)

    def draw_assignments(self, rng: random.Random, known: Mapping[str, Value]) -> Iterator[Any]:
        """Uniform combinations of parameters; none if `assignments` is uniform too."""
        is_open = self.is_drawn_at_random and not known.keys() >= set(self.sampled)
        if is_open and all(types.is_member(known[x], t) for x, t in self.params if x in known):
            for _ in range(MAX_DRAWS):
                yield tuple(known[x] if x in known else draw_value(t, rng) for x, t in self.params)

    def assignments(
        self,
        rng: random.Random,
        known: Mapping[str, Value],
        ideas: Callable[[LocalAction, types.Type], list[Value]],
        most: int = MAX_UNIFORM,
    ) -> Iterator[Any]:
        """Combinations of values for the parameters, in random order.

        known: given values, by name.
        ideas: the values to try for a large type, in order.
        most: the size above which a type is large.
        """
        if not self.params:
            return iter([()])
        sizes = [types.card(t) for name, t in self.params if name not in known]
        most = _choose_limit(sizes, most)
        is_uniform = max(sizes, default=1) <= most and prod(sizes) <= MAX_COMBINATIONS
        columns = []
        for name, t in self.params:
            if name in known:
                columns.append([known[name]] if types.is_member(known[name], t) else [])
            elif types.card(t) > most:
                columns.append(ideas(self, t))
            else:
                columns.append(list(types.values(t)))
                if not is_uniform:
                    rng.shuffle(columns[-1])
        if is_uniform:
            return shuffle(list(product(*columns)), rng)
        if prod(map(len, columns)) <= MAX_COMBINATIONS:
            return product(*columns)
        # There are too many to try all. Take the first value of each column, then the second, and
        # so on, and then random combinations.
        drawn = (tuple(map(rng.choice, columns)) for _ in range(MAX_COMBINATIONS))
        return chain(zip(*columns, strict=False), drawn)


def _choose_limit(sizes: Iterable[int], most: int) -> int:
    """The size up to which all values are tried, for parameters of these sizes."""
    tried = (size if size <= most else MAX_TRIED for size in sizes)
    return most if prod(tried) <= MAX_COMBINATIONS else MAX_TRIED


@dataclass(frozen=True)
class CompiledProcess:
    """A process type: its identities, variables and actions."""

    name: str
    identities: tuple[Value, ...]  # (None,) for a single process
    vars: dict[str, types.Type]
    durable: frozenset[str]  # the variables that survive a crash
    spontaneous: dict[str, LocalAction]  # the actions that receive no message, by name
    handlers: dict[str, tuple[LocalAction, ...]]  # by what they receive (`get_handled`)
    start: LocalAction
    restart: LocalAction

    @cached_property
    def by_party(self) -> dict[Value, Value]:
        """Its identities by the values that address them. A single process goes by its name."""
        return {self.name if me is None else me: me for me in self.identities}


class CompiledProcesses:
    """The process types of an instance from `bind_local`. Raises NotLocal and DomainTooLarge."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.module = GeneratedModule(instance)
        own = [action for action in instance.actions if action.process]
        writes = [
            write_action(self.module, f"local_{i}", action, local=True, log=False)
            for i, action in enumerate(own)
        ]
        namespace = self.module.execute()
        durable = frozenset(var.name for var in instance.vars.values() if var.durable)
        steps = (x for x, action in zip(writes, own) if action.kind not in ("start", "restart"))
        changing = frozenset(chain.from_iterable(steps))
        self.actions = [
            LocalAction(
                action=action,
                run=namespace[f"local_{i}"],
                writes=writes[i],
                chooses=has_choices(action.body),
                sites=self.module.sites,
                durable=writes[i] & durable,
                discards=_find_discard_guard(action),
                changing=changing,
            )
            for i, action in enumerate(own)
        ]
        self.processes = {name: self._collect_process(name) for name in instance.model.processes}
        self._drawers: dict[int, Drawer] = {}
        self._preconditions: dict[int, list[Callable[[State, Value], Value]]] = {}

    def is_ruled_out(self, action: Transition, state: State, me: Value) -> bool:
        """Is an action disabled whatever its parameters are? False may also mean "unknown"."""
        if id(action) not in self._preconditions:
            conditions = list_preconditions(action.body)
            self._preconditions[id(action)] = list(map(self._compile_anchor, conditions))
        try:
            return not all(holds(state, me) for holds in self._preconditions[id(action)])
        except EvaluationError:
            return False  # the action reports it

    def get_drawer(self, action: Transition) -> Drawer:
        """Returns what proposes values for an action's parameters of large types (drawing.py).

        It is compiled at its first use, since few actions need one.
        """
        if id(action) not in self._drawers:
            guards = list_guard_expressions(action.body)
            own = self.processes[str(action.process)].vars.keys()
            anchors = [e for e in list_anchors(action.body) if reads(e) <= own]
            self._drawers[id(action)] = Drawer(guards, list(map(self._compile_anchor, anchors)))
        return self._drawers[id(action)]

    def _compile_anchor(self, e: ir.Expr) -> Callable[[State, Value], Value]:
        """Compiles a part of a guard as a function of a node's variables and identity."""
        writer = ExpressionWriter(GeneratedModule(self.instance), local=True)
        writer.env["self"] = "SELF"
        result = writer.expr(e)
        writer.finish("def anchor(S, SELF):", writer.load_state(), result)
        function: Callable[[State, Value], Value] = writer.module.execute()["anchor"]
        return function

    def _collect_process(self, name: str) -> CompiledProcess:
        actions = [local for local in self.actions if local.action.process == name]
        sort = dict(actions[0].action.params).get("self") if actions else None
        variables = [v for v in self.instance.vars.values() if v.process == name and not v.ghost]
        handlers: dict[str, tuple[LocalAction, ...]] = {}
        by_kind: dict[str, list[LocalAction]] = {}
        for local in actions:
            by_kind.setdefault(local.action.kind, []).append(local)
            if message := get_handled(local.action):
                handlers[message] = (*handlers.get(message, ()), local)
        return CompiledProcess(
            name=name,
            identities=tuple(types.values(sort)) if sort else (None,),
            vars={var.name: _get_local_type(var) for var in variables},
            durable=frozenset(var.name for var in variables if var.durable),
            spontaneous={local.action.name: local for local in by_kind.get("action", ())},
            handlers=handlers,
            start=by_kind["start"][0],
            restart=by_kind["restart"][0],
        )

    def receivers(self, message: MessageType, to: Value) -> list[tuple[str, Value]]:
        """The possible receivers of a message as (process, identity), in order."""
        handling = [p for p in self.processes.values() if message.name in p.handlers]
        if to is None or message.to is None:
            return [(p.name, identity) for p in handling for identity in p.identities]
        return [(p.name, p.by_party[to]) for p in handling if to in p.by_party]


def name_notice(peer: str) -> str:
    """The kind of message that tells of a broken connection to such a process."""
    return f"disconnect({peer})"


def get_handled(action: Transition) -> str | None:
    """The kind of message or notice that an action receives."""
    if action.receive:
        return action.receive.message
    return name_notice(action.ends[1]) if action.ends else None


def _get_local_type(var: Var) -> types.Type:
    """The type of a variable within one process."""
    if not var.keyed:
        return var.type
    assert isinstance(var.type, types.MapOf)
    return var.type.val


def _find_discard_guard(action: Transition) -> ir.Node | None:
    return action.body[0] if action.receive and action.receive.discard is not None else None
