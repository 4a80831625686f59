"""Runs actions with the parameters, choices and received message that an event gives.

`CompiledMachine` compiles the instance (engines/python) and expressions over it. Parameters that an
event does not give are enumerated if they have few values.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import lru_cache
from math import prod

from spectrace.base.errors import UsageError
from spectrace.base.fast_dataclass import Same, dataclass
from spectrace.base.source import line_name
from spectrace.engines.python.compiled import CompiledInstance
from spectrace.engines.python.module import INDENT, DomainTooLarge, GeneratedModule
from spectrace.engines.python.source import StatementWriter
from spectrace.models.compiled.layered import MIN_LAYERED_KEYS, layer_large_maps
from spectrace.spec.semantics.interpreter import ActionOutcome, Env, EvaluationError, State
from spectrace.spec.typed.capacities import with_capacities_of
from spectrace.spec.typed.instance import Instance, MessageType, Transition
from spectrace.spec.typed.ir import Expr, Fit, Require, base_name
from spectrace.spec.typed.subtyping import is_subtype
from spectrace.spec.typed.traversal import free_names
from spectrace.spec.typed.types import MapOf, card, values
from spectrace.spec.typed.values import Rec, Value

MAX_VALUES = 4096  # the most values to try for parameters that an event does not give

Valuation = Callable[[State, State | None, Env], Value]


@dataclass(frozen=True)
class StepOutcome(ActionOutcome):
    """An outcome with the branches that led to it."""

    branches: int = 0
    """As in engines/python/branches.py."""


class TooManyOpenValues(Exception):
    """The parameters that an event does not give have too many combinations of values."""

    def __init__(self, action: Transition, name: str, n: int) -> None:
        super().__init__(
            f"`{action.name}` can be taken in {n:,} ways, as the event does not give its "
            f"parameter `{base_name(name)}`"
        )
        self.name = base_name(name)


def is_overflow(fault: EvaluationError) -> bool:
    """Is the fault an overflow of a capacity, and not an error in the spec?

    Compiled code does not set `fault.needs`, so for its faults the types of the `Fit` are compared.
    """
    e = fault.node
    return bool(fault.needs) or (
        isinstance(e, Fit) and is_subtype(e.value.type, with_capacities_of(e.type, e.value.type))
    )


def fault_text(instance: Instance, fault: EvaluationError) -> str:
    """A fault with its location, for a diagnosis."""
    what = "the spec has a fault here"
    if is_overflow(fault):
        what = "a value is too large for this program"
    return f"{what}: {fault.text} ({instance.model.place(fault.node)})"


@contextmanager
def refusing_large_domains(instance: Instance) -> Iterator[None]:
    """Raises UsageError if the block compiles a loop over a huge type."""
    try:
        yield
    except DomainTooLarge as why:
        hint = "make it smaller in [sizes]: `{ max = FIELD }` gives the smallest size for a log"
        raise UsageError(f"{instance.model.place(why.node)}: {why}", hint) from None


class Valuations:
    """Expressions over the states of an instance, each compiled once."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.valuations: dict[int, tuple[Expr, Valuation]] = {}

    def value(self, e: Expr, env: Env, state: State, after: State | None = None) -> Value:
        """The value of an expression. Raises EvaluationError."""
        return self.function(e)(state, after, env)

    def function(self, e: Expr) -> Valuation:
        """The compiled expression. Raises UsageError."""
        cached = self.valuations.get(id(e))
        if cached is None:
            with refusing_large_domains(self.instance):
                cached = self.valuations[id(e)] = e, self.valuation(e)
        return cached[1]

    def valuation(self, e: Expr) -> Valuation:
        """Compiles an expression to a function of the state, the next state and the locals."""
        module = GeneratedModule(self.instance)
        writer = StatementWriter(module)
        names = sorted(free_names(e) - {""})
        for n in names:
            writer.env[n] = writer.name(n)
        text = writer.expr(e)
        lines = ["def value(S, AFTER, ENV):"]
        lines += [f"{INDENT}{writer.env[n]} = ENV[{n!r}]" for n in names]
        for key, local in writer.vars.items():
            state = "AFTER" if key.endswith("'") else "S"
            variable = key.rstrip("'")
            lines.append(f"{INDENT}{local} = {state}[{variable!r}]")
        module.add([*lines, *(INDENT + line for line in writer.out), f"{INDENT}return {text}"])
        function: Valuation = module.execute()["value"]
        return function


@lru_cache(maxsize=16)
def _compile_actions(instance: Same[Instance], network_outside: bool) -> CompiledInstance:
    """The compiled actions, for all searches in an instance."""
    return CompiledInstance(
        replace(instance.value, properties=(), bound=None), log=network_outside, branches=True
    )


