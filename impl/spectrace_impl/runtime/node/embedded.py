"""`spectrace.Node`: runs one node of a real cluster inside any asyncio program.

This is the public face of a node. It opens the node's files in the cluster's folder, and runs a
`Host` (host.py), which executes the spec with TCP, SQLite and timers. The program can then read the
node's variables, `take` an action, `call` a request that the spec's settings declare, or `submit` a
command to its own replicated state machine (application.py). process.py is such a program, which
`spectrace run` starts for each node.

The *plan* is the compiled spec with the addresses of the cluster's nodes. Its settings may declare
an `interface`, the requests for `call`, or a `service`, the replicated log for `submit`.

Three things stop a node against its will: a `host.fault` is an evaluation error in the spec, a
`host.failure` an error of its disk, and `_error` an exception of the user's `apply`. Reports are
dicts whose keys tell their kind, such as `odd` for a warning; ../cluster.py lists them.
"""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import json
import logging
import math
import random
import time
import uuid
from collections.abc import Callable, Collection
from dataclasses import replace
from pathlib import Path
from typing import Any, Self

from spectrace.core.interface.errors import Exit, NoReplyError, UsageError, arguments, suggest_name
from spectrace.core.interface.machine import UnreadableValue
from spectrace_impl.requests.interface import Request, Status
from spectrace_impl.requests.pending import Outcome
from spectrace_impl.requests.values import ValueConverter
from spectrace_impl.runtime.compiled import State
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.detector import check_used, permitting
from spectrace_impl.runtime.folder import check_names, load_cluster_plan, require_config
from spectrace_impl.runtime.membership import claim_home, read_credentials
from spectrace_impl.runtime.node.application import Application
from spectrace_impl.runtime.node.host import Host
from spectrace_impl.runtime.node.recovery import open_disk
from spectrace_impl.runtime.node.server import LISTEN_TIMEOUT
from spectrace_impl.runtime.protocol import MAX_DATA
from spectrace_impl.runtime.records.journal import Journal
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.serving import Call

