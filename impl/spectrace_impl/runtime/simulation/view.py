"""The global state of a run that measures expressions, but checks nothing.

A `Shadow` takes each step a second time. That is needless unless an expression reads ghosts or
messages, since the nodes have all other variables. So a `View` only gathers these on demand.
"""

from __future__ import annotations

from spectrace.core.interface.spec import NetworkKind, State
from spectrace_impl.records.conditions import Evaluator
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.plan import ClusterPlan, Envelope
from spectrace_impl.runtime.simulation.metrics import Metrics
from spectrace_impl.runtime.simulation.shadow import Shadow


def can_view(plan: ClusterPlan, metrics: Metrics) -> bool:
    own = {name for process in plan.nodes.processes.values() for name in process.vars}
    return plan.network != NetworkKind.TCP and all(x.sources <= own for x in metrics.conditions)


class View(Shadow):
    def __init__(self, plan: ClusterPlan, metrics: Metrics) -> None:
        super().__init__(plan, None, metrics)
        self.checks_safety = False
        self.state = dict(self.state)  # it is changed in place
        self._read = {name for condition in metrics.conditions for name in condition.reads}
        self._latest: dict[str, State] = {}  # by node, the variables that `state` lacks yet

    def step(self, ready: Ready) -> None:
        self.taken += 1
        self.started.add(ready.node)
        self._latest[ready.node] = ready.state

    def follow_fault(self, event: str, envelope: Envelope) -> None:
        self.taken += 1

    def make_evaluator(self) -> Evaluator:
        addresses = self.plan.addresses
        for name in self._read:
            values = {addresses[n].identity: x[name] for n, x in self._latest.items() if name in x}
            if values:
                is_keyed = self.instance.vars[name].keyed
                self.state[name] = self.state[name].among(values) if is_keyed else values[None]
        self._latest.clear()
        return super().make_evaluator()
