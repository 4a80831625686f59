"""Serves the requests that a spec's settings file declares, at one cluster node, real or simulated.

Such a request names an action of the spec, and the step that ends it with a reply
(../requests/pending.py). A *call* is one request of one client, and goes through these stages:

    queued   it waits until its action is enabled, and no other request is in its way
    taken    `next_step` has returned the step of its action, for the node to persist
    ended    `follow` has seen the durable step that ends it, and the client gets the reply

Calls keep their place in the queue while the node is only busy. One whose action is not enabled
after MAX_HOLD is refused, and its client may ask elsewhere. So is one behind a *stuck* call, which
has lasted for a good part of its time-out, if there are other nodes: this one may be cut off. At
its time-out, a queued call is refused, and a taken one gets the outcome "unknown". So a node takes
each call at most once, and needs no memory of clients.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any, NamedTuple

from spectrace.core.interface.spec import EvaluationError
from spectrace_impl.expressions import State
from spectrace_impl.requests.interface import Interface, Request, Status
from spectrace_impl.requests.pending import Key, Outcome, PendingRequests
from spectrace_impl.runtime.core import Core, Ready, SpecFault

MAX_HOLD = 0.1  # seconds that a call waits for its action to become enabled
STUCK_SHARE = 0.25  # of its time-out, after which a taken call is stuck
SOON = 0.001  # seconds


class Call(NamedTuple):
    """A request of a client. `answer` is called once, within about `timeout` seconds."""

    key: Key
    request: Request
    arguments: State
    timeout: float
    answer: Callable[[Outcome], None]


class RequestServer:
    """The calls at one node. Its driver asks for `next_step`, and reports each durable step.

    `note`: logs a call when it is taken (with None), and when it ends (with the outcome).
    `after`: schedules a function with arguments, after which the driver asks for steps again.
    """

    def __init__(
        self,
        interface: Interface,
        core: Core,
        note: Callable[[Call, Outcome | None], None],
        after: Callable[..., Any],
    ) -> None:
        self.core = core
        self.note = note
        self.after = after
        self.queue: dict[Key, Call] = {}
        self.overdue: set[Key] = set()  # the queued calls that have waited for MAX_HOLD
        self.taken: dict[Key, Call] = {}
        self.stuck: Key | None = None  # it keeps others waiting for as long as it is in `taken`
        self.pending = PendingRequests(interface, core.address.identity)
        self.state: State | None = None  # the variables after the last durable step

    def submit(self, call: Call) -> None:
        is_known = call.key in self.queue or call.key in self.taken
        if is_known or call.request.process != self.core.address.process:
            call.answer(Outcome(Status.UNKNOWN if is_known else Status.REFUSED))
            return
        self.queue[call.key] = call
        self.after(min(MAX_HOLD, call.timeout), self._end_hold, call)

    def _end_hold(self, call: Call) -> None:
        """Most calls have ended by now, and so need no timer that keeps them in memory."""
        is_queued = self.queue.get(call.key) is call  # a refused call may return with the same key
        if is_queued:
            self.overdue.add(call.key)
        if is_queued or self.taken.get(call.key) is call:
            self.after(max(0.0, call.timeout - MAX_HOLD), self._expire, call)

    def _note_stuck(self, key: Key) -> None:
        if key in self.taken:
            self.stuck = key

    def withdraw(self, call: Call) -> bool:
        """Removes a call if it is still queued, and so has had no effect."""
        is_queued = self.queue.get(call.key) is call
        if is_queued:
            self._dequeue(call)
        return is_queued

    def _dequeue(self, call: Call) -> Call:
        self.overdue.discard(call.key)
        return self.queue.pop(call.key)

    def _expire(self, call: Call) -> None:
        if self.withdraw(call):
            call.answer(Outcome(Status.REFUSED))
        elif self.taken.get(call.key) is call:
            if self.pending[call.key].called is None:  # the step of its action is not durable yet
                self.after(SOON, self._expire, call)  # in the record, that step has to come first
            else:
                del self.pending[call.key]
                self._end(call.key, Outcome(Status.UNKNOWN))

    def next_step(self) -> Ready | None:
        """Takes calls until one needs a step, and returns that. Raises SpecFault."""
        for call in list(self.queue.values()) if self.state is not None else ():
            is_admitted = self.pending.admits(call.request)
            try:
                if is_admitted and (ready := self._take(call)):
                    return ready
            except EvaluationError as fault:
                raise SpecFault(self.core.address.name, call.request.name, fault) from None
            if call.key in self.overdue and (is_admitted or self.stuck in self.taken):
                self._dequeue(call).answer(Outcome(Status.REFUSED))
        return None

    def _take(self, call: Call) -> Ready | None:
        """Begins a call if it can be taken now, and returns the step of its action, if any."""
        core = self.core
        request = call.request
        ready = None
        if request.action:
            try:
                known = request.compute_parameters(core.state, self.pending.me, call.arguments)
            except EvaluationError:  # as in the head of an empty queue: it is not enabled yet
                return None
            ready = core.attempt(request.action, known)
            if ready is None:
                return None
        self.taken[call.key] = self._dequeue(call)
        self.note(call, None)
        if outcome := self.pending.begin(call.key, request, call.arguments, self.state or {}):
            self._end(call.key, outcome)
        elif not request.concurrent and len(core.process.identities) > 1:
            self.after(STUCK_SHARE * call.timeout, self._note_stuck, call.key)
        return ready and replace(ready, request=call.key)

    def follow(self, ready: Ready) -> None:
        """Answers the calls that a step ends, once it is durable. Raises SpecFault."""
        before = self.state or {}
        self.state = ready.state
        if not self.pending:
            return
        bound = ready.name_values()
        try:
            ended = list(self.pending.follow(ready.name, ready.request, bound, before, ready.state))
        except EvaluationError as fault:
            raise SpecFault(ready.node, ready.name, fault) from None
        for key, outcome in ended:
            self._end(key, outcome)

    def _end(self, key: Key, outcome: Outcome) -> None:
        call = self.taken.pop(key)
        self.note(call, outcome)
        call.answer(outcome)

    def close(self) -> None:
        """Answers all calls with "unknown", as no client can tell what a stopped node took."""
        calls = [*self.queue.values(), *self.taken.values()]
        self.queue.clear()
        self.overdue.clear()
        self.taken.clear()
        self.pending.clear()
        for call in calls:
            call.answer(Outcome(Status.UNKNOWN))


def describe_event(
    interface: Interface, call: Call, outcome: Outcome | None
) -> tuple[str, dict[str, Any]]:
    """Returns the event and fields of the log line for a call's begin, or for its outcome."""
    fields: dict[str, Any] = {"client": call.key[0], "number": call.key[1]}
    if outcome is None:
        arguments = interface.write_arguments(call.request, call.arguments)
        return "invoke", fields | {"op": call.request.name, "args": arguments}
    if outcome.status is Status.OK:
        return "return", fields | {"result": outcome.result}
    return "return", fields | {"status": outcome.status.value}
