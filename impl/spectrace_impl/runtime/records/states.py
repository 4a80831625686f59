"""The global states of a simulated run, as an ITF trace."""

from __future__ import annotations

from typing import Any

from spectrace.core.interface.diagrams import ItfCodec, itf_document
from spectrace.core.interface.spec import Value
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.plan import ClusterPlan


class StateCollector:
    """Collects the state of the whole spec after each step, without the network."""

    def __init__(self, plan: ClusterPlan) -> None:
        self.plan = plan
        self.itf = ItfCodec(plan.nodes.instance)
        self.types = {n: v.type for n, v in plan.nodes.instance.vars.items() if not v.hidden}
        self.states: list[dict[str, Any]] = []

    def step(self, r: Ready, state: dict[str, Value]) -> None:
        """Adds the state after a step. The starts of all nodes together make one initial state."""
        starts = r.action.action.kind == "start"
        if starts and len(self.states) > 1:
            return
        n = 0 if starts else len(self.states)
        meta: dict[str, Any] = {"index": n}
        if not starts:
            meta |= {"action": r.name, "label": f"{r.node}: {r.name}"}
        self.states[n:] = [
            {"#meta": meta, **{v: self.itf.encode(t, state[v]) for v, t in self.types.items()}}
        ]

    def data(self) -> dict[str, Any]:
        return itf_document(self.plan.nodes.instance, self.types, self.states, "a simulated run")
