"""Gives the code the inputs that the spec disables, since the world does not read its guards.

`drive` tests code by taking the steps of a spec in it. That alone would never show whether the code
checks those guards. An *input* is what the test does to the code, and a *refused input* is no step
of the spec, so the code must change and send nothing. There are three:

- A message that no handler accepts. With `on Vote(term)` and `require term == current`, the network
  still brings a vote of the last term. The code may drop it, or keep it and handle it by itself
  once the spec allows that.
- A request that the spec holds back. With `action Read` and `require fresh`, a client still asks a
  stale replica. The code may refuse the call, or keep it in the same way.
- A late timer. With `action Expire(m)` and `require m in suspected`, the timer that was set for m
  may fire after m has rejoined. A timer counts as *armed* from when its action is enabled until it
  fires or its process fails.

`Refusals.extend` adds these to the ordinary inputs of a situation, which is the set of states in
which the code may be. Each of these is a *candidate*, or `Link`, and an input is added only if all
of them refuse it. `tracking.py` then follows what the code may have kept, and `strategies.py`
decides when to give which.

Terms from graph.py and tracking.py: a `Node` is a state of the spec, and its `key` is that state in
compact form. `graph.expand(node)` has the inputs that the spec enables there. A `Label` names a
step, and its `signature` is the action or handler. An input's `receipt` says who gets which
message. The *driver* is the user's adapter to the code, and `graph.methods` has its settings; for
the signatures in `unrefused`, it wants no refused inputs. `Receivers` evaluates the guards of
handlers.
"""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Container, Hashable, Iterable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from spectrace.drivers.graph import REFUSED_SUFFIX, AbstractInput, InputGraph, Node, Situation
from spectrace.drivers.models.bounds import ModelBounds
from spectrace.drivers.models.machine import Label, Message
from spectrace.drivers.models.receivers import Receivers
from spectrace.drivers.models.spec import DrivenSpec

if TYPE_CHECKING:
    from spectrace.drivers.tracking import Link

MAX_SITUATIONS = 50_000  # beyond so many, the cache of `extend` is cleared
MAX_WAITING = 2  # calls that the code keeps at one time; each multiplies the candidates
RULES = {  # by the kind of a refused input
    "handler": "the code has to ignore such a message, or keep it until the spec accepts it",
    "request": "the code has to refuse such a request, or keep it until the spec takes it",
    "action": "a timer that fires late has to change nothing; if the code has cancelled it, the "
    "driver's method has to test for that",
}
BUSY = "its node has another request and neither is `concurrent`"


class Outstanding:
    """What one behaviour has set off, and may still come: its messages and its armed timers."""

    def __init__(self) -> None:
        self.sent: frozenset[Message] = frozenset()
        self.armed: dict[Hashable, AbstractInput] = {}  # for each timer, the input that fires it

    def update(self, last: AbstractInput | None, sent: Sequence[Message], now: Situation) -> None:
        """Notes an input, the messages that it has caused, and the situation after it."""
        if sent:
            self.sent = self.sent.union(sent)
        if last and last.label:
            self.armed.pop(last.timer, None)
            if last.label.signature.kind in ("crash", "stop"):
                self.armed = {t: x for t, x in self.armed.items() if x.owner != last.owner}
        self.armed.update((input.timer, input) for input in now.inputs if input.timer)


