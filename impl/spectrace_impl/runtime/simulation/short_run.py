"""A timed run of a few steps, with extreme delays and frequent faults.

The checker's walks know neither clients nor times. So they miss a reply that is not linearizable,
and their counterexamples may all break a stated timer. Short runs look for such flaws: in each,
some links, messages and actions without a stated timer are far slower than the others.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Hashable, Sequence
from dataclasses import replace
from typing import Any

from spectrace_impl.records.faults import read_budgets
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.plan import Envelope
from spectrace_impl.runtime.simulation.faults import INTERVALS
from spectrace_impl.runtime.simulation.simulator import SimulatedNode, Simulator
from spectrace_impl.runtime.simulation.transport import SimulatedNetwork

PACES = (0.03, 0.03, 0.03, 1, 30, 30)  # factors for the delays
STYLES = ("links", "messages", "broadcasts")  # of which some are slow in a run
LAG_CHANCE = 0.3  # for each broadcast
LAG = (10, 40)  # times the mean delay
FAULT_SECONDS = (0.03, 0.2, 1, 5)  # the mean time between two crashes or partitions


class SkewedNetwork(SimulatedNetwork):
    """`ShortRun` sets the attributes."""

    max_delay: float
    style: str
    paces: defaultdict[Hashable, float]
    lagging: Sequence[Envelope] = ()

    def draw_default_delay(self) -> float:
        """That of clients."""
        return super().draw_default_delay() * min(1, self.paces["clients"])

    def delay(self, envelope: Envelope) -> float:
        usual = super().draw_default_delay()
        if self.style == "broadcasts":
            mean = self.cluster.faults.delay
            lag = mean * self.rng.uniform(*LAG) if envelope in self.lagging else 0
            return min(self.max_delay, usual / 3 + lag)
        link = envelope.message, envelope.source, envelope.target
        pace = self.paces[link if self.style == "links" else envelope.id]
        return min(self.max_delay, usual * pace)

    def _is_target(self, kind: str, message: str) -> bool:
        return True


class BiasedRun(Simulator):
    """The timed run once more, but with the extreme and stored values that uniform draws miss."""

    is_hunting = True


class ShortRun(Simulator):
    make_network = SkewedNetwork
    network: SkewedNetwork
    is_hunting = True

    def play(self, duration: float, max_steps: int, max_delay: float | None) -> None:
        """max_delay: the seconds that a message may take, or None for any time."""
        network = self.network
        network.max_delay = duration if max_delay is None else max_delay
        network.paces = self._paces = defaultdict[Hashable, float](lambda: self.rng.choice(PACES))
        network.style = self.rng.choice([*STYLES, *["broadcasts"] * 5 * bool(self.callers)])
        kinds = [x for x in (*INTERVALS, "outage") if getattr(self.faults, x)]
        self.faults = replace(self.faults, **{x: self.rng.choice(FAULT_SECONDS) for x in kinds})
        declared = read_budgets(self.plan.nodes.instance)
        self._crashes = {fault.target: n for fault, n in declared.items() if fault.kind == "crash"}
        self._breaks = sum(n for fault, n in declared.items() if fault.kind == "disconnect") or -1
        network.budgets = self.faults.select_budgets(declared, self.plan.network)
        self._play(0.0)
        self.advance_until(duration, max_steps)
        self.finish()

    def _complete(self, node: SimulatedNode, ready: Ready, send: bool = True) -> None:
        """If a broadcast reaches only one node in time, a request can overtake a half-done one."""
        if len(ready.send) > 1 and self.rng.random() < LAG_CHANCE:
            self.network.lagging = self.rng.sample(ready.send, len(ready.send) - 1)
        super()._complete(node, ready, send)

    def _draw_delay(self, node: SimulatedNode, name: str, *arguments: Any) -> float:
        timer = self.plan.protocol.timer(name)
        if timer.is_stated:
            return super()._draw_delay(node, name, *arguments)
        return self.rng.expovariate(1 / timer.low) * self._paces[node.address.name, name]

    def sync_time(self, node: SimulatedNode) -> float:
        return super().sync_time(node) if self.now else 0.0  # all start before the first step

    def crash(self, node: SimulatedNode) -> None:
        """Keeps to the budget, if the instance has one."""
        process = node.address.process
        if self._crashes.setdefault(process, -1):
            self._crashes[process] -= 1
            super().crash(node)

    def may_disconnect(self) -> bool:
        """Likewise."""
        has_budget = self._breaks != 0
        self._breaks -= has_budget
        return has_budget
