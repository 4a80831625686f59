"""Gives the events of a simulation to the check of the store that `validate` has for records."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgspec

from spectrace_impl.records.clients import ClientMismatch, Clients
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.plan import ClusterPlan


class StoreCheck:
    """`mismatch`: the first thing that no single store would have done."""

    def __init__(self, plan: ClusterPlan) -> None:
        service = plan.protocol.service
        assert service
        self.plan = plan
        self.clients = Clients(service.describe(plan.nodes.processes.values()))
        if self.clients.process is None:
            self.clients.use_decided(plan.nodes.instance, service.action)
        self.mismatch: str | None = None

    def note(self, event: str, fields: dict[str, Any]) -> None:
        """A client sends a request, or gets its answer."""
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
