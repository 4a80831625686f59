"""Coordinates a breadth-first search whose states are partitioned among machines (`--ray`).

Each machine has a *share*: the states whose hash selects it (share.py). The coordinator stores no
states. It deals out the first levels, which an in-memory search has found. For each further level,
it calls three phases on all shares, and waits for all of them after each: `expand` finds the
successors, `exchange` sends these to their owners, and `end_level` keeps the new ones. Then it adds
up their counts and *events*, which are the findings that end a search, such as a violation.

Between levels, all shares save a checkpoint from time to time. If a share is lost, all roll back to
the last level that all had saved. No parents are stored, so a trace is found backwards: the shares
are asked for a predecessor in each earlier level.

The coordinator knows nothing of specs, and reaches the shares only through the protocol `Shares`.
A state is a *row* of 64-bit words, and the *kernel* is the spec's compiled code. Only the few
states that a report refers to get an id, which is a position in `_rows_by_id`.

Invariant: counts, events and path lengths equal those of a search on one machine.
"""

from __future__ import annotations

import copy
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any, Protocol

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.errors import Error
from spectrace.core.base.exits import StopCause
from spectrace.core.base.limits import Limits, Progress
from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.searching.blockfile import pack_rows, sort
from spectrace.core.engines.native.searching.external import LimitReached, SearchClock
from spectrace.core.engines.native.searching.findings import (
    Findings,
    SearchCounters,
    complete_stats,
)
from spectrace.core.engines.native.searching.running import PROGRESS_SECONDS
from spectrace.core.engines.native.searching.sampling import sample_rows
from spectrace.core.engines.native.searching.search import (
    SearchOutcome,
    memory_budget,
    path_backwards,
)
from spectrace.core.engines.native.searching.states import StateStore
from spectrace.core.engines.native.searching.worker import Cells, Kernel, Rows
from spectrace.core.system.clocks import perf_counter
from spectrace.distributed.share import LevelFindings, ShareLoad, split_by_owner

OWN_MEMORY = 64 << 20  # bytes for the kernels that the coordinator calls; it stores no states
ATTEMPTS = 3  # retries of a level in which shares are lost
CHECKPOINT_SHARE = 0.08  # fraction of the time that may be spent on checkpoints
MAX_FETCHED = 1 << 20  # states that `thin_out` takes from the workers


class ShareLost(Exception):
    """A share has died, and its unsaved states are lost."""


class StatesLost(Error):
    """A worker's states are lost for good: its machine is gone, or its replacements die too."""


class Shares(Protocol):
    """The shares of all machines (share.py)."""

    @property
    def count(self) -> int: ...

    def all(self, step: str, *args: Any, meanwhile: Callable[[], None] | None = None) -> list[Any]:
        """Calls a method on all shares in parallel, and returns the results. Raises ShareLost.

        meanwhile: is called from time to time until all have answered.
        """

    def one(self, owner: int, step: str, *args: Any) -> Any:
        """Calls a method on one share. Raises ShareLost."""

    def restore(self, levels: int) -> None:
        """Replaces the lost shares, and rolls all back to their first `levels` levels."""

    def close(self) -> None: ...


@dataclass
class Totals:
    """The coordinator's counts at the end of a level. A copy is kept to roll back to.

    sizes: the number of states in each level.
    cut, outside: the transitions and the initial states that the spec's bound has left out.
    stats: the number of transitions of each action.
    witnesses: for each watched predicate, the id and depth of a state in which it is true.
    """

    sizes: list[int] = field(default_factory=list)
    transitions: int = 0
    cut: int = 0
    outside: int = 0
    stats: Cells = field(default_factory=lambda: np.zeros(0, np.int64))
    witnesses: dict[int, tuple[int, int]] = field(default_factory=dict)


