"""A pool of worker processes: assigns runs, and replaces workers that hang or die."""

from __future__ import annotations

import contextlib
import os
import selectors
import signal
import subprocess
import time
from collections import deque
from collections.abc import Generator, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

import msgspec

from spectrace.base.errors import UsageError
from spectrace.base.exits import Exit
from spectrace.base.python_process import python_command
from spectrace.engines.native.searching.memory import available_memory
from spectrace.tools.sweeps.kind import Row, SweepRun
from spectrace.tools.sweeps.modules import SweptSpec

# A worker imports modules from the sys.path of this process, never from the working directory.
WORKER = """
from spectrace.tools.sweeps.worker import main
main()
"""
GRACE = 10.0  # a worker is killed this many seconds after 1.1 times the time limit of its run
POLL_INTERVAL = 0.5  # seconds between checks of the time limits
MEMORY_SHARE = 0.8  # fraction of the free memory shared among runs without a limit of their own
Task = tuple[str, SweepRun]  # the key of a run, and the run
FinishedRun = tuple[str, SweepRun, Row]  # a task with its measurements


@dataclass(eq=False)
class WorkerProcess:
    """A worker process."""

    process: subprocess.Popen[bytes]
    ready: bool = False  # has it reported that it is ready for requests?
    sent_specs: set[str] = field(default_factory=set)  # hashes of the specs already sent to it
    # Its current run, assigned at the time `since`.
    task: Task | None = None
    since: float = 0.0
    # The part of its reply that has been read so far.
    data: bytes = b""

    def send(self, message: Any) -> None:
        """Sends a message. If the process is dead, the next read finds that out."""
        assert self.process.stdin
        with contextlib.suppress(BrokenPipeError):
            self.process.stdin.write(msgspec.json.encode(message) + b"\n")
            self.process.stdin.flush()

    def kill(self) -> None:
        """Kills the process and its children."""
        with contextlib.suppress(ProcessLookupError, PermissionError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()
        for pipe in (self.process.stdin, self.process.stdout):
            assert pipe
            with contextlib.suppress(BrokenPipeError):
                pipe.close()


class WorkerPool:
    """Runs tasks in `jobs` worker processes."""

    def __init__(self, jobs: int, models: Mapping[str, SweptSpec]) -> None:
        self.jobs = jobs
        self.models = models
        self.memory = int(available_memory() * MEMORY_SHARE / jobs)
        self.selector = selectors.DefaultSelector()
        self.workers: list[WorkerProcess] = []

    def run(self, tasks: Iterable[Task]) -> Generator[FinishedRun]:
        """Yields each run with its measurements, in order of completion."""
        waiting = deque(tasks)
        try:
            while waiting or any(w.task for w in self.workers):
                unfinished = len(waiting) + sum(w.task is not None for w in self.workers)
                while len(self.workers) < min(self.jobs, unfinished):
                    self._start()
                for worker in self.workers:
                    if waiting and worker.ready and not worker.task:
                        self._assign(worker, waiting.popleft())
                for event, _ in self.selector.select(POLL_INTERVAL):
                    yield from self._read(event.data)
                for worker in list(self.workers):
                    yield from self._check_time(worker)
        finally:
            for worker in self.workers:
                worker.kill()
            self.selector.close()

    def _start(self) -> None:
        command = python_command(WORKER)
        stderr = None if os.environ.get("SPECTRACE_DEBUG") else subprocess.DEVNULL
        process = subprocess.Popen(
            command,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=stderr,
            start_new_session=True,
        )
        worker = WorkerProcess(process)
        self.workers.append(worker)
        assert process.stdout
        self.selector.register(process.stdout, selectors.EVENT_READ, worker)

    def _assign(self, worker: WorkerProcess, task: Task) -> None:
        worker.task = task
        worker.since = time.monotonic()
        run = task[1]
        if run.source not in worker.sent_specs:
            source = self.models[run.source].source
            worker.send({"source": run.source, "name": source.name, "text": source.text})
            worker.sent_specs.add(run.source)
        worker.send(replace(run, max_memory=run.max_memory or self.memory))

    def _read(self, worker: WorkerProcess) -> Iterator[FinishedRun]:
        """Reads from a worker, and yields the result if its run has finished."""
        assert worker.process.stdout
        data = os.read(worker.process.stdout.fileno(), 1 << 16)
        worker.data += data
        if data and not worker.ready:
            worker.ready = True
            worker.data = b""
        elif worker.data.endswith(b"\n") and worker.task:
            key, run = worker.task
            worker.task = None
            reply = msgspec.json.decode(worker.data)
            worker.data = b""
            yield key, run, reply
        elif not data:
            yield from self._remove(worker, timed_out=False)

    def _check_time(self, worker: WorkerProcess) -> Iterator[FinishedRun]:
        """Ends a worker whose run exceeds its time limit."""
        limit = worker.task[1].time_limit if worker.task else None
        if limit is not None and time.monotonic() - worker.since > limit * 1.1 + GRACE:
            yield from self._remove(worker, timed_out=True)

    def _remove(self, worker: WorkerProcess, timed_out: bool) -> Iterator[FinishedRun]:
        """Removes a worker that died or hangs, and yields its run as failed."""
        assert worker.process.stdout
        self.selector.unregister(worker.process.stdout)
        self.workers.remove(worker)
        worker.kill()
        if not worker.ready:
            raise UsageError(
                f"a worker process cannot start: {_describe_exit(worker)}",
                "SPECTRACE_DEBUG=1 shows why",
            )
        if worker.task:
            if timed_out:
                reason = "it did not end at the time limit"
            else:
                reason = f"its process ended: {_describe_exit(worker)}"
            key, run = worker.task
            seconds = time.monotonic() - worker.since
            yield key, run, make_failure_row(seconds, timed_out, reason)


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


def _describe_exit(worker: WorkerProcess) -> str:
    code = worker.process.returncode
    if code == -signal.SIGKILL:
        return "killed, perhaps because it ran out of memory"
    return signal.Signals(-code).name if code < 0 else f"exit code {code}"
