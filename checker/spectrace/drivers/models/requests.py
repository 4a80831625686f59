"""Turns the requests of a `.spec` instance into steps that `drive` can take in real code.

A *request* is what a client can ask of a process, its *node*. The spec's `.run.toml` declares it,
with the action that it stands for, or with none if it only reads. Each *call* that a client can
make, such as `write(Key1, Value2)` at Replica1, gets a *label*, as the steps of the spec have.
Which of those steps it stands for depends on the state, since a node may compute some parameters of
the action. `assign_steps` finds them, and ../serving.py follows the calls until their replies.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from itertools import product
from math import prod
from typing import Any

from spectrace.core.interface.commands import hooks
from spectrace.core.interface.errors import UnsupportedError
from spectrace.core.interface.machine import (
    Call,
    ConversionError,
    Ending,
    Key,
    OpenCalls,
    Service,
    Value,
    show_plain,
)
from spectrace.core.interface.spec import types
from spectrace.drivers.errors import Mismatch
from spectrace.drivers.models.bounds import ModelBounds
from spectrace.drivers.models.machine import Argument, DrivenModel, Label, Signature
from spectrace.drivers.models.receivers import Receivers
from spectrace.drivers.models.recorded import DrivenRecord
from spectrace.drivers.models.spec import DrivenSpec

MAX_CALLS = 10_000  # of one request: its nodes times the values of its arguments


class DrivenRequests:
    """The declared requests with these `names`. Raises UsageError for faulty settings."""

    def __init__(self, spec: DrivenModel, names: Collection[str]) -> None:
        assert isinstance(spec, DrivenSpec)
        self.spec = spec
        # The service interprets the declarations: the parameters that a call gives to its action,
        # and the replies that it may get.
        self.service: Service = hooks.FollowedService(spec.instance, names)
        self._receivers = Receivers(spec)
        self._bounds = ModelBounds(self._receivers)
        self.calls: dict[Label, Call] = {}
        """Each call that a client can make, by its label. `labels` is the inverse."""
        self.actions: dict[Signature, Signature | None] = {}
        """The action of each request; None if it only reads."""
        actions = {(s.process, s.name): s for s in spec.actions if s.kind == "action"}
        for name, (process, identity, action, arguments) in self.service.requests.items():
            signature = Signature("request", name, process, identity is not None, tuple(arguments))
            self.actions[signature] = actions[process, action] if action else None
            for call in self._list_calls(name):
                self.calls[self._make_label(signature, call)] = call
        self.labels = {call: label for label, call in self.calls.items()}

    def _list_calls(self, name: str) -> list[Call]:
        """All ways to make a request; in the replay of a record, those that it has."""
        if isinstance(self.spec, DrivenRecord):
            return [call for call in dict.fromkeys(self.spec.run.list_calls()) if call.name == name]
        _, identity, _, arguments = self.service.requests[name]
        nodes = list(types.values(identity)) if identity else [None]
        if len(nodes) * prod(map(types.card, arguments.values())) > MAX_CALLS:
            text = f"the request `{name}` can be made in more than {MAX_CALLS:,} ways"
            raise UnsupportedError(text, "drive a smaller instance")
        ways = product(nodes, *map(types.values, arguments.values()))
        return [Call(name, me, tuple(zip(arguments, values))) for me, *values in ways]

    def _make_label(self, signature: Signature, call: Call) -> Label:
        request = self.service.requests[call.name]
        shape = self.spec.find_shape
        values = {name: Argument(x, shape(request.arguments[name])) for name, x in call.arguments}
        actor = request.process
        if request.identity:
            values["self"] = Argument(call.me, shape(request.identity))
            actor = shape(request.identity).to_plain(call.me)
        return Label(-1, signature, values, actor)

    def assign_steps(
        self, key: Key, edges: Sequence[tuple[Label, Key]]
    ) -> Iterator[tuple[Label, tuple[tuple[Label, Key], ...]]]:
        """Yields the calls that a node can take in a state, each with the edges that it causes.

        A read causes no step, so it gets an edge with its own label that stays in the state.
        """
        state = self.spec.table.state(key)
        calls = (
            self.spec.run.list_calls(state) if isinstance(self.spec, DrivenRecord) else self.labels
        )
        for call in filter(self.labels.__contains__, calls):
            label = self.labels[call]
            action = self.actions[label.signature]
            own = [e for e in edges if e[0].signature is action and e[0].actor == label.actor]
            if action is None and self._receivers.is_running(label, key):
                own = [(label, key)]
            # Of the node's steps of that action, the call causes those with the parameters it
            # gives.
            known = self.service.find_parameters(call, state) if own else None
            if known is not None and (caused := [e for e in own if has_values(e[0], known)]):
                yield label, tuple(caused)

    def is_beyond_model(self, label: Label, key: Key) -> bool:
        """Would real code take this call, which has no step only because the model is finite?"""
        action = self.actions[label.signature]
        known = self._list_arguments(label, key)
        return bool(action and known and self._bounds.disable(label, action.name, known, key))

    def explain(self, label: Label, key: Key) -> str | None:
        """The guard by which the spec holds a call back, if there is one."""
        action = self.actions[label.signature]
        known = self._list_arguments(label, key)
        return self.spec.explain_guard(key, action, known) if action and known else None

    def _list_arguments(self, label: Label, key: Key) -> dict[str, Value] | None:
        call = self.calls[label]
        known = self.service.find_parameters(call, self.spec.table.state(key))
        return None if known is None else {"self": call.me, **known}

    def read_reply(self, name: str, status: str, given: Any) -> Ending:
        """Converts a reply to a request. Raises Mismatch if the settings have none of its type."""
        allowed = self.service.list_reply_types(name) if status == "ok" else [None]
        for t in allowed:
            if t is None and (given is None or status != "ok"):
                return Ending(status)
            with suppress(ConversionError):
                if t is not None and given is not ...:
                    return Ending(status, t, self.spec.find_shape(t).from_plain(given))
        wanted = " or ".join(types.show(t) if t else "no value" for t in allowed)
        raise Mismatch(f"`{name}` is answered with {show_plain(given)}, but its reply has {wanted}")

    def record(
        self, history: OpenCalls, label: Label, number: int, ending: Ending | None = None
    ) -> OpenCalls:
        """Adds the begin of a call to a history, or with an `ending` its end."""
        return self.service.record(history, self.calls[label]._replace(id=number), ending)

    def has_value(self, given: Any, ending: Ending) -> bool:
        """Is this value of the code that of `ending`, a reply that the spec allows?"""
        if ending.type is None or given is ...:
            return given is None
        try:
            return bool(self.spec.find_shape(ending.type).from_plain(given) == ending.value)
        except ConversionError:
            return False


def has_values(label: Label, known: dict[str, Value]) -> bool:
    return all(known.get(name, x.value) == x.value for name, x in label.values.items())
