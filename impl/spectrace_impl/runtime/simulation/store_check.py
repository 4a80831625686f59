"""Checks during a simulation that the clients of the key-value store get linearizable answers.

The check is `Clients` (spectrace_impl/records/clients.py), which `spectrace validate` applies to
the log of a run. It replays the committed commands on a single store, and compares the answers.
This adapter feeds it the simulator's events directly, so that no log is needed.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgspec

from spectrace_impl.records.clients import ClientMismatch, Clients
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.plan import ClusterPlan


class StoreCheck:
    """Feeds `Clients`. `mismatch` describes the first thing that no single store would do."""

    def __init__(self, plan: ClusterPlan) -> None:
        service = plan.protocol.service
        assert service
        self.plan = plan
        self.clients = Clients(service.describe(plan.nodes.processes.values()))
        if self.clients.process is None:
            self.clients.use_decided(plan.nodes.instance, service.action)
        self.mismatch: str | None = None

    def note(self, event: str, fields: dict[str, Any]) -> None:
        """Checks a client's request ("invoke") or its answer ("return")."""
        # The check compares values as it would read them from a log, where tuples are lists.
        line = msgspec.json.decode(msgspec.json.encode(fields))
        self._check(self.clients.request if event == "invoke" else self.clients.answer, line)

    def step(self, ready: Ready) -> None:
        if ready.request:
            command = dict(zip(dict(ready.action.params), ready.params, strict=True))
            value = command.get(self.clients.param)
            self._check(self.clients.check_command, ready.node, *ready.request, value)
        self.clients.advance(self.plan.addresses[ready.node].process, ready.state)

    def _check(self, check: Callable[..., None], *args: Any) -> None:
        try:
            check(*args)
        except ClientMismatch as why:
            self.mismatch = self.mismatch or str(why)
