"""Checks the requests of clients and their replies in a record, the log of `spectrace run`.

This is for a spec's *own requests*, which its settings file NAME.run.toml declares. Each names the
action that a node takes for it, and the step that ends it with a reply. The first line of the
record has these settings. A request then appears as:

    an `invoke` line       a node takes it, and `begin` is called
    lines of steps         one has it as its `cause`, and that or a later one ends it: `follow`
    a `return` line        the node replies: `end`

Each request must be taken by a step of its action with its arguments. Each reply must be the one
that `PendingRequests`, which the nodes use too, computes from the node's steps. After the last
line, `check_history` checks that the replies are linearizable.
"""

from __future__ import annotations

from collections.abc import Mapping
from copy import copy
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.reports import NotChecked
from spectrace.core.interface.spec import Model, Value
from spectrace_impl.expressions import State
from spectrace_impl.records.clients import ClientMismatch
from spectrace_impl.requests.history import History, omit
from spectrace_impl.requests.interface import Interface, Status
from spectrace_impl.requests.pending import Key, Outcome, PendingRequests
from spectrace_impl.requests.values import to_text

# The reason and the remedy that are reported for what such a record leaves unchecked.
PARTIAL = (
    "the record lacks a part of the run",
    "validate a whole record",
)


class RecordedRequests:
    """Tracks the requests at each node. The methods raise ClientMismatch and EvaluationError.

    `nodes`: name → process and identity. `partial`: the record begins in the middle of the run.
    """

    def __init__(
        self,
        interface: Interface,
        model: Model,
        nodes: Mapping[str, tuple[str, Value]],
        partial: bool,
    ) -> None:
        self.interface = interface
        self.partial = partial
        self.has_early_replies = False  # to requests from before the record
        self.processes = {name: process for name, (process, _) in nodes.items()}
        self.pending = {name: PendingRequests(interface, me) for name, (_, me) in nodes.items()}
        # node → the requests that a step has ended, and whose reply is still to come
        self.ended: dict[str, dict[Key, Outcome]] = {name: {} for name in nodes}
        self.begun: set[tuple[str, Key]] = set()
        self.history = History(interface, model)
        self.omissions: list[NotChecked] = []

    def copy(self) -> RecordedRequests:
        other = copy(self)
        other.pending = {name: copy(pending) for name, pending in self.pending.items()}
        other.ended = {name: dict(ended) for name, ended in self.ended.items()}
        other.begun = set(self.begun)
        other.history = copy(self.history)
        other.history.calls = dict(self.history.calls)
        other.history.ends = dict(self.history.ends)
        other.history.answered = dict(self.history.answered)
        return other

    def position(self) -> Any:
        """The state that decides how further lines are checked, for comparing copies."""
        return self.pending, self.ended, self.begun, self.history.calls, self.history.ends

    def begin(self, node: str, line: dict[str, Any], state: State, at: float) -> None:
        """Checks an `invoke` line. `state` has the variables of the node that takes the request."""
        key = _read_key(line.get("client"), line["number"])
        if not isinstance(line["args"], list):
            raise ClientMismatch("`args` should be a list")
        try:
            request, arguments = self.interface.read_call(str(line["op"]), line["args"], {})
        except UsageError as why:
            raise ClientMismatch(why.text) from None
        if (node, key) in self.begun:
            raise ClientMismatch(f"{node} has taken {_describe(key)} before")
        if request.process != self.processes[node] or not self.pending[node].admits(request):
            raise ClientMismatch(f"{node} cannot take `{request.name}` here")
        self.begun.add((node, key))
        self.history.begin(node, key, request, arguments, at)
        if outcome := self.pending[node].begin(key, request, arguments, state):
            self.ended[node][key] = outcome

    def end(self, node: str, line: dict[str, Any], at: float) -> None:
        """Checks a `return` line against the outcome that the node's steps have given."""
        key = _read_key(line.get("client"), line["number"])
        if self.partial and (node, key) not in self.begun:
            self.has_early_replies = True
            return
        status = line.get("status", Status.OK)
        outcome = self.ended[node].pop(key, None)
        was_pending = self.pending[node].pop(key, None)
        if outcome is None and was_pending is None:
            raise ClientMismatch(f"{_describe(key)} is not pending at {node}")
        if status == Status.UNKNOWN:  # a node may always stop waiting
            outcome = Outcome(Status.UNKNOWN)
        if outcome is None:
            raise ClientMismatch(f"no step of {node} has answered {_describe(key)}")
        if status != outcome.status:
            raise ClientMismatch(f"the status of {_describe(key)} should be {outcome.status}")
        expected, logged = to_text(outcome.result), to_text(line.get("result"))
        if expected != logged:
            raise ClientMismatch(f"{_describe(key)} should return {expected:.99}, not {logged:.99}")
        self.history.end(node, key, outcome, at)

    def follow(
        self, node: str, line: dict[str, Any], bound: State, before: State, after: State
    ) -> None:
        """Checks a step against the request that caused it, and notes the requests that it ends.

        bound: the step's parameters, choices and message fields, by name.
        before, after: the variables of the node.
        """
        pending = self.pending[node]
        # A node that starts or restarts has forgotten its requests.
        if line["event"] != "step":
            pending.clear()
            self.ended[node].clear()
            return
        cause = _read_key(*line["cause"]) if self.interface.calls(line["action"]) else None
        if cause and (not self.partial or (node, cause) in self.begun):
            # `called` is set once the request's action is taken, which may happen only once.
            request, arguments, called = pending.get(cause, (None, {}, None))
            if request is None or called is not None or request.action != line["action"]:
                raise ClientMismatch(f"{_describe(cause)} does not ask {node} for this step")
            known = request.compute_parameters(before, pending.me, arguments)
            for name in known.keys() & bound.keys():
                if known[name] != bound[name]:
                    raise ClientMismatch(f"{_describe(cause)} gives `{name}` another value")
        self.ended[node].update(pending.follow(line["action"], cause, bound, before, after))

    def check_history(self) -> str | None:
        """Why the history is not linearizable, if it is not. Raises UsageError."""
        if self.partial:
            self.omissions = [omit(*PARTIAL)] if self.interface.object else []
            return None
        violation, self.omissions = self.history.check()
        return violation


def _read_key(client: Any, number: Any) -> Key:
    if not isinstance(client, str) or type(number) is not int:
        raise ClientMismatch("the client or the number of its request is missing")
    return client, number


def _describe(key: Key) -> str:
    return f"request {key[1]} of {key[0]}"
