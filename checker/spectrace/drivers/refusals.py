"""Delivers the messages that the network may bring, but that no handler accepts at that moment.

Such a delivery is no step of the spec, so the code must change and send nothing. It may drop the
message, or keep it and handle it by itself once the spec allows that: see `Link.held`.
"""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Container, Hashable, Iterable, Iterator, Sequence
from typing import TYPE_CHECKING

from spectrace.drivers.graph import REFUSED_SUFFIX, AbstractInput, InputGraph, Node, Situation
from spectrace.drivers.models.machine import Message
from spectrace.drivers.models.receivers import Receivers
from spectrace.drivers.models.spec import DrivenSpec

if TYPE_CHECKING:
    from spectrace.drivers.tracking import Link

MAX_SITUATIONS = 50_000  # that are remembered


class Refusals:
    """Adds these deliveries to the inputs of situations."""

    def __init__(self, graph: InputGraph, receivers: Receivers) -> None:
        self.graph = graph
        self.receivers = receivers
        self._inputs: dict[Message, list[AbstractInput]] = {}
        self._situations: dict[Hashable, Situation] = {}
        self._tried: set[Hashable] = set()

    @staticmethod
    def find(graph: InputGraph) -> Refusals | None:
        """None if every handler that the test calls accepts every message."""
        if not isinstance(graph.spec, DrivenSpec):
            return None
        methods = graph.methods
        receivers = Receivers(graph.spec, methods.skipped | methods.outputs | methods.unrefused)
        return Refusals(graph, receivers) if receivers.handlers else None

    def extend(
        self, plain: Situation, links: Sequence[Link], past: frozenset[Message]
    ) -> Situation:
        """The situation with these deliveries. `past`: all that this behaviour has sent."""
        has_copies = self.graph.spec.network != "set"
        past = past if self.receivers.discards else frozenset()
        key = (plain, past, *(link.held for link in links if has_copies))
        if key not in self._situations:
            if len(self._situations) > MAX_SITUATIONS:
                self._situations.clear()
            first, *others = (self._list_inputs(link, past) for link in links)
            common = set(first).intersection(*others)
            inputs = tuple(input for input in first if input in common)
            self._situations[key] = Situation(plain.nodes, inputs, False, {})
        return self._situations[key]

    def _list_inputs(self, link: Link, past: frozenset[Message]) -> list[AbstractInput]:
        node = link.node
        accepted = {input.receipt for input in self.graph.expand(node)}
        copies = self.receivers.count_arriving(node.key)
        inputs = [*node.offered, *self._list_refused(node, copies, accepted, is_gone=False)]
        inputs += self._list_refused(node, past - copies.keys(), accepted, is_gone=True)
        if self.graph.spec.network == "set":
            return inputs
        # What the code may have kept is still in the spec's network, but no longer in the real one.
        held = Counter(message for _, _, message in link.held)
        given = {message for message, count in held.items() if count >= copies[message]}
        return [x for x in inputs if not x.label or x.label.message not in given]

    def _list_refused(
        self, node: Node, messages: Iterable[Message], accepted: Container[object], is_gone: bool
    ) -> list[AbstractInput]:
        refused = [
            input
            for message in messages
            for input in self._list_deliveries(message)
            if input.label
            and input.receipt not in accepted
            and self.receivers.can_arrive(input.label, node.key, is_gone)
        ]
        return sorted(refused, key=lambda input: input.text)  # sets have no repeatable order

    def _list_deliveries(self, message: Message) -> list[AbstractInput]:
        if message not in self._inputs:
            self._inputs[message] = [
                AbstractInput(label, (), text + REFUSED_SUFFIX, label.signature, is_refused=True)
                for label, text in self.receivers.list_labels(message)
            ]
        return self._inputs[message]

    def explain(self, inputs: Sequence[AbstractInput], situations: Sequence[Situation]) -> str:
        """What a failure has to do with the last refused message in it; empty without one."""
        refused = [pair for pair in zip(inputs, situations, strict=False) if pair[0].is_refused]
        if not refused:
            return ""
        input, before = refused[-1]
        assert input.label
        reasons = dict.fromkeys(self.receivers.explain(input.label, before.nodes[0].key))
        rule = "the code has to ignore such a message, or keep it until the spec accepts it"
        return "\n".join([input.text, *(f"    {reason}" for reason in reasons), rule])

    def pick_new(self, situation: Situation, rng: random.Random) -> AbstractInput | None:
        """A delivery that its receiver has never had while its variables had these values."""
        key = situation.nodes[0].key
        refused = [input for input in situation.inputs if input.is_refused]
        cases = dict(zip(refused, self._identify(refused, key), strict=True))
        new = [input for input, case in cases.items() if case not in self._tried]
        if not new:
            return None
        input = rng.choice(new)
        self._tried.add(cases[input])
        return input

    def _identify(self, inputs: Sequence[AbstractInput], key: Hashable) -> Iterator[Hashable]:
        states: dict[Hashable, Hashable] = {}
        for input in inputs:
            assert input.label
            receiver = input.label.signature.process, input.label.actor
            if receiver not in states:
                states[receiver] = self.receivers.read_variables(input.label, key)
            yield input, states[receiver]
