"""Decides which step of a node ends each request of a client, and with what reply.

A spec knows nothing of requests, so its settings file gives each an action and some *endings*. With
`action = "Begin"` and `reply = { step = "Finish", value = "found" }`, a request goes like this:

    `begin`              the node accepts it, and it is pending
    `follow("Begin")`    its action is taken; from here on, its endings are tried after each step
    `follow("Finish")`   an ending applies, and the reply is the value of `found`

The expressions of an ending can read the node's variables, the names that the step binds,
`request.NAME` (an argument), `called.NAME` (a variable just after the action) and `before.NAME` (a
variable before the step). Real nodes, the simulator and the validation of records share this code.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any, NamedTuple

from spectrace.core.interface.spec import Transition, Value, ir, types
from spectrace_impl.expressions import State
from spectrace_impl.requests.interface import Interface, Request, Status

Key = tuple[str, int]  # a client, and the number of its request


class Outcome(NamedTuple):
    """How a request has ended. `result`: the reply as JSON; `typed`: its type and spec value."""

    status: Status
    result: Any = None
    typed: tuple[types.Type, Value] | None = None


class Pending(NamedTuple):
    """A request that has begun. `called`: the variables after its action, once that is taken."""

    request: Request
    values: State
    called: State | None = None


def name_values(
    action: Transition,
    params: Sequence[Value],
    message: tuple[Sequence[Value], Value],
    choices: Iterable[tuple[str, Value]],
) -> State:
    """Returns the parameters, choices, message fields and sender of a step, by their spec names.

    `params`: without `self`. `message`: the fields of the received one, and its sender.
    """
    fields, sender = message
    bound = [*zip((name for name, _ in action.params if name != "self"), params), *choices]
    if action.receive:
        # Reversed, so that a field `connection` hides the number of the message's connection.
        bound += [
            *reversed([*zip(action.receive.fields, fields)]),
            (action.receive.sender or "", sender),
        ]
    return {ir.base_name(name): value for name, value in bound}


class PendingRequests(dict[Key, Pending]):
    """The pending requests of the node with the identity `me`. Methods raise EvaluationError."""

    def __init__(self, interface: Interface, me: Value) -> None:
        self.interface = interface
        self.me = me

    def admits(self, request: Request) -> bool:
        """May this request begin now? A node has at most one pending that is not `concurrent`."""
        return request.concurrent or all(other.request.concurrent for other in self.values())

    def begin(self, key: Key, request: Request, arguments: State, state: State) -> Outcome | None:
        """Begins a request. One that only reads may end at once."""
        self[key] = Pending(request, arguments, None if request.action else state)
        return None if request.action else self._try_to_end(key, "", {}, state)

    def follow(
        self, step: str, cause: Key | None, bound: State, before: State, after: State
    ) -> Iterator[tuple[Key, Outcome]]:
        """Yields and forgets the requests that a step ends.

        cause: the request for which the step was taken, if any. bound: from `name_values`.
        """
        if cause is not None and cause in self:
            request, arguments, _ = self[cause]
            self[cause] = Pending(request, {**bound, **arguments}, after)
        for key in [key for key, pending in self.items() if pending.called is not None]:
            if outcome := self._try_to_end(key, step, bound, after, before):
                yield key, outcome

    def _try_to_end(
        self, key: Key, step: str, bound: State, state: State, before: State | None = None
    ) -> Outcome | None:
        """Ends a request by the first of its endings that applies. Returns None if none does."""
        request, values, called = self[key]
        given = {"request": values, "called": called, "before": before, **bound}
        for ending in request.endings:
            if ending.step not in (None, step):
                continue
            if ending.when and not ending.when(state, self.me, given):
                continue
            del self[key]
            if ending.value is None:
                return Outcome(ending.status)
            typed = ending.value.type, ending.value(state, self.me, given)
            return Outcome(ending.status, self.interface.values.write(*typed), typed)
        return None
