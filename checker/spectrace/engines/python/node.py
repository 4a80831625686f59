"""The processes of a spec as compiled Python functions, which the nodes of a cluster execute.

    nodes = Nodes(bind_local(model))
    acceptor = nodes.processes["Acceptor"]
    state = acceptor.start.first(None, me)                 # its own variables, by name
    step = acceptor.handlers["Prepare"][0].first(state, me, fields=(3,), sender=None)

A step takes the node's own variables and returns the new ones and the messages sent.  There is no
network, no ghost and no other process.  The values are those of `meaning`.
"""

from __future__ import annotations

import random
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import field
from functools import cached_property
from itertools import islice, product
from typing import Any

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.instantiate.bind import bind_expression
from spectrace.core.instantiate.binder import Binder
from spectrace.core.semantics.interpreter import EvaluationError
from spectrace.core.typed.instance import Instance, MessageType, Transition
from spectrace.core.typed.ir import Choose, Node, base_name
from spectrace.core.typed.model import Def
from spectrace.core.typed.types import Int, Sort, Type, card, is_member, values
from spectrace.core.typed.values import Value
from spectrace.engines.python.compiled import ChoiceEnumerator, write_action
from spectrace.engines.python.module import GeneratedModule, NotLocal
from spectrace.engines.python.source import StatementWriter

State = dict[str, Value]
MAX_TRIED = 64  # all values of a parameter are tried only if its type has at most so many


class UnstartedState(dict[str, Value]):
    """The variables of a process that has not started."""

    def __missing__(self, name: str) -> Value:
        return None


@dataclass(frozen=True)
class SentMessage:
    """A message that was sent.  `to`: an identity, or None for all processes that handle it."""

    message: str
    fields: tuple[Value, ...]
    to: Value = None


@dataclass(frozen=True)
class LocalStep:
    """A step of a process: its variables after it, the messages sent, and the choices by their
    names in the spec.
    """

    action: Transition
    state: State
    sent: tuple[SentMessage, ...]
    choices: tuple[tuple[str, Value], ...] = ()


@dataclass(frozen=True)
class BlockedStep:
    """The step is not enabled.  `node`: the `require` or `choose` that stops it."""

    node: Node


class _ReachedChoice(Exception):
    """An action got as far as a `choose`."""


def _refuse_to_choose(*_: object) -> Value:
    raise _ReachedChoice


@dataclass(frozen=True)
class LocalAction:
    """An action or handler of a process.  `durable`: the variables it may write that survive a
    crash.  `discards`: the `require` of a handler with `discard`; if it blocks, the message will
    never be of use.
    """

    action: Transition
    run: Callable[..., Any]
    writes: frozenset[str]
    chooses: bool
    sites: list[Node] = field(repr=False)
    durable: frozenset[str] = frozenset()
    discards: Node | None = None

    @cached_property
    def params(self) -> tuple[tuple[str, Type], ...]:
        """Its parameters by their names in the spec, without `self`."""
        return tuple((base_name(n), t) for n, t in self.action.params if n != "self")

    def ways(
        self,
        state: State | None,
        me: Value,
        params: tuple[Value, ...] = (),
        fields: tuple[Value, ...] = (),
        sender: Value = None,
        known: Mapping[str, Value] | None = None,
        pick: Callable[[int, Iterable[Value], Any], Value] | None = None,
    ) -> Iterator[LocalStep | BlockedStep]:
        """Generates the outcome for each combination of choices, Blocked if the step is not
        enabled.  `known`: given choices, by name.  `pick`: a function that makes the choices
        instead, for a single outcome.  Raises EvaluationError.
        """
        mine = (
            (me, *params) if self.action.params and self.action.params[0][0] == "self" else params
        )
        given = (state if state is not None else UnstartedState(), mine, fields, sender)
        if not self.chooses or pick is not None:
            yield self._outcome(self.run(*given, pick), ())
            return
        sites = (
            {
                i: known[n]
                for i, s in enumerate(self.sites)
                if isinstance(s, Choose) and (n := base_name(s.name)) in known
            }
            if known
            else None
        )
        for choices, result in ChoiceEnumerator(lambda pick: self.run(*given, pick), sites):
            if isinstance(result, EvaluationError):
                raise result
            yield self._outcome(
                result, tuple((base_name(self.sites[i].name), x) for i, x in choices)
            )  # type: ignore[attr-defined]

    def only(
        self,
        state: State | None,
        me: Value,
        params: tuple[Value, ...],
        fields: tuple[Value, ...],
        sender: Value,
    ) -> LocalStep | None:
        """The outcome of an action without choices; None if it is not enabled.

        Raises EvaluationError.
        """
        mine = (
            (me, *params) if self.action.params and self.action.params[0][0] == "self" else params
        )
        result = self.run(
            state if state is not None else UnstartedState(), mine, fields, sender, None
        )
        return (
            None
            if type(result) is int
            else LocalStep(self.action, result[0], tuple(SentMessage(*s) for s in result[1]))
        )

    def is_blocked_at_once(self, state: State, me: Value, params: tuple[Value, ...]) -> bool:
        """Does a `require` stop this spontaneous action before its first choice?

        Cheaper than `ways`.
        """
        mine = (me, *params) if len(self.action.params) > len(params) else params
        try:
            return type(self.run(state, mine, (), None, _refuse_to_choose)) is int
        except (_ReachedChoice, EvaluationError):
            return False

    def _outcome(
        self, result: Any, choices: tuple[tuple[str, Value], ...]
    ) -> LocalStep | BlockedStep:
        if isinstance(result, int):
            return BlockedStep(self.sites[result])
        return LocalStep(self.action, result[0], tuple(SentMessage(*s) for s in result[1]), choices)

    def first(
        self, state: State | None, me: Value, *args: Any, **more: Any
    ) -> LocalStep | BlockedStep:
        """The first outcome that is a step, else the first Blocked."""
        blocked: LocalStep | BlockedStep | None = None
        for way in self.ways(state, me, *args, **more):
            if isinstance(way, LocalStep):
                return way
            blocked = blocked or way
        assert blocked is not None
        return blocked

    def assignments(
        self,
        rng: random.Random,
        known: Mapping[str, Value],
        ideas: Callable[[Type], Iterable[Value]],
    ) -> Iterator[Any]:
        """Combinations of values for the parameters, in random order.  `known`: given values, by
        name.  Of a large type only the values from `ideas` are tried, and also its first values
        unless it is a range of numbers or a sort.
        """
        return product(*(self._candidates(n, t, rng, known, ideas) for n, t in self.params))

    def _candidates(
        self, name: str, t: Type, rng: random.Random, known: Mapping[str, Value], ideas: Any
    ) -> list[Value]:
        if name in known:
            return [known[name]] if is_member(known[name], t) else []
        if card(t) <= MAX_TRIED:
            found = list(values(t))
        else:
            found = (
                list(dict.fromkeys([*ideas(t), *islice(values(t), MAX_TRIED)]))
                if not isinstance(t, Int | Sort)
                else list(ideas(t))
            )
        rng.shuffle(found)
        return found


