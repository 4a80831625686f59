"""Runs random walks beside a long search of `check`, to find bugs that lie too deep for it.

A breadth-first search may never reach a failure that takes a hundred steps, while a swarm (random
walks that vary the weights of the actions) may find it in seconds. The walks run in a process of
their own. They reach larger values than the search, so they need their own state layout and machine
code; and there they cannot disturb its results.

1. Once the search has proved to be long, the scheduler (scheduler.py) starts the process.
2. Its allowance of CPU time grows with the time of the search.
3. It reports a failure at once ("found"), and again when it has shortened the trace
   ("minimised"). A failure that the reference interpreter confirms is a `Discovery`.
4. The search goes on, since it would find a shortest counterexample. It is abandoned only if the
   growth of its levels predicts that it cannot reach that depth (reach.py).
5. A violation of liveness ends the search, which would need all states to find one. With
   `--rivals off`, it is only announced, and safety gets some time.

If the search ends without a failure of its own, `conclude` returns the discovery.
"""

from __future__ import annotations

import os
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from itertools import count
from math import inf
from typing import TYPE_CHECKING, Any

from spectrace.core.base.deadline import TimeLimitExceeded, limit_replay
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.limits import Limits, Progress
from spectrace.core.checking.interface import CheckedModel, Discovery, SwarmFailure
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.scheduler import (
    CHILD_BYTES,
    SHARES,
    Method,
    Scheduler,
    SearchAbandoned,
    stop_children,
)
from spectrace.core.engines.results import Result, SwarmSummary, Verdict
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.cores import count_cores

if TYPE_CHECKING:
    from spectrace.core.checking.child import Child, Connection, Job
    from spectrace.core.checking.walk_options import WalkOptions

SWITCH_VARIABLE = "SPECTRACE_SWARM"  # "off" acts like --no-swarm
SETUP_SECONDS = 1.0  # of CPU time, to start and to compile
# If the search may end within ENDLESS_SECONDS, only ENDING_FACTOR of its time earns a share.
ENDLESS_SECONDS = 30.0  # by an estimate that is often several times too low
ENDING_FACTOR = 0.3
NEAR_END_SECONDS = 15.0  # a search that may take less in all needs no walks
# In its first seconds, a search compiles and runs code that is about to be optimised.
COLD_SECONDS = 3.0
COLD_SLOWDOWN = 3
CROWDED_SECONDS = 2.5  # without an idle core, the walks wait so much longer for a better forecast
NARROW_LEVEL = 8  # with so few states in a level, as in a trace spec, the search outruns the walks
FIRST_LOOK_SECONDS = 9.0  # of CPU time, in advance; the walks look for hangs only after some work
HOPELESS_SECONDS = 300.0  # a depth that takes longer is out of reach
# After a limit other than time, the walks still get this much CPU time in all.
LEAST_SECONDS = 4.0
UNDECIDED = "safety is not decided, so other properties may be violated too"
WAIT_SECONDS = 20.0  # the most real time that `conclude` waits for them to use it
# The limits other than time.
LIMITS = (StopCause.STATES, StopCause.DEPTH, StopCause.MEMORY, StopCause.DISK, StopCause.SIZE)


