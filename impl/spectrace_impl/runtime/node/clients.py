"""Answers clients of the replicated key-value store at a node of a real cluster.

A client sends a numbered command, such as a `put`. A node that leads passes it to the spec's action
that appends to the replicated log. It is answered when it is committed and the node's `Replica`
(../store/kv.py) has executed it. If the spec's settings declare requests of their own instead of
the store, requests.py handles them.

An answer is [number, done, result]:

    [n, true, result]   the command is executed
    [n, false, null]    another node has to be asked
    [n, false, true]    this node has accepted the command, and another one executes it and answers
    [n, false, "why"]   the command is refused
    [n, null, "why"]    the command is refused because the store has forgotten its client's session

Request number 0 asks how many commands this node has executed.

Commands that arrive together share entries of the log, and one sync. The clients of one batch are
answered together and tend to come back together, so a leader waits a moment for them before it
submits the next. A client that is alone never waits.

A *session* names a client. A node may accept commands, execute them, or both, as the spec decides.
`replica.ready` says that it accepts them now, and `replica.executes` that it runs the store. `Core`
holds the node's state and takes the spec's steps. A `Ready` is one such step, whose changes the
host, the owner of this handler, still has to save and send.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable
from functools import partial
from typing import Any

from spectrace_impl.runtime.core import Core, Ready
from spectrace_impl.runtime.node.requests import RequestHandler
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.store.kv import Command, Refusal, Replica
from spectrace_impl.runtime.wire import encode_frame

LINGER = 0.001  # seconds that a command waits for each other client
MAX_LINGER = 0.025
Call = tuple[Command, asyncio.StreamWriter]  # a command, and the connection for its answer


class ClientHandler:
    """The clients of one node.

    `take`: called with a step that accepts a command; `tell`: with reports for the user.
    `guard`: calls a function, and stops the node if that fails.
    """

    def __init__(
        self,
        core: Core,
        recorder: Recorder | None,
        take: Callable[[Ready], None],
        tell: Callable[[dict[str, Any]], None],
        guard: Callable[..., None],
    ) -> None:
        self.core = core
        self.recorder = recorder
        self.take = take
        self.tell = tell
        self.guard = guard
        service = core.plan.protocol.service
        self.replica = Replica(service, core.process) if service else None
        # serves the spec's own requests, in place of `replica`
        self.own: RequestHandler | None = None
        if not service and (interface := core.plan.protocol.interface):
            self.own = RequestHandler(
                interface, core, recorder, take, guard, lambda: self.explain_fullness(False)
            )
        self.leads = False  # the node accepts commands now
        # which size limit keeps the node from accepting more commands
        self.exhausted: str | None = None
        # why there is no room for a command, given whether it only reads; set by the host
        self.explain_fullness: Callable[[bool], str | None] = lambda reads: None
        self.queue: list[Call] = []  # commands that are not submitted yet
        self.awaited: set[str] = set()  # sessions of the last batch that are not in the queue
        self.timer: asyncio.Handle | None = None  # submits the queue
        self.answers: list[tuple[Call, Any]] = []  # to send when they are recorded

    def request(self, c: Command, writer: asyncio.StreamWriter) -> None:
        """Handles one request. A command for the store takes the first of these paths that applies:

        1. It was executed before, or its session has expired: it is not executed again.
        2. The node accepts no commands now: it is passed to the replica at once, without a batch.
        3. A size limit of the spec leaves no room for it: it is refused.
        4. It joins the next batch.
        """
        call = c, writer
        replica = self.replica
        if self.own:
            self.own.receive(c, partial(_send, call))
        elif replica is None:
            name = self.core.plan.nodes.instance.model.name
            _send(call, False, f"{name} serves no clients; see `spectrace docs run` for requests")
        elif c.number <= 0:
            _send(call, replica.executes, replica.machine.applied if replica.executes else None)
        else:
            if self.recorder:
                self._record("invoke", c, op=c.op, args=c.args)
            if replica.answer_again(c, partial(self._answer, call)):
                self._send_answers()
            elif not replica.ready(self.core):
                # There is nothing to batch: the node refuses, or only waits to execute it.
                self._submit(replica, [call])
            elif why := self.explain_fullness(c.op == "get"):
                _send(call, False, self._report_limit(why))
            else:
                self._enqueue(replica, call)

    def _enqueue(self, replica: Replica, call: Call) -> None:
        """Queues a command, and schedules its batch for when the awaited clients should be back."""
        self.queue.append(call)
        completes_batch = self.awaited == {call[0].session}
        self.awaited.discard(call[0].session)
        # A batch is scheduled already. It goes early if this was the last client that it awaits.
        if self.timer:
            if not completes_batch:
                return
            self.timer.cancel()
        delay = min(MAX_LINGER, LINGER * len(self.awaited))
        self.timer = asyncio.get_running_loop().call_later(delay, self.guard, self._flush, replica)

    def _flush(self, replica: Replica) -> None:
        """Submits the queue, in as few entries as possible."""
        calls = self.queue
        self.queue = []
        self.timer = None
        self.awaited = {c.session for c, _ in calls}
        for batch in replica.split(self.core, [c for c, _ in calls]):
            self._submit(replica, calls[batch])

    def _submit(self, replica: Replica, calls: list[Call]) -> None:
        """Proposes commands as one entry of the log, and answers those that get no result here.

        `accepted` is the step that appends the entry; or True if this node only waits to execute
        the commands; or False if it refuses them. The replica calls `_answer` once it has executed
        one.
        """
        batch = [(call[0], partial(self._answer, call)) for call in calls]
        try:
            accepted = replica.submit(self.core, batch)
        except ValueError as why:  # too long, and so alone in its batch
            _send(calls[0], False, str(why))
            return
        if isinstance(accepted, Ready):
            self.take(accepted)
        for call in calls:
            if not accepted:
                _send(call, False, self._explain_refusal(replica))
            elif not replica.executes:
                _send(call, False, True)

    def _answer(self, call: Call, result: Any) -> None:
        """Sends a refusal at once, or queues a result for `_send_answers`.

        That flushes the record of the run first, so that no client gets a result that the record
        lacks.
        """
        if isinstance(result, Refusal):
            _send(call, None if result.expired else False, result.why)
            return
        if self.recorder:
            self._record("return", call[0], result=result)
        self.answers.append((call, result))

    def _send_answers(self) -> None:
        if self.recorder and self.answers:
            self.recorder.flush()
        for call, result in self.answers:
            _send(call, True, result)
        self.answers.clear()

    def _record(self, event: str, c: Command, **more: Any) -> None:
        assert self.recorder
        self.recorder.line(
            time.time(), self.core.address.name, event, client=c.session, number=c.number, **more
        )

    def _explain_refusal(self, replica: Replica) -> str | None:
        """Why a ready node refused a command; None if the client should ask another node."""
        me = self.core.address
        if not replica.ready(self.core):
            return None
        why = self.core.plan.describe_limit(me.process, replica.service.action, self.core.state)
        return why and self._report_limit(why)

    def _report_limit(self, why: str) -> str:
        """Tells the user once that a limit is reached, and returns the text for a client."""
        if not self.exhausted:
            self.exhausted = why
            self.tell({"full": why})
        return f"{self.core.address.name} takes no more requests: {why}"

    def advance(self, state: dict[str, Any]) -> None:
        """Executes the commands that are committed in a state on disk, and answers them."""
        if self.replica is None:
            return
        self.replica.advance(state)
        self._send_answers()
        leads = self.replica.ready(self.core)
        if leads != self.leads:
            self.leads = leads
            self.tell({"leads": leads, "executed": self.replica.applied})


def _send(call: Call, done: bool | None, result: Any) -> None:
    command, writer = call
    if not writer.is_closing():
        writer.write(encode_frame([command.number, done, result]))
