"""One machine's part of a distributed search: a *share*, the states whose hash selects it.

A share is a breadth-first search from disk (`DiskSearch`) whose successors take a detour. The
coordinator (search.py) calls three phases for each level, with a barrier after each:

1. `expand` finds the successors of the share's last level, as sorted runs.
2. `exchange` merges the runs, and sends each state to its owner, which appends it to a file.
3. `end_level` merges what has arrived, and keeps the states that no earlier level has.

Invariant: only its owner stores a state, and all shares have the same number of levels. So a share
can tell by itself whether a state is new.

A state is a *row* of 64-bit words, and the *kernel* is the spec's compiled code.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.exits import StopCause
from spectrace.core.base.limits import Limits
from spectrace.core.engines.native.searching.blockfile import (
    BlockFile,
    Index,
    merge_rows,
    pack_rows,
)
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.engines.native.searching.external import (
    DiskSearch,
    FileRun,
    LimitReached,
    MemoryRun,
    SearchClock,
)
from spectrace.core.engines.native.searching.findings import SearchCounters
from spectrace.core.engines.native.searching.levels import DiskLevels
from spectrace.core.engines.native.searching.partition import FIRST_BITS
from spectrace.core.engines.native.searching.running import Upgrade
from spectrace.core.engines.native.searching.worker import Cells, Kernel, Rows
from spectrace.core.system.clocks import perf_counter

# For the hash that selects the owner of a state: 2**64 divided by the golden ratio.
MULTIPLIER = np.uint64(0x9E3779B97F4A7C15)
HALF = np.uint64(32)

Packet = tuple[NDArray[np.uint8], Index]  # sorted states in blocks, and their index
Send = Callable[[int, Packet], None]  # (owner, packet)


def split_by_owner(rows: Rows, owners: int) -> list[Rows]:
    """Splits rows by owner, keeping their order."""
    if owners == 1:
        return [rows]
    mixed = np.zeros(len(rows), np.uint64)
    for word in rows.T:
        mixed ^= word
        mixed *= MULTIPLIER
        mixed ^= mixed >> HALF
    mixed *= MULTIPLIER
    # Scale the upper 32 bits of the hash to range(owners).
    owner = ((mixed >> HALF) * np.uint64(owners) >> HALF).astype(np.uint16)
    ends = np.cumsum(np.bincount(owner, minlength=owners))
    return np.split(rows[np.argsort(owner, kind="stable")], ends[:-1])


def reopen_levels(folder: SearchFolder, words: int, layout_hash: str, count: int) -> DiskLevels:
    """The first `count` levels that a share saved in a folder. Raises CheckpointError, OSError."""
    saved = replace(folder, resumes=True).read(layout_hash)
    assert saved
    _, data = saved
    prefix = {**data, "sizes": data["sizes"][:count], "blocks": data["blocks"][:count]}
    return DiskLevels(folder, words, layout_hash, prefix)


@dataclass
class LevelFindings:
    """What a share found in a level.

    new: the number of states that it has added.
    cut: the transitions that the spec's bound has left out.
    stats: the number of transitions of each action.
    events: for each kind of finding, such as a violation, the least state that has it. The keys
        are indexes of EVENT_STATES (core/engines/native/kernels/fields.py).
    """

    stopped: StopCause | None = None
    new: int = 0
    transitions: int = 0
    cut: int = 0
    stats: Cells = field(default_factory=lambda: np.zeros(0, np.int64))
    events: dict[int, tuple[int, ...]] = field(default_factory=dict)


@dataclass(frozen=True)
class ShareLoad:
    """A share's progress in the current phase, and its resource usage.

    left: states still to be expanded.
    """

    left: int
    new: int
    transitions: int
    memory: int
    disk: int
    cpu_seconds: float


class Share(DiskSearch):
    """Share `me` out of `owners`.

    seed_row: any state that was found already, to fill the caches of recent states with.
    """

    def __init__(
        self,
        kernel: Kernel,
        threads: int,
        memory: int,
        levels: DiskLevels,
        me: int,
        owners: int,
        seed_row: Rows,
        send: Send,
        upgrade: Upgrade | None = None,
    ) -> None:
        counters = SearchCounters(stats=[0] * max(1, kernel.actions))
        clock = SearchClock(perf_counter(), time.process_time(), None)
        super().__init__(
            kernel, Limits(), threads, memory, levels, counters, clock, upgrade=upgrade
        )
        self.me = me
        self.owners = owners
        self.send = send
        # The successors that the shares have sent here in this level, until `end_level` merges
        # them.
        self._received = BlockFile(
            levels.folder.path / "received", kernel.words, 0, levels.folder.spare
        )
        self._arrived: list[Index] = []  # where each packet of this level is in that file
        self._counted = self._sum_counters()  # as they were at the end of the last level
        # Each thread has a partition: a table that starts with 2**FIRST_BITS slots, and a cache of
        # recent successors. A successor in that cache is dropped, so it may hold only known states.
        for part in self._parts:
            part.recent[:] = seed_row
            part.clear(self._chunk, FIRST_BITS)

    def _run_within(self, seconds: float | None, work: Callable[[], Any]) -> StopCause | None:
        """Calls a function; returns what stopped it, if anything did."""
        with self._halt(None if seconds is None else perf_counter() + seconds):
            try:
                work()
            except LimitReached as limit:
                return limit.kind
            except OSError:
                return StopCause.DISK
        return None

    def halt(self) -> None:
        """Interrupts the running phase; called from another thread."""
        self._halt.cell[0] = 1

    # -- a level

    def expand(self, want: int, seconds: float | None) -> StopCause | None:
        """Finds the successors of the last level; returns what stopped it, if anything.

        want: the predicates to look for, as a bit mask.
        """
        self._findings.want = want
        self._upgrade_if_due()
        return self._run_within(seconds, lambda: self._expand(len(self.levels.sizes) - 1))

    def exchange(self, seconds: float | None) -> StopCause | None:
        """Sends the successors to their owners, without duplicates."""
        stopped = self._run_within(
            seconds, lambda: self._in_ranges(self._take_runs(), self._send_range)
        )
        self._runs.truncate()
        for part in self._parts:
            part.clear(self._chunk, FIRST_BITS)
        return stopped

    def _send_range(self, pieces: tuple[Callable[[], Rows], ...]) -> None:
        """Merges the pieces that the runs have of one range of states, and sends the result."""
        self._check_halt()
        rows = merge_rows((read() for read in pieces), self.kernel.words)
        for owner, owned in enumerate(split_by_owner(rows, self.owners)):
            if len(owned):
                self.send(owner, pack_rows(owned))

    def receive(self, packet: Packet) -> None:
        """Accepts states from any share, including this one. Thread-safe."""
        self._arrived.append(self._received.add(*packet))

    def end_level(self, seconds: float | None) -> LevelFindings:
        """Stores the received states that are new as a level, and returns what the level found."""
        runs: list[MemoryRun | FileRun] = [MemoryRun(np.empty((0, self.kernel.words), np.uint64))]
        runs += [FileRun(self._received, one) for one in self._arrived]
        self._arrived = []
        index: list[Index] = []
        stopped = self._run_within(seconds, lambda: index.append(self._merge(runs)))
        self._received.truncate()
        if not stopped:
            self.levels.add(index[0])
        # The counters are running totals: transitions, cut transitions, then one for each action.
        now = self._sum_counters()
        before = self._counted
        events = self._event_rows
        self._event_rows = {}
        self._counted = now
        added = now - before
        new = 0 if stopped else self.levels.sizes[-1]
        return LevelFindings(stopped, new, int(added[0]), int(added[1]), added[2:], events)

    def pending_events(self) -> LevelFindings:
        """The events found so far in a level that a limit interrupted."""
        for part in self._parts:
            self._take_events(part)
        return LevelFindings(events=self._event_rows)

    def save(self) -> None:
        """Commits all levels to a checkpoint. Raises OSError."""
        self.levels.commit(vars(SearchCounters()))

    def load(self) -> ShareLoad:
        """Progress and resource usage. Thread-safe."""
        new = self._merged
        transitions = int((self._sum_counters() - self._counted)[0])
        used = self._runs.size + self._received.size + self.levels.used_bytes
        self._update_peak()
        return ShareLoad(
            self._unexpanded, new, transitions, self._peak, used, time.process_time() - self._cpu
        )

    # -- queries of the states

    def source(self, level: int, row: Rows) -> Rows | None:
        """Returns the first state of a level that has a step to `row`, if this share has one."""
        if not self.levels.sizes[level]:
            return None
        with self.halting():
            return self._predecessor(level, row)

    def depth(self, row: Rows) -> int | None:
        """Returns the level of a state, or None if this share does not have it."""
        state_id = self.find(row)
        return None if state_id is None else self._rows_by_id[state_id][1]

    def piece(self, number: int) -> Rows | None:
        """The chunk of states with this index, or None after the last."""
        index = self.levels.index[number * self._blocks : (number + 1) * self._blocks]
        return self.levels.file.rows(index) if len(index) else None

    def close(self) -> None:
        self._received.close()
        self._received.path.unlink(missing_ok=True)
        super().close()
