"""The breadth-first search in memory: drives the kernels level by level, within the limits.

The search knows a spec only as a `Kernel`, the addresses of its compiled functions, and a state
only as a vector of words (`row`). The inner loops are machine code too (`KERNELS`, from
../kernels/search/). They return often, so that this class can check the limits, report progress,
save, compress old states, and upgrade to optimised code.

That work comes in *slices* of one thread, or in *rounds* of several (parallel.py) if a level has
enough of it. Both number the states in the same order.

One `Partition` holds the state vectors (in its arena), their parents and their hash table. A
state's id is its index there, so the arena is also the queue:

    ids    0 ......... source ............... end .............. count
           expanded    rest of this level     next level so far

Invariant: the `SearchOutcome` is the same for any number of threads, unless a limit ended a level
early. Events (violations, evaluation errors and deadlocks) are handled at the end of a level, and
of equal events the one with the least state vector, compared word by word, is reported.

A counterexample must also be the same as in the searches that store no parents, such as the one
from disk. A level is *wide* if it has at least PARALLEL_LEVEL states. In the *narrow* levels before
the first wide one, a path follows the stored parents, which those searches can find by a small
search of their own. From the first wide level on, it takes the predecessor with the least state
vector.

The first levels may be *carried* over from a search in which a set or sequence had too small a
capacity (finished.py).
"""

from __future__ import annotations

import math
import time
from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator
from contextlib import nullcontext
from functools import partial
from itertools import pairwise

import numpy as np

from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.exits import StopCause
from spectrace.core.base.limits import THREADS_LEFT, Limits, Progress
from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.kernels.event_fields import CUT, ERROR_SITE
from spectrace.core.engines.native.searching.checkpoint import Checkpoint, Ids, SavedLevels
from spectrace.core.engines.native.searching.findings import SearchEvent
from spectrace.core.engines.native.searching.finished import CarriedLevels, CarryFailed
from spectrace.core.engines.native.searching.memory import PAGER, address_of, choose_budget
from spectrace.core.engines.native.searching.memory_levels import LIMITS, MemoryLevels
from spectrace.core.engines.native.searching.parallel import Rounds, count_workers
from spectrace.core.engines.native.searching.partition import KERNELS, NO_LIMIT, TABLE_KERNELS
from spectrace.core.engines.native.searching.running import REPORTED_LEVELS, SearchOutcome, Upgrade
from spectrace.core.engines.native.searching.worker import Kernel, Rows, Worker
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.memory import available_memory

__all__ = ["Kernel", "Limits", "MemorySearch", "Progress", "SearchEvent", "SearchOutcome"]

PARALLEL_LEVEL = 1 << 14  # least states of a level for which several threads are faster
SERIAL_LEVELS = 16  # a search that is limited to so many such levels keeps to one thread
SLICE_SECONDS = 0.04  # about how long a kernel runs before it returns
ROUND_SECONDS = 0.15  # the same for a round, at most
FIRST_SLICE = 1 << 14  # the transitions of the first slice
MAX_RETRACED = 1 << 20  # most states that are searched again to find a path through carried levels
THREAD_SECONDS = 0.002  # the least work for which another thread is woken
NARROW_SECONDS = 0.3  # after so much CPU time, costly narrow levels get threads, too
SCANNED_ROWS = 1 << 17  # the least state vectors that a thread gets when all are read
COMPRESS_FROM_BYTES = 1 << 30  # compression starts once the state vectors take so many bytes,
COMPRESS_FROM_SHARE = 32  # or one part in this many of the memory
COMPRESSED_BYTES = 1 << 22  # the least bytes compressed at once, so that threads can share the work
COMPRESSION_SHARE = 0.2  # the largest share of CPU time for compression, while memory is ample
# Before that, a search that `compresses_early` leaves so many bytes of the newest state vectors as
# they are,
PLAIN_BYTES = 24 << 20
PLAIN_SHARE = 1 / 2  # and as much of the queue as fits into this share of its memory
NEWEST_SHARE = 1 / 8  # this end of the queue is not compressed, as many duplicates are found there
READ_COST = 0.3  # the cost of reading a compressed state vector, relative to that of compressing it
PENDING_FACTOR = 6  # a guess of the states still to come, for each that waits to be expanded
TELLING_LEVEL = 256  # the growth of a level with fewer states says little


