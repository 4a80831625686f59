"""Runs collected tests in a fork of pytest, which spares each mutant the imports and the collection."""

from __future__ import annotations

import json
import os
import select
import signal
import time
import traceback
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass

import pytest
from _pytest.runner import runtestprotocol

from guards.conditions import FLIPS

WAITING_FACTOR = 10  # a test that sleeps is ended after so many times its limit of CPU time


@dataclass
class Run:
    """One run of a test."""

    test: str
    status: str  # "passed", "failed", "skipped", or "stopped" at the time limit or by a crash
    seconds: float  # of CPU time
    reached: list[int]  # the outcomes of conditions, as keys of `FLIPS`


def run_in_fork(
    tests: Sequence[pytest.Item], seconds: float, prepare: Callable[[], None] = lambda: None
) -> Iterator[Run]:
    """Runs tests until one fails. Each may take these seconds of CPU time.

    prepare: is called in the fork, before the first test.
    """
    reader, writer = os.pipe()
    child = os.fork()
    if child == 0:
        try:
            os.setpgid(0, 0)
            prepare()
            _run_tests(tests, seconds, writer)
        except BaseException:
            traceback.print_exc()
        finally:
            os._exit(0)
    os.close(writer)
    try:
        with open(reader, "rb", buffering=0) as pipe:
            for test in tests:
                is_ready = select.select([pipe], [], [], seconds * WAITING_FACTOR)[0]
                line = pipe.readline() if is_ready else b""
                run = Run(**json.loads(line)) if line else Run(test.nodeid, "stopped", seconds, [])
                yield run
                if run.status in ("failed", "stopped"):
                    return
    finally:
        with suppress(ProcessLookupError):
            os.killpg(child, signal.SIGKILL)  # with the processes that its tests have left
        os.waitpid(child, 0)


def _run_tests(tests: Sequence[pytest.Item], seconds: float, pipe: int) -> None:
    """Writes a line for each test to the pipe."""
    flipped = {key: True for key, is_flipped in FLIPS.items() if is_flipped}
    for test, following in zip(tests, [*tests[1:], None], strict=True):
        FLIPS.clear()
        FLIPS.update(flipped)
        signal.setitimer(signal.ITIMER_PROF, seconds)  # its signal ends the process
        started = measure_cpu_time()
        outcomes = {x.outcome for x in runtestprotocol(test, log=False, nextitem=following)}
        status = next(x for x in ("failed", "skipped", "passed") if x in outcomes)
        if status == "failed":
            test.session._setupstate.teardown_exact(None)  # stops the servers of fixtures
        run = Run(test.nodeid, status, round(measure_cpu_time() - started, 3), list(FLIPS))
        os.write(pipe, json.dumps(asdict(run)).encode() + b"\n")
        if status == "failed":
            return


def measure_cpu_time() -> float:
    """The CPU seconds of this process, and of its children that have ended."""
    times = os.times()
    return time.process_time() + times.children_user + times.children_system
