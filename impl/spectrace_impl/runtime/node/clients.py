"""Answers the requests of clients.

An answer is [number, done, result]:

    [n, true, result]   the command is executed
    [n, false, null]    another node has to be asked
    [n, false, true]    this node has accepted the command, and another one executes it and answers
    [n, false, "why"]   the command is refused
    [n, null, "why"]    the command is refused because its session has expired

Request number 0 asks how many commands this node has executed.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable
from typing import Any

from spectrace_impl.runtime.core import Core, Ready
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.store.kv import Command, Refusal, Replica
from spectrace_impl.runtime.wire import encode_frame


class ClientHandler:
    """The clients of one node.

    `take`: called with a step that accepts a command; `tell`: with reports for the user.
    """

    def __init__(
        self,
        core: Core,
        recorder: Recorder | None,
        take: Callable[[Ready], None],
        tell: Callable[[dict[str, Any]], None],
    ) -> None:
        self.core = core
        self.recorder = recorder
        self.take = take
        self.tell = tell
        service = core.plan.protocol.service
        self.replica = Replica(service, core.process) if service else None
        self.leads = False  # the node accepts commands now
        # which size limit keeps the node from accepting more commands
        self.exhausted: str | None = None

    def request(self, c: Command, writer: asyncio.StreamWriter) -> None:
        """Handles one request."""

        def send(done: bool | None, result: Any) -> None:
            if not writer.is_closing():
                writer.write(encode_frame([c.number, done, result]))

        def answer(result: Any) -> None:
            if isinstance(result, Refusal):
                send(None if result.expired else False, result.why)
                return
            if self.recorder:
                self._record("return", c, result=result)
                self.recorder.flush()
            send(True, result)

        replica = self.replica
        if replica is None:
            send(False, f"{self.core.plan.nodes.instance.model.name} serves no clients")
        elif c.number <= 0:
            send(replica.executes, replica.machine.applied if replica.executes else None)
        else:
            self._execute(replica, c, send, answer)

    def _execute(
        self,
        replica: Replica,
        c: Command,
        send: Callable[[bool | None, Any], None],
        answer: Callable[[Any], None],
    ) -> None:
        if self.recorder:
            self._record("invoke", c, op=c.op, args=c.args)
        try:
            accepted = replica.request(self.core, c, answer)
        except ValueError as why:
            send(False, str(why))
            return
        if isinstance(accepted, Ready):
            self.take(accepted)
        if not accepted:
            send(False, self._explain_refusal(replica))
        elif not replica.executes:
            send(False, True)

    def _record(self, event: str, c: Command, **more: Any) -> None:
        assert self.recorder
        self.recorder.line(
            time.time(), self.core.address.name, event, client=c.session, number=c.number, **more
        )

    def _explain_refusal(self, replica: Replica) -> str | None:
        """Why a ready node refused a command; None if the client should ask another node.

        Also reports the reason to the user, once.
        """
        me = self.core.address
        if not replica.ready(self.core):
            return None
        why = self.core.plan.describe_limit(me.process, replica.service.action, self.core.state)
        if why and not self.exhausted:
            self.exhausted = why
            self.tell({"full": why})
        return why and f"{me.name} takes no more requests: {why}"

    def advance(self, state: dict[str, Any]) -> None:
        """Executes the commands that are committed in a state on disk, and answers them."""
        if self.replica is None:
            return
        self.replica.advance(state)
        leads = self.replica.ready(self.core)
        if leads != self.leads:
            self.leads = leads
            self.tell({"leads": leads, "executed": self.replica.applied})
