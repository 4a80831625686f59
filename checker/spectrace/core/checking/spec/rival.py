"""Lets the decision diagrams compete with a long search under `--reduce`.

Each finishes instances that the other cannot, and nothing tells beforehand which. So the diagrams
run in a thread beside the search, and the first verdict ends both. Whichever has had more CPU time
waits at its next report of progress, so together they take about twice the time of the better one.
"""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Callable
from contextlib import nullcontext, suppress
from functools import partial
from math import inf

from spectrace.core.base.errors import UnsupportedError, UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.stops import describe_bug
from spectrace.core.base.threads import start_thread
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec.conclusion import SpecConclusion
from spectrace.core.engines.results import Progress, Verdict
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.system.signals import SIGINT, default_int_handler, getsignal, handle_signal

SWITCH_VARIABLE = "SPECTRACE_DIAGRAMS"  # "off" keeps the counts independent of the machine's speed
START_SECONDS = 2.0  # of CPU time; a shorter search has no rival
LEAD_SECONDS = 0.5  # by which either may be ahead before it waits
WAIT_SECONDS = 0.02  # between two looks at the other
MEMORY_SHARE = 0.5  # of the limit, for the nodes of the diagrams beside a search
EXIT_SECONDS = 1.0  # for the thread to free its memory


def compete(
    instance: Instance,
    options: SearchOptions,
    end: float | None,
    search: Callable[[SearchOptions], SpecConclusion],
) -> SpecConclusion:
    """Returns the conclusion of `search`, or that of the diagrams if they have a verdict first."""
    is_off = os.environ.get(SWITCH_VARIABLE, "").lower() in ("off", "0")
    if is_off or options.engine == "compiled" or options.deepest:
        return search(options)
    rival = Rival(instance, options, end)
    try:
        conclusion = search(replace(options, progress=rival.watch))
        if conclusion.result.stopped_by in (StopCause.MEMORY, StopCause.DISK, StopCause.SIZE):
            try:
                rival.finish_alone()
            except KeyboardInterrupt:
                conclusion.result.stopped_by = StopCause.INTERRUPT
    finally:
        rival.stop()
    result = conclusion.result
    result.internal_errors.update(rival.bugs)
    if rival.conclusion is None or not rival.has_won or result.verdict is not Verdict.UNKNOWN:
        return conclusion
    return rival.conclusion


class Rival:
    """The check on diagrams. It leaves a `conclusion` only if that has a verdict.

    The search comes first where memory is short: the diagrams give up once both together exceed
    the limit, and start again if the search has stopped too.
    """

    def __init__(self, instance: Instance, options: SearchOptions, end: float | None) -> None:
        self.instance = instance
        self.options = options
        self.end = end
        self.conclusion: SpecConclusion | None = None
        self.has_won = False  # tells its interruption of the search from the user's
        self.bugs: dict[str, str] = {}
        self._thread: threading.Thread | None = None
        self._is_stopped = threading.Event()
        self._started = time.process_time()
        self._seconds = 0.0  # the CPU time of the thread
        self._allowance = 0.0

    def watch(self, progress: Progress) -> None:
        """Gives the diagrams their share. Their verdict ends the search as Ctrl-C would."""
        if self.options.progress:
            self.options.progress(progress)
        searched = time.process_time() - self._started - self._seconds
        if searched >= START_SECONDS:
            self._thread = self._thread or start_thread(partial(self._run, MEMORY_SHARE))
            # The search's handler only notes a Ctrl-C, which would not end the wait.
            is_heeded = callable(getsignal(SIGINT))
            with handle_signal(SIGINT, default_int_handler) if is_heeded else nullcontext():
                self._allow(searched)
        if self.conclusion:
            self.has_won = True
            raise KeyboardInterrupt

    def _allow(self, seconds: float) -> None:
        """Waits until the thread has had nearly this much CPU time, or has ended."""
        self._allowance = seconds + LEAD_SECONDS
        owed = seconds - LEAD_SECONDS - self._seconds
        # The clock of the process also advances if the thread is too busy to report its time.
        until = time.process_time() + owed
        while self._thread and self._thread.is_alive() and time.process_time() < until:
            self._thread.join(WAIT_SECONDS)

    def finish_alone(self) -> None:
        self._allow(inf)
        if not (self.conclusion or self.bugs):
            self._thread = start_thread(partial(self._run, 1.0))
            self._allow(inf)
        self.has_won = self.conclusion is not None

    def stop(self) -> None:
        self._is_stopped.set()
        if self._thread:
            self._thread.join(EXIT_SECONDS)

    def _run(self, memory_share: float) -> None:
        from spectrace.core.checking.spec.symbolic import SymbolicCheck, refuse_unsupported

        try:
            with suppress(UsageError, UnsupportedError):
                refuse_unsupported(self.instance, self.options)
                options = replace(self.options, progress=self._wait)
                check = SymbolicCheck(self.instance, options, self.end)
                check.forest_memory = int(memory_share * check.memory)
                conclusion = check.run()
                if conclusion.result.verdict is not Verdict.UNKNOWN:
                    self.conclusion = conclusion
        except Exception as error:  # the search does not depend on the diagrams, and goes on
            self.bugs["check on decision diagrams"] = describe_bug(error)

    def _wait(self, _: Progress) -> None:
        self._seconds = time.thread_time()
        while self._seconds > self._allowance and not self._is_stopped.is_set():
            self._is_stopped.wait(WAIT_SECONDS)
        if self._is_stopped.is_set():
            raise KeyboardInterrupt
