"""Coordinates the shares of a TLA+ search, and reads their states afterwards.

__init__.py explains the phases of a level. A *share* is what one machine has of the search, and a
*key* is what identifies a state: its VIEW, if there is one. A state is stored by the share that
found it, but its key belongs to the share that its hash selects. So `find` takes two questions: the
owner of the key says which share has the state, and that share says where.

*Atoms* are strings and numbers that get an id when they first occur. The coordinator adopts the new
ones of each share after it has expanded its states, and repeats that phase if their ids conflict.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.base.exits import StopCause
from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching.external import LimitReached
from spectrace.core.engines.native.searching.records import Records
from spectrace.core.engines.native.searching.worker import Cells, Rows
from spectrace.core.engines.native.tla.disk import TlaDiskSearch
from spectrace.core.engines.native.tla.heap import Context
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.engines.native.tla.saving import adopt_atoms, list_atoms
from spectrace.distributed.search import ATTEMPTS, DistributedSearch, ShareLost, StatesLost
from spectrace.distributed.share import LevelFindings
from spectrace.distributed.tla.levels import Counts, SharedRecords
from spectrace.distributed.tla.share import SHARE_SHIFT, find_owners

MAX_FETCHED = 1 << 16  # states that `thin_out` takes from the shares


class TlaCoordinator(DistributedSearch):
    """Runs the levels of a TLA+ search on the shares.

    machine: the compiled model here, whose ids of atoms all shares have to use.
    counts: for each level that the shares have already, the number of states that each stores.
    dictionary: the frozen dictionary with which all shares compress values.
    """

    def __init__(
        self, machine: Machine, counts: Counts, dictionary: tuple[str, int], *settings: Any
    ) -> None:
        super().__init__(*settings)
        self.counts = counts
        self.dictionary = dictionary
        self.lost_updates: list[str] = []  # their names so far, for a checkpoint
        self._machine = machine
        self._has_keys = False

    def _run_level(self) -> list[LevelFindings]:
        self._distribute_keys()
        findings = self._run_phases("expand")
        self._machine.model.lost_updates.saved.update(*self.shares.all("list_lost_updates"))
        lost = self._machine.model.lost_updates.list_lost()
        self.lost_updates[:] = [update.name for update in lost]
        if any(one.new for one in findings):
            self.counts.append([one.new for one in findings])
        return findings

    def _distribute_keys(self) -> None:
        """Lets the shares compute the keys of their stored states, and pass them to their owners.

        That is needed at the start and after the loss of a share, since keys are not saved.
        """
        if not self._has_keys:
            self._run_phases("list_keys", self.dictionary)
            self._has_keys = True

    def _run_phases(self, first: str, *args: Any) -> list[LevelFindings]:
        """Runs the phase `first` until all shares agree on the ids of atoms, then the other two."""
        agreed = [False]
        while not all(agreed):
            self._run_phase(first, self.counts, list_atoms(self._machine), *args)
            agreed = [adopt_atoms(self._machine, x) for x in self.shares.all("list_atoms")]
        self._run_phase("exchange")
        return self._run_phase("end_level")

    def _collect_events(self, findings: list[LevelFindings], level: int) -> None:
        for index in sorted({index for one in findings for index in one.events}):
            # The first share has the earliest state, which one machine would have reported.
            share = next(n for n, one in enumerate(findings) if index in one.events)
            (state,) = findings[share].events[index]
            # A violated invariant comes with a position in the share's file, instead of an id.
            if index == k.PREDICATES:
                state = self.records.find_id(share, state)
            self._findings.add(index, state, level)

    def _restore(self) -> None:
        del self.counts[len(self._current.sizes) :]
        self._has_keys = False
        super()._restore()

    @property
    def records(self) -> SharedRecords:
        return SharedRecords(self.counts, self.ask)

    def ask(self, owner: int, method: str, *args: Any) -> Any:
        """Queries a share after the search, and replaces lost ones."""
        for _ in range(ATTEMPTS):
            try:
                # The other queries need the sets of keys, which are empty after a loss.
                if method != "read":
                    self._distribute_keys()
                return self.shares.one(owner, method, *args)
            except ShareLost:
                self._restore()
            except LimitReached as limit:
                raise (
                    TimeLimitExceeded if limit.kind == StopCause.TIME else MemoryLimitExceeded
                ) from None
        raise StatesLost("workers keep dying after the search")


class SharedStates(TlaDiskSearch):
    """The states of all shares, with the interface of a search on one machine.

    It sends the first levels to the shares. After the search, traces are read from it, and so are
    the states that the reference interpreter checks again.
    """

    sample_runs = 64  # a sample has few ranges of adjacent states, since each takes a remote call
    coordinator: TlaCoordinator

    def _write_states(self, rows: Rows, context: Context) -> Records:
        if self._machine.key_words:
            self._write_keys(rows, context)  # so that the dictionary shortens keys too
        return super()._write_states(rows, context)

    def update(self) -> None:
        """Takes note of the levels that the shares have added."""
        self.levels.states = self.coordinator.records
        self._ends[:] = np.cumsum(self.coordinator.level_sizes).tolist()
        self._machine.heap.words[h.EXACT_ORDER] = 1  # or keys under a SYMMETRY would depend on ids
        self._start_afresh()

    def _find_numbers(self, rows: Rows) -> tuple[Cells, Cells]:
        """Returns the owner of each state's key, and the key's number there, or a negative one.

        The number has the share that stores the state above SHARE_SHIFT, and a serial number below.
        """
        with self._machine.borrow() as context:
            keys = self._write_keys(rows, context)
        owners = find_owners(keys, self.coordinator.shares.count)
        numbers = np.empty(len(keys), np.int64)
        for owner in set(owners.tolist()):
            owned = np.flatnonzero(owners == owner)
            numbers[owned] = self.coordinator.ask(owner, "find", keys.select(owned))
        return owners, numbers

    def contains(self, rows: Rows) -> NDArray[np.bool_]:
        return self._find_numbers(rows)[1] >= 0

    def find(self, row: Rows) -> int | None:
        (owner,), (number,) = self._find_numbers(row[None])
        if number < 0:
            return None
        share, serial = divmod(int(number), 1 << SHARE_SHIFT)
        position = self.coordinator.ask(share, "find_position", int(owner), serial)
        return self.coordinator.records.find_id(share, position)

    def thin_out(self, stride: int) -> Iterator[Rows]:
        """Yields a sample in place of every `stride`-th state, since fetching all takes long."""
        yield self.sample(min(MAX_FETCHED, -(-self._distinct // stride)))

    def states(self) -> Iterator[Rows]:
        return super().thin_out(1)
