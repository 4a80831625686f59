"""Connects the clients of a real cluster node to the requests that the spec's settings declare.

`RequestServer` (../serving.py) decides when such a request is taken and answered, as it does in the
simulator. This module adds the wire format, asyncio timers, and the lines in the node's log.

A request is [client, number, name, seconds to wait, the arguments as JSON]. Its answer is:

    [n, true, the result as JSON]
    [n, false, null]              it has had no effect, and may be sent again
    [n, false, ["why", "hint"]]   it is invalid
    [n, null, "why"]              its outcome is unknown
"""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import Callable
from functools import partial
from typing import Any

from spectrace.core.interface.errors import UsageError, arguments
from spectrace_impl.requests.interface import Interface, Status
from spectrace_impl.requests.pending import Outcome
from spectrace_impl.runtime.core import Core, Ready
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.serving import Call, RequestServer, describe_event
from spectrace_impl.runtime.store.kv import Command

Send = Callable[[bool | None, Any], None]  # sends an answer, without its number


class RequestHandler:
    """Handles the requests that arrive at one node.

    take: called with the step of a request's action, for the node to persist.
    guard: calls a function, and stops the node if that fails.
    explain_fullness: returns why the node has no room for more data, or None if it has.
    """

    def __init__(
        self,
        interface: Interface,
        core: Core,
        recorder: Recorder | None,
        take: Callable[[Ready], None],
        guard: Callable[..., None],
        explain_fullness: Callable[[], str | None],
    ) -> None:
        self.explain_fullness = explain_fullness
        self.interface = interface
        self.recorder = recorder
        self.take = take
        self.guard = guard
        self.server = RequestServer(interface, core, self._record, self._schedule)

    def receive(self, c: Command, send: Send) -> None:
        """Handles the frame of a client."""
        try:
            timeout, text = c.args
            ordered, named = json.loads(text)
            given = list(ordered), dict(named)
        except TypeError, ValueError, RecursionError:
            send(False, "this spec has its own requests, and serves no store")
            return
        try:
            request, values = self.interface.read_call(c.op, *given)
            seconds = arguments.validate_seconds(timeout=timeout) or 0.0
            answer = partial(_answer, send)
            self.submit(Call((c.session, c.number), request, values, seconds, answer))
        except UsageError as why:
            send(False, [why.text, why.hint])

    def submit(self, call: Call) -> None:
        """Handles a call, from a client or from the node's own process. Raises UsageError."""
        if call.request.action and (why := self.explain_fullness()):
            raise UsageError(f"{self.server.core.address.name} takes no more requests: {why}")
        self.server.submit(call)
        self._work()

    def follow(self, ready: Ready) -> None:
        """Answers the calls that a step ends, once that step is on disk."""
        self.server.follow(ready)
        if self.server.queue:
            asyncio.get_running_loop().call_soon(self.guard, self._work)

    def _work(self) -> None:
        while ready := self.server.next_step():
            self.take(ready)

    def _schedule(self, delay: float, act: Callable[..., None], *args: Any) -> None:
        def run() -> None:
            act(*args)
            self._work()

        asyncio.get_running_loop().call_later(delay, self.guard, run)

    def _record(self, call: Call, outcome: Outcome | None) -> None:
        if self.recorder:
            event, fields = describe_event(self.interface, call, outcome)
            self.recorder.line(time.time(), self.server.core.address.name, event, **fields)
            if outcome:
                self.recorder.flush()


def _answer(send: Send, outcome: Outcome) -> None:
    if outcome.status is Status.OK:
        send(True, json.dumps(outcome.result))
    elif outcome.status is Status.REFUSED:
        send(False, None)
    else:
        send(None, "has taken the request, but has no reply")