class BackgroundWalks:
    """The walks beside one search.

    end: the deadline of the check, on the clock `perf_counter`; None if there is none.
    """

    def __init__(
        self,
        model: CheckedModel[Any],
        options: SearchOptions,
        scheduler: Scheduler,
        end: float | None,
    ) -> None:
        self.model = model
        self.options = options
        self.scheduler = scheduler
        self.end = end
        self.discovery: Discovery | None = None
        self._summary: SwarmSummary | None = None
        self._child: Child | None = None
        self._is_safe = False  # has the search shown that safety holds?
        self._is_searching = False
        self._allowance = 0.0  # CPU seconds
        is_off = os.environ.get(SWITCH_VARIABLE, "").lower() in ("off", "0")
        if options.swarm and options.engine != "python" and not is_off:
            scheduler.planned.add(Method.WALKS)
            scheduler.watchers.append(self.watch)
            scheduler.polls.append(self.poll)

    @property
    def _finds_hangs(self) -> bool:
        return self.options.early_liveness and self.model.walks_find_hangs

    @property
    def _may_wait(self) -> bool:
        """Would their start slow the search down, which finds all that they can find?"""
        is_crowded = self.options.threads >= count_cores() and self.options.ray is None
        return is_crowded and not self._finds_hangs

    # during the search

    def watch(self, progress: Progress) -> None:
        """Raises SearchAbandoned if the search cannot reach the depth of a counterexample."""
        self._is_safe |= progress.is_safe
        if progress.is_safe and not self._finds_hangs:
            self.scheduler.planned.discard(Method.WALKS)
            if self._child:
                stop_children([self._child])
        self._is_searching = not progress.note
        if not self._is_searching:
            return
        if Method.WALKS in self.scheduler.planned:
            self._grant_share(progress)
        # The test is made twice, since the minimised trace may be short enough for the search.
        if self._child and self._is_hopeless(progress):
            self.scheduler.wait([self._child], self.end)
        if self._is_hopeless(progress):
            raise SearchAbandoned(Method.WALKS)

    def poll(self) -> None:
        """Raises SearchAbandoned for a hang if the first verdict is wanted, also among cycles."""
        is_wanted = self._is_searching and self.options.rivals == "first"
        if is_wanted and self.discovery and self.discovery.is_hang:
            raise SearchAbandoned(Method.WALKS)

    def _grant_share(self, progress: Progress) -> None:
        """Raises the allowance to the walks' share of the time, if the search needs walks."""
        from spectrace.core.checking.reach import MIN_LEVELS, estimate_seconds_to_end

        share = SHARES[Method.WALKS]
        real, seconds = self.scheduler.clock.real, self.scheduler.clock.elapsed
        if self.options.ray is not None:  # other processes search
            seconds = real
        # On a busy machine, the time that the search has waited for a core does not count.
        if 0 < seconds < real:
            progress = replace(progress, seconds=progress.seconds * seconds / real)
        # Compiling does not count, or a first run would start walks that later ones do not need.
        start = share.start + (CROWDED_SECONDS if self._may_wait else 0)
        # But only the walks show a hang early, so for those the first forecast is enough.
        is_urgent = self._finds_hangs and len(progress.levels) >= MIN_LEVELS
        if (seconds if is_urgent else min(progress.seconds, seconds)) < start:
            return
        if len(progress.levels) >= MIN_LEVELS and max(progress.levels) <= NARROW_LEVEL:
            return
        lost = min(progress.seconds, COLD_SECONDS) * (1 - 1 / COLD_SLOWDOWN)
        remaining = estimate_seconds_to_end(replace(progress, seconds=progress.seconds - lost))
        if seconds + remaining < NEAR_END_SECONDS:
            return
        # A parallel search earns the walks more time. Only half of its threads count, so that most
        # of what the threads gain is left to the search.
        work = seconds * max(1, min(self.options.threads, count_cores()) / 2)
        if remaining < ENDLESS_SECONDS:
            work *= ENDING_FACTOR
        self._allowance = max(self._allowance, SETUP_SECONDS + share.earn(work))
        if self._finds_hangs:
            self._allowance = max(self._allowance, FIRST_LOOK_SECONDS)
        if self._child is None:
            self._start()

    def _is_hopeless(self, progress: Progress) -> bool:
        """Would the search take too long to reach the depth of the discovery?"""
        from spectrace.core.checking.reach import estimate_seconds_to_depth, estimate_seconds_to_end

        if self.discovery is None:
            return False
        if self.discovery.is_hang:
            is_due = self._is_safe or self.scheduler.clock.real > ENDLESS_SECONDS
            return is_due and estimate_seconds_to_end(progress) > NEAR_END_SECONDS
        if progress.nodes is not None:  # diagrams find no violation before they have all states
            return True
        steps = self.discovery.steps
        max_depth = self.options.limits.max_depth
        depth = steps if max_depth is None else min(steps, max_depth)
        seconds = estimate_seconds_to_depth(progress, depth)
        return seconds is not None and seconds > max(HOPELESS_SECONDS, 10 * progress.seconds)

    def _receive(self, _kind: str, failure: SwarmFailure) -> None:
        """Takes note of a failure from the process. A confirmed one becomes `discovery`."""
        self._allowance = inf  # the check will fail, so minimising is the most useful work
        discovery = None
        with suppress(TimeLimitExceeded), limit_replay(self.end):
            discovery = self.model.confirm_walk(failure.content)
        if not discovery:
            return
        if (known := self.discovery) and (known.is_hang, known.steps) < (
            discovery.is_hang,
            discovery.steps,
        ):
            return  # walks that have started again
        self.discovery = discovery
        self._summary = failure.summary
        found = f"{discovery.claim} after {discovery.steps} steps"
        if not discovery.is_hang:  # this ends the checks of early_liveness.py, for shorter lassos
            self.scheduler.found = self.scheduler.found or found
        elif not known and self.options.rivals != "first":
            self.scheduler.announce(f"{found}: found by walks; the search goes on")

    def _start(self) -> None:
        from spectrace.core.checking.child import Child
        from spectrace.core.checking.walk_options import WalkOptions

        if (load := self.model.pack()) is None:
            self.scheduler.planned.discard(Method.WALKS)
            return
        options, seeds = self.options, count(self.options.seed)

        def make_job() -> Job:
            """After an eviction, the walks take other paths."""
            room = options.limits.max_memory and self.scheduler.measure_room() + CHILD_BYTES
            walks = WalkOptions(
                next(seeds),
                deadlock=options.deadlock,
                finds_hangs=options.early_liveness,
                limits=Limits(max_memory=room and room // 2),
                threads=min(options.threads, max(2, options.threads // 4)),
            )
            return partial(run_walks, load, walks)

        self._child = Child(
            self.scheduler, Method.WALKS, make_job, lambda: self._allowance, self._receive
        )

    # after the search

    def conclude(self, result: Result) -> Discovery | None:
        """Returns the failure of the walks that replaces the search's result, or None.

        If there is one, the other fields of `result` are adapted to it.
        """
        if self._child is None:
            return None
        if result.stopped_by in LIMITS:
            self._wait(self._child)
        self.scheduler.deliver()
        if self.discovery is None or self._summary is None:
            return None
        cause = (  # None if the search was not cut short
            result.stopped_by
            if result.stopped_by in (*LIMITS, StopCause.TIME, StopCause.INTERRUPT)
            else None
        )
        if self.discovery.is_hang and not cause and result.verdict is not Verdict.HOLDS:
            return None  # the search has a result of its own
        if self.scheduler.cause is Method.WALKS:
            cause = StopCause.OUT_OF_REACH
        # The search's message, such as how to resume it, is kept in the summary of the walks.
        remark = result.message if cause else ""
        result.swarm = replace(self._summary, search_stopped_by=cause, remark=remark)
        result.stopped_by = StopCause.EVENT
        result.exhaustive = False
        result.audit = None
        result.message = ""
        is_open = (
            self.discovery.is_hang and cause and not (self._is_safe or result.safety is not None)
        )
        searches_again = self.options.every and cause is not StopCause.INTERRUPT
        result.advice = UNDECIDED if is_open and not searches_again else ""
        return self.discovery

    def _wait(self, child: Child) -> None:
        """Waits until the walks have had LEAST_SECONDS, or have minimised what they have found."""
        self._allowance = max(self._allowance, LEAST_SECONDS)
        self.scheduler.has_stopped = True
        with suppress(KeyboardInterrupt):
            self.scheduler.wait([child], min(perf_counter() + WAIT_SECONDS, self.end or inf))


def run_walks(
    load: Callable[[], CheckedModel[Any]], options: WalkOptions, connection: Connection
) -> bool:
    """The job of the child process."""
    from spectrace.core.engines.native.swarm.crew import Pace

    pace = Pace(options.threads, pause=connection.pause)
    if failure := load().run_swarm(options, pace, partial(connection.send, "found")):
        connection.send("minimised", failure)
    return True
