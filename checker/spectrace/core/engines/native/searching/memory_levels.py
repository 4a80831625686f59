"""The half of the search in memory that loads, saves and hands over whole levels.

The first levels are the initial states, or come from a checkpoint (`--resume`). Finished ones go to
one of three places:

- a checkpoint (checkpoint.py), from time to time and when the search is stopped;
- a search from disk (external.py), when the memory is full;
- a search with larger capacities (finished.py), when a value has outgrown its room in a state.

`MemorySearch` (search.py) extends this class, and finds the levels in between. `partition` holds
the state vectors, their parents and their hash table, and `_ends` has the number of states up to
the end of each finished level. A witness is the first state in which a watched predicate is true.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import pairwise

import numpy as np

from spectrace.core.base.exits import StopCause
from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.kernels.event_fields import ERROR_SITE, EVENT_WORDS
from spectrace.core.engines.native.searching.calls import allocate_successors, wrap_function
from spectrace.core.engines.native.searching.checkpoint import (
    Checkpoint,
    CheckpointError,
    Ids,
    SavedLevels,
)
from spectrace.core.engines.native.searching.findings import SearchCounters
from spectrace.core.engines.native.searching.finished import FinishedLevels
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.partition import NO_LIMIT
from spectrace.core.engines.native.searching.running import Search
from spectrace.core.engines.native.searching.worker import Cells, Rows, first_cap
from spectrace.core.system.clocks import perf_counter

RESTORE_CHUNK = 1 << 18  # states that are read at once
# by the status of a kernel
LIMITS = {k.ARENA_FULL: StopCause.MEMORY, k.STATE_LIMIT: StopCause.STATES}


class MemoryLevels(Search):
    """The part of `MemorySearch` that handles whole levels."""

    memory: int  # the limit in bytes
    _checkpoint: Checkpoint | None
    _durations: tuple[float, float]  # of the search, in wall-clock and CPU seconds

    @property
    def _frontier(self) -> int:
        """The number of states of the current level that are still to be expanded."""
        return self.partition.end - self.partition.source

    @property
    def _depth(self) -> int:
        return self.partition.depth

    @property
    def _last_level(self) -> int:
        """The last level to expand."""
        return NO_LIMIT if self.limits.max_depth is None else self.limits.max_depth - 1

    def _halt_reason(self) -> StopCause | None:
        if self._halt.interrupted:
            return StopCause.INTERRUPT
        return StopCause.TIME if self._end is not None and perf_counter() >= self._end else None

    # -- the first levels

    def initial_states(self) -> Rows | None:
        """Returns the initial states within the spec's bound, without a search.

        The result is None if they are too many, or if there is an evaluation error in one.
        """
        self._end = None
        rows, event = self._generate_initial()
        return None if event[ERROR_SITE] else rows

    def _generate_initial(self) -> tuple[Rows | None, Cells]:
        """The canonical initial states, possibly with duplicates, and the array of events.

        Beyond max_states only some are returned; None if time or memory ran out.
        """
        call = wrap_function(self.kernel.initial, 5)
        stats = np.zeros_like(self.partition.stats)
        cap = first_cap(self.kernel.words)
        words = self.kernel.words
        while True:
            rows = allocate_successors(cap, words)
            event = np.zeros(EVENT_WORDS, np.int64)
            n = call(0, address_of(rows), cap, address_of(stats), address_of(event))
            if self._halt_reason():
                return None, event
            if n <= cap or self._exceeds_state_limit(rows[:cap]):
                return self._canonical(rows[: min(n, cap)]), event
            # with many states, the function may return before it has counted all
            cap = max(min(n, 2 * (self.limits.max_states or n)), 8 * cap)
            if 16 * words * n > self.memory:  # for the buffer and the arena
                return None, event
            cap = min(cap, max(n, self.memory // (16 * words)))

    def _exceeds_state_limit(self, rows: Rows) -> bool:
        """Are these more than max_states different states?"""
        max_states = self.limits.max_states
        if max_states is None or len(rows) <= max_states:
            return False
        words = self.kernel.compared or self.kernel.words
        return len(np.unique(self._canonical(rows)[:, :words], axis=0)) > max_states

    def _restore(self, checkpoint: Checkpoint, saved: SavedLevels) -> StopCause | None:
        """Loads the saved states in their original order.

        Raises CheckpointError if another version has stored them differently.
        """
        rows, _ = self._generate_initial()
        if rows is None:
            return self._halt_reason() or StopCause.MEMORY
        # The initial states must be the saved ones, in the words that identify a state.
        saved_rows, _ = checkpoint.read(0, saved.ends[0])
        words = self.kernel.compared or self.kernel.words
        initial = np.unique(rows[:, :words], axis=0)
        if not np.array_equal(initial, np.unique(saved_rows[:, :words], axis=0)):
            raise CheckpointError(
                f"{checkpoint.folder.path} was saved by a version that stores states in another way"
            )
        end = saved.ends[-1]
        pieces = (
            checkpoint.read(at, min(end, at + RESTORE_CHUNK)) for at in range(0, end, RESTORE_CHUNK)
        )
        return self._load(pieces, saved) or self._resume(saved)

    def _load(self, pieces: Iterable[tuple[Rows, Ids]], saved: SavedLevels) -> StopCause | None:
        """Stores the state vectors and parents of these levels. Returns what stopped that."""
        raise NotImplementedError

    def _resume(self, saved: SavedLevels) -> StopCause | None:
        """Makes the last of these levels the next one to expand."""
        part = self.partition
        first = saved.ends[-2] if len(saved.ends) > 1 else 0
        end = saved.ends[-1]
        self._ends = list(saved.ends)
        self._findings.restore(saved.witnesses)
        self._continue_counting(saved)
        # The fields for the kernels: the predicates to look for, and the level with its range of
        # state vectors.
        part.put(
            WANT=self._findings.want,
            SOURCE=first,
            END=end,
            DEPTH=len(saved.ends) - 1,
            LAST=self._last_level,
        )
        return StopCause.DEPTH if self._last_level < len(saved.ends) - 1 else None

    # -- saving

    def _save(self) -> None:
        """At the end of a level, saves the finished levels if a checkpoint is due."""
        if self._checkpoint and self._checkpoint.due():
            self._checkpoint.add(self.partition, self._ends[-1], self._findings.witnesses)
            self._checkpoint.commit(self._ends, self.counters())

    def _save_all(self) -> None:
        """Saves all finished levels, when the search is stopped in the middle of another one."""
        if self._checkpoint and self._ends:
            with suppress(OSError):  # what was saved before is still valid
                self._checkpoint.add(self.partition, self._ends[-1], self._findings.witnesses)
                self._checkpoint.commit(self._ends, self.counters())

    # -- handing the states over to another search

    @property
    def has_levels(self) -> bool:
        """Is there a finished level?"""
        return bool(self._ends) or bool(self._checkpoint and self._checkpoint.saved)

    def list_parents(self) -> Ids:
        """The parent of each state that `hand_over` will yield."""
        if not self._ends and self._checkpoint:
            return np.memmap(self._checkpoint.folder.path / "parents", np.uint32, "r")
        return self.partition.parent_ids()

    def hand_over(self) -> Iterator[Iterable[Rows]]:
        """Yields the states of each finished level, in pieces. Then frees the memory."""
        part = self.partition
        freed_bytes = part.table.size
        part.keep_rows()
        if self._ends:
            for first, last in pairwise([0, *self._ends]):
                yield part.arena.read_pieces(range(first, last), freed_bytes // 2)
        else:  # saved levels that do not fit into memory
            assert self._checkpoint and self._checkpoint.saved
            part.keep_first_row()  # if the move is stopped, the report still reads this search
            yield from self._checkpoint.levels()
        self.close()

    def counters(self) -> SearchCounters:
        """The counters and witnesses at the end of the last finished level."""
        if not self._ends and self._checkpoint:
            return self._checkpoint.counters()
        transitions, cut, *stats = self._level_counters()
        witnesses = {
            which: (self.row(state).tolist(), depth)
            for which, (state, depth) in self._findings.witnesses.items()
            if depth < len(self._ends)
        }
        return SearchCounters(transitions, stats, cut, self._outside, witnesses)

    def export_levels(self) -> FinishedLevels | None:
        """The levels up to the one that was expanded last, with the counters from before that.

        None if no level was ready for expansion.
        """
        if not self.partition.end:
            return None
        transitions, cut, *stats = self._level_counters()
        witnesses = {
            which: (state, depth)
            for which, (state, depth) in self._findings.witnesses.items()
            if depth <= self._depth
        }
        ends = list(self._ends[: self._depth + 1])
        saved = SavedLevels(ends, transitions, stats, cut, self._outside, witnesses)
        return FinishedLevels(self.partition, saved, self._durations)

    def _level_counters(self) -> list[int]:
        """The counters before the level that was expanded last."""
        return [int(n) for n in self.partition.level_counters + self._base_counters]
