"""The worker process of `spectrace sweep`, which executes one run after another.

A run is one execution of a command such as `check`. pool.py starts these processes and sends each
run as a `Request`; the reply is its *row*, a dict of the verdict and the measurements. A worker
serves many runs, so that it starts up, and parses each spec, only once.
"""

from __future__ import annotations

import gc
import time
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import NamedTuple

import msgspec

from spectrace.core.interface.errors import AssumptionFails
from spectrace.core.interface.files import Source, record_data, spec_files
from spectrace.core.interface.reports import failure_from
from spectrace.core.interface.runtime import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    ignore_interrupts,
    perf_counter,
    volunteer_for_oom_kill,
    with_deep_stack,
)
from spectrace.core.interface.spec import Model
from spectrace.core.interface.spec import model_of_source as model_of
from spectrace.experiments.sweeps.kind import DATA, OMISSIONS, Row, SweepRun
from spectrace.experiments.sweeps.registry import kind_of


class Request(NamedTuple):
    key: str
    run: SweepRun
    spec_name: str
    spec_text: str
    memory: int


def prepare_process() -> None:
    ignore_interrupts()
    gc.set_threshold(100_000, 5, 100)  # most objects are long-lived, so collect rarely
    volunteer_for_oom_kill()  # better a worker than the parent, which holds the results


@with_deep_stack
def work(request: Request) -> bytes:
    """Executes a run, and returns its row as JSON, the form in which it is stored."""
    model = _load(request.spec_name, request.spec_text)
    return msgspec.json.encode(measure_run(model, replace(request.run, max_memory=request.memory)))


@cache
def _load(name: str, text: str) -> Model | Path:
    return Path(name) if spec_files.is_tla(name) else model_of(Source(name, text))


def measure_run(model: Model | Path, run: SweepRun) -> Row:
    """Executes a run and returns its figures. An exception becomes a verdict."""
    started = perf_counter()
    when = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    with record_data(run.folder) as hashes:
        try:
            figures = kind_of(run.command).measure(model, run)
        except Exception as error:
            figures = _row_for_error(error)
    if hashes:
        figures[DATA] = hashes
    return {OMISSIONS: [], **figures, "seconds": perf_counter() - started, "started": when}


def _row_for_error(error: Exception) -> Row:
    """Returns the row of a run that raised: "impossible" if the spec's `assume` excludes it."""
    failure = failure_from(error)
    verdict = "impossible" if isinstance(error, AssumptionFails) else "error"
    limit = None
    if isinstance(error, TimeLimitExceeded | MemoryLimitExceeded | MemoryError):
        verdict = "unknown"
        limit = "time" if isinstance(error, TimeLimitExceeded) else "memory"
    return {
        "verdict": verdict,
        "message": failure.message,
        "stopped_by": limit,
        "exit": int(failure.exit),
    }
