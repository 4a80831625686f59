"""One node of a cluster, in the event loop of any program. process.py is such a program."""

from __future__ import annotations

import asyncio
import contextlib
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any, Self

from spectrace.core.interface.errors import UsageError
from spectrace_impl.runtime.folder import check_names, load_cluster_plan, require_config
from spectrace_impl.runtime.membership import claim_home, read_credentials
from spectrace_impl.runtime.node.host import Host
from spectrace_impl.runtime.node.recovery import open_disk
from spectrace_impl.runtime.node.server import LISTEN_TIMEOUT
from spectrace_impl.runtime.protocol import MAX_DATA
from spectrace_impl.runtime.records.journal import Journal
from spectrace_impl.runtime.records.record import Recorder


class NodeStopped(UsageError):
    """A node has stopped by itself, as its spec or its disk has failed."""


class Node:
    """One node of the cluster in the folder `data`, which runs inside `async with`."""

    def __init__(
        self,
        data: str | Path,
        name: str,
        *,
        report: Callable[[dict[str, Any]], None] = lambda event: None,
    ) -> None:
        self.name = name
        self._folder = Path(data)
        self._report = report
        self._config = require_config(self._folder)
        self._plan = load_cluster_plan(self._config)
        check_names([name], self._plan.addresses)
        check_names(self._plan.addresses, self._config.endpoints)
        self._stopping = asyncio.Event()
        self._resources = contextlib.ExitStack()

    async def __aenter__(self) -> Self:
        try:
            await self._claim_home()
            self._host = host = self._open_host()
            self._running = asyncio.create_task(host.run())
            listening = asyncio.create_task(host.listening.wait())
            await asyncio.wait([self._running, listening], return_when=asyncio.FIRST_COMPLETED)
            listening.cancel()
            if self._running.done():
                self._running.result()
        except BaseException:
            self.stop()
            self._resources.close()
            raise
        starts = host.disk.counter("boots") - host.disk.history.origin
        self._report({"listening": True, "started": starts})
        return self

    async def __aexit__(self, *_: object) -> None:
        self.stop()
        with self._resources:
            await self.wait()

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

    async def wait(self) -> None:
        """Waits until the node has stopped. Raises NodeStopped if it has failed."""
        await asyncio.shield(self._running)
        if cause := self._host.failure or self._host.fault:
            raise NodeStopped(str(cause))
