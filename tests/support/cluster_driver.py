"""Makes the nodes of a cluster replay behaviours of their spec.

They take the same actions, parameters, choices, messages and crashes. After each step, the
variables of all nodes and the sent messages are compared with the spec. The nodes are the same
`Core`s as in real and simulated clusters. A crashed node restarts from its persisted variables.
"""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Callable, Iterator
from typing import Any

from covering import CoverStep, CoverTrace

from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.semantics.interpreter import EvaluationScope, State, messages_in_network
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import base_name
from spectrace.core.spec.typed.model import Model
from spectrace.core.spec.typed.values import Bag, Map, Rec, Value
from spectrace_impl.runtime.compiled import LocalAction, LocalStep
from spectrace_impl.runtime.core import Core, Ready
from spectrace_impl.runtime.plan import Address, ClusterPlan, Envelope, plan_for
from spectrace_impl.runtime.protocol import Protocol


class DeviationError(Exception):
    """A node deviates from the spec."""


def make_instance_and_plan(
    model: Model, name: str | None = None, sizes: dict[str, Any] | None = None
) -> tuple[Instance, ClusterPlan]:
    """An instance of the whole spec, and a cluster with the same sizes."""
    instance = bind(model, name, sizes)
    return instance, plan_for(model, Protocol(), instance.name, dict(instance.sizes))


def take(
    core: Core,
    action: LocalAction,
    state: State | None,
    params: tuple[Value, ...],
    envelope: Envelope | None,
    wanted: Callable[[LocalStep], bool],
) -> Ready | None:
    """Takes the first outcome of an action for which `wanted` is true; None if there is none."""
    fields, sender = (envelope.fields, envelope.sender) if envelope else ((), None)
    for outcome in action.outcomes(state, core.address.identity, params, fields, sender):
        if isinstance(outcome, LocalStep) and wanted(outcome):
            return core._apply(action, outcome, params, envelope)
    return None


