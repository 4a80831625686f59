"""Keeps the edges of a search in memory, for the check of temporal properties.

The kernels note the edges of one slice or round in a log (../kernels/search/edges.py), from which
`keep` moves them to the graph. The edges of state n are then targets[ends[n]:ends[n + 1]].

Invariant: the graph has all edges of the first `states` states. If anything is amiss, such as a
round that was taken back, `keep` says so. The caller then gives the log up, and computes the edges
after the search, which costs only time.
"""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.search import edge_fields as e
from spectrace.core.engines.native.searching.memory import Region, address_of, allocate_private
from spectrace.core.engines.native.searching.partition import Partition

EDGE_KERNELS = get_kernels("search/edges")

ROUND_EDGES = 1 << 18  # that a thread should note in a round
ROOM = 1 << 21  # in the log, for each thread; only the pages that are written take memory
SHARED_STATES = 1 << 11  # fewer are not worth waking a thread


class EdgeLog:
    """The edges that the kernels find in a partition whose state vectors are not merged."""

    def __init__(self, partition: Partition, threads: int, permuted_words: int = 0) -> None:
        self.states = 0
        self._edges = 0
        self._partition = partition
        self._ends = Region(partition.memory, 8, scattered=True)
        self._targets = Region(partition.memory, scattered=True)
        self._room = min(threads * ROOM, 1 << 31)
        self._log = Region(12 * self._room, 12 * self._room)
        self._log_bytes = 0  # that have been written
        self._words = words = allocate_private(e.WORDS)
        words[e.ROOM], words[e.PERMUTED_WORDS] = self._room, permuted_words
        words[[e.ENTRIES, e.STARTS, e.DEGREES]] = [*map(address_of, self._arrays)]
        partition.put(EDGE_LOG=address_of(words))

    @property
    def _arrays(self) -> NDArray[np.uint32]:
        return self._log.view(np.uint32, 3 * self._room).reshape(3, -1)

    @property
    def ends(self) -> NDArray[np.int64]:
        return self._ends.view(np.int64, self.states + 1)

    @property
    def targets(self) -> NDArray[np.int32]:
        return self._targets.view(np.int32, self._edges)

    @property
    def used_bytes(self) -> int:
        return 8 * self.states + 4 * self._edges + self._log_bytes

    def plan_sources(self, threads: int) -> float:
        """Returns the most states that a round should expand, so that their edges fit."""
        return threads * ROUND_EDGES * (1 + self.states) / (1 + self.states + self._edges)

    def keep(self, records: int, memory: int) -> bool:
        """Moves the edges of the last slice or round to the graph. Returns whether all are there.

        records: the address of the round's records.
        memory: the most bytes that the log and the graph may take.
        """
        part, words = self._partition, self._words
        first, last = self.states, part.source
        if words[e.SOURCES] != last - first:
            return False
        degrees = self._arrays[2, : last - first]
        self.states = last
        self._edges += int(degrees.sum())
        self._log_bytes = max(self._log_bytes, 4 * int(words[e.FILL]) + 8 * len(degrees))
        if self.used_bytes > min(memory, self._targets.reserved):
            return False
        self._ends.grow(8 * (last + 1))
        self._targets.grow(4 * self._edges)
        self.ends[first + 1 :] = self.ends[first] + np.cumsum(degrees, dtype=np.int64)
        arrays = part.p, records, self._ends.address, self._targets.address
        shares = part.pool.split(range(first, last), SHARED_STATES)
        calls = [(*arrays, share.start, share.stop) for share in shares]
        unknown = part.pool.call(EDGE_KERNELS.address("place_edges"), calls)
        words[[e.FIRST, e.FILL, e.SOURCES]] = last, 0, 0
        return not any(unknown)
