"""One node of a cluster, in the event loop of any program. process.py is such a program."""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import json
import logging
import math
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any, Self

from spectrace.core.interface.errors import Exit, NoReplyError, UsageError, arguments
from spectrace_impl.runtime.compiled import State
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.folder import check_names, load_cluster_plan, require_config
from spectrace_impl.runtime.membership import claim_home, read_credentials
from spectrace_impl.runtime.node.application import Application
from spectrace_impl.runtime.node.host import Host
from spectrace_impl.runtime.node.recovery import open_disk
from spectrace_impl.runtime.node.server import LISTEN_TIMEOUT
from spectrace_impl.runtime.protocol import MAX_DATA
from spectrace_impl.runtime.records.journal import Journal
from spectrace_impl.runtime.records.record import Recorder

RETRY_INTERVAL = 0.5  # seconds between two attempts to catch up


def _log(event: dict[str, Any]) -> None:
    is_trouble = any(event.get(key) for key in ("odd", "full", "failed", "fault"))
    logging.getLogger("spectrace").log(logging.WARNING if is_trouble else logging.INFO, "%s", event)


class NodeStopped(UsageError):
    """A node has stopped by itself, as its spec or its disk has failed."""


class Node:
    """One node of a real cluster, which runs in your event loop inside `async with`.

    data: the folder of the cluster.
    name: which of its nodes this is.
    apply: your state machine. It gets each decided command, in order, and returns its result.
    applied: the number of commands that `apply` has got before, if it keeps its own state on disk.
    report: gets a dict for each event that `spectrace run` would print.
    """

    def __init__(
        self,
        data: str | Path,
        name: str,
        *,
        apply: Callable[[Any], Any] | None = None,
        applied: int = 0,
        report: Callable[[dict[str, Any]], None] = _log,
    ) -> None:
        self.name = arguments.convert_argument("name", name, str)
        self._folder = Path(arguments.convert_argument("data", data, str | Path))
        self._report = report
        self._config = require_config(self._folder)
        self._plan = load_cluster_plan(self._config)
        check_names([name], self._plan.addresses)
        check_names(self._plan.addresses, self._config.endpoints)
        self._process = self._plan.process(self._plan.addresses[name])
        self._application = self._make_application(apply, applied)
        self._state: State | None = None  # after the last step that is on disk
        self._error: Exception | None = None  # of `apply`
        self._changed = asyncio.Event()
        self._stopping = asyncio.Event()
        self._resources = contextlib.AsyncExitStack()

    def _make_application(self, apply: Any, applied: int) -> Application | None:
        arguments.check_numbers(0, applied=arguments.convert_argument("applied", applied, int))
        if apply is None:
            if applied:
                raise UsageError("`applied` needs `apply`")
            return None
        if not callable(apply) or inspect.iscoroutinefunction(apply):
            raise UsageError("`apply` must be a plain function, so that nothing can overtake it")
        service = self._plan.protocol.service
        if service is None or not service.executes(self._process):
            raise UsageError(
                f"{self.name} executes no decided commands", "see `spectrace docs embed`"
            )
        return Application(self._folder, apply, applied, self._fail)

    # starting and stopping

    async def __aenter__(self) -> Self:
        if self._stopping.is_set() or self._state is not None:
            raise UsageError(f"this Node has run before; make a new one to restart {self.name}")
        try:
            await self._start()
        except BaseException:
            await self._close()
            raise
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._close()
        await self.wait()

    async def _start(self) -> None:
        await self._claim_home()
        self._host = host = self._open_host()
        host.observe = self._observe
        if self._application and host.clients.replica:
            host.clients.replica.machine = self._application
            self._resources.push_async_callback(self._application.close)
        self._running = asyncio.create_task(host.run())
        self._running.add_done_callback(lambda _: self.stop())
        self._resources.push_async_callback(self._finish)
        await self._changed.wait()
        starts = host.disk.counter("boots")
        if host.listening.is_set():
            self._report({"listening": True, "started": starts - host.disk.history.origin})
        if self._stopping.is_set():
            await self.wait()
        elif self._application and starts > 1:
            self._resources.callback(asyncio.create_task(self._catch_up()).cancel)

    async def _catch_up(self) -> None:
        """A new leader may learn what was decided before only by deciding something more."""
        while not self._stopping.is_set():
            with contextlib.suppress(UsageError, NoReplyError):
                await self.sync()
                return
            await asyncio.sleep(RETRY_INTERVAL)

    async def _close(self) -> None:
        self.stop()
        await self._resources.aclose()

    async def _finish(self) -> None:
        """Waits for the host, and reports how it has ended."""
        await asyncio.wait([self._running])
        host = self._host
        if host.failure:
            self._report({"failed": host.failure, "alone": True})
        elif host.listening.is_set():
            model = self._plan.nodes.instance.model
            summary = {
                "steps": host.counts.total(),
                "actions": dict(host.counts),
                "fault": str(host.fault) if host.fault else None,
                "place": model.place(host.fault.fault.node) if host.fault else None,
            }
            self._report(summary)

    def _observe(self, ready: Ready) -> None:
        self._state = ready.state
        self._changed.set()

    def _fail(self, why: Exception) -> None:
        self._error = why
        self._report({"failed": f"the state machine of {self.name} has raised {why!r}"})
        self.stop()

    async def _claim_home(self) -> None:
        end = time.monotonic() + LISTEN_TIMEOUT  # its last process may still be stopping
        while True:
            try:
                return self._resources.enter_context(claim_home(self._folder, self.name))
            except BlockingIOError:
                if time.monotonic() > end:
                    raise UsageError(f"{self.name} of {self._folder} is already running") from None
                await asyncio.sleep(0.1)

    def _open_host(self) -> Host:
        folder, config, plan = self._folder, self._config, self._plan
        credentials = read_credentials(folder, config.endpoints.values(), listens=True)
        credentials = replace(credentials, spec=config.hash_spec())
        address = plan.addresses[self.name]
        disk = open_disk(folder, self.name, plan, self._report)
        self._resources.callback(disk.close)
        journal = recorder = None
        if config.record:
            journal = Journal(folder / f"{self.name}.ndjson", config.most)
            self._resources.callback(journal.close)
            recorder = Recorder(plan, journal.write, config.whole)
        endpoints = {name: config.endpoints[name] for name in plan.addresses}
        return Host(
            plan,
            address,
            endpoints,
            disk,
            recorder,
            self._report,
            journal,
            credentials,
            self._stopping,
            config.max_data or MAX_DATA,
        )

    def stop(self) -> None:
        """Makes the node stop soon."""
        self._stopping.set()
        self._changed.set()

    async def wait(self) -> None:
        """Waits until the node has stopped, and raises the error that has stopped it, if any."""
        if not hasattr(self, "_running"):
            self._require_running()
        await asyncio.shield(self._running)
        if self._error:
            raise self._error
        if cause := self._host.failure or self._host.fault:
            error = NodeStopped(str(cause))
            error.exit = Exit.USAGE if self._host.failure else Exit.FAULT
            raise error

    def _require_running(self) -> State:
        if self._state is None or self._stopping.is_set():
            raise UsageError(f"{self.name} is not running", "a node runs inside `async with`")
        return self._state

    # variables and actions

    async def until(self, condition: Callable[[], object]) -> None:
        """Waits until the condition is true. It is evaluated now, and after the node's steps."""
        while not condition():
            self._require_running()
            self._changed.clear()
            await self._changed.wait()

    # the user's state machine

    async def submit(self, command: Any, *, timeout: float = 10.0) -> Any:
        """Replicates a command, a JSON value, and returns what `apply` of this node returns for it.

        Raises UsageError if no node will ever apply it, and NoReplyError if that is unknown.
        """
        try:
            text = json.dumps(command, allow_nan=False, separators=(",", ":"))
        except (TypeError, ValueError, RecursionError) as why:
            raise UsageError(f"a command must be a JSON value: {why}") from None
        return await self._replicate("apply", text, timeout=timeout)

    async def sync(self, *, timeout: float = 10.0) -> None:
        """Waits until `apply` has got every command that was decided before this call."""
        await self._replicate("sync", timeout=timeout)

    async def _replicate(self, *request: str, timeout: float) -> Any:
        self._require_running()
        if self._application is None:
            raise UsageError("this node has no state machine", "pass `apply` to Node")
        seconds = arguments.validate_seconds(timeout=timeout) or math.inf
        return await self._application.submit(*request, timeout=seconds, stopped=self._running)