class Refusals:
    """Finds the refused inputs for one driver."""

    def __init__(self, graph: InputGraph, receivers: Receivers | None) -> None:
        self.graph = graph
        self.receivers = receivers
        """None for TLA+, which has neither messages nor requests."""
        self._bounds = ModelBounds(receivers) if receivers else None
        self._deliveries: dict[Message, list[AbstractInput]] = {}
        self._refused_forms: dict[AbstractInput, AbstractInput] = {}
        self._situations: dict[Hashable, Situation] = {}
        # For `pick_new`: each refused input so far, with the variables that its process then had.
        self._tried: set[Hashable] = set()

    @staticmethod
    def find(graph: InputGraph) -> Refusals | None:
        """The refusals of a driver; None if it has no input that the spec could refuse."""
        methods = graph.methods
        receivers = None
        if isinstance(graph.spec, DrivenSpec):
            receivers = Receivers(graph.spec, methods.skipped | methods.outputs | methods.unrefused)
        has_requests = any(call.signature not in methods.unrefused for call in graph.calls.values())
        has_any = has_requests or methods.late_timers or (receivers and receivers.handlers)
        return Refusals(graph, receivers) if has_any else None

    def extend(self, plain: Situation, links: Sequence[Link], past: Outstanding) -> Situation:
        """Returns the situation `plain` with the refused inputs added.

        `plain` has only the inputs that the spec enables, and `links` are its candidates. A link's
        `held` are the receipts of refused messages that the code may have kept, and `calls.waiting`
        the requests that it keeps.

        The result may also lack a delivery of `plain`, if the code may have kept all copies of that
        message.
        """
        # Many behaviours can share a situation, so its key has only what changes the inputs. The
        # messages sent so far matter only if a handler has a `discard`. Those that the code may
        # have kept matter only if the network counts copies.
        has_copies = self.graph.spec.network != "set"
        sent = past.sent if self.receivers and self.receivers.discards else frozenset()
        has_room = all(len(link.calls.waiting) < MAX_WAITING for link in links if link.calls)
        kept = [link.held for link in links if has_copies]
        key = (plain, sent, has_room, frozenset(past.armed.values()), *kept)
        if key not in self._situations:
            if len(self._situations) > MAX_SITUATIONS:
                self._situations.clear()
            # First come the enabled inputs and refused deliveries on which all candidates agree.
            first, *others = (self._add_messages(plain.inputs, link, sent) for link in links)
            common = set(first).intersection(*others)
            inputs = [input for input in first if input in common]
            # Then come the requests (here `held` means held back) and timers that all of them
            # refuse.
            calls = self.graph.calls.values() if has_room else ()
            held = [x for x in calls if all(self._is_held_back(x, link) for link in links)]
            timers = sorted(past.armed.values(), key=lambda input: input.text)
            late = [x for x in timers if all(self._is_late(x, node) for node in plain.nodes)]
            inputs += map(self._mark_refused, [*held, *late])
            # The last arguments are `is_restricted`, and the results of the inputs tried so far.
            self._situations[key] = Situation(plain.nodes, tuple(inputs), False, {})
        return self._situations[key]

    # ── requests and timers ──

    def _mark_refused(self, input: AbstractInput) -> AbstractInput:
        """The refused form of an input. It is made once, since inputs are compared by identity."""
        if input not in self._refused_forms:
            text = input.text + REFUSED_SUFFIX
            self._refused_forms[input] = replace(input, text=text, call=None, is_refused=True)
        return self._refused_forms[input]

    def _is_held_back(self, call: AbstractInput, link: Link) -> bool:
        """Does a candidate refuse this request: by a guard, or because its node is busy?"""
        methods = self.graph.methods
        requests = methods.requests
        assert requests and self.receivers and call.label and link.calls
        key = link.node.key
        if call.signature in methods.unrefused or not self.receivers.is_running(call.label, key):
            return False
        # If the request's action is enabled, only another request of the same process can be in its
        # way. If it is disabled, that must not be due to a limit that merely keeps the model finite
        # (models/bounds.py).
        if call in self.graph.expand(link.node):
            return not requests.service.admits(link.calls, requests.calls[call.label])
        return not requests.is_beyond_model(call.label, key)

    def _is_late(self, timer: AbstractInput, node: Node) -> bool:
        """Is the action of an armed timer disabled in a state, other than by the model's bounds?"""
        label = timer.label
        assert label
        if any(input.timer == timer.timer for input in self.graph.expand(node)):
            return False
        arguments = self.graph.list_timer_arguments(label)
        return not (self._bounds and self._bounds.disable(label, timer.name, arguments, node.key))

    # ── messages ──

    def _add_messages(
        self, enabled: Sequence[AbstractInput], link: Link, sent: frozenset[Message]
    ) -> Sequence[AbstractInput]:
        """Returns the enabled inputs, and the deliveries that one candidate refuses.

        Deliveries of a message are left out if the code may have kept all its copies.

        sent: all messages of the behaviour so far; empty if no handler has a `discard`.
        """
        if self.receivers is None:
            return enabled
        node = link.node
        accepted = {input.receipt for input in self.graph.expand(node)}
        copies = self.receivers.count_arriving(node.key)
        inputs = [*enabled, *self._list_refused(node, copies, accepted, is_gone=False)]
        # `discard` removes a message from the spec's network, but a real one can still bring it.
        inputs += self._list_refused(node, sent - copies.keys(), accepted, is_gone=True)
        if self.graph.spec.network == "set":  # it delivers a message any number of times
            return inputs
        if link.held and self.graph.spec.network == "tcp":  # a break cannot lose what has arrived
            inputs = [
                input for input in inputs if input.name not in ("disconnect", "crash", "stop")
            ]
        # What the code may have kept is still in the spec's network, but no longer in the real one.
        held = Counter(message for _, _, message in link.held)
        used_up = {message for message, count in held.items() if count >= copies[message]}
        return [x for x in inputs if not x.label or x.label.message not in used_up]

    def _list_refused(
        self, node: Node, messages: Iterable[Message], accepted: Container[object], is_gone: bool
    ) -> list[AbstractInput]:
        """Returns the deliveries of these messages that can happen, but that the spec does not
        accept.

        accepted: the receipts of the enabled deliveries.
        is_gone: the messages are not in the spec's network, so they can arrive only where a
        `discard` condition explains that.
        """
        assert self.receivers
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
        """A refused input for each process to which a message can go."""
        assert self.receivers
        if message not in self._deliveries:
            self._deliveries[message] = [
                AbstractInput(label, (), text + REFUSED_SUFFIX, label.signature, is_refused=True)
                for label, text in self.receivers.list_labels(message)
            ]
        return self._deliveries[message]

    # ── choosing and explaining ──

    def pick_new(self, situation: Situation, rng: random.Random) -> AbstractInput | None:
        """Picks a refused input that its process has never had while its variables had these
        values.

        A process cannot see the variables of others, so one try stands for many states. The input
        is noted as tried. Returns None if there is none.
        """
        key = situation.nodes[0].key
        variables: dict[Hashable, Hashable] = {}  # of each process
        new = []
        for input in situation.inputs:
            if input.is_refused and input.label:
                if input.owner not in variables:
                    variables[input.owner] = self._read_variables(input.label, key)
                if (input, variables[input.owner]) not in self._tried:
                    new.append(input)
        if not new:
            return None
        input = rng.choice(new)
        self._tried.add((input, variables[input.owner]))
        return input

    def _read_variables(self, label: Label, key: Hashable) -> Hashable:
        """Returns the values of the variables of the label's process; for TLA+, the whole state."""
        return self.receivers.read_variables(label, key) if self.receivers else key

    def explain(self, inputs: Sequence[AbstractInput], situations: Sequence[Situation]) -> str:
        """Returns a remark for the report of a failure: why the spec refuses the last refused
        input.

        `situations[i]` is the situation before `inputs[i]`. The text is empty if no input was
        refused.
        """
        refused = [pair for pair in zip(inputs, situations, strict=False) if pair[0].is_refused]
        if not refused:
            return ""
        input, before = refused[-1]
        assert input.label
        reasons = dict.fromkeys(self._list_reasons(input.label, before.nodes[0].key))
        lines = [f"    {reason}" for reason in reasons if reason]
        return "\n".join([input.text, *lines, RULES[input.label.signature.kind]])

    def _list_reasons(self, label: Label, key: Hashable) -> Iterable[str | None]:
        """The guards by which the spec refuses an input."""
        graph = self.graph
        if self.receivers and label.message:
            return self.receivers.explain(label, key)
        if graph.methods.requests and label in graph.calls:
            is_enabled = graph.calls[label] in graph.expand(graph.node(key))
            return [BUSY if is_enabled else graph.methods.requests.explain(label, key)]
        return [graph.spec.explain_guard(key, label.signature, graph.list_timer_arguments(label))]