def memory_budget(limits: Limits, freed: int = 0) -> int:
    """How many bytes a search may use, if `freed` bytes are about to become available."""
    # A pager backs the memory by a disk, and notices by itself when that is full. So the budget is
    # then more than there is.
    if pager := PAGER.get():
        return 4 * (pager.memory + pager.room)
    if limits.max_memory is not None:
        return limits.max_memory
    return choose_budget(available_memory() + freed)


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
    """The same path to a state vector as `MemorySearch.path`, for searches that store no parents.

    sizes: the number of states in each level.
    least: given a level and a state vector, returns its least predecessor in that level.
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
    """The path to a state vector at this depth, found by a new search; None if memory runs out."""
    search = MemorySearch(kernel, Limits(max_depth=depth, max_memory=memory))
    if search.run().stopped_by == StopCause.INTERRUPT:
        raise KeyboardInterrupt
    state_id = search.find(row)
    path = None if state_id is None else search.path(state_id)
    search.close()
    return path


class MemorySearch(MemoryLevels):
    """A search that keeps its states in memory.

    checkpoint: where finished levels are saved. If it has some, the search resumes from them.

    carried: the levels of an earlier search to continue from, if they fit into memory.

    These attributes come from the base classes:

        _ends       for each level that is stored completely, the id after its last state: levels
                    of 1, 3 and 5 states give [1, 4, 9]
        _end        the deadline, as a time of `perf_counter`, or None
        _halt       a flag that stops the kernels. Within `with self._halt(end)`, the deadline or
                    Ctrl-C sets it (halt.py)
        _findings   the events so far, and the first state in which each watched predicate is true
        _parts      a list with the partition, which is empty after `close`

    `partition.put(NAME=...)` sets a field that the kernels read (../kernels/fields.py). WANT is the
    mask of the predicates still to look for, QUOTA the limit on states, and LAST the last level to
    expand. A method that returns `StopCause | None` returns None if the search can go on.
    """

    may_compress = False
    """Allows compressing old states. Set it before `run`; `plain_partition` restores them."""
    compresses_early = False
    """Are states so wasteful that compressing them costs about as much as new pages for them?"""
    states_to_finish = 0
    """The search may pass its limit on states, as long as it is likely to end within this many."""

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
        memory = memory_budget(limits, carried.levels.used_bytes if carried else 0)
        self._carried = carried if carried and carried.fits(kernel.words, memory) else None
        if carried and not self._carried:
            carried.levels.close()
        self.carried_states = 0  # states taken over from an earlier search
        self.has_other_parents = False  # than a search with this layout alone would choose
        super().__init__(kernel, memory, limits, progress, upgrade)
        self.memory = memory
        self.threads = self.partition.pool.threads = count_workers(self.partition, threads)
        self._rounds = Rounds(self.partition)
        KERNELS.load("absorb", "explore")  # now, not within the time limit
        TABLE_KERNELS.load()
        self._checkpoint = checkpoint
        self._slice = FIRST_SLICE  # the transitions of a slice, adapted to take SLICE_SECONDS
        # The CPU time and the new states per expanded state, in the last slice or round.
        self._seconds_per_state = 0.0
        self._new_per_state = 1.0

    @property
    def _workers(self) -> list[Worker]:
        return self._rounds.workers

    @property
    def used_bytes(self) -> int:
        return self.partition.used_bytes + self._rounds.used_bytes if self._parts else 0

    def close(self) -> None:
        if self._parts:
            self.partition.pool.close()
            del self._rounds
        super().close()

    # -- running

    def run(self) -> SearchOutcome:
        """Explores. Never raises for a limit or Ctrl-C: the outcome says what stopped it.

        Raises CarryFailed if the carried levels do not fit after all; the caller must start over.
        """
        self._began = self._reported = perf_counter()
        self._cpu = time.process_time()
        limit = self.limits.time_limit
        self._end = None if limit is None else self._began + limit
        stopped = self._run_until_stopped(lambda: self._start() or self._explore_levels())
        # After a limit or Ctrl-C, the finished levels are saved. The events found in the unfinished
        # level are real, so they are reported too.
        if stopped not in (StopCause.DONE, StopCause.EVENT):
            if stopped != StopCause.DISK:
                self._save_all()
            self._collect_events(self._depth if self._ends else -1)
        if (cap := max(worker.cap for worker in self._workers)) > self.partition.cap:
            self.partition.make_buffers(cap)  # later queries expand any state with these
        stored = self.partition.used_bytes - self.partition.buffer_bytes
        # If a limit has ended the loading of a saved search, the counts stay those of its folder.
        unloaded = self._checkpoint.saved if self._checkpoint and not self._ends else None
        if unloaded:
            self._continue_counting(unloaded)
        outcome = self._make_outcome(stopped, stored)
        if unloaded:
            outcome.distinct, outcome.depth = unloaded.ends[-1], len(unloaded.ends) - 1
        self._durations = outcome.seconds, outcome.cpu_seconds
        return outcome

    def _run_until_stopped(self, explore: Callable[[], StopCause]) -> StopCause:
        with self._halt(self._end):
            try:
                return explore()
            except KeyboardInterrupt:
                return StopCause.INTERRUPT
            except OSError:
                if not self._checkpoint:
                    raise
                return StopCause.DISK

    def _start(self) -> StopCause | None:
        """Stores level 0, or the saved or carried levels.

        Returns what stopped the search there, if anything did.
        """
        if self._checkpoint and self._checkpoint.saved:
            return self._restore(self._checkpoint, self._checkpoint.saved)
        if self._carried:
            carried = self._carried
            self._carried = None
            return self._carry(carried)
        part = self.partition
        rows, event = self._generate_initial()
        if rows is None:
            return self._halt_reason() or StopCause.MEMORY
        part.put(WANT=self._findings.want, LAST=self._last_level, QUOTA=self._quota)
        # `event` is the array in which the compiled code reports: how many initial states the
        # spec's bound has excluded, and 1 plus the number of the place of an evaluation error. Such
        # an error, a "fault", has no state, and so gets the id -1.
        self._outside = int(event[CUT])
        if event[ERROR_SITE]:
            self._findings.events.append(SearchEvent("fault", int(event[ERROR_SITE]) - 1, -1, 0))
        parents = np.full(len(rows), k.NO_PARENT, np.uint32)
        # `absorb` stores the state vectors that are new. The initial states count as the successors
        # of a level -1, so ending that one starts level 0.
        return self._explain(part.absorb(rows, parents)) or self._end_level(-1)

    def _explain(self, status: int) -> StopCause | None:
        """What has stopped an insertion with this status, if anything has."""
        return (
            None
            if status == k.RUNNING
            else LIMITS.get(status) or self._halt_reason() or StopCause.TIME
        )

    def _carry(self, carried: CarriedLevels) -> StopCause | None:
        """Loads the states of a search with smaller capacities."""
        saved = carried.saved
        self._began -= carried.levels.durations[0]  # the time of the earlier search counts
        self._cpu -= carried.levels.durations[1]
        if not carried.is_complete:
            self._upgrade_if_due()
        pieces = carried.pieces(self.partition.pool, self._take_loaders(saved))
        if self._checkpoint:
            pieces = self._checkpoint.take(pieces, saved.witnesses)
        stopped = self._load(pieces, saved) or self._halt_reason()
        if stopped == StopCause.MEMORY:
            raise CarryFailed
        if stopped:
            return stopped
        if self.partition.count != saved.ends[-1]:  # converted rows have merged
            raise CarryFailed
        # Only a search from the start finds the nearest state in which a new property fails.
        try:
            if carried.is_complete and self.sweep(self.kernel.check, self.kernel.stop):
                raise CarryFailed
        except TimeLimitExceeded:
            return StopCause.TIME
        stopped = self._resume(saved)
        self.carried_states = saved.ends[-1]
        self.has_other_parents = carried.has_other_parents
        self._update_peak(carried.levels.used_bytes)
        carried.levels.close()
        if self._checkpoint:
            self._checkpoint.commit(self._ends, self.counters())
        return stopped

    def _take_loaders(self, saved: SavedLevels) -> list[Worker]:
        """Returns the workers that insert these levels: several only if there are many states."""
        is_large = saved.ends[-1] > SERIAL_LEVELS * PARALLEL_LEVEL
        return self._rounds.take_workers(self.kernel, self.threads if is_large else 1)

    def _load(self, pieces: Iterable[tuple[Rows, Ids]], saved: SavedLevels) -> StopCause | None:
        """Stores the state vectors and parents of saved or carried levels, which come in pieces."""
        part = self.partition
        workers = self._take_loaders(saved)
        insert = partial(self._rounds.append, workers) if len(workers) > 1 else part.absorb
        # All levels but the last have been expanded, so this is where the last one starts.
        expanded = [0, *saved.ends][-2]
        for rows, parents in pieces:
            if stopped := self._explain(insert(rows, parents)) or self._halt_reason():
                return stopped
            self._compress(min(part.count, expanded))
        return None

    def _explore_levels(self) -> StopCause:
        part = self.partition
        part.put(QUOTA=self._quota)
        # Each worker drops the successors that it finds in its cache `recent`. The cache is filled
        # with a stored state, since the state vector of zeros that it starts with might be a new
        # one.
        for worker in self._workers:
            worker.recent[:] = self.row(0)
        while True:
            status = self._advance()
            stopped = self._end_level(self._depth) if status == k.LEVEL_DONE else None
            stopped = LIMITS.get(status) or stopped or self._halt_reason()
            if stopped:
                return stopped
            self._compress(part.source)
            self._upgrade_if_due()
            self._report_progress()

    @property
    def _quota(self) -> int:
        max_states = self.limits.max_states
        return NO_LIMIT if max_states is None else max(self._distinct, max_states)

    def _compress(self, expanded: int) -> None:
        """Compresses all but the newest state vectors, if that is worth its time.

        `expanded` is the number of states that have been expanded.
        """
        part = self.partition
        width = 8 * part.words
        end = part.count - int(NEWEST_SHARE * (part.count - expanded))
        share = max(self.memory // COMPRESS_FROM_SHARE, 2 * COMPRESSED_BYTES)
        is_large = end * width >= min(COMPRESS_FROM_BYTES, share)
        if not is_large:
            waiting = min((part.count - expanded) * width, int(PLAIN_SHARE * self.used_bytes))
            end = min(end, part.count - max(PLAIN_BYTES, waiting) // width)
        checkpoint = self._checkpoint
        if checkpoint and checkpoint.copied < checkpoint.written:  # its thread is reading rows
            end = min(end, checkpoint.copied)
        if (
            not (self.may_compress and part.arena.is_compressible)
            or not (self.compresses_early or is_large)
            or (end - part.compressed) * width < COMPRESSED_BYTES
        ):
            return
        # The CPU seconds that compression has cost so far, with the comparisons of compressed state
        # vectors.
        cost = part.arena.seconds * (1 + READ_COST * part.compressed_reads / (part.compressed or 1))
        is_cheap = cost <= COMPRESSION_SHARE * (time.process_time() - self._cpu)
        if is_cheap or 2 * self.used_bytes > self.memory:
            self._update_peak()
            # not all at once, since the old and the new form take memory together
            part.compress(min(end, part.compressed + self.memory // (16 * width)))

    def guess_growth(self) -> float:
        """The states that a search without limits would still expand, for each expanded one."""
        expanded = self.partition.source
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

    def _end_level(self, level: int) -> StopCause | None:
        """Handles the events of the level that has been expanded, and starts the next one.

        Returns what stopped the search, or None.
        """
        # After a halt, the last states may be unchecked.
        if self._halt.cell[0]:
            return self._halt_reason() or StopCause.TIME
        self._collect_events(level)
        distinct = self._distinct
        self._exhausted = distinct == (self._ends[-1] if self._ends else 0)
        if not self._exhausted:
            self._ends.append(distinct)
        if self._findings.events:
            return StopCause.EVENT
        if self._exhausted:
            return StopCause.DONE
        part = self.partition
        part.put(END=part.count, DEPTH=level + 1)
        if self.states_to_finish and self._frontier >= TELLING_LEVEL:
            part.put(QUOTA=self.states_to_finish if self._is_near_end() else self._quota)
        # A checkpoint needs the counters as they were between two levels.
        part.level_counters[:] = part.counters
        last = level + 1 == self.limits.max_depth
        self._save()
        return StopCause.DEPTH if last else None

    def _is_near_end(self) -> bool:
        """Between two levels: will the search probably end within `states_to_finish`?"""
        *_, earlier, previous, last = 1, 1, *self.level_sizes
        growth = last / previous
        next_growth = growth * growth / (previous / earlier)  # if it changes as it has just done
        has_peaked = min(growth, next_growth) < 1
        return has_peaked and self._distinct + PENDING_FACTOR * last <= self.states_to_finish

    def _collect_events(self, level: int) -> None:
        """Turns the events that the kernels recorded in `level` into events and witnesses."""
        # An index names one event, such as the violation of one invariant. Each worker gives the id
        # of at most one state for it.
        by_index: dict[int, list[int]] = {}
        for worker in self._workers:
            for index, state in worker.take_events().items():
                by_index.setdefault(index, []).append(state)
        for index, states in sorted(by_index.items()):
            self._findings.add(index, self._choose_state(states), level)
        self.partition.put(WANT=self._findings.want)

    def _choose_state(self, states: list[int]) -> int:
        """Returns, of these ids, that of the state with the least state vector."""
        return min(states, key=lambda state: self.row(state).tolist())

    # -- slices and rounds: each returns LEVEL_DONE (the level is finished), BUDGET_SPENT (it is
    # not), or the code of a limit

    def _advance(self) -> int:
        """Runs a round or a slice, and measures its time and new states to plan the next."""
        part = self.partition
        source = part.source
        count = part.count
        began = time.process_time()
        status = self._run_round() if self._may_use_threads else None
        if status is None:
            status = self._run_slice()
        if expanded := part.source - source:
            self._seconds_per_state = (time.process_time() - began) / expanded
            self._new_per_state = max(1.0, (part.count - count) / expanded)
        return status

    @property
    def _may_use_threads(self) -> bool:
        """May the search use several threads?

        Not under a small max_states: a round might find an overflow beyond it, and so change the
        capacities of the next search.
        """
        return self.threads > 1 and self._quota > SERIAL_LEVELS * PARALLEL_LEVEL

    def _run_round(self) -> int | None:
        """Expands a part of the frontier in parallel; None if one thread is better."""
        spent = time.process_time() - self._cpu
        frontier = self._frontier
        if frontier < PARALLEL_LEVEL and len(self._workers) == 1 and spent < NARROW_SECONDS:
            return None
        # The frontier is divided into equal rounds that fit a budget of time and one of memory.
        # Early rounds are short, so that optimised code is soon used.
        seconds = min(self.threads * ROUND_SECONDS, 2 * SLICE_SECONDS + spent / 8)
        by_time = seconds / self._seconds_per_state if self._seconds_per_state else PARALLEL_LEVEL
        by_memory = self._plan_sources()
        rounds = math.ceil(frontier / max(1, min(by_memory, max(by_time, 4 * self.threads))))
        sources = math.ceil(frontier / max(1, rounds))
        # How many threads the round can keep busy, judged by its states or by its time.
        work = max(2 * sources / PARALLEL_LEVEL, sources * self._seconds_per_state / THREAD_SECONDS)
        threads = min(THREADS_LEFT.get()(self.threads), sources, int(work))
        if threads < 2:
            return None
        workers = self._rounds.take_workers(self.kernel, threads)
        return self._rounds.run(workers, sources, int(sources * self._new_per_state))

    def _plan_sources(self) -> float:
        """The most states that a round may expand, for its budget of memory."""
        return self._rounds.plan_rows(self.threads) / self._new_per_state

    def _run_slice(self) -> int:
        """Expands states in one thread. The kernel may go on through several levels by itself.

        It returns at the end of the level LAST, and before one that has WIDE_LEVEL states.
        """
        part = self.partition
        # With an event to handle or a checkpoint due, the kernel must stop after this level.
        has_event = any(worker.has_event for worker in self._workers)
        must_return = has_event or (self._checkpoint and self._checkpoint.due())
        part.put(LAST=part.depth if must_return else self._last_level)
        wide = PARALLEL_LEVEL if self._may_use_threads else NO_LIMIT
        part.put(WIDE_LEVEL=min(wide, self._watched_level))
        began = perf_counter()
        status = part.explore(self._slice)
        self._ends += part.take_ends()
        if status == k.BUFFER_FULL:
            return k.BUDGET_SPENT if part.enlarge() else k.ARENA_FULL
        if status == k.BUDGET_SPENT:
            self._adapt_slice(perf_counter() - began)
        return status

    @property
    def _watched_level(self) -> int:
        """`_end_level` runs before each level that has at least so many states."""
        return TELLING_LEVEL if self.states_to_finish else NO_LIMIT

    def _adapt_slice(self, seconds: float) -> None:
        if seconds > 2 * SLICE_SECONDS:
            self._slice = max(1 << 8, self._slice // 2)
        elif seconds < SLICE_SECONDS / 2:
            self._slice = min(1 << 19, self._slice * 2)

    # -- reading the states

    def _scan[T](self, function: Callable[[Iterable[Rows]], T]) -> list[T]:
        """Splits the state vectors among the threads, and returns the result of `function` for each
        share."""
        part = self.partition
        shares = part.pool.split(range(part.count), SCANNED_ROWS)
        return part.pool.map(function, map(part.arena.read_pieces, shares))

    def thin_out(self, stride: int) -> Iterator[Rows]:
        return self.partition.arena.read_pieces(range(0, self._distinct, stride))

    def parent(self, state_id: int) -> int | None:
        parent = int(self.partition.parent_ids()[state_id])
        return None if parent == k.NO_PARENT else parent

    def depth_of(self, state_id: int) -> int:
        return bisect_right(self._ends, state_id)

    def follow_parents(self, state_id: int) -> Rows:
        """The path on which a state was first reached."""
        ids = [state_id]
        while (parent := self.parent(ids[-1])) is not None:
            ids.append(parent)
        return np.array([self.row(state) for state in reversed(ids)])

    def path(self, state_id: int) -> Rows:
        """Returns the state vectors of a shortest path to a state.

        It goes back by least predecessors through the wide levels, and by the stored parents
        through the narrow ones, which end at the depth `first`.
        """
        depth = self.depth_of(state_id)
        first = min(depth, narrow_levels(self.finished_levels))
        # The path is built backwards, so `path[depth - first]` is the state at the depth `first`.
        path = []
        with self.halting() if depth > first else nullcontext():
            for level in reversed(range(first, depth)):
                path.append(self.row(state_id))
                state_id = self._find_least_predecessor(state_id, level)
        path.extend(self.follow_parents(state_id)[::-1])
        # Replaying the path needs the compiled function `canonical`, which must run after a limit.
        self._halt.clear()
        if self.has_other_parents and self._ends[min(first, len(self._ends) - 1)] <= MAX_RETRACED:
            # These parents come from the earlier search, which had another layout and so another
            # order of states.
            free_bytes = self.memory - self.used_bytes
            prefix = _retrace_path(self.kernel, free_bytes, path[depth - first], first)
            if prefix is not None:
                path[depth - first :] = prefix[::-1]
        return np.array(path[::-1], np.uint64).reshape(-1, self.kernel.words)

    def _find_least_predecessor(self, state_id: int, level: int) -> int:
        """The id of the least predecessor of a state in a level; of any predecessor if halted."""
        part = self.partition
        target = self.row(state_id)
        parent = int(part.parent_ids()[state_id])

        def scan(worker: Worker, share: range) -> int:
            best = parent
            first = share.start
            for rows in part.arena.read_pieces(share):
                least = self.row(best)
                arguments = address_of(rows), len(rows), address_of(target), address_of(least)
                # The kernel returns the index in `rows` of a predecessor that improves on `least`,
                # or a negative number. -2 means that the buffer for successors is too small.
                while (position := KERNELS.least_predecessor(worker.p, *arguments)) == -2:
                    if not worker.enlarge_within(self.memory // 2):
                        break
                if position >= 0:
                    best = first + position
                first += len(rows)
            return best

        # The range has the ids of the level: from the end of the previous one to its own end.
        shares = part.pool.split(range(*[0, *self._ends][level : level + 2]), PARALLEL_LEVEL)
        workers = self._rounds.take_workers(self.kernel, len(shares))
        return self._choose_state(part.pool.map(scan, workers, shares))
