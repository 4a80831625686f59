"""Tells the user what a long search for lemmas is doing.

    searching for lemmas (20 s): 7 lemmas so far; still open: Mutex

One call of the solver can take a minute, so a thread repeats the latest activity meanwhile.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import Event, Lock, Thread

from spectrace.core.interface.runtime import Progress, perf_counter, start_thread

REPORT_SECONDS = 10.0  # between two lines; most searches end before the first
POLL_SECONDS = 1.0  # a line has whole seconds


class Status:
    def __init__(self, progress: Callable[[Progress], None] | None = None) -> None:
        self._progress = progress
        self._started = self._reported = perf_counter()
        self.activity = "trying the proof without further lemmas"
        self._lock = Lock()
        self._thread: Thread | None = None

    def update(self, activity: str) -> None:
        """Raises whatever the callback has raised, which is how a program cancels the search."""
        self.activity = activity
        if self._thread:
            self._thread.join(0)
        self._report_if_due()

    def announce(self, note: str) -> None:
        if self._progress:
            self._progress(Progress(0, 0, 0, 0, perf_counter() - self._started, 0, note=note))

    @contextmanager
    def repeating(self) -> Iterator[Status]:
        finished = Event()
        thread = self._thread = start_thread(self._repeat, finished)
        try:
            yield self
        finally:
            finished.set()
            thread.join()

    def _repeat(self, finished: Event) -> None:
        while not finished.wait(POLL_SECONDS):
            self._report_if_due()

    def _report_if_due(self) -> None:
        with self._lock:
            if perf_counter() >= self._reported + REPORT_SECONDS:
                self._reported = perf_counter()
                seconds = self._reported - self._started
                self.announce(f"searching for lemmas ({seconds:.0f} s): {self.activity}")
