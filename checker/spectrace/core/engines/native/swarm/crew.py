"""A pool of threads for swarm walks, the random search for deep bugs (__init__.py).

A task is a series of walks (hunt.py) or an attempt to shorten a counterexample (shortening.py). It
borrows a *walker*, which has the buffers that one thread needs to run the machine code of the spec
(the *space*). Tasks run in short slices, so that they can be paused and cancelled. Meanwhile the
calling thread has the code optimised.

Results are delivered in the order of the tasks, so they do not depend on the number of threads.
"""

from __future__ import annotations

import math
import threading
import time
from collections import deque
from collections.abc import Callable, Generator, Iterable
from concurrent.futures import Future, wait
from dataclasses import dataclass, field
from itertools import islice

from spectrace.core.base.exits import StopCause
from spectrace.core.base.threads import start_pool
from spectrace.core.engines.native.searching.halt import HaltFlag
from spectrace.core.engines.native.swarm.space import StateSpace
from spectrace.core.engines.native.swarm.walker import Walker, WalkSettings

TASKS_PER_THREAD = 16  # that may be begun before an earlier one has ended
POLL_SECONDS = 0.1


@dataclass(frozen=True)
class Pace:
    """How fast walks may go, and for how long."""

    threads: int = 1
    end: float | None = None
    """The time limit, as a time of `perf_counter`."""
    pause: Callable[[], None] = lambda: None
    """A function that each thread calls between two slices of work. It may block."""
    halt: HaltFlag = field(default_factory=HaltFlag)
    """The flag that Ctrl-C and the time limit set. Machine code polls it, in `cell[0]`."""

    @property
    def stopped_by(self) -> StopCause | None:
        """Returns INTERRUPT or TIME once the halt flag is set, and otherwise None."""
        if self.halt.interrupted:
            return StopCause.INTERRUPT
        return StopCause.TIME if self.halt.cell[0] else None


class Crew:
    """The threads and walkers for one space.

    Use only one crew at a time, and only within the `with` block of the pace's halt flag.

    max_seconds: the CPU time for which tasks may run.
    """

    def __init__(
        self, space: StateSpace, settings: WalkSettings, pace: Pace, max_seconds: float = math.inf
    ) -> None:
        self.space = space
        self.settings = settings
        self.pace = pace
        self._cpu_end = time.process_time() + max_seconds
        self._threads = pace.threads if space.is_parallel else 1
        self._idle: list[Walker] = []
        self._cancelled = threading.Event()
        space.release()  # frees what the walkers of the previous crew had borrowed

    def may_continue(self) -> bool:
        """Returns whether a task should run its next slice. Blocks while the walks are paused."""
        self.pace.pause()
        return not self._cancelled.is_set() and time.process_time() < self._cpu_end

    def map[T, R](self, work: Callable[[Walker, T], R], tasks: Iterable[T]) -> Generator[R]:
        """Yields the result of each task, in order. Closing the generator cancels the others."""
        remaining = iter(tasks)
        pending: deque[Future[R]] = deque()
        window = 1 if self._threads == 1 else self._threads * TASKS_PER_THREAD
        pool = start_pool(self._threads)
        self._cancelled.clear()
        try:
            while True:
                self._tend()
                for task in islice(remaining, window - len(pending)):
                    pending.append(pool.submit(self._run, work, task))
                if not pending:
                    return
                if wait([pending[0]], POLL_SECONDS).done:
                    yield pending.popleft().result()
        finally:
            self._cancelled.set()
            pool.shutdown(cancel_futures=True)

    def _tend(self) -> None:
        """Lets the space optimise its code, and has the halt flag stop that new code too."""
        if not self.pace.stopped_by:
            self.space.optimise()
        self.pace.halt.others = set(self.space.halts)

    def _run[T, R](self, work: Callable[[Walker, T], R], task: T) -> R:
        try:
            walker = self._idle.pop()
        except IndexError:
            walker = Walker(self.space, self.settings, self.pace.halt.cell)
        started = time.thread_time()
        try:
            return work(walker, task)
        finally:
            self.space.seconds += time.thread_time() - started
            self._idle.append(walker)
