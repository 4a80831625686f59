"""A worker process that executes runs one after another, so that it starts up only once.

It writes an empty line when it is ready. Then it reads requests and writes replies, one JSON
object per line. It exits when its input is closed, even in the middle of a run.
"""

from __future__ import annotations

import contextlib
import gc
import os
import queue
import signal
import sys
import threading
import time
from pathlib import Path

import msgspec

from spectrace.base.data_inputs import record_data
from spectrace.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.base.errors import AssumptionFails
from spectrace.base.source import Source
from spectrace.base.spec_files import is_tla
from spectrace.base.thread_stack import with_deep_stack
from spectrace.report.failures import failure_from
from spectrace.spec.language.model_cache import model_of
from spectrace.spec.typed.model import Model
from spectrace.tools.sweeps.kind import DATA, Row, SweepRun
from spectrace.tools.sweeps.registry import kind_of


def main() -> None:
    """Serves the process that started this one."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    gc.set_threshold(100_000, 5, 100)  # most objects are long-lived, so collect rarely
    replies = os.dup(1)
    devnull = os.open(os.devnull, os.O_WRONLY)
    os.dup2(devnull, 1)  # keep the output of libraries out of the reply stream
    # let the OOM killer pick this process, not the parent that holds the results
    with contextlib.suppress(OSError):
        Path("/proc/self/oom_score_adj").write_text("500", encoding="ascii")
    requests: queue.SimpleQueue[bytes] = queue.SimpleQueue()
    threading.Thread(target=_listen, args=(requests,), daemon=True).start()
    models: dict[str, Model | Path] = {}
    os.write(replies, b"\n")  # ready
    while True:
        request = msgspec.json.decode(requests.get())
        if "text" in request:
            name = request["name"]
            spec = Path(name) if is_tla(name) else model_of(Source(name, request["text"]))
            models[request["source"]] = spec
            continue
        run = msgspec.convert(request, SweepRun)
        row = with_deep_stack(measure_run)(models[run.source], run)
        reply = msgspec.json.encode(row) + b"\n"
        while reply:
            reply = reply[os.write(replies, reply) :]


def _listen(requests: queue.SimpleQueue[bytes]) -> None:
    for line in sys.stdin.buffer:
        requests.put(line)
    os._exit(0)


def measure_run(model: Model | Path, run: SweepRun) -> Row:
    """Executes a run and returns its figures. An exception becomes a verdict."""
    started = time.perf_counter()
    when = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    with record_data() as hashes:
        try:
            figures = kind_of(run.command).measure(model, run)
        except Exception as error:
            figures = _row_for_error(error)
    if hashes:
        figures[DATA] = hashes
    return {**figures, "seconds": time.perf_counter() - started, "started": when}


def _row_for_error(error: Exception) -> Row:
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
