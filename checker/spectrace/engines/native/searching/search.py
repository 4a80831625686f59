"""The breadth-first search in memory.

Invariant: the `SearchOutcome` is the same for any number of threads, unless a limit ended a level
early. Events are handled at the end of a level, and of equal events the one with the least row is
reported.

Each thread owns a partition of the states, by their hash. A level is explored in rounds without
locks: each thread expands states of its partition, inserts the successors that belong there and
puts the others into lanes; then each empties its incoming lanes. A search starts with one
partition, which is split when a level is wide enough for threads to pay.

Up to that level a path follows the stored parents. From there on the stored parent depends on the
threads, so a path takes the predecessor with the least row.
"""

from __future__ import annotations

import time
from bisect import bisect_right
from collections.abc import Callable, Iterable
from contextlib import nullcontext
from functools import partial
from itertools import pairwise
from operator import itemgetter
from typing import TYPE_CHECKING

import numpy as np

from spectrace.base.limits import Limits, Progress
from spectrace.engines.native.kernels import fields as k
from spectrace.engines.native.kernels.event_fields import CUT, ERROR_SITE
from spectrace.engines.native.searching.calls import start_pool
from spectrace.engines.native.searching.checkpoint import Checkpoint, Ids
from spectrace.engines.native.searching.findings import SearchEvent
from spectrace.engines.native.searching.finished import CarriedLevels, CarryFailed
from spectrace.engines.native.searching.memory import address_of, available_memory
from spectrace.engines.native.searching.memory_levels import LIMITS, MemoryLevels
from spectrace.engines.native.searching.partition import (
    KERNELS,
    NO_LIMIT,
    TABLE_KERNELS,
    Kernel,
    Partition,
    Rows,
)
from spectrace.engines.native.searching.running import REPORTED_LEVELS, SearchOutcome, Upgrade

if TYPE_CHECKING:
    from concurrent.futures import ThreadPoolExecutor

__all__ = ["Kernel", "Limits", "MemorySearch", "Progress", "SearchEvent", "SearchOutcome"]

PARALLEL_LEVEL = 1 << 14  # least states of a level for which several threads are faster
SERIAL_LEVELS = 16  # a search that is limited to so many such levels keeps to one thread
MEMORY_SHARE = 0.85  # fraction of the available memory that is used if no limit is given
SLICE_SECONDS = 0.04  # about how long a kernel runs before it returns
MAX_RETRACED = 1 << 20  # most states that are searched again to find a path through carried levels
ROUND_TRANSITIONS = 1 << 19  # transitions per thread and round
PENDING_FACTOR = 6  # a guess of the states still to come, for each that waits to be expanded


def _enlarge_buffers(part: Partition) -> int:
    return k.BUDGET_SPENT if part.enlarge() else k.ARENA_FULL


def memory_budget(limits: Limits) -> int:
    """How many bytes a search may use."""
    if limits.max_memory is not None:
        return limits.max_memory
    return int(available_memory() * MEMORY_SHARE)


def narrow_levels(sizes: list[int]) -> int:
    """How many levels come before the first one with at least PARALLEL_LEVEL states."""
    return next((level for level, size in enumerate(sizes) if size >= PARALLEL_LEVEL), len(sizes))


def path_backwards(
    kernel: Kernel,
    memory: int,
    sizes: list[int],
    row: Rows,
    depth: int,
    least: Callable[[int, Rows], Rows],
) -> Rows:
    """The same path to a row as `MemorySearch.path`, for searches that store no parents.

    sizes: the number of states in each level.
    least: given a level and a row, returns the least predecessor of the row in that level.
    """
    path = [row]
    narrow = min(depth, narrow_levels(sizes))
    for level in reversed(range(narrow, depth)):
        path.append(least(level, path[-1]))
    if (first := _retrace_path(kernel, memory, path[-1], narrow)) is not None:
        path[-1:] = first[::-1]
    else:  # even the narrow levels do not fit
        for level in reversed(range(narrow)):
            path.append(least(level, path[-1]))
    return np.array(path[::-1], np.uint64).reshape(-1, kernel.words)


def _retrace_path(kernel: Kernel, memory: int, row: Rows, depth: int) -> Rows | None:
    """The path to a row at this depth, found by a new search; None if memory runs out."""
    search = MemorySearch(kernel, Limits(max_depth=depth, max_memory=memory))
    if search.run().stopped_by == "interrupt":
        raise KeyboardInterrupt
    state_id = search.find(row)
    path = None if state_id is None else search.path(state_id)
    search.close()
    return path


