"""Schedules the portfolio of a long check: shares time and memory among its methods.

    search ── progress ──> Scheduler.watch ──> the user's callback
                             ├─ random walks      a child process    background_walks.py
                             ├─ early liveness    in this thread     early_liveness.py
                             └─ two rivals        a process each     spec/rival.py

SHARES says when each method starts, and how much CPU time it earns as the search goes on. A child
process (child.py) asks for each slice of time, so it waits while it is ahead of its share.

The search comes first where memory is short: once all processes exceed the limit, the largest child
is evicted, and starts again when there is room. A search that moves to disk leaves that room.

A method ends the search by raising `SearchAbandoned` from `watch`. The engines take that for
Ctrl-C, so they save their levels and return their counts, and `Scheduler.cause` says which method
it was.
"""

from __future__ import annotations

import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from enum import StrEnum
from math import inf
from typing import Any, NamedTuple, Self

from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.limits import MEMORY_LEFT, PROGRAM_BYTES, THREADS_LEFT, Limits, Progress
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.cores import count_cores
from spectrace.core.system.memory import available_memory, memory_in_use
from spectrace.core.system.signals import heeding_interrupts


class Method(StrEnum):
    """The values are the names in the progress line."""

    WALKS = "walks"
    LIVENESS = "liveness"
    DIAGRAMS = "diagrams"
    REDUCTION = "reduction"


class Share(NamedTuple):
    """The CPU time of a method, as a fraction of that of the search."""

    start: float
    """The seconds of the search before the method may start."""
    first: float
    until: float = inf
    """After so many seconds, the fraction is `later`."""
    later: float = 0.0

    def earn(self, seconds: float) -> float:
        early = min(seconds, self.until)
        return self.first * early + self.later * (seconds - early)


# A search that wins must be at most a third slower for its rivals. Their shares add up to less,
# since they also compete with it for the caches, and overrun a slice while they compile.
SHARES = {
    Method.WALKS: Share(start=2.0, first=0.2, until=35.0, later=0.05),
    Method.LIVENESS: Share(start=5.0, first=0.15),
    Method.DIAGRAMS: Share(start=2.5, first=0.14),
    Method.REDUCTION: Share(start=2.5, first=0.12),
}
RIVALS = (Method.DIAGRAMS, Method.REDUCTION)
CHILD_BYTES = 64 << 20  # the room that a child needs to start
# A search on disk leaves each child so many bytes, or this share of its budget if that is more.
RESERVED_BYTES = 128 << 20
RESERVED_SHARE = 0.05
MAX_RESERVED_SHARE = 0.75  # for all of them
RETRY_GROWTH = 1.5  # an evicted child starts again once it has this many times the room
DIED = "a process died beside the search"
WAIT_SECONDS = 0.05  # between two looks at the others


class SearchAbandoned(KeyboardInterrupt):
    """Ends a search that the method `cause` has made needless."""

    def __init__(self, cause: Method) -> None:
        super().__init__()
        self.cause = cause


class Stopwatch:
    def __init__(self) -> None:
        self._started = perf_counter()
        self._cpu_started = time.process_time()

    @property
    def real(self) -> float:
        return perf_counter() - self._started

    @property
    def cpu(self) -> float:
        return time.process_time() - self._cpu_started

    @property
    def elapsed(self) -> float:
        """The lesser of real time and CPU time.

        On a busy machine the clock would overrate the work, and with threads the CPU time would.
        """
        return min(self.real, self.cpu)


class Account:
    """What the scheduler knows of a worker.

    allowance: returns the CPU seconds that it may have used in all.
    on_message: gets what the child sends, in the thread of the search.
    """

    def __init__(
        self, method: Method, allowance: Callable[[], float], on_message: Callable[[str, Any], None]
    ) -> None:
        self.method = method
        self.allowance = allowance
        self.on_message = on_message
        self.seconds = 0.0  # of CPU time
        self.memory = 0
        self.evicted_at = 0  # the most memory that it has had to give up
        self.deaths: list[str] = []  # how its processes have crashed, or were killed by others
        self.is_running = False
        self.has_given_up = False  # it then gets another try if the search stops too
        self.done = threading.Event()

    @property
    def has_left(self) -> bool:
        return self.has_given_up or self.done.is_set()

    def join(self) -> None:
        """Returns once its process has ended, which `done` brings about."""


