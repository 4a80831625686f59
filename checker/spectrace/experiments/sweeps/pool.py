"""Executes the runs of `spectrace sweep` in parallel, in local worker processes (worker.py).

A run is one execution of a command such as `check`, and its result is a `Row`, a dict of its
verdict and measurements. A run whose worker hangs or dies still gets a row, with the verdict
"unknown" or "crashed", so the sweep goes on. Unless a run has a memory limit of its own, the
workers share the available memory equally.
"""

from __future__ import annotations

import math
from collections.abc import Generator, Iterable, Mapping
from contextlib import closing

import msgspec

from spectrace.core.interface.errors import Exit
from spectrace.core.interface.runtime import NoResult, available_memory, run_in_workers
from spectrace.core.interface.search import choose_budget
from spectrace.experiments.sweeps.kind import Row, SweepRun
from spectrace.experiments.sweeps.modules import SweptSpec
from spectrace.experiments.sweeps.worker import Request

# The Python source with which a worker starts. It imports modules from the sys.path of this
# process, never from the working directory.
WORKER = """
from spectrace.experiments.sweeps.worker import prepare_process, work
prepare_process()
"""
GRACE = 10.0  # a worker is killed this many seconds after 1.1 times the time limit of its run
Task = tuple[str, SweepRun]  # the key of a run, and the run
FinishedRun = tuple[str, SweepRun, Row]  # a task with its measurements


class WorkerPool:
    """Runs tasks in `jobs` worker processes. models: the specs, by the `source` hash of a run."""

    def __init__(self, jobs: int, models: Mapping[str, SweptSpec]) -> None:
        self.jobs = jobs
        self.models = models
        self.memory = choose_budget(available_memory() // jobs)

    def run(self, tasks: Iterable[Task]) -> Generator[FinishedRun]:
        """Yields each run with its measurements, in order of completion."""
        requests = (self._make_request(key, run) for key, run in tasks)
        replies: Generator[tuple[Request, bytes | NoResult]]
        replies = run_in_workers(WORKER, requests, self.jobs, timeout=_choose_timeout)
        with closing(replies):
            for request, reply in replies:
                yield request.key, request.run, _read_reply(reply)

    def _make_request(self, key: str, run: SweepRun) -> Request:
        source = self.models[run.source].source
        return Request(key, run, source.name, source.text, run.max_memory or self.memory)


def _choose_timeout(request: Request) -> float:
    limit = request.run.time_limit
    return math.inf if limit is None else limit * 1.1 + GRACE


def _read_reply(reply: bytes | NoResult) -> Row:
    if isinstance(reply, bytes):
        return msgspec.json.decode(reply, type=dict)
    if reply.is_late:
        return make_failure_row(reply.seconds, True, "it did not end at the time limit")
    reason = reply.exception or f"its process ended: {reply.death}"
    return make_failure_row(reply.seconds, False, reason)


def make_failure_row(seconds: float, timed_out: bool, why: str) -> Row:
    """The row stored for a run that has no result."""
    verdict, code = ("unknown", Exit.UNKNOWN) if timed_out else ("crashed", Exit.BUG)
    stopped_by = "time" if timed_out else None
    return {
        "seconds": seconds,
        "started": None,
        "stopped_by": stopped_by,
        "verdict": verdict,
        "message": why,
        "exit": int(code),
    }
