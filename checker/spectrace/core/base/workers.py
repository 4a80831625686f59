"""Runs a function on many items in worker processes, and replaces workers that hang or die.

A worker is usually a fork, which inherits the function and all that it refers to. Items and results
are pickled. A worker sends None when it is ready, and then one result for each item that it gets.

Solver queries, the parts of an audit and the runs of a sweep use this. Unlike a thread, a process
can be killed when its item takes too long or too much memory. That item then gets a `NoResult`, and
the others go on.
"""

from __future__ import annotations

import math
import os
import subprocess
import sys
from collections import deque
from collections.abc import Callable, Generator, Iterable, Sequence
from contextlib import suppress
from multiprocessing.connection import Connection, Pipe, wait
from typing import Any, NamedTuple, NoReturn

from spectrace.core.base.children import GRACE_SECONDS, POLL_SECONDS, fork_helper
from spectrace.core.base.children import can_fork as can_fork
from spectrace.core.base.exits import UsageError
from spectrace.core.base.python_process import python_command
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.forks import kill_fork
from spectrace.core.system.processes import ProcessTree, name_cause_of_death

# Is appended to a program that defines `work`. Its arguments are the pipe and the parent's id.
SERVE = """
from spectrace.core.base.children import end_with_parent
from spectrace.core.base.workers import Connection, serve
end_with_parent(int(sys.argv[2]))
serve(work, Connection(int(sys.argv[1])))
"""


class NoResult(NamedTuple):
    """Stands for the result of an item whose worker has raised, has died or was too late.

    seconds: how long the item ran before its worker died or was killed; 0 in the other cases.
    exception: the class and message of what the function has raised.
    death: the cause of the worker's death, in words. Exceeding `memory` is a death too.
    is_lost: a signal has caused the death, or the cause is unknown. So another try may succeed.
    """

    seconds: float = 0.0
    exception: str | None = None
    death: str | None = None
    is_lost: bool = False

    @property
    def is_late(self) -> bool:
        return not (self.exception or self.death)


def run_forked[R](tasks: Sequence[Callable[[], R]], processes: int, end: float | None) -> list[R]:
    """Runs the tasks in forked workers, and returns their results in order.

    A task whose worker raises, dies or outlasts `end` runs again in this process.
    """
    if processes < 2:
        return [task() for task in tasks]
    results = dict(run_in_workers(lambda i: tasks[i](), range(len(tasks)), processes, end=end))
    ordered = sorted(results.items())
    return [tasks[i]() if isinstance(result, NoResult) else result for i, result in ordered]


def run_in_workers[T, R](
    work: Callable[[T], R] | str,
    items: Iterable[T],
    jobs: int,
    *,
    timeout: Callable[[T], float] = lambda _: math.inf,
    end: float | None = None,
    memory: int | None = None,
    retries: bool = False,
) -> Generator[tuple[T, R | NoResult]]:
    """Yields each item with its result as it arrives, using up to `jobs` workers.

    If forking is not possible, this process does the work itself, without `timeout` or `memory`.

    work: the function; or a program that defines `work`, which then runs in new interpreters.
    timeout: the seconds after which the worker of an item is killed.
    end: the time of `perf_counter` after which no item begins. Running ones get GRACE_SECONDS more.
    memory: the bytes by which each fork may grow.
    retries: an item whose worker is lost runs once more. It gets a new worker, since it may have
        crashed the first, or have taken all memory.
    """
    end = math.inf if end is None else end
    waiting = deque(items)
    workers: list[_Worker] = []
    retried: list[T] = []
    try:
        while waiting or any(worker.is_busy for worker in workers):
            idle = [worker for worker in workers if not worker.is_busy]
            if waiting and perf_counter() > end:
                yield waiting.popleft(), NoResult()
            elif waiting and idle:
                item = waiting.popleft()
                idle[0].send(item, timeout(item))
            elif waiting and len(workers) < jobs:
                try:
                    workers.append(_Worker(work, memory))
                # No worker can be started, so this process does the next item itself. It cannot do
                # that for a program, which is only text.
                except OSError:
                    if isinstance(work, str):
                        raise
                    item = waiting.popleft()
                    yield item, work(item)
            else:
                busy = [worker for worker in workers if worker.is_busy]
                wait([worker.pipe for worker in busy], POLL_SECONDS)
                for worker in busy:
                    for item, result in worker.receive(end + GRACE_SECONDS):
                        is_lost = isinstance(result, NoResult) and result.is_lost
                        if retries and is_lost and item not in retried:
                            retried.append(item)
                            waiting.append(item)
                        else:
                            yield item, result
                workers = [worker for worker in workers if not worker.pipe.closed]
    finally:
        for worker in workers:
            worker.kill()


class _Worker:
    """One worker process and the pipe to it. Raises OSError if it cannot be started."""

    def __init__(self, work: Callable[[Any], object] | str, memory: int | None) -> None:
        self.is_busy = self._is_ready = False
        self._interpreter = None
        self.pipe, theirs = Pipe()
        with theirs:
            if isinstance(work, str):
                self._interpreter = _spawn(work, theirs)
            else:
                self._pid = _fork(work, theirs, memory)

    def send(self, item: Any, timeout: float) -> None:
        self.is_busy = True
        self._item = item
        self._timeout = timeout
        self._since = perf_counter()
        with suppress(OSError):  # `receive` finds out that it has died
            self.pipe.send(item)

    def receive(self, end: float) -> list[tuple[Any, Any]]:
        """Returns `[(item, result)]` if the item is finished or given up, else `[]`."""
        now = perf_counter()
        seconds = now - self._since
        try:
            if self.pipe.poll():
                result = self.pipe.recv()
                # The first message only says that the worker has started. The timeout counts from
                # it.
                if not self._is_ready:
                    self._is_ready = True
                    self._since = now
                    return []
            elif now > end or (self._is_ready and seconds > self._timeout):
                self.kill()
                result = NoResult(seconds)
            else:
                return []
        except EOFError, OSError:
            code = self.kill()
            result = NoResult(seconds, death=name_cause_of_death(code), is_lost=code <= 0)
            if self._interpreter and not self._is_ready:
                text = f"a worker process cannot start: {result.death}"
                raise UsageError(text, "SPECTRACE_DEBUG=1 shows why") from None
        self.is_busy = False
        return [(self._item, result)]

    def kill(self) -> int:
        """Ends the process, and returns its exit code."""
        if self.pipe.closed:
            return 0
        self.pipe.close()
        return self._interpreter.stop() if self._interpreter else kill_fork(self._pid)


def _spawn(program: str, pipe: Connection) -> ProcessTree:
    return ProcessTree(
        python_command(program + SERVE, str(pipe.fileno()), str(os.getpid())),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=None if os.environ.get("SPECTRACE_DEBUG") else subprocess.DEVNULL,
        pass_fds=[pipe.fileno()],
    )


def _fork(work: Callable[[Any], object], pipe: Connection, memory: int | None) -> int:
    def run() -> None:
        sys.stderr = open(os.devnull, "w")  # noqa: SIM115  the parent gives the warnings
        serve(work, pipe)

    return fork_helper(run, memory)


def serve(work: Callable[[Any], object], pipe: Connection) -> NoReturn:
    """Runs the loop of a worker."""
    pipe.send(None)
    while True:
        item = pipe.recv()
        try:
            pipe.send(work(item))
        except Exception as error:
            pipe.send(NoResult(exception=f"{type(error).__name__}: {error}"))
