"""Executes the runs of `spectrace sweep --ray` on a Ray cluster.

A run is one execution of a command such as `check`, and its result is a `Row` of measurements.
`RemotePool` has the same interface as the local `WorkerPool` (pool.py). Each spec is put into Ray's
object store once, for all its runs. A row names the machine that measured it, and a run that is
lost or late still gets one.
"""

from __future__ import annotations

import os
from collections.abc import Generator, Iterable, Mapping
from dataclasses import replace

from spectrace.core.interface.runtime import available_memory, with_deep_stack
from spectrace.core.interface.search import choose_budget
from spectrace.core.interface.spec import Model
from spectrace.distributed.calls import CallFailure, CallPool, RemoteCall
from spectrace.distributed.cluster import RayCluster
from spectrace.distributed.serialization import deserialize, serialize
from spectrace.experiments.sweeps.kind import Row, SweepRun
from spectrace.experiments.sweeps.modules import SweptSpec
from spectrace.experiments.sweeps.pool import Task, make_failure_row
from spectrace.experiments.sweeps.store import describe_machine
from spectrace.experiments.sweeps.worker import measure_run


class RemotePool:
    """Runs tasks on a cluster. jobs: how many at a time (default: one for each processor)."""

    def __init__(
        self, cluster: RayCluster, models: Mapping[str, SweptSpec], jobs: int | None
    ) -> None:
        self.cluster = cluster
        self.jobs = jobs
        self.models = {
            source: cluster.ray.put(serialize(model if isinstance(model, Model) else model.path))
            for source, model in models.items()
        }

    def run(self, tasks: Iterable[Task]) -> Generator[tuple[str, SweepRun, Row]]:
        """Yields each run with its measurements, in order of completion."""
        calls = [
            RemoteCall(
                (key, run), _measure_remotely, (self.models[run.source], run), run.time_limit
            )
            for key, run in tasks
        ]
        pool = CallPool(self.cluster, self.jobs or self.cluster.threads)
        for (key, run), reply in pool.results(calls):
            if isinstance(reply, CallFailure):
                yield key, run, make_failure_row(reply.seconds, reply.late, reply.why)
            else:
                yield key, run, reply


@with_deep_stack
def _measure_remotely(model: bytes, run: SweepRun) -> Row:
    memory = run.max_memory or choose_budget(available_memory() // (os.cpu_count() or 1))
    return {
        **measure_run(deserialize(model), replace(run, max_memory=memory)),
        "machine": describe_machine(),
    }
