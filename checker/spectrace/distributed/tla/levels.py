"""Presents the states of a distributed TLA+ search as if they were in one file.

Each machine has a *share* of every level, and appends those states to its own file. The code of the
search from disk expects a single `RecordFile`, in which states have consecutive numbers. So states
are numbered by level, and within a level by share. With two shares and the counts
`[[1, 1], [3, 2]]`:

    number of the state        0  1  2  3  4  5  6
    level                      0  0  1  1  1  1  1
    share                      0  1  0  0  0  1  1
    position in its file       0  0  1  2  3  1  2

The counts alone determine this, so any machine can find a state without asking.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from typing import Any

import numpy as np

from spectrace.core.engines.native.searching.records import RecordFile, Records
from spectrace.core.engines.native.searching.worker import Cells
from spectrace.core.engines.native.tla.levels import SerialLevels
from spectrace.core.engines.native.tla.serialiser import Serialiser

Ask = Callable[..., Any]  # (owner, method of its share, *arguments)
Counts = list[list[int]]  # for each level, the number of states that each share stores


def divide(total: int, parts: int) -> list[int]:
    """Returns `parts` sizes with this sum that differ by at most 1, such as [2, 2, 3] for 7."""
    return [(total + part) // parts for part in range(parts)]


class SharedRecords(RecordFile):
    """Reads and adds states by their numbers, through calls of the shares that store them."""

    def __init__(self, counts: Counts, ask: Ask) -> None:
        table = np.array(counts, np.int64)
        self._owners = table.shape[1]
        # Where the states of each level and share end: in the common numbering (a flat array), and
        # in the share's own file (by level and share).
        self._ends = table.cumsum()
        self._own_ends = table.cumsum(axis=0)
        self._ask = ask
        self.count = int(self._ends[-1])

    def __len__(self) -> int:
        return self.count

    def find_id(self, owner: int, position: int) -> int:
        """The number of the state at a position in a share's file."""
        level = np.searchsorted(self._own_ends[:, owner], position, "right")
        end = self._ends[level * self._owners + owner]
        return int(end - self._own_ends[level, owner]) + position

    def _locate(self, first: int, last: int) -> Iterator[tuple[int, int, int]]:
        """The shares with the states first..last-1, and the range in the file of each."""
        while first < last:
            index = int(np.searchsorted(self._ends, first, "right"))
            end = min(last, int(self._ends[index]))
            offset = int(self._own_ends.flat[index] - self._ends[index])
            yield index % self._owners, first + offset, end + offset
            first = end

    def add(self, records: Records, parents: Cells) -> None:
        """Sends the states from the number `count` on."""
        sent = 0
        for owner, first, last in self._locate(self.count, self.count + len(records)):
            chosen = np.arange(sent, sent + last - first)
            self._ask(owner, "add", records.select(chosen), parents[chosen])
            sent += len(chosen)
        self.count += sent

    def read(self, first: int, last: int) -> tuple[Records, Cells]:
        pieces = [self._ask(owner, "read", *span) for owner, *span in self._locate(first, last)]
        records, parents = zip(*pieces, strict=True)
        return Records.join(records), np.concatenate(parents)


class SharedLevels(SerialLevels):
    """Levels without a folder, since the coordinator writes the checkpoints."""

    def __init__(self, serialiser: Serialiser, states: RecordFile) -> None:
        self.serialiser = serialiser
        self.states = states
        self.ends = []
        self.reached = Counter()
        self.files = []

    def end_level(self) -> None:
        self.ends.append(len(self.states))
