"""Replicates the commands of a user's program, for `spectrace.Node(..., apply=function)`.

The program calls `Node.submit(command)` at any node. The command goes into the replicated log of
the spec, and every node passes it to its `apply` in the order of that log.

This reuses the built-in key-value store (../store/kv.py). The node acts as a client of its own
cluster, and sends commands with operations that the store ignores. TOKEN is a random name:

    apply TOKEN JSON   a command for the user's function
    sync TOKEN         nothing; its position in the log is what counts

So the store's client sessions make each take effect once, and the log of the run can be validated
like any other. A result never travels: the node that submitted a command recognises its token, and
takes the result of its own state machine.

After a restart, a node executes the log from its beginning. A program that keeps its own state on
disk says how many commands it has `applied`, and these are skipped.
"""

from __future__ import annotations

import asyncio
import json
import time
import uuid
from collections import deque
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import NoReplyError, UsageError
from spectrace_impl.runtime.store.client import ANSWER_TIMEOUT, Session
from spectrace_impl.runtime.store.kv import Command, StateMachine

MAX_UNDER_WAY = 64  # commands of one node; each has a session and a thread
UNKNOWN = "the command may have been executed, or still be"


class Application(StateMachine):
    """The store of one node, and the user's state machine.

    `skip`: the number of commands that `apply` has got before this start.
    `fail`: called with an exception of `apply`, which then gets no more commands.
    """

    def __init__(
        self,
        folder: Path,
        apply: Callable[[Any], Any],
        skip: int,
        fail: Callable[[Exception], None],
    ) -> None:
        super().__init__()
        self.folder = folder
        self.function = apply
        self.skip = skip
        self.fail = fail
        self.has_failed = False
        self.results: dict[str, asyncio.Future[Any]] = {}  # by token
        self.threads = ThreadPoolExecutor(MAX_UNDER_WAY, "spectrace")
        self.clients: list[Session] = []
        self.idle: deque[Session] = deque()
        self.is_closed = False

    def _execute(self, c: Command) -> Any:
        """Passes a committed command to the user's function, and then to the store.

        A token is in `results` if this start of the node has submitted the command and still waits.
        Such a command is new, and so is never skipped.
        """
        if self.has_failed:
            return super()._execute(c)
        try:
            match c.op, c.args:
                case "apply", (str(), str()) if self.skip and c.args[0] not in self.results:
                    self.skip -= 1
                case "apply", (str(token), str(text)):
                    self._require_no_skip()
                    self._finish(token, self.function(json.loads(text)))
                case "sync", (str(token),) if token in self.results:
                    self._require_no_skip()
                    self._finish(token, None)
        except Exception as why:
            self.has_failed = True
            self.fail(why)
        return super()._execute(c)

    def _require_no_skip(self) -> None:
        """Raises UsageError if commands remain to be skipped when a new one is executed.

        A command that was submitted since this start follows all that were ever applied, so the
        user's count must be too high.
        """
        if self.skip:
            raise UsageError(f"`applied` counts {self.skip:,} more commands than the cluster has")

    def _finish(self, token: str, result: Any) -> None:
        if waiting := self.results.get(token):
            waiting.set_result(result)

    async def submit(self, op: str, *args: str, timeout: float, stopped: asyncio.Task[None]) -> Any:
        """Returns the result once this node has executed the command.

        Raises UsageError if no node has or will, and NoReplyError if that is unknown.
        """
        loop = asyncio.get_running_loop()
        end = time.monotonic() + timeout
        token = uuid.uuid4().hex[:16]
        result = self.results[token] = loop.create_future()
        asked = loop.run_in_executor(self.threads, self._ask, end, op, token, *args)
        first = asyncio.FIRST_COMPLETED
        try:
            # a session needs a moment more to tell whether a node may have taken the command
            patience = timeout + 2 * ANSWER_TIMEOUT
            await asyncio.wait([result, asked, stopped], timeout=patience, return_when=first)
            # Some node has answered, or `asked.result()` raises why none has. This node may execute
            # the command later than the one that answered.
            if asked.done() and not result.done():
                asked.result()
                rest = end - time.monotonic()
                await asyncio.wait([result, stopped], timeout=rest, return_when=first)
        finally:
            asked.cancel()
            del self.results[token]
        if result.done():
            return result.result()
        why = "the node has stopped" if stopped.done() else f"no result in {timeout:g} seconds"
        raise NoReplyError(f"{why}; {UNKNOWN}")

    def _ask(self, end: float, *request: str) -> None:
        """Gets a command into the log, from a thread."""
        try:
            session = self.idle.pop()
        except IndexError:
            session = Session(self.folder)
            self.clients.append(session)
        session.limit = round(end - time.monotonic(), 2)
        try:
            if not self.is_closed:
                session.ask(*request)
        finally:
            self.idle.append(session)

    async def close(self) -> None:
        """Gives up the commands that are under way."""
        self.is_closed = True
        for session in self.clients:
            session.limit = 0  # its thread stops retrying
        await asyncio.to_thread(self.threads.shutdown)
        for session in self.clients:
            session.close()