class CompiledMachine(Valuations):
    """An instance that can be run.

    `network_outside`: messages are kept outside of the state, whose network stays empty.
    """

    def __init__(self, instance: Instance, network_outside: bool) -> None:
        super().__init__(instance)
        self.network_outside = network_outside
        with refusing_large_domains(instance):
            self.compiled = _compile_actions(Same(instance), network_outside)
        self.steps = {id(s.action): s for s in self.compiled.steps}
        # action → its parameters with their numbers of values, if there are too many in all
        self.large_params: dict[int, list[tuple[str, int]]] = {}
        for action in instance.actions:
            sizes = [(name, card(t)) for name, t in action.params]
            self.large_params[id(action)] = sizes if prod(n for _, n in sizes) > MAX_VALUES else []
        self.discard_guards = {
            id(action): _guard(action)
            for action in instance.actions
            if action.receive and action.receive.discard is not None
        }
        nets = {
            instance.messages[action.receive.message].var
            for action in instance.actions
            if action.receive and id(action) in self.discard_guards
        }
        # the network variables from which messages are discarded
        self.discarding = () if network_outside else tuple(nets)
        self.has_large_maps = any(
            isinstance(var.type, MapOf) and card(var.type.key) >= MIN_LAYERED_KEYS
            for var in instance.vars.values()
        )
        # In the coverage of a run, the bits of the actions follow those of the branches.
        first_bit = 2 * len(self.compiled.module.branch_bits or ())
        self.action_bits = {id(a): 1 << i for i, a in enumerate(instance.actions, first_bit)}
        # `require` or `choose` → how often it refused a step
        self.refusals: Counter[int] = Counter()

    def outcomes(
        self, action: Transition, given: Env, message: Rec | None, state: State
    ) -> Iterator[StepOutcome]:
        """All outcomes of an action in a state. An outcome that faults has no state.

        `given`: parameters and choices, by their names in the spec.
        """
        self.check_open_parameters(action, given)
        step = self.steps[id(action)]
        for choices, _, result in self.compiled.run_all(step, state, given, message):
            if isinstance(result, EvaluationError):
                yield StepOutcome(None, choices, message, (), result)
            elif isinstance(result, int):
                self.refusals[result] += 1
            else:
                successor, sent, branches = result
                if self.has_large_maps:
                    successor = layer_large_maps(successor)
                yield StepOutcome(successor, choices, message, tuple(sent), None, branches)

    def deliverable(self, state: State, m: MessageType, receiver: Value) -> Iterable[Rec]:
        """The messages of a kind that a receiver (None: any) can take now, in any order."""
        if receiver is None and m.to is not None and self.instance.network == "fifo":
            return [
                x for to in values(m.to) for x in self.compiled.deliverable_messages(m, state, to)
            ]
        return self.compiled.deliverable_messages(m, state, receiver)

    def discarded(self, before: State, after: State, sent: Iterable[Rec]) -> Iterator[Rec]:
        """The messages that a step discarded from the network."""
        for var in self.discarding:
            if after[var] is not before[var]:
                yield from before[var] - after[var]
        for message in sent:
            var = self.instance.messages[message.name].var
            if var in self.discarding and message not in after[var]:
                yield message

    def discards(self, action: Transition, given: Env, message: Rec, state: State) -> bool:
        """Does a handler discard this message?"""
        net = self.instance.messages[message.name].var
        guard = self.discard_guards[id(action)]
        if not self.network_outside and message not in state[net]:
            state = {**state, net: state[net] | {message}}
        outcomes = self.compiled.run_all(self.steps[id(action)], state, given, message)
        return any(
            isinstance(result, int) and self.compiled.place(result) == guard
            for _, _, result in outcomes
        )

    def with_message(self, state: State, message: Rec) -> State:
        """The state with one more message in the network."""
        if self.network_outside:
            return state
        var = self.instance.messages[message.name].var
        content = state[var]
        if self.instance.network == "set":
            return {**state, var: content | {message}}
        if self.instance.network == "bag":
            return {**state, var: content.add(message)}
        sender = message.values[-1]
        to = message.values[-2]
        channel = (message, *content[sender][to])
        return {**state, var: content.set(sender, content[sender].set(to, channel))}

    def text(self, node: Require) -> str:
        """The place of a guard, and its source line."""
        source = self.instance.model.source
        span = node.span
        return f"line {line_name(span.line)}: {source.line(span.line).strip()}" if span else ""

    def check_open_parameters(self, action: Transition, given: Env) -> None:
        """Raises TooManyOpenValues if the parameters that are not given cannot be enumerated."""
        open_parameters = [
            (n, name) for name, n in self.large_params[id(action)] if base_name(name) not in given
        ]
        if open_parameters and (ways := prod(n for n, _ in open_parameters)) > MAX_VALUES:
            raise TooManyOpenValues(action, max(open_parameters)[1], ways)


def _guard(action: Transition) -> Require:
    """The guard of a discarding handler: its first `require` that is not implicit."""
    return next(s for s in action.body if isinstance(s, Require) and s.span is not None)
