"""Executes the runs of a sweep on a Ray cluster, with the same interface as `pool.Pool`."""

from __future__ import annotations

import os
from collections.abc import Generator, Iterable, Mapping
from dataclasses import replace

from spectrace.checker.core.model import Model
from spectrace.checker.distributed.calls import Call, Calls, Failure
from spectrace.checker.distributed.cluster import Cluster
from spectrace.checker.distributed.sent import packed, unpacked
from spectrace.checker.engines.native.searching.memory import available_memory
from spectrace.checker.sweeps.kind import Row, Run
from spectrace.checker.sweeps.pool import MEMORY_SHARE, Task, failed
from spectrace.checker.sweeps.store import machine
from spectrace.checker.sweeps.worker import measured
from spectrace.checker.thread_stack import with_deep_stack


class RemotePool:
    """Runs tasks on a cluster.  jobs: how many at a time (default: one for each processor)."""

    def __init__(self, cluster: Cluster, models: Mapping[str, Model], jobs: int | None) -> None:
        self.cluster, self.jobs = cluster, jobs
        self.models = {source: cluster.ray.put(packed(model)) for source, model in models.items()}

    def run(self, tasks: Iterable[Task]) -> Generator[tuple[str, Run, Row]]:
        """Yields each run with its measurements, in order of completion."""
        calls = [Call((key, run), _measured, (self.models[run.source], run), run.time_limit) for key, run in tasks]
        for (key, run), found in Calls(self.cluster, self.jobs or self.cluster.threads).results(calls):
            yield key, run, failed(found.seconds, found.late, found.why) if isinstance(found, Failure) else found


@with_deep_stack
def _measured(model: bytes, run: Run) -> Row:
    memory = run.max_memory or int(available_memory() * MEMORY_SHARE / (os.cpu_count() or 1))
    return {**measured(unpacked(model), replace(run, max_memory=memory)), "machine": machine()}


__all__ = ["RemotePool"]
