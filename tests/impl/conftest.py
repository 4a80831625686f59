"""The fixture `simulate`, which runs a spec as a simulated cluster."""

from __future__ import annotations

from typing import Any

import pytest
from shipped import load

from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.simulation.faults import parse_faults
from spectrace_impl.runtime.simulation.shadow import Shadow
from spectrace_impl.runtime.simulation.simulator import Simulator

ALL_FAULTS = "crash=1,partition=2,loss,duplicate,drift,delay"


@pytest.fixture(scope="session")
def simulate() -> Any:
    """simulate(spec, instance, seed, faults, seconds, nodes, sizes, clients) → (outcome, recorded
    bytes, the simulation).
    """

    def run(
        spec: str,
        instance: str | None = None,
        seed: int = 0,
        faults: str = ALL_FAULTS,
        seconds: float = 5,
        nodes: int | None = None,
        sizes: dict[str, Any] | None = None,
        clients: int = 0,
    ) -> Any:
        plan = make_plan(load(spec), instance, nodes, sizes)
        lines: list[bytes] = []
        simulation = Simulator(
            plan, seed, parse_faults(faults), Recorder(plan, lines.append), Shadow(plan), clients
        )
        return simulation.run(seconds), b"".join(lines), simulation

    return run