class DistributedSearch(StateStore):
    """A distributed search. Call `run` once; then the states can be read until `close`.

    sizes: the number of states in each level that the shares have already.
    counters: the other counts up to these levels.
    record: called after a checkpoint with the level sizes and counters, to store them for resuming.
    """

    def __init__(
        self,
        kernel: Kernel,
        limits: Limits,
        shares: Shares,
        counters: SearchCounters,
        clock: SearchClock,
        progress: Callable[[Progress], None] | None = None,
        sizes: Iterable[int] = (),
        record: Callable[[list[int], SearchCounters], None] | None = None,
    ) -> None:
        super().__init__(kernel, OWN_MEMORY)
        self.limits = limits
        self.shares = shares
        self.clock = clock
        self.progress = progress
        self._end = clock.end
        # Both are masks of predicates. One in `stop` ends the search, as a violated invariant does.
        # For one in `watch`, the first state that satisfies it is only recorded, as its *witness*.
        # `_findings.want` is the mask of those that are still looked for.
        self._findings = Findings(kernel.stop, kernel.watch)
        self._rows_by_id: list[tuple[Rows, int]] = []  # states that have an id, with their depths
        witnesses = {
            which: (self._new_id(row, depth), depth)
            for which, (row, depth) in counters.witnesses.items()
        }
        self._findings.restore(witnesses)
        self._current = Totals(
            list(sizes),
            counters.transitions,
            counters.cut,
            counters.outside,
            np.array(complete_stats(counters.stats, kernel.actions), np.int64),
            witnesses,
        )
        self._saved = copy.deepcopy(self._current)
        self._exhausted = False  # has a level brought no new state?
        self._loads: list[ShareLoad] = []  # the latest progress of each share
        self._reported = self._last_saved = perf_counter()
        self._save_interval = 0.0
        self.record = record
        self.recorded = False  # has `record` been called, so that the search can be resumed?
        self.lost = 0  # how often the search had to roll back because a share was lost
        self._losses: list[int] = []  # the levels of the most recent losses

    # -- running

    def run(self, first: Iterable[Iterable[Rows]]) -> SearchOutcome:
        """Explores until all states are found, or an event or a limit ends the search.

        first: the levels to begin with. Their rows may be sorted in place.
        """
        try:
            for level in first:
                self._distribute(level)
            self._save()
            stopped = self._explore_levels()
        except LimitReached as limit:
            stopped = limit.kind
            with suppress(ShareLost, OSError):  # what was saved before is still valid
                # The interrupted level is not counted, but a violation in it is still reported.
                if self._current.sizes:
                    self._collect_events(
                        self.shares.all("pending_events"), len(self._current.sizes) - 1
                    )
                self._save()
        except KeyboardInterrupt:
            stopped = StopCause.INTERRUPT
        except OSError:
            stopped = StopCause.DISK
        return self._make_outcome(stopped)

    def _distribute(self, level: Iterable[Rows]) -> None:
        """Distributes an already explored level to the owners of its states."""
        for rows in level:
            sort(rows)
            for owner, owned in enumerate(split_by_owner(rows, self.shares.count)):
                if len(owned):
                    self.shares.one(owner, "receive", pack_rows(owned))
        self._current.sizes.append(sum(reply.new for reply in self._run_phase("end_level")))

    def _explore_levels(self) -> StopCause:
        while True:
            try:
                stopped = self._reached_limit() or self._explore_level()
                if stopped or perf_counter() - self._last_saved > self._save_interval:
                    self._save()
            except ShareLost:
                self._roll_back()
            else:
                if stopped:
                    return stopped

    def _reached_limit(self) -> StopCause | None:
        if len(self._current.sizes) - 1 == self.limits.max_depth:
            return StopCause.DEPTH
        if self.limits.max_states is not None and self._distinct > self.limits.max_states:
            return StopCause.STATES
        return None

    def _explore_level(self) -> StopCause | None:
        """Expands the last level, and adds up the results. Returns the reason to stop, or None.

        `_current` changes only after all phases have succeeded, so it never has half a level.
        """
        findings = self._run_level()
        now = self._current
        level = len(self._current.sizes) - 1
        now.transitions += sum(one.transitions for one in findings)
        now.cut += sum(one.cut for one in findings)
        now.stats = sum((one.stats for one in findings), now.stats)
        self._collect_events(findings, level)
        now.witnesses = dict(self._findings.witnesses)
        new = sum(one.new for one in findings)
        self._exhausted = not new
        if new:
            now.sizes.append(new)
        if self._findings.events:
            return StopCause.EVENT
        return StopCause.DONE if self._exhausted else None

    def _run_level(self) -> list[LevelFindings]:
        self._run_phase("expand", self._findings.want)
        self._run_phase("exchange")
        return self._run_phase("end_level")

    def _run_phase(self, step: str, *args: Any) -> list[Any]:
        """Calls a method of all shares, with the seconds left as its last argument.

        Raises LimitReached if a limit ends any call.
        """
        left = None if self._end is None else self._end - perf_counter()
        if left is not None and left <= 0:
            raise LimitReached(StopCause.TIME)
        replies = self.shares.all(step, *args, left, meanwhile=self._report_progress)
        # `end_level` returns findings, and the other phases only a `StopCause` or None.
        limits_hit = [one.stopped if isinstance(one, LevelFindings) else one for one in replies]
        if any(limits_hit):
            raise LimitReached(next(filter(None, limits_hit)))
        return replies

    def _collect_events(self, findings: list[LevelFindings], level: int) -> None:
        """Turns what the shares have recorded while expanding `level` into events and witnesses.

        Each share reports its least state for each kind of finding, which an index names
        (EVENT_STATES in kernels/fields.py). The least of all is taken, so the choice does not
        depend on the number of shares.
        """
        for index in sorted({index for one in findings for index in one.events}):
            row = min(one.events[index] for one in findings if index in one.events)
            # The indexes below STEPS are those of state predicates, which are evaluated in a
            # successor. The other events, such as a deadlock, come with the state that was
            # expanded.
            depth = level + 1 if index < k.STEPS else level
            self._findings.add(index, self._new_id(row, depth), level)

    def _new_id(self, row: Iterable[int], depth: int) -> int:
        self._rows_by_id.append((np.array(tuple(row), np.uint64), depth))
        return len(self._rows_by_id) - 1

    # -- checkpoints and recovery

    def _save(self) -> None:
        began = perf_counter()
        self.shares.all("save")
        self._saved = copy.deepcopy(self._current)
        # A search that has its verdict leaves nothing to resume.
        if self.record and not self._findings.events and not self._exhausted:
            self.record(list(self._current.sizes), self._make_counters())
            self.recorded = True
        self._last_saved = perf_counter()
        # The longer a checkpoint takes, the longer the pause before the next.
        self._save_interval = (self._last_saved - began) / CHECKPOINT_SHARE

    def _make_counters(self) -> SearchCounters:
        now = self._current
        witnesses = {
            which: ([int(w) for w in self._rows_by_id[i][0]], depth)
            for which, (i, depth) in now.witnesses.items()
        }
        return SearchCounters(
            now.transitions, [int(n) for n in now.stats], now.cut, now.outside, witnesses
        )

    def _roll_back(self) -> None:
        """Rolls the coordinator and all shares back to the last checkpoint.

        Raises ShareLost if the last ATTEMPTS + 1 losses were all in this level.
        """
        self.lost += 1
        level = len(self._current.sizes)
        self._losses = [*self._losses[-ATTEMPTS:], level]
        if self._losses.count(level) > ATTEMPTS:
            raise ShareLost(f"workers keep dying in level {level}")
        self._current = copy.deepcopy(self._saved)
        self._findings = Findings(self.kernel.stop, self.kernel.watch)
        self._exhausted = False
        self._findings.restore(self._current.witnesses)
        self._restore()

    def _restore(self) -> None:
        self.shares.restore(len(self._current.sizes))

    # -- what was found

    def _make_outcome(self, stopped: StopCause) -> SearchOutcome:
        now = self._current
        distinct = self._distinct
        max_states = self.limits.max_states
        if stopped != StopCause.INTERRUPT:
            self._loads = self._query("load")
        worker_seconds = sum(load.cpu_seconds for load in self._loads)
        return SearchOutcome(
            distinct=distinct if max_states is None else min(distinct, max_states),
            transitions=now.transitions,
            cut=now.cut,
            outside=now.outside,
            depth=max(0, len(now.sizes) - 1),
            stats=now.stats,
            exhausted=self._exhausted,
            stopped_by=None if stopped == StopCause.DONE else stopped,
            events=self._findings.events,
            witnesses=self._findings.witnesses,
            seconds=perf_counter() - self.clock.began,
            cpu_seconds=time.process_time() - self.clock.cpu + worker_seconds,
            peak_memory_bytes=sum(load.memory for load in self._loads),
            bytes_per_state=sum(load.disk for load in self._loads) / max(1, distinct),
        )

    def _report_progress(self) -> None:
        now = perf_counter()
        if now - self._reported < PROGRESS_SECONDS:
            return
        self._reported = now
        self._loads = self.shares.all("load")
        if not self.progress:
            return
        sizes = self._current.sizes
        snapshot = Progress(
            distinct=self._distinct + sum(load.new for load in self._loads),
            transitions=self._current.transitions + sum(load.transitions for load in self._loads),
            frontier=sum(load.left for load in self._loads),
            depth=max(0, len(sizes) - 1),
            seconds=now - self.clock.began,
            memory=sum(load.memory for load in self._loads),
            levels=tuple(sizes[-3:]),
        )
        self.progress(snapshot)

    # -- the states

    @property
    def _distinct(self) -> int:
        return sum(self._current.sizes)

    @property
    def level_sizes(self) -> list[int]:
        return list(self._current.sizes)

    @property
    def finished_levels(self) -> list[int]:
        return list(self._current.sizes)

    def path(self, state_id: int) -> Rows:
        """Returns the rows of a shortest path from an initial state to the state with this id."""

        def least(level: int, row: Rows) -> Rows:
            # Each share answers with a state of that level that has a step to `row`, or None.
            replies: list[Rows | None] = self._query("source", level, row)
            return min((reply for reply in replies if reply is not None), key=tuple)

        self._halt.clear()
        return path_backwards(
            self.kernel,
            memory_budget(self.limits),
            self.level_sizes,
            *self._rows_by_id[state_id],
            least,
        )

    def row(self, state_id: int) -> Rows:
        return self._rows_by_id[state_id][0]

    def _query(self, method: str, *args: Any) -> list[Any]:
        """Queries all shares.

        All levels are saved by now, so a lost share can be restored and asked again.
        """
        for _ in range(ATTEMPTS):
            try:
                return self.shares.all(method, *args)
            except ShareLost:
                self._restore()
        raise StatesLost("workers keep dying after the search")

    def find(self, row: Rows) -> int | None:
        wanted = self._canonical(np.array(row, np.uint64).reshape(1, -1))[0]
        depths = [depth for depth in self._query("depth", wanted) if depth is not None]
        return self._new_id(wanted, depths[0]) if depths else None

    def contains(self, rows: Rows) -> NDArray[np.bool_]:
        return np.asarray(np.logical_or.reduce(self._query("contains", rows)))

    def sample(self, count: int) -> Rows:
        return sample_rows(self._query("sample", count), self.kernel.words, count)

    def thin_out(self, stride: int) -> Iterator[Rows]:
        """Yields a sample in place of every `stride`-th state, since fetching all takes long."""
        yield self.sample(min(MAX_FETCHED, -(-sum(self.level_sizes) // stride)))

    def states(self) -> Iterator[Rows]:
        for owner in range(self.shares.count):
            number = 0
            while (rows := self.shares.one(owner, "piece", number)) is not None:
                yield rows
                number += 1

    def close(self) -> None:
        self.shares.close()
        super().close()