RETRY_INTERVAL = 0.5  # seconds between two attempts to catch up
MAX_PAUSE = 0.02  # seconds before a refused request is made again; random, so that nodes take turns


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
    detector: the Python file of a failure detector that the settings name.
    report: gets a dict for each event that `spectrace run` would print.
    """

    def __init__(
        self,
        data: str | Path,
        name: str,
        *,
        apply: Callable[[Any], Any] | None = None,
        applied: int = 0,
        detector: str | Path | None = None,
        report: Callable[[dict[str, Any]], None] = _log,
    ) -> None:
        self.name = arguments.convert_argument("name", name, str)
        self._folder = Path(arguments.convert_argument("data", data, str | Path))
        self._report = report
        self._config = require_config(self._folder)
        # The settings may load Python code only from a file that the caller names.
        with permitting(detector or ()):
            self._plan = load_cluster_plan(self._config)
        check_used(detector or (), [self._plan.protocol])
        check_names([name], self._plan.addresses)
        check_names(self._plan.addresses, self._config.endpoints)
        self._process = self._plan.process(self._plan.addresses[name])
        interface = self._plan.protocol.interface
        self._values = (
            interface.values if interface else ValueConverter(self._plan.nodes.instance, ())
        )
        self._application = self._make_application(apply, applied)
        self._state: State | None = None  # after the last step that is on disk
        self._error: Exception | None = None  # of `apply`
        self._changed = asyncio.Event()  # set after each step that is on disk, and by `stop`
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
        await self._changed.wait()  # until the step of its start is on disk, or it has stopped
        starts = host.disk.counter("boots")
        # A node that has replaced another counts its starts from its `origin` (recovery.py).
        if host.listening.is_set():
            self._report({"listening": True, "started": starts - host.disk.history.origin})
        if self._stopping.is_set():
            await self.wait()
        elif self._application and starts > 1:
            self._resources.callback(asyncio.create_task(self._catch_up()).cancel)

    async def _catch_up(self) -> None:
        """Gets a no-op into the log after a restart, so that `apply` gets the earlier commands.

        A new leader may learn what was decided before only by deciding something more.
        """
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
            # `alone` says that the other nodes can continue.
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

    def _fail(self, why: Exception, culprit: str = "") -> None:
        self._error = why
        culprit = culprit or f"the state machine of {self.name}"
        self._report({"failed": f"{culprit} has raised {why!r}"})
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

    def read(self, variable: str) -> Any:
        """A variable of this node after its last step that is on disk, as a plain value."""
        state = self._require_running()
        self._check_name(variable, self._process.vars, "variable")
        return self._values.write(self._process.vars[variable], state[variable])

    async def take(self, action: str, /, *args: Any, **named: Any) -> bool:
        """Takes an action with these parameters, and returns True once its step is on disk.

        Returns False if it is not enabled. Raises NoReplyError if the node fails meanwhile.
        """
        self._require_running()
        self._check_name(action, self._process.spontaneous, "action")
        if self._plan.protocol.needs_client(action):
            raise UsageError(f"`{action}` is taken only for a client", "use `call` or `submit`")
        # Requests are refused once a node's data exceeds `--max-data`. False means "not a read".
        if fullness := self._host.clients.explain_fullness(False):
            raise UsageError(f"{self.name} takes no more requests: {fullness}")
        types = dict(self._process.spontaneous[action].params)
        plain = dict(zip(types, args)) | named
        if plain.keys() != types.keys() or len(args) + len(named) != len(types):
            raise UsageError(f"these are not the parameters of {action}({', '.join(types)})")
        try:
            params = {name: self._values.read_member(t, plain[name]) for name, t in types.items()}
        except UnreadableValue as why:
            raise UsageError(f"`{action}`: {why}", why.hint) from None
        is_taken = self._host.take_now(action, params)
        if not is_taken and self._stopping.is_set():
            raise NoReplyError(f"{self.name} has stopped: {self._host.failure or self._host.fault}")
        await asyncio.sleep(0)  # a loop of calls must not starve the node
        return is_taken

    async def call(self, request: str, /, *args: Any, timeout: float = 10.0, **named: Any) -> Any:
        """Makes one of the spec's own requests at this node, and returns its result.

        Raises UsageError if it has had no effect, and NoReplyError if that is unknown.
        """
        self._require_running()
        interface = self._plan.protocol.interface
        if interface is None or not self._host.clients.own:
            raise UsageError("the settings of the spec have no requests", "use `take` or `submit`")
        kind, values = interface.read_call(request, args, named)
        if kind.process != self._process.name:
            raise UsageError(f"`{request}` is a request to a {kind.process}, not to {self.name}")
        end = time.monotonic() + (arguments.validate_seconds(timeout=timeout) or math.inf)
        may_have_effect = False
        while (left := end - time.monotonic()) > 0 and not self._stopping.is_set():
            # An attempt without effect is repeated. One with an unknown outcome is repeated only if
            # the request is idempotent.
            outcome = await self._ask(kind, values, left)
            if outcome.status is Status.OK:
                return outcome.result
            may_have_effect |= outcome.status is Status.UNKNOWN
            if may_have_effect and not kind.idempotent:
                break
            await asyncio.sleep(random.uniform(0, MAX_PAUSE))
        if may_have_effect:
            raise NoReplyError(f"{self.name} has no reply; `{request}` may have been executed")
        self._require_running()
        raise UsageError(
            f"{self.name} does not take `{request}` in {timeout:g} seconds",
            "its action is not enabled, or the protocol has refused it",
        )

    async def _ask(self, request: Request, values: State, timeout: float) -> Outcome:
        """Makes one attempt at a request, under a new client name."""
        reply = asyncio.get_running_loop().create_future()
        # The pair identifies the request: a client, and the number of its request.
        self._host.submit(
            Call((uuid.uuid4().hex[:12], 1), request, values, timeout, reply.set_result)
        )
        await asyncio.wait([reply, self._running], return_when=asyncio.FIRST_COMPLETED)
        return reply.result() if reply.done() else Outcome(Status.UNKNOWN)

    def _check_name(self, name: str, known: Collection[str], kind: str) -> None:
        if name not in known:
            hint = suggest_name(str(name), known) or f"it has {', '.join(known) or 'none'}"
            raise UsageError(f"{self.name} has no {kind} `{name}`", hint)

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