class MemorySearch(MemoryLevels):
    """A search that keeps its states in memory.

    checkpoint: where finished levels are saved. If it has some, the search resumes from them.
    carried: the levels of an earlier search to continue from, if they fit into memory.
    """

    def __init__(
        self,
        kernel: Kernel,
        limits: Limits,
        threads: int = 1,
        progress: Callable[[Progress], None] | None = None,
        upgrade: Upgrade | None = None,
        checkpoint: Checkpoint | None = None,
        carried: CarriedLevels | None = None,
    ) -> None:
        if threads < 1:
            raise ValueError("a search needs a thread")
        memory = memory_budget(limits)
        if carried and limits.max_memory is None:  # their memory will be freed
            memory += int(carried.levels.used_bytes * MEMORY_SHARE)
        self._carried = carried if carried and carried.fits(kernel.words, memory) else None
        if carried and not self._carried:
            carried.levels.close()
        self.carried_states = 0  # states taken over from an earlier search
        super().__init__(kernel, memory, limits, progress, upgrade)
        self.memory = memory
        self.threads = threads
        KERNELS.load()  # now, not within the time limit
        TABLE_KERNELS.load()
        self._checkpoint = checkpoint
        self._partition_ends = []
        self._slice = 1 << 14  # transitions of a slice, adapted to SLICE_SECONDS
        self._pool: ThreadPoolExecutor | None = None

    # -- running

    def run(self) -> SearchOutcome:
        """Explores. Never raises for a limit or Ctrl-C: the outcome says what stopped it.

        Raises CarryFailed.
        """
        self._began = self._reported = time.perf_counter()
        self._cpu = time.process_time()
        limit = self.limits.time_limit
        self._end = None if limit is None else self._began + limit
        with self._halt(self._end):
            try:
                stopped = self._start() or self._explore_levels()
            except KeyboardInterrupt:
                stopped = "interrupt"
            except OSError:
                if not self._checkpoint:
                    raise
                stopped = "disk"
            finally:
                if self._pool:
                    self._pool.shutdown()
        if stopped not in ("done", "event"):  # events of an unfinished level are valid, too
            if stopped != "disk":
                self._save_all()
            self._collect_events(self._depth if self._ends else -1)
        stored = sum(part.used_bytes - part.buffer_bytes for part in self._parts)
        outcome = self._make_outcome(stopped, stored)
        self._durations = outcome.seconds, outcome.cpu_seconds
        return outcome

    def _start(self) -> str | None:
        """Stores level 0, or the saved or carried levels.

        Returns what stopped the search there, if anything did.
        """
        if self._checkpoint and self._checkpoint.saved:
            return self._restore(self._checkpoint, self._checkpoint.saved)
        if self._carried:
            carried = self._carried
            self._carried = None
            return self._carry(carried)
        part = self._parts[0]
        rows, event = self._generate_initial()
        if rows is None:
            return self._halt_reason() or "memory"
        part.put(WANT=self._findings.want, LAST=self._last_level, QUOTA=self._quota(part))
        self._outside = int(event[CUT])
        if event[ERROR_SITE]:
            self._findings.events.append(SearchEvent("fault", int(event[ERROR_SITE]) - 1, -1, 0))
        parents = np.full(len(rows), k.NO_PARENT, np.uint32)
        return self._fill([(rows, parents)]) or self._end_level(-1)

    def _carry(self, carried: CarriedLevels) -> str | None:
        """Loads the states of a search with smaller capacities.

        They go directly into several partitions if the search would split anyway.
        """
        saved = carried.saved
        old = self._parts[0]
        self._began -= carried.levels.durations[0]  # the time of the earlier search counts
        self._cpu -= carried.levels.durations[1]
        self._upgrade_if_due()
        widest = max(end - start for start, end in pairwise([0, *saved.ends]))
        is_parallel = self.threads > 1 and widest >= PARALLEL_LEVEL
        parts = self._make_partitions() if is_parallel else self._parts
        pieces = carried.pieces(parts)
        if self._checkpoint:
            pieces = self._checkpoint.take(pieces, saved.witnesses)
        new_ids = np.zeros(saved.ends[-1] if is_parallel else 0, np.uint32)
        stopped = self._distribute(pieces, parts, new_ids) if is_parallel else self._fill(pieces)
        stopped = stopped or self._halt_reason()
        if stopped == "memory":
            raise CarryFailed
        if stopped:
            return stopped
        stopped = self._resume(saved)
        if is_parallel:
            old.recent[:] = next(part.rows()[0] for part in parts if part.count)
            self._adopt(old, parts, new_ids)
        self.carried_states = saved.ends[-1]
        self._update_peak(carried.levels.used_bytes)
        carried.levels.close()
        if self._checkpoint:
            self._checkpoint.commit(self._ends, self.counters())
        return stopped

    def _explore_levels(self) -> str:
        while True:
            if self._should_split():
                self._split()
            status = self._run_round() if len(self._parts) == 1 else self._run_parallel_round()
            stopped = self._end_level(self._depth) if status == k.LEVEL_DONE else None
            stopped = LIMITS.get(status) or stopped or self._halt_reason()
            if stopped:
                return stopped
            self._upgrade_if_due()
            self._report_progress()

    def _should_split(self) -> bool:
        """Would threads pay from now on?

        Under a small max_states they would only take turns, and the stored states would depend on
        their number. The capacities of the next search are taken from those states.
        """
        if self.threads == 1 or len(self._parts) > 1 or self._frontier < PARALLEL_LEVEL:
            return False
        max_states = self.limits.max_states
        return max_states is None or max_states > SERIAL_LEVELS * PARALLEL_LEVEL

    def guess_growth(self) -> float:
        """The states that a search without limits would still expand, for each expanded one."""
        expanded = sum(part.source for part in self._parts)
        if not expanded:  # before the levels of an earlier search are carried over
            return 1.0
        return PENDING_FACTOR * (self._distinct - expanded) / expanded

    def _guess_remaining_share(self) -> float:
        if self.limits.max_states is None or not self._distinct:
            return self.guess_growth()
        return min(self.guess_growth(), self.limits.max_states / self._distinct - 1)

    def _measure_progress(self, transitions: int, seconds: float) -> Progress:
        levels = tuple(b - a for a, b in pairwise(self._ends[-1 - REPORTED_LEVELS :]))
        states = self._distinct
        memory = self.used_bytes
        return Progress(states, transitions, self._frontier, self._depth, seconds, memory, levels)

    # -- the end of a level

    def _end_level(self, level: int) -> str | None:
        """Handles the events of the level, and starts the next one.

        Returns what stopped the search, or None.
        """
        # After a halt, the last states may be unchecked or still in a lane.
        if self._halt.cell[0]:
            return self._halt_reason() or "time"
        self._collect_events(level)
        distinct = self._distinct
        self._exhausted = distinct == (self._ends[-1] if self._ends else 0)
        if not self._exhausted:
            self._ends.append(distinct)
        if self._findings.events:
            return "event"
        if self._exhausted:
            return "done"
        for part in self._parts:
            part.put(END=part.count, DEPTH=level + 1)
            part.level_counters[:] = part.counters
        if len(self._parts) > 1:
            self._partition_ends.append([part.count for part in self._parts])
        last = level + 1 == self.limits.max_depth
        self._save()
        return "depth" if last else None

    def _collect_events(self, level: int) -> None:
        """Turns the events that the kernels recorded in `level` into events and witnesses."""
        by_index: dict[int, list[tuple[tuple[int, ...], int]]] = {}
        for part in self._parts:
            for index, state in part.take_events().items():
                row = tuple(int(word) for word in part.rows()[state])
                by_index.setdefault(index, []).append((row, state * len(self._parts) + part.me))
        for index, candidates in sorted(by_index.items()):
            self._findings.add(index, min(candidates)[1], level)
        for part in self._parts:
            part.put(WANT=self._findings.want)

    # -- rounds: each returns LEVEL_DONE (the level is finished), BUDGET_SPENT (it is not), or the
    # code of a limit

    def _run_round(self) -> int:
        """With one partition, a kernel may finish several levels."""
        part = self._parts[0]
        part.put(QUOTA=self._quota(part))
        if self._checkpoint:  # the kernel continues into the next level unless this one is LAST
            part.put(LAST=part.depth if self._checkpoint.due() else self._last_level)
        status = self._explore(part)
        self._ends += part.take_ends()
        return _enlarge_buffers(part) if status == k.BUFFER_FULL else status

    def _run_parallel_round(self) -> int:
        """With several partitions: expand states, then empty the lanes."""
        statuses = self._run_phase(self._explore)
        statuses += self._run_phase(self._absorb)
        statuses += [
            _enlarge_buffers(part)
            for part, status in zip(self._parts, statuses)
            if status == k.BUFFER_FULL
        ]
        for code in LIMITS:
            if code in statuses:
                return code
        return k.LEVEL_DONE if self._frontier == 0 else k.BUDGET_SPENT

    def _absorb(self, part: Partition) -> int:
        """Inserts the states in the lanes from other partitions."""
        return max(
            part.absorb(other.lane_to(part.me)) for other in self._parts if other is not part
        )

    def _explore(self, part: Partition) -> int:
        """Expands up to ROUND_TRANSITIONS transitions, in slices.

        With one thread each slice is a round. With several threads the length of a round must not
        depend on time, because that would make the order of the states vary from run to run.
        """
        left = ROUND_TRANSITIONS
        while left > 0:
            begun = time.perf_counter()
            budget = min(left, self._slice)
            status = part.explore(budget)
            self._adapt_slice(budget, time.perf_counter() - begun)
            left -= budget - part.budget
            if status != k.BUDGET_SPENT or self.threads == 1 or self._halt_reason():
                return status
        return k.BUDGET_SPENT

    def _adapt_slice(self, budget: int, seconds: float) -> None:
        if seconds > 2 * SLICE_SECONDS:
            self._slice = max(1 << 8, budget // 2)
        elif seconds < SLICE_SECONDS / 2 and budget == self._slice:
            self._slice = min(1 << 24, budget * 2)

    def _run_phase(self, phase: Callable[[Partition], int]) -> list[int]:
        """Runs a phase for every partition: in threads, except near max_states or a level's end."""
        near_limit = self._near_state_limit()
        if near_limit or self._frontier < PARALLEL_LEVEL // 4:
            return [phase(self._with_quota(part, near_limit)) for part in self._parts]
        self._pool = self._pool or start_pool(len(self._parts) - 1)
        others = [
            self._pool.submit(phase, self._with_quota(part, False)) for part in self._parts[1:]
        ]
        return [
            phase(self._with_quota(self._parts[0], False)),
            *(other.result() for other in others),
        ]

    def _near_state_limit(self) -> bool:
        """Might this round reach max_states?"""
        if self.limits.max_states is None:
            return False
        max_new = sum(ROUND_TRANSITIONS + k.BATCH_WORK + part.cap for part in self._parts)
        return self._distinct + max_new > self.limits.max_states

    def _with_quota(self, part: Partition, near_limit: bool) -> Partition:
        part.put(QUOTA=self._quota(part) if near_limit else NO_LIMIT)
        return part

    def _quota(self, part: Partition) -> int:
        """How many rows a partition may hold if no other grows."""
        if self.limits.max_states is None:
            return NO_LIMIT
        return part.count + max(0, self.limits.max_states - self._distinct)

    def _split(self) -> None:
        """Splits the only partition into one for each thread. The ids of states change."""
        (old,) = self._parts
        if old.used_bytes > self.memory // 4:  # not enough memory for both
            self.threads = 1
            return
        if self._checkpoint:
            self._checkpoint.add(self._parts, self._ends, self._findings.witnesses)
        parts = self._make_partitions()
        new_ids = np.zeros(old.count, np.uint32)
        if self._distribute([(old.rows(), old.parent_ids())], parts, new_ids):
            self.threads = 1
            old.make_buffers(old.cap)
            return
        self._adopt(old, parts, new_ids)

    def _make_partitions(self) -> list[Partition]:
        n = self.threads
        arenas = np.zeros(self.threads, np.int64)
        return [
            Partition(self.kernel, me, n, self.memory // n, arenas, self._halt.cell)
            for me in range(n)
        ]

    def _distribute(
        self, pieces: Iterable[tuple[Rows, Ids]], parts: list[Partition], new_ids: Ids
    ) -> str | None:
        """Distributes states to new partitions. Returns what stopped that, or None.

        pieces: rows and their parents, which are positions in the concatenated pieces.
        new_ids: receives the id of each state.
        """
        old = self._parts[0]
        counts = np.zeros(len(parts), np.int64)
        first = 0
        old.make_lanes(len(parts))

        def absorb(part: Partition) -> int:
            return part.absorb(old.lane_to(part.me))

        with start_pool(len(parts)) as pool:
            for rows, parents in pieces:
                # the fields of a partition whose arena is this piece
                p = old.p.copy()
                last = first + len(rows)
                p[k.ARENA] = address_of(rows) - first * rows.strides[0]
                p[k.PARENTS] = address_of(parents) - 4 * first
                run_all = pool.map if len(rows) >= PARALLEL_LEVEL else map
                while first < last:
                    first = KERNELS.distribute(p, first, last, counts, address_of(new_ids))
                    for status in list(run_all(absorb, parts)):
                        if status != k.RUNNING:
                            return LIMITS.get(status) or self._halt_reason() or "memory"
        return None

    def _adopt(self, old: Partition, parts: list[Partition], new_ids: Ids) -> None:
        """Switches to these partitions, which have all states.

        new_ids: the ids of the states in them.
        """
        owners = new_ids % len(parts)
        ends = pairwise([0, *self._ends])
        self._partition_ends = np.cumsum(
            [np.bincount(owners[a:b], minlength=len(parts)) for a, b in ends], axis=0
        ).tolist()
        for part in parts:
            part.make_buffers(old.cap)
            source = int(np.count_nonzero(owners[: old.source] == part.me))
            part.put(
                WANT=old.want,
                DEPTH=old.depth,
                LAST=old.last,
                SOURCE=source,
                END=self._partition_ends[-1][part.me],
            )
            part.recent[:] = old.recent
        for index, state in old.take_events().items():
            new_id = int(new_ids[state])
            parts[new_id % len(parts)].put_event(index, new_id // len(parts))
        witnesses = self._findings.witnesses
        self._findings.witnesses = {
            bit: (int(new_ids[state]), depth) for bit, (state, depth) in witnesses.items()
        }
        # `_base_counters` will include `old.counters`, which must not count twice.
        parts[0].level_counters[:] = old.level_counters - old.counters
        self._base_counters = self._sum_counters()
        if self._checkpoint:
            self._checkpoint.renumber(
                new_ids, self._ends[-2] if len(self._ends) > 1 else 0, self._ends[-1], len(parts)
            )
        self._parts = parts
        self._update_peak(old.used_bytes + new_ids.nbytes)

    # -- paths

    def path(self, state_id: int) -> Rows:
        n = len(self._parts)
        ends = self._ends_by_partition
        rows = [part.rows() for part in self._parts]
        parents = [part.parent_ids() for part in self._parts]
        depth = bisect_right(ends, state_id // n, key=itemgetter(state_id % n))
        narrow = narrow_levels(self.finished_levels)
        path = [rows[state_id % n][state_id // n]]
        with self.halting() if depth > narrow else nullcontext():
            for level in reversed(range(depth)):
                state_id = int(parents[state_id % n][state_id // n])
                if level >= narrow:
                    state_id = self._least_predecessor(
                        path[-1], state_id, ends[level - 1] if level else [0] * n, ends[level]
                    )
                path.append(rows[state_id % n][state_id // n])
        self._halt.clear()  # a replay needs `canonical` to run, also after a limit
        first = min(depth, narrow)
        if self.carried_states and sum(ends[min(first, len(ends) - 1)]) <= MAX_RETRACED:
            # These parents come from the earlier search, which had another layout and so another
            # order of states.
            free_bytes = self.memory - self.used_bytes
            prefix = _retrace_path(self.kernel, free_bytes, path[depth - first], first)
            if prefix is not None:
                path[depth - first :] = prefix[::-1]
        return np.array(path[::-1], np.uint64).reshape(-1, self.kernel.words)

    def _least_predecessor(self, row: Rows, parent: int, starts: list[int], ends: list[int]) -> int:
        """The id of the least predecessor of a row in a level; of any predecessor if halted.

        parent: the id of one predecessor.
        starts, ends: where the level begins and ends in each partition.
        """
        for part, start, end in zip(self._parts, starts, ends, strict=True):
            least = self.row(parent)
            scan = partial(
                KERNELS.least_predecessor, part.p, start, end, address_of(row), address_of(least)
            )
            position = scan()
            while position == -2 and part.enlarge():  # the successor buffer was too small
                position = scan()
            if position >= 0:
                parent = position * len(self._parts) + part.me
        return parent