@dataclass(frozen=True)
class CompiledProcess:
    """A process type: its identities, variables and actions."""

    name: str
    identities: tuple[Value, ...]  # (None,) for a single process
    vars: dict[str, Type]
    durable: frozenset[str]
    spontaneous: dict[str, LocalAction]
    handlers: dict[str, tuple[LocalAction, ...]]
    start: LocalAction
    restart: LocalAction


class CompiledProcesses:
    """The process types of a local instance (see `bind_local`).  Raises NotLocal, TooLarge."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.module = GeneratedModule(instance)
        made = [
            write_action(self.module, f"local_{i}", a, True, False)
            for i, a in enumerate(instance.actions)
        ]
        space = self.module.execute()
        kept = frozenset(v.name for v in instance.vars.values() if v.durable)
        self.actions = [
            LocalAction(
                a, space[f"local_{i}"], *made[i], self.module.sites, made[i][0] & kept, _discards(a)
            )
            for i, a in enumerate(instance.actions)
        ]
        self.processes = {p: self._process(p) for p in instance.model.processes}

    def definition(self, found: Def, anybody: bool = False) -> Callable[[State, Value], Value]:
        """A parameterless definition of a process, as a function of a node's variables and
        identity.  anybody: refuse a definition that depends on the identity.  Raises NotLocal.
        """
        module = GeneratedModule(self.instance)
        w = StatementWriter(module, cells=True)
        w.env["self"] = "SELF"
        me = {n: Binder(self.instance.model, self.instance.sizes).type(t) for n, t in found.params}
        value = w.expr(bind_expression(self.instance, found.body, me))
        if ghost := next((v for v in w.vars if self.instance.vars[v].ghost), None):
            raise NotLocal(found, f"`{found.name}` reads `{ghost}`, a ghost, which no node has")
        if anybody and any("SELF" in line for line in (*w.out, value)):
            raise NotLocal(
                found, f"`{found.name}` depends on `self`: it has to tell from the variables alone"
            )
        lines = [
            "def definition(S, SELF):",
            *(f"    {local} = S[{v!r}]" for v, local in w.vars.items()),
        ]
        module.add([*lines, *(f"    {line}" for line in w.out), f"    return {value}"])
        made: Callable[[State, Value], Value] = module.execute()["definition"]
        return made

    def _process(self, name: str) -> CompiledProcess:
        mine = [a for a in self.actions if a.action.process == name]
        ident = dict(mine[0].action.params).get("self") if mine else None
        found = [v for v in self.instance.vars.values() if v.process == name and not v.ghost]
        types = {v.name: v.type.val if v.keyed else v.type for v in found}  # type: ignore[attr-defined]
        handlers: dict[str, tuple[LocalAction, ...]] = {}
        for a in mine:
            if a.action.receive:
                m = a.action.receive.message
                handlers[m] = (*handlers.get(m, ()), a)
        kinds = {k: [a for a in mine if a.action.kind == k] for k in ("start", "restart", "action")}
        return CompiledProcess(
            name,
            tuple(values(ident)) if ident else (None,),
            types,
            frozenset(v.name for v in found if v.durable),
            {a.action.name: a for a in kinds["action"]},
            handlers,
            kinds["start"][0],
            kinds["restart"][0],
        )

    def receivers(self, message: MessageType, to: Value) -> list[tuple[str, Value]]:
        """The possible receivers of a message as (process, identity), in order."""
        kinds = [p for p in self.processes.values() if message.name in p.handlers]
        everyone = [(p.name, i) for p in kinds for i in p.identities]
        if to is None or message.to is None:
            return everyone
        return [(p, i) for p, i in everyone if i == to or (i is None and p == to)]


def _discards(a: Transition) -> Node | None:
    return a.body[0] if a.receive and a.receive.discard is not None else None


__all__ = [
    "BlockedStep",
    "CompiledProcess",
    "CompiledProcesses",
    "LocalAction",
    "LocalStep",
    "SentMessage",
    "State",
]