class Driver:
    """The nodes of a small cluster, for one behaviour."""

    def __init__(self, instance: Instance, plan: ClusterPlan) -> None:
        self.instance = instance
        self.plan = plan
        self.cores: dict[str, Core] = {}
        self.disks: dict[str, State] = {}
        self.in_transit: list[Envelope] = []
        self.boots = 0

    def run(self, trace: CoverTrace) -> int:
        """Takes every step of a behaviour, and returns their number.  Raises DeviationError."""
        for address in self.plan.addresses.values():
            self._boot(address, None, trace.initial)
        self._compare(trace.initial, "initially")
        before = trace.initial
        for n, move in enumerate(trace.moves, 1):
            where = f"step {n}, {move.action.name} of {move.action.process}"
            if move.me is not None:
                where += f" {move.me}"
            self._move(move, before, where)
            self._compare(move.state, where)
            before = move.state
        return len(trace.moves)

    # steps

    def _move(self, move: CoverStep, before: State, where: str) -> None:
        match move.action.kind:
            case "action" | "handler":
                self._step(move, where)
            case "crash":
                address = self._address(move)
                process = self.plan.process(address)
                volatile = [v for v in process.vars if v not in process.durable]
                self._boot(
                    address, {**dict.fromkeys(volatile), **self.disks[address.name]}, move.state
                )
            case "loss" | "duplication":
                self._change_network(before, move.state)

    def _address(self, move: CoverStep) -> Address:
        return self.plan.by_identity[str(move.action.process), move.me]

    def _boot(self, address: Address, stored: State | None, wanted: State) -> None:
        """Starts a node with those initial values that the spec has chosen."""
        self.boots += 1
        node_state = self._node_state(address, wanted)
        core = Core(self.plan, address, random.Random(0))
        core.boots = self.boots
        action = core.process.start if stored is None else core.process.restart
        ready = take(core, action, stored, (), None, lambda outcome: outcome.state == node_state)
        if ready is None:
            raise DeviationError(f"{address.name} does not start with {node_state}")
        self.cores[address.name] = core
        self._complete(ready)

    def _step(self, move: CoverStep, where: str) -> None:
        """Takes an action or handler with the parameters and choices of the spec."""
        core = self.cores[self._address(move).name]
        envelope = None
        if move.received is not None:
            envelope = self._receive(move.received, core.address, where)
        param_count = sum(name != "self" for name, _ in move.action.params)
        params = [value for name, value in move.choices if name != "self"][:param_count]
        chosen = tuple((base_name(n), x) for n, x in move.choices[len(move.action.params) :])
        for action in self._actions(core, move):
            ready = take(
                core,
                action,
                core.state,
                tuple(params),
                envelope,
                lambda outcome: outcome.choices == chosen,
            )
            if ready is not None:
                self._compare_sent(ready, move, where)
                self._complete(ready)
                return
        raise DeviationError(f"{where}: it is not enabled")

    def _actions(self, core: Core, move: CoverStep) -> Iterator[LocalAction]:
        receive = move.action.receive
        if receive:
            actions = core.process.handlers.get(receive.message, ())
        else:
            actions = core.process.spontaneous.values()
        return (local for local in actions if local.action.name == move.action.name)

    def _complete(self, ready: Ready) -> None:
        """Persists a step and sends its messages."""
        self.disks[ready.node] = {**self.disks.get(ready.node, {}), **ready.persist}
        self.in_transit += ready.send

    # messages

    def _receive(self, message: Rec, to: Address, where: str) -> Envelope:
        """The envelope of a message that the spec delivers. Only a set network keeps it."""
        for envelope in self.in_transit:
            if envelope.target == to.name and self._record_of(envelope) == message:
                if self.plan.network != "set":
                    self.in_transit.remove(envelope)
                return envelope
        raise DeviationError(f"{where}: nobody has sent {message} to {to.name}")

    def _record_of(self, envelope: Envelope) -> Rec:
        """A message as a value of the instance."""
        message = self.instance.messages[envelope.message]
        values = list(envelope.fields)
        if message.to:
            values.append(self.plan.addresses[envelope.target].party)
        if message.sender:
            values.append(self.plan.addresses[envelope.source].party)
        return Rec(envelope.message, tuple(values))

    def _compare_sent(self, ready: Ready, move: CoverStep, where: str) -> None:
        actual = Counter((sent.target, sent.message, sent.fields) for sent in ready.send)
        expected = Counter(x for message in move.sent for x in self._copies(message))
        if actual != expected:
            raise DeviationError(
                f"{where}: it sends {dict(actual)}, and {dict(expected)} in the spec"
            )

    def _copies(self, message: Rec) -> Iterator[tuple[str, str, tuple[Value, ...]]]:
        """A message of the spec, once for each receiver."""
        decl = self.instance.messages[message.name]
        n = len(decl.payload.fields)
        for address in self.plan.receivers(message.name, message.values[n] if decl.to else None):
            yield address.name, message.name, message.values[:n]

    def _change_network(self, before: State, after: State) -> None:
        """Loses or duplicates the same messages as the spec."""
        old = self._network(before)
        new = self._network(after)
        for message in (old - new).elements():
            self.in_transit.remove(self._find_envelope(message))
        for message in (new - old).elements():
            self.in_transit.append(self._find_envelope(message))

    def _find_envelope(self, message: Rec) -> Envelope:
        return next(sent for sent in self.in_transit if self._record_of(sent) == message)

    def _network(self, state: State) -> Counter[Rec]:
        """The messages in transit in a state of the spec."""
        counts: Counter[Rec] = Counter()
        for name, message in self.instance.messages.items():
            content = state[message.var]
            for x in messages_in_network(EvaluationScope(self.instance, state), name):
                counts[x] += content[x] if isinstance(content, Bag) else 1
        return counts

    # variables

    def _node_state(self, address: Address, state: State) -> State:
        """The variables of one node in a state of the spec."""
        variables = {}
        for name in self.plan.process(address).vars:
            value = state[name]
            if isinstance(value, Map) and self.instance.vars[name].keyed:
                value = value[address.identity]
            variables[name] = value
        return variables

    def _compare(self, state: State, where: str) -> None:
        for name, core in self.cores.items():
            for v, expected in self._node_state(core.address, state).items():
                if core.state[v] != expected:
                    raise DeviationError(
                        f"{where}: `{v}` of {name} is {core.state[v]}, and {expected} in the spec"
                    )