class Scheduler:
    """A context around one search, which must use `watch` as its progress callback."""

    def __init__(self, limits: Limits, report: Callable[[Progress], None] | None) -> None:
        self.clock = Stopwatch()
        self.progress = Progress(0, 0, 0, 0, 0.0, 0)  # the last counts of the search
        self.found = ""  # what the walks have found, for the progress line
        self.cause: Method | StopCause | None = None  # who has ended the search, if not itself
        self.has_stopped = False  # has the search run out of room, so that others may have it all?
        self.has_spare_cores = False  # does each rival get a core instead of a share?
        self.watchers: list[Callable[[Progress], None]] = []
        self.planned: set[Method] = set()  # those that have a child, or may get one
        self.children: list[Account] = []
        self.messages: deque[tuple[Account, str, Any]] = deque()
        self.lock = threading.RLock()  # for the states and the memory of the children
        self._report = report
        self.polls: list[Callable[[], None]] = []
        self._shown: tuple[str, ...] = ()
        self._max_memory = limits.max_memory
        self._uncounted = memory_in_use() + PROGRAM_BYTES  # the program comes on top of the limit
        self._cleanup = ExitStack()

    def __enter__(self) -> Self:
        self._cleanup.callback(THREADS_LEFT.reset, THREADS_LEFT.set(self.leave_threads))
        self._cleanup.callback(MEMORY_LEFT.reset, MEMORY_LEFT.set(self.leave_memory))
        return self

    def __exit__(self, *_: object) -> None:
        self._cleanup.close()
        stop_children(self.children)

    # ── in the thread of the search ──

    def watch(self, progress: Progress) -> None:
        """Gives each method its turn. Raises SearchAbandoned."""
        if not progress.note:
            self.progress = progress
        with self._noting_cause():
            self.deliver()
            self.report(progress)
            for watcher in self.watchers:
                watcher(progress)
        self.poll()

    def poll(self) -> None:
        """Takes the place of `watch` in the search for cycles, which reports no progress."""
        with self._noting_cause():
            self._catch_up()
            for poll in self.polls:
                poll()

    def _catch_up(self) -> None:
        self.deliver()
        if self._list_running() != self._shown:
            self.report(self.progress)

    @contextmanager
    def polling(self, poll: Callable[[], None]) -> Iterator[None]:
        """Calls a function whenever the search in this block calls `watch` or `poll`."""
        self.polls.append(poll)
        try:
            yield
        finally:
            self.polls.remove(poll)

    @contextmanager
    def _noting_cause(self) -> Iterator[None]:
        try:
            yield
        except SearchAbandoned as stop:
            self.cause = stop.cause
            raise

    def report(self, progress: Progress, *also_running: Method) -> None:
        self._shown = (*self._list_running(), *also_running)
        if self._report:
            self._report(replace(progress, found=self.found, methods=tuple(map(str, self._shown))))

    def announce(self, note: str) -> None:
        self.report(Progress(0, 0, 0, 0, 0.0, 0, note=note))

    def _list_running(self) -> tuple[Method, ...]:
        running = {child.method for child in self.children if child.is_running}
        return tuple(method for method in reversed(Method) if method in running)

    def deliver(self) -> None:
        """Passes on the messages that have come from the children."""
        while self.messages:
            child, kind, content = self.messages.popleft()
            child.on_message(kind, content)

    def wait(
        self, children: Sequence[Account], end: float | None, until: Callable[[], object] = bool
    ) -> None:
        """Pauses the search while one of the children can go on, or until something is true."""
        with heeding_interrupts():
            while True:
                self._catch_up()  # which may raise an allowance
                with self.lock:
                    is_busy = any(map(self.may_run, children)) or bool(self.messages)
                if until() or not is_busy or perf_counter() > (end or inf):
                    return
                time.sleep(WAIT_SECONDS)

    def describe_deaths(self) -> list[str]:
        return [f"{DIED}: {each.method}, {why}" for each in self.children for why in each.deaths]

    def leave_threads(self, threads: int) -> int:
        """Returns how many of its threads the search may use now."""
        rivals = sum(method in RIVALS for method in self._list_running())
        if rivals and self.has_spare_cores:
            return min(threads, count_cores() - rivals)
        return threads

    def leave_memory(self, budget: int) -> int:
        """Returns how much of its budget a search may use on disk."""
        methods = self.planned - {child.method for child in self.children if child.has_left}
        reserve = len(methods) * max(RESERVED_BYTES, RESERVED_SHARE * budget)
        reserve = min(reserve, MAX_RESERVED_SHARE * budget)
        return budget - int(reserve) if reserve >= RESERVED_BYTES else budget

    # ── in the threads of the children too ──

    def may_run(self, child: Account) -> bool:
        if child.done.is_set() or child.seconds >= child.allowance():
            return False
        if child.is_running:
            return True
        is_due = self.has_stopped or not child.has_given_up
        needed = max(CHILD_BYTES, child.evicted_at * (1 if self.has_stopped else RETRY_GROWTH))
        return is_due and needed < self.measure_room()

    def must_evict(self, child: Account) -> bool:
        if self.has_stopped and {*self._list_running()} <= {child.method, Method.WALKS}:
            return False  # it keeps to the limit by itself
        is_largest = child.memory == max(each.memory for each in self.children)
        return is_largest and self.measure_room() < 0

    def measure_room(self) -> int:
        """Returns the bytes that the other methods may take, by the machine and by the limit."""
        from spectrace.core.engines.native.searching.memory import UNCOUNTED_BYTES

        own = 0 if self.has_stopped else max(0, memory_in_use() - self._uncounted)
        room = available_memory() - max(UNCOUNTED_BYTES, own // 8)  # the search will grow
        if self._max_memory is None:
            return room
        return min(room, self._max_memory - own - sum(each.memory for each in self.children))


def stop_children(children: Sequence[Account]) -> None:
    for child in children:  # first, so that all end even if Ctrl-C interrupts the rest
        child.done.set()
    for child in children:
        child.join()
