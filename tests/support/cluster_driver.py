"""Makes the nodes of a cluster repeat behaviours of their spec: the same actions, parameters,
choices, messages and crashes.

After each step all variables of all nodes and the sent messages are compared with the spec.  The
nodes are the same `Core`s as in real and simulated clusters.  A node that crashes restarts with
what its steps have persisted.
"""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Iterator
from typing import Any

from covering import CoverStep, CoverTrace

from spectrace.core.instantiate.bind import bind
from spectrace.core.semantics.interpreter import EvaluationScope, State, messages_in_network
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import base_name
from spectrace.core.typed.model import Model
from spectrace.core.typed.values import Bag, Map, Rec, Value
from spectrace.engines.python.node import LocalAction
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


class Driver:
    """The nodes of a small cluster, for one behaviour."""

    def __init__(self, instance: Instance, plan: ClusterPlan) -> None:
        self.instance = instance
        self.plan = plan
        self.cores: dict[str, Core] = {}
        self.disks: dict[str, State] = {}
        self.in_transit: list[Envelope] = []
        self.boots = 0

    def run(self, b: CoverTrace) -> int:
        """Takes every step of a behaviour, and returns their number.  Raises DeviationError."""
        for a in self.plan.addresses.values():
            self._boot(a, None, b.initial)
        self._compare(b.initial, "initially")
        before = b.initial
        for n, move in enumerate(b.moves, 1):
            where = f"step {n}, {move.action.name} of {move.action.process} {move.me if move.me is not None else ''}".strip()
            self._move(move, before, where)
            self._compare(move.state, where)
            before = move.state
        return len(b.moves)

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
        own = self._own(address, wanted)
        core = Core(self.plan, address, random.Random(0))
        core.boots = self.boots
        action = core.process.start if stored is None else core.process.restart
        ready = core.take(action, stored, (), None, lambda way: way.state == own)
        if ready is None:
            raise DeviationError(f"{address.name} does not start with {own}")
        self.cores[address.name] = core
        self._complete(ready)

    def _step(self, move: CoverStep, where: str) -> None:
        """Takes an action or handler with the parameters and choices of the spec."""
        core = self.cores[self._address(move).name]
        e = None
        if move.received is not None:
            e = self._receive(move.received, core.address, where)
        params = [x for n, x in move.choices if n != "self"][
            : len([n for n, _ in move.action.params if n != "self"])
        ]
        chosen = tuple((base_name(n), x) for n, x in move.choices[len(move.action.params) :])
        for action in self._actions(core, move):
            ready = core.take(
                action, core.state, tuple(params), e, lambda way: way.choices == chosen
            )
            if ready is not None:
                self._compare_sent(ready, move, where)
                self._complete(ready)
                return
        raise DeviationError(f"{where}: it is not enabled")

    def _actions(self, core: Core, move: CoverStep) -> Iterator[LocalAction]:
        receive = move.action.receive
        found = (
            core.process.handlers.get(receive.message, ())
            if receive
            else core.process.spontaneous.values()
        )
        return (a for a in found if a.action.name == move.action.name)

    def _complete(self, ready: Ready) -> None:
        """Persists a step and sends its messages."""
        self.disks[ready.node] = {**self.disks.get(ready.node, {}), **ready.persist}
        self.in_transit += ready.send

    # messages

    def _receive(self, m: Rec, to: Address, where: str) -> Envelope:
        """The envelope in transit for the message that the spec delivers; removes it unless the
        network is a set.
        """
        for e in self.in_transit:
            if e.target == to.name and self._record_of(e) == m:
                if self.plan.network != "set":
                    self.in_transit.remove(e)
                return e
        raise DeviationError(f"{where}: nobody has sent {m} to {to.name}")

    def _record_of(self, e: Envelope) -> Rec:
        """A message as a value of the instance."""
        m = self.instance.messages[e.message]
        receiver = self.plan.addresses[e.target].party
        sender = self.plan.addresses[e.source].party
        return Rec(
            e.message, (*e.fields, *([receiver] if m.to else []), *([sender] if m.sender else []))
        )

    def _compare_sent(self, ready: Ready, move: CoverStep, where: str) -> None:
        have = Counter((e.target, e.message, e.fields) for e in ready.send)
        want = Counter(x for m in move.sent for x in self._copies(m))
        if have != want:
            raise DeviationError(f"{where}: it sends {dict(have)}, and {dict(want)} in the spec")

    def _copies(self, m: Rec) -> Iterator[tuple[str, str, tuple[Value, ...]]]:
        """A message of the spec, once for each receiver."""
        decl = self.instance.messages[m.name]
        n = len(decl.payload.fields)
        for a in self.plan.receivers(m.name, m.values[n] if decl.to else None):
            yield a.name, m.name, m.values[:n]

    def _change_network(self, before: State, after: State) -> None:
        """Loses or duplicates the same messages as the spec."""
        old = self._network(before)
        new = self._network(after)
        for m in (old - new).elements():
            self.in_transit.remove(next(e for e in self.in_transit if self._record_of(e) == m))
        for m in (new - old).elements():
            self.in_transit.append(next(e for e in self.in_transit if self._record_of(e) == m))

    def _network(self, state: State) -> Counter[Rec]:
        """The messages in transit in a state of the spec."""
        found: Counter[Rec] = Counter()
        for name, m in self.instance.messages.items():
            content = state[m.var]
            for x in messages_in_network(EvaluationScope(self.instance, state), name):
                found[x] += content[x] if isinstance(content, Bag) else 1
        return found

    # variables

    def _own(self, a: Address, state: State) -> State:
        """The variables of one node in a state of the spec."""
        out = {}
        for v in self.plan.process(a).vars:
            value = state[v]
            out[v] = (
                value[a.identity]
                if isinstance(value, Map) and self.instance.vars[v].keyed
                else value
            )
        return out

    def _compare(self, state: State, where: str) -> None:
        for name, core in self.cores.items():
            for v, want in self._own(core.address, state).items():
                if core.state[v] != want:
                    raise DeviationError(
                        f"{where}: `{v}` of {name} is {core.state[v]}, and {want} in the spec"
                    )


__all__ = ["DeviationError", "Driver", "make_instance_and_plan"]
